//! Progress after changes of the members: small clusters of Raft, and of the lock manager on it, whose
//! members join, leave, fail and lose their disks. Then all faults end. If a majority of the members
//! runs, a new request must be answered, and the nodes must not send more messages than usual.
//!
//! `SYNOD_RUNS` says how many runs there are, and `SYNOD_SEED` the seed of the first. A run that
//! fails prints its scenario.

use crate::common::faults::trouble;
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use synod::base::{Chance, Draws, Micros, NodeId, quorum::majority};
use synod::scenario::{BUDGET, Scenario, build, read_action};
use synod::sim::{NodeDetail, Operation, Simulation, Status};

/// Until then there are faults.
const CALM_MS: u64 = 2_000;
/// The last request comes then.
const ASK_MS: u64 = 5_000;
const UNTIL_MS: u64 = 8_000;
/// The client that makes the last request.
const LAST_CLIENT: u32 = 99;
/// How much clocks may gain or lose at most, in parts per million.
const DRIFT_PPM: u64 = 100_000;

/// A cluster to be, with what is drawn for it.
struct Draft {
    random: Draws,
    reads: &'static str,
    /// How many nodes there are, those that joined included.
    nodes: u64,
    /// Nodes that lost their disks: Raft is not safe if they return as voters.
    lost: BTreeSet<u64>,
}

impl Draft {
    /// What happens next in the script.
    fn entry(&mut self) -> Value {
        let random = &mut self.random;
        let node = random.between(0, self.nodes - 1);
        let other = (node + random.between(1, self.nodes.max(2) - 1)) % self.nodes;
        let kind = match random.between(0, 22) {
            // A single node has no links.
            5 | 6 | 15 if self.nodes == 1 => 17,
            kind => kind,
        };
        match kind {
            0..=11 => trouble(kind, node, other, random),
            12 => {
                // A lease needs clocks with bounded drift that do not jump.
                let ahead = random.between(0, 300) * u64::from(self.reads != "lease");
                let drift = random.between(0, 2 * DRIFT_PPM) as i64 - DRIFT_PPM as i64;
                json!({ "do": "skew", "node": node, "ahead_ms": ahead, "drift_ppm": drift })
            }
            13 => json!({ "do": "request", "op": { "transfer": node } }),
            14 => json!({ "do": "request", "op": { "add": node } }),
            15 => json!({ "do": "garbage", "node": node, "from": other }),
            16 if self.lost.len() < 2 => {
                self.lost.insert(node);
                json!({ "do": "disk_loss", "node": node })
            }
            16..=18 => {
                self.nodes += 1;
                json!({ "do": "join" })
            }
            _ => json!({ "do": "leave", "node": node }),
        }
    }

    fn script(&mut self) -> Vec<Value> {
        let count = self.random.between(3, 16);
        let mut moments: Vec<u64> =
            (0..count).map(|_| self.random.between(100, CALM_MS - 1)).collect();
        moments.sort_unstable();
        let mut script = Vec::new();
        for at in moments {
            let mut entry = self.entry();
            let node = entry["node"].as_u64();
            if entry["do"] != "restart" || node.is_none_or(|node| !self.lost.contains(&node)) {
                entry["at_ms"] = at.into();
                script.push(entry);
            }
        }
        script
    }
}

/// The scenario of that number, and the nodes that lose their disks in it.
fn scenario(protocol: &str, seed: u64) -> (Value, BTreeSet<u64>) {
    let mut random = Draws::new(Chance::from_seed(seed).of(0x6d65_6d62));
    let nodes = random.one(&[1, 2, 3, 3, 4, 5]);
    let reads = random.one(&["read_index", "log", "lease"]);
    let mut draft = Draft { random, reads, nodes, lost: BTreeSet::new() };
    let script = draft.script();
    let Draft { random, lost, .. } = &mut draft;
    let mut coin = || random.between(0, 1) == 0;
    let mut options = json!({
        "pre_vote": coin(),
        "check_quorum": coin(),
        "fast_backtrack": coin(),
        "reads": reads,
        "lease_drift_ppm": DRIFT_PPM,
    });
    options["protect_leader"] = (random.between(0, 3) > 0).into();
    options["no_op"] = (random.between(0, 4) > 0).into();
    options["batch"] = random.one(&[1, 4, 64]).into();
    options["window"] = random.one(&[1, 2, 8]).into();
    options["snapshot_every"] = random.one(&[0, 3, 20]).into();
    let bad = random.one(&[0.0, 0.02, 0.15]);
    let document = json!({
        "protocol": protocol,
        "nodes": nodes,
        "seed": seed,
        "options": options,
        "network": {
            "latency_ms": random.one(&[[1, 3], [5, 15], [1, 60]]),
            "loss": bad,
            "duplicate": bad,
            "reorder": random.one(&[0.0, 0.3]),
        },
        "clients": { "count": random.between(0, 3), "think_ms": [5, 60], "timeout_ms": 250, "attempts": 30 },
        "script": script,
        "until_ms": UNTIL_MS,
    });
    (document, std::mem::take(lost))
}

