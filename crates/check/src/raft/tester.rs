//! The lines of the program that ran the test: its headings, its verdicts, and why it failed.

use crate::read::formats::cleaned;
use serde::Serialize;
use serde_json::Value;

/// A quote or a name has at most so many characters.
const WORDS_MAX: usize = 300;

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
    detail: Detail,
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
    /// `config.go:600: one(7) failed to reach agreement`
    Message,
    /// `Fatal: …` or `panic: …`
    Cause,
}

/// What a line of the tester is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// `=== RUN   TestAgree`
    Start,
    /// `Test (3B): basic agreement ...`
    Title,
    /// What a test has logged. If it fails, the last such line is the reason.
    Message,
    Verdict(Ending, Detail),
}

pub struct Said {
    pub kind: Kind,
    pub text: String,
}

impl Said {
    /// Recognises a line of the tester. The unmistakable ones may have a prefix, such as a time.
    pub fn in_line(line: &str) -> Option<Said> {
        // `go test -json` wraps each line.
        if line.starts_with("{\"Time\":") {
            return Said::in_line(serde_json::from_str::<Value>(line).ok()?["Output"].as_str()?);
        }
        let line = cleaned(line.trim_end().into());
        let text = line.trim_start();
        let from = |mark: &str| text.contains(mark).then(|| &text[text.find(mark).unwrap_or(0)..]);
        let marked = MARKS.iter().find_map(|(mark, kind)| Some((*kind, from(mark)?)));
        let (kind, text) = (marked.filter(|it| it.0 != Kind::Title || is_title(it.1)))
            .or_else(|| Some((kind_by_start(text)?, text)))
            .or_else(|| Some((Kind::Message, message_in(&line)?)))?;
        Some(Said { kind, text: text.chars().take(WORDS_MAX).collect() })
    }

    pub fn is_heading(&self) -> bool {
        matches!(self.kind, Kind::Start | Kind::Title)
    }

    /// The test that `=== RUN`, `--- PASS` or `--- FAIL` names.
    pub fn name(&self) -> Option<&str> {
        let names = self.kind == Kind::Start || self.text.starts_with("---");
        self.text.split_whitespace().nth(2).filter(|_| names)
    }

    /// Whether this verdict is about the run with this `run` or `group`. Python's testers name their failures at the very end,
    /// as in `FAILED test_raft.py::test_agree - …` or `FAIL: test_agree (test_raft.Tests.test_agree)`.
    pub fn names(&self, run: &str) -> bool {
        let in_python = || {
            let test = self.text.split_once(' ')?.1.split(" - ").next()?.split(" (").next()?;
            test.rsplit("::").next()
        };
        match self.name() {
            Some(name) => name == run,
            None => in_python().is_some_and(|name| {
                name == run
                    || name.starts_with("test") && run.split([':', '.', ' ']).any(|it| it == name)
            }),
        }
    }
}

const MARKS: [(&str, Kind); 7] = [
    ("=== RUN", Kind::Start),
    ("--- PASS", Kind::Verdict(Ending::Passed, Detail::Test)),
    ("--- FAIL", Kind::Verdict(Ending::Failed, Detail::Test)),
    ("... Passed", Kind::Verdict(Ending::Passed, Detail::Test)),
    ("panic: test timed out", Kind::Verdict(Ending::Failed, Detail::Cause)),
    ("apply error:", Kind::Verdict(Ending::Crashed, Detail::Cause)),
    ("Test (", Kind::Title),
];

fn kind_by_start(text: &str) -> Option<Kind> {
    let starts = |marks: &[&str]| marks.iter().any(|mark| text.starts_with(mark));
    // A program's own "FAIL to send" is no verdict. Go's has a tab, or spaces after a copy, before the package.
    let is_total = text == "FAIL"
        || starts(&["FAIL\t", "FAIL  ", "FAIL: ", "FAILED (", "test result: FAILED"])
        || starts(&["FAILED ", "ERROR "]) && is_pytests_name(text)
        || starts(&["ERROR: test_"])
        || is_pytests_total(text);
    Some(match text {
        "PASS" => Kind::Verdict(Ending::Passed, Detail::Total),
        _ if is_total => Kind::Verdict(Ending::Failed, Detail::Total),
        _ if starts(&["Fatal:", "AssertionError"]) => Kind::Verdict(Ending::Failed, Detail::Cause),
        _ if starts(&["panic:", "fatal error:", "apply error"]) => {
            Kind::Verdict(Ending::Crashed, Detail::Cause)
        }
        _ if is_title(text) => Kind::Title,
        _ => return None,
    })
}

fn is_pytests_name(text: &str) -> bool {
    text.split(' ').nth(1).is_some_and(|it| it.contains(".py::"))
}

/// `=== 2 failed, 3 passed in 0.17s ===`
fn is_pytests_total(text: &str) -> bool {
    let text = text.trim_matches(['=', ' ']);
    let Some((counts, time)) =
        text.starts_with(char::is_numeric).then(|| text.split_once(" in ")).flatten()
    else {
        return false;
    };
    let is_bad =
        |count: &str| matches!(count.split_once(' '), Some((_, "failed" | "error" | "errors")));
    counts.split(", ").any(is_bad)
        && time.split_once('s').is_some_and(|it| it.0.parse::<f64>().is_ok())
}

/// `Test (3B): …`, `Test: …` or `TestBackup: …`, but not `Tester: …`.
fn is_title(text: &str) -> bool {
    let Some((part, _)) = text.strip_prefix("Test").and_then(|it| it.split_once(':')) else {
        return false;
    };
    let part = part.strip_prefix(" (").and_then(|it| it.strip_suffix(')')).unwrap_or(part);
    !part.starts_with(char::is_lowercase) && !part.contains(' ')
}

/// `    config.go:600: …`. Go indents it, unlike a program's own log. A print without a line end may stand before it.
fn message_in(line: &str) -> Option<&str> {
    let (before, after) = line.contains(".go:").then(|| line.split_once(".go:"))??;
    let (start, file) = before.rsplit_once([' ', '\t'])?;
    let is_indented = start.ends_with("   ") || start.trim().is_empty();
    let has_number = after.split_once(": ")?.0.parse::<u32>().is_ok();
    (is_indented && has_number).then(|| &line[before.len() - file.len()..])
}

impl Quote {
    /// Go adds "race detected" below the test's own reason.
    pub(super) fn is_by_go(&self) -> bool {
        self.text.starts_with("testing.go:")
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

    pub(super) fn is_silent(&self) -> bool {
        *self == Test::default()
    }

    /// Takes the name and the title of the current test. A run with several tests keeps those of its first, unless a later one fails.
    pub(super) fn take_names(&mut self, current: &Test, is_failing: bool) {
        let replaces = self.result.is_none() || is_failing && self.failure.is_none();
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
        }
    }

    pub(super) fn forget_verdict(&mut self) {
        (self.result, self.failure, self.detail) = (None, None, Detail::default());
    }

    /// Takes a verdict. The first failure stays, unless a later line says more.
    pub(super) fn end(&mut self, ending: Ending, detail: Detail, quote: &Quote) {
        let is_later = detail == Detail::Message && self.detail == detail && !quote.is_by_go();
        let says_more = detail > self.detail || is_later;
        if ending == Ending::Passed {
            self.result.get_or_insert(ending);
        } else if self.failure.is_none() || says_more {
            (self.result, self.failure, self.detail) = (Some(ending), Some(quote.clone()), detail);
        }
    }
}
