//! The state of a node (figure 2), grouped by how long it lives.

use super::leader_state::Leader;
use super::options::explain_left_out;
use super::{Config, Log, Milestone, Mutant, Options, Payload, Reads, Rule, Snapshot, StepDown};
use crate::base::{Context, DescribeChoices, Effects, Micros, NodeId, Timers, explain};
use crate::protocol::machine::{Replicated, StateMachine};
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

/// What survives a crash (figure 2, "persistent state on all servers"; section 7).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<M: StateMachine> {
    /// The latest term this node has seen.
    pub term: u64,
    /// The candidate that has this node's vote in that term.
    pub vote: Option<NodeId>,
    /// The log.
    pub log: Log<M::Op>,
    /// The snapshot that replaces the beginning of the log.
    pub snapshot: Option<Arc<Snapshot<M>>>,
}

impl<M: StateMachine> Default for Disk<M> {
    fn default() -> Disk<M> {
        Disk { term: 0, vote: None, log: Log::default(), snapshot: None }
    }
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Timers)]
pub enum Timer {
    /// The node has not heard from a leader, and stands for election (section 5.2).
    Election,
    /// The leader sends heartbeats (section 5.2).
    Heartbeat,
    /// The leader checks whether a majority has responded (thesis, 6.2).
    Quorum,
    /// The leader aborts a transfer of leadership (thesis, 3.10).
    Transfer,
}

/// Votes in an election, or the promise of votes in a pre-election.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Votes {
    /// The nodes that voted yes, in order of arrival. The node itself comes first.
    pub granted: Vec<NodeId>,
    /// The nodes that voted no.
    pub refused: Vec<NodeId>,
}

/// A node's role, with what it keeps only in that role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Role<M: StateMachine> {
    Follower,
    PreCandidate(Box<Votes>),
    Candidate(Box<Votes>),
    Leader(Box<Leader<M>>),
}

impl<M: StateMachine> Role<M> {
    /// The state of a leader.
    pub(super) fn leader(&self) -> Option<&Leader<M>> {
        if let Role::Leader(leader) = self { Some(leader) } else { None }
    }

    /// The votes of a candidate or a pre-candidate.
    pub(super) fn votes(&self) -> Option<&Votes> {
        if let Role::PreCandidate(votes) | Role::Candidate(votes) = self {
            Some(votes)
        } else {
            None
        }
    }
}

/// A node's role, as views show it. A learner is a follower without a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, DescribeChoices)]
pub enum RoleName {
    /// Copies the leader's log, or waits for a leader.
    Follower,
    /// Asks whether it could win an election, before it raises its term.
    #[describe(name = "pre-candidate")]
    PreCandidate,
    /// Asks for votes.
    Candidate,
    /// Takes requests, and sends its log to the others.
    Leader,
    /// Copies the log but has no vote, because it is new or has left.
    Learner,
}

/// One node of Raft, replicating a state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<M: StateMachine> {
    pub(super) id: NodeId,
    pub(super) options: Arc<Options<M::Options>>,
    pub(super) disk: Disk<M>,
    pub(super) role: Role<M>,
    /// The leader of the current term, once it is known.
    pub(super) leader: Option<NodeId>,
    /// When the node last heard from a leader, by its own clock.
    pub(super) heard: Option<Micros>,
    /// The node's own clock at its last input.
    pub(super) now: Micros,
    /// Figure 2's commitIndex.
    pub(super) commit: u64,
    /// Figure 2's lastApplied.
    pub(super) applied: u64,
    /// The configurations in the log, each with its index. The log begins with the first one. The
    /// last one is in effect, whether it is committed or not (section 6).
    pub(super) configs: Vec<(u64, Arc<Config>)>,
    pub(super) state: Replicated<M>,
    /// Whether the rules for uneven networks apply. That holds from format version 4 on.
    pub(super) adapts_to_slow_links: bool,
    /// Whether the node has to catch up with the last append's commit index, and that may take long.
    pub(super) is_far_behind: bool,
}

/// The effects of one input, with the context from which election timeouts are drawn.
pub(super) struct Outbox<'a, 'c, M: StateMachine> {
    pub effects: &'a mut Effects<Raft<M>>,
    pub ctx: &'a mut Context<'c>,
}

