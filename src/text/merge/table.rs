//! The letters at a group's place, and which of them each version of the text shows.

use super::contacts::Search;
use super::group::Group;
use super::ranges::{contains, join, outside};
use super::touches::{Effect, Maker, Touch};
use crate::text::{ElementId, ReplicaId};
use std::collections::BTreeMap;
use std::ops::Range;

/// For each letter of a table, whether a version shows it.
pub type Shown = Vec<bool>;

pub struct Table {
    /// Each letter that some version shows, with its position. Also each line break that a side has typed and deleted:
    /// it may have gone with the next line, and still ends a new one.
    pub letters: Vec<(u32, char)>,
    /// The text that all sides started from.
    pub before: Shown,
    /// The text with the edits of all sides and its mended line breaks, and nothing later.
    pub merged: Shown,
    /// The current text. It counts letters that have moved elsewhere since the merge.
    pub now: Shown,
    /// The position of each letter, or of its copy if it has moved.
    pub homes: Vec<u32>,
    /// The letters that a writer has inserted, deleted or restored after the merge.
    pub edited: Shown,
    pub sides: Vec<Side>,
    /// The operations of the group.
    pub touches: Vec<Touch>,
}

/// A writer, with those whose edits it had seen and built on.
pub struct Side {
    pub writers: Vec<ReplicaId>,
    pub shown: Shown,
}

/// The operations on a group's place, by their relation to the group.
#[derive(Default)]
struct Eras {
    earlier: Vec<Touch>,
    group: Vec<Touch>,
    later: Vec<Touch>,
}

impl Table {
    pub fn new(search: &Search<'_>, group: &Group) -> Table {
        let (layout, journal, place) = (&search.survey.layout, search.survey.journal, &group.place);
        let eras = Eras::new(search, group);
        let base = eras.base_counts(search, place);
        // A letter is shown unless its insertion is missing, or it has more deletions than restores.
        let counts = |has: &dyn Fn(ReplicaId) -> u32| {
            let mut counts = base.clone();
            let parts = eras.group.iter().filter_map(|it| it.among(0..has(it.op.replica)));
            parts.for_each(|part| apply(&mut counts, place, &part));
            counts
        };
        let heads = heads(search, group);
        let of_head = |(first, _): &(ElementId, _)| {
            let view = journal.view_at(*first);
            counts(&|writer| match writer == first.replica {
                true => u32::MAX,
                false => view.map_or(0, |view| view.count(writer)),
            })
        };
        let versions: Vec<_> = [base.clone(), counts(&|_| u32::MAX)]
            .into_iter()
            .chain(heads.iter().map(of_head))
            .collect();

        // If one of the edits is a move, the passage has not been deleted: it is elsewhere.
        let cuts = eras.group.iter().filter(|touch| touch.effect == Effect::Delete);
        let has_move =
            cuts.flat_map(|cut| cut.place.clone()).any(|at| search.moved_to(at).is_some());
        let parts = outside(if has_move { search.vacated } else { &[] }, place.clone());
        let typed = eras.typed_offsets(search, place);
        let shows = |counts: &[i32], at: u32| {
            typed[(at - place.start) as usize].is_some_and(|offset| counts[offset] <= 0)
        };
        let insertions = eras.group.iter().filter(|touch| touch.effect == Effect::Insert);
        let added = join(insertions.map(|touch| touch.place.clone()));
        let letters: Vec<_> = (parts.flat_map(|part| layout.letters(part)))
            .filter(|&(at, letter, now)| {
                (now || versions.iter().any(|counts| shows(counts, at)))
                    || (letter == '\n' && contains(&added, at))
            })
            .collect();
        let shown =
            |counts: &Vec<i32>| letters.iter().map(|it| shows(counts, it.0)).collect::<Shown>();

        let sides = heads.into_iter().zip(&versions[2..]);
        let sides: Vec<_> =
            sides.map(|((_, writers), counts)| Side { writers, shown: shown(counts) }).collect();
        let (mut before, mut merged) = (shown(&versions[0]), shown(&versions[1]));
        for (k, &(at, letter, _)) in letters.iter().enumerate() {
            before[k] |= sides.iter().all(|side| side.shown[k]);
            merged[k] |= letter == '\n' && search.survey.is_repaired(at, false);
        }
        let moved =
            letters.iter().map(|&(at, _, now)| (!now).then(|| search.moved_to(at)).flatten());
        let (now, homes): (Shown, _) = letters
            .iter()
            .zip(moved)
            .map(|(it, to)| (it.2 || to.is_some(), to.unwrap_or(it.0)))
            .unzip();
        let edits = eras.later.iter().filter(|touch| touch.maker == Maker::Writer);
        let edits = join(edits.map(|touch| touch.place.clone()));
        let letters: Vec<_> = letters.iter().map(|it| (it.0, it.1)).collect();
        let is_edited =
            |(k, &(at, _)): (usize, &(u32, char))| now[k] != merged[k] && contains(&edits, at);
        let edited = letters.iter().enumerate().map(is_edited).collect();
        Table { letters, before, merged, now, homes, edited, sides, touches: eras.group }
    }

