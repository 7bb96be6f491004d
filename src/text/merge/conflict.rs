//! A conflict as callers see it, and the edits that each of its wordings stands for.

use super::ranges::overlap;
use crate::text::{ElementId, Extent, ReplicaId};
use std::ops::Range;

/// What two writers did without having seen each other's work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConflictKind {
    /// They edited the same place.
    Edits,
    /// One moved a passage, and the other edited or deleted it at its old place.
    MoveAndEdit,
    /// They moved the same passage, which now stands twice.
    Moves,
    /// Their edits together have joined or mixed lines. The only wording mends them. `Journal::conflicts` lists none.
    Lines,
}

/// A place where the merged text is not what any writer meant. It is valid until the replica changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// With `kind`, it names the conflict on every replica.
    pub id: ElementId,
    /// What the writers did.
    pub kind: ConflictKind,
    /// The parts of the text that a choice may change. The first is the main one. A part may be empty.
    pub places: Vec<Range<Extent>>,
    /// The wording that the writers started from.
    pub before: String,
    /// The wordings to choose from. Sides with the same text at the same place share one.
    pub wordings: Vec<Wording>,
    /// The positions at which the edits were made, if their letters have moved since.
    pub(super) origin: Option<Range<u32>>,
}

impl Conflict {
    /// The places, counted in scalars.
    pub(super) fn indexes(&self) -> impl Iterator<Item = Range<u32>> {
        self.places.iter().map(|place| place.start.chars as u32..place.end.chars as u32)
    }

    pub(super) fn join_equal_wordings(&mut self) {
        for wording in std::mem::take(&mut self.wordings) {
            let is_equal =
                |it: &&mut Wording| (&it.text, it.place) == (&wording.text, wording.place);
            match self.wordings.iter_mut().find(is_equal) {
                Some(equal) => equal.writers.extend(wording.writers),
                None => self.wordings.push(wording),
            }
        }
    }

    pub(super) fn overlaps(&self, other: &Conflict) -> bool {
        self.indexes().any(|a| other.indexes().any(|b| a == b || overlap(&a, &b)))
    }
}

/// What one side of a conflict meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wording {
    /// The replicas on this side.
    pub writers: Vec<ReplicaId>,
    /// Their text.
    pub text: String,
    /// The index of the place where it would stand.
    pub place: usize,
    /// Whether it keeps what all sides have added. Such a wording comes last.
    pub keeps_all: bool,
    pub(super) plan: Plan,
}

/// The edits that give the text one wording. Letters are given by their positions in the layout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Plan {
    pub hide: Vec<Range<u32>>,
    pub show: Vec<Range<u32>>,
    pub insert: Vec<Insertion>,
    /// Deletions to undo, although others still hide their letters: the first, and their number.
    pub revoke: Vec<(ElementId, u32)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Insertion {
    /// The number of visible scalars before it.
    pub index: u32,
    pub text: String,
    /// The visible letters that move here; none if the text is new.
    pub source: Vec<Range<u32>>,
    /// Whether it goes behind the deleted letters at that index, and not before them.
    pub is_behind: bool,
}
