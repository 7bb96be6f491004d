//! A run, as the page walks it.

mod export;
mod latency;
mod logical_time;
mod play;

use super::runs::{JsReport, open_scenario};
use super::runs::{action_error, budget_error, scenario_error};
use super::{plain, to_js};
use crate::base::{Micros, NodeId};
use crate::scenario::{self, Opened, Scenario, ScriptEntry};
use crate::sim::Simulation;
use js_sys::{Array, Float64Array, Object, Reflect};
use serde::Serialize;
use serde_json::{Map, Value};
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};

/// The maximum number of time buckets in one response: more than a screen has pixels across.
const PARTS_MAX: u32 = 10_000;

/// A run that the page can advance, rewind, change and inspect.
#[wasm_bindgen(js_name = Simulation)]
pub struct WebSimulation {
    scenario: Scenario,
    run: Box<dyn Simulation>,
    /// Reused by each frame.
    numbers: Vec<f64>,
}

#[wasm_bindgen(js_class = Simulation)]
impl WebSimulation {
    /// A run of `scenario` at time zero.
    ///
    /// # Errors
    /// An `Error` whose `path`, `found` and `expected` say where the scenario is wrong.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "Partial<Scenario>")] scenario: JsValue,
    ) -> Result<WebSimulation, JsValue> {
        let Opened { mut scenario, run, .. } = open_scenario(scenario)?;
        scenario.options = run.options();
        Ok(WebSimulation { scenario, run, numbers: Vec::new() })
    }

    /// The moment shown, in milliseconds.
    #[wasm_bindgen(getter)]
    pub fn now_ms(&self) -> f64 {
        self.run.now().as_ms()
    }

    /// How far time has been simulated, in milliseconds.
    #[wasm_bindgen(getter)]
    pub fn end_ms(&self) -> f64 {
        self.run.end().as_ms()
    }

    /// How many events have happened by now.
    #[wasm_bindgen(getter)]
    pub fn position(&self) -> u32 {
        self.run.position()
    }

    /// How many events are recorded, the future beyond now included.
    #[wasm_bindgen(getter)]
    pub fn length(&self) -> u32 {
        self.run.length()
    }

    /// Goes on by `ms` milliseconds.
    ///
    /// # Errors
    /// A `BudgetError` when the run has become too long; the run stays at the time that it has reached.
    pub fn advance_ms(&mut self, ms: f64) -> Result<(), JsValue> {
        let to = self.run.now() + moment(ms);
        self.run.advance(to).map_err(budget_error)
    }

    /// Goes on by one step. False when nothing is left to happen.
    ///
    /// # Errors
    /// A `BudgetError` when the run has become too long.
    pub fn step(&mut self) -> Result<bool, JsValue> {
        self.run.step().map_err(budget_error)
    }

    /// Goes back to just before the last step. False at the start.
    pub fn step_back(&mut self) -> bool {
        self.run.step_back()
    }

    /// Goes to the moment `ms`, back or forward.
    ///
    /// # Errors
    /// A `BudgetError` when the run became too long on the way.
    pub fn seek_ms(&mut self, ms: f64) -> Result<(), JsValue> {
        self.run.seek(moment(ms)).map_err(budget_error)
    }

    /// Goes to just after the step that event `id` belongs to.
    pub fn seek_event(&mut self, id: u32) {
        self.run.seek_event(id);
    }

    /// Does `action` now. Where there is a recorded future it is cut off first, with the rest of
    /// the script; true says so.
    ///
    /// # Errors
    /// An `Error` with `path`, `found` and `expected` when the action cannot be done now.
    pub fn apply(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: JsValue,
    ) -> Result<bool, JsValue> {
        let action = plain::read::<Map<String, Value>>(action, "an action")
            .and_then(|object| scenario::read_action("", object))
            .map_err(scenario_error)?;
        self.run.apply(action).map_err(action_error)
    }

    /// The data for drawing this moment, as one list of numbers; `src/sim/simulation.rs` gives the
    /// layout. `into` is filled and returned if it is long enough, so that nothing is allocated;
    /// otherwise a longer one is made.
    pub fn frame(&mut self, into: Option<Float64Array>) -> Float64Array {
        self.run.frame(&mut self.numbers);
        self.give(into)
    }

    /// The marks that a scrubber shows for the recorded events from `from` on: triples of event,
    /// time in milliseconds and code.
    pub fn marks(&mut self, from: u32) -> Float64Array {
        self.run.marks(from, &mut self.numbers);
        Float64Array::from(self.numbers.as_slice())
    }

    /// The events and messages from `from_ms` to `to_ms` as numbers, unless there are more than
    /// `most` events; `src/sim/spacetime.rs` gives the layout. `into` is as for `frame`.
    pub fn window(
        &mut self,
        from_ms: f64,
        to_ms: f64,
        most: u32,
        into: Option<Float64Array>,
    ) -> Float64Array {
        let (from, to) = (moment(from_ms), moment(to_ms));
        self.run.window(from, to, most, &mut self.numbers);
        self.give(into)
    }

    /// How much happened at each place in `count` parts of time of `width_ms` each, heartbeats
    /// left out where `quiet`; `src/sim/spacetime.rs` gives the layout. `into` is as for `frame`.
    pub fn bins(
        &mut self,
        from_ms: f64,
        width_ms: f64,
        count: u32,
        quiet: bool,
        into: Option<Float64Array>,
    ) -> Float64Array {
        let (from, width) = (moment(from_ms), moment(width_ms));
        let count = count.min(PARTS_MAX);
        self.run.bins(from, width, count, quiet, &mut self.numbers);
        self.give(into)
    }

    /// When nodes and clients started, stopped, paused and resumed, from event `from` on. Each entry is the
    /// event, the time in milliseconds, the process, and a code from 1 to 4 in that order.
    pub fn lives(&mut self, from: u32) -> Float64Array {
        self.run.lives(from, &mut self.numbers);
        Float64Array::from(self.numbers.as_slice())
    }

    /// The details of a node; undefined for an unknown number.
    ///
    /// # Errors
    /// When the protocol's view cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "NodeDetail | undefined")]
    pub fn node(&self, id: u16) -> Result<JsValue, JsValue> {
        to_js(&self.run.node(NodeId(id)))
    }

    /// The details of a message; undefined for an unknown number.
    ///
    /// # Errors
    /// When the message cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "MessageDetail | undefined")]
    pub fn message(&self, id: u32) -> Result<JsValue, JsValue> {
        let message = to_js(&self.run.message(id))?;
        if let Some(request) = self.run.request_of(id) {
            Reflect::set(&message, &"request".into(), &to_js(&request)?)?;
        }
        Ok(message)
    }

    /// The recorded events with numbers from `from` up to, not including, `to`.
    ///
    /// # Errors
    /// When an event cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "TraceEvent[]")]
    pub fn trace(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        self.explained(&self.run.events(from, to), |event| event.id)
    }

    /// Like `trace`, without deliveries, losses and timers, unless the protocol has attached a note to them.
    /// `only` narrows that to some of: `action`, `request`, and the kinds of milestones.
    ///
    /// # Errors
    /// When an event cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "TraceEvent[]")]
    pub fn trace_without_traffic(
        &self,
        from: u32,
        to: u32,
        only: Option<Vec<String>>,
    ) -> Result<JsValue, JsValue> {
        let events = match only {
            Some(names) => self.run.events_named(from, to, &names),
            None => self.run.events_without_traffic(from, to),
        };
        self.explained(&events, |event| event.id)
    }

    /// The violations found in the recorded run.
    ///
    /// # Errors
    /// When a violation cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "ViolationRecord[]")]
    pub fn violations(&self) -> Result<JsValue, JsValue> {
        self.explained(&self.run.violations(), |violation| violation.event)
    }

    /// Makes the run explain itself, also for the events so far. Events then have the `rules` that a node has applied,
    /// the protocol's `notes`, and a client's `request` and `response`. A client's messages have their `request`, and
    /// violations their `subject`. The trace and its hash stay the same.
    pub fn explain(&mut self) {
        self.run.explain();
    }

    /// The lines of Rust that the recorded events `from..to` have run, in order. They belong to the event
    /// of the input, not to the milestones that follow from it. Only a run that explains itself has them.
    ///
    /// # Errors
    /// Never: all of it are texts and numbers.
    #[wasm_bindgen(unchecked_return_type = "SourceLine[]")]
    pub fn lines(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        to_js(&self.run.lines(from, to))
    }

    /// The recorded events that have run a line, in order.
    pub fn events_at_line(&self, file: &str, line: u32) -> Vec<u32> {
        self.run.events_at_line(file, line)
    }

    /// What is true of the whole cluster now, such as the values that are chosen; null if the protocol does not say.
    /// The protocol defines the answer, and the `query` that narrows it.
    ///
    /// # Errors
    /// When `query` is no plain value.
    #[wasm_bindgen(unchecked_return_type = "unknown")]
    pub fn cluster_facts(&self, query: Option<Object>) -> Result<JsValue, JsValue> {
        let query = query.map_or(JsValue::NULL, JsValue::from);
        let query = plain::read(query, "a query").map_err(scenario_error)?;
        to_js(&self.run.cluster_facts(&query))
    }

    /// The protocol's counters by name, up to the current time.
    ///
    /// # Errors
    /// When a count cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "Tally[]")]
    pub fn tallies(&self) -> Result<JsValue, JsValue> {
        to_js(&self.run.tallies())
    }

    /// The scenario of this run, with what was done by hand in its script.
    ///
    /// # Errors
    /// When the scenario cannot cross to JavaScript, which is a defect.
    #[wasm_bindgen(unchecked_return_type = "Scenario")]
    pub fn scenario(&self) -> Result<JsValue, JsValue> {
        let script = self.run.script().iter().cloned().map(ScriptEntry).collect();
        to_js(&Scenario { script, ..self.scenario.clone() })
    }

    /// A report on the run up to now.
    ///
    /// # Errors
    /// When the report cannot cross to JavaScript, which is a defect.
    pub fn report(&self) -> Result<JsReport, JsValue> {
        Ok(to_js(&scenario::report(self.run.as_ref()))?.into())
    }

    /// The traffic between nodes from a given time on, without heartbeats: messages, bytes, and the signatures and codes in
    /// them.
    ///
    /// # Errors
    /// Never: all of it are plain numbers.
    #[wasm_bindgen(unchecked_return_type = "{ messages: number; bytes: number; proofs: number }")]
    pub fn traffic(&self, from_ms: f64) -> Result<JsValue, JsValue> {
        to_js(&self.run.traffic(moment(from_ms)))
    }

    /// A hash of all that happened up to now, in hexadecimal.
    pub fn trace_hash(&self) -> String {
        format!("{:016x}", self.run.trace_hash())
    }

    /// Roughly how many bytes the trace and the keyframes take.
    pub fn memory_bytes(&self) -> usize {
        self.run.weight()
    }
}

