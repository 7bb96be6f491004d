//! Replicas receive any messages in any order.

use super::desk::{Desk, macs, put};
use synod::base::{Chance, Draws, Input};
use synod::protocol::pbft::{Misbehaviour, Options, Pbft, Timer};

/// Some messages are late or repeated, and one replica misbehaves in changing ways. No replica
/// panics, and no two correct ones differ.
#[test]
#[ignore = "slow"]
fn replicas_agree_whatever_the_order_of_messages() {
    for seed in 0..150u64 {
        let mut rng = Draws::new(Chance::from_seed(seed).of(0x6465_736b));
        let options = Options { checkpoint_interval: 2, window: 4, ..macs() };
        let mut desk = Desk::new(4, options);
        let mut old: Vec<(synod::base::NodeId, synod::protocol::pbft::Message)> = Vec::new();
        for step in 0..600u64 {
            match rng.between(0, 19) {
                0 => desk.ask(
                    rng.between(0, 3) as usize,
                    step as u32 % 3,
                    1 + step / 40,
                    put("x", step as i64),
                ),
                1 => {
                    let id = rng.between(0, 3) as usize;
                    let timer =
                        [Timer::ViewChange, Timer::Status, Timer::Late][rng.between(0, 2) as usize];
                    if desk.timers[id].contains_key(&timer) {
                        desk.fire(id, timer);
                    }
                }
                2 if rng.between(0, 9) == 0 => {
                    let ways = [
                        Misbehaviour::Equivocate,
                        Misbehaviour::Forge,
                        Misbehaviour::Impersonate,
                        Misbehaviour::LieViewChange,
                        Misbehaviour::Replay,
                        Misbehaviour::WrongDigest,
                    ];
                    let way = ways[rng.between(0, 5) as usize];
                    desk.conduct(3, &[way, Misbehaviour::FalseCheckpoint]);
                }
                3 if rng.between(0, 9) == 0 => desk.restart(rng.between(0, 3) as usize),
                4 if !old.is_empty() => {
                    let again = rng.between(0, old.len() as u64 - 1) as usize;
                    let (from, message) = old[again].clone();
                    desk.input(rng.between(0, 3) as usize, Input::Message { from, message });
                }
                _ if !desk.in_flight.is_empty() => {
                    let place = rng.between(0, desk.in_flight.len() as u64 - 1) as usize;
                    let (from, to, message) = desk.in_flight.remove(place).expect("it is there");
                    old.push((from, message.clone()));
                    desk.input(to.index(), Input::Message { from, message });
                }
                _ => {}
            }
        }
        let correct: Vec<&Pbft> = desk.cores.iter().take(3).collect();
        for (one, other) in [(0, 1), (0, 2), (1, 2)] {
            if correct[one].executed() == correct[other].executed() {
                assert_eq!(correct[one].machine(), correct[other].machine(), "seed {seed}");
            }
        }
    }
}
