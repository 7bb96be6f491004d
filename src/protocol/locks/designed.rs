//! The core that a scenario's `"protocol": "locks"` runs: [`Locks`] with the options of
//! [`SimulatedLocks`]. With their defaults, it has the same traces as [`Locks`].
//!
//! A separate storage applies the lock table's own rule for writes, outside any log. A keep-alive request has a serial
//! number above 2^52 and no Raft session. So it neither ends a wait nor replaces the stored response.

use super::design::{DesignedOptions, SimulatedLocks};
use super::facts::{LeaderFacts, Lease};
use super::storage::{NO_ENTRY, Storage};
use super::wrapper::{InnerMonitor, Wrapper, inner_input, with_inner_effects};
use super::{Fact, LockOp, LockOutput, LockTable, LockWatch, Locks, Memory, Stamp};
use crate::base::{
    ClientId, ClientState, Cluster, Context, Core, Details, Draws, Effect, Effects, Input,
    InvalidValue, Judgement, Membership, Micros, Named, NodeId, NodeState, Pace, Recovery,
    RequestId, TestSetup, explain,
};
use crate::protocol::raft::{self, Invariants, Message, Timer, View};
use serde_json::Value;
use std::sync::Arc;

type Op = raft::Op<LockOp>;
type Reply = raft::Reply<LockOutput>;
type Milestone = raft::Milestone<Fact>;

const STORAGE: Named = Named {
    help: "Stores what clients write. It is not part of the lock service.",
    ..Named::plain("storage")
};

/// Raft's roles, and then the storage.
const ROLES: [&str; Locks::ROLES.len() + 1] = {
    let mut roles = [STORAGE.name; Locks::ROLES.len() + 1];
    roles.split_at_mut(Locks::ROLES.len()).0.copy_from_slice(Locks::ROLES);
    roles
};

/// A client renews its session this often within a lease, so that it survives a lost renewal.
const RENEWALS_PER_LEASE: u64 = 3;
const RENEWAL_GAP_MIN: Micros = Micros::from_ms(10);

/// A node of the lock service, or the storage.
#[derive(Clone)]
pub(crate) struct Designed {
    options: Arc<DesignedOptions>,
    /// At the storage, this is no member and gets no input.
    raft: Locks,
    storage: Option<Box<Storage>>,
}

/// What survives a crash.
#[derive(Clone, Default)]
pub(crate) struct Disk {
    raft: raft::Disk<LockTable>,
    storage: Option<Box<Storage>>,
}

impl Wrapper for Designed {
    type Inner = Locks;

    fn inner(&self) -> &Locks {
        &self.raft
    }
}

impl Designed {
    /// A request as an input, or the reply with which this node turns it away.
    fn admit(&self, id: RequestId, op: Op, stamp: Stamp) -> Result<Input<Locks>, Reply> {
        let storage = self.options.storage;
        if !Self::serves(&self.options, &op, self.raft.id()) {
            return Err(Reply::NotLeader(storage.filter(|_| self.storage.is_none())));
        }
        if storage.is_some() && Locks::takes_in(&op) == storage {
            return Err(Reply::Refused("the storage cannot join the lock service"));
        }
        Ok(Input::Request { id, op, stamp })
    }

    /// The separate storage executes a request at once, without Raft. It knows no locks, and can only check the
    /// fencing token.
    fn handle_at_storage(&mut self, input: &Input<Locks>, out: &mut Effects<Self>) {
        let (Some(storage), Input::Request { id, op: Op::Machine(op), .. }) =
            (&mut self.storage, input)
        else {
            return out.ignore("the storage is not part of the lock service");
        };
        let Some((output, facts)) = storage.execute(&self.options.raft.machine, *id, op) else {
            return out.ignore("a request older than the client's latest");
        };
        for fact in facts {
            out.list.push(Effect::Milestone(Milestone::Machine {
                index: NO_ENTRY,
                fact,
                told: true,
            }));
        }
        out.reply(*id, Reply::Done(output));
    }
}

