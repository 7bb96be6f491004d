//! A node of Multi-Paxos needs a snapshot that is slower than an election timeout.

use serde_json::{Value, json};
use synod::scenario::{BUDGET, FORMAT_VERSION, Report, Scenario, run};

/// Node 0 leads. Node 2 misses 60 KB of writes, which take half a second at 1 Mbit/s, and restarts at 2 s.
fn play(version: u32, seed: u64, rest: &[Value]) -> Report {
    let mut script = vec![
        json!({ "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" }),
        json!({ "at_ms": 90, "do": "crash", "node": 2 }),
    ];
    script.extend((0..60).map(|n| {
        json!({ "at_ms": 100 + 20 * n, "do": "request", "op": { "put": [format!("{n:01000}"), n] } })
    }));
    script.push(json!({ "at_ms": 2_000, "do": "restart", "node": 2 }));
    script.extend_from_slice(rest);
    let document = json!({
        "version": version, "protocol": "paxos", "nodes": 3, "seed": seed, "script": script, "until_ms": 6_000,
        "options": { "snapshot_every": 10 }, "network": { "bandwidth_mbps": 1 },
    });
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
