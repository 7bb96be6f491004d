//! Reads numbers and fencing tokens from JSON values, and describes values in errors.
//!
//! 7.0 equals 7. A signed 64-bit integer beyond 2^53 equals its string, but `4` and `"4"` are two values. As a key or a
//! process, a number always equals its string, except in transactions.

use serde_json::Value;
use synod_types::InvalidValue;

/// The type of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Null,
    Boolean,
    Number,
    Text,
    EmptyList,
    List,
    Object,
}

impl Shape {
    pub(crate) fn of(value: &Value) -> Shape {
        match value {
            Value::Null => Shape::Null,
            Value::Bool(_) => Shape::Boolean,
            Value::Number(_) => Shape::Number,
            Value::String(_) => Shape::Text,
            Value::Array(items) if items.is_empty() => Shape::EmptyList,
            Value::Array(_) => Shape::List,
            Value::Object(_) => Shape::Object,
        }
    }
}

/// The value as an integer. 7.0 is the same as 7.
pub(crate) fn whole(value: &Value) -> Option<i64> {
    const EXACT: f64 = (1_i64 << f64::MANTISSA_DIGITS) as f64;
    let float = || value.as_f64().filter(|it| it.fract() == 0.0 && it.abs() < EXACT);
    value.as_i64().or_else(|| float().map(|it| it as i64))
}

/// An integer to calculate with. It may be a string, because JavaScript numbers cannot hold all 64-bit integers.
pub(crate) fn amount(value: &Value) -> Option<i64> {
    whole(value).or_else(|| value.as_str()?.parse().ok())
}

/// Describes a value for an error message.
pub(crate) fn kind_of(value: &Value) -> String {
    match value {
        Value::Array(_) => "a list".to_owned(),
        Value::Object(_) => "an object".to_owned(),
        other => other.to_string(),
    }
}

/// Whether a field holds a fencing token.
pub(crate) fn is_token_name(name: &str) -> bool {
    let letters = || name.bytes().filter(u8::is_ascii_alphabetic).map(|it| it.to_ascii_lowercase());
    ["fence", "token", "fencingtoken", "fencetoken"].iter().any(|known| letters().eq(known.bytes()))
}

/// Whether a text is a word for a failure or a timeout, or starts with one, as in `error: no leader`.
pub(crate) fn reports_failure(text: &str) -> bool {
    const WORDS: [&str; 13] = [
        "fail",
        "failed",
        "failure",
        "err",
        "error",
        "timeout",
        "timed",
        "refused",
        "rejected",
        "aborted",
        "unavailable",
        "unknown",
        "info",
    ];
    let mut words = text.split(|sign: char| !sign.is_alphanumeric()).filter(|it| !it.is_empty());
    words.next().is_some_and(|first| WORDS.iter().any(|word| first.eq_ignore_ascii_case(word)))
}

/// The token in the result of an acquire, if it has one that is a whole number.
pub(crate) fn token_in(result: &Value) -> Option<i128> {
    let (name, token) = result.as_object()?.iter().find(|(name, _)| is_token_name(name))?;
    let token = match token {
        Value::String(text) => text.parse().ok()?,
        other => other.as_number()?.as_i128().or(whole(other).map(i128::from))?,
    };
    // Hazelcast returns the fence 0 where it has none.
    (token != 0 || !name.trim_start_matches(':').eq_ignore_ascii_case("fence")).then_some(token)
}

/// An integer that is written as a text because JavaScript's numbers cannot hold it.
pub(crate) fn long_integer(value: &Value) -> Option<i64> {
    let text = value.as_str()?;
    let number: i64 = text.parse().ok()?;
    (number.unsigned_abs() >= 1 << 53 && number.to_string() == text).then_some(number)
}

/// A name: a text, or a number.
pub(crate) fn named(path: &str, value: &Value) -> Result<String, InvalidValue> {
    match value {
        Value::String(text) => Ok(text.clone()),
        Value::Number(number) => Ok(number.to_string()),
        other => Err(InvalidValue::new(path, kind_of(other), "a text or a number")),
    }
}

/// Truncates input that a message quotes.
pub(crate) fn shortened(found: &str) -> String {
    synod_types::words::shortened(found, 200).into_owned()
}
