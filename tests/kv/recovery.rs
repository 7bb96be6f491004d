//! The store after all kinds of faults: crashes, lost disks, cut links, nodes that join, leave or
//! die for good. Then the network is whole again and everybody is up but the dead. From then on
//! every request must be answered, the replicas converge, no tombstone and no hint
//! stays, and the nodes come to rest.

use crate::common::faults::{revive, trouble, two_nodes};
use crate::common::runs::{Checked, check_all, outcome};
use crate::common::sample;
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use synod::base::{Chance, Draws};
use synod::scenario::Report;
use synod::sim::Status;

/// All faults end at this time.
const CALM_MS: u64 = 2_500;
/// The built-in clients ask nothing from then on.
const QUIET_MS: u64 = 3_000;
/// The last requests come then. Messages are counted from then on.
const LAST_MS: u64 = 7_000;
/// A client that asks dead nodes first has its answer by then, and can ask again.
const ASKS_AGAIN_MS: u64 = 2_000;
const END_MS: u64 = 12_000;

/// A fault, or its repair.
fn fault(draws: &mut Draws, nodes: u64) -> Value {
    let (node, other) = two_nodes(draws, nodes);
    match draws.between(0, 16) {
        kind @ 0..=11 => trouble(kind, node, other, draws),
        12 | 13 => json!({ "do": "disk_loss", "node": node }),
        14 => {
            let drift = draws.between(0, 200_000) as i64 - 100_000;
            json!({ "do": "skew", "node": node, "ahead_ms": draws.between(0, 2_000), "drift_ppm": drift })
        }
        15 => json!({ "do": "garbage", "node": node, "from": other }),
        _ => {
            let latency = [1, draws.between(1, 3_000)];
            json!({ "do": "link", "from": node, "to": other, "latency_ms": latency, "reorder": 1 })
        }
    }
}

/// What becomes of a node that does not stay.
#[derive(Clone, Copy, PartialEq)]
enum Departure {
    /// It leaves, and hands over what it has.
    Leaves,
    /// It dies and is removed, but returns.
    Returns,
    /// It dies and is removed.
    Dies,
}

fn departure(draws: &mut Draws, node: u64) -> (Vec<Value>, Departure) {
    let at = draws.between(200, CALM_MS - 1);
    let leave = json!({ "at_ms": at, "do": "leave", "node": node });
    let crash = json!({ "at_ms": at, "do": "crash", "node": node });
    let later = (at + draws.between(1, 800)).min(CALM_MS - 1);
    let remove = json!({ "at_ms": later, "do": "remove", "node": node });
    match draws.between(0, 3) {
        0 => (vec![leave], Departure::Leaves),
        1 => (vec![crash, remove], Departure::Returns),
        2 => (vec![leave, crash, remove], Departure::Dies),
        _ => (vec![crash, remove], Departure::Dies),
    }
}

/// The requests that come last: a new key that goes again, and one that is there already.
fn last_requests(draws: &mut Draws, up: &[u64]) -> Vec<Value> {
    let asked = [
        (0, 10, json!({ "put": ["last", 1] })),
        (50, 11, json!({ "get": "x" })),
        (100, 12, json!({ "put": ["x", 7, null] })),
        (ASKS_AGAIN_MS, 10, json!({ "delete": ["last"] })),
        (2 * ASKS_AGAIN_MS, 13, json!({ "get": "last" })),
    ];
    let entry = |(after, client, op): (u64, u64, Value)| {
        let node = draws.one(up);
        json!({ "at_ms": LAST_MS + after, "do": "request", "client": client, "node": node, "op": op })
    };
    asked.into_iter().map(entry).collect()
}

fn options(draws: &mut Draws, nodes: u64) -> Value {
    let n = draws.between(1, nodes.min(3));
    json!({
        "n": n,
        "r": draws.between(1, n),
        "w": draws.between(1, n),
        "sloppy": draws.one(&[true, false]),
        "virtual_nodes": draws.one(&[1, 4, 8]),
        "resolver": draws.one(&["siblings", "siblings", "lww", "union", "max"]),
        "read_repair": draws.one(&[true, true, false]),
        "anti_entropy_ms": draws.one(&[60, 150]),
        "gossip_ms": 40,
        "suspect_ms": draws.one(&[150, 400]),
        "patience_ms": draws.one(&[80, 160]),
        "grace_ms": draws.one(&[300, 600]),
    })
}

