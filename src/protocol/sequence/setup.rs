//! The test setups of the replicated text. It tolerates lost disks and any clocks.

use super::{Delete, Insert, Mutant, Op};
use crate::base::{ClientId, Draws, Hardships, Micros, Pace, TestSetup, named};

/// An interval so long that the timer never fires on its own.
const NEVER_MS: u64 = 120_000;

pub(super) fn setup(mutant: Option<&str>, pace: Pace, rng: &mut Draws) -> TestSetup {
    let mutant = named(&Mutant::ALL, mutant);
    let nodes: u16 = match (pace, mutant) {
        // This needs a third node, which receives one edit and misses another.
        (Pace::Natural, Some(Mutant::RightOriginIgnored)) => rng.one(&[3, 4, 5]),
        (Pace::Natural, _) => rng.one(&[2, 3, 3, 4, 5]),
        (Pace::ByHand, Some(Mutant::RightOriginIgnored | Mutant::NoCausalDelivery)) => 3,
        (Pace::ByHand, _) => rng.one(&[2, 3]),
    };
    let mut setup = TestSetup {
        nodes,
        workload: match mutant {
            Some(Mutant::RightOriginIgnored) => 1,
            _ => rng.one(&[0, 1, 1, 2]),
        },
        hardships: Hardships {
            disk_loss: mutant == Some(Mutant::ReusedName) || rng.coin(),
            ..Hardships::ASYNCHRONOUS
        },
        tail: Micros::from_ms(400),
        ..TestSetup::default()
    };
    let compares_ms = match pace {
        Pace::Natural => rng.one(&[40, 100, 300]),
        Pace::ByHand => NEVER_MS,
    };
    setup.set("anti_entropy_ms", compares_ms);
    setup.set("push", rng.between(0, 3) > 0);
    setup
}

/// Short edits near the start, so that they conflict.
pub(super) fn sample(client: ClientId, n: u64, rng: &mut Draws) -> Op {
    const LETTERS: [&str; 6] = ["a", "b", "c", "d", "e", "f"];
    let letter = (u64::from(client) * 2 + n) % LETTERS.len() as u64;
    let at = Some(rng.one(&[0, 0, 1, 1, 1, 2]));
    match rng.between(0, 9) {
        0..=5 => Op::Insert(Insert { at, text: LETTERS[letter as usize].into() }),
        6 | 7 => Op::Delete(Delete { at, len: rng.between(1, 2) as u32 }),
        8 => Op::Insert(Insert { at: None, text: LETTERS[letter as usize].into() }),
        _ => Op::Undo,
    }
}
