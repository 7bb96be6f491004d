//! The rules that need several roles of a node. They change only its state, and return a result.
//!
//! In Multi-Paxos, heartbeats may wait behind a slow snapshot, and there is no pre-vote. So from format version 4 on, a
//! node that has asked for chosen values waits up to ten more election timeouts for them. If snapshots are large, it
//! waits that long even after an answer. This has two limits. A snapshot that takes longer can still depose the leader.
//! And if the leader fails while all other nodes wait like this, the election comes that much later.

use super::lease::{Grant, Lease};
use super::proposer::{Choice, Leading, Phase, Reported};
use super::{Accept, Ballot, Message, Mutant, Paxos, Snapshot, Value, Values, Voters};
use crate::base::{Cost, Micros, NodeId, explain};
use crate::protocol::machine::{KvMachine, KvOp, StateMachine};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The most values that one message proposes.
pub(super) const PROPOSED_AT_ONCE: u64 = 256;

/// A snapshot has this many election timeouts to arrive.
const SNAPSHOT_TIMEOUTS: u64 = 10;

/// Whether a snapshot may hold up its link for long.
fn is_large(snapshot: &Arc<Snapshot>) -> bool {
    Cost::of(snapshot).bytes > 4_096
}

impl Paxos {
    /// Single-decree: begins phase 2, and returns the ballot with what the node proposes in it.
    pub(super) fn choose(&mut self, reported: Reported) -> Option<(Ballot, Choice)> {
        let choice = self.proposer.choose(reported, &self.options)?;
        let attempt = self.proposer.attempt.as_mut()?;
        attempt.phase = Phase::Proposing(choice.clone());
        let notes = self.acceptor.record.of(attempt.ballot);
        (notes.proposed, notes.must) = (Some(choice.0.clone()), choice.1.clone());
        notes.quorum = attempt.promised;
        explain::note("proposed", || serde_json::json!({ "quorum": attempt.promised }));
        Some((attempt.ballot, choice))
    }

    /// The request to accept values for the slots from `slot` on. The node begins to count votes.
    pub(super) fn propose(&mut self, slot: u64, values: Values) -> Option<Accept> {
        let ballot = self.proposer.ballot()?;
        for (slot, value) in values.slots_from(slot) {
            self.learner.open(slot, ballot, value);
        }
        Some(Accept { ballot, slot, values, chosen: self.executed() })
    }

    /// A learner asks about `slot`. The node answers what it knows to be chosen. If it has only
    /// accepted a value, it sends that as its vote (Simple, 2.3: "the learner could ask the
    /// acceptors what proposals they have accepted").
    pub(super) fn answer(&self, slot: u64) -> Option<Message> {
        let ledger = &self.learner.ledger;
        Some(if let Some(snapshot) = ledger.snapshot_of(slot) {
            Message::Install { snapshot: Arc::clone(snapshot) }
        } else if ledger.value(slot).is_some() {
            Message::Chosen { slot, values: ledger.values_from(slot).collect() }
        } else {
            let vote = self.accepted(slot)?;
            Message::Accepted { ballot: vote.ballot, slot, values: vote.value.clone().into() }
        })
    }

    /// Multi-Paxos: asks for the chosen values that the node lacks. Each answer may be a whole snapshot,
    /// so the node does not repeat a question within an election timeout. If snapshots are large, it repeats it only when
    /// its wait has ended.
    pub(super) fn ask_for_next(&mut self) -> Option<Message> {
        let from = self.learner.next();
        let timeout = match self.has_large_snapshot() {
            true => self.snapshot_wait(),
            false => self.options.election_timeout[1],
        };
        if self.question.is_some_and(|(slot, at)| slot == from && self.now.since(at) < timeout) {
            return None;
        }
        self.question = self.expects_snapshots.then_some((from, self.now));
        Some(Message::Ask { from })
    }

    /// Multi-Paxos: an answer for `slots` ends the wait, unless snapshots are large. Then the link may stay
    /// busy, with the answer to a repeated question or with snapshots for other nodes.
    pub(super) fn take_answer(&mut self, slots: RangeInclusive<u64>) {
        if !self.has_large_snapshot() {
            self.question.take_if(|(asked, _)| slots.contains(asked));
        }
    }

    fn has_large_snapshot(&self) -> bool {
        self.expects_snapshots && self.learner.ledger.snapshot.as_ref().is_some_and(is_large)
    }

    /// Multi-Paxos: how long after a question the node does not try to lead. Its heartbeats may wait behind
    /// the answer. The wait has to end, because all running nodes may have asked a leader that has failed.
    pub(super) fn snapshot_wait(&self) -> Micros {
        Micros(
            u64::from(self.expects_snapshots)
                * SNAPSHOT_TIMEOUTS
                * self.options.election_timeout[1].0,
        )
    }

    /// Whether a promise for the slots from `first` on would carry a large snapshot. Such a promise may come
    /// too late for each ballot. The node with the latest snapshot needs none, so it can lead instead.
    pub(super) fn is_too_far_behind(&self, first: u64) -> bool {
        let snapshot = self.learner.ledger.snapshot_of(first).filter(|_| self.expects_snapshots);
        snapshot.is_some_and(is_large)
    }

    /// Single-decree: a node that does not know the chosen value asks the others, one after
    /// another.
    pub(super) fn next_to_ask(&mut self) -> Option<NodeId> {
        let in_turn = (1..=self.nodes).map(|step| (self.asked + step) % self.nodes);
        self.asked = in_turn.filter(|_| self.learner.next() == 1).find(|it| *it != self.id.0)?;
        Some(NodeId(self.asked))
    }

