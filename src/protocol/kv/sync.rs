//! Anti-entropy: two nodes compare the data that both of them store, and send each other what is
//! missing (Dynamo, section 4.7).
//!
//! First they compare one sum of everything. Where sums differ, they go down the tree, one level with
//! each message, until only a few keys are left. They compare the digests of these, and exchange the
//! versions that differ. A node remembers nothing between the messages. Each message names the ring
//! for which it was made, and a node with another ring ignores it.

use super::merkle::{DEPTH_MAX, FAN, Part};
use super::message::{Bits, Branch, Branches, Entries, LIST_MAX, Leaf, Leaves, Message};
use super::state::{Kv, Out, Timer};
use super::{Item, Milestone, ReceiveReason, Rule};
use crate::base::{NodeId, explain};
use std::sync::Arc;

/// In a part with no more items than this, nodes compare each item.
const FEW: usize = 6;

type Ranges = Arc<[(u64, u64)]>;

impl Kv {
    /// Asks the next node whether both have the same data.
    pub(super) fn on_comparison_due(&mut self, out: &mut Out) {
        if let Some(peer) = self.next_peer()
            && let ranges = self.ring.common(self.id, peer)
            && !ranges.is_empty()
        {
            let (sum, _) = self.disk.store.sum(Part::WHOLE, &ranges);
            out.send(peer, Message::Compare { ring: self.ring_identity(), sum: Bits(sum) });
        }
        out.set_timer(Timer::AntiEntropy, self.options.anti_entropy);
    }

    /// The other members that seem to be up.
    pub(super) fn peers(&self) -> Vec<NodeId> {
        let others = self.ring.members().iter().copied();
        others.filter(|node| *node != self.id && !self.is_suspect(*node)).collect()
    }

    /// Takes the peers in turn.
    fn next_peer(&mut self) -> Option<NodeId> {
        let up = self.peers();
        let place = self.compared.checked_rem(up.len() as u64)?;
        self.compared += 1;
        Some(up[place as usize])
    }

    pub(super) fn ring_identity(&self) -> Bits {
        Bits(self.disk.table.identity())
    }

    /// The ranges that both nodes store. `None` if the message was made for another ring.
    fn shared(&self, from: NodeId, ring: Bits, out: &mut Out) -> Option<Ranges> {
        if ring != self.ring_identity() {
            out.ignore("a comparison based on another ring");
            return None;
        }
        Some(self.ring.common(self.id, from))
    }

    /// Anti-entropy (section 4.7): another node sends the root of its Merkle tree. If the roots are equal, so
    /// are the data. Otherwise the nodes compare the branches.
    pub(super) fn on_compare(&self, from: NodeId, ring: Bits, sum: Bits, out: &mut Out) {
        let Some(ranges) = self.shared(from, ring, out) else { return };
        if self.disk.store.sum(Part::WHOLE, &ranges).0 == sum.0 {
            return explain::applied(Rule::SameData);
        }
        explain::applied(Rule::DifferentData);
        self.descend(from, &[Part::WHOLE], &ranges, out);
    }

    /// Sends what is below each part: the items if there are only a few, otherwise sums.
    fn descend(&self, to: NodeId, parts: &[Part], ranges: &Ranges, out: &mut Out) {
        let ring = self.ring_identity();
        let (mut leaves, mut branches) = (Vec::new(), Vec::new());
        for part in parts.iter().take(LIST_MAX).copied() {
            let (_, count) = self.disk.store.sum(part, ranges);
            if count <= FEW || part.depth >= DEPTH_MAX {
                let items = self.disk.store.within(part, ranges).into_iter().take(LIST_MAX);
                let held = items.map(|item| (Bits(item.position()), Bits(item.digest()))).collect();
                leaves.push(Leaf { part, held });
            } else {
                let sums = self.disk.store.sums(part, ranges).map(Bits);
                branches.push(Branch { part, sums });
            }
        }
        if !branches.is_empty() {
            out.send(to, Message::Branches(Arc::new(Branches { ring, list: branches })));
        }
        if !leaves.is_empty() {
            out.send(to, Message::Leaves(Arc::new(Leaves { ring, list: leaves })));
        }
    }

    pub(super) fn on_branches(&self, from: NodeId, branches: &Branches, out: &mut Out) {
        explain::reached();
        let Some(ranges) = self.shared(from, branches.ring, out) else { return };
        let mut differ = Vec::new();
        for Branch { part, sums } in &branches.list {
            let own = self.disk.store.sums(*part, &ranges);
            let children = (0..FAN).filter(|n| own[*n] != sums[*n].0);
            differ.extend(children.filter_map(|n| part.kid(n)));
        }
        self.descend(from, &differ, &ranges, out);
    }

    /// The comparison has reached the leaves. This node sends the keys that differ, and asks for the other
    /// node's versions.
    pub(super) fn on_leaves(&self, from: NodeId, leaves: &Leaves, out: &mut Out) {
        explain::reached();
        let Some(ranges) = self.shared(from, leaves.ring, out) else { return };
        let (mut items, mut want): (Vec<Arc<Item>>, Vec<Bits>) = (Vec::new(), Vec::new());
        for Leaf { part, held } in &leaves.list {
            let own = self.disk.store.within(*part, &ranges);
            let is_same = |item: &Item, (at, digest): &(Bits, Bits)| {
                item.position() == at.0 && item.digest() == digest.0
            };
            let missing = own.iter().filter(|item| !held.iter().any(|other| is_same(item, other)));
            items.extend(missing.map(|item| Arc::clone(item)));
            let unknown = held.iter().filter(|other| !own.iter().any(|item| is_same(item, other)));
            want.extend(unknown.map(|(at, _)| *at));
        }
        self.send_entries(from, items, want, out);
    }

    /// Sends versions that the other node is missing, and the positions of those that this one is
    /// missing.
    fn send_entries(
        &self,
        to: NodeId,
        mut items: Vec<Arc<Item>>,
        mut want: Vec<Bits>,
        out: &mut Out,
    ) {
        items.truncate(LIST_MAX);
        want.truncate(LIST_MAX);
        if !items.is_empty() || !want.is_empty() {
            let entries = Entries { heard: self.beat_of(to), items, want };
            out.send(to, Message::Entries(Arc::new(entries)));
        }
    }

    /// The last step of a comparison: the node merges the keys that it receives, and sends those that were
    /// asked for.
    pub(super) fn on_entries(&mut self, from: NodeId, entries: &Entries, out: &mut Out) {
        explain::reached();
        let Entries { heard, items, want } = entries;
        let mut keys = 0;
        for item in items {
            if !self.keeps(item.position()) {
                continue;
            }
            if !self.accepts(from, 0, *heard, item.key(), out) {
                break;
            }
            let digest_of = |item: Option<&Arc<Item>>| item.map(|item| item.digest());
            let before = digest_of(self.item(item.key()));
            self.receive(from, ReceiveReason::Sync, item, out);
            keys += u32::from(digest_of(self.item(item.key())) != before);
        }
        if keys > 0 {
            out.milestone(Milestone::Synced { with: from, keys });
        }
        let whole = [(0, u64::MAX)];
        let items_at = |position: &Bits| {
            let part = Part { from: position.0, depth: DEPTH_MAX };
            self.disk.store.within(part, &whole)
        };
        let wanted = want.iter().flat_map(items_at).map(Arc::clone).collect();
        self.send_entries(from, wanted, Vec::new(), out);
    }
}
