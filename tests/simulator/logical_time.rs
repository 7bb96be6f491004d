//! Lamport numbers, vectors and chains of messages, compared with a plain search for a path.

use crate::common::faults::{trouble, two_nodes};
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use synod::base::{Chance, Draws, Micros};
use synod::scenario::{Scenario, TraceExport, build, read_action};
use synod::sim::logical_time::chain;
use synod::sim::{Simulation, TraceEvent};

/// Four nodes and two clients.
const COLUMNS: [i32; 6] = [0, 1, 2, 3, -1, -2];

fn run_of(scenario: Value, until_ms: u64) -> Box<dyn Simulation> {
    let mut run = build(&Scenario::read(scenario).expect("sound"), 4_000_000).expect("it fits");
    run.advance(Micros::from_ms(until_ms)).expect("within budget");
    run
}

/// Tries an action. A random one may be impossible.
fn attempt(run: &mut dyn Simulation, action: Value) {
    let object = serde_json::from_value(action).expect("an object");
    let _ = run.apply(read_action("", object).expect("an action"));
}

fn stamps_of(run: &mut dyn Simulation, events: impl Iterator<Item = u32>) -> Vec<Vec<u32>> {
    let rows = run.stamps(&events.collect::<Vec<_>>(), &COLUMNS);
    rows.chunks(2 + COLUMNS.len()).map(<[u32]>::to_vec).collect()
}

/// A run with faults of all kinds. It often goes back and takes another way, after its clocks have been read.
fn troubled(protocol: &str, seed: u64) -> Box<dyn Simulation> {
    let network = json!({ "loss": 0.05, "duplicate": 0.05, "latency_ms": [3, 30] });
    let scenario = json!({
        "protocol": protocol, "seed": seed, "nodes": 4, "network": network, "clients": { "count": 2 },
    });
    let mut run = run_of(scenario, 300);
    let rng = &mut Draws::new(Chance::from_seed(seed));
    let mut frame = Vec::new();
    let misbehaviour = if protocol == "pbft" { "collude" } else { "impersonate" };
    for _ in 0..30 {
        run.advance(run.now() + Micros::from_ms(rng.between(1, 50))).expect("within budget");
        let last = run.length() - 1;
        stamps_of(run.as_mut(), last..=last);
        run.seek_event(last.saturating_sub(rng.between(0, 5) as u32).max(4));
        let (node, other) = two_nodes(rng, 4);
        let action = match rng.between(0, 15) {
            12 => json!({ "do": "disk_loss", "node": node }),
            13 => json!({ "do": "garbage", "node": node, "from": other }),
            14 => json!({ "do": "drop" }),
            15 => json!({ "do": "conduct", "node": 3, "ways": [misbehaviour] }),
            kind => trouble(kind, node, other, rng),
        };
        attempt(run.as_mut(), action);
        run.frame(&mut frame);
        if frame[4] > 0.0 {
            let row = rng.between(0, frame[4] as u64 - 1) as usize;
            let message = frame[8 + 4 * (4 + frame[3] as usize) + 8 * row] as u32;
            attempt(run.as_mut(), json!({ "do": "duplicate", "message": message }));
        }
    }
    run
}

/// A step of a process, read from the trace in words.
struct Step {
    events: Vec<u32>,
    column: usize,
    /// The step before it at its process, and the step whose message it receives.
    previous: Option<usize>,
    sender: Option<usize>,
}

fn steps_of(run: &dyn Simulation) -> Vec<Step> {
    let events = run.events(0, run.length());
    let mut steps: Vec<Step> = Vec::new();
    let mut step_of = BTreeMap::new();
    let column_of = |event: &TraceEvent| match event.node {
        Some(node) => node.index(),
        None => 4 + event.client.expect("a process") as usize,
    };
    for event in &events {
        let kind = event.kind.as_str();
        // A message that is still in flight has caused no event yet.
        let acts = event.name == "conduct"
            && (events.iter().any(|it| it.cause == Some(event.id))
                || (0..).map_while(|id| run.message(id)).any(|it| it.sent_by == event.id));
        if ["action", "lose", "violation"].contains(&kind) && !acts {
            continue;
        }
        let column = column_of(event);
        let previous = steps.iter().rposition(|step| step.column == column);
        if ["milestone", "ignore", "answer", "refused"].contains(&kind) {
            steps.last_mut().expect("a step").events.push(event.id);
        } else {
            let mut message = event.message.and_then(|id| run.message(id));
            while let Some(action) = message.as_ref().map(|it| &events[it.sent_by as usize])
                && action.name == "duplicate"
            {
                message =
                    run.message(
                        action.data["duplicate"]["message"].as_u64().expect("a number") as u32
                    );
            }
            let sender = message.and_then(|it| step_of.get(&it.sent_by).copied());
            steps.push(Step { events: vec![event.id], column, previous, sender });
        }
        step_of.insert(event.id, steps.len() - 1);
    }
    steps
}

