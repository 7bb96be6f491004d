//! How a view begins (section 4.4). The new primary derives its first pre-prepares from the view
//! changes, and every backup checks them.

use super::outbox::Outbox;
use super::plan::{Plan, ViewChanges};
use super::refusals;
use super::{
    Authentication, Checkpoint, Message, Milestone, Mutant, NewView, Note, Pbft, Replicas, Rule,
    Sealed, ViewChange,
};
use crate::base::{Wire, explain};
use serde_json::json;
use std::sync::Arc;

type Change = Arc<Sealed<ViewChange>>;

impl Pbft {
    /// What follows from these view changes. `None` if they are not enough.
    fn plan(&self, changes: &[Change]) -> Option<Plan> {
        let changes = ViewChanges {
            changes,
            quorum: self.quorum(),
            faults: self.faults(),
            mutant: self.options.mutant,
        };
        let mut plan = match self.options.auth {
            Authentication::Signatures => changes.plan_with_signatures(),
            Authentication::Macs => changes.plan_with_macs(u64::from(self.options.window))?,
        };
        if self.options.is(Mutant::DropsPrepared) {
            explain::left_out(|| !plan.chosen.is_empty());
            plan.chosen.clear();
        }
        Some(plan)
    }

    /// NEW-VIEW, at the primary: "when the primary of view v + 1 receives 2f valid view-change
    /// messages for view v + 1 from other replicas, it multicasts a new-view message" (section
    /// 4.4). With MACs, 2f - 1 other replicas also have to acknowledge each of them.
    pub(super) fn begin_view(&mut self, out: &mut Outbox) {
        let view = self.disk.view;
        let macs = self.options.auth == Authentication::Macs;
        let acks = self.quorum().saturating_sub(2);
        let valid = self.changes.iter().flatten().filter(|change| {
            change.body().view == view
                && (!macs || change.sender() == self.me || self.is_acknowledged(change, acks))
        });
        let changes: Vec<Change> = valid.map(Arc::clone).collect();
        if changes.len() < self.quorum() {
            return;
        }
        let Some(plan) = self.plan(&changes) else { return };
        explain::applied(Rule::BeginView);
        let start = plan.start;
        let sealed = self.announce_new_view(changes, plan, out);
        self.enter_view(sealed, start, out);
    }

    /// NEW-VIEW, at a backup: "a backup accepts a new-view message for view v + 1 if it is signed
    /// properly, if the view-change messages it contains are valid for view v + 1, and if the set
    /// O is correct; it verifies the correctness of O by performing a computation similar to the
    /// one used by the primary to create O" (section 4.4).
    pub(super) fn on_new_view(&mut self, sealed: Arc<Sealed<NewView>>, out: &mut Outbox) {
        let NewView { view, changes, .. } = sealed.body();
        let view = *view;
        if self.has_begun(view) {
            return out.ignore("a new view that is over or has already begun");
        }
        if sealed.sender() != self.primary_of(view) {
            return out.ignore("a new view from a replica that is not its primary");
        }
        let by: Replicas = changes.iter().map(|change| change.sender()).collect();
        let is_valid =
            |change: &Change| change.body().view == view && self.is_replica(change.sender());
        if !changes.iter().all(is_valid) || by.len() != changes.len() || by.len() < self.quorum() {
            return self.refuse(view, refusals::FEW_CHANGES, out);
        }
        let doubtful = changes.iter().filter(|change| !self.is_genuine(change));
        let doubtful: Vec<&Change> = doubtful.collect();
        if !doubtful.is_empty() {
            if self.options.auth == Authentication::Signatures {
                return self.refuse(view, refusals::BAD_CHANGE, out);
            }
            return self.ask_about(&doubtful, &sealed, out);
        }
        let Some(plan) = self.plan(changes) else {
            let why = "a new view whose view changes do not settle what to keep";
            return self.refuse(view, why, out);
        };
        if !self.follows(&plan, sealed.body()) && !self.options.acts(Mutant::NewViewUnchecked) {
            return self.refuse(view, refusals::WRONG_CHOICE, out);
        }
        explain::applied(Rule::AcceptNewView);
        self.enter_view(sealed, plan.start, out);
    }

