//! Nodes catch up on uneven networks, and a change of members ends. These rules hold from format version 4 on.

use serde_json::{Value, json};
use std::ops::Range;
use synod::scenario::{BUDGET, FORMAT_VERSION, Report, Scenario, run};

const SEEDS: Range<u64> = 0..5;

/// Three nodes, of which node 0 leads from the start.
fn play(document: &Value, version: u32, seed: u64) -> (Report, Vec<String>) {
    let mut document = document.clone();
    let script = document["script"].as_array_mut().expect("it has a script");
    script.push(json!({ "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" }));
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    (document["protocol"], document["nodes"]) = ("raft".into(), 3.into());
    (document["version"], document["seed"]) = (version.into(), seed.into());
    document["expect"]["violated"] = json!([]);
    let scenario = Scenario::read(document).expect("it is valid");
    let report = run(&scenario, BUDGET).expect("it is within the budget");
    let unmet = scenario.expect.expect("it is set").unmet(&report, scenario.clients.count);
    (report, unmet)
}

/// Checks that the expectations hold with each seed, and fail with some seed in version 3. Returns the last report.
fn is_mended(document: &Value) -> Report {
    assert!(SEEDS.map(|seed| play(document, 3, seed).1).any(|it| !it.is_empty()), "in version 3");
    let check = |seed| {
        let (report, unmet) = play(document, FORMAT_VERSION, seed);
        assert_eq!(unmet, [""; 0], "seed {seed}");
        report
    };
    SEEDS.map(check).reduce(|_, later| later).expect("there are seeds")
}

fn act(at_ms: u64, action: &str, node: u16) -> Value {
    json!({ "at_ms": at_ms, "do": action, "node": node })
}

fn ask(at_ms: u64, op: Value) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "node": 0, "op": op })
}

fn join(at_ms: u64) -> Value {
    json!({ "at_ms": at_ms, "do": "join" })
}

/// Gives the links of a node a latency, and adds the rest of the script.
fn with_distant(at_ms: u64, node: u16, ms: u64, rest: &[Value]) -> Vec<Value> {
    let link =
        |end: &str| json!({ "at_ms": at_ms, "do": "link", end: node, "latency_ms": [ms, ms] });
    [rest, &["from", "to"].map(link)].concat()
}

/// Writes of 1 KB each, from 100 ms on.
fn large_writes(count: u64, gap_ms: u64) -> impl Iterator<Item = Value> {
    (0..count).map(move |n| ask(100 + n * gap_ms, json!({ "put": [format!("{n:01000}"), n] })))
}

fn view(node: u16, field: &str, is: Value) -> Value {
    json!({ "node": node, "at": format!("/view/{field}"), "is": is })
}

fn refusals(report: &Report) -> Vec<&str> {
    report.history.iter().filter_map(|operation| operation.error.as_deref()).collect()
}

fn writers() -> Value {
    json!({ "count": 10, "workload": "writes" })
}

#[test]
fn a_distant_node_gets_its_vote_under_load() {
    is_mended(&json!({
        "clients": writers(), "script": with_distant(500, 3, 40, &[join(500)]), "until_ms": 2_000,
        "expect": { "nodes": [view(3, "role", json!("follower"))] },
    }));
}

#[test]
fn a_node_that_cannot_keep_up_gets_no_vote() {
    let report = is_mended(&json!({
        "options": { "batch": 2, "window": 4 }, "clients": writers(),
        "script": with_distant(500, 3, 100, &[join(500)]), "until_ms": 5_000,
        "expect": { "nodes": [view(0, "config/voters", json!([0, 1, 2])), view(0, "config/learners", json!([]))] },
    }));
    assert_eq!(
        refusals(&report),
        ["refused: the join was given up: node 3 is too slow to catch up"]
    );
}

