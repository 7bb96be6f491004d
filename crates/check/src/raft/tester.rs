//! What the program that ran a test says about it: its name, its verdict, and why it failed. `runners` reads that.

use serde::Serialize;

/// What the tester says about a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Test {
    /// The name of the test's function, such as `TestBasicAgree3B`.
    pub name: Option<String>,
    /// Its heading, such as `Test (3B): basic agreement`.
    pub title: Option<String>,
    /// Its verdict. A failure outranks a pass.
    pub result: Option<Ending>,
    /// The line that says best why it failed.
    pub failure: Option<Quote>,
    #[serde(skip)]
    pub(super) detail: Detail,
}

/// How a test has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Ending {
    /// The tester found nothing wrong.
    Passed,
    /// A check of the tester failed, or the time ran out.
    Failed,
    /// A panic or an `apply error` has stopped the run, so its last states are no stall.
    Crashed,
    /// The test has skipped itself, or it was meant to fail.
    Skipped,
    /// It began, and the tester's output ends without its verdict.
    Unfinished,
}

/// A line of the tester.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Quote {
    /// The name of the file.
    pub file: String,
    /// The number of the line.
    pub line: u32,
    /// The line, without the space around it.
    pub text: String,
}

/// How much a failure's line says, with the least first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// `FAIL`, which may be about an earlier test.
    #[default]
    Total,
    /// `--- FAIL: TestAgree`, or `... Passed`.
    Test,
    /// Go's own `testing.go:1: race detected`, which follows the test's reason.
    Remark,
    /// `config.go:600: one(7) failed to reach agreement`
    Message,
    /// `Fatal: …` or `panic: …`
    Cause,
    /// The same, with its file and line.
    Place,
    /// An error of the compiler or of the build tool.
    Build,
}

/// Whether two names mean the same test. One may lack the other's file, module or class, as `test_agree` and
/// `tests/test_raft.py::Raft::test_agree` do.
pub fn is_same_test(one: &str, other: &str) -> bool {
    fn parts(name: &str) -> impl Iterator<Item = &str> {
        // pytest's PYTEST_CURRENT_TEST ends with the phase.
        let name = name.trim_end_matches(" (call)").trim_end_matches(" (setup)");
        let folder = name.split_once(".py::").and_then(|it| it.0.rfind(['/', '\\']));
        name[folder.map_or(0, |at| at + 1)..]
            .rsplit([':', '.'])
            .filter(|it| !["", "py"].contains(it))
    }
    let is_word = parts(one).next().is_some_and(|it| it.starts_with(char::is_alphabetic));
    one == other
        || is_word
            && parts(other).next().is_some()
            && parts(one).zip(parts(other)).all(|(a, b)| a == b)
}

impl Ending {
    pub(super) fn is_failure(self) -> bool {
        matches!(self, Ending::Failed | Ending::Crashed)
    }
}

impl Test {
    /// The name and the title, as far as they are known.
    pub fn label(&self) -> Option<String> {
        let about = self.title.as_deref().and_then(|it| Some(it.split_once(": ")?.1));
        match (&self.name, about) {
            (Some(name), Some(about)) => Some(format!("{name}: {about}")),
            _ => self.name.clone().or(self.title.clone()),
        }
    }

    /// The failure as a sentence.
    pub(super) fn failure_words(&self) -> Option<String> {
        let Quote { line, text, .. } = self.failure.as_ref()?;
        Some(match self.detail {
            Detail::Build => format!("The tests did not start. Line {line} says: \"{text}\"."),
            _ => format!("The test failed at line {line}: \"{text}\"."),
        })
    }

    pub(super) fn is_silent(&self) -> bool {
        *self == Test::default()
    }

    /// Takes the name and the title of the current test. A run with several tests keeps those of its first, unless a later one fails.
    pub(super) fn take_names(&mut self, current: &Test, is_failing: bool) {
        let replaces = self.result.is_none() || is_failing && self.failure.is_none();
        if replaces && self.name.is_some() && current.name.is_some() && self.name != current.name {
            self.title = None;
        }
        for (own, new) in [(&mut self.name, &current.name), (&mut self.title, &current.title)] {
            if new.is_some() && (replaces || own.is_none()) {
                own.clone_from(new);
            }
        }
    }

    /// Takes the names and the failure that the tester has printed apart from this run's states.
    pub(super) fn absorb(&mut self, other: &Test) {
        self.take_names(other, other.failure.is_some());
        if let Some((ending, quote)) = other.result.zip(other.failure.as_ref()) {
            self.end(ending, other.detail, quote);
        } else if self.failure.is_none() {
            self.result = other.result.or(self.result);
        }
    }

    pub(super) fn forget_verdict(&mut self) {
        (self.result, self.failure, self.detail) = (None, None, Detail::default());
    }

    /// Takes a verdict. The first failure stays, unless a later line says more.
    pub(super) fn end(&mut self, ending: Ending, detail: Detail, quote: &Quote) {
        // Of the lines that a test logs, the last one is its reason.
        let says_more = detail > self.detail || [detail, self.detail] == [Detail::Message; 2];
        if !ending.is_failure() {
            let is_doubt = ending == Ending::Unfinished && self.failure.is_none();
            self.result = self.result.filter(|_| !is_doubt).or(Some(ending));
        } else if self.failure.is_none() || says_more {
            (self.result, self.failure, self.detail) = (Some(ending), Some(quote.clone()), detail);
        }
    }
}
