//! Reads a scenario, runs it, and decides which properties it violates.

use super::files::{self, in_file};
use super::ready;
use std::borrow::Cow;
use std::path::Path;
use synod::base::{Micros, NodeId};
use synod::check::text_of;
use synod::hunt::{Breach, Liveness, check_liveness, lone_view_changers};
use synod::scenario::{BUDGET, Opened, Scenario};

/// Reads a scenario: a file, standard input for `-`, or a ready scenario.
pub fn load(file: &Path) -> Result<Opened, String> {
    match ready::find(file)? {
        Some(ready) => parse(file, ready.json),
        None => parse(file, &decode(file, &files::read(file)?)?),
    }
}

/// Decodes the bytes of a scenario from UTF-8 or UTF-16.
pub fn decode<'a>(file: &Path, bytes: &'a [u8]) -> Result<Cow<'a, str>, String> {
    text_of(bytes).map_err(|invalid| in_file(file, invalid))
}

pub fn parse(file: &Path, json: &str) -> Result<Opened, String> {
    if json.trim().is_empty() {
        return Err(in_file(file, "the file is empty"));
    }
    let is_cut_off =
        || serde_json::from_str::<serde_json::Value>(json).is_err_and(|it| it.is_eof());
    Opened::parse(json, BUDGET).map_err(|error| {
        match json.contains("\"protocol\"") || is_cut_off() {
            true => in_file(file, error),
            false => in_file(file, "this is not a scenario. For a history, use `synod check`."),
        }
    })
}

/// The message for a run that has reached the limit on events.
pub fn ended_early(Scenario { clients, .. }: &Scenario) -> String {
    let advice = match clients.count > 0 && clients.think[1].max(clients.latency[1]) == Micros::ZERO
    {
        true => ". Its clients never wait, so raise their `think_ms` or `latency_ms` above 0",
        false => "",
    };
    format!("The run ended early: it needs more than {BUDGET} events and messages{advice}")
}

/// Notes on the nodes that have not recovered, although liveness holds.
pub fn liveness_exceptions(scenario: &Scenario) -> Vec<String> {
    let lone = if scenario.protocol == "pbft" { lone_view_changers(scenario) } else { Vec::new() };
    let note = |NodeId(id)| {
        format!(
            "Replica {id} asks for a view change that too few others want, and does not vote until one happens. \
             PBFT allows this exception to liveness (Castro and Liskov 1999, 4.4)"
        )
    };
    lone.into_iter().map(note).collect()
}

/// A note that names the cause of a violation of liveness, if the same run recovers without PBFT's fast reads.
pub fn liveness_cause(scenario: &Scenario) -> Option<String> {
    let mut ordered = scenario.clone();
    *ordered.options.get_mut("read_only").filter(|it| **it == true)? = false.into();
    let note = "The cause is the option `read_only`: without it, the cluster recovers. With fast reads, each response needs \
        a quorum of equal replies. If one replica lies and another lags, a client may wait for that in vain \
        (Berger, Reiser and Bessani 2021)";
    (check_liveness(&ordered).ok()? == Liveness::Holds).then(|| note.to_owned())
}

/// A violated property as a sentence.
pub fn describe_breach(breach: &Breach) -> String {
    match breach {
        Breach::Invariant(name) if breach.is_liveness() => {
            format!("the cluster does not recover: `{name}` is violated")
        }
        Breach::Invariant(name) => format!("the property `{name}` is violated"),
        Breach::History => "the clients' history is not linearizable".to_owned(),
        Breach::Silence => "a request gets no response after all faults have ended".to_owned(),
        Breach::Storm => "nodes send far too many messages after all faults have ended".to_owned(),
    }
}
