//! Clients: they send requests, wait, follow redirections, retry with the same serial number after
//! a timeout, and give up in the end.

mod keep_alive;
mod records;

pub use records::{ClientSummary, OpenRequest, RequestRecord, RequestStatus};

use super::agenda::Due;
use super::clock::Clock;
use super::in_flight::InFlight;
use super::network::Loss;
use super::sites::round_from;
use super::trace::{Body, EventKind, Flight, NONE, Peer, Place, Reply, Request, Trace};
use super::world::World;
use crate::base::{
    Chance, ClientId, ClientState, Core, Draws, Judgement, Micros, Monitor, NodeId, RequestId,
    Target,
};
use std::sync::Arc;

/// The largest number of clients, including those of scripts and users.
pub const CLIENTS_MAX: u32 = 10_000;

/// How long a client waits before it tries another node after a refusal without a hint, as a
/// fraction of its timeout.
const BACKOFF_PARTS: u64 = 16;

/// How many redirections count as one failed attempt.
const HOPS_PER_ATTEMPT: u32 = 32;

#[derive(Clone, Debug)]
pub(super) struct Client<C: Core> {
    rng: Draws,
    memory: C::Memory,
    latency: Chance,
    sent: u64,
    serial: u64,
    /// When its alarm fires. Alarms that were set earlier no longer count.
    alarm: Micros,
    /// The node that responded last.
    favourite: Option<NodeId>,
    /// The node at which it last gave up.
    silent: Option<NodeId>,
    asking: Option<PendingRequest<C>>,
    /// Created by a script or a user: it sends no requests on its own.
    scripted: bool,
    /// An action has connected it before its first request, as a user does.
    is_own: bool,
    ended: records::EndedRequests,
    clock: Clock,
    /// The messages that arrived during the client's pause, as slab indexes. `None` unless it is paused.
    paused: Option<Vec<u32>>,
    keep_alive: keep_alive::KeepAlive,
}

#[derive(Clone, Debug)]
struct PendingRequest<C: Core> {
    id: RequestId,
    /// Number of the request in the trace.
    request: u32,
    target: NodeId,
    attempt: u32,
    hops: u32,
    replies: Vec<(NodeId, C::Reply)>,
    /// It waits before it asks the next node, and expects no response.
    backing_off: bool,
    /// The event in which the client last sent it on its own.
    sent_by: u32,
    /// The event in which the client first sent it.
    began: u32,
}

impl<C: Core> Client<C> {
    fn new(seed: u64, number: ClientId, scripted: bool) -> Client<C> {
        let chance = Chance::from_seed(seed).of(0x636c_6965).of(u64::from(number));
        Client {
            rng: Draws::new(chance.of(0)),
            memory: C::Memory::default(),
            latency: chance.of(1),
            sent: 0,
            serial: 0,
            alarm: Micros::NEVER,
            favourite: None,
            silent: None,
            asking: None,
            scripted,
            is_own: false,
            ended: records::EndedRequests::default(),
            clock: Clock::TRUE,
            paused: None,
            keep_alive: keep_alive::KeepAlive::default(),
        }
    }
}

impl<C: Core> Client<C> {
    /// From this moment on its random numbers come from another seed.
    pub(super) fn reseed(&mut self, seed: u64, number: ClientId) {
        let Client { rng, latency, .. } = Client::<C>::new(seed, number, self.scripted);
        (self.rng, self.latency) = (rng, latency);
    }

    pub(super) fn state(&self, id: ClientId, now: Micros) -> ClientState<'_, C::Memory> {
        ClientState {
            id,
            memory: &self.memory,
            clock: self.clock.shows(now),
            drift_ppm: self.clock.drift_ppm(),
            is_paused: self.paused.is_some(),
            pending: self.asking.as_ref().map(|asking| asking.id),
        }
    }

    /// The list of waiting messages, while the client is paused.
    pub(super) fn inbox(&mut self) -> Option<&mut Vec<u32>> {
        self.paused.as_mut()
    }
}

