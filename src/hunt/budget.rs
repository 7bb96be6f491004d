//! The target of a hunt, and the allowed faults.

use crate::base::{Draws, Micros, Pace, Recovery, TestSetup};
use crate::scenario::{FORMAT_VERSION, Network, Registry, Scenario, ScenarioError};
use crate::sim::{Action, Clients};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The allowed faults of a hunt. A fault that the protocol does not claim to withstand never occurs, even if
/// it is allowed here.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Budget {
    /// The most faults in one run.
    pub faults: u16,
    /// Nodes crash and start again.
    pub crashes: bool,
    /// Links are cut in one or both directions, and repaired. Clients are cut off from nodes.
    pub cuts: bool,
    /// Messages are lost, duplicated, delayed and reordered. A node is distant, and the bandwidth is limited.
    pub network: bool,
    /// Nodes and clients pause.
    pub pauses: bool,
    /// Clocks drift and jump.
    pub clocks: bool,
    /// Timers fire early.
    pub timers: bool,
    /// Nodes lose their disks, if the protocol tolerates that.
    pub disks: bool,
    /// Nodes are Byzantine, up to the number that the protocol tolerates.
    pub liars: bool,
    /// Nodes join, also as learners, and leave.
    pub members: bool,
}

impl Default for Budget {
    /// All kinds of faults, and at most sixteen in a run.
    fn default() -> Budget {
        Budget {
            faults: 16,
            crashes: true,
            cuts: true,
            network: true,
            pauses: true,
            clocks: true,
            timers: true,
            disks: true,
            liars: true,
            members: true,
        }
    }
}

impl Budget {
    /// Whether timers may fire early. The manual strategies do not count early timers as faults, but a limit of 0 turns
    /// them off.
    pub(super) fn early(&self) -> bool {
        self.timers && self.any()
    }

    /// Whether any fault is allowed. This also applies to uncounted faults that last for the whole run, such as message
    /// loss.
    pub(super) fn any(&self) -> bool {
        self.faults > 0
    }

    /// Whether Byzantine nodes are allowed.
    fn lies(&self) -> bool {
        self.liars && self.any()
    }

    /// Whether `scenario` stays within the fault limit. Repairs, timers and Byzantine behaviour do not count.
    pub(super) fn covers(&self, scenario: &Scenario) -> bool {
        use Action::*;
        let actions = scenario.script.iter().map(|entry| &entry.0.action);
        let faults = actions.filter(|action| {
            !matches!(
                action,
                Conduct { .. }
                    | Deliver(_)
                    | Heal {}
                    | Manual { .. }
                    | Mend { .. }
                    | MendClient { .. }
                    | Request { .. }
                    | Restart { .. }
                    | Resume { .. }
                    | ResumeClient { .. }
                    | Timeout { .. }
            )
        });
        faults.count() <= usize::from(self.faults)
    }
}

/// The protocol and the faults that a hunt tests.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// The protocol's name.
    pub protocol: String,
    /// The rule that is left out, if any.
    pub mutant: Option<String>,
    /// The allowed faults.
    pub budget: Budget,
    /// The ways in which its nodes can misbehave.
    pub(super) conducts: Vec<String>,
    /// Whether a node can join as a learner.
    pub(super) learners: bool,
    /// Whether the protocol says when it has recovered, and has all its rules.
    pub(super) recovers: bool,
    /// Whether it also recovers on an uneven network, and such a network is allowed.
    pub(super) may_be_uneven: bool,
    /// The registry that has the protocol.
    pub(super) registry: Registry,
}

impl Target {
    /// Validates the names and creates a target.
    ///
    /// # Errors
    /// When there is no such protocol, or no such mutant of it.
    pub(super) fn new(
        registry: &Registry,
        protocol: &str,
        mutant: Option<&str>,
        budget: Budget,
    ) -> Result<Target, ScenarioError> {
        let info = registry.describe(protocol)?;
        if let Some(mutant) = mutant
            && !info.mutants.iter().any(|known| known == mutant)
        {
            let expected = match info.mutants.is_empty() {
                true => "none: this protocol has no rule to leave out".to_owned(),
                false => format!("one of {}", info.mutants.join(", ")),
            };
            return Err(ScenarioError::new("mutant", format!("{mutant:?}"), expected));
        }
        let recovery = mutant.is_none().then(|| first_recovery(registry, protocol)).flatten();
        let copes = recovery.as_ref().is_some_and(|it| it.distant_latency > Micros::ZERO);
        Ok(Target {
            may_be_uneven: copes && budget.network && budget.any(),
            protocol: protocol.to_owned(),
            mutant: mutant.map(str::to_owned),
            budget,
            conducts: info.conducts,
            learners: info.learners,
            recovers: recovery.is_some(),
            registry: registry.clone(),
        })
    }

    /// Returns a scenario with that setup, in which nothing happens yet.
    pub(super) fn blank_scenario(&self, setup: TestSetup, seed: u64) -> Scenario {
        let workload = self.registry.workload_name(&self.protocol, setup.workload);
        Scenario {
            version: FORMAT_VERSION,
            protocol: self.protocol.clone(),
            title: None,
            about: None,
            watch: None,
            open: None,
            nodes: setup.nodes,
            seed,
            options: Value::Object(setup.options),
            network: Network::default(),
            clients: Clients { workload, ..Clients::default() },
            sites: Vec::new(),
            invariants: true,
            script: Vec::new(),
            until: Micros::ZERO,
            expect: None,
        }
    }

    /// Draws the number of Byzantine nodes. For a mutant it is usually the maximum, because many rules defend against
    /// such nodes.
    pub(super) fn liars(&self, setup: &TestSetup, rng: &mut Draws) -> u64 {
        let most = u64::from(setup.hardships.liars);
        match self.mutant.is_some() && rng.between(0, 3) > 0 {
            true => most,
            false => rng.between(0, most),
        }
    }

    /// Draws the behaviours of a Byzantine node. It usually picks `own`, the behaviours that the missing rule defends
    /// against.
    pub(super) fn ways(&self, own: &[&str], rng: &mut Draws) -> Vec<String> {
        if !self.budget.lies() || self.conducts.is_empty() {
            return Vec::new();
        }
        let mut ways: Vec<String> = match !own.is_empty() && rng.between(0, 3) > 0 {
            true => own.iter().map(|&way| way.to_owned()).collect(),
            false => (0..rng.between(1, 4)).map(|_| rng.one(&self.conducts)).collect(),
        };
        ways.sort();
        ways.dedup();
        ways
    }

    /// Draws a test setup and adds the mutant to its options.
    pub(super) fn setup(&self, pace: Pace, rng: &mut Draws) -> TestSetup {
        let mutant = self.mutant.as_deref();
        // `new` has checked that the protocol exists.
        let mut setup =
            self.registry.test_setup(&self.protocol, mutant, pace, rng).unwrap_or_default();
        if !self.budget.lies()
            && let Some((option, nodes)) = setup.lying.take()
        {
            setup.options.remove(option);
            setup.nodes -= nodes;
        }
        if let Some(mutant) = mutant {
            setup.set("mutant", Value::from(mutant));
        }
        setup
    }
}

/// What a new cluster with the default options says about its recovery.
fn first_recovery(registry: &Registry, protocol: &str) -> Option<Recovery> {
    let scenario = registry.read(serde_json::json!({ "protocol": protocol, "nodes": 4 }));
    let run = scenario.and_then(|scenario| registry.build_walk(&scenario, u32::MAX));
    run.ok()?.recovery()
}
