//! The bounds of single-decree Paxos: how many ballots each node may begin.

use super::bounds::{Bounds, in_range};
use super::model::Request;
use super::rules::{MonitorOf, Rules};
use super::subject::{Draft, LONG_MS, Prepared};
use crate::base::words::listed;
use crate::base::{ClientId, Input, NodeId, counted};
use crate::protocol::paxos::{Invariants, Milestone, Op, Paxos};
use crate::scenario::{Registry, ScenarioError};
use serde_json::{Value, json};

const NODES_MAX: u16 = 7;
const BALLOTS_MAX: u8 = 9;

/// How many ballots each node may begin.
struct Ballots(Vec<u8>);

impl Rules for Ballots {
    type Core = Paxos;

    /// The first proposer proposes A, the second B. After a crash they propose A2 and B2.
    fn requests(&self, node: NodeId, core: &Paxos, begun: u8) -> Vec<Request<Op>> {
        if begun >= self.allowance(node) || !core.is_ready_to_propose() {
            return Vec::new();
        }
        let proposer = self.0[..node.index()].iter().filter(|ballots| **ballots > 0).count() as u8;
        let letter = char::from(b'A' + proposer);
        let value = if begun == 0 { letter.to_string() } else { format!("{letter}{}", begun + 1) };
        vec![(ClientId::from(proposer * BALLOTS_MAX + begun), Op::propose(&value))]
    }

    fn cost(&self, _: Option<&Input<Paxos>>, facts: &[Milestone]) -> u8 {
        facts.iter().filter(|fact| matches!(fact, Milestone::Prepared { .. })).count() as u8
    }

    fn allowance(&self, node: NodeId) -> u8 {
        self.0.get(node.index()).copied().unwrap_or(0)
    }

    fn forget_unused(&self, node: NodeId, core: &mut Paxos, begun: u8) {
        if begun >= self.allowance(node) {
            core.forget_rivals();
        }
    }

    fn is_checked(fact: &Milestone) -> bool {
        Invariants::reads(fact)
    }

    fn is_achievement(&self, fact: &Milestone) -> bool {
        matches!(fact, Milestone::Learned { .. })
    }

    fn forget_details(monitor: &mut MonitorOf<Self>) {
        monitor.forget_details();
    }
}

pub(super) fn prepare(bounds: &Bounds) -> Result<Prepared, ScenarioError> {
    bounds.allow_only(&["ballots"])?;
    let mut options = bounds.options.clone();
    if let Some(mode) =
        options.insert("mode".to_owned(), json!("single")).filter(|it| it != "single")
    {
        let expected = "\"single\": this search does not cover Multi-Paxos";
        return Err(ScenarioError::new("options.mode", mode.to_string(), expected));
    }
    let listed_nodes = bounds.ballots.as_ref().map_or(0, Vec::len).min(usize::from(NODES_MAX));
    let nodes =
        in_range("nodes", bounds.nodes.unwrap_or(listed_nodes.max(3) as u16), [1, NODES_MAX])?;
    let acceptors = match options.get("acceptors").and_then(Value::as_u64) {
        Some(some) if some > 0 => some.min(u64::from(nodes)) as u16,
        _ => nodes,
    };
    let ballots = bounds.ballots.clone().unwrap_or_else(|| default_ballots(nodes, acceptors));
    if ballots.len() > usize::from(nodes) || ballots.iter().all(|count| *count == 0) {
        let expected = format!("at most {}, and not all 0", counted(nodes, "number"));
        return Err(ScenarioError::new("ballots", format!("{ballots:?}"), expected));
    }
    for (node, count) in ballots.iter().enumerate() {
        in_range(&format!("ballots[{node}]"), *count, [0, BALLOTS_MAX])?;
    }
    let timers = bounds.timers.clone().unwrap_or_else(|| vec!["ballot".to_owned()]);
    let ask_ms = if timers.iter().any(|timer| timer == "ask") { LONG_MS } else { 0 };
    options.insert("ask_ms".to_owned(), json!(ask_ms));
    options.insert("ballot_timeout_ms".to_owned(), json!(LONG_MS));
    options.insert("back_off_ms".to_owned(), json!([LONG_MS, LONG_MS]));
    let draft = Draft {
        within: sentences(nodes, acceptors, &ballots),
        rules: Ballots(ballots),
        registry: Registry::builtin(),
        nodes,
        options,
        timers: Some(timers),
        clock: "The clock stands still. Single-decree Paxos reads it for no decision.",
        goal: "a node learns a value".to_owned(),
    };
    draft.prepare(bounds)
}

/// One ballot each for the first two nodes, or for the last two if some nodes only propose.
fn default_ballots(nodes: u16, acceptors: u16) -> Vec<u8> {
    let first = if acceptors < nodes { nodes - 2 } else { 0 };
    (0..nodes).map(|node| u8::from((first..first + 2).contains(&node))).collect()
}

fn sentences(nodes: u16, acceptors: u16, ballots: &[u8]) -> Vec<String> {
    let cluster = match acceptors == nodes {
        true => format!("The cluster has {}.", counted(nodes, "node")),
        false => format!("The cluster has {nodes} nodes, with {}.", counted(acceptors, "acceptor")),
    };
    let proposers = ballots.iter().enumerate().filter(|(_, count)| **count > 0);
    let limits =
        proposers.map(|(node, count)| format!("{} of node {node}", counted(*count, "ballot")));
    vec![
        cluster,
        format!("A run has at most {}. Each request proposes a new value.", listed(limits)),
    ]
}
