//! What a replicated state machine must implement.

use crate::base::{
    Class, ClientId, ClientState, Draws, FactInfo, InvalidValue, Micros, NodeId, OptionInfo, Pace,
    RequestId, Schema, TestSetup, Violation, explain, mutants_of,
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;
use std::fmt::{Debug, Display};
use std::hash::Hash;

/// Has a JSON Schema in native builds, which write the schemas.
#[cfg(not(target_arch = "wasm32"))]
pub trait Described: schemars::JsonSchema {}
#[cfg(not(target_arch = "wasm32"))]
impl<T: schemars::JsonSchema> Described for T {}

/// Has a JSON Schema in native builds, which write the schemas. In the browser every type has it.
#[cfg(target_arch = "wasm32")]
pub trait Described {}
#[cfg(target_arch = "wasm32")]
impl<T> Described for T {}

/// A deterministic state machine: the same operations in the same order give the same state and
/// outputs on every node. Snapshots are clones, so clones should share large parts.
pub trait StateMachine:
    Clone + Default + PartialEq + Eq + Hash + Debug + Serialize + Described + 'static
{
    /// A client's operation. It is cloned often, so clones should share keys and the like.
    type Op: Clone
        + PartialEq
        + Eq
        + Hash
        + Debug
        + Display
        + Serialize
        + DeserializeOwned
        + Described
        + 'static;
    /// The result of an operation.
    type Output: Clone + PartialEq + Eq + Hash + Debug + Display + Serialize + Described + 'static;
    /// The machine's options: the same for every node and client of a run.
    type Options: Switches;
    /// The facts that the machine reports, for readers and for [`StateMachine::Watch`]; see
    /// [`Step::state`].
    type Fact: Fact;
    /// Checks its own safety properties against its facts.
    type Watch: Watch<Self>;
    /// The deadlines that a leader keeps by its own clock. They are not replicated. Each leader
    /// starts without them, so a new leader waits for the full time.
    type Clocks: Clone + Default + PartialEq + Eq + Hash + Debug + 'static;
    /// The leader's deadlines ([`StateMachine::Clocks`]) as a view shows them; null for nothing.
    type Dials: Clone + Debug + PartialEq + Serialize + Described + 'static;
    /// What a client remembers from one operation to the next.
    type Memory: Clone + Default;
    /// What a client sends along with an operation. Only [`StateMachine::Watch`] sees it.
    type Stamp: Clone + Hash + Debug;

    /// The name of the sequential model by which the clients' history is judged.
    const MODEL: Option<&'static str>;

    /// Names of the built-in client workloads; the first is the default.
    const WORKLOADS: &'static [&'static str];

    /// Executes `op`, which came as request `id`. Operations from [`StateMachine::due`] have the id
    /// [`INTERNAL`](super::INTERNAL).
    fn apply(
        &mut self,
        step: &mut Step<'_, Self>,
        id: RequestId,
        op: &Self::Op,
    ) -> Answer<Self::Output>;

    /// Whether `op` only reads, so that it needs no log entry.
    fn is_read(op: &Self::Op) -> bool;

    /// Answers a read. For other operations, it returns their output without executing them.
    fn query(&self, op: &Self::Op) -> Self::Output;

    /// This machine comes from a snapshot and replaces the node's own state.
    fn restored(&mut self, _options: &Self::Options) {}

    /// A node has become leader. Returns its clocks; `last` is the last entry of its log.
    fn take_office(_last: u64) -> Self::Clocks {
        Self::Clocks::default()
    }

    /// The operations that a leader should propose now by its own clock, such as the end of a
    /// lease. A leader that has committed an entry of its own term calls this at each heartbeat.
    fn due(
        &self,
        _options: &Self::Options,
        _clocks: &mut Self::Clocks,
        _now: Micros,
    ) -> Vec<Self::Op> {
        Vec::new()
    }

    /// The leader has received a retry of a request that still waits. The retry shows that the
    /// client is alive. The leader does not write it to the log.
    fn hear(&self, _clocks: &mut Self::Clocks, _client: ClientId, _now: Micros) {}

    /// The leader's deadlines, for a view.
    fn dials(&self, options: &Self::Options, clocks: &Self::Clocks, now: Micros) -> Self::Dials;

    /// Adapts the test setup of the protocol that replicates this machine: see
    /// [`Core::ground`](crate::base::Core::ground).
    fn ground(_mutant: Option<&str>, _pace: Pace, _rng: &mut Draws, _setup: &mut TestSetup) {}

    /// The `n`-th operation of `client` under `WORKLOADS[workload]`.
    fn workload(
        workload: usize,
        memory: &Self::Memory,
        client: ClientId,
        n: u64,
        rng: &mut Draws,
    ) -> Self::Op;

    /// What a client sends along with `op`. `op` is `None` for a request that is not for the
    /// machine.
    fn stamp(memory: &Self::Memory, op: Option<&Self::Op>) -> Self::Stamp;

    /// The stamp as readers see it; null for nothing.
    fn show_stamp(_: &Self::Stamp) -> serde_json::Value {
        serde_json::Value::Null
    }

    /// A client reads its own clock: when it begins an operation (`asks`), and when it gets a
    /// reply. `drift_ppm` is the greatest drift of a clock that the protocol assumes.
    fn client_clock(
        _options: &Self::Options,
        _memory: &mut Self::Memory,
        _now: Micros,
        _asks: bool,
        _drift_ppm: u32,
    ) {
    }

    /// A client has received this response to its operation.
    fn told(_memory: &mut Self::Memory, _output: &Self::Output) {}

    /// Roughly how many bytes a clone does not share.
    fn weight(&self) -> usize {
        size_of::<Self>()
    }
}

