//! The notes of a report: what a run has skipped or could not check. Each is a sentence without its last full stop.

use super::expect::Expect;
use super::format::Scenario;
use super::registry::Registry;
use super::report::{Report, Verdict};
use crate::sim::IdleEntry;

pub(super) const UNDECIDED: &str =
    "Linearizability is undecided: the search for an order of the operations reached its limit";

pub(super) fn no_effect(IdleEntry { at, text, reason, .. }: IdleEntry) -> String {
    format!("The script entry “{text}” at {} ms had no effect: {reason}", at.as_ms())
}

/// Completes the report on a run that has ended: compares it with the expectations, and leaves out the checks that the scenario
/// turns off, or that hold only because they match nothing.
pub(super) fn conclude(registry: &Registry, scenario: &Scenario, report: &mut Report) {
    let mut expect = scenario.expect.clone().unwrap_or_default();
    if !scenario.invariants {
        let note = "The properties were not checked: the scenario turns them off".to_owned();
        // A scenario that expects only other things has said what to check.
        let asks_for_properties = expect.violated.take().is_some();
        match asks_for_properties || expect == Expect::default() {
            true => report.leave_out(note),
            false => report.notes.push(note),
        }
    }
    if expect.linearizable == Some(true) && report.availability.answered == 0 {
        report.leave_out("expect.linearizable proves nothing: no request was answered".to_owned());
    }
    if expect.answered.is_some() && report.availability.asked == 0 {
        report.leave_out("expect.answered proves nothing: no request was made".to_owned());
    }
    for (place, expected) in expect.milestones.iter().enumerate() {
        let kind = &expected.kind;
        let of_kind = || report.milestones.iter().filter(|fact| fact.kind == *kind);
        if of_kind().next().is_none() {
            let known = registry.facts_of(&scenario.protocol);
            if !known.is_empty() && known.iter().all(|fact| fact.name != kind) {
                report.leave_out(format!(
                    "expect.milestones[{place}] matches nothing: this protocol has no facts of the kind `{kind}`"
                ));
            }
        } else if let Some(words) = &expected.says
            && *expected.counts().start() == 0
            && !of_kind().any(|fact| fact.text.contains(words))
        {
            report.notes.push(format!(
                "expect.milestones[{place}] holds because no sentence has the words “{words}”. \
                 The sentence may have been reworded, so match its fields with expect.facts"
            ));
        }
    }
    // A search that has reached its limit contradicts no expectation. It is left out already.
    expect.linearizable.take_if(|_| report.model.is_some() && report.linearizable.is_none());
    report.unmet = expect.unmet(report, scenario.clients.count);
    if !report.unmet.is_empty() && report.verdict != Verdict::Violated {
        report.verdict = Verdict::Unmet;
    }
}
