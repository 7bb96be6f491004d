//! The report: the results of a run.

use super::history::judge;
use super::notes;
use crate::base::{Micros, NodeId};
use crate::sim::{
    Counts, IdleEntry, MilestoneRecord, NodeDetail, Operation, Outage, RequestStatus, Simulation,
    Tally, Timings, ViolationRecord,
};
use serde::Serialize;

/// The results of a run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Report {
    /// A hash of all that happened, in hexadecimal: equal for equal runs on every machine.
    pub trace_hash: String,
    /// The moment up to which the run is reported, in milliseconds.
    #[serde(rename = "end_ms")]
    pub end: Micros,
    /// How much happened.
    pub counts: Counts,
    /// The protocol's facts, in order.
    pub milestones: Vec<MilestoneRecord>,
    /// The clients' requests and responses, in order of the calls.
    pub history: Vec<Operation>,
    /// The result. Only `ok` means that the whole script was played, and that each check has run and holds.
    pub verdict: Verdict,
    /// The violations, in order.
    pub violations: Vec<ViolationRecord>,
    /// What the protocol counts that is no violation.
    pub tallies: Vec<Tally>,
    /// The sequential model that the clients' history is checked against; null where there is none.
    pub model: Option<String>,
    /// Whether the clients' history is linearizable; null where the protocol promises nothing of
    /// the kind, or where the search for an order ran out of its budget.
    pub linearizable: Option<bool>,
    /// Why it is not, in one plain sentence.
    pub blame: Option<String>,
    /// The place in `history` of the operation whose answer no order explains.
    pub blamed: Option<usize>,
    /// How well the clients were served.
    pub availability: Availability,
    /// What the run has skipped, assumed or could not check, such as script entries without an effect.
    pub notes: Vec<String>,
    /// The entries of the script that were skipped, and the checks that could not be made. With any, the verdict is not `ok`.
    pub left_out: Vec<String>,
    /// The scenario's expectations that the run does not meet.
    pub unmet: Vec<String>,
    /// Every node in the end.
    #[serde(rename = "final")]
    pub final_nodes: Vec<NodeDetail>,
}

/// The verdict on the clients' history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct HistoryVerdict {
    pub linearizable: Option<bool>,
    pub blame: Option<String>,
    pub blamed: Option<usize>,
}

/// A run in one word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Everything was checked, and nothing is violated.
    Ok,
    /// A property is violated, or the clients' history is not linearizable.
    Violated,
    /// No violation was found, but an expectation is not met: see `unmet`.
    Unmet,
    /// No violation was found, but something was left out: see `left_out`.
    Undecided,
}

/// How well the clients were served.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Availability {
    /// How many requests were made.
    pub asked: usize,
    /// How many were answered.
    pub answered: usize,
    /// The share answered, from 0 to 1; 1 when none were made.
    pub answered_share: f64,
    /// The latencies of those answered, in milliseconds; null when there are none.
    #[serde(rename = "latency_ms")]
    pub latency: Option<Latency>,
    /// The longest time without an answer; null when no request was made.
    pub outage: Option<Outage>,
}

/// Percentiles of latency, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Latency {
    /// Half took no longer.
    pub p50: Micros,
    /// Nine in ten took no longer.
    pub p90: Micros,
    /// Ninety-nine in a hundred took no longer.
    pub p99: Micros,
    /// None took longer.
    pub max: Micros,
}

/// The part of a [`Report`] that judges the clients' history. It costs far less than the whole report.
#[derive(Clone, Debug, Serialize)]
pub struct HistoryCheck {
    /// See [`Report::linearizable`].
    pub linearizable: Option<bool>,
    /// See [`Report::blame`].
    pub blame: Option<String>,
    /// See [`Report::blamed`].
    pub blamed: Option<usize>,
    /// The history, if an operation is blamed; otherwise empty.
    pub history: Vec<Operation>,
    /// What could not be checked, here or by the protocol's monitor.
    pub notes: Vec<String>,
}

