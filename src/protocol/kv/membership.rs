//! Changes of the members, and what follows from them (Dynamo, section 4.9).
//!
//! A node that leaves hands over its keys, and the others wait for that: until then, it may have a
//! value whose tombstone they would like to remove. A node that is gone for good hands over nothing.
//! So an operator removes it at any other node (Cassandra's `removenode`, Riak's `force-remove`), and
//! gossip spreads this.
//!
//! If a removed node returns after all, it may still have data that the others have deleted. So they
//! accept nothing from it but gossip, which tells it that it was removed. Then it deletes its data,
//! takes a new name, and may join again as a new node.

use super::member::MEMBERS_MAX;
use super::state::{Disk, Kv, Out, Owed, ring_of};
use super::{Item, Message, Milestone, Mutant, Op, Refusal, Reply, Ring};
use crate::base::{NodeId, RequestId};
use std::sync::Arc;

impl Kv {
    /// An administrator adds or removes a node (section 4.9). The others learn of that by gossip.
    pub(super) fn on_membership(&mut self, id: RequestId, op: &Op, out: &mut Out) {
        // A node that can be asked to remove itself is not gone, so another node has to confirm it.
        if self.ring.members().is_empty() || *op == Op::Remove(self.id) {
            return out.reply(id, Reply::AskAnother);
        }
        let changed = match op {
            Op::Join(node) => self.add_member(*node, out),
            Op::Leave(node) => self.let_leave(*node, out),
            Op::Remove(node) => self.remove_member(*node, out),
            Op::Put(_) | Op::Get(_) | Op::Delete(_) => return,
        };
        out.reply(id, changed.map_or_else(Reply::Refused, |()| Reply::Changed));
    }

    fn add_member(&mut self, node: NodeId, out: &mut Out) -> Result<(), Refusal> {
        if self.ring.members().contains(&node) {
            return Ok(());
        }
        if self.is_removed(node) {
            return Err(Refusal::Removed(node));
        }
        if self.disk.table.members().len() >= MEMBERS_MAX {
            return Err(Refusal::TooManyMembers);
        }
        self.join_or_leave(node, out);
        Ok(())
    }

    fn let_leave(&mut self, node: NodeId, out: &mut Out) -> Result<(), Refusal> {
        if !self.ring.members().contains(&node) {
            // The client may repeat its request because it has not received the response.
            let has_left = self.disk.table.get(node).is_some_and(|member| member.turn > 0);
            return if has_left { Ok(()) } else { Err(Refusal::NoMember(node)) };
        }
        self.check_enough_stay()?;
        self.join_or_leave(node, out);
        Ok(())
    }

    /// Records that a node joins or leaves the ring, and tells that node at once.
    fn join_or_leave(&mut self, node: NodeId, out: &mut Out) {
        let member = Arc::make_mut(&mut self.disk.table).entry(node);
        member.turn += 1;
        member.emptied = false;
        self.members_changed(out);
        if node != self.id {
            out.send(node, Message::Gossip(Arc::clone(&self.disk.table)));
        }
    }

    fn remove_member(&mut self, node: NodeId, out: &mut Out) -> Result<(), Refusal> {
        let known = self.disk.table.get(node).copied();
        let Some(member) = known.filter(|member| member.turn > 0 && !member.emptied) else {
            return Err(Refusal::NoMember(node));
        };
        if member.is_in() {
            self.check_enough_stay()?;
        }
        if !member.removed {
            let entry = Arc::make_mut(&mut self.disk.table).entry(node);
            entry.turn += u32::from(member.is_in());
            entry.removed = true;
            self.on_removal(out);
            self.members_changed(out);
        }
        Ok(())
    }

    /// Reads and writes need enough members, so none may leave if only that many remain.
    fn check_enough_stay(&self) -> Result<(), Refusal> {
        let least = self.options.least_members();
        let is_enough = self.ring.members().len() > least as usize;
        if is_enough { Ok(()) } else { Err(Refusal::MustStay(least)) }
    }

