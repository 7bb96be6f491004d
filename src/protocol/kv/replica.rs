//! A replica: it stores the versions that other nodes send, and refuses messages that are too old.
//!
//! An old message could bring back a value whose tombstone is gone. So each message with data names the last heartbeat
//! that its sender has had from the receiver. The receiver counts its own heartbeats since then, and needs no
//! synchronised clock.

use super::state::{Disk, Kv, Out};
use super::{
    Beat, Item, Key, Message, Milestone, Mutant, ReceiveReason, Resolver, Rule, Siblings, Store,
    WriteId, position_of,
};
use crate::base::{Micros, NodeId, explain};
use serde_json::json;
use std::sync::Arc;

/// The versions of `other` that `item` does not have.
pub(super) fn missing_in(item: Option<&Item>, other: Option<&Item>) -> Vec<WriteId> {
    let is_missing = |id: &WriteId| item.is_none_or(|item| item.heads().all(|head| head != *id));
    other.into_iter().flat_map(Item::heads).filter(is_missing).collect()
}

/// Says whether a node has dropped versions of a key, and whether it keeps several.
#[track_caller]
pub(super) fn explain_change(before: Option<&Item>, after: &Item) {
    if explain::is_on() && !missing_in(Some(after), before).is_empty() {
        explain::applied(Rule::DropVersions);
    }
    if after.siblings().len() > 1 {
        explain::applied(Rule::KeepSiblings);
    }
}

impl Kv {
    /// Whether a message with versions of `key` may be from before this node removed a tombstone. The
    /// sender names the newest heartbeat of this node that it had received. So this node needs only its
    /// own heartbeats to see how old the message can be, whatever the clocks of the others show.
    fn is_too_old(&self, key: &Key, known: Beat) -> bool {
        let beat = self.beat();
        let age = beat.count.saturating_sub(known.count);
        let is_barred = self.disk.bars.get(key).is_some_and(|bar| known.count <= *bar);
        let is_old = known.born != beat.born || age > self.options.grace_beats() || is_barred;
        is_old && !self.options.acts(Mutant::TakeOldMessages)
    }

    /// Whether this node may store versions from this message. If not, it reports the reason.
    pub(super) fn accepts(
        &self,
        from: NodeId,
        call: u64,
        known: Beat,
        key: &Key,
        out: &mut Out,
    ) -> bool {
        if self.is_emptied() {
            out.ignore("this node has left the ring");
            return false;
        }
        if self.is_too_old(key, known) {
            explain::applied(Rule::RefuseOldMessage);
            out.ignore("a message that may be too old");
            out.send(from, Message::TooOld { call, beat: self.beat() });
            return false;
        }
        true
    }

    /// A replica has refused a write, because the message might be older than a tombstone that it has removed.
    /// The coordinator sends it again, with that replica's current heartbeat.
    pub(super) fn on_too_old(&mut self, from: NodeId, call: u64, beat: Beat, out: &mut Out) {
        explain::reached();
        // If the beat is known, this is a duplicate, and the write was already sent again.
        if beat > self.beat_of(from) {
            self.note_beat(from, beat);
            self.send_again(from, call, out);
        }
    }

    /// A coordinator asks for this replica's versions of a key.
    pub(super) fn on_fetch(&mut self, from: NodeId, call: u64, key: &Key, out: &mut Out) {
        let item = self.item(key).map(Arc::clone);
        explain::applied(Rule::ReportVersions);
        out.send(from, Message::Fetched { call, item });
    }

    /// A coordinator sends a write. The node merges it with its own versions, and confirms. A stand-in also
    /// remembers to hand it over later (section 4.6).
    pub(super) fn on_store(&mut self, from: NodeId, store: &Store, out: &mut Out) {
        let Store { call, heard, hint, item } = store;
        if !self.accepts(from, *call, *heard, item.key(), out) {
            return;
        }
        self.receive(from, ReceiveReason::Store, item, out);
        if !self.keeps(item.position()) {
            self.stand_in(item, *hint, out);
        }
        out.send(from, Message::Stored { call: *call });
    }

    /// Merges the versions that another node has sent into those that this node has.
    pub(super) fn receive(
        &mut self,
        from: NodeId,
        way: ReceiveReason,
        sent: &Arc<Item>,
        out: &mut Out,
    ) {
        let own = self.item(sent.key()).map(Arc::clone);
        let item = match &own {
            Some(own)
                if own.digest() != sent.digest()
                    && !self.options.acts(Mutant::OverwriteOnMerge) =>
            {
                self.merge(own, sent, out)
            }
            _ => Arc::clone(sent),
        };
        if own.as_ref().is_some_and(|own| own.digest() == sent.digest()) {
            explain::applied(Rule::MergeEqual);
        }
        let sent = Arc::clone(sent);
        if let Some(own) = own.as_ref().filter(|own| own.digest() == item.digest()) {
            explain::applied(Rule::KeepOwnVersions);
            return out.milestone(Milestone::Knew { item: Arc::clone(own), sent });
        }
        self.put(Arc::clone(&item));
        explain_change(own.as_deref(), &item);
        explain::note("took", || {
            let added = missing_in(own.as_deref(), Some(&item));
            json!({ "added": added, "removed": missing_in(Some(&item), own.as_deref()) })
        });
        out.milestone(Milestone::Took { from, way, item: Arc::clone(&item), sent });
        self.report_conflict(own.as_deref(), &item, out);
    }

