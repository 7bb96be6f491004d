//! Programs written against the first release still compile and run. They use the modules from outside, and implement the
//! traits with what those asked for then.
#![allow(deprecated)] // programs of the first release use the names of that time

mod core;
mod machine;
mod names;

use serde_json::json;
use synod::check::{Answer, Budget, Limits, judge_text};
use synod::hunt::{Breach, try_out};
use synod::scenario::{BUDGET, Report, Scenario, Verdict, build, describe, protocols, run};
use synod::text::{Replica, ReplicaId};

#[test]
fn each_protocol_runs_a_scenario() {
    for name in ["paxos", "raft", "pbft", "kv", "locks", "sequence"] {
        assert!(protocols().any(|known| known == name));
        let info = describe(name).expect("it is there");
        let (nodes, mutants) = (4, info.mutants.len());
        assert!(mutants > 0 && !info.options.is_null() && !info.kinds.is_empty());
        let scenario = json!({
            "protocol": name, "nodes": nodes, "seed": 3, "clients": { "count": 2 }, "until_ms": 2_000,
        });
        let scenario = Scenario::read(scenario).expect("it is a scenario");
        let Report { trace_hash, verdict, history, violations, .. } =
            run(&scenario, BUDGET).expect("within budget");
        assert_eq!((verdict, violations.len()), (Verdict::Ok, 0), "{name}");
        assert!(!history.is_empty() && !trace_hash.is_empty(), "{name}");
        let mut again = build(&scenario, BUDGET).expect("it fits its protocol");
        again.advance(scenario.until).expect("within budget");
        assert_eq!(format!("{:016x}", again.trace_hash()), trace_hash);
    }
}

#[test]
fn a_hunt_tells_a_broken_rule() {
    let path = "www/content/counterexamples/raft/mutant-half-quorum.json";
    let text = std::fs::read_to_string(path).expect("it is there");
    let scenario = Scenario::parse(&text).expect("it is a scenario");
    let trial = try_out(&scenario, Default::default(), None).expect("it runs");
    assert!(matches!(trial.breach, Some(Breach::Invariant(_))), "{:?}", trial.breach);
}

#[test]
fn a_history_is_judged() {
    let history = json!({
        "version": 1,
        "model": "cas_register",
        "initial": 0,
        "operations": [
            { "process": "Ada", "op": "write", "value": 1, "call": 0, "return": 10 },
            { "process": "Bo", "op": "read", "call": 20, "return": 30, "result": 0 },
        ],
    });
    let judged = judge_text(&history.to_string(), Budget::default()).expect("it is a history");
    assert_eq!(judged.linearizable, Some(Answer::No));
    assert_ne!(Limits::steps(5), Limits::steps(6));
}

#[test]
fn two_replicas_of_a_text_agree() {
    let [mut here, mut there] = [1, 2].map(|name| Replica::new(ReplicaId(name)));
    here.insert(0, "agree").expect("there is room");
    there.apply(&here.take_changes()).expect("they are changes");
    there.delete(0, 1).expect("there is a letter");
    here.apply(&there.take_changes()).expect("they are changes");
    assert_eq!((here.text(), there.text()), ("gree".into(), "gree".into()));
    let stored = Replica::decode(&here.encode(), ReplicaId(3)).expect("it is a document");
    assert_eq!(stored.version(), here.version());
}
