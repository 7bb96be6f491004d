//! PBFT replicas on which nothing happens by itself.

pub use crate::common::desk::node;

use crate::common::desk::{DeskOf, LetterOf};
use std::sync::Arc;
use synod::base::{Conduct, Input, RequestId};
use synod::protocol::machine::KvOp;
use synod::protocol::pbft::{
    Authentication, Keys, Message, Options, Pbft, Phase, PrePrepare, Request, Sealed, Vote, Way,
};

pub type Letter = LetterOf<Pbft>;
pub type Desk = DeskOf<Pbft>;

pub fn put(key: &str, value: i64) -> KvOp {
    KvOp::Put(key.into(), value)
}

pub fn id(client: u32, serial: u64) -> RequestId {
    RequestId { client, serial }
}

pub fn macs() -> Options {
    Options { auth: Authentication::Macs, ..Options::default() }
}

impl DeskOf<Pbft> {
    pub fn keys(&self) -> Arc<Keys> {
        self.options.keys(self.cores.len())
    }

    /// Delivers `message`, and returns what the receiver sends at once. The network names node 0 as the sender, which no
    /// replica may trust.
    pub fn answers_to(&mut self, to: usize, message: Message) -> Vec<Letter> {
        self.hand(0, to, message)
    }

    pub fn conduct(&mut self, id: usize, ways: &[Way]) {
        let bits = ways.iter().fold(0, |bits, way| bits | 1 << *way as u32);
        self.input(id, Input::Conduct(Conduct(bits)));
    }

    /// The request of a client, as it would sign it.
    pub fn request(&self, client: u32, serial: u64, op: KvOp) -> Arc<Request> {
        let id = id(client, serial);
        let stamp = Request::stamp(&self.keys(), id, &op);
        Arc::new(Request::new(id, op, stamp))
    }

    /// A replica's vote, for all others.
    pub fn vote(&self, sender: usize, phase: Phase, view: u64, seq: u64, of: &Request) -> Message {
        let vote = Vote { phase, view, seq, digest: of.digest() };
        Message::Vote(Arc::new(Sealed::to_all(&self.keys(), node(sender), vote)))
    }

    pub fn order(&self, sender: usize, view: u64, seq: u64, of: &Arc<Request>) -> Message {
        let order = PrePrepare { view, seq, digest: of.digest(), request: Some(Arc::clone(of)) };
        Message::PrePrepare(Arc::new(Sealed::to_all(&self.keys(), node(sender), order)))
    }

    pub fn said(&self, id: usize, kind: &str) -> usize {
        let by = self.facts.iter().filter(|(who, _)| *who == node(id));
        by.filter(|(_, fact)| synod::base::Milestone::kind(fact) == kind).count()
    }

    /// Whether the node dropped something for that reason since the last look.
    pub fn dropped(&mut self, reason: &str) -> bool {
        std::mem::take(&mut self.ignored).contains(&reason)
    }

    /// Lets `count` requests of client 0 be executed everywhere, from serial number `first` on.
    pub fn work(&mut self, first: u64, count: u64) {
        let primary = self.cores[0].primary().index();
        for serial in first..first + count {
            self.ask(primary, 0, serial, put("x", serial as i64));
            self.deliver_all();
        }
    }

    pub fn executed(&self) -> Vec<u64> {
        self.cores.iter().map(Pbft::executed).collect()
    }
}

/// Whether a letter is one of these kinds.
pub fn is(letter: &Letter, kinds: &[&str]) -> bool {
    kinds.contains(&kind(&letter.2))
}

pub fn kind(message: &Message) -> &'static str {
    <Message as synod::base::Wire>::KINDS[synod::base::Wire::kind(message)]
}

pub fn kinds(letters: &[Letter]) -> Vec<&'static str> {
    let mut kinds: Vec<_> = letters.iter().map(|(.., message)| kind(message)).collect();
    kinds.dedup();
    kinds
}
