//! The faults that generated scenarios have in common.

use serde_json::{Value, json};
use synod::base::Draws;

/// The `kind`-th fault, from 0 to 11, for nodes of any protocol, or its end.
pub fn trouble(kind: u64, node: u64, other: u64, rng: &mut Draws) -> Value {
    match kind {
        0 | 1 => json!({ "do": "crash", "node": node }),
        2 | 3 => json!({ "do": "restart", "node": node }),
        4 => json!({ "do": "isolate", "node": node }),
        5 => json!({ "do": "partition", "groups": [[node, other]] }),
        6 => json!({ "do": "cut", "from": node, "to": other, "one_way": rng.between(0, 1) == 0 }),
        7 | 8 => json!({ "do": "heal" }),
        9 => json!({ "do": "pause", "node": node }),
        10 => json!({ "do": "resume", "node": node }),
        _ => json!({ "do": "timeout", "node": node }),
    }
}

/// Two different nodes.
pub fn two_nodes(rng: &mut Draws, nodes: u64) -> (u64, u64) {
    let node = rng.between(0, nodes - 1);
    (node, (node + rng.between(1, nodes - 1)) % nodes)
}

/// Restarts and resumes nodes.
pub fn revive(at_ms: u64, nodes: impl IntoIterator<Item = u64>) -> Vec<Value> {
    let both =
        |node| ["restart", "resume"].map(|it| json!({ "at_ms": at_ms, "do": it, "node": node }));
    nodes.into_iter().flat_map(both).collect()
}

/// Heals the network, and revives nodes.
pub fn end_faults(at_ms: u64, nodes: impl IntoIterator<Item = u64>) -> Vec<Value> {
    let link = json!({ "at_ms": at_ms, "do": "link", "loss": 0, "duplicate": 0 });
    [vec![json!({ "at_ms": at_ms, "do": "heal" }), link], revive(at_ms, nodes)].concat()
}
