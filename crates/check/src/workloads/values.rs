//! The values in a history: compared, quoted in sentences, and written as EDN.

use serde_json::Value;
use std::fmt::{self, Display};
use synod_types::words::joined;

/// A value that can be sorted. It displays as EDN.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Item {
    Integer(i64),
    Other(Box<str>),
}

impl Item {
    pub(super) fn of(value: &Value) -> Item {
        value.as_i64().map_or_else(|| Item::Other(edn(value).into()), Item::Integer)
    }
}

impl Display for Item {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Item::Integer(number) => number.fmt(out),
            Item::Other(text) => text.fmt(out),
        }
    }
}

/// The elements of a list. Maelstrom takes nil for an empty list.
pub(super) fn elements(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// A key without quotes.
pub(super) fn key_name(key: &Value) -> String {
    key.as_str().map_or_else(|| edn(key), str::to_owned)
}

/// The start of a value, short enough for a sentence.
pub(super) fn brief(value: impl Display) -> String {
    synod_types::words::shortened(&value.to_string(), 100).into_owned()
}

pub(super) fn edn(value: &Value) -> String {
    match value {
        Value::Null => "nil".to_owned(),
        Value::String(text) => string_or_keyword(text),
        Value::Array(items) => vector(items.iter().map(edn)),
        Value::Object(fields) => {
            map(fields.iter().map(|(key, value)| (string_or_keyword(key), edn(value))))
        }
        scalar => scalar.to_string(),
    }
}

/// The reader gives a keyword as a string that starts with a colon.
fn string_or_keyword(text: &str) -> String {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|it| it.is_ascii_alphabetic() || "-_?".contains(it))
    };
    match text.strip_prefix(':').is_some_and(is_name) {
        true => text.to_owned(),
        false => Value::from(text).to_string(),
    }
}

pub(super) fn vector(items: impl IntoIterator<Item = impl Display>) -> String {
    format!("[{}]", joined(items, " "))
}

pub(super) fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    format!("({})", joined(items, " "))
}

pub(super) fn list_or_nil(items: impl ExactSizeIterator<Item = impl Display>) -> String {
    if items.len() == 0 { "nil".to_owned() } else { list(items) }
}

pub(super) fn keywords(names: impl IntoIterator<Item = impl Display>) -> String {
    joined(names.into_iter().map(|name| format!(":{name}")), " ")
}

pub(super) fn map(entries: impl IntoIterator<Item = (impl Display, impl Display)>) -> String {
    format!(
        "{{{}}}",
        joined(entries.into_iter().map(|(key, value)| format!("{key} {value}")), ", ")
    )
}
