//! Finds our own edits in lines that others have deleted since. Undo and redo pass over those edits, or they would bring
//! back single words without their line.

use super::ranges::{contains, join};
use super::survey::Survey;
use super::touches::{Effect, Touch, is_undone};
use std::ops::Range;

/// The sequence numbers of these operations of ours. They count again if the line comes back.
pub fn void_edits(survey: &Survey<'_>) -> Vec<Range<u32>> {
    let (layout, name) = (&survey.layout, survey.layout.replica.name());
    let by_others = survey.touches.all.iter().filter(|it| it.op.replica != name);
    let deletions = by_others.filter(|it| it.effect == Effect::Delete);
    let gaps = deletions.map(|it| layout.index(it.place.start)..layout.index(it.place.end));
    let gaps = join(gaps.map(|indexes| layout.around(indexes)));
    let own = survey.touches.among(name, 0..u32::MAX).filter(|it| contains(&gaps, it.place.start));
    join(own.filter(|touch| is_void(survey, touch)).map(|touch| touch.seqs()))
}

fn is_void(survey: &Survey<'_>, Touch { op, place, effect, .. }: &Touch) -> bool {
    let Survey { layout, touches, journal, .. } = survey;
    // Our later typing does not keep the line: undo takes that back first.
    let stays = |at: u32| {
        layout.is_visible(at) && (layout.id(at).replica != op.replica || layout.id(at).seq < op.seq)
    };
    let is_end = |&at: &u32| stays(at) || layout.letter(at) == Some('\n');
    let is_deleted_since = |place: Range<u32>| {
        touches.within(place).any(|it| {
            (it.effect == Effect::Delete && it.op.replica != op.replica)
                && (journal.missed(*op, it.op) && !is_undone(layout, it.op))
                && !survey.is_cut(it.op)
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
