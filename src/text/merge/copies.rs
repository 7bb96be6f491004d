//! Conflicts between moves of one passage. Each move has made a copy, and a choice keeps one of them.
//!
//! If the passages only overlap, the conflict is about the part that they share. The rest of each stays where it was
//! moved. A choice does not delete what was typed into the other copies: those are edits at a vacated place then.

use super::blanks::with_blanks;
use super::conflict::{Conflict, ConflictKind, Plan, Wording};
use super::moves::{Instance, Passage};
use super::ranges::{common, hull, join, outside, overlapping, runs};
use super::sorting::sort_by;
use super::survey::Survey;
use super::touches::plus;
use crate::text::ElementId;
use std::collections::BTreeMap;
use std::ops::Range;

/// One of the places where a passage stands.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Holder {
    /// The copy that the move with this index made.
    Copy(usize),
    /// The originals of that copy, which an undo or a restore has brought back.
    Original(usize),
}

/// For each holder and each other one, the places of the first that the second repeats.
type Repeats = BTreeMap<Holder, BTreeMap<Holder, Vec<Range<u32>>>>;

pub fn copy_conflicts(survey: &Survey<'_>) -> Vec<Conflict> {
    let mut repeats = repeats(survey);
    let mut conflicts = Vec::new();
    while let Some(first) = repeats.pop_first() {
        let mut group = Repeats::new();
        let mut pending = vec![first];
        while let Some((holder, others)) = pending.pop() {
            pending.extend(others.keys().filter_map(|other| repeats.remove_entry(other)));
            group.insert(holder, others);
        }
        conflicts.extend(conflict(survey, &group));
    }
    conflicts
}

fn repeats(survey: &Survey<'_>) -> Repeats {
    let is_by_writer = |k: usize| survey.is_by_writer(k);
    let instances = survey.homes.instances.iter().filter(|it| it.passage.is_none_or(is_by_writer));
    let instances: Vec<&Instance> = instances.collect();
    let mut repeats = Repeats::new();
    for (k, &a) in instances.iter().enumerate() {
        for &b in instances[k + 1..].iter().take_while(|b| b.originals.start < a.originals.end) {
            let shared = common(&a.originals, &b.originals);
            let holder = |a: &Instance, b: &Instance| {
                a.passage.map(Holder::Copy).or(b.passage.map(Holder::Original))
            };
            for (own, other) in [(a, b), (b, a)].into_iter().filter(|_| a.passage != b.passage) {
                let start = own.start + (shared.start.seq - own.originals.start.seq);
                if let Some((own, other)) = holder(own, other).zip(holder(other, own)) {
                    let places = repeats.entry(own).or_default().entry(other).or_default();
                    places.push(start..start + (shared.end.seq - shared.start.seq));
                }
            }
        }
    }
    for (&holder, others) in &mut repeats {
        for (&other, places) in others {
            let shared = match (holder, other) {
                (Holder::Copy(own), Holder::Copy(other)) => shared_places(survey, own, other),
                _ => places.drain(..).reduce(hull).into_iter().collect(),
            };
            *places = join(shared.into_iter().map(|it| with_additions(survey, holder, other, it)));
        }
    }
    repeats
}

/// The places of one copy whose letters another copy has too, with all that was written into them.
fn shared_places(survey: &Survey<'_>, own: usize, other: usize) -> Vec<Range<u32>> {
    let Survey { moves, layout, journal, .. } = survey;
    let (&Passage { copy, len, .. }, other) = (&moves.passages[own], &moves.passages[other]);
    let theirs = moves.original_set([(other.copy, other.len)].into_iter());
    let (mut places, mut continues, mut next) = (Vec::<Range<u32>>::new(), false, copy);
    for (first, count) in moves.originals(copy, len) {
        for original in (0..count).map(|n| plus(first, n)) {
            let is_shared = !overlapping(&theirs, &(original..plus(original, 1))).is_empty();
            match (layout.position(next).filter(|_| is_shared), places.last_mut()) {
                (Some(at), Some(last)) if continues => last.end = last.end.max(at + 1),
                (Some(at), _) => places.push(at..at + 1),
                (None, _) => {}
            }
            let is_edit =
                || journal.missed(other.copy, original) || survey.was_deleted(original, other.copy);
            continues = is_shared || (continues && is_edit());
            next = plus(next, 1);
        }
    }
    places
}