    /// With MACs, a replica cannot check view changes that it has not received itself. So it asks the others
    /// once whether they have, and keeps the new view until they answer.
    fn ask_about(&mut self, doubtful: &[&Change], sealed: &Arc<Sealed<NewView>>, out: &mut Outbox) {
        if self.unproven.as_ref().map(|known| known.content()) == Some(sealed.content()) {
            return explain::reached();
        }
        for change in doubtful {
            let (view, of, digest) = (sealed.body().view, change.sender(), change.content());
            self.announce(Message::Note, Note::Query { view, of, digest }, out);
        }
        self.unproven = Some(Arc::clone(sealed));
    }

    #[track_caller]
    fn refuse(&self, view: u64, why: &'static str, out: &mut Outbox) {
        out.milestone(Milestone::NewViewRefused { view, by: self.primary_of(view) });
        out.ignore(why);
    }

    /// Whether a view change in a new view is from its sender: it also arrived directly, or its own
    /// seal is valid, or, with MACs, f + 1 others acknowledge it, so that a correct one does.
    fn is_genuine(&self, change: &Change) -> bool {
        let own = self.changes[change.sender().index()].as_ref();
        if own.is_some_and(|own| own.content() == change.content()) {
            return true;
        }
        let macs = self.options.auth == Authentication::Macs;
        let acknowledged = macs && self.is_acknowledged(change, self.faults() + 1);
        (acknowledged || self.is_from_sender(change)) && self.is_proven(change.body())
    }

    /// Whether the pre-prepares of a new view match the plan.
    fn follows(&self, plan: &Plan, new_view: &NewView) -> bool {
        let expected = (plan.start.seq + 1..).zip(&plan.chosen);
        new_view.pre_prepares.len() == plan.chosen.len()
            && new_view.pre_prepares.iter().zip(expected).all(|(sealed, (seq, (digest, _)))| {
                let ordered = sealed.body();
                (ordered.view, ordered.seq, ordered.digest) == (new_view.view, seq, *digest)
                    && sealed.sender() == self.primary_of(new_view.view)
                    && self.is_from_sender(sealed)
                    && ordered.has_right_digest()
            })
    }

    /// The view begins at this replica. It accepts the pre-prepares of the new view, and a backup
    /// sends prepares for them. The replicas also agree again on numbers that this one has
    /// executed, for those that have not. This replica does not execute them again.
    fn enter_view(&mut self, sealed: Arc<Sealed<NewView>>, start: Checkpoint, out: &mut Outbox) {
        let NewView { view, changes, pre_prepares } = sealed.body();
        // The new view may be the response to a status, or the replica has never asked for it.
        let had_asked = self.lag.asked_at.is_some() && sealed.sender() != self.me;
        self.lag.has_joined_late = had_asked || self.disk.view < *view;
        let is_late = self.missed_a_view() || (self.lag.hurries && self.lag.has_joined_late);
        self.set_view(*view, Some(Arc::clone(&sealed)), out);
        self.acks.clear();
        let nulls = pre_prepares.iter().filter(|sealed| sealed.body().request.is_none());
        out.milestone(Milestone::ViewEntered {
            view: *view,
            primary: self.is_primary(),
            chosen: pre_prepares.len() as u32,
            nulls: nulls.count() as u32,
        });
        explain::note("view_entered", || {
            let voters: Vec<_> = changes.iter().map(|change| change.sender()).collect();
            let chosen = pre_prepares.iter().map(|sealed| sealed.body());
            let chosen = chosen.map(|it| json!({ "seq": it.seq, "digest": it.digest }));
            json!({ "voters": voters, "start": start.seq, "chosen": chosen.collect::<Vec<_>>() })
        });
        self.disk.last_assigned = pre_prepares.last().map_or(start.seq, |last| last.body().seq);
        self.start_from(start, changes, out);
        self.disk.last_assigned = self.disk.last_assigned.max(self.low());
        self.accept_chosen(out);
        self.process_early(out);
        self.relay_waiting(out);
        self.watch_primary(out);
        self.start_status_timer(out);
        if is_late {
            // The others are ahead, and their earlier messages are lost here: ask for them.
            self.announce_status(out);
        }
    }

