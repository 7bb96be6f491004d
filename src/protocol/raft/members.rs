//! Changes of the cluster's members by joint consensus (section 6).
//!
//! A new node first gets the log, and has no vote. Then the leader writes C_old,new: each decision needs a
//! majority of both sets of voters. Once that is committed, the leader writes C_new. Once that is
//! committed, the change is done, and a leader that is not in C_new steps down.
//!
//! If the new node does not catch up, the leader takes it out again, so that other changes can follow.
//!
//! A node can also be added as a permanent learner. It gets the log, and a vote only if a later change asks for that.

use super::leader_state::{Goal, MemberChange};
use super::state::{Outbox, Raft, Role};
use super::{Admin, Config, Milestone, Mutant, Payload, Reply, Rule, StepDown};
use crate::base::{Cost, Effects, Micros, NodeId, RequestId, explain};
use crate::protocol::machine::StateMachine;
use serde_json::json;
use std::sync::Arc;

/// A new node has this many election timeouts to gain on the leader.
const JOIN_TIMEOUTS: u64 = 10;

/// It gets this many more microseconds for each byte of the snapshot, which is the time at 100 kbit/s.
const JOIN_MICROS_PER_BYTE: u64 = 80;

impl<M: StateMachine> Raft<M> {
    /// A client asks for a change of the cluster.
    pub(super) fn on_admin(&mut self, id: RequestId, admin: Admin, out: &mut Outbox<M>) {
        let Role::Leader(leader) = &self.role else {
            explain::applied(Rule::Redirect);
            return out.reply(id, Reply::NotLeader(self.known_leader()));
        };
        let (node, goal) = match admin {
            Admin::Transfer(to) => return self.on_transfer(id, to, out),
            _ if leader.transfer.is_some() => {
                explain::applied(Rule::RefuseDuringTransfer);
                return out.reply(id, Reply::NotLeader(None));
            }
            Admin::Add(node) => (node, Goal::Voter),
            Admin::AddLearner(node) => (node, Goal::Learner),
            Admin::Remove(node) => (node, Goal::Removed),
        };
        let change = MemberChange { request: id, node, goal };
        if !self.options.is(Mutant::EarlySingleChange) {
            self.on_change(change, out);
        } else {
            self.change_in_one_step(change, out);
        }
    }

    /// Whether the configuration in effect is committed and not joint.
    pub(super) fn is_settled(&self) -> bool {
        self.config_index() <= self.commit && !self.config().is_joint()
    }

    /// Writes the first step of a membership change into the log, or responds why it does not.
    pub(super) fn on_change(&mut self, change: MemberChange, out: &mut Outbox<M>) {
        let MemberChange { request: id, node, goal } = change;
        let config = Arc::clone(self.config());
        let settled = self.is_settled();
        let votes = goal == Goal::Voter;
        if settled && change.is_done(&config) {
            return out.reply(id, Reply::Changed);
        }
        // The change in progress includes it, perhaps because the client repeats its request. The client
        // gets its response when that change is done. In a joint configuration `outgoing` has every old
        // voter; a node that is only in `outgoing` leaves.
        if change.will_be_done(&config) {
            return self.wait_for_change(change, out);
        }
        if goal == Goal::Learner && config.knows(node) {
            return out.reply(id, Reply::Refused("the node is a member already"));
        }
        if !settled || votes && config.future_voters().next().is_some() {
            return out.reply(id, self.refusal_during_change());
        }
        // Until the leader has committed an entry of its own term, it may not know of a change that its
        // predecessor has committed (the flaw found in 2015).
        if !self.knows_commit() {
            explain::applied(Rule::ChangeWaitsForCommit);
            self.write_own_entry(out);
            return out.reply(id, Reply::NotLeader(None));
        }
        let next = config.with_voter(node, votes);
        if goal != Goal::Removed && config.everybody().len() >= 512 || next.voters.is_empty() {
            return out.reply(id, Reply::Refused("the cluster would be too large or empty"));
        }
        self.wait_for_change(change, out);
        let first_step = match goal {
            // Thesis 4.2.1: a new voter without the log would delay commitment, so it first gets the log.
            Goal::Voter => config.with_learner(node),
            Goal::Learner => config.with_permanent_learner(node),
            Goal::Removed if config.votes(node) => config.joint_with(next),
            Goal::Removed => next,
        };
        self.write_config(first_step, out);
    }

