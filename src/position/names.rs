//! How sentences name the nodes of a position.

use crate::base::words::{joined, listed};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// A comment which tells the reader that no line is a title. `www/common/position/sheet.js` writes it too.
pub(super) const ALL_NODES: &str = "# Each line is a node.";

/// Nodes as the subject of a verb: "Node 1 has", "Nodes 1 and 2 have".
pub(super) fn with_verb(nodes: &[usize], one: &str, several: &str) -> String {
    let verb = if nodes.len() == 1 { one } else { several };
    format!("{} {verb}", Names::default().subjects(nodes))
}

/// Writes the lines of a position, and then [`ALL_NODES`] if they would not read back without it, as `Servers: 3` does not.
pub(super) fn write_readable<P: FromStr + PartialEq>(
    f: &mut fmt::Formatter<'_>,
    position: &P,
    lines: &str,
) -> fmt::Result {
    f.write_str(lines)?;
    match lines.parse::<P>() {
        Ok(read) if read == *position => Ok(()),
        _ => writeln!(f, "{ALL_NODES}"),
    }
}

/// The names that the user has typed, one for each node. A node without a name goes by its number, from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Names(pub(crate) Vec<Option<String>>);

impl Names {
    /// The name of a node, if it has one.
    pub fn typed(&self, node: usize) -> Option<&str> {
        self.0.get(node)?.as_deref()
    }

    /// A node within a sentence: `S1`, or `node 0`.
    pub fn one(&self, node: usize) -> String {
        self.prefix(&[node], "node ") + &self.short(node)
    }

    /// A node at the start of a sentence: `S1`, or `Node 0`.
    pub fn subject(&self, node: usize) -> String {
        self.prefix(&[node], "Node ") + &self.short(node)
    }

    /// Nodes within a sentence: `S1, S2 and S3`, or `nodes 0, 1 and 2`.
    pub(crate) fn all(&self, nodes: &[usize]) -> String {
        self.prefix(nodes, if nodes.len() == 1 { "node " } else { "nodes " }) + &self.listed(nodes)
    }

    /// Nodes at the start of a sentence: `S1, S2 and S3`, or `Nodes 0, 1 and 2`.
    pub(crate) fn subjects(&self, nodes: &[usize]) -> String {
        self.prefix(nodes, if nodes.len() == 1 { "Node " } else { "Nodes " }) + &self.listed(nodes)
    }

    /// A choice of nodes within a sentence: `S1 or S3`, or `node 0 or 2`.
    pub(crate) fn any(&self, nodes: &[usize]) -> String {
        match nodes {
            [most @ .., last] if !most.is_empty() => {
                let (prefix, most) = (self.prefix(nodes, "node "), self.brief(most));
                format!("{prefix}{most} or {}", self.short(*last))
            }
            _ => self.all(nodes),
        }
    }

    /// Nodes in a label: `S1, S2, S3`, or `0, 1, 2`.
    pub(crate) fn brief(&self, nodes: &[usize]) -> String {
        joined(nodes.iter().map(|node| self.short(*node)), ", ")
    }

    /// A node in a label: `S1`, or `0`.
    pub(crate) fn short(&self, node: usize) -> String {
        self.typed(node).map_or_else(|| node.to_string(), str::to_owned)
    }

    /// The start of a node's line in the text of a position: `S1: `, or nothing if no node has a name.
    pub(crate) fn label(&self, node: usize) -> String {
        match self.typed(node) {
            Some(name) => format!("{name}: "),
            None if self.0.iter().any(Option::is_some) => format!("Node {node}: "),
            None => String::new(),
        }
    }

    fn listed(&self, nodes: &[usize]) -> String {
        listed(nodes.iter().map(|node| self.short(*node)))
    }

    /// Returns `noun` if the nodes go by numbers, and nothing if one has a name.
    fn prefix(&self, nodes: &[usize], noun: &str) -> String {
        let is_number = |node: &usize| self.short(*node).bytes().all(|it| it.is_ascii_digit());
        if nodes.iter().all(is_number) { noun.to_owned() } else { String::new() }
    }
}
