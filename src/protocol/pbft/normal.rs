//! The normal case (section 4.2). The primary assigns a sequence number to a request. The replicas
//! prepare the request, commit it and execute it.

use super::outbox::Outbox;
use super::refusals;
use super::request::{Request, digest_of};
use super::slot::Slot;
use super::{
    Authentication, Certificate, Digest, Execution, Message, Milestone, Mutant, Pbft, Phase,
    PrePrepare, Replicas, Rule, Sealed, Vote,
};
use crate::base::{NodeId, RequestId, explain};
use crate::protocol::machine::{Outcome, Step};
use serde_json::json;
use std::sync::Arc;

impl Pbft {
    /// The primary assigns numbers to the requests that have none, up to the high watermark.
    pub(super) fn order_waiting(&mut self, out: &mut Outbox) {
        if self.disk.changing || !self.is_primary() {
            return;
        }
        for place in 0..self.waiting.len() {
            if self.disk.last_assigned >= self.high() {
                return;
            }
            let Some(request) = self.waiting.get(place).map(Arc::clone) else { return };
            if !self.has_number(request.id()) {
                self.propose(request, out);
            }
        }
    }

    pub(super) fn has_number(&self, id: RequestId) -> bool {
        self.disk.slots.iter().any(|slot| slot.request().is_some_and(|it| it.id() == id))
    }

    /// Assigns the next number to a request (section 4.2).
    pub(super) fn order(&mut self, request: Arc<Request>, out: &mut Outbox) {
        debug_assert!(self.is_primary() && self.is_active(), "only the primary assigns numbers");
        self.disk.last_assigned = self.disk.last_assigned.max(self.low()) + 1;
        let (view, seq) = (self.disk.view, self.disk.last_assigned);
        out.milestone(Milestone::Ordered { view, seq, request: request.id() });
        let digest = request.digest();
        let ordered = PrePrepare { view, seq, digest, request: Some(request) };
        let sealed = self.announce(Message::PrePrepare, ordered, out);
        self.accept(sealed, out);
    }

    /// PRE-PREPARE. Section 4.2: a backup accepts it if the signatures are valid, the digest is
    /// that of the request, the backup is in view v and has accepted no other digest for v and n,
    /// and n lies between the watermarks.
    pub(super) fn on_pre_prepare(&mut self, sealed: Arc<Sealed<PrePrepare>>, out: &mut Outbox) {
        let &PrePrepare { view, seq, digest, .. } = sealed.body();
        if sealed.sender() != self.primary_of(view) {
            return out.ignore(refusals::NOT_PRIMARY);
        }
        if !self.is_current(view, seq, Message::PrePrepare(Arc::clone(&sealed)), out) {
            return;
        }
        if !sealed.body().has_right_digest() {
            return out.ignore(refusals::OTHER_DIGEST);
        }
        let Some(request) = &sealed.body().request else {
            return out.ignore(refusals::NULL_REQUEST);
        };
        if !self.is_from_client(request) {
            return out.ignore(refusals::NOT_SIGNED);
        }
        let accepted = self.slot(seq).and_then(Slot::digest);
        if accepted == Some(digest) {
            return out.ignore("a pre-prepare that this node already has");
        }
        if accepted.is_none() {
            explain::note("accepted", || json!({ "view": view, "seq": seq, "digest": digest }));
            return self.accept(sealed, out);
        }
        self.report_conflict(seq, sealed.sender(), out);
        if !self.options.acts(Mutant::SecondPrePrepare) {
            out.ignore(refusals::SECOND_REQUEST);
        } else {
            self.replace_request(sealed, out);
        }
    }

    /// Whether a message about number `seq` of a view can be processed now: the view has begun, and
    /// the number lies between the watermarks and after the checkpoint that the view starts from. A
    /// message of a later view is kept until that view begins, and one of the next window until that opens.
    fn is_current(&mut self, view: u64, seq: u64, message: Message, out: &mut Outbox) -> bool {
        if let Some(sender) = message.sender() {
            self.lag.note(sender, (view, seq));
        }
        if !self.has_begun(view) {
            self.keep_early(message, out);
        } else if view != self.disk.view {
            out.ignore("a message from another view");
        } else if seq > self.high() && self.keep_beyond(seq, message) {
            explain::applied(Rule::KeepForNextWindow);
        } else if !self.in_window(seq) || seq <= self.disk.start.seq {
            out.ignore("a number outside the window");
        } else {
            return true;
        }
        false
    }

