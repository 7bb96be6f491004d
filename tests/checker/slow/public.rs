//! Public histories with verdicts from other checkers. docs/internals/testing.md says how to get them.

use crate::others::assert_verdict;
use crate::porcupine::{read_register_log, read_text_store};
use crate::public_data::histories;
use synod::check::{KeyValue, Limits, TextStore, Verdict, check};

/// Steps of a search: far more than any of them needs.
const BUDGET: Limits = Limits::steps(10_000_000);

#[test]
#[ignore = "needs the public histories: see docs/internals/testing.md"]
fn the_search_gives_porcupines_verdicts() {
    let mut judged = 0;
    for history in histories() {
        let Some(operations) = history.operations else { continue };
        let (file, text) = (&history.file, history.read().expect("a public history"));
        let (calls, verdict) = if file.ends_with(".log") {
            let calls = read_register_log(&text);
            (text.matches(":invoke").count(), holds(&check(&KeyValue::default(), &calls, BUDGET)))
        } else {
            let calls = read_text_store(&text);
            (calls.len(), holds(&check(&TextStore, &calls, BUDGET)))
        };
        assert_eq!(calls, operations, "{file}");
        assert_eq!(verdict, Some(history.verdict == "yes"), "{file}");
        judged += 1;
    }
    assert_eq!(judged, 13);
}

#[test]
#[ignore = "needs the public histories: see docs/internals/testing.md"]
fn public_files_get_the_verdicts_of_other_checkers() {
    let histories = histories();
    assert_eq!(histories.len(), 42);
    for history in histories {
        let text = history.read().expect("a public history");
        assert_verdict(&history.file, &text, &history.verdict);
    }
}

/// Whether a history has an order; nothing where the search reached a limit.
fn holds<S>(verdict: &Verdict<S>) -> Option<bool> {
    match verdict {
        Verdict::Linearizable(_) => Some(true),
        Verdict::Violated(..) => Some(false),
        Verdict::Unknown => None,
    }
}
