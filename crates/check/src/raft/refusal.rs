//! The error for a log that is not checked.

use super::tester::Test;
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

impl Refusal {
    /// A file without states may have the tester's lines. Then the format of a state is not what the user lacks.
    pub(super) fn explain_silence(&mut self, test: &Test, has_passed_tests: bool, command: &str) {
        if let Some(words) = test.failure_words().filter(|_| test.name.is_none()) {
            self.advice = words;
        } else if test.result.is_some() || has_passed_tests {
            self.advice =
                format!("Let the tests show their output: `{command}2>&1`. {}", self.advice);
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let Refusal { file, line, problem, advice } = self;
        let line = if *line > 0 { format!(":{line}") } else { String::new() };
        write!(out, "{file}{line}: This Raft log cannot be checked: {problem}. {advice}")
    }
}
