//! The desk for a small protocol. Each input returns what the node does, in words.

use super::desk::{DeskOf, node};
use synod::base::{Asked, Core, CoreOf, Effect, Milestone, Packet, Protocol};

pub type Cluster<P> = DeskOf<CoreOf<P>>;

impl<P: Protocol> Cluster<P> {
    pub fn message(&mut self, from: usize, to: usize, message: P::Message) -> Vec<String> {
        self.give(from, to, Packet::new(message));
        self.words(to)
    }

    /// A client asks a node, for the `serial`-th time or again.
    pub fn request(&mut self, id: usize, serial: u64, request: P::Request) -> Vec<String> {
        self.ask(id, 0, serial, Asked(request));
        self.words(id)
    }

    pub fn expire(&mut self, id: usize, timer: P::Timer) -> Vec<String> {
        self.fire(id, timer);
        self.words(id)
    }

    /// What a node shows at a place of its view, such as `/disk/free`.
    pub fn shows(&self, id: usize, place: &str) -> serde_json::Value {
        self.cores[id].view().pointer(place).cloned().unwrap_or_default()
    }

    /// The effects of the last input or start, which was at node `id`.
    pub fn words(&self, id: usize) -> Vec<String> {
        let lines = self.effects.iter().filter_map(|effect| match effect {
            Effect::Send { to, message } => Some(format!("to {to}: {message}")),
            Effect::Reply { reply, .. } => Some(format!("client: {reply}")),
            Effect::Milestone(fact) => Some(format!("fact: {}", fact.sentence(node(id)))),
            Effect::Ignore(why) => Some(format!("ignored: {why}")),
            Effect::SetTimer { .. } | Effect::CancelTimer(_) => None,
        });
        lines.collect()
    }
}
