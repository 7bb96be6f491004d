//! Checks the bounds that all protocols have, and builds the model.

use super::bounds::{Bounds, one_of};
use super::cores::Cores;
use super::handler::Handler;
use super::model::Model;
use super::rules::{MonitorOf, Rules};
use crate::base::words::listed;
use crate::base::{Core, Monitor, NodeId};
use crate::hunt::manual::manual_scenario;
use crate::scenario::{BUDGET, FORMAT_VERSION, Registry, Scenario, ScenarioError};
use crate::sim::timer_name;
use serde_json::{Map, Value, json};
use std::sync::Arc;

/// A timeout in milliseconds that never ends within a replay.
pub(super) const LONG_MS: u64 = 100_000;

/// What a search is about, apart from its model.
pub(super) struct Subject {
    pub registry: Registry,
    /// The cluster with its options, and an empty script.
    pub scenario: Scenario,
    pub properties: Vec<String>,
    /// The bounds in sentences.
    pub within: Vec<String>,
    /// What a witness shows, as a clause: "a value is chosen".
    pub goal: String,
}

/// A subject with its model.
pub(super) type Prepared = (Subject, Box<dyn Model>);

/// What a protocol makes of the bounds.
pub(super) struct Draft<R> {
    pub rules: R,
    pub registry: Registry,
    pub nodes: u16,
    /// The options without the mutant.
    pub options: Map<String, Value>,
    /// The timers that fire, if not all.
    pub timers: Option<Vec<String>>,
    /// The protocol's own bounds in sentences, and what the clock that stands still leaves out.
    pub within: Vec<String>,
    pub clock: &'static str,
    pub goal: String,
}

impl<R: Rules> Draft<R> {
    pub fn prepare(mut self, bounds: &Bounds) -> Result<Prepared, ScenarioError> {
        if let Some(mutant) = &bounds.mutant {
            one_of("mutant", mutant, &R::Core::mutants())?;
            self.options.insert("mutant".to_owned(), mutant.as_str().into());
        }
        refuse_replaced(&bounds.options, &self.options)?;
        let scenario = self.registry.read(json!({
            "version": FORMAT_VERSION, "protocol": bounds.protocol, "nodes": self.nodes, "options": self.options,
        }))?;
        let scenario = manual_scenario(&scenario, []);
        // The simulator checks the options.
        self.registry.build(&scenario, BUDGET)?;
        let mut options = R::Core::read_options(scenario.options.clone())?;
        R::Core::prepare(&mut options, scenario.seed, usize::from(self.nodes));

        let names = Vec::from_iter(MonitorOf::<R>::NAMES.iter().map(|name| (*name).to_owned()));
        let properties = chosen("properties", bounds.properties.as_deref(), &names)?;
        if properties.is_empty() {
            return Err(ScenarioError::new("properties", "none", "at least one property to check"));
        }
        let all_timers = Vec::from_iter(R::Core::TIMERS.iter().map(timer_name));
        let timers = chosen("timers", self.timers.as_deref(), &all_timers)?;
        let silent = R::Core::TIMERS.iter().filter(|timer| !timers.contains(&timer_name(timer)));
        let crashes = bounds.crashes.unwrap_or(true);
        let mut within = self.within;
        within.extend(fault_sentences(crashes, &timers, timers.len() == all_timers.len()));
        within.push(self.clock.to_owned());

        let handler = Handler {
            rules: self.rules,
            options: Arc::new(options),
            members: NodeId::first(usize::from(self.nodes)).collect(),
            crashes,
            silent_timers: silent.copied().collect(),
        };
        let checked = (0..names.len()).filter(|index| properties.contains(&names[*index]));
        let model = Box::new(Cores::new(handler, checked.collect()));
        Ok((
            Subject { registry: self.registry, scenario, properties, within, goal: self.goal },
            model,
        ))
    }
}

/// Refuses an option that the search has replaced or removed. Otherwise "holds" would be about another protocol than the one
/// that was asked for. A removed option has its default, which is off.
fn refuse_replaced(
    given: &Map<String, Value>,
    used: &Map<String, Value>,
) -> Result<(), ScenarioError> {
    let is_off = |value: &Value| [json!(false), json!(0), json!("read_index")].contains(value);
    for (name, value) in given {
        if used.get(name).map_or(!is_off(value), |used| used != value) {
            let expected =
                "nothing: this search sets the option itself, so it cannot check this value";
            return Err(ScenarioError::new(format!("options.{name}"), value.to_string(), expected));
        }
    }
    Ok(())
}

/// Those of `known` that are `given`; all of them by default.
fn chosen(
    path: &str,
    given: Option<&[String]>,
    known: &[String],
) -> Result<Vec<String>, ScenarioError> {
    let given = given.unwrap_or(known);
    for (index, name) in given.iter().enumerate() {
        one_of(&format!("{path}[{index}]"), name, known)?;
    }
    Ok(known.iter().filter(|name| given.contains(name)).cloned().collect())
}

fn fault_sentences(crashes: bool, timers: &[String], is_every_timer: bool) -> [String; 3] {
    let crashes = match crashes {
        true => "Nodes crash and restart any number of times, and keep their disks.",
        false => "No node crashes.",
    };
    let timers = match timers {
        _ if is_every_timer => "A running timer may fire at any moment.".to_owned(),
        [] => "No timer fires.".to_owned(),
        [only] => format!("The {only} timer may fire at any moment. No other timer fires."),
        _ => format!("The {} timers may fire at any moment. No other timer fires.", listed(timers)),
    };
    let messages = "Each message arrives at any later moment, any number of times, or never.";
    [messages.to_owned(), crashes.to_owned(), timers]
}
