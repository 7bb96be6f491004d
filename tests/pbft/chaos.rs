//! Random clusters with faults, and how they have to recover.

use crate::common::faults::{end_faults, trouble, two_nodes};
use serde_json::{Value, json};
use synod::base::{Chance, Draws, Micros, NodeId};
use synod::scenario::{Scenario, Verdict, build, report};
use synod::sim::{Action, Simulation};

/// Faults occur until this time. Then the network and all correct replicas work again.
const CALM_MS: u64 = 1_800;
/// Until this time, the faulty replicas may change how they misbehave.
const SETTLED_MS: u64 = 2_800;
/// A request that is sent then must be answered within this time. Timeouts double with each view,
/// and some views have faulty primaries.
const ANSWER_MS: u64 = 60_000;
/// How long a replica waits before it asks the others.
const STATUS_MS: u64 = 80;
/// A run with more events and messages than this fails.
const EVENTS: u32 = 1_000_000;

/// What happened in some runs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Outcome {
    /// Views entered.
    pub views: u64,
    /// Requests answered.
    pub answers: u64,
    /// States copied from others.
    pub states: u64,
}

impl Outcome {
    pub fn add(&mut self, other: &Outcome) {
        self.views += other.views;
        self.answers += other.answers;
        self.states += other.states;
    }
}

/// A fault or a repair at a random time, of a kind that correct replicas may have.
fn entry(draws: &mut Draws, nodes: u64) -> Value {
    let (node, other) = two_nodes(draws, nodes);
    let mut action = match draws.between(0, 13) {
        kind @ 0..=11 => trouble(kind, node, other, draws),
        12 => {
            let ahead = draws.between(0, 300);
            let drift = draws.between(0, 200_000) as i64 - 100_000;
            json!({ "do": "skew", "node": node, "ahead_ms": ahead, "drift_ppm": drift })
        }
        _ => json!({ "do": "garbage", "node": node, "from": other }),
    };
    action["at_ms"] = draws.between(100, CALM_MS - 1).into();
    action
}

/// Some random ways to misbehave.
pub fn some(draws: &mut Draws, ways: &[String]) -> Vec<String> {
    let mut some: Vec<String> = (0..draws.between(1, 3)).map(|_| draws.one(ways)).collect();
    some.sort();
    some.dedup();
    some
}

/// What a faulty replica does before the faults end, and at some time after that.
fn faulty(draws: &mut Draws, node: u64, ways: &[String], script: &mut Vec<Value>) {
    let loses_disk = draws.between(0, 7) == 0;
    for _ in 0..draws.between(1, 3) {
        let at = draws.between(0, CALM_MS - 1);
        script.push(match loses_disk {
            true => json!({ "at_ms": at, "do": "disk_loss", "node": node }),
            false => {
                json!({ "at_ms": at, "do": "conduct", "node": node, "ways": some(draws, ways) })
            }
        });
    }
    let mut last = match draws.between(0, 5) {
        0 | 1 => json!({ "do": "crash", "node": node }),
        2 => json!({ "do": "conduct", "node": node, "ways": [] }),
        3 if !loses_disk => json!({ "do": "conduct", "node": node, "ways": some(draws, ways) }),
        4 => json!({ "do": "isolate", "node": node }),
        _ => return,
    };
    last["at_ms"] = draws.between(CALM_MS + 1, SETTLED_MS).into();
    script.push(last);
}

/// The random scenario for this seed.
pub fn scenario(seed: u64, ways: &[String]) -> Value {
    let mut draws = Draws::new(Chance::from_seed(seed).of(0x7062_6674));
    let draws = &mut draws;
    let replicas = draws.one(&[4, 4, 4, 4, 5, 6, 7, 7, 4, 4, 5, 6, 7, 7, 8, 10]);
    let (mut script, mut twins) = (Vec::new(), Vec::new());
    let first = draws.between(0, replicas - 1);
    let count = (replicas - 1) / 3 - u64::from(draws.between(0, 7) == 0);
    for node in (0..count).map(|k| (first + k) % replicas) {
        match draws.between(0, 9) {
            0 => twins.push(node),
            _ => faulty(draws, node, ways, &mut script),
        }
    }
    let nodes = replicas + twins.len() as u64;
    script.extend((0..draws.between(0, 12)).map(|_| entry(draws, nodes)));
    script.extend(end_faults(CALM_MS, 0..nodes));
    let clients = draws.between(1, 3);
    if draws.between(0, 1) == 0 {
        // Clients send nothing more, even if some requests have no answer.
        let pause = |client| json!({ "at_ms": CALM_MS, "do": "pause_client", "client": client });
        script.extend((0..clients).map(pause));
    }
    script.sort_by_key(|entry| entry["at_ms"].as_u64());
    let bad = draws.one(&[0.0, 0.02, 0.1]);
    let interval = draws.one(&[2, 5, 10]);
    let mut document = json!({
        "protocol": "pbft",
        "nodes": nodes,
        "seed": seed,
        "options": {
            // Signatures take twenty times as long.
            "auth": if seed.is_multiple_of(8) { "signatures" } else { "macs" },
            "checkpoint_interval": interval,
            "window": interval * draws.one(&[1, 2, 3]),
            "view_timeout_ms": draws.one(&[120, 200, 600]),
            "status_ms": STATUS_MS,
            "read_only": draws.between(0, 7) == 0,
            "twins": twins,
        },
        "network": {
            "latency_ms": draws.one(&[[1, 3], [3, 9], [1, 20]]),
            "loss": bad,
            "duplicate": bad,
            "reorder": draws.one(&[0.0, 0.3]),
        },
        "clients": {
            "count": clients, "think_ms": [20, 120], "timeout_ms": 200, "attempts": draws.one(&[2, 8]),
        },
        "script": script,
        "until_ms": SETTLED_MS,
    });
    // A faulty primary may delay each request for almost as long as the backups wait. A client that gives
    // up sooner never gets an answer, and the backups see no fault.
    if document["options"]["view_timeout_ms"] == 600 && document["clients"]["attempts"] == 2 {
        document["clients"]["attempts"] = 4.into();
    }
    document
}

