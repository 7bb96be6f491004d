//! What is true of the whole cluster, whatever its replicas know: who is faulty, how many votes each step needs, and
//! what each replica and client waits for.

use super::client::Replies;
use super::state::primary_of;
use super::waiting::{Wait, wait_of};
use super::{Mutant, Pbft, Replicas};
use crate::base::queries::{guarantees, queries};
use crate::base::quorum::{byzantine_faults, byzantine_quorum};
use crate::base::{ClientId, Cluster, NodeId, NodeState, Schema};
use serde::Serialize;
use std::collections::BTreeMap;

queries! {
    "PbftQueries" with super::Rule;
    fn answer(cluster: &Cluster<Pbft>; query);
    /// The primary of that view.
    view { view: u64 } -> ViewFacts = ViewFacts { primary: primary_of(view, cluster.replicas()) };
    /// The node that a client asks first, and the replies that it has for its open request.
    client { client: ClientId } -> ClientFacts = client_facts(cluster, client);
    /// The rules that the nodes keep. A mutant breaks one or more.
    guarantees { guarantees: bool } -> Guarantees = Guarantees::under(cluster.options.mutant);
    /// Which replicas are faulty, how many votes each step needs, and what each replica waits for.
    overview {} -> Overview = overview(cluster);
}

guarantees! {
    "PbftGuarantees";
    /// A backup accepts only one request for a number of a view.
    accepts_one_request unless SecondPrePrepare,
    /// A vote counts only for the request that it names.
    checks_digests unless DigestUnchecked,
    /// A repeated request takes effect only once.
    executes_once unless ExecutesTwice,
    /// One replica is not enough to confirm a checkpoint.
    confirms_checkpoints unless SingleCheckpoint,
    /// The timeout doubles with each view that fails.
    doubles_timeout unless NoDoubling,
    /// A new view keeps the prepared requests.
    keeps_prepared unless DropsPrepared,
    /// For each number, a new view takes the request of the highest reported view.
    takes_highest_view unless LowestViewWins,
    /// A backup checks a new view against its view changes.
    checks_new_view unless NewViewUnchecked,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
struct ViewFacts {
    primary: NodeId,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
struct ClientFacts {
    asks: NodeId,
    replies: Vec<Replies>,
}

#[derive(Serialize, Schema)]
#[schemars(rename = "PbftOverview")]
struct Overview {
    /// A replica and its twin are one.
    replicas: usize,
    /// How many replicas may be faulty.
    tolerated: usize,
    /// How many replicas have misbehaved, have a twin, or have lost their disk.
    faulty: usize,
    too_many_faults: bool,
    /// Whether only one request can be prepared for a number of a view.
    prepares_once: bool,
    has_commit_phase: bool,
    /// Whether enough replicas are in one view to go on there, even if others have left it.
    goes_on: bool,
    needed: Needed,
    nodes: Vec<NodeFacts>,
}

/// The votes that each step waits for in this run.
#[derive(Serialize, Schema)]
#[schemars(inline)]
struct Needed {
    /// The primary's pre-prepare counts as its prepare.
    prepares: usize,
    commits: usize,
    checkpoints: usize,
    view_changes: usize,
    replies: usize,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
struct NodeFacts {
    is_faulty: bool,
    /// Whether the next number that the node has to execute is prepared there.
    is_prepared: bool,
    /// The first request that it waits for.
    waiting: Option<String>,
    wait: Option<Wait>,
    /// The nodes that it lies to, if it has chosen some.
    audience: Option<Vec<NodeId>>,
}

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
    fn describe(&self, node: &NodeState<Pbft>) -> NodeFacts {
        let next = node.core.and_then(|pbft| pbft.slot(pbft.disk.executed + 1));
        let waiting = node.core.and_then(|pbft| pbft.waiting.front());
        let audience = node.core.and_then(|pbft| pbft.liar.as_ref()?.audience());
        NodeFacts {
            is_faulty: self.is_faulty(node),
            is_prepared: next.is_some_and(|slot| slot.prepared),
            waiting: waiting.map(|request| request.id().to_string()),
            wait: node.core.and_then(wait_of),
            audience: audience.map(|nodes| nodes.iter().collect()),
        }
    }
}

fn client_facts(cluster: &Cluster<Pbft>, id: ClientId) -> ClientFacts {
    let client = cluster.clients.iter().find(|client| client.id == id);
    let view = client.map_or(0, |client| client.memory.view());
    let replies = client.and_then(|client| Some(client.memory.replies_to(client.pending?)));
    ClientFacts { asks: primary_of(view, cluster.replicas()), replies: replies.unwrap_or_default() }
}

fn overview(cluster: &Cluster<Pbft>) -> Overview {
    let (options, replicas) = (cluster.options, cluster.replicas());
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
    let skips_commit = options.is(Mutant::NoCommitPhase);
    let too_many_faults = faulty.len() > tolerated;
    Overview {
        replicas,
        tolerated,
        faulty: faulty.len(),
        too_many_faults,
        prepares_once: !too_many_faults && !votes_twice,
        has_commit_phase: !skips_commit,
        goes_on: cluster.most_in_one_view() >= quorum,
        needed: Needed {
            prepares: options.prepare_quorum(replicas) + 1,
            commits: if skips_commit { 0 } else { options.commit_quorum(replicas) },
            checkpoints: options.checkpoint_quorum(quorum),
            view_changes: quorum,
            replies: options.reply_quorum(replicas),
        },
        nodes: cluster.nodes.iter().map(|node| cluster.describe(node)).collect(),
    }
}
