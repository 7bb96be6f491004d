//! A lock manager with leases, queues, fencing tokens and deadlock detection, replicated by
//! [Raft](super::raft).
//!
//! Clients on different machines want to take turns at a resource. But a holder can crash, and would then keep its lock
//! for ever. So a lock is only lent, for a limited time: a *lease*.
//!
//! A client that acquires a lock has a session, which its requests renew. When the session expires,
//! the service releases the client's locks. A service cannot distinguish a dead client from a slow
//! one. So each grant has a *fencing token*, which is greater than all earlier ones. A protected
//! resource refuses a token that is older than one it has seen. Tokens provide safety, and leases
//! provide liveness.
//!
//! For example, client A gets token 1, and then stalls. Its lease expires, and B gets token 2 and writes. A wakes
//! up, and believes that it still holds the lock. The resource has seen token 2, and refuses A's write.
//!
//! Clients that hold one lock and wait for another can also form a cycle, a *deadlock*. `waits.rs` finds it, and the
//! table then refuses one request of that cycle.
//!
//! What must stay true: the table never has holders in conflicting modes, a lock's tokens only grow, and each deadlock
//! that is reported is real.
//!
//! The [lock table](LockTable) is a deterministic state machine without a clock. The leader detects
//! timeouts by its own clock ([`Clocks`]) and proposes a log entry for each. Only that entry
//! changes the table. A waiting request gets its result from a later entry, and the leader at that
//! time responds.
//!
//! Raft knows nothing of locks: `protocol/machine` connects the two. Every replica reports the same facts when it applies an
//! entry, and only the leader's are shown. A new leader may repeat facts of entries that it did not know to be committed.
//!
//! Sources: Gray and Cheriton, *Leases*, SOSP 1989; Burrows, *The Chubby lock service*, OSDI 2006;
//! Kleppmann, *How to do distributed locking*, 2016; Gray and Reuter, *Transaction Processing*, 1993,
//! chapters 7 and 8; Holt, *Some deadlock properties of computer systems*, 1972.
//!
//! - [`LockOp`], [`LockOutput`], [`Error`]: requests and responses. [`Memory`]: a client's state.
//! - [`Fact`]: what the table reports. [`LockWatch`]: checks the facts.
//! - [`Options`]: the settings. [`Mutant`]: the lock manager with one rule left out.
//!
//! Simplifications: the protected resources are a separate part of the same replicated state as the
//! locks, unless a scenario sets `"design": "separate_storage"`. A client has one operation at a
//! time. An upgraded lock stays exclusive until it is released.

mod broken;
mod client;
mod clocks;
mod committed;
mod design;
mod designed;
mod fact;
pub(super) mod facts;
mod invariants;
mod mutant;
mod op;
mod options;
mod oracle;
mod queue;
mod release;
mod resource;
mod rule_names;
mod session;
mod setup;
mod storage;
#[cfg(not(target_arch = "wasm32"))]
pub mod stored;
mod table;
mod timeouts;
mod trie;
mod view;
mod waits;
mod wrapper;

pub use client::{Memory, Stamp};
pub use clocks::Clocks;
pub use clocks::Dials;
pub(crate) use designed::Designed;
pub use fact::Fact;
pub(crate) use fact::WaitEnd;
pub use invariants::LockWatch;
pub(crate) use op::Seen;
pub use op::{COUNT_MAX, Error, LockOp, LockOutput, Mode, NAME_MAX, TTL_MAX, Terms};
pub use options::{Mutant, Options, Victim};
use rule_names::Rule;
pub(crate) use session::Place;
pub use session::{Hold, Session, Wait, Waiter};
pub use table::{Lock, LockTable};

use super::machine::{Answer, StateMachine, Step};
use super::raft::Raft;
use crate::base::{ClientId, Draws, Micros, Pace, RequestId, TestSetup, explain};

/// The lock manager: Raft over a lock table.
pub type Locks = Raft<LockTable>;

impl StateMachine for LockTable {
    type Op = LockOp;
    type Output = LockOutput;
    type Options = Options;
    type Fact = Fact;
    type Watch = LockWatch;
    type Clocks = Clocks;
    type Dials = Dials;
    type Memory = Memory;
    type Stamp = Stamp;

    const MODEL: Option<&'static str> = None;

    const WORKLOADS: &'static [&'static str] = client::WORKLOADS;

    fn apply(
        &mut self,
        step: &mut Step<'_, LockTable>,
        id: RequestId,
        op: &LockOp,
    ) -> Answer<LockOutput> {
        // Replicas must agree, so their own clocks play no part.
        if !step.options.is(Mutant::ExpiresByOwnClock) {
            self.execute(step, id, op)
        } else {
            self.execute_by_own_clock(step, id, op)
        }
    }

    fn is_read(op: &LockOp) -> bool {
        matches!(op, LockOp::Read(_) | LockOp::Inspect(_))
    }

    fn query(&self, op: &LockOp) -> LockOutput {
        self.read(op)
    }

    fn restored(&mut self, options: &Options) {
        if options.is(Mutant::ForgetsTokens) {
            explain::left_out(|| self.token > 0);
            self.token = 0;
        }
    }

    fn take_office(last: u64) -> Clocks {
        Clocks::new(last)
    }

    fn due(&self, options: &Options, clocks: &mut Clocks, now: Micros) -> Vec<LockOp> {
        clocks.due(self, options, now)
    }

    fn hear(&self, clocks: &mut Clocks, client: ClientId, now: Micros) {
        clocks.on_retry(client, now);
    }

    fn dials(&self, _: &Options, clocks: &Clocks, now: Micros) -> Dials {
        clocks.dials(self, now)
    }

    fn ground(mutant: Option<&str>, pace: Pace, rng: &mut Draws, setup: &mut TestSetup) {
        setup::setup(mutant, pace, rng, setup);
    }

    fn workload(
        workload: usize,
        memory: &Memory,
        client: ClientId,
        n: u64,
        rng: &mut Draws,
    ) -> LockOp {
        client::workload(workload, memory, client, n, rng)
    }

    fn stamp(memory: &Memory, op: Option<&LockOp>) -> Stamp {
        memory.stamp(op)
    }

    fn show_stamp(stamp: &Stamp) -> serde_json::Value {
        let Some((token, until)) = stamp.trusts else { return serde_json::Value::Null };
        serde_json::json!({ "token": token, "lease_until_ms": until.as_ms() })
    }

    fn client_clock(
        options: &Options,
        memory: &mut Memory,
        now: Micros,
        asks: bool,
        drift_ppm: u32,
    ) {
        memory.read_clock(options, now, asks, drift_ppm);
    }

    fn told(memory: &mut Memory, output: &LockOutput) {
        memory.on_response(output);
    }
}
