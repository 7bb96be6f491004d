//! Restores a past version of the text.
//!
//! A restore undoes deletions and inserts no copies. So the text appears once, even if two replicas restore
//! the same version concurrently. `merge::restore` decides which letters go and which come back.

use super::history::outside;
use super::id::{ElementId, Id, Version};
use super::merge::Journal;
use super::oplog::{Op, Piece};
use super::{ME, Patch, Replica};

/// Ranges of one replica's elements or operations, as start and length.
type Stretches = Vec<(Id, u32)>;

impl Replica {
    /// Restores the text of `version`, as one undo step. Returns how the text changed.
    ///
    /// Insertions after `seen` stay: others wrote them while the user viewed the past. Each stays with its whole word, and
    /// what it replaced stays away. So the restore makes no word that nobody wrote.
    pub fn revert(&mut self, version: &Version, seen: &Version) -> Vec<Patch> {
        // Only a spared range can be invalid.
        Journal::default().revert(self, version, seen, &[]).unwrap_or_default()
    }

    /// Hides the first elements and shows the second, as the undo step of a revert.
    pub(super) fn toggle(&mut self, elements: [Vec<(ElementId, u32)>; 2]) -> Vec<Patch> {
        let [shown, back] = elements.map(|all| {
            let local = |(id, len): (ElementId, u32)| {
                Some((Id { agent: self.log.find(id.replica)?, seq: id.seq }, len))
            };
            Stretches::from_iter(all.into_iter().filter_map(local))
        });
        let mut hidden = vec![Vec::new(); self.log.agents.len()];
        for (first, len) in back {
            hidden[first.agent as usize].push((first.seq, first.seq + len));
        }
        for stretches in &mut hidden {
            stretches.sort_unstable();
        }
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
