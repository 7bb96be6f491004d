//! What is true of the whole cluster, whatever its nodes know: which entries are committed, and what the others wait for.

use super::config::{Config, quorum};
use super::{Disk, Log, Mutant, Payload, Raft};
use crate::base::queries::{guarantees, queries};
use crate::base::{Cluster, NodeId, NodeState, RequestId, Schema};
use crate::protocol::machine::{Service, StateMachine, Watch};
use serde::Serialize;
use serde_json::Value;

/// In how many of the newest entries of each log the page can find a request.
const ENTRIES_SEARCHED: usize = 256;

queries! {
    "RaftQueries" with super::Rule;
    fn answer<M: StateMachine>(cluster: &Cluster<Raft<M>>; query);
    /// Who stores that entry of the node's log, and whether it is committed. Null if the log lacks it.
    entry { node: NodeId, entry: u64 } -> Option<EntryFacts> = entry_facts(cluster, node, entry);
    /// What the entry with that index holds.
    content { node: NodeId, content: u64 } -> Option<Content> = content_of(cluster, node, content);
    /// What the nodes `among` can do for that node.
    support { node: NodeId, among: Vec<NodeId> } -> Option<Support> = support(cluster, node, &among);
    /// The recent entries that hold this request.
    copies { request: RequestId } -> Vec<RequestCopy> = copies(cluster, request);
    /// The rules that the nodes keep. A mutant breaks one or more.
    guarantees { guarantees: bool } -> Guarantees = Guarantees::under(cluster.options.mutant);
    /// How far each log is committed. Any other query also gets this answer.
    overview {} -> Overview = overview(cluster, query);
}

guarantees! {
    "RaftGuarantees";
    /// A leader steps down when it hears of a later term.
    steps_down unless KeepsLeading,
    /// A quorum is a majority.
    needs_majority unless HalfQuorum,
    /// Election timeouts are random.
    has_random_timeouts unless NoRandomTimeout,
    /// A follower removes entries only if they conflict.
    keeps_matching_entries unless TruncateAlways,
    /// Only replies from after a read confirm the leader for it.
    confirms_after_read unless ReusedReadToken,
}

#[derive(Serialize, Schema)]
#[schemars(rename = "RaftOverview")]
struct Overview {
    /// For each node, the index up to which its log is committed. The node may not know that.
    committed: Vec<u64>,
    risk: Option<Risk>,
    /// The state machine's answer to the query.
    machine: Value,
}

/// Why a committed entry may be lost in this run.
#[derive(Serialize, Schema)]
#[schemars(inline)]
#[serde(rename_all = "snake_case")]
enum Risk {
    Mutant,
    LostDisk,
}

fn overview<M: StateMachine>(cluster: &Cluster<Raft<M>>, query: &Value) -> Overview {
    let committed = |node| disk_of(node).map_or(0, |disk| cluster.monitor.committed_in(&disk.log));
    let running = cluster.nodes.iter().filter_map(|node| node.core);
    let service = Service {
        now: cluster.now,
        options: &cluster.options.machine,
        drift_ppm: cluster.options.lease_drift_ppm,
        machines: running.map(|raft| (raft.applied, raft.machine())).collect(),
        clients: &cluster.clients,
    };
    Overview {
        committed: cluster.nodes.iter().map(committed).collect(),
        risk: risk(cluster),
        machine: cluster.monitor.machine().cluster_facts(&service, query),
    }
}

fn risk<M: StateMachine>(cluster: &Cluster<Raft<M>>) -> Option<Risk> {
    // Without these rules, elections or reads go wrong, but committed entries stay.
    let keeps_entries = matches!(
        cluster.options.mutant,
        None | Some(
            Mutant::NoRandomTimeout
                | Mutant::NoRearm
                | Mutant::ReadBeforeCommit
                | Mutant::ReusedReadToken
        )
    );
    if !keeps_entries {
        return Some(Risk::Mutant);
    }
    cluster.monitor.has_lost_a_disk().then_some(Risk::LostDisk)
}

