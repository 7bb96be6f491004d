//! Errors for invalid values: where the value is, what was found, and what was expected. Serde's messages name Rust
//! types, so this module rewrites them in plain words.

use super::strict::Strict;
use super::time::Micros;
use serde::Serialize;
use serde::de::{self, DeserializeOwned};
use serde_json::Value;
use serde_path_to_error::{Path, Segment};
use std::fmt;

/// The error for invalid input: where it is wrong, what was found there, and what was expected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct ScenarioError {
    /// The JSON path, such as `script[3].node`; empty for the value itself.
    pub path: String,
    /// What was found there.
    pub found: String,
    /// What was expected.
    pub expected: String,
}

/// The same type, under the name that fits a history, an action or an option.
pub type InvalidValue = ScenarioError;

impl InvalidValue {
    /// The value at `path` is `found`, and `expected` was expected.
    pub fn new(
        path: impl Into<String>,
        found: impl Into<String>,
        expected: impl Into<String>,
    ) -> Self {
        InvalidValue { path: path.into(), found: found.into(), expected: expected.into() }
    }

    /// The error for a whole number at `path` that is less than `least` or more than `greatest`.
    pub fn of_number<N: PartialOrd + fmt::Display>(
        path: &str,
        value: N,
        [least, greatest]: [N; 2],
    ) -> Option<InvalidValue> {
        let expected = || format!("a whole number from {least} to {greatest}");
        let fits = least <= value && value <= greatest;
        (!fits).then(|| InvalidValue::new(path, value.to_string(), expected()))
    }

    /// The error for a range of times at `path` whose ends are in the wrong order.
    pub fn of_range(path: &str, [low, high]: [Micros; 2]) -> Option<InvalidValue> {
        let found = || format!("[{}, {}]", low.as_ms(), high.as_ms());
        (low > high).then(|| InvalidValue::new(path, found(), "the smaller number first"))
    }

    /// The same error, for a value inside `parent`.
    pub fn under(mut self, parent: &str) -> InvalidValue {
        self.path = join(parent, &self.path);
        self
    }

    /// Reads a `T`.
    ///
    /// # Errors
    /// Where the value is invalid, and why.
    pub fn read<T: DeserializeOwned>(value: Value) -> Result<T, InvalidValue> {
        serde_path_to_error::deserialize(Strict(&value))
            .map_err(|error| explain(path_text(error.path()), &error.inner().to_string()))
    }

    /// Reads a `T` from JSON.
    ///
    /// # Errors
    /// The path, what was found and what was expected. Where the text is not valid JSON, the path is its line.
    pub fn read_text<T: DeserializeOwned>(text: &str) -> Result<T, InvalidValue> {
        let refused = match serde_json::from_str(text) {
            Ok(read) => return Ok(read),
            Err(error) => error,
        };
        let no_json = |error: serde_json::Error| {
            let path = format!("line {}", error.line());
            InvalidValue::new(path, format!("text that is not valid JSON ({error})"), "JSON")
        };
        // Only reading from a `Value` gives the path.
        let value = serde_json::from_str(text).map_err(no_json)?;
        InvalidValue::read::<T>(value)?;
        let message = refused.to_string();
        let place = format!(" at line {} column {}", refused.line(), refused.column());
        let message = message.strip_suffix(&place).unwrap_or(&message);
        Err(explain(format!("line {}", refused.line()), message))
    }

    /// Deserializes a `T` from within a custom `Deserialize` implementation. The error's text keeps the path, so that
    /// the outer [`Self::read`] can extend it.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_within<T: DeserializeOwned, E: de::Error>(value: Value) -> Result<T, E> {
        InvalidValue::read(value).map_err(|invalid| E::custom(invalid.packed()))
    }

    /// Encodes this error as a message for `serde::de::Error::custom`. [`Self::read`] decodes it again.
    pub fn packed(&self) -> String {
        let InvalidValue { path, found, expected } = self;
        format!("{PACKED}{path}{PACKED}{found}{PACKED}{expected}")
    }
}

/// Separates the parts of a packed error. No JSON path and no message of serde contains this character.
const PACKED: char = '\u{1f}';

impl fmt::Display for InvalidValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let InvalidValue { path, found, expected } = self;
        let colon = if path.is_empty() { "" } else { ": " };
        write!(f, "{path}{colon}found {found}, expected {expected}")
    }
}

impl std::error::Error for InvalidValue {}

/// Appends `inner` to the JSON path `parent`.
pub fn join(parent: &str, inner: &str) -> String {
    match (parent, inner) {
        (parent, "") => parent.to_owned(),
        ("", inner) => inner.to_owned(),
        (parent, inner) if inner.starts_with('[') => format!("{parent}{inner}"),
        (parent, inner) => format!("{parent}.{inner}"),
    }
}

