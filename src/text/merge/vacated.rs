//! The places that moved passages have left, and the edits that others made there without knowing of the move.

use super::conflict::ConflictKind;
use super::journal::View;
use super::moves::{Letters, Passage};
use super::ranges::{common, contains, hull, join, overlap};
use super::sorting::sort_by;
use super::survey::{Decision, Survey};
use super::touches::{Effect, Maker, Touch, is_undone};
use crate::text::ElementId;
use std::ops::Range;

/// A place whose letters are all hidden here, and visible elsewhere.
pub struct Vacated {
    /// The letters that have left.
    pub letters: Vec<Range<u32>>,
    /// Their hull, with what others have added at its ends.
    pub place: Range<u32>,
    /// The operations that took the passage away: a cut, the undo of a move, or the choice of another copy.
    pub removals: Vec<ElementId>,
    /// Whether it held a copy that a choice has dropped. All edits there count, also those of the writer who chose.
    pub is_dropped: bool,
}

/// The vacated places. Dropped copies come first, and then the sources of moves that still stand.
pub fn vacated(survey: &Survey<'_>) -> Vec<Vacated> {
    let Survey { moves, homes, touches, layout, .. } = survey;
    let is_wanted =
        |&(k, each): &(usize, &Passage)| survey.is_by_writer(k) && homes.is_alive(moves, each);
    let mut passages: Vec<_> =
        moves.passages.iter().enumerate().filter(is_wanted).map(|it| it.1).collect();
    sort_by(&mut passages, |each| {
        u32::from(layout.locate(each.copy, each.len).all(|it| layout.is_hidden(&it.1)))
    });
    let sources =
        passages.iter().filter_map(|each| Vacated::new(survey, &each.source, || vec![each.cut]));
    let copies = passages.iter().filter_map(|each| {
        Vacated::new(survey, &[(each.copy, each.len)], || {
            let cut = touches.among(each.cut.replica, each.cut.seq..each.cut.seq + 1);
            let undone = cut
                .flat_map(|cut| touches.within(cut.place))
                .filter(|it| it.effect == Effect::Restore(each.cut));
            undone.filter(|it| it.maker == Maker::Writer).map(|touch| touch.op).collect()
        })
    });
    dropped(survey).into_iter().chain(sources).chain(copies).collect()
}

/// The places of the copies that were dropped in favour of another one.
pub fn dropped(survey: &Survey<'_>) -> Vec<Vacated> {
    let choices = survey.decisions.iter().filter(|each| each.kind == ConflictKind::Moves);
    let places = choices.flat_map(|each| each.places.iter().map(move |place| (each, place)));
    places.filter_map(|(choice, place)| Vacated::dropped(survey, choice, place)).collect()
}

impl Vacated {
    fn new(
        survey: &Survey<'_>,
        letters: &[Letters],
        removals: impl Fn() -> Vec<ElementId>,
    ) -> Option<Vacated> {
        let layout = &survey.layout;
        let letters =
            join(letters.iter().flat_map(|&(first, len)| layout.locate(first, len)).map(|it| it.1));
        if !letters.iter().all(|place| layout.is_hidden(place)) {
            return None;
        }
        let removals = Some(removals()).filter(|removals| !removals.is_empty())?;
        let place = letters.iter().cloned().reduce(hull)?;
        Some(Vacated { letters, place, removals, is_dropped: false }.with_ends(survey))
    }

    fn dropped(survey: &Survey<'_>, choice: &Decision<'_>, place: &Range<u32>) -> Option<Vacated> {
        let Survey { layout, touches, moves, homes, .. } = survey;
        let own = touches.among(choice.view.writer, choice.ops.clone());
        let is_drop = |touch: &Touch| {
            let mut originals = touch.place.clone().map(|at| moves.original(layout.id(at)));
            (touch.effect == Effect::Delete && !is_undone(layout, touch.op))
                && originals
                    .any(|id| homes.find((id, 1)).is_some_and(|home| !place.contains(&home.0)))
        };
        let drops: Vec<_> = own.filter_map(|touch| touch.within(place)).filter(is_drop).collect();
        let removals = vec![drops.first()?.op];
        let copies = moves
            .passages
            .iter()
            .map(|each| Vec::from_iter(layout.locate(each.copy, each.len).map(|it| it.1)));
        let copies = copies
            .filter(|copy| copy.iter().any(|part| drops.iter().any(|it| overlap(&it.place, part))));
        let parts = copies.flatten().flat_map(|part| layout.stretches(common(&part, place)));
        let letters = join(parts.filter(|it| it.deletions > 0).map(|it| it.place));
        let is_edit =
            |it: &(u32, char, bool)| it.2 && it.1 != '\n' && choice.view.has(layout.id(it.0));
        let edits = layout.letters(place.clone()).filter(is_edit);
        let place =
            edits.map(|it| it.0..it.0 + 1).fold(letters.iter().cloned().reduce(hull)?, hull);
        Some(Vacated { letters, place, removals, is_dropped: true }.with_ends(survey))
    }

