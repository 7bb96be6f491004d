//! No message makes a node panic, and no crash violates a property.

use super::desk::{Desk, ballot, node, put, put_value, single, text};
use serde_json::{Value, json};
use synod::base::{Chance, Context, Core, Draws, Effect, Effects, Input, Micros, NodeId};
use synod::protocol::paxos::{Accept, Message, Options, Paxos, Promise, Report, Timer, Values};
use synod::scenario::{BUDGET, Scenario, build};
use synod::sim::{Action, Simulation};

/// A node ignores an invalid message, and says why.
#[test]
fn garbage_is_dropped_with_a_reason() {
    for options in [single(), Options::default()] {
        let multi = !options.is_single();
        let mut desk = Desk::new(3, options);
        if multi {
            desk.elect(0);
        } else {
            desk.propose(0, 1, "A");
        }
        desk.in_flight.clear();
        let before = desk.cores[0].clone();
        desk.refuses_garbage(0);
        assert_eq!(desk.cores[0], before);
    }
}

fn number(rng: &mut Draws) -> u64 {
    match rng.between(0, 5) {
        0 => u64::MAX - rng.between(0, 2),
        1 => rng.between(0, 1 << 40),
        _ => rng.between(0, 6),
    }
}

/// Any message, valid or invalid.
fn anything(rng: &mut Draws, single: bool) -> Message {
    let ballot = ballot(number(rng) as u32 % 12, rng.between(0, 4) as usize);
    let slot = if single { 1 } else { number(rng) };
    let value = |rng: &mut Draws| match single {
        true => text(["A", "B"][rng.between(0, 1) as usize]),
        false => put_value(rng.between(0, 2) as u32, number(rng), number(rng) as i64),
    };
    let values: Values =
        (0..rng.between(0, if single { 1 } else { 3 })).map(|_| value(rng)).collect();
    let n = number(rng);
    match rng.between(0, 9) {
        0 => Message::Prepare { ballot, from: slot },
        1 => Message::Promise(Promise {
            ballot,
            reports: (0..rng.between(0, 3))
                .map(|k| Report {
                    slot: slot.saturating_add(k),
                    ballot: super::desk::ballot(number(rng) as u32 % 12, 1),
                    value: value(rng),
                    chosen: rng.between(0, 1) == 0,
                })
                .collect(),
            snapshot: None,
        }),
        2 | 3 => Message::Accept(Accept { ballot, slot, values, chosen: n }),
        4 => Message::Accepted { ballot, slot, values },
        5 => Message::Refuse { ballot, promised: super::desk::ballot(number(rng) as u32, 2) },
        6 => Message::Chosen { slot, values },
        7 => Message::Heartbeat { ballot, chosen: n, lease: slot },
        8 => Message::HeartbeatReply { ballot, lease: n },
        _ => Message::Ask { from: slot },
    }
}

/// No message makes a node panic, in no order.
#[test]
#[ignore = "slow"]
fn nothing_that_arrives_makes_a_node_panic() {
    for options in [
        single(),
        Options {
            snapshot_every: 3,
            reads: synod::protocol::paxos::Reads::Lease,
            ..Options::default()
        },
        Options { acceptors: 2, back_off: false, ..Options::default() },
    ] {
        let alone = options.is_single();
        let mut desk = Desk::new(3, options);
        let mut rng = Draws::new(Chance::from_seed(4));
        for _ in 0..60_000 {
            let (to, from) = (rng.between(0, 2) as usize, rng.between(0, 4) as usize);
            match rng.between(0, 9) {
                0 => {
                    let timer = desk.timers[to].keys().next().copied();
                    if let Some(timer) = timer {
                        desk.fire(to, timer);
                    }
                }
                1 => desk.ask(to, from as u32, number(&mut rng), put("x", 1)),
                2 => desk.restart(to),
                3..=5 => {
                    if let Some((from, to, message)) = desk.in_flight.pop_front() {
                        desk.answers_to(from.index(), to.index(), message);
                    }
                }
                _ => {
                    let message = anything(&mut rng, alone);
                    desk.answers_to(from, to, message);
                }
            }
            desk.in_flight.truncate(50);
            desk.facts.clear();
            desk.ignored.clear();
            let _ = desk.cores[to].view();
        }
    }
}

/// The same input in the same state gives the same effects, also for a clone.
#[test]
fn a_core_is_a_function() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(0);
    let effects = |core: &Paxos| {
        let mut core = core.clone();
        let mut out: Effects<Paxos> = Effects::default();
        let members = [node(0), node(1), node(2)];
        let mut rng = Draws::new(Chance::from_seed(2));
        let mut ctx = Context::new(node(0), Micros::from_ms(5), &members, &mut rng);
        core.handle(Input::Timer(Timer::Heartbeat), &mut ctx, &mut out);
        let sends = |effect: &Effect<Paxos>| matches!(effect, Effect::Send { .. });
        assert_eq!(out.list.iter().filter(|effect| sends(effect)).count(), 2);
        format!("{:?} {core:?}", out.list)
    };
    assert_eq!(effects(&desk.cores[0]), effects(&desk.cores[0]));
}

