//! Raft's test setups: clusters of three to five nodes with all combinations of options.

use super::options::Mutant;
use crate::base::{Draws, Hardships, Micros, Pace, TestSetup, named};
use crate::protocol::machine::{StateMachine, Switches};
use serde_json::Value;

/// The largest clock drift in a hunt, in parts per million. Leases allow for it.
const DRIFT_PPM: u32 = 100_000;

/// A random test setup of Raft with the state machine `M`.
pub(super) fn setup<M: StateMachine>(
    mutant: Option<&str>,
    pace: Pace,
    rng: &mut Draws,
) -> TestSetup {
    let own_mutant = named(&Mutant::ALL, mutant).filter(|_| M::Options::mutants().is_empty());
    let mut setup = random_setup(own_mutant, rng);
    if pace == Pace::ByHand {
        setup.nodes = match own_mutant {
            Some(Mutant::HalfQuorum | Mutant::VotesNotVoters) => rng.one(&[4, 5]),
            Some(Mutant::EarlySingleChange) => 4,
            _ => 3,
        };
        setup.set("election_timeout_ms", vec![100_000, 120_000]);
        setup.set("heartbeat_ms", 90_000);
        // A hunt that fires timers itself fires them early.
        let reads = setup.options.get("reads").and_then(Value::as_str);
        if reads == Some("lease") {
            setup.set("reads", "read_index");
            setup.hardships.timers = true;
        }
        // Sometimes add options that only make elections take longer.
        for option in ["pre_vote", "check_quorum"] {
            let on = rng.between(0, 3) == 0;
            setup.set(option, on);
        }
        // With such long timeouts every node always hears from a leader.
        setup.set("protect_leader", false);
        setup.patience = Micros::ZERO;
    }
    M::ground(mutant, pace, rng, &mut setup);
    setup
}

fn random_setup(mutant: Option<Mutant>, rng: &mut Draws) -> TestSetup {
    let reads = match mutant {
        Some(Mutant::ReadBeforeCommit | Mutant::ReusedReadToken) => "read_index",
        _ => rng.one(&["read_index", "log", "lease"]),
    };
    let no_op = match mutant {
        // The no-op travels with the old entries, and commits them (thesis, section 6.4).
        Some(Mutant::OldTermCommit | Mutant::ReadBeforeCommit | Mutant::MatchOwnLast) => false,
        // The old entry keeps its majority until the change has reached the others.
        Some(Mutant::EarlySingleChange) => false,
        _ => rng.between(0, 4) > 0,
    };
    let membership = mutant == Some(Mutant::EarlySingleChange) || (mutant.is_none() && rng.coin());
    let snapshots: &[u32] = match mutant {
        Some(Mutant::OldSnapshot | Mutant::CommitOwnLast) => &[3, 20],
        _ => &[0, 3, 20],
    };
    let mut setup = TestSetup {
        nodes: rng.one(&[3, 3, 4, 5]),
        hardships: Hardships {
            // A lease relies on followers that do not start elections early.
            timers: reads != "lease",
            jumps: reads != "lease",
            drift_ppm: DRIFT_PPM,
            membership,
            ..Hardships::default()
        },
        ..TestSetup::default()
    };
    setup.set("pre_vote", rng.coin());
    setup.set("check_quorum", rng.coin());
    setup.set("protect_leader", mutant.is_none() && rng.coin());
    setup.set("no_op", no_op);
    setup.set("reads", reads);
    setup.set("lease_drift_ppm", DRIFT_PPM);
    let batches: &[u32] = match mutant {
        Some(Mutant::OldTermCommit) => &[1],
        _ => &[1, 4, 64],
    };
    setup.set("batch", rng.one(batches));
    setup.set("window", rng.one(&[1, 2, 8]));
    setup.set("fast_backtrack", rng.coin());
    setup.set("snapshot_every", rng.one(snapshots));
    match mutant {
        // From an even number of nodes, two changes at once lead to majorities without a common node.
        Some(Mutant::EarlySingleChange) => {
            setup.nodes = 4;
            setup.of_members = true;
            // A hunt that decides the order of events hardly ever has two leaders and two changes.
            setup.of_time = true;
            setup.set("pre_vote", false);
            setup.set("check_quorum", false);
        }
        Some(Mutant::NoRandomTimeout | Mutant::NoRearm) => {
            setup.nodes = rng.one(&[2, 3, 4, 5]);
            setup.set("no_op", true);
            check_response_time(&mut setup, rng);
        }
        // Without a no-op, reads wait for the first write of the term.
        _ if no_op && !membership && rng.between(0, 3) == 0 => {
            check_response_time(&mut setup, rng);
        }
        _ => {}
    }
    setup
}

/// With one entry for each message and one message at a time, repeated requests may arrive faster than
/// the leader handles them. So a limit on the response time needs larger batches.
fn check_response_time(setup: &mut TestSetup, rng: &mut Draws) {
    setup.set("batch", rng.one(&[4, 64]));
    setup.check_response_time(rng);
}