/// For each step, the fewest messages on a path from it to the step `to`.
fn paths_to(steps: &[Step], to: usize) -> Vec<Option<usize>> {
    let mut fewest = vec![None; steps.len()];
    let mut open = vec![(to, 0)];
    while let Some((step, messages)) = open.pop() {
        if fewest[step].is_none_or(|known| messages < known) {
            fewest[step] = Some(messages);
            open.extend(steps[step].sender.map(|it| (it, messages + 1)));
            open.extend(steps[step].previous.map(|it| (it, messages)));
        }
    }
    fewest
}

/// Checks that a chain leads from one step to another: along a process, along a message, and so on.
fn assert_leads(steps: &[Step], from: usize, ends: &[u32], to: usize) {
    let step_of = |id: u32| steps.iter().position(|it| it.events.contains(&id)).expect("a step");
    let mut here = from;
    for pair in ends.chunks(2) {
        let (sender, receiver) = (step_of(pair[0]), step_of(pair[1]));
        assert!(here <= sender && steps[here].column == steps[sender].column);
        assert_eq!(steps[receiver].sender, Some(sender));
        here = receiver;
    }
    assert!(here <= to && steps[here].column == steps[to].column);
}

#[test]
fn vectors_and_chains_agree_with_a_search_for_a_path() {
    let protocols = ["raft", "paxos", "pbft", "kv", "locks", "sequence"];
    for (protocol, seed) in protocols.iter().flat_map(|it| seeds(2).map(move |seed| (it, seed))) {
        let mut run = troubled(protocol, seed);
        let length = run.length();
        let (stamps, steps) = (stamps_of(run.as_mut(), 0..length), steps_of(run.as_ref()));
        let stamp = |step: usize| &stamps[steps[step].events[0] as usize];
        let counted = stamps.iter().filter(|stamp| stamp[1] > 0).count();
        assert_eq!(counted, steps.iter().map(|step| step.events.len()).sum::<usize>());
        for (b, step) in steps.iter().enumerate() {
            let known = [step.previous, step.sender].into_iter().flatten().map(|it| stamp(it)[1]);
            assert_eq!(stamp(b)[..2], [step.events[0], known.max().unwrap_or(0) + 1]);
            let own = 2 + step.column;
            assert_eq!(stamp(b)[own], step.previous.map_or(0, |it| stamp(it)[own]) + 1);
            assert!(step.events.iter().all(|id| stamps[*id as usize] == *stamp(b)));
        }
        for b in (0..steps.len()).step_by(steps.len().div_ceil(20)) {
            for (a, fewest) in paths_to(&steps, b).into_iter().enumerate().filter(|it| it.0 != b) {
                let is_less = stamp(a)[2..].iter().zip(&stamp(b)[2..]).all(|(x, y)| x <= y);
                assert_eq!(is_less, fewest.is_some(), "{protocol}, seed {seed}: {a} and {b}");
                if a.abs_diff(b) < 60 && a % 3 == 0 {
                    let found = chain(&|id| run.causality(id), stamp(a)[0], stamp(b)[0]);
                    assert_eq!(found.as_ref().map(|ends| ends.len() / 2), fewest);
                    found.inspect(|ends| assert_leads(&steps, a, ends, b));
                }
            }
        }
    }
}

#[test]
fn a_vote_happens_before_its_election_also_in_a_log_for_shiviz() {
    let mut run = run_of(json!({ "protocol": "raft", "nodes": 2 }), 1_000);
    let events = run.events(0, run.length());
    let elected = events.iter().find(|it| it.text.contains("is elected")).expect("a leader");
    let is_vote = |it: &&TraceEvent| it.kind == "milestone" && it.node != elected.node;
    let vote = events[..elected.id as usize].iter().rfind(is_vote).expect("a vote");
    assert!(vote.text.contains("votes for"), "{}", vote.text);
    let stamps = stamps_of(run.as_mut(), [vote.id, elected.id].into_iter());
    assert!(stamps[0].iter().zip(&stamps[1]).all(|(x, y)| x <= y), "{stamps:?}");

    let mut export = TraceExport::shiviz(run.as_ref());
    let log: String = std::iter::from_fn(|| export.next_slice(run.as_ref())).collect();
    for (event, stamp) in [vote, elected].into_iter().zip(stamps) {
        let line = log.lines().skip_while(|line| !line.contains(&event.text)).nth(1);
        let clock = line.and_then(|line| line.split_once(' ')).expect("a host and a clock").1;
        let clock: Value = serde_json::from_str(clock).expect("JSON");
        assert_eq!(clock, json!({ "node0": stamp[2], "node1": stamp[3] }));
    }
}

#[test]
#[ignore = "slow"]
fn the_stamps_of_a_long_run_are_the_same_in_any_order_of_asking() {
    let scenario = json!({ "protocol": "raft", "nodes": 4, "clients": { "count": 2 } });
    let mut run = run_of(scenario, 200_000);
    let length = run.length();
    assert!(length > 70_000, "the copies of the counter are thinned out twice: {length}");
    let all = stamps_of(run.copy().as_mut(), 0..length);
    let rng = &mut Draws::new(Chance::from_seed(1));
    for _ in 0..40 {
        let from = rng.between(0, u64::from(length) - 50) as u32;
        assert_eq!(stamps_of(run.as_mut(), from..from + 50), all[from as usize..][..50]);
    }
}
