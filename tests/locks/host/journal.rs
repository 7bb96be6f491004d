//! The file of a cluster with one node.

use super::commands::locks::command::{Command, Response};
use super::commands::locks::journal::Seat;
use super::commands::locks::replica::{Output, Replica, options};
use super::device::Device;
use super::{acquire, grant};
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
    let json = r#"{"version":4}"#;
    let later =
        format!("{:08x} {:08x} {json}\n", json.len() + 19, crc32fast::hash(json.as_bytes()));
    assert!(held_in(later.as_bytes()).unwrap_err().contains("has version 4"));
    let seat = Seat { nodes: 3, ..ALONE };
    let refusal =
        Replica::<_, ()>::start(options(), Device::with(&sample().0), seat, 1, drop).err();
    assert_eq!(
        refusal.unwrap().to_string(),
        "the file belongs to node 0 of 1, and this is node 0 of 3"
    );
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
