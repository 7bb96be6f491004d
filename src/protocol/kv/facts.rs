//! Answers the page's questions: where a key belongs, what a read would find, how two versions
//! relate, and how two nodes come to compare their data.

use super::{Causality, Item, Kv, VersionVector, position_of};
use crate::base::{Cluster, Micros, NodeId};
use serde::Deserialize;
use serde_json::{Value, json};
use std::sync::Arc;

/// Answers a query of the page:
///
/// - `{"replicas": key}`: the nodes that store a key, as the first running member knows them.
/// - `{"read": key, "nodes": [0, 1]}`: the merged versions of these nodes, and the context of a write
///   that replaces them all.
/// - `{"vectors": [a, b]}`: how one vector relates to another.
/// - `{"versions": [a, b]}`: the same for two versions. Each has the `context` that its writer had
///   read, and its `dot` as a vector.
/// - `{"sync": [0, 2]}`: how node 0 gets to compare its data with node 2.
///
/// The answer is null if the query is malformed, or if its nodes have crashed.
pub(super) fn answer(cluster: &Cluster<'_, Kv>, query: &Value) -> Option<Value> {
    let node_of = |id: &Value| cluster.nodes.get(usize::try_from(id.as_u64()?).ok()?);
    if let Some(key) = query["replicas"].as_str() {
        let member = cluster.nodes.iter().filter_map(|node| node.core).find(|kv| kv.is_member())?;
        return Some(json!(member.replicas(position_of(key))));
    }
    if let Some(key) = query["read"].as_str() {
        let nodes = query["nodes"].as_array()?.iter().filter_map(|id| node_of(id)?.core);
        let item = nodes.fold(None, |all: Option<Arc<Item>>, kv| {
            kv.merged(all, kv.item(key).map(Arc::clone))
        })?;
        return Some(json!({ "item": item, "context": item.context() }));
    }
    if let Some([from, to]) = query["sync"].as_array().map(Vec::as_slice) {
        return Some(sync_plan(node_of(from)?.core?, node_of(to)?.id));
    }
    let order = match query["vectors"].as_array().map(Vec::as_slice) {
        Some([a, b]) => vector_of(a)?.compare(&vector_of(b)?),
        _ => order_by_dots(&query["versions"][0], &query["versions"][1])?,
    };
    Some(json!(match order {
        Causality::Before => "before",
        Causality::After => "after",
        Causality::Equal => "equal",
        Causality::Concurrent => "concurrent",
    }))
}

fn vector_of(json: &Value) -> Option<VersionVector> {
    VersionVector::deserialize(json).ok()
}

/// A version is before another one if the other's writer had read its dot.
fn order_by_dots(a: &Value, b: &Value) -> Option<Causality> {
    let has_read = |later: &Value, earlier: &Value| {
        Some(vector_of(&later["context"])?.descends(&vector_of(&earlier["dot"])?))
    };
    Some(match (has_read(b, a)?, has_read(a, b)?) {
        (true, _) => Causality::Before,
        (false, true) => Causality::After,
        (false, false) => Causality::Concurrent,
    })
}

/// A node compares its data with its peers in turn. Says how many `turns` it takes up to `peer`, and to
/// which `others` it writes before. Or else names the `obstacle`.
fn sync_plan(kv: &Kv, peer: NodeId) -> Value {
    let shares = |other: &NodeId| !kv.ring.common(kv.id, *other).is_empty();
    let mut peers = kv.peers();
    let first = kv.compared.checked_rem(peers.len() as u64).unwrap_or_default();
    peers.rotate_left(first as usize);
    let place = peers.iter().position(|other| *other == peer);
    let obstacle = match place {
        _ if kv.options.anti_entropy == Micros::ZERO => "off",
        _ if !shares(&peer) => "nothing_shared",
        None => "suspected",
        Some(place) => {
            let others: Vec<NodeId> = peers[..place].iter().copied().filter(shares).collect();
            return json!({ "turns": place + 1, "others": others });
        }
    };
    json!({ "obstacle": obstacle })
}
