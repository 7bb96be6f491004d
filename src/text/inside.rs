//! The elements around a cursor, and the reason for their order. The editor shows them.
//!
//! The cost depends on the number of elements asked for, not on the length of the text. `order` defines the tree.

use super::id::{ElementId, Id, Version};
use super::oplog::Piece;
use super::tree::Place;
use super::{Anchor, Bias, Edit, Extent, Replica};
use std::iter::successors;

/// Of adjacent deleted elements, so many are listed. One more stands for the rest.
const DELETED_MAX: usize = 8;
/// The search for two siblings passes at most so many runs.
const CLIMB_MAX: usize = 64;
/// A quotation has at most so many scalars.
const QUOTE_MAX: u32 = 24;
/// The search for its start passes at most so many elements.
const LINE_MAX: usize = 2000;

/// Where an element hangs in the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hook {
    /// `None` means the root.
    pub parent: Option<ElementId>,
    /// Whether the element is a left child.
    pub is_left: bool,
}

/// An element near the cursor.
#[derive(Clone, Copy, Debug)]
pub struct Letter {
    /// Its identity.
    pub id: ElementId,
    /// `None` if it stands for elements that are left out, such as the rest of a long deleted passage.
    pub scalar: Option<char>,
    /// False if it is deleted.
    pub visible: bool,
    /// Its place in the tree.
    pub hook: Hook,
}

/// Two siblings on one side of their parent. The writer of neither had seen the other.
#[derive(Clone, Debug)]
pub struct Tie {
    /// Where their subtrees meet in the text.
    pub at: Extent,
    /// In the order of the text, each with what its replica wrote from there on.
    pub siblings: [(ElementId, String); 2],
    /// For each sibling, the anchors around those letters, if all of them are deleted.
    pub hidden: [Option<[Anchor; 2]>; 2],
    /// Whether the lower identity goes first. Otherwise the later right origin does.
    pub is_by_id: bool,
}

/// What a replica holds around a cursor.
#[derive(Clone, Debug)]
pub struct Inside {
    /// In document order.
    pub letters: Vec<Letter>,
    /// How many of them are before the cursor.
    pub cursor: usize,
    /// Of the ties among them, the nearest to the cursor.
    pub tie: Option<Tie>,
}

impl Replica {
    /// At most `count` elements around an anchor; `None` until the anchor's element has arrived.
    #[doc(hidden)]
    pub fn inside(&mut self, anchor: &Anchor, count: usize) -> Option<Inside> {
        let index = self.resolve(anchor)?.chars;
        let (mut places, mut cursor) = (Vec::new(), 0);
        for gap in index.saturating_sub(count)..=self.len().min(index.saturating_add(count)) {
            let left = gap.checked_sub(1).map(|at| self.tree.visible(at as u32));
            places.extend(left.map(|place| (place, false)));
            if gap == index {
                cursor = places.len();
            }
            let next = left.map_or(self.tree.first(), |place| self.tree.after(place));
            let deleted = self.places_from(next).take_while(|&place| !self.is_visible(place));
            places.extend(deleted.zip(0..=DELETED_MAX).map(|(place, k)| (place, k == DELETED_MAX)));
        }
        let start = cursor.saturating_sub(count / 2).min(places.len().saturating_sub(count));
        let (places, cursor) = (&places[start..places.len().min(start + count)], cursor - start);

        let mut nearest_first: Vec<usize> = (0..places.len()).collect();
        nearest_first.sort_by_key(|k| k.abs_diff(cursor));
        let tie = nearest_first.into_iter().find_map(|k| self.tie_before(places[k].0));
        Some(Inside { letters: self.letters(places), cursor, tie })
    }

    fn letters(&self, places: &[(Place, bool)]) -> Vec<Letter> {
        let letters = places.iter().map(|&(place, is_rest)| Letter {
            id: self.element_id(self.tree.id(place)),
            scalar: (!is_rest).then(|| self.scalar(place)),
            visible: self.is_visible(place),
            hook: self.hook(self.tree.id(place)).0,
        });
        letters.collect()
    }

    /// Adds the siblings of the tie and their parent to `inside`. The letters furthest from the cursor make room for them.
    #[doc(hidden)]
    pub fn with_roots(&mut self, inside: Inside, count: usize) -> Inside {
        let Some(Tie { siblings: [(first, _), (second, _)], .. }) = inside.tie else {
            return inside;
        };
        let mut locate =
            |id: ElementId| self.tree.locate(Id { agent: self.log.find(id.replica)?, seq: id.seq });
        let places =
            inside.letters.iter().filter_map(|it| Some((locate(it.id)?, it.scalar.is_none())));
        let mut places = Vec::from_iter(places);
        let mut roots = Vec::from_iter([first, second].into_iter().filter_map(locate));
        let parent = self.hook(self.tree.id(roots[0])).1;
        roots.extend(self.tree.locate(parent));
        let left = inside.cursor.checked_sub(1).map(|k| places[k].0);
        let precedes = |a: Place, b: Place| a != b && self.tree.precedes(a, b);
        let cursor_in = |all: &[(Place, bool)]| {
            all.iter().position(|it| Some(it.0) == left).map_or(0, |k| k + 1)
        };
        places.retain(|it| !roots.contains(&it.0));
        for &root in &roots {
            places.insert(places.partition_point(|it| precedes(it.0, root)), (root, false));
        }
        loop {
            let mut shown = vec![places[0]];
            for pair in places.windows(2) {
                let skipped =
                    self.tree.after(pair[0].0).filter(|&next| next != pair[1].0 && !pair[0].1);
                shown.extend(skipped.map(|place| (place, true)).into_iter().chain([pair[1]]));
            }
            let spare = (0..places.len())
                .filter(|&k| !roots.contains(&places[k].0) && Some(places[k].0) != left);
            let cursor = cursor_in(&places);
            match spare.max_by_key(|k| k.abs_diff(cursor)) {
                Some(k) if shown.len() > count => places.remove(k),
                _ => {
                    return Inside {
                        letters: self.letters(&shown),
                        cursor: cursor_in(&shown),
                        ..inside
                    };
                }
            };
        }
    }

