//! A node of Multi-Paxos needs a snapshot that is slower than an election timeout.

use serde_json::{Value, json};
use synod::scenario::{BUDGET, FORMAT_VERSION, Report, Scenario, run};

/// Node 0 leads. Node 2 misses 60 KB of writes, which take half a second at 1 Mbit/s, and restarts at 2 s.
fn play(version: u32, seed: u64, rest: &[Value]) -> Report {
    let mut script = vec![
        json!({ "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" }),
        json!({ "at_ms": 90, "do": "crash", "node": 2 }),
    ];
    script.extend(large_writes(100));
    script.push(json!({ "at_ms": 2_000, "do": "restart", "node": 2 }));
    script.extend_from_slice(rest);
    report_of(json!({
        "version": version, "protocol": "paxos", "nodes": 3, "seed": seed, "script": script, "until_ms": 6_000,
        "options": { "snapshot_every": 10 }, "network": { "bandwidth_mbps": 1 },
    }))
}

fn large_writes(first_ms: u64) -> impl Iterator<Item = Value> {
    (0..60).map(move |n| {
        json!({ "at_ms": first_ms + 20 * n, "do": "request", "op": { "put": [format!("{n:01000}"), n] } })
    })
}

fn report_of(document: Value) -> Report {
    run(&Scenario::read(document).expect("it is valid"), BUDGET).expect("it is within the budget")
}

fn count(report: &Report, kind: &str) -> usize {
    report.milestones.iter().filter(|fact| fact.kind == kind).count()
}

#[test]
fn a_node_that_waits_for_a_snapshot_leaves_the_leader_alone() {
    for seed in 0..5 {
        assert!(count(&play(3, seed, &[]), "prepared") > 1, "seed {seed}");
        let report = play(FORMAT_VERSION, seed, &[]);
        assert_eq!([count(&report, "prepared"), count(&report, "snapshot_installed")], [1, 1]);
    }
}

#[test]
fn a_node_that_lacks_a_large_snapshot_lets_another_one_lead() {
    let rest = [
        json!({ "at_ms": 2_000, "do": "crash", "node": 0 }),
        json!({ "at_ms": 2_000, "do": "timeout", "node": 2, "timer": "election" }),
        json!({ "at_ms": 4_500, "do": "request", "node": 1, "op": { "put": ["x", 1] } }),
    ];
    for seed in 0..5 {
        let report = play(FORMAT_VERSION, seed, &rest);
        assert!(report.counts.ignored.contains_key("a proposer that lacks a large snapshot"));
        assert_eq!([report.availability.answered, count(&report, "snapshot_installed")], [61, 1]);
    }
}

/// One node misses the writes, and its ballot causes one election when it is back. Then several nodes need a snapshot.
fn elections_under_load(nodes: u16, isolated: u16, snapshot_every: u32, seed: u64) -> usize {
    let mut script = vec![
        json!({ "at_ms": 0, "do": "link", "from": 0, "latency_ms": [40, 40] }),
        json!({ "at_ms": 0, "do": "link", "to": 0, "latency_ms": [40, 40] }),
        json!({ "at_ms": 500, "do": "isolate", "node": isolated }),
    ];
    script.extend(large_writes(500));
    script.push(json!({ "at_ms": 1_800, "do": "heal" }));
    let report = report_of(json!({
        "version": FORMAT_VERSION, "protocol": "paxos", "nodes": nodes, "seed": seed, "until_ms": 7_800,
        "options": { "snapshot_every": snapshot_every }, "network": { "latency_ms": [1, 25], "bandwidth_mbps": 1 },
        "clients": {
            "count": 10, "think_ms": [20, 60], "timeout_ms": 500, "attempts": 0, "latency_ms": [2, 6],
            "workload": "register",
        },
        "script": script,
    }));
    count(&report, "elected")
}

/// The hunt found both runs.
#[test]
fn a_node_with_a_large_snapshot_waits_for_the_leader_even_after_an_answer() {
    // The leader sends three snapshots at once, so its heartbeats come long after the first.
    assert_eq!(elections_under_load(4, 3, 3, 1_798_565_961), 2);
    // A node asks twice. The first answer is small, and the second is a snapshot.
    assert_eq!(elections_under_load(5, 2, 10, 2_650_396_640), 2);
}