impl<C: Core> World<C> {
    /// Starts the built-in clients. Each begins after a random pause.
    pub(super) fn start_clients(&mut self) {
        for number in 0..u32::from(self.setup.clients.count) {
            self.clients.push(Client::new(self.setup.seed, number, false));
            self.let_think(number);
        }
    }

    /// A built-in client pauses before its next request.
    fn let_think(&mut self, number: ClientId) {
        let [low, high] = self.setup.clients.think;
        let span = Micros(self.clients[number as usize].rng.between(low.0, high.0));
        self.set_client_alarm(number, span);
    }

    fn set_client_alarm(&mut self, number: ClientId, span: Micros) {
        let at = self.now + span;
        self.clients[number as usize].alarm = at;
        self.agenda.enter(at, Due::Client(number));
    }

    /// Why `client` cannot take an operation at this moment, if it cannot.
    pub(super) fn client_busy(&self, client: Option<ClientId>) -> Option<String> {
        let Some(number) = client else {
            let none_left = self.idle_scripted_client(|_| true) >= CLIENTS_MAX;
            return none_left.then(|| format!("{CLIENTS_MAX} clients, and all of them wait"));
        };
        let client = self.clients.get(number as usize)?;
        if client.paused.is_some() {
            return Some(format!("client {number}, which is paused"));
        }
        let open = client.asking.as_ref().filter(|_| !self.interrupts(client));
        open.map(|_| format!("client {number}, which still waits for a response"))
    }

    /// Whether a client gives up its open request for a new one.
    fn interrupts(&self, client: &Client<C>) -> bool {
        client.is_own || self.setup.clients.attempts == 0
    }

    /// Creates a client before its first request.
    pub(super) fn connect_client(&mut self, number: ClientId) {
        self.add_clients_up_to(number);
        self.clients[number as usize].is_own = true;
    }

    /// A client sends `op`. `cause` is the event that made it do so.
    pub(super) fn ask_by_script(
        &mut self,
        client: Option<ClientId>,
        node: Option<NodeId>,
        op: C::Op,
        cause: u32,
        trace: &mut Trace<C>,
    ) {
        let number = client.unwrap_or_else(|| self.idle_scripted_client(|_| true));
        self.add_clients_up_to(number);
        if let Some(open) = self.clients[number as usize].asking.as_ref() {
            self.end_request(number, cause, EventKind::GiveUp(open.request), trace);
        }
        self.ask(number, node, op, cause, trace);
    }

    /// The first node from `first` on that takes `op`.
    fn server_from(&self, first: NodeId, op: &C::Op) -> NodeId {
        let mut nodes = round_from(first, self.nodes.len());
        nodes.find(|node| C::serves(&self.setup.options, op, *node)).unwrap_or(first)
    }

    /// An administrator sends `op`, through a client that can reach every node.
    pub(super) fn ask_as_admin(&mut self, op: C::Op, cause: u32, trace: &mut Trace<C>) {
        let number = self.idle_scripted_client(|client| self.network.reaches_all(client));
        self.ask_by_script(Some(number), None, op, cause, trace);
    }

    /// Creates the clients up to `number` that do not exist yet. They send no requests on their own.
    pub(super) fn add_clients_up_to(&mut self, number: ClientId) {
        for next in self.clients.len() as u32..=number {
            self.clients.push(Client::new(self.setup.seed, next, true));
        }
    }

    /// The first idle client that belongs to scripts and users, and that `fits` accepts.
    fn idle_scripted_client(&self, fits: impl Fn(ClientId) -> bool) -> ClientId {
        let idle = |(client, number): (&Client<C>, ClientId)| {
            client.scripted && client.asking.is_none() && client.paused.is_none() && fits(number)
        };
        self.clients.iter().zip(0..).position(idle).unwrap_or(self.clients.len()) as u32
    }