impl HistoryCheck {
    fn of(run: &dyn Simulation, history: &[Operation]) -> HistoryCheck {
        let judged = run.model().map(|model| judge(model, history).unwrap_or_default());
        let is_undecided = judged.as_ref().is_some_and(|judged| judged.linearizable.is_none());
        let undecided = is_undecided.then(|| notes::UNDECIDED.to_owned());
        let notes = undecided.into_iter().chain(run.unchecked()).collect();
        let HistoryVerdict { linearizable, blame, blamed } = judged.unwrap_or_default();
        HistoryCheck { linearizable, blame, blamed, history: Vec::new(), notes }
    }
}

/// Checks the clients' history up to the moment that `run` shows.
pub fn check_history(run: &dyn Simulation) -> HistoryCheck {
    let history = run.model().map_or_else(Vec::new, |_| run.history());
    let check = HistoryCheck::of(run, &history);
    if check.blamed.is_some() { HistoryCheck { history, ..check } } else { check }
}

/// A note for each entry of the script that has been played without an effect.
pub fn script_notes(run: &dyn Simulation) -> Vec<String> {
    run.idle_entries().into_iter().map(notes::no_effect).collect()
}

impl Report {
    /// Reports on `run` up to the moment it shows. It lists the milestones of the kinds that `lists` accepts.
    pub(super) fn of(run: &dyn Simulation, lists: &dyn Fn(&str) -> bool) -> Report {
        let position = run.position();
        let violations: Vec<_> =
            run.violations().into_iter().filter(|v| v.event < position).collect();
        let history = run.history();
        let HistoryCheck { linearizable, blame, blamed, notes: unchecked, .. } =
            HistoryCheck::of(run, &history);
        let broken = !violations.is_empty() || linearizable == Some(false);
        let ids = NodeId::first(run.nodes());
        let mut report = Report {
            trace_hash: format!("{:016x}", run.trace_hash()),
            end: run.now(),
            counts: run.counts(),
            milestones: run.some_milestones(lists),
            verdict: if broken { Verdict::Violated } else { Verdict::Ok },
            violations,
            tallies: run.tallies(),
            model: run.model().map(str::to_owned),
            linearizable,
            blame,
            blamed,
            availability: Availability::of(&run.timings(None)),
            history,
            notes: run.exemptions(),
            left_out: Vec::new(),
            unmet: Vec::new(),
            final_nodes: ids.filter_map(|id| run.node(id)).collect(),
        };
        unchecked.into_iter().for_each(|note| report.leave_out(note));
        report.note_idle(run.idle_entries());
        report
    }

    /// Reports on a run that will not go on. The rest of its script has had no effect.
    pub(super) fn at_end(run: &dyn Simulation, lists: &dyn Fn(&str) -> bool) -> Report {
        let mut report = Report::of(run, lists);
        report.note_idle(run.later_entries());
        report
    }

    fn note_idle(&mut self, entries: Vec<IdleEntry>) {
        for entry in entries {
            match entry.is_skipped {
                true => self.leave_out(notes::no_effect(entry)),
                false => self.notes.push(notes::no_effect(entry)),
            }
        }
    }

    /// Notes something that was skipped or not checked. The run can then no longer pass.
    #[doc(hidden)]
    pub fn leave_out(&mut self, note: String) {
        self.notes.push(note.clone());
        self.left_out.push(note);
        if self.verdict == Verdict::Ok {
            self.verdict = Verdict::Undecided;
        }
    }
}

impl Availability {
    /// The figures of the requests that [`Simulation::timings`] returns.
    pub fn of(Timings { requests, outage }: &Timings) -> Availability {
        let answered = requests.iter().filter(|it| it.status == RequestStatus::Answered);
        let mut spans: Vec<Micros> =
            answered.filter_map(|it| Some(it.end?.1.since(it.call.1))).collect();
        spans.sort_unstable();
        let (asked, answered) = (requests.len(), spans.len());
        let part = |hundredths: usize| spans[(answered * hundredths).div_ceil(100).max(1) - 1];
        Availability {
            asked,
            answered,
            answered_share: if asked == 0 { 1.0 } else { answered as f64 / asked as f64 },
            latency: (answered > 0).then(|| Latency {
                p50: part(50),
                p90: part(90),
                p99: part(99),
                max: part(100),
            }),
            outage: *outage,
        }
    }
}
