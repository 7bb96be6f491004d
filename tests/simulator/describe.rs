//! The descriptions of protocols: everything has a label, and the described limits are enforced.

use serde_json::{Map, Value, json};
use std::fs;
use synod::base::{Named, OptionInfo, OptionKind};
use synod::scenario::{BUDGET, ProtocolInfo, Scenario, ScenarioError, build, describe, protocols};

fn everybody() -> impl Iterator<Item = ProtocolInfo> {
    protocols().map(|name| describe(name).expect("it is there"))
}

#[test]
fn every_part_of_a_protocol_is_described() {
    for info in everybody() {
        let ProtocolInfo { name, details, .. } = &info;
        let mut described: Vec<_> = details.options.iter().map(|it| it.name.to_owned()).collect();
        let mut known = Vec::new();
        names_within("", &info.options, &mut known);
        described.sort();
        known.sort();
        assert_eq!(described, known, "the options of {name}");
        let names = |list: &[Named]| list.iter().map(|it| it.name.to_owned()).collect::<Vec<_>>();
        assert_eq!(names(&details.messages), info.kinds);
        assert_eq!(names(&details.roles), info.roles);
        assert_eq!(names(&details.conducts), info.conducts);
        let mutants = details.options.iter().find(|it| it.name == "mutant");
        let mutants = mutants.map_or(&[][..], |it| it.choices);
        assert_eq!(names(mutants), info.mutants);
        for mutant in mutants {
            assert!(mutant.source.is_some(), "{name}: {mutant:?}");
        }
        for option in &details.options {
            assert_ne!(option.group, "", "{name}: {option:?}");
            speaks_plainly(name, option.label, option.help);
        }
        let choices = details.options.iter().flat_map(|it| it.choices);
        let named = choices.chain(&details.messages).chain(&details.roles);
        for Named { label, help, .. } in named.chain(&details.conducts) {
            speaks_plainly(name, label, help);
        }
        for fact in &details.facts {
            speaks_plainly(name, fact.name, fact.help);
        }
    }
}

fn speaks_plainly(protocol: &str, label: &str, help: &str) {
    assert!(!label.is_empty(), "{protocol}: nothing is called “{help}”");
    assert!(
        help.ends_with(['.', '?', '!']) && !help.contains(['`', '[', '*']),
        "{protocol}: {label} has the help text “{help}”"
    );
}

/// The names of options, with dots for what stands further in.
fn names_within(before: &str, options: &Value, names: &mut Vec<String>) {
    for (name, value) in options.as_object().expect("options are an object") {
        match value {
            Value::Object(_) => names_within(&format!("{before}{name}."), value, names),
            _ => names.push(format!("{before}{name}")),
        }
    }
}

#[test]
fn the_description_of_a_fact_matches_its_events() {
    for info in everybody() {
        let folder = format!("www/content/scenarios/{}", info.name);
        let index = fs::read_to_string(format!("{folder}/index.json")).expect("there are lessons");
        let lessons: Vec<String> = serde_json::from_str(&index).expect("a list");
        let mut seen = 0;
        for lesson in lessons.iter().take(4) {
            let text = fs::read_to_string(format!("{folder}/{lesson}.json")).expect("a lesson");
            let scenario = Scenario::parse(&text).expect("a scenario");
            let mut run = build(&scenario, BUDGET).expect("it fits its protocol");
            run.advance(scenario.until).expect("it fits its budget");
            let events = run.events(0, run.length()).into_iter();
            for event in events.filter(|event| event.kind == "milestone") {
                let fact = event.fact.pointer("/machine/fact").unwrap_or(&event.fact);
                let (key, says) = match fact {
                    Value::String(key) => (key.as_str(), &Value::Null),
                    fact => fact.as_object().and_then(one).expect("one key"),
                };
                let described = info.details.facts.iter().find(|described| described.key == key);
                let described = described.unwrap_or_else(|| panic!("no description of {fact}"));
                assert_eq!(described.name, event.name);
                let mut described: Vec<_> =
                    described.fields.iter().map(|field| field.name).collect();
                described.sort_unstable();
                let says = says.as_object().into_iter().flat_map(Map::keys);
                assert_eq!(described, says.collect::<Vec<_>>(), "{fact}");
                seen += 1;
            }
        }
        assert!(seen > 0, "{}: no facts", info.name);
    }
}

fn one(object: &Map<String, Value>) -> Option<(&str, &Value)> {
    let mut fields = object.iter();
    let (key, value) = fields.next()?;
    fields.next().is_none().then_some((key, value))
}

#[test]
#[ignore = "slow"]
fn the_described_limits_are_enforced() {
    for info in everybody() {
        for option in &info.details.options {
            let place = format!("options.{}", option.name);
            let beside = beside(&info.name, option.name);
            hold_limits(option, &place, &beside, &info.name);
        }
    }
}