fn disk_of<'a, M: StateMachine>(node: &NodeState<'a, Raft<M>>) -> Option<&'a Disk<M>> {
    node.core.map(|raft| &raft.disk).or(node.disk)
}

/// The configuration in effect at a node. For a crashed node: the one with which it would restart.
fn config_of<M: StateMachine>(node: &NodeState<Raft<M>>, founders: &[NodeId]) -> Option<Config> {
    if let Some(raft) = node.core {
        return Some(Config::clone(raft.config()));
    }
    let Disk { log, snapshot, .. } = node.disk?;
    let written = (log.first_index()..=log.last_index()).rev().find_map(|index| {
        match log.entry(index)?.payload() {
            Payload::Config(config) => Some(config),
            _ => None,
        }
    });
    let known = written.or(snapshot.as_ref().map(|snapshot| &snapshot.config));
    Some(known.map_or_else(|| Config::of(founders), |config| Config::clone(config)))
}

#[derive(Serialize, Schema)]
#[schemars(rename = "RaftEntryFacts")]
struct EntryFacts {
    status: EntryStatus,
    /// All nodes that store the entry, in a log or in a snapshot.
    stored: Vec<NodeId>,
    /// Whether a quorum has confirmed the entry to its node.
    is_confirmed: bool,
    /// Whether the commit rule lets its node commit the entry by counting copies.
    may_count: bool,
    voters: Group,
    /// The old voters, while the members change.
    outgoing: Option<Group>,
}

/// Whether an entry is committed, or the first reason why it is not.
#[derive(Serialize, Schema)]
#[schemars(inline)]
#[serde(rename_all = "snake_case")]
enum EntryStatus {
    Committed,
    TooFewCopies,
    NoLeader,
    OlderTerm,
    Unconfirmed,
}

/// A set of voters, those of them that store an entry, and those that have confirmed it.
#[derive(Serialize, Schema)]
#[schemars(rename = "RaftGroup")]
struct Group {
    members: Vec<NodeId>,
    stored: Vec<NodeId>,
    confirmed: Vec<NodeId>,
    needed: usize,
}

/// The members that are among `nodes`.
fn members_among(members: &[NodeId], nodes: &[NodeId]) -> Vec<NodeId> {
    members.iter().copied().filter(|member| nodes.contains(member)).collect()
}

fn entry_facts<M: StateMachine>(
    cluster: &Cluster<Raft<M>>,
    owner: NodeId,
    index: u64,
) -> Option<EntryFacts> {
    let owner = cluster.nodes.get(owner.index())?;
    let log = &disk_of(owner)?.log;
    let (term, chain) = (log.term_at(index)?, log.chain_at(index)?);
    let is_committed = index <= cluster.monitor.committed_in(log);
    // A snapshot holds only committed entries.
    let stores = |log: &Log<M::Op>| {
        log.chain_at(index) == Some(chain) || (is_committed && index < log.base().index)
    };
    let holders =
        cluster.nodes.iter().filter(|node| disk_of(node).is_some_and(|it| stores(&it.log)));
    let stored: Vec<NodeId> = holders.map(|node| node.id).collect();
    let leader = owner.core.and_then(|raft| raft.role.leader());
    let peers = leader.iter().flat_map(|leader| &leader.peers);
    let matched = peers.filter(|peer| peer.matched >= index).map(|peer| peer.node);
    let confirmed: Vec<NodeId> = matched.chain([owner.id]).collect();

    let (config, mutant) = (config_of(owner, cluster.members)?, cluster.options.mutant);
    let may_count = owner.core.is_some_and(|raft| raft.commits_by_counting(term));
    let status = if is_committed {
        EntryStatus::Committed
    } else if !config.has_quorum(&stored, mutant) {
        EntryStatus::TooFewCopies
    } else if leader.is_none() {
        EntryStatus::NoLeader
    } else if !may_count {
        EntryStatus::OlderTerm
    } else {
        EntryStatus::Unconfirmed
    };
    let group = |members: &[NodeId]| Group {
        members: members.to_vec(),
        stored: members_among(members, &stored),
        confirmed: members_among(members, &confirmed),
        needed: quorum(members.len(), mutant),
    };
    Some(EntryFacts {
        status,
        is_confirmed: config.has_quorum(&confirmed, mutant),
        may_count,
        voters: group(&config.voters),
        outgoing: config.is_joint().then(|| group(&config.outgoing)),
        stored,
    })
}

