//! Seeds in bulk: small clusters with a lock manager and busy clients under a mixed load of faults, pauses
//! of clients among them, with every invariant watched. A run that fails prints its scenario.
//!
//! `SYNOD_RUNS` sets the number of runs, and `SYNOD_SEED` the first seed.

use crate::common::blame::check_nodes;
use crate::common::faults::{end_faults, trouble, two_nodes};
use crate::common::runs::report;
use crate::common::sample;
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use synod::base::{Chance, Draws};
use synod::scenario::{Verdict, describe};

const SEEDS: u64 = 2_000;
/// All faults end at this time.
const CALM_MS: u64 = 2_500;
const UNTIL_MS: u64 = 6_500;
/// How much clocks may gain or lose at most, in parts per million.
const DRIFT_PPM: u64 = 100_000;
/// Within so many seeds each mutant is found.
const TIME_LIMIT: u64 = 400;

fn drift(rng: &mut Draws) -> i64 {
    rng.between(0, 2 * DRIFT_PPM) as i64 - DRIFT_PPM as i64
}

/// A scripted request, valid or not.
fn request(rng: &mut Draws, clients: u64) -> Value {
    let lock = rng.one(&["a", "b", "c"]);
    let token = rng.between(1, 30);
    let op = match rng.between(0, 9) {
        0 => json!({ "acquire": [lock, { "timeout_ms": rng.between(0, 600) }] }),
        1 => json!({ "acquire": [lock, { "mode": "shared", "ttl_ms": rng.between(200, 900) }] }),
        2 => json!({ "try_acquire": [lock] }),
        3 => json!({ "release": [lock] }),
        4 => json!({ "release": [lock, token] }),
        5 => json!("renew"),
        6 => json!({ "write": [lock, token, 7] }),
        7 => json!({ "read": lock }),
        8 => json!({ "acquire": [lock] }),
        _ => json!({ "inspect": lock }),
    };
    json!({ "do": "request", "op": op, "client": clients + rng.between(0, 2) })
}

/// A fault, a repair or a request at a random time.
fn entry(rng: &mut Draws, nodes: u64, clients: u64) -> Value {
    let (node, other) = two_nodes(rng, nodes);
    let client = rng.between(0, clients - 1);
    let mut action = match rng.between(0, 19) {
        kind @ 0..=11 => trouble(kind, node, other, rng),
        // Leases need clocks with bounded drift that do not jump.
        12 => json!({ "do": "skew", "node": node, "drift_ppm": drift(rng) }),
        13 => json!({ "do": "skew_client", "client": client, "drift_ppm": drift(rng) }),
        14 => json!({ "do": "garbage", "node": node, "from": other }),
        15 | 16 => json!({ "do": "pause_client", "client": client }),
        17 => json!({ "do": "resume_client", "client": client }),
        _ => request(rng, clients),
    };
    action["at_ms"] = rng.between(100, CALM_MS - 1).into();
    action
}

/// The scenario of that number.
fn scenario(seed: u64) -> Value {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x6c6f_636b));
    let nodes = rng.one(&[3, 3, 5]);
    let clients = rng.between(2, 8);
    let count = rng.between(3, 18);
    let mut script: Vec<Value> = (0..count).map(|_| entry(&mut rng, nodes, clients)).collect();
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    script.extend(end_faults(CALM_MS, 0..nodes));
    for client in 0..clients {
        script.push(json!({ "at_ms": CALM_MS, "do": "resume_client", "client": client }));
    }
    let bad = rng.one(&[0.0, 0.02, 0.15]);
    let workload = rng.one(&[
        "handover",
        "herd",
        "transfer",
        "reentrant",
        "readers_and_writers",
        "idle_holder",
        "impatient",
    ]);
    json!({
        "protocol": "locks",
        "nodes": nodes,
        "seed": seed,
        "options": {
            "pre_vote": rng.between(0, 1) == 0,
            "check_quorum": rng.between(0, 1) == 0,
            "reads": rng.one(&["read_index", "log", "lease"]),
            "lease_drift_ppm": DRIFT_PPM,
            "batch": rng.one(&[1, 4, 64]),
            "snapshot_every": rng.one(&[0, 3, 20]),
            "machine": {
                "ttl_ms": rng.one(&[300, 800, 1_500]),
                "victim": rng.one(&["youngest", "fewest_locks", "requester"]),
            },
        },
        "network": {
            "latency_ms": rng.one(&[[1, 3], [5, 15], [1, 60]]),
            "loss": bad,
            "duplicate": bad,
            "reorder": rng.one(&[0.0, 0.3]),
        },
        "clients": {
            "count": clients,
            "think_ms": rng.one(&[[5, 60], [5, 60], [100, 400]]),
            "timeout_ms": rng.one(&[150, 250, 1_000]),
            "attempts": 30,
            "workload": workload,
        },
        "script": script,
        "until_ms": UNTIL_MS,
    })
}

