//! Connects the Raft core with Maelstrom's messages.
//!
//! A client of Maelstrom always asks the same node. So each node acts as one client of Raft: it numbers the requests
//! that it receives, and forwards them to the leader. It never sends a request twice, so Raft needs no sessions.

use super::super::host::driver::{Driver, Effects};
use super::journal::Journal;
use super::store::{ErrorCode, Request, Store};
use super::wire::{Envelope, Init, PeerMessage};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::{io, mem};
use synod::base::{Class, Core, Effect, Micros, Milestone, NodeId, RequestId};
use synod::protocol::raft::{Mutant, Options, Raft, Reply};

/// A request that is lost gets no reply. Beyond this number, the node forgets the oldest one.
const WAITING_MAX: usize = 10_000;

pub struct Settings {
    pub mutant: Option<Mutant>,
    pub election_timeout_ms: u64,
    /// The folder of the journal. Without it, a node that restarts has lost its state.
    pub folder: Option<PathBuf>,
    /// Must differ for each start of a node.
    pub seed: u64,
}

impl Settings {
    fn options(&self) -> Options {
        let timeout = self.election_timeout_ms;
        Options {
            election_timeout: [timeout, 2 * timeout].map(Micros::from_ms),
            heartbeat: Micros::from_ms(timeout / 4),
            sessions: false,
            mutant: self.mutant,
            ..Options::default()
        }
    }
}

#[derive(Default)]
pub struct Output {
    pub messages: Vec<Envelope>,
    pub log: Vec<String>,
}

pub struct Replica {
    driver: Driver<Store>,
    /// Maelstrom's name for each member.
    names: Vec<String>,
    journal: Option<Journal>,
    /// The clients' requests that have no reply yet, by their serial numbers.
    waiting: BTreeMap<u64, Envelope>,
    output: Output,
}

impl Replica {
    /// Starts the node that the message `init` names, at time zero.
    pub fn start(init: &Envelope, settings: &Settings) -> io::Result<Replica> {
        let Init { node_id, node_ids: names } = Init::deserialize(&init.body).map_err(|error| {
            io::Error::other(format!("the first message must be `init`: {error}"))
        })?;
        let options = settings.options();
        Raft::<Store>::check_options(&options, names.len()).map_err(io::Error::other)?;
        let id = find(&names, &node_id)
            .ok_or_else(|| io::Error::other("`node_ids` of `init` lacks this node"))?;
        let journal =
            settings.folder.as_ref().map(|folder| Journal::open(folder, id)).transpose()?;
        let disk = journal.as_ref().map(Journal::saved).cloned().unwrap_or_default();
        let driver = Driver::boot(options, id, names.len(), disk, settings.seed);
        let (waiting, output) = Default::default();
        let mut replica = Replica { driver, names, journal, waiting, output };
        replica.output.log.push(format!("This log calls {node_id} node {id}."));
        replica.reply(init, json!({ "type": "init_ok" }));
        Ok(replica)
    }

    pub fn receive(&mut self, message: Envelope, now: Micros) {
        let Some(from) = find(&self.names, &message.src) else {
            return self.on_client(message, now);
        };
        match serde_json::from_value(message.body) {
            Ok(PeerMessage::Raft(message)) => {
                let effects = self.driver.receive(from, message, now);
                self.perform(effects);
            }
            Ok(PeerMessage::Forward { serial, request }) => self.submit(from, serial, request, now),
            Ok(PeerMessage::ForwardReply { serial, reply }) => self.complete(serial, reply),
            Err(_) => {
                self.output.log.push(format!("Ignored an invalid message from {}.", message.src))
            }
        }
    }

    pub fn next_deadline(&self) -> Option<Micros> {
        self.driver.next_deadline()
    }

    pub fn fire_timers(&mut self, now: Micros) {
        let effects = self.driver.fire_timers(now);
        self.perform(effects);
    }

    /// No message may leave before the state that it promises is saved.
    pub fn save_and_take_output(&mut self) -> io::Result<Output> {
        if let Some(journal) = &mut self.journal {
            journal.save(self.driver.disk())?;
        }
        Ok(mem::take(&mut self.output))
    }

    fn on_client(&mut self, message: Envelope, now: Micros) {
        let request = match Request::parse(&message.body) {
            Ok(request) => request,
            Err(error) => return self.reply(&message, error),
        };
        let (id, serial) = (self.id(), self.driver.next_serial());
        self.waiting.insert(serial, message);
        if self.waiting.len() > WAITING_MAX {
            self.waiting.pop_first();
        }
        match self.driver.raft().leader().filter(|leader| *leader != id) {
            Some(leader) => self.send_to_peer(leader, &PeerMessage::Forward { serial, request }),
            None => self.submit(id, serial, request, now),
        }
    }

    /// Gives the core a request that the node `origin` has received.
    fn submit(&mut self, origin: NodeId, serial: u64, request: Request, now: Micros) {
        let id = RequestId { client: origin.0.into(), serial };
        let effects = self.driver.request(id, request, now);
        self.perform(effects);
    }

    fn id(&self) -> NodeId {
        self.driver.raft().id()
    }

    fn perform(&mut self, effects: Effects<Store>) {
        for effect in effects {
            match effect {
                Effect::Send { to, message } => {
                    self.send_to_peer(to, &PeerMessage::Raft(message.into()))
                }
                Effect::Reply { id, reply } => self.return_to_origin(id, reply),
                Effect::Milestone(fact) if fact.class() > Class::Step => {
                    self.output.log.push(format!("{}.", fact.sentence(self.id())));
                }
                _ => {}
            }
        }
    }

    fn return_to_origin(&mut self, RequestId { client, serial }: RequestId, reply: Reply<Value>) {
        let reply = match reply {
            Reply::Done(body) => body,
            // The core refuses a write only before it is in the log.
            _ => ErrorCode::TemporarilyUnavailable.reply("this node knows no current leader"),
        };
        let origin = NodeId(client as u16);
        if origin == self.id() {
            self.complete(serial, reply);
        } else {
            self.send_to_peer(origin, &PeerMessage::ForwardReply { serial, reply });
        }
    }

    fn complete(&mut self, serial: u64, reply: Value) {
        if let Some(request) = self.waiting.remove(&serial) {
            self.reply(&request, reply);
        }
    }

    fn reply(&mut self, request: &Envelope, mut body: Value) {
        if let Some(fields) = body.as_object_mut() {
            fields.insert("in_reply_to".to_owned(), request.body["msg_id"].clone());
        }
        self.send(request.src.clone(), body);
    }

    fn send_to_peer(&mut self, to: NodeId, message: &PeerMessage) {
        if let Some(name) = self.names.get(to.index()) {
            self.send(name.clone(), json!(message));
        }
    }

    fn send(&mut self, dest: String, body: Value) {
        let src = self.names[self.id().index()].clone();
        self.output.messages.push(Envelope { src, dest, body });
    }
}

fn find(names: &[String], name: &str) -> Option<NodeId> {
    NodeId::first(names.len()).find(|id| names[id.index()] == name)
}
