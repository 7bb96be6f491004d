//! The readings between which the user must choose, because Synod cannot tell which one the text means.

use super::answer::{Answers, Finding};
use super::any::{Position, Reading};
use super::names::ALL_NODES;
use serde::Serialize;
use std::fmt;

/// One way to read a doubtful text, with its answers.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Alternative {
    /// What it takes the doubtful lines for, without a full stop.
    pub choice: String,
    /// A text that has only this reading. To choose it, analyse this text.
    pub text: String,
    /// The position.
    pub position: Position,
    /// Its answers.
    #[serde(flatten)]
    pub answers: Answers,
    /// The answers that another reading contradicts, such as `Can S1 win? No.`
    pub differences: Vec<String>,
}

impl Reading {
    /// The readings of the text, if the user must choose or confirm one. The first is `self`. Empty if there is no doubt, or if
    /// the doubt changes no answer.
    pub fn alternatives(&self) -> Vec<Alternative> {
        if !self.is_doubtful() {
            return Vec::new();
        }
        let answers = Vec::from_iter(self.readings.iter().map(|(_, it)| it.analyse()));
        let agrees = |other: &Answers| have_same_answers(&self.position, &answers[0], other);
        if self.doubts.is_empty() && answers.iter().all(agrees) {
            return Vec::new();
        }
        let alternative = |((choice, position), own): (&(String, Position), &Answers)| {
            let is_disputed = |it: &&Finding| answers.iter().any(|other| contradicts(other, it));
            Alternative {
                choice: choice.clone(),
                text: position.settled_text(),
                position: position.clone(),
                answers: own.clone(),
                differences: own
                    .findings
                    .iter()
                    .filter(is_disputed)
                    .map(Finding::in_words)
                    .collect(),
            }
        };
        self.readings.iter().zip(&answers).map(alternative).collect()
    }

    fn is_doubtful(&self) -> bool {
        self.readings.len() > 1 || !self.doubts.is_empty()
    }
}

impl Position {
    /// A text whose only reading is this position.
    pub(super) fn settled_text(&self) -> String {
        let protocol = match self {
            Position::Raft(_) => "raft",
            Position::Paxos(_) => "paxos",
            Position::Kv(_) => "kv",
        };
        let text = self.to_string();
        match Reading::of(protocol, &text).is_ok_and(|it| it.is_doubtful()) {
            true => format!("{text}{ALL_NODES}\n"),
            false => text,
        }
    }
}

/// Questions about the doubtful node exist in only one reading, so they do not count. The store's summary names no nodes, and
/// lists the possible reads, so all of it counts.
fn have_same_answers(position: &Position, first: &Answers, second: &Answers) -> bool {
    let headline = |answers: &Answers| answers.headline.as_ref().map(|it| it.text.clone());
    match position {
        Position::Kv(_) => first.summary == second.summary,
        _ if !first.is_possible() && !second.is_possible() => true,
        _ => {
            headline(first) == headline(second)
                && !first.findings.iter().any(|finding| contradicts(second, finding))
        }
    }
}

/// Compares questions by their words, because a node keeps its name in another reading, but not its number.
fn contradicts(answers: &Answers, finding: &Finding) -> bool {
    answers.findings.iter().any(|it| it.title == finding.title && it.answer != finding.answer)
}

/// The choice, the text, the headline and the differences.
impl fmt::Display for Alternative {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}.", self.choice)?;
        self.text.lines().try_for_each(|line| writeln!(f, "    {line}"))?;
        if let Some(headline) = &self.answers.headline {
            writeln!(f, "  {}. {}", headline.text, headline.why)?;
        }
        self.differences.iter().try_for_each(|line| writeln!(f, "  {line}"))
    }
}
