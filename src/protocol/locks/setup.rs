//! The lock manager's test setups: those of Raft, with busy clients that pause now and then.

use super::options::Mutant;
use crate::base::{Draws, Micros, Pace, TestSetup, named};
use serde_json::json;

/// The index of the workload in which clients wait with a timeout.
const IMPATIENT: u64 = 7;

/// Changes Raft's test setup into one for the lock manager.
pub(super) fn setup(mutant: Option<&str>, pace: Pace, rng: &mut Draws, setup: &mut TestSetup) {
    let mutant = named(&Mutant::ALL, mutant);
    let workload = match mutant {
        Some(Mutant::ForgetsWaits) => IMPATIENT,
        // Workloads that write after each grant, so that a write can arrive too late.
        Some(Mutant::NoFencingCheck) => rng.one(&[0, 0, 3]),
        // All workloads but `own_lock`, in which no client waits.
        _ => rng.one(&[0, 1, 2, 3, 4, 5, IMPATIENT]),
    };
    setup.workload = workload as usize;
    setup.nodes = if pace == Pace::ByHand { 3 } else { rng.one(&[3, 3, 5]) };
    setup.hardships.clients = true;
    // No rule that a mutant leaves out is about the members.
    setup.hardships.membership &= mutant.is_none();
    // Leases need clocks that do not jump and whose drift is bounded.
    setup.hardships.jumps = false;
    // There is no limit on the response time, because a request may wait for a holder.
    setup.patience = Micros::ZERO;
    // It takes seconds until sessions expire and paused clients resume.
    setup.of_time = true;
    setup.tail = Micros::from_ms(1_500);
    let ttl = match pace {
        // The lease must end before the client's request times out.
        Pace::Natural if mutant == Some(Mutant::NoFencingCheck) => rng.one(&[150, 300]),
        Pace::Natural => rng.one(&[300, 800, 1_500]),
        Pace::ByHand => 60_000,
    };
    let victim = rng.one(&["youngest", "fewest_locks", "requester"]);
    setup.set("machine", json!({ "ttl_ms": ttl, "victim": victim }));
}