/// Whether the letter at `at`, in one holder, is too new to be in the other.
fn is_new(survey: &Survey<'_>, other: Holder, at: u32) -> bool {
    let (Holder::Copy(k) | Holder::Original(k)) = other;
    let original = survey.moves.original(survey.layout.id(at));
    survey.journal.missed(survey.moves.passages[k].copy, original)
}

/// Extends a place of a copy by the words at its ends, in their lines, that are new or that the other mover had deleted.
fn with_additions(
    survey: &Survey<'_>,
    own: Holder,
    other: Holder,
    place: Range<u32>,
) -> Range<u32> {
    let (Holder::Copy(k), layout) = (own, &survey.layout) else {
        return place;
    };
    let copy = survey.moves.passages[k].copy;
    let is_outdated = |at: u32| {
        let Holder::Copy(other) = other else { return false };
        survey.was_deleted(survey.moves.original(layout.id(at)), survey.moves.passages[other].copy)
    };
    let belongs = |&at: &u32| {
        layout.letter(at).is_some_and(|letter| letter != '\n')
            && (is_new(survey, other, at) || is_outdated(at))
            && (layout.id(at) == copy || survey.journal.saw(layout.id(at), copy))
    };
    let left = (0..layout.index(place.start)).rev().map(|index| layout.position_at(index));
    let right = (layout.index(place.end)..).map(|index| layout.position_at(index));
    let added = left.take_while(belongs).chain(right.take_while(belongs));
    let added = added.filter(|&at| !layout.letter(at).is_some_and(char::is_whitespace));
    added.map(|at| at..at + 1).fold(place, hull)
}

fn conflict(survey: &Survey<'_>, group: &Repeats) -> Option<Conflict> {
    let Survey { layout, moves, .. } = survey;
    let mut holders = Vec::new();
    for (&holder, others) in group {
        let place =
            others.values().flatten().map(|it| with_blanks(layout, it.clone())).reduce(hull)?;
        let id = match holder {
            Holder::Copy(k) => moves.passages[k].copy,
            Holder::Original(_) => {
                layout.id(layout.position_at(layout.index(place.start)).min(layout.len - 1))
            }
        };
        holders.push((place, holder, id));
    }
    sort_by(&mut holders, |each| each.0.start);
    let ids: Vec<_> = holders.iter().map(|each| each.2).collect();
    if survey.is_chosen(ConflictKind::Moves, &holders[0].0, &ids) {
        return None;
    }
    let wording = |(index, (place, holder, id)): (usize, &(Range<u32>, Holder, ElementId))| {
        let repeats = group.values().filter_map(|others| others.get(holder)).flatten();
        let edits =
            runs(repeats.clone().cloned().flatten().filter(|&at| is_new(survey, *holder, at)));
        let dropped = |place: &Range<u32>| {
            let all = with_blanks(layout, place.clone());
            // Edits that are left keep their line, until a choice carries or drops them.
            let has_edits = overlapping(&edits, place).iter().any(|it| !layout.is_hidden(it));
            let is_line = layout.text(all.clone()).contains('\n');
            outside(&edits, if has_edits && is_line { place.clone() } else { all })
        };
        let hide = join(repeats.flat_map(dropped));
        Wording {
            writers: vec![id.replica],
            text: layout.text(place.clone()).trim().to_owned(),
            place: index,
            keeps_all: false,
            plan: Plan { hide, ..Plan::default() },
        }
    };
    Some(Conflict {
        id: ids[0],
        kind: ConflictKind::Moves,
        places: holders.iter().map(|each| layout.extents(&each.0)).collect(),
        before: String::new(),
        wordings: holders.iter().enumerate().map(wording).collect(),
        origin: None,
    })
}
