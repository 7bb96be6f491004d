//! The contract between a protocol core and the simulator.
//!
//! A core is a deterministic state machine without clock, socket, thread or random source. The simulator gives it one
//! [`Input`] at a time with a [`Context`], and then performs its [`Effects`]. Only [`Core::Disk`] survives a crash.

use super::chance::Draws;
use super::cluster::Cluster;
use super::conduct::Conduct;
use super::context::Context;
use super::describe::{Details, mutants_of};
use super::explain::{self, LineKind};
use super::milestone::Milestone;
use super::monitor::Monitor;
use super::recovery::Recovery;
use super::setup::{Pace, TestSetup};
use super::wire::Wire;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::sync::Arc;
use synod_types::{ClientId, InvalidValue, Micros};

/// The number of a node, from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[derive(Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct NodeId(pub u16);

impl NodeId {
    /// This number as an index into a list of nodes.
    pub const fn index(self) -> usize {
        self.0 as usize
    }

    /// The node ids from 0 to `count - 1`.
    pub fn first(count: usize) -> impl DoubleEndedIterator<Item = NodeId> + Clone {
        (0..count as u16).map(NodeId)
    }
}

impl Display for NodeId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        Display::fmt(&self.0, f)
    }
}

/// A client's request: the client's number and the serial number it gave the operation.
/// A retry carries the same id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[derive(Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct RequestId {
    /// The client.
    pub client: ClientId,
    /// The client's serial number, from 1, growing by one with each new operation.
    pub serial: u64,
}

impl RequestId {
    /// Keep-alive requests have the serial numbers above this one: see [`Core::keep_alive`].
    pub const BACKGROUND: u64 = 1 << 52;

    /// Whether the client has sent the request by itself, beside its operations.
    pub const fn is_background(self) -> bool {
        self.serial > RequestId::BACKGROUND
    }
}

impl Display for RequestId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "c{}#{}", self.client, self.serial)
    }
}

