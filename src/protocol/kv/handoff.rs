//! Handing over keys: those that a node stored in place of another one (Dynamo, section 4.6), and
//! those that it no longer stores after the ring has changed (section 4.9).

use super::message::{Bits, LIST_MAX, Message, Parcel};
use super::state::{Kv, Out, Owed};
use super::{Item, Key, Milestone, Mutant, ReceiveReason};
use crate::base::{NodeId, explain};
use std::sync::Arc;

/// After how many heartbeats a key is sent again if its arrival was not confirmed.
const RETRY_BEATS: u64 = 4;

impl Kv {
    /// Remembers that this node has to hand over an item that it does not store for itself: to the
    /// node that it stands in for. If that node is no replica by this node's ring, then to all replicas.
    pub(super) fn stand_in(&mut self, item: &Item, hint: Option<NodeId>, out: &mut Out) {
        let replicas = self.replicas(item.position()).to_vec();
        let owner = hint.filter(|owner| replicas.contains(owner));
        let to = owner.map_or(replicas, |owner| vec![owner]);
        let owed = Arc::make_mut(&mut self.disk.owed);
        let known = owed.entry(Arc::clone(item.key())).or_insert(Owed { to: Vec::new(), sent: 0 });
        let new: Vec<NodeId> = to.into_iter().filter(|node| !known.to.contains(node)).collect();
        known.to.extend(&new);
        known.sent = 0;
        if let Some(owner) = owner.filter(|_| !new.is_empty()) {
            out.milestone(Milestone::Hinted { key: Arc::clone(item.key()), owner });
        }
    }

    /// Sends the keys that this node has to hand over to those nodes that seem to be up.
    pub(super) fn hand_over(&mut self, out: &mut Out) {
        let beat = self.disk.beat;
        let is_due = |owed: &Owed| owed.sent == 0 || beat >= owed.sent + RETRY_BEATS;
        let due = self.disk.owed.iter().filter(|(_, owed)| is_due(owed)).map(|(key, owed)| {
            let up = owed.to.iter().filter(|node| !self.is_suspect(**node));
            (Arc::clone(key), up.copied().collect::<Vec<NodeId>>())
        });
        let due: Vec<_> = due.filter(|(_, up)| !up.is_empty()).take(LIST_MAX).collect();
        for (key, up) in due {
            let Some(item) = self.item(&key).map(Arc::clone) else {
                Arc::make_mut(&mut self.disk.owed).remove(&key);
                continue;
            };
            for node in up {
                let parcel = Parcel { heard: self.beat_of(node), item: Arc::clone(&item) };
                out.send(node, Message::Handoff(parcel));
            }
            if let Some(owed) = Arc::make_mut(&mut self.disk.owed).get_mut(&key) {
                owed.sent = beat;
            }
            // Section 4.6: the local copy stays until "the transfer succeeds". See `on_handed_off`.
            if !self.keeps(item.position()) && self.options.acts(Mutant::EarlyHintDrop) {
                self.release(&item, out);
            }
        }
    }

    /// Versions of a key arrive, from a read repair or a handoff. The node merges them with its own, and
    /// confirms a handoff.
    pub(super) fn on_parcel(
        &mut self,
        from: NodeId,
        way: ReceiveReason,
        parcel: &Parcel,
        out: &mut Out,
    ) {
        let Parcel { heard, item } = parcel;
        // Two nodes that know different rings must not hand a key to each other, and then both delete
        // it. So only a replica of the key accepts it.
        if !self.keeps(item.position()) {
            return out.ignore("a key that this node does not store");
        }
        if !self.accepts(from, 0, *heard, item.key(), out) {
            return;
        }
        self.receive(from, way, item, out);
        if way == ReceiveReason::Handoff {
            let (key, digest) = (Arc::clone(item.key()), Bits(item.digest()));
            out.send(from, Message::HandedOff { key, digest });
        }
    }

    /// A replica confirms a handoff (section 4.6). After the last confirmation, a node that is no replica of
    /// the key removes its copy.
    pub(super) fn on_handed_off(&mut self, from: NodeId, key: &Key, digest: Bits, out: &mut Out) {
        explain::reached();
        // If the item has changed since it was sent, it has to be sent again.
        let item = self.item(key).filter(|item| Bits(item.digest()) == digest).map(Arc::clone);
        let is_owed = self.disk.owed.get(key).is_some_and(|owed| owed.to.contains(&from));
        let (Some(item), true) = (item, is_owed) else { return };
        out.milestone(Milestone::HandedOver { key: Arc::clone(key), to: from });
        let all_owed = Arc::make_mut(&mut self.disk.owed);
        if let Some(owed) = all_owed.get_mut(key) {
            owed.to.retain(|node| *node != from);
            if !owed.to.is_empty() {
                return;
            }
        }
        all_owed.remove(key);
        if !self.keeps(item.position()) {
            self.release(&item, out);
        }
    }
}
