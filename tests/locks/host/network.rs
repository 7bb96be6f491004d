//! Nodes whose messages travel as JSON, in a seeded order.

use super::commands::locks::command::{Command, Response};
use super::commands::locks::journal::Seat;
use super::commands::locks::replica::{Message, Output, Replica, options};
use super::commands::locks::report::Report;
use super::device::Device;
use std::io;
use synod::base::{Context, Draws, Micros, NodeId};
use synod::protocol::raft::Options;

pub const TICK: Micros = Micros::from_ms(20);

/// `C` names the caller of a request.
pub struct Network<C> {
    pub rng: Draws,
    pub now: Micros,
    pub snapshot_every: u32,
    /// The most entries in one message.
    pub batch: u32,
    /// Whether each message arrives at once, as over a link that works.
    pub keeps_order: bool,
    pub devices: Vec<Device>,
    /// Each running node, with the time of its start.
    pub nodes: Vec<Option<(Replica<Device, C>, Micros)>>,
    /// Sender, receiver and JSON.
    pub messages: Vec<(NodeId, NodeId, String)>,
    pub responses: Vec<(C, Response)>,
    pub refusals: Vec<String>,
    pub log: Vec<String>,
}

impl<C> Network<C> {
    pub fn new(seed: u64, nodes: usize) -> Network<C> {
        Network {
            rng: Context::rng_of(seed, NodeId(0)),
            now: Micros::ZERO,
            snapshot_every: 30,
            batch: options().batch,
            keeps_order: false,
            devices: (0..nodes).map(|_| Device::default()).collect(),
            nodes: (0..nodes).map(|_| None).collect(),
            messages: Vec::new(),
            responses: Vec::new(),
            refusals: Vec::new(),
            log: Vec::new(),
        }
    }

    pub fn running(seed: u64, nodes: usize) -> Network<C> {
        let mut network = Network::new(seed, nodes);
        network.ids().into_iter().for_each(|id| network.start(id).unwrap());
        network
    }

    pub fn ids(&self) -> Vec<NodeId> {
        NodeId::first(self.nodes.len()).collect()
    }

    pub fn start(&mut self, node: NodeId) -> io::Result<()> {
        let options =
            Options { snapshot_every: self.snapshot_every, batch: self.batch, ..options() };
        let (device, seat) =
            (self.devices[node.index()].clone(), Seat { node, nodes: self.nodes.len() });
        let replica =
            Replica::start(options, device, seat, self.rng.between(0, u64::MAX - 1), drop)?;
        self.nodes[node.index()] = Some((replica, self.now));
        Ok(())
    }

    pub fn request(&mut self, id: NodeId, caller: C, command: Command) {
        if let Some((replica, started)) = &mut self.nodes[id.index()] {
            replica.request(caller, command, self.now.since(*started));
        }
    }

    /// Does what `synod locks force-start` does.
    pub fn force(&mut self, without: &[NodeId]) {
        for (replica, started) in self.nodes.iter_mut().flatten() {
            replica.force(without.to_vec(), self.now.since(*started));
        }
    }

    /// Gives a node most of its messages, and takes its output. After an error the node must stop.
    pub fn step(&mut self, id: NodeId) -> io::Result<()> {
        let rng = &mut self.rng;
        let arrives = |(_, to, _): &mut (_, NodeId, _)| {
            *to == id && (self.keeps_order || rng.between(0, 3) > 0)
        };
        let arrived: Vec<_> = self.messages.extract_if(.., arrives).collect();
        let Some((replica, started)) = &mut self.nodes[id.index()] else { return Ok(()) };
        let now = self.now.since(*started);
        for (from, _, json) in arrived {
            replica.receive(from, serde_json::from_str::<Message>(&json).unwrap(), now)?;
        }
        replica.fire_timers(now);
        replica.flush(|output| match output {
            Output::Send(to, message) => {
                self.messages.push((id, to, serde_json::to_string(&message).unwrap()))
            }
            Output::Respond(caller, response) => self.responses.push((caller, response)),
            Output::Refuse(_, why) => self.refusals.push(why),
            Output::Log(line) => self.log.push(line),
        })
    }

    /// Steps all nodes. One that stops leaves its last words in the log.
    pub fn tick(&mut self) {
        self.now += TICK;
        for id in self.ids() {
            if let Err(error) = self.step(id) {
                self.nodes[id.index()] = None;
                self.log.push(format!("Node {id} stops: {error}"));
            }
        }
    }

    /// Those of the running nodes.
    pub fn reports(&self) -> Vec<Report> {
        self.nodes.iter().flatten().map(|(replica, _)| replica.report(false)).collect()
    }

    /// Ticks until all running nodes follow one leader, and have applied its whole log. Returns that leader.
    pub fn settle(&mut self, case: &str) -> NodeId {
        self.try_settle().unwrap_or_else(|| {
            panic!(
                "{case}: the nodes do not reach one entry: {}",
                serde_json::json!(self.reports())
            )
        })
    }

    pub fn try_settle(&mut self) -> Option<NodeId> {
        for _ in 0..1_000 {
            self.tick();
            let reports = self.reports();
            let Some(leader) = reports.iter().find(|it| it.role == "leader") else { continue };
            let is_level = |it: &Report| {
                (it.leader, it.applied, &it.cluster)
                    == (leader.leader, leader.last, &leader.cluster)
            };
            if reports.iter().all(is_level) {
                return Some(leader.node);
            }
        }
        None
    }
}
