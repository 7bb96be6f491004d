//! Retransmission (Castro and Liskov 2002). A replica that waits for something and sees no progress
//! says what it has, and the others send what it lacks. If nothing is lost, nobody asks.

use super::outbox::Outbox;
use super::{Message, Note, Pbft, Replicas, Timer};
use crate::base::{NodeId, explain};
use std::sync::Arc;

/// A replica sends the messages of at most this many numbers again at once.
const SENT_AGAIN: u64 = 8;

impl Pbft {
    /// Starts the status timer if something is missing and it does not run.
    pub(super) fn start_status_timer(&mut self, out: &mut Outbox) {
        if !self.status_timer_is_set && self.lacks_something() {
            self.status_timer_is_set = true;
            self.progress_at_status = self.progress();
            out.set_timer(Timer::Status, self.options.status);
        }
    }

    fn lacks_something(&self) -> bool {
        self.disk.changing
            || self.missed_a_view()
            || !self.waiting.is_empty()
            || self.fetching.is_some()
            || self.is_behind()
    }

    /// Whether others have reached numbers that this replica has not executed. More than f have to
    /// say so, since faulty replicas may name numbers that never come.
    fn is_behind(&self) -> bool {
        let (executed, faults) = (self.disk.executed, self.faults());
        let ahead = self.announced.range(executed + 1..).flat_map(|(_, all)| all);
        let ahead: Replicas = ahead.map(|sealed| sealed.sender()).collect();
        let done = executed.saturating_sub(self.low()) as usize;
        let mut open = self.disk.slots.iter().skip(done);
        executed < self.low() || ahead.len() > faults || open.any(|slot| slot.is_in_use(faults))
    }

    /// Whether more than f replicas send messages of later views. Then such a view has begun
    /// without this replica.
    pub(super) fn missed_a_view(&self) -> bool {
        let senders: Replicas = self.early.iter().filter_map(Message::sender).collect();
        senders.len() > self.faults()
    }

    fn progress(&self) -> (u64, bool, u64) {
        (self.disk.view, self.disk.changing, self.disk.executed)
    }

    pub(super) fn on_status_timer(&mut self, out: &mut Outbox) {
        self.status_timer_is_set = false;
        if self.lacks_something() && self.progress_at_status == self.progress() {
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
            explain::rule("ask_again");
            self.announce_status(out);
        }
        self.start_status_timer(out);
    }

    /// Tells all others what this replica has.
    pub(super) fn announce_status(&self, out: &mut Outbox) {
        let status = Note::Status {
            view: self.disk.view,
            active: !self.disk.changing,
            stable: self.low(),
            executed: self.disk.executed,
        };
        self.announce(Message::Note, status, out);
    }

    /// STATUS: another replica waits for something.
    pub(super) fn on_status(
        &self,
        from: NodeId,
        view: u64,
        active: bool,
        stable: u64,
        executed: u64,
        out: &mut Outbox,
    ) {
        if stable < self.low() {
            self.send_stable_checkpoint(from, out);
        }
        self.send_later_checkpoints(from, out);
        if view < self.disk.view || (view == self.disk.view && !active) {
            self.send_view(from, out);
        }
        if view == self.disk.view && active && !self.disk.changing {
            explain::rule("send_again");
            self.send_log_again(from, executed, out);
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
