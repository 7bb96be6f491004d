//! Reads Synod's own format with one operation per line: JSON Lines or CSV.

use super::document::{self, HISTORY_VERSION, Kind, PackedDocument, PackedEntry};
use super::formats::Overrides;
use super::recognise::{Features, Sample, first_mismatch, recognise};
use super::record::Record;
use crate::base::InvalidValue;
use serde::Deserialize;
use serde_json::{Map, Value};

/// The optional first line of JSON Lines.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Head {
    version: Option<u32>,
    model: Option<Kind>,
    initial: Value,
    title: Option<String>,
    about: Option<String>,
    unit: String,
}

/// Reads a JSON list of operations, or JSON Lines with an optional [`Head`].
pub(super) fn read_json(
    text: &str,
    is_list: bool,
    overrides: Overrides<'_>,
) -> Result<Record, InvalidValue> {
    if is_list {
        return judged(Head::default(), InvalidValue::read_text(text)?, overrides);
    }
    let mut head = Head::default();
    let mut entries = Vec::new();
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let at = |invalid| in_line(number, invalid);
        if line.trim().is_empty() {
            continue;
        }
        if entries.is_empty() && !line.contains("\"op\"") {
            head = InvalidValue::read_text(line).map_err(at)?;
            continue;
        }
        entries.push(InvalidValue::read_text(line).map_err(at)?);
        lines.push(number);
    }
    judged(head, entries, overrides).map_err(|invalid| by_line(invalid, &lines))
}

/// Replaces the index of an operation in an error with its line number.
fn by_line(invalid: InvalidValue, lines: &[u64]) -> InvalidValue {
    let split = |text: &str| {
        let (before, rest) = text.split_once(PLACE)?;
        let (place, behind) = rest.split_once(']')?;
        let line = *lines.get(place.parse::<usize>().ok()?)?;
        Some((before.to_owned(), line, behind.to_owned()))
    };
    let Some((_, line, field)) = split(&invalid.path).filter(|(before, ..)| before.is_empty())
    else {
        return invalid;
    };
    let found = match split(&invalid.found) {
        Some((before, other, behind)) => format!("{before}the operation in line {other}{behind}"),
        None => invalid.found,
    };
    let field = field.trim_start_matches('.');
    in_line(line, InvalidValue::new(field, found, invalid.expected))
}

/// How the path of an operation begins.
const PLACE: &str = "operations[";

/// Makes the line number the path of an error, and moves the field name into `found`.
fn in_line(number: u64, invalid: InvalidValue) -> InvalidValue {
    let InvalidValue { path, found, expected } = invalid;
    // The JSON parser has seen this line alone.
    let found = found.replace(" at line 1 column ", " at column ");
    let says_all = path.is_empty() || path.starts_with("line") || found.contains(&path);
    let found = match found.split_once(", ") {
        _ if says_all => found,
        Some((value, why)) if !found.starts_with('"') => format!("{value} in `{path}`, {why}"),
        _ => format!("{found} in `{path}`"),
    };
    InvalidValue::new(format!("line {number}"), found, expected)
}

/// The header must be among this many non-empty lines. Spreadsheets may write a title or `sep=;` above it.
const HEADER_WITHIN: usize = 10;

/// Reads a table, if the text has a header row that names the fields.
pub(super) fn read_rows(
    text: &str,
    overrides: Overrides<'_>,
) -> Option<Result<Record, InvalidValue>> {
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    lines.take(HEADER_WITHIN).find_map(|header| read_below(text, header, overrides))
}

fn read_below(
    text: &str,
    (number, first): (u64, &str),
    overrides: Overrides<'_>,
) -> Option<Result<Record, InvalidValue>> {
    let delimiter =
        [b'\t', b';', b','].into_iter().find(|sign| first.contains(char::from(*sign)))?;
    // The rows start after the header.
    let names_end = first.as_ptr().addr() - text.as_ptr().addr() + first.len();
    let text = text.get(names_end + 1..).unwrap_or_default();
    let rows = csv::ReaderBuilder::new()
        .has_headers(false)
        .delimiter(delimiter)
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(text.as_bytes());
    let names: Vec<&str> = first.split(char::from(delimiter)).collect();
    let names: Vec<String> =
        names.iter().map(|name| name.trim().trim_matches('"').to_lowercase()).collect();
    let has = |name: &str| names.iter().any(|known| known == name);
    (has("process") && has("op")).then(|| {
        let (entries, lines) = entries(rows, text, &names, number)?;
        judged(Head::default(), entries, overrides).map_err(|invalid| by_line(invalid, &lines))
    })
}

