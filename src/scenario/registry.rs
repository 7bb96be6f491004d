//! The registry: the protocols that scenarios can name.

use super::format::{Scenario, json_of};
use super::info::ProtocolInfo;
use super::opened::Opened;
#[cfg(feature = "hunt")]
use super::registered::Hunting;
use super::registered::{Registered, first_invalid};
use super::report::Report;
use super::{builtin, finish, notes};
use crate::base::{Core, FactInfo, InvalidValue, ScenarioError};
use crate::sim::{Action, Checked, Simulation};
#[cfg(feature = "hunt")]
use crate::{
    base::{ClientId, Draws, Pace, TestSetup},
    sim::Walk,
};
use serde_json::Value;
use std::fmt;
use std::sync::Arc;

/// The protocols that scenarios can name. Add a protocol of your own to run it and to hunt it.
///
/// Free functions such as [`run`](super::run) use [`Registry::builtin`]. A clone is cheap.
///
/// ```
/// use synod::base::CoreOf;
/// # use synod::protocol::commit::TwoPhaseCommit as Mine;
/// use synod::{BUDGET, Registry, Verdict};
///
/// // `Mine` is any type that implements `Protocol`.
/// let registry = Registry::new().with::<CoreOf<Mine>>("mine");
/// let scenario = registry.parse(r#"{ "protocol": "mine", "nodes": 3, "until_ms": 500 }"#)?;
/// assert_eq!(registry.run(&scenario, BUDGET)?.verdict, Verdict::Ok);
/// # Ok::<(), synod::ScenarioError>(())
/// ```
#[derive(Clone, Default)]
pub struct Registry {
    protocols: Arc<[Registered]>,
    /// Whether this registry holds Synod's own protocols, or some of them. Its errors then list them all.
    is_builtin: bool,
}

impl Registry {
    /// Returns a registry without protocols.
    pub fn new() -> Registry {
        Registry::default()
    }

    /// Returns a registry with Synod's own protocols, as far as their Cargo features are on.
    pub fn builtin() -> Registry {
        builtin::registry().clone()
    }

    /// Returns a registry with some of Synod's own protocols. The linker can leave the others out of a wasm module.
    #[doc(hidden)]
    pub fn of(protocols: &[&Registered]) -> Registry {
        Registry { protocols: protocols.iter().copied().copied().collect(), is_builtin: true }
    }

    /// Adds a protocol under `name`, and removes an earlier one of that name.
    ///
    /// For a type `P` that implements [`Protocol`](crate::base::Protocol), `C` is [`CoreOf<P>`](crate::base::CoreOf).
    #[must_use]
    pub fn with<C: Core>(self, name: &'static str) -> Registry {
        let others = self.without(name);
        let protocols =
            others.protocols.iter().copied().chain([Registered::of::<C>(name)]).collect();
        Registry { protocols, ..others }
    }

    /// Removes the protocol of that name, if there is one.
    #[must_use]
    pub fn without(self, name: &str) -> Registry {
        let others = self.protocols.iter().copied().filter(|protocol| protocol.name != name);
        Registry { protocols: others.collect(), ..self }
    }

