//! The transfer of a state to a replica that is behind. As in Castro and Liskov 2002, but one
//! message carries the whole state.

use super::checkpoint::senders;
use super::outbox::Outbox;
use super::state::{Fetching, Pbft};
use super::{Checkpoint, Digest, Message, Milestone, Note, Party, Replicas, Rule, Sealed, State};
use crate::base::{NodeId, explain};
use serde_json::json;
use std::sync::Arc;

impl Pbft {
    /// Asks for the newest state that f + 1 replicas confirm, so that a correct one does, if this
    /// replica is behind it and has not asked for it yet. Returns whether it asks.
    pub(super) fn fetch_newest(&mut self, out: &mut Outbox) -> bool {
        self.newest_agreed().is_some_and(|(checkpoint, from)| self.fetch(checkpoint, from, out))
    }

    /// The newest checkpoint ahead of this replica that f + 1 replicas confirm, and those replicas.
    pub(super) fn newest_agreed(&self) -> Option<(Checkpoint, Replicas)> {
        let ahead = self.announced.range(self.disk.executed + 1..);
        let agreed = ahead.rev().find_map(|(seq, _)| self.agreed(*seq, self.faults() + 1))?;
        Some((*agreed[0].body(), senders(&agreed)))
    }

    /// Asks for a state, unless the replica already asks for this one or a later one. Returns
    /// whether it asks.
    pub(super) fn fetch(
        &mut self,
        checkpoint: Checkpoint,
        from: Replicas,
        out: &mut Outbox,
    ) -> bool {
        if self.fetching.is_some_and(|known| known.checkpoint.seq >= checkpoint.seq) {
            return false;
        }
        self.fetching = Some(Fetching { checkpoint, from, asked: Replicas::default() });
        self.ask_next(out);
        self.start_status_timer(out);
        true
    }

    /// Asks one more replica for the state, each once in a round: first those that confirm it, then
    /// the others. The only replica known to confirm it may be faulty, so all are asked (Castro and
    /// Liskov 2002). The digest shows whether a state is right, so any replica may send it.
    fn ask_next(&mut self, out: &mut Outbox) {
        let (me, all) = (self.me, NodeId::first(self.replicas));
        let Some(fetching) = &mut self.fetching else { return };
        let is_open = |id: &NodeId| *id != me && !fetching.asked.has(*id);
        let Some(next) = fetching.from.iter().chain(all).find(is_open) else { return };
        fetching.asked.add(next);
        let seq = fetching.checkpoint.seq;
        explain::applied(Rule::FetchState);
        explain::note("fetch", || json!({ "seq": seq, "from": next }));
        self.note(next, Note::Fetch { seq }, out);
    }

    /// No state has arrived for a while. Asks the next replica, and after the last one the first
    /// again.
    pub(super) fn ask_again(&mut self, out: &mut Outbox) {
        let others = self.replicas - 1;
        if let Some(fetching) = &mut self.fetching
            && fetching.asked.len() >= others
        {
            fetching.asked = Replicas::default();
        }
        self.ask_next(out);
    }

    /// FETCH: another replica asks for a state.
    pub(super) fn on_fetch(&self, from: NodeId, seq: u64, out: &mut Outbox) {
        let Some((_, state)) = self.disk.checkpoints.get(&seq) else {
            if seq < self.low() {
                self.send_stable_checkpoint(from, out);
                self.send_later_checkpoints(from, out);
            }
            return out.ignore("a request for a state that this node does not have");
        };
        let state = State { seq, state: state.clone() };
        let sealed = self.seal_for(Party::Replica(from), state);
        self.send(from, Message::State(Arc::new(sealed)), out);
    }

    /// A state has arrived. The replica adopts it if it has the confirmed digest.
    pub(super) fn on_state(&mut self, sealed: &Sealed<State>, out: &mut Outbox) {
        let State { seq, state } = sealed.body();
        let Some(fetching) = self.fetching.filter(|known| known.checkpoint.seq == *seq) else {
            return out.ignore("a state that this node did not ask for");
        };
        let digest = Digest::of(state);
        if digest != fetching.checkpoint.digest {
            explain::applied(Rule::RefuseFalseState);
            out.ignore("a state that does not match its digest");
            // Each replica is asked once in a round, so false states do not multiply messages.
            return self.ask_next(out);
        }
        self.fetching = None;
        if *seq <= self.disk.executed {
            return;
        }
        self.disk.state = state.clone();
        self.disk.executed = *seq;
        self.forget_executed();
        out.milestone(Milestone::StateFetched { seq: *seq, digest, from: sealed.sender() });
        self.take_checkpoint(*seq, out);
        self.execute_committed(out);
        self.order_waiting(out);
    }
}
