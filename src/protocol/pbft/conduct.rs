//! The ways in which a replica can misbehave, and what it remembers only for that.

use super::lie::Told;
use super::{Digest, Message, Replicas, Reply};
use crate::base::{Conduct, DescribeChoices, Micros, NodeId, RequestId};
use std::collections::{BTreeMap, VecDeque};

/// A way in which a replica misbehaves. Several can be combined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, DescribeChoices)]
pub enum Misbehaviour {
    /// The replica receives messages but sends none.
    #[describe("sends nothing")]
    Silent,
    /// All messages of the replica come late, by half the view-change timeout.
    #[describe("sends everything late")]
    Slow,
    /// The replica sends different messages to the two halves of the other replicas. As primary, it
    /// swaps the numbers of two requests. As backup, it votes for two digests.
    #[describe("sends conflicting messages")]
    Equivocate,
    /// The replica's votes and checkpoints have invalid proofs. As primary, it invents clients'
    /// requests. In a view change, it invents certificates.
    #[describe("forges signatures")]
    Forge,
    /// The replica sends one victim messages in the names of all others, so that the victim
    /// executes something that nobody agreed on.
    #[describe("sends messages in the names of other replicas")]
    Impersonate,
    /// The replica's pre-prepares and votes contain digests that belong to no request.
    #[describe("votes for requests that do not exist")]
    WrongDigest,
    /// The replica sends old messages again, its own and those of others. As primary, it orders
    /// requests again that are already executed.
    #[describe("repeats old messages")]
    Replay,
    /// The replica sends messages to only half of the other replicas.
    #[describe("sends messages to only half of the others")]
    Selective,
    /// In a view change, the replica does not report what it has prepared. As new primary, it
    /// leaves out what the view changes show.
    #[describe("hides the requests that it prepared")]
    LieViewChange,
    /// The replica announces checkpoints of a state that nobody else has, and sends that state to
    /// others.
    #[describe("announces false checkpoints")]
    FalseCheckpoint,
    /// The replica tells clients a wrong result, before the replicas have agreed on anything.
    #[describe("sends clients false replies")]
    WrongReply,
    /// The replica shares keys with other replicas that collude, and confirms their lies.
    #[describe("works with other liars")]
    Collude,
}

impl Misbehaviour {
    /// Whether a conduct includes this misbehaviour. A conduct is the set of all ways in which a
    /// replica misbehaves.
    pub fn is_in(self, conduct: Conduct) -> bool {
        conduct.has(self as usize)
    }
}

/// The names by which a script chooses the nodes that a replica lies to (audience.rs). They take
/// the bits of a conduct that the misbehaviours leave.
const AUDIENCE: [&str; 20] = [
    "to_node_0",
    "to_node_1",
    "to_node_2",
    "to_node_3",
    "to_node_4",
    "to_node_5",
    "to_node_6",
    "to_node_7",
    "to_node_8",
    "to_node_9",
    "to_node_10",
    "to_node_11",
    "to_node_12",
    "to_node_13",
    "to_node_14",
    "to_node_15",
    "to_node_16",
    "to_node_17",
    "to_node_18",
    "to_node_19",
];

/// The misbehaviours, followed by the names for the audience.
pub(super) const SCRIPT_NAMES: [&str; 32] = {
    let mut all = [""; 32];
    let (ways, audience) = all.split_at_mut(Misbehaviour::NAMES.len());
    ways.copy_from_slice(Misbehaviour::NAMES);
    audience.copy_from_slice(&AUDIENCE);
    all
};

/// What a replica remembers only while it misbehaves.
#[derive(Clone, Debug, Default)]
pub(super) struct Liar {
    pub conduct: Conduct,
    /// The replicas whose keys it has.
    pub allies: Replicas,
    /// What the replica sends late, and when.
    pub held: VecDeque<(Micros, Held)>,
    /// Messages to send again.
    pub replays: VecDeque<Message>,
    /// The sequence numbers for which the replica names different requests to different replicas.
    pub forks: BTreeMap<u64, Fork>,
    /// For the page: the lies during the current input. Empty between inputs.
    pub told: Vec<Told>,
}

impl Liar {
    /// The nodes that the replica lies to, if its conduct names any.
    pub fn audience(&self) -> Option<Replicas> {
        let first = Misbehaviour::NAMES.len();
        let nodes = NodeId::first(AUDIENCE.len());
        let named = nodes.filter(|node| self.conduct.has(first + node.index()));
        (self.conduct.0 >> first != 0).then(|| named.collect())
    }
}

/// Something that a slow replica sends late.
#[derive(Clone, Debug)]
pub(super) enum Held {
    Message(NodeId, Message),
    Reply(RequestId, Reply),
}

/// The two requests that a faulty replica names for one sequence number.
#[derive(Clone, Debug)]
pub(super) struct Fork {
    pub view: u64,
    /// The digests for the first group of replicas and for the second.
    pub digests: [Digest; 2],
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_in_the_order_of_the_ways() {
        let name = format!("{:?}", Misbehaviour::Collude).to_lowercase();
        assert_eq!(Misbehaviour::NAMES.get(Misbehaviour::Collude as usize), Some(&name.as_str()));
        assert_eq!(Misbehaviour::NAMES[Misbehaviour::LieViewChange as usize], "lie_view_change");
        assert_eq!(Misbehaviour::NAMES.len(), Misbehaviour::Collude as usize + 1);
    }
}
