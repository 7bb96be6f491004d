//! The trait of the checkers that watch a run for violations.

use super::core::{Core, NodeId, RequestId};

/// Watches a run for violations of a protocol's safety properties.
///
/// A monitor receives every milestone in the order of the run, quiet ones included. A monitor may read the node's
/// public state, but cannot change it.
pub trait Monitor<C: Core>: Clone + Default {
    /// The names of the properties, as in the paper: `election safety`, ...
    const NAMES: &'static [&'static str];

    /// The names of events that are counted but violate nothing, such as stale reads where the protocol allows them.
    /// The order is that of [`Monitor::tallies`].
    const TALLIES: &'static [&'static str] = &[];

    /// `node`, whose state is `core`, reports `milestone`.
    fn observe(
        &mut self,
        node: NodeId,
        core: &C,
        milestone: &C::Milestone,
        found: &mut Vec<Violation>,
    );

    /// A client sends `op` for the first time.
    fn asked(&mut self, _id: RequestId, _op: &C::Op, _stamp: &C::Stamp) {}

    /// A client accepts `reply` as the response to its request.
    fn answered(&mut self, _id: RequestId, _reply: &C::Reply, _found: &mut Vec<Violation>) {}

    /// A node sends `message`.
    fn sent(&mut self, _message: &C::Message) {}

    /// `message` has arrived at node `to`, or it is lost.
    fn ended(&mut self, _to: NodeId, _message: &C::Message, _found: &mut Vec<Violation>) {}

    /// The counts so far, in the order of [`Monitor::TALLIES`].
    fn tallies(&self) -> Vec<u64> {
        Vec::new()
    }

    /// The checks that apply, but that it could not make so far. The run is then undecided. Each is a sentence without its
    /// last full stop.
    fn unchecked(&self) -> Vec<String> {
        Vec::new()
    }

    /// Where a property has not applied so far, because the protocol does not promise it there. For the report's notes.
    fn exemptions(&self) -> Vec<String> {
        Vec::new()
    }

    /// The approximate size in bytes of a clone of the monitor, without shared data.
    fn weight(&self) -> usize {
        size_of::<Self>()
    }

    /// `node`, whose state is `core`, is about to crash. [`Monitor::crashed`] follows.
    fn crashing(&mut self, _node: NodeId, _core: &C) {}

    /// `node` has crashed and lost its memory. With `disk_lost` it has lost its disk too.
    fn crashed(&mut self, _node: NodeId, _disk_lost: bool) {}
}

/// A violated safety property.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    /// Index into [`Monitor::NAMES`].
    pub invariant: usize,
    /// The nodes that are involved.
    pub nodes: Vec<NodeId>,
    /// One plain sentence that says what was found.
    pub text: String,
}

impl Violation {
    /// A violation of the property at index `invariant` by `nodes`. Duplicates are removed.
    pub fn new(invariant: usize, nodes: impl Into<Vec<NodeId>>, text: String) -> Violation {
        let mut nodes = nodes.into();
        nodes.sort_unstable();
        nodes.dedup();
        Violation { invariant, nodes, text }
    }
}
