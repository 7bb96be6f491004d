//! One task of a quiz, and the verdict on an answer to it.

use crate::position::answer::{Cell, Finding, Reason};
use crate::position::any::Position;
use crate::position::error::PositionError;
use crate::position::question::Question;
use serde::{Deserialize, Serialize};

/// How hard a task is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    /// Three nodes. The common wrong rules give the right answer, except for the crudest.
    Easy,
    /// More nodes, and a beginner's wrong rule gives the wrong answer.
    Medium,
    /// A wrong rule that is nearly right gives the wrong answer.
    Hard,
}

/// A position with a question about it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Task {
    /// A short name for the kind of question, such as `winners`.
    pub topic: &'static str,
    /// How hard the task is.
    pub level: Level,
    /// The position.
    pub position: Position,
    /// The position as text.
    pub text: String,
    /// The question in words.
    pub prompt: String,
    /// The nodes that the question speaks of.
    pub nodes: Vec<usize>,
    /// The cells that the question speaks of.
    pub cells: Vec<Cell>,
    /// Whether an answer may have several choices.
    pub several: bool,
    /// What the learner can pick.
    pub choices: Vec<Choice>,
    /// The right answer, for an answer key.
    pub solution: Solution,
    /// The wrong rules that fail here, each with the choices that it picks.
    #[serde(skip)]
    pub(super) traps: Vec<(&'static str, Vec<usize>)>,
}

/// Something that the learner can pick. Without a node and without cells, it is not on the board.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Choice {
    /// The choice in a few words.
    pub label: String,
    /// The node that stands for the choice.
    pub node: Option<usize>,
    /// The cells that stand for the choice. Pointing at one picks it.
    pub cells: Vec<Cell>,
    #[serde(skip)]
    pub(super) is_right: bool,
    /// Why the choice is right, or why it is wrong.
    #[serde(skip)]
    pub(super) remarks: Vec<Remark>,
}

/// The right answer to a task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Solution {
    /// The places of the right choices, from 0.
    pub picked: Vec<usize>,
    /// The reasons.
    pub remarks: Vec<Remark>,
    /// The wrong rule that the position was made to refute.
    pub wrong_rule: Option<&'static str>,
}

/// A true statement about the position, with its proof.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Remark {
    /// The statement, without a full stop.
    pub claim: String,
    /// Why it is true.
    #[serde(flatten)]
    pub reason: Reason,
    /// The question whose [run](Position::run) shows it.
    pub run: Option<Question>,
}

/// What Synod says to an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// Whether the answer has all right choices, and no other.
    pub is_right: bool,
    /// The reasons for a right answer. For a wrong one, what refutes each of its mistakes.
    pub remarks: Vec<Remark>,
    /// A common wrong rule that gives this very answer.
    pub wrong_rule: Option<&'static str>,
}

impl Task {
    /// Judges an answer: the places of the picked choices, from 0, in any order.
    ///
    /// # Errors
    /// A choice does not exist, or the task asks for one choice and the answer has none or several.
    pub fn judge(&self, picked: &[usize]) -> Result<Verdict, PositionError> {
        let mut picked = picked.to_vec();
        picked.sort_unstable();
        picked.dedup();
        if let Some(place) = picked.last().filter(|&&place| place >= self.choices.len()) {
            return Err(PositionError::new(format!("The task has no choice {place}.")));
        }
        if !self.several && picked.len() != 1 {
            return Err(PositionError::new("The task asks for exactly one choice."));
        }
        if picked == self.solution.picked {
            let remarks = self.solution.remarks.clone();
            return Ok(Verdict { is_right: true, remarks, wrong_rule: None });
        }
        // With one choice to pick, the right one is not a second mistake.
        let is_mistake = |&(place, choice): &(usize, &Choice)| match picked.contains(&place) {
            true => !choice.is_right,
            false => choice.is_right && self.several,
        };
        let mistakes = self.choices.iter().enumerate().filter(is_mistake);
        Ok(Verdict {
            is_right: false,
            remarks: mistakes.flat_map(|(_, choice)| choice.remarks.clone()).collect(),
            wrong_rule: self.traps.iter().find(|trap| trap.1 == picked).map(|trap| trap.0),
        })
    }
}

impl Choice {
    pub(super) fn new(label: impl Into<String>, is_right: bool, remark: Remark) -> Choice {
        Choice {
            label: label.into(),
            node: None,
            cells: Vec::new(),
            is_right,
            remarks: vec![remark],
        }
    }

    pub(super) fn at_node(self, node: usize) -> Choice {
        Choice { node: Some(node), ..self }
    }

    pub(super) fn at_cells(self, cells: Vec<Cell>) -> Choice {
        Choice { cells, ..self }
    }
}

impl Remark {
    pub(super) fn new(claim: impl Into<String>, reason: Reason) -> Remark {
        Remark { claim: claim.into(), reason, run: None }
    }

    /// A claim that a finding of the analysis proves.
    pub(super) fn proved(claim: impl Into<String>, finding: &Finding) -> Remark {
        let run = finding.has_run.then(|| finding.question.clone());
        Remark { run, ..Remark::new(claim, finding.reason.clone()) }
    }
}
