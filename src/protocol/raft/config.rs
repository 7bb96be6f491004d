//! The members of the cluster, and what a majority of them is (section 6).

use super::options::Mutant;
use crate::base::words::joined;
use crate::base::{Display, NodeId, Schema, quorum::majority};
use serde::Serialize;
use std::hash::{Hash, Hasher};

/// A configuration. While members change there are two sets of voters, and every decision takes
/// a majority of each (joint consensus, section 6).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Schema, Display)]
#[display(
    "members {}{}{}",
    joined(voters, ","),
    list(" together with the old members", outgoing),
    list(", learners", learners)
)]
pub struct Config {
    /// The voters. While the configuration is joint: the new voters (C_new).
    pub voters: Vec<NodeId>,
    /// While the configuration is joint: the old voters (C_old). Empty otherwise.
    pub outgoing: Vec<NodeId>,
    /// Nodes that get the log but have no vote (section 6, thesis 4.2.1).
    pub learners: Vec<NodeId>,
    /// The learners that get no vote when they have caught up.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub permanent_learners: Vec<NodeId>,
}

/// What is hashed also gives the size of a message. So an empty `permanent_learners` is left out: stored
/// runs with a bandwidth limit keep their timing.
impl Hash for Config {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Config { voters, outgoing, learners, permanent_learners } = self;
        (voters, outgoing, learners).hash(state);
        if !permanent_learners.is_empty() {
            permanent_learners.hash(state);
        }
    }
}

impl Config {
    /// A configuration with only `voters`.
    pub fn of(voters: &[NodeId]) -> Config {
        let mut voters = voters.to_vec();
        voters.sort_unstable();
        voters.dedup();
        Config { voters, ..Config::default() }
    }

    /// Whether two sets of voters have to agree.
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Whether a change of the voters has further steps.
    pub(super) fn is_changing(&self) -> bool {
        self.is_joint() || self.future_voters().next().is_some()
    }

    /// Whether `node` has a vote.
    pub fn votes(&self, node: NodeId) -> bool {
        self.voters.contains(&node) || self.outgoing.contains(&node)
    }

    /// Whether `node` is a voter or a learner.
    pub fn knows(&self, node: NodeId) -> bool {
        self.votes(node) || self.learners.contains(&node)
    }

    /// Whether `nodes` are a majority of the voters: of both sets while the configuration is joint (section 6).
    pub(super) fn has_quorum(&self, nodes: &[NodeId], mutant: Option<Mutant>) -> bool {
        let enough = |voters: &[NodeId]| {
            let votes = nodes.iter().filter(|node| voters.binary_search(node).is_ok());
            votes.count() >= quorum(voters.len(), mutant)
        };
        enough(&self.voters) && (!self.is_joint() || enough(&self.outgoing))
    }

    /// The learners that get a vote when they have caught up.
    pub(super) fn future_voters(&self) -> impl Iterator<Item = NodeId> {
        self.learners.iter().copied().filter(|node| !self.permanent_learners.contains(node))
    }

    /// All members in order, each once.
    pub fn everybody(&self) -> Vec<NodeId> {
        let mut all = [&self.voters[..], &self.outgoing, &self.learners].concat();
        all.sort_unstable();
        all.dedup();
        all
    }

    /// Whether a correct leader could have written it: the sets are sorted, and no node is both voter and learner.
    pub(super) fn is_valid(&self) -> bool {
        let sorted = |set: &[NodeId]| set.is_sorted_by(|a, b| a < b);
        !self.voters.is_empty()
            && [&self.voters, &self.outgoing, &self.learners, &self.permanent_learners]
                .iter()
                .all(|set| set.len() <= 512 && sorted(set))
            && !self.learners.iter().any(|node| self.votes(*node))
            && self.permanent_learners.iter().all(|node| self.learners.contains(node))
    }

