//! View changes (sections 4.4 and 4.5.2).

use super::desk::{Desk, id, is, kind, macs, node, put};
use super::windows::small;
use std::sync::Arc;
use synod::base::Micros;
use synod::protocol::pbft::{Message, Milestone, Misbehaviour, NewView, Options, Sealed, Timer};

fn both() -> [Options; 2] {
    [Options::default(), macs()]
}

fn views(desk: &Desk) -> Vec<(u64, bool)> {
    let cores = desk.cores.iter();
    cores.map(|core| (core.view_number(), core.is_active())).collect()
}

/// The numbers that a new view begins with, and whether each has a request.
fn chosen(desk: &Desk, view: u64) -> Vec<(u64, bool)> {
    let found = desk.in_flight.iter().find_map(|envelope| match &envelope.2 {
        Message::NewView(sealed) if sealed.body().view == view => Some(Arc::clone(sealed)),
        _ => None,
    });
    let sealed = found.expect("there is a new view");
    let orders = sealed.body().pre_prepares.iter().map(|order| order.body());
    orders.map(|order| (order.seq, order.request.is_some())).collect()
}

/// Section 4.4: backups that wait for a silent primary move to the next view.
#[test]
fn a_silent_primary_is_replaced() {
    for options in both() {
        for replicas in [2, 4, 5, 7, 10] {
            let mut desk = Desk::new(replicas, options.clone());
            desk.conduct(0, &[Misbehaviour::Silent]);
            for replica in 0..replicas {
                desk.ask(replica, 0, 1, put("x", 1));
            }
            desk.deliver_all();
            assert_eq!(desk.executed(), vec![0; replicas]);
            for replica in 1..replicas {
                if desk.timers[replica].contains_key(&Timer::ViewChange) {
                    desk.fire(replica, Timer::ViewChange);
                }
            }
            desk.deliver_all();
            if replicas == 2 {
                // Two replicas tolerate no fault.
                assert_eq!(desk.executed(), [0, 0]);
                continue;
            }
            assert_eq!(desk.executed()[1..], vec![1; replicas - 1], "{replicas}");
            assert!(views(&desk).iter().all(|view| *view == (1, true)), "{replicas}");
        }
    }
}

/// Section 4.4: "a backup starts a timer when it receives a request and the timer is not already
/// running. It stops the timer when it is no longer waiting to execute the request, but restarts it
/// if at that point it is waiting to execute some other request". The primary has no timer.
#[test]
fn the_timer_runs_for_one_request_at_a_time() {
    let mut desk = Desk::new(4, macs());
    let runs = |desk: &Desk, id: usize| desk.timers[id].contains_key(&Timer::ViewChange);
    desk.ask(2, 0, 1, put("x", 1));
    assert!(runs(&desk, 2));
    desk.ask(2, 1, 1, put("y", 1));
    let (first, second): (Vec<_>, Vec<_>) =
        desk.hold(|_| true).into_iter().partition(|envelope| match &envelope.2 {
            Message::Relay(request) => request.id().client == 0,
            _ => false,
        });
    // The second request is executed first. The timer keeps running for the first one.
    desk.timers[2].insert(Timer::ViewChange, Micros(1));
    desk.in_flight.extend(second);
    desk.deliver_all();
    assert_eq!(desk.timers[2].get(&Timer::ViewChange), Some(&Micros(1)));
    desk.in_flight.extend(first);
    desk.deliver_all();
    assert_eq!(desk.executed(), [2; 4]);
    assert!((0..4).all(|id| !runs(&desk, id)));
    desk.ask(0, 0, 2, put("x", 2));
    assert!(!runs(&desk, 0));
}

