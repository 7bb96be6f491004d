//! When a leader may call an entry committed (section 5.4.2).

use super::options::explain_left_out;
use super::state::{Outbox, Raft, Role};
use super::{Milestone, Mutant, Rule};
use crate::base::explain;
use crate::protocol::machine::StateMachine;
use serde::Serialize;

impl<M: StateMachine> Raft<M> {
    /// The commit rule: "if there exists an N such that N > commitIndex, a majority
    /// of matchIndex[i] >= N, and log[N].term == currentTerm: set commitIndex = N" (figure 2).
    pub(super) fn advance_commit(&mut self, out: &mut Outbox<M>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let last = self.disk.log.last_index();
        let reached = leader.reached(last, self.options.mutant, |peer| peer.matched);
        if reached <= self.commit {
            return;
        }
        explain::left_out(|| reached > leader.reached(last, None, |peer| peer.matched));
        let Some(term) = self.disk.log.term_at(reached) else { return };
        if !self.commits_by_counting(term) {
            return explain::applied(Rule::WaitForOwnTerm);
        }
        let first = self.commit + 1;
        self.commit = reached;
        explain_left_out(term != self.disk.term);
        explain::note("committed", || self.commit_note(first));
        out.milestone(Milestone::Committed { index: reached, term, first });
        self.apply_committed(out);
        self.admit_reads(out);
        self.continue_change(out);
    }

    /// For the page: the nodes that have confirmed the last committed entry, and the requests from entry `first` on.
    fn commit_note(&self, first: u64) -> impl Serialize {
        let peers = self.role.leader().into_iter().flat_map(|leader| &leader.peers);
        let confirmed = peers.filter(|peer| peer.matched >= self.commit).map(|peer| peer.node);
        let counted = confirmed.chain([self.id]).filter(|node| self.config().votes(*node));
        (counted.collect::<Vec<_>>(), self.disk.log.commands(first, self.commit))
    }

    /// Figure 8 (section 5.4.2): a majority may hold an entry of an older term, and a new leader may
    /// still overwrite it. So a leader counts only entries of its own term. They commit all entries
    /// before them.
    pub(super) fn commits_by_counting(&self, term: u64) -> bool {
        term == self.disk.term || self.options.is(Mutant::OldTermCommit)
    }

    /// Whether an entry of the leader's own term is committed. Only then does it know the newest commit
    /// index (section 8).
    pub(super) fn knows_commit(&self) -> bool {
        self.disk.log.term_at(self.commit) == Some(self.disk.term)
    }
}
