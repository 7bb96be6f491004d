//! Nodes of any protocol on which nothing happens by itself: a test delivers each message, fires each timer and reads
//! the effects.

use serde::de::DeserializeOwned;
use serde_json::{from_value, json};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use synod::base::{
    Chance, ClientId, Context, Core, Draws, Effect, Effects, Input, Micros, Milestone, Monitor,
    NodeId, RequestId, Violation, Wire,
};

/// A message in flight: sender, receiver, content.
pub type EnvelopeOf<C> = (NodeId, NodeId, <C as Core>::Message);

pub struct DeskOf<C: Core> {
    pub options: Arc<C::Options>,
    pub cores: Vec<C>,
    pub in_flight: VecDeque<EnvelopeOf<C>>,
    /// The running timers, each with the duration to which it was set.
    pub timers: Vec<BTreeMap<C::Timer, Micros>>,
    pub facts: Vec<(NodeId, C::Milestone)>,
    pub replies: Vec<(RequestId, C::Reply)>,
    pub ignored: Vec<&'static str>,
    /// The effects of the last input or start.
    pub effects: Vec<Effect<C>>,
    /// What each node's clock shows.
    pub clocks: Vec<Micros>,
    /// The violations that the protocol's monitor has found.
    pub found: Vec<Violation>,
    monitor: C::Invariants,
    clients: BTreeMap<ClientId, (u64, C::Memory)>,
    members: Vec<NodeId>,
    rngs: Vec<Draws>,
}

/// A write to a register, for any protocol that replicates registers.
pub fn put<O: DeserializeOwned>(key: &str, value: i64) -> O {
    from_value(json!({ "put": [key, value] })).expect("an operation")
}

pub fn get<O: DeserializeOwned>(key: &str) -> O {
    from_value(json!({ "get": key })).expect("an operation")
}

pub fn node(id: usize) -> NodeId {
    NodeId(id as u16)
}

impl<C: Core> DeskOf<C> {
    pub fn new(nodes: usize, mut options: C::Options) -> DeskOf<C> {
        C::check_options(&options, nodes).expect("valid options");
        C::prepare(&mut options, 1, nodes);
        let mut desk = DeskOf {
            options: Arc::new(options),
            cores: Vec::new(),
            in_flight: VecDeque::new(),
            timers: Vec::new(),
            facts: Vec::new(),
            replies: Vec::new(),
            ignored: Vec::new(),
            effects: Vec::new(),
            clocks: Vec::new(),
            found: Vec::new(),
            monitor: C::Invariants::default(),
            clients: BTreeMap::new(),
            members: NodeId::first(nodes).collect(),
            rngs: Vec::new(),
        };
        for _ in 0..nodes {
            desk.join();
        }
        desk
    }

    /// The next node starts with an empty disk. After [`DeskOf::new`] it begins without knowing the members.
    pub fn join(&mut self) -> usize {
        let id = self.cores.len();
        self.timers.push(BTreeMap::new());
        self.clocks.push(self.clocks.first().copied().unwrap_or(Micros::ZERO));
        self.rngs.push(Context::rng_of(1, node(id)));
        self.boot(id, C::Disk::default());
        id
    }

    /// A node crashes and starts again from its disk.
    pub fn restart(&mut self, id: usize) {
        self.monitor.crashed(node(id), false);
        let disk = self.cores[id].clone().into_disk();
        self.boot(id, disk);
    }

    /// A node crashes, loses its disk, and starts again.
    pub fn restart_empty(&mut self, id: usize) {
        self.monitor.crashed(node(id), true);
        self.boot(id, C::Disk::default());
    }

    fn boot(&mut self, id: usize, disk: C::Disk) {
        self.timers[id].clear();
        let mut out = Effects::default();
        let members = if id < self.members.len() { &self.members[..] } else { &[] };
        let mut ctx = Context::new(node(id), self.clocks[id], members, &mut self.rngs[id]);
        let core = C::boot(&self.options, disk, &mut ctx, &mut out);
        match self.cores.get_mut(id) {
            Some(crashed) => *crashed = core,
            None => self.cores.push(core),
        }
        self.carry_out(id, out);
    }

    pub fn input(&mut self, id: usize, input: Input<C>) {
        let mut out = Effects::default();
        let mut ctx = Context::new(node(id), self.clocks[id], &self.members, &mut self.rngs[id]);
        self.cores[id].handle(input, &mut ctx, &mut out);
        self.carry_out(id, out);
    }

