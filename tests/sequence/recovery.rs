//! The replicated text after all kinds of faults, lost disks included. Then the network is whole
//! again and everybody is up. From then on every request must be answered, all copies must show
//! the same text, and the nodes come to rest.

use super::storm::{CALM_MS, QUIET_MS, apart, storm};
use crate::common::runs::{Checked, check_all, outcome};
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use synod::base::{Chance, Draws};

/// The last requests come then. Messages are counted from then on.
const LAST_MS: u64 = 5_000;
const END_MS: u64 = 7_000;

/// A generated scenario that ends with a long time without faults, and some last requests.
fn recovery(seed: u64) -> Value {
    let mut draws = Draws::new(Chance::from_seed(seed).of(0x7478_7263));
    let mut document = storm(seed);
    let nodes = document["nodes"].as_u64().unwrap_or(0);
    let mut script = Vec::new();
    for _ in 0..draws.between(0, 3) {
        let (at, node) = (draws.between(50, CALM_MS - 1), draws.between(0, nodes - 1));
        script.push(json!({ "at_ms": at, "do": "disk_loss", "node": node }));
    }
    script.extend(document["script"].as_array().into_iter().flatten().cloned());
    for (n, op) in (0..).zip([
        json!({ "insert": { "at": 0, "text": "last " } }),
        json!("read"),
        json!({ "insert": { "text": "words" } }),
        json!("undo"),
    ]) {
        let (at, node) = (LAST_MS + 200 * n, draws.between(0, nodes - 1));
        script.push(
            json!({ "at_ms": at, "do": "request", "client": 20 + n, "node": node, "op": op }),
        );
    }
    document["script"] = script.into();
    document["until_ms"] = END_MS.into();
    document
}

/// The most messages that nodes at rest send while they answer the last requests.
fn sent_at_most(document: &Value) -> u64 {
    let nodes = document["nodes"].as_u64().unwrap_or(0);
    let anti_entropy = document["options"]["anti_entropy_ms"].as_u64().unwrap_or(1);
    // Each compares with another, which answers; clocks may be fast by a twentieth.
    let at_rest = nodes * 2 * (END_MS - LAST_MS) / anti_entropy * 21 / 20;
    // An edit goes to everybody, or is asked for by each.
    at_rest + 2 * nodes + 4 * (2 * nodes + 2)
}

fn check(document: &Value) -> Checked<()> {
    let (report, sent) = outcome(document, LAST_MS, 4)?;
    let most = sent_at_most(document);
    let storm = (sent > most).then(|| format!("{sent} messages, {most} at the most"));
    apart(&report).or(storm).map_or(Ok(()), Err)
}

#[test]
#[ignore = "slow"]
fn the_text_recovers_from_all_faults() {
    // The built-in clients have been quiet for long enough by then.
    const { assert!(QUIET_MS < LAST_MS) };
    check_all(seeds(300), recovery, check);
}
