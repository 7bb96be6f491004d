//! Positions that are taken from runs of the real cores.

use crate::sample;
use serde_json::{Value, json};
use synod::base::{Chance, Draws, Micros, NodeId};
use synod::position::{Capture, Position, Question, of_run, paxos, raft};
use synod::sim::{Action, Simulation, Status};
use synod::{BUDGET, scenario};

const UNTIL_MS: u64 = 2_400;

fn seeds() -> std::ops::Range<u64> {
    0..if sample::is_whole() { 400 } else { 20 }
}

fn open(document: &Value) -> Box<dyn Simulation> {
    scenario::Opened::read(document.clone(), BUDGET).expect("a valid scenario").run
}

fn capture_at(document: &Value, ms: u64) -> Result<Capture, String> {
    let mut run = open(document);
    run.advance(Micros::from_ms(ms)).expect("a short run");
    of_run(document.clone(), run.position(), None).map_err(|error| error.to_string())
}

/// A run with fixed members and intact disks, and with all other faults.
fn stormy(protocol: &str, options: Value, op: fn(u64) -> Value, seed: u64) -> Value {
    let mut dice = Draws::new(Chance::from_seed(seed));
    let nodes = dice.between(3, 7);
    let entry = |at_ms: u64| {
        let node = dice.between(0, nodes - 1);
        let mut entry = match dice.between(0, 11) {
            0 => json!({ "do": "crash", "node": node }),
            1 | 2 => json!({ "do": "restart", "node": node }),
            3 => json!({ "do": "isolate", "node": node }),
            4 => json!({ "do": "partition", "groups": [[node, (node + 1) % nodes]] }),
            5 => json!({ "do": "heal" }),
            6 => json!({ "do": "timeout", "node": node }),
            _ => json!({ "do": "request", "node": node, "op": op(at_ms) }),
        };
        entry["at_ms"] = at_ms.into();
        entry
    };
    json!({
        "version": 2, "protocol": protocol, "nodes": nodes, "seed": seed, "options": options, "until_ms": UNTIL_MS,
        "network": { "latency_ms": [2, 30], "loss": 0.1, "duplicate": 0.05, "reorder": 0.3 },
        "clients": { "attempts": 1 },
        "script": (0..UNTIL_MS).step_by(30).map(entry).collect::<Vec<_>>(),
    })
}

fn stormy_raft(seed: u64) -> Value {
    let options = json!({
        "no_op": seed.is_multiple_of(2), "batch": 1 + seed % 3, "protect_leader": false,
        "election_timeout_ms": [60, 160], "heartbeat_ms": 40,
    });
    stormy("raft", options, |n| json!({ "put": ["x", n] }), seed)
}

/// Makes true what the answers assume, and leaves the rest of the script as it is.
fn restart_all(run: &mut dyn Simulation) {
    while run.apply(Action::Drop(Default::default())).is_ok() {}
    for node in NodeId::first(run.nodes()) {
        if run.node(node).is_some_and(|it| it.status != Status::Crashed) {
            run.apply(Action::Crash { node }).expect("a running node");
        }
        run.apply(Action::Restart { node }).expect("a crashed node");
    }
}

/// Plays on to the end, and checks that each new leader has the safe entries. Returns how many checks that were.
fn assert_stay_safe(run: &mut dyn Simulation, position: &raft::Position) -> usize {
    let entries = position.future().summary.entries;
    let safe: Vec<_> = entries.iter().filter(|entry| !entry.can_be_lost).collect();
    let mut checks = 0;
    let mut from = run.position();
    while run.now() < Micros::from_ms(UNTIL_MS) && run.step().expect("a short run") {
        let facts = run.events_without_traffic(from, run.position());
        from = run.position();
        for leader in facts.iter().filter(|it| it.name == "elected").filter_map(|it| it.node) {
            let log = run.node(leader).expect("a node").view["log"]["entries"].take();
            for entry in &safe {
                assert_eq!(
                    log[entry.index - 1]["term"],
                    entry.term,
                    "entry {} of\n{position}",
                    entry.index
                );
                checks += 1;
            }
        }
    }
    checks
}

