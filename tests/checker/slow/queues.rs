//! Queues with unique values are decided without a search.

use super::brute;
use synod::base::{Chance, Draws, Micros};
use synod::check::{Call, Finding, Limits, Queue, QueueCall, check_parts};

/// A valid FIFO history. Operation `n` takes effect at time `n + overlap`, and one in `lost` is pending.
fn history(
    rng: &mut Draws,
    count: u64,
    overlap: u64,
    lost: u64,
) -> Vec<Call<QueueCall, Option<i64>>> {
    let mut queue = std::collections::VecDeque::new();
    let call = |n: u64| {
        let (op, result) = if rng.between(0, 8) < 5 {
            queue.push_back(n as i64);
            (QueueCall::Enqueue("q".into(), n as i64), None)
        } else {
            (QueueCall::dequeue("q".into()), queue.pop_front())
        };
        let called = Micros(n + rng.between(0, overlap));
        let returned = Micros(n + overlap + rng.between(0, overlap));
        let returned = (rng.between(1, lost) > 1).then_some((returned, result));
        Call { client: n as u32, op, called, returned }
    };
    (0..count).map(call).collect()
}

#[test]
#[ignore = "slow"]
fn unique_values_agree_with_trying_every_order() {
    let mut rng = Draws::new(Chance::from_seed(25));
    for model in [Queue::InOrder, Queue::Unordered] {
        let mut verdicts = [0; 2];
        for round in 0..4_000 {
            let mut calls = history(&mut rng, 8, round % 3, 6);
            // Moving operations in time can make the history invalid.
            for _ in 0..2 {
                let call = &mut calls[rng.between(0, 7) as usize];
                call.called = Micros(rng.between(0, 10));
                if let Some((at, _)) = &mut call.returned {
                    *at = call.called + Micros(rng.between(0, 3));
                }
            }
            let expected = brute::linearizable(&model, &calls);
            verdicts[usize::from(expected)] += 1;
            match &check_parts(&model, &calls, Limits::steps(100), &|_| true).0[0].finding {
                Finding::Ordered(order) => brute::assert_order(&model, &calls, order, true),
                Finding::Broken(_) => assert!(!expected, "{model:?} {calls:?}"),
                Finding::Unknown => panic!("{model:?} {calls:?}"),
            }
        }
        assert!(verdicts.iter().all(|count| *count > 400), "{verdicts:?}");
    }
}

#[test]
fn a_long_queue_needs_no_search() {
    let calls = history(&mut Draws::new(Chance::from_seed(1)), 10_000, 10, 100);
    for model in [Queue::InOrder, Queue::Unordered] {
        let (parts, work) = check_parts(&model, &calls, Limits::steps(100_000), &|_| true);
        assert!(matches!(parts[0].finding, Finding::Ordered(_)));
        assert_eq!(work.steps, 0);
    }
}