    fn with_ends(self, survey: &Survey<'_>) -> Vacated {
        Vacated { place: self.start(survey)..self.end(survey), ..self }
    }

    /// Whether an edit of the passage may be left here. `is_open` gets a position and an operation on it.
    pub fn has_traces(
        &self,
        survey: &Survey<'_>,
        is_open: impl Fn(u32, ElementId) -> bool,
    ) -> bool {
        let mut strays = survey.layout.visible(self.place.clone()).flat_map(|it| it.place);
        let mut touches =
            self.letters.iter().flat_map(|place| survey.touches.within(place.clone()));
        strays.any(|at| is_open(at, survey.layout.id(at)))
            || touches.any(|touch| {
                let last = touch.last_op();
                (touch.effect == Effect::Delete && !self.has_remover(touch.op))
                    && !(survey.is_cut(touch.op) && survey.is_cut(last))
                    && is_open(touch.place.start, last)
            })
    }

    /// The letters with edits that were concurrent with the removal.
    pub fn unseen_edits(&self, survey: &Survey<'_>) -> Vec<Range<u32>> {
        let is_unseen = |touch: &Touch| {
            let last = touch.last_op();
            !self.is_known_as_gone(survey, last)
                && !self.removals.iter().all(|&removal| survey.journal.saw(removal, last))
        };
        survey
            .touches
            .within(self.place.clone())
            .filter(is_unseen)
            .map(|touch| touch.place)
            .collect()
    }

    /// The deletions of the letter at `at` by writers who meant it to go, and not to move.
    pub fn deletions(&self, survey: &Survey<'_>, all: &[&Vacated], at: u32) -> Vec<ElementId> {
        let counts =
            |touch: &Touch| touch.effect == Effect::Delete && !is_undone(&survey.layout, touch.op);
        let deletions: Vec<_> = survey.touches.within(at..at + 1).filter(counts).collect();
        if !self.is_dropped && !deletions.iter().any(|touch| self.is_by_remover(at, touch.op)) {
            return Vec::new();
        }
        // The blanks at the ends of a cut are no part of its passage.
        let is_blank = survey.layout.letter(at).is_some_and(char::is_whitespace);
        let moves_it =
            |each: &Vacated, op| each.is_by_remover(at, op) || (is_blank && each.has_remover(op));
        let is_meant = |touch: &&Touch| {
            let is_moved = (self.is_dropped && survey.is_cut(touch.op))
                || all.iter().any(|each| moves_it(each, touch.op));
            !is_moved && !matches!(touch.maker, Maker::Repair | Maker::Choice(ConflictKind::Moves))
        };
        deletions.iter().filter(is_meant).map(|touch| touch.op).collect()
    }

