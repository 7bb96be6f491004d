//! Acknowledgements of view changes. With MACs, a view change proves its sender only to its
//! receiver. So the others tell the new primary that they received the same one (VIEW-CHANGE-ACK of
//! Castro and Liskov 2002).

use super::outbox::Outbox;
use super::{Authentication, Digest, Note, Pbft, Sealed, ViewChange};
use crate::base::{NodeId, explain};

/// One replica can acknowledge at most this many view changes of another at a time.
const ACKS_KEPT: usize = 8;

/// Names a view change: its view, its sender and its digest.
type ChangeId = (u64, NodeId, Digest);

impl Pbft {
    /// With MACs: tells the primary of the new view that this view change has arrived.
    pub(super) fn acknowledge(&self, change: &Sealed<ViewChange>, out: &mut Outbox) {
        let (view, of, digest) = (change.body().view, change.sender(), change.content());
        let primary = self.primary_of(view);
        if self.options.auth == Authentication::Macs && primary != self.me && primary != of {
            self.note(primary, Note::Ack { view, of, digest }, out);
        }
    }

    /// Acknowledges the view changes to the present view again.
    pub(super) fn acknowledge_again(&self, out: &mut Outbox) {
        for change in self.changes.iter().flatten() {
            if change.body().view == self.disk.view && change.sender() != self.me {
                self.acknowledge(change, out);
            }
        }
    }

    /// VIEW-CHANGE-ACK: a replica confirms that it has received another's view change. A MAC proves nothing to
    /// a third party, so these confirmations take the place of a signature.
    pub(super) fn on_ack(&mut self, from: NodeId, (view, of, digest): ChangeId, out: &mut Outbox) {
        explain::reached();
        if view < self.disk.view || from == of || self.options.auth != Authentication::Macs {
            return out.ignore("an acknowledgement that is not needed");
        }
        if !self.acks.contains_key(&(of, digest)) {
            self.limit_acks(from, of);
        }
        self.acks.entry((of, digest)).or_default().add(from);
        match self.unproven.clone() {
            Some(new_view) => self.on_new_view(new_view, out),
            None => self.count_view_changes(out),
        }
    }

    /// A replica that acknowledges more view changes of one sender than the limit has invented most of
    /// them. Discards these acknowledgements, and keeps those of other replicas.
    fn limit_acks(&mut self, from: NodeId, of: NodeId) {
        let acks = self.acks.iter();
        let acknowledged = acks.filter(|((sender, _), by)| *sender == of && by.has(from));
        if acknowledged.count() < ACKS_KEPT {
            return;
        }
        self.acks.retain(|(sender, _), by| {
            if *sender == of {
                by.remove(from);
            }
            !by.is_empty()
        });
    }

    /// Another replica asks whether a view change that is part of a new view has arrived here too.
    /// Its sender may have sent a later one since. So those that began the present view count too.
    pub(super) fn on_query(&self, from: NodeId, (view, of, digest): ChangeId, out: &mut Outbox) {
        let begun = self.disk.new_view.iter().flat_map(|sealed| &sealed.body().changes);
        let mut received = begun.chain(self.changes.iter().flatten());
        let has = received.any(|change| change.sender() == of && change.content() == digest);
        if has && from != of {
            self.note(from, Note::Ack { view, of, digest }, out);
        } else {
            out.ignore("a question about a view change that this node never received");
        }
    }

    /// Whether `needed` replicas, not counting this one and the sender, acknowledge a view change.
    pub(super) fn is_acknowledged(&self, change: &Sealed<ViewChange>, needed: usize) -> bool {
        let by = self.acks.get(&(change.sender(), change.content()));
        let mut by = by.copied().unwrap_or_default();
        by.remove(self.me);
        by.remove(change.sender());
        by.len() >= needed
    }
}
