//! What the writers of a text meant: conflicts between their edits, and passages that they moved.
//!
//! Two edits conflict if neither writer had seen the other's, and they concern the same place. The operations do not
//! tell what a writer had seen, or that a deletion and an insertion were one move. A [`Journal`] records that beside
//! the text. Conflicts are a function of the operations and the journal, so all replicas find the same ones.
//!
//! ```
//! use synod::text::merge::Journal;
//! use synod::text::{Replica, ReplicaId};
//!
//! let (mut ann, mut bob) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
//! ann.insert(0, "Pay 100 euros.").unwrap();
//! bob.merge(&ann);
//! ann.replace(4, 3, "150").unwrap();
//! bob.replace(4, 3, "120").unwrap();
//! ann.merge(&bob);
//! assert_eq!(ann.text(), "Pay 150120 euros.");
//!
//! let mut journal = Journal::default();
//! let conflict = journal.conflicts(&ann).remove(0);
//! journal.settle(&mut ann, &conflict, Some(1)).unwrap();
//! assert_eq!(ann.text(), "Pay 120 euros.");
//! ```
//!
//! | modules | job |
//! |---|---|
//! | `journal`, `entry` | record and read what each writer had seen, moved and chosen |
//! | `layout`, `touches`, `survey` | number all letters, and find the operations on each |
//! | `strokes`, `contacts`, `group` | find the concurrent edits at one place |
//! | `table`, `blocks`, `clashes`, `spot`, `edits` | read each side's wording there, and decide whether they conflict |
//! | `keys`, `lines`, `mend` | record edits of whole lines in one way, find the lines that a merge has spoiled, and offer a mend |
//! | `void` | keep undo out of the lines that others have deleted |
//! | `skip`, `since`, `trial` | skip an undo that would spoil another writer's later edit |
//! | `restore` | keep whole edits and whole words when a version is restored |
//! | `paste`, `moves` | recognise moves, and follow letters through them |
//! | `copies`, `vacated`, `stranded` | find passages that were moved twice, or moved and edited |
//! | `choose`, `by_hand`, `repair` | settle a conflict, and leave one wording after concurrent choices |
//!
//! # Design
//!
//! - The journal has three main entries. A *sighting* says how many operations of the others a writer had at one of its
//!   own. A *move* says which insertions repeat the letters of which deletions. A *choice* says which operations settled
//!   a conflict, and where.
//! - Conflicts are never stored, so undoing a choice opens its conflict again. `clashes` has the rules that tell a
//!   conflict from harmless neighbours.
//! - A move stays a deletion and an insertion, so the formats are unchanged and earlier releases show the same text. The
//!   price is that a concurrent edit lands at the old place, and is only offered at the new one.
//! - Deleted letters do not move, so a choice in a moved conflict types them again. A copy that a choice drops counts as
//!   an old place too.
//! - FugueMax orders a new line and a concurrent prefix of the next line by their replicas' names. Another order would
//!   diverge from earlier releases, so such a merge is marked. A mend types letters again, so the editor makes none unasked.
//! - A hidden letter at each line's start would avoid only a third of those marks, and would show in the look inside.
//! - Without a journal, as from earlier releases, edits conflict only if both deleted the same letters or typed into the
//!   same gap.
//!
//! `tests/editor/merge/random.rs` has three writers edit, move and settle over a faulty channel.

mod blanks;
mod blocks;
mod by_hand;
mod choose;
mod clashes;
mod conflict;
mod contacts;
mod copies;
mod edits;
mod entry;
mod group;
mod journal;
mod keys;
mod layout;
mod lines;
mod mend;
mod moves;
mod paste;
mod ranges;
mod repair;
mod restore;
mod since;
mod skip;
mod sorting;
mod spot;
mod stranded;
mod strokes;
mod survey;
mod table;
mod touches;
mod trial;
mod vacated;
mod void;
mod words;

pub use conflict::{Conflict, ConflictKind};
pub use journal::Journal;
pub use paste::Cut;
pub(super) use ranges::outside;
pub use trial::Harm;

