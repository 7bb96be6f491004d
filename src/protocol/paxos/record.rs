//! What a node did in each ballot of single-decree Paxos, for its view. Lamport's priests wrote
//! such notes on the back of their ledgers (Parliament, 2.2).

use super::{Ballot, Value, Voters};
use crate::base::{Identity, NodeId};
use std::sync::Arc;

/// A node's notes on the latest ballots, in order. No decision depends on them, so two nodes that
/// differ only in their records are equal.
#[derive(Clone, Debug, Default, Identity)]
#[identity()]
pub(super) struct Record(Arc<Vec<Notes>>);

/// What a node did in a ballot.
#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    pub ballot: Ballot,
    pub promised: bool,
    pub refused: bool,
    pub accepted: Option<Value>,
    /// What it proposed, if the ballot is its own.
    pub proposed: Option<Proposed>,
}

/// What a proposer proposed, and why.
#[derive(Clone, Debug)]
pub(super) struct Proposed {
    pub value: Value,
    /// The reported vote that left it no other choice: its ballot, and the acceptor.
    pub bound: Option<(Ballot, NodeId)>,
    /// The acceptors that had promised the ballot.
    pub quorum: Voters,
}

impl Record {
    /// How many ballots a record holds at most.
    const BALLOTS_MAX: usize = 64;

    pub(super) fn ballots(&self) -> &[Notes] {
        &self.0
    }

    /// The notes on a ballot, for writing.
    pub(super) fn of(&mut self, ballot: Ballot) -> &mut Notes {
        let ballots = Arc::make_mut(&mut self.0);
        let mut place = ballots.partition_point(|notes| notes.ballot < ballot);
        if ballots.get(place).is_none_or(|notes| notes.ballot != ballot) {
            ballots.insert(place, Notes { ballot, ..Notes::default() });
            if ballots.len() > Record::BALLOTS_MAX && place > 0 {
                ballots.remove(0);
                place -= 1;
            }
        }
        &mut ballots[place]
    }
}