    fn ask(
        &mut self,
        number: ClientId,
        node: Option<NodeId>,
        op: C::Op,
        cause: u32,
        trace: &mut Trace<C>,
    ) {
        let members = self.setup.members.len() as u64;
        self.read_client_clock(number, true);
        let client = &mut self.clients[number as usize];
        client.serial += 1;
        let id = RequestId { client: number, serial: client.serial };
        let any = NodeId(client.rng.between(0, members - 1) as u16);
        let asks = C::asks(&self.setup.options, &client.memory, &op, self.nodes.len());
        let (first, all) = match (node, asks) {
            (None, Target::Node(first)) if first.index() < self.nodes.len() => (Some(first), false),
            (None, Target::All) => (None, true),
            _ => (node, false),
        };
        let (sites, members) = (&self.network.sites, members as usize);
        let target = first.or(client.favourite).unwrap_or_else(|| match client.silent {
            Some(silent) => sites.elsewhere(silent, any, members).unwrap_or(any),
            None => sites.nearest(number, any, members),
        });
        let stamp = C::stamp(&self.setup.options, &client.memory, id, &op);
        let target = self.server_from(target, &op);
        self.start_keep_alive(number);
        if self.watches(trace) {
            self.monitor.asked(id, &op, &stamp);
        }
        self.burst = (self.now, if self.burst.0 == self.now { self.burst.1 + 1 } else { 1 });
        let request = trace.request(&mut self.mark, Request { id, op, stamp });
        let place = Place::Client(number as u16);
        let event = self.event(trace, place, cause, EventKind::Request(request));
        trace.explain(event);
        self.clients[number as usize].asking = Some(PendingRequest {
            id,
            request,
            target,
            attempt: 1,
            hops: 0,
            replies: Vec::new(),
            backing_off: false,
            sent_by: event,
            began: event,
        });
        if all {
            self.send_request_to_all(number, event, trace);
        } else {
            self.send_request(number, target, event, trace);
        }
        self.set_client_alarm(number, self.setup.clients.timeout);
    }

    fn send_request_to_all(&mut self, number: ClientId, cause: u32, trace: &mut Trace<C>) {
        let nodes = self.nodes.len();
        NodeId::first(nodes).for_each(|node| self.send_request(number, node, cause, trace));
    }

    /// A client's alarm fires: its pause or its timeout has ended.
    pub(super) fn client_alarm(&mut self, number: ClientId, trace: &mut Trace<C>) {
        let client = &mut self.clients[number as usize];
        if client.alarm != self.now || client.paused.is_some() {
            return;
        }
        client.alarm = Micros::NEVER;
        let Some(asking) = &mut client.asking else {
            if client.scripted {
                return;
            }
            self.read_client_clock(number, true);
            let client = &mut self.clients[number as usize];
            let n = client.serial;
            let Client { memory, rng, .. } = client;
            let op = C::workload(self.setup.workload, memory, number, n, rng);
            return self.ask(number, None, op, NONE, trace);
        };
        let place = Place::Client(number as u16);
        let cause = asking.sent_by;
        let attempts = self.setup.clients.attempts;
        let is_first_timeout = asking.attempt == 1 && !asking.backing_off;
        if asking.backing_off {
            asking.backing_off = false;
        } else {
            asking.attempt += 1;
            asking.replies.clear();
        }
        let hops_max = attempts.saturating_mul(HOPS_PER_ATTEMPT);
        if attempts > 0 && (asking.attempt > attempts || asking.hops > hops_max) {
            let request = asking.request;
            (client.favourite, client.silent) = (None, Some(asking.target));
            self.end_request(number, cause, EventKind::GiveUp(request), trace);
            return self.client_goes_on(number);
        }
        let nodes = self.nodes.len() as u16;
        let (request, next) = (asking.request, NodeId((asking.target.0 + 1) % nodes));
        // The whole site may be down. Later attempts take the nodes in turn, so that none is left out.
        let elsewhere = || self.network.sites.elsewhere(asking.target, next, nodes.into());
        let next = is_first_timeout.then(elsewhere).flatten().unwrap_or(next);
        let target = self.server_from(next, &trace.requests[request as usize].op);
        let event = self.event(trace, place, cause, EventKind::Retry(request));
        if let Some(asking) = &mut self.clients[number as usize].asking {
            (asking.sent_by, asking.target) = (event, target);
        }
        if C::RETRY_TO_ALL {
            self.send_request_to_all(number, event, trace);
        } else {
            self.send_request(number, target, event, trace);
        }
        self.set_client_alarm(number, self.setup.clients.timeout);
    }

