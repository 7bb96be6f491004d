//! How every node responds to candidates and leaders: it votes, and accepts entries and snapshots.

use super::options::explain_left_out;
use super::replicate::FEW_ENTRIES;
use super::state::{Outbox, Raft, Role};
use super::{
    Append, AppendReply, AppendResult, Ask, Log, Message, Milestone, Mutant, Payload, Position,
    Rule, Snapshot, Vote,
};
use crate::base::{Effects, NodeId, explain};
use crate::protocol::machine::StateMachine;
use std::sync::Arc;

impl<M: StateMachine> Raft<M> {
    /// Section 5.4.1: whether a log that ends at `last` is at least as up to date as this node's log.
    pub(super) fn up_to_date(&self, last: Position) -> bool {
        // Positions compare by term first, then by index.
        let is_up_to_date = last >= self.disk.log.last();
        match self.options.mutant {
            Some(Mutant::NoLogCheck) => true,
            Some(Mutant::LengthOnlyCheck) => last.index >= self.disk.log.last_index(),
            _ => is_up_to_date,
        }
    }

    /// RequestVote (figure 2): "1. reply false if term < currentTerm; 2. if votedFor is null or
    /// candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote".
    pub(super) fn on_request_vote(&mut self, from: NodeId, ask: Ask, out: &mut Outbox<M>) {
        let refusal = self.reason_to_refuse_vote(from, &ask);
        let granted = refusal.is_none();
        if let Some(reason) = refusal {
            explain::applied(Rule::RefuseVote);
            explain::applied(reason);
        } else {
            explain::applied(Rule::GrantVote);
            explain_left_out(ask.last < self.disk.log.last());
            if self.disk.vote.is_none() {
                self.disk.vote = Some(from);
                out.milestone(Milestone::Voted { term: ask.term, candidate: from });
            }
            // Figure 2, followers: granting a vote restarts the election timer.
            self.reset_election_timer(out);
        }
        let vote = Vote { term: self.disk.term, granted };
        out.send(from, Message::RequestVoteReply(vote));
    }

    /// The rule by which this node refuses its vote, if it does.
    fn reason_to_refuse_vote(&self, candidate: NodeId, ask: &Ask) -> Option<Rule> {
        if ask.term != self.disk.term {
            Some(Rule::RefuseVoteOlderTerm)
        } else if self.disk.vote.is_some_and(|voted| voted != candidate) || self.is_leader() {
            Some(Rule::RefuseVoteAlreadyVoted)
        } else if self.up_to_date(ask.last) {
            None
        } else if ask.last.term < self.disk.log.last().term {
            Some(Rule::RefuseVoteLaterLastTerm)
        } else {
            Some(Rule::RefuseVoteLongerLog)
        }
    }

    /// PreVote (thesis, 9.6): granted if the candidate's log is up to date, and this node has not heard
    /// from a leader within the minimum election timeout. Neither term nor vote changes.
    pub(super) fn on_pre_vote(&mut self, from: NodeId, ask: Ask, out: &mut Effects<Self>) {
        let refusal = if ask.term <= self.disk.term {
            Some(Rule::RefusePreVoteOlderTerm)
        } else if self.has_recent_leader() {
            Some(Rule::RefusePreVoteHasLeader)
        } else {
            (!self.up_to_date(ask.last)).then_some(Rule::RefusePreVoteLogBehind)
        };
        explain::applied(refusal.unwrap_or(Rule::GrantPreVote));
        let granted = refusal.is_none();
        let vote = Vote { term: if granted { ask.term } else { self.disk.term }, granted };
        out.send(from, Message::PreVoteReply(vote));
    }

