//! Runs a plan: starts the nodes, leads them through the phases, and records what happens.

mod abort;
mod adversary;
mod nemesis;
mod nodes;
mod states;
#[cfg(all(test, target_os = "linux", target_arch = "x86_64"))]
mod tests;
mod traffic;
mod world;

pub use abort::{Abort, AbortKind};

use self::world::World;
use crate::clients::Remark;
use crate::clients::history::Entry;
use crate::net::services::Stale;
use crate::plan::Plan;
use crate::recording::Recording;
use std::ffi::OsString;
use std::path::PathBuf;
use synod_check::Answer;
use synod_supervisor::{Cluster, Limits, Program, Time};

/// Says whether to give up.
pub type Stop<'a> = &'a (dyn Fn() -> bool + Sync);

/// How to start the nodes.
#[derive(Clone, Debug)]
pub struct Launch {
    pub bin: PathBuf,
    pub arguments: Vec<OsString>,
    pub is_virtual: bool,
}

/// Why and how long the nodes get more time after their final reads.
#[derive(Clone, Copy)]
pub struct Respite {
    pub duration_ns: u64,
    /// Maelstrom's verdict on the run until then.
    pub maelstrom: Answer,
}

/// Who follows a run while it goes on.
#[derive(Clone, Copy)]
pub struct Watch<'a> {
    pub stop: Stop<'a>,
    /// Gets a time and a line.
    pub print: &'a (dyn Fn(u64, &str) + Sync),
    /// Gets the run's plan again and again, and its time once the nodes have started.
    pub progress: &'a (dyn Fn(&Plan, Option<u64>) + Sync),
    /// Says whether the history of the main phase calls for some requests that must succeed.
    pub is_unlucky: &'a (dyn Fn(&Plan, &[Entry]) -> bool + Sync),
    /// Says whether the final reads may only have come too early.
    pub respite: &'a (dyn Fn(&Plan, &[Entry]) -> Option<Respite> + Sync),
    pub logs_stderr: bool,
    pub logs_sends: bool,
    pub logs_receives: bool,
}

impl<'a> Watch<'a> {
    pub fn quiet(stop: Stop<'a>) -> Watch<'a> {
        Watch {
            stop,
            print: &|_, _| {},
            progress: &|_, _| {},
            is_unlucky: &|_, _| false,
            respite: &|_, _| None,
            logs_stderr: false,
            logs_sends: false,
            logs_receives: false,
        }
    }
}

/// A finished run.
pub struct Run {
    /// The plan that repeats it, with its requests.
    pub plan: Plan,
    pub recording: Recording,
    pub history: Vec<Entry>,
    /// For each operation of the main phase, the id of its request.
    pub request_ids: Vec<Option<u64>>,
    pub remarks: Vec<Remark>,
    /// The stale replies of `seq-kv`, each after the index of its message.
    pub stale_reads: Vec<(usize, Stale)>,
    /// Sentences about the faults, each after its time.
    pub fault_sentences: Vec<(u64, String)>,
    /// When each round of the script began, if there was one.
    pub round_times: Vec<u64>,
    /// Whether Synod stopped a node that computed without end.
    pub has_spun: bool,
    /// Whether a node has waited in a loop that never blocks.
    pub has_polled: bool,
    /// When the main phase began. The times of the plan count from then.
    pub main_start: u64,
    /// The pause before the second final reads, if there were any.
    pub respite: Option<Respite>,
    /// Why the run ended early.
    pub abort: Option<Abort>,
    /// What the nodes have printed for `--raft`.
    pub raft: Option<states::Printed>,
}

impl Run {
    /// The index of the script's round at a time.
    pub fn round_at(&self, time: u64) -> usize {
        self.round_times.partition_point(|&start| start <= time).saturating_sub(1)
    }
}

/// Runs the plan. The error says why the program cannot be started at all.
pub fn run(plan: &Plan, launch: &Launch, watch: Watch) -> Result<Run, String> {
    let time =
        if launch.is_virtual { Time::Virtual { seed: plan.settings.seed } } else { Time::Real };
    let program = Program::new(&launch.bin, &launch.arguments);
    let cluster = Cluster::new(time, program, plan.settings.nodes.len(), Limits::default());
    let mut world =
        World::new(plan, cluster.map_err(|error| error.to_string())?, launch.is_virtual, watch);
    let abort = world.run_phases().err();
    Ok(world.finish(abort))
}
