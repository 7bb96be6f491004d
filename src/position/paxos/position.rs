//! A position of single-decree Paxos: each acceptor's promise and last vote.

use super::events::Event;
use super::votes::distinct;
use crate::base::words::joined;
use crate::position::error::PositionError;
use crate::position::limits::{NODES_MAX, NODES_MIN, check_nodes, check_word, quoted};
use crate::position::names::{Names, write_readable};
use serde::{Deserialize, Serialize, Serializer};
use std::fmt::{self, Write as _};
use std::str::FromStr;

/// The most ballots in typed events. A run has two steps for each.
const BALLOTS_MAX: usize = 20;

/// The acceptors of single-decree Paxos. It is within the [limits](crate::position::limits), but need not be possible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Unchecked")]
pub struct Position {
    pub(crate) names: Names,
    pub(crate) acceptors: Vec<Acceptor>,
    /// For each acceptor, all that it has done. Empty if only the last states are known.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) events: Vec<Vec<Event>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Unchecked {
    #[serde(default)]
    names: Names,
    acceptors: Vec<Acceptor>,
    #[serde(default)]
    events: Vec<Vec<Event>>,
}

/// What an acceptor keeps on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Acceptor {
    /// Its highest promise.
    pub promise: Option<Promise>,
    /// Its last vote.
    pub vote: Option<Vote>,
}

/// A promise. `Unknown` is greater than every ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub enum Promise {
    /// A promise for this ballot.
    Ballot(Ballot),
    /// `?`: a promise above all typed ballots.
    Unknown,
}

/// A vote for a value in a ballot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vote {
    /// The value.
    pub value: String,
    /// The ballot.
    pub ballot: Ballot,
}

/// A typed ballot: `3`, or a round and a node as in `2.10`. It is a label of which only the order counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub struct Ballot {
    pub(crate) round: u32,
    pub(crate) node: Option<u32>,
}

impl Position {
    pub(crate) fn named(names: Names, acceptors: Vec<Acceptor>) -> Result<Position, PositionError> {
        Position { names, acceptors, events: Vec::new() }.checked()
    }

    /// The position that the events of the acceptors end in.
    pub(crate) fn of_events(
        names: Names,
        mut events: Vec<Vec<Event>>,
    ) -> Result<Position, PositionError> {
        let state_after = |events: &Vec<Event>| Acceptor {
            promise: events.iter().map(Event::ballot).max().map(Promise::Ballot),
            vote: events.iter().rev().find_map(Event::vote).cloned(),
        };
        let acceptors = events.iter().map(state_after).collect();
        if distinct(events.iter().flatten().map(Event::ballot)).len() > BALLOTS_MAX {
            return Err(PositionError::new(format!("Events have at most {BALLOTS_MAX} ballots.")));
        }
        if events.iter().all(Vec::is_empty) {
            events.clear();
        }
        Position { names, acceptors, events }.checked()
    }

    fn checked(mut self) -> Result<Position, PositionError> {
        check_nodes(&mut self.names, self.acceptors.len(), NODES_MIN..=NODES_MAX)?;
        let mut earlier = Vec::new();
        for (node, acceptor) in self.acceptors.iter().enumerate() {
            let refuse = |cause| PositionError::at_node(node, cause);
            let events = self.events.get(node).map_or(&[][..], Vec::as_slice);
            for vote in acceptor.vote.iter().chain(events.iter().filter_map(Event::vote)) {
                check_word(&vote.value, "value").map_err(refuse)?;
            }
            for ballot in distinct(acceptor.ballots().chain(events.iter().map(Event::ballot))) {
                if let Some(other) = earlier.iter().find(|other| !ballot.has_order_with(**other)) {
                    let cause = format!("It is not clear whether {ballot} or {other} comes first.");
                    return Err(refuse(format!("{cause} Write both with a node, or neither.")));
                }
                earlier.push(ballot);
            }
        }
        Ok(self)
    }

    /// The names of the acceptors.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// The acceptors.
    pub fn acceptors(&self) -> &[Acceptor] {
        &self.acceptors
    }
}

impl Acceptor {
    /// The typed ballots of its promise and its vote.
    pub(crate) fn ballots(&self) -> impl Iterator<Item = Ballot> {
        let promised = match self.promise {
            Some(Promise::Ballot(ballot)) => Some(ballot),
            Some(Promise::Unknown) | None => None,
        };
        promised.into_iter().chain(self.vote.as_ref().map(|vote| vote.ballot))
    }
}

impl Ballot {
    /// Whether the order of two ballots is clear. That of `2` and `2.1` is not.
    fn has_order_with(self, other: Ballot) -> bool {
        self.round != other.round || self.node.is_some() == other.node.is_some()
    }
}

impl TryFrom<Unchecked> for Position {
    type Error = PositionError;

    fn try_from(
        Unchecked { names, acceptors, events }: Unchecked,
    ) -> Result<Position, PositionError> {
        if events.is_empty() {
            return Position::named(names, acceptors);
        }
        let position =
            Some(Position::of_events(names, events)?).filter(|it| it.acceptors == acceptors);
        position.ok_or(PositionError::new("The events do not end in these promises and votes."))
    }
}

impl FromStr for Ballot {
    type Err = String;

    fn from_str(text: &str) -> Result<Ballot, String> {
        let number = |digits: &str| {
            if digits.is_empty() || !digits.bytes().all(|it| it.is_ascii_digit()) {
                return Err(format!("{} is not a ballot, such as 3 or 2.1.", quoted(text)));
            }
            digits.parse().map_err(|_| format!("Ballot {} is too large.", quoted(text)))
        };
        Ok(match text.split_once('.') {
            Some((round, node)) => Ballot { round: number(round)?, node: Some(number(node)?) },
            None => Ballot { round: number(text)?, node: None },
        })
    }
}

impl TryFrom<String> for Ballot {
    type Error = String;

    fn try_from(text: String) -> Result<Ballot, String> {
        text.parse()
    }
}

impl TryFrom<String> for Promise {
    type Error = String;

    fn try_from(text: String) -> Result<Promise, String> {
        if text == "?" { Ok(Promise::Unknown) } else { text.parse().map(Promise::Ballot) }
    }
}

impl Serialize for Ballot {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl Serialize for Promise {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.node {
            Some(node) => write!(f, "{}.{node}", self.round),
            None => write!(f, "{}", self.round),
        }
    }
}

impl fmt::Display for Promise {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Promise::Ballot(ballot) => ballot.fmt(f),
            Promise::Unknown => f.write_str("?"),
        }
    }
}

impl fmt::Display for Acceptor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.promise, &self.vote) {
            (None, None) => f.write_str("-"),
            (Some(promise), None) => write!(f, "{promise} -"),
            (None, Some(Vote { value, ballot })) => write!(f, "- {value}@{ballot}"),
            (Some(promise), Some(Vote { value, ballot })) => {
                write!(f, "{promise} {value}@{ballot}")
            }
        }
    }
}

/// Writes the text that reads back as this position.
impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        for (node, acceptor) in self.acceptors.iter().enumerate() {
            // Without a name, the first event could be taken for one.
            let name = self.names.typed(node).map_or(format!("Node {node}"), str::to_owned);
            match self.events.get(node).map(Vec::as_slice) {
                None => writeln!(text, "{}{acceptor}", self.names.label(node)),
                Some([]) => writeln!(text, "{name}: -"),
                Some(events) => writeln!(text, "{name}: {}", joined(events, " ")),
            }?;
        }
        write_readable(f, self, &text)
    }
}
