//! Finds the letters that have come or gone since a step of ours, by *later* edits.
//!
//! Another writer's edit is later if that writer had seen the step. A concurrent edit is a conflict: it has a mark, and an
//! undo is one way to settle it. Another writer's undo never stops our undo, so that all can undo everything.
//! Our own operations after the step do count. They cancel each other out, except those of a step that was skipped.
//!
//! Each set of letters is a sorted list of ranges of positions. So the cost does not depend on the size of the step.

use super::journal::View;
use super::layout::Layout;
use super::moves::Passage;
use super::ranges::{both, join, meet, outside, overlapping, without};
use super::survey::Survey;
use super::touches::{Effect, Touch, is_undone, plus};
use crate::text::undo::Step;
use crate::text::{ElementId, ReplicaId};
use std::ops::Range;

pub struct Since<'a> {
    survey: &'a Survey<'a>,
    /// The visible letters just after the step, and now.
    pub then: Vec<Range<u32>>,
    pub now: Vec<Range<u32>>,
    /// The letters that later edits have added, and those that they have removed.
    pub new: Vec<Range<u32>>,
    pub gone: Vec<Range<u32>>,
}

impl<'a> Since<'a> {
    /// `view` is what we had just after the step.
    pub fn new(survey: &'a Survey<'a>, view: &View<'_>, step: &Step, redoes: bool) -> Since<'a> {
        let Survey { layout, journal, .. } = survey;
        // A writer who has seen our edit, but not its undo, has edited the text that the redo brings back.
        let seq = if redoes { step.start } else { step.edit().start };
        let seen = ElementId { replica: view.writer, seq };
        let then = letters_in(survey, view);
        let now = join(layout.visible(0..layout.len).map(|it| it.place));
        let without_later = letters_after(survey, &|writer| {
            let mut ops = Vec::from_iter(Some(0..view.count(writer)));
            if writer != view.writer {
                ops.push(0..journal.first_to_see(writer, seen).unwrap_or(u32::MAX));
                ops.extend(journal.undos(writer).filter(|_| !redoes));
            }
            ops
        });
        let new = without(&without(&now, &then), &without_later);
        let gone = without(&both(&then, &without_later), &now);
        Since { survey, then, now, new, gone }
    }

    /// Whether one of these letters has left its place, and is visible at another.
    pub fn has_moved(&self, places: &[Range<u32>]) -> bool {
        let has_home = |it: Range<ElementId>| {
            self.survey.homes.find((it.start, it.end.seq - it.start.seq)).is_some()
        };
        self.originals(&both(places, &self.gone)).into_iter().any(has_home)
    }

    /// The same, but the letter may also have been deleted at its new place.
    pub fn has_left(&self, places: &[Range<u32>]) -> bool {
        let Survey { layout, moves, .. } = self.survey;
        let standing = moves.passages.iter().filter(|it| !is_undone(layout, it.cut));
        meet(&both(places, &self.gone), &sources(layout, standing)) || self.has_moved(places)
    }

    /// Whether a later edit has put one of these hidden letters into the text at another place.
    pub fn has_pasted(&self, places: &[Range<u32>]) -> bool {
        meet(&self.originals(places), &self.originals(&self.new))
    }

    fn originals(&self, places: &[Range<u32>]) -> Vec<Range<ElementId>> {
        let Survey { layout, moves, .. } = self.survey;
        let stretches = places.iter().flat_map(|place| layout.stretches(place.clone()));
        moves.original_set(stretches.map(|it| (it.first, it.place.len() as u32)))
    }
}

/// The letters that these moves have cut.
pub fn sources<'a>(
    layout: &Layout<'_>,
    moves: impl Iterator<Item = &'a Passage>,
) -> Vec<Range<u32>> {
    let letters = moves.flat_map(|passage| &passage.source);
    join(letters.flat_map(|&(first, len)| layout.locate(first, len)).map(|(_, place)| place))
}

/// The letters of a writer's text.
pub fn letters_in(survey: &Survey<'_>, view: &View<'_>) -> Vec<Range<u32>> {
    letters_after(survey, &|writer| Vec::from_iter(Some(0..view.count(writer))))
}

/// The letters that would be visible if each writer had made only the given operations.
pub fn letters_after(
    Survey { layout, touches, .. }: &Survey<'_>,
    ops_of: &dyn Fn(ReplicaId) -> Vec<Range<u32>>,
) -> Vec<Range<u32>> {
    let (mut inserted, mut deletions, mut undone) = (Vec::new(), Vec::new(), Vec::new());
    for agent in &layout.replica.log.agents {
        let ops = join(ops_of(agent.name));
        for touch in ops.into_iter().flat_map(|ops| touches.among(agent.name, ops)) {
            match touch.effect {
                Effect::Insert => inserted.push(touch.place),
                Effect::Delete => deletions.push(touch),
                Effect::Restore(deletion) => undone.push(deletion..plus(deletion, touch.len())),
            }
        }
    }
    let undone = join(undone);
    let still_hidden = |touch: &Touch| {
        let holes = overlapping(&undone, &(touch.op..plus(touch.op, touch.len())));
        let holes = Vec::from_iter(holes.iter().map(|it| it.start.seq..it.end.seq));
        let parts = outside(&holes, touch.seqs()).filter_map(|seqs| touch.among(seqs));
        Vec::from_iter(parts.map(|part| part.place))
    };
    without(&join(inserted), &join(deletions.iter().flat_map(still_hidden)))
}