impl WebSimulation {
    /// Converts records to JavaScript, and adds to each the explanation of its event.
    fn explained<T: Serialize>(
        &self,
        records: &[T],
        event_of: impl Fn(&T) -> u32,
    ) -> Result<JsValue, JsValue> {
        let list: Array = to_js(&records)?.unchecked_into();
        for (record, place) in records.iter().zip(0..) {
            if let Some(explanation) = self.run.explanation(event_of(record)) {
                let target: Object = list.get(place).unchecked_into();
                let source: Object = to_js(&explanation)?.unchecked_into();
                Object::assign(&target, &source);
            }
        }
        Ok(list.into())
    }

    fn give(&self, into: Option<Float64Array>) -> Float64Array {
        let length = self.numbers.len() as u32;
        match into {
            Some(array) if array.length() >= length => {
                array.subarray(0, length).copy_from(&self.numbers);
                array
            }
            _ => {
                let array = Float64Array::new_with_length(length.next_power_of_two().max(512));
                array.subarray(0, length).copy_from(&self.numbers);
                array
            }
        }
    }
}

/// Converts milliseconds to a time, and clamps values that are out of range.
fn moment(ms: f64) -> Micros {
    let ms = if ms.is_nan() { 0.0 } else { ms.clamp(0.0, Micros::MAX_MS) };
    Micros::try_from_ms(ms).unwrap_or(Micros::ZERO)
}
