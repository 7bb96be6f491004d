//! Empty nodes start beside nodes with the right journal, and with a foreign one.

use super::acquire;
use super::device::Device;
use super::network::{Network, TICK};
use crate::common::seeds::seeds;
use serde_json::json;
use synod::base::NodeId;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Empty,
    Good,
    Foreign,
    Down,
}
use Kind::{Down, Empty, Foreign, Good};

/// A stopped cluster. `early` has its journals from before the last of its locks was granted.
struct Stored {
    identity: Option<String>,
    early: Vec<Vec<u8>>,
    journals: Vec<Vec<u8>>,
}

impl Stored {
    fn new(seed: u64, nodes: usize, locks: usize) -> Stored {
        let mut network = Network::new(seed, nodes);
        network.ids().into_iter().for_each(|id| network.start(id).unwrap());
        let journals = |it: &Network<()>| it.devices.iter().map(Device::journal).collect();
        let mut early = Vec::new();
        for lock in 0..locks {
            let leader = network.settle("the first cluster");
            early = journals(&network);
            network.request(leader, (), acquire(&lock.to_string(), &lock.to_string()));
        }
        network.settle("the first cluster");
        assert!(!network.log.iter().any(|line| line.contains("waits for")), "{:?}", network.log);
        Stored {
            identity: network.reports()[0].cluster.clone(),
            early,
            journals: journals(&network),
        }
    }
}

/// A stopped cluster with two locks, in journals of version 1. These have no identity.
fn unnamed(nodes: usize) -> Stored {
    let entry =
        |lock| json!({ "term": 1, "command": [{ "client": 0, "serial": 1 }, acquire(lock, lock)] });
    let state = json!({ "term": 1, "kept": 0, "entries": [{ "term": 1 }, entry("a"), entry("b")] });
    let journal = |node| {
        let seat = json!({ "node": node, "nodes": nodes });
        let json = json!({ "version": 1, "seat": seat, "state": state }).to_string();
        format!("{:08x} {:08x} {json}\n", json.len() + 19, crc32fast::hash(json.as_bytes())).into()
    };
    Stored { identity: None, early: Vec::new(), journals: (0..nodes).map(journal).collect() }
}

fn pass(network: &mut Network<()>, ms: u64) {
    (0..ms / 20).for_each(|_| network.tick());
}

/// Starts the nodes in a seeded order, each within a second. `None` stays down.
fn start(seed: u64, devices: Vec<Option<Device>>) -> Network<()> {
    let mut network = Network::new(seed, devices.len());
    let spread = [0, 5, 50][network.rng.between(0, 2) as usize];
    let ticks = Vec::from_iter(devices.iter().map(|_| network.rng.between(0, spread)));
    for tick in 0..=spread {
        for id in network.ids().into_iter().filter(|id| ticks[id.index()] == tick) {
            if let Some(device) = &devices[id.index()] {
                network.devices[id.index()] = device.clone();
                network.start(id).unwrap();
            }
        }
        network.tick();
    }
    network
}

fn has_said(network: &Network<()>, words: &str) -> bool {
    network.log.iter().any(|line| line.contains(words))
}

/// Starts one mix, and checks which cluster results.
fn check(seed: u64, mix: &[Kind], good: &Stored, foreign: &Stored) {
    let case = format!("seed {seed}, {mix:?}");
    let device = |(id, kind): (usize, &Kind)| match kind {
        Empty => Some(Device::default()),
        Good => Some(Device::with(&good.journals[id])),
        Foreign => Some(Device::with(&foreign.journals[id])),
        Down => None,
    };
    let mut network = start(seed, mix.iter().enumerate().map(device).collect());
    let [empties, goods, foreigners] =
        [Empty, Good, Foreign].map(|kind| mix.iter().filter(|it| **it == kind).count());
    // Empty nodes take part only if all nodes answer, and none is of another cluster.
    let helpers = if mix.contains(&Down) || goods.min(foreigners) > 0 { 0 } else { empties };
    let wins = |own: usize| 2 * (own + helpers) > mix.len();
    // The cluster, its locks, and the number of nodes that must stop.
    let expected = match () {
        _ if goods > 0 && wins(goods) => Some((&good.identity, 2, foreigners)),
        _ if foreigners > 0 && wins(foreigners) => Some((&foreign.identity, 40, goods)),
        _ if wins(0) => Some((&None, 0, 0)),
        _ => None,
    };
    let Some((identity, locks, losers)) = expected else {
        pass(&mut network, 5_000);
        assert!(!has_said(&network, "stops"), "{case}: {:?}", network.log);
        let still_empty = network.reports().iter().filter(|it| it.last == 0).count();
        assert_eq!(still_empty, empties, "{case}");
        let waits = network.reports().iter().any(|it| it.refusals.concat().contains("waits for"));
        assert_eq!(waits, empties > 0 && mix.contains(&Down), "{case}");
        let is_torn = empties > 0 && goods > 0 && foreigners > 0 && !mix.contains(&Down);
        assert_eq!(has_said(&network, "different clusters"), is_torn, "{case}");
        return;
    };
    if 2 * empties > mix.len() && locks > 0 {
        pass(&mut network, 3_000);
        assert!(network.reports().iter().all(|it| it.leader.is_none()), "{case}");
        assert!(has_said(&network, "a majority has no whole journal"), "{case}");
        network.force(&[]);
    }
    if helpers < empties {
        pass(&mut network, 5_000);
        for (id, _) in mix.iter().enumerate().filter(|(_, kind)| **kind == Empty) {
            let (replica, _) = network.nodes[id].take().unwrap();
            assert_eq!(replica.report(false).last, 0, "{case}");
        }
    }
    network.settle(&case);
    let reports = network.reports();
    assert_eq!(reports.len(), helpers + goods + foreigners - losers, "{case}: {:?}", network.log);
    assert_eq!(reports[0].lock_count, locks, "{case}");
    assert!(identity.is_none() || reports[0].cluster == *identity, "{case}");
    assert!(helpers == 0 || locks == 0 || has_said(&network, "starts no new cluster"), "{case}");
}