    /// Reports once that replicas name different requests for a number in this view.
    fn report_conflict(&mut self, seq: u64, by: NodeId, out: &mut Outbox) {
        let view = self.disk.view;
        if let Some(slot) = self.slot_mut(seq)
            && !std::mem::replace(&mut slot.conflict, true)
        {
            out.milestone(Milestone::Conflict { view, seq, by });
        }
    }

    /// Adds a pre-prepare to the log. A backup then sends PREPARE (section 4.2).
    pub(super) fn accept(&mut self, sealed: Arc<Sealed<PrePrepare>>, out: &mut Outbox) {
        let &PrePrepare { seq, digest, ref request, .. } = sealed.body();
        debug_assert!(
            self.slot(seq).and_then(Slot::digest).is_none()
                || self.options.is(Mutant::SecondPrePrepare),
            "a replica accepts one request for a number in a view"
        );
        let macs = self.options.auth == Authentication::Macs;
        let Some(slot) = self.slot_mut(seq) else { return };
        if macs {
            slot.add_pre_prepared(sealed.body());
        }
        slot.pre_prepare = Some(Arc::clone(&sealed));
        let mut votes = slot.prepares.iter().chain(&slot.commits);
        let other = votes.find(|vote| vote.body().digest != digest).map(|vote| vote.sender());
        if let Some(request) = request {
            self.expect_execution(request, out);
        }
        self.start_status_timer(out);
        if let Some(by) = other {
            self.report_conflict(seq, by, out);
        }
        if !self.is_primary() {
            explain::applied(Rule::SendPrepare);
            self.vote(Phase::Prepare, seq, out);
        }
        self.check_prepared(seq, out);
    }

    /// Votes for the request that this replica has for a number.
    fn vote(&mut self, phase: Phase, seq: u64, out: &mut Outbox) {
        let Some(sealed) = self.slot(seq).and_then(|slot| slot.pre_prepare.as_ref()) else {
            return;
        };
        let &PrePrepare { view, digest, .. } = sealed.body();
        let vote = self.announce(Message::Vote, Vote { phase, view, seq, digest }, out);
        if let Some(slot) = self.slot_mut(seq) {
            slot.add_vote(vote);
        }
    }

    /// PREPARE or COMMIT (section 4.2). The replica keeps the vote, and checks whether the votes for that
    /// number are now enough.
    pub(super) fn on_vote(&mut self, sealed: Arc<Sealed<Vote>>, out: &mut Outbox) {
        explain::reached();
        let Vote { phase, view, seq, digest } = *sealed.body();
        let sender = sealed.sender();
        if phase == Phase::Prepare && sender == self.primary_of(view) {
            return out.ignore("a prepare from the primary, which should send none");
        }
        if !self.is_current(view, seq, Message::Vote(Arc::clone(&sealed)), out) {
            return;
        }
        let Some(slot) = self.slot_mut(seq) else { return };
        if !slot.add_vote(sealed) {
            return out.ignore("a vote that this node already has");
        }
        if slot.digest().is_some_and(|own| own != digest) {
            self.report_conflict(seq, sender, out);
        }
        match phase {
            Phase::Prepare => self.check_prepared(seq, out),
            Phase::Commit => self.check_committed(seq, out),
        }
    }

    /// Whether a vote counts for a request. Section 4.2: it has to name the same digest.
    pub(super) fn counts(&self, vote: &Vote, digest: Digest) -> bool {
        vote.digest == digest || self.options.acts(Mutant::DigestUnchecked)
    }