/// A command has an operation, and a change of members a configuration. A no-op has neither.
#[derive(Default, Serialize, Schema)]
#[schemars(rename = "RaftContent")]
struct Content {
    #[serde(skip_serializing_if = "Option::is_none")]
    op: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<RequestId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    config: Option<Config>,
}

fn content_of<M: StateMachine>(
    cluster: &Cluster<Raft<M>>,
    id: NodeId,
    index: u64,
) -> Option<Content> {
    let entry = disk_of(cluster.nodes.get(id.index())?)?.log.entry(index)?;
    let mut content = Content { request: entry.request(), ..Content::default() };
    match entry.payload() {
        Payload::Noop => {}
        Payload::Command { op, .. } => content.op = serde_json::to_value(op).ok(),
        Payload::Config(config) => content.config = Some(Config::clone(config)),
    }
    Some(content)
}

/// What some nodes can do for one node.
#[derive(Serialize, Schema)]
#[schemars(rename = "RaftSupport")]
struct Support {
    /// Whether they are a quorum of its configuration.
    is_quorum: bool,
    /// Those whose logs let them vote for it.
    willing: Vec<NodeId>,
    /// Whether those are a quorum.
    could_win: bool,
    /// Whether the node stands for election at all.
    may_campaign: bool,
    voters: Share,
    /// The old voters, while the members change.
    outgoing: Option<Share>,
}

/// A set of voters, and those of them that a query names.
#[derive(Serialize, Schema)]
#[schemars(rename = "RaftShare")]
struct Share {
    members: Vec<NodeId>,
    among: Vec<NodeId>,
    needed: usize,
}

fn support<M: StateMachine>(
    cluster: &Cluster<Raft<M>>,
    owner: NodeId,
    among: &[NodeId],
) -> Option<Support> {
    let owner = cluster.nodes.get(owner.index())?;
    let named = || cluster.nodes.iter().filter(|node| among.contains(&node.id));
    let nodes: Vec<NodeId> = named().map(|node| node.id).collect();
    let last = disk_of(owner)?.log.last();
    let willing = named().filter(|node| node.core.is_some_and(|raft| raft.up_to_date(last)));
    let willing: Vec<NodeId> = willing.map(|node| node.id).collect();
    let (config, mutant) = (config_of(owner, cluster.members)?, cluster.options.mutant);
    let share = |members: &[NodeId]| Share {
        members: members.to_vec(),
        among: members_among(members, &nodes),
        needed: quorum(members.len(), mutant),
    };
    Some(Support {
        is_quorum: config.has_quorum(&nodes, mutant),
        could_win: config.has_quorum(&willing, mutant),
        willing,
        may_campaign: owner.core.is_some_and(Raft::may_campaign),
        voters: share(&config.voters),
        outgoing: config.is_joint().then(|| share(&config.outgoing)),
    })
}

/// An entry that holds a request.
#[derive(Serialize, Schema)]
#[schemars(rename = "RaftCopy")]
struct RequestCopy {
    node: NodeId,
    index: u64,
    term: u64,
    is_committed: bool,
}

fn copies<M: StateMachine>(cluster: &Cluster<Raft<M>>, id: RequestId) -> Vec<RequestCopy> {
    let mut found = Vec::new();
    for node in &cluster.nodes {
        let Some(Disk { log, .. }) = disk_of(node) else { continue };
        let committed = cluster.monitor.committed_in(log);
        for index in (log.first_index()..=log.last_index()).rev().take(ENTRIES_SEARCHED) {
            if let Some(entry) = log.entry(index).filter(|entry| entry.request() == Some(id)) {
                let (term, is_committed) = (entry.term(), index <= committed);
                found.push(RequestCopy { node: node.id, index, term, is_committed });
            }
        }
    }
    found
}