/// Does something now, if that is possible.
fn act(run: &mut dyn Simulation, action: Value) {
    let fields = action.as_object().cloned().unwrap_or_default();
    let action = read_action("", fields).unwrap_or_else(|error| panic!("{error}"));
    let _ = run.apply(action);
}

fn advance(run: &mut dyn Simulation, ms: u64) -> Result<(), String> {
    run.advance(Micros::from_ms(ms)).map_err(|error| error.to_string())
}

fn answered(operation: &Operation) -> bool {
    operation.returned.is_some() && operation.error.is_none()
}

/// The nodes whose removal was confirmed, and that nobody asked to add since.
fn removed(run: &dyn Simulation) -> BTreeSet<u64> {
    let mut removed = BTreeSet::new();
    for operation in run.history() {
        if let Some(node) = operation.op["add"].as_u64() {
            removed.remove(&node);
        }
        if let Some(node) = operation.op["remove"].as_u64().filter(|_| answered(&operation)) {
            removed.insert(node);
        }
    }
    removed
}

/// Ends all faults. Nodes that lost their disks stay down. Removed nodes are switched off where
/// `switch_off` says so, as the paper takes for granted where nothing protects the leader from them.
fn mend(run: &mut dyn Simulation, lost: &BTreeSet<u64>, switch_off: bool) {
    act(run, json!({ "do": "heal" }));
    act(run, json!({ "do": "link", "loss": 0, "duplicate": 0 }));
    let removed = removed(run);
    for node in 0..run.nodes() as u64 {
        if switch_off && removed.contains(&node) {
            act(run, json!({ "do": "crash", "node": node }));
        } else if !lost.contains(&node) {
            act(run, json!({ "do": "restart", "node": node }));
            act(run, json!({ "do": "resume", "node": node }));
        }
    }
}

fn running(run: &dyn Simulation) -> Vec<NodeDetail> {
    let nodes = NodeId::first(run.nodes()).filter_map(|id| run.node(id));
    nodes.filter(|node| node.status == Status::Up).collect()
}

/// The node with the newest log. No other node's configuration can decide anything.
fn newest(nodes: &[NodeDetail]) -> Option<&NodeDetail> {
    let end = |view: &Value| (view["log"]["last_term"].as_u64(), view["log"]["last"].as_u64());
    nodes.iter().max_by_key(|node| end(&node.view))
}

/// Switches off the nodes that take themselves for voters, although the newest log has removed
/// them. No client may have seen that removal confirmed.
fn switch_off_former_voters(run: &mut dyn Simulation) {
    let up = running(run);
    let votes = |id: NodeId, view: &Value| {
        let sets = ["voters", "outgoing"].iter().filter_map(|set| view["config"][set].as_array());
        sets.flatten().any(|voter| *voter == id.0)
    };
    let Some(newest) = newest(&up) else { return };
    for node in up.iter().filter(|node| votes(node.id, &node.view) && !votes(node.id, &newest.view))
    {
        act(run, json!({ "do": "crash", "node": node.id.0 }));
    }
}

/// Whether a majority of the members in the newest log is running.
fn has_majority(run: &dyn Simulation) -> bool {
    let up = running(run);
    let Some(newest) = newest(&up) else {
        return false;
    };
    let runs = |voter: &&Value| {
        let mut up = up.iter().map(|node| u64::from(node.id.0));
        up.any(|node| Some(node) == voter.as_u64())
    };
    let enough = |set: &str| {
        let voters = newest.view["config"][set].as_array().expect("a set of nodes");
        voters.iter().filter(runs).count() >= majority(voters.len())
    };
    let joint = newest.view["config"]["outgoing"] != json!([]);
    enough("voters") && (!joint || enough("outgoing"))
}

/// The most messages that are usual in a second with so many requests: heartbeats, rounds and appends
/// with their answers, and the vote requests of nodes that do not know of their removal.
fn usual(nodes: u64, requests: u64) -> u64 {
    nodes * (100 + 12 * requests)
}

/// Whether something keeps removed nodes from deposing a leader.
fn is_protected(options: &Value) -> bool {
    options["protect_leader"] == true
        || options["check_quorum"] == true
        || options["reads"] == "lease"
}

