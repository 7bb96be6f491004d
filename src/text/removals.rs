//! Where each replica's operations delete text. The editor keeps a version before the large deletions.

use super::Replica;
use super::id::{Id, ReplicaId, Version};
use super::oplog::Op;
use std::ops::Range;

/// Consecutive operations of one replica that each delete a scalar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Removal {
    /// The replica that deleted.
    pub replica: ReplicaId,
    /// How many operations it had made before.
    pub start: u32,
    /// How many operations it had made afterwards.
    pub end: u32,
    /// The smallest version that has the insertions of all deleted scalars.
    pub needs: Version,
}

impl Replica {
    /// All deletions in the history, undone or not, by replica and then in the order of its operations.
    #[doc(hidden)]
    pub fn removals(&self) -> Vec<Removal> {
        let mut removals: Vec<Removal> = Vec::new();
        for (agent, number) in self.log.agents.iter().zip(0..) {
            let replica = agent.name;
            for piece in agent.pieces(number, 0, agent.next) {
                let Some((first, len)) = piece.targets() else {
                    continue;
                };
                let continued =
                    removals.pop_if(|last| last.replica == replica && last.end == piece.seq);
                let (start, mut needs) =
                    continued.map_or((piece.seq, Version::new()), |last| (last.start, last.needs));
                let writer = self.log.name(first.agent);
                needs.set(writer, needs.of(writer).max(first.seq + len));
                removals.push(Removal { replica, start, end: piece.seq + len, needs });
            }
        }
        removals
    }

    /// Whether these operations of a replica only move text: they delete older scalars, and insert the same ones.
    #[doc(hidden)]
    pub fn only_moves(&self, replica: ReplicaId, operations: Range<u32>) -> bool {
        let Some(number) = self.log.find(replica) else {
            return false;
        };
        let agent = &self.log.agents[number as usize];
        let (start, end) = (operations.start, operations.end.min(agent.next));
        let targets: Vec<_> =
            agent.pieces(number, start, end).filter_map(|p| p.targets()).collect();
        let deleted: u64 = targets.iter().map(|&(_, len)| u64::from(len)).sum();
        let all = (Id { agent: number, seq: start }, end.saturating_sub(start));
        deleted > 0
            && 2 * deleted == u64::from(all.1)
            && targets.iter().all(|&(first, len)| first.agent != number || first.seq + len <= start)
            && self.sorted_scalars(&targets) == self.sorted_scalars(&[all])
    }

    /// The scalars that these ranges of operations insert. They are sorted, because a moved line takes its line break to
    /// its other end.
    fn sorted_scalars(&self, ranges: &[(Id, u32)]) -> Vec<char> {
        let mut scalars = Vec::new();
        for &(first, len) in ranges {
            let agent = &self.log.agents[first.agent as usize];
            for piece in agent.pieces(first.agent, first.seq, first.seq + len) {
                if let Op::Insert { text, .. } = piece.op {
                    scalars.extend(agent.content.slice(text, piece.len).chars());
                }
            }
        }
        scalars.sort_unstable();
        scalars
    }
}
