//! One node: its three roles, and what a crash leaves of them.

use super::acceptor::{Acceptor, Proposal};
use super::learner::Learner;
use super::lease::Grant;
use super::ledger::Ledger;
use super::mutant::Arrivals;
use super::proposer::{Phase, Proposer};
use super::{Ballot, Mutant, Options, Value};
use crate::base::{Context, DescribeChoices, Micros, NodeId, Timers, explain};
use crate::protocol::machine::KvMachine;
use std::sync::Arc;

/// What survives a crash (Simple, section 2.5).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// As proposer: the highest round that the node has used.
    pub round: u32,
    /// As acceptor: the node's promise, and what it has accepted.
    pub acceptor: Acceptor,
    /// As learner: what is chosen.
    pub ledger: Ledger,
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Timers)]
pub enum Timer {
    /// Single-decree: a ballot has failed, or the wait after a refusal is over. The node tries a
    /// higher ballot.
    Ballot,
    /// Single-decree: the node asks another one whether it knows the chosen value.
    Ask,
    /// Multi-Paxos: no message came from a leader. The node prepares a ballot.
    Election,
    /// Multi-Paxos: the leader sends a message to every node.
    Heartbeat,
}

/// A node's role, as views show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, DescribeChoices)]
pub enum RoleName {
    /// Votes on what others propose.
    Acceptor,
    /// Proposes and learns, but has no vote.
    Learner,
    /// Is in phase 1: it asks acceptors to promise its ballot.
    Preparing,
    /// Is in phase 2: it asks acceptors to accept its value.
    ///
    /// Single-decree.
    Proposing,
    /// Knows which value is chosen.
    ///
    /// Single-decree.
    Decided,
    /// Has finished phase 1 for all slots, and proposes a command for each.
    ///
    /// Multi-Paxos.
    Leader,
}

/// One node of Paxos.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Paxos {
    pub(super) id: NodeId,
    pub(super) options: Arc<Options>,
    /// How many nodes there are. The first `acceptors` of them are acceptors.
    pub(super) nodes: u16,
    pub(super) acceptors: u16,
    pub(super) acceptor: Acceptor,
    pub(super) proposer: Proposer,
    pub(super) learner: Learner,
    /// The leader that the node has heard from last, and the ballot with which that node leads.
    pub(super) leader: Option<NodeId>,
    pub(super) leader_ballot: Ballot,
    /// As acceptor: the lease that the node has granted.
    pub(super) grant: Option<Grant>,
    /// The node's own clock at its last input.
    pub(super) now: Micros,
    /// Multi-Paxos: when the node last began phase 1.
    pub(super) prepared_at: Micros,
    /// Single-decree: the node that this one has asked last for the chosen value.
    pub(super) asked: u16,
    /// Multi-Paxos: whether the node may have to wait for a snapshot that is slower than an election timeout.
    /// Before format version 4, it does not allow for that.
    pub(super) expects_snapshots: bool,
    /// If so: the slot that it has asked for, and when. `take_answer` clears it.
    pub(super) question: Option<(u64, Micros)>,
    pub(super) mutant: Arrivals,
}

impl Paxos {
    /// A node after a start or a crash.
    pub(super) fn new(options: &Arc<Options>, mut disk: Disk, ctx: &Context) -> Paxos {
        disk.acceptor.design = options.design.0.unwrap_or_default();
        let nodes = ctx.members.len() as u16;
        Paxos {
            id: ctx.id,
            options: Arc::clone(options),
            nodes,
            acceptors: options.acceptors_of(nodes),
            proposer: Proposer::new(disk.round, disk.acceptor.promised),
            acceptor: disk.acceptor,
            learner: Learner::new(disk.ledger),
            leader: None,
            leader_ballot: Ballot::NONE,
            grant: None,
            now: ctx.now,
            prepared_at: Micros::ZERO,
            asked: ctx.id.0,
            expects_snapshots: ctx.version >= 4
                && options.snapshot_every > 0
                && !options.is_single(),
            question: None,
            mutant: Arrivals::default(),
        }
    }

