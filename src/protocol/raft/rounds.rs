//! The rounds in which a leader confirms that it still leads (thesis, 6.4). `reads.rs` runs them.

use crate::base::{Micros, RequestId};
use crate::protocol::machine::StateMachine;
use std::collections::VecDeque;

/// A read that waits.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Read<O> {
    pub id: RequestId,
    pub op: O,
    /// The round that has to be confirmed; none yet while the leader does not know how far the
    /// log is committed.
    pub round: Option<u64>,
}

/// A leader's rounds, and what waits for them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Rounds<M: StateMachine> {
    /// How many rounds were begun.
    pub begun: u64,
    /// What messages of the present round carry. With the term it is unique: answers to older
    /// rounds confirm nothing.
    pub token: u64,
    /// The present round is not confirmed yet.
    pub open: bool,
    /// When the present round began.
    pub started: Micros,
    /// Up to where the log was committed when the present round began.
    pub commit: u64,
    pub reads: VecDeque<Read<M::Op>>,
    /// Until when nobody else can have been elected, by the leader's clock (thesis, 6.4.1).
    pub lease_until: Option<Micros>,
    /// No lease is granted in this term any more.
    pub lease_disabled: bool,
}

impl<M: StateMachine> Default for Rounds<M> {
    fn default() -> Rounds<M> {
        Rounds {
            begun: 0,
            token: 0,
            open: false,
            started: Micros::ZERO,
            commit: 0,
            reads: VecDeque::new(),
            lease_until: None,
            lease_disabled: false,
        }
    }
}

impl<M: StateMachine> Rounds<M> {
    /// The commit index that a follower must have, if it responds to `round` and matches up to
    /// `matched`.
    pub(super) fn commit_known(&self, round: u64, matched: u64) -> u64 {
        if round == self.token { self.commit.min(matched) } else { 0 }
    }
}
