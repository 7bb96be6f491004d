//! The options, which hold the nodes' code.

use super::program::is_available;
use crate::base::{DescribeChoices, InvalidValue, NodeId};
use serde::{Deserialize, Serialize};

/// The code that the nodes run, and the model for their clients' history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// The language of `code`.
    pub language: Language,
    /// The code of every node that has no part of its own.
    pub code: String,
    /// Nodes that run other code.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<Part>,
    /// The model against which the clients' history is checked. No check if left out.
    pub model: Option<Model>,
}

/// A node with code of its own.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    /// The node.
    pub node: NodeId,
    /// The language of its code.
    #[serde(default)]
    pub language: Language,
    /// The node's code.
    pub code: String,
}

/// A language that nodes can be written in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, DescribeChoices)]
#[serde(rename_all = "snake_case")]
pub enum Language {
    /// JavaScript.
    #[default]
    Javascript,
    /// Python 3, as CPython runs it.
    Python,
}

impl Language {
    /// The language's name in scenarios.
    pub fn name(self) -> &'static str {
        Language::NAMES[self as usize]
    }
}

/// A specification of the responses that clients may receive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, DescribeChoices)]
#[serde(rename_all = "snake_case")]
pub enum Model {
    /// One of the proposed values is chosen, and every client receives it.
    Consensus,
    /// A key-value store, linearizable.
    KeyValue,
}

impl Options {
    /// The code of a node, with its language.
    pub(super) fn code_of(&self, node: NodeId) -> (Language, &str) {
        let own = self.parts.iter().find(|part| part.node == node);
        own.map_or((self.language, &self.code), |part| (part.language, &part.code))
    }

    /// The first option that is invalid.
    pub(super) fn first_invalid(&self, nodes: usize) -> Option<InvalidValue> {
        if !self.code.is_empty() && !is_available() {
            let expected = "none: code of nodes runs in the page, and by tools/grade.js";
            return Some(InvalidValue::new("code", "code", expected));
        }
        let place = self.parts.iter().position(|it| it.node.index() >= nodes)?;
        let found = self.parts[place].node.to_string();
        let expected = format!("a node from 0 to {}", nodes - 1);
        Some(InvalidValue::new(format!("parts[{place}].node"), found, expected))
    }
}