/// The messages of the last second before `ASK_MS`, and the requests that were under way in it.
fn last_second(run: &mut dyn Simulation) -> Result<[u64; 2], String> {
    advance(run, ASK_MS - 1_000)?;
    let before = run.counts().sent;
    advance(run, ASK_MS)?;
    let recent = |operation: &&Operation| {
        let end = operation.returned.unwrap_or(Micros::NEVER);
        end > Micros::from_ms(ASK_MS - 1_000)
    };
    let requests = run.history().iter().filter(recent).count();
    Ok([u64::from(run.counts().sent - before), requests as u64])
}

/// Plays a run to its end. What is wrong, if something is.
fn play(
    run: &mut dyn Simulation,
    lost: &BTreeSet<u64>,
    op: &Value,
    seed: u64,
) -> Result<(), String> {
    advance(run, CALM_MS)?;
    let is_protected = is_protected(&run.options());
    mend(run, lost, !is_protected || seed.is_multiple_of(2));
    if !is_protected {
        // Without the rule of thesis 4.2.3, a removed node deposes every leader.
        advance(run, ASK_MS - 1_000)?;
        switch_off_former_voters(run);
    }
    let [sent, requests] = last_second(run)?;
    act(run, json!({ "do": "request", "client": LAST_CLIENT, "op": op }));
    advance(run, UNTIL_MS)?;
    if let Some(violation) = run.violations().first() {
        return Err(violation.text.clone());
    }
    let last = |operation: &&Operation| operation.client == LAST_CLIENT;
    if has_majority(run) && !run.history().iter().find(last).is_some_and(answered) {
        return Err("the last request is not answered".to_owned());
    }
    if sent > usual(run.nodes() as u64, requests) {
        return Err(format!("{sent} messages in a second with {requests} requests"));
    }
    Ok(())
}

fn every_cluster_answers(protocol: &str, op: &Value) {
    let seeds = seeds(500);
    let runs = seeds.end - seeds.start;
    let (mut with_majority, mut failures) = (0, Vec::new());
    for seed in seeds {
        let (document, lost) = scenario(protocol, seed);
        let sound = Scenario::read(document.clone()).unwrap_or_else(|error| panic!("{error}"));
        let mut run = build(&sound, BUDGET).expect("it fits");
        if let Err(wrong) = play(run.as_mut(), &lost, op, seed) {
            println!("seed {seed}: {wrong}");
            failures.push((wrong, document));
        }
        with_majority += u64::from(has_majority(run.as_ref()));
    }
    if let Some((wrong, document)) = failures.first() {
        let count = failures.len();
        panic!("{count} runs fail; the first: {wrong}\n{document}");
    }
    println!("{with_majority} of {runs} clusters have a majority in the end");
    assert!(with_majority >= runs * 4 / 5, "{with_majority} of {runs}");
}

#[test]
#[ignore = "slow"]
fn raft_answers_after_changes_of_its_members() {
    every_cluster_answers("raft", &json!({ "put": ["last", 1] }));
}

#[test]
#[ignore = "slow"]
fn locks_are_granted_after_changes_of_the_members() {
    every_cluster_answers("locks", &json!({ "acquire": ["last"] }));
}

/// The same leader stays, and still remembers how long the follower's log was. In the end it needs
/// that follower for a majority.
#[test]
fn a_follower_that_lost_its_disk_catches_up() {
    for (is_replaced, snapshot_every) in [(false, 0), (false, 2), (true, 0), (true, 2)] {
        let mut script = vec![
            json!({ "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" }),
            json!({ "at_ms": 200, "do": "request", "op": { "put": ["x", 1] } }),
            json!({ "at_ms": 500, "do": "disk_loss", "node": 1 }),
            json!({ "at_ms": 650, "do": "restart", "node": 1 }),
            json!({ "at_ms": 2000, "do": "crash", "node": 2 }),
            json!({ "at_ms": 2100, "do": "request", "op": { "put": ["x", 2] } }),
        ];
        if is_replaced {
            script.push(json!({ "at_ms": 510, "do": "request", "node": 0, "op": { "remove": 1 } }));
            script.push(json!({ "at_ms": 700, "do": "request", "node": 0, "op": { "add": 1 } }));
        }
        let options = json!({ "snapshot_every": snapshot_every });
        let document =
            json!({ "protocol": "raft", "nodes": 3, "options": options, "script": script });
        let scenario = Scenario::read(document.clone()).expect("a valid scenario");
        let mut run = build(&scenario, BUDGET).expect("valid options");
        advance(run.as_mut(), 5_000).expect("within budget");
        assert!(run.history().iter().all(answered), "{document}");
        assert!(run.violations().is_empty(), "{document}");
    }
}
