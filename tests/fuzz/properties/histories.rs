//! What must hold when the checker reads any bytes.

use serde_json::json;
use std::collections::BTreeSet;
use synod::base::InvalidValue;
use synod::check::{Answer, Budget, CheckOptions, Judgement, Kind, Limits, Status, judge_file};

const BUDGET: Budget = Budget { linear: Limits::steps(20_000), sequential: Limits::steps(5_000) };

/// Panics if the checker mishandles `input`.
pub fn check(input: &[u8]) {
    // The input's length chooses a model, as the option `--model` would.
    judge(input, Some(Kind::ALL[input.len() % Kind::ALL.len()])).ok();
    let Ok(judgement) = judge(input, None) else { return };
    check_transactions(&judgement);
    if let Ok(text) = std::str::from_utf8(input)
        && !text.contains(['\0', '\u{feff}'])
    {
        let units = "\u{feff}".encode_utf16().chain(text.encode_utf16());
        let utf16: Vec<u8> = units.flat_map(u16::to_le_bytes).collect();
        let again = judge(&utf16, None).expect("the same text in UTF-16 is a history");
        assert_eq!(json!(again), json!(judgement), "the encoding changes the result");
    }
}

fn judge(input: &[u8], model: Option<Kind>) -> Result<Judgement, InvalidValue> {
    let result =
        judge_file(input, &CheckOptions { model, budget: BUDGET, ..CheckOptions::default() });
    match &result {
        Ok(judgement) => check_judgement(judgement),
        Err(error) => assert!(!error.expected.is_empty(), "the error gives no advice: {error}"),
    }
    result
}

fn check_judgement(judgement: &Judgement) {
    let Judgement { operations, processes, keys, sequential, .. } = judgement;
    assert!(operations.iter().all(|operation| operation.process < processes.len()));
    let exist = |indexes: &[usize]| indexes.iter().all(|index| *index < operations.len());
    for key in keys {
        assert!(exist(&key.operations));
        if let Some(order) = &key.order {
            assert!(exist(order));
            check_real_time(judgement, order);
        }
        if let Some(blame) = &key.blame {
            assert!(exist(&[blame.operation]) && exist(&blame.prefix) && exist(&blame.order));
            assert!(exist(&blame.against) && exist(&blame.under_way));
        }
    }
    if let Some(order) = sequential.as_ref().and_then(|it| it.order.as_ref()) {
        assert!(exist(order));
        assert_eq!(BTreeSet::from_iter(order).len(), order.len(), "an operation occurs twice");
    }
    if judgement.linearizable == Some(Answer::Yes) {
        assert_eq!(judgement.verdict, Answer::Yes, "`linearizable` claims more than the verdict");
        let is_violated = keys.iter().any(|key| key.linearizable == Some(Answer::No));
        assert!(!is_violated, "a linearizable history has a key that is not linearizable");
    }
}

/// In a linearization, no operation follows one that was called after it had returned.
fn check_real_time(judgement: &Judgement, order: &[usize]) {
    let mut latest_call = f64::NEG_INFINITY;
    for operation in order.iter().map(|index| &judgement.operations[*index]) {
        if let (Status::Ok, Some(end)) = (operation.status, json!(operation.end).as_f64()) {
            assert!(end >= latest_call, "the order {order:?} contradicts real time");
        }
        latest_call = latest_call.max(json!(operation.call).as_f64().expect("a time is a number"));
    }
}

/// A forbidden anomaly means a violation, and the excerpt that shows it is a violating history too.
fn check_transactions(judgement: &Judgement) {
    let Some(transactions) = &judgement.transactions else { return };
    let mut forbidden = transactions.anomalies.iter().filter(|it| it.forbidden).peekable();
    assert_eq!(forbidden.peek().is_some(), judgement.verdict == Answer::No);
    for excerpt in forbidden.filter_map(|anomaly| anomaly.example.history.as_ref()) {
        let verdict = judge(excerpt.as_bytes(), None).map(|again| again.verdict);
        assert!(matches!(verdict, Ok(Answer::No)), "{verdict:?} for the excerpt\n{excerpt}");
    }
}
