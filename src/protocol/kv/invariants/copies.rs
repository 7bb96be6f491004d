//! Which writes still have a copy, or were replaced by one that has.

use super::super::value::Key;
use super::counts;
use super::oracle::Number;
use super::state::Invariants;
use crate::base::NodeId;

impl Invariants {
    /// Whether a reader of `heads` sees `write`, or one that has replaced it. With `lww`, a later
    /// timestamp is enough for that.
    pub(super) fn sees(&self, heads: &[Number], write: Number, lww: bool) -> bool {
        heads.iter().any(|head| {
            self.oracle.knows(*head, write) || lww && self.oracle.is_later(*head, write)
        })
    }

    /// The same if tombstones may have been dropped beside a value. Then a deletion is seen if `heads`
    /// have nothing that it has deleted, and another write also if one of the `dropped` deletions has
    /// deleted it.
    pub(super) fn respects(
        &self,
        dropped: &[Number],
        heads: &[Number],
        write: Number,
        lww: bool,
    ) -> bool {
        let was_deleted = |head: &Number| self.oracle.knows(write, *head);
        heads.contains(&write)
            || self.oracle.deletes(write) && !heads.iter().any(was_deleted)
            || self.sees(heads, write, lww)
            || self.sees(dropped, write, false)
    }

    pub(super) fn has_data(&self, node: NodeId) -> bool {
        self.keys.values().any(|record| record.held.iter().any(|(at, _)| *at == node))
    }

    /// Removes the acknowledged writes that have no copy any more, at a node or in a message. Returns
    /// those that were not on a lost disk.
    pub(super) fn remove_lost(&mut self, key: &Key) -> Vec<Number> {
        let Some(record) = self.keys.get(key) else { return Vec::new() };
        let has_copy = |write: &Number| {
            let held = record.held.iter().map(|(_, held)| &held.heads);
            let mut copies = held.chain(&record.in_flight);
            // Some node usually holds the write itself, which needs no search of the past.
            copies.clone().any(|heads| heads.contains(write))
                || copies.any(|heads| self.respects(&record.dropped, heads, *write, self.lww))
        };
        let mut lost: Vec<Number> =
            record.acknowledged.iter().copied().filter(|write| !has_copy(write)).collect();
        if lost.is_empty() {
            return lost;
        }
        let record = self.record(key);
        record.acknowledged.retain(|write| !lost.contains(write));
        record.confirmed.retain(|write| !lost.contains(write));
        for write in &lost {
            self.oracle.change(*write, |write| write.lost = true);
        }
        let all = lost.len();
        lost.retain(|write| *write >= self.lost_until);
        self.counts[counts::LOST_WITH_DISK] += (all - lost.len()) as u64;
        lost
    }
}
