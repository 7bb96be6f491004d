//! View changes (sections 4.4 and 4.5.2): a replica leaves its view and reports what it has
//! prepared.
//!
//! An authenticator proves nothing to a third party. So view changes with MACs have their own procedure: see `acks.rs`,
//! `plan_with_macs` in `plan.rs`, and `start_from` in `new_view.rs`. Two rules go beyond the papers:
//!
//! - A replica that wants a later view also counts as one that has given up this view. Otherwise correct replicas in two
//!   views could wait for each other while a faulty one is silent.
//! - A replica sends its state as soon as it sees that others are in a later view.

use super::outbox::Outbox;
use super::refusals;
use super::request::digest_of;
use super::{
    Authentication, Certificate, Checkpoint, Claim, Milestone, Mutant, NewView, Pbft, Phase,
    PrePrepare, Replicas, Rule, Sealed, Timer, ViewChange,
};
use crate::base::explain;
use serde_json::json;
use std::sync::Arc;

impl Pbft {
    /// The view-change timer has expired: the awaited request was not executed, or the view has not
    /// begun (section 4.4).
    pub(super) fn on_view_timeout(&mut self, out: &mut Outbox) {
        explain::reached();
        if (self.disk.changing || self.awaited.is_some()) && !self.extend_timer(out) {
            explain::applied(if self.disk.changing {
                Rule::SkipView
            } else {
                Rule::SuspectPrimary
            });
            self.start_view_change(self.disk.view + 1, out);
        }
    }

    /// Section 4.4: "the backup starts a view change to move the system to view v + 1. It stops
    /// accepting messages (other than checkpoint, view-change, and new-view messages)".
    fn start_view_change(&mut self, view: u64, out: &mut Outbox) {
        let change = self.view_change_to(view);
        explain::note("view_change_started", || {
            let later = self.changes.iter().flatten().filter(|it| it.body().view >= view);
            let others: Vec<_> = later.map(|change| change.sender()).collect();
            json!({ "left": self.disk.view, "awaited": self.awaited, "others": others })
        });
        self.set_view(view, None, out);
        self.view_changes_in_a_row += 1;
        out.milestone(Milestone::ViewChangeStarted { view });
        let sealed = self.announce_view_change(change, out);
        self.changes[self.me.index()] = Some(Arc::clone(&sealed));
        self.disk.view_change = Some(sealed);
        self.start_status_timer(out);
        self.count_view_changes(out);
    }

    /// Moves to a view that `new_view` has begun, or that the replica only asks for.
    pub(super) fn set_view(
        &mut self,
        view: u64,
        new_view: Option<Arc<Sealed<NewView>>>,
        out: &mut Outbox,
    ) {
        debug_assert!(!self.has_begun(view), "a replica never returns to a view");
        self.disk.view = view;
        self.disk.changing = new_view.is_none();
        self.disk.new_view = new_view;
        self.awaited = None;
        self.awaits_view = false;
        self.unproven = None;
        self.lag.beyond.clear();
        self.lag.assigned_beyond = 0;
        self.lag.restart_timer();
        self.disk.slots.iter_mut().for_each(|slot| Arc::make_mut(slot).leave_view());
        out.cancel_timer(Timer::ViewChange);
    }

    /// The replica's view change: its last stable checkpoint, and for each later number the request
    /// that it prepared last.
    fn view_change_to(&self, view: u64) -> ViewChange {
        let macs = self.options.auth == Authentication::Macs;
        let slots = self.disk.slots.iter();
        let prepared = slots.clone().filter_map(|slot| {
            let certificate = slot.certificate.as_ref()?;
            let PrePrepare { view, seq, digest, request } = certificate.pre_prepare.body().clone();
            let proof = (!macs).then(|| Arc::clone(certificate));
            Some(Claim { seq, view, digest, request, proof })
        });
        let mut checkpoints = Vec::new();
        if macs {
            // Only checkpoints whose states the replica has. Every replica has the initial state.
            if self.low() == 0 {
                checkpoints.push(self.disk.stable);
            }
            let later = self.disk.checkpoints.range(self.low()..);
            checkpoints.extend(later.map(|(&seq, &(digest, _))| Checkpoint { seq, digest }));
        }
        ViewChange {
            view,
            stable: self.disk.stable,
            proof: self.disk.stable_proof.clone(),
            checkpoints,
            prepared: prepared.collect(),
            pre_prepared: slots.flat_map(|slot| slot.pre_prepared.iter().cloned()).collect(),
        }
    }

