//! The facts that a node reports, for readers and for checkers.

use super::item::{Context, Item};
use super::value::{Key, Value};
use super::vector::Dot;
use super::version::{Version, WriteId};
use crate::base::{Class, DescribeFacts, NodeId, RequestId, counted};
use serde::Serialize;
use std::sync::Arc;

/// A fact that a node reports. Only the monitor sees the quiet ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts)]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    /// As coordinator it takes a write (Dynamo, section 4.5).
    #[describe(Step)]
    Wrote {
        /// The new version.
        version: Arc<Version>,
        /// The version's dot.
        dot: Dot,
        /// What its client had read.
        context: Option<Arc<Context>>,
        /// Its versions of the key now.
        item: Arc<Item>,
    },
    /// It receives new versions.
    #[describe(Step)]
    Took {
        /// The sender.
        from: NodeId,
        /// How they arrived.
        way: Way,
        /// Its versions of the key now.
        item: Arc<Item>,
        /// What it was sent.
        sent: Arc<Item>,
    },
    /// A key now has conflicting versions at this node.
    ///
    /// The store has no leaders, so the timeline uses that mark for conflicts.
    #[describe(Leadership)]
    Conflict {
        /// What it holds.
        item: Arc<Item>,
    },
    /// The last writer wins: it drops a write with an older timestamp.
    #[describe(Step)]
    Overtaken {
        /// The key.
        key: Key,
        /// The dropped write.
        lost: WriteId,
        /// The later write.
        winner: WriteId,
    },
    /// As coordinator it tells a client that its write is stored.
    #[describe(Decision)]
    Acknowledged {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
        /// The write.
        write: WriteId,
        /// How many nodes have it by now, as far as the coordinator knows.
        copies: u32,
    },
    /// As coordinator it answers a read.
    #[describe(Step)]
    Answered {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
        /// What was found at the nodes that answered.
        item: Option<Arc<Item>>,
        /// The values that the client receives. A resolver may have merged them.
        values: Arc<[Value]>,
        /// How many answered.
        copies: u32,
    },
    /// As coordinator it gives up waiting for enough answers.
    #[describe(Step)]
    QuorumMissed {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
        /// How many answered.
        have: u32,
        /// How many are needed.
        need: u32,
    },
    /// It sends the merged versions of a read to a node that was missing some.
    #[describe(Step)]
    Repaired {
        /// The key.
        key: Key,
        /// The receiver.
        to: NodeId,
    },
    /// It stands in for another node (Dynamo, section 4.6).
    #[describe(Step)]
    Hinted {
        /// The key.
        key: Key,
        /// That node.
        owner: NodeId,
    },
    /// It has handed over what it kept for another node, or keeps no longer.
    #[describe(Step)]
    HandedOver {
        /// The key.
        key: Key,
        /// The receiver.
        to: NodeId,
    },
    /// It has compared what it keeps with another node, and got from it what it lacked.
    #[describe(Step)]
    Synced {
        /// The other node.
        with: NodeId,
        /// How many keys it got.
        keys: u32,
    },
    /// It suspects that a node is down.
    #[describe(Step)]
    Suspected {
        /// The node.
        node: NodeId,
    },
    /// It hears from a suspected node again.
    #[describe(Step)]
    Trusted {
        /// The node.
        node: NodeId,
    },
    /// It learns that the ring has changed.
    #[describe(Change)]
    RingChanged {
        /// Who belongs to it.
        members: Arc<[NodeId]>,
        /// How many keys it has to hand over.
        moving: u32,
    },
    /// It has left, and has handed over all that it had.
    #[describe(Change)]
    Emptied,
    /// It starts with an empty disk, under a new name.
    #[describe(Change)]
    Reborn {
        /// The name under which its writes count.
        name: String,
        /// Whether it must ask to join, because it is new or knows no members.
        joins: bool,
    },
    /// It removes a tombstone, since no node can have the deleted value.
    #[describe(Step)]
    Reaped {
        /// What it held.
        item: Arc<Item>,
    },
    /// As coordinator it begins a read.
    #[describe(Quiet)]
    Asked {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
    },
    /// It is sent versions that change nothing.
    #[describe(Quiet)]
    Knew {
        /// What it holds.
        item: Arc<Item>,
        /// What it was sent.
        sent: Arc<Item>,
    },
    /// It no longer keeps a key that it has handed over.
    #[describe(Quiet)]
    Dropped {
        /// What it held.
        item: Arc<Item>,
    },
}

