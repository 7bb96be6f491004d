//! A run made by hand is its script: whatever was done at whatever moment, the script gives the
//! same run again.

use serde_json::{Value, json};
use synod::base::{Chance, Draws, Micros, NodeId};
use synod::scenario::{BUDGET, Scenario, ScriptEntry, build};
use synod::sim::{Action, Pick, Simulation};

/// Whole milliseconds everywhere, so that many things fall into one microsecond.
fn crowded(seed: u64) -> Scenario {
    Scenario::read(json!({
        "protocol": "raft",
        "nodes": 4,
        "seed": seed,
        "options": { "election_timeout_ms": [100, 101], "heartbeat_ms": 20 },
        "network": { "latency_ms": [10, 10], "duplicate": 0.2 },
        "clients": { "count": 2, "think_ms": [10, 10], "latency_ms": [5, 5], "timeout_ms": 40 },
    }))
    .expect("it is sound")
}

/// Something that a hand may do, possible or not.
fn act(rng: &mut Draws) -> Action {
    let node = NodeId(rng.between(0, 3) as u16);
    let to = NodeId((node.0 + 1) % 4);
    let any = Pick::default;
    match rng.between(0, 11) {
        0 => Action::Crash { node },
        1 | 2 => Action::Restart { node },
        3 | 4 => Action::Pause { node },
        5 | 6 => Action::Resume { node },
        7 => Action::Timeout { node, timer: None },
        8 => Action::Cut { from: node, to, one_way: false },
        9 => Action::Heal {},
        10 => Action::Deliver(any()),
        _ => Action::Request { node: Some(node), client: None, op: json!({ "put": ["x", 1] }) },
    }
}

fn by_hand(seed: u64, rng: &mut Draws, run: &mut dyn Simulation) -> usize {
    let mut done = 0;
    for _ in 0..60 {
        match rng.between(0, 3) {
            0 => drop(run.step().expect("within budget")),
            1 => {}
            _ => {
                let to = run.now().0.div_ceil(1_000) * 1_000 + rng.between(0, 12) * 1_000;
                run.advance(Micros(to)).expect("within budget");
            }
        }
        done += usize::from(run.apply(act(rng)).is_ok());
        if rng.between(0, 30) == 0 {
            let back = Micros(run.now().0 * rng.between(50, 100) / 100 / 1_000 * 1_000);
            run.seek(back).expect("within budget");
        }
    }
    assert!(done > 10, "seed {seed}: only {done} acts");
    done
}

#[test]
#[ignore = "slow"]
fn a_run_made_by_hand_is_its_script() {
    let mut acts = 0;
    for seed in 0..300 {
        let mut rng = Draws::new(Chance::from_seed(seed).of(0x6861_6e64));
        let scenario = crowded(seed);
        let mut run = build(&scenario, BUDGET).expect("it fits");
        acts += by_hand(seed, &mut rng, run.as_mut());
        let end = run.now() + Micros::from_ms(500);
        run.advance(end).expect("within budget");
        let script = run.script().iter().cloned().map(ScriptEntry).collect();
        let written: Value = serde_json::to_value(Scenario { script, ..scenario }).expect("JSON");
        let read = Scenario::read(written).expect("what is written can be read");
        let mut again = build(&read, BUDGET).expect("it fits");
        again.advance(end).expect("within budget");
        assert_eq!(again.trace_hash(), run.trace_hash(), "seed {seed}");
        assert_eq!(again.counts(), run.counts(), "seed {seed}");
    }
    assert!(acts > 9_000, "only {acts} acts");
}

#[test]
fn a_run_goes_back_to_each_event_of_its_start() {
    let mut run = build(&crowded(1), BUDGET).expect("it is sound");
    let start = run.position();
    assert!(start >= 4, "each node has started");
    for event in 0..start {
        run.seek(Micros::from_ms(500)).expect("within budget");
        run.seek_event(event);
        assert_eq!((run.now(), run.position()), (Micros::ZERO, start), "event {event}");
    }
}

#[test]
fn a_run_with_a_replaced_script_is_that_script() {
    for seed in 0..100 {
        let mut rng = Draws::new(Chance::from_seed(seed).of(0x7265_706c));
        let scenario = crowded(seed);
        let mut run = build(&scenario, BUDGET).expect("it fits");
        run.explain();
        by_hand(seed, &mut rng, run.as_mut());
        let end = run.end() + Micros::from_ms(200);
        run.seek(Micros(rng.between(0, end.0))).expect("within budget");
        let from = rng.between(0, run.script().len() as u64) as usize;
        let every_second = run.script()[from..].iter().skip(1).step_by(2).cloned().collect();
        run.replace_script(from, every_second).expect("the entries are in order");
        run.seek(end).expect("within budget");
        let script = run.script().iter().cloned().map(ScriptEntry).collect();
        let mut again = build(&Scenario { script, ..scenario }, BUDGET).expect("it fits");
        again.advance(end).expect("within budget");
        assert_eq!(again.trace_hash(), run.trace_hash(), "seed {seed}");
    }
}
