//! Two-phase commit: its rules one by one (Bernstein, Hadzilacos and Goodman 1987, chapter 7), and clusters under
//! faults.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

use crate::common::cluster::Cluster;
use crate::common::faults::{end_faults, trouble, two_nodes};
use crate::common::runs::report;
use crate::common::seeds;
use serde_json::{Value, json};
use synod::base::{CallId, Chance, Draws, Micros, RequestId};
use synod::protocol::commit::{Message, Options, Request, Timer, TwoPhaseCommit};
use synod::scenario::{BUDGET, Scenario, Verdict, run};

/// The trip of client 0's request with that number.
fn trip(serial: u64) -> CallId {
    CallId(RequestId { client: 0, serial })
}

/// Node 0, which coordinates, and two participants with five places each.
fn cluster() -> Cluster<TwoPhaseCommit> {
    let places = [5, 5];
    Cluster::new(3, Options { places, ..Options::default() })
}

fn vote_request(serial: u64, places: u64) -> Message {
    Message::VoteRequest { trip: trip(serial), places }
}

fn vote(serial: u64, yes: bool) -> Message {
    let vote = if yes { Message::Yes } else { Message::No };
    vote(trip(serial))
}

/// What a participant votes, and what it has on disk by then. Each step follows on the one before.
#[test]
fn a_participant_sets_aside_what_it_promises() {
    let mut cluster = cluster();
    for (message, does, free) in [
        (vote_request(1, 3), "to 0: Yes c0#1", 2),
        (vote_request(2, 3), "to 0: No c0#2", 2),
        (vote_request(1, 3), "ignored: it has already voted", 2),
        (vote_request(2, 1), "ignored: it has already voted", 2),
        (Message::Abort(trip(1)), "fact: Node 1 aborts trip c0#1", 5),
        (Message::Commit(trip(1)), "ignored: it knows the decision already", 5),
        (vote_request(3, 5), "to 0: Yes c0#3", 0),
        (Message::Commit(trip(3)), "fact: Node 1 commits trip c0#3", 0),
        // It may hear the decision to abort before it is asked to vote.
        (Message::Abort(trip(4)), "fact: Node 1 aborts trip c0#4", 0),
        (vote_request(4, 0), "ignored: it has already voted", 0),
    ] {
        let step = format!("{message:?}");
        let done = cluster.message(0, 1, message);
        assert_eq!(done.last().map(String::as_str), Some(does), "{step}");
        assert_eq!(cluster.shows(1, "/disk/free"), free, "{step}");
    }
}

/// 7.4, recovery: a Yes binds a participant through a crash. It asks until it learns the decision.
#[test]
fn a_participant_in_doubt_asks() {
    let mut cluster = cluster();
    cluster.message(0, 1, vote_request(1, 3));
    cluster.restart(1);
    assert_eq!(cluster.shows(1, "/role"), "in doubt");
    assert_eq!(cluster.shows(1, "/disk/free"), 2);
    for _ in 0..2 {
        let asks = "to 0: DecisionRequest c0#1";
        let done = cluster.expire(1, Timer::Decision);
        assert_eq!(done.last().map(String::as_str), Some(asks));
    }
    cluster.message(0, 1, Message::Commit(trip(1)));
    assert_eq!(cluster.shows(1, "/role"), "participant");
}

/// AC3 and AC4: the decision is to commit if all have voted Yes, and only then.
#[test]
fn the_coordinator_commits_if_all_vote_yes() {
    let commits = ["to 1: Commit c0#1", "client: commit"];
    let aborts = ["to 1: Abort c0#1", "client: abort"];
    for (votes, says) in [
        (&[(1, true), (2, true)][..], &commits[..]),
        (&[(1, true)], &[]),
        (&[(1, true), (1, true)], &[]), // a second copy
        (&[(1, false)], &aborts),
        (&[(1, true), (2, false)], &aborts),
    ] {
        let mut cluster = cluster();
        cluster.request(0, 1, Request::Book(2));
        let mut done = Vec::new();
        for (from, yes) in votes {
            done = cluster.message(*from, 0, vote(1, *yes));
        }
        for line in says {
            assert!(done.iter().any(|did| did == line), "{votes:?}: {done:?}");
        }
        assert_eq!(done.is_empty(), says.is_empty(), "{votes:?}: {done:?}");
    }
}

/// 7.4, timeout actions: while a vote is missing nobody can have committed.
#[test]
fn the_coordinator_aborts_if_a_vote_is_missing() {
    let mut cluster = cluster();
    cluster.request(0, 1, Request::Book(2));
    cluster.message(1, 0, vote(1, true));
    let done = cluster.expire(0, Timer::Votes);
    assert!(done.contains(&"client: abort".to_owned()), "{done:?}");
    let late = cluster.message(2, 0, vote(1, true));
    assert_eq!(late, ["ignored: the vote is over"]);
}

/// 7.4, recovery: a decision on disk holds; if there is none, no node has received a commit.
#[test]
fn a_coordinator_that_returns_goes_by_its_disk() {
    let asks = || Message::DecisionRequest(trip(1));
    for (votes, answer) in [(2, "to 1: Commit c0#1"), (1, "to 1: Abort c0#1")] {
        let mut cluster = cluster();
        cluster.request(0, 1, Request::Book(2));
        for from in 1..=votes {
            cluster.message(from, 0, vote(1, true));
        }
        cluster.restart(0);
        let done = cluster.message(1, 0, asks());
        assert!(done.contains(&answer.to_owned()), "{votes} votes: {done:?}");
        // It does not change its mind.
        assert_eq!(cluster.message(1, 0, asks()), [answer]);
    }
}

