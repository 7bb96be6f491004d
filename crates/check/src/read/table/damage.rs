//! Notices a row of a table that has lost or gained a separator, a cell or a quote.

use super::fields::FIELDS;
use super::{cell, is_read};
use csv::StringRecord;
use synod_types::InvalidValue;

/// Whether a row's cells may be in the wrong columns. `above` is the operation above it.
///
/// A row may leave out its last cells if nothing needs them: the result of a write, or the return of a request without a
/// response. But `write,2,,2030` below `write,1,,0,10` has lost a separator. Empty cells after the last column are harmless
/// if every row has them.
pub(super) fn has_shifted(
    names: &[String],
    row: &StringRecord,
    above: Option<&StringRecord>,
) -> bool {
    if above.is_some_and(|it| it.len() != row.len() && it.len().max(row.len()) > names.len()) {
        return true;
    }
    let above = |name| cell(names, above?, name);
    let has_returned = || cell(names, row, "return").is_some();
    names.iter().skip(row.len()).any(|missing| match &**missing {
        _ if row.iter().next_back() == Some("") => !missing.is_empty(),
        "return" => cell(names, row, "call").is_some_and(|call| {
            Some(call.len()) > above("return").or(above("call")).map(str::len)
                && may_be_two_times(call)
        }),
        "key" => true,
        "status" => has_returned(),
        "result" => has_returned() && is_read(names, row),
        // A number may have moved into the column of a time.
        name => !FIELDS.contains(&name) && above(name).is_some_and(|it| it.parse::<f64>().is_ok()),
    })
}

fn may_be_two_times(cell: &str) -> bool {
    let mut halves = (1..cell.len()).filter_map(|at| cell.split_at_checked(at));
    halves.any(|(call, end)| {
        call.parse::<u64>().is_ok_and(|call| end.parse().is_ok_and(|end| call <= end))
    })
}

/// Refuses a row whose quotes do not pair. The CSV reader would take the next rows for a part of its cell, or the quote for a
/// part of a key or a value. `written` is the row's text.
pub(super) fn refuse_open_quote(
    names: &[String],
    row: &StringRecord,
    written: &str,
    line: u64,
) -> Result<(), InvalidValue> {
    let has_quote = |name: &&str| cell(names, row, name).is_some_and(|it| it.contains('"'));
    match written.matches('"').count() % 2 == 1
        && (written.trim().contains('\n') || FIELDS.iter().any(has_quote))
    {
        true => Err(InvalidValue::new(format!("line {line}"), "an open quote", "a closing quote")),
        false => Ok(()),
    }
}
