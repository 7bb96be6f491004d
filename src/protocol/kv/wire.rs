//! What the simulator needs to know about messages: their kinds, colours and costs.

use super::garbage::garbage;
use super::message::Message;
use crate::base::wiring::described_kinds;
use crate::base::{Cost, Draws, Wire};

impl Wire for Message {
    described_kinds!();

    /// One more than the node that accepted the newest of the versions; 0 if there are none.
    fn epoch(&self) -> u64 {
        // Entries carry several keys.
        let item = self.items().first().filter(|_| !matches!(self, Message::Entries(_)));
        let newest = item.and_then(|item| item.heads().max());
        newest.map_or(0, |id| u64::from(id.node.0) + 1)
    }

    fn is_heartbeat(&self) -> bool {
        matches!(self, Message::Gossip(_))
    }

    /// Items hash as their digests, but are sent in full.
    fn cost(&self) -> Cost {
        let bytes = self.items().iter().map(|item| item.size()).sum();
        Cost::of(self) + Cost::bytes(bytes)
    }

    fn garbage(rng: &mut Draws) -> Message {
        garbage(rng)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Micros, NodeId, RequestId};
    use crate::protocol::kv::{
        Actor, Beat, Clocks, Dot, DvvSet, Item, Siblings, Store, Value, Version, WriteId,
    };
    use crate::protocol::validate::assert_garbage_is_refused;
    use std::sync::Arc;

    #[test]
    fn messages_are_small_and_readable() {
        assert!(size_of::<Message>() <= 64, "{}", size_of::<Message>());
        let id = WriteId { at: Micros(7_000), node: NodeId(2), request: RequestId::default() };
        let dark = Version::new(id, Some(Value::Text("dark".into())), Box::default());
        let dot = Dot { actor: Actor::replica(NodeId(2), Micros::ZERO), counter: 3 };
        let mut set = DvvSet::default();
        set.add(dot, Arc::new(dark));
        let store = Message::Store(Store {
            call: 4,
            heard: Beat { born: Micros::ZERO, count: 6 },
            hint: Some(NodeId(1)),
            item: Arc::new(Item::new("theme".into(), Siblings::Dotted(set))),
        });
        assert_eq!(store.to_string(), "Store call=4 theme=dark@2:3 {2:3} for=1 heard=6");
        assert_eq!((store.epoch(), store.validate(Clocks::Dvv)), (3, Ok(())));
        assert!(store.validate(Clocks::ServerVv).is_err());
    }

    #[test]
    fn all_garbage_is_refused_for_many_reasons() {
        assert_garbage_is_refused(16, 8, |message: &Message| message.validate(Clocks::Dvv));
    }
}
