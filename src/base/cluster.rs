//! The whole cluster at one moment. No node has this view; it serves only to show the truth about a run.

use super::core::{Core, NodeId, RequestId};
use synod_types::{ClientId, Micros};

/// The input of [`Core::cluster_facts`].
pub struct Cluster<'a, C: Core> {
    /// The true time.
    pub now: Micros,
    /// The protocol's options.
    pub options: &'a C::Options,
    /// The monitor, which has seen every milestone so far.
    pub monitor: &'a C::Invariants,
    /// The members that the cluster began with.
    pub members: &'a [NodeId],
    /// All nodes, by number.
    pub nodes: Vec<NodeState<'a, C>>,
    /// All clients, by number.
    pub clients: Vec<ClientState<'a, C::Memory>>,
}

impl<'a, C: Core> Cluster<'a, C> {
    /// The nodes that have neither crashed nor paused.
    #[cfg_attr(not(feature = "hunt"), allow(unused))]
    pub(crate) fn running(&self) -> Vec<&'a C> {
        self.nodes.iter().filter(|node| !node.is_paused).filter_map(|node| node.core).collect()
    }
}

/// A node of a [`Cluster`].
pub struct NodeState<'a, C: Core> {
    /// The node's number.
    pub id: NodeId,
    /// Its state, unless it has crashed.
    pub core: Option<&'a C>,
    /// Its disk, if it has crashed.
    pub disk: Option<&'a C::Disk>,
    /// The time on its own clock.
    pub clock: Micros,
    /// How much its clock gains, in parts per million.
    pub drift_ppm: i32,
    /// Whether it is paused.
    pub is_paused: bool,
    /// Whether it follows the protocol.
    pub is_honest: bool,
}

/// A client of a [`Cluster`].
pub struct ClientState<'a, Memory> {
    /// The client's number.
    pub id: ClientId,
    /// The state that it keeps between requests.
    pub memory: &'a Memory,
    /// The time on its own clock.
    pub clock: Micros,
    /// How much its clock gains, in parts per million.
    pub drift_ppm: i32,
    /// Whether it is paused.
    pub is_paused: bool,
    /// The request for whose response it waits.
    pub pending: Option<RequestId>,
}
