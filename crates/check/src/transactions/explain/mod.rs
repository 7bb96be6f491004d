//! Turns a case into an example for people.

pub(super) mod elle;
mod evidence;
mod excerpt;
mod sentences;
pub(super) mod text;

use super::Request;
use super::anomaly::{Anomaly, Source};
use super::find::cases::Case;
use super::index::{Index, StepId};
use super::result::{AnomalyRecord, EdgeRecord, Example, StepRecord, TransactionRecord};
use crate::read::transactions::TxnId;
use evidence::{Evidence, Link};
use excerpt::Excerpt;
use sentences::Narrator;

/// The most transactions of a cycle that an example shows.
const CYCLE_MAX: usize = 40;
/// A transaction with more steps on the keys of the case shows only its marked steps.
const STEPS_MAX: usize = 6;
/// The most marked steps that a transaction shows. It keeps the last ones.
const MARKED_MAX: usize = 24;

/// Describes an anomaly by its smallest case.
pub(super) fn record(
    index: &Index<'_>,
    (anomaly, source): (Anomaly, Source),
    case: &Case,
    count: usize,
    request: Request,
) -> AnomalyRecord {
    let Request { consistency, long_excerpts } = request;
    let evidence = &Evidence::of(index, case, CYCLE_MAX);
    let narrator = Narrator { index, evidence };
    let (length, shortest) = match case {
        Case::Cycle { hops, is_shortest } => (hops.len(), *is_shortest),
        Case::Versions(inferences) => (inferences.len(), true),
        _ => (0, true),
    };
    let omitted = length.saturating_sub(CYCLE_MAX);
    let history = (omitted == 0 || long_excerpts).then(|| {
        let (evidence, keeps_garbage) =
            (&Evidence::of(index, case, usize::MAX), !index.has_lists());
        Excerpt { index, evidence, anomaly, source, consistency, keeps_garbage }.smallest()
    });
    let shown: Vec<(TxnId, Vec<StepId>)> = evidence
        .transactions
        .iter()
        .map(|txn| (*txn, shown_steps(index, evidence, *txn)))
        .collect();
    AnomalyRecord {
        name: anomaly,
        common_name: narrator.common_name(anomaly, case).to_owned(),
        forbidden: consistency.forbids(anomaly, source),
        count,
        example: Example {
            text: narrator.case(case),
            cycle: anomaly.class.is_cycle(),
            shortest,
            transactions: shown
                .iter()
                .map(|(txn, steps)| transaction(&narrator, *txn, steps))
                .collect(),
            edges: evidence.links.iter().filter_map(|link| edge(&narrator, link, &shown)).collect(),
            omitted,
            history,
        },
    }
}

fn shown_steps(index: &Index<'_>, evidence: &Evidence, txn: TxnId) -> Vec<StepId> {
    let keys = evidence.keys(index);
    let mut steps: Vec<StepId> =
        index.steps_of(txn).filter(|id| keys.contains(&index.step(*id).key)).collect();
    if steps.len() > STEPS_MAX {
        steps.retain(|id| evidence.steps.contains(id));
    }
    steps.split_off(steps.len().saturating_sub(MARKED_MAX))
}

fn transaction(narrator: &Narrator<'_>, txn: TxnId, steps: &[StepId]) -> TransactionRecord {
    let Narrator { index, evidence } = narrator;
    let transaction = &index.history.all[txn as usize];
    let write = if index.has_lists() { "append" } else { "write" };
    let step = |id: &StepId| StepRecord {
        verb: if index.is_write(*id) { write } else { "read" }.to_owned(),
        key: narrator.key(*id),
        value: narrator.result(*id),
        marked: evidence.steps.contains(id),
    };
    TransactionRecord {
        name: sentences::name(txn),
        process: narrator.process(txn),
        status: transaction.status,
        call_line: transaction.call.line as usize,
        end_line: transaction.end.map(|end| end.line as usize),
        steps: steps.iter().map(step).collect(),
        other_steps: index.history.steps(txn).len() - steps.len(),
    }
}

/// `None` if the edge leads to a transaction that is not shown.
fn edge(
    narrator: &Narrator<'_>,
    link: &Link,
    shown: &[(TxnId, Vec<StepId>)],
) -> Option<EdgeRecord> {
    let place = |txn: TxnId| shown.iter().position(|(other, _)| *other == txn);
    let (from, to) = (place(link.from)?, place(link.to)?);
    let step = |place: usize, end: usize| shown[place].1.binary_search(&link.steps?[end]).ok();
    Some(EdgeRecord {
        kind: link.kind,
        from,
        from_step: step(from, 0),
        to,
        to_step: step(to, 1),
        text: narrator.link(link),
    })
}
