//! Retransmission (Castro and Liskov 2002). A replica that waits for something and sees no progress
//! says what it has, and the others send what it lacks. If nothing is lost, nobody asks.
//!
//! A replica that has missed all messages about a number waits for nothing. In the paper, all replicas
//! send their status periodically. Here a replica sends it only to those that have not been heard of
//! for its last number, so an idle cluster is silent once all have it.

use super::lag::{Place, Progress};
use super::outbox::Outbox;
use super::{Message, Note, Pbft, Replicas, Rule, Timer};
use crate::base::{Micros, NodeId, explain};
use std::sync::Arc;

/// A replica sends the messages of at most this many numbers again at once.
const SENT_AGAIN: u64 = 8;

/// How often the time doubles between two statuses to a replica that does not respond.
const PROBE_DOUBLINGS_MAX: u32 = 3;

impl Pbft {
    /// Starts the status timer if something is missing here or may be missing elsewhere, and it does not run.
    pub(super) fn start_status_timer(&mut self, out: &mut Outbox) {
        if self.status_timer_is_set && self.lag.probes == 0 {
            return;
        }
        let mut delay = self.options.status;
        if self.lacks_something() {
            self.lag.probes = 0;
        } else if self.status_timer_is_set {
            return;
        } else if self.is_far_behind() {
            // Before version 3, such a replica first waits for the others' next checkpoint.
            (delay, self.lag.probes) = (self.options.view_timeout, 1);
        } else if self.may_be_behind().next().is_some() {
            delay = Micros(delay.0 << self.lag.probes.min(PROBE_DOUBLINGS_MAX));
            self.lag.probes = self.lag.probes.saturating_add(1);
        } else {
            return;
        }
        self.status_timer_is_set = true;
        self.progress_at_status = self.progress();
        out.set_timer(Timer::Status, delay);
    }

    #[track_caller]
    pub(super) fn stop_status_timer(&mut self, out: &mut Outbox) {
        (self.status_timer_is_set, self.lag.probes) = (false, 0);
        out.cancel_timer(Timer::Status);
    }

    fn lacks_something(&self) -> bool {
        self.disk.changing
            || !self.waiting.is_empty()
            || self.missed_a_view()
            || self.lacks_checkpoint()
            || self.has_open_number()
            || (self.lag.hurries && self.is_passed())
    }

    /// Whether others have a checkpoint that this replica has not reached. More than f have to say
    /// so, since faulty replicas may name numbers that never come.
    fn lacks_checkpoint(&self) -> bool {
        let ahead = self.announced.range(self.executed() + 1..).flat_map(|(_, all)| all);
        let ahead: Replicas = ahead.map(|sealed| sealed.sender()).collect();
        self.fetching.is_some() || self.executed() < self.low() || ahead.len() > self.faults()
    }

    /// Whether the log has a number in use that is not executed.
    fn has_open_number(&self) -> bool {
        let done = self.executed().saturating_sub(self.low()) as usize;
        self.disk.slots.iter().skip(done).any(|slot| slot.is_in_use(self.faults()))
    }

    /// Whether more than f replicas have named a later view or number.
    pub(super) fn is_passed(&self) -> bool {
        self.lag.is_passed(self.place(), self.faults())
    }

    /// The other replicas that may not know of this one's view or of its last number.
    fn may_be_behind(&self) -> impl Iterator<Item = NodeId> {
        self.lag.before(self.place()).filter(|id| self.lag.keeps_in_step && *id != self.me)
    }

    /// Whether more than f replicas send messages of later views. Then such a view has begun
    /// without this replica.
    pub(super) fn missed_a_view(&self) -> bool {
        let senders: Replicas = self.early.iter().filter_map(Message::sender).collect();
        senders.len() > self.faults()
    }

    pub(super) fn progress(&self) -> Progress {
        (self.disk.view, self.disk.changing, self.disk.executed)
    }

    fn place(&self) -> Place {
        (self.disk.view, self.disk.executed)
    }

    /// Messages can be lost. A replica that lacks something, and has made no progress since it set the timer,
    /// asks the others. Otherwise it tells its status to those that may be behind.
    pub(super) fn on_status_timer(&mut self, out: &mut Outbox) {
        explain::reached();
        self.status_timer_is_set = false;
        if !self.lacks_something() && !self.is_far_behind() {
            for replica in self.may_be_behind().collect::<Replicas>().iter() {
                explain::applied(Rule::TellSilentReplica);
                self.send_status(replica, out);
            }
        } else if self.progress_at_status == self.progress() {
            self.ask_for_missing(out);
        }
        self.start_status_timer(out);
    }