    /// Preguiça et al. 2010: "sync" keeps the greater of each two counters, and the versions that the
    /// other side does not know.
    fn merge(&self, own: &Item, sent: &Arc<Item>, out: &mut Out) -> Arc<Item> {
        let mut siblings = own.siblings().sync(sent.siblings());
        self.report_overtaken(own.key(), &siblings, out);
        self.resolve(&mut siblings);
        debug_assert!(
            siblings.clock().descends(&own.siblings().clock()),
            "a merge forgets no write"
        );
        let merged = Item::from_raw(own.position(), Arc::clone(own.key()), siblings);
        let is_either = [own.digest(), sent.digest()].contains(&merged.digest());
        explain::applied(match self.options.resolver {
            Resolver::Lww => Rule::MergeByTimestamp,
            _ if is_either => Rule::MergeOneAhead,
            _ => Rule::MergeConcurrent,
        });
        if merged.digest() == sent.digest() { Arc::clone(sent) } else { Arc::new(merged) }
    }

    /// Drops the versions that no client has to choose from.
    pub(super) fn resolve(&self, siblings: &mut Siblings) {
        match self.options.resolver {
            Resolver::Lww => siblings.settle(),
            Resolver::Siblings | Resolver::Union | Resolver::Max => siblings.drop_deletions(),
        }
    }

    /// If the last writer wins: reports the versions that are about to be dropped.
    pub(super) fn report_overtaken(&self, key: &Key, siblings: &Siblings, out: &mut Out) {
        if self.options.resolver != Resolver::Lww {
            return;
        }
        let Some(winner) = siblings.ids().max() else { return };
        for lost in siblings.ids().filter(|id| *id != winner) {
            out.milestone(Milestone::Overtaken { key: Arc::clone(key), lost, winner });
        }
    }

    /// Reports that a key has a conflict, if it had none before.
    pub(super) fn report_conflict(&self, before: Option<&Item>, item: &Arc<Item>, out: &mut Out) {
        if item.is_conflict() && before.is_none_or(|before| !before.is_conflict()) {
            out.milestone(Milestone::Conflict { item: Arc::clone(item) });
        }
    }

    /// Stores an item, and updates the lists of conflicts and of deleted keys.
    pub(super) fn put(&mut self, item: Arc<Item>) {
        let Disk { graves, conflicts, beat, .. } = &mut self.disk;
        let key = item.key();
        if item.is_conflict() != conflicts.contains(key) {
            let conflicts = Arc::make_mut(conflicts);
            if !conflicts.remove(key) {
                conflicts.insert(Arc::clone(key));
            }
        }
        if item.is_deleted() != graves.contains_key(key) {
            let graves = Arc::make_mut(graves);
            if graves.remove(key).is_none() {
                graves.insert(Arc::clone(key), *beat);
            }
        }
        self.disk.store.insert(item);
    }

    /// Deletes an item that other nodes store now.
    pub(super) fn release(&mut self, item: &Arc<Item>, out: &mut Out) {
        debug_assert!(!self.keeps(item.position()), "a replica never hands over its own key");
        // The next writes under this name would seem to know the earlier writes to this key, but the
        // node no longer has them. So it takes a new name, as after the loss of its disk.
        if item.siblings().counted(self.actor()) > 0 {
            self.take_new_name();
        }
        self.delete(item.key());
        out.milestone(Milestone::Dropped { item: Arc::clone(item) });
    }

    /// Deletes an item, and removes its key from all lists.
    pub(super) fn delete(&mut self, key: &Key) -> Option<Arc<Item>> {
        let Disk { graves, owed, conflicts, store, .. } = &mut self.disk;
        if graves.contains_key(key) {
            Arc::make_mut(graves).remove(key);
        }
        if owed.contains_key(key) {
            Arc::make_mut(owed).remove(key);
        }
        if conflicts.contains(key) {
            Arc::make_mut(conflicts).remove(key);
        }
        store.remove(position_of(key), key)
    }

    /// From now on, the node numbers its writes under a name that it has never had.
    pub(super) fn take_new_name(&mut self) {
        if !self.options.acts(Mutant::ReusedReplicaId) {
            self.disk.named = self.now.max(self.disk.named + Micros(1));
        }
    }
}
