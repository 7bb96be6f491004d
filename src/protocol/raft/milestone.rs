//! The facts that a node reports.

use super::config::Config;
use crate::base::{Class, DescribeFacts, NodeId, RequestId, Schema};
use crate::protocol::machine::{Fact, NoFact};
use serde::Serialize;
use std::fmt::Write;
use std::sync::Arc;

/// A fact that a node reports. Only the monitor sees the quiet ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts, Schema)]
#[schemars(bound = "F: Fact")]
#[serde(rename_all = "snake_case", bound = "F: Fact")]
pub enum Milestone<F = NoFact> {
    /// It asks whether it could win an election, and keeps its term (thesis, 9.6).
    #[describe(Leadership)]
    PreCampaigned {
        /// The term it would campaign in.
        term: u64,
    },
    /// It stands for election (section 5.2).
    #[describe(Leadership)]
    Campaigned {
        /// The term it stands in.
        term: u64,
        /// The leader asked it to (thesis, 3.10).
        transfer: bool,
    },
    /// It votes for another node (section 5.2).
    #[describe(Step)]
    Voted {
        /// The term.
        term: u64,
        /// Who gets the vote.
        candidate: NodeId,
    },
    /// It leads (section 5.2).
    #[describe(Leadership)]
    Elected {
        /// The term it leads.
        term: u64,
        /// Whose votes it has, in the order of their arrival.
        votes: Arc<[NodeId]>,
    },
    /// It no longer leads.
    #[describe(Leadership)]
    SteppedDown {
        /// The term that it led.
        term: u64,
        /// The reason.
        reason: StepDown,
    },
    /// As leader it commits all entries up to one (sections 5.3 and 5.4).
    #[describe(Decision)]
    Committed {
        /// The last entry committed.
        index: u64,
        /// Its term.
        term: u64,
        /// The first entry that this commits.
        first: u64,
    },
    /// It removes entries that conflict with the leader's log (section 5.3).
    #[describe(Step)]
    Truncated {
        /// The first entry removed.
        from: u64,
        /// The last entry removed.
        to: u64,
    },
    /// It replaces the beginning of its log with a snapshot (section 7).
    #[describe(Change)]
    SnapshotTaken {
        /// The last entry that the snapshot covers.
        index: u64,
    },
    /// It installs the leader's snapshot (section 7).
    #[describe(Change)]
    SnapshotInstalled {
        /// The last entry that the snapshot covers.
        index: u64,
        /// That entry's term.
        term: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// As leader it puts a new configuration into the log; it is in effect at once (section 6).
    #[describe(Change)]
    ConfigAppended {
        /// The log index.
        index: u64,
        /// The new configuration.
        config: Arc<Config>,
    },
    /// As leader it has committed a configuration (section 6).
    #[describe(Change)]
    ConfigCommitted {
        /// The log index.
        index: u64,
        /// The configuration.
        config: Arc<Config>,
    },
    /// It answers reads without a log entry.
    #[describe(Step)]
    ReadsServed {
        /// How many.
        count: u32,
        /// The last entry that its state holds.
        index: u64,
        /// Why it may answer.
        right: ReadRight,
    },
    /// As leader it hands over (thesis, 3.10).
    #[describe(Leadership)]
    TransferStarted {
        /// The receiver.
        to: NodeId,
    },
    /// It gives up handing over (thesis, 3.10).
    #[describe(Leadership)]
    TransferAborted {
        /// The receiver.
        to: NodeId,
    },
    /// It skips a command that has already run (section 8).
    #[describe(Step)]
    DuplicateSkipped {
        /// The command.
        request: RequestId,
        /// The duplicate's index.
        index: u64,
    },
    /// It has added an entry to its log.
    #[describe(Quiet)]
    Appended {
        /// The log index.
        index: u64,
        /// The entry's term.
        term: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// It has applied an entry to its state.
    #[describe(Quiet)]
    Applied {
        /// The log index.
        index: u64,
        /// The entry's term.
        term: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// It tells a client that its command is carried out.
    #[describe(Quiet)]
    Acknowledged {
        /// The command.
        request: RequestId,
        /// Its log position.
        index: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// Its state machine reports a fact. The page shows only the leader's.
    #[describe(Quiet)]
    Machine {
        /// The entry that caused it.
        index: u64,
        /// The fact.
        fact: F,
        /// Whether the page shows it.
        told: bool,
    },
    /// It removes entries that do not conflict. Only a mutant does so.
    #[describe(Step, name = "truncated")]
    CutShort {
        /// The first entry removed.
        from: u64,
        /// The last entry removed.
        to: u64,
    },
}

/// Why a leader stepped down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[serde(rename_all = "snake_case")]
pub enum StepDown {
    /// It heard of a later term (section 5.1).
    LaterTerm(u64),
    /// It heard no majority for an election timeout (thesis, 6.2).
    NoQuorum,
    /// It is not in the committed configuration (section 6).
    Removed,
}

/// Why a node may answer a read without a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[serde(rename_all = "snake_case")]
pub enum ReadRight {
    /// A majority has confirmed the leader since the reads arrived (thesis, 6.4).
    Round,
    /// Nobody else can lead yet, by the clock (thesis, 6.4.1).
    Lease,
    /// The node answers without any check.
    Local,
}

impl<F: Fact> crate::base::Milestone for Milestone<F> {
    fn kind(&self) -> &'static str {
        match self {
            Milestone::Machine { fact, .. } => fact.kind(),
            _ => self.info().name,
        }
    }

    fn class(&self) -> Class {
        match self {
            Milestone::Machine { fact, told: true, .. } => fact.class(),
            _ => self.info().class,
        }
    }

    #[allow(clippy::too_many_lines)] // one arm a fact, each a sentence
    fn sentence(&self, node: NodeId) -> String {
        match self {
            Milestone::PreCampaigned { term } => {
                format!("Node {node} asks whether it could win an election in term {term}")
            }
            Milestone::Campaigned { term, transfer } => {
                let why = if *transfer { ", as the leader told it to" } else { "" };
                format!("Node {node} asks for votes in term {term}{why}")
            }
            Milestone::Voted { term, candidate } => {
                format!("Node {node} votes for node {candidate} in term {term}")
            }
            Milestone::Elected { term, votes } => format!(
                "Node {node} is elected leader of term {term} with {}",
                votes_of(votes, node)
            ),
            Milestone::SteppedDown { term, reason } => {
                format!("Node {node} steps down as leader of term {term}{}", reason.text())
            }
            Milestone::Committed { index, first, .. } if index == first => {
                format!("Node {node} commits entry {index}")
            }
            Milestone::Committed { index, first, .. } => {
                format!("Node {node} commits entries {first} to {index}")
            }
            Milestone::Truncated { from, to } if from == to => {
                format!("Node {node} removes entry {from}, which conflicts with the leader's")
            }
            Milestone::Truncated { from, to } => format!(
                "Node {node} removes entries {from} to {to}, which conflict with the leader's"
            ),
            Milestone::CutShort { from, to } if from == to => {
                format!("Node {node} removes entry {from}, although nothing conflicts with it")
            }
            Milestone::CutShort { from, to } => {
                format!(
                    "Node {node} removes entries {from} to {to}, although nothing conflicts with them"
                )
            }
            Milestone::SnapshotTaken { index } => {
                format!("Node {node} replaces its log up to entry {index} with a snapshot")
            }
            Milestone::SnapshotInstalled { index, .. } => {
                format!(
                    "Node {node} installs the leader's snapshot, which covers the log up to entry {index}"
                )
            }
            Milestone::ConfigAppended { index, config } => {
                format!(
                    "Node {node} adds a new configuration to its log as entry {index}: {config}"
                )
            }
            Milestone::ConfigCommitted { config, .. } => {
                format!("The new configuration is committed: {config}")
            }
            Milestone::ReadsServed { count, index, right } => {
                let reads = match count {
                    1 => "a read".to_owned(),
                    count => format!("{count} reads"),
                };
                format!(
                    "Node {node} answers {reads} from its state after entry {index}{}",
                    right.text()
                )
            }
            Milestone::TransferStarted { to } => {
                format!("Node {node} hands its leadership over to node {to}")
            }
            Milestone::TransferAborted { to } => {
                format!("Node {node} gives up the handover to node {to}, and continues to lead")
            }
            Milestone::DuplicateSkipped { request, index } => format!(
                "Node {node} skips entry {index}: operation {} of client {} has already run",
                request.serial, request.client
            ),
            Milestone::Appended { index, term, .. } => {
                format!("Node {node} adds entry {index} of term {term} to its log")
            }
            Milestone::Applied { index, .. } => format!("Node {node} applies entry {index}"),
            Milestone::Acknowledged { request, index, .. } => {
                format!("Node {node} tells client {} that entry {index} is done", request.client)
            }
            Milestone::Machine { fact, .. } => fact.sentence(),
        }
    }
}

impl StepDown {
    fn text(self) -> String {
        match self {
            StepDown::LaterTerm(term) => format!(": it has heard of term {term}"),
            StepDown::NoQuorum => {
                ": it has not heard from a majority for an election timeout".into()
            }
            StepDown::Removed => ": it is no longer a member".into(),
        }
    }
}

impl ReadRight {
    fn text(self) -> &'static str {
        match self {
            ReadRight::Round => ", confirmed by a majority",
            ReadRight::Lease => ", because its lease still runs by its own clock",
            ReadRight::Local => " without asking other nodes",
        }
    }
}

/// "its own vote", "votes from 2, 1 and 4".
fn votes_of(votes: &[NodeId], own: NodeId) -> String {
    match votes {
        [only] if *only == own => "its own vote".into(),
        [] => "no vote".into(),
        [only] => format!("a vote from {only}"),
        [rest @ .., last] => {
            let mut text = String::from("votes from ");
            for (place, node) in rest.iter().enumerate() {
                let comma = if place == 0 { "" } else { ", " };
                let _ = write!(text, "{comma}{node}");
            }
            let _ = write!(text, " and {last}");
            text
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Milestone as _;

    #[test]
    fn facts_are_plain_sentences() {
        let nodes = |numbers: &[u16]| numbers.iter().map(|n| NodeId(*n)).collect::<Arc<[_]>>();
        let sentence = |milestone: Milestone| milestone.sentence(NodeId(2));
        let elected = |votes| sentence(Milestone::Elected { term: 3, votes });
        assert_eq!(
            elected(nodes(&[2, 1, 4])),
            "Node 2 is elected leader of term 3 with votes from 2, 1 and 4"
        );
        assert_eq!(elected(nodes(&[2])), "Node 2 is elected leader of term 3 with its own vote");
        let committed = |first| Milestone::<NoFact>::Committed { index: 7, term: 3, first };
        assert_eq!(sentence(committed(7)), "Node 2 commits entry 7");
        assert_eq!(sentence(committed(5)), "Node 2 commits entries 5 to 7");
        assert!(size_of::<Milestone>() <= 48);
    }
}
