//! Undo and redo of this replica's own edits.
//!
//! A step is a range of our own operations. Undo deletes what the step inserted and undoes its deletions.
//! Others' insertions stay, and text that others also deleted stays deleted. An undo is itself a range of
//! operations, and redo undoes that range.
//!
//! Undoing a [`Replica::revert`] brings back all that it deleted, even if others reverted at the same time.

use super::id::Id;
use super::merge::outside;
use super::oplog::{self, Log, Op, Piece};
use super::{ME, Patch, Replica};
use std::collections::BTreeMap;
use std::ops::Range;

/// Our operations from `start` up to `end`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Step {
    pub start: u32,
    pub end: u32,
    /// The same bounds for the edit that the step is, undoes or redoes.
    edit: [u32; 2],
    /// The step is a revert, or undoes or redoes one.
    pub reverts: bool,
    /// The step has no operations. It stands for the journal's choice with this number, which kept the text as it was.
    pub choice: Option<u32>,
}

impl Step {
    fn new(start: u32, end: u32) -> Step {
        Step { start, end, edit: [start, end], reverts: false, choice: None }
    }

    /// The operations of the edit that the step is, undoes or redoes.
    pub fn edit(&self) -> Range<u32> {
        self.edit[0]..self.edit[1]
    }
}

/// The steps that can be undone and redone.
#[derive(Clone, Debug, Default)]
pub(super) struct Steps {
    undo: Vec<Step>,
    redo: Vec<Step>,
    /// The next edit starts a step of its own.
    sealed: bool,
    /// The next edit belongs to the last step.
    joined: bool,
    /// The choices that were undone or redone, until the journal records that.
    pub toggled: Vec<u32>,
    /// The starts and ends of the undos, until the journal records them.
    pub undo_bounds: Vec<u32>,
    /// Our operations that undo and redo pass over, in order. The journal finds them.
    pub void: Vec<Range<u32>>,
}

impl Steps {
    /// The steps that can be redone, or else undone. The last one is next.
    pub fn stack(&self, redoes: bool) -> &[Step] {
        if redoes { &self.redo } else { &self.undo }
    }

    /// Drops the steps of a stack from index `from` on, and the others whose edit has one of these operations.
    pub fn discard(&mut self, redoes: bool, from: usize, ops: &[u32]) {
        let stack = if redoes { &mut self.redo } else { &mut self.undo };
        stack.truncate(from);
        stack.retain(|step| !ops.iter().any(|op| step.edit().contains(op)));
        self.sealed = true;
    }

    /// Records the operations from `start` on as a new step, or extends the last step if it is not sealed.
    #[inline]
    pub fn record(&mut self, log: &Log, start: u32) {
        let agent = &log.agents[ME as usize];
        if agent.next == start {
            return;
        }
        self.redo.clear();
        let goes_on = agent.runs.last().is_some_and(|run| run.seq < start);
        let (sealed, joined) = (self.sealed, self.joined);
        (self.sealed, self.joined) = (false, false);
        if let Some(last) = self.undo.last_mut()
            && last.end == start
            && (joined || (goes_on && !sealed))
        {
            (last.end, last.edit[1]) = (agent.next, agent.next);
            return;
        }
        self.undo.push(Step::new(start, agent.next));
    }

    /// Records a choice without operations as a step of its own.
    pub fn record_choice(&mut self, log: &Log, number: u32) {
        let next = log.next(ME);
        self.redo.clear();
        self.undo.push(Step { choice: Some(number), ..Step::new(next, next) });
        (self.sealed, self.joined) = (true, false);
    }

    /// Records the operations from `start` on as a revert, which is always a step of its own.
    pub fn record_revert(&mut self, log: &Log, start: u32) {
        (self.sealed, self.joined) = (true, false);
        self.record(log, start);
        if let Some(last) = self.undo.last_mut() {
            last.reverts |= last.start == start;
        }
        self.sealed = true;
    }
}

impl Replica {
    /// Undoes this replica's last step that still affects the text, and returns how the text changed. The list is empty
    /// if there is no such step, or if the step is a revert that another replica has already undone.
    pub fn undo(&mut self) -> Vec<Patch> {
        let mut patches = Vec::new();
        while patches.is_empty()
            && let Some(step) = self.steps.undo.pop()
        {
            let inverse = self.invert(step, &mut patches);
            self.steps.redo.push(inverse);
            if inverse.start < inverse.end {
                self.steps.undo_bounds.extend([inverse.start, inverse.end]);
            }
            if step.reverts || step.choice.is_some() {
                break;
            }
        }
        patches
    }

    /// Redoes the last undone step.
    pub fn redo(&mut self) -> Vec<Patch> {
        let mut patches = Vec::new();
        while patches.is_empty()
            && let Some(step) = self.steps.redo.pop()
        {
            let inverse = self.invert(step, &mut patches);
            self.steps.undo.push(inverse);
            if step.choice.is_some() {
                break;
            }
        }
        patches
    }

