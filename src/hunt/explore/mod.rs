//! Searches every run within some bounds. It says that no such run violates a property, or it returns one that does.
//!
//! ```
//! use synod::hunt::explore::{Bounds, Search, Verdict};
//!
//! // Three nodes. Two of them begin one ballot each, and all may crash at any time.
//! let mut bounds = Bounds::new("paxos");
//! bounds.ballots = Some(vec![1, 1, 0]);
//! assert_eq!(Search::new(&bounds)?.finish().verdict, Verdict::Holds);
//!
//! bounds.mutant = Some("acceptor_forgets".into());
//! let found = Search::new(&bounds)?.finish().counterexample.expect("the disk is needed");
//! assert!(!synod::run(&found.scenario, synod::BUDGET)?.violations.is_empty());
//! # Ok::<(), synod::ScenarioError>(())
//! ```
//!
//! [`Search::new`] searches single-decree Paxos and Raft. [`Search::of`] searches your own [`Protocol`](crate::Protocol).
//!
//! # The model
//!
//! The search runs the same cores and the same monitor as the simulator.
//!
//! - A message that was sent may arrive at any later moment, any number of times, or never.
//! - The clock stands still, and a running timer may fire at any moment.
//! - A crash and the restart are one step, between two handlers.
//! - A state has every node in full, all messages so far, and the monitor. States are stored exactly, not as hashes.
//!
//! It checks the monitor's safety properties. It checks neither liveness nor the results that clients get.
//!
//! # The tests
//!
//! - Without [`Reductions`], it counts the states that the TLA+ examples and Stateright publish: 288 and 8,832 for two-phase
//!   commit, and 3,921 for `MCPaxosTiny`. Stateright also counts the same states for Synod's core of Paxos.
//! - Every combination of reductions reaches the same number of monitor states, for Paxos, Raft and random protocols.
//! - Each mutant that a preset shows is found, and its run violates nothing once the rule is back.

// The protocols, and their bounds.
mod bounds;
mod own;
mod paxos;
mod presets;
mod raft;
mod rules;
mod subject;

// From cores to numbers.
mod cache;
mod cores;
mod handler;
mod model;

// The search, which sees only numbers.
mod audit;
mod parallel;
mod pass;
mod reductions;
mod search;
mod states;
mod stations;
mod tables;

// From numbers to a verdict and its scenarios.
mod conclusion;
mod outcome;
mod path;
mod replay;

pub use bounds::Bounds;
pub use outcome::{Cause, Counterexample, Outcome, Progress, Stage, Verdict, Witness};
pub use own::Explorable;
pub use reductions::Reductions;
pub use search::Search;

// Only our own crates need these.
#[doc(hidden)]
pub use presets::presets;