    /// Refuses a change, and names the node of the change in progress.
    fn refusal_during_change(&self) -> Reply<M::Output> {
        const BUSY: &str = "another change of members is under way";
        let config = self.config();
        let before = self.configs.iter().rev().nth(1).map_or(config, |(_, before)| before);
        // The voters change in the joint configuration, and in the one after it. Any other step changes a learner.
        let (old, new) = match [config, before].into_iter().find(|it| it.is_joint()) {
            Some(joint) => (&joint.outgoing, &joint.voters),
            None => (&before.learners, &config.learners),
        };
        let differs = |node: &NodeId| old.contains(node) != new.contains(node);
        let changing = old.iter().chain(new).copied().find(differs).filter(|_| !self.is_settled());
        match changing.or(config.future_voters().next()) {
            Some(node) if config.voters.contains(&node) || config.learners.contains(&node) => {
                Reply::refused_for(BUSY, node, "is joining")
            }
            Some(node) => Reply::refused_for(BUSY, node, "is leaving"),
            None => Reply::Refused(BUSY),
        }
    }

    /// Writes an entry of the leader's own term, unless there is one. A membership change needs it, and
    /// without the option `no_op` nothing else may write one.
    fn write_own_entry(&mut self, out: &mut Outbox<M>) {
        if self.disk.log.last().term != self.disk.term {
            self.append_own(Payload::Noop, out);
            self.replicate(out);
        }
    }

    /// Remembers a change until it is done. An earlier change that it reverses is refused: a learner may be
    /// removed before it gets its vote.
    pub(super) fn wait_for_change(&mut self, change: MemberChange, out: &mut Effects<Self>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let taken_back =
            |known: &mut MemberChange| known.node == change.node && known.goal != change.goal;
        for known in leader.changes.extract_if(.., taken_back) {
            out.reply(known.request, Reply::Refused("the change was taken back by another"));
        }
        if !leader.changes.contains(&change) {
            leader.changes.push(change);
        }
    }

    /// Answers the clients whose changes are done in the committed configuration.
    fn answer_changes(&mut self, config: &Config, out: &mut Effects<Self>) {
        if let Role::Leader(leader) = &mut self.role {
            for change in leader.changes.extract_if(.., |change| change.is_done(config)) {
                out.reply(change.request, Reply::Changed);
            }
        }
    }

    /// Writes a configuration into the log. It takes effect at once (section 6).
    pub(super) fn write_config(&mut self, config: Config, out: &mut Outbox<M>) {
        let config = Arc::new(config);
        let before = self.disk.log.last_index();
        let index = self.append_own(Payload::Config(Arc::clone(&config)), out);
        self.note_config(index);
        out.milestone(Milestone::ConfigAppended { index, config: Arc::clone(&config) });
        if let Role::Leader(leader) = &mut self.role {
            leader.apply_config(self.id, &config, before, self.now);
        }
        self.replicate(out);
    }

    /// Starts to give a learner its vote, by C_old,new, once its log reaches the commit index. Under load,
    /// a distant node never gets there, so a quick round of catching up is enough.
    pub(super) fn promote_if_caught_up(&mut self, node: NodeId, out: &mut Outbox<M>) {
        let config = self.config();
        if !config.future_voters().any(|learner| learner == node)
            || config.is_joint()
            || self.config_index() > self.commit
            || !self.knows_commit()
        {
            return;
        }
        let Some((leader, parts)) = self.as_leader() else { return };
        let (last, timeout) = (parts.disk.log.last_index(), parts.options.election_timeout[1]);
        let is_transferring = leader.transfer.is_some();
        let Some(peer) = leader.peer_mut(node).filter(|_| !is_transferring) else { return };
        if peer.matched >= parts.commit
            || parts.adapts_to_slow_links && peer.ends_quick_round(last, parts.now, timeout)
        {
            let config = self.config();
            self.write_config(config.joint_with(config.with_voter(node, true)), out);
        }
    }

