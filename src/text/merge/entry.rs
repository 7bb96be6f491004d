//! The entries of a writer's journal, and their bytes.
//!
//! An entry starts with a number: its kind in the lowest two bits, and a count in the others. A replica's name takes
//! eight bytes the first time, and is its place among the names so far after that.

use super::conflict::ConflictKind;
use crate::text::encode::bytes::{Reader, put};
use crate::text::{ElementId, Error, ReplicaId};
use std::ops::Range;

/// One fact that the operations do not tell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    /// The writer began with all that `writer` had received at one of its sightings.
    Base {
        writer: ReplicaId,
        sighting: u32,
    },
    /// The writer made `ops` operations since its last sighting, and then had these further operations of others.
    Sighting {
        ops: u32,
        news: Vec<(ReplicaId, u32)>,
    },
    Move(Move),
    Choice(Choice),
    /// The writer undid or redid its choice with this number, which has no operations.
    Toggle(u32),
    /// The writer's release looks for spoiled lines.
    MendsLines,
    /// An undo began with this operation of the writer. The next such entry says where it ended.
    UndoBound(u32),
}

/// The writer's `len` insertions from `copy` on repeat the letters that the operations from `cut` on deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    /// Greater than the rank of each move that the writer knew.
    pub rank: u32,
    pub cut: ElementId,
    pub copy: u32,
    pub len: u32,
    /// How many blanks before and after those letters were moved with them. They count only for authorship.
    pub blanks: [u32; 2],
}

impl Move {
    /// The same move, with its blanks among its letters.
    pub fn with_blanks(self) -> Option<Move> {
        let [before, after] = self.blanks;
        let cut = ElementId { seq: self.cut.seq.checked_sub(before)?, ..self.cut };
        let len = self.len.checked_add(before)?.checked_add(after)?;
        Some(Move { cut, copy: self.copy.checked_sub(before)?, len, blanks: [0, 0], ..self })
    }
}

/// The writer settled a conflict with these operations. Without operations, it kept the text as it was.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// `None` for a repair after concurrent choices, and for the mend of a line.
    pub kind: Option<ConflictKind>,
    pub ops: Range<u32>,
    pub places: Vec<Bounds>,
    /// Whether the operations are the writer's own deletions, and no click made them.
    pub is_by_hand: bool,
    /// Set by [`Entry::Toggle`].
    pub is_undone: bool,
}

impl Choice {
    pub fn new(kind: Option<ConflictKind>, ops: Range<u32>, places: Vec<Bounds>) -> Choice {
        Choice { kind, ops, places, is_by_hand: false, is_undone: false }
    }
}

/// The letters before and after a place of a conflict. `None` is the edge of the text.
pub type Bounds = [Option<ElementId>; 2];

const BASE: u64 = 0;
const SIGHTING: u64 = 1;
const MOVE: u64 = 2;
const CHOICE: u64 = 3;
/// A choice goes on with the index of its kind, plus this if it was made by hand.
const BY_HAND: u32 = 4;
/// A toggle starts like a choice, and goes on with this.
const TOGGLE: u32 = 8;
/// `MendsLines` is the toggle of a choice with this number. Earlier releases stop at an unknown entry, but skip that one.
const NO_CHOICE: u32 = u32::MAX;
/// An `UndoBound` is a toggle too, whose number has this bit.
const UNDO: u32 = 1 << 31;
const KINDS: [Option<ConflictKind>; 4] =
    [None, Some(ConflictKind::Edits), Some(ConflictKind::MoveAndEdit), Some(ConflictKind::Moves)];

/// The names that a journal has used so far.
#[derive(Clone, Debug, Default)]
pub struct Names(Vec<ReplicaId>);

impl Names {
    /// The bytes of the next entry. They count as written once [`Names::read`] has read them.
    pub fn write(&self, entry: &Entry) -> Vec<u8> {
        let mut out = Output { bytes: Vec::new(), names: self.0.clone() };
        match entry {
            Entry::Base { writer, sighting } => {
                out.head(BASE, *sighting as usize);
                out.name(Some(*writer));
            }
            Entry::Sighting { ops, news } => {
                out.head(SIGHTING, news.len());
                out.numbers([*ops]);
                news.iter().for_each(|&(replica, seq)| out.id(Some(ElementId { replica, seq })));
            }
            Entry::Move(Move { rank, cut, copy, len, blanks }) => {
                out.head(MOVE, *len as usize);
                out.id(Some(*cut));
                out.numbers([*rank, *copy, blanks[0], blanks[1]]);
            }
            Entry::Choice(Choice { kind, ops, places, is_by_hand, .. }) => {
                out.head(CHOICE, places.len());
                let kind = KINDS.iter().take_while(|each| *each != kind).count() as u32;
                let code = kind + u32::from(*is_by_hand) * BY_HAND;
                out.numbers([code, ops.start, ops.end - ops.start]);
                places.iter().flatten().for_each(|bound| out.id(*bound));
            }
            Entry::Toggle(choice) => {
                out.head(CHOICE, *choice as usize);
                out.numbers([TOGGLE]);
            }
            Entry::MendsLines => return self.write(&Entry::Toggle(NO_CHOICE)),
            Entry::UndoBound(seq) => return self.write(&Entry::Toggle(UNDO | seq)),
        }
        out.bytes
    }

