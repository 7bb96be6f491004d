//! Changes of the cluster's members by joint consensus (section 6).
//!
//! A new node first gets the log, and has no vote. Then the leader writes C_old,new: each decision needs a
//! majority of both sets of voters. Once that is committed, the leader writes C_new. Once that is
//! committed, the change is done, and a leader that is not in C_new steps down.
//!
//! A node can also be added as a permanent learner. It gets the log, and a vote only if a later change asks for that.

use super::leader_state::{Goal, MemberChange};
use super::state::{Outbox, Raft, Role};
use super::{Admin, Config, Milestone, Mutant, Payload, Reply, Rule, StepDown};
use crate::base::{Effects, NodeId, RequestId, explain};
use crate::protocol::machine::StateMachine;
use std::sync::Arc;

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
            return out.reply(id, Reply::Refused("another change of members is under way"));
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
            leader.apply_config(self.id, &config, before);
        }
        self.replicate(out);
    }

    /// Starts to give a learner its vote, by C_old,new, once its log reaches the commit index.
    pub(super) fn promote_if_caught_up(&mut self, node: NodeId, out: &mut Outbox<M>) {
        let config = self.config();
        if !config.future_voters().any(|learner| learner == node)
            || config.is_joint()
            || self.config_index() > self.commit
            || !self.knows_commit()
        {
            return;
        }
        let Role::Leader(leader) = &self.role else { return };
        let matched = leader.peer(node).map_or(0, |peer| peer.matched);
        if leader.transfer.is_none() && matched >= self.commit {
            let next = config.joint_with(config.with_voter(node, true));
            self.write_config(next, out);
        }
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
