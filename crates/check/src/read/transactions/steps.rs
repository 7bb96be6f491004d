//! The syntax of steps: `[:append k v]`, `[:w k v]` and `[:r k v]`.

use super::atoms::edn_text;
use super::history::Workload;
use crate::read::bad_line::{BadLine, Expected};
use crate::read::compact::Compact;
use crate::read::values::Shape;

const STEPS: Expected = "a list of steps, such as [[:r 5 nil] [:append 5 3]]";
const STEP: Expected =
    "a step of a transaction: [:append key value], [:w key value] or [:r key value]";
const NOT_KNOSSOS: Expected = "a step with :append, :w or :r. Synod does not judge the transactions of Knossos’s multi-register";

/// A step as the file has it.
#[derive(Clone, Copy)]
pub(super) struct RawStep<'a> {
    /// The workload that has this kind of write. `None` for a read.
    pub write: Option<Workload>,
    pub key: Compact<'a>,
    /// Only a read may lack it.
    pub value: Option<Compact<'a>>,
    pub whole: Compact<'a>,
    pub line: usize,
}

impl<'a> RawStep<'a> {
    pub(super) fn parse(whole: Compact<'a>, line: usize) -> Result<RawStep<'a>, BadLine> {
        let wrong = |expected| Err(BadLine { line, found: quoted(whole), expected });
        let mut parts = whole.items();
        let (Some(verb), Some(key), value, None) =
            (parts.next(), parts.next(), parts.next(), parts.next())
        else {
            return wrong(STEP);
        };
        let write = match value {
            _ if is_word(verb, "r") => None,
            Some(_) if is_word(verb, "append") => Some(Workload::ListAppend),
            Some(_) if is_word(verb, "w") => Some(Workload::RwRegister),
            _ if is_word(verb, "read") || is_word(verb, "write") => return wrong(NOT_KNOSSOS),
            _ => return wrong(STEP),
        };
        Ok(RawStep { write, key, value, whole, line })
    }

    /// An error that quotes the step, followed by `more`.
    pub(super) fn wrong(&self, more: &str, expected: Expected) -> BadLine {
        BadLine { line: self.line, found: quoted(self.whole) + more, expected }
    }
}

/// Splits the value of a transaction into its independent key, if it has one, and its steps: `[7 [[:r :x nil]]]`.
/// `nil` is an empty transaction.
pub(super) fn key_and_steps(
    value: Compact<'_>,
    line: usize,
) -> Result<(Option<Compact<'_>>, Compact<'_>), BadLine> {
    let is_empty = |steps: Compact<'_>| steps.is_null() || steps.shape() == Shape::EmptyList;
    match value.as_pair() {
        Some([key, steps]) if has_steps(steps) || !key.is_list() && is_empty(steps) => {
            Ok((Some(key), steps))
        }
        _ if is_empty(value) || value.items().next().is_some_and(Compact::is_list) => {
            Ok((None, value))
        }
        _ => Err(BadLine { line, found: quoted(value), expected: STEPS }),
    }
}

/// Whether a value looks like a list of at least one step.
pub(crate) fn has_steps(value: Compact<'_>) -> bool {
    let is_verb = |word: Compact<'_>| {
        ["r", "append", "w", "read", "write"].iter().any(|it| is_word(word, it))
    };
    let is_step = |step: Compact<'_>| step.items().next().is_some_and(is_verb);
    value.items().next().is_some() && value.items().all(is_step)
}

/// Whether a value is this keyword or string, in any case.
#[inline]
fn is_word(value: Compact<'_>, word: &str) -> bool {
    let text = value.as_bytes().unwrap_or_default();
    text.strip_prefix(b":").unwrap_or(text).eq_ignore_ascii_case(word.as_bytes())
}

/// The start of a value, for an error message.
pub(super) fn quoted(value: Compact<'_>) -> String {
    format!("`{}`", synod_types::words::shortened(&edn_text(&value.to_value()), 70))
}
