//! The difference between two states of a node's disk. A journal is a list of these.

use super::wire::LogEntry;
use serde::{Deserialize, Serialize};
use std::hash::Hash;
use std::sync::Arc;
use synod::base::NodeId;
use synod::protocol::machine::StateMachine;
use synod::protocol::raft::{Disk, Log, Position, Snapshot};

#[derive(Serialize, Deserialize)]
pub struct Change<O> {
    term: u64,
    vote: Option<NodeId>,
    /// The last index that stays in the log. `entries` follow it.
    kept: u64,
    entries: Vec<LogEntry<O>>,
}

impl<O: Clone + Hash> Change<O> {
    /// The term, the vote, and the entries that follow the snapshot.
    pub fn whole<M: StateMachine<Op = O>>(disk: &Disk<M>) -> Change<O> {
        Change::after(start_of(disk.snapshot.as_ref()).0.index, disk)
    }

    /// What leads from `old` to `new`, if they differ. Both must have the same snapshot.
    pub fn between<M: StateMachine<Op = O>>(old: &Disk<M>, new: &Disk<M>) -> Option<Change<O>> {
        let (base, last) = (new.log.base().index, new.log.last_index());
        let is_same = |index: &u64| new.log.chain_at(*index) == old.log.chain_at(*index);
        let kept = (base..=last).rfind(is_same).unwrap_or(base);
        let same_log = kept == last && kept == old.log.last_index();
        let is_equal = same_log && (new.term, new.vote) == (old.term, old.vote);
        (!is_equal).then(|| Change::after(kept, new))
    }

    fn after<M: StateMachine<Op = O>>(kept: u64, disk: &Disk<M>) -> Change<O> {
        let entries = disk.log.entries(kept + 1, disk.log.last_index());
        let entries = entries.map(LogEntry::from).collect();
        Change { term: disk.term, vote: disk.vote, kept, entries }
    }

    /// Whether `next` can be the change after this one.
    pub fn leads_to(&self, next: &Change<O>) -> bool {
        let last = self.kept + self.entries.len() as u64;
        next.term >= self.term && next.kept <= last
    }

    /// The state that `changes` make of `snapshot`.
    pub fn replay<M: StateMachine<Op = O>>(
        snapshot: Option<Arc<Snapshot<M>>>,
        changes: Vec<Change<O>>,
    ) -> Disk<M> {
        let (last, chain) = start_of(snapshot.as_ref());
        let (mut term, mut vote, mut entries) = (0, None, Vec::new());
        for change in changes {
            (term, vote) = (change.term, change.vote);
            entries.truncate(change.kept.saturating_sub(last.index) as usize);
            entries.extend(change.entries);
        }
        let log = Log::restored(last, chain, entries.into_iter().map(LogEntry::into_entry));
        Disk { term, vote, log, snapshot }
    }
}

/// The position and the digest that the stored entries follow.
fn start_of<M: StateMachine>(snapshot: Option<&Arc<Snapshot<M>>>) -> (Position, u64) {
    snapshot.map(|snapshot| (snapshot.last, snapshot.chain)).unwrap_or_default()
}
