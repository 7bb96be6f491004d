//! Reads Synod's own format with one operation per line: JSON Lines or CSV.

mod damage;
mod fields;

use self::damage::{has_shifted, refuse_open_quote};
use self::fields::{Fields, is_null_word, refuse_misspelt};
use super::dates::Exponents;
use super::document::{self, HISTORY_VERSION, PackedDocument, Subject};
use super::edn::Reader;
use super::encoding::{ONE_ENCODING, hides_words};
use super::entry::{Ending, PackedEntry};
use super::log::has_event;
use super::notes::Note;
use super::overrides::Overrides;
use super::parsed::Parsed;
use super::recognise::{Features, Sample, first_mismatch, is_known, recognise};
use super::unread::{Unread, lacks_quote, open_last_line};
use super::values::Shape;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use std::fmt;
use synod_types::words::counted;
use synod_types::{InvalidValue, Unique, unique};

/// The optional first line of JSON Lines.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Head {
    version: Option<u32>,
    model: Option<Subject>,
    #[serde(deserialize_with = "unique")]
    initial: Value,
    title: Option<String>,
    about: Option<String>,
    unit: String,
}

/// Reads a JSON list of operations, or JSON Lines with an optional [`Head`].
pub(crate) fn read_json(
    text: &str,
    is_list: bool,
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    Exponents::refuse_in_json(text)?;
    let mut fields = Fields::default();
    if is_list {
        let plain = serde_json::from_str::<Vec<PackedEntry>>(text).ok();
        let entries = plain.filter(|all| all.iter().all(needs_no_conversion)).map_or_else(
            || {
                let each = InvalidValue::read_text::<Vec<Pairs>>(text)?.into_iter().enumerate();
                each.map(|(n, all)| fields.entry(all.0).map_err(|it| it.under(&format!("[{n}]"))))
                    .collect()
            },
            Ok,
        )?;
        let lines = || Reader::new(text, 1).lines_in("");
        return judged(Head::default(), entries, &lines, fields, overrides);
    }
    let mut head = None;
    let mut entries = Vec::new();
    let mut lines = Vec::new();
    let (mut is_plain, mut unread) = (true, None);
    let is_eof = |line| serde_json::from_str::<Value>(line).is_err_and(|error| error.is_eof());
    let cut = open_last_line(text)
        .filter(|(_, line)| is_eof(line) && !lacks_quote(line))
        .map(|(number, _)| number as u64);
    for (number, line) in (1..).zip(text.lines()) {
        let at = |invalid| in_line(number, invalid);
        if line.trim().is_empty() {
            continue;
        }
        if entries.is_empty() && head.is_none() && !line.to_lowercase().contains("\"op\"") {
            head = Some(InvalidValue::read_text(line).map_err(at)?);
            continue;
        }
        // Most files need no conversion, and are read faster without it.
        let plain = is_plain.then(|| serde_json::from_str::<PackedEntry>(line).ok()).flatten();
        let plain = plain.filter(needs_no_conversion);
        is_plain = plain.is_some();
        let converted = || fields.entry(InvalidValue::read_text::<Pairs>(line)?.0);
        match plain.map_or_else(converted, Ok).map_err(at) {
            Err(error) if cut == Some(number) && !entries.is_empty() => {
                unread = Some(Unread { error, is_cut: true, may_explain: true });
                break;
            }
            entry => entries.push(entry?),
        }
        lines.push(number);
    }
    Rows { entries, lines, unread }.history(head.unwrap_or_default(), fields, overrides)
}

/// The operations of a file that has one in each line.
#[derive(Default)]
struct Rows {
    entries: Vec<PackedEntry>,
    lines: Vec<u64>,
    unread: Option<Unread>,
}

impl Rows {
    fn history(
        self,
        head: Head,
        fields: Fields,
        overrides: Overrides<'_>,
    ) -> Result<Parsed, InvalidValue> {
        let Rows { entries, lines, unread } = self;
        let read = judged(head, entries, &|| lines.clone(), fields, overrides)
            .map_err(|invalid| by_line(invalid, &lines));
        Parsed::up_to(read.map(|parsed| parsed.with_lines(lines)), unread)
    }
}