    /// At each heartbeat, sees to it that a change ends. A new node has to lack fewer entries after each period than
    /// before it. Otherwise it is "unavailable or is so slow that it will never catch up" (thesis, 4.2.1).
    pub(super) fn watch_change(&mut self, out: &mut Outbox<M>) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.transfer.is_some() || !self.config().is_changing() && leader.changes.is_empty() {
            return;
        }
        if !self.knows_commit() {
            return self.write_own_entry(out);
        }
        let newcomer = self.config().future_voters().next().filter(|_| self.is_settled());
        let Some(peer) = newcomer.and_then(|node| leader.peer(node)) else { return };
        let (node, lacks) = (peer.node, self.disk.log.last_index().saturating_sub(peer.matched));
        if let Some((lacked, began)) = peer.joining.period {
            // The first test saves measuring the snapshot.
            let lasts = |has_responded| self.now.since(began) < self.join_period(has_responded);
            if lasts(false) || lasts(peer.heard.is_some()) {
                return;
            }
            if lacks >= lacked {
                let is_silent = peer.is_silent(self.now, self.options.election_timeout[1]);
                return self.give_up_join(node, is_silent, out);
            }
        }
        if let Role::Leader(leader) = &mut self.role
            && let Some(peer) = leader.peer_mut(node)
        {
            peer.joining.period = Some((lacks, self.now));
        }
    }

    /// The time in which a new node has to gain on the leader. One that has responded may wait for the snapshot.
    pub(super) fn join_period(&self, has_responded: bool) -> Micros {
        let snapshot = self.disk.snapshot.as_ref().filter(|_| has_responded);
        let bytes = snapshot.map_or(0, |snapshot| u64::from(Cost::of(snapshot).bytes));
        Micros(JOIN_TIMEOUTS * self.options.election_timeout[1].0 + JOIN_MICROS_PER_BYTE * bytes)
    }

    /// Tells the clients why a node gets no vote, and takes it out. If the log shows that it was a permanent learner, it stays one.
    fn give_up_join(&mut self, node: NodeId, is_silent: bool, out: &mut Outbox<M>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let does = if is_silent { "does not respond" } else { "is too slow to catch up" };
        for change in leader.changes.extract_if(.., |change| change.node == node) {
            out.reply(change.request, Reply::refused_for("the join was given up", node, does));
        }
        explain::applied(Rule::GiveUpJoin);
        explain::note("config_appended", || json!({ "given_up": node, "is_silent": is_silent }));
        let mut earlier = self.configs.iter().rev().map(|(_, config)| config);
        let before = earlier.find(|config| config.future_voters().all(|other| other != node));
        let next = match before.is_some_and(|config| config.permanent_learners.contains(&node)) {
            true => self.config().with_permanent_learner(node),
            false => self.config().with_voter(node, false),
        };
        self.write_config(next, out);
    }

    /// Takes the next step of a membership change once the last step is committed. A new leader continues the change
    /// of its predecessor after it has committed an entry of its own term.
    pub(super) fn continue_change(&mut self, out: &mut Outbox<M>) {
        if self.config_index() > self.commit || !self.knows_commit() || !self.is_leader() {
            return;
        }
        let config = Arc::clone(self.config());
        if config.is_joint() {
            return self.write_config(config.without_outgoing(), out);
        }
        self.answer_changes(&config, out);
        if !config.votes(self.id) {
            // Section 6: "the leader steps down once it has committed the C_new log entry". It
            // first notifies the others of the commit. The next leader promotes any remaining
            // learner.
            self.send_to_all(true, out);
            return self.become_follower(self.disk.term, StepDown::Removed, out);
        }
        if let Some(node) = config.future_voters().next() {
            self.promote_if_caught_up(node, out);
        }
    }
}
