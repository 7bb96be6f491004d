//! The error of the public functions that take an action. All checks produce an [`InvalidValue`].

use crate::base::InvalidValue;
use std::fmt;

/// Why an action cannot be carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionError {
    /// The JSON name of the field that is wrong.
    pub path: String,
    /// The value found there.
    pub found: String,
    /// The value expected there.
    pub expected: String,
}

impl ActionError {
    /// Field `path` has the value `found`, and `expected` was expected.
    pub fn new(
        path: impl Into<String>,
        found: impl Into<String>,
        expected: impl Into<String>,
    ) -> ActionError {
        ActionError { path: path.into(), found: found.into(), expected: expected.into() }
    }
}

impl fmt::Display for ActionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: found {}, expected {}", self.path, self.found, self.expected)
    }
}

impl std::error::Error for ActionError {}

impl From<InvalidValue> for ActionError {
    fn from(invalid: InvalidValue) -> ActionError {
        ActionError::new(invalid.path, invalid.found, invalid.expected)
    }
}
