//! Checkpoints and the watermarks that follow them (section 4.3).

use super::outbox::Outbox;
use super::{Authentication, Checkpoint, Digest, Message, Milestone, Pbft, Replicas, Sealed};
use crate::base::{NodeId, explain};
use serde_json::json;
use std::sync::Arc;

type Announcement = Arc<Sealed<Checkpoint>>;

impl Pbft {
    /// Section 4.3: a replica takes a checkpoint "when a request with a sequence number divisible
    /// by some constant is executed", and announces it to all.
    pub(super) fn take_checkpoint(&mut self, seq: u64, out: &mut Outbox) {
        let digest = Digest::of(&self.disk.state);
        self.disk.checkpoints.insert(seq, (digest, self.disk.state.clone()));
        out.milestone(Milestone::CheckpointTaken { seq, digest });
        let own = self.announce(Message::Checkpoint, Checkpoint { seq, digest }, out);
        if seq > self.low() {
            self.announced.entry(seq).or_default().push(own);
            self.check_stable(seq, out);
        }
    }

    /// CHECKPOINT (section 4.3): another replica announces the digest of its state. A quorum of equal digests
    /// makes the checkpoint stable.
    pub(super) fn on_checkpoint(&mut self, sealed: Announcement, out: &mut Outbox) {
        explain::reached();
        let (seq, sender) = (sealed.body().seq, sealed.sender());
        if !seq.is_multiple_of(u64::from(self.options.checkpoint_interval)) {
            return out.ignore("a checkpoint at a number where none is due");
        }
        if seq <= self.low() {
            // The checkpoint is stable already.
            return;
        }
        if self.announced.get(&seq).is_some_and(|all| has_sender(all, sender)) {
            return out.ignore("a checkpoint that this node already has");
        }
        if seq > self.high() && !self.make_room_beyond_window(seq, sender) {
            return out.ignore("a checkpoint older than the ones that this node has");
        }
        self.announced.entry(seq).or_default().push(sealed);
        self.check_stable(seq, out);
        if seq > self.high() {
            self.fetch_newest(out);
        }
        self.start_status_timer(out);
    }

    /// Beyond the window, a replica keeps only the newest checkpoints of each sender: as many as a
    /// correct sender has at a time, since the last one that two replicas share need not be the
    /// newest of either. Discards the sender's oldest if `seq` is newer. Returns whether there is
    /// room for `seq`.
    fn make_room_beyond_window(&mut self, seq: u64, sender: NodeId) -> bool {
        let most = (self.options.window / self.options.checkpoint_interval) as usize + 1;
        let beyond = self.announced.range(self.high() + 1..);
        let own = beyond.filter(|(_, all)| has_sender(all, sender));
        let own: Vec<u64> = own.map(|(seq, _)| *seq).collect();
        if own.len() < most {
            return true;
        }
        if seq < own[0] {
            return false;
        }
        if let Some(all) = self.announced.get_mut(&own[0]) {
            all.retain(|known| known.sender() != sender);
        }
        self.announced.retain(|_, all| !all.is_empty());
        true
    }

    /// The announcements of `needed` or more replicas that agree on a checkpoint, if there are any.
    pub(super) fn agreed(&self, seq: u64, needed: usize) -> Option<Vec<Announcement>> {
        let all = self.announced.get(&seq)?;
        let agreed = all.iter().find_map(|one| {
            let same = all.iter().filter(|other| other.body() == one.body());
            let same: Vec<_> = same.map(Arc::clone).collect();
            (same.len() >= self.options.checkpoint_quorum(needed)).then_some(same)
        })?;
        explain::left_out(|| agreed.len() < needed);
        Some(agreed)
    }

    /// Section 4.3: "a replica collects checkpoint messages until it has 2f + 1 of them for
    /// sequence number n with the same digest signed by different replicas".
    fn check_stable(&mut self, seq: u64, out: &mut Outbox) {
        if let Some(proof) = self.agreed(seq, self.quorum()) {
            let (checkpoint, from) = (*proof[0].body(), senders(&proof));
            let (primary, Checkpoint { seq, digest }) = (self.is_primary(), checkpoint);
            out.milestone(Milestone::Stable { seq, digest, primary });
            explain::note("stable", || json!({ "voters": from.iter().collect::<Vec<_>>() }));
            self.move_window(checkpoint, proof, from, out);
            self.accept_chosen(out);
            self.order_waiting(out);
        }
    }

    /// Section 4.3: "a checkpoint with a proof becomes stable and the replica discards all
    /// pre-prepare, prepare, and commit messages with sequence number less than or equal to n". A
    /// replica that has not executed n asks the replicas in `from` for the state.
    pub(super) fn move_window(
        &mut self,
        checkpoint: Checkpoint,
        proof: Vec<Announcement>,
        from: Replicas,
        out: &mut Outbox,
    ) {
        let Checkpoint { seq, digest } = checkpoint;
        if seq <= self.low() {
            return;
        }
        let past = ((seq - self.low()) as usize).min(self.disk.slots.len());
        self.disk.slots.drain(..past);
        self.disk.stable = checkpoint;
        self.disk.stable_proof = match self.options.auth {
            Authentication::Signatures => proof,
            Authentication::Macs => Vec::new(),
        };
        self.disk.last_assigned = self.disk.last_assigned.max(seq);
        self.disk.checkpoints.retain(|at, (own, _)| *at > seq || (*at == seq && *own == digest));
        self.announced.retain(|at, _| *at > seq);
        if self.disk.executed < seq {
            self.fetch(checkpoint, from, out);
        } else {
            self.execute_committed(out);
        }
    }

    /// Sends one replica the last stable checkpoint.
    pub(super) fn send_stable_checkpoint(&self, to: NodeId, out: &mut Outbox) {
        let stable = self.disk.stable;
        for sealed in &self.disk.stable_proof {
            self.send(to, Message::Checkpoint(Arc::clone(sealed)), out);
        }
        // A replica announces only a checkpoint whose state it has.
        if self.disk.stable_proof.is_empty() && self.disk.checkpoints.contains_key(&stable.seq) {
            self.send(to, Message::Checkpoint(Arc::new(self.seal(stable))), out);
        }
    }

    /// Sends one replica this replica's checkpoints after the last stable one.
    pub(super) fn send_later_checkpoints(&self, to: NodeId, out: &mut Outbox) {
        let all = self.announced.values().flatten();
        for own in all.filter(|known| known.sender() == self.me) {
            self.send(to, Message::Checkpoint(Arc::clone(own)), out);
        }
    }
}

fn has_sender(all: &[Announcement], sender: NodeId) -> bool {
    all.iter().any(|known| known.sender() == sender)
}

pub(super) fn senders(proof: &[Announcement]) -> Replicas {
    proof.iter().map(|sealed| sealed.sender()).collect()
}
