//! Detects the format of a history and converts it to a [`Record`].

use super::document::{self, Kind};
use super::edn::Reader;
use super::from_log::{self, Written};
use super::jepsen::BadLine;
use super::log::Log;
use super::model::KeyValue;
use super::record::{Calls, Form, Moment, Ranks, Record, Shown, Status};
use super::reported::{ReportedCall, access, fenced, key_value, key_value_op, proposal};
use super::table;
use crate::base::{ClientId, InvalidValue, plain_words as words};
use serde::Deserialize;
use serde_json::{Number, Value};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The maximum input size in bytes. It is lower in wasm, which has less memory.
pub const TEXT_MAX: usize = match cfg!(target_arch = "wasm32") {
    true => 256 << 20,
    false => 2 << 30,
};

/// The supported formats, for error messages.
pub const FORMS: &str = "a history as JSON, JSON Lines or CSV; the history.edn, history.txt or jepsen.log of a Jepsen or \
    Maelstrom test; operations in EDN or JSON, as Knossos and elle-cli take them; or a run's report";

/// Reads a history in any format. `model` overrides the model that the history names.
pub(super) fn read(
    text: &str,
    model: Option<Kind>,
    initial: &Value,
) -> Result<Record, InvalidValue> {
    // Pasted text may begin with a byte-order mark.
    let text = text.trim_start_matches('\u{feff}');
    let text = with_lf(text);
    let text = &*without_colours(&text);
    detect_and_read(text, Overrides { model, initial }).map_err(|invalid| {
        let mut found = shortened(&invalid.found);
        let is_option = invalid.path == "initial" && !initial.is_null();
        if let Some(line) = line_of(text, &invalid.path).filter(|_| !is_option) {
            found = match found.contains("operations[") {
                // After the name of another operation, the line would seem to be that one's.
                true => format!("in line {line} {found}"),
                false => format!("{found} (line {line})"),
            };
        }
        InvalidValue { found, ..invalid }
    })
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

/// Options of the user that take precedence over the file.
#[derive(Clone, Copy)]
pub(super) struct Overrides<'a> {
    /// The type of the object.
    pub model: Option<Kind>,
    /// The initial value, or null.
    pub initial: &'a Value,
}

/// Converts CRLF and CR to LF.
fn with_lf(text: &str) -> Cow<'_, str> {
    match text.contains('\r') {
        true => Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n")),
        false => Cow::Borrowed(text),
    }
}

