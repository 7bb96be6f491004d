//! Notes for readers of a run, on what only the causal order of the writes can tell.

use super::super::{Item, Key, WriteId};
use super::oracle::Number;
use super::state::{Invariants, Waiting};
use crate::base::{RequestId, explain};
use serde_json::json;

impl Invariants {
    /// A coordinator answers a read with `item`.
    pub(super) fn note_answer(&self, request: RequestId, key: &Key, item: Option<&Item>) {
        let waiting = self.clients.get(&request.client).filter(|it| it.request == request);
        if let Some(waiting) = waiting.filter(|_| explain::is_on()) {
            let heads = item.map_or_else(Vec::new, |item| self.numbers(item));
            self.note_missed(key, &heads, waiting);
        }
    }

    /// Notes a write that was confirmed before a read began, if the read's `heads` miss it.
    pub(super) fn note_missed(&self, key: &Key, heads: &[Number], waiting: &Waiting) {
        let Some(record) = self.keys.get(key).filter(|_| explain::is_on()) else { return };
        let is_known = |write: Number, lww: bool| {
            self.respects(&record.dropped, heads, write, lww)
                || self.sees(&record.reaped, write, lww)
        };
        // A later timestamp hides a write from the reader, unless it is that of a later write.
        let is_overwritten = |write: Number| {
            self.lww && heads.iter().chain(&record.reaped).any(|other| *other > write)
        };
        let stale = waiting.confirmed.iter().copied().rfind(|write| !is_known(*write, self.lww));
        let is_lost = |write: &Number| !is_known(*write, false) && !is_overwritten(*write);
        if let Some(write) = stale.or_else(|| waiting.last_confirmed.filter(is_lost)) {
            let is_overtaken = is_known(write, self.lww);
            let write = self.oracle.id(write);
            explain::note("missed", || json!({ "write": write, "is_overtaken": is_overtaken }));
        }
    }

    /// Notes whether the client of the `winner` knew of the write that a timestamp drops. `item` is
    /// what the node stores now: the oracle may not know the winner yet.
    pub(super) fn note_overtaken(&self, item: Option<&Item>, lost: WriteId, winner: WriteId) {
        explain::note("overtaken", || {
            let mut versions = item.into_iter().flat_map(|item| item.siblings().iter());
            let read = versions.find(|it| it.id() == winner).map_or(&[][..], |it| it.read());
            let past: Vec<Number> = read.iter().filter_map(|id| self.oracle.number(*id)).collect();
            let lost = self.oracle.number(lost);
            json!({ "was_read": lost.is_some_and(|lost| self.sees(&past, lost, false)) })
        });
    }
}
