//! Finds the pairs of strokes that touch the same word, and whose writers had not seen each other's operations there.
//!
//! The journals tell this for writers who keep one. For the others, only what the operations prove counts.

use super::conflict::ConflictKind;
use super::journal::Journal;
use super::layout::Layout;
use super::ranges::{contains, outside, overlapping};
use super::sorting::{Key, sort_by};
use super::strokes::Strokes;
use super::survey::Survey;
use super::touches::{Effect, Maker, Touch, is_undone, plus};
use super::words::separates;
use crate::text::{ElementId, Replica, ReplicaId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Up to this many deleted letters inside a visible word do not divide it.
const HIDDEN_IN_WORD_MAX: u32 = 200;

/// For two strokes, the first operation of each that the other's writer had not seen.
pub type Contacts = BTreeMap<[usize; 2], [u32; 2]>;

/// The positions of the letters that separate words, deleted ones included. Cell `n` reaches from separator `n - 1` to
/// separator `n`, so a separator is in two cells.
pub struct Separators(pub Vec<u32>);

impl Separators {
    pub fn new(layout: &Layout<'_>) -> Separators {
        let mut found = Vec::new();
        // The end of the last visible letter if it is in a word, and the number of separators up to there.
        let mut word: Option<(u32, usize)> = None;
        for stretch in layout.stretches(0..layout.len) {
            let is_visible = stretch.deletions == 0;
            if let Some((end, count)) = word
                && is_visible
                && !stretch.text.starts_with(separates)
                && stretch.place.start - end <= HIDDEN_IN_WORD_MAX
            {
                found.truncate(count);
            }
            let letters = stretch.place.clone().zip(stretch.text.chars());
            found.extend(letters.filter(|&(_, letter)| separates(letter)).map(|(at, _)| at));
            if is_visible {
                word = (!stretch.text.ends_with(separates))
                    .then_some((stretch.place.end, found.len()));
            }
        }
        Separators(found)
    }

    /// The number of separators before a position: the cell of the gap before it.
    pub fn before(&self, at: u32) -> usize {
        self.0.partition_point(|&each| each < at)
    }

    fn cell(&self, number: usize) -> Range<u32> {
        let start = number.checked_sub(1).map_or(0, |left| self.0[left]);
        start..self.0.get(number).map_or(u32::MAX, |right| right + 1)
    }
}

/// The writers who may have written at the same time as another.
pub struct Rivals {
    /// Those with a journal, who worked beside another one with a journal.
    recorded: BTreeSet<ReplicaId>,
    /// Whether one of several writers has no journal.
    has_unrecorded: bool,
}

impl Rivals {
    pub fn new(journal: &Journal, replica: &Replica) -> Rivals {
        let writers: Vec<_> = replica.version().iter().collect();
        let first_view = |&(replica, count): &(ReplicaId, u32)| {
            let last = ElementId { replica, seq: count - 1 };
            Some((journal.view_at(ElementId { replica, seq: 0 })?, last))
        };
        let views: Vec<_> = writers.iter().filter_map(first_view).collect();
        let mut recorded = BTreeSet::new();
        for (k, (view, last)) in views.iter().enumerate() {
            for (other, other_last) in &views[..k] {
                if !view.has(*other_last) && !other.has(*last) {
                    recorded.extend([view.writer, other.writer]);
                }
            }
        }
        Rivals { recorded, has_unrecorded: writers.len() > 1 && views.len() < writers.len() }
    }

    pub fn is_empty(&self) -> bool {
        self.recorded.is_empty() && !self.has_unrecorded
    }
}

/// Operations of one stroke in one cell.
struct Site {
    cell: usize,
    first: ElementId,
    end: u32,
    stroke: usize,
}

pub struct Search<'a> {
    pub survey: &'a Survey<'a>,
    pub strokes: &'a Strokes,
    pub separators: &'a Separators,
    /// The old places of moved passages.
    pub vacated: &'a [Range<u32>],
    /// The letters there with edits that the mover had not seen. Those are conflicts of another kind.
    pub stranded: &'a [Range<u32>],
}

