//! What a node does as the leader: it writes entries, sends them, and handles responses (sections 5.2 and 5.3).
//! `peer.rs` has its record of each follower, `replicate.rs` the sending, `commit.rs` the commit rule.

use super::leader_state::Leader;
use super::peer::Peer;
use super::replicate::NodeParts;
use super::state::{Outbox, Raft, Role, Timer};
use super::{AppendReply, AppendResult, Entry, Milestone, Mutant, Payload, Reads, Rule, StepDown};
use crate::base::{Effects, NodeId, explain};
use crate::protocol::machine::{INTERNAL, StateMachine};
use std::sync::Arc;

impl<M: StateMachine> Raft<M> {
    /// The node has won an election (section 5.2).
    pub(super) fn become_leader(&mut self, votes: Vec<NodeId>, out: &mut Outbox<M>) {
        let last = self.disk.log.last_index();
        let leader = Leader::new(self.id, self.config(), last, self.now);
        self.role = Role::Leader(Box::new(leader));
        self.leader = Some(self.id);
        out.cancel_timer(Timer::Election);
        out.milestone(Milestone::Elected { term: self.disk.term, votes: votes.into() });
        out.set_timer(Timer::Heartbeat, self.options.heartbeat);
        if self.options.check_quorum {
            out.set_timer(Timer::Quorum, self.options.election_timeout[1]);
        }
        if self.options.no_op {
            // Section 8: a new leader does not know the newest commit index until it has committed an
            // entry of its own term.
            self.append_own(Payload::Noop, out);
        }
        if self.options.reads == Reads::Lease {
            self.begin_round();
        }
        self.send_to_all(true, out);
        self.advance_commit(out);
        self.count_round(out);
    }

    /// Appends an entry to the log. A leader never changes or removes entries of its own log
    /// (leader append-only, section 5.3).
    pub(super) fn append_own(&mut self, payload: Payload<M::Op>, out: &mut Effects<Self>) -> u64 {
        debug_assert!(self.is_leader(), "only a leader creates entries");
        let entry = Arc::new(Entry::new(self.disk.term, payload));
        let (index, chain) = self.disk.log.push(entry);
        out.milestone(Milestone::Appended { index, term: self.disk.term, chain });
        index
    }

    /// Sends new entries. If the leader alone is a majority, they are committed at once.
    #[inline]
    pub(super) fn replicate(&mut self, out: &mut Outbox<M>) {
        self.send_to_all(false, out);
        self.advance_commit(out);
    }

    /// The leader's own state, and what it reads of the rest when it sends messages.
    #[inline]
    pub(super) fn as_leader(&mut self) -> Option<(&mut Leader<M>, NodeParts<'_, M>)> {
        let Raft { role: Role::Leader(leader), disk, options, .. } = self else { return None };
        let (commit, now, adapts_to_slow_links) =
            (self.commit, self.now, self.adapts_to_slow_links);
        Some((leader, NodeParts { disk, commit, options, now, adapts_to_slow_links }))
    }

    /// Sends all peers the entries that their windows allow. With `force` each gets at least a heartbeat.
    pub(super) fn send_to_all(&mut self, force: bool, out: &mut Effects<Self>) {
        let Some((leader, parts)) = self.as_leader() else { return };
        for place in 0..leader.peers.len() {
            leader.send_entries(place, &parts, force, out);
        }
    }

    fn send_to(&mut self, place: usize, out: &mut Effects<Self>) {
        let Some((leader, parts)) = self.as_leader() else { return };
        leader.send_entries(place, &parts, false, out);
    }

    /// The heartbeat timer has fired. The leader sends to all nodes "to prevent election timeouts" (section
    /// 5.2), and repeats appends and snapshots that may be lost.
    pub(super) fn on_heartbeat(&mut self, out: &mut Outbox<M>) {
        if !self.is_leader() {
            return;
        }
        out.set_timer(Timer::Heartbeat, self.options.heartbeat);
        let some_remain = self.forget_removed_peers();
        if self.options.reads == Reads::Lease || some_remain {
            self.begin_round();
        }
        self.propose_due(out);
        self.send_to_all(true, out);
        self.advance_commit(out);
        self.count_round(out);
        if self.adapts_to_slow_links {
            self.watch_change(out);
        }
    }

    /// The quorum timer has fired. A leader that has had no response from a majority for an election timeout steps
    /// down, so that its clients look for another leader (thesis, 6.2).
    pub(super) fn on_quorum_check(&mut self, out: &mut Outbox<M>) {
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.majority(self.options.mutant, |peer| peer.active) {
            leader.peers.iter_mut().for_each(|peer| peer.active = false);
            return out.set_timer(Timer::Quorum, self.options.election_timeout[1]);
        }
        self.become_follower(self.disk.term, StepDown::NoQuorum, out);
    }

