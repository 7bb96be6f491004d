//! Converts a row of a table, or a line of JSON Lines, to an [`Entry`](crate::Entry). Databases and spreadsheets
//! write capitals, dates, words for "no value" and further columns.
//!
//! - `NULL`, `None`, `nil`, `\N`, `NA` and `NaN` mean no value, except as a process, a key, an element or a `value` in JSON.
//! - `t`, `f`, `1` and `0` are true and false as the result of a `cas` or a lock's operation.
//! - Times may be ISO 8601, or have a decimal comma. Dates must not mix with numbers, and all or none have an offset.
//! - A further column is ignored with a note, but `token` or `fence` gives the token of an `acquire`.
//! - A row with a `return` and no `status` is refused if its `error`, `success` or `outcome` reports a failure.

use crate::read::dates::{Date, count_from_start};
use crate::read::entry::PackedEntry;
use crate::read::notes::{Cases, Names, Note};
use crate::read::record::Moment;
use crate::read::values::{is_token_name, reports_failure};
use serde_json::{Map, Number, Value, json};
use std::collections::BTreeSet;
use synod_types::InvalidValue;

/// The fields of an operation.
pub(super) const FIELDS: [&str; 11] =
    ["process", "op", "key", "value", "from", "to", "call", "return", "result", "status", "id"];

/// Whether a text is what some program writes for "no value".
pub(super) fn is_null_word(text: &str) -> bool {
    matches!(text, "\\N" | "NA" | "NaN" | "nan" | "NaT" | "<NA>" | "<nil>" | "(null)")
        || ["null", "none", "nil"].iter().any(|word| text.eq_ignore_ascii_case(word))
}

/// Converts rows, and collects what it has skipped or assumed.
#[derive(Default)]
pub(super) struct Fields {
    pub ignored: Names,
    /// The words that were read as "no value".
    pub null_words: Names,
    /// How many times were dates, and whether the first had a zone.
    dates: usize,
    has_zone: Option<bool>,
    /// The rows that have fewer cells than the header.
    pub short_rows: Cases,
    /// The reads that have a value, but no result.
    pub unread_values: Cases,
    /// Whether some read has both. Then a read's `value` is not its result.
    pub has_read_with_both: bool,
    /// The lines that a database's client prints around the rows.
    pub decorations: Cases,
    /// Whether the file may end within its last row, before the `return`.
    pub may_be_cut: bool,
}

impl Fields {
    /// Converts the fields of one operation.
    pub(super) fn entry(
        &mut self,
        all: impl IntoIterator<Item = (String, Value)>,
    ) -> Result<PackedEntry, InvalidValue> {
        let (mut fields, mut others) = (Map::new(), Vec::new());
        for (name, value) in all {
            let lower = name.to_lowercase();
            if !FIELDS.contains(&&*lower) {
                others.push((name, value));
            } else if fields.insert(lower, value).is_some() {
                return Err(InvalidValue::new("", format!("`{name}` twice"), "each name once"));
            }
        }
        for name in ["call", "return", "status", "id"] {
            if fields
                .get(name)
                .and_then(Value::as_str)
                .is_some_and(|it| it.is_empty() || is_null_word(it))
            {
                fields[name] = Value::Null;
            }
        }
        for name in ["op", "status"] {
            if let Some(Value::String(word)) = fields.get_mut(name) {
                *word = word.to_lowercase();
            }
        }
        // Jepsen's word for an unknown outcome.
        if fields.get("status").is_some_and(|status| status == "info") {
            fields["status"] = "unknown".into();
        }
        for (name, value) in others {
            self.other(&name, value, &mut fields)?;
        }
        for name in ["call", "return"] {
            fields.get_mut(name).map_or(Ok(()), |time| self.time(name, time))?;
        }
        InvalidValue::read(Value::Object(fields))
    }

    /// Handles a field that is not in [`FIELDS`].
    fn other(
        &mut self,
        name: &str,
        value: Value,
        fields: &mut Map<String, Value>,
    ) -> Result<(), InvalidValue> {
        refuse_misspelt(name, |known| fields.contains_key(known))?;
        let has = |name: &str| fields.get(name).is_some_and(|value| !value.is_null());
        let is_set =
            !value.is_null() && value.as_str().is_none_or(|it| !it.is_empty() && !is_null_word(it));
        // Without a status, an operation that returned counts as a success.
        let says_failure = match &*name.to_lowercase() {
            "error" | "err" | "exception" | "failed" => is_set && value != false && value != 0,
            "ok" | "success" => truth(&value) == Some(false),
            "type" | "outcome" => value.as_str().is_some_and(reports_failure),
            _ => false,
        };
        if says_failure && has("return") && !has("status") {
            let expected =
                "a `status` that says whether the operation took effect: ok, fail or unknown";
            return Err(InvalidValue::new("", format!("{value} in `{name}`"), expected));
        }
        if !is_token_name(name)
            || !fields.get("op").is_some_and(|op| op == "acquire" || op == "release")
        {
            self.ignored.add(name);
        } else if is_set && fields.get("result").is_none_or(|result| truth(result) != Some(false)) {
            fields.insert("result".to_owned(), json!({ name: value }));
        }
        Ok(())
    }

    /// Replaces a date with its nanoseconds.
    fn time(&mut self, name: &str, time: &mut Value) -> Result<(), InvalidValue> {
        let Some(Date { nanos, has_zone }) = time.as_str().and_then(Date::parse) else {
            return Ok(());
        };
        if *self.has_zone.get_or_insert(has_zone) != has_zone {
            return Err(InvalidValue::new(
                name,
                time.to_string(),
                "a zone in every time, or in none",
            ));
        }
        self.dates += 1;
        *time = nanos.into();
        Ok(())
    }

