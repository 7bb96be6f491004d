//! The flags that decide a run and its verdict, as values.

use crate::Workload;
use crate::time::{MILLISECOND, SECOND};
use serde::{Deserialize, Serialize};

/// A file holds the settings as flags, so they pass the same checks as a command line.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct Settings {
    pub workload: Workload,
    pub nodes: Vec<String>,
    /// The number of workers. Worker i talks to node i mod n.
    pub concurrency: usize,
    pub time_limit_ns: u64,
    pub rate: f64,
    pub client_timeout_ns: Option<u64>,
    pub latency_ms: u64,
    pub latency_distribution: Distribution,
    pub nemesis: Vec<Nemesis>,
    pub nemesis_interval_ns: u64,
    pub topology: Topology,
    /// The least share of operations that must succeed.
    pub availability: Option<f64>,
    pub consistency_models: String,
    pub key_count: u64,
    pub max_txn_length: u64,
    pub max_writes_per_key: u64,
    pub seed: u64,
    pub is_strict: bool,
    /// Whether the nodes' standard error is checked as the log of a Raft.
    pub checks_raft: bool,
    pub limits: Option<Limits>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Distribution {
    Constant,
    Uniform,
    Exponential,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Nemesis {
    Partition,
    Kill,
    Pause,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Topology {
    Grid,
    Line,
    Total,
    Tree,
    Tree2,
    Tree3,
    Tree4,
}

/// The figures that a challenge's solution must stay below.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Limits {
    pub challenge: &'static str,
    pub messages_per_operation: u32,
    pub latency_ms_median: u32,
    pub latency_ms_max: u32,
}

impl Settings {
    /// How long a client waits for a reply.
    pub fn client_timeout(&self) -> u64 {
        self.client_timeout_ns.unwrap_or(match self.workload {
            Workload::LinKv => SECOND.max(10 * self.latency_ms * MILLISECOND),
            _ => 5 * SECOND,
        })
    }

    /// Whether the test ends with a time for recovery, and with reads of the final state.
    pub fn has_final_phase(&self) -> bool {
        use Workload::{Broadcast, GCounter, GSet, Kafka, PnCounter};
        matches!(self.workload, Broadcast | GSet | GCounter | PnCounter | Kafka)
    }
}
