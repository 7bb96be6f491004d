//! Scenarios and their reports, and the registry of protocols.
//!
//! [`run`] turns a [`Scenario`] into its [`Report`]. [`build`] turns it into a [`Simulation`] that you advance step by step.
//! [`Opened`] goes from a document to a simulation, and says what it had to assume about an older document. These use Synod's
//! own protocols; a [`Registry`] does the same for yours. `docs/reference/scenario.md` in the repository describes the format.
//!
//! ```
//! use synod::scenario::{BUDGET, Scenario, Verdict, run};
//!
//! let scenario = Scenario::parse(r#"{ "protocol": "raft", "nodes": 3, "until_ms": 2000 }"#)?;
//! assert_eq!(run(&scenario, BUDGET)?.verdict, Verdict::Ok);
//! # Ok::<(), synod::scenario::ScenarioError>(())
//! ```

use crate::base::{InvalidValue, Micros};
use crate::sim::Simulation;

pub(crate) mod builtin;
mod expect;
mod export;
mod facts;
mod format;
mod history;
mod info;
mod notes;
mod opened;
mod registered;
mod registry;
mod report;
mod versions;

pub use crate::base::ScenarioError;
pub use expect::{Expect, ExpectNode, ExpectResult, ExpectTally};
pub use facts::{ExpectFact, ExpectMilestone};
pub use format::{Network, Scenario, ScriptEntry};
pub use info::ProtocolInfo;
pub use opened::Opened;
pub use registry::Registry;
pub use report::{Availability, Latency, Report, Verdict};
pub use versions::EarlierDefault;

// Only our own crates need these.
#[cfg(feature = "hunt")]
#[doc(hidden)]
pub use history::contradicts;
#[doc(hidden)]
pub use {
    builtin::{builtin_protocol, builtin_protocol_for_runs},
    export::TraceExport,
    format::{FORMAT_VERSION, SCRIPT_MAX, read_action, read_entries},
    report::{check_history, script_notes},
    versions::earlier_rules,
};

/// The default limit of events and messages in a run: about 250 MB of trace.
pub const BUDGET: u32 = 4_000_000;

/// Returns the names of the built-in protocols that can run, in the order in which the page lists them.
#[doc(hidden)]
pub fn protocols() -> impl Iterator<Item = &'static str> {
    builtin::registry().protocols()
}

/// Describes a built-in protocol: its roles, messages, options and mutants.
///
/// # Errors
/// There is no protocol of that name.
#[doc(hidden)]
pub fn describe(name: &str) -> Result<ProtocolInfo, ScenarioError> {
    builtin::registry().describe(name)
}

/// Builds the run of a scenario at time zero. `budget` is its maximum number of events and messages.
///
/// # Errors
/// The scenario does not fit its protocol.
pub fn build(scenario: &Scenario, budget: u32) -> Result<Box<dyn Simulation>, ScenarioError> {
    builtin::registry().build(scenario, budget)
}

/// Runs a scenario to its end.
///
/// # Errors
/// The scenario does not fit its protocol, or its run has more than `budget` events and messages.
pub fn run(scenario: &Scenario, budget: u32) -> Result<Report, ScenarioError> {
    builtin::registry().run(scenario, budget)
}

/// Continues a run until its end, and reports on it.
///
/// # Errors
/// When the run is longer than its budget.
#[doc(hidden)]
pub fn finish(mut run: Box<dyn Simulation>, until: Micros) -> Result<Report, ScenarioError> {
    advance(run.as_mut(), until)?;
    Ok(Report::at_end(run.as_ref(), &|_| true))
}

fn advance(run: &mut dyn Simulation, until: Micros) -> Result<(), InvalidValue> {
    run.advance(until).map_err(|over| {
        let expected = format!("a run of at most {} events and messages", over.budget);
        InvalidValue::new("until_ms", format!("more than that by {} ms", over.at), expected)
    })
}

/// Reports on a run up to its current time.
#[doc(hidden)]
pub fn report(run: &dyn Simulation) -> Report {
    Report::of(run, &|_| true)
}
