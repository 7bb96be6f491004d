//! A node loses its disk while a deposed leader still leads, and hears either leader first. It must catch up.
//!
//! These runs check only liveness, because Raft promises no safety once a node has forgotten its votes.

use crate::common::seeds::seeds;
use serde_json::{Value, json};
use synod::base::{Chance, Draws};
use synod::hunt::{Liveness, check_liveness};
use synod::scenario::Scenario;

fn request(protocol: &str, at_ms: u64, node: u64) -> Value {
    let op = match protocol {
        "raft" => json!({ "put": ["x", at_ms] }),
        _ => json!({ "acquire": [format!("lock-{at_ms}")] }),
    };
    json!({ "at_ms": at_ms, "do": "request", "node": node, "op": op })
}

/// Node 0 leads and is cut off, and node 1 takes over. Each gets some requests, so either log may be the longer one.
fn scenario(seed: u64) -> Value {
    let mut random = Draws::new(Chance::from_seed(seed));
    let protocol = random.one(&["raft", "raft", "locks"]);
    let victim = random.between(2, 4);
    let mut script = vec![
        json!({ "at_ms": 0, "do": "timeout", "node": 0 }),
        json!({ "at_ms": 300, "do": "partition", "groups": [[0]] }),
        json!({ "at_ms": 400, "do": "timeout", "node": 1 }),
        json!({ "at_ms": 900, "do": "disk_loss", "node": victim }),
        json!({ "at_ms": 900, "do": "partition", "groups": [[0, victim]] }),
        json!({ "at_ms": 910, "do": "restart", "node": victim }),
        json!({ "at_ms": random.between(920, 1_800), "do": "heal" }),
    ];
    script.extend((0..random.between(0, 2)).map(|k| request(protocol, 200 + k, 0)));
    script.extend((0..random.between(0, 6)).map(|k| request(protocol, 310 + k, 0)));
    script.extend((0..random.between(0, 3)).map(|k| request(protocol, 700 + k, 1)));
    script.push(request(protocol, 2_500, 1));
    let options = json!({
        "pre_vote": random.coin(),
        "fast_backtrack": random.coin(),
        "batch": random.one(&[1, 64]),
        "snapshot_every": random.one(&[0, 0, 4]),
    });
    json!({
        "version": 4, "protocol": protocol, "nodes": 5, "seed": seed, "options": options, "invariants": false,
        "clients": { "count": 0 }, "script": script, "until_ms": 12_000,
    })
}

#[test]
fn each_node_catches_up_after_a_lost_disk() {
    for seed in seeds(80) {
        let document = scenario(seed);
        let scenario = Scenario::read(document.clone()).expect("a valid scenario");
        let liveness = check_liveness(&scenario).expect("valid options");
        assert_eq!(liveness, Liveness::Holds, "{document}");
    }
}
