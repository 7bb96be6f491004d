//! The short way to write a protocol. [`Protocol`] says what a node does when it starts, when a message arrives, when a
//! timer expires and when a client sends a request. [`CoreOf`](super::CoreOf) derives the rest of a
//! [`Core`](super::Core) from that.

use super::chance::Draws;
use super::core::{Effects, NodeId, RequestId};
use super::core_of::{Answer, CoreOf, Packet};
use super::describe::{
    DescribeChoices, DescribeOptions, FactTable, Kinds, OptionTable, beyond_limits,
};
use super::milestone::Milestone;
use super::monitor::Violation;
use super::setup::Hardships;
use serde::{Deserialize, Serialize, Serializer, de::DeserializeOwned};
use std::fmt::{self, Debug};
use std::hash::Hash;
use synod_types::{InvalidValue, Micros};

/// A protocol, written as the handlers of one node. Start here to write your own.
///
/// `Self` is the node's memory. A crash erases it, and the node restarts with the default value. Data that must survive
/// a crash belongs in [`Protocol::Disk`].
///
/// The simulator calls one handler at a time. When the handler returns, the simulator writes the disk and then performs
/// the effects on [`Node`]. So no message leaves before the state that it promises is durable.
pub trait Protocol: Clone + Default + Serialize + 'static {
    /// The state that survives a crash.
    type Disk: Clone + Default + Serialize;
    /// The messages between nodes: an enum with the derive `DescribeMessages`.
    type Message: Kinds + Clone + Debug + Hash + PartialEq + Serialize;
    /// A node's timers: an enum without fields. Each has one deadline; setting it again replaces that.
    type Timer: Copy + Debug + Hash + Ord;
    /// The requests of clients: an enum with a variant for each kind.
    type Request: Clone + Debug + Hash + Serialize + DeserializeOwned;
    /// The facts that nodes report, for the page and for [`Protocol::Properties`]: an enum with the derive
    /// `DescribeFacts`.
    type Fact: Milestone + FactTable;
    /// The roles of a node, such as leader: an enum with the derive `DescribeChoices`, or [`OneRole`]. The page draws
    /// each role differently.
    type Role: Kinds + Default;
    /// The options that a scenario can set: a struct with the derive `DescribeOptions`, or [`NoOptions`].
    type Options: OptionTable + Clone + Debug + Default + Serialize + DeserializeOwned;
    /// The safety properties, or `()` for none.
    type Properties: Properties<Self::Fact>;

    /// The protocol's word for [`Protocol::epoch`], such as `term` or `ballot`.
    const EPOCH: &'static str = "epoch";
    /// Every timer.
    const TIMERS: &'static [Self::Timer] = &[];
    /// The smallest cluster that the protocol supports.
    const NODES_MIN: usize = 1;
    /// The faults that a hunt may inject, in addition to crashes, pauses and a bad network. By default clocks and
    /// timers are unreliable, as in an asynchronous system.
    const WITHSTANDS: Hardships = Hardships::ASYNCHRONOUS;

    /// The node starts for the first time, or restarts after a crash with the data on its disk.
    fn start(&mut self, _node: &mut Node<Self>) {}

    /// A message arrives. The network may delay, duplicate and reorder messages.
    fn on_message(&mut self, node: &mut Node<Self>, from: NodeId, message: Self::Message);

    /// A timer expires. It is no longer set.
    fn on_timer(&mut self, _node: &mut Node<Self>, _timer: Self::Timer) {}

    /// A client sends a request. Without a response the client retries, maybe at another node, with the same `call`.
    fn on_request(&mut self, node: &mut Node<Self>, call: CallId, request: Self::Request);

    /// Returns a sample request. Built-in clients send such requests, and the page offers a form for each kind.
    fn example(random: &mut Draws) -> Self::Request;

    /// The role of node `id`.
    fn role(&self, _id: NodeId, _disk: &Self::Disk) -> Self::Role {
        Self::Role::default()
    }

    /// The node's current term, ballot or transaction. The page shows it as a colour.
    fn epoch(&self, _disk: &Self::Disk) -> u64 {
        0
    }

    /// Checks the options. By default, each must be within the limits of its description.
    ///
    /// # Errors
    /// The first option that is invalid.
    fn check_options(options: &Self::Options) -> Result<(), InvalidValue> {
        beyond_limits(options, Self::Options::DESCRIBED).map_or(Ok(()), Err)
    }
}

