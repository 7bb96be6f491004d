//! A position of any of the three systems.

use super::answer::Answers;
use super::error::{NoRun, PositionError};
use super::limits::quoted;
use super::question::Question;
use super::read::Read;
use super::script::BuiltRun;
use super::{kv, paxos, raft, read};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::borrow::Cow;
use std::fmt;
use synod_check::{BAD_BYTE, bad_byte, decode};
use synod_types::InvalidValue;

/// The protocols that have positions.
pub const PROTOCOLS: [&str; 3] = ["raft", "paxos", "kv"];

/// A position. `to_string` gives its text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "protocol", rename_all = "lowercase")]
pub enum Position {
    /// The logs of Raft.
    Raft(raft::Position),
    /// The promises and votes of single-decree Paxos.
    Paxos(paxos::Position),
    /// The replicas of one key.
    Kv(kv::Position),
}

/// A position, and how its text was understood.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reading {
    /// The position.
    pub position: Position,
    /// Its text in the plainest form.
    pub text: String,
    /// What the reader has left out or assumed, in sentences. Show them to the user.
    pub notes: Vec<String>,
    /// What the user must settle before the answers count, such as data that was not read. In sentences.
    pub doubts: Vec<String>,
    /// The positions that the text may mean, each with its choices in words. [`Reading::alternatives`] compares them.
    #[serde(skip)]
    pub(super) readings: Vec<(String, Position)>,
}

impl Reading {
    /// Reads the text of a position for one of the [`PROTOCOLS`].
    ///
    /// # Errors
    /// The text is no position, could mean two positions, or is past a [limit](super::limits).
    pub fn of(protocol: &str, text: &str) -> Result<Reading, PositionError> {
        let Read { position, notes, readings, open } = match protocol {
            "raft" => read::raft::read(text)?.map(Position::Raft),
            "paxos" => read::paxos::read(text)?.map(Position::Paxos),
            "kv" => read::kv::read(text)?.map(Position::Kv),
            _ => {
                let cause =
                    format!("{} has no positions. Use raft, paxos or kv.", quoted(protocol));
                return Err(PositionError::new(cause));
            }
        };
        Ok(Reading { notes, readings, doubts: open, ..Reading::from(position) })
    }
}

/// The text of a file with a position. A comment or a title may have bytes that are not UTF-8.
///
/// # Errors
/// Such a byte may be a part of the position, as the dash of an empty log is in Windows-1252.
pub fn text_of(bytes: &[u8]) -> Result<Cow<'_, str>, InvalidValue> {
    synod_check::text_of(bytes).or_else(|refusal| {
        let text = decode(bytes).text;
        let readings = Vec::from_iter(PROTOCOLS.iter().flat_map(|it| Reading::of(it, &text)));
        let skips_it = |it: &Reading| it.doubts.is_empty() && !it.text.contains(BAD_BYTE);
        match read::line_with_bad_byte(&text) {
            _ if readings.is_empty() && text.contains('\0') => Err(refusal),
            Some(line) if readings.is_empty() || !readings.iter().all(skips_it) => {
                Err(bad_byte(format!("line {line}")))
            }
            _ => Ok(text.replace(BAD_BYTE, "\u{fffd}").into()),
        }
    })
}

impl From<Position> for Reading {
    fn from(position: Position) -> Reading {
        let text = position.to_string();
        Reading { text, position, notes: Vec::new(), doubts: Vec::new(), readings: Vec::new() }
    }
}

impl Position {
    /// Like [`Reading::of`], without the notes and the doubts. A doubtful line gets its usual reading.
    ///
    /// # Errors
    /// As there.
    pub fn parse(protocol: &str, text: &str) -> Result<Position, PositionError> {
        Ok(Reading::of(protocol, text)?.position)
    }

    /// What can happen next. These answers apply the protocol's rules to an impossible position too.
    pub fn future(&self) -> Answers {
        match self {
            Position::Raft(position) => untyped(position.future()),
            Position::Paxos(position) => untyped(position.future()),
            Position::Kv(position) => untyped(position.future()),
        }
    }

    /// Whether the position could happen, and what has happened before it. The key-value store has no such answers.
    pub fn past(&self) -> Answers {
        match self {
            Position::Raft(position) => untyped(position.past()),
            Position::Paxos(position) => untyped(position.past()),
            Position::Kv(_) => Answers { summary: Map::new(), headline: None, findings: vec![] },
        }
    }

    /// All answers: those about the past, then those about the future.
    pub fn analyse(&self) -> Answers {
        let (mut all, future) = (self.past(), self.future());
        all.summary.extend(future.summary);
        all.findings.extend(future.findings);
        all.headline = all.headline.or(future.headline);
        if !all.is_possible() {
            all.findings.iter_mut().for_each(|finding| finding.has_run = false);
        }
        all
    }

    /// Builds the run that shows the answer to a question, and replays it on the real protocol.
    ///
    /// # Errors
    /// The finding for the question has no run.
    pub fn run(&self, question: &Question) -> Result<BuiltRun, NoRun> {
        match self {
            Position::Raft(position) => position.run(question),
            Position::Paxos(position) => position.run(question),
            Position::Kv(_) => Err(NoRun::NothingToShow),
        }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Position::Raft(position) => position.fmt(f),
            Position::Paxos(position) => position.fmt(f),
            Position::Kv(position) => position.fmt(f),
        }
    }
}

fn untyped(Answers { summary, headline, findings }: Answers<impl Serialize>) -> Answers {
    let Ok(Value::Object(summary)) = serde_json::to_value(summary) else {
        unreachable!("a summary is a struct of plain values");
    };
    Answers { summary, headline, findings }
}
