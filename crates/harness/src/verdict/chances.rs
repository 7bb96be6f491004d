//! Each kind of request must succeed once. This module decides whether a kind had a fair chance, and says what became of
//! its attempts.
//!
//! A `cas` of `lin-kv` guesses one of five values, and a `read` needs an earlier write. So in a short run, a correct node
//! may have to refuse them all. And a fault can last the whole run: in a one-way ring of three nodes, no Raft elects a leader.

use super::{analyse, test_of};
use crate::Workload;
use crate::clients::history::{Entry, TIMEOUT, to_edn};
use crate::plan::{Fault, FaultKind, Plan};
use crate::recording::Failure;
use crate::run::{Respite, Run, Stop};
use crate::time::{SECOND, seconds};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use synod_check::workloads::Problem;
use synod_types::words::{counted, listed};

/// The kind of such a problem starts with this, and ends with the function.
pub const NEVER_OK: &str = "never-ok-";
/// Chance does not explain more attempts without a success: 60 guesses all miss in about one of 650,000 runs.
const UNLUCKY_ATTEMPTS_MAX: usize = 60;
/// The errors with which a working register says no.
const REFUSALS: [&str; 2] = ["key-does-not-exist", "precondition-failed"];

/// A correct program may need this long without a fault to elect a leader and to serve.
const CALM_MIN: u64 = 5 * SECOND;

/// The least time between the first final reads and the second. A partition lasts up to 20 s by default, and a node that
/// doubles its pauses between retries may then wait as long again.
const RESPITE_MIN: u64 = 30 * SECOND;

/// A random partition may separate no nodes.
fn real_faults(plan: &Plan) -> impl Iterator<Item = &Fault> {
    plan.faults.iter().filter(
        |it| !matches!(&it.kind, FaultKind::Partition(cut) if cut.iter().all(Vec::is_empty)),
    )
}

/// The longest time without a fault before the time limit, if the faults leave too little.
fn short_calm(plan: &Plan) -> Option<u64> {
    let limit = plan.settings.time_limit_ns;
    let calm_from = |time: u64| {
        let starts = real_faults(plan).filter(|it| it.end_ns > time).map(|it| it.start_ns);
        starts.fold(limit, u64::min).saturating_sub(time)
    };
    let longest = real_faults(plan).map(|it| calm_from(it.end_ns)).max()?.max(calm_from(0));
    (longest < CALM_MIN && !plan.is_hunted).then_some(longest)
}

/// Names the longest fault, if the faults may be why a kind of request had not succeeded by the time limit.
pub fn fault_sentence(run: &Run) -> Option<String> {
    let (calm, settings) = (short_calm(&run.plan)?, &run.plan.settings);
    let in_time = run.history.split(|entry| is_last_chance(entry, run)).next()?;
    let length = |it: &Fault| it.end_ns.min(settings.time_limit_ns).saturating_sub(it.start_ns);
    let fault = real_faults(&run.plan).max_by_key(|it| length(it))?;
    let [start, _] = fault.kind.sentences(&settings.nodes, false);
    let left = if calm == 0 { "no time".to_owned() } else { format!("at most {}", seconds(calm)) };
    let sentence = format!(
        "{start}. That lasted {}, and the run had {left} without a fault. A correct program may need more to serve.",
        seconds(length(fault))
    );
    (!starved(in_time).is_empty()).then_some(sentence)
}

/// Whether the nodes made no mistake, and some kind of request had no fair chance: it had few attempts, or faults took its time.
pub fn is_unlucky(plan: &Plan, history: &[Entry], stop: Stop) -> bool {
    let is_served =
        |end: &Entry| end.kind == "ok" || error_of(end).is_some_and(|it| REFUSALS.contains(&it));
    let starved = starved(history);
    let is_chance = |tries: &usize| *tries <= UNLUCKY_ATTEMPTS_MAX && ends(history).any(is_served);
    plan.settings.workload == Workload::LinKv
        && !plan.is_hunted
        && starved.values().max().is_some_and(|it| is_chance(it) || short_calm(plan).is_some())
        && analyse(plan, &to_edn(history), stop).is_ok_and(|analysis| {
            let told = analysis.problems.iter().filter(|problem| !problem.is_vacuous());
            let mut kinds = told.map(|problem| &problem.kind);
            kinds.all(|kind| kind.starts_with(NEVER_OK) || kind == "availability")
        })
}

