//! The hunt: it searches for runs that violate a property, and makes a found run small enough to understand.
//!
//! A missing rule often does harm only under a rare order of messages and faults, which nobody finds by playing. Runs are cheap
//! and repeatable, so the hunt tries thousands. It then removes all that the violation does not need.
//!
//! ```
//! use synod::hunt::{Hunt, Order};
//!
//! // Two-phase commit without one of its rules.
//! let order = Order { mutant: Some("aborts_in_doubt".into()), ..Order::new("commit") };
//! let mut hunt = Hunt::new(&order)?;
//! let found = hunt.search(1_000_000)?.expect("the rule is needed");
//! let small = hunt.shrink(&found).scenario;
//! assert!(!synod::run(&small, synod::BUDGET)?.violations.is_empty());
//! # Ok::<(), synod::ScenarioError>(())
//! ```
//!
//! [`Hunt::new_in`] hunts a protocol of your own [`Registry`](crate::Registry).
//!
//! - A `Target` is a protocol, the rule that it leaves out, and the allowed faults. Each protocol says under which
//!   conditions it claims to be safe ([`Core::ground`](crate::base::Core::ground)). A hunt stays within them, so each
//!   violation of a protocol with all its rules is a defect.
//! - A [`Strategy`] makes scenarios: with [random faults](Strategy::Swarm), with [priorities for chains of
//!   messages](Strategy::Pct), by [changing interesting runs](Strategy::Guided), or in
//!   [many orders of a few events](Strategy::Exhaustive).
//! - `try_out` runs a scenario and judges it.
//! - `shrink` makes a scenario with a violation as small as possible.
//! - `no_return` finds the moment from which on the violation was unavoidable.
//! - [`explore`] searches every run of Paxos, Raft or your own protocol within bounds. Only it can say that a property holds.
//!
//! In a *manual* run, each message waits until the script delivers it. A hunt is deterministic: the same seed finds the
//! same run.

mod budget;
mod changes;
mod coverage;
pub mod explore;
mod guided;
mod liveness;
mod manual;
mod no_return;
mod orders;
mod pct;
mod random_walk;
mod rounds;
mod session;
mod shortest_first;
mod shrink;
mod simplify;
mod swarm;
mod trial;

pub use budget::Budget;
pub use session::{Catch, Figures, Hunt, Order, Strategy};
pub use shrink::Shrunk;
pub use trial::Breach;

// Only our own crates need these.
#[doc(hidden)]
pub use {
    coverage::Seen,
    liveness::lone_view_changers,
    no_return::{Fate, no_return},
    orders::{Bounds, End, Reach},
    shrink::{Progress, shrink},
    trial::{Liveness, check_liveness, try_out},
};
