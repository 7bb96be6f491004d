//! Reads that write nothing to the log (thesis, section 6.4).
//!
//! A leader may have been deposed without knowing, so it confirms its leadership before it answers
//! from its state. That takes a *round*: a majority has to respond to a message that the leader sent
//! after the read arrived. One round serves all reads that arrived before it began. Later reads wait
//! for the next round.

use super::options::explain_left_out;
use super::peer::Peer;
use super::rounds::Read;
use super::state::{Outbox, Raft, Role};
use super::{Milestone, Mutant, ReadRight, Reads, Reply, Rule};
use crate::base::{Effects, Micros, RequestId, explain};
use crate::protocol::machine::StateMachine;

impl<M: StateMachine> Raft<M> {
    /// A leader's read: answered under its lease, or after the next round.
    pub(super) fn on_read(&mut self, id: RequestId, op: M::Op, out: &mut Outbox<M>) {
        let by_lease = self.options.reads == Reads::Lease;
        let knows = self.knows_commit() || self.options.is(Mutant::ReadBeforeCommit);
        explain_left_out(knows && !self.knows_commit());
        let Role::Leader(leader) = &mut self.role else { return };
        let holds = |until: Micros| self.now < until;
        if by_lease && knows && leader.rounds.lease_until.is_some_and(holds) {
            return self.read_now(id, &op, ReadRight::Lease, out);
        }
        if leader.reads.iter().any(|read| read.id == id) {
            return out.ignore("a read that is already waiting");
        }
        // Thesis 6.4, step 1: without a committed entry of its own term the leader does not know
        // the newest commit index, so the read waits for one.
        let round = knows.then_some(leader.rounds.begun + 1);
        explain::applied(if knows { Rule::ReadWaitsForRound } else { Rule::ReadWaitsForCommit });
        leader.reads.push_back(Read { id, op, round });
        self.begin_round_for_reads(out);
    }

    /// Answers a read from this node's state, without a round.
    pub(super) fn read_now(&self, id: RequestId, op: &M::Op, by: ReadRight, out: &mut Outbox<M>) {
        out.milestone(Milestone::ReadsServed { count: 1, index: self.applied, right: by });
        out.reply(id, Reply::Done(self.state.machine.query(op)));
    }

    /// The leader now knows how far the log is committed: reads that waited for that can be
    /// confirmed.
    pub(super) fn admit_reads(&mut self, out: &mut Effects<Self>) {
        let knows = self.knows_commit();
        let Role::Leader(leader) = &mut self.role else { return };
        if !knows || leader.reads.is_empty() {
            return;
        }
        let next = leader.rounds.begun + 1;
        for read in &mut leader.reads {
            read.round.get_or_insert(next);
        }
        self.begin_round_for_reads(out);
    }

    /// Thesis 6.4, step 3: "the leader issues a new round of heartbeats".
    fn begin_round_for_reads(&mut self, out: &mut Effects<Self>) {
        let Role::Leader(leader) = &self.role else { return };
        let next = leader.rounds.begun + 1;
        let wanted = |read: &Read<M::Op>| read.round == Some(next);
        if !leader.rounds.open && leader.reads.iter().any(wanted) {
            explain::applied(Rule::BeginReadRound);
            self.begin_round();
            self.send_to_all(true, out);
            self.count_round(out);
        }
    }

    /// Begins a round unless one is under way. What is sent from now on carries its token.
    pub(super) fn begin_round(&mut self) {
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.rounds.open {
            return;
        }
        leader.rounds.begun += 1;
        leader.rounds.open = true;
        leader.rounds.started = self.now;
        leader.rounds.commit = self.commit;
        for peer in &mut leader.peers {
            peer.confirmed = false;
        }
    }

    /// Answers the reads that arrived before the current round, once a majority has confirmed it.
    /// The state then includes all entries that were committed when they arrived (thesis 6.4, steps
    /// 2 to 5).
    pub(super) fn count_round(&mut self, out: &mut Effects<Self>) {
        let lease = self.options.lease();
        let Role::Leader(leader) = &mut self.role else { return };
        if !leader.rounds.open || !leader.majority(self.options.mutant, |peer| peer.confirmed) {
            return;
        }
        let rounds = &mut leader.rounds;
        rounds.open = false;
        if leader.transfer.is_none() && !rounds.lease_disabled {
            // These followers responded after `started`. They vote for no other node for the minimum
            // election timeout from then on.
            rounds.lease_until = Some(rounds.started + lease);
        }
        let is_due = |read: &&Read<M::Op>| read.round.is_some_and(|round| round <= rounds.begun);
        let count = leader.reads.iter().take_while(is_due).count();
        if count > 0 {
            for read in leader.reads.drain(..count) {
                out.reply(read.id, Reply::Done(self.state.machine.query(&read.op)));
            }
            explain::note("reads_served", || {
                let counts = |peer: &&Peer| peer.confirmed && (peer.voter || peer.outgoing);
                let confirmed = leader.peers.iter().filter(counts);
                confirmed.map(|peer| peer.node).chain([self.id]).collect::<Vec<_>>()
            });
            let (count, index) = (count as u32, self.applied);
            out.milestone(Milestone::ReadsServed { count, index, right: ReadRight::Round });
        }
        self.begin_round_for_reads(out);
    }
}