impl Core for Designed {
    type Options = DesignedOptions;
    type Disk = Disk;
    type Message = Message<LockTable>;
    type Timer = Timer;
    type Op = Op;
    type Reply = Reply;
    type Memory = Memory;
    type Stamp = Stamp;
    type Milestone = Milestone;
    type View = View<LockTable>;
    type Invariants = InnerMonitor<Invariants<LockWatch>>;

    const GLANCE: &'static [&'static str] = Locks::GLANCE;
    const ROLES: &'static [&'static str] = &ROLES;
    const TIMERS: &'static [Timer] = Locks::TIMERS;
    const WORKLOADS: &'static [&'static str] = Locks::WORKLOADS;

    fn read_options(json: Value) -> Result<DesignedOptions, InvalidValue> {
        DesignedOptions::read(json)
    }

    fn write_options(options: &DesignedOptions) -> Value {
        options.written()
    }

    fn check_options(options: &DesignedOptions, nodes: usize) -> Result<(), InvalidValue> {
        if options.storage_nodes() > 0 && nodes < Self::least_nodes(options) {
            let expected = "at least 2: the lock service and the separate storage";
            return Err(InvalidValue::new("nodes", nodes.to_string(), expected));
        }
        Locks::check_options(&options.raft, nodes)
    }

    fn least_nodes(options: &DesignedOptions) -> usize {
        1 + options.storage_nodes()
    }

    fn prepare(options: &mut DesignedOptions, _seed: u64, nodes: usize) {
        options.storage = NodeId::first(nodes).next_back().filter(|_| options.storage_nodes() > 0);
    }

    fn boot(
        options: &Arc<DesignedOptions>,
        disk: Disk,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self {
        let is_storage = options.storage == Some(ctx.id);
        ctx.members = options.service(ctx.members);
        let raft = with_inner_effects(out, |out| Locks::boot(&options.raft, disk.raft, ctx, out));
        let storage = is_storage.then(|| disk.storage.unwrap_or_default());
        Designed { options: Arc::clone(options), raft, storage }
    }

    /// Passes an input to Raft, or to the storage if this node is the separate storage.
    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>) {
        let input = match input {
            // A client sends a renewal only once, so it has no use for a redirection.
            Input::Request { id, .. } if id.is_background() && !self.raft.is_leader() => {
                return explain::reached();
            }
            Input::Request { id, op, stamp } => match self.admit(id, op, stamp) {
                Ok(input) => input,
                Err(reply) => return out.reply(id, reply),
            },
            other => inner_input(other),
        };
        if self.storage.is_some() {
            return self.handle_at_storage(&input, out);
        }
        ctx.members = self.options.service(ctx.members);
        with_inner_effects(out, |out| self.raft.handle(input, ctx, out));
    }

    fn into_disk(self) -> Disk {
        Disk { raft: self.raft.into_disk(), storage: self.storage }
    }

    fn workload(workload: usize, memory: &Memory, client: ClientId, n: u64, rng: &mut Draws) -> Op {
        Locks::workload(workload, memory, client, n, rng)
    }

    fn client_clock(options: &DesignedOptions, memory: &mut Memory, now: Micros, asks: bool) {
        Locks::client_clock(&options.raft, memory, now, asks);
    }

    fn stamp(options: &DesignedOptions, memory: &Memory, id: RequestId, op: &Op) -> Stamp {
        Locks::stamp(&options.raft, memory, id, op)
    }

    fn show_stamp(stamp: &Stamp) -> Value {
        Locks::show_stamp(stamp)
    }

    fn judge(
        options: &DesignedOptions,
        memory: &mut Memory,
        id: RequestId,
        replies: &[(NodeId, Reply)],
        nodes: usize,
    ) -> Judgement {
        Locks::judge(&options.raft, memory, id, replies, nodes)
    }

    fn serves(options: &DesignedOptions, op: &Op, node: NodeId) -> bool {
        let is_for_storage = || op.of_machine().is_some_and(Storage::takes);
        options.storage.is_none_or(|storage| (node == storage) == is_for_storage())
    }

    fn keep_alive_every(options: &DesignedOptions) -> Option<Micros> {
        let gap = Micros(options.raft.machine.ttl.0 / RENEWALS_PER_LEASE);
        options.simulated.keep_alive.then_some(gap.max(RENEWAL_GAP_MIN))
    }

    fn keep_alive(memory: &mut Memory, id: RequestId, open: Option<&Op>) -> Option<Op> {
        memory.keep_alive(id, open.and_then(Op::of_machine)).map(Op::Machine)
    }

    fn kept_alive(memory: &mut Memory, id: RequestId, reply: &Reply) {
        if let Reply::Done(output) = reply {
            memory.on_kept_alive(id, output);
        }
    }

    fn model(options: &DesignedOptions) -> Option<&'static str> {
        Locks::model(&options.raft)
    }

    fn membership(change: Membership) -> Option<Op> {
        Locks::membership(change)
    }

    fn learner(node: NodeId) -> Option<Op> {
        Locks::learner(node)
    }

    fn takes_in(op: &Op) -> Option<NodeId> {
        Locks::takes_in(op)
    }

    fn ground(mutant: Option<&str>, pace: Pace, rng: &mut Draws) -> TestSetup {
        Locks::ground(mutant, pace, rng)
    }

    fn recovery(cluster: &Cluster<'_, Self>) -> Option<Recovery> {
        Locks::recovery(&as_raft(cluster))
    }

    /// Fills in the [`LeaderFacts`] of the answer of [`LockWatch`].
    fn cluster_facts(cluster: &Cluster<'_, Self>, query: &Value) -> Value {
        let mut answer = Locks::cluster_facts(&as_raft(cluster), query);
        if let Some(Value::Object(machine)) = answer.get_mut("machine")
            && let Ok(Value::Object(leader)) =
                serde_json::to_value(LeaderFacts { leases: leases(cluster) })
        {
            machine.extend(leader);
        }
        answer
    }

    fn view(&self) -> View<LockTable> {
        let view = self.raft.view();
        match &self.storage {
            Some(storage) => View { role: STORAGE.name, machine: storage.table.clone(), ..view },
            None => view,
        }
    }

    fn glance(&self, out: &mut Vec<f64>) {
        let role = out.len();
        self.raft.glance(out);
        if self.storage.is_some() {
            out[role] = Locks::ROLES.len() as f64;
        }
    }

    fn weight(&self) -> usize {
        self.raft.weight() + self.storage.as_ref().map_or(0, |storage| storage.weight())
    }

    fn details() -> Details {
        let mut details = Locks::details();
        details.roles.push(STORAGE);
        // They end the first group, "Sessions and tokens".
        let own = SimulatedLocks::DESCRIBED;
        let end = details.options.partition_point(|option| option.group == own[0].group);
        details.options.splice(end..end, own.iter().copied());
        details
    }
}

