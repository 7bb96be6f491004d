//! From the anomalies to the verdict for each level.

use super::anomaly::{Anomaly, Class, Order, Source};
use super::find::cases::{Case, Findings};
use super::find::find;
use super::index::Index;
use super::level::{Consistency, Level};
use super::result::{AnomalyRecord, ElleResult, LevelJudgement, TransactionJudgement};
use super::{Request, explain};
use crate::read::notes::{Note, NoteKind};
use crate::read::transactions::{Transactions, TxnId};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use synod_types::words::{joined, listed};

/// Judges a history, and adds to the reader's notes. `on_progress` gets the part of the work that is done, from 0 to 1.
pub(crate) fn judge(
    history: &Transactions,
    request: Request,
    notes: &mut Vec<Note>,
    on_progress: &dyn Fn(f64),
) -> TransactionJudgement {
    let (index, consistency) = (&Index::new(history), request.consistency);
    let findings = find(index, consistency, on_progress);
    let kinds = kinds(&findings, consistency);
    let record = |kind: &Kind<'_>| {
        let (_, source, case) = kind.cases[0];
        explain::record(index, (kind.anomaly, source), case, kind.count, request)
    };
    let anomalies: Vec<AnomalyRecord> = kinds.iter().map(record).collect();
    let committed = (0..history.all.len() as TxnId).filter(|txn| index.is_committed(*txn)).count();
    let judge_level =
        |level: &Level| judge_level(index, &findings, *level, (consistency, committed));
    let levels: Vec<LevelJudgement> = Level::ALL.iter().map(judge_level).collect();
    let holding = Vec::from_iter(levels.iter().filter(|it| it.holds).map(|it| it.level));
    let violated = levels.iter().filter(|it| !it.anomalies.is_empty());
    let violated = Vec::from_iter(violated.map(|it| it.level));
    let weakest_violated = extremes(&violated, |level, other| level.implies(other));
    let (summary, elle) = if anomalies.iter().any(|it| it.forbidden) {
        notes.extend(initial_note(history, &anomalies));
        (
            violation_summary(&levels, &anomalies),
            elle_violation(index, &kinds, &weakest_violated, &violated),
        )
    } else {
        let doubt = doubt(&findings, committed, consistency);
        notes.extend(doubt.map(|(_, text)| Note::not_judged(text)));
        notes.extend(missing_order(history, consistency).filter(|_| committed > 0));
        notes.extend(
            doubtful_failure(index, |anomaly| consistency.forbids(anomaly, Source::Observed))
                .map(|txn| failure_note(index, txn)),
        );
        match notes.iter().any(|note| note.kind == NoteKind::NotJudged) {
            true => ("not judged".to_owned(), elle_unknown(doubt.map(|(name, _)| name))),
            false => (pass_summary(index, &findings, &levels, notes), ELLE_PASS),
        }
    };
    TransactionJudgement {
        summary,
        count: history.all.len(),
        committed,
        keys: history.key_count(),
        levels,
        strongest: extremes(&holding, |level, other| other.implies(level)),
        weakest_violated,
        anomalies,
        elle,
    }
}

/// The cases of one anomaly. If some are forbidden, it has only those.
struct Kind<'a> {
    anomaly: Anomaly,
    is_forbidden: bool,
    count: usize,
    /// The smallest cases with their sizes, in ascending order.
    cases: Vec<(usize, Source, &'a Case)>,
}

/// The anomalies, the forbidden ones first.
fn kinds(findings: &Findings, consistency: Consistency) -> Vec<Kind<'_>> {
    let mut kinds = BTreeMap::new();
    for (&(anomaly, source), cases) in &findings.cases {
        let is_forbidden = consistency.forbids(anomaly, source);
        let kind = kinds.entry(anomaly).or_insert(Kind {
            anomaly,
            is_forbidden,
            count: 0,
            cases: Vec::new(),
        });
        if kind.is_forbidden == is_forbidden {
            kind.count += cases.count;
            kind.cases.extend(cases.smallest.iter().map(|(size, case)| (*size, source, case)));
            kind.cases.sort_by_key(|(size, ..)| *size);
        }
    }
    let mut kinds: Vec<Kind<'_>> = kinds.into_values().collect();
    // A cycle of transactions is easier to follow than the cycle of versions that comes with it.
    kinds.sort_by_key(|kind| (!kind.is_forbidden, kind.anomaly.class == Class::CyclicVersions));
    kinds
}

