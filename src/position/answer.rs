//! The answers about a position. Each has a reason in words, and the parts of the position that the reason rests on.

use super::names::Names;
use super::question::Question;
use serde::Serialize;
use serde_json::{Map, Value};

/// Answers about a position.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Answers<Summary = Map<String, Value>> {
    /// The answers without their reasons. In JSON, its keys are at the top level.
    #[serde(flatten)]
    pub summary: Summary,
    /// The most instructive fact about the position.
    pub headline: Option<Headline>,
    /// Each question with its answer and its reason.
    pub findings: Vec<Finding>,
}

impl<Summary> Answers<Summary> {
    /// The finding for a question, if the question applies to the position.
    pub fn finding(&self, question: &Question) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.question == *question)
    }

    /// False if these answers say that no run ends in the position.
    pub fn is_possible(&self) -> bool {
        self.finding(&Question::Possible).is_none_or(|finding| finding.answer != Some(false))
    }
}

/// One fact in large letters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Headline {
    /// The fact, without a full stop.
    pub text: String,
    /// A sentence that explains it.
    pub why: String,
    /// The question whose finding shows it.
    pub question: Option<Question>,
}

/// A question with its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// The question.
    pub question: Question,
    /// The question's [short name](Question::id).
    pub id: String,
    /// The question in words.
    pub title: String,
    /// Yes or no. `None` stands for "not decided", which no position within the limits gets.
    pub answer: Option<bool>,
    /// The reason for the answer.
    #[serde(flatten)]
    pub reason: Reason,
    /// Whether a run shows the answer. Only a possible position has runs.
    pub has_run: bool,
}

impl Finding {
    pub(crate) fn new(names: &Names, question: Question, answer: bool, reason: Reason) -> Finding {
        let (id, title) = (question.id(), question.words(names));
        Finding { question, id, title, answer: Some(answer), reason, has_run: false }
    }

    /// Such as `Can S1 win? No.`
    pub(crate) fn in_words(&self) -> String {
        let answer = self.answer.map_or("Not decided", |yes| if yes { "Yes" } else { "No" });
        format!("{} {answer}.", self.title)
    }

    pub(crate) fn with_run(self) -> Finding {
        Finding { has_run: true, ..self }
    }
}

/// Why an answer holds, and what to mark on the board.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// The reason in a few short sentences.
    pub why: String,
    /// The reason in a few words, for a label: `votes of 1, 2, 3`. It may be empty.
    pub brief: String,
    /// The nodes that bring the answer about: voters, a quorum, or the replicas of a read.
    pub nodes: Vec<usize>,
    /// The nodes that stand in the way.
    pub against: Vec<usize>,
    /// The cells that the reason speaks of. In an impossible position, they contradict each other.
    pub cells: Vec<Cell>,
}

impl Reason {
    pub(crate) fn new(why: impl Into<String>) -> Reason {
        Reason { why: why.into(), ..Reason::default() }
    }

    pub(crate) fn brief(self, brief: impl Into<String>) -> Reason {
        Reason { brief: brief.into(), ..self }
    }

    pub(crate) fn nodes(self, nodes: impl IntoIterator<Item = usize>) -> Reason {
        Reason { nodes: nodes.into_iter().collect(), ..self }
    }

    pub(crate) fn against(self, nodes: impl IntoIterator<Item = usize>) -> Reason {
        Reason { against: nodes.into_iter().collect(), ..self }
    }

    pub(crate) fn cells(self, cells: impl IntoIterator<Item = Cell>) -> Reason {
        Reason { cells: cells.into_iter().collect(), ..self }
    }
}

/// A part of a position that one can point at.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Cell {
    /// An entry of a Raft log.
    Entry {
        /// The node that has the log.
        node: usize,
        /// The entry's place in the log, from 1.
        index: usize,
    },
    /// A Paxos acceptor's promise.
    Promise {
        /// The acceptor.
        node: usize,
    },
    /// A Paxos acceptor's last vote.
    Vote {
        /// The acceptor.
        node: usize,
    },
    /// A version at a replica of the key-value store.
    Version {
        /// The replica.
        node: usize,
        /// The version's name.
        name: String,
    },
}