#[test]
fn the_limits_of_the_common_settings_hold_too() {
    for protocol in ["raft", "pbft"] {
        for setting in describe(protocol).expect("it is there").common {
            hold_limits(&setting, setting.name, &json!({}), protocol);
        }
    }
}

/// Tries a setting at its limits, and just beyond them.
fn hold_limits(option: &OptionInfo, place: &str, beside: &Value, protocol: &str) {
    // Times are kept to the microsecond, and shares to the millionth.
    let step = match (option.unit, option.greatest) {
        (Some("ms"), _) | (_, Some(1.0)) => 0.001,
        _ => 1.0,
    };
    let number = |value: f64| match step == 1.0 && value >= 0.0 {
        true => json!(value as u64),
        false => json!(value),
    };
    let tried = |value: f64| {
        let value = match option.kind {
            OptionKind::Range => json!([number(value), number(value)]),
            _ => number(value),
        };
        let mut document = beside.clone();
        document["protocol"] = protocol.into();
        put(&mut document, place, value);
        let scenario = Scenario::read(document)?;
        build(&scenario, BUDGET).map(|_| ())
    };
    for (end, beyond) in [(option.least, -step), (option.greatest, step)] {
        let Some(end) = end else {
            continue;
        };
        let accepted: Result<(), ScenarioError> = tried(end);
        assert_eq!(accepted, Ok(()), "{protocol}: {place} at {end}");
        let refused = tried(end + beyond).expect_err(place);
        assert!(
            refused.path.starts_with(place),
            "{protocol}: {place} at {} is refused as {refused}",
            end + beyond
        );
    }
}

/// Puts a value into a document, at a path with dots.
fn put(document: &mut Value, place: &str, value: Value) {
    let inner = place.split('.').fold(document, |within, key| &mut within[key]);
    *inner = value;
}

/// What else a scenario has to say, so that this option can have each of its values.
fn beside(protocol: &str, option: &str) -> Value {
    match (protocol, option) {
        ("raft" | "paxos" | "locks", "election_timeout_ms") => {
            json!({ "options": { "heartbeat_ms": 0.001 } })
        }
        ("raft" | "paxos" | "locks", "heartbeat_ms") => {
            json!({ "options": { "election_timeout_ms": [1e9, 1e9] } })
        }
        ("paxos", "acceptors" | "phase1_quorum" | "phase2_quorum") => json!({ "nodes": 101 }),
        ("paxos", "design") => json!({ "options": { "mode": "single" } }),
        ("pbft", "checkpoint_interval") => json!({ "options": { "window": 2_000 } }),
        ("pbft", "window") => json!({ "options": { "checkpoint_interval": 1 } }),
        // More virtual nodes would only make the ring slow to build.
        ("kv", "n") => json!({ "nodes": 101, "options": { "r": 1, "w": 1, "virtual_nodes": 1 } }),
        ("kv", "r" | "w") => json!({ "nodes": 101, "options": { "n": 101, "virtual_nodes": 1 } }),
        ("kv", "gossip_ms") => json!({ "options": { "suspect_ms": 1e9, "grace_ms": 1e9 } }),
        ("kv", "patience_ms") => json!({ "options": { "gossip_ms": 1, "grace_ms": 1e9 } }),
        ("kv", "suspect_ms") => json!({ "options": { "gossip_ms": 1 } }),
        ("kv", "grace_ms") => json!({ "options": { "gossip_ms": 1, "patience_ms": 1 } }),
        _ => json!({}),
    }
}

#[test]
fn every_described_choice_is_accepted() {
    for info in everybody() {
        for option in &info.details.options {
            for choice in option.choices {
                let mut document = beside(&info.name, option.name);
                document["protocol"] = info.name.as_str().into();
                put(&mut document, &format!("options.{}", option.name), choice.name.into());
                let scenario = Scenario::read(document).expect("it is a scenario");
                let built = build(&scenario, BUDGET).map(|_| ());
                assert_eq!(built, Ok(()), "{}: {} {}", info.name, option.name, choice.name);
            }
        }
    }
}

#[test]
fn an_error_names_every_option_and_every_mutant() {
    for info in everybody().filter(|info| !info.mutants.is_empty()) {
        let expected = |options: Value| {
            let scenario = Scenario::read(json!({ "protocol": info.name, "options": options }));
            let built = scenario.and_then(|scenario| build(&scenario, BUDGET).map(|_| ()));
            built.expect_err("it is misspelt").expected
        };
        let options = expected(json!({ "desing": true }));
        for name in info.options.as_object().expect("options are an object").keys() {
            assert!(options.contains(&format!("`{name}`")), "{name} is not in: {options}");
        }
        let mutants = expected(json!({ "mutant": "none" }));
        for name in &info.mutants {
            assert!(mutants.contains(name), "{name} is not in: {mutants}");
        }
    }
}
