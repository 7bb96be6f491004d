//! The changes that `encode` writes as bytes, as plain values that the simulator can show and tests can
//! build. Also the rules that a mutant leaves out.

use super::encode::{Change, Update};
use super::id::{ElementId, Id, ReplicaId, Version};
use super::oplog::{Op, Piece};
use super::tree::{Span, Tree};
use super::{Error, ME, Patch, Replica};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Consecutive operations of one kind by one replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Edit {
    /// The first operation.
    pub id: ElementId,
    /// How many there are.
    pub len: u32,
    /// The kind of the operations, with their data.
    pub what: EditKind,
}

/// The kind of an [`Edit`], with its data.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum EditKind {
    /// Inserts one scalar per operation. The first follows `left`, and each other follows the previous one.
    Insert {
        /// The left origin of the first scalar. `None` means the start of the document.
        left: Option<ElementId>,
        /// The right origin: the next element at that time, deleted or not. `None` means the end of the
        /// document.
        right: Option<ElementId>,
        /// The scalars.
        text: Arc<str>,
    },
    /// Deletes one element per operation.
    Delete {
        /// The first deleted element.
        target: ElementId,
        /// Whether the deletion runs towards lower sequence numbers, as Backspace does.
        backwards: bool,
    },
    /// Undoes the same replica's deletions, one per operation, starting at this sequence number.
    Restore {
        /// The sequence number of the first deletion.
        seq: u32,
    },
    /// Undoes another replica's deletions, one per operation. Restoring a past version does this.
    RestoreOthers {
        /// The first deletion that is undone.
        deletion: ElementId,
    },
}

/// A rule that a replica leaves out, to show why the rule is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Omission {
    /// Insertions with the same origins are ordered by replica name. Without this rule, the one that arrives
    /// last comes first.
    Ties,
    /// Insertions after one element are ordered by their right origins. Without this rule, only the replica
    /// names count.
    RightOrigins,
    /// A change waits for its dependencies. Without this rule, a replica ignores the missing ones.
    Waiting,
}

impl Edit {
    /// Whether the edit is valid, as far as the edit alone shows.
    pub fn is_sound(&self) -> bool {
        let id = self.id;
        let end = id.seq.checked_add(self.len);
        if self.len == 0 || end.is_none_or(|end| end == u32::MAX) {
            return false;
        }
        let came_before = |other: ElementId| {
            other.seq < u32::MAX - 1 && (other.replica != id.replica || other.seq < id.seq)
        };
        match &self.what {
            EditKind::Insert { left, right, text } => {
                [left, right].into_iter().flatten().all(|id| came_before(*id))
                    && text.chars().count() == self.len as usize
            }
            EditKind::Delete { target, backwards } => {
                let far = self.len - 1;
                let last = match backwards {
                    true => target.seq.checked_sub(far),
                    false => target.seq.checked_add(far),
                };
                last.is_some_and(|seq| came_before(ElementId { seq, ..*target }))
                    && came_before(*target)
            }
            // An operation that undoes itself is a no-op.
            EditKind::Restore { seq } => *seq <= id.seq,
            EditKind::RestoreOthers { deletion } => {
                let last = deletion.seq.checked_add(self.len);
                deletion.replica != id.replica && last.is_some_and(|seq| seq < u32::MAX)
            }
        }
    }

    /// The edit as a change whose replicas have the numbers that `number` gives them.
    fn change(&self, number: &mut impl FnMut(ReplicaId) -> u32) -> Change<'_> {
        let mut local = |id: ElementId| Id { agent: number(id.replica), seq: id.seq };
        let mut text = "";
        let op = match &self.what {
            EditKind::Insert { left, right, text: inserted } => {
                text = inserted;
                Op::Insert {
                    left: left.map_or(Id::EDGE, &mut local),
                    right: right.map_or(Id::EDGE, &mut local),
                    text: 0,
                }
            }
            EditKind::Delete { target, backwards } => {
                let target = local(*target);
                match backwards {
                    true => Op::Backspace { target },
                    false => Op::Delete { target },
                }
            }
            EditKind::Restore { seq } => {
                Op::Restore { deletion: local(ElementId { seq: *seq, ..self.id }) }
            }
            EditKind::RestoreOthers { deletion } => Op::Restore { deletion: local(*deletion) },
        };
        Change { id: local(self.id), len: self.len, op, text }
    }
}

