//! The replicated log. Indexes start at 1, and a snapshot may replace the oldest entries.
//!
//! Each slot holds a digest of the whole log up to it, so that "these two logs are the same up
//! to here" (the log matching property, section 5.3) is one comparison.

use super::config::Config;
use crate::base::checks::partition_point;
use crate::base::{Digest, Display, HashAs, Identity, RequestId, Schema, Seq, SerializeAs, schema};
use crate::protocol::machine::INTERNAL;
use serde::{Deserialize, Serialize};
use std::hash::Hash;
use std::sync::Arc;

/// How many requests a note about some entries names.
const COMMANDS_NOTED: usize = 8;

/// A place in a log: an entry's term and index. Ordered as section 5.4.1 orders logs by their
/// last entries: the later term first, then the longer log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[derive(Serialize, Deserialize, Schema, Display)]
#[display("{index}/{term}")]
pub struct Position {
    /// The term of the entry; 0 before the first one.
    pub term: u64,
    /// The index of the entry; 0 before the first one.
    pub index: u64,
}

/// The content of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Display)]
pub enum Payload<O> {
    /// Nothing: a new leader's first entry (section 8).
    #[display("no-op")]
    Noop,
    /// A client's command.
    #[display("{op}")]
    Command {
        /// The client's request.
        id: RequestId,
        /// The operation.
        op: O,
    },
    /// A new configuration (section 6).
    #[display("{_0}")]
    Config(Arc<Config>),
}

/// An entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, HashAs, SerializeAs, Display)]
#[hash(term, digest)]
#[display("{payload}")]
#[json({ term, kind: self.kind(), text: self.to_string(), request: self.request() })]
#[json_bound(O: std::fmt::Display)]
pub struct Entry<O> {
    term: u64,
    /// Digest of the payload, computed once when the entry is created.
    digest: u64,
    payload: Payload<O>,
}

impl<O: Hash> Entry<O> {
    /// An entry of `term`.
    pub fn new(term: u64, payload: Payload<O>) -> Entry<O> {
        Entry { term, digest: Digest::of(&payload), payload }
    }
}

impl<O> Entry<O> {
    /// The term in which a leader made it.
    pub fn term(&self) -> u64 {
        self.term
    }

    /// The entry's content.
    pub fn payload(&self) -> &Payload<O> {
        &self.payload
    }

    /// The client's request in this entry.
    pub(super) fn request(&self) -> Option<RequestId> {
        match self.payload {
            Payload::Command { id, .. } if id != INTERNAL => Some(id),
            _ => None,
        }
    }

    /// The entry's kind in one word, for views.
    pub fn kind(&self) -> &'static str {
        match self.payload {
            Payload::Noop => "noop",
            Payload::Command { .. } => "command",
            Payload::Config(_) => "config",
        }
    }
}

schema!(Entry<O> as "Entry" with request: Option<RequestId> {
    "description": "An entry of the log: its term, its kind, what it says in words, and \
                    the client's request that it stands for.",
    "type": "object",
    "properties": {
        "term": { "type": "integer", "minimum": 1 },
        "kind": { "enum": ["noop", "command", "config"] },
        "text": { "type": "string" },
        "request": request
    },
    "required": ["term", "kind", "text", "request"]
});

/// An entry in a log. Its chain covers its term, its content and all entries before it.
#[derive(Debug, Identity)]
#[identity(chain)]
pub(super) struct Slot<O> {
    pub term: u64,
    /// Digest of the log up to and including this entry.
    pub chain: u64,
    pub entry: Arc<Entry<O>>,
}

impl<O> Clone for Slot<O> {
    fn clone(&self) -> Slot<O> {
        Slot { term: self.term, chain: self.chain, entry: Arc::clone(&self.entry) }
    }
}

/// The log of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log<O> {
    slots: Seq<Slot<O>>,
    /// The entry before the first one held: the snapshot's last, or 0/0.
    base: Position,
    base_chain: u64,
}

impl<O> Default for Log<O> {
    fn default() -> Log<O> {
        Log::after(Position::default(), 0)
    }
}

/// Builds a log from its entries, for a program that stores them itself.
impl<O> FromIterator<Arc<Entry<O>>> for Log<O> {
    fn from_iter<I: IntoIterator<Item = Arc<Entry<O>>>>(entries: I) -> Log<O> {
        Log::restored(Position::default(), 0, entries)
    }
}

impl<O> Log<O> {
    /// The log whose stored `entries` follow a snapshot's `last` entry and `chain`.
    pub fn restored(
        last: Position,
        chain: u64,
        entries: impl IntoIterator<Item = Arc<Entry<O>>>,
    ) -> Log<O> {
        let mut log = Log::after(last, chain);
        for entry in entries {
            log.push(entry);
        }
        log
    }

    /// An empty log that continues after `base`, whose digest is `chain`.
    pub(super) fn after(base: Position, chain: u64) -> Log<O> {
        Log { slots: Seq::starting_at(base.index.saturating_add(1)), base, base_chain: chain }
    }

    /// The index of the first entry held.
    pub fn first_index(&self) -> u64 {
        self.slots.start()
    }

    /// The index of the last entry; 0 when there never was one.
    pub fn last_index(&self) -> u64 {
        self.slots.end() - 1
    }

    /// The position of the last entry.
    pub fn last(&self) -> Position {
        self.slots
            .last()
            .map_or(self.base, |slot| Position { term: slot.term, index: self.last_index() })
    }

    /// The last entry that is not held any more: the snapshot's, or 0/0.
    pub fn base(&self) -> Position {
        self.base
    }

