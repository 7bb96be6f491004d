//! Each action as a request on the wire, and as a value in the history.

use super::kafka::Offsets;
use super::reply::{Field, Form, items};
use crate::Workload;
use crate::edn::{Edn, string};
use crate::plan::{Action, Step};
use serde_json::{Value, json};
use synod_types::words::joined;

/// A request, and what its reply must hold.
pub struct Call {
    pub kind: &'static str,
    pub fields: Vec<(&'static str, Value)>,
    pub result: Field,
}

/// The first request of an action, for a worker at these positions in kafka's logs. Some actions send none.
pub fn call(action: &Action, workload: Workload, positions: &Offsets) -> Option<Call> {
    let (kind, fields, result) = match action {
        Action::Echo(text) => ("echo", vec![("echo", json!(text))], Some(("echo", Form::Any))),
        Action::Generate => ("generate", vec![], Some(("id", Form::Any))),
        Action::Broadcast(value) => ("broadcast", vec![("message", json!(value))], None),
        Action::ReadMessages => ("read", vec![], Some(("messages", Form::List))),
        Action::AddElement(value) => ("add", vec![("element", json!(value))], None),
        Action::ReadSet => ("read", vec![], Some(("value", Form::List))),
        Action::AddDelta(delta) => ("add", vec![("delta", json!(delta))], None),
        Action::ReadCounter => ("read", vec![], Some(("value", Form::Integer))),
        Action::Read { key } => ("read", vec![("key", json!(key))], Some(("value", Form::Any))),
        Action::Write { key, value } => {
            ("write", vec![("key", json!(key)), ("value", json!(value))], None)
        }
        Action::Cas { key, from, to } => {
            ("cas", vec![("key", json!(key)), ("from", json!(from)), ("to", json!(to))], None)
        }
        Action::Txn(steps) => {
            let form = if workload == Workload::TxnListAppend {
                Form::ListSteps
            } else {
                Form::RegisterSteps
            };
            ("txn", vec![("txn", steps_json(steps, workload))], Some(("txn", form)))
        }
        Action::Send { key, message } => (
            "send",
            vec![("key", json!(key)), ("msg", json!(message))],
            Some(("offset", Form::Integer)),
        ),
        Action::Poll => {
            ("poll", vec![("offsets", json!(positions))], Some(("msgs", Form::Messages)))
        }
        Action::Assign(keys) => (
            "list_committed_offsets",
            vec![("keys", json!(keys))],
            Some(("offsets", Form::Offsets)),
        ),
        Action::Rewind(_) | Action::Crash => return None,
    };
    Some(Call { kind, fields, result })
}

/// The history's `:f` and `:value` when the action starts.
pub fn invocation(action: &Action, workload: Workload) -> (&'static str, String) {
    let nil = || "nil".to_owned();
    match action {
        Action::Echo(text) => ("echo", string(text)),
        Action::Generate => ("generate", nil()),
        Action::Broadcast(value) => ("broadcast", value.to_string()),
        Action::ReadMessages | Action::ReadSet | Action::ReadCounter => ("read", nil()),
        Action::AddElement(value) => ("add", value.to_string()),
        Action::AddDelta(delta) => ("add", delta.to_string()),
        Action::Read { key } => ("read", format!("[{key} nil]")),
        Action::Write { key, value } => ("write", format!("[{key} {value}]")),
        Action::Cas { key, from, to } => ("cas", format!("[{key} [{from} {to}]]")),
        Action::Txn(steps) => ("txn", steps_edn(&steps_json(steps, workload))),
        Action::Send { key, message } => ("send", format!("[[:send {} {message}]]", string(key))),
        Action::Poll => ("poll", "[[:poll]]".to_owned()),
        Action::Assign(keys) | Action::Rewind(keys) => ("assign", Edn(&json!(keys)).to_string()),
        Action::Crash => ("crash", nil()),
    }
}

/// The history's `:value` after a reply of the right form, if it differs from the invocation's.
pub fn completion(action: &Action, reply: &Value) -> Option<String> {
    let field = |key: &str| Edn(&reply[key]);
    Some(match action {
        Action::Echo(_) => {
            let fields = reply.as_object()?.keys().map(|key| format!(":{key} {}", field(key)));
            format!("{{{}}}", joined(fields, ", "))
        }
        Action::Generate => field("id").to_string(),
        Action::ReadMessages => field("messages").to_string(),
        Action::ReadSet | Action::ReadCounter => field("value").to_string(),
        Action::Read { key } => format!("[{key} {}]", field("value")),
        Action::Txn(_) => steps_edn(&reply["txn"]),
        Action::Send { key, message } => {
            format!("[[:send {} [{} {message}]]]", string(key), field("offset"))
        }
        Action::Poll => format!("[[:poll {}]]", field("msgs")),
        _ => return None,
    })
}

/// An action's value for a person, where the history's is hard to read.
pub fn words(action: &Action, reply: Option<&Value>) -> Option<String> {
    let result = |words: &str, key: &str| {
        reply.map(|reply| format!(" {words} {}", reply[key])).unwrap_or_default()
    };
    Some(match action {
        Action::Read { key } => format!("key {key}{}", result("as", "value")),
        Action::Write { key, value } => format!("{value} to key {key}"),
        Action::Cas { key, from, to } => format!("key {key} from {from} to {to}"),
        Action::Send { key, message } => {
            format!("{message} to key {key}{}", result("at offset", "offset"))
        }
        Action::Poll => reply.map_or("for messages".to_owned(), polled_words),
        Action::Assign(keys) => keys_words(keys),
        Action::Rewind(keys) => format!("{} from offset 0", keys_words(keys)),
        Action::Crash => "of the client".to_owned(),
        Action::Txn(_) => joined(items(&reply?["txn"]).iter().map(step_words), ", "),
        _ => return None,
    })
}

fn keys_words(keys: &[String]) -> String {
    match keys {
        [] => "no keys".to_owned(),
        [key] => format!("key {key}"),
        _ => format!("keys {}", keys.join(", ")),
    }
}

fn polled_words(reply: &Value) -> String {
    let logs = reply["msgs"].as_object().into_iter().flatten();
    let logs = logs.filter(|(_, log)| !items(log).is_empty()).map(|(key, log)| {
        let records = items(log).iter().map(|it| format!("{} at offset {}", it[1], it[0]));
        format!("key {key}: {}", joined(records, ", "))
    });
    let words = joined(logs, "; ");
    if words.is_empty() { "returns nothing".to_owned() } else { words }
}

fn step_words(step: &Value) -> String {
    let (key, value) = (&step[1], &step[2]);
    match step[0].as_str() {
        Some("r") => format!("read key {key} as {value}"),
        Some("w") => format!("write {value} to key {key}"),
        _ => format!("append {value} to key {key}"),
    }
}

/// Whether Maelstrom records an error or a timeout as `:fail`, and not as `:info`.
pub fn counts_as_failed(action: &Action, is_definite: bool) -> bool {
    match action {
        Action::ReadMessages | Action::Read { .. } | Action::Assign(_) => true,
        Action::AddElement(_) | Action::ReadSet | Action::AddDelta(_) | Action::ReadCounter => {
            false
        }
        _ => is_definite,
    }
}

fn steps_json(steps: &[Step], workload: Workload) -> Value {
    let write = if workload == Workload::TxnListAppend { "append" } else { "w" };
    steps.iter().map(|(key, value)| json!([value.map_or("r", |_| write), key, value])).collect()
}

fn steps_edn(steps: &Value) -> String {
    let step = |step: &Value| {
        format!("[:{} {} {}]", step[0].as_str().unwrap_or_default(), Edn(&step[1]), Edn(&step[2]))
    };
    format!("[{}]", joined(items(steps).iter().map(step), " "))
}
