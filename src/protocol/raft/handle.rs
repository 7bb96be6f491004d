//! The entry point of all inputs. Each message first passes the rule on terms of section 5.1.

use super::state::{Disk, Outbox, Raft, RoleName, Timer};
use super::view::{self, View};
use super::{Admin, Ask, Invariants, Message, Milestone, Mutant, Op, Options, Reply, Rule, Vote};
use crate::base::wiring::{set_up_by, shown_by};
use crate::base::{
    ClientId, Cluster, Context, Core, Details, Draws, Effects, Input, InvalidValue, Judgement,
    Membership, Micros, NodeId, Recovery, RequestId, explain,
};
use crate::protocol::machine::{Fact, StateMachine};
use serde_json::Value;
use std::sync::Arc;

impl<M: StateMachine> Core for Raft<M> {
    type Options = Options<M::Options>;
    type Disk = Disk<M>;
    type Message = Message<M>;
    type Timer = Timer;
    type Op = Op<M::Op>;
    type Reply = Reply<M::Output>;
    type Memory = M::Memory;
    type Stamp = M::Stamp;
    type Milestone = Milestone<M::Fact>;
    type View = View<M>;
    type Invariants = Invariants<M::Watch>;

    shown_by!(view);
    set_up_by!(super::setup::setup::<M>);

    const ROLES: &'static [&'static str] = RoleName::NAMES;
    const WORKLOADS: &'static [&'static str] = M::WORKLOADS;
    const TIMERS: &'static [Timer] = Timer::ALL;

    fn read_options(options: Value) -> Result<Self::Options, InvalidValue> {
        Options::read(options)
    }

    fn write_options(options: &Self::Options) -> Value {
        options.written()
    }

    fn boot(
        options: &Arc<Self::Options>,
        disk: Disk<M>,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self {
        Raft::start(options, disk, &mut Outbox { effects: out, ctx })
    }

    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>) {
        self.now = ctx.now;
        let (term, vote, commit) = (self.term(), self.vote(), self.commit);
        let out = &mut Outbox { effects: out, ctx };
        match input {
            Input::Message { from, message } => self.on_message(from, message, out),
            Input::Timer(Timer::Election) => self.on_election_timeout(out),
            Input::Timer(Timer::Heartbeat) => self.on_heartbeat(out),
            Input::Timer(Timer::Quorum) => self.on_quorum_check(out),
            Input::Timer(Timer::Transfer) => self.on_transfer_timeout(out),
            Input::Request { id, op, .. } => self.on_request(id, op, out),
            // Raft does not define faulty behaviour.
            Input::Conduct(_) => {}
        }
        debug_assert!(self.term() >= term, "the term never falls");
        debug_assert!(
            self.term() > term || vote.is_none() || self.vote() == vote,
            "a node votes once in a term"
        );
        debug_assert!(
            self.commit >= commit || self.options.is(Mutant::OldSnapshot),
            "the commit index never falls"
        );
        debug_assert!(self.applied <= self.commit, "a node applies only committed entries");
    }

    fn into_disk(self) -> Disk<M> {
        self.crash()
    }

    fn workload(
        workload: usize,
        memory: &M::Memory,
        client: ClientId,
        n: u64,
        rng: &mut Draws,
    ) -> Self::Op {
        Op::Machine(M::workload(workload, memory, client, n, rng))
    }

    fn client_clock(options: &Self::Options, memory: &mut M::Memory, now: Micros, asks: bool) {
        let drift_ppm = options.lease_drift_ppm;
        M::client_clock(&options.machine, memory, now, asks, drift_ppm);
    }

    fn stamp(_: &Self::Options, memory: &M::Memory, _: RequestId, op: &Self::Op) -> M::Stamp {
        M::stamp(memory, op.of_machine())
    }

    fn show_stamp(stamp: &M::Stamp) -> Value {
        M::show_stamp(stamp)
    }

    /// What a client does with a response: it is done, or asks the leader that the node names (section 8).
    fn judge(
        _: &Self::Options,
        memory: &mut M::Memory,
        _: RequestId,
        replies: &[(NodeId, Self::Reply)],
        _nodes: usize,
    ) -> Judgement {
        explain::reached();
        match replies.last() {
            None => Judgement::Wait,
            Some((_, Reply::Done(output))) => {
                M::told(memory, output);
                Judgement::Done
            }
            Some((_, Reply::Changed)) => Judgement::Done,
            Some((_, Reply::NotLeader(leader))) => Judgement::Redirect(*leader),
            Some((_, Reply::Refused(why))) => Judgement::Refused((*why).to_owned()),
        }
    }

    fn details() -> Details {
        Details {
            epoch: "term",
            heartbeats: "empty AppendEntries messages and their responses",
            options: Options::<M::Options>::described(),
            messages: Message::<M>::DESCRIBED.to_vec(),
            roles: RoleName::DESCRIBED.to_vec(),
            facts: [Milestone::<M::Fact>::FACTS, M::Fact::FACTS].concat(),
            ..Details::default()
        }
    }

    fn recovery(cluster: &Cluster<'_, Self>) -> Option<Recovery> {
        Some(super::recovery::of(cluster))
    }

    fn cluster_facts(cluster: &Cluster<'_, Self>, query: &Value) -> Value {
        super::facts::answer(cluster, query)
    }

    fn model(_: &Self::Options) -> Option<&'static str> {
        M::MODEL
    }

    fn membership(change: Membership) -> Option<Self::Op> {
        Some(Op::Admin(match change {
            Membership::Join(node) => Admin::Add(node),
            Membership::Leave(node) => Admin::Remove(node),
        }))
    }

    fn learner(node: NodeId) -> Option<Self::Op> {
        Some(Op::Admin(Admin::AddLearner(node)))
    }

    fn takes_in(op: &Self::Op) -> Option<NodeId> {
        match op {
            Op::Admin(Admin::Add(node) | Admin::AddLearner(node)) => Some(*node),
            _ => None,
        }
    }
}

