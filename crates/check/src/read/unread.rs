//! The end of a file that the reader could not use.

use super::bad_line::BadLine;
use synod_types::InvalidValue;

/// The first line that could not be read. The history has only the operations above it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Unread {
    /// The refusal, which applies unless the lines above decide the verdict.
    pub error: InvalidValue,
    /// Whether the file only stops within its last line, as when its writer is killed.
    pub is_cut: bool,
    /// Whether the rest may hold an operation that explains a response above it. In a log that is in the order of time it
    /// cannot. In a table, any row may be the write that a read saw.
    pub may_explain: bool,
}

impl Unread {
    pub(crate) fn at(bad: BadLine, is_cut: bool, may_explain: bool) -> Unread {
        Unread { error: bad.into(), is_cut, may_explain }
    }
}

/// Whether a line is a whole map with a quote too few or too many. A parser takes that for a line that stops early.
pub(crate) fn lacks_quote(line: &str) -> bool {
    line.trim_end().ends_with('}') && line.replace("\\\"", "").matches('"').count() % 2 == 1
}

/// The last line of a text with its number, unless it has a line end.
pub(crate) fn open_last_line(text: &str) -> Option<(usize, &str)> {
    let last = text.rsplit('\n').next().filter(|line| !line.is_empty())?;
    Some((1 + memchr::memchr_iter(b'\n', text.as_bytes()).count(), last))
}
