//! Answers the page's questions: where a key belongs, what a read would find, how two versions
//! relate, and how two nodes come to compare their data.

use super::{Causality, Context, Item, Kv, Mutant, VersionVector, position_of};
use crate::base::queries::{guarantees, queries};
use crate::base::{Cluster, Micros, NodeId, Schema};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

queries! {
    "KvQueries" with super::Rule;
    fn answer(cluster: &Cluster<Kv>; query);
    /// The nodes that store that key, as the first running member knows them. Null if no member runs.
    replicas { replicas: String } -> Option<Vec<NodeId>> = replicas_of(cluster, &replicas);
    /// What a read of the key from these nodes returns: the versions and their context. Null if no node has the key.
    read { read: String, nodes: Vec<NodeId> } -> Option<Reading> = reading(cluster, &read, &nodes);
    /// How the first vector relates to the second.
    vectors { vectors: [VersionVector; 2] } -> Causality = vectors[0].compare(&vectors[1]);
    /// How the first version relates to the second.
    versions { versions: [Dotted; 2] } -> Causality = order_by_dots(&versions);
    /// How the first node gets to compare its data with the second. Null if it has crashed.
    sync { sync: [NodeId; 2] } -> Option<SyncPlan> =
        running(cluster, sync[0]).map(|kv| sync_plan(kv, sync[1]));
    /// The rules that the nodes keep. A mutant breaks one or more.
    guarantees { guarantees: bool } -> Guarantees = Guarantees::under(cluster.options.mutant);
}

guarantees! {
    "KvGuarantees";
    /// A write drops the versions that its client has read.
    drops_replaced unless KeepDominated,
    /// Two nodes that sync have the same versions afterwards.
    syncs_converge unless OverwriteOnMerge | ReusedReplicaId,
    /// A stand-in keeps a key until its owner has confirmed it.
    keeps_hints unless EarlyHintDrop,
    /// A node hands over the keys that it no longer stores.
    hands_over unless NoHandover,
    /// A tombstone stays until every node has agreed that it may go.
    asks_before_reaping unless EarlyReap,
    /// A node refuses a message that may be older than a removed tombstone.
    refuses_old_messages unless TakeOldMessages,
}

fn running<'a>(cluster: &Cluster<'a, Kv>, id: NodeId) -> Option<&'a Kv> {
    cluster.nodes.get(id.index())?.core
}

fn replicas_of(cluster: &Cluster<Kv>, key: &str) -> Option<Vec<NodeId>> {
    let member = cluster.nodes.iter().filter_map(|node| node.core).find(|kv| kv.is_member())?;
    Some(member.replicas(position_of(key)).to_vec())
}

#[derive(Serialize, Schema)]
#[schemars(rename = "KvReading")]
struct Reading {
    context: Context,
    item: Arc<Item>,
}

fn reading(cluster: &Cluster<Kv>, key: &str, nodes: &[NodeId]) -> Option<Reading> {
    let nodes = nodes.iter().filter_map(|id| running(cluster, *id));
    let item = nodes.fold(None, |all, kv| kv.merged(all, kv.item(key).map(Arc::clone)))?;
    Some(Reading { context: item.context(), item })
}

/// A version: the `context` that its writer had read, and its `dot` as a vector.
#[derive(Deserialize, Schema)]
#[schemars(inline)]
struct Dotted {
    context: VersionVector,
    dot: VersionVector,
}

/// A version is before another one if the other's writer had read its dot.
fn order_by_dots([a, b]: &[Dotted; 2]) -> Causality {
    match (b.context.descends(&a.dot), a.context.descends(&b.dot)) {
        (true, _) => Causality::Before,
        (false, true) => Causality::After,
        (false, false) => Causality::Concurrent,
    }
}

/// A node compares its data with its peers in turn.
#[derive(Default, Serialize, Schema)]
#[schemars(rename = "KvSyncPlan")]
struct SyncPlan {
    /// How many turns it takes up to the peer. 0 if there is an obstacle.
    turns: usize,
    /// The nodes to which it writes before.
    others: Vec<NodeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    obstacle: Option<Obstacle>,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
#[serde(rename_all = "snake_case")]
enum Obstacle {
    Off,
    NothingShared,
    Suspected,
}

fn sync_plan(kv: &Kv, peer: NodeId) -> SyncPlan {
    let shares = |other: &NodeId| !kv.ring.common(kv.id, *other).is_empty();
    let mut peers = kv.peers();
    let first = kv.compared.checked_rem(peers.len() as u64).unwrap_or_default();
    peers.rotate_left(first as usize);
    let place = peers.iter().position(|other| *other == peer);
    let obstacle = match place {
        _ if kv.options.anti_entropy == Micros::ZERO => Obstacle::Off,
        _ if !shares(&peer) => Obstacle::NothingShared,
        None => Obstacle::Suspected,
        Some(place) => {
            let others: Vec<NodeId> = peers[..place].iter().copied().filter(shares).collect();
            return SyncPlan { turns: place + 1, others, obstacle: None };
        }
    };
    SyncPlan { obstacle: Some(obstacle), ..SyncPlan::default() }
}
