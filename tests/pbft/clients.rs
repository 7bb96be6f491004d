//! Clients (section 4.1).

use super::desk::{Desk, id, macs, node, put};
use std::sync::Arc;
use synod::base::{Core, Judgement, NodeId, Target};
use synod::protocol::machine::{KvOp, KvOutput};
use synod::protocol::pbft::{Answer, Options, Party, Pbft, Reply, Sealed, Timer};

fn reply(desk: &Desk, signer: usize, view: u64, serial: u64, result: KvOutput) -> Reply {
    let answer = Answer { view, id: id(0, serial), result, read_only: false };
    let to = Party::Client(0);
    Reply(Arc::new(Sealed::to_one(&desk.keys(), node(signer), to, answer)))
}

/// What a client concludes after each of these replies.
fn judged(desk: &Desk, nodes: usize, replies: &[Reply]) -> Vec<Judgement> {
    let mut memory = Default::default();
    let mut received: Vec<(NodeId, Reply)> = Vec::new();
    let judge = |reply: &Reply| {
        // The network says that all of them come from node 0.
        received.push((node(0), reply.clone()));
        Pbft::judge(&desk.options, &mut memory, id(0, 7), &received, nodes)
    };
    replies.iter().map(judge).collect()
}

/// Section 4.1: f + 1 replies with valid signatures, from different replicas, with the same result.
#[test]
fn a_client_waits_for_f_plus_one_equal_replies() {
    use Judgement::{Done, Wait};
    use KvOutput::{Ok, Value};
    for options in [Options::default(), macs()] {
        for (nodes, faults) in [(1, 0), (3, 0), (4, 1), (6, 1), (7, 2), (31, 10)] {
            let desk = Desk::new(nodes, options.clone());
            let replies: Vec<Reply> = (0..=faults).map(|id| reply(&desk, id, 0, 7, Ok)).collect();
            let mut expected = vec![Wait; faults];
            expected.push(Done);
            assert_eq!(judged(&desk, nodes, &replies), expected, "{nodes}");
        }
        let desk = Desk::new(4, options);
        let of = |signer, result| reply(&desk, signer, 0, 7, result);
        let spoilt = Reply(Arc::new(of(1, Ok).0.spoilt()));
        for (replies, expected) in [
            (vec![of(0, Ok), of(0, Ok)], Wait),
            (vec![of(0, Ok), of(1, Value(None))], Wait),
            (vec![of(0, Value(Some(1))), of(1, Ok), of(2, Ok)], Done),
            (vec![of(0, Ok), spoilt.clone()], Wait),
            (vec![spoilt, of(0, Ok), of(3, Ok)], Done),
            (vec![reply(&desk, 0, 0, 6, Ok), of(1, Ok)], Wait),
            (vec![of(0, Value(None)), of(0, Ok), of(1, Ok)], Done),
        ] {
            let last = judged(&desk, 4, &replies).pop();
            assert_eq!(last, Some(expected), "{replies:?}");
        }
    }
}

/// "Clients can use [the view number] to track the current primary" (section 4.1). f + 1 replicas
/// have to name it, since a single one may lie.
#[test]
fn a_client_follows_the_primary() {
    let desk = Desk::new(4, macs());
    let mut memory = Default::default();
    let mut received = Vec::new();
    let op = put("x", 1);
    assert_eq!(Pbft::asks(&desk.options, &memory, &op, 4), Target::Node(node(0)));
    for (signer, view) in [(1, 99), (2, 6)] {
        received.push((node(signer), reply(&desk, signer, view, 7, KvOutput::Ok)));
        Pbft::judge(&desk.options, &mut memory, id(0, 7), &received, 4);
    }
    assert_eq!(Pbft::asks(&desk.options, &memory, &op, 4), Target::Node(node(2)));
}

/// Section 4.1: timestamps ensure that a request is executed once. Replicas send their last reply
/// again.
#[test]
fn a_request_is_executed_once() {
    let mut desk = Desk::new(4, macs());
    desk.ask(0, 0, 1, put("x", 1));
    desk.deliver_all();
    desk.ask(0, 0, 2, put("x", 2));
    desk.deliver_all();
    desk.replies.clear();
    for replica in 0..4 {
        desk.ask(replica, 0, 2, put("x", 2));
    }
    assert!(desk.in_flight.is_empty(), "nothing is ordered again");
    assert_eq!(desk.replies.len(), 4, "each sends its last reply again");
    desk.ask(0, 0, 1, put("x", 1));
    assert!(desk.dropped("a request older than the client's latest"));
    assert_eq!((desk.replies.len(), desk.executed()), (4, vec![2; 4]));
}

/// Replicas refuse a request in the name of a client that did not sign it.
#[test]
fn a_request_needs_its_clients_signature() {
    for options in [Options::default(), macs()] {
        let mut desk = Desk::new(4, options);
        let stolen = synod::protocol::pbft::Request::stamp(&desk.keys(), id(1, 1), &put("x", 1));
        let (id, op) = (id(0, 1), put("x", 1));
        let input = synod::base::Input::Request { id, op, stamp: stolen };
        desk.input(0, input);
        assert!(desk.in_flight.is_empty());
        assert!(desk.dropped("a request that its client did not sign"));
    }
}

/// Section 4.4: a backup relays a client's request to the primary, and starts a timer.
#[test]
fn a_backup_relays_requests() {
    let mut desk = Desk::new(4, Options::default());
    desk.ask(2, 0, 1, put("x", 1));
    assert_eq!(desk.in_flight.len(), 1);
    assert!(desk.timers[2].contains_key(&Timer::ViewChange));
    desk.deliver_all();
    assert_eq!(desk.executed(), [1; 4]);
    assert!(!desk.timers[2].contains_key(&Timer::ViewChange), "the request is executed");
}

/// Section 5.1: replicas may answer a read at once. A quorum has to give the same answer. A
/// repeated read is ordered like a write.
#[test]
fn reads_may_be_answered_at_once() {
    let options = Options { read_only: true, ..macs() };
    let mut desk = Desk::new(4, options);
    let get = || KvOp::Get("x".into());
    let memory = Default::default();
    assert_eq!(Pbft::asks(&desk.options, &memory, &get(), 4), Target::All);
    for replica in 0..4 {
        desk.ask(replica, 0, 7, get());
    }
    assert!(desk.in_flight.is_empty(), "replicas send each other nothing");
    let replies: Vec<Reply> = desk.replies.iter().map(|(.., reply)| reply.clone()).collect();
    let expected = [Judgement::Wait, Judgement::Wait, Judgement::Done, Judgement::Done];
    assert_eq!(judged(&desk, 4, &replies)[..3], expected[..3]);
    desk.ask(0, 0, 7, get());
    desk.deliver_all();
    assert_eq!(desk.executed(), [1; 4]);
}
