//! A protocol without its types: the functions through which a registry runs it.

use super::format::Scenario;
use super::info::{ProtocolInfo, info};
use crate::base::{Core, InvalidValue, NodeId};
use crate::sim::{Action, Checked, Run, Script, Setup, Simulation, Sites, Step};
#[cfg(feature = "hunt")]
use crate::{
    base::{ClientId, Draws, Pace, TestSetup},
    sim::Walk,
};
#[cfg(feature = "hunt")]
use serde_json::Value;
use std::sync::Arc;

/// Builds the run of a scenario within a budget of events and messages.
type Build = fn(&Scenario, u32, CheckScript) -> Result<Box<dyn Simulation>, InvalidValue>;

/// Like [`Build`], for a search.
#[cfg(feature = "hunt")]
type BuildWalk = fn(&Scenario, u32) -> Result<Box<dyn Walk>, InvalidValue>;

/// Accepts or refuses a script after it is parsed.
type CheckScript<'a> = &'a dyn Fn(Vec<Checked>) -> Result<(), InvalidValue>;

/// A protocol in a registry.
#[derive(Clone, Copy)]
pub struct Registered {
    pub(super) name: &'static str,
    pub(super) build: Build,
    pub(super) check: fn(&Action) -> Checked,
    pub(super) info: fn(&str) -> ProtocolInfo,
    pub(super) is_available: fn() -> bool,
    #[cfg(feature = "hunt")]
    pub(super) hunting: Option<Hunting>,
}

/// The functions of a protocol that only a hunt calls.
#[cfg(feature = "hunt")]
#[derive(Clone, Copy)]
pub(super) struct Hunting {
    pub walk: BuildWalk,
    pub workloads: &'static [&'static str],
    pub setup: fn(Option<&str>, Pace, &mut Draws) -> TestSetup,
    pub nodes_min: fn(Value) -> usize,
    pub op: fn(usize, ClientId, u64, &mut Draws) -> Value,
    pub session_op: fn(usize, ClientId, u64, &mut Draws) -> Value,
}

impl Registered {
    pub(super) const fn of<C: Core>(name: &'static str) -> Registered {
        Registered {
            name,
            build: |scenario, budget, check| Ok(Box::new(start::<C>(scenario, budget, check)?)),
            check: |action| Ok(Step::<C>::parse(action)?.newcomer()),
            info: info::<C>,
            is_available: C::is_there,
            #[cfg(feature = "hunt")]
            hunting: Some(Hunting {
                walk: |scenario, budget| {
                    Ok(Box::new(start::<C>(scenario, budget, &first_invalid)?))
                },
                workloads: C::WORKLOADS,
                setup: C::ground,
                nodes_min: |options| {
                    C::read_options(options).map_or(1, |options| C::least_nodes(&options))
                },
                op: |workload, client, n, rng| {
                    serde_json::to_value(C::sample(workload, client, n, rng)).unwrap_or_default()
                },
                session_op: |workload, client, n, rng| {
                    let op = C::sample_in_session(workload, client, n, rng);
                    serde_json::to_value(op).unwrap_or_default()
                },
            }),
        }
    }

    pub(super) const fn without_hunting(self) -> Registered {
        Registered {
            #[cfg(feature = "hunt")]
            hunting: None,
            ..self
        }
    }
}

/// Refuses a script with an entry that is invalid in every run.
pub(super) fn first_invalid(script: Vec<Checked>) -> Result<(), InvalidValue> {
    for (index, entry) in script.into_iter().enumerate() {
        entry.map_err(|invalid| invalid.under(&format!("script[{index}]")))?;
    }
    Ok(())
}

/// The run of a scenario at time zero.
fn start<C: Core>(
    scenario: &Scenario,
    budget: u32,
    check: CheckScript,
) -> Result<Run<C>, InvalidValue> {
    let script = Script::parse(scenario.script.iter().map(|entry| entry.0.clone()).collect());
    check(script.checked())?;
    let nodes = usize::from(scenario.nodes);
    let mut options =
        C::read_options(scenario.options.clone()).map_err(|invalid| invalid.under("options"))?;
    C::check_options(&options, nodes).map_err(|invalid| match invalid.path.as_str() {
        "nodes" => invalid, // The scenario's own: too many for this protocol.
        _ => invalid.under("options"),
    })?;
    C::prepare(&mut options, scenario.seed, nodes);
    let workload = match &scenario.clients.workload {
        None => 0,
        Some(name) => C::WORKLOADS.iter().position(|known| known == name).ok_or_else(|| {
            let expected = format!("one of {}", C::WORKLOADS.join(", "));
            InvalidValue::new("clients.workload", format!("{name:?}"), expected)
        })?,
    };
    let setup = Setup::<C> {
        seed: scenario.seed,
        options: Arc::new(options),
        members: NodeId::first(nodes).collect(),
        conditions: scenario.network.conditions(),
        manual: scenario.network.manual,
        sites: Sites::new(&scenario.sites, scenario.nodes)?,
        clients: scenario.clients.clone(),
        workload,
        watch: scenario.invariants,
    };
    Ok(Run::with_script(setup, script, scenario.version, budget))
}
