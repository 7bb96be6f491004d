//! The file of a cluster with one node.

use super::commands::locks::command::{Command, Response};
use super::commands::locks::journal::{Journal, Seat};
use super::commands::locks::replica::{Output, Replica, options};
use super::device::Device;
use super::{acquire, grant};
use std::collections::BTreeSet;
use synod::base::{Micros, NodeId};
use synod::protocol::raft::Options;

const ALONE: Seat = Seat { node: NodeId(0), nodes: 1 };
const NOW: Micros = Micros::from_ms(10_000);

struct Node(Replica<Device, ()>);

impl Node {
    fn start(device: &Device) -> Result<Node, String> {
        let options = Options { snapshot_every: 50, ..options() };
        let started = Replica::start(options, device.clone(), ALONE, 1, drop);
        let mut node = Node(started.map_err(|error| error.to_string())?);
        node.0.fire_timers(NOW);
        node.ask([]);
        Ok(node)
    }

    fn ask(&mut self, commands: impl IntoIterator<Item = Command>) -> Vec<Response> {
        commands.into_iter().for_each(|command| self.0.request((), command, NOW));
        let mut responses = Vec::new();
        let collect = |output| {
            if let Output::Respond((), response) = output {
                responses.push(response);
            }
        };
        self.0.flush(collect).unwrap();
        responses
    }

    fn held(&mut self) -> usize {
        match &self.ask([Command::Status])[..] {
            [Response::Table(service)] => service.lock_count(),
            other => panic!("{other:?}"),
        }
    }
}

/// A journal with three locks, and the start of its last record.
fn sample() -> (Vec<u8>, usize) {
    let device = Device::default();
    let mut node = Node::start(&device).unwrap();
    node.ask([acquire("ann", "a")]);
    node.ask([acquire("ann", "b")]);
    let last = device.journal().len();
    node.ask([acquire("ann", "c")]);
    (device.journal(), last)
}

fn held_in(bytes: &[u8]) -> Result<usize, String> {
    Ok(Node::start(&Device::with(bytes))?.held())
}

#[test]
fn a_torn_last_record_is_dropped() {
    let (bytes, last) = sample();
    assert_eq!(held_in(&bytes), Ok(3));
    for point in last + 1..bytes.len() {
        let zeros = |count| vec![0; count];
        assert_eq!(held_in(&bytes[..point]), Ok(2), "cut at {point}");
        assert_eq!(
            held_in(&[&bytes[..point], &zeros(bytes.len() - point)].concat()),
            Ok(2),
            "zeros from {point}"
        );
        let late = [&bytes[..last], &zeros(point - last), &bytes[point..]].concat();
        assert_eq!(held_in(&late), Ok(2), "zeros up to {point}");
    }
}

#[test]
fn other_damage_is_refused() {
    let (bytes, last) = sample();
    for point in 0..bytes.len() {
        let changed = |byte| [&bytes[..point], &[byte], &bytes[point + 1..]].concat();
        let zero = (point < last).then_some(0);
        for byte in [bytes[point] ^ 1, bytes[point] ^ 0x80].into_iter().chain(zero) {
            let opened = held_in(&changed(byte));
            // No rule reads the spaces between a record's parts.
            let is_harmless = bytes[point] == b' ' && opened == Ok(3);
            let is_refused = opened.as_ref().is_err_and(|error| error.contains("is damaged"));
            assert!(is_refused || is_harmless, "{byte} at {point}: {opened:?}");
        }
    }
    let before = bytes[..last - 1].iter().rposition(|byte| *byte == b'\n').unwrap() + 1;
    let zeroed = [&bytes[..last - 9], &vec![0; bytes.len() - last + 9]].concat();
    for lossy in [zeroed, [&bytes[..before], &bytes[last..]].concat()] {
        assert!(held_in(&lossy).unwrap_err().contains("is damaged"));
    }
    for length in [0, 30] {
        assert!(held_in(&bytes[..length]).unwrap_err().starts_with("line 1 is damaged"));
    }
}

