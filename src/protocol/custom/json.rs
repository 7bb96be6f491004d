//! JSON as text. Nodes exchange it, and this library does not interpret it.

use crate::base::{Display, SerializeAs};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use std::sync::Arc;

/// A JSON value, kept as its text. Clones share it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, SerializeAs, Display)]
#[json(self.value())]
#[display("{_0}")]
pub struct Json(Arc<str>);

impl Json {
    /// The text of one JSON value, as a program has written it.
    pub fn written(text: &str) -> Json {
        Json(text.into())
    }

    /// The text.
    pub fn text(&self) -> &str {
        &self.0
    }

    /// The value; null where the text is not valid JSON.
    pub fn value(&self) -> Value {
        serde_json::from_str(&self.0).unwrap_or_default()
    }
}

impl Default for Json {
    fn default() -> Json {
        Json::written("null")
    }
}

impl From<&Value> for Json {
    fn from(value: &Value) -> Json {
        Json(value.to_string().into())
    }
}

impl<'de> Deserialize<'de> for Json {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Json, D::Error> {
        Value::deserialize(deserializer).map(|value| Json::from(&value))
    }
}
