//! Skips an undo or a redo that would spoil what another writer has done since the step.
//!
//! An undo works on letters, and a move makes new ones. Ann moves a line down, and Bob then changes "100" to "250" in it.
//! Her undo would delete the letters of her copy, and bring back the old ones. Bob's letters belong to neither:
//!
//! ```text
//! after Ann's move    after Bob's edit    after her undo
//! We leave at ten.    We leave at ten.    Pay 100 euros.
//! Pay 100 euros.      Pay 250 euros.      We leave at ten.
//! Bring boots.        Bring boots.        250Bring boots.
//! ```
//!
//! So the text stays as it is, and the step is dropped. The next undo takes the step before it. We could carry Bob's edit
//! along, but only by typing his letters again, and then his own undo would miss them.
//!
//! This file finds the step that is due. `since` finds what has changed after it, and `trial` has the rules. Where nothing
//! has changed, no rule applies, so a lone writer's steps always work.
//!
//! A cut and its paste are two steps. They are judged and dropped together, or the passage would be left nowhere, or twice.
//! For the same reason, a move that is half undone always finishes. A revert is never skipped: it is meant to replace
//! what others wrote.

use super::journal::Journal;
use super::moves::Passage;
use super::ranges::{both, join, meet, outside, without};
use super::since::{Since, letters_in, sources};
use super::survey::Survey;
use super::touches::Effect;
use super::trial::{Harm, Trial};
use crate::text::undo::Step;
use crate::text::{ElementId, Replica};
use std::ops::Range;

impl Journal {
    /// Drops the next step of [`Replica::undo`] or [`Replica::redo`] if it would do harm, and returns that harm. Call this
    /// after [`find_void_edits`](Journal::find_void_edits). If it returns `None`, go on with the undo or the redo.
    pub fn skip_harmful_step(&self, replica: &mut Replica, redoes: bool) -> Option<Harm> {
        let steps = replica.steps.stack(redoes);
        if self.is_alone_since(replica, steps.first()?.start) {
            return None;
        }
        let judge = Judge { survey: Survey::new(self, replica), redoes };
        let (index, harm) = judge.find_harm(steps)?;
        let halves = judge.halves_of_moves(&steps[index]);
        // The steps that were passed go too. If we undid them, their letters could never come back by another's undo.
        replica.steps.discard(redoes, index, &halves);
        Some(harm)
    }

    /// Whether no operation of another writer has arrived since our operation `seq`. This spares the survey of the text.
    fn is_alone_since(&self, replica: &Replica, seq: u32) -> bool {
        self.view_at(ElementId { replica: replica.name(), seq }).is_some_and(|view| {
            let view = view.with_later_edits();
            replica.version().iter().all(|(writer, count)| count <= view.count(writer))
        })
    }
}

struct Judge<'a> {
    survey: Survey<'a>,
    redoes: bool,
}

impl Judge<'_> {
    /// The index of the step to skip. An undo passes the steps that would change nothing, and so does this search.
    /// But it stops at one whose letters live on elsewhere, because the user still sees that edit.
    fn find_harm(&self, steps: &[Step]) -> Option<(usize, Harm)> {
        let Survey { layout, touches, moves, .. } = &self.survey;
        let copied = sources(layout, moves.passages.iter());
        for (index, step) in steps.iter().enumerate().rev() {
            if step.reverts || step.choice.is_some() {
                break;
            }
            let ops = step.start..step.end;
            let has_effect = !self.toggled_by(ops.clone()).is_empty();
            let halves = self.halves_of_moves(step);
            let is_move = !halves.is_empty();
            let mut own = touches.among(layout.replica.name(), ops.clone());
            if !has_effect && !is_move && !own.any(|it| meet(&[it.place], &copied)) {
                continue;
            }
            let is_half = |next: &&Step| halves.iter().any(|op| next.edit().contains(op));
            let first = steps[..index].last().filter(is_half).unwrap_or(step);
            let trial = self.trial(step, first.start..step.end, is_move);
            if let Some(harm) = trial.and_then(|trial| trial.harm()) {
                return Some((index, harm));
            }
            if has_effect {
                break;
            }
        }
        None
    }

    /// The first operations of our cuts and pastes in all moves of which the step is a part.
    fn halves_of_moves(&self, step: &Step) -> Vec<u32> {
        let name = self.survey.layout.replica.name();
        let own = |&Passage { cut, copy, .. }: &Passage| {
            [cut, copy].into_iter().filter(move |op| op.replica == name).map(|op| op.seq)
        };
        let moves = self.survey.moves.passages.iter().map(own);
        moves.filter(|ops| ops.clone().any(|op| step.edit().contains(&op))).flatten().collect()
    }

    /// The letters that an undo of these operations would hide or show. One that others have deleted too stays hidden.
    fn toggled_by(&self, ops: Range<u32>) -> Vec<Range<u32>> {
        let Survey { layout, touches, .. } = &self.survey;
        let parts = outside(&layout.replica.steps.void, ops);
        let own = parts.flat_map(|part| touches.among(layout.replica.name(), part));
        join(own.flat_map(|touch| {
            let deletions = u32::from(touch.effect == Effect::Delete);
            let stretches = layout.stretches(touch.place);
            stretches.filter(move |it| it.deletions == deletions).map(|it| it.place)
        }))
    }

    /// What an undo of `ops` would do. They end with `step`.
    fn trial(&self, step: &Step, ops: Range<u32>, is_move: bool) -> Option<Trial<'_>> {
        let survey = &self.survey;
        let last =
            ElementId { replica: survey.layout.replica.name(), seq: ops.clone().next_back()? };
        let view = survey.journal.view_at(last)?.with_edits(ops.end);
        let since = Since::new(survey, &view, step, self.redoes);
        let before = letters_in(survey, &view.with_edits(ops.start));
        let goes = without(&since.then, &before);
        let comes = both(&without(&before, &since.then), &self.toggled_by(ops));
        Some(Trial::new(survey, since, before, goes, comes, is_move))
    }
}