/// Runs a scenario in which a node crashes after `events` events and soon restarts. Returns the run
/// at its end, or `None` if it has fewer events.
fn crashed_after(document: &Value, events: u32, victim: NodeId) -> Option<Box<dyn Simulation>> {
    let scenario = Scenario::read(document.clone()).expect("it is sound");
    let mut run = build(&scenario, BUDGET).expect("it fits");
    while run.position() < events {
        if !run.step().expect("within budget") || run.now() > Micros::from_ms(400) {
            return None;
        }
    }
    run.apply(Action::Crash { node: victim }).expect("it is up");
    let back = run.now() + Micros::from_ms(20);
    run.advance(back).expect("within budget");
    run.apply(Action::Restart { node: victim }).expect("it is down");
    run.advance(Micros::from_ms(4_000)).expect("within budget");
    Some(run)
}

/// Crashes each node at every step of a run with two proposers.
#[test]
fn single_decree_survives_a_crash_at_every_step() {
    let document = json!({
        "protocol": "paxos", "nodes": 3, "options": { "mode": "single" },
        "clients": { "count": 0, "timeout_ms": 300 },
        "script": [
            { "at_ms": 1, "do": "request", "node": 0, "op": { "propose": "A" } },
            { "at_ms": 9, "do": "request", "node": 2, "op": { "propose": "B" } }
        ],
        "until_ms": 4000
    });
    let mut tried = 0;
    for victim in NodeId::first(3) {
        for events in 4.. {
            let Some(run) = crashed_after(&document, events, victim) else {
                break;
            };
            tried += 1;
            assert!(run.violations().is_empty(), "after {events} events, node {victim}");
            let value = |id| run.node(id).expect("it is there").view["decided"].clone();
            let first = value(NodeId(0));
            assert!(first == json!("A") || first == json!("B"), "{first}");
            for id in NodeId::first(3) {
                assert_eq!(value(id), first, "after {events} events, node {victim}");
            }
            let answered = run.history().iter().all(|asked| asked.returned.is_some());
            assert!(answered, "after {events} events, node {victim}");
        }
    }
    assert!(tried > 150, "only {tried} crashes");
}

/// The same for Multi-Paxos: the log continues, and the crashed node recovers its state.
#[test]
#[ignore = "slow"]
fn multi_paxos_survives_a_crash_at_every_step() {
    let document = json!({
        "protocol": "paxos", "nodes": 3, "seed": 3, "options": { "snapshot_every": 4 },
        "clients": { "count": 2, "think_ms": [5, 20], "timeout_ms": 200 },
        "until_ms": 4000
    });
    let mut tried = 0;
    for victim in NodeId::first(3) {
        for events in (4..).step_by(3) {
            let Some(run) = crashed_after(&document, events, victim) else {
                break;
            };
            tried += 1;
            assert!(run.violations().is_empty(), "after {events} events, node {victim}");
            let last = Micros::from_ms(3_500);
            let history = run.history();
            let late = history.iter().filter(|it| it.returned.is_some_and(|at| at > last));
            assert!(late.count() > 5, "after {events} events, node {victim}");
            let executed = |id| run.node(id).expect("it is there").view["executed"].clone();
            let (own, other) = (executed(victim), executed(NodeId((victim.0 + 1) % 3)));
            let apart = own.as_i64().zip(other.as_i64()).map(|(a, b)| (a - b).abs());
            assert!(apart.is_some_and(|apart| apart < 10), "{own} and {other}");
        }
    }
    assert!(tried > 150, "only {tried} crashes");
}

/// Seeking back and forth in a run, or running it in steps, gives the same run.
#[test]
#[ignore = "slow"]
fn seeking_does_not_change_a_run() {
    for seed in 0..40 {
        for document in [super::made_up::single(seed), super::made_up::multi(seed)] {
            let scenario = Scenario::read(document).expect("it is sound");
            let mut straight = build(&scenario, BUDGET).expect("it fits");
            straight.advance(scenario.until).expect("within budget");
            let hash = straight.trace_hash();
            let mut rng = Draws::new(Chance::from_seed(seed));
            for _ in 0..4 {
                let there = Micros(rng.between(0, scenario.until.0));
                straight.seek(there).expect("within budget");
                let mut other = build(&scenario, BUDGET).expect("it fits");
                other.advance(there).expect("within budget");
                assert_eq!(straight.trace_hash(), other.trace_hash(), "seed {seed}, {there}");
                for id in NodeId::first(straight.nodes()) {
                    let view = |run: &dyn Simulation| run.node(id).map(|node| node.view);
                    assert_eq!(view(&*straight), view(&*other), "seed {seed}, node {id}");
                }
            }
            straight.seek(scenario.until).expect("within budget");
            assert_eq!(straight.trace_hash(), hash, "seed {seed}");
        }
    }
}