impl Search<'_> {
    /// The contacts that the journals show.
    pub fn recorded(&self, rivals: &Rivals) -> Contacts {
        let mut sites = Vec::new();
        for (touch, &stroke) in self.survey.touches.all.iter().zip(&self.strokes.of_touch) {
            if touch.maker == Maker::Writer
                && rivals.recorded.contains(&touch.op.replica)
                && !self.undoes_choice(touch)
            {
                let parts = outside(self.stranded, touch.place.clone());
                for part in parts.filter_map(|place| touch.within(&place)) {
                    self.add_sites(&part, stroke, &mut sites);
                }
            }
        }
        sort_by(&mut sites, |site| site.end);
        sort_by(&mut sites, |site| site.cell.number() << 96 | site.first.number());
        let mut contacts = Contacts::new();
        for cell in sites.chunk_by(|a, b| a.cell == b.cell) {
            let writers = cell.chunk_by(|a, b| a.first.replica == b.first.replica);
            for (site, others) in writers.flat_map(|others| cell.iter().map(move |it| (it, others)))
            {
                if site.first.replica != others[0].first.replica
                    && let Some(pair) = self.meet(site, others)
                {
                    add(&mut contacts, pair);
                }
            }
        }
        contacts
    }

    /// Whether a writer deletes only what its own choice has typed.
    fn undoes_choice(&self, touch: &Touch) -> bool {
        let Survey { touches, decisions, .. } = self.survey;
        let is_own = |it: Touch| it.maker != Maker::Writer && it.op.replica == touch.op.replica;
        (touch.effect == Effect::Delete && !decisions.is_empty())
            && touches
                .within(touch.place.clone())
                .filter(|it| it.effect == Effect::Insert)
                .all(is_own)
    }

    fn add_sites(&self, touch: &Touch, stroke: usize, sites: &mut Vec<Site>) {
        let (layout, separators) = (&self.survey.layout, self.separators);
        let mut add = |cell, first: ElementId, len| {
            sites.push(Site { cell, first, end: first.seq + len, stroke });
        };
        for cell in separators.before(touch.place.start)..=separators.before(touch.place.end) {
            if let Some(part) = touch.within(&separators.cell(cell)) {
                add(cell, part.op, part.len());
            }
        }
        if touch.effect != Effect::Insert {
            return;
        }
        // Another insertion may have pushed this one away from where it was typed.
        let typed_at = layout.origins(touch.op)[0].map_or(0, |left| left + 1);
        if typed_at != touch.place.start {
            add(separators.before(typed_at), touch.op, 1);
        }
        // " red" after a word and "red " before the next word fill the same gap.
        let is_blank = |at| layout.letter(at).is_some_and(char::is_whitespace);
        let next = match touch.place.start {
            start if !is_blank(start) => None,
            start if layout.is_visible(start) => {
                Some(layout.position_at(layout.index(touch.place.end)))
            }
            start => self.moved_to(start).and_then(|_| {
                (touch.place.end..)
                    .take_while(|&at| contains(self.vacated, at))
                    .find(|&at| self.moved_to(at).is_some())
            }),
        };
        if let Some(next) = next.filter(|&next| is_blank(next)) {
            add(separators.before(next + 1), touch.last_op(), 1);
        }
    }

    /// Where the letter at a vacated place is visible now.
    pub fn moved_to(&self, at: u32) -> Option<u32> {
        let Survey { layout, moves, homes, .. } = self.survey;
        let original = contains(self.vacated, at).then(|| moves.original(layout.id(at)))?;
        homes.find((original, 1)).map(|(home, _)| home)
    }

    /// The first concurrent operations of `site` and of another writer's sites. What a writer has seen only grows, so
    /// each side can skip what the other had seen, until neither has to.
    fn meet(&self, site: &Site, others: &[Site]) -> Option<[(usize, u32); 2]> {
        let journal = self.survey.journal;
        let (writer, rival) = (site.first.replica, others[0].first.replica);
        let mut op = site.first;
        while op.seq < site.end {
            let seen = journal.view_at(op)?.count(rival);
            let other = others.get(others.partition_point(|each| each.end <= seen))?;
            let answer = ElementId { replica: rival, seq: other.first.seq.max(seen) };
            let known = journal.view_at(answer)?.count(writer);
            if known <= op.seq {
                let from =
                    |stroke: usize, n: u32| (stroke, self.strokes.all[stroke].seqs.start.max(n));
                return Some([from(site.stroke, known), from(other.stroke, seen)]);
            }
            op.seq = known;
        }
        None
    }

    /// The contacts that the operations prove, where a journal is missing. Also typing into a wording that a
    /// concurrent choice has removed.
    pub fn proven(&self, rivals: &Rivals) -> Contacts {
        let Survey { touches, layout, decisions, .. } = self.survey;
        let mut pairs = Vec::new();
        if rivals.has_unrecorded || !decisions.is_empty() {
            let mut insertions = Vec::new();
            for (k, touch) in touches.all.iter().enumerate() {
                if touch.maker != Maker::Writer || self.is_stranded(touch) {
                    continue;
                }
                match touch.effect {
                    Effect::Insert => {
                        insertions.push((layout.origins(touch.op)[0], touch.place.start, k))
                    }
                    Effect::Delete if rivals.has_unrecorded => self.double_deletions(k, &mut pairs),
                    _ => {}
                }
            }
            for &(left, _, k) in &insertions {
                left.into_iter().for_each(|left| self.deletions_of_origin(k, left, &mut pairs));
            }
            sort_by(&mut insertions, |each| each.1);
            sort_by(&mut insertions, |each| each.0.map_or(0, |left| left + 1));
            for same in insertions.chunk_by(|a, b| a.0 == b.0).filter(|_| rivals.has_unrecorded) {
                self.siblings(same[0].0, same.iter().map(|each| each.2), &mut pairs);
            }
        }
        let mut contacts = Contacts::new();
        for pair in pairs {
            add(&mut contacts, pair.map(|(touch, seq)| self.whole_edit(touch, seq)));
        }
        contacts
    }

    /// A writer deletes only visible letters. So two deletions of a letter that both still count were concurrent.
    fn double_deletions(&self, k: usize, pairs: &mut Vec<[(usize, u32); 2]>) {
        let Survey { touches, layout, .. } = self.survey;
        // Undo deletes one's own letters also if they are hidden. But it inserts nothing afterwards.
        let is_typed = |k: usize, part: &Touch| {
            let stroke = &self.strokes.all[self.strokes.of_touch[k]];
            let replaces = stroke.first_letter.is_some()
                || touches.all.get(k + 1).is_some_and(|next| {
                    next.effect == Effect::Insert
                        && next.op == plus(touches.all[k].op, touches.all[k].len())
                });
            (part.effect, part.maker) == (Effect::Delete, Maker::Writer)
                && !is_undone(layout, part.op)
                && (replaces || layout.id(part.place.start).replica != part.op.replica)
        };
        let touch = &touches.all[k];
        for j in touches.near(touch.place.clone()).filter(|&j| j > k) {
            let other = &touches.all[j];
            if let Some((a, b)) = touch.within(&other.place).zip(other.within(&touch.place))
                && is_typed(k, &a)
                && is_typed(j, &b)
                && !self.is_stranded(&a)
                && self.is_unrecorded(a.op, b.op)
            {
                pairs.push([(k, touch.op.seq), (j, other.op.seq)]);
            }
        }
    }

    /// A writer types after a visible letter, and so has not seen a deletion of it that still counts.
    fn deletions_of_origin(&self, k: usize, left: u32, pairs: &mut Vec<[(usize, u32); 2]>) {
        let Survey { touches, layout, journal, .. } = self.survey;
        let op = touches.all[k].op;
        // Typing at the start of a line goes behind the deleted lines above it. Enter at the end of the text goes
        // behind the deleted words there.
        if (layout.is_visible(left) || layout.letter(left) == Some('\n'))
            || self.survey.was_deleted(layout.id(left), op)
        {
            return;
        }
        for j in touches.near(left..left + 1) {
            let deletion = touches.all[j].within(&(left..left + 1));
            let counts = |deletion: Touch| {
                let is_wanted = match deletion.maker {
                    Maker::Writer => journal.view_at(op).is_none() && !self.is_stranded(&deletion),
                    Maker::Choice(kind) => kind == ConflictKind::Edits,
                    Maker::Repair => false,
                };
                (is_wanted && deletion.effect == Effect::Delete)
                    && (deletion.op.replica != op.replica && !is_undone(layout, deletion.op))
                    && journal.missed(deletion.op, op)
            };
            if deletion.is_some_and(counts) {
                pairs.push([(k, op.seq), (j, touches.all[j].op.seq)]);
            }
        }
    }

    /// A letter's origins were neighbours when it was typed. So its writer had seen nothing that lies between them.
    fn siblings(
        &self,
        left: Option<u32>,
        inserted: impl Iterator<Item = usize>,
        pairs: &mut Vec<[(usize, u32); 2]>,
    ) {
        let Survey { touches, layout, .. } = self.survey;
        // The letter directly after the origin may be in the middle of a touch.
        let mut earlier = left.and_then(|left| {
            let is_whole =
                |touch: &Touch| touch.effect == Effect::Insert && touch.place.end > left + 1;
            let k = touches.near(left..left + 1).find(|&k| is_whole(&touches.all[k]))?;
            Some((k, layout.id(left + 1)))
        });
        for k in inserted {
            let touch = &touches.all[k];
            if let Some((j, other)) = earlier.replace((k, touch.op))
                && layout.origins(other)[1].is_none_or(|right| touch.place.start < right)
                && self.is_unrecorded(other, touch.op)
            {
                pairs.push([(j, other.seq), (k, touch.op.seq)]);
            }
        }
    }

    /// Whether these operations have two writers, of whom one has no journal and none records the other operation.
    fn is_unrecorded(&self, a: ElementId, b: ElementId) -> bool {
        let journal = self.survey.journal;
        a.replica != b.replica
            && (journal.view_at(a).is_none() || journal.view_at(b).is_none())
            && !(journal.saw(a, b) || journal.saw(b, a))
    }

    fn is_stranded(&self, touch: &Touch) -> bool {
        let covers =
            |each: &Range<u32>| each.start <= touch.place.start && touch.place.end <= each.end;
        overlapping(self.stranded, &touch.place).iter().any(covers)
    }

    /// The stroke of a touch, from `seq` on. A replacement counts as a whole.
    fn whole_edit(&self, touch: usize, seq: u32) -> (usize, u32) {
        let index = self.strokes.of_touch[touch];
        let stroke = &self.strokes.all[index];
        let is_start = stroke.first_letter.is_none_or(|first| seq <= first);
        (index, if is_start { stroke.seqs.start } else { seq })
    }
}

fn add(contacts: &mut Contacts, mut pair: [(usize, u32); 2]) {
    if pair[0] > pair[1] {
        pair.reverse();
    }
    let firsts = contacts.entry(pair.map(|each| each.0)).or_insert([u32::MAX; 2]);
    *firsts = [firsts[0].min(pair[0].1), firsts[1].min(pair[1].1)];
}