    fn client_goes_on(&mut self, number: ClientId) {
        if !self.clients[number as usize].scripted {
            self.let_think(number);
        }
    }

    /// Why `client` cannot be paused or resumed, if it cannot.
    pub(super) fn client_state(&self, client: ClientId, paused: bool) -> Option<&'static str> {
        match self.clients.get(client as usize) {
            None => Some("a client that does not exist yet"),
            Some(client) if client.paused.is_some() == paused => None,
            Some(_) if paused => Some("a client that is not paused"),
            Some(_) => Some("a paused client"),
        }
    }

    /// A client pauses, as in a long garbage collection. Its clock goes on, messages wait, and it
    /// sends nothing.
    pub(super) fn pause_client(&mut self, number: ClientId) {
        self.clients[number as usize].paused.get_or_insert_default();
    }

    /// A client resumes: it reads the messages that have waited, then finds that its alarm is
    /// overdue.
    pub(super) fn resume_client(&mut self, number: ClientId) {
        let now = self.now;
        let client = &mut self.clients[number as usize];
        for place in client.paused.take().unwrap_or_default() {
            self.send_on(place, now);
        }
        let alarm = self.clients[number as usize].alarm;
        if alarm <= now {
            self.set_client_alarm(number, Micros::ZERO);
        }
    }

    /// Moves a client's clock ahead, and sets its drift.
    pub(super) fn skew_client(&mut self, number: ClientId, ahead: Micros, drift_ppm: i32) {
        let now = self.now;
        let client = &mut self.clients[number as usize];
        client.clock.skew(now, ahead, drift_ppm);
    }

    /// A client reads its own clock.
    fn read_client_clock(&mut self, number: ClientId, asks: bool) {
        let client = &mut self.clients[number as usize];
        let shows = client.clock.shows(self.now);
        C::client_clock(&self.setup.options, &mut client.memory, shows, asks);
    }

    fn send_request(&mut self, number: ClientId, to: NodeId, cause: u32, trace: &mut Trace<C>) {
        let Some(asking) = &self.clients[number as usize].asking else {
            return;
        };
        let body = Body::Request(asking.request);
        let (from, to) = (Peer::Client(number), Peer::Node(to));
        self.send_by_client(number, (from, to), body, cause, trace);
    }

    /// A node sends a response to a client.
    pub(super) fn send_reply(
        &mut self,
        from: NodeId,
        id: RequestId,
        reply: C::Reply,
        cause: u32,
        trace: &mut Trace<C>,
    ) {
        if id.client as usize >= self.clients.len() {
            return;
        }
        let asking = self.clients[id.client as usize].asking.as_ref();
        let asked = asking.filter(|asking| asking.id == id);
        let record =
            Reply { id, request: asked.map_or(NONE, |asking| asking.request), node: from, reply };
        let number = trace.reply(&mut self.mark, record);
        let ends = (Peer::Node(from), Peer::Client(id.client));
        self.send_by_client(id.client, ends, Body::Reply(number), cause, trace);
    }

    /// The least and greatest latency between a client and a node.
    pub(super) fn client_latency(&self, ends: (Peer, Peer)) -> [Micros; 2] {
        self.setup.clients.latency.map(|own| own + self.network.sites.distance(ends))
    }

    /// Links of clients have latency and the network's loss. They do not keep messages in order.
    fn send_by_client(
        &mut self,
        number: ClientId,
        (from, to): (Peer, Peer),
        body: Body<C>,
        sent_by: u32,
        trace: &mut Trace<C>,
    ) {
        let loss = self.network.client_loss;
        let [low, high] = self.client_latency((from, to));
        let client = &mut self.clients[number as usize];
        let n = client.sent * 2;
        client.sent += 1;
        let travel = client.latency.between(n, low.0, high.0);
        let lost = match self.network.is_cut_between((from, to)) {
            true => Some(Loss::Cut),
            false => client.latency.happens(n + 1, loss).then_some(Loss::Chance),
        };
        let travel = if lost.is_some() { travel / 2 } else { travel };
        let flight = trace.flight(&mut self.mark, || Flight {
            source: from.into(),
            target: to.into(),
            sent_by,
            ended: NONE,
            copy: false,
            body,
        });
        let due = self.now + Micros(travel);
        self.launch(InFlight::new(flight, due, lost));
    }

    /// Sends a second copy of a message between a client and a node. Its latency depends on the
    /// message's own number, so that the random numbers of later messages stay the same.
    pub(super) fn duplicate_of_client(&mut self, number: u32, event: u32, trace: &mut Trace<C>) {
        let original = &trace.flights[number as usize];
        let client = match original.ends() {
            (Peer::Client(client), _) | (_, Peer::Client(client)) => client,
            _ => return,
        };
        let copy = Flight { sent_by: event, ended: NONE, copy: true, ..original.clone() };
        let [low, high] = self.client_latency(original.ends());
        let chance = self.clients[client as usize].latency.of(u64::from(number));
        let due = self.now + Micros(chance.between(0, low.0, high.0));
        let flight = trace.flight(&mut self.mark, || copy);
        self.launch(InFlight::new(flight, due, None));
    }

    /// A reply arrives at a client.
    pub(super) fn client_hears(
        &mut self,
        number: ClientId,
        reply_number: u32,
        cause: u32,
        trace: &mut Trace<C>,
    ) {
        let Reply { id, node: from, reply, .. } = trace.replies[reply_number as usize].clone();
        let (nodes, setup) = (self.nodes.len(), Arc::clone(&self.setup));
        self.read_client_clock(number, false);
        if id.is_background() {
            self.hear_keep_alive(from, id, &reply);
            return trace.explain(cause);
        }
        let client = &mut self.clients[number as usize];
        let Some(asking) = client.asking.as_mut().filter(|asking| asking.id == id) else {
            return;
        };
        asking.replies.push((from, reply));
        let memory = &mut client.memory;
        match C::judge(&setup.options, memory, id, &asking.replies, nodes) {
            Judgement::Wait => {}
            Judgement::Done => {
                client.favourite = Some(from);
                let event = self.end_request(number, cause, EventKind::Answer(reply_number), trace);
                self.judge_answer(id, reply_number, event, trace);
                trace.explain(event);
                self.client_goes_on(number);
            }
            Judgement::Refused(_) => {
                let event =
                    self.end_request(number, cause, EventKind::Refused(reply_number), trace);
                trace.explain(event);
                self.client_goes_on(number);
            }
            Judgement::Redirect(hint) => {
                asking.replies.clear();
                asking.hops += 1;
                let known = hint.filter(|node| node.index() < nodes && asking.hops % 4 != 0);
                if let Some(node) = known {
                    asking.target = node;
                    self.send_request(number, node, cause, trace);
                } else {
                    asking.backing_off = true;
                    let span = Micros(self.setup.clients.timeout.0 / BACKOFF_PARTS + 1);
                    self.set_client_alarm(number, span);
                }
            }
        }
        trace.explain(cause);
    }

    /// Reports to the monitor the response that a client has accepted.
    fn judge_answer(&mut self, id: RequestId, reply: u32, event: u32, trace: &mut Trace<C>) {
        if self.watches(trace) {
            let reply = &trace.replies[reply as usize].reply;
            self.monitor.answered(id, reply, &mut self.found);
            self.record_violations(Place::Client(id.client as u16), event, trace);
        }
    }

    /// How many clients there are, including those of scripts and users.
    pub(super) fn client_count(&self) -> usize {
        self.clients.len()
    }
}
