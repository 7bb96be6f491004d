//! All that the search for conflicts reads: the letters, the operations, the moves and the choices made so far.

use super::conflict::ConflictKind;
use super::entry::{Bounds, Choice};
use super::journal::{Journal, View};
use super::layout::Layout;
use super::moves::{Homes, Moves, Passage};
use super::ranges::overlap;
use super::touches::{Effect, Maker, Touch, Touches, is_undone, plus};
use crate::text::{ElementId, Replica};
use std::ops::Range;

pub struct Survey<'a> {
    pub journal: &'a Journal,
    pub layout: Layout<'a>,
    pub touches: Touches,
    pub moves: Moves,
    pub homes: Homes,
    pub decisions: Vec<Decision<'a>>,
}

/// A choice that has arrived with all that its writer had seen.
pub struct Decision<'a> {
    pub kind: ConflictKind,
    /// What its writer had just after it.
    pub view: View<'a>,
    pub ops: Range<u32>,
    pub places: Vec<Range<u32>>,
}

impl Decision<'_> {
    pub fn covers(&self, at: u32) -> bool {
        self.places.iter().any(|place| place.contains(&at))
    }

    /// Whether these letters are in one of its places, or next to one.
    pub fn borders_on(&self, letters: &Range<u32>) -> bool {
        self.places.iter().any(|place| place.start <= letters.end && letters.start <= place.end)
    }

    /// The last of its operations, if it has any.
    pub fn last_op(&self) -> ElementId {
        ElementId { replica: self.view.writer, seq: self.ops.end.saturating_sub(1) }
    }
}

