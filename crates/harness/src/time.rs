//! Times and durations. All are in nanoseconds, as in `history.edn`.

pub const MICROSECOND: u64 = 1000;
pub const MILLISECOND: u64 = 1000 * MICROSECOND;
pub const SECOND: u64 = 1000 * MILLISECOND;

/// A time for a sentence: `4.2 s`, or `0.03 s` for one below a second.
pub fn seconds(time: u64) -> String {
    let steps = if time < SECOND { 1000.0 } else { 10.0 };
    format!("{} s", (in_seconds(time) * steps).round() / steps)
}

pub fn in_seconds(time: u64) -> f64 {
    time as f64 / SECOND as f64
}