/// Writes a path such as `script[3].node`. The path of the whole value is empty.
fn path_text(path: &Path) -> String {
    path.iter().fold(String::new(), |parent, segment| match segment {
        Segment::Unknown => parent,
        known => join(&parent, &known.to_string()),
    })
}

/// Splits serde's message into what was found and what was expected.
fn explain(path: String, message: &str) -> InvalidValue {
    if let Some(packed) = message.strip_prefix(PACKED)
        && let [inner, found, expected] = packed.splitn(3, PACKED).collect::<Vec<_>>()[..]
    {
        return InvalidValue::new(join(&path, inner), found, expected);
    }
    let quoted = |text: &str| text.split('`').nth(1).unwrap_or_default().to_owned();
    for start in ["invalid type: ", "invalid value: ", "invalid length "] {
        if let Some((found, expected)) =
            message.strip_prefix(start).and_then(|rest| rest.rsplit_once(", expected "))
        {
            let (found, expected) = match (start, found) {
                ("invalid length ", _) => {
                    (format!("a list of {found}"), expected_in_words(expected))
                }
                (_, "unit variant") => {
                    let expected = "an object with this name and what belongs to it";
                    ("the name alone".into(), expected.into())
                }
                _ => (found_in_words(found), expected_in_words(expected)),
            };
            return InvalidValue::new(path, found, expected);
        }
    }
    if let Some(rest) = message.strip_prefix("unknown field ") {
        let name = quoted(rest);
        let expected = rest.split_once(", ").map_or("no such field", |(_, expected)| expected);
        let path = if path.ends_with(&name) { path } else { join(&path, &name) };
        let expected = expected.strip_prefix("expected ").unwrap_or(expected);
        return InvalidValue::new(path, format!("an unknown field `{name}`"), expected);
    }
    if let Some(rest) = message.strip_prefix("unknown variant ") {
        let expected = rest.split_once(", expected ").map_or("", |(_, expected)| expected);
        return InvalidValue::new(path, format!("`{}`", quoted(rest)), expected);
    }
    if let Some(rest) = message.strip_prefix("missing field ") {
        return InvalidValue::new(join(&path, &quoted(rest)), "nothing", "this field");
    }
    if let Some(name) = message.strip_prefix("duplicate field ") {
        return InvalidValue::new(path, format!("{name} twice"), "each name once");
    }
    InvalidValue::new(path, "something else", message)
}

/// Rewrites serde's description of the value that it found.
fn found_in_words(found: &str) -> String {
    for kind in ["integer `", "floating point `", "boolean `", "character `"] {
        if let Some(value) = found.strip_prefix(kind) {
            return value.trim_end_matches('`').to_owned();
        }
    }
    match found {
        "map" | "newtype variant" | "tuple variant" | "struct variant" => "an object".into(),
        "sequence" => "a list".into(),
        "null" | "unit value" | "Option value" => "null".into(),
        other => other.strip_prefix("string ").unwrap_or(other).to_owned(),
    }
}

/// Rewrites serde's description of the value that it expected.
fn expected_in_words(expected: &str) -> String {
    let whole = |low: &dyn fmt::Display, high: &dyn fmt::Display| {
        format!("a whole number from {low} to {high}")
    };
    match expected {
        "u8" => whole(&u8::MIN, &u8::MAX),
        "u16" => whole(&u16::MIN, &u16::MAX),
        "u32" => whole(&u32::MIN, &u32::MAX),
        "u64" | "usize" => whole(&u64::MIN, &u64::MAX),
        "i32" => whole(&i32::MIN, &i32::MAX),
        "i64" => whole(&i64::MIN, &i64::MAX),
        "f32" | "f64" => "a number".into(),
        "a boolean" => "true or false".into(),
        "a string" | "a borrowed string" | "str" => "a text".into(),
        "a sequence" => "a list".into(),
        "a map" => "an object".into(),
        "unit" => "null".into(),
        "string or map" => "a name, or an object with one field".into(),
        "map with a single key" => "an object with one field".into(),
        "tuple variant" => "a list".into(),
        "fewer elements in array" => "fewer".into(),
        "struct variant" => "an object".into(),
        "unit variant" => "the name alone".into(),
        other => composed(other),
    }
}