impl<'a> Survey<'a> {
    /// A survey in which choices by hand are ordinary edits.
    pub fn new(journal: &'a Journal, replica: &'a Replica) -> Survey<'a> {
        Survey::of(journal, replica, false)
    }

    pub fn with_choices_by_hand(journal: &'a Journal, replica: &'a Replica) -> Survey<'a> {
        Survey::of(journal, replica, true)
    }

    fn of(journal: &'a Journal, replica: &'a Replica, counts_hands: bool) -> Survey<'a> {
        let (layout, moves) = (Layout::new(replica), Moves::new(journal, replica));
        let (mut makers, mut decisions) = (Vec::new(), Vec::new());
        for (view, choice) in arrived_choices(journal, replica) {
            let Choice { kind, ops, places, is_by_hand, is_undone } = choice;
            let is_cut = |Passage { cut, .. }: &Passage| {
                cut.replica == view.writer && ops.contains(&cut.seq)
            };
            if *is_undone || (*is_by_hand && (!counts_hands || moves.passages.iter().any(is_cut))) {
                continue;
            }
            // A click that mends a line has places. No repair may take it back.
            let mender =
                if counts_hands && !places.is_empty() { Maker::Writer } else { Maker::Repair };
            makers.push((view.writer, ops.clone(), kind.map_or(mender, Maker::Choice)));
            let between = |[left, right]: &Bounds| {
                let start = left.map_or(Some(0), |id| Some(layout.position(id)? + 1))?;
                Some(start..right.map_or(Some(layout.len), |id| layout.position(id))?)
            };
            let places = places.iter().filter_map(between).collect();
            let kind = kind.or(ops.is_empty().then_some(ConflictKind::Lines));
            decisions.extend(kind.map(|kind| Decision { kind, view, ops: ops.clone(), places }));
        }
        let touches = Touches::new(&layout, &makers);
        let homes = Homes::new(&moves, &layout);
        Survey { journal, layout, touches, moves, homes, decisions }
    }

    /// Who made the move with this index.
    pub fn maker_of_move(&self, passage: usize) -> Maker {
        let ElementId { replica, seq } = self.moves.passages[passage].copy;
        self.touches.among(replica, seq..seq + 1).next().map_or(Maker::Writer, |touch| touch.maker)
    }

    /// Whether a writer made the move with this index. A choice moves words too, but concurrent choices are repaired.
    pub fn is_by_writer(&self, passage: usize) -> bool {
        self.maker_of_move(passage) == Maker::Writer
    }

    /// Whether a writer's text had the letter at `at`.
    pub fn shows(&self, view: &View<'_>, at: u32) -> bool {
        if !view.has(self.layout.id(at)) {
            return false;
        }
        let seen: Vec<_> = self.touches.within(at..at + 1).filter(|it| view.has(it.op)).collect();
        let is_undone = |op: ElementId| seen.iter().any(|it| it.effect == Effect::Restore(op));
        seen.iter().all(|touch| touch.effect != Effect::Delete || is_undone(touch.op))
    }

    /// Whether the writer of `op` knew a letter as deleted.
    pub fn was_deleted(&self, letter: ElementId, op: ElementId) -> bool {
        let Survey { layout, touches, journal, .. } = self;
        let deletes = |it: Touch| {
            (it.effect == Effect::Delete && journal.saw(op, it.op))
                && !(self.is_cut(it.op) || is_undone(layout, it.op))
        };
        layout.position(letter).is_some_and(|at| touches.within(at..at + 1).any(deletes))
    }

    /// The position of the letter that came after `at` in a writer's text, or before it.
    pub fn nearest(&self, view: &View<'_>, at: u32, forward: bool) -> Option<u32> {
        self.layout.beyond(at, forward).find(|&next| self.shows(view, next))
    }

    /// The operation that typed the letter at `at`. For a letter that a repair has moved, it is that of the original.
    pub fn typed_id(&self, at: u32) -> ElementId {
        let id = self.layout.id(at);
        let is_copy =
            self.touches.among(id.replica, id.seq..id.seq + 1).any(|it| it.maker == Maker::Repair);
        if is_copy { self.moves.original(id) } else { id }
    }

    /// Whether a repair has deleted the letter at `at`, or else restored it.
    pub fn is_repaired(&self, at: u32, is_deletion: bool) -> bool {
        let mut repairs = self.touches.within(at..at + 1).filter(|it| it.maker == Maker::Repair);
        repairs
            .any(|it| it.effect != Effect::Insert && (it.effect == Effect::Delete) == is_deletion)
    }

    /// Whether a decision is neither undone nor overruled.
    pub fn stands(&self, decision: &Decision<'_>) -> bool {
        let mut touches = self.touches.among(decision.view.writer, decision.ops.clone());
        touches.all(|Touch { effect, place, .. }| {
            effect != Effect::Delete || self.layout.is_hidden(&place)
        })
    }

    /// Whether a deletion is part of a move.
    pub fn is_cut(&self, op: ElementId) -> bool {
        self.moves.passages.iter().any(|each| (each.cut..plus(each.cut, each.len)).contains(&op))
    }

    /// Whether somebody who had all of `ops` has made a choice at one of these letters that the letters do not show: it
    /// kept the text as it was, or it typed new letters, which are still there.
    pub fn is_chosen(&self, kind: ConflictKind, place: &Range<u32>, ops: &[ElementId]) -> bool {
        let is_there = |touch: Touch| {
            (kind == ConflictKind::Edits && touch.effect == Effect::Insert)
                && (!self.layout.is_hidden(&touch.place)
                    || self.homes.find((touch.op, touch.len())).is_some())
        };
        self.decisions.iter().any(|each| {
            each.kind == kind
                && (each.ops.is_empty()
                    || self.touches.among(each.view.writer, each.ops.clone()).any(is_there))
                && each.places.iter().any(|it| overlap(it, place))
                && ops.iter().all(|&op| each.view.has(op))
        })
    }
}

/// The choices and repairs for which the replica has all that their writers had.
pub fn arrived_choices<'a>(
    journal: &'a Journal,
    replica: &Replica,
) -> impl Iterator<Item = (View<'a>, &'a Choice)> + use<'a> {
    let version = replica.version();
    journal.choices().filter(move |(view, choice)| {
        choice.ops.end <= version.of(view.writer) && version.covers(&view.received())
    })
}