fn check_each_mix(good: &Stored, kinds: &[Kind], orders: u64) {
    let nodes = good.journals.len();
    // The foreign log is longer, and has a snapshot.
    let foreign = Stored::new(2, nodes, 40);
    for number in 0..kinds.len().pow(nodes as u32) {
        let kind = |id| kinds[number / kinds.len().pow(id) % kinds.len()];
        let mix = Vec::from_iter((0..nodes as u32).map(kind));
        for seed in seeds(orders).take(100) {
            check(1_000 * seed + number as u64, &mix, good, &foreign);
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_mix_of_nodes_starts_a_second_cluster() {
    check_each_mix(&Stored::new(1, 3, 2), &[Empty, Good, Foreign, Down], 8);
    check_each_mix(&unnamed(3), &[Empty, Good, Down], 8);
    check_each_mix(&unnamed(5), &[Empty, Good], 2);
    check_each_mix(&Stored::new(1, 4, 2), &[Empty, Good, Foreign], 1);
    check_each_mix(&Stored::new(1, 5, 2), &[Empty, Good, Foreign], 1);
}

#[test]
fn two_empty_nodes_copy_the_third_only_when_they_are_forced() {
    for good in [Stored::new(1, 3, 2), unnamed(3)] {
        seeds(12).take(100).for_each(|seed| check(seed, &[Good, Empty, Empty], &good, &good));
    }
}

#[test]
fn an_empty_node_votes_only_for_the_newest_log() {
    let good = Stored::new(1, 3, 2);
    for seed in seeds(12).take(100) {
        let journals = [&good.early[0], &good.journals[1]].map(|it| Some(Device::with(it)));
        let mut network = start(seed, [&journals[..], &[Some(Device::default())]].concat());
        network.settle(&format!("seed {seed}"));
        assert_eq!(network.reports()[0].lock_count, 2, "seed {seed}");
    }
}

#[test]
fn an_empty_node_votes_when_the_foreign_one_has_been_emptied() {
    let (good, foreign) = (Stored::new(1, 3, 2), Stored::new(2, 3, 3));
    let journals = [&good.journals[0], &foreign.journals[1]].map(|it| Some(Device::with(it)));
    let mut network = start(1, [&journals[..], &[Some(Device::default())]].concat());
    pass(&mut network, 2_000);
    assert!(network.reports()[2].refusals[0].contains("different clusters"));
    network.devices[1] = Device::default();
    network.start(NodeId(1)).unwrap();
    pass(&mut network, 1_000);
    assert!(network.reports()[2].refusals[0].contains("a majority has no whole journal"));
    network.force(&[]);
    network.settle("without the foreign journal");
    assert_eq!(network.reports()[1].cluster, good.identity);
}

#[test]
fn entries_that_were_seen_once_rule_out_a_new_cluster() {
    let mut network = Network::new(1, 3);
    network.devices[0] = Device::with(&Stored::new(1, 3, 2).journals[0]);
    network.ids().into_iter().for_each(|id| network.start(id).unwrap());
    pass(&mut network, 180);
    network.nodes[0] = None;
    pass(&mut network, 8_000);
    assert!(
        network.reports().iter().all(|it| it.last == 0 && it.refusals[0].contains("Start node 0"))
    );
    network.start(NodeId(0)).unwrap();
    network.force(&[]);
    network.settle("with the good node");
    assert_eq!(network.reports()[1].lock_count, 2);
}

#[test]
fn a_new_cluster_starts_although_a_node_has_heard_empty_nodes_and_then_entries() {
    let mut network = Network::<()> { keeps_order: true, ..Network::running(1, 3) };
    // Node 2 hears only node 0, and only at first. Its own answers arrive.
    for _ in 0..100 {
        for id in network.ids() {
            let is_lost = |(from, to, json): &(NodeId, NodeId, String)| {
                to.0 == 2
                    && json.contains("\"answer\"")
                    && (from.0 == 1 || !json.contains("\"floor\":null"))
            };
            network.messages.retain(|it| !is_lost(it));
            network.step(id).unwrap();
        }
        network.now += TICK;
    }
    let reports = network.reports();
    assert!(reports[1].last > 0 && reports[2].waiting);
    network.settle("with all answers");
}