use super::{Anchor, Bias, Extent, Replica, Snapshot, Version};
use contacts::Rivals;
use layout::Layout;
use moves::{Homes, Moves};
use std::ops::Range;
use survey::Survey;

impl Journal {
    /// The open conflicts, in the order of the text. They do not overlap: of two that would, the second appears once the
    /// first is settled. Two moves come first, so an edit is carried to the copy that stays.
    pub fn conflicts(&self, replica: &Replica) -> Vec<Conflict> {
        self.search(replica, false)
    }

    /// The conflicts and the spoiled lines, which the editor marks alike.
    pub fn marks(&self, replica: &Replica) -> Vec<Conflict> {
        self.search(replica, true)
    }

    fn search(&self, replica: &Replica, with_lines: bool) -> Vec<Conflict> {
        let rivals = Rivals::new(self, replica);
        if rivals.is_empty() && self.moves().next().is_none() {
            return Vec::new();
        }
        let survey = Survey::new(self, replica);
        let vacated = vacated::vacated(&survey);
        let mut found = copies::copy_conflicts(&survey);
        found.extend(stranded::stranded_conflicts(&survey, &vacated));
        if !rivals.is_empty() {
            found.extend(edits::edit_conflicts(&survey, &rivals, &vacated));
        }
        if with_lines {
            found = mend::with_flaws(&survey, found);
        }
        let mut conflicts: Vec<Conflict> = Vec::new();
        for mut each in found {
            each.join_equal_wordings();
            if !conflicts.iter().any(|other| other.overlaps(&each)) {
                conflicts.push(each);
            }
        }
        sorting::sort_by(&mut conflicts, |each| each.places[0].start.chars);
        conflicts
    }

    /// Like [`Replica::at`], but a moved passage has the authors who first wrote it.
    pub fn at(&self, replica: &Replica, version: Option<&Version>) -> Snapshot {
        let moves = Moves::with_blanks(self, replica);
        let mut snapshot = Snapshot::default();
        replica.read(version, |first, len, mut text| {
            for (original, count) in moves.originals(first, len) {
                let end = if count == len { None } else { text.char_indices().nth(count as usize) };
                let (part, rest) = text.split_at(end.map_or(text.len(), |(at, _)| at));
                snapshot.add(original.replica, part);
                text = rest;
            }
        });
        snapshot
    }

    /// Where a cursor belongs whose letter was moved; `None` if the letter is still in its place, or visible nowhere.
    pub fn follow_cursor(&self, replica: &mut Replica, anchor: &Anchor) -> Option<Extent> {
        self.moves().next()?;
        let id = anchor.element?;
        let [after, before] =
            [Bias::Before, Bias::After].map(|bias| replica.resolve(&Anchor { bias, ..*anchor }));
        if after? != before? {
            return None;
        }
        let (layout, moves) = (Layout::new(replica), Moves::with_blanks(self, replica));
        let (home, _) = Homes::new(&moves, &layout).find((moves.original(id), 1))?;
        let ends = layout.extents(&(home..home + 1));
        Some(if anchor.bias == Bias::Before { ends.end } else { ends.start })
    }

    /// For each passage between two anchors, the ranges that hold its text now, wherever it was moved. It has none if it
    /// was deleted, or has not arrived.
    pub fn follow(&self, replica: &Replica, passages: &[[Anchor; 2]]) -> Vec<Vec<Range<Extent>>> {
        let (layout, moves) = (Layout::new(replica), Moves::new(self, replica));
        let position = |Anchor { element, bias }: &Anchor| match (element, bias) {
            (Some(id), _) => Some(layout.position(*id)? + u32::from(*bias == Bias::Before)),
            (None, Bias::Before) => Some(0),
            (None, Bias::After) => Some(layout.len),
        };
        let follow = |[from, to]: &[Anchor; 2]| {
            let place = Some(position(from)?..position(to)?).filter(|place| !place.is_empty())?;
            Some(moves.follow(&layout, place).iter().map(|each| layout.extents(each)).collect())
        };
        passages.iter().map(|passage| follow(passage).unwrap_or_default()).collect()
    }
}
