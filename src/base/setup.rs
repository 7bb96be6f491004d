//! Test setups: the conditions under which a protocol claims to be safe.

use super::chance::Draws;
use serde_json::{Map, Value};
use synod_types::Micros;

/// The faults that a hunt may inject. Crashes, pauses, cut links and bad links are always allowed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hardships {
    /// A node may lose its disk.
    pub disk_loss: bool,
    /// Clocks may jump ahead.
    pub jumps: bool,
    /// The maximum drift of a clock, in parts per million.
    pub drift_ppm: u32,
    /// The maximum number of Byzantine nodes.
    pub liars: u16,
    /// Nodes may join and leave.
    pub membership: bool,
    /// Timers may fire early. Leases may rely on timers that do not.
    pub timers: bool,
    /// Clients may pause, and their clocks may drift like the clocks of nodes.
    pub clients: bool,
}

impl Hardships {
    /// Clocks may jump and drift by a tenth, and timers may fire early, as in an asynchronous system.
    pub const ASYNCHRONOUS: Hardships = Hardships {
        jumps: true,
        drift_ppm: 100_000,
        timers: true,
        disk_loss: false,
        liars: 0,
        membership: false,
        clients: false,
    };
}

/// The cluster, the options and the allowed faults of one run of a hunt: see [`Core::ground`].
///
/// [`Core::ground`]: super::Core::ground
#[derive(Clone, Debug, PartialEq)]
pub struct TestSetup {
    /// How many nodes there are.
    pub nodes: u16,
    /// The protocol's options, without the mutant.
    pub options: Map<String, Value>,
    /// Index into [`Core::WORKLOADS`] of the requests that clients send.
    ///
    /// [`Core::WORKLOADS`]: super::Core::WORKLOADS
    pub workload: usize,
    /// The allowed faults.
    pub hardships: Hardships,
    /// The timeout for a response: the time within which a request must be answered when there are no faults. Zero if
    /// the protocol promises no such time, or if this run does not check it.
    pub patience: Micros,
    /// How long a run goes on after its last fault.
    pub tail: Micros,
    /// Whether the tested rules depend on time. A hunt that decides the order of events itself
    /// finds little then.
    pub of_time: bool,
    /// Whether the tested rules are about membership. A run without joins and leaves shows little
    /// then.
    pub of_members: bool,
    /// The option that makes some nodes faulty from the start, in addition to `hardships.liars`, and
    /// the number of nodes that it adds. None if no node may be faulty.
    pub lying: Option<(&'static str, u16)>,
    /// The misbehaviours that a hunt prefers, because the tested rule protects against them. Empty for no preference.
    pub conducts: &'static [&'static str],
    /// The minimum and maximum latency that the protocol's claims allow, in milliseconds. With `None`, the hunt
    /// chooses.
    pub latency: Option<[u64; 2]>,
}

impl Default for TestSetup {
    fn default() -> TestSetup {
        TestSetup {
            nodes: 3,
            options: Map::new(),
            workload: 0,
            hardships: Hardships::default(),
            patience: Micros::ZERO,
            tail: Micros::from_ms(500),
            of_time: false,
            of_members: false,
            lying: None,
            conducts: &[],
            latency: None,
        }
    }
}

impl TestSetup {
    /// Sets an option.
    pub fn set(&mut self, option: &str, value: impl Into<Value>) {
        self.options.insert(option.to_owned(), value.into());
    }

    /// Requires that requests are answered within five seconds while there are no faults. Latencies
    /// are then a fraction of an election timeout.
    #[cfg(any(feature = "paxos", feature = "raft", feature = "locks"))]
    pub(crate) fn check_response_time(&mut self, rng: &mut Draws) {
        self.patience = Micros::from_ms(5_000);
        self.latency = Some(rng.one(&[[1, 3], [5, 15], [10, 10]]));
    }
}

/// Whether time or the hunt decides the order of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// Messages arrive and timers fire on their own.
    Natural,
    /// The hunt delivers each message and fires each timer. So the options must keep timers from
    /// firing on their own within a minute, as far as possible.
    ByHand,
}

impl Draws {
    /// One of `choices`, which must not be empty.
    pub fn one<T: Clone>(&mut self, choices: &[T]) -> T {
        let place = self.between(0, choices.len().saturating_sub(1) as u64) as usize;
        choices[place].clone()
    }

    /// Returns true or false, with equal probability.
    pub fn coin(&mut self) -> bool {
        self.between(0, 1) == 0
    }
}
