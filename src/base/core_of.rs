//! Implements [`Core`] for any [`Protocol`], which is the simpler trait.

use super::chance::Draws;
use super::context::Context;
use super::core::{Core, Effect, Effects, Input, Judgement, NodeId, RequestId};
use super::describe::{Details, Kinds};
use super::monitor::{Monitor, Violation};
use super::protocol::{CallId, Node, Properties, Protocol};
use super::setup::{Pace, TestSetup};
use super::wire::Wire;
use super::words::plain_words;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Value, json};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use synod_types::{ClientId, InvalidValue};

/// The duration of timers in a hunt that fires them itself.
const BY_HAND_MS: u64 = 100_000;

/// One node of the protocol `P`.
#[derive(Clone)]
pub struct CoreOf<P: Protocol> {
    id: NodeId,
    options: Arc<P::Options>,
    disk: P::Disk,
    memory: P,
}

impl<P: Protocol> CoreOf<P> {
    /// Lets the protocol handle one event.
    fn run(
        &mut self,
        ctx: &mut Context,
        out: &mut Effects<CoreOf<P>>,
        handle: impl FnOnce(&mut P, &mut Node<P>),
    ) {
        let before = out.list.len();
        let mut node = Node::<P> {
            id: ctx.id,
            now: ctx.now,
            members: ctx.members,
            options: &self.options,
            disk: &mut self.disk,
            random: ctx.rng,
            effects: out,
        };
        handle(&mut self.memory, &mut node);
        let now_in = self.memory.epoch(&self.disk);
        for effect in &mut out.list[before..] {
            if let Effect::Send { message, .. } = effect {
                message.epoch = now_in;
            }
        }
    }

    /// The index of its role.
    fn role(&self) -> usize {
        self.memory.role(self.id, &self.disk).place()
    }
}

/// Compares two nodes of one run. They share their options.
impl<P: Protocol<Disk: PartialEq> + PartialEq> PartialEq for CoreOf<P> {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id && self.disk == other.disk && self.memory == other.memory
    }
}

impl<P: Protocol<Disk: Hash> + Hash> Hash for CoreOf<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.id, &self.disk, &self.memory).hash(state);
    }
}

impl<P: Protocol> Core for CoreOf<P> {
    type Options = P::Options;
    type Disk = P::Disk;
    type Message = Packet<P::Message>;
    type Timer = P::Timer;
    type Op = Asked<P::Request>;
    type Reply = Answer;
    type Memory = ();
    type Stamp = ();
    type Milestone = P::Fact;
    type View = Value;
    type Invariants = Watch<P>;

    const GLANCE: &'static [&'static str] = &["role", "epoch"];
    const ROLES: &'static [&'static str] = P::Role::NAMES;
    const WORKLOADS: &'static [&'static str] = &["examples"];
    const TIMERS: &'static [P::Timer] = P::TIMERS;

    fn check_options(options: &P::Options, nodes: usize) -> Result<(), InvalidValue> {
        if nodes < P::NODES_MIN {
            let expected = format!("{} or more", P::NODES_MIN);
            return Err(InvalidValue::new("nodes", nodes.to_string(), expected));
        }
        P::check_options(options)
    }

    fn boot(
        options: &Arc<P::Options>,
        disk: P::Disk,
        ctx: &mut Context,
        out: &mut Effects<Self>,
    ) -> Self {
        let mut core =
            CoreOf { id: ctx.id, options: Arc::clone(options), disk, memory: P::default() };
        core.run(ctx, out, P::start);
        core
    }

    fn handle(&mut self, input: Input<Self>, ctx: &mut Context, out: &mut Effects<Self>) {
        match input {
            Input::Message { from, message } => match message.content {
                Ok(_) if from == self.id || !ctx.members.contains(&from) => {
                    out.ignore("a message from an unknown node");
                }
                Ok(message) => self.run(ctx, out, |memory, node| {
                    memory.on_message(node, from, message);
                }),
                Err(_) => out.ignore("a message that cannot be read"),
            },
            Input::Timer(timer) => self.run(ctx, out, |memory, node| {
                memory.on_timer(node, timer);
            }),
            Input::Request { id, op, .. } => self.run(ctx, out, |memory, node| {
                memory.on_request(node, CallId(id), op.0);
            }),
            // A `Protocol` has no Byzantine behaviour of its own.
            Input::Conduct(_) => {}
        }
    }

    fn into_disk(self) -> P::Disk {
        self.disk
    }

    fn view(&self) -> Value {
        let role = P::Role::NAMES[self.role()];
        json!({ "role": role, "disk": shown(&self.disk), "memory": shown(&self.memory) })
    }

    fn glance(&self, out: &mut Vec<f64>) {
        out.push(self.role() as f64);
        out.push(self.memory.epoch(&self.disk) as f64);
    }

    fn workload(_: usize, (): &(), _: ClientId, _: u64, random: &mut Draws) -> Asked<P::Request> {
        Asked(P::example(random))
    }

    fn stamp(_: &P::Options, (): &(), _: RequestId, _: &Asked<P::Request>) {}

    fn judge(
        _: &P::Options,
        (): &mut (),
        _: RequestId,
        replies: &[(NodeId, Answer)],
        _: usize,
    ) -> Judgement {
        match replies.last() {
            None => Judgement::Wait,
            Some((_, Answer::Done(_))) => Judgement::Done,
            Some((_, Answer::Ask(node))) => Judgement::Redirect(Some(*node)),
            Some((_, Answer::Refused(why))) => Judgement::Refused(why.clone()),
        }
    }

    fn details() -> Details {
        Details { epoch: P::EPOCH, ..Details::of::<P::Options, P::Message, P::Role, P::Fact>() }
    }

    fn ground(_: Option<&str>, pace: Pace, random: &mut Draws) -> TestSetup {
        let fewest = P::NODES_MIN as u64;
        let mut setup = TestSetup {
            nodes: random.between(fewest.max(3), fewest.max(3) + 1) as u16,
            hardships: P::WITHSTANDS,
            ..TestSetup::default()
        };
        if let (Pace::ByHand, Ok(Value::Object(options))) =
            (pace, serde_json::to_value(P::Options::default()))
        {
            for (name, value) in options.iter().filter(|(name, _)| name.ends_with("_ms")) {
                let long = match value {
                    Value::Array(range) => json!(vec![BY_HAND_MS; range.len()]),
                    _ => json!(BY_HAND_MS),
                };
                setup.set(name, long);
            }
        }
        setup
    }

    fn least_nodes(_: &P::Options) -> usize {
        P::NODES_MIN
    }
}

