//! The error of the public functions that take a scenario. It converts from [`InvalidValue`].

use crate::base::InvalidValue;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::fmt;

/// A scenario that cannot be run: where it is wrong, what was found there, and what was expected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct ScenarioError {
    /// The JSON path, such as `script[3].node`; empty for the document itself.
    pub path: String,
    /// What was found.
    pub found: String,
    /// What was expected.
    pub expected: String,
}

impl ScenarioError {
    /// The value at `path` is `found`, and `expected` was expected.
    pub fn new(
        path: impl Into<String>,
        found: impl Into<String>,
        expected: impl Into<String>,
    ) -> ScenarioError {
        ScenarioError { path: path.into(), found: found.into(), expected: expected.into() }
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let place = if self.path.is_empty() { "the scenario" } else { &self.path };
        write!(f, "{place}: found {}, expected {}", self.found, self.expected)
    }
}

impl std::error::Error for ScenarioError {}

impl From<InvalidValue> for ScenarioError {
    fn from(invalid: InvalidValue) -> ScenarioError {
        ScenarioError::new(invalid.path, invalid.found, invalid.expected)
    }
}

/// Reads a `T` from `value`, which stands at `parent` in the scenario.
pub(super) fn read<T: DeserializeOwned>(parent: &str, value: Value) -> Result<T, InvalidValue> {
    InvalidValue::read(value).map_err(|invalid| invalid.under(parent))
}