    /// The letters of a version within a range, with their numbers in the table.
    pub fn read<'a>(
        &'a self,
        shown: &'a [bool],
        range: Range<usize>,
    ) -> impl Iterator<Item = (usize, char)> + 'a {
        range.filter(|&k| shown[k]).map(|k| (k, self.letters[k].1))
    }

    pub fn text(&self, shown: &[bool], range: Range<usize>) -> String {
        self.read(shown, range).map(|each| each.1).collect()
    }

    /// The positions from the first letter of a range to its last.
    pub fn place(&self, range: &Range<usize>) -> Range<u32> {
        self.letters[range.start].0..self.letters[range.end - 1].0 + 1
    }
}

impl Eras {
    fn new(search: &Search<'_>, group: &Group) -> Eras {
        let touches = &search.survey.touches;
        let mut eras = Eras::default();
        for k in touches.near(group.place.clone()) {
            let Some(touch) = touches.all[k].within(&group.place) else {
                continue;
            };
            let from = group.edits.get(&search.strokes.of_touch[k]).copied().unwrap_or(u32::MAX);
            let earlier = search.earlier_count(group, touch.op).min(from);
            eras.earlier.extend(touch.among(0..earlier));
            eras.later.extend(touch.among(earlier..from));
            eras.group.extend(touch.among(from..u32::MAX));
        }
        eras
    }

    /// For each position, the offset of the letter that it stands for. Letters that a repair has moved back to their line
    /// count as typed there.
    fn typed_offsets(&self, search: &Search<'_>, place: &Range<u32>) -> Vec<Option<usize>> {
        let Search { survey, .. } = search;
        let mut typed = Vec::from_iter((0..place.len()).map(Some));
        let is_move = |it: &&Touch| it.effect == Effect::Insert || survey.is_cut(it.op);
        for touch in self.later.iter().filter(|it| it.maker == Maker::Repair).filter(is_move) {
            for (offset, at) in offsets(place, touch).zip(touch.place.clone()) {
                let original = survey.layout.position(survey.typed_id(at));
                typed[offset] = original
                    .filter(|original| survey.layout.is_visible(at) && place.contains(original))
                    .map(|original| (original - place.start) as usize);
            }
        }
        typed
    }

    /// For each position, how many reasons hid its letter before the group's edits.
    fn base_counts(&self, search: &Search<'_>, place: &Range<u32>) -> Vec<i32> {
        let mut counts = vec![1; place.len()];
        let (insertions, others): (Vec<_>, Vec<_>) =
            self.earlier.iter().partition(|touch| touch.effect == Effect::Insert);
        // Without journals, later operations can be among the earlier ones. Those on the group's letters are found here.
        let mut is_new = vec![false; place.len()];
        for touch in self.group.iter().filter(|touch| touch.effect == Effect::Insert) {
            is_new[offsets(place, touch)].fill(true);
        }
        for touch in insertions {
            let left = search.survey.layout.origins(search.survey.layout.id(touch.place.start))[0];
            match left
                .filter(|left| place.contains(left))
                .is_some_and(|left| is_new[(left - place.start) as usize])
            {
                true => is_new[offsets(place, touch)].fill(true),
                false => apply(&mut counts, place, touch),
            }
        }
        others.into_iter().for_each(|touch| apply(&mut counts, place, touch));
        let clamped =
            counts.iter().zip(is_new).map(|(&count, is_new)| if is_new { 1 } else { count.max(0) });
        clamped.collect()
    }
}

/// The first operation of each writer whose edits no other writer had seen, with all writers of its side.
fn heads(search: &Search<'_>, group: &Group) -> Vec<(ElementId, Vec<ReplicaId>)> {
    let mut lasts = BTreeMap::new();
    for stroke in group.edits.keys().map(|&index| &search.strokes.all[index]) {
        lasts.insert(stroke.writer, ElementId { replica: stroke.writer, seq: stroke.seqs.end - 1 });
    }
    let builds_on =
        |first: ElementId, writer: ReplicaId| search.survey.journal.saw(first, lasts[&writer]);
    let is_head = |head: &ElementId| !group.first_ops().any(|first| builds_on(first, head.replica));
    let side = |head: ElementId| {
        let writers =
            lasts.keys().filter(|&&writer| writer == head.replica || builds_on(head, writer));
        (head, writers.copied().collect())
    };
    group.first_ops().filter(is_head).map(side).collect()
}

fn apply(counts: &mut [i32], place: &Range<u32>, touch: &Touch) {
    let change = if touch.effect == Effect::Delete { 1 } else { -1 };
    counts[offsets(place, touch)].iter_mut().for_each(|count| *count += change);
}

fn offsets(place: &Range<u32>, touch: &Touch) -> Range<usize> {
    (touch.place.start - place.start) as usize..(touch.place.end - place.start) as usize
}
