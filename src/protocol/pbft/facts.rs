//! What is true of the whole cluster, whatever its replicas know: who is faulty, how many votes each step needs, and
//! what each replica and client waits for.

use super::options::NO_COMMIT_PHASE;
use super::state::primary_of;
use super::waiting::wait_of;
use super::{Mutant, Pbft, Replicas};
use crate::base::quorum::{byzantine_faults, byzantine_quorum};
use crate::base::{Cluster, NodeState};
use serde_json::{Value, json};
use std::collections::BTreeMap;

impl Cluster<'_, Pbft> {
    fn replicas(&self) -> usize {
        self.options.replicas(self.nodes.len())
    }

    /// Whether a node has misbehaved, has a twin, or has lost its disk.
    fn is_faulty(&self, node: &NodeState<Pbft>) -> bool {
        node.core.map(|pbft| &pbft.disk).or(node.disk).is_some_and(|disk| disk.faulty)
            || self.options.twins.contains(&self.options.identity(node.id, self.replicas()))
            || self.monitor.has_lost_disk(node.id)
    }

    /// The largest number of running replicas that work in the same view.
    fn most_in_one_view(&self) -> usize {
        let mut views: BTreeMap<u64, Replicas> = BTreeMap::new();
        for pbft in self.running().into_iter().filter(|pbft| !pbft.disk.changing) {
            views.entry(pbft.disk.view).or_default().add(pbft.me);
        }
        views.into_values().map(Replicas::len).max().unwrap_or(0)
    }

    /// What a node works on, and whom it lies to.
    fn describe(&self, node: &NodeState<Pbft>) -> Value {
        let next = node.core.and_then(|pbft| pbft.slot(pbft.disk.executed + 1));
        let waiting = node.core.and_then(|pbft| pbft.waiting.front());
        let audience = node.core.and_then(|pbft| pbft.liar.as_ref()?.audience());
        json!({
            "is_faulty": self.is_faulty(node),
            "is_prepared": next.is_some_and(|slot| slot.prepared),
            "waiting": waiting.map(|request| request.id().to_string()),
            "wait": node.core.and_then(wait_of),
            "audience": audience.map(|nodes| nodes.iter().collect::<Vec<_>>()),
        })
    }
}

/// Answers a query of the page:
///
/// - `{"view": v}`: the primary of view v.
/// - `{"client": c}`: the node that client c asks first, and the replies that it has for its request.
/// - Any other: the sizes of the certificates, the faults, and what each node works on.
pub(super) fn answer(cluster: &Cluster<Pbft>, query: &Value) -> Value {
    let (options, replicas) = (cluster.options, cluster.replicas());
    if let Some(view) = query["view"].as_u64() {
        return json!({ "primary": primary_of(view, replicas) });
    }
    if let Some(id) = query["client"].as_u64() {
        let client = cluster.clients.iter().find(|client| u64::from(client.id) == id);
        let view = client.map_or(0, |client| client.memory.view());
        let replies = client.and_then(|client| Some(client.memory.replies_to(client.pending?)));
        return json!({ "asks": primary_of(view, replicas), "replies": replies.unwrap_or_default() });
    }
    let (quorum, tolerated) = (byzantine_quorum(replicas), byzantine_faults(replicas));
    let faulty = cluster.nodes.iter().filter(|node| cluster.is_faulty(node));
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
    let skips_commit = cluster.further.is(NO_COMMIT_PHASE);
    let too_many_faults = faulty.len() > tolerated;
    json!({
        "replicas": replicas,
        "tolerated": tolerated,
        "faulty": faulty.len(),
        "too_many_faults": too_many_faults,
        "prepares_once": !too_many_faults && !votes_twice,
        "has_commit_phase": !skips_commit,
        "goes_on": cluster.most_in_one_view() >= quorum,
        "needed": {
            // The primary's pre-prepare counts as its prepare.
            "prepares": options.prepare_quorum(replicas) + 1,
            "commits": if skips_commit { 0 } else { options.commit_quorum(replicas) },
            "checkpoints": options.checkpoint_quorum(quorum),
            "view_changes": quorum,
            "replies": options.reply_quorum(replicas),
        },
        "nodes": cluster.nodes.iter().map(|node| cluster.describe(node)).collect::<Vec<_>>(),
    })
}
