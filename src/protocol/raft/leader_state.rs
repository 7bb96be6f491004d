//! The state that only a leader has, and how it counts majorities.

use super::config::{Config, reached_by_quorum};
use super::log::Log;
use super::message::Batch;
use super::options::Mutant;
use super::peer::{Joining, Peer};
use super::rounds::{Read, Rounds};
use crate::base::{Micros, NodeId, RequestId};
use crate::protocol::machine::StateMachine;
use std::collections::VecDeque;

/// The state that only a leader has (figure 2, "volatile state on leaders"). Each election creates it again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leader<M: StateMachine> {
    /// All other nodes by number. A removed node stays until it knows that it has been removed.
    pub peers: Vec<Peer>,
    /// Whether the leader itself votes in the configuration, and in the old one while the configuration is joint.
    pub own_votes: [bool; 2],
    /// The entries of the last append, because most followers get the same ones.
    pub cache: (u64, u64, Batch<M::Op>),
    /// Entries that a snapshot has replaced, and that followers still need. They end where the log begins.
    pub kept: Log<M::Op>,
    pub rounds: Rounds,
    /// The reads that wait for a round.
    pub reads: VecDeque<Read<M::Op>>,
    pub transfer: Option<Transfer>,
    /// The membership changes that clients wait for.
    pub changes: Vec<MemberChange>,
    pub clocks: M::Clocks,
    /// Reused for each count; empty between inputs.
    values: Vec<u64>,
}

impl<M: StateMachine> Leader<M> {
    pub(super) fn new(id: NodeId, config: &Config, last: u64, now: Micros) -> Leader<M> {
        let mut leader = Leader {
            peers: Vec::new(),
            own_votes: [false; 2],
            cache: (0, 0, Batch::EMPTY),
            kept: Log::default(),
            rounds: Rounds::default(),
            reads: VecDeque::new(),
            transfer: None,
            changes: Vec::new(),
            clocks: M::take_office(last),
            values: Vec::new(),
        };
        leader.apply_config(id, config, last, now);
        leader
    }

    /// Applies a new configuration: adds new nodes and updates who votes. A removed node stays until it
    /// has the entry that removes it.
    pub(super) fn apply_config(&mut self, id: NodeId, config: &Config, last: u64, now: Micros) {
        for node in config.everybody() {
            if let Err(place) = self.place(node)
                && node != id
            {
                self.peers.insert(place, Peer::new(node, last.saturating_add(1), now));
            }
        }
        for peer in &mut self.peers {
            if !config.future_voters().any(|learner| learner == peer.node) {
                peer.joining = Joining::default();
            }
            peer.voter = config.voters.binary_search(&peer.node).is_ok();
            peer.outgoing = config.outgoing.binary_search(&peer.node).is_ok();
        }
        self.own_votes = [config.voters.contains(&id), config.outgoing.contains(&id)];
    }

    /// The index of `node` among the peers, or the index at which it would be inserted.
    pub(super) fn place(&self, node: NodeId) -> Result<usize, usize> {
        self.peers.binary_search_by_key(&node, |peer| peer.node)
    }

    /// The peer `node`.
    pub(super) fn peer(&self, node: NodeId) -> Option<&Peer> {
        self.place(node).ok().map(|place| &self.peers[place])
    }

    /// The peer `node`, to change it.
    pub(super) fn peer_mut(&mut self, node: NodeId) -> Option<&mut Peer> {
        self.place(node).ok().map(|place| &mut self.peers[place])
    }

    /// Whether the leader and the peers for which `yes` holds are a majority. While the configuration is
    /// joint, they need a majority of both sets of voters (section 6).
    pub(super) fn majority(&mut self, mutant: Option<Mutant>, yes: impl Fn(&Peer) -> bool) -> bool {
        self.reached(1, mutant, |peer| u64::from(yes(peer))) == 1
    }

    /// The greatest value that a majority has reached, where the leader's own value is `own`. While the
    /// configuration is joint, a majority of both sets of voters counts (section 6).
    pub(super) fn reached(
        &mut self,
        own: u64,
        mutant: Option<Mutant>,
        value: impl Fn(&Peer) -> u64,
    ) -> u64 {
        let Leader { peers, own_votes, values, .. } = self;
        values.extend(own_votes[0].then_some(own));
        values.extend(peers.iter().filter(|peer| peer.voter).map(&value));
        let mut reached = reached_by_quorum(values, mutant);
        values.clear();
        values.extend(own_votes[1].then_some(own));
        values.extend(peers.iter().filter(|peer| peer.outgoing).map(&value));
        if !values.is_empty() {
            reached = reached.min(reached_by_quorum(values, mutant));
            values.clear();
        }
        reached
    }
}

/// A transfer in progress. The leader accepts no requests until the successor has its whole log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Transfer {
    pub to: NodeId,
    pub request: RequestId,
    /// Whether the successor has been asked to start an election.
    pub sent: bool,
}

/// A membership change that a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct MemberChange {
    pub request: RequestId,
    pub node: NodeId,
    pub goal: Goal,
}

/// What a membership change makes of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Goal {
    Voter,
    /// A learner that gets no vote.
    Learner,
    Removed,
}

impl MemberChange {
    pub fn is_done(&self, config: &Config) -> bool {
        match self.goal {
            Goal::Voter => config.voters.contains(&self.node),
            Goal::Learner => config.permanent_learners.contains(&self.node),
            Goal::Removed => !config.knows(self.node),
        }
    }

    /// Whether this change is done once the change in progress, of which `config` is a step, is done.
    pub fn will_be_done(&self, config: &Config) -> bool {
        let outcome = if config.permanent_learners.contains(&self.node) {
            Goal::Learner
        } else if config.voters.contains(&self.node) || config.learners.contains(&self.node) {
            Goal::Voter
        } else {
            Goal::Removed
        };
        outcome == self.goal
    }
}
