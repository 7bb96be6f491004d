//! Writes the trace of a run in the formats of docs/reference/trace.md.

use super::text::printable;
use serde_json::json;
use std::collections::BTreeMap;
use std::rc::Rc;
use synod::scenario::Scenario;
use synod::sim::{Simulation, TraceEvent};

/// The trace as JSON Lines.
pub fn json_lines(run: &dyn Simulation, scenario: &Scenario) -> String {
    let header = json!({
        "synod_trace": 1,
        "events": run.length(),
        "end_ms": run.end(),
        "scenario": scenario,
    });
    let mut text = format!("{header}\n");
    for event in run.events(0, run.length()) {
        text += &format!("{}\n", json!(event));
    }
    text
}

/// The regular expression with which ShiViz parses the log.
const SHIVIZ: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// A vector clock.
type Clock = Rc<BTreeMap<String, u32>>;

/// The trace as a log with vector clocks.
pub fn shiviz(run: &dyn Simulation) -> String {
    let mut text = format!("{SHIVIZ}\n\n");
    let mut hosts: BTreeMap<String, Clock> = BTreeMap::new();
    let mut clocks: Vec<Clock> = Vec::new();
    for event in run.events(0, run.length()) {
        let cause = event.cause.and_then(|cause| clocks.get(cause as usize)).cloned();
        let Some(host) = host_of(&event) else {
            clocks.push(cause.unwrap_or_default());
            continue;
        };
        let mut clock = (**hosts.entry(host.clone()).or_default()).clone();
        for (other, count) in cause.iter().flat_map(|cause| cause.iter()) {
            let known = clock.entry(other.clone()).or_default();
            *known = (*known).max(*count);
        }
        *clock.entry(host.clone()).or_default() += 1;
        let words: Vec<&str> = event.text.split_whitespace().collect();
        let at = event.at.0 as f64 / 1e3;
        text += &format!("{} ({at:.3} ms)\n{host} {}\n", printable(&words.join(" ")), json!(clock));
        let clock = Rc::new(clock);
        hosts.insert(host, Rc::clone(&clock));
        clocks.push(clock);
    }
    text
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