impl Replica {
    /// The edits that a replica at `version` lacks. [`changes_since`](Replica::changes_since) gives them as
    /// bytes.
    pub fn edits_since(&self, version: &Version) -> Vec<Edit> {
        let mut edits = Vec::new();
        for (agent, number) in self.log.agents.iter().zip(0..) {
            let known = version.of(agent.name);
            self.edits_of(number, known, &mut edits);
        }
        edits
    }

    /// Our own edits since this or [`take_changes`](Replica::take_changes) was last called.
    pub fn take_edits(&mut self) -> Vec<Edit> {
        let taken = std::mem::replace(&mut self.taken, self.log.next(ME));
        let mut edits = Vec::new();
        self.edits_of(ME, taken, &mut edits);
        edits
    }

    /// Applies edits made elsewhere, as [`apply`](Replica::apply) does, or none of them.
    pub fn apply_edits(&mut self, edits: &[Edit]) -> Result<Vec<Patch>, Error> {
        if !edits.iter().all(Edit::is_sound) {
            return Err(Error::Corrupt("an edit that nobody can have made"));
        }
        let mut names: Vec<ReplicaId> = Vec::new();
        let mut numbers: BTreeMap<ReplicaId, u32> = BTreeMap::new();
        let mut number = |name: ReplicaId| {
            *numbers.entry(name).or_insert_with(|| {
                names.push(name);
                names.len() as u32 - 1
            })
        };
        let changes = edits.iter().map(|edit| edit.change(&mut number)).collect();
        self.take_in(Update { names, changes })
    }

    /// Sets the rule that this replica leaves out.
    #[doc(hidden)]
    pub fn leave_out(&mut self, rule: Option<Omission>) {
        self.log.omitted = rule;
    }

    /// Drops all tombstones, so later edits may refer to missing elements. A mutant uses this to show that
    /// replicas then diverge.
    #[doc(hidden)]
    pub fn forget_deleted(&mut self) {
        let shown = self.tree.spans().filter(|span| span.dels == 0);
        let mut shown: Vec<Span> = shown.copied().collect();
        shown.reverse();
        self.tree = Tree::of(&shown, self.log.agents.len());
    }

    /// The operations of a replica from number `start` on, in runs.
    fn edits_of(&self, number: u32, start: u32, into: &mut Vec<Edit>) {
        let agent = &self.log.agents[number as usize];
        let pieces = agent.pieces(number, start, agent.next);
        into.extend(pieces.map(|piece| self.edit(number, piece)));
    }

    pub(super) fn edit(&self, number: u32, piece: Piece) -> Edit {
        let name = |id: Id| ElementId { replica: self.log.name(id.agent), seq: id.seq };
        let origin = |id: Id| (!id.is_edge()).then(|| name(id));
        let what = match piece.op {
            Op::Insert { left, right, text } => {
                let content = &self.log.agents[number as usize].content;
                EditKind::Insert {
                    left: origin(left),
                    right: origin(right),
                    text: content.slice(text, piece.len).into(),
                }
            }
            Op::Delete { target } => EditKind::Delete { target: name(target), backwards: false },
            Op::Backspace { target } => EditKind::Delete { target: name(target), backwards: true },
            Op::Restore { deletion } if deletion.agent == number => {
                EditKind::Restore { seq: deletion.seq }
            }
            Op::Restore { deletion } => EditKind::RestoreOthers { deletion: name(deletion) },
        };
        Edit { id: name(Id { agent: number, seq: piece.seq }), len: piece.len, what }
    }
}
