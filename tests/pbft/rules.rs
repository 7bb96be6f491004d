//! One test for each rule of Castro and Liskov's papers.

use super::desk::{Desk, id, is, macs, node, put};
use std::sync::Arc;
use synod::base::quorum::{byzantine_faults, byzantine_quorum};
use synod::protocol::pbft::{
    Digest, Message, Options, Party, Phase, PrePrepare, Request, Sealed, Timer,
};

/// Section 4.2: a backup accepts a pre-prepare if the signatures are valid, the digest is that of
/// the request, the view is its own, it has accepted no other for the number, and the number lies
/// between the watermarks.
#[test]
fn backups_accept_pre_prepares_as_section_4_2_says() {
    for options in [Options::default(), macs()] {
        let desk = || Desk::new(4, options.clone());
        let one = desk().request(0, 1, put("x", 1));
        let other = desk().request(1, 1, put("x", 2));
        let order = |sender, view, seq| desk().order(sender, view, seq, &one);
        let with = |digest: Digest, request: Option<&Arc<Request>>| {
            let order = PrePrepare { view: 0, seq: 1, digest, request: request.map(Arc::clone) };
            let sealed = Sealed::to_all(&desk().keys(), node(0), order);
            Message::PrePrepare(Arc::new(sealed))
        };
        let made_up = Request::forged(&desk().keys(), node(0), id(0, 1), put("x", 3));
        let made_up = Arc::new(made_up);
        for (message, dropped) in [
            (order(0, 0, 1), None),
            (order(0, 0, 20), None),
            (order(0, 0, 41), Some("a number outside the window")),
            (order(0, 0, 0), Some("an invalid number")),
            (order(2, 0, 1), Some("a pre-prepare from a replica that is not the primary")),
            (order(3, 0, 1), Some("a message in this node's own name")),
            (with(other.digest(), Some(&one)), Some("a digest that does not match the request")),
            (
                with(made_up.digest(), Some(&made_up)),
                Some("a request that its client did not sign"),
            ),
            (with(Digest::NULL, None), Some("a null request that is part of no new view")),
        ] {
            let mut desk = desk();
            let said = desk.hand(0, 3, message.clone());
            match dropped {
                None => assert!(
                    said.len() == 3 && said.iter().all(|it| is(it, &["Prepare"])),
                    "{message}"
                ),
                Some(reason) => {
                    assert_eq!(said, [], "{message}");
                    assert!(desk.dropped(reason), "{message}: {:?}", desk.ignored);
                }
            }
        }
        // A number of the next window waits until that opens.
        assert_eq!(desk().hand(0, 3, order(0, 0, 21)), []);
        // A copy changes nothing. Another request is refused and reported.
        let mut desk = desk();
        desk.hand(0, 3, order(0, 0, 1));
        assert_eq!(desk.hand(0, 3, order(0, 0, 1)), []);
        let second = desk.order(0, 0, 1, &other);
        assert_eq!(desk.hand(0, 3, second), []);
        assert!(desk.dropped("a second request for the same number"));
        assert_eq!(desk.count(3, "conflict"), 1);
    }
}

/// Section 4.2, for every n: `prepared` needs the pre-prepare and 2f matching prepares from
/// different backups. `committed-local` also needs 2f + 1 commits. The replica's own votes count.
#[test]
fn certificates_need_quorums() {
    for replicas in 1..=31 {
        let quorum = byzantine_quorum(replicas);
        let mut desk = Desk::new(replicas, macs());
        let request = desk.request(0, 1, put("x", 1));
        let me = replicas - 1;
        if me == 0 {
            desk.ask(0, 0, 1, put("x", 1));
            assert_eq!((desk.count(0, "committed"), desk.executed()), (1, vec![1]), "alone");
            continue;
        }
        let order = desk.order(0, 0, 1, &request);
        desk.hand(0, me, order);
        // Its own prepare counts.
        for sender in 1..quorum - 1 {
            assert_eq!(desk.count(me, "prepared"), 0, "{sender} of {replicas}");
            let prepare = desk.vote(sender, Phase::Prepare, 0, 1, &request);
            desk.hand(0, me, prepare.clone());
            desk.hand(0, me, prepare);
        }
        assert_eq!(desk.count(me, "prepared"), 1, "{replicas}");
        // Its own commit counts.
        for sender in 0..quorum - 1 {
            assert_eq!(desk.count(me, "committed"), 0, "{sender} of {replicas}");
            let commit = desk.vote(sender, Phase::Commit, 0, 1, &request);
            desk.hand(0, me, commit.clone());
            desk.hand(0, me, commit);
        }
        assert_eq!(desk.count(me, "committed"), 1, "{replicas}");
        assert_eq!(desk.cores[me].executed(), 1);
        assert!(quorum > 2 * byzantine_faults(replicas));
    }
}

/// Prepares for another digest or from the primary do not count, and neither do votes with an
/// invalid proof. Votes that arrive before the pre-prepare count once it is there.
#[test]
fn only_matching_votes_count() {
    for options in [Options::default(), macs()] {
        let mut desk = Desk::new(4, options);
        let request = desk.request(0, 1, put("x", 1));
        let other = desk.request(1, 1, put("x", 2));
        let early = desk.vote(2, Phase::Prepare, 0, 1, &request);
        desk.hand(0, 3, early);
        let wrong = desk.vote(1, Phase::Prepare, 0, 1, &other);
        desk.hand(0, 3, wrong);
        let of_primary = desk.vote(0, Phase::Prepare, 0, 1, &request);
        desk.hand(0, 3, of_primary);
        assert!(desk.dropped("a prepare from the primary, which should send none"));
        assert_eq!(desk.count(3, "prepared"), 0);
        let order = desk.order(0, 0, 1, &request);
        desk.hand(0, 3, order);
        assert_eq!(desk.count(3, "prepared"), 1, "the early prepare of node 2 counts");
        assert_eq!(desk.count(3, "conflict"), 1, "node 1 has another request");
        for sender in [0, 1] {
            let Message::Vote(commit) = desk.vote(sender, Phase::Commit, 0, 1, &request) else {
                unreachable!("a vote");
            };
            desk.hand(0, 3, Message::Vote(Arc::new(commit.spoilt())));
        }
        assert_eq!(desk.count(3, "committed"), 0, "their proofs are invalid");
        for sender in [0, 1] {
            let commit = desk.vote(sender, Phase::Commit, 0, 1, &request);
            desk.hand(0, 3, commit);
        }
        assert_eq!(desk.count(3, "committed"), 1);
    }
}

