//! Nodes of the key-value store on which nothing happens by itself.

pub use crate::common::desk::{DeskOf, EnvelopeOf, node};
use std::sync::Arc;
use synod::base::RequestId;
use synod::protocol::kv::{
    Basis, Context, Delete, Found, Kv, Op, Options, Put, Reply, Timer, Value,
};

pub type Envelope = EnvelopeOf<Kv>;
pub type Desk = DeskOf<Kv>;

impl DeskOf<Kv> {
    /// The answer to a request, if there is one.
    pub fn reply(&self, request: RequestId) -> Option<&Reply> {
        self.replies.iter().rfind(|(id, _)| *id == request).map(|(_, reply)| reply)
    }

    /// Reads a key at a node, and delivers all messages.
    pub fn read(&mut self, id: usize, client: u32, key: &str) -> Arc<Found> {
        let request = self.ask_next(id, client, get(key));
        self.deliver_all();
        match self.reply(request) {
            Some(Reply::Found(found)) => Arc::clone(found),
            other => panic!("a read was answered {other:?}"),
        }
    }

    /// The values of a key at a node.
    pub fn values(&self, id: usize, key: &str) -> Vec<String> {
        let values = self.cores[id].item(key).map(|item| item.values()).unwrap_or_default();
        values.iter().map(ToString::to_string).collect()
    }

    /// Two nodes compare what both keep.
    pub fn compare(&mut self, a: usize, b: usize) {
        for _ in 0..self.cores.len() {
            self.fire(a, Timer::AntiEntropy);
            self.deliver(|(_, to, _)| to.index() != a && to.index() != b);
        }
    }
}

pub fn text(value: &str) -> Value {
    Value::Text(value.into())
}

pub fn get(key: &str) -> Op {
    Op::Get(key.into())
}

/// A write with the context of its client's last read.
pub fn put(key: &str, value: Value) -> Op {
    Op::Put(Put { key: key.into(), value, basis: Basis::LastRead })
}

/// A write without a context.
pub fn blind(key: &str, value: Value) -> Op {
    Op::Put(Put { key: key.into(), value, basis: Basis::Nothing })
}

/// A write with this context.
pub fn knowing(key: &str, value: Value, context: &Arc<Context>) -> Op {
    Op::Put(Put { key: key.into(), value, basis: Basis::Context(Arc::clone(context)) })
}

pub fn delete(key: &str) -> Op {
    Op::Delete(Delete { key: key.into(), basis: Basis::LastRead })
}

/// Quorums that wait for all replicas, so that a test sees every one of them.
pub fn strict(n: u32, r: u32, w: u32) -> Options {
    Options { n, r, w, sloppy: false, ..Options::default() }
}
