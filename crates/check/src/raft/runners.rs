//! Reads the output of test runners: `go test`, `cargo test`, pytest, unittest, and the tester of MIT's labs.
//!
//! Each format has one function here, and real samples in tests/data/raft-logs/runners. All come out as the same few
//! kinds of [`Said`], so no other module knows a format.
//!
//! A test's reason and its verdict are apart. Go with `-v` and Rust print the reason first, when nobody knows yet whether
//! the test fails: a passing test logs too, and `#[should_panic]` panics. So a reason waits under its test's name until
//! the verdict. Go without `-v` and Python print it below the failure, and there it counts at once.

mod watch;

use super::tester::{Detail, Ending};
use crate::read::formats::cleaned;
use serde_json::Value;
use std::collections::BTreeMap;
pub use watch::{Watch, is_testers};

/// A quote or a name has at most so many characters.
const WORDS_MAX: usize = 300;
/// The errors with which cargo ends before any test. They have no place in the code, and a program prints `error:` too.
const CARGO_STOPS: [&str; 6] = [
    "could not compile",
    "could not find `Cargo.toml`",
    "no matching package",
    "failed to get `",
    "failed to download `",
    "failed to select a version",
];

/// What a line of the tester means.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// `running 3 tests`: each test from here on needs a verdict, or else a `Close`.
    Open,
    /// A closing total. Each test that has not been called failed has passed.
    Close,
    /// `=== RUN   TestAgree`
    Start,
    /// `---- agrees stdout ----`: the output of a test that has ended follows.
    Section,
    /// `Test (3B): basic agreement ...`
    Title,
    Verdict(Ending, Detail),
    /// An error of a compiler or a build tool, which is no test's.
    Build,
    /// A panic or an exception that no failure has claimed.
    Aside,
}

#[derive(Clone)]
pub struct Said {
    pub kind: Kind,
    /// The test, as the runner names it.
    pub name: Option<String>,
    pub line: u32,
    pub text: String,
}

impl Said {
    /// Whether this reason is a panic or an exception, and not only what a test has logged.
    fn is_error(&self) -> bool {
        !matches!(self.kind, Kind::Verdict(_, Detail::Remark | Detail::Message))
    }
}

/// A reason that goes on in later lines.
#[derive(Default)]
enum Pending {
    #[default]
    Nothing,
    /// Go's panic lacks its place. The flag says whether the last function in the trace is the user's.
    GoPlace(Said, bool),
    /// Rust's panic lacks its message. Its `name` is that of the thread.
    RustMessage(Said),
    RustcPlace(Said),
    PytestPlace(Said),
    /// Python's traceback lacks its exception. This is its innermost place so far.
    Exception(String),
    /// The names below cargo's `failures:`.
    Failures,
}

/// Reads the lines of one file, in their order. Its readers return `Some(())` if they have taken the line.
#[derive(Default)]
pub struct Tester {
    /// How to make this runner show what its tests print, with a space behind it. It is empty if no runner is known.
    pub command: &'static str,
    said: Vec<Said>,
    line: u32,
    /// The test whose output this is. It is empty if the runner does not say so.
    current: String,
    /// The line that has named it, if a bare word such as `ok` will end it.
    inline: Option<u32>,
    is_below_failure: bool,
    /// Whether the sections are those of failed tests.
    lists_failures: bool,
    /// How many tests `cargo test` runs.
    count: Option<u32>,
    has_failure: bool,
    has_states: bool,
    reasons: BTreeMap<String, Said>,
    pending: Pending,
    /// An exception or a message of the tool `go`, with no state or verdict behind it. It may have ended the program.
    last_exception: Option<Said>,
}

impl Tester {
    pub fn read(&mut self, number: u32, line: &str, has_state: bool) -> Vec<Said> {
        self.line = number;
        if has_state {
            (self.has_states, self.last_exception) = (true, None);
            // Only cargo prints a test's output between its failure and the reason.
            self.is_below_failure &= self.count.is_some();
            // A runner leaves its line open after the test's name, so the first state lands there.
            let prefix = &line[..line.find('{').unwrap_or(0)];
            if !prefix.is_empty() {
                self.inline_test(cleaned(prefix.into()).trim());
            }
        } else if !line.trim().is_empty() {
            let line = cleaned(line.trim_end().into());
            let text = line.trim_start();
            // The first reader that knows the line takes it.
            (self.go_on(&line).or_else(|| self.go(&line)).or_else(|| self.inline_test(text)))
                .or_else(|| self.cargo(text))
                .or_else(|| self.python(text))
                .or_else(|| self.lab(text))
                .or_else(|| self.go_message(&line));
        }
        std::mem::take(&mut self.said)
    }

