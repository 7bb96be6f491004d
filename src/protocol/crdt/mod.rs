//! Counters and sets that replicas change without asking each other.
//!
//! A replica answers its clients at once from its own copy. Then it sends the whole copy to the others, and they merge
//! it. Copies that know the same changes are equal, in whatever order the changes came and however often.
//!
//! A plain number cannot be merged: two copies that say 1 may know the same addition, or two different ones. So a counter
//! keeps what each node has added and subtracted, and a merge takes the greater sum for each node. For example, node 0
//! adds 2 while node 1 adds 3. `{0: 2}` and `{1: 3}` merge into `{0: 2, 1: 3}`, which reads 5, also after a second merge.
//! A set tags each insertion, and a removal deletes only the tags that it has seen. So a concurrent insertion survives.
//!
//! A rule about the whole, such as "not below zero", is checked against one copy. So two replicas can break it together,
//! each of them with a change that its own copy allows.
//!
//! Source: Shapiro, Preguiça, Baquero and Zawirski, *A comprehensive study of Convergent and Commutative Replicated Data
//! Types*, 2011: specification 7 (PN-counter) and specification 15 (OR-set).

mod data;
mod fact;
mod or_set;
mod pn_counter;

pub use data::{Data, Reply, Request};
pub use fact::Fact;

use crate::base::{
    CallId, DescribeMessages, DescribeOptions, Draws, Micros, Node, NodeId, OneRole, Protocol,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What a replica keeps in memory.
#[derive(Clone, Default, Serialize)]
pub struct Crdt {
    /// How often the replica has sent its copy to one of the others.
    rounds: usize,
}

/// What a replica keeps on disk.
#[derive(Clone, Default, Serialize)]
pub struct Disk {
    /// The replica's copy.
    pub copy: Data,
    /// The replica's responses to requests for a change. A client that asks again gets the same
    /// one.
    pub answered: BTreeMap<CallId, Reply>,
}

/// A message between replicas.
#[derive(Clone, Debug, PartialEq, Hash, Serialize, DescribeMessages)]
pub enum Message {
    /// A replica sends its whole copy, to be merged.
    State(Data),
}

/// A replica's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The replica sends its copy to the next replica.
    Gossip,
}

/// The options.
#[derive(Clone, Debug, Serialize, Deserialize, DescribeOptions)]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// How often a replica sends its copy to one of the others, in turn.
    #[describe("Time between copies", group = "Time", from = 1, default = Micros::from_ms(100))]
    #[serde(rename = "gossip_ms")]
    pub gossip: Micros,
}

impl Protocol for Crdt {
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Fact = Fact;
    type Role = OneRole;
    type Options = Options;
    type Properties = ();

    const TIMERS: &'static [Timer] = &[Timer::Gossip];

    fn start(&mut self, node: &mut Node<Self>) {
        let first = node.random_time([Micros::from_ms(1), node.options.gossip]);
        node.set_timer(Timer::Gossip, first);
    }

    fn on_request(&mut self, node: &mut Node<Self>, call: CallId, request: Request) {
        if let Some(reply) = node.disk.answered.get(&call).cloned() {
            return node.reply(call, reply);
        }
        let before = node.disk.copy.clone();
        let reply = node.disk.copy.carry_out(node.id, &request);
        if node.disk.copy != before {
            debug_assert!(!request.is_read(), "a read changes nothing");
            node.broadcast(Message::State(node.disk.copy.clone()));
        }
        if !request.is_read() {
            node.disk.answered.insert(call, reply.clone());
            let refused = reply == Reply::Refused;
            let now = node.disk.copy.to_string();
            node.report(Fact::Changed { call, refused, now });
        }
        node.reply(call, reply);
    }

    fn on_message(&mut self, node: &mut Node<Self>, from: NodeId, message: Message) {
        let Message::State(copy) = message;
        if node.disk.copy.merge(&copy) {
            let now = node.disk.copy.to_string();
            node.report(Fact::Merged { from, now });
        } else {
            node.ignore("it knows all of this copy already");
        }
    }

    /// Sends the copy to the next replica, which may have missed a change.
    fn on_timer(&mut self, node: &mut Node<Self>, _: Timer) {
        node.set_timer(Timer::Gossip, node.options.gossip);
        let others = node.members.len() - 1;
        if others > 0 {
            let place = (node.id.index() + 1 + self.rounds % others) % node.members.len();
            node.send(node.members[place], Message::State(node.disk.copy.clone()));
            self.rounds += 1;
        }
    }

    fn example(random: &mut Draws) -> Request {
        Request::example(random)
    }
}