/// Section 3: the proof tells who sent a message, not the network. A signature convinces all
/// replicas, and a MAC for one replica only that one.
#[test]
fn no_replica_can_use_the_name_of_another() {
    for (options, reason) in
        [(Options::default(), "an invalid signature"), (macs(), "an invalid authenticator")]
    {
        let mut desk = Desk::new(4, options.clone());
        let request = desk.request(0, 1, put("x", 1));
        let vote = synod::protocol::pbft::Vote {
            phase: Phase::Prepare,
            view: 0,
            seq: 1,
            digest: request.digest(),
        };
        let forged = Sealed::forged(&desk.keys(), node(1), node(2), vote);
        desk.hand(0, 3, Message::Vote(Arc::new(forged)));
        assert!(desk.dropped(reason));
        let keys = desk.keys();
        let to_two = Sealed::to_one(&keys, node(1), Party::Replica(node(2)), vote);
        assert!(to_two.holds(&keys, Party::Replica(node(2))));
        let signed = options == Options::default();
        assert_eq!(to_two.holds(&keys, Party::Replica(node(3))), signed);
        // A vote for one number is no vote for another.
        let original = Sealed::to_all(&keys, node(1), vote);
        let other = Sealed::to_all(&keys, node(1), synod::protocol::pbft::Vote { seq: 2, ..vote });
        assert_ne!(original.content(), other.content());
    }
}

/// Section 4.2: replicas execute requests in the order of their numbers, and each replies to the
/// client.
#[test]
fn execution_follows_the_numbers() {
    let mut desk = Desk::new(4, macs());
    desk.ask(0, 0, 1, put("x", 1));
    desk.ask(0, 1, 1, put("x", 2));
    let first = desk.hold(|envelope| match &envelope.2 {
        Message::PrePrepare(sealed) => sealed.body().seq == 1,
        _ => false,
    });
    desk.deliver_all();
    assert_eq!(desk.executed(), [0; 4], "number 2 waits for number 1");
    assert_eq!(desk.count(3, "committed"), 1);
    desk.in_flight.extend(first);
    desk.deliver_all();
    assert_eq!(desk.executed(), [2; 4]);
    assert_eq!(desk.replies.len(), 8);
    assert!(desk.cores.iter().all(|core| core.machine().value("x") == Some(2)));
}

/// A replica writes what it sends to its disk. So it does not contradict itself after a crash.
#[test]
fn promises_survive_a_crash() {
    let mut desk = Desk::new(4, Options::default());
    let request = desk.request(0, 1, put("x", 1));
    let other = desk.request(1, 1, put("x", 2));
    let order = desk.order(0, 0, 1, &request);
    desk.hand(0, 3, order);
    desk.restart(3);
    let second = desk.order(0, 0, 1, &other);
    desk.hand(0, 3, second);
    assert!(desk.dropped("a second request for the same number"));
    assert!(desk.timers[3].contains_key(&Timer::ViewChange), "it still waits for the request");
    // The primary does not assign a number twice either.
    desk.ask(0, 0, 1, put("x", 1));
    desk.restart(0);
    desk.in_flight.clear();
    desk.ask(0, 1, 1, put("x", 2));
    let numbers = desk.in_flight.iter().filter_map(|envelope| match &envelope.2 {
        Message::PrePrepare(sealed) => Some(sealed.body().seq),
        _ => None,
    });
    assert!(numbers.clone().all(|seq| seq == 2) && numbers.count() == 3);
}

/// Replicas send lost messages again when another one asks. If nothing is lost, none asks.
#[test]
fn lost_messages_are_sent_again() {
    for lost in [&["PrePrepare"][..], &["Prepare"], &["Commit"], &["Prepare", "Commit"]] {
        let mut desk = Desk::new(4, macs());
        desk.ask(0, 0, 1, put("x", 1));
        desk.deliver(|envelope| envelope.1 == node(3) && is(envelope, lost));
        assert_eq!(desk.executed(), [1, 1, 1, 0], "{lost:?}");
        desk.ask(3, 0, 1, put("x", 1));
        assert!(desk.timers[3].contains_key(&Timer::Status));
        desk.fire(3, Timer::Status);
        desk.deliver_all();
        assert_eq!(desk.executed(), [1; 4], "{lost:?}");
    }
    let mut desk = Desk::new(4, macs());
    for serial in 1..=5 {
        desk.ask(0, 0, serial, put("x", serial as i64));
        desk.deliver_all();
    }
    assert_eq!(desk.executed(), [5; 4]);
    for replica in 0..4 {
        if desk.timers[replica].contains_key(&Timer::Status) {
            desk.fire(replica, Timer::Status);
        }
        assert!(desk.in_flight.is_empty(), "node {replica} asks for nothing");
        assert!(!desk.timers[replica].contains_key(&Timer::Status));
    }
}
