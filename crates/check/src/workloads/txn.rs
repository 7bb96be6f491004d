//! The workloads `txn-list-append` and `txn-rw-register`.

use super::history::{History, Operation};
use super::problem::{Findings, Problem};
use super::test::Workload;
use super::values::{Item, brief, edn, elements, key_name, keywords, map};
use crate::read::notes::NoteKind;
use crate::read::transactions::Workload as Steps;
use crate::report::judge::{CheckOptions, judge_history};
use crate::report::judgement::Answer;
use crate::transactions::{AnomalyRecord, TransactionJudgement, example_lines};
use serde_json::Value;
use std::collections::BTreeMap;
use synod_types::InvalidValue;
use synod_types::words::listed;

pub(super) fn check(
    history: &History<'_>,
    options: &CheckOptions<'_>,
) -> Result<Findings, InvalidValue> {
    let mut found = Findings::default();
    if let Some(problem) = altered(history) {
        found.figure("anomaly-types", format!("(:{})", problem.kind));
        found.problems.push(problem);
        return Ok(found);
    }
    let consistency = history.test.consistency;
    let options = CheckOptions {
        consistency,
        transactions: Steps::named(history.test.workload.name()),
        budget: options.budget,
        go_on: options.go_on,
        ..CheckOptions::default()
    };
    let judgement = judge_history(history.text.as_bytes().into(), &options)?.judgement;
    let promise = format!("The transactions must be {}.", listed(consistency.levels()));
    if let Some(result) = &judgement.transactions {
        add_anomalies(history, result, &promise, &mut found);
    }
    if judgement.verdict == Answer::Unknown {
        let note = judgement.notes.into_iter().find(|note| note.kind == NoteKind::NotJudged);
        let text = note.map_or("The check reached its limit.".to_owned(), |note| note.text);
        let mut steps = history.ok("txn").flat_map(|it| elements(&it.reply));
        let has_seen_write = steps.any(|step| is_read(step) && !step[2].is_null());
        let kind = if has_seen_write { "undecided" } else { "nothing-tested" };
        found.problems.push(Problem::unknown(kind, &promise, text));
    }
    found.problems.extend(not_replicated(history));
    Ok(found)
}

fn add_anomalies(
    history: &History<'_>,
    result: &TransactionJudgement,
    promise: &str,
    found: &mut Findings,
) {
    let forbidden = result.anomalies.iter().filter(|it| it.forbidden);
    found.problems.extend(forbidden.clone().map(|anomaly| explain(history, anomaly, promise)));
    if let Some(names) = &result.elle.anomaly_types {
        found.figure("anomaly-types", format!("({})", keywords(names)));
        found.figure(
            "anomalies",
            map(forbidden.map(|it| (keywords([it.name]), edn(&example_lines(it).into())))),
        );
    }
    for (name, levels) in [("not", &result.elle.not), ("also-not", &result.elle.also_not)] {
        if let Some(levels) = levels {
            found.figure(name, format!("#{{{}}}", keywords(levels)));
        }
    }
}

fn explain(history: &History<'_>, anomaly: &AnomalyRecord, promise: &str) -> Problem {
    const NAMED: usize = 4;
    let AnomalyRecord { name, common_name, count, example, .. } = anomaly;
    let called_in = |line| history.operations.iter().find(|it| it.call.line == line);
    let mut involved: Vec<_> = example
        .transactions
        .iter()
        .filter_map(|it| Some((&it.name, called_in(it.call_line)?)))
        .collect();
    involved.sort_by_key(|(_, operation)| operation.end);
    let places = involved
        .iter()
        .take(NAMED)
        .map(|(name, it)| format!("{name} on {} at {}", history.node(it), it.call));
    let places = listed(places.chain((involved.len() > NAMED).then(|| "others".to_owned())));
    let verb = if involved.len() == 1 { "shows" } else { "show" };
    let text = format!("{places} {verb} the anomaly “{common_name}” ({name}).");
    let marked = example.transactions.iter().flat_map(|it| &it.steps).find(|step| step.marked);
    let problem = Problem::failure(&name.to_string(), promise, text)
        .shown_by(involved.iter().map(|(_, it)| *it));
    let edges = example.edges.iter().filter(|_| example.cycle && example.omitted == 0);
    let cycle = edges.map(|edge| {
        let from = &example.transactions[edge.from];
        Some((called_in(from.call_line)?.end.index, from.name.clone(), edge.kind.to_string()))
    });
    let cycle = cycle.collect::<Option<_>>().unwrap_or_default();
    Problem { key: marked.map(|step| step.key.clone()), cycle, ..problem }
        .with_details(example_lines(anomaly))
        .with_details(anomaly.hint().map(str::to_owned))
        .one_of(*count, "cases")
}