fn needs_no_conversion(PackedEntry { entry, .. }: &PackedEntry) -> bool {
    let id = entry.id.as_ref().and_then(Value::as_str);
    !entry.op.contains(char::is_uppercase) && !id.is_some_and(is_null_word)
}

/// The fields of a JSON object. Unlike a map, it keeps a name that occurs twice.
struct Pairs(Vec<(String, Value)>);

impl<'de> Deserialize<'de> for Pairs {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Pairs, D::Error> {
        deserializer.deserialize_map(Pairs(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Pairs {
    type Value = Pairs;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an operation")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Pairs, A::Error> {
        while let Some((name, Unique(value))) = map.next_entry()? {
            self.0.push((name, value));
        }
        Ok(self)
    }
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
pub(crate) fn read_rows(
    text: &str,
    overrides: Overrides<'_>,
) -> Option<Result<Parsed, InvalidValue>> {
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let mut headers = lines.take(HEADER_WITHIN).enumerate();
    headers.find_map(|(above, (number, line))| {
        let (delimiter, names) = header(line)?;
        if let Some(invalid) = row_above(text, delimiter, (&names, number)) {
            return Some(Err(invalid));
        }
        // The rows start after the header.
        let names_end = line.as_ptr().addr() - text.as_ptr().addr() + line.len();
        let text = text.get(names_end + 1..).unwrap_or_default();
        let read = read_below(text, delimiter, (&names, number), overrides);
        Some(read.map(|mut record| {
            let note =
                || Note::skipped(format!("Skipped {} above the header.", counted(above, "line")));
            record.notes().extend((above > 0).then(note));
            record
        }))
    })
}

/// The error for an operation above the header. `sort` moves the header into the middle of a table.
fn row_above(text: &str, delimiter: u8, (names, header): (&[String], u64)) -> Option<InvalidValue> {
    let column = names.iter().position(|name| name == "op")?;
    (1..header).zip(text.lines()).find_map(|(number, line)| {
        let row = reader(line, delimiter).into_records().next()?.ok()?;
        let op = row.get(column).unwrap_or_default().to_lowercase();
        let expected = format!("the header of line {header} above all operations");
        (op == "txn" || is_known(&op) || has_event(line))
            .then(|| InvalidValue::new(format!("line {number}"), "an operation", expected))
    })
}

fn reader(text: &str, delimiter: u8) -> csv::Reader<&[u8]> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).delimiter(delimiter).flexible(true).trim(csv::Trim::All);
    builder.from_reader(text.as_bytes())
}

/// The delimiter and the names of the columns, if a line is a header. One of `process` and `op` may be misspelt.
fn header(line: &str) -> Option<(u8, Vec<String>)> {
    b"\t;,|".iter().find_map(|&delimiter| {
        let names = reader(line, delimiter).into_records().next()?.ok()?;
        let names: Vec<String> =
            names.iter().map(|name| name.trim_matches('"').to_lowercase()).collect();
        let known =
            ["process", "op", "call"].iter().filter(|known| names.iter().any(|it| it == *known));
        (known.count() >= 2).then_some((delimiter, names))
    })
}

fn read_below(
    text: &str,
    delimiter: u8,
    (names, header): (&[String], u64),
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    let has = |name: &str| names.iter().any(|known| known == name);
    for name in names {
        refuse_misspelt(name, has).map_err(|invalid| in_line(header, invalid))?;
    }
    if let Some(missing) = ["process", "op", "call"].into_iter().find(|name| !has(name)) {
        let found = format!("the columns {}", names.join(", "));
        return Err(in_line(header, InvalidValue::new("", found, format!("a column `{missing}`"))));
    }
    refuse_appended_rows(text, header)?;
    let mut fields = Fields::default();
    let rows = entries(reader(text, delimiter), text, (names, header), &mut fields)?;
    rows.history(Head::default(), fields, overrides)
}

/// Rows of UTF-8 at the end of a file of UTF-16 come out as one line without ASCII, which would pass for a cut row.
fn refuse_appended_rows(text: &str, header: u64) -> Result<(), InvalidValue> {
    let signs_in = |bytes: &[u8]| bytes.iter().filter(|it| b",;\t\n".contains(it)).count();
    let is_garbled =
        |line: &str| !line.contains(|it: char| it.is_ascii()) && hides_words(line, signs_in);
    match open_last_line(text).filter(|(_, line)| is_garbled(line)) {
        Some((number, line)) => {
            Err(in_line(header + number as u64, InvalidValue::new("", line, ONE_ENCODING)))
        }
        None => Ok(()),
    }
}

fn entries(
    mut rows: csv::Reader<&[u8]>,
    text: &str,
    (names, header): (&[String], u64),
    fields: &mut Fields,
) -> Result<Rows, InvalidValue> {
    // The CSV reader's position is the end of the previous row, so add the empty lines after it.
    let empty = |at: &csv::Position| {
        let rest = text.get(at.byte() as usize..).unwrap_or_default();
        (rest.len() - rest.trim_start_matches('\n').len()) as u64
    };
    let line_of = |at: Option<&csv::Position>| header + at.map_or(0, |at| at.line() + empty(at));
    let (mut all, mut with_value) = (Rows::default(), Vec::new());
    let (mut above, mut are_whole, mut exponents) = (None, true, Exponents::default());
    let (mut row, has_quotes) = (csv::StringRecord::new(), text.contains('"'));
    let open_line = open_last_line(text).map(|(number, _)| header + number as u64);
    let no_row = |error: csv::Error| {
        let line = line_of(error.position());
        InvalidValue::new(format!("line {line}"), error.to_string(), "a row of a table")
    };
    while rows.read_record(&mut row).map_err(no_row)? {
        let line = line_of(row.position());
        let is_open = open_line == Some(line);
        if has_quotes && let Some(start) = row.position() {
            let written = text.get(start.byte() as usize..rows.position().byte() as usize);
            refuse_open_quote(names, &row, written.unwrap_or_default(), line)?;
        }
        if row.iter().skip(names.len()).any(|cell| !cell.is_empty()) {
            return Err(wrong_length(
                names,
                &row,
                line,
                "quote a value that contains the separator",
            ));
        }
        // Tables that were joined may each have the header.
        let is_header = || row.iter().map(|cell| cell.to_lowercase()).eq(names.iter().cloned());
        if row.iter().all(str::is_empty)
            || row.iter().any(|cell| cell.eq_ignore_ascii_case("op")) && is_header()
        {
            continue;
        }
        if is_decoration(&row) {
            fields.decorations.add(line as usize);
            continue;
        }
        if is_open && are_whole && !all.entries.is_empty() {
            all.unread = cut_row(names, &row, line);
            if all.unread.is_some() {
                break;
            }
        }
        let may_be_cut = is_open && are_whole && row.len() <= names.len();
        fields.may_be_cut = may_be_cut && names.iter().skip(row.len() - 1).any(|it| it == "return");
        if !may_be_cut && has_shifted(names, &row, above.as_ref()) {
            return Err(wrong_length(names, &row, line, "an empty cell needs its separator too"));
        }
        are_whole &= row.len() >= names.len();
        for time in ["call", "return"].into_iter().filter_map(|name| cell(names, &row, name)) {
            exponents.note(time, || line as usize);
        }
        if has_value_for_result(names, &row, line, fields) {
            with_value.push(all.entries.len());
        }
        let entry = entry(names, &row, line as usize, fields);
        all.entries.push(entry.map_err(|invalid| in_line(line, invalid))?);
        all.lines.push(line);
        std::mem::swap(&mut row, above.get_or_insert_default());
    }
    exponents.refuse_rounded()?;
    for place in with_value.into_iter().filter(|_| !fields.has_read_with_both) {
        all.entries[place].entry.status = Some(Ending::Unknown);
    }
    Ok(all)
}

fn wrong_length(
    names: &[String],
    row: &csv::StringRecord,
    line: u64,
    advice: &str,
) -> InvalidValue {
    let expected = format!("{}, as in the header: {advice}", names.len());
    InvalidValue::new(format!("line {line}"), counted(row.len(), "cell"), expected)
}

/// The cell of a column, unless it is empty.
fn cell<'a>(names: &[String], row: &'a csv::StringRecord, name: &str) -> Option<&'a str> {
    row.get(names.iter().position(|known| known == name)?).filter(|it| !it.is_empty())
}