    /// AppendEntries (figure 2). The follower takes entries only if its log has the one before them. So two
    /// logs that share an entry also share all earlier ones (section 5.3).
    pub(super) fn on_append(&mut self, from: NodeId, append: &Append<M::Op>, out: &mut Outbox<M>) {
        let late = append.term < self.disk.term;
        // 1. "Reply false if term < currentTerm." The response carries the later term.
        if late && !self.options.is(Mutant::NoTermCheck) {
            explain::applied(Rule::RefuseAppendOlderTerm);
            out.ignore("entries from a leader of an older term");
            return self.refuse(from, append, Position::default(), out);
        }
        if !late && !self.accept_leader(from, out) {
            return;
        }
        // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches
        // prevLogTerm." Entries that a snapshot has replaced are committed, so the leader has them too.
        let log = &self.disk.log;
        let prev = append.prev;
        if prev.index >= log.base().index && log.term_at(prev.index) != Some(prev.term) {
            explain::applied(Rule::RefuseAppendMismatch);
            let conflict = conflict_at(log, prev.index, self.options.fast_backtrack);
            self.note_lag(append.commit);
            return self.refuse(from, append, conflict, out);
        }
        explain::applied(Rule::AcceptAppend);
        explain_left_out(late);
        self.store_entries(append, out);
        let mut matched = prev.index.saturating_add(append.entries.len() as u64);
        // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last
        // new entry)." Later entries may come from another leader.
        let mut commit = append.commit.min(matched);
        if self.options.is(Mutant::CommitOwnLast) {
            commit = append.commit.min(self.disk.log.last_index());
        }
        if commit > self.commit {
            explain::applied(Rule::LearnCommit);
            explain_left_out(commit > matched);
            self.commit = commit;
            self.apply_committed(out);
        }
        self.note_lag(append.commit);
        if self.options.is(Mutant::MatchOwnLast) {
            explain_left_out(matched < self.disk.log.last_index());
            matched = self.disk.log.last_index();
        }
        let result = AppendResult::Accepted { matched };
        let reply = AppendReply { term: append.term, round: append.round, result };
        out.send(from, Message::AppendEntriesReply(reply));
    }

    /// Notes whether the node is far behind the leader's commit index. Even one entry may come as a large snapshot.
    fn note_lag(&mut self, commit: u64) {
        let near = if self.options.snapshot_every > 0 { 0 } else { FEW_ENTRIES };
        self.is_far_behind = self.adapts_to_slow_links && commit.saturating_sub(self.commit) > near;
    }

    /// Accepts `from` as the leader of the current term. Returns false if that is impossible.
    fn accept_leader(&mut self, from: NodeId, out: &mut Outbox<M>) -> bool {
        if self.is_leader() || self.leader.is_some_and(|leader| leader != from) {
            out.ignore("a second leader of the same term");
            return false;
        }
        // Section 5.2: a candidate that hears of a leader of its term "returns to follower state".
        if self.leader.is_none() {
            explain::applied(Rule::FollowLeader);
        }
        self.explain_withdrawal();
        self.role = Role::Follower;
        self.leader = Some(from);
        self.heard = Some(self.now);
        self.reset_election_timer(out);
        true
    }

    /// Refuses AppendEntries. The response tells the leader where to try next (section 5.3).
    fn refuse(&self, to: NodeId, append: &Append<M::Op>, conflict: Position, out: &mut Outbox<M>) {
        explain::applied(Rule::RefuseAppend);
        let last = self.disk.log.last_index();
        let result = AppendResult::Refused { prev: append.prev.index, last, conflict };
        let reply = AppendReply { term: self.disk.term, round: append.round, result };
        out.send(to, Message::AppendEntriesReply(reply));
    }

    /// Rules 3 and 4 of AppendEntries: the leader's entries replace those that conflict with them.
    pub(super) fn append_entries(&mut self, append: &Append<M::Op>, out: &mut Outbox<M>) {
        let base = self.disk.log.base().index;
        let mut index = append.prev.index;
        for entry in append.entries.as_slice() {
            explain::applied(Rule::AddEntries);
            if matches!(entry.payload(), Payload::Command { .. }) {
                explain::applied(Rule::AddCommands);
            }
            index += 1;
            if index <= base {
                continue;
            }
            // 3. "If an existing entry conflicts with a new one (same index but different terms),
            // delete the existing entry and all that follow it." Only then: a late or duplicated
            // append must not remove entries that this node has acknowledged since.
            match self.disk.log.term_at(index) {
                Some(term) if term == entry.term() => continue,
                Some(_) => self.truncate_from(index, true, out),
                None => {}
            }
            // 4. "Append any new entries not already in the log."
            explain::applied(Rule::StoreEntry);
            let (at, chain) = self.disk.log.push(Arc::clone(entry));
            out.milestone(Milestone::Appended { index: at, term: entry.term(), chain });
            self.note_config(at);
        }
    }

