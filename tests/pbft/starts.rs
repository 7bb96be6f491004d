//! With MACs: the checkpoint and the requests that a new view starts from.

use super::desk::{Desk, Envelope, is, macs, node, put};
use super::windows::{checkpoint, small};
use std::sync::Arc;
use synod::protocol::pbft::{
    Checkpoint, Claim, Digest, Message, NewView, PrePrepare, Sealed, Timer, ViewChange,
};

fn start() -> Checkpoint {
    Checkpoint { seq: 4, digest: Digest::of(&"a state") }
}

fn sends(sent: &[Envelope], kind: &str) -> bool {
    sent.iter().any(|envelope| is(envelope, &[kind]))
}

/// Node 3 has executed nothing and enters view 1. The view starts from checkpoint 4 and keeps
/// number 5, which is beyond node 3's window. The first `holders` nodes report that checkpoint, and
/// the first `stable` nodes call it stable. Returns what node 3 sends.
fn enter(holders: usize, stable: usize) -> (Desk, Vec<Envelope>) {
    let (desk, sent) = offer(holders, stable, holders);
    assert!(has_entered(&desk));
    (desk, sent)
}

fn has_entered(desk: &Desk) -> bool {
    desk.cores[3].view_number() == 1 && desk.cores[3].is_active()
}

/// Offers that view to node 3. The first `witnesses` nodes report number 5.
fn offer(holders: usize, stable: usize, witnesses: usize) -> (Desk, Vec<Envelope>) {
    let mut desk = Desk::new(4, small(macs()));
    let request = desk.request(0, 3, put("x", 3));
    let (seq, digest, request) = (5, request.digest(), Some(request));
    let claim = Claim { seq, view: 0, digest, request: request.clone(), proof: None };
    let change = |sender: usize| {
        let has = sender < holders;
        let claims = Vec::from_iter((sender < witnesses).then(|| claim.clone()));
        let earlier = Checkpoint { seq: 2, digest: Digest::of(&"an earlier state") };
        let change = ViewChange {
            view: 1,
            stable: if sender < stable { start() } else { earlier },
            proof: Vec::new(),
            checkpoints: Vec::from_iter(has.then(start)),
            prepared: claims.clone(),
            pre_prepared: claims,
        };
        Arc::new(Sealed::to_all(&desk.keys(), node(sender), change))
    };
    let kept = Sealed::to_all(&desk.keys(), node(1), PrePrepare { view: 1, seq, digest, request });
    let changes = (0..3).map(change).collect();
    let new_view = NewView { view: 1, changes, pre_prepares: vec![Arc::new(kept)] };
    let sealed = Sealed::to_all(&desk.keys(), node(1), new_view);
    let sent = desk.hand(1, 3, Message::NewView(Arc::new(sealed)));
    (desk, sent)
}

#[test]
fn the_window_moves_only_if_f_plus_one_correct_replicas_have_the_checkpoint() {
    for (holders, stable, low) in [(2, 0, 0), (2, 1, 0), (2, 2, 4), (3, 0, 4)] {
        let (desk, sent) = enter(holders, stable);
        assert_eq!(desk.cores[3].low(), low, "{holders} have it, {stable} as stable");
        assert_eq!(sends(&sent, "Prepare"), low == 4);
        assert!(sends(&sent, "Fetch"));
    }
}

#[test]
fn a_primary_cannot_assign_numbers_before_the_start_again() {
    let (mut desk, _) = enter(2, 1);
    let other = desk.request(1, 1, put("y", 1));
    let order = desk.order(1, 1, 4, &other);
    assert!(!sends(&desk.hand(1, 3, order), "Prepare"));
    assert!(desk.dropped("a number outside the window"));
}

#[test]
fn kept_numbers_are_accepted_when_the_window_reaches_them() {
    let (mut desk, _) = enter(2, 1);
    for sender in 0..3 {
        let announcement = checkpoint(&desk, sender, 4, start().digest);
        assert_eq!(sends(&desk.hand(sender, 3, announcement), "Prepare"), sender == 2);
    }
}

#[test]
fn a_restarted_replica_fetches_the_checkpoint_again() {
    let (mut desk, _) = enter(2, 1);
    desk.restart(3);
    desk.in_flight.clear();
    desk.fire(3, Timer::Status);
    assert!(desk.in_flight.iter().any(|envelope| is(envelope, &["Fetch"])));
}

/// Condition A2 of Castro and Liskov 2002: f liars alone cannot make up a request.
#[test]
fn a_new_view_keeps_a_request_only_if_f_plus_one_replicas_have_pre_prepared_it() {
    for witnesses in [1, 2] {
        let (desk, _) = offer(3, 3, witnesses);
        assert_eq!(has_entered(&desk), witnesses == 2, "{witnesses}");
    }
}
