//! Reads times in ISO 8601, as databases and loggers write them, and notices those that a spreadsheet has rounded.

use super::notes::Note;
use jiff::Timestamp;
use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;
use serde_json::Number;
use std::collections::{BTreeMap, BTreeSet};
use synod_types::InvalidValue;

/// A date with a time of day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Date {
    /// Nanoseconds since 1970. A time without a zone counts as UTC.
    pub nanos: i64,
    pub has_zone: bool,
}

impl Date {
    /// Reads `2026-03-02T09:00:00.5Z`, `2026-03-02 10:00:00+01`, `2026-03-02 10:00:00 +0100 CET` and similar texts.
    pub(crate) fn parse(text: &str) -> Option<Date> {
        let pieces = Pieces::parse(text).ok().or_else(|| {
            let words: Vec<&str> = text.split_whitespace().collect();
            let (start, zone) =
                words.split_at(words.len().min(1 + usize::from(!words.first()?.contains('T'))));
            let zone = match zone {
                [] => "",
                ["UTC" | "GMT" | "Z"] => "Z",
                // Go writes the name of the zone after its offset.
                [offset] | [offset, _] if offset.starts_with(['+', '-']) => offset,
                _ => return None,
            };
            Pieces::parse(&(start.join("T") + zone)).ok().map(Pieces::into_owned)
        })?;
        let offset = pieces.to_numeric_offset();
        let time = pieces.date().to_datetime(pieces.time()?);
        let nanos = offset.unwrap_or(Offset::UTC).to_timestamp(time).ok()?.as_nanosecond();
        Some(Date { nanos: nanos.try_into().ok()?, has_zone: offset.is_some() })
    }

    /// The first date in the prefix of a log line.
    pub(crate) fn in_prefix(prefix: &str) -> Option<Date> {
        let is_year = |five: &[u8]| five[4] == b'-' && five[..4].iter().all(u8::is_ascii_digit);
        let rest = &prefix[prefix.as_bytes().windows(5).position(is_year)?..];
        let belongs = |(at, byte): &(usize, u8)| {
            byte.is_ascii_digit() || b"-+:.,TZ".contains(byte) || (*at, *byte) == (10, b' ')
        };
        let length = rest.bytes().enumerate().take_while(belongs).count();
        Date::parse(rest[..length].trim_end_matches([':', ',', '-']))
    }
}

/// Turns nanoseconds since 1970 into small whole numbers, which count from the earliest time. Returns their unit, and a
/// note that names that time.
pub(crate) fn count_from_start(mut times: Vec<&mut Number>) -> (&'static str, Note) {
    let nanos = |time: &Number| time.as_i64().unwrap_or_default();
    let start = times.iter().map(|time| nanos(time)).min().unwrap_or_default();
    let divides = |size: u64| times.iter().all(|time| nanos(time).abs_diff(start) % size == 0);
    let units = [("ms", 1_000_000), ("µs", 1_000)];
    let (unit, size) = units.into_iter().find(|(_, size)| divides(*size)).unwrap_or(("ns", 1));
    for time in &mut times {
        **time = (nanos(time).abs_diff(start) / size).into();
    }
    let start = Timestamp::from_nanosecond(start.into()).unwrap_or_default();
    (
        unit,
        Note::assumed(format!(
            "Times are shown in {unit} after {start}. The clocks of all clients are taken to agree."
        )),
    )
}

/// Finds times whose exponent stands for digits that are not written, as in `1.77236E+12`.
///
/// A spreadsheet rounds a number of 12 digits or more in this way. A smaller time, such as `1.5e3`, is mostly exact. It counts as
/// rounded if it occurs twice, because rounding changes the order only by making times equal. But R writes `1e+05` among plain
/// numbers, and that is exact.
///
/// Programs leave out zeros at the end, so the time with the most decimals tells how exact all are. With as many digits as a
/// floating-point number holds, they are as exact as the program had them.
#[derive(Default)]
pub(crate) struct Exponents {
    decimals_max: usize,
    has_plain_time: bool,
    small_times: BTreeSet<String>,
    /// For each exponent, with and without decimals: the first time that may be rounded, and its line.
    suspects: BTreeMap<(usize, bool), (String, usize)>,
}

