//! The options `design` and `always_prepare`. The course's tests play the attack on each design.

use serde_json::{Value, json};
use synod::scenario::Registry;

/// Node 3 gets A chosen, all acceptors restart, and node 4 proposes B without knowing of A.
/// Returns whether the run breaks a property.
fn breaks(options: &Value) -> Result<bool, String> {
    let mut script = vec![
        json!({"at_ms": 0, "do": "crash", "node": 4}),
        json!({"at_ms": 0, "do": "request", "node": 3, "client": 0, "op": {"propose": "A"}}),
    ];
    script.extend((0..3).map(|node| json!({"at_ms": 200, "do": "crash", "node": node})));
    script.extend([0, 1, 2, 4].map(|node| json!({"at_ms": 210, "do": "restart", "node": node})));
    script.push(
        json!({"at_ms": 220, "do": "request", "node": 4, "client": 1, "op": {"propose": "B"}}),
    );
    let scenario = json!({
        "version": 2, "protocol": "paxos", "nodes": 5, "options": options, "script": script,
        "until_ms": 400,
    });
    let registry = Registry::builtin();
    let report = registry.read(scenario).and_then(|scenario| registry.run(&scenario, 10_000));
    report.map(|report| !report.violations.is_empty()).map_err(|error| error.to_string())
}

#[test]
fn a_node_keeps_its_design_after_a_restart() {
    for (design, fails) in [("paxos", false), ("first_value", false), ("every_value", true)] {
        let options = json!({"mode": "single", "acceptors": 3, "design": design});
        assert_eq!(breaks(&options), Ok(fails), "{design}");
    }
}

#[test]
fn a_node_that_always_prepares_proposes_again_after_the_choice() {
    for (always_prepare, fails) in [(false, false), (true, true)] {
        let options = json!({
            "mode": "single", "mutant": "keeps_own_value", "always_prepare": always_prepare,
        });
        let script = json!([
            {"at_ms": 0, "do": "request", "node": 0, "op": {"propose": "A"}},
            {"at_ms": 200, "do": "request", "node": 2, "op": {"propose": "B"}},
        ]);
        let scenario = json!({
            "version": 2, "protocol": "paxos", "nodes": 3, "options": options,
            "script": script, "until_ms": 400,
        });
        let registry = Registry::builtin();
        let report = registry.read(scenario).and_then(|scenario| registry.run(&scenario, 10_000));
        assert_eq!(!report.expect("it is valid").violations.is_empty(), fails);
    }
}

#[test]
fn an_invalid_option_is_named() {
    for (options, name) in [
        (json!({"design": "ask_first"}), "options.mode"),
        (json!({"mode": "single", "always_prepare": 1}), "options.always_prepare"),
        (json!({"mode": "single", "design": "best"}), "options.design"),
        (json!({"mode": "single", "design": "ask_first", "acceptor": 3}), "acceptor"),
    ] {
        let error = breaks(&options).expect_err("it is invalid");
        assert!(error.contains(name), "{error}");
    }
}
