//! Reads: the coordinator merges the versions of all replicas that respond, and updates those that
//! were missing some (Dynamo, sections 4.5 and 5).

use super::state::{Asked, Call, CallKind, Kv, Out};
use super::{Item, Key, Message, Milestone, Parcel, ReceiveReason, Rule};
use crate::base::{NodeId, RequestId, explain};
use std::sync::Arc;

impl Kv {
    /// A read (section 4.5): the coordinator begins with its own versions, and asks the other replicas for
    /// theirs.
    pub(super) fn start_read(
        &mut self,
        id: RequestId,
        key: &Key,
        own: Option<Arc<Item>>,
        targets: Vec<Asked>,
        out: &mut Out,
    ) {
        if self.calls.iter().any(|call| call.id == id && !call.done) {
            return out.ignore("a request that is already being handled");
        }
        explain::applied(Rule::StartRead);
        out.milestone(Milestone::Asked { request: id, key: Arc::clone(key) });
        let mut digests = Vec::with_capacity(targets.len());
        digests.push(digest_of(own.as_ref()));
        let kind = CallKind::Read { digests, merged: own };
        self.start_call(id, key, kind, targets, out);
    }

    /// A replica sends its versions for a read. The coordinator merges them, and notes their digest to see
    /// later which replicas need a repair.
    pub(super) fn on_fetched(
        &mut self,
        from: NodeId,
        number: u64,
        item: Option<Arc<Item>>,
        out: &mut Out,
    ) {
        explain::reached();
        let Some(mut call) = self.take_call(from, number) else { return };
        let has_key = item.as_ref().is_none_or(|item| *item.key() == call.key);
        if let (CallKind::Read { digests, merged }, true) = (&mut call.kind, has_key) {
            call.responded.push(from);
            digests.push(digest_of(item.as_ref()));
            *merged = self.merged(merged.take(), item);
        }
        self.continue_call(call, out);
    }

    /// Merges the versions that two replicas have of a key.
    pub(super) fn merged(&self, a: Option<Arc<Item>>, b: Option<Arc<Item>>) -> Option<Arc<Item>> {
        let (a, b) = match (a, b) {
            (Some(a), Some(b)) if a.digest() != b.digest() => (a, b),
            (a, b) => return a.or(b),
        };
        let mut siblings = a.siblings().sync(b.siblings());
        self.resolve(&mut siblings);
        Some(Arc::new(Item::from_raw(a.position(), Arc::clone(a.key()), siblings)))
    }

    /// Sends the merged versions to each replica whose response was missing some (section 5). This
    /// node may be one of them.
    pub(super) fn repair(&mut self, call: &Call, out: &mut Out) {
        let CallKind::Read { digests, merged: Some(merged) } = &call.kind else { return };
        if !self.options.read_repair || digests.iter().all(|digest| *digest == merged.digest()) {
            return;
        }
        let own = self.item(&call.key).map(Arc::clone);
        let Some(item) = self.merged(own, Some(Arc::clone(merged))) else { return };
        for (node, digest) in call.responded.iter().zip(digests) {
            if *digest == item.digest() || !self.replicas(item.position()).contains(node) {
                continue;
            }
            if *node == self.id {
                self.receive(self.id, ReceiveReason::Read, &item, out);
                continue;
            }
            out.milestone(Milestone::Repaired { key: Arc::clone(&call.key), to: *node });
            let parcel = Parcel { heard: self.beat_of(*node), item: Arc::clone(&item) };
            out.send(*node, Message::Repair(parcel));
        }
    }
}

/// The digest of what a replica has; 0 for nothing.
fn digest_of(item: Option<&Arc<Item>>) -> u64 {
    item.map_or(0, |item| item.digest())
}