fn is_read(names: &[String], row: &csv::StringRecord) -> bool {
    let op = cell(names, row, "op").unwrap_or_default();
    ["read", "get", "dequeue", "drain"].iter().any(|read| op.eq_ignore_ascii_case(read))
}

/// Leaves out a last row that stops before its `call`, or before the result of a read. That would look like a read of nothing.
fn cut_row(names: &[String], row: &csv::StringRecord, line: u64) -> Option<Unread> {
    let lacks = |name: &str| names.iter().skip(row.len()).any(|it| it == name);
    let is_cut = row.len() < names.len() && cell(names, row, "call").is_none()
        || is_read(names, row) && lacks("result") && cell(names, row, "return").is_some();
    let op = cell(names, row, "op").unwrap_or_default().to_lowercase();
    let error = wrong_length(names, row, line, "the file ends within this row");
    is_cut.then(|| Unread { error, is_cut, may_explain: op != "read" && op != "get" })
}

/// Whether a row is a read that returned, with a `value` but no `result`. Tells `fields` about it.
fn has_value_for_result(
    names: &[String],
    row: &csv::StringRecord,
    line: u64,
    fields: &mut Fields,
) -> bool {
    let has = |name| cell(names, row, name).is_some_and(|it| !is_null_word(it));
    let is_ok = cell(names, row, "status").is_none_or(|it| it.eq_ignore_ascii_case("ok"));
    if !(is_read(names, row) && has("value") && has("return") && is_ok) {
        return false;
    }
    let has_result = cell(names, row, "result").is_some();
    fields.has_read_with_both |= has_result;
    if !has_result {
        fields.unread_values.add(line as usize);
    }
    !has_result
}

