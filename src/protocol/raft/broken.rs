//! What mutants do in place of a rule. Correct Raft calls none of it.

use super::Append;
use super::leader_state::{Goal, MemberChange};
use super::options::explain_left_out;
use super::state::{Outbox, Raft};
use crate::protocol::machine::StateMachine;

impl<M: StateMachine> Raft<M> {
    /// Cuts the log before the new entries, even if nothing conflicts with them. Then appends them.
    pub(super) fn truncate_and_append(&mut self, append: &Append<M::Op>, out: &mut Outbox<M>) {
        let (log, prev) = (&self.disk.log, append.prev.index);
        let mut sent = append.entries.as_slice().iter().zip(prev + 1..);
        let conflict = sent.any(|(new, at)| log.term_at(at).is_some_and(|old| old != new.term()));
        self.truncate_from(prev.max(log.base().index).saturating_add(1), conflict, out);
        self.append_entries(append, out);
    }

    /// Adds or removes a voter in one step, without a joint configuration. The leader does not wait
    /// until it has committed an entry of its own term.
    pub(super) fn change_in_one_step(&mut self, change: MemberChange, out: &mut Outbox<M>) {
        let (node, votes) = (change.node, change.goal == Goal::Voter);
        if !self.is_settled() || change.goal == Goal::Learner || self.config().votes(node) == votes
        {
            return self.on_change(change, out);
        }
        explain_left_out(!self.knows_commit());
        self.wait_for_change(change, out);
        self.write_config(self.config().with_voter(node, votes), out);
    }
}
