//! A node stops if its leader contradicts what it has applied, and only then.

use super::acquire;
use super::device::Device;
use super::network::Network;
use crate::common::seeds::seeds;
use serde_json::{Value, json};
use synod::base::NodeId;

fn grant_locks(network: &mut Network<()>, client: &str, count: usize) {
    let leader = network.settle(client);
    for lock in (0..count).map(|lock| format!("{client}{lock}")) {
        network.request(leader, (), acquire(&lock, &lock));
    }
    network.settle(client);
}

fn stops(network: &Network<()>) -> Vec<&String> {
    network.log.iter().filter(|line| line.contains("stops")).collect()
}

/// Only the leader and one follower get the `lost` grants. That follower loses its disk, and is forced to elect the third node
/// while the leader is paused. They make `later` grants. Then the old leader goes on, and is returned.
fn accident(seed: u64, lost: usize, later: usize) -> (Network<()>, NodeId) {
    let mut network = Network::running(seed, 3);
    grant_locks(&mut network, "early", 2);
    let old = network.settle("the start");
    let [behind, wiped] = [1, 2].map(|step| NodeId((old.0 + step) % 3));
    network.nodes[behind.index()] = None;
    grant_locks(&mut network, "lost", lost);
    let paused = network.nodes[old.index()].take();
    network.messages.clear();
    network.devices[wiped.index()] = Device::default();
    [behind, wiped].into_iter().for_each(|id| network.start(id).unwrap());
    network.force(&[old]);
    // The new leader keeps no entries for a node that has been silent for long.
    network.settle("the election");
    (0..50).for_each(|_| network.tick());
    grant_locks(&mut network, "later", later);
    network.nodes[old.index()] = paused;
    (network, old)
}

#[test]
fn a_contradicted_node_keeps_a_copy_and_stops() {
    // The new log is shorter or longer. From 30 entries on, a node has a snapshot.
    for (lost, later) in
        [(8, 0), (8, 20), (40, 0), (40, 5), (70, 40), (29, 29), (100, 70), (8, 70), (40, 100)]
    {
        for seed in [1, 2] {
            let (mut network, old) = accident(seed, lost, later);
            network.keeps_order = true;
            let journal = network.devices[old.index()].journal();
            (0..100).for_each(|_| network.tick());
            let (case, said) =
                (format!("{lost} lost, {later} later, seed {seed}"), stops(&network));
            assert_eq!(said.len(), 1, "{case}: {:?}", network.log);
            assert!(said[0].starts_with(&format!("Node {old} stops")), "{case}: {said:?}");
            assert!(said[0].contains("has kept a copy in copy-1 "), "{case}: {said:?}");
            assert!(said[0].contains("so stop them first"), "{case}: {said:?}");
            let names =
                said[0].contains("lost7 holds lost7") || said[0].contains("stop all clients");
            assert!(names, "{case}: {said:?}");
            assert!(!said[0].contains("another cluster"), "{case}: {said:?}");
            assert!(network.devices[old.index()].0.borrow().copies[0].starts_with(&journal));
        }
    }
}

#[test]
fn after_a_restart_a_node_knows_only_its_snapshot_as_applied() {
    for (lost, has_snapshot) in [(8, false), (40, true)] {
        let (mut network, old) = accident(1, lost, 3);
        network.start(old).unwrap();
        (0..100).for_each(|_| network.tick());
        assert_eq!(stops(&network).len(), usize::from(has_snapshot), "{:?}", network.log);
        assert!(network.reports().iter().all(|it| it.lock_count == 5));
    }
}

#[test]
fn a_copy_that_fails_is_not_promised() {
    let (mut network, old) = accident(1, 8, 0);
    network.devices[old.index()].0.borrow_mut().is_full = true;
    (0..100).for_each(|_| network.tick());
    assert!(stops(&network)[0].contains("could not keep a copy"), "{:?}", network.log);
}

/// Gives a follower a heartbeat whose digest is wrong, at an index before its snapshot. Returns whether it stops.
fn stops_at_wrong_digest(is_from_leader: bool, terms_ahead: i64) -> (bool, Vec<String>) {
    let mut network = Network::running(1, 3);
    let first = network.settle("the start");
    network.start(first).unwrap();
    (0..100).for_each(|_| network.tick());
    let leader = network.settle("the second term");
    let index = network.reports()[0].last;
    grant_locks(&mut network, "ann", 40);
    let [to, other] = [1, 2].map(|step| NodeId((leader.0 + step) % 3));
    network.messages.clear();
    let mut message: Value = loop {
        network.tick();
        if let Some((.., json)) = network.messages.iter().find(|it| it.0 == leader) {
            break serde_json::from_str(json).unwrap();
        }
    };
    let term = network.reports()[0].term as i64;
    let append = &mut message["body"]["raft"][0];
    append["prev"]["index"] = json!(index);
    append["term"] = json!(term + terms_ahead);
    network.messages = vec![(if is_from_leader { leader } else { other }, to, message.to_string())];
    (0..10).for_each(|_| network.tick());
    (network.nodes[to.index()].is_none(), network.refusals)
}

#[test]
fn only_the_current_leader_stops_a_node() {
    assert!(stops_at_wrong_digest(true, 0).0);
    assert!(stops_at_wrong_digest(false, 1).0);
    assert!(!stops_at_wrong_digest(true, -1).0);
    let (has_stopped, refusals) = stops_at_wrong_digest(false, 0);
    assert!(!has_stopped && refusals[0].contains("second leader"), "{refusals:?}");
}

/// Nodes restart and fall behind snapshots, leaders lose entries that are not committed, and links deliver very old messages.
#[test]
#[ignore = "slow"]
fn a_healthy_node_never_stops() {
    for seed in seeds(12).take(1_000) {
        let mut network = Network::running(seed, [3, 5][seed as usize % 2]);
        let (ids, mut old, mut cut) = (network.ids(), Vec::new(), NodeId(0));
        for tick in 0..2_000 {
            let any = ids[network.rng.between(0, ids.len() as u64 - 1) as usize];
            match network.rng.between(0, 99) {
                0 => network.start(any).unwrap(),
                1 | 2 => cut = any,
                3..50 if !old.is_empty() => {
                    let place = network.rng.between(0, old.len() as u64 - 1) as usize;
                    network.messages.push(old.swap_remove(place));
                }
                _ => network.request(any, (), acquire(&format!("{}", tick % 20), "a")),
            }
            network.tick();
            old.extend(network.messages.extract_if(.., |it| it.0 == cut || it.1 == cut));
        }
        network.settle(&format!("seed {seed}"));
        assert_eq!(stops(&network), [""; 0], "seed {seed}");
        assert!(network.log.iter().any(|line| line.contains("installs")), "seed {seed}");
        let wrong = network.refusals.iter().find(|why| !why.starts_with("it wants to lead"));
        assert_eq!(wrong, None, "seed {seed}");
    }
}