impl<M: StateMachine> Deref for Outbox<'_, '_, M> {
    type Target = Effects<Raft<M>>;

    fn deref(&self) -> &Self::Target {
        self.effects
    }
}

impl<M: StateMachine> DerefMut for Outbox<'_, '_, M> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.effects
    }
}

impl<M: StateMachine> Raft<M> {
    /// A node starts as a follower, with what is on its disk. The commit index is not stored: the node begins
    /// at its snapshot, and learns the rest from a leader (figure 2).
    pub(super) fn start(
        options: &Arc<Options<M::Options>>,
        disk: Disk<M>,
        out: &mut Outbox<M>,
    ) -> Raft<M> {
        let base = disk.log.base().index;
        let (state, config) = match &disk.snapshot {
            Some(snapshot) => (snapshot.restored(&options.machine), Arc::clone(&snapshot.config)),
            // A node that joins later begins without a configuration. It learns the members from the log.
            None => (Replicated::default(), Arc::new(Config::of(out.ctx.members))),
        };
        let mut raft = Raft {
            id: out.ctx.id,
            options: Arc::clone(options),
            role: Role::Follower,
            leader: None,
            heard: None,
            now: out.ctx.now,
            commit: base,
            applied: base,
            configs: vec![(base, config)],
            state,
            disk,
            adapts_to_slow_links: out.ctx.version >= 4,
            is_far_behind: false,
        };
        for index in raft.disk.log.first_index()..=raft.disk.log.last_index() {
            raft.note_config(index);
        }
        // The node may have forgotten a leader whose lease relies on it. So it waits as if it had just
        // heard from that leader (thesis, 6.4.1).
        if options.reads == Reads::Lease && raft.disk.term > 0 {
            raft.heard = Some(out.ctx.now);
        }
        raft.reset_election_timer(out);
        raft
    }

    /// The state that survives a crash: term, vote, log and snapshot (figure 2).
    pub(super) fn crash(self) -> Disk<M> {
        let mut disk = self.disk;
        let stored = (disk.vote, disk.log.last_index());
        match self.options.mutant {
            Some(Mutant::VoteNotPersisted) => disk.vote = None,
            Some(Mutant::AcknowledgeBeforeDurable) => {
                disk.log.truncate(self.commit.saturating_add(1))
            }
            _ => {}
        }
        explain::left_out(|| stored != (disk.vote, disk.log.last_index()));
        disk
    }

    /// The node's own number.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The node's term.
    pub fn term(&self) -> u64 {
        self.disk.term
    }

    /// The candidate that has its vote in this term.
    pub fn vote(&self) -> Option<NodeId> {
        self.disk.vote
    }

    /// The node's log.
    pub fn log(&self) -> &Log<M::Op> {
        &self.disk.log
    }

    /// The last index that the node knows to be committed.
    pub fn commit(&self) -> u64 {
        self.commit
    }

    /// The last index that the node has applied.
    pub fn applied(&self) -> u64 {
        self.applied
    }

    /// The node's copy of the replicated machine.
    pub fn machine(&self) -> &M {
        &self.state.machine
    }

    /// The digest of its log up to `index`, as far as it is known.
    pub fn chain_at(&self, index: u64) -> Option<u64> {
        self.disk.log.chain_at(index)
    }

    /// The node that this one believes to be the leader.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Whether the node believes that it is the leader.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// At a leader: the time of its last input, and the state machine's timers.
    pub fn clocks(&self) -> Option<(Micros, &M::Clocks)> {
        self.role.leader().map(|leader| (self.now, &leader.clocks))
    }

    /// The configuration in effect: the last one in the log (section 6).
    pub fn config(&self) -> &Arc<Config> {
        // There is always the one with which the log begins.
        &self.configs[self.configs.len() - 1].1
    }

    /// The index of the configuration in effect.
    pub(super) fn config_index(&self) -> u64 {
        self.configs[self.configs.len() - 1].0
    }

    /// The node's role.
    pub fn role(&self) -> RoleName {
        match &self.role {
            Role::Leader(_) => RoleName::Leader,
            Role::Candidate(_) => RoleName::Candidate,
            Role::PreCandidate(_) => RoleName::PreCandidate,
            Role::Follower if self.config().votes(self.id) => RoleName::Follower,
            Role::Follower => RoleName::Learner,
        }
    }