    /// Those of `all` that share letters with this one, itself included.
    pub fn overlapping<'a>(&self, all: &'a [Vacated]) -> Vec<&'a Vacated> {
        all.iter().filter(|each| overlap(&each.place, &self.place)).collect()
    }

    /// Whether the letter at `at` is in a new line above or below the passage. Such a line lies inside the place if the
    /// mover had typed at that end of the passage, or its writer had deleted that end.
    pub fn is_beside(&self, survey: &Survey<'_>, at: u32) -> bool {
        let (layout, id) = (&survey.layout, survey.typed_id(at));
        let is_known =
            |&at: &u32| layout.id(at).replica == id.replica || is_known_to(survey, id, at);
        let is_outside = |forward: bool| {
            let passed = self.letters.iter().filter(|each| (each.start > at) == forward);
            let mut passed = passed.flat_map(|each| [each.start, each.end - 1]).filter(is_known);
            let is_passage = |at: &u32| contains(&self.letters, *at) && is_known(at);
            let inwards = std::iter::once(at).chain(layout.beyond(at, !forward));
            let mut inwards = inwards.take_while(|at| self.place.contains(at));
            passed.all(|at| forward && survey.was_deleted(layout.id(at), id))
                && (inwards.find(|at| is_passage(at) || self.parts(survey, id, *at)))
                    .is_some_and(|at| !is_passage(&at))
        };
        is_outside(false) || is_outside(true)
    }

    /// Whether the letter at `at` is a line break between the letter `id` and the passage. One that the same writer has
    /// typed counts even if it is deleted, unless that writer has joined the two.
    fn parts(&self, survey: &Survey<'_>, id: ElementId, at: u32) -> bool {
        let layout = &survey.layout;
        let is_slip = |view: View<'_>| {
            let view = self.removals.iter().fold(view, |view, &op| survey.journal.until(view, op));
            let shows = |at: u32| survey.shows(&view, at);
            (view.has(layout.id(at)) && !shows(at))
                && (layout.position(id).is_some_and(shows)
                    && self.letters.iter().cloned().flatten().any(shows))
        };
        let view = || survey.journal.view_at(id).filter(|_| layout.id(at).replica == id.replica);
        layout.letter(at) == Some('\n')
            && (layout.is_visible(at) || view().is_some_and(|view| !is_slip(view)))
    }

    /// Whether the writer of `op` had taken the passage away, or had seen that. After a reload, even the mover is another writer.
    pub fn is_known_as_gone(&self, survey: &Survey<'_>, op: ElementId) -> bool {
        let saw = |&removal: &ElementId| survey.journal.saw(op, removal);
        self.has_remover(op) || (!self.is_dropped && self.removals.iter().all(saw))
    }

    fn has_remover(&self, op: ElementId) -> bool {
        !self.is_dropped && self.removals.iter().any(|removal| removal.replica == op.replica)
    }

    fn is_by_remover(&self, at: u32, op: ElementId) -> bool {
        self.has_remover(op) && contains(&self.letters, at)
    }

    /// The start of what others have typed directly before the passage, in its line.
    fn start(&self, survey: &Survey<'_>) -> u32 {
        let Survey { layout, journal, touches, .. } = survey;
        let first = self.place.start;
        let mut start = first;
        for index in (0..layout.index(first)).rev() {
            let at = layout.position_at(index);
            let id = survey.typed_id(at);
            let is_unaware = self.removals.iter().all(|&removal| journal.missed(id, removal));
            let is_new =
                is_unaware && self.was_missed(survey, id) && is_known_to(survey, id, first);
            let belongs = is_new || self.replaces(survey, id, first);
            // A letter that the writer saw in between, such as a line break that was cut too, separates the two.
            let was_between = |touch: Touch| {
                touch.effect == Effect::Delete
                    && journal.saw(id, layout.id(touch.place.start))
                    && journal.missed(id, touch.op)
            };
            if !belongs
                || (at..start).any(|at| self.parts(survey, id, at))
                || touches.within(at + 1..start).any(was_between)
            {
                break;
            }
            start = at;
        }
        // What continues the line above stays in that line.
        let previous = layout.index(start).checked_sub(1).and_then(|index| layout.letter_at(index));
        let is_in_line = previous.is_some_and(|letter| letter != '\n');
        let passed = layout.letters(start..first).filter(|it| is_in_line && it.1 == '\n').last();
        passed.map_or(start, |it| it.0 + 1)
    }

    /// The end of what others have typed directly after the passage, in its line.
    fn end(&self, survey: &Survey<'_>) -> u32 {
        let layout = &survey.layout;
        let last = self.place.end - 1;
        let belongs = |&(at, letter, is_visible): &(u32, char, bool)| {
            let id = survey.typed_id(at);
            let follows = layout.origins(id)[0].is_some_and(|left| left >= self.place.start);
            (follows && is_known_to(survey, id, last))
                && (letter != '\n' || !is_visible)
                && (self.was_missed(survey, id) || self.replaces(survey, id, last))
        };
        layout.letters(last + 1..layout.len).take_while(belongs).last().map_or(last, |each| each.0)
            + 1
    }

    fn was_missed(&self, survey: &Survey<'_>, op: ElementId) -> bool {
        self.removals.iter().all(|&removal| survey.journal.missed(removal, op))
    }

    /// Whether another writer inserted `id` after deleting the letter at `at`.
    fn replaces(&self, survey: &Survey<'_>, id: ElementId, at: u32) -> bool {
        let is_earlier = |op: ElementId| op.replica == id.replica && op.seq < id.seq;
        !self.is_by_remover(at, id)
            && !self.removals.iter().any(|&removal| survey.journal.saw(id, removal))
            && survey.touches.within(at..at + 1).any(|touch| {
                touch.effect == Effect::Delete && is_earlier(touch.op) && !survey.is_cut(touch.op)
            })
    }
}

/// Whether the writer of `op` may have had the letter at `at`. What it typed beside a letter that it lacked is no edit of that one.
fn is_known_to(survey: &Survey<'_>, op: ElementId, at: u32) -> bool {
    !survey.journal.missed(op, survey.layout.id(at))
}
