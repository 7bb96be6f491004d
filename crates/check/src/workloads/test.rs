//! The settings of a test that its verdict depends on.

use crate::transactions::Consistency;
use std::fmt;

/// What the clients of a test ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// A node returns what it gets.
    Echo,
    /// Nodes generate ids that never repeat.
    UniqueIds,
    /// Each message reaches every node.
    Broadcast,
    /// A set that only grows.
    GSet,
    /// A counter that only grows.
    GCounter,
    /// A counter that grows and shrinks.
    PnCounter,
    /// A linearizable key-value store.
    LinKv,
    /// Transactions that read lists and append to them.
    TxnListAppend,
    /// Transactions that read and write registers.
    TxnRwRegister,
    /// Logs of messages with offsets.
    Kafka,
}

impl Workload {
    /// All workloads.
    pub const ALL: [Workload; 10] = {
        use Workload::*;
        [
            Echo,
            UniqueIds,
            Broadcast,
            GSet,
            GCounter,
            PnCounter,
            LinKv,
            TxnListAppend,
            TxnRwRegister,
            Kafka,
        ]
    };

    /// Its name in Maelstrom.
    pub fn name(self) -> &'static str {
        match self {
            Workload::Echo => "echo",
            Workload::UniqueIds => "unique-ids",
            Workload::Broadcast => "broadcast",
            Workload::GSet => "g-set",
            Workload::GCounter => "g-counter",
            Workload::PnCounter => "pn-counter",
            Workload::LinKv => "lin-kv",
            Workload::TxnListAppend => "txn-list-append",
            Workload::TxnRwRegister => "txn-rw-register",
            Workload::Kafka => "kafka",
        }
    }

    /// The workload with this name.
    pub fn named(name: &str) -> Option<Workload> {
        Workload::ALL.into_iter().find(|workload| workload.name() == name)
    }

    /// The names of its operations.
    pub(super) fn functions(self) -> &'static [&'static str] {
        match self {
            Workload::Echo => &["echo"],
            Workload::UniqueIds => &["generate"],
            Workload::Broadcast => &["broadcast", "read"],
            Workload::GSet | Workload::GCounter | Workload::PnCounter => &["add", "read"],
            Workload::LinKv => &["cas", "read", "write"],
            Workload::TxnListAppend | Workload::TxnRwRegister => &["txn"],
            Workload::Kafka => &["assign", "crash", "poll", "send"],
        }
    }
}

impl fmt::Display for Workload {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.pad(self.name())
    }
}

/// The settings of a test that its verdict depends on.
#[derive(Clone, Debug)]
pub struct Test {
    /// The workload.
    pub workload: Workload,
    /// The names of the nodes. Without them, each process counts as a node of its own.
    pub nodes: Vec<String>,
    /// The number of workers. With n nodes, process p talks to node (p mod `concurrency`) mod n.
    pub concurrency: usize,
    /// The least share of operations that must succeed, from 0 to 1.
    pub availability: Option<f64>,
    /// What transactions must satisfy.
    pub consistency: Consistency,
    /// The mean delay of a message between nodes.
    pub latency_ms: u64,
    /// Whether warnings are failures too.
    pub strict: bool,
    /// Whether `synod test` ran it.
    pub is_by_synod: bool,
    /// Whether requests must succeed. The runs of a hunt are too short and too harsh for that.
    pub expects_progress: bool,
    /// Whether the run may have ended before its final phase.
    pub(super) may_be_cut_short: bool,
}

impl Test {
    /// A test of which only the workload is known.
    pub fn new(workload: Workload) -> Test {
        Test {
            workload,
            nodes: Vec::new(),
            concurrency: 0,
            availability: None,
            consistency: Consistency::default(),
            latency_ms: 0,
            strict: false,
            is_by_synod: false,
            expects_progress: true,
            may_be_cut_short: false,
        }
    }

    /// The index of the node that a process talks to.
    pub(super) fn node_of(&self, process: usize) -> usize {
        let worker = process.checked_rem(self.concurrency).unwrap_or(process);
        worker.checked_rem(self.nodes.len()).unwrap_or(worker)
    }
}
