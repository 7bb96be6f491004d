//! The clusters in which a hunt tests PBFT: four to seven replicas, of which up to f misbehave,
//! lose their disk or have a twin.

use super::options::Mutant;
use crate::base::{Draws, Hardships, Micros, Pace, TestSetup, named};

/// Chooses a random test setup.
pub(super) fn setup(mutant: Option<&str>, pace: Pace, rng: &mut Draws) -> TestSetup {
    let mutant = match named(&Mutant::ALL, mutant) {
        // Without the commit phase, the same faults matter as with too few commits.
        Some(Mutant::NoCommitPhase) => Some(Mutant::SmallCommitQuorum),
        other => other,
    };
    let replicas: u16 = match (mutant, pace) {
        (None, Pace::Natural) => rng.one(&[4, 4, 4, 5, 6, 7]),
        _ => 4,
    };
    let faults = (replicas - 1) / 3;
    // Two copies of one replica with one key count as one faulty replica (Twins, 2021). The other
    // mutants show only if a replica lies, and a twin would take its place.
    let allows_twins = matches!(
        mutant,
        None | Some(Mutant::DropsPrepared | Mutant::LowestViewWins | Mutant::SmallCommitQuorum)
    );
    let twins: Vec<u16> = match rng.between(0, 3) {
        0 if allows_twins => vec![rng.between(0, u64::from(replicas) - 1) as u16],
        _ => Vec::new(),
    };
    let conducts: &[&str] = match mutant {
        Some(Mutant::ProofsUnchecked) => &["forge", "lie_view_change"],
        Some(Mutant::NewViewUnchecked) => &["lie_view_change"],
        _ => &[],
    };
    // A stable checkpoint would discard the two certificates for one number that this mutant needs.
    let intervals: &[u32] = match mutant {
        Some(Mutant::LowestViewWins) => &[10],
        _ => &[2, 5, 10],
    };
    let interval = rng.one(intervals);
    let mut setup = TestSetup {
        nodes: replicas + twins.len() as u16,
        hardships: Hardships {
            liars: faults - (twins.len() as u16).min(faults),
            ..Hardships::ASYNCHRONOUS
        },
        lying: (!twins.is_empty()).then_some(("twins", twins.len() as u16)),
        conducts,
        ..TestSetup::default()
    };
    // Signatures take twenty times as long. Only with them do view changes contain proofs.
    let signed = match mutant {
        Some(Mutant::ProofsUnchecked) => true,
        Some(Mutant::LowestViewWins) => false,
        _ => rng.between(0, 7) == 0,
    };
    setup.set("auth", if signed { "signatures" } else { "macs" });
    setup.set("checkpoint_interval", interval);
    setup.set("window", interval * rng.one(&[1, 2, 3]));
    setup.set("read_only", rng.between(0, 3) == 0);
    setup.set("twins", twins);
    match (mutant, pace) {
        (_, Pace::ByHand) => {
            setup.set("view_timeout_ms", 100_000);
            setup.set("status_ms", 100_000);
        }
        (Some(Mutant::NoDoubling), _) => {
            setup.set("view_timeout_ms", 120);
            setup.set("status_ms", 1_000);
            setup.set("read_only", false);
            setup.latency = Some(rng.one(&[[150, 150], [100, 160], [5, 15]]));
            setup.patience = Micros::from_ms(6_000);
        }
        (Some(Mutant::NoJoin), _) => {
            setup.set("view_timeout_ms", rng.one(&[120, 200]));
            setup.set("read_only", false);
            setup.patience = Micros::from_ms(4_000);
        }
        _ => {
            setup.set("view_timeout_ms", rng.one(&[120, 200]));
            setup.set("status_ms", 80);
        }
    }
    setup
}
