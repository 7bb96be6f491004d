//! Random small PBFT clusters. Up to f replicas are faulty in any way. The others have bad
//! networks, crashes and wrong clocks. No invariant may be violated. Once the network works again,
//! a request must be answered, with as few messages as in a healthy cluster.
//!
//! `SYNOD_RUNS=20000` runs that many clusters, from the seed `SYNOD_SEED` on. With one more faulty
//! replica, there must be violations.

use crate::chaos;
use crate::chaos::{Outcome, play, scenario};
use crate::common::sample;
use crate::common::seeds::seeds;
use serde_json::json;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use synod::base::{Chance, Draws};
use synod::scenario::{BUDGET, Scenario, Verdict, describe, run};

/// How many clusters the test covers with all its cases.
const RUNS: u64 = 300;

#[test]
#[ignore = "slow"]
fn clusters_recover_from_up_to_f_faulty_replicas() {
    let ways = describe("pbft").expect("it is registered").conducts;
    let seeds = seeds(sample::count(RUNS));
    let runs = seeds.end - seeds.start;
    let lanes = thread::available_parallelism().map_or(1, usize::from);
    // Runs differ much in cost, so each thread takes the next seed when it is free.
    let next = AtomicU64::new(seeds.start);
    let take = || Some(next.fetch_add(1, Ordering::Relaxed)).filter(|seed| seeds.contains(seed));
    let play_lane = || {
        let (mut total, mut failures) = (Outcome::default(), Vec::new());
        while let Some(seed) = take() {
            let document = scenario(seed, &ways);
            match play(&document) {
                Ok(outcome) => total.add(&outcome),
                Err(fault) => {
                    println!("seed {seed}: {fault}\n{document}");
                    failures.push(seed);
                }
            }
        }
        (total, failures)
    };
    let (mut total, mut failures) = (Outcome::default(), Vec::new());
    thread::scope(|scope| {
        let played = (0..lanes).map(|_| scope.spawn(play_lane));
        for lane in played.collect::<Vec<_>>() {
            let (outcome, failed) = lane.join().expect("no panic");
            total.add(&outcome);
            failures.extend(failed);
        }
    });
    println!("{total:?}");
    assert!(failures.is_empty(), "seeds {failures:?}");
    // The faults must have effects, and the clusters must go on working.
    if runs >= sample::count(RUNS) {
        let Outcome { views, answers, states } = total;
        assert!(views > 2 * runs, "only {views} views entered");
        assert!(answers > 10 * runs, "only {answers} answers");
        assert!(states > runs / 10, "only {states} states fetched");
    }
}

/// With f + 1 faulty replicas there are violations, but not in every run: the primary has to be one
/// of them, and their ways to misbehave have to fit together.
#[test]
#[ignore = "slow"]
fn one_more_faulty_replica_leads_to_violations() {
    let ways = describe("pbft").expect("it is registered").conducts;
    let most = 100;
    let violated = |seed: &u64| {
        let mut draws = Draws::new(Chance::from_seed(*seed).of(0x6c69_6172));
        let nodes = draws.one(&[4, 6, 7]);
        let first = draws.between(0, nodes - 1);
        let mut ways = chaos::some(&mut draws, &ways);
        ways.push("collude".into());
        let conduct = |k: u64| json!({ "at_ms": 1, "do": "conduct", "node": (first + k) % nodes, "ways": ways });
        let document = json!({
            "protocol": "pbft",
            "nodes": nodes,
            "seed": seed,
            "options": { "auth": "macs", "checkpoint_interval": 4, "window": 8, "view_timeout_ms": 200 },
            "clients": { "count": 2, "timeout_ms": 250 },
            "script": (0..=(nodes - 1) / 3).map(conduct).collect::<Vec<_>>(),
            "until_ms": 2000,
        });
        let scenario = Scenario::read(document).expect("it is sound");
        let report = run(&scenario, BUDGET).expect("within budget");
        report.verdict == Verdict::Violated
    };
    let found = (0..most).filter(violated).count() as u64;
    assert!(found > most / 20, "{found} of {most}");
}

/// A view starts from a checkpoint that only node 3 and the faulty node 1 have, and no other replica
/// enters that view. Later node 1 is cut off. The correct replicas must still agree on a next view.
#[test]
#[ignore = "slow"]
fn a_checkpoint_at_one_correct_replica_does_not_block_view_changes() {
    let document = json!({
        "protocol": "pbft",
        "nodes": 4,
        "seed": 942,
        "options": {
            "auth": "macs", "checkpoint_interval": 5, "window": 10, "view_timeout_ms": 120,
            "status_ms": 80, "read_only": false, "twins": [],
        },
        "network": { "latency_ms": [1, 3], "loss": 0.02, "duplicate": 0.02, "reorder": 0 },
        "clients": { "count": 1, "think_ms": [20, 120], "timeout_ms": 200, "attempts": 2 },
        "script": [
            { "at_ms": 437, "do": "conduct", "node": 1, "ways": ["forge"] },
            { "at_ms": 466, "do": "pause", "node": 3 },
            {
                "at_ms": 1530, "do": "conduct", "node": 1,
                "ways": ["false_checkpoint", "impersonate", "wrong_digest"],
            },
            { "at_ms": 1800, "do": "link", "duplicate": 0, "loss": 0 },
            { "at_ms": 1800, "do": "resume", "node": 3 },
            { "at_ms": 1800, "do": "pause_client", "client": 0 },
            { "at_ms": 2570, "do": "isolate", "node": 1 },
        ],
        "until_ms": 2800,
    });
    assert_eq!(play(&document).err(), None);
}
