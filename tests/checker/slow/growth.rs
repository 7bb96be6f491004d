//! With ten open operations on a key, the work grows linearly with the history. These tests count steps and bytes.

#[path = "../../../benches/check/models.rs"]
mod models;

use models::Shape;
use synod::check::{Answer, CheckOptions, Judgement, Kind, Limits, judge_file};

fn judge(shape: Shape, limits: Limits) -> Judgement {
    let initial = shape.initial();
    let model = Some(shape.model);
    let mut terms = CheckOptions {
        model,
        initial: &initial,
        linearizable_only: true,
        ..CheckOptions::default()
    };
    terms.budget.linear = limits;
    judge_file(models::history(shape).as_bytes(), &terms).expect("it is a history")
}

#[test]
#[ignore = "slow"]
fn every_model_is_decided_within_linear_limits() {
    const OPERATIONS: u64 = 3_000;
    for (model, repeats) in models::cases() {
        for (violated, steps_each) in [(false, 50), (true, 1_000)] {
            let shape = Shape { model, operations: OPERATIONS, keys: 1, repeats, violated };
            let limits =
                Limits { steps: steps_each * OPERATIONS, bytes: 2_000 * OPERATIONS as usize };
            let judged = judge(shape, limits);
            let expected = if violated { Answer::No } else { Answer::Yes };
            assert_eq!(judged.linearizable, Some(expected), "{shape:?}");
            // The process after the ten clients causes the violation. A lock may show it in another process.
            for blame in judged.keys.iter().filter_map(|key| key.blame.as_ref()) {
                assert!(blame.shortest && (2_680..2_720).contains(&blame.operation), "{shape:?}");
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_late_violation_needs_no_cache_of_the_whole_history() {
    for (model, bytes) in [(Kind::Semaphore, 3 << 20), (Kind::FifoQueue, 400 << 10)] {
        let shape = Shape { model, operations: 12_000, keys: 1, repeats: true, violated: true };
        let judged = judge(shape, Limits { steps: u64::MAX, bytes });
        assert_eq!(judged.linearizable, Some(Answer::No), "{shape:?}");
    }
}

#[test]
fn each_limit_ends_a_search_of_a_queue_or_a_text() {
    for model in [Kind::FifoQueue, Kind::TextStore] {
        let shape = Shape { model, operations: 3_000, keys: 1, repeats: true, violated: true };
        for limits in [Limits::steps(2_000), Limits { steps: u64::MAX, bytes: 1_000 }] {
            assert_eq!(judge(shape, limits).linearizable, Some(Answer::Unknown), "{shape:?}");
        }
        let (text, terms) = (models::history(shape), CheckOptions::default());
        let terms = CheckOptions { model: Some(model), go_on: &|_| false, ..terms };
        let judged = judge_file(text.as_bytes(), &terms).expect("it is a history");
        assert_eq!(judged.linearizable, Some(Answer::Unknown), "{shape:?}");
    }
}
