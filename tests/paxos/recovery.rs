//! Paxos after all kinds of faults except lost disks. (Without its disk, an acceptor has forgotten
//! its promises, and a proposer the ballots that it has used: Simple, section 2.5.) Then all links
//! work again, and enough acceptors for the quorums are up. From then on, every request must be
//! answered, every learner must learn what is chosen, and the nodes must stop sending more than
//! heartbeats.

use super::made_up::{CALM_MS, lease, multi, single};
use crate::common::faults::revive;
use crate::common::runs::{Checked, check_all, outcome};
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use synod::base::{Chance, Draws, Micros};
use synod::scenario::Report;
use synod::sim::Status;

/// The built-in clients send no requests after this time.
const QUIET_MS: u64 = CALM_MS + 500;
/// The last requests begin at this time. Messages are counted from then on.
const LAST_MS: u64 = 6_000;
const END_MS: u64 = 8_000;

/// Which nodes stay down: acceptors that the quorums do not need.
fn stay_down(draws: &mut Draws, document: &Value) -> Vec<u64> {
    let number = |at: &str| document["options"][at].as_u64().unwrap_or(0);
    let nodes = document["nodes"].as_u64().unwrap_or(0);
    let acceptors = match number("acceptors") {
        0 => nodes,
        some => some,
    };
    let quorum = |at: &str| match number(at) {
        0 => acceptors / 2 + 1,
        some => some,
    };
    let needed = quorum("phase1_quorum").max(quorum("phase2_quorum"));
    let first = draws.between(0, acceptors - 1);
    let count = draws.between(0, acceptors - needed);
    (0..count).map(|n| (first + n) % acceptors).collect()
}

/// A generated scenario that ends with a long time without new faults, in which some nodes stay
/// down.
fn recovery(seed: u64, made_up: fn(u64) -> Value) -> Value {
    let mut draws = Draws::new(Chance::from_seed(seed).of(0x7078_7263));
    let mut document = made_up(seed);
    let nodes = document["nodes"].as_u64().unwrap_or(0);
    let down = stay_down(&mut draws, &document);
    let clients = document["clients"]["count"].as_u64().unwrap_or(0);
    let single = document["options"]["mode"] == "single";
    let mut script = Vec::new();
    let made_up = document["script"].as_array().into_iter().flatten();
    let before = made_up.filter(|entry| entry["at_ms"].as_u64() <= Some(CALM_MS));
    script.extend(before.cloned());
    let latency = &document["network"]["latency_ms"];
    script.push(json!({ "at_ms": CALM_MS, "do": "heal" }));
    script.push(
        json!({ "at_ms": CALM_MS, "do": "link", "loss": 0, "duplicate": 0, "latency_ms": latency }),
    );
    script.extend(revive(CALM_MS, 0..nodes));
    for node in &down {
        script.push(json!({ "at_ms": CALM_MS, "do": "crash", "node": node }));
    }
    for client in 0..clients {
        script.push(json!({ "at_ms": QUIET_MS, "do": "pause_client", "client": client }));
    }
    for n in 0..4 {
        let op = match (single, n % 2) {
            (true, _) => json!({ "propose": format!("last {n}") }),
            (_, 0) => json!({ "put": ["last", n] }),
            _ => json!({ "get": "last" }),
        };
        let (at, node) = (LAST_MS + 200 * n, draws.between(0, nodes - 1));
        script.push(
            json!({ "at_ms": at, "do": "request", "client": 20 + n, "node": node, "op": op }),
        );
    }
    document["script"] = script.into();
    document["clients"]["timeout_ms"] = 250.into();
    document["until_ms"] = END_MS.into();
    document
}

/// Two nodes that know different things at the end, if there are any.
fn unsettled(report: &Report, single: bool) -> Option<String> {
    let known = if single { "/decided" } else { "/executed" };
    let up = report.final_nodes.iter().filter(|node| node.status == Status::Up);
    let of = |view: &Value| view.pointer(known).cloned().unwrap_or_default();
    let knows: Vec<(u16, Value)> = up.map(|node| (node.id.0, of(&node.view))).collect();
    let (first, sample) = knows.first()?;
    let other = knows.iter().find(|(_, it)| it.is_null() || it != sample);
    other.map(|(node, it)| format!("node {node} knows {it}, node {first} {sample}"))
}

/// How many messages the nodes may send while they answer the last requests.
fn sent_at_most(document: &Value) -> u64 {
    let nodes = document["nodes"].as_u64().unwrap_or(0);
    if document["options"]["mode"] == "single" {
        // The value is known. A client may ask a node that is down first, and then gets the value.
        return 4 * 2 * (nodes + 2);
    }
    // A leader sends a heartbeat every 50 ms, and gets a response if it requests a lease. Clocks
    // may be fast by a tenth. A request takes a round trip to each acceptor, or a message from each
    // acceptor to every node. In a slow network the leader proposes it twice.
    let at_rest = (END_MS - LAST_MS) / 50 * (nodes - 1) * 2 * 11 / 10;
    at_rest + 4 * 2 * (2 * nodes + nodes * nodes + nodes + 2)
}

fn check(document: &Value) -> Checked<()> {
    let (report, sent) = outcome(document, LAST_MS, 4)?;
    let single = document["options"]["mode"] == "single";
    let facts = &report.milestones;
    let early = |at: Micros| at < Micros::from_ms(LAST_MS);
    let is_known = facts.iter().any(|it| it.kind == "chosen" && early(it.at));
    // If no client has reached a node before, the last proposals compete for some ballots first.
    let ballots = if single && !is_known { 16 } else { 1 };
    let most = ballots * sent_at_most(document);
    let storm = (sent > most).then(|| format!("{sent} messages, {most} at the most"));
    unsettled(&report, single).or(storm).map_or(Ok(()), Err)
}

#[test]
#[ignore = "slow"]
fn paxos_recovers_from_all_faults() {
    let make = |seed| recovery(seed, [single, multi, multi, lease][(seed % 4) as usize]);
    check_all(seeds(300), make, check);
}
