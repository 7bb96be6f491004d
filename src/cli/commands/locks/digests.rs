//! Remembers the digests of entries that a snapshot has replaced.
//!
//! Each append goes out with the digest of the log before its entries, so that a node without an identity can tell a foreign
//! log from its own. But a leader also sends appends that begin before its snapshot, where its log has no digests. Say that
//! it takes a snapshot at entry 10,000, while a follower is at 9,990. The core keeps the ten entries for that follower, and
//! their append needs the digest at 9,990. A follower that is further behind gets heartbeats at index 0 until it responds.

use std::collections::VecDeque;
use synod::protocol::machine::NoFact;
use synod::protocol::raft::{Log, Milestone, Position};

/// The core keeps at most this many entries before its snapshot (`KEPT_MAX` in `raft/replicate.rs`).
const KEPT_MAX: u64 = 100_000;

/// The applied entries in their order, each with the digest of the log up to it.
pub struct Digests(VecDeque<(Position, u64)>);

impl Digests {
    /// `log` is the one with which the node starts.
    pub fn new<O>(log: &Log<O>) -> Digests {
        let base = log.base();
        Digests(log.chain_at(base.index).map(|chain| (base, chain)).into_iter().collect())
    }

    pub fn note(&mut self, fact: &Milestone<NoFact>) {
        match *fact {
            Milestone::Applied { index, term, chain }
            | Milestone::SnapshotInstalled { index, term, chain } => {
                self.0.push_back((Position { term, index }, chain))
            }
            Milestone::SnapshotTaken { index } => {
                self.0.drain(..self.0.partition_point(|(at, _)| at.index + KEPT_MAX < index));
            }
            _ => {}
        }
    }

    /// The entry at which to compare with a log that ends at `last`: the first of a later term, or else the one at that index.
    pub fn fork(&self, last: Position) -> Option<Position> {
        let place = self.0.partition_point(|(at, _)| at.term <= last.term && at.index < last.index);
        self.0.get(place).map(|(at, _)| *at)
    }

    pub fn at(&self, index: u64) -> Option<u64> {
        let place = self.0.binary_search_by_key(&index, |(at, _)| at.index).ok();
        // The empty log has the digest 0.
        place.map(|place| self.0[place].1).or((index == 0).then_some(0))
    }
}