/// The full contract between one node of a protocol and the simulator.
///
/// **Most protocols need only the smaller [`Protocol`](super::Protocol)**, for which [`CoreOf`](super::CoreOf)
/// implements this trait. Implement `Core` yourself for Byzantine behaviour, changes of membership, or clients that
/// count replies.
///
/// # The node
///
/// - Required: [`Core::Disk`], [`Core::Message`], [`Core::Timer`], [`Core::TIMERS`], [`Core::boot`], [`Core::handle`],
///   [`Core::into_disk`]
///
/// # Options
///
/// - Required: [`Core::Options`], [`Core::check_options`]
/// - Optional: [`Core::read_options`], [`Core::write_options`], [`Core::prepare`], [`Core::is_there`]
///
/// # Clients
///
/// - Required: [`Core::Op`], [`Core::Reply`], [`Core::Memory`], [`Core::Stamp`], [`Core::WORKLOADS`],
///   [`Core::workload`], [`Core::stamp`], [`Core::judge`]
/// - Optional: [`Core::RETRY_TO_ALL`], [`Core::asks`], [`Core::client_clock`], [`Core::result`], [`Core::serves`],
///   [`Core::keep_alive_every`], [`Core::keep_alive`], [`Core::kept_alive`]
///
/// # Safety properties
///
/// - Required: [`Core::Milestone`], [`Core::Invariants`]
/// - Optional: [`Core::model`]
///
/// # Membership and Byzantine faults
///
/// - Optional: [`Core::membership`], [`Core::learner`], [`Core::removal`], [`Core::takes_in`], [`Core::CONDUCTS`],
///   [`Core::SCRIPT_CONDUCTS`]
///
/// # Hunts
///
/// - Optional: [`Core::ground`], [`Core::least_nodes`], [`Core::sample`], [`Core::mutants`]
///
/// # The page and reports
///
/// - Required: [`Core::View`], [`Core::ROLES`], [`Core::GLANCE`], [`Core::view`], [`Core::glance`]
/// - Optional: [`Core::weight`], [`Core::details`], [`Core::show_stamp`], [`Core::timer_label`],
///   [`Core::cluster_facts`]
pub trait Core: Clone + Sized + 'static {
    // ---- The node ----

    /// The state that survives a crash. The default is an empty disk.
    type Disk: Clone + Default;

    /// The messages between nodes.
    type Message: Wire;

    /// A node's timers. Each value has one deadline; setting it again replaces it.
    type Timer: Copy + Ord + Hash + Debug;

    /// Every timer that a script may name.
    const TIMERS: &'static [Self::Timer];

    /// Starts a node: with an empty disk at the beginning of a run, and with its own disk after each crash. A node that
    /// joins later starts with empty [`Context::members`].
    fn boot(
        options: &Arc<Self::Options>,
        disk: Self::Disk,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self;

    /// Handles one input. It must not panic on any input.
    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>);

    /// Returns the state that survives a crash.
    fn into_disk(self) -> Self::Disk;

    // ---- Options ----

    /// The protocol's options. A scenario's `options` set some of them, and the others have their defaults.
    type Options: Clone + Debug + Default + Serialize + DeserializeOwned;

    /// Checks `options` for a cluster of `nodes`, and names the option that is invalid.
    fn check_options(options: &Self::Options, nodes: usize) -> Result<(), InvalidValue>;

    /// Reads the options that a scenario gives.
    ///
    /// # Errors
    /// Which option is invalid, and why.
    fn read_options(options: serde_json::Value) -> Result<Self::Options, InvalidValue> {
        InvalidValue::read(options)
    }

    /// The options as JSON. [`Core::read_options`] reads them back unchanged.
    fn write_options(options: &Self::Options) -> serde_json::Value {
        serde_json::to_value(options).unwrap_or_default()
    }

    /// Adds shared data to the options, such as keys that are derived from the seed. The simulator calls this once,
    /// before any node starts.
    fn prepare(_options: &mut Self::Options, _seed: u64, _nodes: usize) {}

    /// Whether nodes of this protocol can run here. Nodes whose code is not part of this library need an interpreter.
    fn is_there() -> bool {
        true
    }

    // ---- Clients ----

    /// The operations that a client can request, including administrative ones.
    type Op: Clone + Hash + Debug + Display + Serialize + DeserializeOwned;

    /// A node's response to a client.
    type Reply: Clone + Hash + Debug + Display + Serialize;

    /// The state that a client keeps between requests, such as the context of its last read.
    type Memory: Clone + Default;

    /// The data that a client sends with an operation: a signature, a causal context, or nothing.
    type Stamp: Clone + Hash + Debug;

    /// Names of the built-in client workloads; the first is the default.
    const WORKLOADS: &'static [&'static str];

    /// Whether a client sends to all nodes at once after a timeout, instead of to the next node.
    const RETRY_TO_ALL: bool = false;

    /// The `n`-th operation of `client` under the workload `WORKLOADS[workload]`.
    fn workload(
        workload: usize,
        memory: &Self::Memory,
        client: ClientId,
        n: u64,
        rng: &mut Draws,
    ) -> Self::Op;

    /// Returns the data that the client sends with `op`. Called once for each request; a retry carries the same stamp.
    fn stamp(
        options: &Self::Options,
        memory: &Self::Memory,
        id: RequestId,
        op: &Self::Op,
    ) -> Self::Stamp;

    /// Returns the client's conclusion from the replies to its current attempt at request `id`. They are in order of
    /// arrival, and each new reply causes a call. If nodes can only crash, the last reply is enough.
    fn judge(
        options: &Self::Options,
        memory: &mut Self::Memory,
        id: RequestId,
        replies: &[(NodeId, Self::Reply)],
        nodes: usize,
    ) -> Judgement;

    /// The node to which a client sends `op` first, unless the scenario names one.
    fn asks(
        _options: &Self::Options,
        _memory: &Self::Memory,
        _op: &Self::Op,
        _nodes: usize,
    ) -> Target {
        Target::Any
    }

    /// Gives a client the time on its own clock. With `asks`, the client is beginning an operation: [`Core::workload`]
    /// and [`Core::stamp`] come next. Otherwise a reply has arrived, and [`Core::judge`] comes next.
    fn client_clock(_: &Self::Options, _: &mut Self::Memory, _now: Micros, _asks: bool) {}

    /// Whether `node` takes requests like `op`. A client skips the nodes that do not.
    fn serves(_: &Self::Options, _op: &Self::Op, _node: NodeId) -> bool {
        true
    }

    /// How often a client calls [`Core::keep_alive`], from its first operation on. `None` for never.
    fn keep_alive_every(_: &Self::Options) -> Option<Micros> {
        None
    }

    /// The request with which a client renews what it holds, if it needs one now. `open` is the operation for whose
    /// response it waits. The client sends the request once as `id`, and no history records it.
    fn keep_alive(
        _: &mut Self::Memory,
        _id: RequestId,
        _open: Option<&Self::Op>,
    ) -> Option<Self::Op> {
        None
    }

    /// A client receives a reply to its keep-alive request `id`.
    fn kept_alive(_: &mut Self::Memory, _id: RequestId, _reply: &Self::Reply) {}

    /// The part of a reply that is the operation's result, as the client's history records it.
    fn result(reply: &Self::Reply) -> serde_json::Value {
        serde_json::to_value(reply).unwrap_or_default()
    }

    // ---- Safety properties ----

    /// The facts that a node reports.
    type Milestone: Milestone;

    /// The protocol's safety properties.
    type Invariants: Monitor<Self>;

    /// The name of the sequential model for checking the clients' history, if the protocol promises
    /// linearizability under these options.
    fn model(_options: &Self::Options) -> Option<&'static str> {
        None
    }

    // ---- Membership and Byzantine faults ----

    /// The operation that adds a node to the cluster or removes one, if the protocol can change its
    /// members.
    fn membership(_change: Membership) -> Option<Self::Op> {
        None
    }

    /// The operation that adds a node as a learner, which gets the data but never a vote. `None` if the
    /// protocol has no such members.
    fn learner(_node: NodeId) -> Option<Self::Op> {
        None
    }

    /// The operation that removes a node that will not return, if the protocol can change its
    /// members. It differs from leaving where the other nodes wait for data that a leaving node
    /// hands over.
    fn removal(node: NodeId) -> Option<Self::Op> {
        Self::membership(Membership::Leave(node))
    }

    /// The node that an operation adds to the cluster, if it adds one. The simulator starts that node.
    fn takes_in(_op: &Self::Op) -> Option<NodeId> {
        None
    }

    /// Names of the ways in which a faulty node may misbehave, 32 at most: see [`Input::Conduct`].
    /// Empty for a protocol that tolerates only crashes.
    const CONDUCTS: &'static [&'static str] = &[];

    /// All names that a script may give a faulty node, 32 at most: [`Core::CONDUCTS`], followed by names that only narrow
    /// them, such as the nodes that it lies to. A hunt and the description use only [`Core::CONDUCTS`].
    const SCRIPT_CONDUCTS: &'static [&'static str] = Self::CONDUCTS;

    // ---- Hunts ----

    /// Returns a random test setup for a hunt: a cluster, options and allowed faults for which the protocol claims to
    /// be safe. With a `mutant`, the missing rule must matter in that setup.
    fn ground(_mutant: Option<&str>, _pace: Pace, _rng: &mut Draws) -> TestSetup {
        TestSetup::default()
    }

    /// The smallest cluster for which the protocol promises anything under these options. A hunt does
    /// not shrink a counterexample below it.
    fn least_nodes(_options: &Self::Options) -> usize {
        1
    }

    /// The `n`-th operation of `client` in a hunt that sends each request itself.
    fn sample(workload: usize, client: ClientId, n: u64, rng: &mut Draws) -> Self::Op {
        Self::workload(workload, &Self::Memory::default(), client, n, rng)
    }

    /// Like [`Core::sample`], in a run in which each client makes several requests in a row.
    #[doc(hidden)]
    fn sample_in_session(workload: usize, client: ClientId, n: u64, rng: &mut Draws) -> Self::Op {
        Self::sample(workload, client, n, rng)
    }

    /// How far the cluster has recovered. With `None`, a hunt checks only that a last request is answered.
    #[doc(hidden)]
    fn recovery(_cluster: &Cluster<'_, Self>) -> Option<Recovery> {
        None
    }

    /// The names of the protocol's mutants, for the option `mutant`. A mutant is the protocol
    /// without one of its rules.
    fn mutants() -> Vec<String> {
        mutants_of(&Self::details().options)
    }

    // ---- The page and reports ----

    /// The state of a node as the inspector shows it: see [`Core::view`].
    type View: Serialize;

    /// Names of the roles, indexed by the `role` of a summary.
    const ROLES: &'static [&'static str];

    /// Names of the numbers that [`Core::glance`] writes, in order. `role` and `epoch` come first.
    const GLANCE: &'static [&'static str];

    /// Returns the node's full state, for the inspector and the report's `final`.
    fn view(&self) -> Self::View;

    /// Writes a summary of the node: the few numbers that [`Core::GLANCE`] names. With them the page can draw many
    /// nodes in each frame.
    fn glance(&self, out: &mut Vec<f64>);

    /// The approximate size in bytes of a clone of the node, without shared data. The simulator uses it to limit the
    /// memory of keyframes.
    fn weight(&self) -> usize {
        size_of::<Self>()
    }

    /// A description for the page: options, messages, roles and facts in words.
    fn details() -> Details {
        Details::default()
    }

    /// Returns what is true of the whole cluster at this moment, such as the values that are chosen. A picture draws
    /// these facts, so that it need not repeat the protocol's rules. The page may narrow them with `query`, which is
    /// otherwise null. For facts about one event, see [`explain`](super::explain).
    fn cluster_facts(
        _cluster: &Cluster<'_, Self>,
        _query: &serde_json::Value,
    ) -> serde_json::Value {
        serde_json::Value::Null
    }

    /// The stamp of an operation as the page shows it; null if there is none.
    fn show_stamp(_: &Self::Stamp) -> serde_json::Value {
        serde_json::Value::Null
    }

    /// The name of a timer in sentences, if it differs from its name in scripts.
    fn timer_label(_timer: Self::Timer) -> Option<&'static str> {
        None
    }
}