fn entries(
    mut rows: csv::Reader<&[u8]>,
    text: &str,
    names: &[String],
    header: u64,
) -> Result<(Vec<PackedEntry>, Vec<u64>), InvalidValue> {
    // The CSV reader's position is the end of the previous row, so add the empty lines after it.
    let empty = |at: &csv::Position| {
        let rest = text.get(at.byte() as usize..).unwrap_or_default();
        (rest.len() - rest.trim_start_matches('\n').len()) as u64
    };
    let line_of = |at: Option<&csv::Position>| header + at.map_or(0, |at| at.line() + empty(at));
    let (mut entries, mut lines) = (Vec::new(), Vec::new());
    let mut last = None;
    for row in rows.records() {
        let row = row.map_err(|error| {
            let line = line_of(error.position());
            InvalidValue::new(format!("line {line}"), error.to_string(), "a row of a table")
        })?;
        let line = line_of(row.position());
        last = row.position().map(|at| (line, at.byte() as usize));
        if row.iter().skip(names.len()).any(|cell| !cell.is_empty()) {
            let expected = format!(
                "{}, as in the header: quote a value that contains the separator",
                names.len()
            );
            return Err(InvalidValue::new(
                format!("line {line}"),
                format!("{} cells", row.len()),
                expected,
            ));
        }
        let cells = names.iter().zip(row.iter());
        let mut fields: Map<String, Value> = cells
            .filter(|(name, cell)| !name.is_empty() && !cell.is_empty())
            .map(|(name, cell)| (name.clone(), value(name, cell)))
            .collect();
        if fields.is_empty() {
            continue;
        }
        // An empty result of a read means that there was no value.
        let reads = ["read", "get", "dequeue"].map(Value::from);
        let is_read = fields.get("op").is_some_and(|op| reads.contains(op));
        if is_read && names.iter().any(|name| name == "result") {
            fields.entry("result").or_insert(Value::Null);
        }
        let entry = InvalidValue::read(Value::Object(fields));
        entries.push(entry.map_err(|invalid| in_line(line, invalid))?);
        lines.push(line);
    }
    // The CSV reader takes the rest of the file as one cell if a quote stays open.
    if let Some((line, start)) = last
        && let Some(row) = text.get(start..).map(str::trim)
        && row.contains('\n')
        && row.matches('"').count() % 2 == 1
    {
        return Err(InvalidValue::new(format!("line {line}"), "an open quote", "a closing quote"));
    }
    Ok((entries, lines))
}

/// Parses a cell as JSON, or else takes it as a string.
fn value(name: &str, cell: &str) -> Value {
    let text = || Value::String(cell.to_owned());
    match name {
        "op" | "status" => text(),
        "process" | "key" | "id" if cell.starts_with(|first: char| first.is_ascii_alphabetic()) => {
            text()
        }
        _ if cell == "nil" => Value::Null,
        _ if cell.eq_ignore_ascii_case("true") => Value::Bool(true),
        _ if cell.eq_ignore_ascii_case("false") => Value::Bool(false),
        _ => serde_json::from_str(cell).unwrap_or_else(|_| text()),
    }
}

fn sign(PackedEntry { entry, .. }: &PackedEntry) -> Sample<'_> {
    let [given, answer] =
        [&entry.value, &entry.result].map(|it| it.as_ref().unwrap_or(&Value::Null));
    (&entry.op, given, answer)
}

fn judged(
    head: Head,
    operations: Vec<PackedEntry>,
    overrides: Overrides<'_>,
) -> Result<Record, InvalidValue> {
    let version = head.version.unwrap_or(HISTORY_VERSION);
    if version != HISTORY_VERSION {
        let expected = HISTORY_VERSION.to_string();
        return Err(InvalidValue::new("version", version.to_string(), expected));
    }
    let mut features = Features::of(operations.iter().map(|it| it.entry.op.as_str()).collect());
    for (verb, given, answer) in operations.iter().map(sign) {
        features.see(verb, given, answer);
    }
    let model = match overrides.model.or(head.model) {
        Some(model) => model,
        None => recognise(&features).map_err(|invalid| {
            match first_mismatch(operations.iter().map(sign)) {
                Some((place, odd)) => odd.under(&format!("{PLACE}{place}]")),
                None => invalid,
            }
        })?,
    };
    let document = PackedDocument {
        version,
        model,
        initial: match overrides.initial {
            Value::Null => head.initial,
            initial => initial.clone(),
        },
        title: head.title,
        about: head.about,
        unit: head.unit,
        operations,
    };
    document::record(&document, model)
}