    /// What only the end of the file decides.
    pub fn finish(self) -> Vec<Said> {
        let last_line = self.last_exception.as_ref().map(|it| it.line);
        let left =
            self.reasons.into_values().filter(|it| it.is_error() && Some(it.line) != last_line);
        left.map(|it| Said { kind: Kind::Aside, ..it }).chain(self.last_exception).collect()
    }

    fn quote(&self, kind: Kind, name: Option<&str>, text: &str) -> Said {
        let cut = |text: &str| text.chars().take(WORDS_MAX).collect();
        Said { kind, name: name.map(cut), line: self.line, text: cut(text) }
    }

    fn say(&mut self, said: Said) -> Option<()> {
        self.has_failure |=
            matches!(said.kind, Kind::Build | Kind::Verdict(Ending::Failed | Ending::Crashed, _));
        self.last_exception = None;
        self.said.push(said);
        Some(())
    }

    /// A line after which the output is that of this test, or of none.
    fn turn_to(&mut self, kind: Kind, name: &str, text: &str) -> Option<()> {
        // Cargo has shown the output of a test that passed, so its panic was meant.
        if self.count.is_some() && self.inline.is_none() && !self.current.is_empty() {
            self.reasons.remove(&self.current);
        }
        (self.current, self.inline, self.is_below_failure) = (name.to_owned(), None, false);
        self.say(self.quote(kind, Some(name), text))
    }

    fn verdict(&mut self, ending: Ending, name: &str, text: &str) -> Option<()> {
        self.say(self.quote(Kind::Verdict(ending, Detail::Test), Some(name), text));
        let reason = self.reasons.remove(name).or_else(|| self.reasons.remove(""));
        let reason = reason.filter(|_| ending == Ending::Failed);
        self.said.extend(reason.map(|it| Said { name: Some(name.to_owned()), ..it }));
        Some(())
    }

    fn section(&mut self, name: &str, has_failed: bool, text: &str) -> Option<()> {
        if has_failed {
            self.verdict(Ending::Failed, name, text);
        }
        self.turn_to(Kind::Section, name, text);
        self.is_below_failure = has_failed;
        Some(())
    }

    /// A failing total says nothing new, unless no test has been named for it.
    fn total(&mut self, has_failed: bool, text: &str) -> Option<()> {
        match has_failed && !self.has_failure {
            true => self.say(self.quote(Kind::Verdict(Ending::Failed, Detail::Total), None, text)),
            false => self.turn_to(Kind::Close, "", text),
        }
    }

    /// A line that is a failure in itself.
    fn cause(&self, ending: Ending, text: &str) -> Said {
        let name = self.is_below_failure.then_some(&*self.current);
        self.quote(Kind::Verdict(ending, Detail::Cause), name, text)
    }

    /// Reads the rest of a reason. Other threads may print in between.
    fn go_on(&mut self, line: &str) -> Option<()> {
        let text = line.trim_start();
        let word = text.split(' ').next().filter(|it| it.len() < WORDS_MAX).unwrap_or_default();
        match std::mem::take(&mut self.pending) {
            // A trace has two lines for each call: the function, and then its place, which is indented.
            Pending::GoPlace(said, true) if line != text && word.contains(".go:") => {
                return self.say(placed(said, word));
            }
            Pending::GoPlace(said, _) if self.line - said.line < 60 => {
                let of_go = "runtime. runtime/ testing. panic( sync. sync/ internal/ log. reflect. encoding/";
                let is_own =
                    text.ends_with(')') && !of_go.split(' ').any(|it| text.starts_with(it));
                self.pending = Pending::GoPlace(said, is_own);
            }
            Pending::RustMessage(said) => return self.rust_panic(said, text),
            Pending::RustcPlace(said) => {
                return self.say(placed(said, text.strip_prefix("--> ")?));
            }
            Pending::PytestPlace(said) if word.contains(".py:") && line == text => {
                return self.say(placed(said, word.trim_end_matches(':')));
            }
            Pending::PytestPlace(said)
                if word == "E" || line != text || text.starts_with("_ _") =>
            {
                self.pending = Pending::PytestPlace(said);
                return Some(());
            }
            Pending::Exception(place) if line != text => {
                self.pending = Pending::Exception(place_in_traceback(text).unwrap_or(place));
                return Some(());
            }
            // An exception is one word, or has a colon behind its first. So this line is from another thread.
            Pending::Exception(place) if word != text && !word.ends_with(':') => {
                self.pending = Pending::Exception(place);
            }
            Pending::Exception(place) => {
                let said = self.cause(ending_in_python(text), text);
                let said = if place.is_empty() { said } else { placed(said, &place) };
                if self.is_below_failure || text.starts_with("AssertionError") {
                    return self.say(said);
                }
                // The program may have caught and logged it.
                self.reasons.entry(self.current.clone()).or_insert(said.clone());
                self.last_exception = Some(said);
                return Some(());
            }
            Pending::Failures if line.strip_prefix("    ") == Some(word) => {
                self.pending = Pending::Failures;
                return self.verdict(Ending::Failed, word, text);
            }
            _ => {}
        }
        None
    }

