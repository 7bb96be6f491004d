//! Judges the history of a test with one of Maelstrom's workloads.
//!
//! The figures are Maelstrom's. The verdict is stricter: each answer that the workload's description forbids fails the test,
//! also if Maelstrom does not look for it. Other faults give a warning, or a failure if the test is strict.

mod command_line;
mod counters;
mod echo;
mod ending;
pub(crate) mod file;
mod folder;
mod history;
mod kafka;
mod lin_kv;
mod problem;
mod sets;
mod settling;
mod stalls;
mod stats;
mod stored;
mod test;
#[cfg(test)]
mod tests;
mod txn;
mod unique_ids;
mod values;

pub use folder::{Folder, judge_folder};

// Only our own crates need these.
#[doc(hidden)]
pub use {
    folder::examine_folder,
    problem::{Problem, Severity},
    test::{Test, Workload},
};

use crate::report::judge::CheckOptions;
use crate::report::judgement::Answer;
use history::History;
use synod_types::InvalidValue;
use synod_types::words::joined;

/// The result of a test.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)]
pub struct Analysis {
    /// The verdict.
    pub valid: Answer,
    /// The verdict by Maelstrom's rules.
    pub maelstrom: Answer,
    /// One problem of each kind, the most important first.
    pub problems: Vec<Problem>,
    /// The number of operations that began.
    pub operations: usize,
    /// For sets: the milliseconds until every read had a value, at the quantiles 0, 0.5, 0.95, 0.99 and 1.
    pub stable_latencies: Option<[u64; 5]>,
    /// The entries `:stats`, `:availability` and `:workload` of `results.edn`.
    pub results: String,
}

/// Judges the text of a `history.edn`. Of the options, only the limits of the searches apply.
///
/// ```
/// use synod_check::workloads::{Test, Workload, analyse};
/// use synod_check::{Answer, CheckOptions};
///
/// let history = "{:process 0, :type :invoke, :f :broadcast, :value 7}
///                {:process 0, :type :ok, :f :broadcast, :value 7}
///                {:process 1, :type :invoke, :f :read}
///                {:process 1, :type :ok, :f :read, :value []}";
/// let analysis = analyse(history, &Test::new(Workload::Broadcast), &CheckOptions::default())?;
/// assert_eq!((analysis.valid, &*analysis.problems[0].kind), (Answer::No, "lost"));
/// # Ok::<(), synod_check::InvalidValue>(())
/// ```
///
/// # Errors
/// The text is not a history of the test's workload.
#[doc(hidden)]
pub fn analyse(
    text: &str,
    test: &Test,
    options: &CheckOptions<'_>,
) -> Result<Analysis, InvalidValue> {
    analyse_history(&History::read(text, test)?, options)
}

fn analyse_history(
    history: &History<'_>,
    options: &CheckOptions<'_>,
) -> Result<Analysis, InvalidValue> {
    let mut workload = match history.test.workload {
        Workload::Echo => echo::check(history),
        Workload::UniqueIds => unique_ids::check(history),
        Workload::Broadcast | Workload::GSet => sets::check(history),
        Workload::GCounter | Workload::PnCounter => counters::check(history, options),
        Workload::LinKv => lin_kv::check(history, options),
        Workload::TxnListAppend | Workload::TxnRwRegister => txn::check(history, options)?,
        Workload::Kafka => kafka::check(history),
    };
    if let Some(nothing) = stats::nothing_tested(history) {
        workload.problems.insert(0, nothing);
    }
    workload.problems.extend(stats::malformed_reply(history));
    workload.problems.extend(stalls::check(history));
    // Wrong answers stay before the warnings in a strict test.
    workload.problems.sort_by_key(|problem| problem.severity);
    for problem in &mut workload.problems {
        if history.test.strict && problem.severity == Severity::Warning {
            problem.severity = Severity::Failure;
        }
    }
    let (stats, availability) = (stats::check(history), stats::availability(history));
    let results = joined(
        [stats.edn("stats"), availability.edn("availability"), workload.edn("workload")],
        ",\n ",
    );
    let mut problems = [workload.problems, stats.problems, availability.problems].concat();
    problems.retain(|problem| history.test.expects_progress || !problem.is_about_progress());
    problems.sort_by_key(|problem| problem.severity);
    Ok(Analysis {
        valid: Problem::verdict_of(&problems),
        maelstrom: problem::verdict_of_maelstrom(&problems),
        problems,
        operations: history.operations.len(),
        stable_latencies: workload.stable_latencies,
        results,
    })
}
