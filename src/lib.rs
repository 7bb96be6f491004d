//! Synod runs the protocols by which machines agree: Paxos, Raft, PBFT and more. It simulates the network, the clocks and the
//! disks, and it checks each run against the protocol's promises.
//!
//! **A run is a pure function of a scenario.** A scenario names a protocol, a cluster and a random seed, and its script lists
//! requests and faults. The same scenario gives the same run on every machine, so a failure can be stored, replayed and shrunk.
//!
//! Here a Raft cluster stores a value, loses a node, and still knows the value:
//!
//! ```
//! use synod::{BUDGET, Scenario, Verdict};
//!
//! let scenario = Scenario::parse(r#"{
//!     "version": 4, "protocol": "raft", "nodes": 3, "seed": 7, "until_ms": 5000,
//!     "script": [
//!         { "at_ms": 1000, "do": "request", "node": 0, "op": { "put": ["x", 4] } },
//!         { "at_ms": 2000, "do": "crash", "node": 0 },
//!         { "at_ms": 3500, "do": "request", "node": 1, "op": { "get": "x" } }
//!     ]
//! }"#)?;
//! let report = synod::run(&scenario, BUDGET)?;
//! assert_eq!(report.verdict, Verdict::Ok);
//! assert_eq!(report.availability.answered, 2);
//! assert_eq!(report.linearizable, Some(true));
//! # Ok::<(), synod::ScenarioError>(())
//! ```
//!
//! Later releases keep what this documentation shows. Other public items serve Synod's own crates, and change freely.
//!
//! # Where to start
//!
//! | you want to | use | example in the repository |
//! |---|---|---|
//! | run a scenario, at once or step by step | [`run`], [`scenario`], [`sim::Simulation`] | |
//! | write a protocol | [`Protocol`], and a [`Registry`] to run it | `examples/paxos.rs` |
//! | find a bug in a protocol | [`Hunt`] | `examples/own_protocol.rs` |
//! | ask what can happen to Raft's logs or Paxos's votes | [`position`] | |
//! | check a history of a real system | [`check`] | `examples/check_history.rs` |
//! | merge what several people type | [`text::Replica`] | `examples/text.rs` |
//!
//! # How the parts fit
//!
//! A protocol is the code of one node. It has no clock, thread or socket: it receives an input and returns effects. [`base`]
//! defines that contract, and [`protocol`] has Synod's own protocols, which a scenario chooses by name. The simulator, [`sim`],
//! delivers the inputs and performs the effects. [`scenario`] turns a document into a run, and a run into a report. [`hunt`]
//! generates scenarios until one violates a property.
//!
//! # Features
//!
//! All are on by default. To compile less, set `default-features = false` and name the ones that you need.
//!
//! | feature | adds |
//! |---|---|
//! | `runs` | the simulator, scenarios, [`Registry`], two-phase commit and simple CRDTs |
//! | `paxos`, `raft`, `pbft`, `kv`, `locks`, `sequence` | that protocol, and `runs` |
//! | `custom` | nodes whose code comes with the scenario; you supply the interpreter |
//! | `hunt` | the search for violations, and the six protocols above |
//! | `position` | the analysis of positions, with `paxos`, `raft` and `kv` |
//! | `check` | the history checker; it is also a crate of its own, `synod-check` |
//! | `text` | the text CRDT |
//! | `cli` | the program `synod`, with `hunt`, `position` and `check` |

// wasm-pack compiles every test, but the unit tests run only natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

// The derives name their types through `synod`, also in this crate.
extern crate self as synod;

pub mod base;
#[cfg(any(feature = "runs", feature = "check"))]
#[doc(inline)]
pub use synod_check as check;
#[cfg(feature = "hunt")]
pub mod hunt;
#[cfg(feature = "position")]
pub mod position;
#[cfg(feature = "runs")]
pub mod protocol;
#[cfg(feature = "runs")]
pub mod scenario;
#[cfg(feature = "runs")]
pub mod sim;
#[cfg(any(feature = "text", feature = "sequence"))]
pub mod text;
#[cfg(all(target_arch = "wasm32", not(synod_module)))]
#[doc(hidden)]
pub mod web;

pub use base::Protocol;
#[cfg(feature = "hunt")]
pub use hunt::Hunt;
#[cfg(feature = "runs")]
pub use scenario::{BUDGET, Registry, Report, Scenario, ScenarioError, Verdict, run};

/// Compiles the manual's Rust code as a user's crate would. Cargo does the same for `examples` and the checker's README.
#[cfg(doctest)]
#[doc = include_str!("../docs/authoring/protocol.md")]
#[doc = include_str!("../tests/library/names.md")]
struct Manual;

/// Returns the protocols that the bindings in `web` offer.
#[cfg(all(target_arch = "wasm32", not(synod_module), feature = "runs"))]
fn registry() -> Registry {
    Registry::builtin()
}