    /// Whether this node stands for election when it does not hear from a leader. Learners and removed
    /// nodes do not. A node that is being removed does, until it knows that the configuration without it is
    /// committed: it may be the only node with the newest log, and then no other node can win an
    /// election (thesis, 4.2.2).
    #[inline]
    pub(super) fn may_campaign(&self) -> bool {
        for (index, config) in self.configs.iter().rev() {
            if config.votes(self.id) {
                return true;
            }
            if *index <= self.commit {
                break;
            }
        }
        false
    }

    /// The leader to which clients are redirected. After an election timeout without a message from it there is
    /// none: the leader may have crashed, or this node was removed and hears of no other leader.
    pub(super) fn known_leader(&self) -> Option<NodeId> {
        let most = self.options.election_timeout[1];
        let recent = self.heard.is_some_and(|heard| self.now.since(heard) <= most);
        self.leader.filter(|_| self.is_leader() || recent)
    }

    /// Sets the election timer to a new random timeout (section 5.2). A node that does not stand for
    /// election has no such timer.
    #[inline]
    #[track_caller]
    pub(super) fn reset_election_timer(&mut self, out: &mut Outbox<M>) {
        if !self.may_campaign() {
            return;
        }
        let [low, high] = self.options.election_timeout;
        let mut timeout = out.ctx.between(low, high);
        if self.options.acts(Mutant::NoRandomTimeout) {
            timeout = low;
        }
        out.set_timer(Timer::Election, timeout);
    }

    /// Whether the node has heard from a leader within the minimum election timeout. A leader counts as its own.
    pub(super) fn has_recent_leader(&self) -> bool {
        let least = self.options.election_timeout[0];
        let heard = |heard: Micros| self.now.since(heard) < least;
        self.is_leader() || self.heard.is_some_and(heard)
    }

    /// Adopts a later term (section 5.1: "if one server's current term is smaller than the
    /// other's, then it updates its current term to the larger value").
    pub(super) fn adopt_term(&mut self, term: u64, out: &mut Outbox<M>) {
        explain::applied(Rule::AdoptTerm);
        let led = self.disk.term;
        self.disk.term = term;
        self.disk.vote = None;
        if !(self.options.is(Mutant::KeepsLeading) && self.is_leader()) {
            self.become_follower(led, StepDown::LaterTerm(term), out);
        }
        explain_left_out(self.is_leader());
    }

    /// Becomes a follower (section 5.1: "if a candidate or leader discovers that its term is out
    /// of date, it immediately reverts to follower state"). `led` is the term of the
    /// leadership that ends.
    pub(super) fn become_follower(&mut self, led: u64, reason: StepDown, out: &mut Outbox<M>) {
        self.leader = None;
        self.explain_withdrawal();
        let Role::Leader(leader) = std::mem::replace(&mut self.role, Role::Follower) else {
            return;
        };
        out.milestone(Milestone::SteppedDown { term: led, reason });
        out.cancel_timer(Timer::Heartbeat);
        out.cancel_timer(Timer::Quorum);
        out.cancel_timer(Timer::Transfer);
        leader.step_down(out);
        // As a leader it had no election timer. Without one it would never stand for election again, and
        // a cluster of such nodes would stop.
        if !self.options.is(Mutant::NoRearm) {
            self.reset_election_timer(out);
        }
        explain_left_out(self.options.is(Mutant::NoRearm));
    }

    /// Tells the page that a candidate is about to become a follower. No milestone says that.
    #[inline]
    pub(super) fn explain_withdrawal(&self) {
        if self.role.votes().is_some() {
            explain::note("follows", || self.disk.term);
        }
    }

    /// Applies the configuration in entry `index`, if there is one: "a server
    /// always uses the latest configuration in its log, regardless of whether the entry is
    /// committed" (section 6).
    #[inline]
    pub(super) fn note_config(&mut self, index: u64) {
        if let Some(entry) = self.disk.log.entry(index)
            && let Payload::Config(config) = entry.payload()
        {
            self.configs.push((index, Arc::clone(config)));
        }
    }
}
