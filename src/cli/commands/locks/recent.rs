//! Tells a leader which forwarded requests are late.
//!
//! A follower passes on an acquire, and its link stalls. The client gets status 503, takes the lock at another node, and
//! releases it. Then the link recovers. The first copy must not take the lock again, because the client would never know.
//! In the same way, a late release must not free a lock that the client has asked for again.
//!
//! Each message says where its sender's log ends. So the leader refuses a request if it has logged one of the same client
//! for the same lock beyond that end. That needs no clock. A follower is often a few entries behind, and may then lack a
//! request that it has passed on itself. Its serial numbers show that such a request is the earlier one.
//!
//! The leader remembers only its own term, in memory, and independently of snapshots. It refuses a sender whose log ends
//! before what it remembers. That sender is catching up, and its client can ask another node.

use super::command::{Command, Grant, Wish};
use std::collections::BTreeMap;
use std::mem;
use synod::base::{Digest, NodeId};
use synod::protocol::raft::Position;

/// A leader remembers at least this many pairs of a client and a lock, and at most twice as many.
pub const PAIRS_MAX: usize = 50_000;
/// A node draws its first serial number at each start. So numbers that are further apart are from different starts.
const SERIALS_APART_MAX: u64 = 1 << 32;

/// The follower that has passed a request on, and its serial number there.
pub type Origin = (NodeId, u64);
/// The newest entry for each pair, by the pair's digest.
type Newest = BTreeMap<u64, (Position, Option<Origin>)>;

#[derive(Default)]
pub struct Recent {
    /// Two generations, each with the entry after which it begins. The newer one is the first.
    generations: [(Position, Newest); 2],
}

impl Recent {
    /// `first` is a new leader's first entry.
    pub fn after(first: Position) -> Recent {
        Recent { generations: [(first, Newest::new()), (first, Newest::new())] }
    }

    pub fn note(&mut self, command: &Command, entry: Position, origin: Option<Origin>) {
        let [newer, older] = &mut self.generations;
        newer.1.extend(pair_of(command).map(|pair| (pair, (entry, origin))));
        if newer.1.len() >= PAIRS_MAX {
            *older = mem::replace(newer, (entry, Newest::new()));
        }
    }

    /// `seen` is where the sender's log has ended when it passed the request on.
    pub fn is_late(&self, command: &Command, (from, serial): Origin, seen: Position) -> bool {
        let Some(pair) = pair_of(command) else { return false };
        let [(_, newer), (start, older)] = &self.generations;
        let is_earlier =
            |(node, first): Origin| node == from && serial.wrapping_sub(first) < SERIALS_APART_MAX;
        let newest = newer.get(&pair).or_else(|| older.get(&pair));
        seen < *start
            || newest
                .is_some_and(|(entry, origin)| seen < *entry && !origin.is_some_and(is_earlier))
    }
}

/// Only an acquire and a release have a pair. A late renewal takes and frees nothing.
fn pair_of(command: &Command) -> Option<u64> {
    match command {
        Command::Acquire(Wish { client, lock, .. })
        | Command::Release(Grant { client, lock, .. }) => Some(Digest::of(&(client, lock))),
        _ => None,
    }
}