#[test]
#[ignore = "slow"]
fn no_invariant_is_violated_under_faults() {
    let seeds = seeds(sample::count(SEEDS));
    let runs = seeds.end - seeds.start;
    let (mut granted, mut written, mut recovered) = (0, 0, 0);
    let mut kinds: BTreeMap<String, u64> = BTreeMap::new();
    for seed in seeds {
        let document = scenario(seed);
        let report = report(&document);
        let first = report.violations.first().map(|violation| &violation.text);
        assert_ne!(report.verdict, Verdict::Violated, "{first:?}\n{document}");
        for fact in &report.milestones {
            *kinds.entry(fact.kind.clone()).or_default() += 1;
            granted += u64::from(fact.kind == "granted");
            written += u64::from(fact.kind == "written");
        }
        let late = |ms: f64| ms > (CALM_MS + 2_500) as f64;
        let of_grant = |fact: &&synod::sim::MilestoneRecord| fact.kind == "granted";
        let mut grants = report.milestones.iter().filter(of_grant);
        // A client that keeps its lock excludes all others.
        let workload = document["clients"]["workload"].as_str();
        let holds_on = matches!(workload, Some("idle_holder" | "impatient"));
        let serves = holds_on || grants.any(|fact| late(fact.at.as_ms()));
        recovered += u64::from(serves);
    }
    println!("{kinds:?}");
    if runs < sample::count(SEEDS) {
        return;
    }
    // The faults must have effects, and the clusters must still answer.
    for kind in [
        "queued",
        "granted",
        "reentered",
        "released",
        "wait_ended",
        "deadlock",
        "expired",
        "written",
        "write_refused",
        "elected",
        "snapshot_installed",
    ] {
        let count = kinds.get(kind).copied().unwrap_or(0);
        assert!(count > runs / 20, "{kind}: {count}");
    }
    assert!(granted > 20 * runs && written > 10 * runs, "{granted} {written}");
    assert!(recovered > runs * 95 / 100, "only {recovered} came back");
}

/// Which invariants a mutant may break, found by its seeds.
fn found(mutant: &str) -> BTreeSet<String> {
    for seed in 0..TIME_LIMIT {
        let mut document = scenario(seed);
        document["options"]["mutant"] = mutant.into();
        let report = report(&document);
        if !report.violations.is_empty() {
            println!("{mutant}: seed {seed}");
            report.violations.iter().for_each(check_nodes);
            return report.violations.into_iter().map(|it| it.invariant).collect();
        }
    }
    BTreeSet::new()
}

#[test]
#[ignore = "slow"]
fn every_mutant_is_found() {
    let names = describe("locks").expect("it is registered").mutants;
    assert_eq!(names.len(), 13);
    let missed: Vec<_> = names.into_iter().filter(|name| found(name).is_empty()).collect();
    assert!(missed.is_empty(), "not found: {missed:?}");
}

#[test]
#[ignore = "slow"]
fn every_wait_with_an_end_ends() {
    let mut waits = 0;
    for seed in 0..200 {
        let mut document = scenario(seed);
        // Scripted clients ask for a lock that another client keeps, each with a timeout.
        let script = document["script"].as_array_mut().expect("a list");
        for n in 0..6 {
            let terms = json!({ "timeout_ms": 50 * n });
            let op = json!({ "acquire": ["a", terms] });
            script.push(
                json!({ "at_ms": CALM_MS + 100 * n, "do": "request", "client": 100 + n, "op": op }),
            );
        }
        let report = report(&document);
        for asked in report.history.iter().filter(|asked| asked.client >= 100) {
            assert!(asked.returned.is_some(), "{}\n{document}", asked.op);
            waits += u64::from(asked.result.get("refused").is_some());
        }
    }
    assert!(waits > 200, "{waits}");
}