fn is_read(step: &Value) -> bool {
    step[0] == ":r"
}

/// A reply must repeat its request, with a possible value in each read.
fn altered(history: &History<'_>) -> Option<Problem> {
    let is_scalar = |value: &Value| value.is_number() || value.is_string();
    let is_result = |value: &Value| match history.test.workload {
        _ if value.is_null() => true,
        Workload::TxnListAppend => value.is_array() && elements(value).iter().all(is_scalar),
        _ => is_scalar(value),
    };
    let is_kept = |(asked, got): (&Value, &Value)| match is_read(asked) {
        true => is_read(got) && asked[1] == got[1] && is_result(&got[2]),
        false => asked == got,
    };
    let mut altered = history.ok("txn").filter(|it| {
        let (asked, got) = (elements(&it.request), elements(&it.reply));
        asked.len() != got.len() || !asked.iter().zip(got).all(is_kept)
    });
    let first = altered.next()?;
    let [asked, got] = [&first.request, &first.reply].map(|steps| brief(edn(steps)));
    let text = format!("{} asked for {asked}, but the reply has {got}.", history.name(first));
    let promise = "A reply must repeat the steps of its transaction, and fill in only the values that it read.";
    Some(
        Problem::failure("altered-transaction", promise, text)
            .shown_by([first])
            .one_of(1 + altered.count(), "such replies"),
    )
}

/// Nodes that never talk to each other satisfy the weak levels. This finds them: no read shows a write of another node,
/// although some read came long after one.
fn not_replicated(history: &History<'_>) -> Option<Problem> {
    if history.test.nodes.len() < 2 {
        return None;
    }
    let mut writers: BTreeMap<Item, BTreeMap<Item, &Operation>> = BTreeMap::new();
    for operation in &history.operations {
        for step in elements(&operation.request).iter().filter(|step| !is_read(step)) {
            writers.entry(Item::of(&step[1])).or_default().insert(Item::of(&step[2]), operation);
        }
    }
    let mut example = None;
    for reader in history.ok("txn") {
        for step in elements(&reader.reply).iter().filter(|step| is_read(step)) {
            let Some(of_key) = writers.get(&Item::of(&step[1])) else { continue };
            let values = step[2].as_array().map_or(std::slice::from_ref(&step[2]), Vec::as_slice);
            let seen: Vec<_> =
                values.iter().filter_map(|value| of_key.get(&Item::of(value))).collect();
            if seen.iter().any(|writer| writer.node != reader.node) {
                return None;
            }
            // In a register, a later write may have replaced the one from the other node.
            let is_visible = |writer: &Operation| {
                step[2].is_array() || seen.iter().all(|own| own.end < writer.call)
            };
            let missed =
                || of_key.values().find(|writer| is_overdue(writer, reader) && is_visible(writer));
            example = example.or_else(|| Some((key_name(&step[1]), *missed()?, reader)));
        }
    }
    let (key, writer, reader) = example?;
    let text = format!(
        "No node ever returned a value that another node wrote. For example, {} wrote key {key}, and {} did not see that.",
        history.name(writer),
        history.name(reader)
    );
    Some(
        Problem::warning("not-replicated", "A write must reach the other nodes.", text)
            .with_key(&key)
            .shown_by([writer, reader]),
    )
}

fn is_overdue(writer: &Operation, reader: &Operation) -> bool {
    writer.is_ok() && writer.node != reader.node && writer.had_time_to_reach(reader)
}