    /// Returns the names of the protocols that can run, in the order in which they were added.
    pub fn protocols(&self) -> impl Iterator<Item = &'static str> {
        let available = self.protocols.iter().filter(|protocol| (protocol.is_available)());
        available.map(|protocol| protocol.name)
    }

    /// Describes a protocol: its roles, messages, options and mutants.
    ///
    /// # Errors
    /// There is no protocol of that name.
    pub fn describe(&self, name: &str) -> Result<ProtocolInfo, ScenarioError> {
        Ok((self.find(name)?.info)(name))
    }

    /// Reads a scenario from JSON text, like [`Scenario::parse`].
    ///
    /// # Errors
    /// The text is not a valid scenario. The error names the place.
    pub fn parse(&self, text: &str) -> Result<Scenario, ScenarioError> {
        self.read(json_of(text)?)
    }

    /// Reads a scenario from a JSON value, like [`Scenario::read`].
    ///
    /// # Errors
    /// The value is not a valid scenario. The error names the place.
    pub fn read(&self, document: Value) -> Result<Scenario, ScenarioError> {
        Scenario::read_in(self, document)
    }

    /// Reads a scenario and builds its run at time zero, like [`Opened::read`].
    ///
    /// # Errors
    /// The value is not a valid scenario, or the scenario does not fit its protocol.
    pub fn open(&self, document: Value, budget: u32) -> Result<Opened, ScenarioError> {
        Opened::read_in(self, document, budget)
    }

    /// Builds the run of a scenario at time zero. `budget` is its maximum number of events and messages.
    ///
    /// # Errors
    /// The scenario does not fit its protocol.
    pub fn build(
        &self,
        scenario: &Scenario,
        budget: u32,
    ) -> Result<Box<dyn Simulation>, ScenarioError> {
        (self.find(&scenario.protocol)?.build)(scenario, budget, &first_invalid)
    }

    /// Runs a scenario to its end.
    ///
    /// # Errors
    /// The scenario does not fit its protocol, or its run has more than `budget` events and messages.
    pub fn run(&self, scenario: &Scenario, budget: u32) -> Result<Report, ScenarioError> {
        let mut report = finish(self.build(scenario, budget)?, scenario.until)?;
        notes::conclude(self, scenario, &mut report);
        Ok(report)
    }

    /// Like [`Registry::build`], for a scenario whose script is not checked yet. `places` has the place of each entry in its
    /// file.
    pub(super) fn build_checked(
        &self,
        scenario: &Scenario,
        places: &[usize],
        budget: u32,
    ) -> Result<Box<dyn Simulation>, InvalidValue> {
        let check = |checked| scenario.check_script(places, checked);
        (self.find(&scenario.protocol)?.build)(scenario, budget, &check)
    }

    /// Checks an action without a run, and returns the node that it adds to the cluster. An unknown protocol accepts every
    /// action; [`Registry::build`] refuses its scenario.
    pub(super) fn check_action(&self, protocol: &str, action: &Action) -> Checked {
        self.find(protocol).map_or(Ok(None), |protocol| (protocol.check)(action))
    }

    /// The facts that a protocol's reports can list. Empty if the protocol is unknown or does not describe them.
    pub(super) fn facts_of(&self, protocol: &str) -> Vec<FactInfo> {
        self.describe(protocol).map_or(Vec::new(), |info| info.details.facts)
    }

    fn find(&self, name: &str) -> Result<&Registered, InvalidValue> {
        let found = self.protocols.iter().find(|protocol| protocol.name == name);
        found.ok_or_else(|| InvalidValue::new("protocol", format!("{name:?}"), self.expected(name)))
    }

    /// Says which names are valid in place of an unknown one.
    fn expected(&self, unknown: &str) -> String {
        let builtin = if self.is_builtin { builtin::NAMES } else { &[] };
        let here: Vec<_> = self.protocols().collect();
        if builtin.contains(&unknown) {
            return format!("one that this build was made for: {}", here.join(", "));
        }
        let added = here.into_iter().filter(|name| !builtin.contains(name));
        match builtin.iter().copied().chain(added).collect::<Vec<_>>() {
            names if names.is_empty() => "a registry that has a protocol".to_owned(),
            names => format!("one of {}", names.join(", ")),
        }
    }
}

/// The hunt's access to protocols.
#[cfg(feature = "hunt")]
impl Registry {
    /// Builds the run of a scenario for a search.
    #[doc(hidden)]
    pub fn build_walk(
        &self,
        scenario: &Scenario,
        budget: u32,
    ) -> Result<Box<dyn Walk>, ScenarioError> {
        (self.hunting(&scenario.protocol)?.walk)(scenario, budget)
    }

    /// Draws a test setup: see [`Core::ground`].
    #[doc(hidden)]
    pub fn test_setup(
        &self,
        protocol: &str,
        mutant: Option<&str>,
        pace: Pace,
        rng: &mut Draws,
    ) -> Result<TestSetup, ScenarioError> {
        Ok((self.hunting(protocol)?.setup)(mutant, pace, rng))
    }

    /// The smallest cluster that the scenario's protocol supports. 1 if the protocol is unknown or its options are invalid.
    pub(crate) fn nodes_min(&self, scenario: &Scenario) -> usize {
        self.hunting(&scenario.protocol).map_or(1, |it| (it.nodes_min)(scenario.options.clone()))
    }

    /// The name of a protocol's workload with this index.
    pub(crate) fn workload_name(&self, protocol: &str, workload: usize) -> Option<String> {
        self.hunting(protocol).ok()?.workloads.get(workload).map(|name| (*name).to_owned())
    }

    /// Draws the `n`-th operation of a client under a workload, as if the client had made no earlier request.
    pub(crate) fn sample_op(
        &self,
        protocol: &str,
        workload: usize,
        client: ClientId,
        n: u64,
        rng: &mut Draws,
    ) -> Result<Value, ScenarioError> {
        Ok((self.hunting(protocol)?.op)(workload, client, n, rng))
    }

    /// Like [`Registry::sample_op`], for a client that makes several requests in a row.
    pub(crate) fn session_op(
        &self,
        protocol: &str,
        workload: usize,
        client: ClientId,
        n: u64,
        rng: &mut Draws,
    ) -> Result<Value, ScenarioError> {
        Ok((self.hunting(protocol)?.session_op)(workload, client, n, rng))
    }

    fn hunting(&self, name: &str) -> Result<&Hunting, InvalidValue> {
        let expected = "one that this build can hunt";
        let hunting = self.find(name)?.hunting.as_ref();
        hunting.ok_or_else(|| InvalidValue::new("protocol", format!("{name:?}"), expected))
    }
}

impl fmt::Debug for Registry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.protocols.iter().map(|protocol| protocol.name)).finish()
    }
}

/// A registry equals its clones only, because functions cannot be compared.
impl PartialEq for Registry {
    fn eq(&self, other: &Registry) -> bool {
        Arc::ptr_eq(&self.protocols, &other.protocols)
    }
}

impl Eq for Registry {}