    /// A follower answers AppendEntries (figure 2). If it has stored the entries, the leader notes how far its
    /// log matches, and may commit. If not, the leader goes back in its log and tries again.
    pub(super) fn on_append_reply(
        &mut self,
        from: NodeId,
        reply: AppendReply,
        out: &mut Outbox<M>,
    ) {
        let Role::Leader(leader) = &mut self.role else {
            return out.ignore("this node is no longer the leader");
        };
        let Ok(place) = leader.place(from) else {
            return out.ignore("a response from a node that is not a member");
        };
        let last = self.disk.log.last_index();
        let peer = &mut leader.peers[place];
        match reply.result {
            AppendResult::Accepted { matched } if matched > last => {
                return out.ignore("an acknowledgement of entries that do not exist");
            }
            AppendResult::Refused { prev: 0, .. } => {
                return out.ignore("a refusal of entries that fit every log");
            }
            // Some mutants lose acknowledged entries on purpose. A repair would hide their effect.
            AppendResult::Refused { prev, last, .. }
                if last == 0 || self.options.mutant.is_none() =>
            {
                peer.check_for_lost_log(prev, last, self.options.election_timeout[1]);
            }
            _ => {}
        }
        peer.heard = Some(self.now);
        peer.active = true;
        // Any response in the current round confirms that this node still leads. Reads wait for that.
        let is_current = reply.round == leader.rounds.token(self.options.mutant);
        let newly = is_current && !peer.confirmed;
        explain::left_out(|| {
            newly && leader.rounds.open && self.options.is(Mutant::ReusedReadToken)
        });
        peer.confirmed |= newly;
        match reply.result {
            AppendResult::Accepted { matched } => {
                explain::applied(Rule::CountStored);
                peer.note_commit(reply.round, is_current.then_some(leader.rounds.commit), matched);
                peer.on_accepted(matched, self.now);
                self.after_match(place, out);
            }
            AppendResult::Refused { prev, last, conflict } => {
                explain::applied(Rule::BackUp);
                let fast = self.options.fast_backtrack;
                if peer.on_refused((prev, last, conflict), &self.disk.log, fast) {
                    self.send_to(place, out);
                }
            }
        }
        if newly {
            self.count_round(out);
        }
    }

    /// A follower has installed a snapshot. Its log now matches up to `matched`, so entries can follow.
    pub(super) fn on_snapshot_reply(&mut self, from: NodeId, matched: u64, out: &mut Outbox<M>) {
        explain::reached();
        let Role::Leader(leader) = &mut self.role else {
            return out.ignore("this node is no longer the leader");
        };
        let Ok(place) = leader.place(from) else {
            return out.ignore("a response from a node that is not a member");
        };
        if matched > self.disk.log.last_index() {
            return out.ignore("an acknowledgement of entries that do not exist");
        }
        leader.peers[place].heard = Some(self.now);
        leader.peers[place].active = true;
        leader.peers[place].on_accepted(matched, self.now);
        self.after_match(place, out);
    }

    /// A peer has accepted entries. The leader may now commit them, send more, promote a learner that has
    /// caught up, or hand over to a successor that has.
    fn after_match(&mut self, place: usize, out: &mut Outbox<M>) {
        let Role::Leader(leader) = &self.role else { return };
        // Entries up to the commit index commit nothing new.
        if leader.peers[place].matched > self.commit {
            self.advance_commit(out);
        }
        let Role::Leader(leader) = &self.role else { return };
        // A committed configuration may have removed the peer.
        let Some(node) = leader.peers.get(place).map(|peer| peer.node) else { return };
        self.send_to(place, out);
        self.hand_over_if_ready(node, out);
        self.promote_if_caught_up(node, out);
    }

    /// Proposes the commands that are due by the leader's clock, such as the end of a session.
    fn propose_due(&mut self, out: &mut Effects<Self>) {
        let knows = self.knows_commit();
        let Role::Leader(leader) = &mut self.role else { return };
        if !knows || leader.transfer.is_some() {
            return;
        }
        let (machine, options) = (&self.state.machine, &self.options.machine);
        for op in machine.due(options, &mut leader.clocks, self.now) {
            self.append_own(Payload::Command { id: INTERNAL, op }, out);
        }
    }

    /// Forgets removed nodes that know of their removal, and removed nodes that no longer respond. The
    /// others still get messages, so that they do not start elections. Returns whether there are others.
    fn forget_removed_peers(&mut self) -> bool {
        let (config, since) = (Arc::clone(self.config()), self.config_index());
        let longest = self.options.election_timeout[1];
        let Role::Leader(leader) = &mut self.role else { return false };
        let silent = |peer: &Peer| peer.heard.is_none_or(|heard| self.now.since(heard) >= longest);
        leader
            .peers
            .retain(|peer| config.knows(peer.node) || (peer.commit < since && !silent(peer)));
        let mut some_remain = false;
        for peer in leader.peers.iter_mut().filter(|peer| !config.knows(peer.node)) {
            some_remain = true;
            if self.adapts_to_slow_links {
                peer.farewell.get_or_insert((leader.rounds.begun + 1, self.commit));
            }
        }
        some_remain
    }
}
