//! How fast nodes can send. With a limit, the busy links of a node share its bandwidth equally, as TCP connections do.
//! On each link, messages leave one after the other.
//!
//! A message's time is fixed when it is sent. What later messages to other nodes take from its share delays the next
//! message on its link.

use crate::base::{Micros, NodeId};

#[derive(Clone, Debug)]
pub(super) struct Uplinks {
    /// Megabits a second for each node, which are bits a microsecond; `None` for no limit.
    pub mbps: Option<u32>,
    /// Before format version 4, all messages of a node wait in one queue.
    has_queue_per_link: bool,
    nodes: Vec<Uplink>,
}

/// What one node still has to send.
#[derive(Clone, Debug, Default)]
struct Uplink {
    /// The moment that `queues` describes.
    at: Micros,
    /// The busy links, each with the microseconds that it needs at the full bandwidth.
    queues: Vec<(NodeId, u64)>,
}

impl Uplinks {
    pub(super) fn in_version(version: u32) -> Uplinks {
        Uplinks { mbps: None, has_queue_per_link: version >= 4, nodes: Vec::new() }
    }

    /// When a message that `from` sends at this moment has left. Without a limit the size of the
    /// message is not needed.
    pub(super) fn leave(
        &mut self,
        from: NodeId,
        to: NodeId,
        now: Micros,
        bytes: impl FnOnce() -> u32,
    ) -> Micros {
        let Some(mbps) = self.mbps else {
            return now;
        };
        if self.nodes.len() <= from.index() {
            self.nodes.resize(from.index() + 1, Uplink::default());
        }
        let uplink = &mut self.nodes[from.index()];
        uplink.send_until(now);
        let takes = (u64::from(bytes()) * 8).div_ceil(u64::from(mbps.max(1)));
        uplink.add(if self.has_queue_per_link { to } else { from }, takes)
    }
}

impl Uplink {
    /// Divides the time up to `now` among the busy links. A remainder stays for the next call.
    fn send_until(&mut self, now: Micros) {
        while let Some(shortest) = self.queues.iter().map(|(_, needs)| *needs).min() {
            let busy = self.queues.len() as u64;
            let share = shortest.min(now.since(self.at).0 / busy);
            self.at += Micros(share * busy);
            self.queues.iter_mut().for_each(|(_, needs)| *needs -= share);
            if share < shortest {
                return;
            }
            self.queues.retain(|(_, needs)| *needs > 0);
        }
        self.at = now;
    }

    /// Adds a message to a queue, and returns when it has left. Until then, each other link sends as much as this one.
    fn add(&mut self, link: NodeId, takes: u64) -> Micros {
        let earlier = self.queues.extract_if(.., |(other, _)| *other == link).next();
        let own = takes + earlier.map_or(0, |(_, needs)| needs);
        self.queues.push((link, own));
        self.at + Micros(self.queues.iter().map(|(_, needs)| own.min(*needs)).sum())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// When messages leave at one byte a microsecond. Each has a sender, a receiver, a time and a size.
    fn leaving<const N: usize>(version: u32, messages: [(u16, u16, u64, u32); N]) -> [u64; N] {
        let mut links = Uplinks { mbps: Some(8), ..Uplinks::in_version(version) };
        messages.map(|(from, to, now, bytes)| {
            links.leave(NodeId(from), NodeId(to), Micros(now), || bytes).0
        })
    }

    #[test]
    fn messages_of_one_node_wait_for_each_other() {
        let messages = [(1, 0, 0, 100), (1, 2, 0, 100), (0, 1, 0, 100), (1, 0, 1_000, 100)];
        assert_eq!([3, 4].map(|version| leaving(version, messages)), [[100, 200, 100, 1_100]; 2]);
    }

    #[test]
    fn a_large_message_holds_up_only_its_own_link() {
        let messages = [(0, 1, 0, 1_000), (0, 2, 100, 10), (0, 1, 200, 10)];
        assert_eq!(leaving(3, messages), [1_000, 1_010, 1_020]);
        assert_eq!(leaving(4, messages), [1_000, 120, 1_020]);
    }

    #[test]
    fn a_link_without_a_limit_asks_for_no_size() {
        let size = || unreachable!("no size is needed");
        assert_eq!(Uplinks::in_version(4).leave(NodeId(0), NodeId(1), Micros(5), size), Micros(5));
    }
}
