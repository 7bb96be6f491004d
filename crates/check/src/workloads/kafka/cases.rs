//! Counts the cases of each anomaly, and keeps the earliest as the example.

use crate::workloads::history::Operation;
use crate::workloads::problem::{Findings, Problem, Severity};
use crate::workloads::values::{edn, keywords};
use std::collections::{BTreeMap, BTreeSet};

/// Causes stand before their effects: two messages at one offset also make one of them look lost. Maelstrom knows those up to
/// `Unseen`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Anomaly {
    InconsistentOffsets,
    Duplicate,
    AbortedRead,
    LostWrite,
    SkipInPoll,
    BackInPoll,
    SkipBetweenPolls,
    BackBetweenPolls,
    BackBetweenSends,
    Unseen,
    JumpAfterEmptyPoll,
    InventedMessage,
    InventedCommit,
    LostCommit,
    InexactCommit,
}

impl Anomaly {
    /// The anomalies whose explanation would say the same.
    fn explained_by(self) -> &'static [Anomaly] {
        match self {
            Anomaly::Unseen => &[Anomaly::LostWrite],
            Anomaly::JumpAfterEmptyPoll => &[Anomaly::SkipBetweenPolls, Anomaly::BackBetweenPolls],
            _ => &[],
        }
    }

    /// Its severity, its name, and the promise that it breaks.
    fn definition(self) -> (Severity, &'static str, &'static str) {
        use Severity::{Failure, Warning};
        const IN_ORDER: &str = "A poll must return the messages from the requested offset on, in order, and skip none.";
        const DELIVERED: &str = "Polls must return every acknowledged message.";
        const COMMITTED: &str = "A node must list the offsets that clients have committed.";
        match self {
            Anomaly::InconsistentOffsets => (
                Failure,
                "inconsistent-offsets",
                "Each offset of a log must hold only one message.",
            ),
            Anomaly::Duplicate => (Failure, "duplicate", "Each message must have only one offset."),
            Anomaly::AbortedRead => {
                (Failure, "G1a", "A send that gets a definite error must have no effect.")
            }
            Anomaly::LostWrite => (Failure, "lost-write", DELIVERED),
            Anomaly::SkipInPoll => (Failure, "int-poll-skip", IN_ORDER),
            Anomaly::BackInPoll => (Failure, "int-nonmonotonic-poll", IN_ORDER),
            Anomaly::SkipBetweenPolls => (Failure, "poll-skip", IN_ORDER),
            Anomaly::BackBetweenPolls => (Failure, "nonmonotonic-poll", IN_ORDER),
            Anomaly::BackBetweenSends => {
                (Failure, "nonmonotonic-send", "A client’s later send must get a higher offset.")
            }
            Anomaly::Unseen => (Failure, "unseen", DELIVERED),
            Anomaly::JumpAfterEmptyPoll => (Failure, "jump-after-empty-poll", IN_ORDER),
            Anomaly::InventedMessage => (
                Failure,
                "invented-message",
                "A poll must return only messages that clients have sent.",
            ),
            Anomaly::LostCommit => (Warning, "lost-commit", COMMITTED),
            Anomaly::InventedCommit => (Failure, "invented-commit", COMMITTED),
            Anomaly::InexactCommit => (Warning, "inexact-commit", COMMITTED),
        }
    }
}

#[derive(Default)]
pub(super) struct Cases(BTreeMap<Anomaly, (usize, Problem)>);

impl Cases {
    /// Adds a case that these operations show, the wrong one last.
    pub(super) fn add(
        &mut self,
        anomaly: Anomaly,
        key: &str,
        shown: &[&Operation],
        text: impl Fn() -> String,
    ) {
        let (severity, kind, promise) = anomaly.definition();
        let problem = || {
            let problem = Problem::new(severity, kind, promise, text())
                .with_key(key)
                .shown_by(shown.iter().copied());
            if anomaly > Anomaly::Unseen { problem.passed_by_maelstrom() } else { problem }
        };
        let (count, example) = self.0.entry(anomaly).or_insert_with(|| (0, problem()));
        *count += 1;
        if shown.iter().map(|it| &it.end.index).max() < example.operations.iter().max() {
            *example = problem();
        }
    }

    pub(super) fn into_findings(self) -> Findings {
        let mut found = Findings::default();
        let failures = self.0.values().filter(|(_, it)| it.severity == Severity::Failure);
        let names: BTreeSet<_> = failures.map(|(_, it)| &it.kind).collect();
        for figure in ["bad-error-types", "error-types"] {
            found.figure(figure, format!("({})", keywords(&names)));
        }
        let all: BTreeSet<_> = self.0.keys().copied().collect();
        for (anomaly, (count, problem)) in self.0 {
            let example = edn(&problem.text.as_str().into());
            found.figure(&problem.kind, format!("{{:count {count}, :example {example}}}"));
            if !anomaly.explained_by().iter().any(|other| all.contains(other)) {
                found.problems.push(problem.one_of(count, "cases"));
            }
        }
        found
    }
}