/// Whether a row is a rule such as `----+----`, or a footer such as `(2 rows)`.
fn is_decoration(row: &csv::StringRecord) -> bool {
    let is_rule = row.iter().all(|cell| cell.chars().all(|sign| matches!(sign, '-' | '+' | ':')));
    let count = row.get(0).and_then(|cell| cell.strip_prefix('(')?.split_once(" row"));
    is_rule || row.len() == 1 && count.is_some_and(|(count, _)| count.parse::<u64>().is_ok())
}

/// Converts a row.
fn entry(
    names: &[String],
    row: &csv::StringRecord,
    line: usize,
    fields: &mut Fields,
) -> Result<PackedEntry, InvalidValue> {
    let op = cell(names, row, "op").unwrap_or_default().to_lowercase();
    let is_read = is_read(names, row);
    if names
        .iter()
        .skip(row.len())
        .any(|name| matches!(&**name, "return" | "status" | "key") || is_read && name == "result")
    {
        fields.short_rows.add(line);
    }
    let adds_element = matches!(&*op, "append" | "add" | "enqueue" | "echo");
    let mut cells = Vec::with_capacity(names.len());
    for (name, cell) in names.iter().zip(row.iter().chain(std::iter::repeat(""))) {
        // An empty cell says that a read found nothing, or that a `cas` expects nothing.
        let may_be_empty = is_read && name == "result" || name == "from";
        let value = match &**name {
            _ if cell.is_empty() && !may_be_empty => continue,
            _ if cell.is_empty() => Value::Null,
            // These two spellings are those of EDN and JSON.
            _ if matches!(cell, "nil" | "null") && name != "process" && name != "key" => {
                Value::Null
            }
            // A name or an element may be such a word. `Fields::finish` decides about results.
            "process" | "key" | "result" if is_null_word(cell) => cell.into(),
            "value" if is_null_word(cell) && adds_element => cell.into(),
            _ if is_null_word(cell) => {
                fields.null_words.add(cell);
                Value::Null
            }
            _ => value(name, cell),
        };
        cells.push((if name.is_empty() { "(no name)" } else { name }.to_owned(), value));
    }
    fields.entry(cells)
}