/// Why a node receives versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Way {
    /// A coordinator asks it to store a write.
    Store,
    /// As coordinator, it reads them from another replica.
    Read,
    /// In a read, its response was missing them.
    Repair,
    /// A node hands over a key that it stored for this one, or no longer stores.
    Handoff,
    /// Two nodes compare their data.
    Sync,
}

impl Way {
    fn verb(self) -> &'static str {
        match self {
            Way::Store => "stores",
            Way::Read => "reads",
            Way::Repair => "updates",
            Way::Handoff => "receives",
            Way::Sync => "copies",
        }
    }
}

impl crate::base::Milestone for Milestone {
    fn kind(&self) -> &'static str {
        self.info().name
    }

    fn class(&self) -> Class {
        self.info().class
    }

    #[allow(clippy::too_many_lines)] // one sentence for each fact
    fn sentence(&self, node: NodeId) -> String {
        let predicate = match self {
            Milestone::Wrote { version, dot, item, .. } => match version.value() {
                Some(value) => format!("writes {} = {value} as {dot}", item.key()),
                None => format!("deletes {} as {dot}", item.key()),
            },
            Milestone::Took { from, way, item, .. } => {
                format!("{} {} from node {from}: {}", way.verb(), item.key(), held(item))
            }
            Milestone::Conflict { item } => {
                format!("has conflicting versions of {}: {}", item.key(), held(item))
            }
            Milestone::Overtaken { key, lost, winner } => format!(
                "drops the write {} to {key}: its timestamp is {} (node {}), and the other write has {} \
                 (node {})",
                lost.request, lost.at, lost.node, winner.at, winner.node
            ),
            Milestone::Acknowledged { request: RequestId { client, .. }, key, copies, .. } => {
                let copies = counted(*copies, "confirmation");
                format!("confirms client {client}'s write to {key} after {copies}")
            }
            Milestone::Answered { request, key, item, values, copies } => {
                let found = match (item, &values[..]) {
                    (None, _) => "nothing".to_owned(),
                    // A resolver made this value. It may be different from all versions.
                    (Some(item), [value]) if item.is_conflict() => {
                        format!("{value}, merged from {}", held(item))
                    }
                    (Some(item), _) => held(item),
                };
                let (client, nodes) = (request.client, counted(*copies, "node"));
                format!("answers client {client}'s read of {key} from {nodes}: {found}")
            }
            Milestone::QuorumMissed { request: RequestId { client, .. }, key, have, need } => {
                let need = counted(*need, "answer");
                format!(
                    "has {have} of the {need} that client {client}'s request for {key} needs, and gives up"
                )
            }
            Milestone::Repaired { key, to } => {
                format!("sends node {to} the versions of {key} that it is missing")
            }
            Milestone::Hinted { key, owner } => {
                format!("stores {key} for node {owner}, which seems to be down")
            }
            Milestone::HandedOver { key, to } => format!("hands {key} over to node {to}"),
            Milestone::Synced { with, keys } => {
                let keys = counted(*keys, "key");
                format!("compares its data with node {with} and gets {keys} that differed")
            }
            Milestone::Suspected { node } => {
                format!("has not heard from node {node}, and treats it as down")
            }
            Milestone::Trusted { node } => format!("hears from node {node} again"),
            Milestone::RingChanged { members, moving: 0 } => {
                format!("learns that the ring now has {}", listed(members))
            }
            Milestone::RingChanged { members, moving } => {
                let (members, keys) = (listed(members), counted(*moving, "key"));
                format!("learns that the ring now has {members}, and has {keys} to hand over")
            }
            Milestone::Emptied => "has handed over all its keys, and has left the ring".to_owned(),
            Milestone::Reborn { name, .. } => {
                format!("starts with an empty disk, and numbers its writes under the name {name}")
            }
            Milestone::Reaped { item } => format!("removes the tombstone of {}", item.key()),
            Milestone::Asked { request, key } => {
                format!("begins client {}'s read of {key}", request.client)
            }
            Milestone::Knew { item, .. } => {
                format!("already knew everything that it was sent about {}", item.key())
            }
            Milestone::Dropped { item } => format!("no longer stores {}", item.key()),
        };
        format!("Node {node} {predicate}")
    }
}

fn held(item: &Item) -> String {
    let versions: Vec<String> = item.siblings().iter().map(|version| version.to_string()).collect();
    if versions.is_empty() { "deleted".to_owned() } else { versions.join(" | ") }
}

fn listed(nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
    match names.as_slice() {
        [] => "empty".to_owned(),
        [one] => format!("only node {one}"),
        [rest @ .., last] => format!("nodes {} and {last}", rest.join(", ")),
    }
}
