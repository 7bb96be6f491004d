//! The error for a log that is not checked.

use std::fmt;

/// Why a log is not checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The name of the file.
    pub file: String,
    /// The number of the line, or 0 for the whole file.
    pub line: u32,
    /// What is wrong, as the end of a sentence.
    pub problem: String,
    /// Sentences that say what to print.
    pub advice: String,
}

impl fmt::Display for Refusal {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let Refusal { file, line, problem, advice } = self;
        let line = if *line > 0 { format!(":{line}") } else { String::new() };
        write!(out, "{file}{line}: This Raft log cannot be checked: {problem}. {advice}")
    }
}
