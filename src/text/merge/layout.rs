//! All letters of a text in one row, deleted ones included.
//!
//! A letter's *position* is its number in this row. Its *index* is the number of visible letters before it. Replicas
//! with the same operations have the same positions, so results that use only positions and names are equal on all.

use super::ranges::common;
use super::sorting::sort_by;
use crate::text::id::Id;
use crate::text::tree::{Count, Span};
use crate::text::{ElementId, Extent, Replica};
use std::ops::Range;

pub struct Layout<'a> {
    pub replica: &'a Replica,
    spans: Vec<Placed>,
    /// For each replica in the log's table, its spans in the order of their sequence numbers.
    by_seq: Vec<Vec<u32>>,
    pub len: u32,
}

#[derive(Clone, Copy)]
struct Placed {
    span: Span,
    start: u32,
    /// The visible text before it.
    before: Count,
}

/// Adjacent letters with consecutive identities and the same number of deletions.
pub struct Stretch<'a> {
    pub first: ElementId,
    pub place: Range<u32>,
    pub deletions: u32,
    pub text: &'a str,
}

impl<'a> Layout<'a> {
    pub fn new(replica: &'a Replica) -> Layout<'a> {
        let mut by_seq = vec![Vec::new(); replica.log.agents.len()];
        let (mut spans, mut len, mut before) = (Vec::new(), 0, Count::default());
        for &span in replica.tree.spans() {
            by_seq[span.agent as usize].push(spans.len() as u32);
            spans.push(Placed { span, start: len, before });
            len += span.len;
            before += span.shown();
        }
        for own in &mut by_seq {
            sort_by(own, |&k: &u32| spans[k as usize].span.seq);
        }
        Layout { replica, spans, by_seq, len }
    }

    pub fn name(&self, id: Id) -> ElementId {
        ElementId { replica: self.replica.log.name(id.agent), seq: id.seq }
    }

    /// Where the letters among `len` identities from `first` on are. Each part comes with its offset from `first`.
    pub fn locate(&self, first: ElementId, len: u32) -> impl Iterator<Item = (u32, Range<u32>)> {
        let agent = self.replica.log.find(first.replica);
        let own = agent.map_or(&[][..], |agent| &self.by_seq[agent as usize]);
        let placed = |&k: &u32| &self.spans[k as usize];
        let seqs = |each: &Placed| each.span.seq..each.span.seq + each.span.len;
        let wanted = first.seq..first.seq.saturating_add(len);
        let rest = &own[own.partition_point(|k| seqs(placed(k)).end <= wanted.start)..];
        rest.iter().map(placed).map_while(move |each| {
            let part = common(&seqs(each), &wanted);
            let start = each.start + (part.start - each.span.seq);
            (!part.is_empty()).then(|| (part.start - first.seq, start..start + part.len() as u32))
        })
    }

    pub fn position(&self, id: ElementId) -> Option<u32> {
        self.locate(id, 1).next().map(|(_, place)| place.start)
    }

    /// The positions of an inserted letter's left and right origins. `None` is the edge.
    pub fn origins(&self, id: ElementId) -> [Option<u32>; 2] {
        let log = &self.replica.log;
        let origins = log.find(id.replica).and_then(|agent| log.origins(Id { agent, seq: id.seq }));
        let (left, right) = origins.unwrap_or((Id::EDGE, Id::EDGE));
        [left, right].map(|id| if id.is_edge() { None } else { self.position(self.name(id)) })
    }

    pub fn stretches(&self, place: Range<u32>) -> impl Iterator<Item = Stretch<'a>> {
        let first = self.spans.partition_point(|each| each.start + each.span.len <= place.start);
        self.spans[first..].iter().map_while(move |Placed { span, start, .. }| {
            let part = common(&(*start..start + span.len), &place);
            let offset = part.start - start;
            let content = &self.replica.log.agents[span.agent as usize].content;
            (!part.is_empty()).then(|| Stretch {
                first: self.name(span.id(offset)),
                deletions: span.dels,
                text: content.slice(span.text + offset, part.len() as u32),
                place: part,
            })
        })
    }

    pub fn visible(&self, place: Range<u32>) -> impl Iterator<Item = Stretch<'a>> {
        self.stretches(place).filter(|stretch| stretch.deletions == 0)
    }

    /// Each letter with its position, and whether it is visible.
    pub fn letters(&self, place: Range<u32>) -> impl Iterator<Item = (u32, char, bool)> {
        self.stretches(place).flat_map(|Stretch { place, text, deletions, .. }| {
            place.zip(text.chars()).map(move |(at, letter)| (at, letter, deletions == 0))
        })
    }

    pub fn text(&self, place: Range<u32>) -> String {
        self.visible(place).map(|stretch| stretch.text).collect()
    }

    /// The identity of the letter at a position, which exists.
    pub fn id(&self, at: u32) -> ElementId {
        let Placed { span, start, .. } = self.placed(at);
        self.name(span.id(at - start))
    }

    pub fn letter(&self, at: u32) -> Option<char> {
        self.letters(at..at + 1).next().map(|each| each.1)
    }

    pub fn is_visible(&self, at: u32) -> bool {
        at < self.len && self.placed(at).span.dels == 0
    }

    pub fn is_hidden(&self, place: &Range<u32>) -> bool {
        self.index(place.start) == self.index(place.end)
    }

    pub fn index(&self, at: u32) -> u32 {
        if at >= self.len {
            return self.replica.tree.total().chars;
        }
        let Placed { span, start, before } = self.placed(at);
        before.chars + if span.dels == 0 { at - start } else { 0 }
    }

    /// The visible text of a place, as a range of the text.
    pub fn extents(&self, place: &Range<u32>) -> Range<Extent> {
        self.extent(place.start)..self.extent(place.end)
    }

    /// Returns the position of the visible letter with this index, or the end if the index is too large.
    pub fn position_at(&self, index: u32) -> u32 {
        let ends_before = |each: &Placed| each.before.chars + each.span.shown().chars <= index;
        let found = self.spans.get(self.spans.partition_point(ends_before));
        found.map_or(self.len, |each| each.start + (index - each.before.chars))
    }

    pub fn letter_at(&self, index: u32) -> Option<char> {
        self.letter(self.position_at(index))
    }

    /// All positions between the visible neighbours of a range of the text.
    pub fn around(&self, indexes: Range<u32>) -> Range<u32> {
        let start = indexes.start.checked_sub(1).map_or(0, |left| self.position_at(left) + 1);
        start..self.position_at(indexes.end)
    }

    /// The positions after `at`, or those before it, the nearest first.
    pub fn beyond(&self, at: u32, forward: bool) -> impl Iterator<Item = u32> + use<> {
        let count = if forward { self.len - at - 1 } else { at };
        (1..=count).map(move |steps| if forward { at + steps } else { at - steps })
    }

    fn extent(&self, at: u32) -> Extent {
        if at >= self.len {
            return self.replica.tree.total().into();
        }
        let Placed { span, start, mut before } = *self.placed(at);
        if span.dels == 0 {
            let wide = span.wide_in(0, at - start, &self.replica.log.agents);
            before += Count { chars: at - start, wide };
        }
        before.into()
    }

    fn placed(&self, at: u32) -> &Placed {
        &self.spans[self.spans.partition_point(|each| each.start <= at) - 1]
    }
}