    /// VIEW-CHANGE (section 4.4): another replica gives up its view, and proves what it has prepared. This
    /// replica joins after f + 1 of these. With a quorum, the next primary begins its view.
    pub(super) fn on_view_change(&mut self, sealed: Arc<Sealed<ViewChange>>, out: &mut Outbox) {
        explain::reached();
        let (view, sender) = (sealed.body().view, sealed.sender());
        if self.has_begun(view) {
            return out.ignore("a view change to a view that is over or has already begun");
        }
        let known = self.changes[sender.index()].as_ref();
        if known.is_some_and(|known| known.body().view >= view) {
            return out.ignore("a view change that this node already has");
        }
        if !self.is_proven(sealed.body()) {
            return out.ignore(refusals::BAD_PROOFS);
        }
        self.acknowledge(&sealed, out);
        self.changes[sender.index()] = Some(sealed);
        self.join_others(out);
        self.count_view_changes(out);
        self.watch_primary(out);
    }

    /// Section 4.5.2: "if a replica receives a set of f + 1 valid view-change messages from other
    /// replicas for views greater than its current view, it sends a view-change message for the
    /// smallest view in the set, even if its timer has not expired".
    fn join_others(&mut self, out: &mut Outbox) {
        let views = self.changes.iter().flatten().map(|change| change.body().view);
        let later = views.filter(|view| *view > self.disk.view);
        if later.clone().count() > self.faults()
            && let Some(smallest) = later.min()
            && !self.options.acts(Mutant::NoJoin)
        {
            explain::applied(Rule::JoinViewChange);
            self.start_view_change(smallest, out);
        }
    }

    /// Section 4.5.2: "a replica that multicasts a view-change message for view v + 1 waits for
    /// 2f + 1 view-change messages for view v + 1 and then starts its timer". A view change to a
    /// later view also counts: its sender has given up this view and will not ask for it again. The
    /// primary of the new view then begins it.
    pub(super) fn count_view_changes(&mut self, out: &mut Outbox) {
        let changes = self.changes.iter().flatten();
        let wanted = changes.filter(|change| change.body().view >= self.disk.view).count();
        if !self.disk.changing || wanted < self.quorum() {
            return;
        }
        if !self.awaits_view {
            self.awaits_view = true;
            out.set_timer(Timer::ViewChange, self.view_timeout());
        }
        if self.is_primary() {
            self.begin_view(out);
        }
    }

    /// Whether a view change proves what it reports (section 4.4). With MACs it can prove nothing.
    /// The new primary then compares the reports with each other.
    pub(super) fn is_proven(&self, change: &ViewChange) -> bool {
        let mut claims = change.prepared.iter().chain(&change.pre_prepared);
        if !claims.all(|claim| digest_of(claim.request.as_deref()) == claim.digest) {
            return false;
        }
        if self.options.auth == Authentication::Macs {
            return true;
        }
        let is_proven = |claim: &Claim| {
            claim.proof.as_ref().is_some_and(|proof| self.proves_claim(claim, proof))
        };
        let is_stable = change.stable.seq == 0 || self.proves_checkpoint(change);
        (is_stable && change.prepared.iter().all(is_proven))
            || self.options.acts(Mutant::ProofsUnchecked)
    }

    fn proves_checkpoint(&self, change: &ViewChange) -> bool {
        let matching = change.proof.iter().filter(|sealed| {
            *sealed.body() == change.stable
                && self.is_replica(sealed.sender())
                && self.is_from_sender(sealed)
        });
        let by: Replicas = matching.map(|sealed| sealed.sender()).collect();
        by.len() >= self.quorum()
    }

    fn proves_claim(&self, claim: &Claim, proof: &Certificate) -> bool {
        let ordered = proof.pre_prepare.body();
        let primary = self.primary_of(claim.view);
        if (ordered.view, ordered.seq, ordered.digest) != (claim.view, claim.seq, claim.digest)
            || proof.pre_prepare.sender() != primary
            || !self.is_from_sender(&proof.pre_prepare)
        {
            return false;
        }
        let matching = proof.prepares.iter().filter(|sealed| {
            let (vote, sender) = (sealed.body(), sealed.sender());
            vote.phase == Phase::Prepare
                && (vote.view, vote.seq) == (claim.view, claim.seq)
                && self.counts(vote, claim.digest)
                && sender != primary
                && self.is_replica(sender)
                && self.is_from_sender(sealed)
        });
        let by: Replicas = matching.map(|sealed| sealed.sender()).collect();
        by.len() >= self.prepare_quorum()
    }
}
