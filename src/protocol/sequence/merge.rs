//! Explains to the page how edits that have arrived fit into a node's text. It changes nothing.

use super::edits::{EditView, shown_id};
use super::oracle::nth;
use super::{Mutant, Options, Rule};
use crate::base::explain;
use crate::text::{Edit, EditKind, Element, ElementId, Replica, Version};
use serde_json::{Value, json};
use std::ops::Range;

/// In a document with more operations, nobody looks for edits that meet.
const HISTORY_MAX: u64 = 10_000;
/// A note lists at most this many edits or letters of each kind.
const LISTED_MAX: usize = 32;

/// A document just before it applies edits.
pub(super) struct Before {
    version: Version,
    /// `None` if the document is too long.
    tombstones: Option<Tombstones>,
    waiting: Vec<ElementId>,
}

struct Tombstones(Vec<Range<ElementId>>);

impl Tombstones {
    fn of(document: &Replica) -> Tombstones {
        Tombstones(document.id_ranges().filter(|it| !it.1).map(|it| it.0).collect())
    }

    fn contains(&self, id: &ElementId) -> bool {
        self.0.iter().any(|ids| ids.contains(id))
    }
}

impl Before {
    /// `None` unless the run records explanations.
    pub(super) fn of(document: &Replica) -> Option<Before> {
        explain::is_on().then(|| Before {
            version: document.version(),
            tombstones: (document.history_len() <= HISTORY_MAX).then(|| Tombstones::of(document)),
            waiting: document.awaited().map(|(id, _)| id).take(LISTED_MAX).collect(),
        })
    }

    /// Names the rules that have led to `document`, and adds the note of the milestone `Took`.
    #[track_caller]
    pub(super) fn explain(&self, document: &Replica, options: &Options) {
        let edits = document.edits_since(&self.version);
        for edit in &edits {
            explain::applied(match edit.what {
                EditKind::Insert { .. } => Rule::InsertLetters,
                EditKind::Delete { .. } => Rule::HideLetters,
                EditKind::Restore { .. } | EditKind::RestoreOthers { .. } => Rule::RestoreLetters,
            });
        }
        let version = document.version();
        let released = self.waiting.iter().filter(|id| id.seq < version.of(id.replica));
        let released: Vec<String> = released.map(|id| shown_id(*id)).collect();
        if !released.is_empty() {
            explain::applied(Rule::ApplyWaitingEdits);
        }
        let letters = self.letters_to_read(document, &edits, options);
        let edits: Vec<EditView> = edits.iter().take(LISTED_MAX).map(EditView::of).collect();
        let (order, anchored) = (self.order(&letters, options), self.anchored(&letters, document));
        if anchored.iter().any(|it| it["is_new"] == true) {
            explain::applied(Rule::PlaceAfterTombstone);
        }
        explain::note(
            "took",
            || json!({ "edits": edits, "released": released, "order": order, "anchored": anchored }),
        );
    }

    /// The letters among which to look for edits that meet. Most edits meet nothing: they stand right
    /// between their origins, after a visible letter. Reading the text for those would be most of a run's work.
    fn letters_to_read(
        &self,
        document: &Replica,
        edits: &[Edit],
        options: &Options,
    ) -> Vec<Element> {
        let Some(tombstones) = &self.tombstones else { return Vec::new() };
        let is_alone = |edit: &Edit| {
            let EditKind::Insert { left, right, .. } = edit.what else { return false };
            left.is_none_or(|left| !tombstones.contains(&left))
                && next_to(document, left) == Some(edit.id)
                && next_to(document, Some(nth(edit.id, false, edit.len - 1))) == right
        };
        // A mutant may have put a rival anywhere.
        if options.mutant.is_none() && edits.iter().all(is_alone) {
            return Vec::new();
        }
        document.elements().collect()
    }

    fn had(&self, id: ElementId) -> bool {
        id.seq < self.version.of(id.replica)
    }

