//! Messages that no correct replica sends. They test what a replica refuses.

use super::{
    Checkpoint, Claim, Digest, Message, NewView, Note, Party, Phase, PrePrepare, Request, Seal,
    Sealed, ViewChange, Vote,
};
use crate::base::{Draws, NodeId, RequestId};
use crate::protocol::machine::KvOp;
use crate::protocol::validate::NUMBER_MAX;
use std::sync::Arc;

/// A message that is malformed or has no valid proof.
pub(super) fn garbage(rng: &mut Draws) -> Message {
    let view = rng.between(0, 5);
    let seq = rng.between(1, 30);
    let huge = rng.between(NUMBER_MAX + 1, u64::MAX);
    let sender = NodeId(rng.between(0, 2) as u16);
    let digest = Digest::of(&rng.bits());
    let vote = |sender, phase, view, seq| {
        let vote = Vote { phase, view, seq, digest };
        Message::Vote(Sealed::bare(sender, vote))
    };
    let order = |view, seq| Sealed::bare(sender, PrePrepare { view, seq, digest, request: None });
    let change = |view, claims: &[(u64, u64)]| {
        let claim =
            |&(view, seq): &(u64, u64)| Claim { seq, view, digest, request: None, proof: None };
        let change = ViewChange {
            view,
            stable: Checkpoint::default(),
            proof: Vec::new(),
            checkpoints: Vec::new(),
            prepared: claims.iter().map(claim).collect(),
            pre_prepared: Vec::new(),
        };
        Sealed::bare(sender, change)
    };
    let note = |note| Message::Note(Sealed::bare(sender, note));
    match rng.between(0, 13) {
        0 => vote(NodeId(200), Phase::Prepare, view, seq),
        1 => vote(sender, Phase::Prepare, huge, seq),
        2 => vote(sender, Phase::Commit, view, 0),
        3 => vote(sender, Phase::Commit, view, seq),
        4 => Message::PrePrepare(order(view, huge)),
        5 => Message::PrePrepare(order(view, seq)),
        6 => Message::ViewChange(change(0, &[])),
        7 => Message::ViewChange(change(view + 1, &[(view + 1, seq)])),
        8 => Message::ViewChange(change(9, &[(1, 4), (1, 3)])),
        9 => {
            let view = view + 1;
            let (changes, pre_prepares) = (vec![change(view, &[]); 200], vec![order(view, seq)]);
            Message::NewView(Sealed::bare(sender, NewView { view, changes, pre_prepares }))
        }
        10 => Message::Checkpoint(Sealed::bare(sender, Checkpoint { seq: 0, digest })),
        11 => note(Note::Ack { view, of: NodeId(99), digest }),
        12 => note(Note::Fetch { seq }),
        _ => {
            let id = RequestId { client: 0, serial: huge };
            let seal = Seal::bare(Party::Client(0), digest);
            let request = Request::new(id, KvOp::Get("x".into()), Arc::new(seal));
            Message::Relay(Arc::new(request))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::pbft::{Authentication, Keys};
    use crate::protocol::validate::{assert_garbage_is_refused, ensure};

    #[test]
    fn all_garbage_is_refused() {
        let keys = Keys::of(1, 4, Authentication::Macs);
        assert_garbage_is_refused(9, 8, |message: &Message| {
            message.validate(4, 20)?;
            ensure(message.is_authentic(&keys, NodeId(3)), "an invalid proof")
        });
    }
}
