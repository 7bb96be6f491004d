//! Faulty nodes that forge senders, on a network that does not authenticate them.

use super::network::Loss;
use super::trace::Trace;
use super::world::World;
use crate::base::{Core, Micros, NodeId};

/// How a node can misbehave if its protocol names no ways of its own.
const OF_ANY: &[&str] = &["impersonate"];

/// The ways in which nodes of a protocol can misbehave.
pub(super) const fn conducts<C: Core>() -> &'static [&'static str] {
    if C::CONDUCTS.is_empty() { OF_ANY } else { C::SCRIPT_CONDUCTS }
}

impl<C: Core> World<C> {
    /// Whether `node` forges senders.
    pub(super) fn impersonates(&self, node: NodeId) -> bool {
        C::CONDUCTS.is_empty() && !self.nodes[node.index()].conduct.is_honest()
    }

    /// Sends a message again in the name of each other node. It travels on the forger's own link.
    pub(super) fn send_as_others(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &C::Message,
        fate: (Micros, Option<Loss>),
        event: u32,
        trace: &mut Trace<C>,
    ) {
        for other in NodeId::first(self.nodes.len()) {
            if other != from && other != to {
                let place =
                    self.launch_message(other, to, message.clone(), fate, true, event, trace);
                if let Some(flying) = self.flying.at_mut(place) {
                    // The link of the node that it names plays no part.
                    flying.arrived = true;
                }
            }
        }
    }
}
