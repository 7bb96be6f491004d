//! Removing tombstones safely: only when no node can bring back what they have deleted.
//!
//! If a tombstone is removed too early, a node that was away can spread the deleted value again. So a
//! replica asks all nodes, twice. A node agrees if it has nothing of the key but this tombstone. Once
//! all have agreed in the first round, only messages that are in flight can still carry what was
//! deleted. In the second round, a node that agrees *bars* the key: it refuses messages about the key
//! that name one of its earlier heartbeats, which includes all that are in flight. Once all have
//! agreed again, the tombstone is removed.

use super::message::{Bits, Grave, LIST_MAX, Message};
use super::state::{Kv, Out, Vote};
use super::{Key, Milestone, Mutant, Rule, position_of};
use crate::base::{NodeId, explain};
use std::sync::Arc;

/// After how many heartbeats the nodes that have not responded are asked again.
const RETRY_BEATS: u64 = 4;

impl Kv {
    /// Starts a vote about each tombstone that is old enough, or asks again.
    pub(super) fn start_votes(&mut self, out: &mut Out) {
        let (beat, grace) = (self.disk.beat, self.options.grace_beats());
        let ages = self.disk.graves.iter().map(|(key, since)| (key, beat.saturating_sub(*since)));
        let old = ages.filter(|(_, age)| *age > grace).take(LIST_MAX);
        let old: Vec<(Key, u64)> = old.map(|(key, age)| (Arc::clone(key), age)).collect();
        for (key, age) in old {
            if !self.options.acts(Mutant::EarlyReap) {
                self.start_vote_in_turn(&key, age, out);
            } else {
                self.remove_tombstone(&key, out);
            }
        }
    }

    /// The first replica starts the vote. The others do it only if that takes too long.
    fn start_vote_in_turn(&mut self, key: &Key, age: u64, out: &mut Out) {
        let position = position_of(key);
        let is_first = self.replicas(position).first() == Some(&self.id);
        if self.keeps(position) && (is_first || age > 2 * self.options.grace_beats()) {
            self.start_vote(key, out);
        }
    }

    fn start_vote(&mut self, key: &Key, out: &mut Out) {
        let Some(digest) = self.item(key).map(|item| item.digest()) else { return };
        let beat = self.disk.beat;
        let known = self.votes.get(key).filter(|vote| vote.digest == Bits(digest));
        let vote = match known {
            Some(vote) if beat < vote.asked + RETRY_BEATS => return,
            Some(vote) => Vote { asked: beat, ..vote.clone() },
            None => Vote { round: 1, digest: Bits(digest), agreed: Vec::new(), asked: beat },
        };
        self.votes.remove(key);
        self.ask_nodes(key, vote, out);
    }

    /// Asks the nodes that have not agreed yet.
    fn ask_nodes(&mut self, key: &Key, mut vote: Vote, out: &mut Out) {
        let grave = self.grave(key, &vote);
        if !vote.agreed.contains(&self.id) {
            if !self.agrees(&grave) {
                return;
            }
            vote.agreed.push(self.id);
        }
        for node in self.disk.table.keepers().filter(|node| !vote.agreed.contains(node)) {
            out.send(node, Message::AskReap(grave.clone()));
        }
        self.count_votes(key, vote, out);
    }

    fn grave(&self, key: &Key, vote: &Vote) -> Grave {
        let Vote { round, digest, .. } = *vote;
        Grave { ring: self.ring_identity(), round, key: Arc::clone(key), digest }
    }

    /// Once all nodes have agreed, starts the second round, or removes the tombstone.
    fn count_votes(&mut self, key: &Key, mut vote: Vote, out: &mut Out) {
        if !self.disk.table.keepers().all(|node| vote.agreed.contains(&node)) {
            self.votes.insert(Arc::clone(key), vote);
            return;
        }
        if vote.round == 1 {
            vote.round = 2;
            vote.agreed.clear();
            return self.ask_nodes(key, vote, out);
        }
        let grave = self.grave(key, &vote);
        for node in vote.agreed.iter().filter(|node| **node != self.id) {
            out.send(*node, Message::Reap(grave.clone()));
        }
        self.remove_tombstone(key, out);
    }

