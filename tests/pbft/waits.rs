//! No correct replica waits for something that only a faulty one can send, and no message leads to
//! ever more of them.

use super::desk::{Desk, Envelope, is, macs, node, put};
use super::windows::{checkpoint, small};
use std::sync::Arc;
use synod::base::{Micros, Monitor};
use synod::protocol::pbft::{
    Digest, Invariants, Message, Milestone, Misbehaviour, Note, Options, Party, Sealed, Timer,
};

/// Nodes 0 to 2 execute four numbers without node 3. Then node 3 receives the last checkpoint from
/// the nodes in `by`. Returns the cluster and node 3's messages.
fn left_behind(options: Options, by: &[usize]) -> (Desk, Vec<Envelope>) {
    let mut desk = Desk::new(4, small(options));
    for serial in 1..=4 {
        desk.ask(0, 0, serial, put("x", serial as i64));
        desk.deliver(|envelope| envelope.1 == node(3));
    }
    let digest = desk.facts.iter().find_map(|(_, fact)| match fact {
        Milestone::CheckpointTaken { seq: 4, digest } => Some(*digest),
        _ => None,
    });
    let digest = digest.expect("a checkpoint was taken");
    let mut said = Vec::new();
    for sender in by {
        let message = checkpoint(&desk, *sender, 4, digest);
        said.extend(desk.hand(0, 3, message));
    }
    (desk, said)
}

/// If the replicas that confirm a state do not send it, the replica asks the others.
#[test]
fn a_replica_asks_all_others_for_a_state() {
    for options in [Options::default(), macs()] {
        let (mut desk, _) = left_behind(options, &[1, 2]);
        for _ in 0..3 {
            desk.fire(3, Timer::Status);
            desk.deliver(|envelope| is(envelope, &["Fetch"]) && envelope.1 != node(0));
        }
        assert_eq!(desk.count(3, "state_fetched"), 1);
    }
}

/// After false states, a replica asks each other one once, and then waits for a while.
#[test]
fn false_states_do_not_multiply_messages() {
    let (mut desk, said) = left_behind(macs(), &[0, 1, 2]);
    (0..3).for_each(|liar| desk.conduct(liar, &[Misbehaviour::FalseCheckpoint]));
    desk.in_flight.extend(said);
    let questions = |desk: &Desk| {
        let reasons = desk.ignored.iter();
        let false_ones =
            reasons.filter(|reason| **reason == "a state that does not match its digest");
        false_ones.count()
    };
    desk.deliver_all();
    assert_eq!(questions(&desk), 3);
    desk.fire(3, Timer::Status);
    desk.deliver_all();
    assert_eq!(questions(&desk), 6, "the replica asks again");
}

/// A replica knows from its disk which state it lacks.
#[test]
fn a_replica_asks_for_a_missing_state_after_a_crash() {
    for options in [Options::default(), macs()] {
        let (mut desk, _) = left_behind(options, &[0, 1, 2]);
        assert_eq!((desk.cores[3].low(), desk.cores[3].executed()), (4, 0));
        desk.restart(3);
        desk.deliver_all();
        assert_eq!(desk.cores[3].executed(), 4);
    }
}

/// The newest checkpoint that two replicas share may be the newest of neither.
#[test]
fn an_older_checkpoint_that_two_replicas_share_counts() {
    let mut desk = Desk::new(4, small(macs()));
    for (sender, seq) in [(0, 10), (0, 12), (1, 8), (1, 10)] {
        let message = checkpoint(&desk, sender, seq, Digest::of(&seq));
        let said = desk.hand(0, 3, message);
        let asks = said.iter().any(|envelope| is(envelope, &["Fetch"]));
        assert_eq!(asks, (sender, seq) == (1, 10), "{sender} {seq}");
    }
}

/// A single replica may name numbers that never come.
#[test]
fn one_replica_alone_does_not_make_others_ask() {
    let mut desk = Desk::new(4, small(macs()));
    for (sender, asks) in [(2, false), (1, true)] {
        let message = checkpoint(&desk, sender, 1_000, Digest::of(&sender));
        desk.hand(0, 3, message);
        assert_eq!(desk.timers[3].contains_key(&Timer::Status), asks);
    }
}