/// The options of a state machine.
pub trait Switches:
    Clone + Debug + Default + PartialEq + Eq + Hash + Serialize + DeserializeOwned + Described + 'static
{
    /// A description of each option. Its name is that in the options of the protocol that replicates
    /// the machine, such as `machine.ttl_ms`.
    const DESCRIBED: &'static [OptionInfo] = &[];

    /// The names of the machine's mutants, as the option `mutant` takes them. If there are none,
    /// the option belongs to the replicating protocol.
    fn mutants() -> Vec<String> {
        mutants_of(Self::DESCRIBED)
    }

    /// The name of the mutant that this run uses.
    fn mutant(&self) -> Option<String> {
        None
    }

    /// The first option that is invalid.
    fn fault(&self) -> Option<InvalidValue> {
        None
    }
}

impl Switches for () {}

/// A fact that a machine reports.
pub trait Fact: Clone + PartialEq + Eq + Hash + Debug + Serialize + Described + 'static {
    /// A description of each kind. An event has their fields in its `fact` under `machine`.
    const FACTS: &'static [FactInfo] = &[];

    /// The fact's kind, as reports name it.
    fn kind(&self) -> &'static str;

    /// How important the fact is to a reader of the run.
    fn class(&self) -> Class;

    /// The fact as one plain sentence without the final full stop.
    fn sentence(&self) -> String;
}

/// The facts of a machine that reports none.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
pub enum NoFact {}

impl Fact for NoFact {
    fn kind(&self) -> &'static str {
        match *self {}
    }
    fn class(&self) -> Class {
        match *self {}
    }
    fn sentence(&self) -> String {
        match *self {}
    }
}

/// The monitor of a state machine: checks its copies for violations of its own safety properties.
pub trait Watch<M: StateMachine>: Clone + Default {
    /// The names of the properties.
    const NAMES: &'static [&'static str] = &[];

    /// `node` has applied its next entry, `index`. The facts about that entry follow.
    fn applied(&mut self, _node: NodeId, _index: u64, _found: &mut Vec<Violation>) {}

    /// `node`, the leader of `term`, has appended entry `index` to its log when its own clock
    /// showed `now`.
    fn proposed(
        &mut self,
        _node: NodeId,
        _term: u64,
        _index: u64,
        _now: Micros,
        _clocks: &M::Clocks,
    ) {
    }

    /// `node` reports a fact about entry `index`, which it has just applied.
    fn observe(
        &mut self,
        _node: NodeId,
        _index: u64,
        _fact: &M::Fact,
        _found: &mut Vec<Violation>,
    ) {
    }

    /// `node` continues from a snapshot that covers the entries up to `index`.
    fn goes_on_from(&mut self, _node: NodeId, _index: u64) {}

    /// A node is about to crash, and to lose `machine`, which has applied the entries up to `applied`.
    fn crashing(&mut self, _applied: u64, _machine: &M) {}

    /// `node` has crashed. It will apply its log again, from its snapshot on.
    fn crashed(&mut self, _node: NodeId) {}

    /// A client requests `op` for the first time.
    fn asked(&mut self, _id: RequestId, _op: &M::Op, _stamp: &M::Stamp) {}

    /// A client accepts `output` as the result of its request.
    fn answered(&mut self, _id: RequestId, _output: &M::Output, _found: &mut Vec<Violation>) {}

    /// Roughly how many bytes a clone does not share.
    fn weight(&self) -> usize {
        size_of::<Self>()
    }

    /// Returns what is true of the whole service at this moment: see
    /// [`Core::cluster_facts`](crate::base::Core::cluster_facts).
    fn cluster_facts(&self, _service: &Service<'_, M>, _query: &Value) -> Value {
        Value::Null
    }
}

impl<M: StateMachine> Watch<M> for () {}

/// A replicated state machine and its clients at one moment.
pub struct Service<'a, M: StateMachine> {
    /// The true time.
    pub now: Micros,
    /// The machine's options.
    pub options: &'a M::Options,
    /// The greatest drift of a clock that the protocol assumes, in parts per million.
    pub drift_ppm: u32,
    /// The copy of each running node, after the index of the last entry that it has applied.
    pub machines: Vec<(u64, &'a M)>,
    /// All clients, by number.
    pub clients: &'a [ClientState<'a, M::Memory>],
}

/// When an operation gets its output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer<O> {
    /// At once.
    Now(O),
    /// A later step gives it with [`Step::answer`]. The request waits until then.
    Later {
        /// Whether the client's session notes the request, so that a retry is recognised. Only a
        /// mutant sets it to false.
        noted: bool,
    },
}

/// The execution of one operation: its context and its results.
#[derive(Clone, Debug)]
pub struct Step<'a, M: StateMachine> {
    /// The machine's options.
    pub options: &'a M::Options,
    /// The operation's index in the log.
    pub index: u64,
    /// The node's own clock. If a machine uses it to decide, its copies diverge.
    pub now: Micros,
    /// Outputs for requests that have waited until now.
    pub answers: Vec<(RequestId, M::Output)>,
    /// The reported facts.
    pub facts: Vec<M::Fact>,
}

impl<'a, M: StateMachine> Step<'a, M> {
    /// The execution of the operation at `index` by a node whose clock shows `now`.
    pub fn new(options: &'a M::Options, index: u64, now: Micros) -> Step<'a, M> {
        Step { options, index, now, answers: Vec::new(), facts: Vec::new() }
    }

    /// Answers a request that has waited.
    #[track_caller]
    pub fn answer(&mut self, id: RequestId, output: M::Output) {
        explain::line(explain::LineKind::Reply, || "");
        self.answers.push((id, output));
    }

    /// Reports a fact.
    #[track_caller]
    pub fn state(&mut self, fact: M::Fact) {
        explain::decided(fact.kind());
        self.facts.push(fact);
    }
}
