//! Detects the format of a history and calls its reader.

use super::bad_line::ONLY_TRANSACTIONS;
use super::document;
use super::edn::Reader;
use super::encoding::{
    Decoded, bad_byte, binary_data, decode, other_encoding, refuse_bad_byte, starts_with_zeros,
};
use super::from_log;
use super::from_report;
use super::log::{Log, Written};
use super::overrides::Overrides;
use super::record::{Form, Record};
use super::table;
use super::unread::Unread;
use super::values::shortened;
use std::borrow::Cow;
use synod_types::{InvalidValue, Unique};

pub(crate) use super::parsed::Parsed;

/// The maximum input size in bytes. It is lower in wasm, which has less memory.
pub const TEXT_MAX: usize = match cfg!(target_arch = "wasm32") {
    true => 256 << 20,
    false => 2 << 30,
};

/// The supported formats, for error messages.
pub const FORMS: &str = "a history as JSON, JSON Lines or CSV; the history.edn, history.txt or jepsen.log of a Jepsen or \
    Maelstrom test; operations in EDN or JSON, as Knossos and elle-cli take them; or a run's report";

/// Reads a file in any format. If the bytes are owned, it frees them as early as it can.
pub(crate) fn read_any(
    bytes: Cow<'_, [u8]>,
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    let Decoded { text, bad_line } = decode(bytes);
    let may_be_binary = starts_with_zeros(&text);
    match bad_line {
        None => {
            read_text(text, overrides).map_err(|it| if may_be_binary { binary_data() } else { it })
        }
        Some(_) if may_be_binary => Err(binary_data()),
        Some(line) => read_with_bad_bytes(text, line, overrides),
    }
}

/// Bad bytes are allowed in the parts that the checker does not use. The first one is in this `line`.
fn read_with_bad_bytes(
    text: Cow<'_, str>,
    line: usize,
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    // If an error quotes a bad byte, that byte is the likely cause.
    let explain = |it: InvalidValue| refuse_bad_byte(&it.path, &it.found).err().unwrap_or(it);
    let overrides = Overrides { has_bad_bytes: true, ..overrides };
    let mut parsed = read_text(text, overrides).map_err(explain)?;
    match &parsed {
        Parsed::Operations(Record { form: Form::Report, .. }) => {
            return Err(bad_byte(format!("line {line}")));
        }
        Parsed::Operations(_) => {}
        Parsed::Transactions(history) => {
            for transaction in &history.all {
                let name = &history.processes[transaction.process as usize];
                refuse_bad_byte(&format!("line {}", transaction.call.line), name)?;
            }
        }
    }
    if let Some(Unread { error, .. }) = parsed.unread() {
        *error = explain(error.clone());
    }
    Ok(parsed)
}

fn read_text(text: Cow<'_, str>, overrides: Overrides<'_>) -> Result<Parsed, InvalidValue> {
    let whole = cleaned(text);
    let text = &*whole;
    if text.len() > TEXT_MAX {
        let found = format!("{} MB of text", text.len() >> 20);
        let expected = format!("{} MB at the most", TEXT_MAX >> 20);
        return Err(InvalidValue::new("", found, expected));
    }
    let short =
        |invalid: InvalidValue| InvalidValue { found: shortened(&invalid.found), ..invalid };
    // A last line in another encoding is whole, although it may look cut.
    let explain = |it: Unread| match other_encoding(text, &it.error) {
        Some(error) => Unread { error, is_cut: false, ..it },
        None => it,
    };
    match detect_and_read(text, overrides).map_err(short) {
        Ok(Content::History(mut parsed)) => {
            *parsed.unread() = parsed.unread().take().map(explain);
            Ok(*parsed)
        }
        Ok(Content::Log(mut log, written)) => {
            let unread =
                log.unread.take().map(|it| explain(Unread { error: short(it.error), ..it }));
            drop(whole);
            Parsed::up_to(from_log::history(*log, written, overrides).map_err(short), unread)
        }
        Err(invalid) if invalid.path == "initial" && !overrides.initial.is_null() => Err(invalid),
        Err(invalid) => {
            Err(other_encoding(text, &invalid).unwrap_or_else(|| with_line(text, invalid)))
        }
    }
}

/// Adds the line to an error that has a JSON path.
fn with_line(text: &str, invalid: InvalidValue) -> InvalidValue {
    let found = match (line_of(text, &invalid.path), invalid.found) {
        (None, found) => found,
        // After the name of another operation, the line would seem to be that one's.
        (Some(line), found) if found.contains("operations[") => format!("in line {line} {found}"),
        (Some(line), found) => format!("{found} (line {line})"),
    };
    InvalidValue { found, ..invalid }
}

/// The line of the value at a JSON path. `None` if `path` is a line already, or names nothing in this text.
fn line_of(text: &str, path: &str) -> Option<usize> {
    let mut reader = Reader::new(text, 1);
    let path = match reader.peek()? {
        _ if path.is_empty() || path.starts_with("line ") => return None,
        // A list of operations has the same paths as a document.
        '[' => path.strip_prefix("operations").or(path.starts_with('[').then_some(path))?,
        '{' if path != "initial" || reader.clone().first_names().iter().any(|it| it == path) => {
            path
        }
        _ => return None,
    };
    Some(reader.line_of(path))
}

