//! What a checker finds: problems for people, and figures for `results.edn`.

use super::history::Operation;
use super::values::brief;
use crate::report::judgement::Answer;
use std::fmt::Display;
use synod_types::words::joined;

/// What a problem means for the verdict, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// The test is not valid.
    Failure,
    /// The test has no verdict.
    Unknown,
    /// The workload does not forbid this. It does not change the verdict.
    Warning,
}

/// A broken promise, with one example.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// A name that is the same in all runs with this fault, such as `lost` or `G1a`.
    pub kind: String,
    /// What it means for the verdict.
    pub severity: Severity,
    /// Maelstrom's verdict on a run that has only this problem.
    pub maelstrom: Answer,
    /// What was promised, in one sentence.
    pub promise: String,
    /// What happened, and where.
    pub text: String,
    /// Further lines.
    pub details: Vec<String>,
    /// The value concerned.
    pub value: Option<String>,
    /// The key concerned.
    pub key: Option<String>,
    /// The indices of the nodes whose replies were wrong.
    pub nodes: Vec<usize>,
    /// The operations that show it, the wrong one last. Each is the index of its last event in the history.
    pub operations: Vec<usize>,
    /// A cycle of transactions. Each has its operation, its name, and the kind of dependency that leads to the next.
    pub cycle: Vec<(usize, String, String)>,
}

impl Severity {
    fn verdict(self) -> Answer {
        match self {
            Severity::Failure => Answer::No,
            Severity::Unknown => Answer::Unknown,
            Severity::Warning => Answer::Yes,
        }
    }
}

impl Problem {
    /// Whether it says only that the run gave the checker nothing to judge.
    pub fn is_vacuous(&self) -> bool {
        ["no-requests", "nothing-stable", "nothing-tested"].contains(&&*self.kind)
    }

    /// Whether it says only that too few requests succeeded.
    pub fn is_about_progress(&self) -> bool {
        const KINDS: [&str; 4] = ["availability", "no-echo", "not-replicated", "stalled"];
        self.kind.starts_with("never-ok-") || KINDS.contains(&&*self.kind)
    }

    /// The verdict on a run with these problems.
    pub fn verdict_of(problems: &[Problem]) -> Answer {
        problems.iter().map(|it| it.severity).min().map_or(Answer::Yes, Severity::verdict)
    }

    pub(super) fn new(severity: Severity, kind: &str, promise: &str, text: String) -> Problem {
        // The name of a node keeps its case.
        let text = text.strip_prefix("the ").map_or(text.clone(), |rest| format!("The {rest}"));
        let (kind, promise) = (kind.to_owned(), promise.to_owned());
        Problem {
            kind,
            severity,
            maelstrom: severity.verdict(),
            promise,
            text,
            details: Vec::new(),
            value: None,
            key: None,
            nodes: Vec::new(),
            operations: Vec::new(),
            cycle: Vec::new(),
        }
    }

    pub(super) fn failure(kind: &str, promise: &str, text: String) -> Problem {
        Problem::new(Severity::Failure, kind, promise, text)
    }

    /// A failure that Maelstrom does not look for.
    pub(super) fn unnoticed(kind: &str, promise: &str, text: String) -> Problem {
        Problem::failure(kind, promise, text).passed_by_maelstrom()
    }

    pub(super) fn passed_by_maelstrom(self) -> Problem {
        Problem { maelstrom: Answer::Yes, ..self }
    }

    pub(super) fn warning(kind: &str, promise: &str, text: String) -> Problem {
        Problem::new(Severity::Warning, kind, promise, text)
    }

    pub(super) fn unknown(kind: &str, promise: &str, text: String) -> Problem {
        Problem::new(Severity::Unknown, kind, promise, text)
    }

    /// Sets the operations, the wrong one last.
    pub(super) fn shown_by<'a>(
        mut self,
        operations: impl IntoIterator<Item = &'a Operation>,
    ) -> Problem {
        for operation in operations {
            self.operations.push(operation.end.index);
            self.nodes = vec![operation.node];
        }
        self.operations.dedup();
        self
    }

    pub(super) fn with_value(self, value: impl Display) -> Problem {
        Problem { value: Some(brief(value)), ..self }
    }

    pub(super) fn with_key(self, key: &str) -> Problem {
        Problem { key: Some(key.to_owned()), ..self }
    }

    pub(super) fn with_details(mut self, lines: impl IntoIterator<Item = String>) -> Problem {
        self.details.extend(lines);
        self
    }

    /// Says how many cases there are, unless the example is the only one.
    pub(super) fn one_of(self, count: usize, cases: &str) -> Problem {
        self.with_details((count > 1).then(|| format!("This is one of {count} {cases}.")))
    }
}

pub(super) fn verdict_of_maelstrom(problems: &[Problem]) -> Answer {
    let has = |answer: &Answer| problems.iter().any(|it| it.maelstrom == *answer);
    [Answer::No, Answer::Unknown].into_iter().find(has).unwrap_or(Answer::Yes)
}

/// The result of one checker.
#[derive(Default)]
pub(super) struct Findings {
    pub problems: Vec<Problem>,
    pub stable_latencies: Option<[u64; 5]>,
    figures: Vec<String>,
}

impl Findings {
    /// Adds an entry to `results.edn`. The value is EDN.
    pub(super) fn figure(&mut self, name: &str, value: impl Display) {
        self.figures.push(format!(":{name} {value}"));
    }

    /// This checker's entry in `results.edn`.
    pub(super) fn edn(&self, name: &str) -> String {
        let valid = match Problem::verdict_of(&self.problems) {
            Answer::Yes => ":valid? true",
            Answer::No => ":valid? false",
            Answer::Unknown => ":valid? :unknown",
        };
        let entries =
            joined([valid].into_iter().chain(self.figures.iter().map(String::as_str)), ",\n");
        let indent = " ".repeat(" : {".len() + name.len());
        format!(":{name} {{{}}}", entries.replace('\n', &format!("\n{indent}")))
    }
}