    /// Reads the next entry. An error changes neither the names nor `bytes`.
    pub fn read(&mut self, bytes: &mut Reader<'_>) -> Result<Entry, Error> {
        let known = self.0.len();
        let mut input = Input { bytes: *bytes, names: &mut self.0 };
        let entry = input.entry();
        match entry {
            Ok(_) => *bytes = input.bytes,
            Err(_) => self.0.truncate(known),
        }
        entry
    }
}

struct Output {
    bytes: Vec<u8>,
    names: Vec<ReplicaId>,
}

impl Output {
    fn head(&mut self, kind: u64, count: usize) {
        put(&mut self.bytes, (count as u64) << 2 | kind);
    }

    fn numbers(&mut self, numbers: impl IntoIterator<Item = u32>) {
        numbers.into_iter().for_each(|n| put(&mut self.bytes, n.into()));
    }

    fn name(&mut self, name: Option<ReplicaId>) {
        let Some(name) = name else {
            return self.numbers([0]);
        };
        let index = self.names.iter().take_while(|&&each| each != name).count();
        self.numbers([index as u32 + 1]);
        if index == self.names.len() {
            self.names.push(name);
            self.bytes.extend(name.0.to_le_bytes());
        }
    }

    fn id(&mut self, id: Option<ElementId>) {
        self.name(id.map(|id| id.replica));
        self.numbers(id.map(|id| id.seq));
    }
}

struct Input<'a, 'b> {
    bytes: Reader<'a>,
    names: &'b mut Vec<ReplicaId>,
}

const INVALID: Error = Error::Corrupt("an entry of a journal");

impl Input<'_, '_> {
    fn entry(&mut self) -> Result<Entry, Error> {
        let head = self.bytes.number()?;
        let count = u32::try_from(head >> 2).map_err(|_| INVALID)?;
        Ok(match head & 3 {
            BASE => Entry::Base { writer: self.name()?.ok_or(INVALID)?, sighting: count },
            SIGHTING => {
                let ops = self.bytes.short()?;
                let news =
                    (0..count).map(|_| self.id()?.map(|n| (n.replica, n.seq)).ok_or(INVALID));
                Entry::Sighting { ops, news: news.collect::<Result<_, _>>()? }
            }
            MOVE => {
                let cut = self.id()?.ok_or(INVALID)?;
                let (rank, copy) = (self.bytes.short()?, self.bytes.short()?);
                let blanks = [self.bytes.short()?, self.bytes.short()?];
                Entry::Move(Move { rank, cut, copy, len: count, blanks })
            }
            _ => match self.bytes.short()? {
                code @ ..TOGGLE => {
                    let start = self.bytes.short()?;
                    let end = start.checked_add(self.bytes.short()?).ok_or(INVALID)?;
                    let places = (0..count).map(|_| Ok([self.id()?, self.id()?]));
                    let places = places.collect::<Result<_, Error>>()?;
                    let choice = Choice::new(KINDS[(code % BY_HAND) as usize], start..end, places);
                    Entry::Choice(Choice { is_by_hand: code >= BY_HAND, ..choice })
                }
                TOGGLE if count == NO_CHOICE => Entry::MendsLines,
                TOGGLE if count >= UNDO => Entry::UndoBound(count - UNDO),
                TOGGLE => Entry::Toggle(count),
                _ => return Err(INVALID),
            },
        })
    }

    fn name(&mut self) -> Result<Option<ReplicaId>, Error> {
        let Some(index) = (self.bytes.short()? as usize).checked_sub(1) else {
            return Ok(None);
        };
        if index == self.names.len() {
            self.names.push(ReplicaId(self.bytes.word()?));
        }
        self.names.get(index).copied().map(Some).ok_or(INVALID)
    }

    fn id(&mut self) -> Result<Option<ElementId>, Error> {
        let name = self.name()?;
        name.map(|replica| Ok(ElementId { replica, seq: self.bytes.short()? })).transpose()
    }
}
