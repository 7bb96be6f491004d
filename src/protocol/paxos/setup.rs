//! The test setups of Paxos for the search for counterexamples: small clusters of both modes, with
//! quorums that overlap.

use super::options::Mutant;
use crate::base::{Draws, Hardships, Micros, Pace, TestSetup, named};

/// Indexes into the core's list of workloads.
const REGISTER: usize = 0;
const PROPOSALS: usize = 4;

/// A random test setup. With a mutant, it is one in which the missing rule matters.
pub(super) fn setup(mutant: Option<&str>, pace: Pace, rng: &mut Draws) -> TestSetup {
    let mutant = named(&Mutant::ALL, mutant);
    let single = match mutant {
        Some(
            Mutant::GapsUnasked
            | Mutant::SkipsHoles
            | Mutant::LeaseNotHonoured
            | Mutant::LeaseFromAnswer,
        ) => false,
        Some(_) => true,
        None => rng.coin(),
    };
    let mut setup = if single { single_decree(mutant, pace, rng) } else { multi(mutant, rng) };
    if pace == Pace::ByHand {
        setup.set("ballot_timeout_ms", 100_000);
        setup.set("back_off_ms", vec![100_000, 100_000]);
        setup.set("ask_ms", 0);
        setup.set("election_timeout_ms", vec![100_000, 120_000]);
        setup.set("heartbeat_ms", 90_000);
        setup.patience = Micros::ZERO;
    }
    setup
}

/// Sets a number of acceptors, and quorums that overlap.
fn quorums(setup: &mut TestSetup, rng: &mut Draws) {
    let acceptors = if rng.between(0, 3) == 0 { 3 } else { setup.nodes };
    setup.set("acceptors", acceptors);
    if rng.coin() {
        let first = rng.between(1, u64::from(acceptors)) as u16;
        setup.set("phase1_quorum", first);
        setup.set("phase2_quorum", acceptors + 1 - first);
    }
}

fn single_decree(mutant: Option<Mutant>, pace: Pace, rng: &mut Draws) -> TestSetup {
    let sizes: &[u16] = match (mutant, pace) {
        (Some(Mutant::HalfQuorum), _) => &[4],
        (Some(Mutant::RoundNotPersisted), Pace::ByHand) => &[4],
        (Some(Mutant::MostFrequent | Mutant::VotesNotVoters), Pace::ByHand) => &[5],
        (_, Pace::ByHand) => &[3],
        _ => &[3, 4, 5],
    };
    let mut setup = TestSetup {
        nodes: rng.one(sizes),
        workload: PROPOSALS,
        hardships: Hardships::ASYNCHRONOUS,
        ..TestSetup::default()
    };
    setup.set("mode", "single");
    let learners = match mutant {
        Some(Mutant::CountsValues) => "everybody",
        _ => rng.one(&["proposer", "proposer", "everybody"]),
    };
    setup.set("learners", learners);
    match (mutant, pace) {
        (Some(Mutant::RoundNotPersisted), Pace::ByHand) => {
            setup.set("acceptors", 3);
            // To propose twice in one ballot, the proposer needs promises from other acceptors.
            if rng.coin() {
                setup.set("phase1_quorum", 1);
                setup.set("phase2_quorum", 3);
            }
        }
        (_, Pace::ByHand) => {}
        _ => {
            // This mutant differs only where a quorum is a majority.
            if mutant != Some(Mutant::HalfQuorum) {
                quorums(&mut setup, rng);
            }
            setup.set("repromise", rng.coin());
            setup.set("ballot_timeout_ms", rng.one(&[30, 100]));
            if rng.between(0, 3) == 0 {
                setup.check_response_time(rng);
            }
        }
    }
    setup
}

fn multi(mutant: Option<Mutant>, rng: &mut Draws) -> TestSetup {
    let lease = matches!(mutant, Some(Mutant::LeaseNotHonoured | Mutant::LeaseFromAnswer));
    let reads = if lease { "lease" } else { rng.one(&["log", "lease"]) };
    let mut setup = TestSetup {
        nodes: if lease { 3 } else { rng.one(&[3, 4, 5]) },
        workload: REGISTER,
        hardships: Hardships { jumps: reads != "lease", ..Hardships::ASYNCHRONOUS },
        ..TestSetup::default()
    };
    setup.of_time = lease;
    if !lease {
        quorums(&mut setup, rng);
    }
    setup.set("repromise", rng.coin());
    setup.set("learners", rng.one(&["proposer", "everybody"]));
    setup.set("reads", reads);
    setup.set("lease_drift_ppm", setup.hardships.drift_ppm);
    setup.set("snapshot_every", rng.one(&[0, 3, 20]));
    if rng.between(0, 3) == 0 {
        setup.check_response_time(rng);
    }
    setup
}
