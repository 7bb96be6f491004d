//! FugueMax: the order of elements that replicas insert concurrently at one place.
//!
//! The rule is Weidner and Kleppmann's ("The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing",
//! IEEE TPDS 36(11), 2025; arXiv 2305.00583). Each element records two origins. The left origin `L` is the visible
//! element that it was typed after. The right origin `R` is the element that directly followed `L` then, deleted or
//! not.
//!
//! The origins form a tree. The element is a left child of `R` if `L` already had a right child, which is true exactly
//! if the left origin of `R` is `L`. Otherwise the element is a right child of `L`. The document is the in-order
//! traversal: left children, the element, right children.
//!
//! Left siblings are sorted by identity, lowest first. Right siblings are sorted by their right origins, the *later*
//! one first, and then by identity. (Plain Fugue sorts them by identity alone.) This makes the order maximally
//! non-interleaving:
//!
//! 1. the first element with left origin `A` directly follows `A`;
//! 2. the last element with right origin `B` directly precedes `B`, where (1) allows it;
//! 3. with both origins equal, the lower identity comes first.
//!
//! This module does not build the tree. It scans the elements between `L` and `R`. There are none unless others typed
//! concurrently at the same place. `tests/editor/oracle.rs` builds the tree, and the tests compare the two orders.

use super::Omission;
use super::id::Id;
use super::oplog::Log;
use super::tree::{Place, Tree};

/// The order of two elements' identities, which is that of their replicas' names.
fn lower(log: &Log, a: Id, b: Id) -> bool {
    (log.name(a.agent), a.seq) < (log.name(b.agent), b.seq)
}

/// Repairs invalid origins. An origin that is not an element becomes the edge. An impossible right origin
/// becomes the right origin of the left one. All replicas decide alike, so invalid messages cannot make them
/// diverge.
pub(super) fn possible(tree: &mut Tree, log: &Log, left: Id, right: Id) -> (Id, Id) {
    let at_left = tree.locate(left);
    let left = if at_left.is_some() { left } else { Id::EDGE };
    let next = match at_left {
        Some(place) => tree.after(place),
        None => tree.first(),
    };
    let stands_next = next.map_or(Id::EDGE, |place| tree.id(place)) == right;
    if stands_next || can_follow(tree, log, at_left, left, right) {
        return (left, right);
    }
    let own = log.origins(left).map_or(Id::EDGE, |(_, right)| right);
    (left, own)
}

/// Whether `right` can have directly followed `left`. It must come after `left`, its own left origin must
/// not, and it must not come after the right origin of `left`. Otherwise one of those was between them.
fn can_follow(tree: &Tree, log: &Log, at_left: Option<Place>, left: Id, right: Id) -> bool {
    let bound = log.origins(left).map_or(Id::EDGE, |(_, bound)| bound);
    if right == bound {
        return true;
    }
    let Some(at) = tree.locate_mapped(right) else {
        return false;
    };
    let origin = log.origins(right);
    let origin = origin.and_then(|(origin, _)| tree.locate_mapped(origin));
    let is_behind = match (at_left, origin) {
        (None, origin) => origin.is_none(),
        (Some(l), None) => tree.precedes(l, at),
        (Some(l), Some(o)) => tree.precedes(l, at) && !tree.precedes(l, o),
    };
    let bound = tree.locate_mapped(bound);
    is_behind && bound.is_none_or(|bound| tree.precedes(at, bound))
}

/// Finds the element after which a new element goes. Its origins must be known.
/// `None` means: before everything.
pub(super) fn integrate(tree: &mut Tree, log: &Log, new: Id, left: Id, right: Id) -> Option<Place> {
    let at_left = tree.locate(left);
    let next = match at_left {
        Some(place) => tree.after(place),
        None => tree.first(),
    };
    // There is no concurrent insertion here: the right origin directly follows the left one.
    if next.is_none_or(|place| tree.id(place) == right) {
        return at_left;
    }
    let at_right = tree.locate(right);
    if let Some(place) = at_right
        && !log.omits(Omission::RightOrigins)
        && only_left_child(tree, log, left, right, place)
    {
        return tree.previous(place);
    }
    Scan { tree, log, new, left, right, at_left, at_right }.run(next)
}

