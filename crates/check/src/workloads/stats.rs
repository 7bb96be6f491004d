//! Checks that enough operations succeed, whatever their results are.

use super::history::{History, Operation};
use super::problem::{Findings, Problem};
use super::test::Workload;
use crate::read::record::Status;
use synod_types::words::{counted, joined};

/// Each kind of operation that was tried must succeed once.
pub(super) fn check(history: &History<'_>) -> Findings {
    let mut found = Findings::default();
    let mut by_function = Vec::new();
    for &function in history.test.workload.functions() {
        let tried: Vec<&Operation> = history.all(function).collect();
        let Some(&first) = tried.first() else { continue };
        let is_valid = tried.iter().any(|it| it.is_ok());
        let figures = joined(counts(&tried).map(|(name, count)| format!(":{name} {count}")), ", ");
        by_function.push(format!(":{function} {{:valid? {is_valid}, {figures}}}"));
        if !is_valid && function != "crash" {
            let attempts = counted(tried.len(), "attempt");
            let text = format!(
                "No {function} succeeded in {attempts}: {} {}.",
                history.name(first),
                first.failure()
            );
            let promise = "Each kind of request must succeed at least once.";
            found.problems.push(
                Problem::failure(&format!("never-ok-{function}"), promise, text).shown_by([first]),
            );
        }
    }
    for (name, count) in counts(&history.operations.iter().collect::<Vec<_>>()) {
        found.figure(name, count);
    }
    found.figure("by-f", format!("{{{}}}", joined(by_function, ",\n       ")));
    found
}

fn counts(operations: &[&Operation]) -> [(&'static str, usize); 4] {
    let with = |status| operations.iter().filter(|it| it.status == status).count();
    [
        ("count", operations.len()),
        ("ok-count", with(Status::Ok)),
        ("fail-count", with(Status::Fail)),
        ("info-count", with(Status::Unknown)),
    ]
}

pub(super) fn availability(history: &History<'_>) -> Findings {
    let mut found = Findings::default();
    let all = history.operations.len();
    let failed: Vec<&Operation> = history.operations.iter().filter(|it| !it.is_ok()).collect();
    let share = if all == 0 { 1.0 } else { (all - failed.len()) as f64 / all as f64 };
    found.figure("ok-fraction", format!("{:?}", share as f32));
    if let (Some(least), Some(&first)) = (history.test.availability, failed.first())
        && share < least
    {
        let promise = match least < 1.0 {
            true => format!("At least {} % of the requests must succeed.", (100.0 * least) as f32),
            false => "Every request must succeed, also during a fault.".to_owned(),
        };
        let text = format!("{} {}.", history.name(first), first.failure());
        let total = format!("{} of {} did not succeed.", failed.len(), counted(all, "request"));
        found.problems.push(
            Problem::failure("availability", &promise, text)
                .shown_by([first])
                .with_details([total]),
        );
    }
    found
}

/// Maelstrom skips a final read that fails, so that node's state stays unchecked.
pub(super) fn failed_final_read(history: &History<'_>) -> Option<Problem> {
    let failed: Vec<_> = history.final_reads().into_iter().filter(|it| !it.is_ok()).collect();
    let first = *failed.first()?;
    let text = format!(
        "The final read on {} {}, so its state was not checked.",
        history.node(first),
        first.failure()
    );
    let problem = Problem::warning(
        "final-read-failed",
        "After the faults have ended, every node must answer a read.",
        text,
    );
    Some(problem.shown_by([first]).one_of(failed.len(), "such reads"))
}

/// A run in which no program could have given a wrong answer has no verdict.
pub(super) fn nothing_tested(history: &History<'_>) -> Option<Problem> {
    let successes = |function| history.ok(function).count();
    let has_success = history.operations.iter().any(Operation::is_ok);
    let (kind, reason) = match history.test.workload {
        _ if history.operations.is_empty() => ("no-requests", "No client sent a request"),
        _ if !has_success => ("nothing-tested", "No request succeeded"),
        Workload::UniqueIds if successes("generate") < 2 => {
            ("nothing-tested", "The clients got only one id")
        }
        Workload::GCounter | Workload::PnCounter if successes("add") == 0 => {
            ("nothing-tested", "No addition was acknowledged")
        }
        Workload::LinKv if successes("read") + successes("cas") == 0 => {
            ("nothing-tested", "No read or cas succeeded")
        }
        Workload::Kafka if successes("send") == 0 => ("nothing-tested", "No send was acknowledged"),
        _ => return None,
    };
    let text = format!("{reason}, so there is nothing to judge.");
    let promise = "A test needs enough requests to show a wrong answer.";
    Some(Problem::unknown(kind, promise, text).passed_by_maelstrom())
}

/// The client of `synod test` cannot use a reply of the wrong form. It records an unknown outcome, with this error.
pub(super) fn malformed_reply(history: &History<'_>) -> Option<Problem> {
    const ERROR: &str = "indeterminate: The reply to ";
    let is_malformed = |it: &&Operation| it.error.as_str().is_some_and(|it| it.starts_with(ERROR));
    let mut all = history.operations.iter().filter(is_malformed);
    let first = all.next()?;
    let text = format!("{} {}.", history.name(first), first.failure());
    let promise = "A reply must have the type and the keys that its workload names.";
    let problem = Problem::unnoticed("malformed-reply", promise, text).shown_by([first]);
    Some(problem.one_of(1 + all.count(), "such replies"))
}
