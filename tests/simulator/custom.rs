//! Nodes whose code is given from outside: here by a program in Rust that counts.

use synod::protocol::custom::{HandlerInput, Program, Start, set_program};
use synod::scenario::{BUDGET, Scenario, Verdict, build, protocols, run};

/// A node's state is its count: a timer adds one, is input to all, and is saved. A node that counts to 100 fails.
struct Counting;

fn commands(count: u32) -> (u32, String) {
    let commands = match count {
        100 => "failed \"too high\"".to_owned(),
        _ => format!("save {count}\nbroadcast {count}\ntimer 10 tick"),
    };
    (count, commands)
}

impl Program for Counting {
    fn start(&mut self, start: Start<'_>) -> (u32, String) {
        commands(start.saved.parse().unwrap_or(0) + 1)
    }

    fn handle(&mut self, state: u32, _: f64, input: HandlerInput<'_>) -> (u32, String) {
        match input {
            HandlerInput::Timer(_) => commands(state + 1),
            HandlerInput::Message { text, .. } => {
                (state.max(text.parse().unwrap_or(0)), String::new())
            }
            HandlerInput::Request { client, .. } => (state, format!("reply {client} {state}")),
        }
    }

    fn memory(&mut self, state: u32) -> String {
        format!("{{\"role\":\"leader\",\"term\":{state}}}")
    }
}

fn scenario(until_ms: u32) -> Scenario {
    let text = format!(
        r#"{{ "protocol": "custom", "nodes": 3, "options": {{ "code": "count" }}, "until_ms": {until_ms}, "script": [
            {{ "at_ms": 205, "do": "crash", "node": 1 }}, {{ "at_ms": 405, "do": "restart", "node": 1 }},
            {{ "at_ms": 500, "do": "request", "node": 1, "op": "count" }}] }}"#
    );
    Scenario::parse(&text).expect("it is well formed")
}

#[test]
fn without_a_program_the_code_is_refused() {
    assert!(!protocols().any(|name| name == "custom"));
    let error = run(&scenario(600), BUDGET).expect_err("nothing runs it");
    assert_eq!(error.path, "options.code");
}

#[test]
fn nodes_run_crash_and_go_on_from_their_disks() {
    set_program(Box::new(Counting));
    assert!(protocols().any(|name| name == "custom"));
    let report = run(&scenario(600), BUDGET).expect("within budget");
    assert_eq!(report.verdict, Verdict::Ok);
    let result = &report.history[0].result;
    assert!(result.as_u64().is_some_and(|count| count > 40), "{result}");
    let view = &report.final_nodes[1].view;
    assert_eq!(view["role"], "leader");
    assert_eq!(view["saved"], view["memory"]["term"]);
}

#[test]
fn a_run_that_is_walked_back_is_the_same() {
    set_program(Box::new(Counting));
    let scenario = scenario(600);
    let mut straight = build(&scenario, BUDGET).expect("it is sound");
    straight.advance(scenario.until).expect("within budget");
    let mut walked = build(&scenario, BUDGET).expect("it is sound");
    for ms in [500, 100, 450, 0, 600] {
        walked.seek(synod::base::Micros::from_ms(ms)).expect("within budget");
    }
    assert_eq!(walked.trace_hash(), straight.trace_hash());
}

#[test]
fn code_that_fails_is_a_violation() {
    set_program(Box::new(Counting));
    let report = run(&scenario(2000), BUDGET).expect("within budget");
    assert_eq!(report.verdict, Verdict::Violated);
    assert!(report.violations[0].text.ends_with("has failed: too high"));
}

/// Each node begins with a message whose type is none of the known kinds.
struct Pinging;

impl Program for Pinging {
    fn start(&mut self, _: Start<'_>) -> (u32, String) {
        (0, r#"broadcast {"of":{"type":"vote"},"type":"ping"}"#.to_owned())
    }

    fn handle(&mut self, state: u32, _: f64, _: HandlerInput<'_>) -> (u32, String) {
        (state, String::new())
    }

    fn memory(&mut self, _: u32) -> String {
        "{}".to_owned()
    }
}

#[test]
fn a_message_is_called_by_its_own_type() {
    set_program(Box::new(Pinging));
    let mut run = build(&scenario(600), BUDGET).expect("it is sound");
    run.advance(synod::base::Micros::from_ms(100)).expect("within budget");
    let events = run.events(0, run.length());
    assert!(events.iter().any(|event| event.text == "Node 1 receives ping from node 0"));
}
