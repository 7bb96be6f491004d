//! Parses an action for one protocol, and checks all that does not depend on the state of a run.

use super::action::{Action, Pick};
use super::client::CLIENTS_MAX;
use super::clock::DRIFT_PPM_MAX;
use super::forger::conducts;
use super::node::timer_name;
use crate::base::{self, ClientId, Core, InvalidValue, Membership, NodeId, Wire};
use std::collections::BTreeSet;

/// The greatest seed: what a JavaScript number holds exactly.
pub const SEED_MAX: u64 = (1 << 53) - 1;

/// The greatest limit on what a node can send, in megabits a second.
pub const BANDWIDTH_MAX: u32 = 100_000;

/// The result of parsing a valid action. A run keeps it, so a replay reads no JSON.
#[derive(Clone)]
pub(crate) struct Step<C: Core> {
    /// The operation, if the action is a request. All other parts of an [`Action`] are already typed.
    pub op: Option<C::Op>,
}

impl<C: Core> Step<C> {
    pub fn parse(action: &Action) -> Result<Step<C>, InvalidValue> {
        check_fields::<C>(action)?;
        let Action::Request { op, .. } = action else {
            return Ok(Step { op: None });
        };
        let op = InvalidValue::read(op.clone()).map_err(|invalid| invalid.under("op"))?;
        Ok(Step { op: Some(op) })
    }

    /// The node that the operation adds to the cluster.
    pub fn newcomer(&self) -> Option<NodeId> {
        self.op.as_ref().and_then(C::takes_in)
    }
}

/// Checks that the nodes of an action, and the one that it adds, are among `count` nodes.
pub(crate) fn check_nodes(
    action: &Action,
    newcomer: Option<NodeId>,
    count: usize,
) -> Result<(), InvalidValue> {
    action.each_node(&mut |path, node| check_node(path, "", node, count))?;
    newcomer.map_or(Ok(()), |node| check_node("op", "node ", node, count))
}

fn check_node(path: &str, prefix: &str, node: NodeId, count: usize) -> Result<(), InvalidValue> {
    if node.index() < count {
        return Ok(());
    }
    let expected = format!("a node from 0 to {}", count - 1);
    Err(InvalidValue::new(path, format!("{prefix}{node}"), expected))
}

fn check_fields<C: Core>(action: &Action) -> Result<(), InvalidValue> {
    use Action::*;
    match action {
        Skew { drift_ppm, .. } | SkewClient { drift_ppm, .. }
            if drift_ppm.unsigned_abs() > DRIFT_PPM_MAX as u32 =>
        {
            let range = format!("a whole number from -{DRIFT_PPM_MAX} to {DRIFT_PPM_MAX}");
            Err(InvalidValue::new("drift_ppm", drift_ppm.to_string(), range))
        }
        Reseed { seed } if *seed > SEED_MAX => {
            let expected = format!("a whole number from 0 to {SEED_MAX}");
            Err(InvalidValue::new("seed", seed.to_string(), expected))
        }
        Partition { groups } => check_groups(groups),
        Link { latency: Some(latency), .. } => {
            InvalidValue::of_range("latency_ms", *latency).map_or(Ok(()), Err)
        }
        Deliver(pick) | Drop(pick) | Duplicate(pick) => check_kind::<C>(pick),
        Request { client, .. } => client.map_or(Ok(()), check_client),
        JoinLearner if C::learner(NodeId(0)).is_none() => {
            Err(InvalidValue::new("learner", "true", "a protocol that has learners"))
        }
        Timeout { timer: Some(timer), .. } => check_timer::<C>(timer),
        Bandwidth { mbps: Some(mbps) } if !(1..=BANDWIDTH_MAX).contains(mbps) => {
            let expected = format!("a whole number from 1 to {BANDWIDTH_MAX}");
            Err(InvalidValue::new("mbps", mbps.to_string(), expected))
        }
        Conduct { ways, .. } => base::Conduct::of(ways, conducts::<C>()).map_or_else(
            |place| {
                let expected = format!("one of {}", conducts::<C>().join(", "));
                let path = format!("ways[{place}]");
                Err(InvalidValue::new(path, format!("{:?}", ways[place]), expected))
            },
            |_| Ok(()),
        ),
        Join {} | Leave { .. } | Remove { .. }
            if C::membership(Membership::Join(NodeId(0))).is_none() =>
        {
            let expected = "a protocol that can change its members";
            Err(InvalidValue::new("do", action.name(), expected))
        }
        _ => action.client().map_or(Ok(()), check_client),
    }
}

fn check_client(client: ClientId) -> Result<(), InvalidValue> {
    if client < CLIENTS_MAX {
        return Ok(());
    }
    let expected = format!("a client from 0 to {}", CLIENTS_MAX - 1);
    Err(InvalidValue::new("client", client.to_string(), expected))
}

fn check_groups(groups: &[Vec<NodeId>]) -> Result<(), InvalidValue> {
    let mut seen = BTreeSet::new();
    for (g, group) in groups.iter().enumerate() {
        for (i, node) in group.iter().enumerate() {
            if !seen.insert(*node) {
                let path = format!("groups[{g}][{i}]");
                let found = format!("node {node} for the second time");
                return Err(InvalidValue::new(path, found, "each node once at most"));
            }
        }
    }
    Ok(())
}

/// Checks that a pick names an existing kind of message: one of the protocol's kinds, or a client's
/// `Request` or `Reply`.
fn check_kind<C: Core>(pick: &Pick) -> Result<(), InvalidValue> {
    let known = C::Message::KINDS.iter().chain(&["Request", "Reply"]);
    one_of("kind", pick.kind.as_deref(), known.copied())
}

fn check_timer<C: Core>(timer: &str) -> Result<(), InvalidValue> {
    let names: Vec<String> = C::TIMERS.iter().map(timer_name).collect();
    one_of("timer", Some(timer), names.iter().map(String::as_str))
}

fn one_of<'a>(
    path: &str,
    name: Option<&str>,
    known: impl Iterator<Item = &'a str> + Clone,
) -> Result<(), InvalidValue> {
    let Some(name) = name.filter(|name| !known.clone().any(|known| known == *name)) else {
        return Ok(());
    };
    let names: Vec<&str> = known.collect();
    let expected = format!("one of {}", names.join(", "));
    Err(InvalidValue::new(path, format!("{name:?}"), expected))
}