/// A client that has missed the answer asks again, and does not get a second trip.
#[test]
fn a_repeated_request_is_no_new_trip() {
    let mut cluster = cluster();
    assert_eq!(cluster.request(2, 1, Request::Book(2)), ["client: ask node 0"]);
    assert_eq!(cluster.request(0, 1, Request::Book(2)).len(), 2);
    assert!(cluster.request(0, 1, Request::Book(2)).is_empty());
    let busy = cluster.request(0, 2, Request::Book(1));
    assert_eq!(busy, ["client: there is a vote on another trip"]);
    cluster.message(1, 0, vote(1, false));
    assert_eq!(cluster.request(0, 1, Request::Book(2)), ["client: abort"]);
}

/// Until then there are faults; then all faults have ended.
const CALM_MS: u64 = 2_000;
const UNTIL_MS: u64 = 3_000;
/// The longest that a message travels, where nothing is wrong.
const LATENCY_MS: u64 = 60;
const SEEDS: u64 = 1_000;

/// A cluster under faults, made up from a number.
fn scenario(seed: u64) -> Value {
    let mut random = Draws::new(Chance::from_seed(seed).of(0x636f_6d6d));
    let nodes = random.one(&[3, 4, 5]);
    let mut script: Vec<Value> = (0..random.between(3, 14))
        .map(|_| {
            let (node, other) = two_nodes(&mut random, nodes);
            let kind = random.between(0, 11);
            let mut entry = trouble(kind, node, other, &mut random);
            entry["at_ms"] = random.between(50, CALM_MS - 1).into();
            entry
        })
        .collect();
    script.extend(end_faults(CALM_MS, 0..nodes));
    let bad = random.one(&[0.0, 0.02, 0.15]);
    json!({
        "protocol": "commit",
        "nodes": nodes,
        "seed": seed,
        "options": { "places": [20, 60] },
        "network": {
            "latency_ms": random.one(&[[1, 3], [5, 15], [1, LATENCY_MS]]),
            "loss": bad, "duplicate": bad, "reorder": random.one(&[0.0, 0.3]),
        },
        "clients": { "count": random.between(1, 3), "timeout_ms": 250 },
        "script": script,
        "until_ms": UNTIL_MS,
    })
}

/// AC1 to AC3 hold under faults, and AC5: once all are up again, nobody stays in doubt about a trip of the bad times.
#[test]
#[ignore = "slow"]
fn all_decide_the_same_whatever_happens() {
    let (mut committed, mut aborted, mut doubts) = (0, 0, 0);
    let seeds = seeds::seeds(SEEDS);
    let runs = seeds.clone().count();
    for seed in seeds {
        let document = scenario(seed);
        let report = report(&document);
        let first = report.violations.first().map(|violation| &violation.text);
        assert_ne!(report.verdict, Verdict::Violated, "{first:?}\n{document}");
        let count =
            |words: &str| report.milestones.iter().filter(|fact| fact.text.contains(words)).count();
        committed += count("Node 0 commits");
        aborted += count("Node 0 aborts");
        doubts += count("is in doubt");
        let last_asked = |client: u64| {
            let of = report.history.iter().filter(|asked| u64::from(asked.client) == client);
            of.map(|asked| asked.id).max()
        };
        // A client that was answered a moment ago may ask again before all participants know the decision.
        let decided_just_now = |trip: &str| {
            let history = &mut report.history.iter();
            let asked = history.find(|asked| format!("c{}#{}", asked.client, asked.id) == trip);
            let answered = asked.and_then(|asked| asked.returned);
            answered.is_some_and(|at| at > Micros::from_ms(UNTIL_MS - LATENCY_MS))
        };
        for node in &report.final_nodes {
            let prepared = node.view["disk"]["prepared"].as_object().expect("a map");
            for trip in prepared.keys().filter(|trip| !decided_just_now(trip)) {
                // The last request of a client may be under way when the run ends.
                let (client, serial) = trip[1..].split_once('#').expect("a trip");
                let client = client.parse().expect("a client");
                let under_way = last_asked(client).map(|id| id.to_string());
                assert_eq!(
                    under_way.as_deref(),
                    Some(serial),
                    "{trip} is left in doubt\n{document}"
                );
            }
        }
    }
    // The faults must do something, and the clusters must get through them.
    println!("{committed} committed, {aborted} aborted, {doubts} questions");
    assert!(committed > 5 * runs, "only {committed} committed");
    assert!(aborted > runs, "only {aborted} aborted");
    assert!(doubts > runs, "only {doubts} questions");
}

#[test]
fn a_participant_that_decides_by_itself_is_found_out() {
    let violates = |seed: &u64| {
        let mut document = scenario(*seed);
        document["options"]["mutant"] = "aborts_in_doubt".into();
        let report = report(&document);
        report.violations.iter().any(|found| found.invariant == "agreement")
    };
    let first = (0..SEEDS).find(violates);
    println!("found with seed {first:?}");
    assert!(first.is_some());
}

#[test]
fn a_coordinator_without_its_disk_contradicts_itself() {
    let text = include_str!("../../www/content/scenarios/commit/coordinator-returns.json");
    let scenario = Scenario::parse(&text.replace("\"crash\"", "\"disk_loss\"")).expect("valid");
    let report = run(&scenario, BUDGET).expect("within budget");
    assert_eq!(report.violations[0].text, "Node 0 aborts trip c0#1, against its own decision");
}
