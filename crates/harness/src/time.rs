//! Times and durations. All are in nanoseconds, as in `history.edn`.

pub const MICROSECOND: u64 = 1000;
pub const MILLISECOND: u64 = 1000 * MICROSECOND;
pub const SECOND: u64 = 1000 * MILLISECOND;

/// A time for a sentence, to the millisecond: `4.2 s`, `0.031 s`.
pub fn seconds(time: u64) -> String {
    format!("{} s", shown_seconds(time))
}

/// Rounds down to the millisecond, as the checkers do in their sentences.
pub fn shown_seconds(time: u64) -> f64 {
    in_seconds(time - time % MILLISECOND)
}

pub fn in_seconds(time: u64) -> f64 {
    time as f64 / SECOND as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_rounds_its_time_down() {
        assert_eq!(seconds(159_700 * MICROSECOND), "0.159 s");
        assert_eq!(seconds(4200 * MILLISECOND), "4.2 s");
    }
}