#[test]
#[ignore = "slow"]
fn the_logs_of_real_runs_are_possible_and_their_safe_entries_stay() {
    let (mut checks, mut unwarned, mut diverged) = (0, 0, 0);
    for seed in seeds() {
        let document = stormy_raft(seed);
        for ms in (300..UNTIL_MS).step_by(190) {
            let mut run = open(&document);
            run.advance(Micros::from_ms(ms)).expect("a short run");
            let Ok(capture) = of_run(document.clone(), run.position(), None) else { continue };
            let position: raft::Position = capture.text.parse().expect("a position");
            assert!(position.past().summary.possible, "seed {seed} at {ms} ms:\n{position}");
            assert!(position.run(&Question::Possible).is_ok(), "{position}");
            if position.logs() != crate::built_runs::logs_of(&*run) {
                let is_shortened = |it: &String| it.starts_with("Entry 1 of the position");
                assert!(capture.warnings.iter().any(is_shortened), "{capture:?}");
                continue;
            }
            let longest = position.logs().iter().max_by_key(|log| log.len()).expect("a log");
            diverged += usize::from(position.logs().iter().any(|log| !longest.starts_with(log)));
            // Without a warning, the answers must hold for the run as it is.
            if capture.warnings.is_empty() {
                unwarned += assert_stay_safe(&mut *run.copy(), &position);
            }
            restart_all(&mut *run);
            checks += assert_stay_safe(&mut *run, &position);
        }
    }
    assert!(checks > 500 && unwarned > 100 && diverged > 20, "{checks} {unwarned} {diverged}");
}

#[test]
#[ignore = "slow"]
fn the_votes_of_real_runs_are_possible_and_their_choices_are_foreseen() {
    let mut choices = 0;
    for seed in seeds() {
        let options =
            json!({ "mode": "single", "always_prepare": seed.is_multiple_of(2), "ask_ms": 0 });
        let document = stormy("paxos", options, |n| json!({ "propose": format!("v{n}") }), seed);
        let chosen = |run: &dyn Simulation| {
            run.cluster_facts(&Value::Null)["chosen"][0]["value"].as_str().map(str::to_owned)
        };
        for ms in (60..900).step_by(90) {
            let mut run = open(&document);
            run.advance(Micros::from_ms(ms)).expect("a short run");
            let capture = of_run(document.clone(), run.position(), None).expect("a position");
            let position: paxos::Position = capture.text.parse().expect("a position");
            let answers = serde_json::to_value(Position::Paxos(position).analyse()).expect("JSON");
            let place = format!("seed {seed} at {ms} ms:\n{}", capture.text);
            let lists = |key: &str, value: &str| {
                answers[key].as_array().is_some_and(|it| it.contains(&json!(value)))
            };
            assert_eq!(answers["possible"], true, "{place}");
            match chosen(&*run) {
                Some(value) => assert!(lists("maybe_chosen", &value), "{place}"),
                None => assert_eq!(answers["chosen"], json!([]), "{place}"),
            }
            if !capture.warnings.is_empty() {
                restart_all(&mut *run);
            }
            run.advance(Micros::from_ms(UNTIL_MS)).expect("a short run");
            if let Some(value) = chosen(&*run) {
                assert!(lists("can_be_chosen", &value) || answers["fresh"] == true, "{place}");
                choices += 1;
            }
        }
    }
    assert!(choices > 50, "{choices}");
}

#[test]
fn the_versions_of_real_runs_read_as_the_store_merges_them() {
    let mut conflicts = 0;
    for seed in seeds().take(200) {
        let clocks = if seed.is_multiple_of(3) { "client_vv" } else { "dvv" };
        let op = |n| if n % 90 == 0 { json!({ "get": "x" }) } else { json!({ "put": ["x", n] }) };
        let mut document = stormy("kv", json!({ "sloppy": false, "clocks": clocks }), op, seed);
        document["script"].as_array_mut().expect("a script").retain(|entry| entry["do"] != "crash");
        let mut run = open(&document);
        run.advance(Micros::from_ms(700)).expect("a short run");
        let capture = of_run(document, run.position(), Some("x")).expect("a position");
        let position = Position::parse("kv", &capture.text).expect(&capture.text);
        let answers = serde_json::to_value(position.analyse()).expect("JSON");
        let replicas = run.cluster_facts(&json!({ "replicas": "x" }));
        let merged = run.cluster_facts(&json!({ "read": "x", "nodes": replicas }));
        let count = |list: &Value| list.as_array().map_or(0, Vec::len);
        // Two writes of a client that has forgotten the first have one vector, and the store loses one of them.
        if clocks == "dvv" {
            assert_eq!(
                count(&answers["survive"]),
                count(&merged["item"]["versions"]),
                "{}",
                capture.text
            );
        }
        conflicts += usize::from(count(&answers["survive"]) > 1);
    }
    assert!(conflicts > 5, "{conflicts}");
}