    /// The ring may have changed. If so, this node has to hand over the keys that it no longer stores
    /// to the nodes that store them now. It gets its new keys from their former replicas in the same
    /// way, or by comparing trees.
    pub(super) fn members_changed(&mut self, out: &mut Out) {
        let ring = ring_of(&self.disk.table, &self.options);
        if ring == *self.ring {
            return;
        }
        let old = std::mem::replace(&mut self.ring, Arc::new(ring));
        self.suspects.retain(|node| self.ring.members().contains(node));
        self.votes.clear();
        let items: Vec<Arc<Item>> = self.disk.store.iter().map(Arc::clone).collect();
        let mut moving = 0;
        for item in items {
            let to = self.receivers(&old, &item);
            if to.is_empty() {
                if self.disk.owed.contains_key(item.key()) {
                    Arc::make_mut(&mut self.disk.owed).remove(item.key());
                }
                continue;
            }
            moving += 1;
            // Section 4.9: keys are transferred "upon the confirmation". Until then this node has them.
            let owed = Owed { to, sent: 0 };
            Arc::make_mut(&mut self.disk.owed).insert(Arc::clone(item.key()), owed);
            if !self.keeps(item.position()) && self.options.acts(Mutant::NoHandover) {
                self.release(&item, out);
            }
        }
        out.milestone(Milestone::RingChanged { members: self.ring.members().into(), moving });
    }

    /// The nodes to which this node has to hand over an item after the ring has changed. A removed node
    /// hands over nothing, so the first of the replicas that stay does it instead.
    fn receivers(&self, old: &Ring, item: &Item) -> Vec<NodeId> {
        let (before, now) = (old.replicas(item.position()), self.replicas(item.position()));
        if !now.contains(&self.id) {
            return now.to_vec();
        }
        let first = now.iter().find(|node| before.contains(node));
        let replaces_removed =
            first == Some(&self.id) && before.iter().any(|node| self.is_removed(*node));
        let owed = self.disk.owed.get(item.key());
        let is_missing_it = |node: &NodeId| {
            let is_owed = owed.is_some_and(|owed| owed.to.contains(node));
            *node != self.id && (is_owed || replaces_removed && !before.contains(node))
        };
        now.iter().copied().filter(is_missing_it).collect()
    }

    /// Reports if this node has left and has no data any more. Then no tombstone has to wait for it.
    pub(super) fn check_emptied(&mut self, out: &mut Out) {
        let own = self.disk.table.get(self.id);
        let is_leaving = own.is_some_and(|own| !own.is_in() && own.turn > 0 && !own.emptied);
        if is_leaving && self.disk.store.is_empty() && self.calls.is_empty() {
            Arc::make_mut(&mut self.disk.table).entry(self.id).emptied = true;
            out.milestone(Milestone::Emptied);
        }
    }

    /// Whether this node has left and has handed over all its data. Then it accepts no more.
    pub(super) fn is_emptied(&self) -> bool {
        self.disk.table.get(self.id).is_some_and(|own| own.emptied)
    }

    /// Whether a node was removed, and has not yet deleted its data.
    pub(super) fn is_removed(&self, node: NodeId) -> bool {
        self.disk.table.get(node).is_some_and(|member| member.removed)
    }

    /// Refuses a message from a removed node, and tells the node that it was removed.
    pub(super) fn refuse_removed(&self, from: NodeId, out: &mut Out) {
        out.ignore("a message from a node that was removed");
        out.send(from, Message::Gossip(Arc::clone(&self.disk.table)));
    }

    /// A node was removed: perhaps this one.
    pub(super) fn on_removal(&mut self, out: &mut Out) {
        // A node that has agreed to remove a tombstone may have accepted messages from the removed node
        // after that. So all votes start again.
        self.votes.clear();
        if self.is_removed(self.id) {
            self.reset(out);
        }
    }

    /// Deletes all data of this node as if it had lost its disk, except for the table of members.
    fn reset(&mut self, out: &mut Out) {
        self.take_new_name();
        let Disk { named, writes, beat, table, .. } = std::mem::take(&mut self.disk);
        // With the new start time, the node refuses all earlier messages as too old.
        let born = Some(self.now);
        self.disk = Disk { born, named, writes, beat, table, ..Disk::default() };
        self.calls.clear();
        let beat = self.beat();
        let own = Arc::make_mut(&mut self.disk.table).entry(self.id);
        (own.emptied, own.removed, own.beat) = (true, false, beat);
        out.milestone(Milestone::Reborn { name: self.actor().to_string(), joins: true });
    }
}
