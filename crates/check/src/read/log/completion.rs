//! Compares a completion with its invocation, and finds the outcome that it reports.

use super::event::{Event, Stage};
use crate::read::compact::{Compact, Store};
use crate::read::record::Status;
use crate::read::values::Shape;
use serde_json::Value;

/// Whether the completion of this operation only repeats the argument.
pub(super) fn repeats(verb: &str) -> bool {
    matches!(verb, "write" | "cas" | "put" | "append" | "add" | "enqueue" | "transfer")
}

/// Whether a completion's `value` repeats the argument, leaves it out, or is the reason for a failure.
pub(super) fn matches_value(argument: Compact<'_>, value: Compact<'_>, stage: Stage) -> bool {
    let is_reason = || {
        let first = value.items().next().unwrap_or(value);
        let is_keyword = first.as_str().is_some_and(|text| text.starts_with(':'));
        stage != Stage::Ok && (is_keyword || value.is_text() && !argument.is_text())
    };
    argument == value || argument.is_null() || value.is_null() || is_reason()
}

/// Whether the outcome of an `:ok` seems to be in a field such as `:result`: what a read without a value has read, or the `false` of an
/// update. Next to an explicit `nil`, a word or a map there only describes the response.
pub(super) fn has_stray_result(verb: &str, end: &Event<'_>, store: &Store) -> bool {
    let result = store.get(end.result);
    match verb {
        _ if result.is_null() => false,
        "read" | "get" | "dequeue" | "drain" => {
            let is_data = result.shape() == Shape::Number || result.is_list();
            store.get(end.value).is_null() && (is_data || !end.has_value)
        }
        "write" | "cas" | "acquire" | "release" => result.to_value() == false,
        _ => false,
    }
}

/// The outcome of an operation. One that timed out may still take effect.
pub(super) fn status(argument: Compact<'_>, end: &Event<'_>, store: &Store) -> Status {
    let says_timeout = |slot| is_timeout(&store.get(slot).to_value());
    match end.stage {
        Stage::Ok => Status::Ok,
        Stage::Fail if says_timeout(end.error) => Status::Unknown,
        // Some tests put the reason in place of the value. The repeated argument is no reason.
        Stage::Fail if store.get(end.value) == argument || !says_timeout(end.value) => Status::Fail,
        _ => Status::Unknown,
    }
}

/// Whether a reason names a timeout: `:timed-out`, `[:net-timeout "n1"]`, `{:type :timeout}`, `"Read timed out"`.
fn is_timeout(reason: &Value) -> bool {
    match reason {
        Value::String(text) => text
            .to_lowercase()
            .split("time")
            .skip(1)
            .any(|rest| rest.trim_start_matches(['d', '-', '_', ' ']).starts_with("out")),
        Value::Array(parts) => parts.first().is_some_and(is_timeout),
        Value::Object(fields) => fields.values().any(is_timeout),
        _ => false,
    }
}
