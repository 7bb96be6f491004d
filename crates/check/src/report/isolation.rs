//! Puts the result for a history of transactions into a judgement.

use super::judgement::{Answer, Judgement, WorkRecord};
use crate::read::transactions::Transactions;
use crate::transactions::{Request, judge};

pub(super) fn judgement(
    history: Transactions,
    request: Request,
    on_progress: &dyn Fn(f64),
) -> Judgement {
    let mut notes = history.notes.clone();
    let found = judge(&history, request, &mut notes, on_progress);
    notes.sort_by_key(|note| note.kind);
    Judgement {
        version: 1,
        form: history.form,
        model: history.workload.name().replace('-', "_"),
        title: history.title,
        about: history.about,
        unit: "line".to_owned(),
        processes: history.processes,
        operations: Vec::new(),
        verdict: match found.elle.valid.as_bool() {
            Some(true) => Answer::Yes,
            Some(false) => Answer::No,
            None => Answer::Unknown,
        },
        notes,
        linearizable: None,
        keys: Vec::new(),
        sequential: None,
        sessions: None,
        work: WorkRecord::default(),
        transactions: Some(found),
    }
}
