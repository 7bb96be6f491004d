//! Checkpoints, watermarks and state transfer (section 4.3).

use super::desk::{Desk, is, macs, node, put};
use std::sync::Arc;
use synod::protocol::pbft::{
    Checkpoint, Digest, Message, Milestone, Misbehaviour, Note, Options, Phase, Sealed, Timer,
};

pub fn small(options: Options) -> Options {
    Options { checkpoint_interval: 2, window: 4, ..options }
}

pub fn checkpoint(desk: &Desk, sender: usize, seq: u64, digest: Digest) -> Message {
    let checkpoint = Checkpoint { seq, digest };
    Message::Checkpoint(Arc::new(Sealed::to_all(&desk.keys(), node(sender), checkpoint)))
}

/// The primary assigns no number beyond the high watermark, and goes on once that moves.
#[test]
fn numbers_stay_in_the_window() {
    let mut desk = Desk::new(4, small(macs()));
    for client in 0..7 {
        desk.ask(0, client, 1, put("x", 1));
    }
    let ordered = |desk: &Desk| desk.count(0, "ordered");
    assert_eq!(ordered(&desk), 4, "L numbers after the last stable checkpoint");
    desk.deliver_all();
    assert_eq!((ordered(&desk), desk.executed()), (7, vec![7; 4]));
    assert_eq!(desk.cores[2].low(), 6);
}

/// Section 4.3: a checkpoint is stable once 2f + 1 replicas have announced the same one.
#[test]
fn a_checkpoint_is_stable_with_a_quorum() {
    for options in [Options::default(), macs()] {
        let mut desk = Desk::new(4, small(options));
        for serial in 1..=2 {
            desk.ask(0, 0, serial, put("x", serial as i64));
            desk.deliver(|envelope| is(envelope, &["Checkpoint"]));
        }
        assert_eq!(desk.executed(), [2; 4]);
        let own = desk.facts.iter().find_map(|(who, fact)| match fact {
            Milestone::CheckpointTaken { seq: 2, digest } => (*who == node(3)).then_some(*digest),
            _ => None,
        });
        let digest = own.expect("node 3 has taken one");
        let other = Digest::of(&"another state");
        for (sender, digest, low) in [(1, digest, 0), (1, digest, 0), (2, other, 0), (0, digest, 2)]
        {
            let message = checkpoint(&desk, sender, 2, digest);
            desk.hand(0, 3, message);
            assert_eq!(desk.cores[3].low(), low, "{sender}");
        }
        // The log up to there is deleted.
        let request = desk.request(0, 1, put("x", 1));
        let late = desk.vote(1, Phase::Commit, 0, 2, &request);
        desk.hand(0, 3, late);
        assert!(desk.dropped("a number outside the window"));
        let odd = checkpoint(&desk, 1, 3, digest);
        desk.hand(0, 3, odd);
        assert!(desk.dropped("a checkpoint at a number where none is due"));
    }
}

/// A replica that is behind copies a state that others confirm, if the digest matches.
#[test]
fn a_replica_that_is_behind_copies_a_state() {
    for options in [Options::default(), macs()] {
        let mut desk = Desk::new(4, small(options));
        for serial in 1..=9 {
            desk.ask(0, 0, serial, put("x", serial as i64));
            desk.deliver(|envelope| envelope.1 == node(3));
        }
        assert_eq!(desk.executed(), [9, 9, 9, 0]);
        desk.conduct(1, &[Misbehaviour::FalseCheckpoint]);
        // Number 10 shows it how far the others are.
        desk.ask(0, 0, 10, put("x", 10));
        desk.deliver_all();
        assert!(
            desk.ignored.contains(&"a state that does not match its digest")
                || desk.cores[3].executed() == 10
        );
        for _ in 0..4 {
            if desk.timers[3].contains_key(&Timer::Status) {
                desk.fire(3, Timer::Status);
                desk.deliver_all();
            }
        }
        assert_eq!(desk.executed(), [10; 4]);
        assert_eq!(desk.count(3, "state_fetched"), 1);
        assert_eq!(desk.cores[3].machine(), desk.cores[0].machine());
        // Like the others, it can reply again to an earlier request.
        desk.replies.clear();
        desk.ask(3, 0, 10, put("x", 10));
        assert_eq!(desk.replies.len(), 1);
    }
}

/// A replica copies no state with another digest than the confirmed one.
#[test]
fn a_replica_refuses_a_false_state() {
    let mut desk = Desk::new(4, small(macs()));
    desk.conduct(1, &[Misbehaviour::FalseCheckpoint]);
    for serial in 1..=4 {
        desk.ask(0, 0, serial, put("x", serial as i64));
        desk.deliver(|envelope| envelope.1 == node(3));
    }
    // Node 3 asks node 1 first, since node 1 has confirmed the right state.
    let digest = desk.facts.iter().find_map(|(who, fact)| match fact {
        Milestone::CheckpointTaken { seq: 4, digest } => (*who == node(0)).then_some(*digest),
        _ => None,
    });
    let digest = digest.expect("node 0 has taken one");
    for sender in [1, 2] {
        let message = checkpoint(&desk, sender, 4, digest);
        let said = desk.hand(0, 3, message);
        desk.in_flight.extend(said);
    }
    desk.fire(3, Timer::Status);
    assert!(
        desk.in_flight.iter().any(|envelope| is(envelope, &["Fetch"]) && envelope.1 == node(1))
    );
    desk.deliver_all();
    assert!(desk.ignored.contains(&"a state that does not match its digest"));
    assert_eq!((desk.cores[3].executed(), desk.cores[3].machine().value("x")), (4, Some(4)));
}

/// A replica may have the proof of a checkpoint but not its state. Then it does not announce the
/// checkpoint: with MACs, others would conclude that it has the state.
#[test]
fn no_replica_announces_a_state_that_it_lacks() {
    let mut desk = Desk::new(4, small(macs()));
    for serial in 1..=4 {
        desk.ask(0, 0, serial, put("x", serial as i64));
        desk.deliver(|envelope| envelope.1 == node(3));
    }
    let taken = |desk: &Desk, id: usize| {
        desk.facts.iter().find_map(|(who, fact)| match fact {
            Milestone::CheckpointTaken { seq: 4, digest } => (*who == node(id)).then_some(*digest),
            _ => None,
        })
    };
    let digest = taken(&desk, 0).expect("node 0 has taken one");
    let mut asks = Vec::new();
    for sender in [0, 1, 2] {
        let message = checkpoint(&desk, sender, 4, digest);
        asks.extend(desk.hand(0, 3, message));
    }
    assert_eq!((desk.cores[3].low(), desk.cores[3].executed()), (4, 0));
    let status = |desk: &Desk| {
        let status = Note::Status { view: 0, active: true, stable: 0, executed: 0 };
        Message::Note(Arc::new(Sealed::to_all(&desk.keys(), node(1), status)))
    };
    let question = status(&desk);
    let answers = desk.hand(0, 3, question);
    assert!(answers.iter().all(|envelope| is(envelope, &["Status"])), "{answers:?}");
    // Once it has the state, it announces the checkpoint.
    desk.in_flight.extend(asks);
    desk.deliver_all();
    assert_eq!(taken(&desk, 3), Some(digest));
    let question = status(&desk);
    let answers = desk.hand(0, 3, question);
    assert!(answers.iter().any(|envelope| is(envelope, &["Checkpoint"])));
}
