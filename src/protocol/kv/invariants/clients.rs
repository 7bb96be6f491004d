//! Checks the responses that clients receive. Most anomalies are only counted, since the store does
//! not promise to avoid them.

use super::super::{Context, Key};
use super::counts::{self, count_guarantee};
use super::oracle::Number;
use super::state::{Invariants, Waiting};
use crate::base::ClientId;
use std::sync::Arc;

impl Invariants {
    /// A client learns that its write is stored.
    pub(super) fn on_confirmation(&mut self, client: ClientId, key: &Key, waiting: &Waiting) {
        let (Some(write), Some(record)) = (waiting.written, self.keys.get(key)) else { return };
        let is_replaced = self.sees(&record.confirmed, write, self.lww)
            || self.sees(&record.reaped, write, self.lww);
        let mut confirmed = record.confirmed.clone();
        if !is_replaced {
            confirmed.retain(|other| !self.sees(&[write], *other, self.lww));
            confirmed.extend((!self.sees(&record.dropped, write, false)).then_some(write));
        }
        let record = self.record(key);
        record.confirmed = confirmed;
        record.last_confirmed = Some(write);
        record.sessions.entry(client).or_default().written = Some(write);
        let session = Arc::new(waiting.session.clone());
        self.oracle.change(write, |write| write.before = Some(session));
    }

    /// A client has the response to a read.
    pub(super) fn on_read_response(
        &mut self,
        client: ClientId,
        context: &Context,
        waiting: &Waiting,
    ) {
        self.counts[counts::READS] += 1;
        let Some(record) = self.keys.get(&context.key).map(Arc::clone) else { return };
        let heads = context.read.iter().filter_map(|id| self.oracle.number(*id));
        let heads: Vec<Number> = heads.collect();
        self.note_missed(&context.key, &heads, waiting);
        let is_lost = |write: Number| self.oracle.write(write).is_some_and(|write| write.lost);
        let is_known = |write: Number, lww: bool| {
            self.respects(&record.dropped, &heads, write, lww)
                || self.sees(&record.reaped, write, lww)
        };
        let sees = |write: &Number| is_known(*write, self.lww) || is_lost(*write);
        let is_stale = !waiting.confirmed.iter().all(sees);
        let session = record.sessions.get(&client).cloned().unwrap_or_default();
        // A client that finds a later timestamp in place of its write has not seen its write.
        let sees_own = session.written.map(|write| is_known(write, false));
        let is_monotonic = (!session.read.is_empty()).then(|| session.read.iter().all(sees));
        // For each version that the client sees, whether what its writer knew before comes before it.
        let comes_before =
            |write: &Number| (is_known(*write, false) || is_lost(*write)) && !heads.contains(write);
        let writes = heads.iter().filter_map(|head| self.oracle.write(*head));
        let orders = writes.filter_map(|write| write.before.as_deref()).map(|before| {
            let after_write = before.written.as_ref().map(comes_before);
            let after_read = !before.read.is_empty();
            (after_write, after_read.then(|| before.read.iter().all(comes_before)))
        });
        let orders: Vec<_> = orders.collect();
        let counts = &mut self.counts;
        counts[counts::STALE_READS] += u64::from(is_stale);
        count_guarantee(counts, sees_own, counts::OWN_WRITE_SEEN);
        count_guarantee(counts, is_monotonic, counts::READ_FORWARD);
        for (after_write, after_read) in orders {
            count_guarantee(counts, after_write, counts::WRITES_IN_ORDER);
            count_guarantee(counts, after_read, counts::WRITE_AFTER_READ);
        }
        self.record(&context.key).sessions.entry(client).or_default().read = heads;
    }
}
