//! Writes the trace of a run in the formats of docs/reference/trace.md.

use super::format::Scenario;
use crate::base::printable;
use crate::base::words::joined;
use crate::sim::{Simulation, TraceEvent};
use serde::Serialize;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of events in one slice.
const SLICE_EVENTS: u32 = 500;

/// The regular expression with which ShiViz parses the log.
const SHIVIZ: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// Writes the recorded events of a run as text, one slice at a time. So a caller can show progress, or stop.
///
/// ```
/// use synod::scenario::{BUDGET, Scenario, TraceExport, build};
///
/// let scenario = Scenario::parse(r#"{ "protocol": "raft", "until_ms": 500 }"#)?;
/// let mut run = build(&scenario, BUDGET)?;
/// run.advance(scenario.until).expect("a short run");
/// let mut export = TraceExport::json_lines(run.as_ref(), &scenario);
/// let text: String = std::iter::from_fn(|| export.next_slice(run.as_ref())).collect();
/// assert_eq!(text.lines().count(), 1 + run.length() as usize);
/// # Ok::<(), synod::ScenarioError>(())
/// ```
#[derive(Debug)]
pub struct TraceExport {
    /// The lines before the events, until they are written.
    header: Option<String>,
    events: u32,
    written: u32,
    /// Only a log for ShiViz has clocks.
    clocks: Option<Clocks>,
}

impl TraceExport {
    /// Starts an export as JSON Lines: a line with the scenario, and then one line for each event.
    pub fn json_lines(run: &dyn Simulation, scenario: &Scenario) -> TraceExport {
        let (events, end, scenario) = (run.length(), json(&run.end()), json(scenario));
        let fields = format!(r#""events":{events},"end_ms":{end},"scenario":{scenario}"#);
        let header = format!("{{\"synod_trace\":1,{fields}}}\n");
        TraceExport { header: Some(header), events, written: 0, clocks: None }
    }

    /// Starts an export as a log for ShiViz, with a vector clock for each event.
    pub fn shiviz(run: &dyn Simulation) -> TraceExport {
        let (header, clocks) = (format!("{SHIVIZ}\n\n"), Clocks::default());
        TraceExport { header: Some(header), events: run.length(), written: 0, clocks: Some(clocks) }
    }

    /// Returns the next lines, or `None` at the end. A slice may be empty. `run` must be the run that the export started with.
    pub fn next_slice(&mut self, run: &dyn Simulation) -> Option<String> {
        if let Some(header) = self.header.take() {
            return Some(header);
        }
        let slice_from = |from: u32| {
            let to = self.events.min(from.saturating_add(SLICE_EVENTS));
            Some(run.events(from, to)).filter(|events| !events.is_empty())
        };
        if let Some(clocks) = &mut self.clocks
            && let Some(events) = slice_from(clocks.last_effects.len() as u32)
        {
            events.iter().for_each(|event| clocks.record_cause(event));
            return Some(String::new());
        }
        let events = slice_from(self.written)?;
        self.written += events.len() as u32;
        Some(match &mut self.clocks {
            Some(clocks) => events.iter().filter_map(|event| shiviz_entry(event, clocks)).collect(),
            None => events.iter().map(|event| json(event) + "\n").collect(),
        })
    }

    /// The part of the work that is done, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let scanned = self.clocks.as_ref().map_or(self.written, |it| it.last_effects.len() as u32);
        (f64::from(scanned) + f64::from(self.written)) / 2.0 / f64::from(self.events.max(1))
    }
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("scenarios and events have only text keys")
}

/// The two lines of an event, if it has a host.
fn shiviz_entry(event: &TraceEvent, clocks: &mut Clocks) -> Option<String> {
    let host = host_of(event);
    let clock = clocks.tick(event, host.as_deref());
    let (host, sentence) = (host?, joined(event.text.split_whitespace(), " "));
    let counts = joined(clock.iter().map(|(host, count)| format!("\"{host}\":{count}")), ",");
    let (ms, micros) = (event.at.0 / 1000, event.at.0 % 1000);
    Some(format!("{} ({ms}.{micros:03} ms)\n{host} {{{counts}}}\n", printable(&sentence)))
}

/// The host of an event. A lost message has no host.
fn host_of(event: &TraceEvent) -> Option<String> {
    match (event.kind.as_str(), event.node, event.client) {
        ("lose", ..) => None,
        ("action", ..) | (_, None, None) => Some("world".to_owned()),
        (_, Some(node), _) => Some(format!("node{node}")),
        (_, None, Some(client)) => Some(format!("client{client}")),
    }
}

/// A vector clock: a count for each host.
type Clock = Rc<BTreeMap<String, u32>>;

/// Computes vector clocks. The clocks of all events would not fit into a browser's memory. So a first pass finds the last
/// effect of each event, and the second pass keeps a clock only until that effect.
#[derive(Debug, Default)]
struct Clocks {
    /// For each event, the last event that it causes, or itself.
    last_effects: Vec<u32>,
    hosts: BTreeMap<String, Clock>,
    /// The clocks of the events whose last effect is still to come.
    causes: BTreeMap<u32, Clock>,
}

impl Clocks {
    fn record_cause(&mut self, event: &TraceEvent) {
        self.last_effects.push(event.id);
        if let Some(last) = event.cause.and_then(|it| self.last_effects.get_mut(it as usize)) {
            *last = event.id;
        }
    }

    /// Returns the clock of the next event. An event without a host has the clock of its cause.
    fn tick(&mut self, event: &TraceEvent, host: Option<&str>) -> Clock {
        let is_last_effect_of = |id: u32| self.last_effects.get(id as usize) == Some(&event.id);
        let cause = event.cause.and_then(|cause| match is_last_effect_of(cause) {
            true => self.causes.remove(&cause),
            false => self.causes.get(&cause).cloned(),
        });
        let mut clock = cause.unwrap_or_default();
        if let Some(host) = host {
            let own = self.hosts.entry(host.to_owned()).or_default();
            let counts = Rc::make_mut(own);
            for (other, count) in clock.iter() {
                let known = counts.entry(other.clone()).or_default();
                *known = (*known).max(*count);
            }
            *counts.entry(host.to_owned()).or_default() += 1;
            clock = Rc::clone(own);
        }
        if !is_last_effect_of(event.id) {
            self.causes.insert(event.id, Rc::clone(&clock));
        }
        clock
    }
}
