//! What the nodes of a pair learn from each other's messages.

use super::commands::locks::command::Response;
use super::commands::locks::journal::Seat;
use super::commands::locks::replica::{Output, Replica, options};
use super::device::Device;
use super::network::Network;
use super::{Command, acquire, wish};
use serde_json::json;
use synod::base::{Digest, Micros, NodeId};

/// Runs two nodes until `is_over` holds for the time and the first node. Returns what they have logged or refused.
fn run(devices: [&Device; 2], seed: u64, is_over: fn(u64, &Replica<Device, ()>) -> bool) -> String {
    let mut nodes = [0, 1].map(|id| {
        let seat = Seat { node: NodeId(id), nodes: 2 };
        Replica::start(
            options(),
            devices[usize::from(id)].clone(),
            seat,
            seed + u64::from(id),
            drop,
        )
        .unwrap()
    });
    let mut said = String::new();
    for turn in 0..2_000 {
        let (id, now, mut outputs) = (turn as usize % 2, Micros::from_ms(10 * turn), Vec::new());
        nodes[id].fire_timers(now);
        nodes[id].flush(|output| outputs.push(output)).unwrap();
        if id == 0 && is_over(10 * turn, &nodes[0]) {
            return said;
        }
        for output in outputs {
            match output {
                Output::Send(to, message) => {
                    nodes[to.index()].receive(NodeId(id as u16), message, now).unwrap()
                }
                Output::Log(words) | Output::Refuse(_, words) => said += &words,
                Output::Respond(..) => {}
            }
        }
    }
    panic!("the run has no end: {said}");
}

#[test]
fn logs_without_a_committed_identity_are_compared() {
    // Each of these has its first entries in term 1, and has not seen them committed.
    let [ours, theirs] = [10, 20].map(|seed| {
        let device = Device::default();
        run([&device, &Device::default()], seed, |_, node| node.report(false).last == 2);
        device
    });
    let text = String::from_utf8(theirs.journal()).unwrap();
    let (first, rest) = text.split_once('\n').unwrap();
    let json = first[18..].replace(r#""node":0"#, r#""node":1"#);
    let moved = format!("{} {:08x} {json}\n{rest}", &first[..8], crc32fast::hash(json.as_bytes()));
    let said = run([&ours, &Device::with(moved.as_bytes())], 30, |ms, node| {
        assert_eq!(node.report(false).applied, 0);
        ms > 3_000
    });
    assert!(said.contains("its log up to entry 2 comes from another cluster"), "{said}");
}

#[test]
fn the_slow_disk_of_another_node_lengthens_the_timeouts() {
    for (ms, is_slow) in [(5, false), (250, true)] {
        let mut network = Network::<()>::new(1, 2);
        network.devices[1].0.borrow_mut().sync_time = Micros::from_ms(ms);
        network.ids().into_iter().for_each(|id| network.start(id).unwrap());
        let leader = network.settle("the start");
        let said = network.log.join(" ");
        let sentence = "Node 0 makes its timeouts 5 times as long: the disk of node 1 is slow";
        assert_eq!(said.contains(sentence), is_slow, "{said}");
        let (follower, _) = network.nodes[1 - leader.index()].as_ref().unwrap();
        let left = follower.next_deadline().unwrap().since(network.now);
        assert_eq!(left > Micros::from_ms(400), is_slow);
    }
}

#[test]
fn a_disk_near_the_limit_changes_the_timeouts_once() {
    let mut network = Network::<()>::running(1, 1);
    let mut pass = |seconds: u64, least: u64, most: u64| {
        for _ in 0..seconds {
            let sync = Micros::from_ms(network.rng.between(least, most));
            network.devices[0].0.borrow_mut().sync_time = sync;
            (0..50).for_each(|_| network.tick());
        }
        Vec::from_iter(network.log.drain(..).filter(|line| line.contains("timeouts")))
    };
    assert_eq!(pass(120, 35, 70).len(), 1);
    assert_eq!(pass(16, 1, 30), ["Node 0 has its usual timeouts again."]);
}

#[test]
fn the_core_leaves_the_list_of_locks_to_its_reader() {
    let mut network = Network::running(1, 1);
    let leader = network.settle("the start");
    for command in [acquire("ann", "a"), Command::Status, acquire("bob", "b")] {
        network.request(leader, (), command);
    }
    network.tick();
    let (_, status @ Response::Table(_)) = &network.responses[1] else { panic!("a finished list") };
    let holder = json!({ "client": "ann", "mode": "exclusive", "token": 1 });
    assert_eq!(
        json!(status),
        json!({ "locks": [{ "lock": "a", "holders": [holder], "queue": [] }] })
    );
}

#[test]
fn a_request_of_version_1_keeps_its_hash() {
    let wish = wish("ann", "a");
    let fields = (0_isize, "ann", "a", wish.mode, wish.ttl_ms, wish.wait_ms);
    assert_eq!(Digest::of(&Command::Acquire(wish)), Digest::of(&fields));
}