    /// Stores the leader's entries. A configuration among them may give this node a vote.
    fn store_entries(&mut self, append: &Append<M::Op>, out: &mut Outbox<M>) {
        let had_vote = self.config().votes(self.id);
        if !self.options.is(Mutant::TruncateAlways) {
            self.append_entries(append, out);
        } else {
            self.truncate_and_append(append, out);
        }
        // A configuration takes effect when it is in the log (section 6). A learner has no election
        // timer. It needs one when it gets its vote, because voters stand for election (section 5.2).
        if !had_vote && self.config().votes(self.id) {
            self.reset_election_timer(out);
        }
    }

    /// Removes the entries from `from` on, and the configurations among them (section 6).
    pub(super) fn truncate_from(&mut self, from: u64, conflict: bool, out: &mut Outbox<M>) {
        let to = self.disk.log.last_index();
        if from > to {
            return;
        }
        debug_assert!(
            !self.is_leader() || self.options.is(Mutant::NoTermCheck),
            "a leader never removes entries"
        );
        explain::note("truncated", || self.disk.log.commands(from, to));
        explain_left_out(!conflict);
        self.disk.log.truncate(from);
        out.milestone(match conflict {
            true => Milestone::Truncated { from, to },
            false => Milestone::CutShort { from, to },
        });
        let known = self.configs.len();
        while self.configs.len() > 1 && self.config_index() >= from {
            self.configs.pop();
        }
        if self.configs.len() < known {
            // The node may have its vote again, and then needs an election timer.
            self.reset_election_timer(out);
        }
    }

    /// InstallSnapshot (section 7), the whole snapshot in one message.
    pub(super) fn on_snapshot(
        &mut self,
        from: NodeId,
        term: u64,
        snapshot: &Arc<Snapshot<M>>,
        out: &mut Outbox<M>,
    ) {
        if term < self.disk.term {
            out.ignore("a snapshot from a leader of an older term");
            return self.answer_snapshot(from, 0, out);
        }
        if !self.accept_leader(from, out) {
            return;
        }
        // This node has already committed these entries, and its state must not go back.
        if snapshot.last.index <= self.commit && !self.options.is(Mutant::OldSnapshot) {
            return self.answer_snapshot(from, self.commit, out);
        }
        let Position { term, index } = snapshot.last;
        explain_left_out(index <= self.commit);
        if self.disk.log.term_at(index) == Some(term) {
            // Section 7: "if instead the follower receives a snapshot that describes a prefix of
            // its log, then log entries following the snapshot are still valid and retained".
            self.disk.log.compact(index);
            self.configs.retain(|(at, _)| *at > index);
        } else {
            self.disk.log = Log::after(snapshot.last, snapshot.chain);
            self.configs.clear();
        }
        self.configs.insert(0, (index, Arc::clone(&snapshot.config)));
        self.disk.snapshot = Some(Arc::clone(snapshot));
        self.state = snapshot.restored(&self.options.machine);
        self.commit = index;
        self.applied = index;
        out.milestone(Milestone::SnapshotInstalled { index, term, chain: snapshot.chain });
        self.reset_election_timer(out);
        self.answer_snapshot(from, index, out);
    }

    /// Tells the leader that this node's log matches up to `matched`.
    fn answer_snapshot(&self, to: NodeId, matched: u64, out: &mut Effects<Self>) {
        let term = self.disk.term;
        out.send(to, Message::InstallSnapshotReply { term, matched });
    }
}

/// Where the log may begin to differ from the leader's: the first entry of the term of entry `index` (end of
/// section 5.3). The default position if `fast` is off.
fn conflict_at<O>(log: &Log<O>, index: u64, fast: bool) -> Position {
    match log.term_at(index) {
        Some(term) if fast && index > log.base().index => {
            Position { term, index: log.start_of_term(index).max(log.base().index + 1) }
        }
        _ => Position::default(),
    }
}
