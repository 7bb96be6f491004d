//! The implementation of `Core`: every input arrives here.

use super::client::{self, Memory};
use super::state::{Disk, Kv, Out, Timer};
use super::view::{self, Role, View};
use super::{Context, Invariants, Message, Milestone, Op, Options, ReceiveReason, Reply};
use crate::base::wiring::{own_types, set_up_by, shown_by};
use crate::base::{
    ClientId, Cluster, Context as NodeContext, Core, Details, Draws, Input, Judgement, Membership,
    NodeId, Recovery, RequestId,
};
use std::sync::Arc;

impl Core for Kv {
    own_types!(Options, Disk, Message, Timer, Op, Reply, Memory, Milestone, View, Invariants);
    type Stamp = Option<Arc<Context>>;

    shown_by!(view);
    set_up_by!(super::setup::setup);

    const ROLES: &'static [&'static str] = Role::NAMES;
    const WORKLOADS: &'static [&'static str] = client::WORKLOADS;
    const TIMERS: &'static [Timer] = Timer::ALL;

    fn boot(options: &Arc<Options>, disk: Disk, ctx: &mut NodeContext, out: &mut Out) -> Self {
        Kv::start(options, disk, ctx, out)
    }

    fn handle(&mut self, input: Input<Self>, ctx: &mut NodeContext, out: &mut Out) {
        self.now = ctx.now;
        let Disk { named, writes, beat, .. } = self.disk;
        match input {
            Input::Message { from, message } => self.on_message(from, message, out),
            Input::Timer(Timer::Gossip) => self.on_heartbeat(ctx, out),
            Input::Timer(Timer::AntiEntropy) => self.on_comparison_due(out),
            Input::Timer(Timer::Patience) => self.on_call_timeout(out),
            Input::Request { id, op, stamp } => self.on_request(id, op, stamp, out),
            // The store has no faulty replicas.
            Input::Conduct(_) => {}
        }
        debug_assert!(self.disk.named >= named, "a node never returns to an earlier name");
        debug_assert!(self.disk.writes >= writes, "the write counter never falls");
        debug_assert!(self.disk.beat >= beat, "the heartbeat counter never falls");
    }

    fn into_disk(self) -> Disk {
        self.disk
    }

    fn workload(workload: usize, memory: &Memory, client: ClientId, n: u64, rng: &mut Draws) -> Op {
        client::workload(workload, memory, client, n, rng)
    }

    fn stamp(_: &Options, memory: &Memory, _: RequestId, op: &Op) -> Option<Arc<Context>> {
        memory.stamp(op)
    }

    fn judge(
        _: &Options,
        memory: &mut Memory,
        _: RequestId,
        replies: &[(NodeId, Reply)],
        _nodes: usize,
    ) -> Judgement {
        memory.judge(replies.last().map(|(_, reply)| reply))
    }

    fn sample(workload: usize, client: ClientId, n: u64, rng: &mut Draws) -> Op {
        super::setup::sample(workload, client, n, rng)
    }

    fn sample_in_session(_: usize, _: ClientId, n: u64, rng: &mut Draws) -> Op {
        super::setup::sample_in_session(n, rng)
    }

    fn details() -> Details {
        Details {
            epoch: "node that took the newest version",
            heartbeats: "Gossip and GossipReply",
            ..Details::of::<Options, Message, Role, Milestone>()
        }
    }

    fn recovery(cluster: &Cluster<'_, Self>) -> Option<Recovery> {
        Some(super::recovery::of(cluster))
    }

    fn cluster_facts(cluster: &Cluster<'_, Self>, query: &serde_json::Value) -> serde_json::Value {
        super::facts::answer(cluster, query)
    }

    fn membership(change: Membership) -> Option<Op> {
        Some(match change {
            Membership::Join(node) => Op::Join(node),
            Membership::Leave(node) => Op::Leave(node),
        })
    }

    fn timer_label(timer: Timer) -> Option<&'static str> {
        (timer == Timer::Patience).then_some("request")
    }

    fn removal(node: NodeId) -> Option<Op> {
        Some(Op::Remove(node))
    }

    fn takes_in(op: &Op) -> Option<NodeId> {
        match op {
            Op::Join(node) => Some(*node),
            _ => None,
        }
    }
}

impl Kv {
    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        if from == self.id {
            return out.ignore("a message from itself");
        }
        if let Err(reason) = message.validate(self.options.clocks) {
            return out.ignore(reason);
        }
        if self.table().get(from).is_none() && !matches!(message, Message::Gossip(_)) {
            return out.ignore("a message from a stranger");
        }
        let is_gossip = matches!(message, Message::Gossip(_) | Message::GossipReply(_));
        if self.is_removed(from) && !is_gossip {
            return self.refuse_removed(from, out);
        }
        self.note_alive(from, out);
        match message {
            Message::Forward(forward) => self.coordinate(&forward, out),
            Message::Store(store) => self.on_store(from, &store, out),
            Message::Stored { call } => self.on_stored(from, call, out),
            Message::Fetch { call, key } => self.on_fetch(from, call, &key, out),
            Message::Fetched { call, item } => self.on_fetched(from, call, item, out),
            Message::Repair(parcel) => self.on_parcel(from, ReceiveReason::Repair, &parcel, out),
            Message::Handoff(parcel) => self.on_parcel(from, ReceiveReason::Handoff, &parcel, out),
            Message::HandedOff { key, digest } => self.on_handed_off(from, &key, digest, out),
            Message::TooOld { call, beat } => self.on_too_old(from, call, beat, out),
            Message::Gossip(table) => self.on_gossip(from, &table, false, out),
            Message::GossipReply(table) => self.on_gossip(from, &table, true, out),
            Message::Compare { ring, sum } => self.on_compare(from, ring, sum, out),
            Message::Branches(branches) => self.on_branches(from, &branches, out),
            Message::Leaves(leaves) => self.on_leaves(from, &leaves, out),
            Message::Entries(entries) => self.on_entries(from, &entries, out),
            Message::AskReap(grave) => self.on_ask_reap(from, grave, out),
            Message::ReapAnswer { grave, yes } => self.on_reap_answer(from, &grave, yes, out),
            Message::Reap(grave) => self.on_reap(&grave, out),
        }
    }
}
