//! Raft nodes that join as learners.

use super::play::{played, refusal, report};
use serde_json::{Value, json};
use synod::scenario::{Report, Scenario, Verdict};

/// Node 0 leads three voters, and node 3 joins as a learner at 500 ms.
fn with_learner(protocol: &str, script: &[Value]) -> Value {
    let first = [
        json!({ "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" }),
        json!({ "at_ms": 500, "do": "join", "learner": true }),
    ];
    json!({ "protocol": protocol, "nodes": 3, "until_ms": 5_000, "script": ([&first, script].concat()) })
}

fn request(at_ms: u32, op: Value) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "op": op })
}

fn crash(at_ms: u32, node: u16) -> Value {
    json!({ "at_ms": at_ms, "do": "crash", "node": node })
}

fn results(report: &Report) -> Value {
    assert_eq!(report.verdict, Verdict::Ok);
    report
        .history
        .iter()
        .map(|it| it.error.clone().map_or(it.result.clone(), Value::from))
        .collect()
}

#[test]
fn a_learner_gets_the_log_and_stays_a_learner_under_the_next_leader() {
    for protocol in ["raft", "locks"] {
        let mut document = with_learner(protocol, &[crash(1_000, 0)]);
        document["options"] = json!({ "snapshot_every": 2 });
        let report = report(document);
        assert_eq!(results(&report), json!(["ok"]));
        let [voter, learner] = [1, 3].map(|node| &report.final_nodes[node].view);
        assert_eq!(learner["role"], "learner", "{protocol}");
        assert_eq!(voter["config"]["voters"], json!([0, 1, 2]));
        assert_eq!((&learner["commit"], &learner["term"]), (&voter["commit"], &voter["term"]));
        assert_ne!(learner["term"], 1, "there is a next leader");
    }
}

#[test]
fn a_learner_counts_in_no_majority_and_never_stands() {
    let put = request(1_100, json!({ "put": ["x", 1] }));
    for down in [[1, 2], [0, 1]] {
        let script = [crash(1_000, down[0]), crash(1_000, down[1]), put.clone()];
        let report = report(with_learner("raft", &script));
        assert_eq!(report.history[1].returned, None, "{down:?}");
        let facts = |kind: &'static str| report.milestones.iter().filter(move |it| it.kind == kind);
        assert_eq!(facts("elected").count(), 1);
        assert!(facts("campaigned").chain(facts("pre_campaigned")).all(|it| it.node.0 != 3));
    }
}

#[test]
fn a_learner_does_not_block_other_changes() {
    let script = [
        json!({ "at_ms": 1_000, "do": "join" }),
        json!({ "at_ms": 2_000, "do": "join", "learner": true }),
        json!({ "at_ms": 3_000, "do": "leave", "node": 2 }),
    ];
    let report = report(with_learner("raft", &script));
    assert_eq!(results(&report), json!(["ok", "ok", "ok", "ok"]));
    let config = &report.final_nodes[0].view["config"];
    assert_eq!((&config["voters"], &config["learners"]), (&json!([0, 1, 4]), &json!([3, 5])));
}

#[test]
fn a_learner_can_be_promoted_or_removed() {
    for (op, voters) in [("add", json!([0, 1, 2, 3])), ("remove", json!([0, 1, 2]))] {
        let report = report(with_learner("raft", &[request(1_000, json!({ op: 3 }))]));
        assert_eq!(results(&report), json!(["ok", "ok"]));
        let config = json!({ "voters": voters, "outgoing": [], "learners": [] });
        assert_eq!(report.final_nodes[0].view["config"], config);
    }
}

#[test]
fn a_voter_does_not_become_a_learner_and_a_learner_does_not_lead() {
    let script =
        [request(1_000, json!({ "add_learner": 1 })), request(1_500, json!({ "transfer": 3 }))];
    let refused = ["refused: the node is a member already", "refused: the node has no vote"];
    assert_eq!(
        results(&report(with_learner("raft", &script))),
        json!(["ok", refused[0], refused[1]])
    );
}

#[test]
fn the_word_learner_is_read_and_written() {
    let scenario =
        played(with_learner("raft", &[json!({ "at_ms": 600, "do": "join", "learner": false })]))
            .scenario;
    let written = serde_json::to_value(&scenario).expect("it can be written");
    assert_eq!(written["script"][1], json!({ "at_ms": 500, "do": "join", "learner": true }));
    assert_eq!(written["script"][2], json!({ "at_ms": 600, "do": "join" }));
    assert_eq!(Scenario::read(written), Ok(scenario));

    let join = |protocol: &str, entry: Value| {
        refusal(json!({ "protocol": protocol, "script": [entry] })).path
    };
    assert_eq!(
        join("kv", json!({ "at_ms": 1, "do": "join", "learner": true })),
        "script[0].learner"
    );
    assert_eq!(
        join("raft", json!({ "at_ms": 1, "do": "join", "learner": "yes" })),
        "script[0].learner"
    );
    assert!(
        join("raft", json!({ "at_ms": 1, "do": "join", "learner": true, "node": 1 }))
            .starts_with("script[0]")
    );
}
