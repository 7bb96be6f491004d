//! Heartbeats: they spread the table of members, and show which nodes are up (Dynamo, sections 4.8.1
//! and 4.8.3).

use super::member::{Beat, MEMBERS_MAX, Table};
use super::state::{Kv, Out, Timer};
use super::{Message, Milestone};
use crate::base::{Context, Micros, NodeId, explain};
use std::sync::Arc;

impl Kv {
    /// The node counts a heartbeat, and sends its table of members to a random node (section 4.8). It also does
    /// its periodic work: it hands over keys, and votes on old tombstones.
    pub(super) fn on_heartbeat(&mut self, ctx: &mut Context, out: &mut Out) {
        self.disk.beat += 1;
        let own = Arc::make_mut(&mut self.disk.table).entry(self.id);
        own.beat.count = self.disk.beat;
        self.suspect_silent_nodes(out);
        if let Some(peer) = self.random_peer(ctx) {
            out.send(peer, Message::Gossip(Arc::clone(&self.disk.table)));
        }
        self.hand_over(out);
        self.remove_old_bars();
        self.start_votes(out);
        self.check_emptied(out);
        out.set_timer(Timer::Gossip, self.options.gossip);
    }

    /// Any other node in the table. It may have left: if it has lost its disk since, it does not know
    /// that it has.
    fn random_peer(&self, ctx: &mut Context) -> Option<NodeId> {
        let known = self.disk.table.members().iter().map(|member| member.node);
        let others: Vec<NodeId> = known.filter(|node| *node != self.id).collect();
        let last = others.len().checked_sub(1)?;
        let place = ctx.between(Micros::ZERO, Micros(last as u64));
        others.get(place.0 as usize).copied()
    }

    /// Merges another node's table of members into this one's. A new heartbeat in it shows that its node is up.
    pub(super) fn on_gossip(&mut self, from: NodeId, table: &Table, is_reply: bool, out: &mut Out) {
        explain::reached();
        let known = Arc::make_mut(&mut self.disk.table);
        let news = known.merge(table, self.id);
        if news.members {
            known.keep_at_least(self.options.least_members() as usize);
        }
        if news.removed {
            self.on_removal(out);
        }
        for node in news.beaten {
            self.note_alive(node, out);
        }
        if news.members {
            self.members_changed(out);
        }
        if !is_reply {
            out.send(from, Message::GossipReply(Arc::clone(&self.disk.table)));
        }
    }

    /// Updates the heartbeat of a node that was in another message than gossip.
    pub(super) fn note_beat(&mut self, node: NodeId, beat: Beat) {
        if self.disk.table.get(node).is_some_and(|known| known.beat < beat) {
            Arc::make_mut(&mut self.disk.table).entry(node).beat = beat;
        }
    }

    /// When this node last had a sign that `node` was up; now, if it has never checked before.
    fn last_alive(&mut self, node: NodeId) -> &mut Micros {
        if self.alive.len() <= node.index() {
            self.alive.resize(node.index() + 1, self.now);
        }
        &mut self.alive[node.index()]
    }

    /// There is a sign that a node is up.
    pub(super) fn note_alive(&mut self, node: NodeId, out: &mut Out) {
        if node.index() >= MEMBERS_MAX {
            return;
        }
        *self.last_alive(node) = self.now;
        if let Ok(place) = self.suspects.binary_search(&node) {
            self.suspects.remove(place);
            out.milestone(Milestone::Trusted { node });
        }
    }

    /// Treats nodes as down that have been silent for too long. Each node decides this for itself.
    fn suspect_silent_nodes(&mut self, out: &mut Out) {
        let ring = Arc::clone(&self.ring);
        let own = self.id;
        for node in ring.members().iter().copied().filter(|node| *node != own) {
            let is_silent = self.now.since(*self.last_alive(node)) > self.options.suspect;
            if let (true, Err(place)) = (is_silent, self.suspects.binary_search(&node)) {
                self.suspects.insert(place, node);
                out.milestone(Milestone::Suspected { node });
            }
        }
    }
}
