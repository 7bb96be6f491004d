//! Queues, sets, lists and texts with repeated values, against trying every order. The histories are longer and more
//! concurrent than those of `small.rs`.

use crate::brute;
use crate::random::Made;
use synod::base::{Chance, Draws, Micros};
use synod::check::{
    Call, Finding, GrowOnly, Limits, ListCall, Model, Queue, QueueCall, Summary, TextCall,
    TextStore, check_briefly, check_parts,
};

const HISTORIES: u64 = 5_000;
const PLENTY: Limits = Limits::steps(1_000_000);

type Calls<M> = Vec<Call<<M as Model>::Op, <M as Model>::Outcome>>;

/// A valid history with short and long operations, of which up to two are then moved in time.
fn history<M: Made>(model: &M, rng: &mut Draws, ask: fn(&mut Draws) -> M::Op) -> Calls<M> {
    let (count, overlap) = (rng.between(4, 11), rng.between(1, 20));
    let mut state = model.init();
    let mut calls = Vec::new();
    for n in 0..count {
        let op = ask(rng);
        let answer = model.reply(&state, &op);
        state = model.step(&state, &op, Some(&answer)).expect("its own answer fits");
        let [before, after] = [(); 2].map(|()| rng.between(0, overlap) * rng.between(0, 1));
        let returned = (rng.between(0, 9) > 0).then_some((Micros(20 + 2 * n + after), answer));
        calls.push(Call { client: n as u32, op, called: Micros(20 + 2 * n - before), returned });
    }
    for _ in 0..rng.between(0, 2) {
        let call = &mut calls[rng.between(0, count - 1) as usize];
        call.called = Micros(20 + rng.between(0, 2 * count));
        if let Some((at, _)) = &mut call.returned {
            *at = call.called + Micros(rng.between(0, 3));
        }
    }
    calls
}

/// The history before the return of `last`.
fn before<M: Made<Op: Clone>>(calls: &Calls<M>, last: usize) -> Calls<M> {
    let end = calls[last].returned.as_ref().expect("the blamed operation returned").0;
    let begun = calls.iter().enumerate().filter(|(_, call)| call.called <= end);
    let cut = |(n, call): (usize, &Call<M::Op, M::Outcome>)| Call {
        returned: call.returned.clone().filter(|(at, _)| (*at, n) < (end, last)),
        ..call.clone()
    };
    begun.map(cut).collect()
}

fn agrees<M: Made<Op: Clone>>(model: &M, seed: u64, ask: fn(&mut Draws) -> M::Op) {
    let mut rng = Draws::new(Chance::from_seed(seed));
    let mut violated = 0;
    for _ in 0..HISTORIES {
        let calls = history(model, &mut rng, ask);
        match check_briefly(model, &calls, PLENTY) {
            Summary::Linearizable => {
                match &check_parts(model, &calls, PLENTY, &|_| true).0[0].finding {
                    Finding::Ordered(order) => brute::assert_order(model, &calls, order, true),
                    other => panic!("{other:?} {calls:?}"),
                }
            }
            Summary::Violated(_, last) => {
                violated += 1;
                assert!(!brute::linearizable(model, &calls), "{calls:?}");
                assert!(brute::linearizable(model, &before::<M>(&calls, last)), "{calls:?}");
            }
            Summary::Unknown => panic!("{calls:?}"),
        }
    }
    assert!((HISTORIES / 20..HISTORIES / 2).contains(&violated), "{violated}");
}

#[test]
#[ignore = "slow"]
fn queues_agree_with_trying_every_order() {
    let ask = |rng: &mut Draws| match rng.between(0, 5) {
        value @ 0..=2 => QueueCall::Enqueue("q".into(), value as i64 % 2),
        _ => QueueCall::dequeue("q".into()),
    };
    agrees(&Queue::InOrder, 1, ask);
    agrees(&Queue::Unordered, 2, ask);
}

#[test]
#[ignore = "slow"]
fn lists_and_sets_agree_with_trying_every_order() {
    let ask = |rng: &mut Draws| match rng.between(0, 4) {
        value @ 0..=2 => ListCall::Append("s".into(), value as i64),
        _ => ListCall::Read("s".into()),
    };
    agrees(&GrowOnly::List, 3, ask);
    agrees(&GrowOnly::Set, 4, ask);
}

#[test]
#[ignore = "slow"]
fn texts_agree_with_trying_every_order() {
    agrees(&TextStore, 5, |rng| {
        let text = ["x", "x", "y", "xy", ""][rng.between(0, 4) as usize].to_owned();
        match rng.between(0, 5) {
            0 => TextCall::Put("t".into(), text),
            1..=3 => TextCall::Append("t".into(), text),
            _ => TextCall::Get("t".into()),
        }
    });
}

/// Each case is valid only if a dequeue or an enqueue that returns later goes first, so that the queue is empty in time.
#[test]
fn an_empty_queue_may_need_the_operation_that_returns_later() {
    let call = |op, answer, [called, returned]: [u64; 2]| Call {
        client: 0,
        op,
        called: Micros(called),
        returned: Some((Micros(returned), answer)),
    };
    let put = |value, span| call(QueueCall::Enqueue("q".into(), value), None, span);
    let take = |answer, span| call(QueueCall::dequeue("q".into()), answer, span);
    let (long, empty) = (take(Some(1), [0, 100]), take(None, [2, 100]));
    let dequeue = [put(1, [0, 1]), put(1, [10, 20]), put(2, [30, 40]), take(Some(1), [50, 60])];
    let enqueue = [put(1, [0, 100]), put(2, [10, 20]), put(1, [50, 60]), take(Some(2), [200, 201])];
    for model in [Queue::InOrder, Queue::Unordered] {
        for calls in [&dequeue, &enqueue] {
            let calls = [calls.as_slice(), &[long.clone(), empty.clone()]].concat();
            assert!(brute::linearizable(&model, &calls));
            assert_eq!(check_briefly(&model, &calls, PLENTY), Summary::Linearizable, "{calls:?}");
        }
    }
}