    /// The votes that count for the request of a number.
    pub(super) fn matching<'a>(
        &'a self,
        slot: &'a Slot,
        phase: Phase,
    ) -> impl Iterator<Item = &'a Arc<Sealed<Vote>>> {
        let digest = slot.digest();
        let counts = move |vote: &Vote| digest.is_some_and(|digest| self.counts(vote, digest));
        slot.votes(phase).iter().filter(move |vote| counts(vote.body()))
    }

    /// The replicas whose votes count for the request of a number, in order. The pre-prepare counts
    /// as the primary's prepare.
    pub(super) fn voters(&self, seq: u64, phase: Phase) -> Vec<NodeId> {
        let Some(slot) = self.slot(seq) else { return Vec::new() };
        let primary = slot.pre_prepare.iter().filter(|_| phase == Phase::Prepare);
        let votes = self.matching(slot, phase).map(|vote| vote.sender());
        let all: Replicas = primary.map(|sealed| sealed.sender()).chain(votes).collect();
        all.iter().collect()
    }

    /// The prepared predicate, `prepared(m, v, n, i)` of section 4.2: replica i has the request m,
    /// a pre-prepare for it in view v with number n, and 2f matching prepares from different
    /// backups. Then it sends COMMIT.
    pub(super) fn check_prepared(&mut self, seq: u64, out: &mut Outbox) {
        let Some(slot) = self.slot(seq).filter(|slot| !slot.prepared) else { return };
        let Some(pre_prepare) = slot.pre_prepare.clone() else { return };
        let needed = self.prepare_quorum();
        let prepares: Vec<_> =
            self.matching(slot, Phase::Prepare).take(needed).map(Arc::clone).collect();
        if prepares.len() < needed {
            return explain::reached();
        }
        explain::left_out(|| self.voters(seq, Phase::Prepare).len() < self.quorum());
        let &PrePrepare { view, digest, .. } = pre_prepare.body();
        if let Some(slot) = self.slot_mut(seq) {
            slot.prepared = true;
            slot.certificate = Some(Arc::new(Certificate { pre_prepare, prepares }));
        }
        out.milestone(Milestone::Prepared { view, seq, digest });
        explain::note("prepared", || json!({ "voters": self.voters(seq, Phase::Prepare) }));
        if !self.options.acts(Mutant::NoCommitPhase) {
            self.vote(Phase::Commit, seq, out);
            self.check_committed(seq, out);
        } else {
            self.execute_committed(out);
        }
    }

    /// The committed-local predicate, `committed-local(m, v, n, i)` of section 4.2: the request is
    /// prepared, and replica i has 2f + 1 matching commits, its own included.
    pub(super) fn check_committed(&mut self, seq: u64, out: &mut Outbox) {
        let Some(slot) = self.slot(seq).filter(|slot| slot.prepared && !slot.committed) else {
            return;
        };
        if self.matching(slot, Phase::Commit).count() < self.commit_quorum() {
            return explain::reached();
        }
        explain::left_out(|| self.matching(slot, Phase::Commit).count() < self.quorum());
        let digest = slot.digest().unwrap_or_default();
        if let Some(slot) = self.slot_mut(seq) {
            slot.committed = true;
        }
        let (view, primary) = (self.disk.view, self.is_primary());
        out.milestone(Milestone::Committed { view, seq, digest, primary });
        explain::note("committed", || json!({ "voters": self.voters(seq, Phase::Commit) }));
        self.execute_committed(out);
    }

    /// Section 4.2: "each replica executes the operation requested by m after committed-local is
    /// true and its state reflects the sequential execution of all requests with lower numbers".
    pub(super) fn execute_committed(&mut self, out: &mut Outbox) {
        loop {
            let seq = self.disk.executed + 1;
            let is_due = |slot: &&Slot| {
                slot.committed || (self.options.is(Mutant::NoCommitPhase) && slot.prepared)
            };
            let slot = self.slot(seq).filter(is_due);
            let Some(sealed) = slot.and_then(|slot| slot.pre_prepare.clone()) else { break };
            debug_assert_eq!(sealed.body().seq, seq, "a replica executes requests in order");
            self.disk.executed = seq;
            explain::applied(Rule::Execute);
            self.execute(sealed.body(), out);
            if seq.is_multiple_of(u64::from(self.options.checkpoint_interval)) {
                self.take_checkpoint(seq, out);
            }
        }
        // The replica needs no state that it has reached by itself.
        self.fetching = self.fetching.filter(|it| it.checkpoint.seq > self.disk.executed);
        self.watch_primary(out);
    }

    /// Runs a committed request on the state machine, and replies to its client.
    fn execute(&mut self, ordered: &PrePrepare, out: &mut Outbox) {
        let seq = ordered.seq;
        // The digest of the request itself. With a mutant, the pre-prepare may name another one.
        let digest = digest_of(ordered.request.as_deref());
        let executed = |request, result| {
            Milestone::Executed(Arc::new(Execution { seq, digest, request, result }))
        };
        let Some(request) = &ordered.request else {
            // The null request: "a no-op" (section 4.4).
            return out.milestone(executed(None, None));
        };
        // Section 4.1: timestamps ensure that a request is executed once.
        let once = !self.options.is(Mutant::ExecutesTwice);
        let id = request.id();
        explain::left_out(|| !once && self.disk.has_executed(id));
        let mut step = Step::new(&(), seq, self.now);
        let outcome = self.disk.state.apply(&mut step, id, request.op(), once);
        if let Outcome::New(result) = outcome {
            out.milestone(executed(Some(id), Some(result)));
            // The primary has done its part, so the timeout is short again.
            self.view_changes_in_a_row = 0;
        } else {
            out.milestone(executed(Some(id), None));
            out.milestone(Milestone::DuplicateSkipped { request: id, seq });
        }
        if let Outcome::New(result) | Outcome::Repeated(result) = outcome {
            self.reply(id, result, false, out);
        }
        self.forget_executed();
    }
}
