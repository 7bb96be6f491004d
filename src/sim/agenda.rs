//! The pending events, in order of (time, sequence number).

use crate::base::{ClientId, Micros, NodeId};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Something that is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Due {
    /// The message at this place of the slab arrives or is lost, if it is still due at that moment.
    Flight(u32),
    /// A node checks its timers, if it is still due to wake at that moment.
    Wake(NodeId),
    /// A client's pause or timeout ends, if it is still due at that moment.
    Client(ClientId),
    /// A client renews what it holds.
    KeepAlive(ClientId),
}

impl Due {
    const KIND_BITS: u32 = 30;

    fn pack(self) -> u32 {
        match self {
            Due::Flight(place) => place,
            Due::Wake(node) => 1 << Self::KIND_BITS | u32::from(node.0),
            Due::Client(client) => 2 << Self::KIND_BITS | client,
            Due::KeepAlive(client) => 3 << Self::KIND_BITS | client,
        }
    }

    fn unpack(code: u32) -> Due {
        let number = code & ((1 << Self::KIND_BITS) - 1);
        match code >> Self::KIND_BITS {
            0 => Due::Flight(number),
            1 => Due::Wake(NodeId(number as u16)),
            2 => Due::Client(number),
            _ => Due::KeepAlive(number),
        }
    }
}

/// A priority queue. Entries are never removed early. The code that takes one out checks whether it
/// still applies.
///
/// An entry is one integer: time, sequence number and [`Due`], from the high bits to the low ones.
/// Every message passes through this queue, and moving entries is its main cost.
#[derive(Clone, Debug, Default)]
pub(super) struct Agenda {
    heap: BinaryHeap<Reverse<u128>>,
    entered: u32,
    taken: u32,
    /// The time of the last entry taken out.
    taken_at: Option<Micros>,
    /// That entry is still the top of the heap. Most events enter a new one, and replacing the top
    /// moves fewer entries than removing one and adding one.
    top_is_taken: bool,
}

impl Agenda {
    #[inline]
    pub(super) fn enter(&mut self, at: Micros, due: Due) {
        let order = u64::from(self.entered) << 32 | u64::from(due.pack());
        let entry = u128::from(at.0) << 64 | u128::from(order);
        if !std::mem::take(&mut self.top_is_taken) {
            self.heap.push(Reverse(entry));
        } else if let Some(mut top) = self.heap.peek_mut() {
            *top = Reverse(entry);
        }
        self.entered = self.entered.wrapping_add(1);
    }

    #[inline]
    pub(super) fn next_at(&self) -> Micros {
        debug_assert!(!self.top_is_taken, "the last entry is not finished");
        self.heap.peek().map_or(Micros::NEVER, |Reverse(entry)| Micros((entry >> 64) as u64))
    }

    /// Takes out the next entry. The caller carries it out, and then calls [`Agenda::finish`].
    #[inline]
    pub(super) fn take(&mut self) -> Option<(Micros, Due)> {
        let Reverse(entry) = *self.heap.peek()?;
        self.top_is_taken = true;
        let at = Micros((entry >> 64) as u64);
        self.taken = self.taken.wrapping_add(1);
        self.taken_at = Some(at);
        Some((at, Due::unpack(entry as u32)))
    }

    #[inline]
    pub(super) fn finish(&mut self) {
        if std::mem::take(&mut self.top_is_taken) {
            self.heap.pop();
        }
    }

    /// How many entries have been taken out, including those that no longer applied.
    pub(super) fn taken(&self) -> u32 {
        self.taken
    }

    /// Whether an entry of the moment `at` has been taken out.
    pub(super) fn has_begun(&self, at: Micros) -> bool {
        self.taken_at == Some(at)
    }

    pub(super) fn len(&self) -> usize {
        self.heap.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_ordered_by_time_then_by_insertion() {
        let mut agenda = Agenda::default();
        let entries = [
            (5, Due::Client(9_999)),
            (3, Due::Wake(NodeId(100))),
            (5, Due::Flight(1 << 29)),
            (0, Due::Flight(0)),
            (3, Due::Client(0)),
        ];
        for (at, due) in entries {
            agenda.enter(Micros(at), due);
        }
        let mut sorted = entries;
        sorted.sort_by_key(|(at, _)| *at);
        for (at, due) in sorted {
            assert_eq!(agenda.next_at(), Micros(at));
            assert_eq!(agenda.take(), Some((Micros(at), due)));
            agenda.finish();
        }
        assert_eq!((agenda.next_at(), agenda.take()), (Micros::NEVER, None));
    }
}