/// Parses a cell as JSON, or else takes it as a string.
fn value(name: &str, cell: &str) -> Value {
    let text = || Value::String(cell.to_owned());
    match name {
        "op" | "status" => text(),
        "process" | "key" | "id" if cell.starts_with(|first: char| first.is_ascii_alphabetic()) => {
            text()
        }
        "call" | "return" if has_decimal_comma(cell) => value(name, &cell.replace(',', ".")),
        // An East Asian keyboard types `１２`. As a text, it would look like the 12 of another cell and yet differ from it.
        _ if !cell.is_ascii() && cell.chars().all(|it| matches!(it, '0'..='9' | '０'..='９')) => {
            let narrow = |it: char| char::from_digit(u32::from(it) & 0xf, 10);
            value(name, &String::from_iter(cell.chars().filter_map(narrow)))
        }
        _ if cell.eq_ignore_ascii_case("true") => Value::Bool(true),
        _ if cell.eq_ignore_ascii_case("false") => Value::Bool(false),
        _ => serde_json::from_str(cell).unwrap_or_else(|_| text()),
    }
}

/// Whether a cell is a number such as `1,5`. With three decimals, the comma could separate thousands.
fn has_decimal_comma(cell: &str) -> bool {
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    cell.split_once(',')
        .is_some_and(|(whole, part)| is_digits(whole) && is_digits(part) && part.len() != 3)
}

fn sign(PackedEntry { entry, .. }: &PackedEntry) -> Sample<'_> {
    let [given, answer] =
        [&entry.value, &entry.result].map(|it| it.as_ref().map_or(Shape::Null, Shape::of));
    (&entry.op, given, answer)
}

fn judged(
    head: Head,
    mut operations: Vec<PackedEntry>,
    lines: &dyn Fn() -> Vec<u64>,
    fields: Fields,
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    let version = head.version.unwrap_or(HISTORY_VERSION);
    if version != HISTORY_VERSION {
        let expected = HISTORY_VERSION.to_string();
        return Err(InvalidValue::new("version", version.to_string(), expected));
    }
    let initial = match overrides.initial {
        Value::Null => head.initial,
        initial => initial.clone(),
    };
    let mut notes = Vec::new();
    let ignored = fields.ignored.words();
    let unit = fields.finish(&mut operations, &initial, &mut notes)?;
    let mut features = Features::default();
    for (verb, given, answer) in operations.iter().map(sign) {
        features.see(verb, given, answer);
    }
    let model = match Subject::chosen(overrides).or(head.model) {
        Some(model) => model,
        None if operations.first().is_some_and(|first| first.entry.op == "txn") => {
            Subject::Transactions(None)
        }
        None => recognise(&features, None, &mut notes).map(Subject::Object).map_err(|invalid| {
            match first_mismatch(operations.iter().map(sign)) {
                Some((place, odd)) => odd.under(&format!("{PLACE}{place}]")),
                None => invalid,
            }
        })?,
    };
    let document = PackedDocument {
        version,
        model,
        initial,
        title: head.title,
        about: head.about,
        unit: unit.map_or(head.unit, str::to_owned),
        operations,
    };
    let mut record = document::history(document, lines, overrides).map_err(|mut invalid| {
        // The missing field may have another name in the file.
        if let Some(names) = ignored.filter(|_| invalid.found == "nothing") {
            invalid.expected += &format!(". Ignored these columns or fields: {names}");
        }
        invalid
    })?;
    record.notes().append(&mut notes);
    Ok(record)
}