    /// Whether this node has nothing of the key but that tombstone, and will get nothing. In the second
    /// round, it then bars all earlier messages about the key.
    fn agrees(&mut self, grave: &Grave) -> bool {
        let Grave { ring, round, key, digest } = grave;
        let is_busy = self.calls.iter().any(|call| call.key == *key);
        let is_owed = self.disk.owed.contains_key(key);
        let has_more =
            self.item(key).is_some_and(|item| Bits(item.digest()) != *digest || !item.is_deleted());
        if *ring != self.ring_identity() || is_busy || is_owed || has_more {
            explain::applied(Rule::KeepTombstone);
            return false;
        }
        if *round > 1 {
            Arc::make_mut(&mut self.disk.bars).insert(Arc::clone(key), self.disk.beat);
            // Otherwise this node would send the tombstone to nodes that have already removed it.
            self.disk.store.hide(position_of(key), key, true);
        }
        true
    }

    /// Another node asks whether a tombstone may be removed.
    pub(super) fn on_ask_reap(&mut self, from: NodeId, grave: Grave, out: &mut Out) {
        let yes = self.agrees(&grave);
        out.send(from, Message::ReapAnswer { grave, yes });
    }

    /// Counts a vote on removing a tombstone. One refusal is enough to keep it, because an old copy could bring
    /// the deleted value back.
    pub(super) fn on_reap_answer(&mut self, from: NodeId, grave: &Grave, yes: bool, out: &mut Out) {
        explain::reached();
        let key = &grave.key;
        let is_current = self.votes.get(key).is_some_and(|vote| self.grave(key, vote) == *grave);
        let Some(mut vote) = is_current.then(|| self.votes.remove(key)).flatten() else { return };
        let is_unchanged = self.item(key).is_some_and(|item| Bits(item.digest()) == grave.digest);
        if !yes || !is_unchanged {
            // The vote starts again after a while.
            vote.round = 1;
            vote.agreed.clear();
            self.votes.insert(Arc::clone(key), vote);
            return;
        }
        if !vote.agreed.contains(&from) {
            vote.agreed.push(from);
        }
        self.count_votes(key, vote, out);
    }

    /// The vote has passed. The node removes the tombstone, unless the key has changed since.
    pub(super) fn on_reap(&mut self, grave: &Grave, out: &mut Out) {
        explain::reached();
        let Grave { key, digest, .. } = grave;
        let has_tombstone =
            self.item(key).is_some_and(|item| Bits(item.digest()) == *digest && item.is_deleted());
        if has_tombstone && self.disk.bars.contains_key(key) {
            self.remove_tombstone(key, out);
        }
    }

    /// Forgets a deleted key.
    fn remove_tombstone(&mut self, key: &Key, out: &mut Out) {
        if let Some(item) = self.delete(key) {
            debug_assert!(item.is_deleted(), "a node removes a tombstone, never a value");
            out.milestone(Milestone::Reaped { item });
        }
    }

    /// Removes the bars that are no longer needed: the messages that they keep out are now refused for
    /// their age.
    pub(super) fn remove_old_bars(&mut self) {
        let (beat, grace) = (self.disk.beat, self.options.grace_beats());
        let is_old = |bar: u64| beat.saturating_sub(bar) > grace;
        let old = self.disk.bars.iter().filter(|(_, bar)| is_old(**bar));
        let old: Vec<Key> = old.map(|(key, _)| Arc::clone(key)).collect();
        for key in old {
            Arc::make_mut(&mut self.disk.bars).remove(&key);
            self.disk.store.hide(position_of(&key), &key, false);
        }
    }
}
