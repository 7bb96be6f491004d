//! The questions that one can ask about a position.

use super::names::Names;
use crate::base::words::{joined, listed};
use serde::{Deserialize, Serialize};

/// A question whose answer is yes or no. Nodes count from 0, and entries from 1.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(tag = "ask", rename_all = "snake_case", deny_unknown_fields)]
pub enum Question {
    /// Raft and Paxos: does some run end in this position?
    Possible,
    /// Raft: can the node win the next election?
    Win {
        /// The candidate.
        node: usize,
    },
    /// Raft: can a future leader lack the entry?
    Lose {
        /// The entry's place in the log.
        index: usize,
        /// The entry's term.
        term: u32,
    },
    /// Raft: can a future leader commit the entry?
    Commit {
        /// The entry's place in the log.
        index: usize,
        /// The entry's term.
        term: u32,
    },
    /// Raft: did a leader commit the entry in some history?
    MaybeCommitted {
        /// The entry's place in the log.
        index: usize,
        /// The entry's term.
        term: u32,
    },
    /// Paxos: was the value chosen in every history? A run for "no" shows a history in which it was not.
    Chosen {
        /// A value that an acceptor holds.
        value: String,
    },
    /// Paxos: was the value chosen in some history?
    MaybeChosen {
        /// A value that an acceptor holds.
        value: String,
    },
    /// Paxos: does the quorum force a value on the next proposer?
    Force {
        /// The acceptors that the proposer hears from, in rising order.
        quorum: Vec<usize>,
    },
    /// Paxos: can a later ballot choose the value?
    Choose {
        /// A value that an acceptor holds.
        value: String,
    },
    /// Paxos: can a later ballot choose a value that no acceptor holds?
    Fresh,
    /// Key-value store: does neither version replace the other?
    Concurrent {
        /// The names of the two versions.
        versions: [String; 2],
    },
    /// Key-value store: is the version left when all replicas have synced?
    Survive {
        /// The version's name.
        version: String,
    },
    /// Key-value store: can one read return exactly these versions?
    Read {
        /// The versions' names.
        versions: Vec<String>,
    },
}

impl Question {
    /// The question in words.
    pub(crate) fn words(&self, names: &Names) -> String {
        match self {
            Question::Possible => "Could this happen?".to_owned(),
            Question::Win { node } => format!("Can {} win?", names.one(*node)),
            Question::Lose { index, term } => format!("Can entry {index} of term {term} be lost?"),
            Question::Commit { index, term } => {
                format!("Can entry {index} of term {term} be committed?")
            }
            Question::MaybeCommitted { index, term } => {
                format!("May entry {index} of term {term} have been committed already?")
            }
            Question::Chosen { value } => format!("Is {value} certainly chosen?"),
            Question::MaybeChosen { value } => format!("May {value} have been chosen?"),
            Question::Force { quorum } => format!("Do {} force a value?", names.all(quorum)),
            Question::Choose { value } => format!("Can a later ballot choose {value}?"),
            Question::Fresh => "Can a later ballot choose a new value?".to_owned(),
            Question::Concurrent { versions: [a, b] } => format!("Are {a} and {b} concurrent?"),
            Question::Survive { version } => format!("Does {version} survive a sync?"),
            Question::Read { versions } => match versions.as_slice() {
                [] => "Can a read find nothing?".to_owned(),
                [version] => format!("Can a read return {version} alone?"),
                _ => format!("Can a read return {}?", listed(versions)),
            },
        }
    }

    /// A short name, such as `win-0` or `lose-3-2`. No two questions about a position have the same one.
    pub fn id(&self) -> String {
        match self {
            Question::Possible => "possible".to_owned(),
            Question::Win { node } => format!("win-{node}"),
            Question::Lose { index, term } => format!("lose-{index}-{term}"),
            Question::Commit { index, term } => format!("commit-{index}-{term}"),
            Question::MaybeCommitted { index, term } => format!("maybe-committed-{index}-{term}"),
            Question::Chosen { value } => format!("chosen-{value}"),
            Question::MaybeChosen { value } => format!("maybe-chosen-{value}"),
            Question::Force { quorum } => format!("force-{}", joined(quorum, "-")),
            Question::Choose { value } => format!("choose-{value}"),
            Question::Fresh => "fresh".to_owned(),
            Question::Concurrent { versions } => format!("concurrent-{}", joined(versions, "+")),
            Question::Survive { version } => format!("survive-{version}"),
            Question::Read { versions } => format!("read-{}", joined(versions, "+")),
        }
    }
}