/// More time for the nodes of a set or a counter, if their final reads may only have come too early.
pub fn respite(plan: &Plan, history: &[Entry], stop: Stop) -> Option<Respite> {
    if !plan.may_read_again() || plan.settings.workload == Workload::Kafka {
        return None;
    }
    let analysis = analyse(plan, &to_edn(history), stop).ok()?;
    analysis.problems.iter().any(Problem::may_settle).then(|| Respite {
        duration_ns: RESPITE_MIN.max(test_of(&plan.settings).crossing_ns()),
        maelstrom: analysis.maelstrom,
    })
}

/// Says why a run has its final reads twice.
pub fn respite_sentence(run: &Run) -> Option<String> {
    let duration = seconds(run.respite?.duration_ns);
    Some(format!(
        "The nodes had not converged at the final reads, so Synod waited {duration} more and read again."
    ))
}

/// Says why a run of `lin-kv` has requests after its time limit.
pub fn last_chance_sentence(run: &Run) -> Option<String> {
    let first = run.history.iter().position(|entry| is_last_chance(entry, run))?;
    Some(format!(
        "No {} had succeeded by the time limit, so Maelstrom would fail this run. That can happen to a correct program, so Synod added requests that must succeed.",
        Vec::from_iter(starved(&run.history[..first]).into_keys()).join(" or ")
    ))
}

/// The checker quotes the first attempt, which often comes before the first election. This counts all of them.
pub fn add_attempts(failure: &mut Failure, function: &str, run: &Run) {
    let attempts: Vec<&Entry> = ends(&run.history).filter(|it| it.function == function).collect();
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    attempts.iter().for_each(|end| *counts.entry(fate_of(end)).or_default() += 1);
    if counts.len() > 1 {
        let mut counts = Vec::from_iter(counts);
        counts.sort_by_key(|(_, count)| Reverse(*count));
        let fates = listed(counts.iter().map(|(fate, count)| format!("{count} {fate}")));
        let all = counted(attempts.len(), "attempt");
        let headline = format!("No {function} succeeded in {all}: {fates}.");
        let quoted = std::mem::replace(&mut failure.headline, headline);
        failure.details.extend(quoted.split_once(": ").map(|(_, first)| format!("First, {first}")));
    }
    if let Some(last) = attempts.last().filter(|end| is_last_chance(end, run))
        && let Some(index) = last.operation
    {
        let node = run.recording.operations[index].node;
        let why = if function == "write" { "" } else { ", and the node had just written its key" };
        let (name, fate) = (run.recording.name_of(node), fate_of(last));
        failure.details.push(format!(
            "The last one, on {name}, had to succeed: there was no fault{why}. It {fate}."
        ));
        (failure.operations, failure.nodes) = (vec![index], vec![node]);
    }
}

fn is_last_chance(entry: &Entry, run: &Run) -> bool {
    !run.plan.settings.has_final_phase()
        && entry.operation.is_some_and(|index| run.request_ids[index].is_none())
}

/// The functions that never succeeded, each with the number of its attempts.
fn starved(history: &[Entry]) -> BTreeMap<&'static str, usize> {
    let mut attempts = BTreeMap::new();
    ends(history).for_each(|end| *attempts.entry(end.function).or_default() += 1);
    attempts.retain(|name, _| !ends(history).any(|it| it.function == *name && it.kind == "ok"));
    attempts
}

fn ends(history: &[Entry]) -> impl Iterator<Item = &Entry> {
    history.iter().filter(|entry| entry.process.is_some() && entry.kind != "invoke")
}

/// The name of the error that the node sent.
fn error_of(end: &Entry) -> Option<&str> {
    end.error.as_deref()?.strip_prefix("[:")?.split(' ').next()
}

fn fate_of(end: &Entry) -> String {
    match error_of(end) {
        Some(name) => format!("got the error {name}"),
        None if end.error.as_deref() == Some(TIMEOUT) => "got no reply in time".to_owned(),
        None => "got a malformed reply".to_owned(),
    }
}
