//! The entry point of PBFT: the simulator's `Core`. It passes each input to the replica
//! (receive.rs), or first to its liar if the replica is faulty (byzantine.rs).

use super::client::{self, Memory};
use super::conduct::SCRIPT_NAMES;
use super::facts;
use super::options::{Options, REPLICAS_MAX};
use super::outbox::Outbox;
use super::refusals;
use super::view::{self, View};
use super::wire::Kind;
use super::{
    Disk, Invariants, KeyRing, Keys, Message, Milestone, Misbehaviour, Pbft, Reply, Request,
    RoleName, Stamp, Timer,
};
use crate::base::wiring::{own_types, set_up_by, shown_by};
use crate::base::{
    ClientId, Cluster, Context, Core, Details, Draws, Effects, Input, Judgement, NodeId, Recovery,
    RequestId, Target, explain,
};
use crate::protocol::machine::{KvMachine, KvOp, StateMachine};
use std::sync::Arc;

impl Core for Pbft {
    own_types!(Options, Disk, Message, Timer, Reply, Memory, Stamp, Milestone, View, Invariants);
    type Op = KvOp;

    shown_by!(view);
    set_up_by!(super::setup::setup);

    const ROLES: &'static [&'static str] = RoleName::NAMES;
    const WORKLOADS: &'static [&'static str] = KvMachine::WORKLOADS;
    const TIMERS: &'static [Timer] = Timer::ALL;
    const CONDUCTS: &'static [&'static str] = Misbehaviour::NAMES;
    const SCRIPT_CONDUCTS: &'static [&'static str] = &SCRIPT_NAMES;
    /// "The client broadcasts the request to all replicas" (section 4.1).
    const RETRY_TO_ALL: bool = true;

    fn prepare(options: &mut Options, seed: u64, nodes: usize) {
        options.keys = KeyRing(Some(Keys::of(seed, options.replicas(nodes), options.auth)));
    }

    fn boot(
        options: &Arc<Options>,
        disk: Disk,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self {
        Pbft::start(options, disk, ctx, &mut Outbox { effects: out, liar: None })
    }

    /// The replica checks who has sent an input before it looks at the content. It ignores what is not
    /// authentic.
    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>) {
        self.now = ctx.now;
        let (executed, low) = (self.executed(), self.low());
        let out = &mut Outbox { effects: out, liar: self.liar.take() };
        match self.validate(input) {
            Err(reason) => out.ignore(reason),
            Ok(input) if out.is_taken_by_liar(self, &input) => {}
            Ok(input) => self.on_input(input, out),
        }
        if explain::is_on() {
            out.add_notes();
        }
        self.liar = out.liar.take();
        debug_assert!(self.executed() >= executed, "an executed number stays executed");
        debug_assert!(self.low() >= low, "the low watermark never falls");
        debug_assert!(self.last_slot() <= self.high(), "the log ends at the high watermark");
    }

    fn into_disk(self) -> Disk {
        self.disk
    }

    fn workload(workload: usize, _: &Memory, client: ClientId, n: u64, rng: &mut Draws) -> KvOp {
        KvMachine::workload(workload, &(), client, n, rng)
    }

    fn asks(options: &Options, memory: &Memory, op: &KvOp, nodes: usize) -> Target {
        client::asks(options, memory, op, nodes)
    }

    fn stamp(options: &Options, _: &Memory, id: RequestId, op: &KvOp) -> Stamp {
        // If the run has no keys yet, nobody checks this stamp, so any keys will do.
        Request::stamp(&options.keys(1), id, op)
    }

    fn show_stamp(stamp: &Stamp) -> serde_json::Value {
        serde_json::to_value(&**stamp).unwrap_or_default()
    }

    fn judge(
        options: &Options,
        memory: &mut Memory,
        id: RequestId,
        replies: &[(NodeId, Reply)],
        nodes: usize,
    ) -> Judgement {
        client::judge(options, memory, id, replies, nodes)
    }

    fn result(reply: &Reply) -> serde_json::Value {
        serde_json::to_value(reply.0.body().result).unwrap_or_default()
    }

    /// 3f + 1 for one faulty replica, and a node for each twin.
    fn least_nodes(options: &Options) -> usize {
        4 + options.twins.len()
    }

    fn details() -> Details {
        Details {
            epoch: "view",
            heartbeats: "Status",
            nodes_most: REPLICAS_MAX as u16,
            conducts: Misbehaviour::DESCRIBED.to_vec(),
            refusals: refusals::ALL.to_vec(),
            ..Details::of::<Options, Kind, RoleName, Milestone>()
        }
    }

    fn recovery(cluster: &Cluster<'_, Self>) -> Option<Recovery> {
        Some(super::recovery::of(cluster.options, &cluster.running()))
    }

    fn cluster_facts(cluster: &Cluster<'_, Self>, query: &serde_json::Value) -> serde_json::Value {
        facts::answer(cluster, query)
    }

    fn model(_: &Options) -> Option<&'static str> {
        KvMachine::MODEL
    }
}