/// A message in flight, with its sender's epoch for the page.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Packet<M> {
    /// The message. For a malformed one, only the index of its kind.
    content: Result<M, usize>,
    /// The sender's epoch.
    epoch: u64,
}

impl<M> Packet<M> {
    /// A packet that contains `message`.
    pub const fn new(message: M) -> Packet<M> {
        Packet { content: Ok(message), epoch: 0 }
    }

    /// The message, unless it is malformed.
    pub fn message(&self) -> Option<&M> {
        self.content.as_ref().ok()
    }
}

impl<M: Serialize> Serialize for Packet<M> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.message().serialize(serializer)
    }
}

impl<M: Kinds + Serialize> fmt::Display for Packet<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.content {
            Ok(message) => f.write_str(&words_of(message)),
            Err(kind) => write!(f, "{} that cannot be read", M::NAMES[*kind]),
        }
    }
}

impl<M: Kinds + Clone + fmt::Debug + std::hash::Hash + PartialEq + Serialize> Wire for Packet<M> {
    const KINDS: &'static [&'static str] = M::NAMES;

    fn kind(&self) -> usize {
        self.content.as_ref().map_or_else(|kind| *kind, Kinds::place)
    }

    fn is_reply(&self) -> bool {
        M::DESCRIBED[self.kind()].reply
    }

    fn epoch(&self) -> u64 {
        self.epoch
    }

    fn garbage(random: &mut Draws) -> Packet<M> {
        let kind = random.between(0, M::NAMES.len() as u64 - 1) as usize;
        Packet { content: Err(kind), epoch: 0 }
    }
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Asked<R>(pub R);

impl<R: Serialize> fmt::Display for Asked<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&words_of(&self.0))
    }
}

/// A node's response to a client.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Answer {
    /// The result.
    Done(Value),
    /// The client should ask that node.
    Ask(NodeId),
    /// The request has had no effect, and why.
    Refused(String),
}

/// Leaves out the reason of a refusal, so that its words can change without changing a trace hash.
impl Hash for Answer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        std::mem::discriminant(self).hash(state);
        match self {
            Answer::Done(result) => result.hash(state),
            Answer::Ask(node) => node.hash(state),
            Answer::Refused(_) => {}
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done(result) => f.write_str(&plain_words(result)),
            Answer::Ask(node) => write!(f, "ask node {node}"),
            Answer::Refused(why) => f.write_str(why),
        }
    }
}

/// Checks the properties of the protocol `P` against the facts that its nodes report.
#[derive(Clone, Default)]
pub struct Watch<P: Protocol>(P::Properties);

impl<P: Protocol<Properties: PartialEq>> PartialEq for Watch<P> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<P: Protocol<Properties: Hash>> Hash for Watch<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.hash(state);
    }
}

impl<P: Protocol> Monitor<CoreOf<P>> for Watch<P> {
    const NAMES: &'static [&'static str] = P::Properties::NAMES;

    fn observe(&mut self, node: NodeId, _: &CoreOf<P>, fact: &P::Fact, found: &mut Vec<Violation>) {
        found.extend(self.0.check(node, fact).err());
    }
}

fn words_of<T: Serialize>(value: &T) -> String {
    plain_words(&shown(value))
}

/// A value as JSON, or the error if it has no JSON form.
fn shown<T: Serialize>(value: &T) -> Value {
    serde_json::to_value(value).unwrap_or_else(|error| error.to_string().into())
}
