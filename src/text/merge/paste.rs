//! Recognises a paste of text that was cut before, and records it as a move.

use super::journal::Journal;
use super::layout::Layout;
use super::moves::{Homes, Letters, Moves, deleted_by, pieces};
use super::touches::plus;
use crate::text::oplog::Op;
use crate::text::{ElementId, ME, Replica};

/// The operations that deleted one range of the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cut {
    /// The first operation.
    pub first: ElementId,
    /// How many there are.
    pub len: u32,
}

impl Cut {
    /// A cut that [`Cut::since`] has returned earlier, on any replica.
    pub fn new(first: ElementId, len: u32) -> Cut {
        Cut { first, len }
    }

    /// The ranges that a replica has deleted from its operation `since` on.
    pub fn since(replica: &mut Replica, since: u32) -> Vec<Cut> {
        let own = &replica.log.agents[ME as usize];
        let pieces: Vec<_> = own.pieces(ME, since.min(own.next), own.next).collect();
        let (mut cuts, mut last_index) = (Vec::<Cut>::new(), None);
        for piece in pieces {
            let place = piece.targets().and_then(|(target, _)| replica.tree.locate(target));
            let index = place.map(|place| replica.tree.before(place, &replica.log.agents).chars);
            let first = ElementId { replica: replica.name(), seq: piece.seq };
            match cuts.last_mut() {
                _ if index.is_none() => {}
                Some(cut) if index == last_index => cut.len += piece.len,
                _ => cuts.push(Cut { first, len: piece.len }),
            }
            last_index = index;
        }
        cuts
    }
}

impl Journal {
    /// Records each insertion from our operation `since` on as a move, if it repeats a cut whose text is still gone.
    /// Blanks at the ends do not count. Of the cuts with the same text, only the first is tried.
    pub fn record_pastes(&mut self, replica: &Replica, since: u32, cuts: &[Cut]) {
        let own = &replica.log.agents[ME as usize];
        for piece in own.pieces(ME, since.min(own.next), own.next) {
            let Op::Insert { text, .. } = piece.op else {
                continue;
            };
            let (pasted, blanks) = trim(own.content.slice(text, piece.len));
            let len = pasted.chars().count() as u32;
            let same = cuts.iter().filter(|cut| len > 0 && cut.len >= len).find_map(|cut| {
                let text = text_of(replica, &deleted_by(replica, cut.first, cut.len)?)?;
                let (text, cut_blanks) = trim(&text);
                let moved = [0, 1].map(|side| blanks[side].min(cut_blanks[side]));
                (text == pasted).then(|| (plus(cut.first, cut_blanks[0]), moved))
            });
            if let Some((cut, moved)) = same.filter(|&(cut, _)| self.is_gone(replica, cut, len)) {
                self.append_move(replica, cut, piece.seq + blanks[0], len, moved);
            }
        }
    }

    /// Whether neither an undo nor an earlier paste has brought the text of a cut back.
    fn is_gone(&self, replica: &Replica, cut: ElementId, len: u32) -> bool {
        let (layout, moves) = (Layout::new(replica), Moves::new(self, replica));
        let homes = Homes::new(&moves, &layout);
        let source = deleted_by(replica, cut, len).unwrap_or_default();
        let mut places = source.iter().flat_map(|&(first, len)| layout.locate(first, len));
        let mut originals = source.iter().flat_map(|&(first, len)| moves.originals(first, len));
        places.all(|(_, place)| layout.is_hidden(&place))
            && originals.all(|letters| homes.find(letters).is_none())
    }
}

/// The text without the blanks at its ends, and their number at each end.
fn trim(text: &str) -> (&str, [u32; 2]) {
    let is_blank = |letter: &char| letter.is_whitespace();
    let counts = [
        text.chars().take_while(is_blank).count(),
        text.chars().rev().take_while(is_blank).count(),
    ];
    (text.trim(), counts.map(|count| count as u32))
}

fn text_of(replica: &Replica, letters: &[Letters]) -> Option<String> {
    let mut text = String::new();
    for &(first, len) in letters {
        let agent = replica.log.find(first.replica)?;
        for piece in pieces(replica, first, len)? {
            if let Op::Insert { text: at, .. } = piece.op {
                text.push_str(replica.log.agents[agent as usize].content.slice(at, piece.len));
            }
        }
    }
    Some(text)
}