/// The cluster as Raft sees it.
fn as_raft<'a>(cluster: &Cluster<'a, Designed>) -> Cluster<'a, Locks> {
    let node = |node: &NodeState<'a, Designed>| NodeState {
        id: node.id,
        core: node.core.map(|core| &core.raft),
        disk: node.disk.map(|disk| &disk.raft),
        clock: node.clock,
        drift_ppm: node.drift_ppm,
        is_paused: node.is_paused,
        is_honest: node.is_honest,
    };
    Cluster {
        now: cluster.now,
        options: &cluster.options.raft,
        monitor: &cluster.monitor.0,
        members: cluster.options.service(cluster.members),
        nodes: cluster.nodes.iter().map(node).collect(),
        clients: cluster.clients.iter().map(|client| ClientState { ..*client }).collect(),
    }
}

fn leases(cluster: &Cluster<'_, Designed>) -> Vec<Lease> {
    let leaders = cluster.nodes.iter().filter_map(|node| {
        let raft = &node.core?.raft;
        Some((node, raft, raft.clocks()?.1))
    });
    let Some((node, raft, clocks)) = leaders.max_by_key(|(_, raft, _)| raft.term()) else {
        return Vec::new();
    };
    let pace = 1.0 + f64::from(node.drift_ppm) / 1e6;
    let live = raft.machine().sessions().filter(|(_, session)| !session.expired);
    live.map(|(client, session)| {
        let left = clocks.lease_left(client, session, node.clock);
        let [left_ms, whole_ms] = [left, session.ttl].map(|span| span.as_ms() / pace);
        Lease { client, left_ms, whole_ms }
    })
    .collect()
}
