//! The state that protocols replicate: a deterministic state machine, and the clients' sessions,
//! which keep a retried operation from running twice. `KvMachine` is the machine with named
//! registers.

pub(super) mod registers;
mod sessions;
mod traits;

pub use sessions::INTERNAL;
pub use traits::{Answer, Described, Fact, NoFact, Service, StateMachine, Step, Switches, Watch};

// Only our own crates need these.
#[doc(hidden)]
pub use {
    registers::{KvMachine, KvOp, KvOutput},
    sessions::{Outcome, Replicated, Session},
};