/// Removes the colour codes of a log that was copied from a terminal.
fn without_colours(text: &str) -> Cow<'_, str> {
    if !text.contains('\u{1b}') {
        return Cow::Borrowed(text);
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

/// Truncates input that an error message quotes.
fn shortened(found: &str) -> String {
    const LONGEST: usize = 200;
    let mut short: String = found.chars().take(LONGEST).collect();
    if short.len() < found.len() {
        short.push('…');
    }
    short
}

fn detect_and_read(text: &str, overrides: Overrides<'_>) -> Result<Record, InvalidValue> {
    if text.len() > TEXT_MAX {
        let found = format!("{} MB of text", text.len() >> 20);
        let expected = format!("{} MB at the most", TEXT_MAX >> 20);
        return Err(InvalidValue::new("", found, expected));
    }
    let mut start = Reader::new(text, 1);
    let Some(first) = start.peek() else {
        return Err(InvalidValue::new("", "an empty text", FORMS));
    };
    let is_list = matches!(first, '[' | '(');
    let names = start.first_names();
    let has = |name: &str| names.iter().any(|known| known == name);
    // A log prefix such as `{n1}` looks like a map.
    if !names.is_empty()
        && !start.is_json()
        && !has("type")
        && let Ok(log) = Log::of_lines(text)
        && !log.operations.is_empty()
    {
        return from_log::record(log, (text, Written::Lines), overrides);
    }
    if start.is_json() && !is_list && has("message") && !has("process") {
        let log = Log::of_messages(text)?;
        if !log.operations.is_empty() {
            return from_log::record(log, (text, Written::Messages), overrides);
        }
    }
    if !names.is_empty() && (!start.is_json() || has("type") && !has("client")) {
        return from_log::record(Log::of_maps(text)?, (text, Written::Maps), overrides);
    }
    if has("op") && has("process") || has("model") && !is_list && start.peek().is_some() {
        return table::read_json(text, is_list, overrides);
    }
    if has("history") {
        let Run { model, history } = InvalidValue::read_text(text)?;
        return report(history, ModelField::read(model.as_ref())?, "history");
    }
    if has("protocol") {
        let expected = "a history: run the scenario, and give its report";
        return Err(InvalidValue::new("", "a scenario", expected));
    }
    if first == '{' {
        return document::read(text, overrides);
    }
    if let Some(record) = table::read_rows(text, overrides) {
        return record;
    }
    let log = Log::of_lines(text)?;
    if !log.operations.is_empty() {
        return from_log::record(log, (text, Written::Lines), overrides);
    }
    if is_list {
        let history = InvalidValue::read_text(text)
            .map_err(|invalid| InvalidValue { expected: FORMS.to_owned(), ..invalid })?;
        return report(history, ModelField::Absent, "operations");
    }
    let lines = (1..).zip(text.lines().map(str::trim));
    let mut lines = lines.filter(|(_, line)| !line.is_empty());
    let (number, line) = lines.next().unwrap_or_default();
    Err(InvalidValue::new(format!("line {number}"), line, FORMS))
}

impl From<BadLine> for InvalidValue {
    fn from(bad: BadLine) -> InvalidValue {
        InvalidValue::new(format!("line {}", bad.line), bad.found, bad.expected)
    }
}

/// The fields of a run's report that the checker needs.
#[derive(Deserialize)]
struct Run {
    #[serde(default, deserialize_with = "document::given")]
    model: Option<Value>,
    history: Value,
}

/// An operation of a report.
#[derive(Deserialize)]
struct Reported {
    client: ClientId,
    id: u64,
    op: Value,
    call_ms: Number,
    return_ms: Option<Number>,
    #[serde(default)]
    result: Value,
    #[serde(default)]
    error: Option<String>,
}

/// The `model` field of a report.
#[derive(Clone, Copy)]
enum ModelField {
    /// The field is absent.
    Absent,
    /// The run has no model.
    Nothing,
    KeyValue,
    Consensus,
}

impl ModelField {
    fn read(model: Option<&Value>) -> Result<ModelField, InvalidValue> {
        match model {
            None => Ok(ModelField::Absent),
            Some(Value::Null) => Ok(ModelField::Nothing),
            Some(Value::String(name)) if name == "key_value" => Ok(ModelField::KeyValue),
            Some(Value::String(name)) if name == "consensus" => Ok(ModelField::Consensus),
            Some(other) => {
                let expected = "key_value or consensus, or null for a run that has no model";
                Err(InvalidValue::new("model", other.to_string(), expected))
            }
        }
    }
}

/// The model against which a report's operations are checked.
#[derive(Clone, Copy)]
enum ReportModel {
    Registers,
    Proposals,
    Fenced,
    Accesses,
    /// The protocol guarantees nothing that this checker can check.
    NoModel,
}

impl ReportModel {
    /// Uses the report's model if it has one, and infers the model from the operations otherwise.
    fn of(named: ModelField, history: &[Reported]) -> ReportModel {
        let has_op = |verbs: &[&str]| {
            let has_op = |reported: &Reported| verbs.iter().any(|v| reported.op.get(v).is_some());
            history.iter().any(has_op)
        };
        let has_result = |name: &str| history.iter().any(|each| each.result.get(name).is_some());
        match named {
            ModelField::Consensus => ReportModel::Proposals,
            ModelField::KeyValue => ReportModel::Registers,
            // Reports of locks and of stores with siblings name no model.
            _ if has_op(&["acquire", "try_acquire", "release"]) => ReportModel::Fenced,
            _ if has_result("found") || has_result("stored") => ReportModel::Accesses,
            ModelField::Nothing => ReportModel::NoModel,
            ModelField::Absent if has_op(&["propose"]) => ReportModel::Proposals,
            ModelField::Absent => {
                let mut ops = history.iter().map(|each| &each.op);
                match ops.any(|op| key_value_op(op).is_some()) {
                    true => ReportModel::Registers,
                    false => ReportModel::NoModel,
                }
            }
        }
    }

    fn name(self) -> &'static str {
        match self {
            ReportModel::Registers => "map",
            ReportModel::Proposals => "consensus",
            ReportModel::Fenced => "fenced_locks",
            ReportModel::Accesses => "siblings",
            ReportModel::NoModel => "nothing_promised",
        }
    }

    fn calls(self) -> Calls {
        match self {
            ReportModel::Registers => Calls::Registers(KeyValue::default(), Vec::new()),
            ReportModel::Proposals => Calls::Proposals(Vec::new()),
            ReportModel::Fenced => Calls::Fenced(Vec::new()),
            ReportModel::Accesses => Calls::Accesses(Vec::new()),
            ReportModel::NoModel => Calls::NoModel,
        }
    }
}

/// Reads the history of a run.
fn report(history: Value, named: ModelField, path: &str) -> Result<Record, InvalidValue> {
    let history: Vec<Reported> =
        InvalidValue::read(history).map_err(|invalid| invalid.under(path))?;
    let mut known = BTreeSet::new();
    let mut moments = Vec::new();
    for (n, entry) in history.iter().enumerate() {
        let call = Moment::of(&entry.call_ms);
        moments.push(call);
        let wrong = |field: &str, found: String, expected: &str| {
            Err(InvalidValue::new(format!("{path}[{n}].{field}"), found, expected))
        };
        if !known.insert((entry.client, entry.id)) {
            let found = format!("{}, which client {} has used", entry.id, entry.client);
            return wrong("id", found, "a number for each of a client's operations");
        }
        if let Some(end) = entry.return_ms.as_ref().map(Moment::of) {
            moments.push(end);
            if end < call {
                let found = format!("{end}, before its call");
                return wrong("return_ms", found, "the time of the call or later");
            }
        }
    }
    let kind = ReportModel::of(named, &history);
    let ranks = Ranks::of(moments);
    reported(&history, kind, &ranks, path)
}

