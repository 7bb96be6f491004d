//! The exit codes, and the result for one input file.

use super::text::{self, Text, printable};
use anstyle::Style;
use serde::{Deserialize, Serialize};
use std::process::ExitCode;
use std::time::Duration;

/// The exit codes that docs/reference/commands.md lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exit {
    /// No violation.
    Good = 0,
    /// A property is violated, or an expectation is not met.
    Violated = 1,
    /// The input is invalid.
    Unreadable = 2,
    /// There is no verdict.
    Undecided = 3,
}

impl Exit {
    /// The exit code for several files.
    pub fn worst(outcomes: &[Outcome]) -> Exit {
        Exit::worst_of(outcomes.iter().map(|outcome| outcome.exit))
    }

    pub fn worst_of(exits: impl Iterator<Item = Exit> + Clone) -> Exit {
        let mut worst_first = [Exit::Violated, Exit::Unreadable, Exit::Undecided].into_iter();
        let worst = worst_first.find(|exit| exits.clone().any(|it| it == *exit));
        worst.unwrap_or(Exit::Good)
    }

    /// The colour of a verdict with this exit code.
    pub fn style(self) -> Style {
        match self {
            Exit::Good => text::GOOD,
            Exit::Violated | Exit::Unreadable => text::BAD,
            Exit::Undecided => text::WARNING,
        }
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> ExitCode {
        ExitCode::from(exit as u8)
    }
}

/// The result for one input file. Its texts are escaped and have no colour.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Outcome {
    pub exit: Exit,
    /// The result in one line.
    pub summary: String,
    /// The full result, as a terminal shows it.
    pub details: String,
    /// How long the work on the file took.
    pub time: Duration,
}

impl Outcome {
    pub fn new(exit: Exit, summary: &str, details: &Text) -> Outcome {
        let summary = printable(summary).into_owned();
        Outcome { exit, summary, details: details.without_colour(), time: Duration::ZERO }
    }
}
