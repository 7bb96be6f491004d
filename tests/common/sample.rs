//! Tests that repeat one check many times run a sample in CI. `./build.sh test long` sets `SYNOD_LONG`, and they run whole.
#![allow(dead_code)] // each test uses a part

/// A sample has one case in so many.
const ONE_IN: usize = 4;

pub fn is_whole() -> bool {
    std::env::var_os("SYNOD_LONG").is_some()
}

fn step() -> usize {
    if is_whole() { 1 } else { ONE_IN }
}

/// How many of `all` cases to run.
pub fn count(all: u64) -> u64 {
    all / step() as u64
}

/// The cases to run. The first one is always among them.
pub fn of<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(step())
}