/// The snapshot takes 100 ms, which is more than an election timeout.
#[test]
fn a_slow_snapshot_does_not_depose_the_leader() {
    let limit = json!({ "at_ms": 500, "do": "bandwidth", "mbps": 1 });
    let rest = [
        act(50, "crash", 2),
        limit,
        act(600, "restart", 2),
        ask(5_000, json!({ "put": ["z", 1] })),
    ];
    is_mended(&json!({
        "options": { "snapshot_every": 12, "election_timeout_ms": [30, 60], "heartbeat_ms": 10 },
        "network": { "latency_ms": [1, 2] },
        "script": large_writes(12, 20).chain(rest).collect::<Vec<_>>(), "until_ms": 6_000,
        "expect": { "answered": 1, "nodes": [view(2, "machine/z", json!(1)), view(2, "term", json!(1))],
            "facts": [{ "kind": "snapshot_installed", "node": 2 }] },
    }));
}

/// The snapshot takes 800 ms, which is more than ten election timeouts.
#[test]
fn a_join_waits_for_a_slow_snapshot() {
    let rest = [json!({ "at_ms": 500, "do": "bandwidth", "mbps": 1 }), join(600)];
    is_mended(&json!({
        "options": { "snapshot_every": 20, "election_timeout_ms": [30, 60], "heartbeat_ms": 10 },
        "network": { "latency_ms": [1, 2] },
        "script": large_writes(100, 3).chain(rest).collect::<Vec<_>>(), "until_ms": 3_000,
        "expect": { "answered": 1, "nodes": [view(3, "role", json!("follower")), view(3, "term", json!(1))] },
    }));
}

#[test]
fn a_distant_follower_returns_from_snapshots_to_the_log() {
    is_mended(&json!({
        "options": { "snapshot_every": 10 }, "clients": writers(), "until_ms": 4_000,
        "script": with_distant(0, 2, 40, &[act(1_000, "crash", 2), act(1_500, "restart", 2)]),
        "expect": { "facts": [{ "kind": "snapshot_installed", "node": 2, "at_least": 1, "at_most": 3 }] },
    }));
}

#[test]
fn a_newcomer_that_dies_blocks_no_later_join() {
    let report = is_mended(&json!({
        "script": [join(300), act(301, "crash", 3), join(1_000), join(10_000)], "until_ms": 11_000,
        "expect": { "nodes": [view(5, "config/voters", json!([0, 1, 2, 5])), view(5, "config/learners", json!([]))] },
    }));
    let expected = [
        "refused: the join was given up: node 3 does not respond",
        "refused: another change of members is under way: node 3 is joining",
    ];
    assert_eq!(refusals(&report), expected);
}

#[test]
fn a_refusal_names_a_node_that_leaves() {
    let script = [
        act(400, "crash", 1),
        act(400, "crash", 2),
        ask(500, json!({ "remove": 2 })),
        ask(600, json!({ "remove": 1 })),
    ];
    let (report, _) = play(&json!({ "script": script, "until_ms": 700 }), FORMAT_VERSION, 0);
    assert_eq!(
        refusals(&report),
        ["refused: another change of members is under way: node 2 is leaving"]
    );
}

#[test]
fn a_permanent_learner_that_gets_no_vote_stays_a_learner() {
    let add = json!({ "at_ms": 300, "do": "join", "learner": true });
    let script = [add, act(600, "crash", 3), ask(700, json!({ "add": 3 }))];
    is_mended(&json!({
        "script": script, "until_ms": 5_000,
        "expect": { "nodes": [view(0, "config/permanent_learners", json!([3]))] },
    }));
}

/// Without the no-op, the new leader has no other reason to write an entry.
#[test]
fn a_new_leader_finishes_a_join_without_a_write() {
    let script = [
        join(300),
        act(301, "crash", 3),
        act(1_000, "crash", 0),
        act(1_100, "restart", 0),
        act(1_100, "restart", 3),
    ];
    is_mended(&json!({
        "options": { "no_op": false }, "script": script, "until_ms": 4_000,
        "expect": { "nodes": [view(3, "role", json!("follower"))] },
    }));
}

#[test]
fn the_leader_forgets_a_distant_node_that_has_left() {
    let script = with_distant(0, 2, 40, &[act(500, "leave", 2)]);
    let document = json!({ "script": script, "until_ms": 2_000 });
    for (version, peers) in [(3, 2), (FORMAT_VERSION, 1)] {
        let leader = &play(&document, version, 0).0.final_nodes[0];
        assert_eq!(leader.view["peers"].as_array().map(Vec::len), Some(peers));
    }
}