    /// Multi-Paxos: the node begins to lead. Returns its ballot, the acceptors that have promised
    /// it, and the first and the last slot that its predecessors may have left unfinished.
    pub(super) fn take_lead(&mut self, reported: &Reported) -> Option<(Ballot, Voters, [u64; 2])> {
        let attempt = self.proposer.attempt.as_mut()?;
        let first = self.learner.next();
        let last = reported.votes.last_key_value().map_or(0, |(slot, _)| *slot);
        let last = last.max(self.learner.ledger.end() - 1).max(first - 1);
        let (next, lease) = (last + 1, Lease::default());
        attempt.phase =
            Phase::Leading(Leading { next, recovered: last, next_at_heartbeat: first, lease });
        self.proposer.failures = 0;
        (self.leader, self.leader_ballot) = (Some(self.id), attempt.ballot);
        Some((attempt.ballot, attempt.promised, [first, last]))
    }

    /// What a new leader proposes for a slot that its predecessors may have used: the chosen value
    /// or the one that a report binds it to. `None` if no acceptor of its quorum has accepted
    /// anything there.
    pub(super) fn recovered<'a>(
        &'a self,
        slot: u64,
        last: u64,
        of: &'a Reported,
    ) -> Option<&'a Value> {
        let mut bound = of.adopted(slot, &self.options).map(|vote| &vote.value);
        if self.options.is(Mutant::GapsUnasked) && slot < last {
            let own = self.accepted(slot).map(|proposal| &proposal.value);
            explain::left_out(|| own != bound && self.chosen(slot).is_none());
            bound = own;
        }
        self.chosen(slot).or(bound)
    }

    /// The proposals that have waited since the last heartbeat, for the acceptors whose votes are
    /// missing.
    pub(super) fn overdue_proposals(&mut self) -> Vec<(NodeId, Accept)> {
        let (first, chosen, mut overdue) = (self.learner.next(), self.executed(), Vec::new());
        let Some((ballot, leading)) = self.proposer.leading_mut() else { return overdue };
        let end = leading.next_at_heartbeat.min(first + PROPOSED_AT_ONCE);
        leading.next_at_heartbeat = leading.next;
        for (slot, values) in self.learner.undecided(first..end, ballot) {
            let slots = slot..slot + values.as_slice().len() as u64;
            for acceptor in NodeId::first(usize::from(self.acceptors)) {
                if acceptor != self.id && self.learner.lacks_vote(slots.clone(), acceptor) {
                    overdue
                        .push((acceptor, Accept { ballot, slot, values: values.clone(), chosen }));
                }
            }
        }
        overdue
    }

    /// The value of a slot that the leader of `ballot` calls chosen. A leader proposes one value for
    /// a slot. So what this node has accepted there in the same ballot is the chosen value.
    pub(super) fn chosen_in(&self, slot: u64, ballot: Ballot) -> Option<&Value> {
        let accepted = || self.accepted(slot).filter(|proposal| proposal.ballot == ballot);
        self.chosen(slot).or_else(|| Some(&accepted()?.value))
    }

    /// Accepts `from` as the leader, unless the node knows of a later ballot. Returns whether it does.
    pub(super) fn accept_leader(&mut self, from: NodeId, ballot: Ballot) -> bool {
        let accepts = ballot >= self.leader_ballot && self.proposer.leading().is_none();
        if accepts {
            (self.leader, self.leader_ballot) = (Some(from), ballot);
            // The leader's messages restart the election timer. So nothing else would end a phase 1
            // that the acceptors have ignored for a lease, or have never heard of.
            if self.now.since(self.prepared_at) > self.options.election_timeout[1] {
                self.proposer.attempt = None;
            }
        }
        accepts
    }

    /// Gives up the node's own ballot. Returns whether the node has led with it.
    ///
    /// A leader must do so as soon as it hears of a later ballot. When it announces that all
    /// slots up to some number are chosen, followers learn the values that they have accepted from it.
    /// So it may announce only values that it has proposed itself. For the same reason it ignores
    /// what other nodes report as chosen.
    pub(super) fn give_up_ballot(&mut self) -> bool {
        let led = self.proposer.leading().is_some();
        self.proposer.attempt = None;
        if led {
            self.leader = None;
            // As acceptor it has granted itself a lease, which excludes nobody any more.
            self.grant = self.grant.filter(|grant| grant.leader != Some(self.id));
        }
        led
    }

    /// Whether a lease allows the node to answer a read at once: no other node can have had a later
    /// write chosen, and this one has executed all earlier writes.
    pub(super) fn may_read(&self, op: &KvOp) -> bool {
        let Some(Leading { lease, recovered, .. }) = self.proposer.leading() else { return false };
        let has_lease = lease.until.is_some_and(|until| self.now < until);
        KvMachine::is_read(op) && has_lease && self.executed() >= *recovered
    }

    /// As acceptor: promises nothing to proposers other than `leader` until the lease ends.
    pub(super) fn grant_lease(&mut self, leader: Option<NodeId>) {
        self.grant = Some(Grant { leader, until: self.now + self.options.election_timeout[0] });
    }

    /// A lease begins once each quorum of phase 1 contains an acceptor that has granted it.
    pub(super) fn count_grant(&mut self, acceptor: NodeId, request: u64) {
        let [quorum, _] = self.own_quorums();
        let needed = usize::from(self.acceptors).saturating_sub(quorum) + 1;
        if let Some((_, leading)) = self.proposer.leading_mut() {
            leading.lease.grant(acceptor, request, needed, self.now, &self.options);
        }
    }
}
