//! The facts that a node reports.

use super::core::NodeId;
use serde::Serialize;
use std::fmt::Debug;
use std::hash::Hash;

/// A fact that a node reports, such as an election that it has won. The page shows facts, and monitors check them.
pub trait Milestone: Clone + Hash + Debug + Serialize {
    /// The kind of fact, as reports name it: `elected`, `committed`, ...
    fn kind(&self) -> &'static str;

    /// The importance of the fact for a person who watches the run.
    fn class(&self) -> Class;

    /// The fact as one sentence about `node`, without the full stop:
    /// "Node 2 is elected leader of term 3".
    fn sentence(&self, node: NodeId) -> String;
}

/// How a milestone is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Class {
    /// Only for the checkers; not in the trace.
    Quiet,
    /// A small step: in the trace and the list of events, without a mark on the timeline.
    Step,
    /// A node stands for leadership, wins it or loses it.
    Leadership,
    /// Something is decided: committed, chosen, granted.
    Decision,
    /// The cluster itself changes: members, snapshots.
    Change,
}
