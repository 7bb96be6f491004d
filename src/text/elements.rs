//! Lists every element with its origins, for pages that show how the order arises.

use super::Replica;
use super::id::{ElementId, Id};
use std::ops::Range;

/// One scalar that was ever inserted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Element {
    /// Its identity.
    pub id: ElementId,
    /// The scalar.
    pub letter: char,
    /// The left origin. `None` means the start of the document.
    pub left: Option<ElementId>,
    /// The right origin: the next element at that time, deleted or not. `None` means the end of the document.
    pub right: Option<ElementId>,
    /// Whether it is in the text; if not, it was deleted.
    pub visible: bool,
}

impl Replica {
    /// The ids of all elements in document order, as ranges, and whether each range is visible. That is
    /// much faster than [`elements`](Replica::elements).
    #[doc(hidden)]
    pub fn id_ranges(&self) -> impl Iterator<Item = (Range<ElementId>, bool)> + '_ {
        self.tree.spans().map(|span| {
            let first = ElementId { replica: self.log.name(span.agent), seq: span.seq };
            (first..ElementId { seq: span.seq + span.len, ..first }, span.dels == 0)
        })
    }

    /// All elements in document order, deleted ones included.
    #[doc(hidden)]
    pub fn elements(&self) -> impl Iterator<Item = Element> + '_ {
        let name = |id: Id| {
            (!id.is_edge()).then(|| ElementId { replica: self.log.name(id.agent), seq: id.seq })
        };
        self.tree.spans().flat_map(move |span| {
            let letters = self.slice(span).chars().zip(0..);
            letters.filter_map(move |(letter, offset)| {
                let id = span.id(offset);
                let (left, right) = self.log.origins(id)?;
                Some(Element {
                    id: name(id)?,
                    letter,
                    left: name(left),
                    right: name(right),
                    visible: span.dels == 0,
                })
            })
        })
    }
}
