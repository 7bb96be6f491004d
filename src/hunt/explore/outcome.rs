//! What a search reports, while it works and at its end.

use crate::scenario::Scenario;
use serde::Serialize;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Outcome {
    /// The verdict.
    pub verdict: Verdict,
    /// Why the search is unfinished, if it is.
    pub cause: Option<Cause>,
    /// The verdict in words.
    pub headline: &'static str,
    /// One or two sentences on the verdict.
    pub summary: String,
    /// The bounds in sentences.
    pub within: Vec<String>,
    /// What else a reader must know to trust the verdict.
    pub notes: Vec<String>,
    /// The properties that were checked.
    pub properties: Vec<String>,
    /// The final counts, without those of the search for a shorter counterexample.
    pub progress: Progress,
    /// The run that violates a property, if the verdict is [`Verdict::Violated`].
    pub counterexample: Option<Counterexample>,
    /// A run in which the protocol achieves something, if the verdict is [`Verdict::Holds`].
    pub witness: Option<Witness>,
}

/// What a search has shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// A run violates a property, and the simulator has replayed it.
    Violated,
    /// No run within the bounds violates a property. Larger runs still may.
    Holds,
    /// The search has shown neither.
    Unfinished,
}

impl Verdict {
    pub(super) fn headline(self) -> &'static str {
        match self {
            Verdict::Violated => "Violated",
            Verdict::Holds => "Holds within these bounds",
            Verdict::Unfinished => "Unfinished",
        }
    }
}

/// Why a search is unfinished.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// It reached its limit of memory.
    Memory,
    /// The caller stopped it.
    Stopped,
    /// A node's state grows without end.
    Endless,
    /// A handler depends on the clock.
    Clock,
    /// A handler uses a random number for more than a delay.
    Chance,
    /// No run achieves anything, so the absence of a violation says nothing.
    NoWitness,
    /// The simulator did not confirm a run that the search found.
    NotReplayed,
}

/// A run that violates a property.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Counterexample {
    /// The run, with manual delivery.
    pub scenario: Scenario,
    /// The property's name.
    pub property: String,
    /// The simulator's sentence on the violation.
    pub text: String,
    /// The number of deliveries, timeouts, requests and restarts. The script has further entries for crashes and copies.
    pub steps: usize,
    /// Whether the search has shown that no run within the bounds violates a property in fewer steps.
    pub is_shortest: bool,
}

/// A run in which the protocol achieves something. It shows that the bounds leave room for that.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Witness {
    /// The run, with manual delivery.
    pub scenario: Scenario,
    /// The simulator's sentence on the achievement.
    pub text: String,
    /// The number of deliveries, timeouts, requests and restarts.
    pub steps: usize,
}

/// How far a search has come. No count depends on the number of threads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// What the search is doing.
    pub stage: Stage,
    /// The number of the pass, from 1. A new pass begins if the last one has dropped a message too early.
    pub pass: usize,
    /// The states of this pass.
    pub states: usize,
    /// How many of them are not expanded yet.
    pub waiting: usize,
    /// How many of them are at each depth. The first level has the initial state.
    pub levels: Vec<usize>,
    /// The distinct states of the monitor in this pass.
    pub facts: usize,
    /// The states of all passes.
    pub visited: usize,
    /// The distinct pairs of a node's state and an input.
    pub handler_calls: usize,
    /// An estimate of the memory in use, in megabytes.
    pub memory_mb: usize,
}

/// What a search is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// It expands states.
    Searching,
    /// It checks that no dropped message could have mattered.
    Checking,
    /// It has found a violation, and looks for a shorter one.
    Shortening,
    /// It has ended.
    Done,
}