/// Sends a request as a new client, until it is answered.
fn ask(run: &mut dyn Simulation, client: u32) -> Result<(), String> {
    let start = run.now();
    let answered = |run: &dyn Simulation| {
        let history = run.history();
        let mut own = history.iter().filter(|asked| asked.client == client);
        own.any(|asked| asked.returned.is_some())
    };
    while !answered(run) {
        let waited = run.now().since(start);
        if waited > Micros::from_ms(ANSWER_MS) {
            return Err("a request is not answered after the faults have ended".to_owned());
        }
        // A client that has given up sends the request again.
        let _busy = run.apply(Action::Request {
            node: None,
            client: Some(client),
            op: json!({ "put": ["x", client] }),
        });
        go_on(run, 50)?;
    }
    Ok(())
}

fn go_on(run: &mut dyn Simulation, span_ms: u64) -> Result<(), String> {
    let to = run.now() + Micros::from_ms(span_ms);
    run.advance(to).map_err(|_| "too many messages".to_owned())
}

/// Messages between replicas so far.
fn messages(run: &dyn Simulation) -> u64 {
    run.counts().kinds.values().map(|count| u64::from(*count)).sum()
}

/// Whether some requests need no more messages than in a healthy cluster, about 2n² each. Faulty
/// replicas can keep others behind, which then ask once in each status period. Faulty replicas may
/// also send everything twice, and a faulty primary may order each request twice.
fn few_messages(run: &mut dyn Simulation) -> Result<(), String> {
    let (before, from, asked) = (messages(run), run.now(), run.history().len());
    for client in 101..104 {
        ask(run, client)?;
    }
    go_on(run, 500)?;
    let sent = messages(run) - before;
    let requests = (run.history().len() - asked) as u64;
    let periods = run.now().since(from).0 / Micros::from_ms(STATUS_MS).0;
    let nodes = run.nodes() as u64;
    let mut all = NodeId::first(run.nodes()).filter_map(|id| run.node(id));
    let faulty = all.any(|node| !node.conduct.is_empty()) || run.options()["twins"] != json!([]);
    let worse = 1 + u64::from(faulty);
    let most = worse * (2 * requests + 4 * periods) * nodes * nodes;
    if sent > most {
        let kinds = run.counts().kinds;
        return Err(format!("{sent} messages for {requests} requests: {kinds:?}"));
    }
    Ok(())
}

/// Runs a scenario. Returns the error if something is wrong.
pub fn play(document: &Value) -> Result<Outcome, String> {
    let scenario = Scenario::read(document.clone()).map_err(|error| error.to_string())?;
    let mut run = build(&scenario, EVENTS).map_err(|error| error.to_string())?;
    let run = run.as_mut();
    go_on(run, SETTLED_MS)?;
    // Fast reads need all correct replicas, and some may be behind: see the option.
    if document["options"]["read_only"] == false {
        ask(run, 100)?;
        go_on(run, SETTLED_MS)?;
        few_messages(run)?;
    }
    let report = report(run);
    if report.verdict == Verdict::Violated {
        let first = report.violations.first().map(|violation| &violation.text);
        return Err(format!("{first:?} {:?}", report.blame));
    }
    let count = |kind: &str| {
        let facts = report.milestones.iter();
        facts.filter(|fact| fact.kind == kind).count() as u64
    };
    Ok(Outcome {
        views: count("view_entered"),
        states: count("state_fetched"),
        answers: report.availability.answered as u64,
    })
}