    /// `go test`. Its marks are unmistakable, so they may have a prefix, such as a time.
    fn go(&mut self, line: &str) -> Option<()> {
        let text = line.trim_start();
        let marked = memchr::memchr2(b'=', b'-', text.as_bytes()).and_then(|_| {
            let marks = ["=== RUN", "=== CONT", "=== NAME", "--- PASS:", "--- FAIL:", "--- SKIP:"];
            marks.iter().find_map(|mark| Some((&mark[4..], from(text, mark)?)))
        });
        if let Some((mark, text)) = marked {
            self.command = "go test -v ";
            let name = text.split_whitespace().nth(2).unwrap_or_default();
            match mark {
                "RUN" | "CONT" => return self.turn_to(Kind::Start, name, text),
                "PASS:" => self.verdict(Ending::Passed, name, text),
                "SKIP:" => self.verdict(Ending::Skipped, name, text),
                "FAIL:" => self.verdict(Ending::Failed, name, text),
                _ => None,
            };
            (self.current, self.is_below_failure) = (name.to_owned(), mark == "FAIL:");
            return Some(());
        }
        if let Some(text) = from(text, "panic: test timed out") {
            return self.say(self.quote(Kind::Verdict(Ending::Failed, Detail::Cause), None, text));
        }
        if starts(text, &["panic:", "fatal error:", "fatal runtime error:"]) {
            let said = self.cause(Ending::Crashed, text);
            self.pending = Pending::GoPlace(said.clone(), false);
            return self.say(said);
        }
        // The compiler's `./raft.go:9:2: …` has a column, unlike a log's line.
        let place = line.split(' ').next().and_then(|it| it.split_once(".go:")?.1.split_once(':'));
        if place.is_some_and(|it| it.1.trim_end_matches(':').parse::<u32>().is_ok()) {
            return self.say(self.quote(Kind::Build, None, text));
        }
        // The tool's notices look like its errors, such as a failed download. Only an error is its last word.
        if line.starts_with("go: ") && !line.starts_with("go: downloading") && !self.has_states {
            self.last_exception = Some(self.quote(Kind::Build, None, text));
            return Some(());
        }
        // A program's own "FAIL to send" is no total. After a panic, Go's total follows tests that have not ended.
        let has_failed =
            text == "FAIL" && self.inline.is_none() || starts(text, &["FAIL\t", "FAIL  "]);
        (text == "PASS" || has_failed && !self.has_failure).then(|| self.total(has_failed, text))?
    }

    /// `    config.go:600: …`. Go indents it, unlike a program's own log. A print without a line end may stand before it.
    fn go_message(&mut self, line: &str) -> Option<()> {
        let (before, after) = line.contains(".go:").then(|| line.split_once(".go:"))??;
        let (start, file) = before.rsplit_once([' ', '\t'])?;
        let (number, message) = after.split_once(':')?;
        let is_indented = start.ends_with("   ") || start.trim().is_empty();
        if !is_indented || number.parse::<u32>().is_err() || message.starts_with(char::is_numeric) {
            return None;
        }
        let text = &line[before.len() - file.len()..];
        let detail = if file == "testing" { Detail::Remark } else { Detail::Message };
        self.reason(
            self.current.clone(),
            self.quote(Kind::Verdict(ending_in_lab(text), detail), None, text),
        )
    }

