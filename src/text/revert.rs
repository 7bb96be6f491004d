//! Restores a past version of the text.
//!
//! A restore undoes deletions and inserts no copies. So the text appears once, even if two replicas restore
//! the same version concurrently.

use super::history::outside;
use super::id::{Id, Version};
use super::oplog::{Op, Piece, restore};
use super::{Error, ME, Patch, Replica};
use std::collections::BTreeMap;
use std::ops::Range;

/// Ranges of one replica's elements or operations, as start and length.
type Stretches = Vec<(Id, u32)>;

impl Replica {
    /// Restores the text of `version`, as one undo step. Insertions after `seen` stay: others wrote them
    /// while the user viewed the past. Returns how the text changed.
    pub fn revert(&mut self, version: &Version, seen: &Version) -> Vec<Patch> {
        self.revert_outside(version, seen, &[])
    }

    /// Like [`revert`](Replica::revert), but deletes nothing in these ranges of the current text. They count UTF-16
    /// units, and may overlap.
    #[doc(hidden)]
    pub fn revert_sparing_utf16(
        &mut self,
        version: &Version,
        seen: &Version,
        spared: &[Range<usize>],
    ) -> Result<Vec<Patch>, Error> {
        let mut ranges = BTreeMap::new();
        for range in spared.iter().filter(|range| range.start < range.end) {
            if range.end > self.len_utf16() {
                return Err(Error::OutOfRange { index: range.end, len: self.len_utf16() });
            }
            let (from, to) = (self.chars_at(range.start)?, self.chars_at(range.end)?);
            restore(&mut ranges, from as u32, to as u32, |_, _| {});
        }
        Ok(self.revert_outside(version, seen, &Vec::from_iter(ranges)))
    }

    /// `spared` are sorted, disjoint ranges of scalars.
    fn revert_outside(
        &mut self,
        version: &Version,
        seen: &Version,
        spared: &[(u32, u32)],
    ) -> Vec<Patch> {
        let (shown, hidden) = self.differences(version, seen, spared);
        let restored = self.deletions_of(&hidden);
        let all = shown.iter().chain(&restored).map(|&(_, len)| u64::from(len));
        let start = self.log.next(ME);
        if all.sum::<u64>() > u64::from(u32::MAX - 1 - start) {
            return Vec::new(); // There are no numbers left for so many operations.
        }
        let mut patches = Vec::new();
        for (deletion, len) in restored {
            self.execute(ME, len, Op::Restore { deletion }, "", &mut patches);
        }
        for (target, len) in shown {
            self.execute(ME, len, Op::Delete { target }, "", &mut patches);
        }
        self.steps.record_revert(&self.log, start);
        patches
    }

    /// By replica: the elements in `seen` that are visible and not spared but were not at `version`, and the
    /// elements that were visible at `version` but are deleted.
    fn differences(
        &self,
        version: &Version,
        seen: &Version,
        spared: &[(u32, u32)],
    ) -> (Stretches, Vec<Vec<(u32, u32)>>) {
        let deleted = self.deleted(&|name| version.of(name));
        let mut shown = Vec::new();
        let mut hidden = vec![Vec::new(); self.log.agents.len()];
        let mut index = 0;
        for span in self.tree.spans() {
            let name = self.log.name(span.agent);
            let end = span.seq + span.len;
            let then = outside(&deleted[span.agent as usize], span.seq, end.min(version.of(name)));
            if span.dels > 0 {
                hidden[span.agent as usize].extend(then);
                continue;
            }
            let index_of = |seq| index + (seq - span.seq);
            let id = |at| Id { agent: span.agent, seq: span.seq + (at - index) };
            for (from, to) in outside(&then, span.seq, end.min(seen.of(name))) {
                let removed = outside(spared, index_of(from), index_of(to));
                shown.extend(removed.iter().map(|&(from, to)| (id(from), to - from)));
            }
            index += span.len;
        }
        for stretches in &mut hidden {
            stretches.sort_unstable();
        }
        (shown, hidden)
    }

    /// All deletions of these elements that have not been undone.
    pub(super) fn deletions_of(&self, elements: &[Vec<(u32, u32)>]) -> Stretches {
        let mut found = Vec::new();
        for (agent, number) in self.log.agents.iter().zip(0..) {
            let restored: Vec<(u32, u32)> = agent.restored.iter().map(|(&a, &b)| (a, b)).collect();
            for piece in agent.pieces(number, 0, agent.next) {
                let Some((first, len)) = piece.targets() else {
                    continue;
                };
                let own = &elements[first.agent as usize];
                let from = own.partition_point(|stretch| stretch.1 <= first.seq);
                let end = first.seq + len;
                for &(start, stop) in own[from..].iter().take_while(|stretch| stretch.0 < end) {
                    let (start, stop) = deleting(&piece, start.max(first.seq), stop.min(end));
                    for (seq, to) in outside(&restored, start, stop) {
                        found.push((Id { agent: number, seq }, to - seq));
                    }
                }
            }
        }
        found
    }
}

/// Which operations of a deletion delete the elements from `start` to `end`.
fn deleting(piece: &Piece, start: u32, end: u32) -> (u32, u32) {
    let from = match piece.op {
        Op::Backspace { target } => piece.seq + (target.seq + 1 - end),
        Op::Delete { target } => piece.seq + (start - target.seq),
        Op::Insert { .. } | Op::Restore { .. } => piece.seq,
    };
    (from, from + (end - start))
}
