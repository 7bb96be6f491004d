//! Scenarios generated from a seed: small clusters of the key-value store under a mixed load of
//! faults, then a while in which all faults have ended and clients go on, then a while in which
//! clients are not heard any more.

use crate::common::faults::{revive, trouble, two_nodes};
use serde_json::{Value, json};
use synod::base::{Chance, Draws};

/// All faults end at this time.
pub const CALM_MS: u64 = 2_500;
/// From then on no client is heard.
pub const QUIET_MS: u64 = 3_000;
const UNTIL_MS: u64 = 6_500;

/// A fault, a repair or a request at a random time.
fn entry(rng: &mut Draws, nodes: u64, fixed_members: bool, sound_disks: bool) -> Value {
    let at = rng.between(100, CALM_MS - 1);
    let (node, other) = two_nodes(rng, nodes);
    let mut action = match rng.between(0, if fixed_members { 16 } else { 20 }) {
        kind @ 0..=9 => trouble(kind, node, other, rng),
        kind @ 10..=12 => trouble(kind - 1, node, other, rng),
        13 => {
            let ahead = rng.between(0, 2_000);
            let drift = rng.between(0, 200_000) as i64 - 100_000;
            json!({ "do": "skew", "node": node, "ahead_ms": ahead, "drift_ppm": drift })
        }
        14 => json!({ "do": "garbage", "node": node, "from": other }),
        15 if sound_disks => json!({ "do": "crash", "node": node }),
        15 => json!({ "do": "disk_loss", "node": node }),
        16 => {
            let slow = rng.between(1, 3_000);
            json!({ "do": "link", "from": node, "to": other, "latency_ms": [1, slow], "reorder": 1 })
        }
        17 | 18 => json!({ "do": "join" }),
        _ => json!({ "do": "leave", "node": node }),
    };
    action["at_ms"] = at.into();
    action
}

/// Writes whose contexts somebody has made up: they may claim what nobody has read, or what is
/// still to come. The store trusts them.
fn claims(seed: u64, nodes: u64) -> Vec<Value> {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x636c));
    // Few: what they forge is not judged.
    let count = rng.between(0, 12).saturating_sub(9);
    let claim = |_| {
        let key = rng.one(&["cart", "x", "y", "z"]);
        let (node, of) = (rng.between(0, nodes - 1), rng.between(0, nodes - 1));
        let clock = json!({ of.to_string(): rng.between(1, 30) });
        let context = json!({ "key": key, "clock": clock });
        let op = if rng.between(0, 5) == 0 {
            json!({ "delete": [key, context] })
        } else {
            json!({ "put": [key, rng.between(0, 99), context] })
        };
        let at = rng.between(100, CALM_MS - 1);
        json!({ "at_ms": at, "do": "request", "node": node, "op": op })
    };
    (0..count).map(claim).collect()
}

/// The scenario of that number.
pub fn storm(seed: u64) -> Value {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x6b76));
    let nodes = rng.one(&[2, 3, 4, 5, 6]);
    let [fixed_members, sound_disks] = [(); 2].map(|()| rng.between(0, 1) == 0);
    let n = rng.between(1, nodes.min(3));
    let latency = rng.one(&[[1, 3], [5, 15], [1, 60]]);
    let bad = rng.one(&[0.0, 0.02, 0.15]);
    let mut script: Vec<Value> = (0..rng.between(3, 18))
        .map(|_| entry(&mut rng, nodes, fixed_members, sound_disks))
        .collect();
    for key in 0..rng.between(0, 4) {
        let put = rng.between(50, 1_200);
        let delete = put + rng.between(20, 1_200);
        let (node, key) = (rng.between(0, nodes - 1), format!("t{key}"));
        let op = json!({ "put": [key, 1] });
        script.push(json!({ "at_ms": put, "do": "request", "node": node, "op": op }));
        let op = json!({ "delete": [key] });
        script.push(json!({ "at_ms": delete, "do": "request", "node": node, "op": op }));
    }
    script.extend(claims(seed, nodes));
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    script.push(json!({ "at_ms": CALM_MS, "do": "heal" }));
    script.push(
        json!({ "at_ms": CALM_MS, "do": "link", "loss": 0, "duplicate": 0, "latency_ms": latency }),
    );
    let joined = script.iter().filter(|entry| entry["do"] == "join").count() as u64;
    script.extend(revive(CALM_MS, 0..nodes + joined));
    script.push(json!({ "at_ms": QUIET_MS, "do": "link", "loss": 1 }));
    for node in 0..nodes + joined {
        script.push(json!({ "at_ms": QUIET_MS, "do": "link", "from": node, "loss": 0 }));
    }
    json!({
        "protocol": "kv",
        "nodes": nodes,
        "seed": seed,
        "options": {
            "n": n,
            "r": rng.between(1, n),
            "w": rng.between(1, n),
            "sloppy": rng.between(0, 1) == 0,
            "virtual_nodes": rng.one(&[1, 4, 8]),
            "resolver": rng.one(&["siblings", "siblings", "siblings", "lww", "union", "max"]),
            "read_repair": rng.between(0, 2) > 0,
            "anti_entropy_ms": rng.one(&[60, 150]),
            "gossip_ms": 40,
            "suspect_ms": rng.one(&[150, 400]),
            "patience_ms": rng.one(&[80, 160]),
            "grace_ms": rng.one(&[300, 600]),
        },
        "network": {
            "latency_ms": latency,
            "loss": bad,
            "duplicate": 2.0 * bad,
            "reorder": rng.one(&[0.0, 0.3]),
        },
        "clients": {
            "count": rng.between(2, 5),
            "think_ms": [5, 60],
            "timeout_ms": 250,
            "workload": rng.one(&["mixed", "mixed", "cart", "blind", "reads"]),
        },
        "script": script,
        "until_ms": UNTIL_MS,
    })
}