    /// Completes the conversion of all rows. Returns the unit of their times if those were dates.
    pub(super) fn finish(
        mut self,
        entries: &mut [PackedEntry],
        initial: &Value,
        notes: &mut Vec<Note>,
    ) -> Result<Option<&'static str>, InvalidValue> {
        self.read_results(entries, initial);
        if self.may_be_cut && complete_last(entries).is_some() {
            notes.push(Note::assumed(
                "The last row ends before its `return`. It counts as the last to return.",
            ));
            self.dates += usize::from(self.dates > 0);
        }
        let all = [
            self.ignored
                .words()
                .map(|names| Note::skipped(format!("Ignored these columns or fields: {names}."))),
            self.null_words
                .words()
                .map(|words| Note::assumed(format!("Read {words} as no value."))),
            self.decorations.words("line").map(|lines| {
                Note::skipped(format!("Skipped {lines} with only dashes or a count of rows."))
            }),
            self.short_rows.words("row").map(|rows| {
                Note::assumed(format!("{rows} ended early. The missing cells count as empty."))
            }),
            self.unread_values.words("read").map(|reads| match self.has_read_with_both {
                true => Note::assumed(format!(
                    "{reads} had a `value` but no `result`. That counts as a read of nothing."
                )),
                false => Note::not_judged(format!(
                    "{reads} had a `value` but no `result`, and went unchecked. What a read returns belongs in `result`."
                )),
            }),
        ];
        notes.extend(all.into_iter().flatten());
        if self.dates == 0 {
            return Ok(None);
        }
        let times = entries
            .iter_mut()
            .flat_map(|PackedEntry { entry, .. }| [Some(&mut entry.call), entry.end.as_mut()]);
        let times: Vec<_> = times.flatten().collect();
        if times.len() != self.dates {
            let found = format!(
                "{} dates and {} numbers in `call` and `return`",
                self.dates,
                times.len() - self.dates
            );
            return Err(InvalidValue::new("", found, "only dates, or only numbers"));
        }
        let (unit, note) = count_from_start(times);
        notes.push(note);
        Ok(Some(unit))
    }

    /// Reads the words for true, false and "no value" in results. A word that a client has written stays a text.
    fn read_results(&mut self, entries: &mut [PackedEntry], initial: &Value) {
        let word =
            |value: &Value| value.as_str().filter(|text| is_null_word(text)).map(str::to_owned);
        let reads = |op: &str| matches!(op, "read" | "get" | "dequeue" | "drain");
        let updates = entries.iter().map(|packed| &packed.entry).filter(|entry| !reads(&entry.op));
        let values = updates.flat_map(|entry| [&entry.value, &entry.to]).flatten();
        let written: BTreeSet<String> = values.chain([initial]).filter_map(word).collect();
        // Other numbers from an acquire may be tokens.
        let acquires = entries.iter().map(|packed| &packed.entry).filter(|it| it.op == "acquire");
        let mut numbers = acquires.filter_map(|it| it.result.as_ref()).filter(|it| it.is_number());
        let has_tokens = numbers.any(|number| truth(number).is_none());
        for PackedEntry { entry, .. } in entries {
            for value in [&mut entry.result, &mut entry.from].into_iter().flatten() {
                if let Some(word) = word(value).filter(|word| !written.contains(word)) {
                    self.null_words.add(&word);
                    *value = Value::Null;
                }
            }
            let is_test = matches!(
                &*entry.op,
                "cas" | "acquire" | "release" | "join" | "enter" | "try" | "leave"
            );
            if let Some(result) = entry.result.as_mut().filter(|_| is_test) {
                let is_token = has_tokens && entry.op == "acquire" && result.is_number();
                let truth = truth(result).filter(|_| !is_token);
                *result = truth.map_or_else(|| result.take(), Value::Bool);
            }
        }
    }
}

/// Gives a last row that was cut after its result the widest times that it can have had, so that the result is checked.
fn complete_last(entries: &mut [PackedEntry]) -> Option<()> {
    let (PackedEntry { entry: last, .. }, others) = entries.split_last_mut()?;
    (last.end.is_none() && last.status.is_none() && last.has_result()).then_some(())?;
    let later = |one: Number, other: &Number| {
        if Moment::of(other) > Moment::of(&one) { other.clone() } else { one }
    };
    let ends = others
        .iter()
        .map(|it| (&it.entry.process, it.entry.end.as_ref().unwrap_or(&it.entry.call)));
    // Its call may have lost digits.
    let own = ends.clone().filter(|(process, _)| **process == last.process);
    last.call = own.map(|(_, end)| end).fold(last.call.clone(), later);
    last.end = Some(ends.map(|(_, end)| end).fold(last.call.clone(), later));
    Some(())
}

/// True or false, as databases write them.
fn truth(value: &Value) -> Option<bool> {
    match &*value.as_str().map_or_else(|| value.to_string(), str::to_lowercase) {
        "true" | "t" | "1" => Some(true),
        "false" | "f" | "0" => Some(false),
        _ => None,
    }
}

/// Refuses a name that differs by one letter from a field that is missing.
pub(super) fn refuse_misspelt(
    name: &str,
    is_present: impl Fn(&str) -> bool,
) -> Result<(), InvalidValue> {
    let lower = name.to_lowercase();
    // Too many other names are close to `op`, `to` and `id`.
    let mut missing = FIELDS.iter().filter(|known| known.len() > 2 && !is_present(known));
    match missing.find(|known| lower.len() < 12 && strsim::osa_distance(known, &lower) == 1) {
        Some(known) => {
            let expected = format!("`{known}`. If it means something else, rename or remove it");
            Err(InvalidValue::new("", format!("the name `{name}`"), expected))
        }
        None => Ok(()),
    }
}