fn composed(expected: &str) -> String {
    let length = expected
        .strip_prefix("an array of length ")
        .or_else(|| expected.strip_prefix("a tuple of size "))
        .or_else(|| {
            let rest = expected
                .strip_prefix("tuple variant ")
                .or_else(|| expected.strip_prefix("tuple struct "))?;
            let (_, rest) = rest.split_once(" with ").unwrap_or(("", ""));
            Some(rest.split(' ').next().unwrap_or_default())
        });
    match length {
        Some("") => "a list".into(),
        Some(length) => format!("a list of {length}"),
        None if expected.starts_with("struct ") => "an object".into(),
        None => expected.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;
    use serde_json::json;
    use std::collections::BTreeMap;

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    #[allow(dead_code)]
    struct Thing {
        small: u16,
        #[serde(default)]
        pair: [f64; 2],
        #[serde(default)]
        list: Vec<bool>,
        #[serde(default)]
        act: Option<Act>,
    }

    #[derive(Debug, Deserialize)]
    #[allow(dead_code)]
    enum Act {
        Put(String, i64),
        Rest,
    }

    #[test]
    fn what_is_wrong_is_said_in_plain_words() {
        for (value, said) in [
            (json!(5), "found 5, expected an object"),
            (json!({}), "small: found nothing, expected this field"),
            (
                json!({ "small": 70_000 }),
                "small: found 70000, expected a whole number from 0 to 65535",
            ),
            (
                json!({ "small": "x" }),
                "small: found \"x\", expected a whole number from 0 to 65535",
            ),
            (json!({ "small": 1, "pair": [1.0] }), "pair: found a list of 1, expected a list of 2"),
            (
                json!({ "small": 1, "pair": { "a": 1 } }),
                "pair: found an object, expected a list of 2",
            ),
            (
                json!({ "small": 1, "big": 2 }),
                "big: found an unknown field `big`, expected one of `small`, `pair`, `list`, `act`",
            ),
            (
                json!({ "small": 1, "act": { "Nap": 1 } }),
                "act: found `Nap`, expected `Put` or `Rest`",
            ),
            (json!({ "small": 1, "act": { "Rest": 1 } }), "act.Rest: found 1, expected null"),
            (
                json!({ "small": 1, "act": {} }),
                "act: found an object, expected an object with one field",
            ),
            (json!({ "small": 1, "list": 3 }), "list: found 3, expected a list"),
            (json!({ "small": 1, "list": [null] }), "list[0]: found null, expected true or false"),
            (json!({ "small": 1, "act": { "Put": 4 } }), "act.Put: found 4, expected a list"),
            (
                json!({ "small": 1, "act": { "Put": ["x"] } }),
                "act.Put: found a list of 1, expected a list of 2",
            ),
            (
                json!({ "small": 1, "act": { "Put": [] } }),
                "act.Put: found a list of 0, expected a list of 2",
            ),
            (json!({ "small": 1, "act": { "Put": null } }), "act.Put: found null, expected a list"),
            (
                json!({ "small": 1, "act": { "Put": ["x", 1, 2] } }),
                "act.Put: found a list of 3, expected fewer",
            ),
            (
                json!({ "small": 1, "act": { "Put": ["x", 0.5] } }),
                "act.Put[1]: found 0.5, expected a whole number from -9223372036854775808 to 9223372036854775807",
            ),
            (
                json!({ "small": 1, "act": "Put" }),
                "act.Put: found the name alone, expected an object with this name and what belongs to it",
            ),
            (json!({ "small": 1, "act": "Nap" }), "act: found `Nap`, expected `Put` or `Rest`"),
            (
                json!({ "small": 1, "act": 4 }),
                "act: found 4, expected a name, or an object with one field",
            ),
        ] {
            let invalid = InvalidValue::read::<Thing>(value).expect_err(said);
            assert_eq!(invalid.to_string(), said);
        }
    }

    #[test]
    fn a_list_in_place_of_an_object_is_refused_at_any_depth() {
        #[derive(Debug, Deserialize)]
        #[allow(dead_code)]
        enum Outer {
            Many(Vec<Option<Thing>>),
            Named(BTreeMap<String, Thing>),
            Fields { small: u16 },
        }
        for (value, path) in [
            (json!({ "Many": [null, [1]] }), "Many[1]"),
            (json!({ "Named": { "a": [1] } }), "Named.a"),
            (json!({ "Fields": [1] }), "Fields"),
        ] {
            let expected = InvalidValue::new(path, "a list", "an object");
            assert_eq!(InvalidValue::read::<Outer>(value).expect_err(path), expected);
        }
        let whole = InvalidValue::read::<Thing>(json!([1])).expect_err("a list");
        assert_eq!(whole, InvalidValue::new("", "a list", "an object"));
    }

    #[test]
    fn a_reader_within_a_reader_keeps_the_place() {
        let error = InvalidValue::read_within::<Thing, serde_json::Error>(json!({ "small": [] }));
        let text = error.expect_err("a list is no number").to_string();
        let invalid = explain("op".into(), &text);
        assert_eq!(
            invalid.to_string(),
            "op.small: found a list, expected a whole number from 0 to 65535"
        );
    }
}