/// A text with plain line ends, and without colours.
pub(crate) fn cleaned(text: Cow<'_, str>) -> Cow<'_, str> {
    without_colours(with_lf(text))
}

/// Converts CRLF and CR to LF.
fn with_lf(text: Cow<'_, str>) -> Cow<'_, str> {
    if memchr::memchr(b'\r', text.as_bytes()).is_none() {
        return text;
    }
    let mut bytes = text.into_owned().into_bytes();
    let mut follows_cr = false;
    bytes.retain_mut(|byte| {
        let stays = !(follows_cr && *byte == b'\n');
        follows_cr = *byte == b'\r';
        if follows_cr {
            *byte = b'\n';
        }
        stays
    });
    Cow::Owned(String::from_utf8(bytes).expect("only ASCII has changed"))
}

/// Removes the colour codes of a log that was copied from a terminal.
fn without_colours(text: Cow<'_, str>) -> Cow<'_, str> {
    if memchr::memchr(0x1b, text.as_bytes()).is_none() {
        return text;
    }
    let mut pieces = text.split('\u{1b}');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let code = piece.trim_start_matches(|sign| matches!(sign, '[' | ';' | '0'..='9'));
        match code.strip_prefix('m') {
            Some(rest) => plain += rest,
            None => plain.extend(["\u{1b}", piece]),
        }
    }
    Cow::Owned(plain)
}

/// The content of a text.
enum Content {
    History(Box<Parsed>),
    /// A log, whose conversion no longer needs the text.
    Log(Box<Log>, Written),
}

impl Content {
    fn history(parsed: Parsed) -> Content {
        Content::History(Box::new(parsed))
    }

    fn report(record: Record) -> Content {
        Content::history(Parsed::Operations(record))
    }
}

fn detect_and_read(text: &str, overrides: Overrides<'_>) -> Result<Content, InvalidValue> {
    let on_progress = |done| (overrides.on_progress)(done, text.len());
    let read_log =
        |written| Log::read_start(text, written, overrides.builder(), &on_progress).map(Box::new);
    let mut start = Reader::new(text, 1);
    let Some(first) = start.peek() else {
        return Ok(Content::Log(read_log(Written::Maps)?, Written::Maps));
    };
    let is_list = matches!(first, '[' | '(');
    let first_line = start.line();
    let names = start.first_names();
    let has = |name: &str| names.iter().any(|known| known.eq_ignore_ascii_case(name));
    // A further field of an operation may have any name.
    if start.is_json() && has("op") && has("process") && has("call") {
        return table::read_json(text, is_list, overrides).map(Content::history);
    }
    // A log prefix such as `{n1}` looks like a map.
    if !names.is_empty()
        && !start.is_json()
        && !has("type")
        && let Ok(log) = read_log(Written::Lines)
        && !log.is_empty()
    {
        return Ok(Content::Log(log, Written::Lines));
    }
    if start.is_json() && !is_list && has("message") && !has("process") {
        let log = read_log(Written::Messages)?;
        if !log.is_empty() || text.contains("\"jepsen.") {
            return Ok(Content::Log(log, Written::Messages));
        }
    }
    if !names.is_empty() && (!start.is_json() || has("type") && !has("client")) {
        return Ok(Content::Log(read_log(Written::Maps)?, Written::Maps));
    }
    if has("op") && has("process") || has("model") && !is_list && start.peek().is_some() {
        return table::read_json(text, is_list, overrides).map(Content::history);
    }
    if has("model") && is_list {
        let expected = "an object with `model` and `operations`, or JSON Lines without brackets";
        return Err(InvalidValue::new("", "a list that starts with a model", expected));
    }
    if has("history") && overrides.transactions.is_some() {
        return Err(InvalidValue::new("", "a run's report", ONLY_TRANSACTIONS));
    }
    if has("history") {
        return from_report::read_run(text, overrides).map(Content::report);
    }
    if has("protocol") {
        let expected = "a history: run the scenario, and give its report";
        return Err(InvalidValue::new("", "a scenario", expected));
    }
    // Objects in a list or on several lines, with the user's own names for the fields.
    let has_own_names =
        if is_list { !has("op") && !has("call") } else { start.peek() == Some('{') };
    if !names.is_empty() && has_own_names {
        return Err(unknown_fields(&names.join(", "), first_line));
    }
    if first == '{' {
        return document::read(text, overrides).map(Content::history);
    }
    if let Some(record) = table::read_rows(text, overrides) {
        return record.map(Content::history);
    }
    let log = read_log(Written::Lines)?;
    if !log.is_empty() || log.remarks.is_of_test(!log.disturbances.is_empty()) {
        return Ok(Content::Log(log, Written::Lines));
    }
    let invalid = match is_list.then(|| InvalidValue::read_text(text)) {
        Some(Ok(Unique(it))) => return from_report::read_list(it, overrides).map(Content::report),
        Some(Err(invalid)) => InvalidValue { expected: FORMS.to_owned(), ..invalid },
        None => unknown_form(text),
    };
    refuse_clojure_code(text, first, first_line).and(Err(invalid))
}

/// Refuses a history inside code, as in `(def h [...])`. `first` is the text's first sign, in this `line`.
fn refuse_clojure_code(text: &str, first: char, line: usize) -> Result<(), InvalidValue> {
    let is_code = matches!(first, '(' | '\'') && text.contains(" :") || text.contains("(def ");
    if !is_code {
        return Ok(());
    }
    let expected =
        "only the list of operations: remove the code around it, such as `(def h` and its `)`";
    Err(InvalidValue::new(format!("line {line}"), "Clojure code", expected))
}

/// The error for an object whose fields are not those of an operation.
fn unknown_fields(names: &str, line: usize) -> InvalidValue {
    let expected = "an operation with the fields `process`, `op` and `call`";
    InvalidValue::new(format!("line {line}"), format!("the fields {names}"), expected)
}

/// The error for a text in none of the known forms. It quotes the first line that is not empty.
fn unknown_form(text: &str) -> InvalidValue {
    let mut lines = (1..).zip(text.lines().map(str::trim));
    let (number, line) = lines.find(|(_, line)| !line.is_empty()).unwrap_or_default();
    InvalidValue::new(format!("line {number}"), line, FORMS)
}