/// A faulty replica sends its messages only to node 1. Node 2 has left the view, node 1 sees no
/// problem, and the primary executes nothing. So the primary has to leave the view, or no other
/// replica will.
#[test]
fn a_primary_that_executes_nothing_leaves_its_view() {
    for options in [Options::default(), macs()] {
        let mut desk = Desk::new(4, options);
        desk.ask(2, 9, 1, put("y", 1));
        desk.in_flight.clear();
        desk.fire(2, Timer::ViewChange);
        desk.deliver_all();
        let withheld = |envelope: &Envelope| {
            envelope.0 == node(3) && envelope.1 != node(1) && !is(envelope, &["Prepare"])
        };
        (0..4).for_each(|id| desk.ask(id, 0, 1, put("x", 1)));
        desk.deliver(withheld);
        assert_eq!(desk.executed()[..3], [0, 1, 0]);
        assert!(!desk.timers[1].contains_key(&Timer::ViewChange));
        desk.fire(0, Timer::ViewChange);
        desk.deliver(withheld);
        assert_eq!(desk.cores[1].view_number(), 1);
        assert!(desk.executed()[..3].iter().all(|done| *done > 0));
    }
}

/// A client may give up a request and send another. The primary gets no more time for that.
#[test]
fn a_request_that_a_client_gives_up_does_not_restart_the_timer() {
    let mut desk = Desk::new(4, macs());
    desk.ask(2, 0, 1, put("x", 1));
    desk.timers[2].insert(Timer::ViewChange, Micros(1));
    desk.ask(2, 0, 2, put("x", 2));
    assert_eq!(desk.timers[2].get(&Timer::ViewChange), Some(&Micros(1)));
}

/// With MACs, a replica may have to ask others about a view change that began the present view.
/// They still know it after its sender has left that view.
#[test]
fn replicas_acknowledge_view_changes_of_the_present_view() {
    let mut desk = Desk::new(4, macs());
    (1..4).for_each(|id| desk.ask(id, 0, 1, put("x", 1)));
    desk.in_flight.clear();
    (1..4).for_each(|id| desk.fire(id, Timer::ViewChange));
    let change = desk.cores[3].own_view_change().expect("it has left view 0");
    desk.deliver_all();
    desk.ask(3, 0, 2, put("x", 2));
    desk.in_flight.clear();
    desk.fire(3, Timer::ViewChange);
    desk.deliver_all();
    let query = Note::Query { view: 1, of: node(3), digest: change.content() };
    let to = Party::Replica(node(2));
    let query = Sealed::to_one(&desk.keys(), node(0), to, query);
    let said = desk.hand(0, 2, Message::Note(Arc::new(query)));
    assert!(said.iter().any(|envelope| is(envelope, &["ViewChangeAck"])));
}

/// A violation names each node once: two that contradict each other, or one that contradicts
/// itself.
#[test]
fn violations_name_each_node_once() {
    let desk = Desk::new(4, macs());
    let [one, other] = [1, 2].map(|it: u64| Digest::of(&it));
    let prepared = |digest| Milestone::Prepared { view: 0, seq: 7, digest };
    let taken = |digest| Milestone::CheckpointTaken { seq: 10, digest };
    let found = |facts: [(usize, Milestone); 2]| {
        let (mut invariants, mut found) = (Invariants::default(), Vec::new());
        for (id, fact) in facts {
            invariants.observe(node(id), &desk.cores[id], &fact, &mut found);
        }
        let violation = found.pop().expect("a violation");
        (violation.nodes, violation.text)
    };
    for (facts, nodes, text) in [
        (
            [(1, prepared(one)), (2, prepared(other))],
            vec![node(1), node(2)],
            "Nodes 1 and 2 have prepared different requests for number 7 of view 0",
        ),
        (
            [(2, prepared(one)), (2, prepared(other))],
            vec![node(2)],
            "Node 2 has prepared two different requests for number 7 of view 0",
        ),
        (
            [(0, taken(one)), (3, taken(other))],
            vec![node(0), node(3)],
            "Nodes 0 and 3 have different states at number 10",
        ),
        (
            [(3, taken(one)), (3, taken(other))],
            vec![node(3)],
            "Node 3 has two different states at number 10",
        ),
    ] {
        assert_eq!(found(facts), (nodes, text.to_owned()));
    }
}
