//! Tells the nodes of one cluster from those of another.
//!
//! Raft takes two entries with the same index and term as equal, which is true only within one cluster. So a leader whose
//! log has no identity appends a random one, before any request. The first that is committed names the cluster for ever.
//! A node that has not seen that commit, such as one with a journal of version 1, compares the digests of the logs instead.
//! Within one cluster, the same comparison shows that nodes have lost their disks.

use super::super::host::wire::RaftMessage;
use super::command::Command;
use super::digests::Digests;
use super::service::Service;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::fmt;
use synod::protocol::raft::{Log, Message, Payload, Position, Raft};

/// Why a node refuses one that [`Claim::bars`].
pub const BARRED: &str = "it wants to lead, but its log lacks the cluster's identity";
/// Why a node refuses a second leader of its term.
pub const RIVAL: &str = "it is a second leader of this term, with another log";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Identity {
    pub random: u64,
    /// The index of its entry.
    pub index: u64,
}

impl fmt::Display for Identity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.random)
    }
}

/// What a node knows about its cluster. It sends this with each message.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Claim {
    Unknown,
    /// The identity is in its log, and another leader may still replace it.
    Proposed(Identity),
    Committed(Identity),
}

impl Claim {
    /// `stored` is the identity that the node has seen committed before its last start.
    pub fn of(raft: &Raft<Service>, stored: Option<Identity>) -> Claim {
        if let Some(identity) = stored.or(raft.machine().identity) {
            return Claim::Committed(identity);
        }
        let proposed = |index| match raft.log().entry(index)?.payload() {
            &Payload::Command { op: Command::Name(random), .. } => Some(Identity { random, index }),
            _ => None,
        };
        let mut indexes = raft.applied() + 1..=raft.log().last_index();
        indexes.find_map(proposed).map_or(Claim::Unknown, Claim::Proposed)
    }

    /// Why a sender with the claim `theirs` belongs to another cluster, if the claims prove that.
    pub fn conflict(self, theirs: Claim, raft: &Raft<Service>) -> Option<String> {
        let Claim::Committed(theirs) = theirs else { return None };
        match self {
            Claim::Committed(own) => (own != theirs)
                .then(|| format!("it belongs to cluster {theirs}, and this node to cluster {own}")),
            _ => (theirs.index <= raft.applied()).then(|| other_entry(theirs.index)),
        }
    }

    /// Whether a node with the claim `theirs` must not lead, because it lacks the committed identity. It is behind, or foreign.
    pub fn bars(self, theirs: Claim) -> bool {
        matches!(self, Claim::Committed(own) if theirs != self && theirs != Claim::Proposed(own))
    }
}

pub fn wants_to_lead(message: &RaftMessage<Service>) -> bool {
    matches!(message, RaftMessage::PreVote(_) | RaftMessage::RequestVote(_))
        || is_from_leader(message)
}

/// Whether the sender leads a cluster whose identity is committed.
pub fn has_majority(message: &RaftMessage<Service>, sender: Claim) -> bool {
    is_from_leader(message) && matches!(sender, Claim::Committed(_))
}

fn is_from_leader(message: &RaftMessage<Service>) -> bool {
    matches!(message, RaftMessage::AppendEntries { .. } | RaftMessage::InstallSnapshot { .. })
}

/// The part of a leader's log that one of its messages shows.
pub struct Excerpt {
    /// The leader's term.
    pub term: u64,
    log: Log<Command>,
}

impl Excerpt {
    /// `chain` is the digest of the log before an append's entries.
    pub fn of(message: &Message<Service>, chain: u64) -> Option<Excerpt> {
        let (term, log) = match message {
            Message::AppendEntries(it) => {
                (it.term, Log::restored(it.prev, chain, it.entries.as_slice().iter().cloned()))
            }
            Message::InstallSnapshot { term, snapshot } => {
                (*term, Log::restored(snapshot.last, snapshot.chain, []))
            }
            _ => return None,
        };
        Some(Excerpt { term, log })
    }

    /// The first index at which this node's log differs, although Raft rules that out.
    pub fn conflict(&self, raft: &Raft<Service>) -> Option<u64> {
        let (own, theirs) = (raft.log(), &self.log);
        // These are Log Matching and Leader Completeness (Raft, figure 3).
        let must_match = |index| {
            own.term_at(index) == theirs.term_at(index)
                || (index <= raft.commit() && self.term >= raft.term())
        };
        let first = own.base().index.max(theirs.base().index);
        (first..=own.last_index().min(theirs.last_index()))
            .find(|index| must_match(*index) && own.chain_at(*index) != theirs.chain_at(*index))
    }

    /// An index up to which the leader's log differs from the applied entries. `last` is where that log ends.
    ///
    /// This also works where the two logs do not overlap, because of a snapshot on either side. Terms never fall along a log.
    /// So if this node has applied entry 13 of term 1, no leader can have an entry 8 of term 2. That the leader's log is
    /// shorter would prove nothing: a link may deliver an old message after a newer one.
    pub fn contradiction(
        &self,
        raft: &Raft<Service>,
        own: &Digests,
        last: Position,
    ) -> Option<u64> {
        let (applied, term) = (raft.applied(), raft.log().term_at(raft.applied())?);
        let crosses = |it: &Position| {
            (it.index <= applied && it.term > term) || (it.index >= applied && it.term < term)
        };
        let index = applied.min(self.log.last_index());
        if own.at(index).zip(self.log.chain_at(index)).is_some_and(|(own, theirs)| own != theirs) {
            return Some(index);
        }
        [self.log.base(), self.log.last(), last].iter().any(crosses).then_some(applied)
    }
}

pub fn other_entry(index: u64) -> String {
    format!("its log up to entry {index} comes from another cluster than this node's log")
}