    /// Whether a request would make the node begin a ballot of single-decree Paxos.
    #[cfg(feature = "hunt")]
    pub(crate) fn is_ready_to_propose(&self) -> bool {
        self.proposer.attempt.is_none()
            && (self.options.always_prepares() || self.chosen(1).is_none())
    }

    /// Forgets what decides nothing but the number of the node's next ballot, for a node that begins no further one.
    #[cfg(feature = "hunt")]
    pub(crate) fn forget_rivals(&mut self) {
        self.proposer.heard = Ballot::NONE;
        if let Some(attempt) = &mut self.proposer.attempt {
            attempt.refused = super::Voters::default();
        }
    }

    /// What a crash leaves. Simple, 2.5: "an acceptor records its intended response in stable
    /// storage before actually sending the response".
    pub(super) fn crash(self) -> Disk {
        let Paxos { acceptor, proposer, learner, options, .. } = self;
        let mut disk = Disk { round: proposer.round, acceptor, ledger: learner.ledger };
        let stored = (disk.round, disk.acceptor.promised);
        match options.mutant {
            Some(Mutant::PromiseNotPersisted) => disk.acceptor.promised = Ballot::NONE,
            Some(Mutant::AcceptorForgets) => disk.acceptor = Acceptor::default(),
            Some(Mutant::RoundNotPersisted) => disk.round = 0,
            _ => {}
        }
        explain::left_out(|| stored != (disk.round, disk.acceptor.promised));
        disk
    }

    /// The node's own number.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// As acceptor: the latest ballot that the node has promised.
    pub fn promised(&self) -> Ballot {
        self.acceptor.promised
    }

    /// As acceptor: what the node has accepted for a slot, unless a snapshot covers the slot.
    pub fn accepted(&self, slot: u64) -> Option<&Proposal> {
        self.acceptor.proposal(slot)
    }

    /// As learner: the value that the node knows to be chosen for a slot, unless a snapshot covers
    /// the slot.
    pub fn chosen(&self, slot: u64) -> Option<&Value> {
        self.learner.chosen(slot)
    }

    /// The last slot that the node has executed. It executes them in order.
    pub fn executed(&self) -> u64 {
        self.learner.executed
    }

    /// Digest of everything that the node has executed.
    pub fn chain(&self) -> u64 {
        self.learner.chain
    }

    /// The node's copy of the replicated machine.
    pub fn machine(&self) -> &KvMachine {
        &self.learner.state.machine
    }

    /// Multi-Paxos: the node that this one believes to be the leader.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// How many acceptors have to promise, and how many have to accept.
    pub fn quorums(&self) -> [usize; 2] {
        self.options.quorums(self.acceptors)
    }

    /// The quorums that this node waits for.
    pub(super) fn own_quorums(&self) -> [usize; 2] {
        let mut quorums = self.quorums();
        if self.options.is(Mutant::HalfQuorum) {
            quorums = [(usize::from(self.acceptors) / 2).max(1); 2];
        }
        quorums
    }

    /// The node's role.
    pub fn role(&self) -> RoleName {
        let attempt = self.proposer.attempt.as_ref();
        match attempt.map(|attempt| &attempt.phase) {
            Some(Phase::Preparing(_)) => RoleName::Preparing,
            Some(Phase::Proposing(_)) => RoleName::Proposing,
            Some(Phase::Leading(_)) => RoleName::Leader,
            None if self.is_single() && self.learner.next() > 1 => RoleName::Decided,
            None if self.is_acceptor() => RoleName::Acceptor,
            None => RoleName::Learner,
        }
    }

    pub(super) fn is_single(&self) -> bool {
        self.options.is_single()
    }

    pub(super) fn is_acceptor(&self) -> bool {
        self.id.0 < self.acceptors
    }
}