fn reported(
    history: &[Reported],
    kind: ReportModel,
    ranks: &Ranks,
    path: &str,
) -> Result<Record, InvalidValue> {
    let clients: BTreeSet<ClientId> = history.iter().map(|each| each.client).collect();
    let clients: Vec<ClientId> = clients.into_iter().collect();
    let mut record = Record {
        form: Form::Report,
        model: kind.name(),
        title: None,
        about: None,
        unit: "ms".to_owned(),
        processes: clients.iter().map(ClientId::to_string).collect(),
        operations: Vec::new(),
        calls: kind.calls(),
        places: Vec::new(),
        values: None,
    };
    for (n, each) in history.iter().enumerate() {
        let end = each.return_ms.as_ref().map(Moment::of);
        let call = Moment::of(&each.call_ms);
        let answered = end.filter(|_| each.error.is_none() || was_refused(each));
        let entry = ReportedCall {
            client: each.client,
            op: &each.op,
            called: ranks.rank(call),
            returned: answered.map(|end| ranks.rank(end)),
            result: &each.result,
            refused: end.is_some() && was_refused(each),
        };
        let counts = match &mut record.calls {
            Calls::Registers(_, calls) => push(calls, key_value(&entry)),
            Calls::Proposals(calls) => push(calls, proposal(&entry)),
            Calls::Fenced(calls) => push(calls, fenced(&entry)),
            Calls::Accesses(accesses) => {
                let under = format!("{path}[{n}].result");
                push(accesses, access(&entry, each.id).map_err(|it| it.under(&under))?)
            }
            _ => false,
        };
        if counts {
            record.places.push(record.operations.len());
        }
        record.operations.push(Shown {
            id: Some(format!("{}", each.id)),
            process: clients.partition_point(|client| *client < each.client),
            key: key_of(kind, &each.op),
            op: describe_op(&each.op),
            result: match &each.error {
                Some(error) => Some(error.clone()),
                None => end.map(|_| describe_result(&each.result)),
            },
            call,
            end,
            status: match (entry.refused, answered) {
                (true, _) => Status::Fail,
                (_, Some(_)) => Status::Ok,
                (_, None) => Status::Unknown,
            },
        });
    }
    Ok(record)
}

/// Whether an operation was refused, so that it had no effect. After any other error, such as a client
/// timeout, it may have taken effect all the same.
fn was_refused(each: &Reported) -> bool {
    let error = each.error.as_deref();
    error.is_some_and(|error| error.starts_with("refused"))
}

fn push<T>(list: &mut Vec<T>, item: Option<T>) -> bool {
    let counts = item.is_some();
    list.extend(item);
    counts
}

/// The key of an operation.
fn key_of(kind: ReportModel, op: &Value) -> String {
    let Some((verb, of)) = op.as_object().and_then(|fields| fields.iter().next()) else {
        return "the cluster".to_owned();
    };
    let name = of.as_str().or_else(|| of.get(0)?.as_str());
    match (kind, verb.as_str(), name) {
        (ReportModel::Proposals, ..) => "the value".to_owned(),
        (ReportModel::Fenced, "write" | "read", Some(name)) => format!("resource {name}"),
        (ReportModel::Fenced, _, Some(name)) => format!("lock {name}"),
        (_, _, Some(name)) => name.to_owned(),
        _ => "the cluster".to_owned(),
    }
}

/// A short description of an operation, without lock options and causal contexts.
fn describe_op(op: &Value) -> String {
    let Some((verb, of)) = op.as_object().and_then(|fields| fields.iter().next()) else {
        return words(op);
    };
    let plain: Vec<String> = match of {
        Value::Array(items) => {
            // A put without a context has a trailing null.
            let last = items.iter().rposition(|item| !item.is_null());
            let items = items.iter().take(last.map_or(0, |last| last + 1));
            let plain = items.filter(|item| !item.is_object());
            plain.map(words).collect()
        }
        other => vec![words(other)],
    };
    format!("{verb} {}", plain.join(" "))
}

/// A short description of a response.
fn describe_result(result: &Value) -> String {
    if let Some(found) = result.get("found") {
        let values = found.get("values").and_then(Value::as_array);
        return match values.map(Vec::as_slice) {
            None | Some([]) => "nothing".to_owned(),
            Some(values) => values.iter().map(words).collect::<Vec<_>>().join(" | "),
        };
    }
    if result.get("stored").is_some() {
        return "stored".to_owned();
    }
    let token = |of: &Value| of.get("token").map(|token| format!("token {token}"));
    let mut names = ["granted", "written"].into_iter();
    let with_token = names.find_map(|name| Some(format!("{name}, {}", token(result.get(name)?)?)));
    let value = || {
        let of = result.get("value")?;
        Some(format!("{}, {}", words(of.get("value")?), token(of)?))
    };
    with_token.or_else(value).unwrap_or_else(|| words(result))
}
