//! The facts that a node reports.

use super::config::Config;
use crate::base::words::listed;
use crate::base::{DescribeFacts, Display, NodeId, RequestId, Schema};
use crate::protocol::machine::{Fact, NoFact};
use serde::Serialize;
use std::sync::Arc;

/// A fact that a node reports. Only the monitor sees the quiet ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts, Schema)]
#[schemars(rename = "RaftMilestone", bound = "F: Fact")]
#[serde(rename_all = "snake_case", bound = "F: Fact")]
#[describe(bound = F: Fact)]
pub enum Milestone<F = NoFact> {
    /// The node asks whether it could win an election, and keeps its term (thesis, 9.6).
    #[describe(Leadership)]
    #[predicate("asks whether it could win an election in term {term}")]
    PreCampaigned {
        /// The term of that election.
        term: u64,
    },
    /// The node starts an election (section 5.2).
    #[describe(Leadership)]
    #[predicate(if *transfer, "asks for votes in term {term}, at the leader's request")]
    #[predicate("asks for votes in term {term}")]
    Campaigned {
        /// The term of the election.
        term: u64,
        /// The leader asked the node to start this election (thesis, 3.10).
        transfer: bool,
    },
    /// The node votes for another node (section 5.2).
    #[describe(Step)]
    #[predicate("votes for node {candidate} in term {term}")]
    Voted {
        /// The term.
        term: u64,
        /// The candidate that gets the vote.
        candidate: NodeId,
    },
    /// The node has won an election (section 5.2).
    #[describe(Leadership)]
    #[predicate("is elected leader of term {term} with {}", votes_of(votes, node))]
    Elected {
        /// The term that the node leads.
        term: u64,
        /// The nodes that voted for it, in order of arrival.
        votes: Arc<[NodeId]>,
    },
    /// The node no longer leads.
    #[describe(Leadership)]
    #[predicate("steps down as leader of term {term}: {reason}")]
    SteppedDown {
        /// The term that the node led.
        term: u64,
        /// The reason.
        reason: StepDown,
    },
    /// As leader, the node commits all entries up to one (sections 5.3 and 5.4).
    #[describe(Decision)]
    #[predicate(if index == first, "commits entry {index}")]
    #[predicate("commits entries {first} to {index}")]
    Committed {
        /// The last entry committed.
        index: u64,
        /// The term of that entry.
        term: u64,
        /// The first entry that this commits.
        first: u64,
    },
    /// The node removes entries that conflict with the leader's log (section 5.3).
    #[describe(Step)]
    #[predicate(if from == to, "removes entry {from}, which conflicts with the leader's")]
    #[predicate("removes entries {from} to {to}, which conflict with the leader's")]
    Truncated {
        /// The first entry removed.
        from: u64,
        /// The last entry removed.
        to: u64,
    },
    /// The node replaces the beginning of its log with a snapshot (section 7).
    #[describe(Change)]
    #[predicate("replaces its log up to entry {index} with a snapshot")]
    SnapshotTaken {
        /// The last entry that the snapshot covers.
        index: u64,
    },
    /// The node installs the leader's snapshot (section 7).
    #[describe(Change)]
    #[predicate("installs the leader's snapshot, which covers the log up to entry {index}")]
    SnapshotInstalled {
        /// The last entry that the snapshot covers.
        index: u64,
        /// That entry's term.
        term: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// As leader, the node puts a new configuration into the log; it is in effect at once (section
    /// 6).
    #[describe(Change)]
    #[predicate("adds a new configuration to its log as entry {index}: {config}")]
    ConfigAppended {
        /// The log index.
        index: u64,
        /// The new configuration.
        config: Arc<Config>,
    },
    /// As leader, the node has committed a configuration (section 6).
    #[describe(Change)]
    #[sentence("The new configuration is committed: {config}")]
    ConfigCommitted {
        /// The log index.
        index: u64,
        /// The configuration.
        config: Arc<Config>,
    },
    /// The node answers reads without a log entry.
    #[describe(Step)]
    #[predicate(if *count == 1, "answers a read from its state after entry {index}{right}")]
    #[predicate("answers {count} reads from its state after entry {index}{right}")]
    ReadsServed {
        /// How many.
        count: u32,
        /// The last entry that the node's state holds.
        index: u64,
        /// Why the node may answer.
        right: ReadRight,
    },
    /// As leader, the node starts to transfer its leadership (thesis, 3.10).
    #[describe(Leadership)]
    #[predicate("hands its leadership over to node {to}")]
    TransferStarted {
        /// The receiver.
        to: NodeId,
    },
    /// The leader aborts the transfer of its leadership (thesis, 3.10).
    #[describe(Leadership)]
    #[predicate("gives up the handover to node {to}, and continues to lead")]
    TransferAborted {
        /// The receiver.
        to: NodeId,
    },
    /// The node skips a command that has already run (section 8).
    #[describe(Step)]
    #[predicate("skips entry {index}: operation {} of client {} has already run",
        request.serial, request.client)]
    DuplicateSkipped {
        /// The command.
        request: RequestId,
        /// The duplicate's index.
        index: u64,
    },
    /// The node has added an entry to its log.
    #[describe(Quiet)]
    #[predicate("adds entry {index} of term {term} to its log")]
    Appended {
        /// The log index.
        index: u64,
        /// The entry's term.
        term: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// The node has applied an entry to its state.
    #[describe(Quiet)]
    #[predicate("applies entry {index}")]
    Applied {
        /// The log index.
        index: u64,
        /// The entry's term.
        term: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// The node tells a client that its command is executed.
    #[describe(Quiet)]
    #[predicate("tells client {} that entry {index} is done", request.client)]
    Acknowledged {
        /// The command.
        request: RequestId,
        /// The command's index in the log.
        index: u64,
        /// Digest of the log up to there.
        chain: u64,
    },
    /// The node's state machine reports a fact. The page shows only the leader's.
    #[describe(Quiet, kind = fact.kind(), class = if *told { fact.class() } else { Quiet })]
    #[sentence(fact.sentence())]
    Machine {
        /// The entry that caused it.
        index: u64,
        /// The fact.
        fact: F,
        /// Whether this node is the leader. The page shows only the leader's facts.
        told: bool,
    },
    /// The node removes entries that do not conflict. Only a mutant does so.
    #[describe(Step, name = "truncated")]
    #[predicate(if from == to, "removes entry {from}, although nothing conflicts with it")]
    #[predicate("removes entries {from} to {to}, although nothing conflicts with them")]
    CutShort {
        /// The first entry removed.
        from: u64,
        /// The last entry removed.
        to: u64,
    },
}

/// Why a leader stepped down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Schema, Display)]
#[serde(rename_all = "snake_case")]
pub enum StepDown {
    /// The leader heard of a later term (section 5.1).
    #[display("it has heard of term {_0}")]
    LaterTerm(u64),
    /// The leader has heard from no majority for an election timeout (thesis, 6.2).
    #[display("it has not heard from a majority for an election timeout")]
    NoQuorum,
    /// The leader is not in the committed configuration (section 6).
    #[display("it is no longer a member")]
    Removed,
}

/// Why a node may answer a read without a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Schema, Display)]
#[serde(rename_all = "snake_case")]
pub enum ReadRight {
    /// A majority has confirmed the leader since the reads arrived (thesis, 6.4).
    #[display(", confirmed by a majority")]
    Round,
    /// By the leader's clock, no other node can lead yet (thesis, 6.4.1).
    #[display(", because its lease still runs by its own clock")]
    Lease,
    /// The node answers without any check.
    #[display(" without asking other nodes")]
    Local,
}

/// "its own vote", "votes from 2, 1 and 4".
fn votes_of(votes: &[NodeId], own: NodeId) -> String {
    match votes {
        [only] if *only == own => "its own vote".into(),
        [] => "no vote".into(),
        [only] => format!("a vote from {only}"),
        _ => format!("votes from {}", listed(votes)),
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