    /// Whether there is a step to undo.
    pub fn can_undo(&self) -> bool {
        !self.steps.undo.is_empty()
    }

    /// Whether there is a step to redo.
    pub fn can_redo(&self) -> bool {
        !self.steps.redo.is_empty()
    }

    /// Whether the last step is a revert, or the redo of one.
    #[doc(hidden)]
    pub fn has_reverted(&self) -> bool {
        self.steps.undo.last().is_some_and(|step| step.reverts)
    }

    /// Whether the last undone step is a revert.
    #[doc(hidden)]
    pub fn has_undone_revert(&self) -> bool {
        self.steps.redo.last().is_some_and(|step| step.reverts)
    }

    /// Ends the current undo step, for example after a pause.
    pub fn seal_step(&mut self) {
        self.steps.sealed = true;
    }

    /// Adds the next edit to the last step, for example the edit of a second cursor.
    pub fn join_step(&mut self) {
        self.steps.joined = true;
    }

    /// Undoes a step by new operations, and returns these.
    fn invert(&mut self, step: Step, patches: &mut Vec<Patch>) -> Step {
        self.steps.sealed = true;
        if let Some(choice) = step.choice {
            self.steps.toggled.push(choice);
            return step;
        }
        let start = self.log.next(ME);
        let agent = &self.log.agents[ME as usize];
        let parts =
            outside(if step.reverts { &[] } else { &self.steps.void }, step.start..step.end);
        let parts = parts.flat_map(|part| split_at_ends(&agent.restored, part));
        let pieces = Vec::from_iter(parts.flat_map(|part| agent.pieces(ME, part.start, part.end)));
        // After a revert, other deletions may hide the same elements. Undo these too.
        let mut wanted = vec![BTreeMap::new(); self.log.agents.len()];
        for piece in &pieces {
            if let Some((first, len)) = piece.targets()
                && (step.reverts || self.was_reverted(piece))
            {
                // Log it even if it is already undone, because redo must find it in the step.
                let deletion = Id { agent: ME, seq: piece.seq };
                self.execute(ME, len, Op::Restore { deletion }, "", patches);
                oplog::restore(
                    &mut wanted[first.agent as usize],
                    first.seq,
                    first.seq + len,
                    |_, _| {},
                );
            }
        }
        if wanted.iter().any(|own| !own.is_empty()) {
            let wanted: Vec<_> = wanted.into_iter().map(Vec::from_iter).collect();
            for (deletion, len) in self.deletions_of(&wanted) {
                self.execute(ME, len, Op::Restore { deletion }, "", patches);
            }
        }
        for piece in pieces.into_iter().rev() {
            let id = Id { agent: ME, seq: piece.seq };
            match piece.op {
                Op::Insert { .. } => {
                    self.execute(ME, piece.len, Op::Delete { target: id }, "", patches)
                }
                Op::Restore { deletion } => self.delete_again(deletion, piece.len, patches),
                _ if self.was_reverted(&piece) => {}
                _ => self.execute(ME, piece.len, Op::Restore { deletion: id }, "", patches),
            }
        }
        Step { start, end: self.log.next(ME), ..step }
    }

    /// Whether some of these deletions of ours are already undone.
    fn was_reverted(&self, piece: &Piece) -> bool {
        let restored = &self.log.agents[ME as usize].restored;
        restored.range(..piece.seq + piece.len).next_back().is_some_and(|(_, &end)| end > piece.seq)
    }

    /// Deletes the targets of these deletions again.
    fn delete_again(&mut self, deletion: Id, len: u32, patches: &mut Vec<Patch>) {
        let Id { agent, seq } = deletion;
        let pieces = self.log.agents[agent as usize].pieces(agent, seq, seq + len);
        let targets: Vec<(Id, u32)> = pieces.filter_map(|piece| piece.targets()).collect();
        for (target, n) in targets {
            self.execute(ME, n, Op::Delete { target }, "", patches);
        }
    }
}

/// Splits `part` where a range of undone deletions begins or ends. A revert may have undone only a part of one deletion,
/// and others' deletions of the rest must stay.
fn split_at_ends(
    restored: &BTreeMap<u32, u32>,
    mut part: Range<u32>,
) -> impl Iterator<Item = Range<u32>> {
    std::iter::from_fn(move || {
        let start = part.start;
        let end = match restored.range(..=start).next_back() {
            Some((_, &end)) if end > start => end,
            _ => restored.range(start..).next().map_or(u32::MAX, |(&next, _)| next),
        };
        part.start = end.min(part.end);
        (start < part.end).then_some(start..part.start)
    })
}