    /// Adopts the checkpoint that a new view starts from. With MACs, only f + 1 replicas need to
    /// report it, so it may be at one correct replica alone. If that replica discarded its log, no
    /// later view could start: not from this checkpoint, and not from an earlier one. So the window
    /// moves only if f + 1 correct replicas have the checkpoint. Otherwise the replicas fetch it,
    /// and it becomes stable like any other.
    fn start_from(&mut self, start: Checkpoint, changes: &[Change], out: &mut Outbox) {
        self.disk.start = start;
        if start.seq <= self.low() {
            return;
        }
        let has_start = changes.iter().filter(|change| {
            let ViewChange { stable, checkpoints, .. } = change.body();
            *stable == start || checkpoints.contains(&start)
        });
        let from: Replicas = has_start.map(|change| change.sender()).collect();
        let mut stable_at = changes.iter().filter(|change| change.body().stable == start);
        if self.options.auth == Authentication::Signatures
            || from.len() >= self.quorum()
            || stable_at.clone().count() > self.faults()
        {
            let proof = stable_at.next().map_or(Vec::new(), |change| change.body().proof.clone());
            self.move_window(start, proof, from, out);
        } else if self.disk.executed < start.seq {
            self.fetch(start, from, out);
        }
    }

    /// Accepts the pre-prepares of the new view that lie in the window and are not in the log yet.
    pub(super) fn accept_chosen(&mut self, out: &mut Outbox) {
        let Some(new_view) = self.disk.new_view.clone() else { return };
        for ordered in &new_view.body().pre_prepares {
            let seq = ordered.body().seq;
            if self.in_window(seq) && self.slot(seq).is_none_or(|slot| slot.pre_prepare.is_none()) {
                self.accept(Arc::clone(ordered), out);
            }
        }
    }

    /// In a new view, the primary assigns numbers to the waiting requests. A backup relays them to
    /// the primary, which may not know them.
    fn relay_waiting(&mut self, out: &mut Outbox) {
        if self.is_primary() {
            return self.order_waiting(out);
        }
        for request in self.waiting.iter().filter(|request| !self.has_number(request.id())) {
            self.send(self.primary(), Message::Relay(Arc::clone(request)), out);
        }
    }

    /// Whether a view has begun here, or is over.
    pub(super) fn has_begun(&self, view: u64) -> bool {
        view < self.disk.view || (view == self.disk.view && !self.disk.changing)
    }

    /// Whether a list of kept messages has room for another one. Each sender has its own share of the
    /// space, so that a faulty one cannot fill that of others.
    pub(super) fn has_room(&self, kept: &[Message], message: &Message) -> bool {
        let most = 3 * (self.options.window as usize).min(64);
        kept.iter().filter(|kept| kept.sender() == message.sender()).count() < most
    }

    /// Keeps a message of a view that has not begun here, since others may have begun it.
    pub(super) fn keep_early(&mut self, message: Message, out: &mut Outbox) {
        explain::reached();
        if self.has_room(&self.early, &message) {
            self.early.push(message);
            self.start_status_timer(out);
        } else {
            out.ignore("too many messages from a view that has not begun");
        }
    }

    /// Processes the messages that arrived before their view began.
    fn process_early(&mut self, out: &mut Outbox) {
        let epoch = self.disk.view + 1;
        for message in std::mem::take(&mut self.early) {
            match message {
                later if later.epoch() > epoch => self.early.push(later),
                old if old.epoch() < epoch => {}
                current => self.process_kept(current, out),
            }
        }
    }

    /// Processes a message that arrived too early.
    pub(super) fn process_kept(&mut self, message: Message, out: &mut Outbox) {
        match message {
            Message::PrePrepare(sealed) => self.on_pre_prepare(sealed, out),
            Message::Vote(sealed) => self.on_vote(sealed, out),
            _ => {}
        }
    }
}
