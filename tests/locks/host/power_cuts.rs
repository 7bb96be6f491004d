//! Nodes crash between any two operations on their files, and lose what was not synced. No confirmed grant may be lost.

use super::commands::locks::command::{Command, Refusal, Response};
use super::commands::locks::journal::Seat;
use super::commands::locks::replica::{Message, Output, Replica, options};
use super::device::Device;
use super::{acquire, grant};
use crate::common::seeds::seeds;
use std::collections::BTreeSet;
use synod::base::{Context, Draws, Micros, NodeId};
use synod::protocol::raft::Options;

const CLIENTS: usize = 6;
const TICK: Micros = Micros::from_ms(20);

/// A request's client, and the number of requests that this client had ended.
type Caller = (usize, u64);

#[derive(Clone, Copy, Default)]
struct Client {
    ended: u64,
    /// From its grant until its release is confirmed.
    token: Option<u64>,
    /// A client renews its grant once, which shows that the service still knows it. Then it releases it.
    is_releasing: bool,
}

struct World {
    rng: Draws,
    now: Micros,
    devices: Vec<Device>,
    /// Each running node, with the time of its start.
    nodes: Vec<Option<(Replica<Device, Caller>, Micros)>>,
    network: Vec<(NodeId, NodeId, String)>,
    /// The node that gets no messages.
    deaf: NodeId,
    clients: [Client; CLIENTS],
    tokens: BTreeSet<u64>,
    /// The newest token of each of the two locks.
    newest: [u64; 2],
    crashes: u64,
}

impl World {
    fn new(seed: u64, nodes: usize) -> World {
        World {
            rng: Context::rng_of(seed, NodeId(0)),
            now: Micros::ZERO,
            devices: (0..nodes).map(|_| Device::default()).collect(),
            nodes: (0..nodes).map(|_| None).collect(),
            network: Vec::new(),
            deaf: NodeId(0),
            clients: Default::default(),
            tokens: BTreeSet::new(),
            newest: [0; 2],
            crashes: 0,
        }
    }

    fn tick(&mut self) {
        self.now += TICK;
        if self.rng.between(0, 15) == 0 {
            self.deaf = NodeId(self.rng.between(0, 3) as u16);
        }
        self.network.retain(|(_, to, _)| *to != self.deaf);
        for id in NodeId::first(self.nodes.len()) {
            if self.nodes[id.index()].is_none() && self.rng.between(0, 5) == 0 {
                self.start(id);
            }
            self.step(id);
        }
    }

    fn start(&mut self, node: NodeId) {
        let device = self.devices[node.index()].clone();
        device.0.borrow_mut().fuse = Some(self.rng.between(0, 120));
        let (seat, seed) =
            (Seat { node, nodes: self.nodes.len() }, self.rng.between(0, u64::MAX - 1));
        match Replica::start(Options { snapshot_every: 30, ..options() }, device, seat, seed, drop)
        {
            Ok(replica) => self.nodes[node.index()] = Some((replica, self.now)),
            Err(error) => {
                assert_eq!(error.to_string(), "the node has crashed");
                self.crash(node);
            }
        }
    }

    /// A process is killed, or its machine loses power, or all machines do.
    fn crash(&mut self, id: NodeId) {
        self.crashes += 1;
        self.nodes[id.index()] = None;
        let machines = [0..0, id.index()..id.index() + 1, 0..self.nodes.len()];
        for index in machines[self.rng.between(0, 2) as usize].clone() {
            self.nodes[index] = None;
            self.devices[index].cut_power(&mut self.rng);
        }
    }

    fn step(&mut self, id: NodeId) {
        let rng = &mut self.rng;
        let arrives = |(_, to, _): &mut (_, NodeId, _)| *to == id && rng.between(0, 3) > 0;
        let arrived: Vec<_> = self.network.extract_if(.., arrives).collect();
        let Some((replica, started)) = &mut self.nodes[id.index()] else { return };
        let now = self.now.since(*started);
        for (from, _, json) in arrived {
            replica.receive(from, serde_json::from_str::<Message>(&json).unwrap(), now).unwrap();
        }
        for (index, client) in self.clients.iter().enumerate().filter(|_| rng.between(0, 3) == 0) {
            let (name, lock) = (format!("{index}-{}", client.ended / 3), (index % 2).to_string());
            let command = match client.token.map(|token| grant(&name, &lock, token)) {
                None => acquire(&name, &lock),
                Some(grant) if client.is_releasing => Command::Release(grant),
                Some(grant) => Command::Renew(grant),
            };
            replica.request((index, client.ended), command, now);
        }
        replica.fire_timers(now);
        let mut outputs = Vec::new();
        let flushed = replica.flush(|output| outputs.push(output));
        for output in outputs {
            match output {
                Output::Send(to, message) => {
                    self.network.push((id, to, serde_json::to_string(&message).unwrap()))
                }
                Output::Respond(caller, response) => self.on_response(caller, &response),
                Output::Refuse(_, why) => panic!("a node of the cluster is refused: {why}"),
                Output::Log(_) => {}
            }
        }
        if flushed.is_err() {
            self.crash(id);
        }
    }

    fn on_response(&mut self, (index, ended): Caller, response: &Response) {
        let client = self.clients[index];
        let is_unserved = matches!(response, Response::Refused { error: Refusal::Unavailable, .. });
        if ended != client.ended || is_unserved || *response == Response::WAITING {
            return;
        }
        let (token, is_releasing) = match (client.token, response) {
            (None, &Response::Held { token, .. }) => {
                let holds = |other: &Client| other.token.is_some() && !other.is_releasing;
                assert!(!self.clients.iter().skip(index % 2).step_by(2).any(holds), "two holders");
                assert!(
                    self.tokens.insert(token) && token > self.newest[index % 2],
                    "an old token"
                );
                self.newest[index % 2] = token;
                (Some(token), false)
            }
            (Some(token), Response::Held { .. }) => (Some(token), true),
            (Some(_), Response::Released { .. }) => (None, false),
            _ => panic!("a confirmed grant is lost: {response}"),
        };
        self.clients[index] = Client { ended: ended + 1, token, is_releasing };
    }
}

#[test]
#[ignore = "slow"]
fn no_confirmed_grant_is_lost() {
    // A run takes a tenth of a second, so all seeds of the long tests would take an hour.
    for seed in seeds(16).take(1_000) {
        let mut world = World::new(seed, [3, 3, 1, 5][seed as usize % 4]);
        (0..3_000).for_each(|_| world.tick());
        let (grants, crashes) = (world.tokens.len(), world.crashes);
        assert!(grants > 10 && crashes > 10, "seed {seed}: {grants} grants, {crashes} crashes");
    }
}
