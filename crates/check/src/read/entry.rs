//! An operation as Synod's own format writes it. The other formats are converted to it.

use super::packed::Packed;
use super::record::{Moment, Status};
use super::values::{kind_of, reports_failure};
use serde::{Deserialize, Deserializer, de};
use serde_json::{Number, Value};
use std::borrow::Cow;
use synod_types::{InvalidValue, unique};

/// An operation.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryEntry"))]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// A unique id: a number or a string.
    #[serde(default)]
    pub id: Option<Value>,
    /// The client: a number or a string.
    pub process: Value,
    /// The name of one of the model's operations.
    pub op: String,
    /// The key: a number or a string.
    #[serde(default)]
    pub key: Option<Value>,
    /// The value to write or append.
    #[serde(default, deserialize_with = "given")]
    pub value: Option<Value>,
    /// The value that a `cas` expects.
    #[serde(default, deserialize_with = "given")]
    pub from: Option<Value>,
    /// The value that a `cas` writes.
    #[serde(default, deserialize_with = "given")]
    pub to: Option<Value>,
    /// The time of the call, or its sequence number.
    #[serde(deserialize_with = "moment")]
    #[cfg_attr(feature = "schemas", schemars(with = "Value"))]
    pub call: Number,
    /// The time of the response or of the timeout.
    #[serde(default, rename = "return", deserialize_with = "optional_moment")]
    #[cfg_attr(feature = "schemas", schemars(with = "Option<Value>"))]
    pub end: Option<Number>,
    /// The response: the value read, or whether a `cas` or a lock operation succeeded.
    #[serde(default, deserialize_with = "given")]
    pub result: Option<Value>,
    /// The outcome. The default is `ok` with a `return`, and `unknown` without one.
    #[serde(default)]
    pub status: Option<Ending>,
}

impl Entry {
    /// Whether its `result` is a response, and not empty or a word such as `timeout`.
    pub(crate) fn has_result(&self) -> bool {
        let is_response = |text: &str| !text.is_empty() && !reports_failure(text);
        self.result.as_ref().is_some_and(|it| !it.is_null() && it.as_str().is_none_or(is_response))
    }

    /// The outcome, if the times agree with it and with each other.
    pub(crate) fn outcome(&self) -> Result<Status, InvalidValue> {
        let status = match (self.status, &self.end) {
            (Some(Ending::Fail), _) => Status::Fail,
            (None, None) if self.has_result() => {
                let expected = "a time, because it has a result. If its outcome is unknown, leave the result out";
                return Err(InvalidValue::new("return", "nothing", expected));
            }
            (Some(Ending::Unknown), _) | (None, None) => Status::Unknown,
            (Some(Ending::Ok), None) => {
                return Err(InvalidValue::new(
                    "return",
                    "nothing",
                    "a time, because its status is ok",
                ));
            }
            (Some(Ending::Ok) | None, Some(_)) => Status::Ok,
        };
        let call = Moment::of(&self.call);
        let end = self.end.as_ref().map(Moment::of);
        if let Some(end) = end.filter(|end| *end < call) {
            let found = format!("{end}, before its call");
            let expected = format!("{call} or later");
            return Err(InvalidValue::new("return", found, expected));
        }
        Ok(status)
    }
}

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schemas", schemars(rename = "HistoryEnding"))]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The client received a response.
    Ok,
    /// It had no effect.
    Fail,
    /// It may have taken effect at any time after its call, or never.
    Unknown,
}

/// A time may be a string, because JavaScript numbers cannot hold all 64-bit integers.
fn moment<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Number, D::Error> {
    let value = Value::deserialize(deserializer)?;
    let number: Option<Number> = match &value {
        Value::Number(number) => Some(number.clone()),
        Value::String(text) => text.trim().parse().ok(),
        _ => None,
    };
    // A larger number has lost its last digits, so two different times could compare equal.
    let fits = |number: &Number| number.as_f64().is_some_and(|it| it.abs() < 2_f64.powi(63));
    let expected = match number {
        Some(number) if number.as_i128().is_some() || fits(&number) => return Ok(number),
        Some(_) => "a time of at most 64 bits: use a later origin or a larger unit",
        None => {
            "a number, which may be a text. Tables and JSON Lines may also have ISO 8601, such as 2026-03-02T09:00:00.5Z"
        }
    };
    Err(de::Error::custom(InvalidValue::new("", kind_of(&value), expected).packed()))
}

fn optional_moment<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Number>, D::Error> {
    let value = Value::deserialize(deserializer)?;
    match value {
        Value::Null => Ok(None),
        value => moment(value).map(Some).map_err(de::Error::custom),
    }
}

/// Distinguishes a field that is null from a field that is absent.
pub(crate) fn given<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Value>, D::Error> {
    unique(deserializer).map(Some)
}

/// An [`Entry`] whose `value` and `result` may be packed.
#[derive(Deserialize)]
#[serde(from = "Entry")]
pub(crate) struct PackedEntry {
    pub entry: Entry,
    packed: [Packed; 2],
}

impl From<Entry> for PackedEntry {
    fn from(mut entry: Entry) -> PackedEntry {
        let take = |value: &mut Value| match entry.op == "txn" && value.is_array() {
            true => Packed::take_whole(value),
            false => Packed::take(value),
        };
        let values = [&mut entry.value, &mut entry.result];
        let packed = values.map(|value| value.as_mut().map(take).unwrap_or_default());
        PackedEntry { entry, packed }
    }
}

impl PackedEntry {
    pub(crate) fn unpacked(&self) -> Cow<'_, Entry> {
        if self.packed.iter().all(Packed::is_empty) {
            return Cow::Borrowed(&self.entry);
        }
        let mut entry = self.entry.clone();
        for (value, packed) in [&mut entry.value, &mut entry.result].into_iter().zip(&self.packed) {
            value.iter_mut().for_each(|value| packed.restore(value));
        }
        Cow::Owned(entry)
    }
}