    fn carry_out(&mut self, id: usize, out: Effects<C>) {
        self.effects.clone_from(&out.list);
        for effect in out.list {
            match effect {
                Effect::Send { to, message } => self.in_flight.push_back((node(id), to, message)),
                Effect::SetTimer { timer, after } => _ = self.timers[id].insert(timer, after),
                Effect::CancelTimer(timer) => _ = self.timers[id].remove(&timer),
                Effect::Reply { id: request, reply } => {
                    // The client remembers what its next requests need.
                    let (_, memory) = self.clients.entry(request.client).or_default();
                    let replies = [(node(id), reply.clone())];
                    C::judge(&self.options, memory, request, &replies, self.members.len());
                    self.replies.push((request, reply));
                }
                Effect::Milestone(fact) => {
                    self.monitor.observe(node(id), &self.cores[id], &fact, &mut self.found);
                    self.facts.push((node(id), fact));
                }
                Effect::Ignore(reason) => self.ignored.push(reason),
            }
        }
    }

    /// A client sends a request, with what it remembers.
    pub fn ask(&mut self, to: usize, client: ClientId, serial: u64, op: C::Op) {
        let id = RequestId { client, serial };
        let (_, memory) = self.clients.entry(client).or_default();
        let stamp = C::stamp(&self.options, memory, id, &op);
        self.input(to, Input::Request { id, op, stamp });
    }

    /// A client sends a request with its next serial number.
    pub fn ask_next(&mut self, to: usize, client: ClientId, op: C::Op) -> RequestId {
        let (last, _) = self.clients.entry(client).or_default();
        *last += 1;
        let serial = *last;
        self.ask(to, client, serial, op);
        RequestId { client, serial }
    }

    /// Delivers `message`. What the receiver sends waits like all messages.
    pub fn give(&mut self, from: usize, to: usize, message: C::Message) {
        self.input(to, Input::Message { from: node(from), message });
    }

    /// Fails unless a node ignores malformed messages with a reason, and responds to none.
    pub fn refuses_garbage(&mut self, to: usize) {
        let mut rng = Draws::new(Chance::from_seed(9));
        for n in 0..5_000 {
            let message = C::Message::garbage(&mut rng);
            let text = message.to_string();
            self.ignored.clear();
            let answer = self.hand([1, 2, 77][n % 3], to, message);
            assert!(!self.ignored.is_empty() && answer.is_empty(), "{text} was taken: {answer:?}");
        }
    }

    /// Delivers `message`, and returns what the receiver sends at once.
    pub fn hand(&mut self, from: usize, to: usize, message: C::Message) -> Vec<EnvelopeOf<C>> {
        let before = self.in_flight.len();
        self.give(from, to, message);
        self.in_flight.drain(before..).collect()
    }

    pub fn fire(&mut self, id: usize, timer: C::Timer) {
        let was_set = self.timers[id].remove(&timer);
        assert!(was_set.is_some(), "{timer:?} of node {id} is not set");
        self.input(id, Input::Timer(timer));
    }

    /// Delivers all messages in order, and those that follow from them. Messages that `lost` selects are dropped.
    pub fn deliver(&mut self, lost: impl Fn(&EnvelopeOf<C>) -> bool) {
        for _ in 0..200_000 {
            let Some(envelope) = self.in_flight.pop_front() else { return };
            if !lost(&envelope) && envelope.1.index() < self.cores.len() {
                self.give(envelope.0.index(), envelope.1.index(), envelope.2);
            }
        }
        panic!("the nodes never stop sending messages");
    }

    pub fn deliver_all(&mut self) {
        self.deliver(|_| false);
    }

    /// Removes the messages that `held` selects, and returns them.
    pub fn hold(&mut self, held: impl Fn(&EnvelopeOf<C>) -> bool) -> Vec<EnvelopeOf<C>> {
        let (held, rest) = self.in_flight.drain(..).partition(held);
        self.in_flight = rest;
        held.into()
    }

    /// The replies that a client has received.
    pub fn answers(&self, client: ClientId) -> Vec<&C::Reply> {
        let own = self.replies.iter().filter(|(id, _)| id.client == client);
        own.map(|(_, reply)| reply).collect()
    }

    /// The kinds of the facts that a node has reported, in order.
    pub fn reported(&self, id: usize) -> Vec<&'static str> {
        self.facts.iter().filter(|(by, _)| *by == node(id)).map(|(_, fact)| fact.kind()).collect()
    }

    /// Advances all clocks.
    pub fn pass_time(&mut self, time: Micros) {
        self.clocks.iter_mut().for_each(|clock| *clock += time);
    }
}
