//! Recognises a deletion that settles a conflict by hand, and records it as a choice.
//!
//! To the search for conflicts it stays an ordinary edit. Only a repair needs to know that it was a choice.
//! To recognise one, the page searches for conflicts before a key deletes text inside a mark.

use super::choose::{bounds, scalars};
use super::conflict::{Conflict, ConflictKind};
use super::entry::{Choice, Entry};
use super::journal::Journal;
use super::layout::Layout;
use super::ranges::{outside, overlap};
use super::survey::Survey;
use super::touches::Effect;
use crate::text::{Error, ME, Replica};
use std::ops::Range;

impl Journal {
    /// Call this just before the writer deletes a range of UTF-16 units. If that leaves one wording of a conflict, or takes
    /// the blanks after such a deletion, it is recorded as a choice. Returns whether it was. This searches for conflicts.
    pub fn record_deletion(
        &mut self,
        replica: &mut Replica,
        range: Range<usize>,
    ) -> Result<bool, Error> {
        let deleted = scalars(replica, range)?;
        let Some(choice) = self.choice_by_hand(replica, &deleted) else {
            return Ok(false);
        };
        self.record_sighting(replica);
        self.append(replica.name(), &Entry::Choice(choice));
        Ok(true)
    }

    fn choice_by_hand(&self, replica: &Replica, deleted: &Range<u32>) -> Option<Choice> {
        let (name, next) = (replica.name(), replica.log.next(ME));
        let end = next.checked_add(deleted.len() as u32).filter(|&end| end > next)?;
        let last = self.choices().filter(|each| each.0.writer == name).last().map(|each| each.1);
        let layout = Layout::new(replica);
        if let Some(last) = last.filter(|last| last.is_by_hand && last.ops.end == next)
            && is_blank(&layout, deleted.clone())
        {
            return Some(Choice { ops: next..end, ..last.clone() });
        }
        let conflict =
            self.conflicts(replica).into_iter().find(|it| settles(&layout, it, deleted))?;
        // The keys before this one may have deleted the rest of the wording.
        let since = last.map_or(0, |last| last.ops.end);
        let earlier: Vec<_> = Survey::new(self, replica).touches.among(name, since..next).collect();
        let is_here = |place| conflict.indexes().any(|it| overlap(&layout.around(it), place));
        let earlier =
            earlier.iter().rev().take_while(|it| it.effect == Effect::Delete && is_here(&it.place));
        let ops = earlier.last().map_or(next, |touch| touch.op.seq)..end;
        Some(Choice {
            is_by_hand: true,
            ..Choice::new(Some(conflict.kind), ops, bounds(&layout, &conflict))
        })
    }
}

/// Whether a deletion removes a copy or leaves a wording, and takes nothing else but blanks.
fn settles(layout: &Layout<'_>, conflict: &Conflict, deleted: &Range<u32>) -> bool {
    conflict.indexes().filter(|place| overlap(place, deleted)).any(|place| {
        let rest = outside(std::slice::from_ref(deleted), place.clone());
        let rest = String::from_iter(rest.map(|part| layout.text(layout.around(part))));
        let is_settled = match conflict.kind {
            ConflictKind::Edits => conflict.wordings.iter().any(|it| it.text.trim() == rest.trim()),
            ConflictKind::Moves => rest.trim().is_empty(),
            ConflictKind::MoveAndEdit | ConflictKind::Lines => false,
        };
        is_settled && outside(&[place], deleted.clone()).all(|part| is_blank(layout, part))
    })
}

fn is_blank(layout: &Layout<'_>, indexes: Range<u32>) -> bool {
    layout.text(layout.around(indexes)).trim().is_empty()
}
