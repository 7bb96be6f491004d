//! Scenarios generated from a seed: small groups of replicas of a text under a mixed load of faults.

use crate::common::faults::{end_faults, trouble, two_nodes};
use serde_json::{Value, json};
use synod::base::{Chance, Draws};
use synod::scenario::Report;

/// All faults end at this time.
pub const CALM_MS: u64 = 2_000;
/// Built-in clients are paused from then on, so that replicas can come to rest.
pub const QUIET_MS: u64 = 2_400;
const UNTIL_MS: u64 = 5_000;

/// A fault, a repair or a request at a random time.
fn entry(rng: &mut Draws, nodes: u64) -> Value {
    let at = rng.between(50, CALM_MS - 1);
    let (node, other) = two_nodes(rng, nodes);
    let letters = rng.one(&["x", "yy", "zé😀", "words "]);
    let mut action = match rng.between(0, 19) {
        kind @ 0..=11 => trouble(kind, node, other, rng),
        12 | 13 => json!({ "do": "disk_loss", "node": node }),
        14 => json!({ "do": "garbage", "node": node, "from": other }),
        15 => json!({ "do": "skew", "node": node, "drift_ppm": 50_000 }),
        16 => json!({ "do": "request", "node": node, "op": "undo" }),
        17 => json!({ "do": "request", "node": node, "op": { "delete": { "at": 0, "len": 2 } } }),
        _ => {
            json!({ "do": "request", "node": node, "op": { "insert": { "at": 0, "text": letters } } })
        }
    };
    action["at_ms"] = at.into();
    action
}

/// The scenario of that number.
pub fn storm(seed: u64) -> Value {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x7478_7473));
    let nodes = rng.one(&[2, 3, 4, 5]);
    let count = rng.between(4, 20);
    let mut script: Vec<Value> = (0..count).map(|_| entry(&mut rng, nodes)).collect();
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    script.extend(end_faults(CALM_MS, 0..nodes));
    let clients = rng.between(1, 4);
    for client in 0..clients {
        script.push(json!({ "at_ms": QUIET_MS, "do": "pause_client", "client": client }));
    }
    let bad = rng.one(&[0.0, 0.05, 0.25]);
    json!({
        "protocol": "sequence",
        "nodes": nodes,
        "seed": seed,
        "options": {
            "push": rng.between(0, 4) > 0,
            "anti_entropy_ms": rng.one(&[40, 100, 250]),
        },
        "network": {
            "latency_ms": rng.one(&[[1, 3], [5, 15], [1, 60]]),
            "loss": bad,
            "duplicate": bad,
            "reorder": rng.one(&[0.0, 0.3]),
        },
        "clients": {
            "count": clients,
            "think_ms": [5, 60],
            "timeout_ms": 250,
            "workload": rng.one(&["typing", "one_place", "revising"]),
        },
        "script": script,
        "until_ms": UNTIL_MS,
    })
}

/// What keeps the nodes from being of one mind in the end, if anything does.
pub fn apart(report: &Report) -> Option<String> {
    let of = |node: usize, at: &str| report.final_nodes[node].view.pointer(at).cloned();
    for node in 1..report.final_nodes.len() {
        for at in ["/text", "/version", "/length", "/deleted"] {
            if of(node, at) != of(0, at) {
                let (first, here) = (of(0, at), of(node, at));
                return Some(format!("{at} of node {node} is {here:?}, of node 0 {first:?}"));
            }
        }
    }
    None
}