/// The JSON names of the values of a plain enum.
pub fn names_of<T: Serialize>(values: &[T]) -> Vec<String> {
    let name = |value| serde_json::to_value(value).ok()?.as_str().map(str::to_owned);
    values.iter().filter_map(name).collect()
}

/// Finds the value with this JSON name. Returns `None` if the name is missing or unknown.
pub fn named<T: Serialize + Copy>(values: &[T], name: Option<&str>) -> Option<T> {
    let place = names_of(values).iter().position(|known| Some(known.as_str()) == name)?;
    values.get(place).copied()
}

/// A client's conclusion from the replies so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judgement {
    /// More replies are needed.
    Wait,
    /// The operation has ended with the last reply's result.
    Done,
    /// Send the request to that node instead, or to any other if none is named.
    Redirect(Option<NodeId>),
    /// The operation was refused. It has had no effect, and never will.
    Refused(String),
}

/// The node to which a client sends a request first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The node that responded last, or any.
    Any,
    /// That node.
    Node(NodeId),
    /// All nodes at once.
    All,
}

/// A change of the cluster's members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    /// Add the node.
    Join(NodeId),
    /// Remove the node.
    Leave(NodeId),
}

/// An event that a node handles.
#[derive(Clone, Debug)]
pub enum Input<C: Core> {
    /// A message arrived.
    Message {
        /// The sender, according to the network.
        from: NodeId,
        /// The message.
        message: C::Message,
    },
    /// A timer fired. It is no longer set.
    Timer(C::Timer),
    /// A client sent a request.
    Request {
        /// The client and its serial number.
        id: RequestId,
        /// The operation.
        op: C::Op,
        /// The client's stamp: see [`Core::stamp`].
        stamp: C::Stamp,
    },
    /// A script or the user has made the node faulty, and it must now misbehave in these ways. A faulty node receives
    /// this input again after each restart.
    Conduct(Conduct),
}

