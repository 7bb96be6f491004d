//! Nodes crash between any two operations on their files, and lose what was not synced. They also pause, and lose their
//! disks. No confirmed grant may be lost, and in the end each node has each entry.

use super::commands::locks::command::{Command, Refusal, Response};
use super::device::Device;
use super::network::{Network, TICK};
use super::{acquire, grant};
use crate::common::seeds::seeds;
use std::collections::BTreeSet;
use synod::base::NodeId;

const CLIENTS: usize = 6;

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
    network: Network<Caller>,
    /// The node that gets no messages, and the one that does nothing. Each may be none of the cluster.
    deaf: NodeId,
    paused: NodeId,
    /// The nodes that have not been whole since their first start, or since they have lost their disk.
    lacking: BTreeSet<NodeId>,
    clients: [Client; CLIENTS],
    tokens: BTreeSet<u64>,
    /// The newest token of each of the two locks.
    newest: [u64; 2],
    crashes: u64,
    wipes: u64,
}

impl World {
    fn new(seed: u64, nodes: usize) -> World {
        World {
            network: Network::new(seed, nodes),
            deaf: NodeId(0),
            paused: NodeId(9),
            lacking: NodeId::first(nodes).collect(),
            clients: Default::default(),
            tokens: BTreeSet::new(),
            newest: [0; 2],
            crashes: 0,
            wipes: 0,
        }
    }

    fn draw(&mut self, most: u64) -> u64 {
        self.network.rng.between(0, most)
    }

    fn tick(&mut self) {
        self.network.now += TICK;
        if self.draw(15) == 0 {
            self.deaf = NodeId(self.draw(3) as u16);
        }
        if self.draw(40) == 0 {
            self.paused = NodeId(self.draw(9) as u16);
        }
        self.wipe();
        self.network.messages.retain(|(_, to, _)| *to != self.deaf);
        for id in self.network.ids() {
            if self.network.nodes[id.index()].is_none() && self.draw(5) == 0 {
                self.start(id);
            }
            if id != self.paused {
                self.step(id);
            }
        }
    }

    /// One node at a time loses its disk.
    fn wipe(&mut self) {
        let nodes = &self.network.nodes;
        self.lacking.retain(|id| !nodes[id.index()].as_ref().is_some_and(|it| it.0.is_whole()));
        let count = nodes.len() as u64;
        if count > 1 && self.lacking.is_empty() && self.draw(300) == 0 {
            let id = NodeId(self.draw(count - 1) as u16);
            self.network.nodes[id.index()] = None;
            self.network.devices[id.index()] = Device::default();
            self.lacking.insert(id);
            self.wipes += 1;
        }
    }

    fn start(&mut self, id: NodeId) {
        let fuse = Some(self.draw(120));
        self.network.devices[id.index()].0.borrow_mut().fuse = fuse;
        if let Err(error) = self.network.start(id) {
            self.crash(id, &error);
        }
    }

    /// A process is killed, or its machine loses power, or all machines do.
    fn crash(&mut self, id: NodeId, error: &std::io::Error) {
        assert_eq!(error.to_string(), "the node has crashed");
        self.crashes += 1;
        self.network.nodes[id.index()] = None;
        let machines = [0..0, id.index()..id.index() + 1, 0..self.network.nodes.len()];
        for index in machines[self.draw(2) as usize].clone() {
            self.network.nodes[index] = None;
            self.network.devices[index].cut_power(&mut self.network.rng);
        }
    }

    fn step(&mut self, id: NodeId) {
        for (index, client) in self.clients.into_iter().enumerate() {
            let (name, lock) = (format!("{index}-{}", client.ended / 3), (index % 2).to_string());
            let command = match client.token.map(|token| grant(&name, &lock, token)) {
                None => acquire(&name, &lock),
                Some(grant) if client.is_releasing => Command::Release(grant),
                Some(grant) => Command::Renew(grant),
            };
            if self.draw(3) == 0 {
                self.network.request(id, (index, client.ended), command);
            }
        }
        let stepped = self.network.step(id);
        for (caller, response) in std::mem::take(&mut self.network.responses) {
            self.on_response(caller, &response);
        }
        if let Err(error) = stepped {
            self.crash(id, &error);
        }
    }

    /// Ends the faults, and starts each node.
    fn heal(&mut self) {
        for id in self.network.ids() {
            self.network.devices[id.index()].0.borrow_mut().fuse = None;
            if self.network.nodes[id.index()].is_none() {
                self.network.start(id).unwrap();
            }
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
fn no_confirmed_grant_is_lost_and_each_node_comes_back() {
    let (mut wipes, mut installed) = (0, 0);
    // A run takes a tenth of a second, so all seeds of the long tests would take an hour.
    for seed in seeds(16).take(1_000) {
        let mut world = World::new(seed, [3, 3, 1, 5][seed as usize % 4]);
        (0..4_000).for_each(|_| world.tick());
        let (grants, crashes) = (world.tokens.len(), world.crashes);
        assert!(grants > 10 && crashes > 10, "seed {seed}: {grants} grants, {crashes} crashes");
        world.heal();
        let network = &mut world.network;
        network.settle(&format!("seed {seed}"));
        assert!(!network.log.iter().any(|line| line.contains("stops")), "seed {seed}");
        // A node that is behind may want to lead. No other refusal is right within one cluster.
        let wrong = network.refusals.iter().find(|why| !why.starts_with("it wants to lead"));
        assert_eq!(wrong, None, "seed {seed}");
        wipes += world.wipes;
        installed += network.log.iter().filter(|line| line.contains("installs")).count();
    }
    assert!(wipes > 0 && installed > 0, "{wipes} wipes, {installed} installed snapshots");
}
