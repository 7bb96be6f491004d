//! PBFT replicas on which nothing happens by itself.

pub use crate::common::desk::{DeskOf, EnvelopeOf, node, put};
use std::sync::Arc;
use synod::base::{Conduct, Input, RequestId, Wire};
use synod::protocol::machine::KvOp;
use synod::protocol::pbft::{
    Authentication, Keys, Message, Misbehaviour, Options, Pbft, Phase, PrePrepare, Request, Sealed,
    Vote,
};

pub type Envelope = EnvelopeOf<Pbft>;
pub type Desk = DeskOf<Pbft>;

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

    pub fn conduct(&mut self, id: usize, ways: &[Misbehaviour]) {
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

    pub fn count(&self, id: usize, kind: &str) -> usize {
        self.reported(id).iter().filter(|fact| **fact == kind).count()
    }

    /// Whether the node dropped something for that reason since the last look.
    pub fn dropped(&mut self, reason: &str) -> bool {
        std::mem::take(&mut self.ignored).contains(&reason)
    }

    pub fn executed(&self) -> Vec<u64> {
        self.cores.iter().map(Pbft::executed).collect()
    }
}

/// Whether a message is one of these kinds.
pub fn is(envelope: &Envelope, kinds: &[&str]) -> bool {
    kinds.contains(&kind(&envelope.2))
}

pub fn kind(message: &Message) -> &'static str {
    Message::KINDS[message.kind()]
}
