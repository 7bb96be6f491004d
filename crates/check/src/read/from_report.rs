//! Converts the history in a run's report to a [`Record`].

use super::entry::given;
use super::notes::{Names, Note};
use super::overrides::Overrides;
use super::record::{Calls, Context, Form, Moment, Ranks, Record, Shown, Status};
use super::reported::{ReportedCall, access, fenced, key_value, key_value_op, proposal};
use crate::model::register::{KeyValue, KvCall};
use serde::Deserialize;
use serde_json::{Number, Value};
use std::collections::BTreeSet;
use synod_types::words::{counted, plain_words as words};
use synod_types::{ClientId, InvalidValue};

/// The key of an operation that names none, such as a change of the members.
const CLUSTER: &str = "the cluster";

/// Reads a whole report.
pub(crate) fn read_run(text: &str, overrides: Overrides<'_>) -> Result<Record, InvalidValue> {
    let Run { model, history } = InvalidValue::read_text(text)?;
    Ok(with_notes(report(history, ModelField::read(model.as_ref())?, "history")?, overrides))
}

/// Reads the operations of a report alone.
pub(crate) fn read_list(history: Value, overrides: Overrides<'_>) -> Result<Record, InvalidValue> {
    Ok(with_notes(report(history, ModelField::Absent, "operations")?, overrides))
}

/// Notes the options and the operations that the report's model does not use.
fn with_notes(mut record: Record, overrides: Overrides<'_>) -> Record {
    if overrides.model.is_some_and(|it| it.name() != record.model) || !overrides.initial.is_null() {
        let text = "The chosen model or initial value was not checked: a run’s report has its own. Leave the option out.";
        record.notes.push(Note::not_judged(text));
    }
    let (mut count, mut verbs) = (0, Names::default());
    for (place, shown) in record.operations.iter().enumerate() {
        if shown.status == Status::Ok && record.places.binary_search(&place).is_err() {
            count += 1;
            verbs.add(shown.verb());
        }
    }
    if let Some(verbs) = verbs.words().filter(|_| !matches!(record.calls, Calls::NoModel)) {
        let count = counted(count, "operation");
        let text = format!("The model does not cover {count}: {verbs}.");
        record.notes.push(Note::unchecked(text));
    }
    record
}

/// The fields of a run's report that the checker needs.
#[derive(Deserialize)]
struct Run {
    #[serde(default, deserialize_with = "given")]
    model: Option<Value>,
    #[serde(deserialize_with = "synod_types::unique")]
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
        if entry.return_ms.is_none() && entry.error.is_none() && !entry.result.is_null() {
            return wrong("return_ms", "nothing".to_owned(), "a time, because it has a result");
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
        originals: Default::default(),
        kind: None,
        finals: None,
        notes: Vec::new(),
        unread: None,
        initial: Value::Null,
        context: Context::default(),
    };
    let unknown = unknown_keys(history, kind, &mut record.notes);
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
            _ if unknown.contains(&key_of(kind, &each.op)) => false,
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

/// The keys of a map that have an operation which the model lacks. That may explain any response, so such a key is not checked.
/// Notes them, and the reads whose result the model cannot hold.
fn unknown_keys(
    history: &[Reported],
    kind: ReportModel,
    notes: &mut Vec<Note>,
) -> BTreeSet<String> {
    if !matches!(kind, ReportModel::Registers) {
        return BTreeSet::new();
    }
    let (mut unknown, mut names) = (BTreeSet::new(), Names::default());
    for each in history.iter().filter(|each| !was_refused(each)) {
        let key = key_of(kind, &each.op);
        let verb = each.op.as_object().and_then(|it| it.keys().next()).map(String::as_str);
        let verb = verb.or(each.op.as_str()).unwrap_or_default();
        match key_value_op(&each.op) {
            None if key != CLUSTER || matches!(verb, "" | "get" | "put" | "cas" | "delete") => {
                names.add(&key);
                unknown.insert(key);
            }
            Some(KvCall::Get(_))
                if each.error.is_none() && !each.result.is_null() && !each.result.is_i64() =>
            {
                names.add(&key);
            }
            _ => {}
        }
    }
    notes.extend(names.words().map(|keys| {
        Note::not_judged(format!(
            "Not all operations on {keys} were checked: a report’s map has only get, put, cas and delete, with whole numbers."
        ))
    }));
    unknown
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
        return CLUSTER.to_owned();
    };
    let name = of.as_str().or_else(|| of.get(0)?.as_str());
    match (kind, verb.as_str(), name) {
        (ReportModel::Proposals, ..) => "the value".to_owned(),
        (ReportModel::Fenced, "write" | "read", Some(name)) => format!("resource {name}"),
        (ReportModel::Fenced, _, Some(name)) => format!("lock {name}"),
        (_, _, Some(name)) => name.to_owned(),
        _ => CLUSTER.to_owned(),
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