    /// Asks the others for what this replica lacks.
    pub(super) fn ask_for_missing(&mut self, out: &mut Outbox) {
        self.lag.hurries |= self.is_far_behind();
        // If the unproven new view arrives again, the replica may ask about it again.
        self.unproven = None;
        // No replica may have the requested state any more, but a later one.
        if !self.fetch_newest(out) {
            self.ask_again(out);
        }
        if self.disk.changing
            && let Some(own) = &self.disk.view_change
        {
            self.broadcast(Message::ViewChange(Arc::clone(own)), out);
        }
        explain::applied(Rule::AskAgain);
        self.announce_status(out);
    }

    fn status(&self) -> Note {
        let (view, active, executed) = (self.disk.view, self.is_active(), self.executed());
        Note::Status { view, active, stable: self.low(), executed }
    }

    /// Tells all others what this replica has.
    pub(super) fn announce_status(&mut self, out: &mut Outbox) {
        self.lag.addressed = NodeId::first(self.replicas).collect();
        self.lag.asked_at = Some(self.progress());
        self.lag.batch_end = Some(self.executed() + SENT_AGAIN);
        self.announce(Message::Note, self.status(), out);
    }

    /// Tells one replica what this one has.
    fn send_status(&mut self, to: NodeId, out: &mut Outbox) {
        self.lag.addressed.add(to);
        self.note(to, self.status(), out);
    }

    /// STATUS: another replica says what it has. This one sends the rest, and then its own status.
    pub(super) fn on_status(
        &mut self,
        from: NodeId,
        view: u64,
        active: bool,
        stable: u64,
        executed: u64,
        out: &mut Outbox,
    ) {
        explain::reached();
        self.lag.note(from, (view, executed));
        if stable < self.low() {
            self.send_stable_checkpoint(from, out);
        }
        self.send_later_checkpoints(from, out);
        if view < self.disk.view || (view == self.disk.view && !active) {
            self.send_view(from, out);
        }
        if view == self.disk.view && active && !self.disk.changing {
            explain::applied(Rule::SendAgain);
            self.lag.was_asked |= executed < self.executed();
            self.send_log_again(from, executed, out);
        }
        // The sender makes no progress, and may need this replica's vote.
        if !self.lag.hurries && self.is_far_behind() {
            self.ask_for_missing(out);
        }
        // A status that follows this replica's own counts as the response, so that the exchange ends.
        let is_response = self.lag.addressed.has(from);
        self.lag.addressed.remove(from);
        let has_left = view > self.disk.view && !active;
        if self.lag.keeps_in_step && !is_response && !has_left {
            self.send_status(from, out);
        }
    }

    /// Sends one replica what began this replica's view, or its view change if the view has not
    /// begun.
    fn send_view(&self, to: NodeId, out: &mut Outbox) {
        if !self.disk.changing {
            if let Some(new_view) = &self.disk.new_view {
                self.send(to, Message::NewView(Arc::clone(new_view)), out);
            }
        } else if let Some(change) = &self.disk.view_change {
            self.send(to, Message::ViewChange(Arc::clone(change)), out);
            if to == self.primary() {
                self.acknowledge_again(out);
            }
        }
    }

    /// Sends one replica what it may lack about the numbers after `executed`.
    fn send_log_again(&self, to: NodeId, executed: u64, out: &mut Outbox) {
        let first = executed.max(self.low()) + 1;
        let last = self.last_slot().min(executed.saturating_add(SENT_AGAIN));
        for slot in (first..=last).filter_map(|seq| self.slot(seq)) {
            if let Some(sealed) = &slot.pre_prepare
                && (slot.prepared || sealed.sender() == self.me)
                && sealed.sender() != to
            {
                self.send(to, Message::PrePrepare(Arc::clone(sealed)), out);
            }
            let votes = slot.prepares.iter().chain(&slot.commits);
            for own in votes.filter(|vote| vote.sender() == self.me) {
                self.send(to, Message::Vote(Arc::clone(own)), out);
            }
        }
    }
}
