//! The search of every run within bounds. Prints counts and ratios; decides nothing. Times are CPU time on Linux, and
//! real time elsewhere.
//!
//! - `./build.sh bench explore`: the same model in Stateright and here, without reductions, on one thread each. Then the
//!   bounds that the page offers.
//! - `cargo bench -p synod-oracles --bench explore -- large`: the bounds that take up to minutes.
#![allow(clippy::disallowed_types)] // this is where real time is measured

#[path = "../../../benches/peers/src/heap.rs"]
mod heap;
#[path = "../tests/oracles/stateright_paxos.rs"]
mod stateright_paxos;

use std::time::Instant;
use synod::hunt::explore::{Bounds, Reductions, Search, presets};

#[global_allocator]
static ALLOCATOR: heap::Counting = heap::Counting;

/// The result of `work`, its seconds, and the most megabytes that it had allocated.
fn measure<T>(work: impl FnOnce() -> T) -> (T, f64, f64) {
    let (start, cpu_before) = (Instant::now(), cpu_seconds());
    let (result, bytes) = heap::peak(work);
    let cpu = cpu_seconds().zip(cpu_before).map(|(after, before)| after - before);
    (result, cpu.unwrap_or(start.elapsed().as_secs_f64()), bytes as f64 / 1e6)
}

/// The CPU time of all threads so far, on Linux. Fields 14 and 15 of the file count hundredths of a second.
fn cpu_seconds() -> Option<f64> {
    let stat = std::fs::read_to_string("/proc/self/stat").ok()?;
    let from_third = stat.rsplit_once(") ")?.1.split(' ');
    from_third.skip(11).take(2).map(|ticks| Some(ticks.parse::<f64>().ok()? / 100.0)).sum()
}

fn compare() {
    let ballots = [1, 1, 0];
    let mut bounds = Bounds::new("paxos");
    (bounds.ballots, bounds.crashes) = (Some(ballots.into()), Some(false));
    let theirs = measure(|| stateright_paxos::count_states(&ballots, false));
    let ours = measure(|| {
        let search = Search::new(&bounds).expect("valid bounds");
        search.with_reductions(Reductions::NONE).with_threads(1).finish().progress.states
    });
    assert_eq!(ours.0, theirs.0, "both search the same model");
    println!("Paxos, three nodes, 1+1 ballots, no crashes, no reductions, one thread");
    for (name, (states, seconds, megabytes)) in [("Stateright", theirs), ("Synod", ours)] {
        println!("  {name:<10} {states} states {seconds:>6.2} s {megabytes:>5.0} MB");
    }
    println!(
        "  {:.1} times as fast, with {:.2} of the memory",
        theirs.1 / ours.1,
        ours.2 / theirs.2
    );
}

fn row(name: &str, bounds: &Bounds) {
    let (outcome, seconds, megabytes) =
        measure(|| Search::new(bounds).expect("valid bounds").with_threads(1).finish());
    let (verdict, counts) = (outcome.verdict, outcome.progress);
    println!(
        "  {name:<20} {verdict:?}: {} states in pass {}, {} handler calls, {seconds:.1} s, {megabytes:.0} MB (estimate {})",
        counts.states, counts.pass, counts.handler_calls, counts.memory_mb
    );
}

fn main() {
    let is_large = std::env::args().any(|argument| argument == "large");
    if !is_large {
        compare();
    }
    println!("All reductions, one thread");
    for preset in [presets("paxos"), presets("raft")].concat() {
        // With all its rules, five-nodes-retry needs more than the default memory.
        if preset.is_large == is_large && preset.name != "five-nodes-retry" {
            row(preset.name, &preset.bounds);
        }
    }
    let (protocol, mutant) =
        if is_large { ("paxos", "most_frequent") } else { ("raft", "old_term_commit") };
    row(mutant, &Bounds::suggested(protocol, Some(mutant)).expect("a mutant"));
}
