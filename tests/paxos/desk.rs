//! Paxos nodes on which nothing happens by itself.

pub use crate::common::desk::{DeskOf, get, node, put};
use synod::base::RequestId;
use synod::protocol::machine::KvOp;
use synod::protocol::paxos::{
    Accept, Ballot, Command, Message, Mode, Op, Options, Paxos, Promise, Report, Timer, Value,
};

pub type Desk = DeskOf<Paxos>;

pub fn ballot(round: u32, of: usize) -> Ballot {
    Ballot { round, node: node(of) }
}

pub fn text(text: &str) -> Value {
    Value::new(Command::Text(text.into()))
}

/// The value of a client's put.
pub fn put_value(client: u32, serial: u64, value: i64) -> Value {
    let (id, op) = (RequestId { client, serial }, KvOp::Put("x".into(), value));
    Value::new(Command::Machine { id, op })
}

pub fn prepare(ballot: Ballot) -> Message {
    Message::Prepare { ballot, from: 1 }
}

pub fn accept(ballot: Ballot, slot: u64, value: Value) -> Message {
    Message::Accept(Accept { ballot, slot, values: value.into(), chosen: 0 })
}

pub fn accepted(ballot: Ballot, slot: u64, value: Value) -> Message {
    Message::Accepted { ballot, slot, values: value.into() }
}

pub fn report(slot: u64, ballot: Ballot, value: Value) -> Report {
    Report { slot, ballot, value, chosen: false }
}

pub fn promise(ballot: Ballot, reports: &[Report]) -> Message {
    Message::Promise(Promise { ballot, reports: reports.iter().cloned().collect(), snapshot: None })
}

/// Options for a single decision.
pub fn single() -> Options {
    Options { mode: Mode::Single, ..Options::default() }
}

impl DeskOf<Paxos> {
    /// Delivers `message`, and returns the messages that the receiver sends at once.
    pub fn answers_to(&mut self, from: usize, to: usize, message: Message) -> Vec<Message> {
        self.hand(from, to, message).into_iter().map(|(_, _, message)| message).collect()
    }

    /// A client proposes a text to a node.
    pub fn propose(&mut self, id: usize, client: u32, text: &str) {
        self.ask(id, client, 1, Op::propose(text));
    }

    /// Delivers the messages from one node to another, and no others.
    pub fn pass(&mut self, from: usize, to: usize) {
        let held = self.hold(|envelope| (envelope.0, envelope.1) == (node(from), node(to)));
        held.into_iter().for_each(|(.., message)| self.give(from, to, message));
    }

    /// Makes a node the leader, and delivers all messages.
    pub fn elect(&mut self, id: usize) {
        self.fire(id, Timer::Election);
        self.deliver_all();
        assert_eq!(self.cores[id].leader(), Some(node(id)), "node {id} does not lead");
    }

    /// What a node has accepted for a slot, as `A@1.0`.
    pub fn accepted(&self, id: usize, slot: u64) -> Option<String> {
        let vote = self.cores[id].accepted(slot)?;
        Some(format!("{}@{}", vote.value, vote.ballot))
    }

    /// What a node knows to be chosen for a slot.
    pub fn chosen(&self, id: usize, slot: u64) -> Option<String> {
        self.cores[id].chosen(slot).map(Value::to_string)
    }
}