fn raft_with(options: Value, script: Value) -> Value {
    let start = json!({ "at_ms": 0, "do": "timeout", "node": 0, "timer": "election" });
    let script = [&[start], script.as_array().expect("a script").as_slice()].concat();
    json!({ "version": 2, "protocol": "raft", "nodes": 3, "options": options, "script": script })
}

fn writes(from_ms: u64, count: u64) -> Vec<Value> {
    let write = |k| json!({ "at_ms": from_ms + 5 * k, "do": "request", "node": 0, "op": { "put": ["x", k] } });
    (0..count).map(write).collect()
}

#[test]
fn a_calm_moment_has_no_warning() {
    let document = raft_with(json!({}), json!([{ "at_ms": 200, "do": "crash", "node": 2 }]));
    let capture = capture_at(&document, 330).expect("a position");
    assert_eq!((capture.text.as_str(), capture.warnings.len()), ("1\n1\n1 down\n", 0));
}

#[test]
fn a_stale_leader_and_messages_under_way_get_warnings() {
    let document = raft_with(json!({}), json!([{ "at_ms": 200, "do": "isolate", "node": 0 }]));
    let stale = capture_at(&document, 1_000).expect("a position").warnings;
    assert!(stale[0].starts_with("Node 0 still acts as the leader of term 1"), "{stale:?}");
    let election = capture_at(&document, 1).expect("a position").warnings;
    assert!(election[0].starts_with("The position leaves out 2 messages"), "{election:?}");
    let script =
        json!([{ "at_ms": 0, "do": "request", "node": 1, "op": { "propose": "two words" } }]);
    let paxos = json!({ "version": 2, "protocol": "paxos", "nodes": 3, "options": { "mode": "single" }, "script": script });
    let early = capture_at(&paxos, 7).expect("a position");
    assert!(
        early.warnings[0].starts_with("Node 1 has a ballot with messages under way"),
        "{early:?}"
    );
    let late = capture_at(&paxos, 200).expect("a position");
    assert_eq!((late.text, late.warnings.len()), ("1.1 two-words@1.1\n".repeat(3), 0));
}

#[test]
fn long_and_compacted_logs_lose_their_common_beginning() {
    for options in [json!({}), json!({ "snapshot_every": 8 })] {
        let capture =
            capture_at(&raft_with(options, json!(writes(100, 29))), 600).expect("a position");
        assert_eq!(capture.text, "1 1 1\n".repeat(3));
        assert!(capture.warnings[0].starts_with("Entry 1 of the position is entry 28 of the run"));
    }
}

#[test]
fn high_terms_keep_their_order() {
    let timeout = json!({ "at_ms": 110, "do": "timeout", "node": 1, "timer": "election" });
    let document = raft_with(json!({ "protect_leader": false }), json!(vec![timeout; 150]));
    let capture = capture_at(&document, 400).expect("a position");
    assert_eq!(capture.text, "1 50\n".repeat(3));
    assert!(capture.warnings[0].contains("go above 99"));
}

#[test]
fn a_moment_that_no_position_can_show_is_refused_with_its_cause() {
    let behind = [vec![json!({ "at_ms": 90, "do": "crash", "node": 2 })], writes(100, 29)].concat();
    let cases = [
        (json!({ "protocol": "raft", "nodes": 9 }), "3 to 7 nodes, and this run has 9"),
        (raft_with(json!({}), json!([{ "at_ms": 200, "do": "join" }])), "members"),
        (raft_with(json!({}), json!([{ "at_ms": 200, "do": "leave", "node": 2 }])), "members"),
        (raft_with(json!({}), json!(behind)), "differ in more than the 20 entries"),
        (raft_with(json!({ "snapshot_every": 8 }), json!(behind)), "snapshot"),
        (json!({ "protocol": "paxos" }), "Multi-Paxos"),
        (
            json!({ "protocol": "paxos", "options": { "mode": "single", "acceptors": 2 } }),
            "this run has 2",
        ),
        (
            json!({ "protocol": "paxos", "options": { "mode": "single", "phase1_quorum": 4 } }),
            "majorities",
        ),
        (json!({ "protocol": "kv", "nodes": 9, "options": { "n": 8 } }), "this key has 8"),
        (json!({ "protocol": "pbft", "nodes": 4 }), "Only Raft"),
    ];
    for (document, cause) in cases {
        let error = capture_at(&document, 600).expect_err(cause);
        assert!(error.contains(cause), "{error}");
    }
}
