//! The checker: it compares the nodes' reports with the causal order of all writes. It also counts
//! anomalies that the store allows.

mod clients;
mod copies;
mod counts;
mod notes;
mod oracle;
mod state;
mod watch;

pub use state::Invariants;

use super::{Basis, Clocks, Context, Key, Kv, Message, Milestone, Op, Reply, Resolver};
use crate::base::{Monitor, NodeId, RequestId, Violation};
use state::Waiting;
use std::sync::Arc;
use watch::Watch;

impl Monitor<Kv> for Invariants {
    const NAMES: &'static [&'static str] = watch::PROPERTIES;

    const TALLIES: &'static [&'static str] = counts::NAMES;

    fn observe(
        &mut self,
        node: NodeId,
        core: &Kv,
        milestone: &Milestone,
        found: &mut Vec<Violation>,
    ) {
        let options = core.options();
        self.lww = options.resolver == Resolver::Lww;
        let mut watch = Watch { node, all: self, found };
        match milestone {
            Milestone::Wrote { version, dot, context, item } => {
                watch.on_write(version, *dot, context.as_deref(), item);
            }
            Milestone::Took { item, sent, .. } => {
                watch.on_merge(item, &watch.all.numbers(sent), true)
            }
            Milestone::Knew { item, sent } => watch.on_merge(item, &watch.all.numbers(sent), false),
            Milestone::Dropped { item } => watch.on_release(item),
            Milestone::Reaped { item } => watch.on_reap(item),
            Milestone::Acknowledged { request, key, write, .. } => {
                watch.on_acknowledgement(*request, key, *write);
            }
            Milestone::Asked { request, key } => {
                let record = self.keys.get(key);
                let acknowledged =
                    record.map_or_else(Vec::new, |record| record.acknowledged.clone());
                self.reads.insert((*request, node), acknowledged);
            }
            Milestone::Answered { request, key, item, .. } => {
                let promised = options.quorums_meet()
                    && options.clocks == Clocks::Dvv
                    && options.resolver != Resolver::Lww;
                watch.on_read(*request, key, item.as_deref(), promised);
                self.note_answer(*request, key, item.as_deref());
            }
            Milestone::Overtaken { key, lost, winner } => {
                self.note_overtaken(core.item(key).map(Arc::as_ref), *lost, *winner);
            }
            Milestone::QuorumMissed { request, .. } => {
                self.reads.remove(&(*request, node));
            }
            Milestone::RingChanged { .. } => self.quorums_changed = true,
            // This node was removed, and has deleted its data.
            Milestone::Reborn { .. } if self.has_data(node) => self.crashed(node, true),
            _ => {}
        }
    }

    fn asked(&mut self, id: RequestId, op: &Op, _stamp: &Option<Arc<Context>>) {
        if let Some(Basis::Context(_)) = op.basis() {
            self.scripted.insert(id);
        }
        let record = op.key().and_then(|key| self.keys.get(key));
        let session = record.and_then(|record| record.sessions.get(&id.client));
        let waiting = Waiting {
            request: id,
            confirmed: record.map_or_else(Vec::new, |record| record.confirmed.clone()),
            last_confirmed: record.and_then(|record| record.last_confirmed),
            session: session.cloned().unwrap_or_default(),
            written: None,
        };
        self.clients.insert(id.client, waiting);
    }

    fn answered(&mut self, id: RequestId, reply: &Reply, _found: &mut Vec<Violation>) {
        let waiting = self.clients.remove(&id.client);
        let Some(waiting) = waiting.filter(|waiting| waiting.request == id) else { return };
        match reply {
            Reply::Stored(context) => self.on_confirmation(id.client, &context.key, &waiting),
            Reply::Found(found) => self.on_read_response(id.client, &found.context, &waiting),
            Reply::Changed | Reply::AskAnother | Reply::Refused(_) => {}
        }
    }

    fn sent(&mut self, message: &Message) {
        if let Message::Handoff(parcel) = message {
            let heads = self.numbers(&parcel.item);
            self.record(parcel.item.key()).in_flight.push(heads);
        }
    }

    fn ended(&mut self, to: NodeId, message: &Message, found: &mut Vec<Violation>) {
        let Message::Handoff(parcel) = message else { return };
        let (key, heads) = (parcel.item.key(), self.numbers(&parcel.item));
        let record = self.record(key);
        if let Some(place) = record.in_flight.iter().position(|other| *other == heads) {
            record.in_flight.swap_remove(place);
        }
        // If the message had the last copy, then the node that has deleted its own is the cause.
        let node = record.released_by.unwrap_or(to);
        Watch { node, all: self, found }.check_lost(key);
    }

    fn tallies(&self) -> Vec<u64> {
        self.counts.to_vec()
    }

    fn exemptions(&self) -> Vec<String> {
        let mut notes = Vec::new();
        if self.unchecked_reads > 0 {
            notes.push(format!(
                "“quorum intersection” was not checked for {} of the reads. They came after a change \
                 of the ring or the loss of a disk, so they may miss a confirmed write",
                self.unchecked_reads
            ));
        }
        notes
    }

    fn unchecked(&self) -> Vec<String> {
        let forged = self.keys.iter().filter(|(_, record)| record.forged);
        Vec::from_iter(forged.map(|(key, _)| {
            format!(
                "The checks of the key {key} ended early: the script gave a context with writes \
                 that did not exist"
            )
        }))
    }

    fn weight(&self) -> usize {
        let keys = self.keys.len() * 96 + self.reads.len() * 128 + self.reported.len() * 16;
        size_of::<Self>() + self.oracle.weight() + keys
    }

    fn crashed(&mut self, node: NodeId, disk_lost: bool) {
        self.reads.retain(|(_, at), _| *at != node);
        if !disk_lost {
            return;
        }
        (self.lost_until, self.quorums_changed) = (self.oracle.next(), true);
        let keys: Vec<Key> = self.keys.keys().cloned().collect();
        for key in keys {
            self.record(&key).held.retain(|(at, _)| *at != node);
            self.remove_lost(&key);
        }
    }
}