    /// This configuration with `node` as a learner that gets a vote when it has caught up.
    pub(super) fn with_learner(&self, node: NodeId) -> Config {
        let mut next = self.with_voter(node, false);
        insert(&mut next.learners, node);
        next
    }

    /// This configuration with `node` as a learner that gets no vote.
    pub(super) fn with_permanent_learner(&self, node: NodeId) -> Config {
        let mut next = self.with_learner(node);
        insert(&mut next.permanent_learners, node);
        next
    }

    /// This configuration with `node` as a voter, or without it.
    pub(super) fn with_voter(&self, node: NodeId, votes: bool) -> Config {
        let mut next = self.clone();
        next.learners.retain(|learner| *learner != node);
        next.permanent_learners.retain(|learner| *learner != node);
        next.voters.retain(|voter| *voter != node);
        if votes {
            insert(&mut next.voters, node);
        }
        next
    }

    /// C_old,new: decisions need a majority of this configuration's voters and of those of `next`.
    pub(super) fn joint_with(&self, next: Config) -> Config {
        Config { outgoing: self.voters.clone(), ..next }
    }

    /// C_new of a joint configuration.
    pub(super) fn without_outgoing(&self) -> Config {
        Config { outgoing: Vec::new(), ..self.clone() }
    }
}

fn insert(set: &mut Vec<NodeId>, node: NodeId) {
    if let Err(place) = set.binary_search(&node) {
        set.insert(place, node);
    }
}

/// Formats a heading and its nodes. An empty list gives an empty string.
fn list(heading: &str, nodes: &[NodeId]) -> String {
    if nodes.is_empty() { String::new() } else { format!("{heading} {}", joined(nodes, ",")) }
}

/// How many of `n` voters are a quorum: a majority (section 5.2).
pub(super) fn quorum(n: usize, mutant: Option<Mutant>) -> usize {
    let mut needed = majority(n);
    if mutant == Some(Mutant::HalfQuorum) {
        needed = (n / 2).max(1);
    }
    needed
}

/// The greatest value that a quorum of `values` has reached.
pub(super) fn reached_by_quorum(values: &mut [u64], mutant: Option<Mutant>) -> u64 {
    let needed = quorum(values.len(), mutant);
    if values.len() < needed {
        return 0;
    }
    let place = values.len() - needed;
    *values.select_nth_unstable(place).1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Chance, Draws};

    fn nodes(numbers: &[u16]) -> Vec<NodeId> {
        numbers.iter().copied().map(NodeId).collect()
    }

    #[test]
    fn the_value_of_a_quorum_is_that_of_counting() {
        let mut rng = Draws::new(Chance::from_seed(5));
        for _ in 0..20_000 {
            let n = rng.between(1, 9) as usize;
            let mut values: Vec<u64> = (0..n).map(|_| rng.between(0, 6)).collect();
            let reached = |index| values.iter().filter(|value| **value >= index).count();
            let slow = (0..=6).rev().find(|index| reached(*index) >= majority(n));
            assert_eq!(Some(reached_by_quorum(&mut values, None)), slow);
        }
    }

    #[test]
    fn a_change_goes_through_a_joint_configuration() {
        let old = Config::of(&nodes(&[2, 0, 1]));
        let learning = old.with_learner(NodeId(3));
        let joint = learning.joint_with(learning.with_voter(NodeId(3), true));
        assert_eq!(joint.to_string(), "members 0,1,2,3 together with the old members 0,1,2");
        let new = joint.without_outgoing();
        assert_eq!((new.to_string(), new.is_joint()), ("members 0,1,2,3".into(), false));
        assert!(joint.is_valid() && new.is_valid() && !Config::default().is_valid());
        let left = new.joint_with(new.with_voter(NodeId(0), false));
        assert_eq!(left.everybody(), nodes(&[0, 1, 2, 3]));
        assert!(left.votes(NodeId(0)) && !left.without_outgoing().knows(NodeId(0)));
    }
}
