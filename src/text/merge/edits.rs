//! Conflicts between edits of one place.

use super::clashes::clashes;
use super::conflict::{Conflict, ConflictKind};
use super::contacts::{Rivals, Search, Separators};
use super::ranges::{join, overlap};
use super::spot::Spot;
use super::strokes::Strokes;
use super::survey::Survey;
use super::table::{Shown, Side, Table};
use super::touches::{Effect, Maker, Touch};
use super::vacated::Vacated;
use super::words::separates;
use std::ops::Range;

/// The open conflicts, except those with a move. They may overlap.
pub fn edit_conflicts(survey: &Survey<'_>, rivals: &Rivals, vacated: &[Vacated]) -> Vec<Conflict> {
    let stranded = &join(vacated.iter().flat_map(|each| each.unseen_edits(survey)));
    let vacated = &join(vacated.iter().map(|each| each.place.clone()));
    let strokes = &Strokes::new(survey);
    let separators = &Separators::new(&survey.layout);
    let search = Search { survey, strokes, separators, vacated, stranded };
    let mut conflicts = Vec::new();
    for group in search.groups(&search.recorded(rivals), &search.proven(rivals)) {
        let table = Table::new(&search, &group);
        conflicts.extend(
            clashes(&table).into_iter().filter_map(|range| conflict(survey, &table, range)),
        );
    }
    conflicts
}

/// The conflict of a clash, unless it is settled.
fn conflict(survey: &Survey<'_>, table: &Table, range: Range<usize>) -> Option<Conflict> {
    let place = table.place(&range);
    let here = table.touches.iter().filter(|touch| overlap(&touch.place, &place));
    let ops: Vec<_> = here.map(|touch| touch.op).collect();
    let now = table.text(&table.now, range.clone());
    let differs = |a: &Shown, b: &Shown| a[range.clone()] != b[range.clone()];
    let sides = table.sides.iter().filter(|side| differs(&side.shown, &table.before));
    let mut sides: Vec<_> =
        sides.map(|side| (side, with_later_edits(table, side, &range))).collect();

    // An edit or a choice that leaves one of the wordings settles the conflict. Undoing it opens the conflict again.
    let is_left = |(side, wording): &(&Side, Shown)| {
        table.text(&side.shown, range.clone()) == now || text(table, wording, range.start) == now
    };
    let is_new_blank = |k: usize| {
        table.letters[k].1.is_whitespace()
            && table.sides.iter().all(|side| !side.shown[k])
            && !table.before[k]
    };
    let is_settled =
        match range.clone().any(|k| table.now[k] != table.merged[k] && !is_new_blank(k)) {
            true => sides.iter().any(is_left),
            false => sides.iter().all(is_left),
        };
    sides.retain(|(side, _)| !is_withdrawn(table, side, &range));
    if is_settled || sides.len() < 2 || is_repaired(survey, table, &place) {
        return None;
    }

    let is_disputed =
        |&k: &usize| sides.iter().any(|(_, wording)| wording[k - range.start] != table.now[k]);
    let ends_word = |&k: &usize| table.now[k] && separates(table.letters[k].1);
    let (first, last) = (range.clone().find(is_disputed)?, range.clone().rfind(is_disputed)?);
    let start = (range.start..first).rfind(ends_word).map_or(range.start, |k| k + 1);
    let end = match table.letters[last].1 {
        '\n' => last + 1,
        _ => (last + 1..range.end).find(ends_word).unwrap_or(range.end),
    };
    let origin = table.place(&(start..end));
    if survey.is_chosen(ConflictKind::Edits, &origin, &ops) {
        return None;
    }
    let spot = Spot::new(&survey.layout, table, start..end)?;
    let wordings = sides.iter().map(|(side, shown)| spot.wording(side, |k| shown[k - range.start]));
    let of_all = spot.wording_of_all(&Vec::from_iter(sides.iter().map(|each| each.0)));
    Some(Conflict {
        id: survey.layout.id(table.letters[first].0),
        kind: ConflictKind::Edits,
        places: vec![survey.layout.extents(&spot.place)],
        before: table.text(&table.before, range.clone()),
        wordings: wordings.chain(of_all).collect(),
        origin: spot.has_moved.then_some(origin),
    })
}

/// The letters of `range` that a side's wording shows, with all changes since the merge. What was typed into another
/// side's words goes with those.
fn with_later_edits(table: &Table, side: &Side, range: &Range<usize>) -> Shown {
    let Table { now, merged, .. } = table;
    let is_later = |k: usize| now[k] != merged[k];
    let mut shown: Shown =
        range.clone().map(|k| if is_later(k) { now[k] } else { side.shown[k] }).collect();
    let kept: Vec<_> = range.clone().filter(|&k| merged[k]).collect();
    for pair in kept.windows(2) {
        let is_of = |other: &Side| other.shown[pair[0]] && other.shown[pair[1]];
        if !side.shown[pair[0]] && !side.shown[pair[1]] && table.sides.iter().any(is_of) {
            let typed = (pair[0] + 1..pair[1])
                .filter(|&k| is_later(k) && !table.before[k] && !side.shown[k]);
            typed.for_each(|k| shown[k - range.start] = false);
        }
    }
    shown
}

/// Whether the edits are choices by hand, and a repair has already decided between them.
fn is_repaired(survey: &Survey<'_>, table: &Table, place: &Range<u32>) -> bool {
    let overrules = |repair: Touch| match (repair.maker, repair.effect) {
        (Maker::Repair, Effect::Restore(deletion)) => {
            table.touches.iter().any(|it| (it.op..=it.last_op()).contains(&deletion))
        }
        _ => false,
    };
    table.touches.iter().all(|touch| touch.effect == Effect::Delete)
        && survey.touches.within(place.clone()).any(overrules)
}

/// Whether a side inserted letters here, and all of them have been deleted since.
fn is_withdrawn(table: &Table, side: &Side, range: &Range<usize>) -> bool {
    let mut inserted = range.clone().filter(|&k| side.shown[k] && !table.before[k]).peekable();
    inserted.peek().is_some() && inserted.all(|k| !table.now[k])
}

/// The text of flags for the letters from `start` on.
fn text(table: &Table, shown: &[bool], start: usize) -> String {
    let letters = table.letters[start..].iter().zip(shown);
    letters.filter(|(_, shown)| **shown).map(|(letter, _)| letter.1).collect()
}