    /// Cargo, pytest and unittest print a test's name, then its output if they do not capture it, and then one word.
    fn inline_test(&mut self, text: &str) -> Option<()> {
        if let Some((name, rest)) = test_named_in(text) {
            if let Some(ending) = ending_in(rest) {
                return self.verdict(ending, &name, text);
            }
            self.turn_to(Kind::Start, &name, text);
            self.inline = Some(self.line);
            // The test's first print may be a line of its tester.
            return self.lab(rest).or(Some(()));
        }
        // unittest prints the first line of a docstring behind the name.
        let is_docstring = self.inline?.checked_add(1) == Some(self.line);
        let word = text.rsplit_once(" ... ").filter(|_| is_docstring).map_or(text, |it| it.1);
        let (ending, name) = (ending_in(word)?, self.current.clone());
        self.verdict(ending, &name, &format!("{name} ... {word}"))
    }

    /// `cargo test`, and the compiler that it calls.
    fn cargo(&mut self, text: &str) -> Option<()> {
        let count = between(text, "running ", " tests").or(between(text, "running ", " test"));
        if let Some(count) = count.and_then(|it| it.parse().ok()) {
            (self.count, self.command) = (Some(count), "cargo test -- --nocapture ");
            self.turn_to(Kind::Open, "", text)
        } else if let Some(result) = text.strip_prefix("test result: ") {
            self.total(result.starts_with("FAILED"), text)
        } else if let Some(name) = between(text, "---- ", " stdout ----") {
            self.section(name, self.lists_failures, text)
        } else if self.count.is_some() && ["failures:", "successes:"].contains(&text) {
            self.lists_failures = text == "failures:";
            self.pending = if self.lists_failures { Pending::Failures } else { Pending::Nothing };
            Some(())
        } else if let Some(text) = from(text, "thread '").filter(|it| it.contains(" panicked at "))
        {
            self.pending =
                Pending::RustMessage(self.quote(Kind::Aside, text.split('\'').nth(1), text));
            Some(())
        } else if self.count.is_some() && !self.current.is_empty() && text.starts_with("Error: ") {
            // A test has returned an error.
            let said = self.quote(Kind::Verdict(Ending::Failed, Detail::Message), None, text);
            self.reason(self.current.clone(), said)
        } else if text.strip_prefix("error: ").is_some_and(|it| starts(it, &CARGO_STOPS)) {
            self.say(self.quote(Kind::Build, None, text))
        } else {
            starts(text, &["error[", "error: "]).then(|| {
                self.pending = Pending::RustcPlace(self.quote(Kind::Build, None, text));
            })
        }
    }

    /// A Rust test fails by a panic of its own thread. One of another thread, or of the language, stops a node amid its work.
    /// Only the first counts, because the others often follow from it, as a poisoned lock does.
    fn rust_panic(&mut self, said: Said, message: &str) -> Option<()> {
        let thread = said.name.unwrap_or_default();
        let is_other = thread.contains(['<', '-', ' '])
            || thread != "main" && !["", &thread].contains(&&*self.current);
        let stops =
            is_other || starts(message, &["index out of", "attempt to", "range ", "slice "]);
        let ending = if stops { Ending::Crashed } else { ending_in_lab(message) };
        let said =
            Said { line: said.line, ..self.cause(ending, &format!("{} {message}", said.text)) };
        let is_known = !self.current.is_empty() || self.count == Some(1);
        match self.count {
            Some(_) => self.reason(if is_known { self.current.clone() } else { thread }, said),
            None => self.say(said),
        }
    }

    /// Below a failure, a reason counts at once. Otherwise the first error waits for the verdict, or else the last message.
    fn reason(&mut self, test: String, said: Said) -> Option<()> {
        if self.is_below_failure {
            return self.say(Said { name: Some(test), ..said });
        }
        let is_remark = matches!(said.kind, Kind::Verdict(_, Detail::Remark));
        if self.reasons.get(&test).is_none_or(|it| !it.is_error() && !is_remark) {
            self.reasons.insert(test, said);
        }
        Some(())
    }

