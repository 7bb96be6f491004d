//! How fast histories are judged, natively and on one core. The bench prints times, and fails only on a wrong verdict.
//!
//! If `SYNOD_PORCUPINE` names the compiled driver of benches/peers/porcupine, it also measures porcupine. With
//! `SYNOD_BENCH_LONG` it also measures violations in 1,000,000 operations, which takes several minutes.
#![allow(clippy::disallowed_types)] // this is where real time is measured

#[path = "check/jepsen.rs"]
mod jepsen;
#[path = "check/made.rs"]
mod made;
#[path = "check/models.rs"]
mod models;
#[path = "check/peer.rs"]
mod peer;
#[path = "../tests/common/porcupine.rs"]
mod porcupine;
#[path = "../tests/common/public_data.rs"]
mod public_data;
#[path = "check/whole.rs"]
mod whole;

use made::{History, Load, folder, made_up};
use peer::Peer;
use std::time::{Duration, Instant};
use synod::base::counted;
use synod::check::{Call, GrowOnly, Limits, Model, Work, check_parts, is_linearizable};

/// The allocator of `synod check`.
#[cfg(feature = "cli")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// How often each is measured; the best counts.
const ROUNDS: usize = 5;

/// What one history took.
struct Taken {
    /// For the verdict alone, which is what porcupine's time covers.
    time: Duration,
    /// For the verdict and the explanation of every key.
    explained: Duration,
    work: Work,
    linearizable: Option<bool>,
}

fn measure(history: &History) -> Taken {
    match history {
        History::Kv(model, calls) => measure_with(model, calls),
        History::Text(model, calls) => measure_with(model, calls),
        History::Set(calls) => measure_with(&GrowOnly::Set, calls),
        History::Bank(model, calls) => measure_with(model, calls),
    }
}

fn measure_with<M: Model>(model: &M, calls: &[Call<M::Op, M::Outcome>]) -> Taken {
    let limits = Limits::steps(50_000_000);
    let mut best = Duration::MAX;
    let mut linearizable = None;
    for _ in 0..ROUNDS {
        let start = Instant::now();
        linearizable = is_linearizable(model, calls, limits);
        best = best.min(start.elapsed());
    }
    let start = Instant::now();
    let (_, work) = check_parts(model, calls, limits, &|_| true);
    Taken { time: best, explained: start.elapsed(), work, linearizable }
}

fn word(linearizable: Option<bool>) -> &'static str {
    match linearizable {
        Some(true) => "linearizable",
        Some(false) => "not linearizable",
        None => "unknown",
    }
}

fn main() {
    let peer = Peer::find();
    match &peer {
        Ok(_) => println!("beside porcupine, on the same histories, in this run"),
        Err(why) => println!("porcupine is absent ({why}): nothing is measured against it"),
    }
    let mut ratios = Vec::new();
    for (name, history, expected) in folder().into_iter().chain(jepsen::histories()) {
        assert_eq!(measure(&history).linearizable, Some(expected), "{name}");
        ratios.extend(compare(&name, &history, peer.as_ref().ok()));
    }
    ratios.sort_by(f64::total_cmp);
    if let [least, .., most] = ratios[..] {
        let (ahead, all) = (ratios.iter().filter(|ratio| **ratio > 1.0).count(), ratios.len());
        println!(
            "ahead of porcupine on {ahead} of {all} public histories: {least:.1} to {most:.1} x"
        );
    } else {
        println!("no public history was compared with porcupine");
    }
    const SIZES: [u64; 3] = [10_000, 100_000, 1_000_000];
    for (name, values) in [("registers, unique values", i64::MAX), ("registers, five values", 5)] {
        for operations in SIZES {
            whole::measure(name, &whole::registers(operations, values), None);
        }
    }
    growth(100, false, &SIZES);
    let is_long = std::env::var_os("SYNOD_BENCH_LONG").is_some();
    growth(1, true, if is_long { &SIZES } else { &SIZES[..2] });
    for (name, history) in &made() {
        compare(name, history, peer.as_ref().ok());
    }
}

/// Measures each model at each size, with unique and with repeated values.
fn growth(keys: usize, violated: bool, sizes: &[u64]) {
    for (model, repeats) in models::cases() {
        let values = if repeats { ", five values" } else { "" };
        let verdict = if violated { ", violated" } else { "" };
        let name = format!("{} on {}{values}{verdict}", model.name(), counted(keys, "key"));
        for &operations in sizes {
            let shape = models::Shape { model, operations, keys, repeats, violated };
            whole::measure(&name, &models::history(shape), Some(shape));
        }
    }
}

/// Histories made up to be measured, by name.
fn made() -> Vec<(String, History)> {
    let mut histories = Vec::new();
    let load = |operations, clients, keys| Load {
        operations,
        clients,
        keys,
        loyal: false,
        lost: 0,
        spoilt: false,
    };
    for (name, load) in [
        ("10,000 by 50 on 20 keys", load(10_000, 50, 20)),
        ("the same, spoilt", Load { spoilt: true, ..load(10_000, 50, 20) }),
        ("the same, 1 in 100 lost", Load { lost: 100, ..load(10_000, 50, 20) }),
        ("100,000 by 50 on 20 keys", load(100_000, 50, 20)),
        ("100,000 by 50 on 100 keys", load(100_000, 50, 100)),
        ("1,000,000 by 50 on 100 keys", load(1_000_000, 50, 100)),
        ("100 by 50 on 1 key", load(100, 50, 1)),
        ("2,000 by 50 on 1 key", load(2_000, 50, 1)),
        ("10,000 by 10 on 1 key", load(10_000, 10, 1)),
        ("the same, spoilt", Load { spoilt: true, ..load(10_000, 10, 1) }),
        ("100,000 by 10 on 1 key, spoilt", Load { spoilt: true, ..load(100_000, 10, 1) }),
        ("2,000 by 20 on 1 key", load(2_000, 20, 1)),
        ("the same, spoilt", Load { spoilt: true, ..load(2_000, 20, 1) }),
    ] {
        histories.push((name.to_owned(), made_up(load)));
    }
    histories
}

/// Measures a history, beside the peer where there is one, and prints the times. Returns the speed-up.
fn compare(name: &str, history: &History, peer: Option<&Peer>) -> Option<f64> {
    let mut speed_up = None;
    let taken = measure(history);
    let mut line = format!(
        "{name:30} {:>16} {:>9.3} ms; explained {:>9.3} ms, {:>9} steps, {:>8} configurations, {:>7} KiB",
        word(taken.linearizable),
        taken.time.as_secs_f64() * 1e3,
        taken.explained.as_secs_f64() * 1e3,
        taken.work.steps,
        taken.work.configurations,
        taken.work.bytes / 1024,
    );
    if let Some(peer) = peer {
        line += &match peer.measure(history) {
            Some((theirs, verdict)) => {
                assert!(verdict.is_none() || verdict == taken.linearizable, "{name}: {verdict:?}");
                let ratio = theirs / taken.time.as_secs_f64();
                speed_up = Some(ratio);
                let end = if verdict.is_none() { " and no end" } else { "" };
                format!("; porcupine {:.3} ms{end} ({ratio:.1} x)", theirs * 1e3)
            }
            None => "; porcupine failed".to_owned(),
        };
    }
    println!("{line}");
    speed_up
}
