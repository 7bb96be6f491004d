//! Format versions. `tests/released/slow/runs.test.js` plays all scenario files of the releases.

use super::play::{played, refusal, unmet};
use serde_json::{Value, json};
use synod::scenario::{FORMAT_VERSION, Scenario, describe, protocols};

/// Node 1 stands for election while node 0 leads. It wins only without `protect_leader`.
fn challenge(protocol: &str, more: Value) -> Value {
    let mut document = json!({
        "protocol": protocol, "nodes": 3, "until_ms": 560,
        "script": [
            { "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" },
            { "at_ms": 500, "do": "timeout", "node": 1, "timer": "election" },
        ],
    });
    let Value::Object(more) = more else { panic!("{more} is no object") };
    document.as_object_mut().expect("an object").extend(more);
    document
}

/// Whether node 1 wins, and whether Synod says that it plays the earlier default.
fn outcome(document: Value) -> (bool, Option<bool>) {
    let opened = played(document.clone());
    assert_eq!(Scenario::read(document).as_ref(), Ok(&opened.scenario), "both readers agree");
    let report = opened.report();
    let earlier = opened.earlier_default();
    let note = report.notes.iter().find(|note| note.contains("format version 1"));
    assert_eq!(note, earlier.as_ref().map(|it| &it.text));

    let again = played(serde_json::to_value(&opened.scenario).expect("it can be written"));
    assert_eq!((again.scenario.version, again.is_ambiguous()), (2, false));
    assert_eq!(again.report().trace_hash, report.trace_hash, "what is written has one meaning");

    let wins = report.milestones.iter().any(|it| it.kind == "elected" && it.node.0 == 1);
    (wins, earlier.map(|it| it.played))
}

#[test]
fn version_1_plays_the_default_that_its_expectations_need() {
    let wins = json!({ "milestones": [{ "kind": "elected", "node": 1 }] });
    let loses = json!({ "milestones": [{ "kind": "elected", "node": 1, "at_most": 0 }] });
    let never = json!({ "milestones": [{ "kind": "elected", "node": 2 }] });
    for protocol in ["raft", "locks"] {
        for (more, expected) in [
            (json!({ "expect": wins }), (true, Some(true))),
            (json!({ "version": 1, "expect": wins }), (true, Some(true))),
            (json!({ "expect": loses }), (false, Some(false))),
            (json!({ "expect": never }), (false, Some(false))),
            (json!({}), (false, Some(false))),
            (json!({ "version": 2, "expect": wins }), (false, None)),
            (json!({ "options": { "protect_leader": true }, "expect": wins }), (false, None)),
            (json!({ "options": { "protect_leader": false } }), (true, None)),
            // The option makes no difference.
            (json!({ "until_ms": 400 }), (false, None)),
            (json!({ "options": { "check_quorum": true } }), (false, None)),
        ] {
            assert_eq!(outcome(challenge(protocol, more.clone())), expected, "{protocol} {more}");
        }
    }
}

#[test]
fn reworded_words_do_not_hide_that_the_earlier_default_is_needed() {
    let facts = json!([{ "kind": "elected", "node": 1 }, { "kind": "elected", "says": "wins" }]);
    let document = challenge("raft", json!({ "expect": { "milestones": facts } }));
    assert_eq!(outcome(document.clone()), (true, Some(true)));
    assert_eq!(unmet(document).len(), 1);
}

/// A backup of PBFT misses a request and restarts. It learns of the request only under the rules of version 3.
#[test]
fn a_scenario_keeps_the_rules_of_its_version() {
    for (version, catches_up) in [(1, false), (2, false), (3, true)] {
        let document = json!({
            "version": version, "protocol": "pbft", "nodes": 4, "until_ms": 400,
            "script": [
                { "at_ms": 10, "do": "crash", "node": 3 },
                { "at_ms": 20, "do": "request", "op": { "put": ["x", 1] } },
                { "at_ms": 300, "do": "restart", "node": 3 },
            ],
            "expect": { "nodes": [{ "node": 3, "at": "/view/executed", "is": 1 }] },
        });
        assert_eq!(unmet(document.clone()).is_empty(), catches_up, "version {version}");
        let opened = played(document);
        assert_eq!(opened.scenario.version, version.max(2));
        let advice = format!(r#""version": {FORMAT_VERSION}"#);
        let advises = opened.report().notes.iter().any(|note| note.contains(&advice));
        assert_eq!(advises, !catches_up, "version {version}");
    }
}

#[test]
fn an_unknown_version_is_refused() {
    for version in [0, FORMAT_VERSION + 1] {
        assert_eq!(refusal(json!({ "version": version, "protocol": "raft" })).path, "version");
    }
}

/// The paths at which `now` differs from `then`. New fields are no difference.
fn changes(path: &str, then: &Value, now: &Value) -> Vec<String> {
    match then {
        Value::Object(fields) if now.is_object() => fields
            .iter()
            .flat_map(|(name, then)| changes(&format!("{path}/{name}"), then, &now[name]))
            .collect(),
        _ if then == now => Vec::new(),
        _ => vec![format!("{path}: {then} has become {now}")],
    }
}

/// For a new option whose default keeps the old behaviour, add that default to the file. If a default has changed, first raise
/// `FORMAT_VERSION`, and upgrade older documents in src/scenario/versions.rs.
#[test]
fn a_default_changes_only_with_the_format_version() {
    let least = Scenario::read(json!({ "protocol": "raft" })).expect("it is valid");
    let mut now = json!({ "scenario": least });
    for protocol in protocols() {
        let info = describe(protocol).expect("it is there");
        now[protocol] = json!({ "options": info.options, "workload": info.workloads.first() });
    }
    let stored: Value = serde_json::from_str(include_str!("defaults.json")).expect("it is JSON");
    assert_eq!(changes("", &stored, &now), [""; 0]);
    assert_eq!(changes("", &now, &stored), [""; 0], "add the new defaults to the file");
}
