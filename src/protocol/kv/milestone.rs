//! The facts that a node reports, for readers and for checkers.

use super::{Context, Dot, Item, Key, Value, Version, WriteId};
use crate::base::words::{joined, listed};
use crate::base::{DescribeFacts, Display, NodeId, RequestId, Schema, counted};
use serde::Serialize;
use std::sync::Arc;

/// A fact that a node reports. Only the monitor sees the quiet ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts, Schema)]
#[schemars(rename = "KvMilestone")]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    /// As coordinator, the node accepts a write (Dynamo, section 4.5).
    #[describe(Step)]
    #[predicate(if version.is_tombstone(), "deletes {} as {dot}", item.key())]
    #[predicate("writes {} = {version} as {dot}", item.key())]
    Wrote {
        /// The new version.
        version: Arc<Version>,
        /// The version's dot.
        #[schemars(with = "String")]
        dot: Dot,
        /// The context that the client had read.
        context: Option<Arc<Context>>,
        /// The node's versions of the key now.
        item: Arc<Item>,
    },
    /// The node receives new versions.
    #[describe(Step)]
    #[predicate("{way} {} from node {from}: {}", item.key(), held(item))]
    Took {
        /// The sender.
        from: NodeId,
        /// Why the node receives the versions.
        way: ReceiveReason,
        /// The node's versions of the key now.
        item: Arc<Item>,
        /// The versions that the node received.
        sent: Arc<Item>,
    },
    /// A key now has conflicting versions at this node.
    ///
    /// The store has no leaders, so the timeline uses that mark for conflicts.
    #[describe(Leadership)]
    #[predicate("has conflicting versions of {}: {}", item.key(), held(item))]
    Conflict {
        /// The node's versions of the key.
        item: Arc<Item>,
    },
    /// The last writer wins: the node drops a write with an older timestamp.
    #[describe(Step)]
    #[predicate("drops the write {} to {key}: its timestamp is {} (node {}), and the other write \
        has {} (node {})", lost.request, lost.at, lost.node, winner.at, winner.node)]
    Overtaken {
        /// The key.
        key: Key,
        /// The dropped write.
        lost: WriteId,
        /// The later write.
        winner: WriteId,
    },
    /// As coordinator, the node tells a client that its write is stored.
    #[describe(Decision)]
    #[predicate("confirms client {}'s write to {key} after {}",
        request.client, counted(*copies, "confirmation"))]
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
    /// As coordinator, the node answers a read.
    #[describe(Step)]
    #[predicate("answers client {}'s read of {key} from {}: {}",
        request.client, counted(*copies, "node"), found(item.as_deref(), values))]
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
    /// As coordinator, the node gives up waiting for enough answers.
    #[describe(Step)]
    #[predicate("has {have} of the {} that client {}'s request for {key} needs, and gives up",
        counted(*need, "answer"), request.client)]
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
    /// The node sends the merged versions of a read to a node that was missing some.
    #[describe(Step)]
    #[predicate("sends node {to} the versions of {key} that it is missing")]
    Repaired {
        /// The key.
        key: Key,
        /// The receiver.
        to: NodeId,
    },
    /// The node stores a key in place of another node (Dynamo, section 4.6).
    #[describe(Step)]
    #[predicate("stores {key} for node {owner}, which seems to be down")]
    Hinted {
        /// The key.
        key: Key,
        /// That node.
        owner: NodeId,
    },
    /// The node has handed over a key that it stored for another node, or for which it is no
    /// replica any more.
    #[describe(Step)]
    #[predicate("hands {key} over to node {to}")]
    HandedOver {
        /// The key.
        key: Key,
        /// The receiver.
        to: NodeId,
    },
    /// The node has compared its data with another node's, and has received the missing versions.
    #[describe(Step)]
    #[predicate("compares its data with node {with} and gets {} that differed",
        counted(*keys, "key"))]
    Synced {
        /// The other node.
        with: NodeId,
        /// How many keys the node got.
        keys: u32,
    },
    /// The node suspects that another node is down.
    #[describe(Step)]
    #[predicate("has not heard from node {node}, and treats it as down")]
    Suspected {
        /// The node.
        node: NodeId,
    },
    /// The node hears from a suspected node again.
    #[describe(Step)]
    #[predicate("hears from node {node} again")]
    Trusted {
        /// The node.
        node: NodeId,
    },
    /// The node learns that the ring has changed.
    #[describe(Change)]
    #[predicate(if *moving == 0, "learns that the ring now has {}", names(members))]
    #[predicate("learns that the ring now has {}, and has {} to hand over",
        names(members), counted(*moving, "key"))]
    RingChanged {
        /// The members of the ring.
        members: Arc<[NodeId]>,
        /// How many keys the node has to hand over.
        moving: u32,
    },
    /// The node has left, and has handed over all that it had.
    #[describe(Change)]
    #[predicate("has handed over all its keys, and has left the ring")]
    Emptied,
    /// The node starts with an empty disk, under a new name.
    #[describe(Change)]
    #[predicate("starts with an empty disk, and numbers its writes under the name {name}")]
    Reborn {
        /// The name under which the node's writes count.
        name: String,
        /// Whether the node must ask to join, because it is new or knows no members.
        joins: bool,
    },
    /// The node removes a tombstone, since no node can have the deleted value.
    #[describe(Step)]
    #[predicate("removes the tombstone of {}", item.key())]
    Reaped {
        /// The versions that the node had.
        item: Arc<Item>,
    },
    /// As coordinator, the node begins a read.
    #[describe(Quiet)]
    #[predicate("begins client {}'s read of {key}", request.client)]
    Asked {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
    },
    /// The node receives versions that change nothing.
    #[describe(Quiet)]
    #[predicate("already knew everything that it was sent about {}", item.key())]
    Knew {
        /// The node's versions of the key.
        item: Arc<Item>,
        /// The versions that the node received.
        sent: Arc<Item>,
    },
    /// The node no longer keeps a key that it has handed over.
    #[describe(Quiet)]
    #[predicate("no longer stores {}", item.key())]
    Dropped {
        /// The versions that the node had.
        item: Arc<Item>,
    },
}

/// Why a node receives versions. As text, it is the verb for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Display, Schema)]
#[schemars(rename = "KvReceiveReason")]
#[serde(rename_all = "snake_case")]
pub enum ReceiveReason {
    /// A coordinator asks the node to store a write.
    #[display("stores")]
    Store,
    /// The node is a coordinator, and reads the versions from another replica.
    #[display("reads")]
    Read,
    /// The node's response to a read was missing the versions.
    #[display("updates")]
    Repair,
    /// A node hands over a key that it stored for this one, or no longer stores.
    #[display("receives")]
    Handoff,
    /// Two nodes compare their data.
    #[display("copies")]
    Sync,
}

fn found(item: Option<&Item>, values: &[Value]) -> String {
    match (item, values) {
        (None, _) => "nothing".to_owned(),
        // A resolver made this value. It may be different from all versions.
        (Some(item), [value]) if item.is_conflict() => {
            format!("{value}, merged from {}", held(item))
        }
        (Some(item), _) => held(item),
    }
}

fn held(item: &Item) -> String {
    let versions = item.siblings();
    if versions.is_empty() { "deleted".to_owned() } else { joined(versions.iter(), " | ") }
}

fn names(nodes: &[NodeId]) -> String {
    match nodes {
        [] => "empty".to_owned(),
        [one] => format!("only node {one}"),
        _ => format!("nodes {}", listed(nodes)),
    }
}
