//! Scenarios generated from a seed: small Raft clusters under a mixed load of faults.

use crate::common::faults::{end_faults, trouble, two_nodes};
use serde_json::{Value, json};
use synod::base::{Chance, Draws};

/// All faults end at this time.
pub const CALM_MS: u64 = 2_500;
const UNTIL_MS: u64 = 5_000;
/// How much clocks may gain or lose at most, in parts per million.
const DRIFT_PPM: u64 = 100_000;

/// A fault, a repair or a request at a random time.
fn entry(rng: &mut Draws, nodes: u64, fixed_members: bool, reads: &str) -> Value {
    let at = rng.between(100, CALM_MS - 1);
    let (node, other) = two_nodes(rng, nodes);
    let mut action = match rng.between(0, if fixed_members { 14 } else { 17 }) {
        kind @ 0..=11 => trouble(kind, node, other, rng),
        12 => {
            // A lease needs clocks with bounded drift that do not jump.
            let ahead = rng.between(0, 300) * u64::from(reads != "lease");
            let drift = rng.between(0, 2 * DRIFT_PPM) as i64 - DRIFT_PPM as i64;
            json!({ "do": "skew", "node": node, "ahead_ms": ahead, "drift_ppm": drift })
        }
        13 => json!({ "do": "request", "op": { "transfer": node } }),
        14 => json!({ "do": "garbage", "node": node, "from": other }),
        15 => json!({ "do": "join" }),
        _ => json!({ "do": "leave", "node": node }),
    };
    action["at_ms"] = at.into();
    action
}

/// The scenario of that number.
pub fn scenario(seed: u64) -> Value {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x7365_6564));
    let nodes = rng.one(&[3, 4, 5]);
    let fixed_members = rng.between(0, 1) == 0;
    let reads = rng.one(&["read_index", "log", "lease"]);
    let count = rng.between(3, 16);
    let mut script: Vec<Value> =
        (0..count).map(|_| entry(&mut rng, nodes, fixed_members, reads)).collect();
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    script.extend(end_faults(CALM_MS, 0..nodes));
    let bad = rng.one(&[0.0, 0.02, 0.15]);
    let mut document = json!({
        "protocol": "raft",
        "nodes": nodes,
        "seed": seed,
        "options": {
            "pre_vote": rng.between(0, 1) == 0,
            "check_quorum": rng.between(0, 1) == 0,
            "no_op": rng.between(0, 4) > 0,
            "reads": reads,
            "lease_drift_ppm": DRIFT_PPM,
            "batch": rng.one(&[1, 4, 64]),
            "window": rng.one(&[1, 2, 8]),
            "fast_backtrack": rng.between(0, 1) == 0,
            "snapshot_every": rng.one(&[0, 3, 20]),
        },
        "network": {
            "latency_ms": rng.one(&[[1, 3], [5, 15], [1, 60]]),
            "loss": bad,
            "duplicate": bad,
            "reorder": rng.one(&[0.0, 0.3]),
        },
        "clients": { "count": rng.between(1, 4), "think_ms": [5, 60], "timeout_ms": 250 },
        "script": script,
        "until_ms": UNTIL_MS,
    });
    document["options"]["protect_leader"] = (rng.between(0, 1) == 0).into();
    document
}