/// One thing that a core asks the simulator to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect<C: Core> {
    /// Send a message. A message to the node itself or to an unknown one is dropped.
    Send {
        /// The receiver.
        to: NodeId,
        /// The message.
        message: C::Message,
    },
    /// Set a timer, or set it again.
    SetTimer {
        /// The timer.
        timer: C::Timer,
        /// The delay, on the node's own clock.
        after: Micros,
    },
    /// Cancel a timer.
    CancelTimer(C::Timer),
    /// Answer a client.
    Reply {
        /// The request that is answered.
        id: RequestId,
        /// The answer.
        reply: C::Reply,
    },
    /// Report a fact.
    Milestone(C::Milestone),
    /// Record why an input was ignored.
    Ignore(&'static str),
}

/// The effects of one input, in order. The core's changes to its disk are durable before the simulator performs any
/// effect.
#[derive(Clone, Debug)]
pub struct Effects<C: Core> {
    /// The effects.
    pub list: Vec<Effect<C>>,
}

impl<C: Core> Default for Effects<C> {
    fn default() -> Effects<C> {
        Effects { list: Vec::new() }
    }
}

impl<C: Core> Effects<C> {
    /// Sends `message` to `to`.
    #[inline]
    #[track_caller]
    pub fn send(&mut self, to: NodeId, message: C::Message) {
        explain::line(LineKind::Message, || C::Message::KINDS[message.kind()]);
        self.list.push(Effect::Send { to, message });
    }

    /// Sets `timer` to fire after `after`. This replaces its earlier deadline.
    #[inline]
    #[track_caller]
    pub fn set_timer(&mut self, timer: C::Timer, after: Micros) {
        explain::line(LineKind::Timer, || "set");
        self.list.push(Effect::SetTimer { timer, after });
    }

    /// Stops `timer` if it is set.
    #[inline]
    #[track_caller]
    pub fn cancel_timer(&mut self, timer: C::Timer) {
        explain::line(LineKind::Timer, || "cancel");
        self.list.push(Effect::CancelTimer(timer));
    }

    /// Answers the request `id`.
    #[inline]
    #[track_caller]
    pub fn reply(&mut self, id: RequestId, reply: C::Reply) {
        explain::line(LineKind::Reply, || "");
        self.list.push(Effect::Reply { id, reply });
    }

    /// Reports a fact.
    #[inline]
    #[track_caller]
    pub fn milestone(&mut self, milestone: C::Milestone) {
        explain::line(LineKind::Milestone, || milestone.kind());
        self.list.push(Effect::Milestone(milestone));
    }

    /// Records why the input is ignored.
    #[inline]
    #[track_caller]
    pub fn ignore(&mut self, reason: &'static str) {
        explain::line(LineKind::Ignore, || reason);
        self.list.push(Effect::Ignore(reason));
    }
}
