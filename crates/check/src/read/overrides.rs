//! The options that every reader gets.

use super::transactions::{Builder, Workload};
use crate::model::kind::Kind;
use serde_json::Value;

/// The options for reading a file. The user's options take precedence over the file.
#[derive(Clone, Copy)]
pub(crate) struct Overrides<'a> {
    /// The type of the object.
    pub model: Option<Kind>,
    /// The initial value, or null.
    pub initial: &'a Value,
    /// The model of the test's workload, if that is known.
    pub workload: Option<Kind>,
    /// The workload, if the history must be one of transactions.
    pub transactions: Option<Workload>,
    /// Called while a log is parsed, with the bytes that are done and all bytes.
    pub on_progress: &'a dyn Fn(usize, usize),
    /// Whether the file has bytes that are not UTF-8.
    pub has_bad_bytes: bool,
}

impl Default for Overrides<'_> {
    fn default() -> Self {
        Overrides {
            model: None,
            initial: &Value::Null,
            workload: None,
            transactions: None,
            on_progress: &|_, _| {},
            has_bad_bytes: false,
        }
    }
}

impl Overrides<'_> {
    /// A builder for transactions, unless the options rule them out.
    pub(crate) fn builder(&self) -> Option<Builder> {
        let builder = || Builder::new(self.transactions, self.initial, self.has_bad_bytes);
        self.model.is_none().then(builder)
    }
}