impl<M: StateMachine> Raft<M> {
    /// Each message first passes the rule on terms (section 5.1). A later term makes this node a follower, and
    /// a response from an older term no longer counts.
    fn on_message(&mut self, from: NodeId, message: Message<M>, out: &mut Outbox<M>) {
        if from == self.id {
            return out.ignore("a message from itself");
        }
        if let Err(reason) = message.validate() {
            return out.ignore(reason);
        }
        let from_follower = matches!(
            message,
            Message::AppendEntriesReply(_) | Message::InstallSnapshotReply { .. }
        );
        if message.term() > self.disk.term {
            match &message {
                // Thesis 9.6: neither a pre-vote request nor a granted pre-vote raises a term.
                Message::PreVote(_) | Message::PreVoteReply(Vote { granted: true, .. }) => {}
                Message::RequestVote(ask) if self.protects_leader(ask) => {
                    explain::applied(Rule::ProtectLeader);
                    return out.ignore("this node has heard from a leader recently");
                }
                _ if from_follower && self.is_removed_peer(from) => {
                    return out.ignore("a later term from a node that is not a member");
                }
                _ => self.adopt_term(message.term(), out),
            }
        } else if message.term() < self.disk.term
            && (from_follower || matches!(message, Message::RequestVoteReply(_)))
        {
            explain::applied(Rule::IgnoreOldResponse);
            return out.ignore("a response from an older term");
        }
        match message {
            Message::PreVote(ask) => self.on_pre_vote(from, ask, out),
            Message::PreVoteReply(vote) => self.on_vote(from, vote, true, out),
            Message::RequestVote(ask) => self.on_request_vote(from, ask, out),
            Message::RequestVoteReply(vote) => self.on_vote(from, vote, false, out),
            Message::AppendEntries(append) => self.on_append(from, &append, out),
            Message::AppendEntriesReply(reply) => self.on_append_reply(from, reply, out),
            Message::InstallSnapshot { term, snapshot } => {
                self.on_snapshot(from, term, &snapshot, out);
            }
            Message::InstallSnapshotReply { matched, .. } => {
                self.on_snapshot_reply(from, matched, out);
            }
            Message::TimeoutNow { term } => self.on_timeout_now(from, term, out),
        }
    }

    /// Thesis 4.2.3: "if a server receives a RequestVote request within the minimum election
    /// timeout of hearing from a current leader, it does not update its term or grant its vote",
    /// unless the leader itself asked for the election.
    fn protects_leader(&self, ask: &Ask) -> bool {
        self.options.protects_leader() && !ask.transfer && self.has_recent_leader()
    }

    /// Section 6: "removed servers can disrupt the cluster". A leader sends to a removed node until that
    /// node knows of its removal. A later term in its responses does not depose the leader.
    fn is_removed_peer(&self, node: NodeId) -> bool {
        self.options.protects_leader() && self.is_leader() && !self.config().knows(node)
    }
}