/// The safety properties of a protocol. They are checked against the facts that its nodes report.
pub trait Properties<Fact>: Clone + Default {
    /// The names of the properties.
    const NAMES: &'static [&'static str];

    /// Checks a `fact` that `node` reports.
    ///
    /// # Errors
    /// The fact violates a property.
    fn check(&mut self, node: NodeId, fact: &Fact) -> Result<(), Violation>;
}

impl<Fact> Properties<Fact> for () {
    const NAMES: &'static [&'static str] = &[];

    fn check(&mut self, _: NodeId, _: &Fact) -> Result<(), Violation> {
        Ok(())
    }
}

/// The options of a protocol that has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeOptions)]
#[serde(deny_unknown_fields)]
pub struct NoOptions {}

/// The role type of a protocol whose nodes are all alike.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, DescribeChoices)]
pub enum OneRole {
    /// All nodes do the same.
    #[default]
    Node,
}

/// The node that a [`Protocol`] runs on. A handler uses it to read the clock, write the disk and send messages.
pub struct Node<'a, P: Protocol> {
    /// The node's number.
    pub id: NodeId,
    /// The time on the node's own clock.
    pub now: Micros,
    /// All nodes, this one included.
    pub members: &'a [NodeId],
    /// The options of this run.
    pub options: &'a P::Options,
    /// The state that survives a crash.
    pub disk: &'a mut P::Disk,
    pub(super) random: &'a mut Draws,
    pub(super) effects: &'a mut Effects<CoreOf<P>>,
}

impl<P: Protocol> Node<'_, P> {
    /// Sends `message` to `to`, which is another node.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.effects.send(to, Packet::new(message));
    }

    /// Sends `message` to every other node.
    pub fn broadcast(&mut self, message: P::Message) {
        for to in self.members.iter().filter(|to| **to != self.id) {
            self.effects.send(*to, Packet::new(message.clone()));
        }
    }

    /// Sets `timer` to expire after the given time. This replaces its earlier deadline.
    pub fn set_timer(&mut self, timer: P::Timer, after: Micros) {
        self.effects.set_timer(timer, after);
    }

    /// Stops `timer` if it is set.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.effects.cancel_timer(timer);
    }

    /// Answers a client.
    pub fn reply(&mut self, call: CallId, answer: impl Serialize) {
        let answer = serde_json::to_value(answer).unwrap_or_default();
        self.effects.reply(call.0, Answer::Done(answer));
    }

    /// Refuses a request, with a reason. The request must not take effect, now or later.
    pub fn refuse(&mut self, call: CallId, why: &str) {
        self.effects.reply(call.0, Answer::Refused(why.to_owned()));
    }

    /// Tells a client to ask node `to` instead.
    pub fn redirect(&mut self, call: CallId, to: NodeId) {
        self.effects.reply(call.0, Answer::Ask(to));
    }

    /// Reports a fact: the page shows it, and the properties are checked against it.
    pub fn report(&mut self, fact: P::Fact) {
        self.effects.milestone(fact);
    }

    /// Records in the trace why the node ignores a message or a request.
    pub fn ignore(&mut self, why: &'static str) {
        self.effects.ignore(why);
    }

    /// A random number in the range from `low` to `high`, both included.
    pub fn random(&mut self, [low, high]: [u64; 2]) -> u64 {
        self.random.between(low, high)
    }

    /// A random time in the range from `low` to `high`, both included.
    pub fn random_time(&mut self, [low, high]: [Micros; 2]) -> Micros {
        Micros(self.random.between(low.0, high.0))
    }
}

/// The id of a client's request: `c0#3` is the third of client 0. A retry has the same id, so a
/// node can recognise it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId(pub RequestId);

impl fmt::Display for CallId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl Serialize for CallId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
