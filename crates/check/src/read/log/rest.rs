//! Looks at the part of a log that starts with an unreadable line.

use super::Written;
use super::clock::{Clock, Stamp};
use super::event::Stage;
use super::lines::LACKS_RESULT;
use crate::read::bad_line::BadLine;
use crate::read::dates::Date;
use crate::read::edn::{END_OF_TEXT, Reader, UNTERMINATED};
use crate::read::unread::{Unread, lacks_quote, open_last_line};

/// Describes the rest of a log. `last_read` is the line of the last event that was read, and `clock` has the times until then.
pub(super) fn unread(
    text: &str,
    written: Written,
    bad: BadLine,
    (last_read, clock): (usize, &Clock),
) -> Unread {
    let is_list =
        written == Written::Maps && matches!(Reader::new(text, 1).peek(), Some('[' | '('));
    let is_cut = !is_list
        && open_last_line(text).is_some_and(|(number, line)| {
            bad.line == number
                && last_read < number
                && stops_early(line, &bad)
                && !lacks_quote(line)
        });
    let rest = text.lines().skip(last_read - usize::from(bad.line == last_read));
    // In a list on one line, the times of the events that were read cannot be told from the others.
    let may_explain = clock.may_be_joined(rest.flat_map(times_in));
    Unread::at(bad, is_cut, may_explain)
}

/// Whether the only fault of a line is that it stops too early.
fn stops_early(line: &str, bad: &BadLine) -> bool {
    let start = line.split_whitespace().next_back().and_then(|word| word.strip_prefix(':'));
    let ends_in_stage =
        start.is_some_and(|start| Stage::ALL.iter().any(|it| it.name().starts_with(start)));
    [END_OF_TEXT, UNTERMINATED].contains(&&*bad.found)
        || bad.expected == LACKS_RESULT
        || ends_in_stage
}

/// The times in a line that may be damaged: a date, and the value of each field `time` or `timestamp`.
fn times_in(line: &str) -> impl Iterator<Item = Stamp> {
    let fields = line.split("time").skip(1).filter_map(|rest| {
        let rest = rest.strip_prefix("stamp").unwrap_or(rest).trim_start_matches(['"', ':', ' ']);
        // Without a sign after it, the number may have lost digits.
        let (time, _) = rest.split_once([',', ' ', '}', '"'])?;
        Some(Stamp::of(time.into()))
    });
    Date::in_prefix(line).map(Stamp::Date).into_iter().chain(fields)
}
