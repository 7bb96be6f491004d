//! Reads transactions in Synod's own format, where one row has the call and the end.

use super::builder::Builder;
use super::history::Transactions;
use crate::read::bad_line::ONLY_TRANSACTIONS;
use crate::read::compact::{Slot, Store};
use crate::read::edn::Reader;
use crate::read::entry::{Ending, Entry, PackedEntry};
use crate::read::numbering::Numbering;
use crate::read::record::{Form, Moment, Status};
use crate::read::values::named;
use serde_json::Value;
use synod_types::InvalidValue;

/// Builds the history. `lines` has the line of each row.
pub(crate) fn from_rows(
    rows: &[PackedEntry],
    lines: &[u64],
    mut builder: Builder,
) -> Result<Transactions, InvalidValue> {
    let mut processes = Numbering::default();
    let mut last_rows: Vec<usize> = Vec::new();
    let mut ids = vec![0; rows.len()];
    for (time, is_end, row) in events(rows) {
        let (entry, line) = (rows[row].unpacked(), lines.get(row).map_or(1, |it| *it as usize));
        let at = |invalid: InvalidValue| invalid.under(&format!("operations[{row}]"));
        let status = entry.outcome().map_err(at)?;
        let mut store = Store::default();
        let steps = steps(&entry, is_end && status == Status::Ok, &mut store).map_err(at)?;
        if is_end {
            builder.end(ids[row], status, store.get(steps), line)?;
            continue;
        }
        let name = named("process", &entry.process).map_err(at)?;
        let process = processes.number(&name);
        last_rows.resize(processes.names.len(), row);
        let last = std::mem::replace(&mut last_rows[process as usize], row);
        let last_end = rows[last].entry.end.as_ref().map(Moment::of);
        if let Some(end) = last_end.filter(|end| last != row && time < *end) {
            let found = format!(
                "a call at {time} by process {name}, before operations[{last}] ends at {end}"
            );
            return Err(at(InvalidValue::new("call", found, "one thing at a time")));
        }
        ids[row] = builder.call(process, store.get(steps), line)?;
    }
    Ok(builder.finish(Form::History, processes.names))
}

/// The time of each event, whether it is an end, and its row. At equal times, calls come before ends.
fn events(rows: &[PackedEntry]) -> Vec<(Moment, bool, usize)> {
    let mut events = Vec::with_capacity(2 * rows.len());
    for (row, PackedEntry { entry, .. }) in rows.iter().enumerate() {
        events.push((Moment::of(&entry.call), false, row));
        // A failure counts even without its time.
        let failed = (entry.status == Some(Ending::Fail)).then_some(&entry.call);
        events.extend(entry.end.as_ref().or(failed).map(|end| (Moment::of(end), true, row)));
    }
    events.sort_by(|one, other| one.0.compare(other.0).then(one.1.cmp(&other.1)));
    events
}

/// Adds the steps of a row's call or response to the store. A cell of a table may have them as EDN.
fn steps(entry: &Entry, is_response: bool, store: &mut Store) -> Result<Slot, InvalidValue> {
    if entry.op != "txn" {
        return Err(InvalidValue::new("op", format!("`{}`", entry.op), ONLY_TRANSACTIONS));
    }
    let (field, steps, expected) = match is_response {
        true => ("result", &entry.result, "the steps of the transaction, with what they read"),
        false => ("value", &entry.value, "the steps of the transaction"),
    };
    match steps {
        None | Some(Value::Null) => Err(InvalidValue::new(field, "nothing", expected)),
        Some(Value::String(text)) => {
            let mut reader = Reader::in_log(text, 1);
            let steps = reader.value_into(store, 0).ok().filter(|_| reader.peek().is_none());
            steps.ok_or_else(|| InvalidValue::new(field, format!("`{text}`"), expected))
        }
        Some(steps) => Ok(store.add(steps)),
    }
}