    /// A new insertion and an old one that compete for one place, and what has ordered them.
    #[track_caller]
    fn order(&self, letters: &[Element], options: &Options) -> Option<Value> {
        let is_head = |it: &Element| !self.had(it.id) && it.left.is_none_or(|left| self.had(left));
        let heads = letters.iter().enumerate().filter(|(_, it)| is_head(it));
        let (new, old) = heads
            .take(LISTED_MAX)
            .filter(|(at, _)| !word_at(letters, *at).is_empty())
            .find_map(|(at, _)| Some((at, self.rival_of(letters, at)?)))?;
        let (first, second) = (new.min(old), new.max(old));
        let by = if letters[new].right != letters[old].right {
            explain::applied(Rule::OrderByNeighbours);
            explain::left_out(|| options.is(Mutant::RightOriginIgnored));
            "neighbours"
        } else {
            explain::applied(Rule::BreakTie);
            if options.acts(Mutant::TiesByArrival) { "arrival" } else { "name" }
        };
        let (first, second) = (word(letters, first), word(letters, second));
        Some(json!({ "first": first, "second": second, "by": by }))
    }

    /// An old word that was typed after the same letter, and that the new one's author did not see.
    fn rival_of(&self, letters: &[Element], at: usize) -> Option<usize> {
        let new = letters[at];
        let between = letters.iter().enumerate().take_while(|(_, it)| Some(it.id) != new.right);
        let rivals = between.filter(|(place, it)| {
            it.left == new.left && self.had(it.id) && !word_at(letters, *place).is_empty()
        });
        let nearest = rivals.min_by_key(|(place, it)| (it.right != new.right, place.abs_diff(at)));
        nearest.map(|(place, _)| place)
    }

    /// The words that were typed after a letter which is now a tombstone, if either the word or the
    /// deletion has just arrived.
    fn anchored(&self, letters: &[Element], document: &Replica) -> Vec<Value> {
        let (Some(before), false) = (&self.tombstones, letters.is_empty()) else {
            return Vec::new();
        };
        let now = Tombstones::of(document);
        let describe = |(at, it): (usize, &Element)| {
            let previous = letters[..at].last().filter(|it| it.visible).map(|it| it.id);
            let left =
                it.left.filter(|left| it.visible && previous != it.left && now.contains(left))?;
            let is_new = !self.had(it.id);
            if is_new != before.contains(&left) {
                return None;
            }
            Some(json!({ "word": word(letters, at), "after": shown_id(left), "is_new": is_new }))
        };
        letters.iter().enumerate().filter_map(describe).take(LISTED_MAX).collect()
    }
}

/// The letter or tombstone after another one, or after the start.
fn next_to(document: &Replica, id: Option<ElementId>) -> Option<ElementId> {
    let mut ranges = document.id_ranges().map(|(ids, _)| ids);
    if let Some(id) = id {
        let next = nth(id, false, 1);
        if ranges.find(|ids| ids.contains(&id))?.contains(&next) {
            return Some(next);
        }
    }
    ranges.next().map(|ids| ids.start)
}

fn word(letters: &[Element], at: usize) -> Value {
    json!({ "id": shown_id(letters[at].id), "text": word_at(letters, at) })
}

/// The visible letters from `at` on that one replica has typed one after the other.
fn word_at(letters: &[Element], at: usize) -> String {
    let follows = |a: &Element, b: &Element| b.left == Some(a.id) && b.id.replica == a.id.replica;
    let run = letters[at..].chunk_by(follows).next().unwrap_or_default();
    run.iter().filter(|it| it.visible).map(|it| it.letter).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::ReplicaId;

    #[test]
    fn only_an_edit_that_may_meet_another_has_the_letters_read() {
        let [mut author, mut other] = [1, 2].map(|name| Replica::new(ReplicaId(name)));
        let mut read_after = |at, text, own: fn(&mut Replica)| {
            author.insert(at, text).expect("within the text");
            own(&mut other);
            let _recording = explain::Recording::start();
            let before = Before::of(&other).expect("it records");
            let edits = author.take_edits();
            other.apply_edits(&edits).expect("sound edits");
            before.letters_to_read(&other, &edits, &Options::default()).len()
        };
        assert_eq!(read_after(0, "abcd", |_| {}), 0);
        assert_eq!(read_after(2, "x", |_| {}), 0);
        assert_eq!(read_after(5, "y", |it| it.insert(5, "z").expect("at the end")), 7);
        assert_eq!(read_after(1, "w", |it| it.delete(0, 1).expect("the first letter")), 8);
    }
}