impl Exponents {
    /// Of 15 significant digits, this many are decimals.
    const DECIMALS_OF_FLOAT: usize = 14;

    pub(crate) fn note(&mut self, time: &str, line: impl FnOnce() -> usize) {
        let Some((digits, exponent)) = time.split_once(['e', 'E']) else {
            self.has_plain_time = true;
            return;
        };
        let Ok(exponent) = exponent.parse() else { return };
        let decimals = digits.split_once(['.', ',']).map_or(0, |(_, decimals)| decimals.len());
        self.decimals_max = self.decimals_max.max(decimals);
        if decimals < exponent && (exponent >= 11 || !self.small_times.insert(time.to_owned())) {
            let suspect = self.suspects.entry((exponent, decimals > 0));
            suspect.or_insert_with(|| (time.to_owned(), line()));
        }
    }

    pub(crate) fn refuse_rounded(&self) -> Result<(), InvalidValue> {
        let rounded = self.suspects.iter().find(|((exponent, has_decimals), _)| {
            self.decimals_max < Self::DECIMALS_OF_FLOAT.min(*exponent)
                && (*exponent >= 11 || *has_decimals || !self.has_plain_time)
        });
        let Some((_, (time, line))) = rounded else { return Ok(()) };
        let expected = "a time with all its digits. In a spreadsheet, format the column as text before you load the original file";
        Err(InvalidValue::new(format!("line {line}"), format!("the rounded time {time}"), expected))
    }

    /// Looks at each `call` and `return` in a JSON text. Its parser does not tell how a number was written.
    pub(crate) fn refuse_in_json(text: &str) -> Result<(), InvalidValue> {
        let mut all = Exponents::default();
        for name in ["\"call\"", "\"return\""] {
            for at in memchr::memmem::find_iter(text.as_bytes(), name) {
                let rest = &text[at + name.len()..];
                let is_plain = |it: u8| matches!(it, b'0'..=b':' | b'.' | b' ' | b'"');
                if !matches!(rest.bytes().find(|it| !is_plain(*it)), Some(b'e' | b'E')) {
                    all.has_plain_time = true;
                    continue;
                }
                let rest = rest.trim_start_matches([' ', ':', '"']);
                let length = rest.find([',', '}', '"', ' ', '\n']).unwrap_or(rest.len());
                all.note(&rest[..length], || text[..=at].lines().count());
            }
        }
        all.refuse_rounded()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_gives_the_same_time() {
        let nanos = 1_772_442_000_500_000_000;
        for text in [
            "2026-03-02T09:00:00.5Z",
            "2026-03-02t09:00:00,500z",
            "2026-03-02 09:00:00.500000000+00",
            "2026-03-02 14:30:00.5+05:30",
            "2026-03-01T23:00:00.5-1000",
            "2026-03-02 10:00:00.5 +01:00",
            "2026-03-02 10:00:00.5 +0100 CET",
            "2026-03-02 09:00:00.5 UTC",
            "2026-03-02T09:00:00.5 UTC",
            "2026-03-02T10:00:00.5+01:00[Europe/Paris]",
            "20260302T090000.5Z",
        ] {
            assert_eq!(Date::parse(text), Some(Date { nanos, has_zone: true }), "{text}");
        }
        let local = Some(Date { nanos, has_zone: false });
        assert_eq!(Date::parse("2026-03-02 09:00:00.5"), local);
        assert_eq!(Date::in_prefix("INFO [2026-03-02 09:00:00,500] worker 1 - "), local);
        for text in
            ["", "2026-03-02", "03/02/2026 09:00", "2026-03-02 09:00:00 CET", "2026-02-30 09:00"]
        {
            assert_eq!(Date::parse(text), None, "{text}");
        }
    }
}
