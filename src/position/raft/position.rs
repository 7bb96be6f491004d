//! A position of Raft: the logs, and who is down.

use super::details::Details;
use crate::base::words::{flag, joined};
use crate::position::error::PositionError;
use crate::position::limits::{ENTRIES_MAX, NODES_MAX, NODES_MIN, TERM_MAX, check_nodes};
use crate::position::names::{Names, write_readable};
use serde::{Deserialize, Serialize};
use std::fmt::{self, Write as _};

/// The logs of a Raft cluster. It is within the [limits](crate::position::limits), but need not be possible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Unchecked")]
pub struct Position {
    pub(crate) names: Names,
    /// For each node, the terms of its entries.
    pub(crate) logs: Vec<Vec<u32>>,
    /// The nodes that are down, in rising order.
    pub(crate) down: Vec<usize>,
    #[serde(flatten)]
    pub(super) details: Details,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Unchecked {
    #[serde(default)]
    names: Names,
    logs: Vec<Vec<u32>>,
    #[serde(default)]
    down: Vec<usize>,
    #[serde(default)]
    primes: Vec<Vec<usize>>,
    #[serde(default)]
    current_terms: Vec<Option<u32>>,
}

impl Position {
    /// Makes a position from the terms of each node's entries, and the nodes that are down.
    ///
    /// # Errors
    /// The position is past a limit, or a node in `down` does not exist.
    pub fn new(logs: Vec<Vec<u32>>, down: Vec<usize>) -> Result<Position, PositionError> {
        Position::named(Names::default(), logs, down)
    }

    pub(crate) fn named(
        mut names: Names,
        logs: Vec<Vec<u32>>,
        mut down: Vec<usize>,
    ) -> Result<Position, PositionError> {
        check_nodes(&mut names, logs.len(), NODES_MIN..=NODES_MAX)?;
        for (node, log) in logs.iter().enumerate() {
            check_log(log).map_err(|cause| PositionError::at_node(node, cause))?;
        }
        down.sort_unstable();
        down.dedup();
        if let Some(node) = down.last().filter(|node| **node >= logs.len()) {
            return Err(PositionError::new(format!("There is no node {node} that could be down.")));
        }
        Ok(Position { names, logs, down, details: Details::default() })
    }

    pub(in crate::position) fn with(self, details: Details) -> Result<Position, PositionError> {
        Ok(Position { details: details.checked(&self.logs)?, ..self })
    }

    /// The names of the nodes.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// For each node, the terms of its entries.
    pub fn logs(&self) -> &[Vec<u32>] {
        &self.logs
    }

    /// Whether a node is down.
    pub fn is_down(&self, node: usize) -> bool {
        self.down.contains(&node)
    }

    pub(super) fn running(&self) -> Vec<usize> {
        (0..self.logs.len()).filter(|node| !self.is_down(*node)).collect()
    }
}

fn check_log(log: &[u32]) -> Result<(), String> {
    if log.len() > ENTRIES_MAX {
        return Err(format!(
            "A log has at most {ENTRIES_MAX} entries, and this one has {}.",
            log.len()
        ));
    }
    match log.iter().find(|term| !(1..=TERM_MAX).contains(term)) {
        Some(0) => Err("Terms count from 1. Leave out a dummy entry of term 0.".to_owned()),
        Some(term) => Err(format!("Term {term} is above the limit of {TERM_MAX}.")),
        None => Ok(()),
    }
}

/// Whether a log such as `12` could be meant as `1 2`, because no log shows what separates entries.
pub(in crate::position) fn could_be_two_entries(logs: &[Vec<u32>], node: usize) -> bool {
    let is_two_terms = |term: &u32| *term > 10 && term / 10 <= term % 10;
    logs.iter().all(|log| log.len() <= 1) && logs[node].first().is_some_and(is_two_terms)
}

impl TryFrom<Unchecked> for Position {
    type Error = PositionError;

    fn try_from(unchecked: Unchecked) -> Result<Position, PositionError> {
        let Unchecked { names, logs, down, primes, current_terms } = unchecked;
        Position::named(names, logs, down)?.with(Details { primes, current_terms })
    }
}

/// Writes the text that reads back as this position.
impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        for (node, log) in self.logs.iter().enumerate() {
            let entry =
                |(term, index)| format!("{term}{}", "'".repeat(self.details.primes(node, index)));
            let terms = match joined(log.iter().zip(1..).map(entry), " ") {
                // Before a label, a dash would be the mark of a list.
                _ if log.is_empty() && self.details.current_term(node).is_some() => "[]".to_owned(),
                _ if log.is_empty() => "-".to_owned(),
                term if could_be_two_entries(&self.logs, node) => format!("[{term}]"),
                terms => terms,
            };
            write!(text, "{}{terms}", self.names.label(node))?;
            if let Some(term) = self.details.current_term(node) {
                write!(text, " currentTerm={term}")?;
            }
            writeln!(text, "{}", flag(self.is_down(node), "down"))?;
        }
        write_readable(f, self, &text)
    }
}
