//! Which tasks a quiz has. The seed chooses the topics and the wrong rules, and the sheet chooses the positions. So
//! the sheets of one seed are different, and equally hard.

use super::dice::Dice;
use super::task::Level::{self, Easy, Hard, Medium};
use super::task::{Task, Verdict};
use super::topic::{Slot, Syllabus};
use super::{kv, paxos, raft};
use crate::base::Chance;
use crate::position::error::PositionError;
use serde::{Deserialize, Serialize};

/// The levels of a quiz that goes from easy to hard. Every second task asks for yes or no.
const RISING: [Level; 8] = [Easy, Easy, Medium, Medium, Medium, Hard, Hard, Hard];

/// What a random choice is for.
enum Purpose {
    Topics,
    Rules,
    Answers,
    Positions,
}

/// Names a quiz. The same order gives the same quiz on every machine.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Order {
    /// `raft`, `paxos` or `kv`.
    pub protocol: String,
    /// Any number.
    pub seed: u32,
    /// The level of all tasks. Without one, the tasks go from easy to hard.
    #[serde(default)]
    pub level: Option<Level>,
    /// Sheets of one seed have the same topics at the same levels, with other positions.
    #[serde(default)]
    pub sheet: u32,
}

/// The tasks of an [`Order`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Quiz {
    /// Eight tasks. Four ask for yes or no, and two of those have the answer yes.
    pub tasks: Vec<Task>,
}

/// An answer to one task of a quiz.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Attempt {
    /// The quiz.
    pub order: Order,
    /// The task's place in the quiz, from 0.
    pub task: usize,
    /// The places of the picked choices, from 0.
    pub picked: Vec<usize>,
}

/// Makes a quiz.
///
/// # Errors
/// The protocol has no quiz.
pub fn generate(order: &Order) -> Result<Quiz, PositionError> {
    let tasks = (0..RISING.len()).map(|place| order.task(place)).collect::<Result<_, _>>()?;
    Ok(Quiz { tasks })
}

/// Judges an answer, for a caller that has not kept the [`Task`].
///
/// # Errors
/// The quiz has no such task, or [`Task::judge`] refuses the picks.
pub fn judge(attempt: &Attempt) -> Result<Verdict, PositionError> {
    attempt.order.task(attempt.task)?.judge(&attempt.picked)
}

impl Order {
    /// Names a quiz that goes from easy to hard.
    pub fn new(protocol: &str, seed: u32) -> Order {
        Order { protocol: protocol.to_owned(), seed, level: None, sheet: 0 }
    }

    /// Makes one task. It does not depend on the others.
    fn task(&self, place: usize) -> Result<Task, PositionError> {
        let Some(&rising) = RISING.get(place) else {
            return Err(PositionError::new(format!("A quiz has {} tasks.", RISING.len())));
        };
        let level = self.level.unwrap_or(rising);
        let (turn, is_yes_or_no) = (place / 2, place % 2 == 1);
        let syllabus = self.syllabus()?;
        let topics = if is_yes_or_no { syllabus.yes_or_no } else { syllabus.pointing };
        let topics = topics[level as usize];
        // The topics take turns, so that none comes twice in a row.
        let first = self.dice(Purpose::Topics, &[place % 2]).between(0, topics.len() - 1);
        let slot = Slot {
            protocol: &self.protocol,
            level,
            answer: is_yes_or_no.then(|| self.answers()[turn]),
            rule_dice: self.dice(Purpose::Rules, &[place]),
            position_dice: self.dice(Purpose::Positions, &[self.sheet as usize, place]),
        };
        topics[(first + turn) % topics.len()](slot).ok_or_else(|| {
            PositionError::new(format!("No position suits task {}. Try another seed.", place + 1))
        })
    }

    fn syllabus(&self) -> Result<&'static Syllabus, PositionError> {
        match self.protocol.as_str() {
            "raft" => Ok(&raft::SYLLABUS),
            "paxos" => Ok(&paxos::SYLLABUS),
            "kv" => Ok(&kv::SYLLABUS),
            _ => Err(PositionError::new("There are quizzes for raft, paxos and kv.")),
        }
    }

    /// The answers of the tasks that ask for yes or no. Each sheet has its own sequence.
    fn answers(&self) -> [bool; RISING.len() / 2] {
        let mut answers = std::array::from_fn(|turn| turn % 2 == 0);
        self.dice(Purpose::Answers, &[self.sheet as usize]).shuffle(&mut answers);
        answers
    }

    fn dice(&self, purpose: Purpose, parts: &[usize]) -> Dice {
        let level = self.level.map_or(0, |level| level as u64 + 1);
        let root = Chance::from_seed(self.seed.into()).of(level).of(purpose as u64);
        Dice::new(parts.iter().fold(root, |chance, &part| chance.of(part as u64)))
    }
}
