//! Paxos as a core: what the simulator, the page and the search for counterexamples ask of it.

use super::view::{self, View};
use super::{Disk, Invariants, Message, Milestone, Op, Options, Paxos, Reply, RoleName, Timer};
use crate::base::wiring::{own_types, set_up_by, shown_by};
use crate::base::{
    ClientId, Cluster, Context, Core, Details, Draws, Effects, Input, Judgement, NodeId, Recovery,
    RequestId, explain,
};
use crate::protocol::machine::{KvMachine, StateMachine};
use std::sync::Arc;

/// A node while it handles one input. What it does with the input is in `effects.rs`.
pub(super) struct Handler<'a, 'c> {
    pub node: &'a mut Paxos,
    pub ctx: &'a mut Context<'c>,
    pub out: &'a mut Effects<Paxos>,
}

/// Messages. Those that a node sends to itself arrive at once, after the others are sent.
impl Handler<'_, '_> {
    #[track_caller]
    pub(super) fn send(&mut self, to: NodeId, message: Message) {
        if to == self.node.id {
            self.on_message(to, message);
        } else {
            self.out.send(to, message);
        }
    }

    #[track_caller]
    pub(super) fn send_to_first(&mut self, count: u16, message: Message) {
        self.send_to_others(count, &message);
        if self.node.id.0 < count {
            self.on_message(self.node.id, message);
        }
    }

    #[track_caller]
    pub(super) fn send_to_others(&mut self, count: u16, message: &Message) {
        for node in NodeId::first(usize::from(count)).filter(|node| *node != self.node.id) {
            self.out.send(node, message.clone());
        }
    }
}

impl Core for Paxos {
    own_types!(Options, Disk, Message, Timer, Op, Reply, Milestone, View, Invariants);
    type Memory = ();
    type Stamp = ();

    shown_by!(view);
    set_up_by!(super::setup::setup);

    const ROLES: &'static [&'static str] = RoleName::NAMES;
    /// The machine's workloads, for Multi-Paxos, and proposals of a text each.
    const WORKLOADS: &'static [&'static str] =
        &["register", "registers", "writes", "reads", "proposals"];
    const TIMERS: &'static [Timer] = Timer::ALL;

    fn boot(
        options: &Arc<Options>,
        disk: Disk,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self {
        let mut node = Paxos::new(options, disk, ctx);
        Handler { node: &mut node, ctx, out }.start();
        node
    }

    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>) {
        self.now = ctx.now;
        if let Input::Message { from, message } = &input {
            if let Err(reason) = self.validate(*from, message) {
                return out.ignore(reason);
            }
            self.proposer.heard = self.proposer.heard.max(message.ballot());
        }
        let (promised, round, executed) = (self.promised(), self.proposer.round, self.executed());
        let mut handler = Handler { node: self, ctx, out };
        match input {
            Input::Message { from, message } => handler.on_message(from, message),
            Input::Timer(timer) => handler.on_timer(timer),
            Input::Request { id, op, .. } => handler.on_request(id, op),
            // Nodes of Paxos crash, but they do not misbehave.
            Input::Conduct(_) => {}
        }
        debug_assert!(self.promised() >= promised, "a promise never falls");
        debug_assert!(self.proposer.round >= round, "the round never falls");
        debug_assert!(self.executed() >= executed, "an executed slot stays executed");
    }

    fn into_disk(self) -> Disk {
        self.crash()
    }

    fn workload(workload: usize, (): &(), client: ClientId, n: u64, rng: &mut Draws) -> Op {
        if workload < KvMachine::WORKLOADS.len() {
            return Op::Machine(KvMachine::workload(workload, &(), client, n, rng));
        }
        // Each client has a letter, and numbers its proposals after the first.
        let letter = char::from(b'A' + (client % 26) as u8);
        match n {
            0 => Op::propose(&letter.to_string()),
            n => Op::propose(&format!("{letter}{}", n + 1)),
        }
    }

    fn stamp(_: &Options, (): &(), _: RequestId, _: &Op) {}

    /// What a client does with a response: it is done, or asks the leader that the node names.
    fn judge(
        _: &Options,
        (): &mut (),
        _: RequestId,
        replies: &[(NodeId, Reply)],
        _nodes: usize,
    ) -> Judgement {
        explain::reached();
        match replies.last() {
            None => Judgement::Wait,
            Some((_, Reply::Chosen(_) | Reply::Done(_))) => Judgement::Done,
            Some((_, Reply::NotLeader(leader))) => Judgement::Redirect(*leader),
            Some((_, Reply::Refused(why))) => Judgement::Refused((*why).to_owned()),
        }
    }

    fn details() -> Details {
        Details {
            epoch: "proposer of the ballot",
            heartbeats: "Heartbeat and HeartbeatReply",
            ..Details::of::<Options, Message, RoleName, Milestone>()
        }
    }

    fn recovery(cluster: &Cluster<'_, Self>) -> Option<Recovery> {
        Some(super::recovery::of(cluster.options, &cluster.running()))
    }

    fn cluster_facts(cluster: &Cluster<'_, Self>, query: &serde_json::Value) -> serde_json::Value {
        super::facts::answer(cluster, query)
    }

    fn model(options: &Options) -> Option<&'static str> {
        if options.is_single() {
            return Some("consensus");
        }
        KvMachine::MODEL
    }
}