    /// pytest, unittest, and the interpreter.
    fn python(&mut self, text: &str) -> Option<()> {
        let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
        let framed = text.trim_matches(['=', '!', ' ']);
        if text.ends_with("Traceback (most recent call last):")
            || word == "File" && rest.contains("\", line ")
        {
            self.pending = Pending::Exception(String::new());
            self.go_on(&format!(" {text}"))
        } else if framed == "test session starts" {
            self.command = "pytest -s ";
            self.turn_to(Kind::Open, "", text)
        } else if text.starts_with('=') && ["FAILURES", "ERRORS", "PASSES"].contains(&framed) {
            self.lists_failures = framed != "PASSES";
            Some(())
        } else if let Some(name) =
            between(text.trim_matches('_'), " ", " ").filter(|it| !it.starts_with('_'))
        {
            let name = name.trim_start_matches("ERROR at setup of ");
            let name = name.trim_start_matches("ERROR at teardown of ");
            (self.lists_failures || name.contains("test"))
                .then(|| self.section(name, self.lists_failures, name))?
        } else if word == "E" && self.is_below_failure {
            let said = self.cause(ending_in_python(rest.trim_start()), rest.trim_start());
            self.pending = Pending::PytestPlace(said.clone());
            self.say(said)
        } else if ["FAILED", "ERROR"].contains(&word) && rest.split(' ').next()?.contains(".py::") {
            self.verdict(Ending::Failed, rest.split(" - ").next()?, text)
        } else if ["FAIL:", "ERROR:"].contains(&word) {
            self.section(&unittests_name(rest)?.0, true, text)
        } else if text.starts_with('!') && framed.starts_with("KeyboardInterrupt") {
            self.say(self.quote(Kind::Verdict(Ending::Unfinished, Detail::Test), None, text))
        } else if text.starts_with("AssertionError") {
            self.say(self.cause(Ending::Failed, text))
        } else if text.starts_with("FAILED (")
            || word == "Ran" && rest.contains(" test") && rest.contains(" in ")
        {
            self.total(word == "FAILED", text)
        } else {
            self.total(pytests_total(framed)?, text)
        }
    }

    /// The tester of the labs, in Go or in its port to Rust, whose lines have a logger's prefix.
    fn lab(&mut self, text: &str) -> Option<()> {
        if let Some(text) = from(text, "... Passed") {
            self.say(self.quote(Kind::Verdict(Ending::Passed, Detail::Test), None, text))
        } else if let Some(text) =
            from(text, "apply error:").or(text.starts_with("apply error").then_some(text))
        {
            self.say(self.cause(Ending::Crashed, text))
        } else if text.starts_with("Fatal:") {
            self.is_below_failure = false;
            self.say(self.cause(ending_in_lab(text), text))
        } else {
            let text =
                [from(text, "Test ("), Some(text)].into_iter().flatten().find(|it| is_title(it))?;
            self.is_below_failure = false;
            self.say(self.quote(Kind::Title, None, text))
        }
    }
}

/// `File "raft.py", line 7, in vote` becomes `raft.py:7`, unless it is in Python's library.
fn place_in_traceback(text: &str) -> Option<String> {
    let (file, rest) = text.strip_prefix("File \"")?.split_once("\", line ")?;
    let number = rest.split(',').next()?;
    (!file.contains("/lib/python") && !file.contains("\\Lib\\")).then(|| format!("{file}:{number}"))
}

/// The same reason, with its file and line.
fn placed(mut said: Said, place: &str) -> Said {
    if let Kind::Verdict(_, detail) = &mut said.kind {
        *detail = Detail::Place;
    }
    Said { text: format!("{} at {place}", said.text), ..said }
}

fn starts(text: &str, marks: &[&str]) -> bool {
    marks.iter().any(|mark| text.starts_with(mark))
}

/// `contains` is much faster than `find`, and nearly all lines lack the mark.
fn from<'a>(text: &'a str, mark: &str) -> Option<&'a str> {
    text.contains(mark).then(|| &text[text.find(mark).unwrap_or(0)..])
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    text.strip_prefix(start)?.strip_suffix(end)
}

