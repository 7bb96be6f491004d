//! Times and durations. All are in nanoseconds, as in `history.edn`.

pub const MICROSECOND: u64 = 1000;
pub const MILLISECOND: u64 = 1000 * MICROSECOND;
pub const SECOND: u64 = 1000 * MILLISECOND;

/// A time for a sentence, to the millisecond: `4.2 s`, `0.031 s`.
pub fn seconds(time: u64) -> String {
    format!("{} s", (in_seconds(time) * 1000.0).round() / 1000.0)
}

pub fn in_seconds(time: u64) -> f64 {
    time as f64 / SECOND as f64
}