fn judge_level(
    index: &Index<'_>,
    findings: &Findings,
    level: Level,
    (consistency, committed): (Consistency, usize),
) -> LevelJudgement {
    let forbidden =
        findings.cases.keys().filter(|(anomaly, source)| level.forbids(*anomaly, *source));
    let mut anomalies: Vec<Anomaly> = forbidden.map(|(anomaly, _)| *anomaly).collect();
    anomalies.dedup();
    let (plain, order) = level.parts();
    let is_checked = committed > 0
        && shows(index.history, order)
        && doubtful_failure(index, |anomaly| level.forbids(anomaly, Source::Observed)).is_none();
    LevelJudgement {
        level,
        plain,
        order: order.dependency(),
        asked: consistency.levels().any(|asked| asked == level),
        holds: is_checked && anomalies.is_empty(),
        proven: !anomalies.is_empty() || is_checked && !lacks_versions(index, findings, plain),
        anomalies,
    }
}

/// Whether the history records an order of its transactions.
fn shows(history: &Transactions, order: Order) -> bool {
    match order {
        Order::Any => true,
        Order::Process => history.has_sessions,
        Order::Realtime => history.has_calls,
    }
}

/// The note for a level or a forbidden anomaly that needs an order which the history does not record.
fn missing_order(history: &Transactions, consistency: Consistency) -> Option<Note> {
    let forbidden = Anomaly::all().filter(|it| consistency.forbids(*it, Source::Observed));
    let order = match forbidden.map(|it| it.order).filter(|it| !shows(history, *it)).max()? {
        Order::Realtime => "the order in real time",
        _ => "the order within each process",
    };
    let mut untested = consistency.levels().filter(|level| !shows(history, level.parts().1));
    Some(Note::not_judged(match untested.next() {
        Some(level) => format!(
            "The history cannot test {level}, which needs {order}. `--consistency {}` checks the rest.",
            level.parts().0
        ),
        None => format!("The history cannot show the chosen anomalies, which need {order}."),
    }))
}

impl TransactionJudgement {
    /// Whether the violation stays one, whichever transactions follow and however the open ones end. A later transaction may write the
    /// value of a garbage read. If an open one fails, its edges vanish, and only the dirty read is left.
    pub(crate) fn is_final(&self, consistency: Consistency) -> bool {
        consistency.forbids(Class::G1a.into(), Source::Observed)
            && self.anomalies.iter().all(|it| it.name.class != Class::GarbageRead)
    }

    /// Makes each level undecided that no anomaly rules out, because a part of the history was not read.
    pub(crate) fn withdraw_passes(&mut self) {
        self.strongest.clear();
        for level in self.levels.iter_mut().filter(|it| it.holds) {
            (level.holds, level.proven) = (false, false);
        }
    }
}

/// Whether an anomaly that a plain level forbids can hide in the unknown order of some versions.
fn lacks_versions(index: &Index<'_>, findings: &Findings, plain: Level) -> bool {
    !index.has_lists()
        || plain == Level::SnapshotIsolation && findings.has_unread_appends
        || findings.cases.contains_key(&(Class::IncompatibleOrder.into(), Source::Observed))
}

/// A transaction whose `:fail` counts as unknown, if taking that `:fail` at its word could give a forbidden anomaly.
fn doubtful_failure(index: &Index<'_>, is_forbidden: impl Fn(Anomaly) -> bool) -> Option<TxnId> {
    let matters = is_forbidden(Class::G1a.into())
        || index.has_lists() && is_forbidden(Class::DirtyUpdate.into());
    index.seen_failure.filter(|_| matters)
}

fn failure_note(index: &Index<'_>, txn: TxnId) -> Note {
    let transaction = &index.history.all[txn as usize];
    Note::not_judged(format!(
        "A read shows a write of the transaction that failed with a timeout in line {}. If it really failed, that is a dirty read (G1a). If its outcome is unknown, record it as :info.",
        transaction.end.unwrap_or(transaction.call).line
    ))
}

/// Advice for registers that seem to start at 0.
fn initial_note(history: &Transactions, anomalies: &[AnomalyRecord]) -> Option<Note> {
    let hint = anomalies.iter().filter(|it| it.forbidden).find_map(AnomalyRecord::hint)?;
    let text = format!("{hint} If the registers start at 0, set the initial value.");
    history.initial.is_null().then(|| Note::assumed(text))
}