/// Whether the new element is the first left child of `right`. It then goes directly before `right`, whatever
/// else was inserted between the origins. Typing backwards makes a chain of such elements.
fn only_left_child(tree: &mut Tree, log: &Log, left: Id, right: Id, at: Place) -> bool {
    let Some((origin, _)) = log.origins(right) else {
        return false;
    };
    // If `right` had left children, their last descendant would directly precede it and have it as right
    // origin.
    origin == left
        && tree.previous(at).is_some_and(|place| {
            let before = tree.id(place);
            log.origins(before).is_some_and(|(_, r)| r != right)
        })
}

/// The search between the two origins.
struct Scan<'a> {
    tree: &'a Tree,
    log: &'a Log,
    new: Id,
    left: Id,
    right: Id,
    at_left: Option<Place>,
    at_right: Option<Place>,
}

impl Scan<'_> {
    /// Scans the elements between the origins, run by run. Only a run's first element can compete with the new one.
    /// Each other element follows its predecessor.
    fn run(&self, next: Option<Place>) -> Option<Place> {
        let mut behind = self.at_left;
        // Set while the scanned elements seem to belong after the new one. A later element can still disprove
        // that.
        let mut undecided = false;
        let mut at = next;
        while let Some(place) = at {
            if self.at_right == Some(place) {
                break;
            }
            let other = self.tree.id(place);
            let Some((left, right)) = self.log.origins(other) else {
                break;
            };
            if left == self.left {
                match self.compare_right(right) {
                    std::cmp::Ordering::Less => undecided = true,
                    std::cmp::Ordering::Equal if self.goes_first(other) => break,
                    _ => undecided = false,
                }
            } else if self.is_outside(left) {
                break;
            }
            let last = self.last_of_run(place, other);
            if !undecided {
                behind = Some(last);
            }
            at = self.tree.after(last);
        }
        behind
    }

    /// The last of the directly following elements that belong to the same run. A span may be longer, if
    /// invalid changes put two runs side by side.
    fn last_of_run(&self, place: Place, id: Id) -> Place {
        let agent = &self.log.agents[id.agent as usize];
        let rest = agent.run_end(agent.run_at(id.seq)) - id.seq;
        let stop = self.tree.span(place).len.min(place.offset + rest);
        Place { offset: stop - 1, ..place }
    }

    /// Rule 3: whether the new element goes before a rival with the same origins. Without the rule, the later
    /// arrival goes first, and arrival order differs between replicas.
    fn goes_first(&self, other: Id) -> bool {
        self.log.omits(Omission::Ties) || lower(self.log, self.new, other)
    }

    /// Compares the other element's right origin with the new element's.
    fn compare_right(&self, right: Id) -> std::cmp::Ordering {
        use std::cmp::Ordering::{Equal, Greater, Less};
        if self.log.omits(Omission::RightOrigins)
            && let Some(order) = self.by_name_alone(right)
        {
            return order;
        }
        let other = self.tree.locate_mapped(right);
        match (other, self.at_right) {
            (a, b) if a == b => Equal,
            (None, _) => Greater,
            (_, None) => Less,
            (Some(a), Some(b)) if self.tree.precedes(a, b) => Less,
            _ => Greater,
        }
    }

    /// The comparison of plain Fugue, which orders right siblings by identity alone. It does not order left
    /// children.
    #[cold]
    fn by_name_alone(&self, right: Id) -> Option<std::cmp::Ordering> {
        use std::cmp::Ordering::{Equal, Greater, Less};
        let hangs_left = |right: Id| {
            let origins = self.log.origins(right);
            origins.is_some_and(|(origin, _)| origin == self.left)
        };
        if right == self.right {
            return None;
        }
        match (hangs_left(right), hangs_left(self.right)) {
            (true, false) => Some(Less),
            (false, true) => Some(Greater),
            (false, false) => Some(Equal),
            (true, true) => None,
        }
    }

    /// Whether a left origin lies before that of the new element. The scan stops at such an element.
    fn is_outside(&self, left: Id) -> bool {
        match (self.tree.locate_mapped(left), self.at_left) {
            (Some(a), Some(b)) => self.tree.precedes(a, b),
            (None, Some(_)) => true,
            (_, None) => false,
        }
    }
}
