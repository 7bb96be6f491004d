//! What the page asks about the whole cluster: a node's letters, and the edits that it lacks.

use super::edits::{EditView, shown_id};
use super::state::Sequence;
use super::view::spans;
use crate::base::{Cluster, NodeId};
use crate::text::{Edit, Replica, Version};
use serde_json::{Value, json};

/// An answer lists at most this many edits.
const LISTED_MAX: usize = 16;

/// `{ "node": N }` gives the letters of that node, in memory or on its disk. `{ "gaps": N }` gives
/// the edits that other nodes have and it lacks, and the edits that wait there.
pub(super) fn answer(cluster: &Cluster<'_, Sequence>, query: &Value) -> Value {
    let mut documents: Vec<(NodeId, &Replica)> = Vec::new();
    for node in &cluster.nodes {
        let on_disk = node.disk.and_then(|disk| disk.document.as_ref());
        if let Some(document) = node.core.map(|core| &core.document).or(on_disk) {
            documents.push((node.id, document));
        }
    }
    let named = |field: &str| documents.iter().find(|(id, _)| query[field] == id.0).map(|it| it.1);
    if query["gaps"].is_null() {
        return json!({ "spans": named("node").map_or_else(Vec::new, spans) });
    }
    let own = named("gaps");
    let waiting: Vec<Value> = (own.into_iter().flat_map(Replica::awaited).take(LISTED_MAX))
        .map(|(id, needs)| json!({ "id": shown_id(id), "needs": shown_id(needs) }))
        .collect();
    let version = own.map_or_else(Version::new, Replica::version);
    json!({ "lacks": lacks(version, &documents), "waiting": waiting })
}

/// The edits that `version` does not cover, each with the nodes that have all of it.
fn lacks(mut version: Version, documents: &[(NodeId, &Replica)]) -> Vec<Value> {
    let versions: Vec<Version> = documents.iter().map(|(_, document)| document.version()).collect();
    let mut edits: Vec<Edit> = Vec::new();
    for ((_, document), theirs) in documents.iter().zip(&versions) {
        if edits.len() < LISTED_MAX && !version.covers(theirs) {
            edits.extend(document.edits_since(&version));
            version.join(theirs);
        }
    }
    let describe = |edit: &Edit| {
        let end = edit.id.seq.saturating_add(edit.len);
        let all = documents.iter().zip(&versions);
        let holders = all.filter(|(_, theirs)| theirs.of(edit.id.replica) >= end);
        let holders: Vec<NodeId> = holders.map(|((id, _), _)| *id).collect();
        json!({ "edit": EditView::of(edit), "holders": holders })
    };
    edits.iter().take(LISTED_MAX).map(describe).collect()
}