/// The scenario of that number.
fn recovery(seed: u64) -> Value {
    let mut draws = Draws::new(Chance::from_seed(seed).of(0x6b76_7263));
    let nodes = draws.one(&[2, 3, 4, 5, 6]);
    let options = options(&mut draws, nodes);
    let least = options["r"].as_u64().max(options["w"].as_u64()).unwrap_or(1);
    let mut script: Vec<Value> = Vec::new();
    for _ in 0..draws.between(2, 16) {
        let mut entry = fault(&mut draws, nodes);
        entry["at_ms"] = draws.between(100, CALM_MS - 1).into();
        script.push(entry);
    }
    for _ in 0..draws.between(0, 2) {
        script.push(json!({ "at_ms": draws.between(100, CALM_MS - 1), "do": "join" }));
    }
    // As many stay as reads and writes need.
    let mut departures = BTreeMap::new();
    for node in 0..draws.between(0, nodes - least) {
        let (entries, departure) = departure(&mut draws, node);
        script.extend(entries);
        departures.insert(node, departure);
    }
    if departures.values().any(|it| *it == Departure::Returns) {
        // Who starts with an empty disk does not know who was removed: see the module's list of what
        // is simplified.
        script.retain(|entry| entry["do"] != "disk_loss" && entry["do"] != "join");
    }
    let joined = script.iter().filter(|entry| entry["do"] == "join").count() as u64;
    let dies = |node: &u64| departures.get(node) == Some(&Departure::Dies);
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    let latency = draws.one(&[[1, 3], [5, 15], [1, 40]]);
    script.push(json!({ "at_ms": CALM_MS, "do": "heal" }));
    script.push(
        json!({ "at_ms": CALM_MS, "do": "link", "loss": 0, "duplicate": 0, "reorder": 0, "latency_ms": latency }),
    );
    let up: Vec<u64> = (0..nodes + joined).filter(|node| !dies(node)).collect();
    for node in departures.keys().filter(|node| dies(node)) {
        script.push(json!({ "at_ms": CALM_MS, "do": "crash", "node": node }));
        script.push(json!({ "at_ms": CALM_MS, "do": "remove", "node": node }));
    }
    script.extend(revive(CALM_MS, up.clone()));
    let clients = draws.between(1, 4);
    for client in 0..clients {
        script.push(json!({ "at_ms": QUIET_MS, "do": "pause_client", "client": client }));
    }
    script.extend(last_requests(&mut draws, &up));
    let bad = draws.one(&[0.0, 0.02, 0.15]);
    json!({
        "protocol": "kv",
        "nodes": nodes,
        "seed": seed,
        "options": options,
        "network": { "latency_ms": latency, "loss": bad, "duplicate": 2.0 * bad, "reorder": draws.one(&[0.0, 0.3]) },
        "clients": {
            "count": clients,
            "think_ms": [5, 60],
            "timeout_ms": 250,
            "workload": draws.one(&["mixed", "mixed", "cart", "blind", "reads"]),
        },
        "script": script,
        "until_ms": END_MS,
    })
}

/// What is not as it should be at the nodes in the end, if anything.
fn unsettled(report: &Report) -> Option<String> {
    let up = report.final_nodes.iter().filter(|node| node.status == Status::Up);
    // A new node whose request to join nobody has heard belongs to no ring.
    let up = up.filter(|node| node.view.pointer("/members") != Some(&json!([])));
    let views: Vec<(u16, &Value)> = up.map(|node| (node.id.0, &node.view)).collect();
    let of = |view: &Value, at: &str| view.pointer(at).cloned().unwrap_or_default();
    let ring = of(views[0].1, "/members");
    let mut held: BTreeMap<String, Vec<(u16, Value)>> = BTreeMap::new();
    for (node, view) in &views {
        if of(view, "/members") != ring {
            return Some(format!("node {node} sees another ring than node {}", views[0].0));
        }
        for key in of(view, "/keys").as_array().into_iter().flatten() {
            let name = key["key"].to_string();
            if key["owed"] != json!([]) {
                return Some(format!("node {node} still has to hand over {name}: {}", key["owed"]));
            }
            let versions = key["versions"].as_array().into_iter().flatten();
            if versions.clone().any(|version| version["value"].is_null()) || versions.count() == 0 {
                return Some(format!("node {node} still has a tombstone of {name}"));
            }
            held.entry(name).or_default().push((*node, key.clone()));
        }
    }
    for (name, held) in held {
        let state = |key: &Value| (key["clock"].clone(), key["versions"].clone());
        let (first, sample) = &held[0];
        if let Some((node, _)) = held.iter().find(|(_, key)| state(key) != state(sample)) {
            return Some(format!("nodes {first} and {node} have {name} differently"));
        }
        let holders: BTreeSet<u64> = held.iter().map(|(node, _)| u64::from(*node)).collect();
        let replicas = sample["replicas"].as_array().into_iter().flatten();
        let replicas: BTreeSet<u64> = replicas.filter_map(Value::as_u64).collect();
        if holders != replicas {
            return Some(format!("{name} is at {holders:?}, and should be at {replicas:?}"));
        }
    }
    None
}

/// The most messages that nodes at rest send while they answer the last requests.
fn sent_at_most(document: &Value) -> u64 {
    let joined = document["script"].as_array().into_iter().flatten();
    let joined = joined.filter(|entry| entry["do"] == "join").count() as u64;
    let nodes = document["nodes"].as_u64().unwrap_or(0) + joined;
    let span = END_MS - LAST_MS;
    let anti_entropy = document["options"]["anti_entropy_ms"].as_u64().unwrap_or(1);
    // Each gossips and is answered, and compares trees; clocks may run fast by a tenth.
    let at_rest = nodes * (2 * span / 40 + span / anti_entropy) * 11 / 10;
    at_rest + 60 * nodes
}

fn check(document: &Value) -> Checked<()> {
    let (report, sent) = outcome(document, LAST_MS, 5)?;
    let most = sent_at_most(document);
    let storm = (sent > most).then(|| format!("{sent} messages, {most} at the most"));
    unsettled(&report).or(storm).map_or(Ok(()), Err)
}

#[test]
#[ignore = "slow"]
fn the_store_recovers_from_all_faults() {
    check_all(seeds(sample::count(300)), recovery, check);
}
