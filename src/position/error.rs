//! Why a position is refused, and why an answer has no run.

use serde::Serialize;
use std::fmt;

/// A text is not a position, or a position is past a limit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PositionError {
    /// The line of the text, from 1, if one line is the cause.
    pub line: Option<usize>,
    /// The node, from 0, if one node is the cause.
    pub node: Option<usize>,
    /// The cause, in sentences.
    pub cause: String,
}

impl PositionError {
    pub(crate) fn new(cause: impl Into<String>) -> PositionError {
        PositionError { line: None, node: None, cause: cause.into() }
    }

    pub(crate) fn at_line(line: usize, cause: impl Into<String>) -> PositionError {
        PositionError { line: Some(line), ..PositionError::new(cause) }
    }

    pub(crate) fn at_node(node: usize, cause: impl Into<String>) -> PositionError {
        PositionError { node: Some(node), ..PositionError::new(cause) }
    }
}

impl fmt::Display for PositionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.node) {
            (Some(line), _) => write!(f, "Line {line}: {}", self.cause),
            (None, Some(node)) => write!(f, "Node {node}: {}", self.cause),
            (None, None) => f.write_str(&self.cause),
        }
    }
}

impl std::error::Error for PositionError {}

/// Why there is no run for a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoRun {
    /// No run ends in the position, so none continues from it.
    Impossible,
    /// The answer has only a reason, or the question does not apply to the position.
    NothingToShow,
    /// The real protocol did not do what the reasoning had planned. This is a defect of Synod.
    Replay(String),
}

impl fmt::Display for NoRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NoRun::Impossible => {
                f.write_str("No run leads to this position, so none can be shown.")
            }
            NoRun::NothingToShow => f.write_str("No run shows this answer."),
            NoRun::Replay(cause) => write!(f, "The run failed its replay, which is a bug: {cause}"),
        }
    }
}

impl std::error::Error for NoRun {}