    /// The term of the entry at `index`, as far as it is known.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        if index == self.base.index {
            return Some(self.base.term);
        }
        self.slots.at(index).map(|slot| slot.term)
    }

    /// The digest of the log up to `index`, as far as it is known.
    pub fn chain_at(&self, index: u64) -> Option<u64> {
        if index == self.base.index {
            return Some(self.base_chain);
        }
        self.slots.at(index).map(|slot| slot.chain)
    }

    /// The entry at `index`, if it is held.
    pub fn entry(&self, index: u64) -> Option<&Arc<Entry<O>>> {
        self.slots.at(index).map(|slot| &slot.entry)
    }

    pub(super) fn slot(&self, index: u64) -> Option<&Slot<O>> {
        self.slots.at(index)
    }

    /// The entries of `from..=to` that are held.
    pub fn entries(&self, from: u64, to: u64) -> impl Iterator<Item = &Arc<Entry<O>>> + '_ {
        self.slots.range(from, to.saturating_add(1)).map(|slot| &slot.entry)
    }

    /// The newest requests among the entries `from..=to`, newest first: index, term, client and serial number. Each
    /// commit keeps them in a note, so they are few and have no field names.
    pub(super) fn commands(&self, from: u64, to: u64) -> Vec<(u64, u64, u32, u64)> {
        let command = |index| {
            let entry = self.entry(index)?;
            entry.request().map(|id| (index, entry.term, id.client, id.serial))
        };
        (from..=to).rev().filter_map(command).take(COMMANDS_NOTED).collect()
    }

    /// Appends an entry. Returns its index and the digest of the log up to it.
    pub(super) fn push(&mut self, entry: Arc<Entry<O>>) -> (u64, u64) {
        let before = self.slots.last().map_or(self.base_chain, |slot| slot.chain);
        let chain = Digest::of(&(before, entry.term, entry.digest));
        let index = self.slots.end();
        self.slots.push(Slot { term: entry.term, chain, entry });
        (index, chain)
    }

    /// Drops the entries from `from` on.
    pub(super) fn truncate(&mut self, from: u64) {
        self.slots.truncate(from);
    }

    /// Drops the entries up to `to`, which a snapshot now covers.
    pub(super) fn compact(&mut self, to: u64) {
        if let (Some(term), Some(chain)) = (self.term_at(to), self.chain_at(to))
            && to > self.base.index
        {
            self.slots.drop_before(to + 1);
            self.base = Position { term, index: to };
            self.base_chain = chain;
        }
    }

    /// The first index in `low..=high` whose term is at least `term`, or `high + 1`. Terms never
    /// decrease along a log, so this is a binary search.
    fn first_with_term(&self, term: u64, low: u64, high: u64) -> u64 {
        let is_earlier = |index| self.term_at(index).is_none_or(|found| found < term);
        partition_point(low..high.saturating_add(1), is_earlier)
    }

    /// The first index held of the term of the entry at `index`.
    pub(super) fn start_of_term(&self, index: u64) -> u64 {
        let term = self.term_at(index).unwrap_or(0);
        self.first_with_term(term, self.base.index, index)
    }

    /// The last index up to `high` whose term is at most `term`, if one is known.
    pub(super) fn last_up_to_term(&self, term: u64, high: u64) -> Option<u64> {
        let high = high.min(self.last_index());
        let next = self.first_with_term(term.saturating_add(1), self.base.index, high);
        next.checked_sub(1).filter(|index| *index >= self.base.index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[u64]) -> Log<u8> {
        let mut log = Log::default();
        for term in terms {
            log.push(Arc::new(Entry::new(*term, Payload::Noop)));
        }
        log
    }

    #[test]
    fn equal_chains_mean_equal_prefixes() {
        let (a, b, c) = (log(&[1, 1, 2]), log(&[1, 1, 3]), log(&[1, 2, 2]));
        assert_eq!(a.chain_at(2), b.chain_at(2));
        assert_ne!(a.chain_at(3), b.chain_at(3));
        assert_ne!(a.chain_at(3), c.chain_at(3));
        assert_eq!(a.chain_at(4), None);
    }

    #[test]
    fn compaction_keeps_what_the_last_dropped_entry_was() {
        let mut log = log(&[1, 1, 2, 3]);
        let chain = log.chain_at(2);
        log.compact(2);
        assert_eq!((log.first_index(), log.last_index()), (3, 4));
        assert_eq!((log.term_at(2), log.chain_at(2)), (Some(1), chain));
        assert_eq!((log.term_at(1), log.term_at(0)), (None, None));
        log.compact(4);
        assert_eq!(log.last(), Position { term: 3, index: 4 });
        log.push(Arc::new(Entry::new(5, Payload::Noop)));
        assert_eq!(log.last(), Position { term: 5, index: 5 });
    }

    #[test]
    fn terms_are_found_by_halving() {
        let log = log(&[1, 1, 2, 2, 2, 5]);
        assert_eq!(log.start_of_term(5), 3);
        assert_eq!(log.start_of_term(6), 6);
        assert_eq!(log.last_up_to_term(2, 6), Some(5));
        assert_eq!(log.last_up_to_term(4, 6), Some(5));
        assert_eq!(log.last_up_to_term(1, 1), Some(1));
        assert_eq!(log.last_up_to_term(0, 6), Some(0));
        assert_eq!(log.last_up_to_term(9, 99), Some(6));
    }

    #[test]
    fn logs_are_ordered_by_last_term_then_length() {
        let at = |term, index| Position { term, index };
        assert!(at(2, 1) > at(1, 9) && at(2, 3) > at(2, 2));
    }
}
