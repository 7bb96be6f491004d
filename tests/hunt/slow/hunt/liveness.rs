//! What a hunt asks of a run after everything has healed.

use super::{breach, without_mutant};
use serde_json::{Value, json};
use synod::base::Micros;
use synod::hunt::Breach;
use synod::scenario::{BUDGET, Scenario, run};

const SPAN: Micros = Micros::from_ms(5_000);

/// A run of Raft with a last request ten seconds before its end.
fn healed(nodes: u16, options: Value, mut script: Vec<Value>, last: Value) -> Scenario {
    script.push(json!({ "at_ms": 5_000, "do": "request", "op": last }));
    let document = json!({ "protocol": "raft", "nodes": nodes, "options": options,
        "clients": { "attempts": 100 }, "script": script, "until_ms": 15_000 });
    Scenario::read(document).expect("it is sound")
}

fn last_is_answered(scenario: &Scenario) -> bool {
    let report = run(scenario, BUDGET).expect("within budget");
    let last = report.history.last().expect("somebody asked");
    last.returned.is_some()
}

/// Node 1 deposes node 0 and cannot win, since it lacks an entry. Only node 0 could, and it never stands again.
fn deposed() -> Vec<Value> {
    vec![
        json!({ "at_ms": 1_010, "do": "timeout", "node": 0, "timer": "election" }),
        json!({ "at_ms": 1_100, "do": "cut", "from": 0, "to": 1, "one_way": true }),
        json!({ "at_ms": 1_110, "do": "request", "node": 0, "op": { "put": ["x", 1] } }),
        json!({ "at_ms": 1_600, "do": "heal" }),
    ]
}

#[test]
fn a_request_without_an_answer_after_everything_healed_is_a_violation() {
    let put = json!({ "put": ["y", 1] });
    let silent = healed(2, json!({ "mutant": "no_rearm" }), deposed(), put);
    assert_eq!(breach(&silent, SPAN), Some(Breach::Silence));
    assert_eq!(breach(&without_mutant(&silent), SPAN), None);
}

#[test]
fn no_response_is_required_while_a_member_is_down() {
    let crashes = |nodes: &[u16]| {
        let crash = |node| json!({ "at_ms": 2_000, "do": "crash", "node": node });
        nodes.iter().map(crash).collect()
    };
    let put = json!({ "put": ["y", 1] });
    let halted = healed(3, json!({}), crashes(&[1, 2]), put);
    assert!(!last_is_answered(&halted));
    assert_eq!(breach(&halted, SPAN), None);
}

#[test]
fn no_response_is_required_if_the_options_guarantee_none() {
    // Without the no-op a read waits for the first write of the term.
    let options = json!({ "no_op": false, "reads": "read_index" });
    let waits = healed(3, options, Vec::new(), json!({ "get": "x" }));
    assert!(!last_is_answered(&waits));
    assert_eq!(breach(&waits, SPAN), None);
}
