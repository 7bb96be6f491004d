//! What is true of the whole cluster, whatever its replicas know: who is faulty, and how many votes each step needs.

use super::state::primary_of;
use super::{Mutant, Pbft, Replicas};
use crate::base::quorum::{byzantine_faults, byzantine_quorum};
use crate::base::{Cluster, NodeState};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Answers a query of the page:
///
/// - `{"view": v}`: the primary of view v.
/// - Any other: the sizes of the certificates, the faults, and what each node works on.
pub(super) fn answer(cluster: &Cluster<Pbft>, query: &Value) -> Value {
    let options = cluster.options;
    let replicas = options.replicas(cluster.nodes.len());
    if let Some(view) = query["view"].as_u64() {
        return json!({ "primary": primary_of(view, replicas) });
    }
    let (quorum, tolerated) = (byzantine_quorum(replicas), byzantine_faults(replicas));
    let faulty = cluster.nodes.iter().filter(|node| is_faulty(cluster, node));
    let faulty: Replicas = faulty.map(|node| options.identity(node.id, replicas)).collect();
    // Without one of these rules, two requests can be prepared for one number of one view.
    let votes_twice = matches!(
        options.mutant,
        Some(
            Mutant::SmallPreparedQuorum
                | Mutant::DigestUnchecked
                | Mutant::SecondPrePrepare
                | Mutant::NoAuthentication
        )
    );
    let too_many_faults = faulty.len() > tolerated;
    json!({
        "replicas": replicas,
        "tolerated": tolerated,
        "faulty": faulty.len(),
        "too_many_faults": too_many_faults,
        "prepares_once": !too_many_faults && !votes_twice,
        "goes_on": most_in_one_view(cluster) >= quorum,
        "needed": {
            // The primary's pre-prepare counts as its prepare.
            "prepares": options.prepare_quorum(replicas) + 1,
            "commits": options.commit_quorum(replicas),
            "checkpoints": options.checkpoint_quorum(quorum),
            "view_changes": quorum,
            "replies": options.reply_quorum(replicas),
        },
        "nodes": cluster.nodes.iter().map(work_of).collect::<Vec<_>>(),
    })
}

/// Whether a node has misbehaved, has a twin, or has lost its disk.
fn is_faulty(cluster: &Cluster<Pbft>, node: &NodeState<Pbft>) -> bool {
    let options = cluster.options;
    let replica = options.identity(node.id, options.replicas(cluster.nodes.len()));
    let disk = node.core.map(|pbft| &pbft.disk).or(node.disk);
    disk.is_some_and(|disk| disk.faulty)
        || options.twins.contains(&replica)
        || cluster.monitor.has_lost_disk(node.id)
}

/// The largest number of running replicas that work in the same view.
fn most_in_one_view(cluster: &Cluster<Pbft>) -> usize {
    let mut views: BTreeMap<u64, Replicas> = BTreeMap::new();
    let running = cluster.nodes.iter().filter(|node| !node.is_paused).filter_map(|node| node.core);
    for pbft in running.filter(|pbft| !pbft.disk.changing) {
        views.entry(pbft.disk.view).or_default().add(pbft.me);
    }
    views.into_values().map(Replicas::len).max().unwrap_or(0)
}

/// Whether the next number that a node has to execute is prepared there, and the first request that it waits for.
fn work_of(node: &NodeState<Pbft>) -> Value {
    let next = node.core.and_then(|pbft| pbft.slot(pbft.disk.executed + 1));
    let waiting = node.core.and_then(|pbft| pbft.waiting.front());
    json!({
        "is_prepared": next.is_some_and(|slot| slot.prepared),
        "waiting": waiting.map(|request| request.id().to_string()),
    })
}
