//! Finds our own edits in lines that others have deleted since. Undo and redo pass over those edits, or they would bring
//! back single words without their line.

use super::journal::Journal;
use super::ranges::{contains, join};
use super::survey::Survey;
use super::touches::{Effect, Maker, Touch, is_undone};
use crate::text::Replica;
use std::ops::Range;

impl Journal {
    /// Call this before an undo or a redo. Returns whether there are edits to pass over.
    #[doc(hidden)]
    pub fn find_void_edits(&mut self, replica: &mut Replica) -> bool {
        let arrived = self.arrived(replica);
        if std::mem::replace(&mut self.voided, arrived) != arrived {
            replica.steps.void = void_edits(&Survey::new(self, replica));
        }
        !replica.steps.void.is_empty()
    }
}

/// The sequence numbers of these operations of ours. They count again if the line comes back.
fn void_edits(survey: &Survey<'_>) -> Vec<Range<u32>> {
    let (layout, name) = (&survey.layout, survey.layout.replica.name());
    let by_others = survey.touches.all.iter().filter(|it| it.op.replica != name);
    let deletions = by_others.filter(|it| it.effect == Effect::Delete);
    let gaps = deletions.map(|it| layout.index(it.place.start)..layout.index(it.place.end));
    let gaps = join(gaps.map(|indexes| layout.around(indexes)));
    let own = survey.touches.among(name, 0..u32::MAX).filter(|it| contains(&gaps, it.place.start));
    join(own.filter(|touch| is_void(survey, touch)).map(|touch| touch.seqs()))
}

fn is_void(survey: &Survey<'_>, Touch { op, place, effect, maker, .. }: &Touch) -> bool {
    let Survey { layout, touches, journal, .. } = survey;
    // Another writer has mended this line at the same time, and that mend stays.
    if (*effect, *maker) == (Effect::Delete, Maker::Repair) && is_undone(layout, *op) {
        return true;
    }
    // Our later typing does not keep the line: undo takes that back first.
    let stays = |at: u32| {
        layout.is_visible(at) && (layout.id(at).replica != op.replica || layout.id(at).seq < op.seq)
    };
    let is_end = |&at: &u32| stays(at) || layout.letter(at) == Some('\n');
    // What others have added and deleted again was never part of our line.
    let is_ours = |at: u32| layout.id(at).replica == op.replica || journal.saw(*op, layout.id(at));
    let is_deleted_since = |place: Range<u32>| {
        touches.within(place).any(|it| {
            (it.effect == Effect::Delete && it.op.replica != op.replica)
                && (journal.saw(it.op, *op) && !is_undone(layout, it.op))
                && !(survey.is_cut(it.op) || journal.is_undo(it.op))
                && it.place.clone().any(is_ours)
        })
    };
    if !layout.is_hidden(place) || layout.stretches(place.clone()).any(|it| it.text.contains('\n'))
    {
        return false;
    }
    let left = layout.beyond(place.start, false).find(is_end);
    let right = layout.beyond(place.end - 1, true).find(is_end);
    let mut ends = left.into_iter().chain(right);
    ends.clone().all(|at| layout.letter(at) == Some('\n'))
        && ends.any(|at| is_deleted_since(at..at + 1))
        && is_deleted_since(left.map_or(0, |at| at + 1)..right.unwrap_or(layout.len))
        // What we have moved must not be lost. What the other has deleted too stays hidden anyway.
        && !(*effect == Effect::Delete && (survey.is_cut(*op) || is_deleted_since(place.clone())))
}
