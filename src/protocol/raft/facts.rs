//! What is true of the whole cluster, whatever its nodes know: which entries are committed, and what the others wait for.

use super::config::{Config, quorum};
use super::{Disk, Log, Mutant, Payload, Raft};
use crate::base::{Cluster, NodeId, NodeState, RequestId};
use crate::protocol::machine::{Service, StateMachine, Watch};
use serde_json::{Value, json};

/// In how many of the newest entries of each log the page can find a request.
const ENTRIES_SEARCHED: usize = 256;

/// Answers a query of the page:
///
/// - `{"node": n, "entry": i}`: the copies of entry i of node n, and whether it is committed.
/// - `{"node": n, "content": i}`: what that entry holds.
/// - `{"node": n, "among": [a, b]}`: whether these nodes are a quorum for node n, and whose logs let them vote for it.
/// - `{"request": {"client": c, "serial": s}}`: the entries that hold this request.
/// - Any other: how far each log is committed, and the state machine's answer to the query.
pub(super) fn answer<M: StateMachine>(cluster: &Cluster<Raft<M>>, query: &Value) -> Value {
    let node = query["node"].as_u64().and_then(|id| cluster.nodes.get(usize::try_from(id).ok()?));
    let found = match (node, query["entry"].as_u64(), query["content"].as_u64()) {
        (Some(node), Some(index), _) => entry(cluster, node, index),
        (Some(node), _, Some(index)) => content(node, index),
        (Some(node), ..) if query["among"].is_array() => support(cluster, node, &query["among"]),
        _ if query["request"].is_object() => copies(cluster, &query["request"]),
        _ => Some(overview(cluster, query)),
    };
    found.unwrap_or_default()
}

fn overview<M: StateMachine>(cluster: &Cluster<Raft<M>>, query: &Value) -> Value {
    let committed = |node| disk_of(node).map_or(0, |disk| cluster.monitor.committed_in(&disk.log));
    let running = cluster.nodes.iter().filter_map(|node| node.core);
    let service = Service {
        now: cluster.now,
        options: &cluster.options.machine,
        drift_ppm: cluster.options.lease_drift_ppm,
        machines: running.map(|raft| (raft.applied, raft.machine())).collect(),
        clients: &cluster.clients,
    };
    json!({
        "committed": cluster.nodes.iter().map(committed).collect::<Vec<_>>(),
        "risk": risk(cluster),
        "machine": cluster.monitor.machine().cluster_facts(&service, query),
    })
}

/// Why a committed entry may be lost in this run, if it may.
fn risk<M: StateMachine>(cluster: &Cluster<Raft<M>>) -> Option<&'static str> {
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
        return Some("mutant");
    }
    cluster.monitor.has_lost_a_disk().then_some("lost_disk")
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

fn entry<M: StateMachine>(
    cluster: &Cluster<Raft<M>>,
    owner: &NodeState<Raft<M>>,
    index: u64,
) -> Option<Value> {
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
        "committed"
    } else if !config.has_quorum(&stored, mutant) {
        "too_few_copies"
    } else if leader.is_none() {
        "no_leader"
    } else if !may_count {
        "older_term"
    } else {
        "unconfirmed"
    };
    let group = |members: &[NodeId]| {
        let among = |nodes: &[NodeId]| -> Vec<NodeId> {
            members.iter().copied().filter(|member| nodes.contains(member)).collect()
        };
        json!({
            "members": members,
            "stored": among(&stored),
            "confirmed": among(&confirmed),
            "needed": quorum(members.len(), mutant),
        })
    };
    Some(json!({
        "status": status,
        "stored": stored,
        "is_confirmed": config.has_quorum(&confirmed, mutant),
        "may_count": may_count,
        "voters": group(&config.voters),
        "outgoing": config.is_joint().then(|| group(&config.outgoing)),
    }))
}

fn content<M: StateMachine>(node: &NodeState<Raft<M>>, index: u64) -> Option<Value> {
    let entry = disk_of(node)?.log.entry(index)?;
    Some(match entry.payload() {
        Payload::Noop => json!({}),
        Payload::Command { op, .. } => json!({ "op": op, "request": entry.request() }),
        Payload::Config(config) => json!({ "config": config }),
    })
}

fn support<M: StateMachine>(
    cluster: &Cluster<Raft<M>>,
    owner: &NodeState<Raft<M>>,
    among: &Value,
) -> Option<Value> {
    let is_named = |node: &&NodeState<Raft<M>>| {
        among.as_array().is_some_and(|ids| ids.contains(&Value::from(node.id.0)))
    };
    let named = || cluster.nodes.iter().filter(is_named);
    let nodes: Vec<NodeId> = named().map(|node| node.id).collect();
    let last = disk_of(owner)?.log.last();
    let willing = named().filter(|node| node.core.is_some_and(|raft| raft.up_to_date(last)));
    let willing: Vec<NodeId> = willing.map(|node| node.id).collect();
    let (config, mutant) = (config_of(owner, cluster.members)?, cluster.options.mutant);
    let group = |members: &[NodeId]| {
        let among: Vec<&NodeId> = members.iter().filter(|member| nodes.contains(member)).collect();
        json!({ "members": members, "among": among, "needed": quorum(members.len(), mutant) })
    };
    Some(json!({
        "is_quorum": config.has_quorum(&nodes, mutant),
        "willing": willing,
        "could_win": config.has_quorum(&willing, mutant),
        "may_campaign": owner.core.is_some_and(Raft::may_campaign),
        "voters": group(&config.voters),
        "outgoing": config.is_joint().then(|| group(&config.outgoing)),
    }))
}

fn copies<M: StateMachine>(cluster: &Cluster<Raft<M>>, request: &Value) -> Option<Value> {
    let client = u32::try_from(request["client"].as_u64()?).ok()?;
    let id = RequestId { client, serial: request["serial"].as_u64()? };
    let mut found = Vec::new();
    for node in &cluster.nodes {
        let Some(Disk { log, .. }) = disk_of(node) else { continue };
        let committed = cluster.monitor.committed_in(log);
        for index in (log.first_index()..=log.last_index()).rev().take(ENTRIES_SEARCHED) {
            if let Some(entry) = log.entry(index).filter(|entry| entry.request() == Some(id)) {
                let (term, is_committed) = (entry.term(), index <= committed);
                found.push(json!({
                    "node": node.id, "index": index, "term": term, "is_committed": is_committed
                }));
            }
        }
    }
    Some(found.into())
}
