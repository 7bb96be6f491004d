//! What a node's code reports.

use crate::base::{Class, NodeId};
use serde::Serialize;
use std::sync::Arc;

/// A fact that a node states.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    /// Its code has logged something.
    Log(Arc<str>),
    /// Its code has failed; from now on the node does nothing.
    Failed(Arc<str>),
}

impl crate::base::Milestone for Milestone {
    fn kind(&self) -> &'static str {
        match self {
            Milestone::Log(_) => "log",
            Milestone::Failed(_) => "failed",
        }
    }

    fn class(&self) -> Class {
        match self {
            Milestone::Log(_) => Class::Step,
            Milestone::Failed(_) => Class::Change,
        }
    }

    fn sentence(&self, node: NodeId) -> String {
        match self {
            Milestone::Log(text) => format!("Node {node}: {text}"),
            Milestone::Failed(text) => format!("The code of node {node} has failed: {text}"),
        }
    }
}