/// Section 4.5.2: timeouts double with each view until a request is executed. The timer for a new
/// view starts once 2f + 1 replicas ask for it.
#[test]
fn timeouts_double() {
    let mut desk = Desk::new(4, macs());
    let timeout = |desk: &Desk, id: usize| desk.timers[id].get(&Timer::ViewChange).copied();
    let first = desk.options.view_timeout;
    for id in 1..4 {
        desk.ask(id, 0, 1, put("x", 1));
        assert_eq!(timeout(&desk, id), Some(first));
    }
    desk.in_flight.clear();
    for (times, doubled) in [1, 2, 4, 8, 16].into_iter().enumerate() {
        for id in 1..4 {
            desk.fire(id, Timer::ViewChange);
        }
        assert_eq!(timeout(&desk, 1), None, "the others have not asked for the view yet");
        // No new view ever begins.
        desk.deliver(|envelope| is(envelope, &["NewView"]) || envelope.0 == node(0));
        if desk.cores[(times + 1) % 4].is_active() {
            assert_eq!(views(&desk)[(times + 1) % 4], (times as u64 + 1, true));
        }
        let waits = (1..4).filter(|id| !desk.cores[*id].is_active());
        for id in waits {
            assert_eq!(timeout(&desk, id), Some(Micros(first.0 * doubled)), "{times} {id}");
        }
        // The primary also gives up its view, since nobody hears of it.
        for timers in &mut desk.timers[1..4] {
            timers.entry(Timer::ViewChange).or_insert(Micros(0));
        }
        if desk.cores.iter().any(|core| core.is_active() && core.view_number() > 0) {
            break;
        }
    }
    // Once a request is executed, the timeout is short again.
    let mut desk = Desk::new(4, macs());
    desk.conduct(0, &[Misbehaviour::Silent]);
    for id in 0..4 {
        desk.ask(id, 0, 1, put("x", 1));
    }
    desk.deliver_all();
    (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
    desk.deliver_all();
    desk.ask(2, 0, 2, put("x", 2));
    assert_eq!(timeout(&desk, 2), Some(first));
}

/// Section 4.5.2: a replica joins f + 1 others that ask for later views, at the smallest of these
/// views. It does not join f.
#[test]
fn a_replica_joins_f_plus_one_others() {
    for options in both() {
        let mut desk = Desk::new(7, options);
        for id in [4, 5, 6] {
            desk.ask(id, 0, 1, put("x", 1));
            desk.fire(id, Timer::ViewChange);
        }
        let first: Vec<_> =
            desk.hold(|envelope| envelope.1 == node(2) && is(envelope, &["ViewChange"]));
        let [a, b, c] = &first[..] else {
            panic!("three view changes to node 2");
        };
        for (envelope, expected) in [(a, (0, true)), (b, (0, true)), (c, (1, false))] {
            desk.hand(0, 2, envelope.2.clone());
            assert_eq!(views(&desk)[2], expected);
        }
    }
}

/// Section 4.4: a request that may have been executed keeps its number. A number between them that
/// no replica prepared gets the null request, which does nothing.
#[test]
fn a_new_view_keeps_what_was_prepared() {
    for options in both() {
        let mut desk = Desk::new(4, options);
        for client in 0..3 {
            desk.ask(0, client, 1, put("x", i64::from(client)));
        }
        // Numbers 1 and 3 are prepared. No backup hears of number 2.
        desk.deliver(|envelope| match &envelope.2 {
            Message::PrePrepare(sealed) => sealed.body().seq == 2,
            _ => is(envelope, &["Commit"]),
        });
        assert_eq!(desk.executed(), [0; 4]);
        (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
        while !desk.in_flight.iter().any(|envelope| is(envelope, &["NewView"])) {
            let (from, to, message) = desk.in_flight.pop_front().expect("a new view comes");
            desk.input(to.index(), synod::base::Input::Message { from, message });
        }
        assert_eq!(chosen(&desk, 1), [(1, true), (2, false), (3, true)]);
        desk.deliver_all();
        // The old primary relays the request that lost its number, and it gets the next one.
        assert_eq!(desk.executed(), [4; 4]);
        let mut values = desk.cores.iter().map(|core| core.machine().value("x"));
        assert!(values.all(|value| value == Some(1)));
    }
}

/// Section 4.4: a new view starts from the newest stable checkpoint in its view changes. A backup
/// that has not executed as much asks for the state.
#[test]
fn a_new_view_starts_from_the_newest_checkpoint() {
    for options in both() {
        let options = Options { checkpoint_interval: 2, window: 4, ..options };
        let mut desk = Desk::new(4, options);
        for serial in 1..=5 {
            desk.ask(0, 0, serial, put("x", serial as i64));
            desk.deliver(|envelope| envelope.1 == node(3));
        }
        assert_eq!((desk.executed(), desk.cores[2].low()), (vec![5, 5, 5, 0], 4));
        for id in 1..4 {
            desk.ask(id, 1, 1, put("y", 1));
        }
        desk.in_flight.clear();
        (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
        desk.deliver_all();
        assert!(views(&desk).iter().all(|view| *view == (1, true)));
        assert_eq!(desk.count(3, "state_fetched"), 1);
        assert_eq!(desk.executed(), [6; 4], "number 5 is agreed on again, but executed once");
        assert_eq!(desk.cores[3].machine(), desk.cores[1].machine());
    }
}

/// Section 4.4: a backup computes the set O itself. It enters no view that drops a prepared
/// request.
#[test]
fn backups_check_the_new_view() {
    for options in both() {
        let mut desk = Desk::new(4, options);
        desk.conduct(1, &[Misbehaviour::LieViewChange]);
        desk.ask(0, 0, 1, put("x", 1));
        desk.deliver(|envelope| is(envelope, &["Commit"]));
        [1, 2, 3].into_iter().for_each(|id| desk.fire(id, Timer::ViewChange));
        desk.deliver_all();
        assert_eq!(desk.count(2, "new_view_refused"), 1);
        assert!(!desk.cores[2].is_active() && !desk.cores[3].is_active());
        // The next primary is correct.
        [0, 2, 3].into_iter().for_each(|id| desk.fire(id, Timer::ViewChange));
        desk.deliver_all();
        assert_eq!((desk.cores[2].view_number(), desk.cores[2].executed()), (2, 1));
        assert_eq!(desk.cores[2].machine().value("x"), Some(1));
    }
}

/// Section 4.4: with signatures, a view change has to prove what it reports. An invalid one must
/// not make replicas ignore valid ones (as in concord-bft, pull request 50).
#[test]
fn view_changes_need_proofs() {
    let mut desk = Desk::new(4, Options::default());
    desk.ask(3, 1, 1, put("x", 2));
    desk.in_flight.clear();
    desk.conduct(3, &[Misbehaviour::LieViewChange, Misbehaviour::Forge]);
    desk.ask(0, 0, 1, put("x", 1));
    desk.deliver(|envelope| is(envelope, &["Commit"]));
    (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
    desk.deliver_all();
    assert!(desk.ignored.contains(&"a view change with invalid proofs"));
    assert_eq!(desk.cores[1].view_number(), 1);
    let first = desk.facts.iter().find_map(|(who, fact)| match fact {
        Milestone::Executed(done) if *who == node(1) => Some((done.seq, done.request)),
        _ => None,
    });
    assert_eq!(first, Some((1, Some(id(0, 1)))), "the others' view changes count");
}

/// Section 4.4: valid prepares are not enough.
#[test]
fn a_prepared_certificate_needs_a_pre_prepare_that_the_primary_has_signed() {
    let mut desk = Desk::new(4, Options::default());
    desk.ask(0, 0, 1, put("x", 1));
    desk.deliver(|envelope| is(envelope, &["Commit"]));
    desk.fire(3, Timer::ViewChange);
    let (keys, honest) = (desk.keys(), desk.cores[3].own_view_change().unwrap());
    for (signer, sender, is_refused) in [(3, 3, true), (3, 0, true), (0, 0, false)] {
        let mut change = honest.body().clone();
        let proof = Arc::make_mut(change.prepared[0].proof.as_mut().unwrap());
        let order = proof.pre_prepare.body().clone();
        proof.pre_prepare = Arc::new(Sealed::forged(&keys, node(signer), node(sender), order));
        desk.hand(3, 1, Message::ViewChange(Arc::new(Sealed::to_all(&keys, node(3), change))));
        let was_refused = desk.dropped("a view change with invalid proofs");
        assert_eq!(was_refused, is_refused, "node {signer} signs as node {sender}");
    }
}

/// The new view has the numbers 1 to 3. When checkpoint 2 becomes stable, number 3 is still in the window.
#[test]
fn a_backup_prepares_each_number_of_a_new_view_only_once() {
    let mut desk = Desk::new(4, small(macs()));
    (0..3).for_each(|client| desk.ask(0, client, 1, put("x", 1)));
    desk.deliver(|envelope| is(envelope, &["Commit"]));
    (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
    let mut prepares = 0;
    while let Some((from, to, message)) = desk.in_flight.pop_front() {
        prepares += usize::from((from, to, kind(&message)) == (node(2), node(3), "Prepare"));
        desk.give(from.index(), to.index(), message);
    }
    assert_eq!((desk.cores[2].low(), desk.executed(), prepares), (2, vec![3; 4], 3));
}

/// Its first status after the restart may be lost too, so the timer must run.
#[test]
fn a_replica_that_restarts_during_a_view_change_keeps_asking_for_the_new_view() {
    let mut desk = Desk::new(4, macs());
    (1..4).for_each(|id| desk.ask(id, 0, 1, put("x", 1)));
    desk.in_flight.clear();
    (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
    desk.deliver(|envelope| envelope.1 == node(3));
    desk.restart(3);
    desk.in_flight.clear();
    assert_eq!(views(&desk)[3], (1, false));
    desk.fire(3, Timer::Status);
    desk.fire(3, Timer::Status);
    desk.deliver_all();
    assert_eq!(views(&desk)[3], (1, true));
}

/// A new view needs view changes from a quorum of different replicas, and has to come from its
/// primary.
#[test]
fn a_new_view_needs_a_quorum_and_its_primary() {
    for options in both() {
        let mut desk = Desk::new(4, options);
        for id in 1..4 {
            desk.ask(id, 0, 1, put("x", 1));
        }
        desk.in_flight.clear();
        (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
        desk.deliver(|envelope| is(envelope, &["NewView"]));
        let of = |desk: &Desk, signer: usize, count: usize, twice: bool| {
            let mut changes: Vec<_> = Vec::new();
            for core in &desk.cores[1..=count] {
                changes.push(core.own_view_change().expect("it has left view 0"));
            }
            if twice {
                changes.push(Arc::clone(&changes[0]));
            }
            let new_view = NewView { view: 1, changes, pre_prepares: Vec::new() };
            Message::NewView(Arc::new(Sealed::to_all(&desk.keys(), node(signer), new_view)))
        };
        for (message, active) in [
            (of(&desk, 2, 3, false), false),
            (of(&desk, 1, 2, false), false),
            (of(&desk, 1, 2, true), false),
            (of(&desk, 1, 3, false), true),
        ] {
            desk.hand(0, 3, message);
            assert_eq!(desk.cores[3].is_active(), active);
        }
    }
}

/// With MACs (Castro and Liskov 2002), the authenticator of a view change may be valid for some
/// replicas only. The new primary uses the view change once enough others acknowledge it. A backup
/// for which it is invalid asks them.
#[test]
fn with_macs_replicas_acknowledge_view_changes() {
    let mut desk = Desk::new(4, macs());
    for id in 1..4 {
        desk.ask(id, 0, 1, put("x", 1));
    }
    desk.in_flight.clear();
    (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
    let acks = |desk: &Desk| {
        desk.in_flight.iter().filter(|envelope| kind(&envelope.2) == "ViewChangeAck").count()
    };
    // Node 2 does not receive node 3's view change, as if its MAC were invalid there.
    desk.deliver(|envelope| {
        let of_three = envelope.0 == node(3) && is(envelope, &["ViewChange"]);
        (of_three && envelope.1 == node(2)) || is(envelope, &["ViewChangeAck"])
    });
    assert!(!desk.cores[1].is_active(), "no view change is acknowledged yet");
    // The others acknowledge them again when node 1 asks.
    desk.fire(1, Timer::Status);
    desk.fire(1, Timer::Status);
    desk.deliver(|envelope| {
        is(envelope, &["ViewChange"]) && envelope.1 == node(2) && envelope.0 == node(3)
    });
    assert_eq!(acks(&desk), 0);
    assert!(desk.cores[1].is_active(), "node 0 acknowledges node 3's, and both the others");
    assert!(desk.cores[2].is_active(), "f + 1 replicas have acknowledged node 3's");
    desk.deliver_all();
    assert_eq!(desk.cores[2].executed(), 1);
}