/// The test that a line begins with, and the rest of the line.
fn test_named_in(text: &str) -> Option<(String, &str)> {
    if let Some((name, rest)) = text.strip_prefix("test ").and_then(|it| it.split_once(" ...")) {
        let name = name.trim_end_matches(" - should panic");
        return (!name.contains(' ')).then(|| (name.to_owned(), rest.trim_start()));
    }
    let word = text.split(' ').next()?;
    if word.contains(".py::") {
        // The parameters of a test may have spaces.
        let end = if word.contains('[') { text.find(']')? + 1 } else { word.len() };
        return Some((text[..end].to_owned(), text[end..].trim_start()));
    }
    let (name, rest) = unittests_name(text)?;
    Some((name, if rest.is_empty() { rest } else { rest.split_once(" ...")?.1.trim_start() }))
}

/// `test_agree (test_raft.Tests.test_agree)`. Before Python 3.11, the brackets end with the class.
fn unittests_name(text: &str) -> Option<(String, &str)> {
    starts(text, &["test", "setUp", "tearDown"]).then_some(())?;
    let (method, rest) = text.split_once(" (")?;
    let (path, rest) = rest.split_once(')')?;
    let class = path.strip_suffix(&format!(".{method}")).unwrap_or(path);
    (!method.contains(' ') && !path.contains(' ') && class.contains('.'))
        .then(|| (format!("{class}.{method}"), rest))
}

/// The word that ends a test. A reason or pytest's percentage may follow it.
fn ending_in(text: &str) -> Option<Ending> {
    let text = text.strip_suffix("%]").and_then(|it| it.rsplit_once('[')).map_or(text, |it| it.0);
    let skips = ["ignored,", "skipped '", "skipped \"", "SKIPPED", "XFAIL", "expected failure"];
    match text.trim_end() {
        "ok" | "PASSED" | "XPASS" => Some(Ending::Passed),
        "FAILED" | "FAIL" | "ERROR" | "unexpected success" => Some(Ending::Failed),
        word => (word == "ignored" || starts(word, &skips)).then_some(Ending::Skipped),
    }
}

/// The labs' tester stops at a wrong entry, while others are still on their way.
fn ending_in_lab(reason: &str) -> Ending {
    let stops = ["apply out of order", "commit index=", "committed values do not match"];
    if stops.iter().any(|it| reason.contains(it)) { Ending::Crashed } else { Ending::Failed }
}

/// A test fails by an assertion or a timeout. Any other exception has stopped the run amid its work.
fn ending_in_python(exception: &str) -> Ending {
    let class = exception.split(':').next().unwrap_or_default();
    let is_check = starts(class, &["assert", "Assertion", "Failed"]) || class.contains("Timeout");
    if is_check { Ending::Failed } else { Ending::Crashed }
}

/// Whether `2 failed, 3 passed in 0.17s` has a failure.
fn pytests_total(text: &str) -> Option<bool> {
    let (counts, time) = text.starts_with(char::is_numeric).then(|| text.split_once(" in "))??;
    time.split_once('s')?.0.parse::<f64>().ok()?;
    let has = |words: &[&str]| {
        counts.split(", ").any(|it| it.split_once(' ').is_some_and(|it| words.contains(&it.1)))
    };
    let has_failed = has(&["failed", "error", "errors"]);
    (has_failed || has(&["passed", "skipped", "deselected", "xfailed"])).then_some(has_failed)
}

/// `Test (3B): …`, `Test: …` or `TestBackup: …`, but not `Tester: …`.
fn is_title(text: &str) -> bool {
    let Some((part, _)) = text.strip_prefix("Test").and_then(|it| it.split_once(':')) else {
        return false;
    };
    let part = part.strip_prefix(" (").and_then(|it| it.strip_suffix(')')).unwrap_or(part);
    !part.starts_with(char::is_lowercase) && !part.contains(' ')
}

/// Unwraps the events of `go test -json`, which cuts a line of over 1,024 bytes into several. This has the start of each
/// package's open line.
#[derive(Default)]
pub struct Events(BTreeMap<String, String>);

impl Events {
    /// What the program has printed, if the line is an event. An event that ends no line gives an empty one.
    pub fn output_of(&mut self, line: &str) -> Option<String> {
        starts(line, &["{\"Time\":", "{\"ImportPath\":"]).then_some(())?;
        let event: Value = serde_json::from_str(line).ok()?;
        let output = event["Output"].as_str().or(event["Action"].as_str().map(|_| ""))?;
        let open = self.0.entry(event["Package"].to_string()).or_default();
        open.push_str(output);
        let line = if open.ends_with('\n') { std::mem::take(open) } else { String::new() };
        Some(line.trim_end().replace('\n', " "))
    }
}