    /// The last `count` edits of each replica that `version` lacks. Of a long insertion, the text is only the start.
    #[doc(hidden)]
    pub fn last_edits(&self, version: &Version, count: usize) -> Vec<Edit> {
        let mut edits = Vec::new();
        for (agent, number) in self.log.agents.iter().zip(0..) {
            let Some(run) = agent.runs.get(agent.runs.len().saturating_sub(count)) else {
                continue;
            };
            for piece in agent.pieces(number, run.seq.max(version.of(agent.name)), agent.next) {
                let start = Piece { len: piece.len.min(QUOTE_MAX), ..piece };
                edits.push(Edit { len: piece.len, ..self.edit(number, start) });
            }
        }
        edits
    }

    /// The tie between an element and the previous one, unless one of them descends from the other.
    fn tie_before(&mut self, place: Place) -> Option<Tie> {
        let previous = self.tree.id(self.tree.previous(place)?);
        // The element is the first of its sibling's subtree, so only left children lead up to that sibling.
        let up = |&id: &Id| Some(self.hook(id)).filter(|(hook, _)| hook.is_left).map(|(_, up)| up);
        let ids = successors(Some(self.tree.id(place)), up)
            .take(CLIMB_MAX)
            .find_map(|second| Some([self.ancestor_beside(previous, second)?, second]))?;
        let [first, second] = ids.map(|id| self.log.origins(id).map(|(_, right)| right));
        let [(a, a_hidden), (b, b_hidden)] = ids.map(|id| self.quote(id));
        Some(Tie {
            at: self.tree.before(place, &self.log.agents).into(),
            siblings: [(self.element_id(ids[0]), a), (self.element_id(ids[1]), b)],
            hidden: [a_hidden, b_hidden],
            is_by_id: first == second,
        })
    }

    /// The sibling of `second` whose subtree ends with `last`. Only right children lead up to it.
    fn ancestor_beside(&self, mut last: Id, second: Id) -> Option<Id> {
        let (wanted, parent) = self.hook(second);
        for _ in 0..CLIMB_MAX {
            // Within a run, each element is the right child of the previous one.
            let agent = self.log.agents.get(last.agent as usize)?;
            let start = Id { seq: agent.runs[agent.run_at(last.seq)].seq, ..last };
            if !wanted.is_left && (start..last).contains(&parent) {
                return Some(parent.plus(1));
            }
            let (hook, up) = self.hook(start);
            if hook == wanted {
                return Some(start);
            }
            last = (!hook.is_left).then_some(up)?;
        }
        None
    }

    /// An element's hook, and the local identity of its parent.
    fn hook(&self, id: Id) -> (Hook, Id) {
        let (left, right) = self.log.origins(id).unwrap_or((Id::EDGE, Id::EDGE));
        let is_left = self.log.origins(right).is_some_and(|(origin, _)| origin == left);
        let up = if is_left { right } else { left };
        (Hook { parent: (!up.is_edge()).then(|| self.element_id(up)), is_left }, up)
    }

    /// What a replica wrote from an element on. Deleted scalars count only if there are no others, and come with
    /// the anchors around them.
    fn quote(&mut self, first: Id) -> (String, Option<[Anchor; 2]>) {
        let start = self.tree.locate(first);
        let is_later = |id: Id| id.agent == first.agent && id.seq >= first.seq;
        // A new line begins with its line break, and its words are typed before that.
        let earlier = successors(start, |&place| self.tree.previous(place)).take(LINE_MAX);
        let start = earlier.take_while(|&place| is_later(self.tree.id(place))).last();
        let own = self.places_from(start).take_while(|&place| is_later(self.tree.id(place)));
        let mut places: Vec<Place> = own.take(QUOTE_MAX as usize).collect();
        if places.iter().any(|&place| self.is_visible(place)) {
            places.retain(|&place| self.is_visible(place));
        }
        let anchor = |&place: &Place, bias| Anchor {
            element: Some(self.element_id(self.tree.id(place))),
            bias,
        };
        let ends = places.first().filter(|&&place| !self.is_visible(place)).zip(places.last());
        let hidden = ends.map(|(from, to)| [anchor(from, Bias::After), anchor(to, Bias::Before)]);
        (places.into_iter().map(|place| self.scalar(place)).collect(), hidden)
    }

    fn places_from(&self, first: Option<Place>) -> impl Iterator<Item = Place> + '_ {
        successors(first, |&place| self.tree.after(place))
    }

    fn is_visible(&self, place: Place) -> bool {
        self.tree.span(place).dels == 0
    }

    fn scalar(&self, place: Place) -> char {
        let span = self.tree.span(place);
        let content = &self.log.agents[span.agent as usize].content;
        content.slice(span.text + place.offset, 1).chars().next().unwrap_or_default()
    }

    fn element_id(&self, id: Id) -> ElementId {
        ElementId { replica: self.log.name(id.agent), seq: id.seq }
    }
}
