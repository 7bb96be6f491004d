//! Replicas of a text on which nothing happens by itself.

use crate::common::desk::DeskOf;
use synod::base::{Input, RequestId};
use synod::protocol::sequence::{Delete, Insert, Op, Reply, Sequence, Timer};

pub type Desk = DeskOf<Sequence>;

impl DeskOf<Sequence> {
    /// A client sends its next request, which is answered at once.
    pub fn request(&mut self, node: usize, client: u32, op: Op) -> Reply {
        self.ask_next(node, client, op);
        self.replies.pop().expect("a response at once").1
    }

    pub fn request_as(&mut self, node: usize, id: RequestId, op: Op) -> Reply {
        self.ask(node, id.client, id.serial, op);
        self.replies.pop().expect("a response at once").1
    }

    pub fn insert(&mut self, node: usize, at: u32, text: &str) {
        let (at, text) = (Some(at), text.into());
        let reply = self.request(node, 90 + node as u32, Op::Insert(Insert { at, text }));
        assert!(matches!(reply, Reply::Done { .. }), "{reply}");
    }

    pub fn delete(&mut self, node: usize, at: u32, len: u32) {
        let at = Some(at);
        let reply = self.request(node, 90 + node as u32, Op::Delete(Delete { at, len }));
        assert!(matches!(reply, Reply::Done { .. }), "{reply}");
    }

    /// A node compares its state with the next of the others.
    pub fn compare(&mut self, node: usize) {
        self.input(node, Input::Timer(Timer::AntiEntropy));
    }

    pub fn text(&self, node: usize) -> String {
        self.cores[node].document().text()
    }
}