/// The levels that no other one of them covers.
fn extremes(levels: &[Level], is_covered_by: impl Fn(Level, Level) -> bool) -> Vec<Level> {
    let is_extreme =
        |level: &Level| !levels.iter().any(|other| other != level && is_covered_by(*level, *other));
    levels.iter().copied().filter(is_extreme).collect()
}

/// Why a history without a forbidden anomaly does not pass: Elle's name for the cause, and a sentence.
fn doubt(
    findings: &Findings,
    committed: usize,
    consistency: Consistency,
) -> Option<(&'static str, &'static str)> {
    if committed == 0 {
        return Some(("empty-transaction-graph", "No transaction is known to have committed."));
    }
    // No level gets here: each that forbids G-single-item also forbids G-nonadjacent-item.
    findings.unfinished.iter().any(|it| consistency.forbids(it.anomaly, it.source)).then_some((
        "cycle-search-timeout",
        "The search for a cycle with exactly one rw edge reached its limit. Check snapshot-isolation, which needs no search.",
    ))
}

fn violation_summary(levels: &[LevelJudgement], anomalies: &[AnomalyRecord]) -> String {
    let violated: Vec<Level> = levels
        .iter()
        .filter(|it| it.asked && !it.anomalies.is_empty())
        .map(|it| it.level)
        .collect();
    match violated.is_empty() {
        true => {
            format!("has {}", listed(anomalies.iter().filter(|it| it.forbidden).map(|it| it.name)))
        }
        false => format!("not {}", joined(violated, ", not ")),
    }
}

fn pass_summary(
    index: &Index<'_>,
    findings: &Findings,
    levels: &[LevelJudgement],
    notes: &mut Vec<Note>,
) -> String {
    let asked = || levels.iter().filter(|it| it.asked);
    if asked().any(|it| lacks_versions(index, findings, it.plain)) {
        notes.push(Note::unchecked(match index.has_lists() {
            true => "This is no proof: the reads do not give all appends one order, and an anomaly can hide there.",
            false if asked().all(|it| it.plain == Level::ReadUncommitted) => {
                "This is no proof: in registers, interleaved writes (G0) show only if transactions read each other’s values after their own writes. List-append shows more."
            }
            false => "This is no proof: a register shows the order of its writes only in part. List-append shows more.",
        }));
    }
    let names = listed(asked().map(|it| it.level));
    let allowed = BTreeSet::from_iter(asked().flat_map(|it| &it.anomalies));
    match allowed.is_empty() {
        true if asked().all(|it| it.proven) => names,
        true => format!("no anomaly found for {names}"),
        false => format!("no anomaly found for {names}, except {}", listed(allowed)),
    }
}

const ELLE_PASS: ElleResult = ElleResult {
    valid: Value::Bool(true),
    anomaly_types: None,
    anomalies: None,
    not: None,
    also_not: None,
};

fn elle_unknown(cause: Option<&str>) -> ElleResult {
    let causes = cause.into_iter().map(|name| (name.to_owned(), Vec::new()));
    elle_result("unknown".into(), causes.collect(), &[], &[])
}

fn elle_violation(
    index: &Index<'_>,
    kinds: &[Kind<'_>],
    weakest: &[Level],
    violated: &[Level],
) -> ElleResult {
    let cases = |kind: &Kind<'_>| {
        kind.cases.iter().map(|(.., case)| explain::elle::case(index, case)).collect()
    };
    let forbidden = kinds.iter().filter(|kind| kind.is_forbidden);
    elle_result(
        false.into(),
        forbidden.map(|kind| (kind.anomaly.to_string(), cases(kind))).collect(),
        weakest,
        violated,
    )
}

fn elle_result(
    valid: Value,
    anomalies: BTreeMap<String, Vec<Value>>,
    weakest: &[Level],
    violated: &[Level],
) -> ElleResult {
    ElleResult {
        valid,
        anomaly_types: Some(anomalies.keys().cloned().collect()),
        anomalies: Some(anomalies),
        not: Some(weakest.iter().map(Level::to_string).collect()),
        also_not: Some(
            violated.iter().filter(|it| !weakest.contains(it)).map(Level::to_string).collect(),
        ),
    }
}
