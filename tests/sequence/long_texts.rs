//! The monitor reads a long text in blocks, and not after each edit. It has to judge as it does in a short one.

use serde_json::{Value, json};
use synod::scenario::{BUDGET, Report, Scenario, run};

/// Three clients edit a text of 1,200 letters. For a while, node 0 is cut off.
fn play(workload: &str, mutant: Option<&str>, until_ms: u64) -> Report {
    let insert = |n: u64| {
        let op = json!({ "insert": { "at": 0, "text": "long wörds".repeat(10) } });
        json!({ "at_ms": n, "do": "request", "node": 1, "op": op })
    };
    let mut script: Vec<Value> = (0..12).map(insert).collect();
    script.push(json!({ "at_ms": 200, "do": "isolate", "node": 0 }));
    script.push(json!({ "at_ms": 500, "do": "heal" }));
    let document = json!({
        "protocol": "sequence", "nodes": 3, "options": { "mutant": mutant }, "script": script,
        "clients": { "count": 3, "workload": workload }, "until_ms": until_ms,
    });
    run(&Scenario::read(document).expect("it is valid"), BUDGET).expect("it is within the budget")
}

#[test]
fn a_long_text_violates_nothing() {
    for workload in ["typing", "one_place", "revising"] {
        let report = play(workload, None, 3_000);
        assert_eq!(report.violations, [], "{workload}");
        assert!(report.final_nodes[0].view["length"].as_u64() > Some(1_000), "{workload}");
    }
}

#[test]
#[ignore = "slow"]
fn a_missing_rule_shows_in_a_long_text() {
    assert_ne!(play("one_place", Some("ties_by_arrival"), 1_200).violations, []);
}
