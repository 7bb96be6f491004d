//! The error for an invalid line.

use synod_types::InvalidValue;

/// An invalid line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BadLine {
    /// Its number, from 1.
    pub line: usize,
    /// What the line contains.
    pub found: String,
    /// What the reader expected.
    pub expected: &'static str,
}

impl BadLine {
    /// The error for a field that stands twice in one map.
    pub(crate) fn twice(name: &str, line: usize) -> BadLine {
        BadLine { line, found: format!("`{name}` twice"), expected: "each name once" }
    }
}

/// The `expected` part of an error message.
pub(crate) type Expected = &'static str;

/// The error for a transaction in a history of other operations.
pub(crate) const TRANSACTIONS: Expected =
    "an operation on one key: transactions do not mix with other operations or their models";

/// The error for another operation in a history of transactions.
pub(crate) const ONLY_TRANSACTIONS: Expected = "a transaction, such as [[:r 5 nil] [:append 5 3]]: transactions do not mix with other operations";

impl From<BadLine> for InvalidValue {
    fn from(bad: BadLine) -> InvalidValue {
        InvalidValue::new(format!("line {}", bad.line), bad.found, bad.expected)
    }
}