#[test]
fn a_file_of_another_version_or_node_is_refused() {
    let json = r#"{"version":5}"#;
    let later =
        format!("{:08x} {:08x} {json}\n", json.len() + 19, crc32fast::hash(json.as_bytes()));
    assert!(held_in(later.as_bytes()).unwrap_err().contains("has version 5"));
    let seat = Seat { nodes: 3, ..ALONE };
    let refusal =
        Replica::<_, ()>::start(options(), Device::with(&sample().0), seat, 1, drop).err();
    assert_eq!(
        refusal.unwrap().to_string(),
        "the file belongs to node 0 of 1, and this is node 0 of 3"
    );
}

#[test]
fn an_older_torn_or_missing_mark_is_no_loss() {
    let device = Device::default();
    for lock in ["a", "b"] {
        Node::start(&device).unwrap().ask([acquire("ann", lock)]);
    }
    let (journal, marks) = (device.journal(), device.0.borrow().marks.clone());
    let mut mixes = BTreeSet::new();
    for (old, new) in marks.iter().flat_map(|old| marks.iter().map(move |new| (old, new))) {
        mixes.extend((0..=new.len()).map(|point| [&new[..point], &old[point..]].concat()));
        mixes.extend((0..new.len()).map(|point| new[..point].to_vec()));
    }
    for mark in mixes {
        let device = Device::with(&journal);
        device.0.borrow_mut().marks.push(mark);
        Journal::open(device, ALONE, |warning| panic!("{warning}")).unwrap();
    }
}

#[test]
fn an_older_copy_is_refused_also_after_the_journal_was_deleted() {
    for is_deleted in [false, true] {
        let device = Device::default();
        (0..3).for_each(|_| drop(Node::start(&device).unwrap()));
        let copy = device.journal();
        if is_deleted {
            device.replace_journal(None);
        }
        Node::start(&device).unwrap();
        device.replace_journal(Some(&copy));
        assert!(Node::start(&device).is_err_and(|error| error.contains("is older than")));
        assert_eq!(device.journal(), copy);
    }
}

#[test]
fn a_mark_without_a_number_shows_a_cut_of_its_own_journal() {
    let folder = "tests/data/released/9c451347/locks";
    let journal = std::fs::read(format!("{folder}/node-0.journal")).unwrap();
    let mark = std::fs::read_to_string(format!("{folder}/node-0.lock")).unwrap();
    let longer = mark.replace("00000379", "00000479");
    let of_another_file = longer.replace("1cffacbf", "2cffacbf");
    for (mark, is_whole) in [(mark, true), (longer, false), (of_another_file, true)] {
        let device = Device::with(&journal);
        device.0.borrow_mut().marks.push(mark.into());
        let opened = Journal::open(device, Seat { nodes: 3, ..ALONE }, drop).unwrap();
        assert_eq!((opened.floor().is_some(), opened.saved().log.last_index()), (is_whole, 6));
    }
}

#[test]
fn requests_share_a_sync() {
    let device = Device::default();
    let mut node = Node::start(&device).unwrap();
    let before = device.0.borrow().syncs;
    let responses = node.ask((0..20).map(|n| acquire("ann", &n.to_string())));
    assert_eq!((responses.len(), device.0.borrow().syncs), (20, before + 1));
}

#[test]
fn the_file_stays_small_while_clients_come_and_go() {
    let device = Device::default();
    let mut node = Node::start(&device).unwrap();
    for token in 1..=1_000 {
        let name = format!("client-{token}");
        let responses =
            node.ask([acquire(&name, &name), Command::Release(grant(&name, &name, token))]);
        assert_eq!(responses[1], Response::Released { released: true });
        assert!(device.journal().len() < 10_000);
    }
    let responses = Node::start(&device).unwrap().ask([acquire("ann", "a")]);
    assert!(matches!(responses[..], [Response::Held { token: 1_001, .. }]), "{responses:?}");
}
