//! Finds our own edits in lines that others have deleted since. Undo and redo pass over those edits, or they would bring
//! back single words without their line. They also pass over a deletion whose undo would cancel another writer's undo.

use super::journal::Journal;
use super::ranges::{contains, join};
use super::survey::Survey;
use super::touches::{Effect, Maker, Touch, is_undone};
use crate::text::Replica;
use std::ops::Range;

impl Journal {
    /// Call this before an undo or a redo. Returns whether there are edits to pass over.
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
    let mut void = overtaken_deletions(survey);
    void.extend(own.filter(|touch| is_void(survey, touch)).map(|touch| touch.seqs()));
    join(void)
}

/// Our deletions that a choice or a revert has undone, of letters that their writer has taken back. The undo of such a
/// deletion undoes all deletions of its letter, and nobody would have a step left that removes the letter again.
fn overtaken_deletions(Survey { layout, touches, journal, .. }: &Survey<'_>) -> Vec<Range<u32>> {
    let name = layout.replica.name();
    let is_undo = |it: &&Touch| it.effect == Effect::Delete && journal.is_undo(it.op);
    let mut found = Vec::new();
    for undo in touches.all.iter().filter(|it| it.op.replica != name).filter(is_undo) {
        let writer = undo.op.replica;
        // A redo adds a restore. A choice that is undone adds as many restores as deletions.
        let weight = |it: Touch| match it.effect {
            Effect::Delete if it.op.replica == writer => 1,
            Effect::Restore(_) if it.op.replica == writer => -1,
            _ => 0,
        };
        let is_taken_back = |at: u32| {
            layout.id(at).replica == writer
                && touches.within(at..at + 1).map(weight).sum::<i32>() > 0
        };
        for restore in touches.within(undo.place.clone()) {
            if let Effect::Restore(deletion) = restore.effect
                && deletion.replica == name
                && !(restore.op.replica == name && journal.is_undo(restore.op))
                && restore.place.clone().all(is_taken_back)
            {
                found.push(deletion.seq..deletion.seq + restore.len());
            }
        }
    }
    found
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
