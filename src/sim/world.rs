//! The simulated world: nodes, network, clients and agenda. It carries out the effects of cores and
//! names no protocol.

use super::agenda::{Agenda, Due};
use super::client::Client;
use super::in_flight::{InFlight, Slab};
use super::network::{Loss, Network};
use super::node::{Life, Slot};
use super::setup::Setup;
use super::simulation::PeerRecord;
use super::trace::{
    Body, Event, EventKind, Flight, Mark, NONE, Peer, Place, Request, Trace, place_of,
};
use super::uplink::Uplinks;
use crate::base::{
    Chance, Class, Cluster, Context, Core, Draws, Effect, Effects, Input, Micros, Milestone,
    Monitor, NodeId, Violation, Wire,
};
use std::sync::Arc;

/// The complete state at one moment of a run. A clone of it is a keyframe.
#[derive(Clone)]
pub(super) struct World<C: Core> {
    pub setup: Arc<Setup<C>>,
    /// The format version of the scenario, whose rules the cores follow.
    pub version: u32,
    pub now: Micros,
    pub agenda: Agenda,
    pub flying: Slab,
    pub nodes: Vec<Slot<C>>,
    pub network: Network,
    pub uplinks: Uplinks,
    pub clients: Vec<Client<C>>,
    pub monitor: C::Invariants,
    pub mark: Mark,
    /// How many entries of the script have been carried out.
    pub script_done: usize,
    /// How many requests have ended with a response.
    pub responses: u32,
    /// The time of the last request, and how many requests were made at exactly that time.
    pub burst: (Micros, usize),
    /// Whether the next event is the first of a step.
    pub begins_step: bool,
    /// Reused for each input; empty between them.
    effects: Effects<C>,
    pub(super) found: Vec<Violation>,
}

impl<C: Core> World<C> {
    /// A world at time zero with every member started.
    pub(super) fn new(setup: Arc<Setup<C>>, version: u32, trace: &mut Trace<C>) -> World<C> {
        let count = setup.members.len();
        let mut world = World {
            now: Micros::ZERO,
            agenda: Agenda::default(),
            flying: Slab::default(),
            nodes: NodeId::first(count).map(|id| Slot::new(setup.seed, id, true)).collect(),
            network: Network::new(setup.seed, count, setup.conditions, setup.manual),
            uplinks: Uplinks::in_version(version),
            clients: Vec::new(),
            monitor: C::Invariants::default(),
            mark: Mark::default(),
            script_done: 0,
            responses: 0,
            burst: (Micros::ZERO, 0),
            begins_step: true,
            effects: Effects::default(),
            found: Vec::new(),
            setup,
            version,
        };
        world.network.sites = world.setup.sites.clone();
        NodeId::first(count).for_each(|id| world.boot(id, NONE, trace));
        world.start_clients();
        world
    }

    /// Whether the monitor runs. A run that explains itself needs it for [`Core::cluster_facts`].
    #[inline]
    pub(super) fn watches(&self, trace: &Trace<C>) -> bool {
        self.setup.watch || trace.explanations.is_some()
    }

    /// The whole cluster at this moment.
    pub(super) fn cluster(&self) -> Cluster<'_, C> {
        let nodes = self.nodes.iter().zip(NodeId::first(self.nodes.len()));
        let clients = self.clients.iter().zip(0..);
        Cluster {
            now: self.now,
            options: &self.setup.options,
            monitor: &self.monitor,
            members: &self.setup.members,
            nodes: nodes.map(|(slot, id)| slot.state(id, self.now)).collect(),
            clients: clients.map(|(client, id)| client.state(id, self.now)).collect(),
        }
    }

    /// See [`Simulation::latency`](super::Simulation::latency).
    pub(super) fn latency(&self, from: PeerRecord, to: PeerRecord) -> Option<[Micros; 2]> {
        use PeerRecord::{Client, Node};
        let exists = |node: NodeId| node.index() < self.nodes.len();
        match (from, to) {
            (Node(from), Node(to)) if from != to && exists(from) && exists(to) => {
                Some(self.network.latency_range(from, to))
            }
            (Client(client), Node(node)) | (Node(node), Client(client)) if exists(node) => {
                Some(self.client_latency((Peer::Client(client), Peer::Node(node))))
            }
            _ => None,
        }
    }

    /// Records an event at this moment.
    #[inline]
    pub(super) fn event(
        &mut self,
        trace: &mut Trace<C>,
        place: Place,
        cause: u32,
        kind: EventKind<C::Timer>,
    ) -> u32 {
        let begins_step = std::mem::take(&mut self.begins_step);
        let event = Event { at: self.now, cause, spot: place.into(), begins_step, kind };
        trace.event(&mut self.mark, event)
    }

    /// Carries out the next entry of the agenda. Returns false if there is none.
    pub(super) fn step(&mut self, trace: &mut Trace<C>) -> bool {
        let Some((at, due)) = self.agenda.take() else {
            return false;
        };
        debug_assert!(at >= self.now, "time goes back from {} to {at}", self.now);
        self.now = at;
        match due {
            Due::Flight(place) => {
                if self.flying.at(place).is_some_and(|flying| flying.due == at) {
                    self.arrive(place, trace);
                }
            }
            Due::Wake(node) => self.wake(node, trace),
            Due::Client(client) => self.client_alarm(client, trace),
            Due::KeepAlive(client) => self.keep_alive(client, trace),
        }
        self.agenda.finish();
        true
    }

    /// Starts a node from its disk.
    pub(super) fn boot(&mut self, id: NodeId, cause: u32, trace: &mut Trace<C>) {
        let slot = &mut self.nodes[id.index()];
        let Life::Down(disk) = &mut slot.life else {
            return;
        };
        let disk = std::mem::take(disk);
        slot.paused = false;
        let event = self.event(trace, Place::Node(id.0), cause, EventKind::Boot);
        let mut out = std::mem::take(&mut self.effects);
        let World { nodes, setup, now, version, .. } = self;
        let slot = &mut nodes[id.index()];
        let members = if slot.founder { &setup.members[..] } else { &[] };
        let mut ctx =
            Context::new(id, slot.clock.shows(*now), members, &mut slot.rng).in_version(*version);
        let core = C::boot(&setup.options, disk, &mut ctx, &mut out);
        slot.life = Life::Up(core);
        let conduct = slot.conduct;
        self.carry_out(id, event, out, trace);
        if !conduct.is_honest() {
            self.input(id, Input::Conduct(conduct), event, trace);
        }
    }

    /// Gives an input to a running node, and carries out its effects.
    pub(super) fn input(&mut self, id: NodeId, input: Input<C>, event: u32, trace: &mut Trace<C>) {
        let World { nodes, setup, now, effects, version, .. } = self;
        let slot = &mut nodes[id.index()];
        let Life::Up(core) = &mut slot.life else {
            return;
        };
        let members = if slot.founder { &setup.members[..] } else { &[] };
        let mut ctx =
            Context::new(id, slot.clock.shows(*now), members, &mut slot.rng).in_version(*version);
        let mut out = std::mem::take(effects);
        core.handle(input, &mut ctx, &mut out);
        self.carry_out(id, event, out, trace);
    }

    fn carry_out(&mut self, id: NodeId, event: u32, mut out: Effects<C>, trace: &mut Trace<C>) {
        let place = Place::Node(id.0);
        let mut timers = false;
        for effect in out.list.drain(..) {
            match effect {
                Effect::Send { to, message } => self.send(id, to, message, event, trace),
                Effect::SetTimer { timer, after } => {
                    self.nodes[id.index()].set_alarm(timer, after, self.now, event);
                    timers = true;
                }
                Effect::CancelTimer(timer) => self.nodes[id.index()].cancel_alarm(timer),
                Effect::Reply { id: request, reply } => {
                    self.send_reply(id, request, reply, event, trace);
                }
                Effect::Milestone(fact) => self.state(id, fact, event, trace),
                Effect::Ignore(reason) => {
                    let reason = trace.reason(reason);
                    self.event(trace, place, event, EventKind::Ignore(reason));
                }
            }
        }
        self.effects = out;
        trace.explain(event);
        if timers {
            self.schedule_wake(id);
        }
    }

    /// Records a fact and passes it to the monitor.
    fn state(&mut self, id: NodeId, fact: C::Milestone, event: u32, trace: &mut Trace<C>) {
        let place = Place::Node(id.0);
        if self.watches(trace)
            && let Some(core) = self.nodes[id.index()].core()
        {
            self.monitor.observe(id, core, &fact, &mut self.found);
        }
        let mut cause = event;
        if fact.class() != Class::Quiet {
            let number = trace.milestone(&mut self.mark, fact);
            cause = self.event(trace, place, event, EventKind::Milestone(number));
            if let Some(explanations) = &mut trace.explanations {
                explanations.attach_note(cause, trace.milestones[number as usize].kind());
            }
        }
        self.record_violations(place, cause, trace);
    }

    /// Records the violations that the monitor has found.
    #[inline]
    pub(super) fn record_violations(&mut self, place: Place, cause: u32, trace: &mut Trace<C>) {
        if !self.found.is_empty() {
            self.record_each_violation(place, cause, trace);
        }
    }

    #[cold]
    #[inline(never)]
    fn record_each_violation(&mut self, place: Place, cause: u32, trace: &mut Trace<C>) {
        let found = std::mem::take(&mut self.found);
        if !self.setup.watch {
            return;
        }
        for violation in found {
            let number = trace.violation(&mut self.mark, violation);
            let event = self.event(trace, place, cause, EventKind::Violation(number));
            if let Some(explanations) = &mut trace.explanations {
                explanations.attach_subject(event, &trace.violations[number as usize].text);
            }
        }
    }

    fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: C::Message,
        event: u32,
        trace: &mut Trace<C>,
    ) {
        if to == from || to.index() >= self.nodes.len() {
            let reason = trace.reason("message to itself or to nobody");
            self.event(trace, Place::Node(from.0), event, EventKind::Ignore(reason));
            return;
        }
        let leaves = self.uplinks.leave(from, to, self.now, || message.cost().bytes);
        let fate = self.network.fate(from, to, leaves);
        if self.impersonates(from) {
            let fate = (fate.due, fate.lost);
            self.send_as_others(from, to, &message, fate, event, trace);
        }
        if let Some(due) = fate.copy_due {
            self.launch_message(from, to, message.clone(), (due, None), true, event, trace);
        }
        self.launch_message(from, to, message, (fate.due, fate.lost), false, event, trace);
    }

    /// Sends a message.
    #[allow(clippy::too_many_arguments)]
    pub(super) fn launch_message(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: C::Message,
        (due, lost): (Micros, Option<Loss>),
        copy: bool,
        sent_by: u32,
        trace: &mut Trace<C>,
    ) -> u32 {
        if self.watches(trace) {
            self.monitor.sent(&message);
        }
        let flight = trace.flight(&mut self.mark, || Flight {
            source: Peer::Node(from).into(),
            target: Peer::Node(to).into(),
            sent_by,
            ended: NONE,
            copy,
            body: Body::Message(message),
        });
        self.launch(InFlight::new(flight, due, lost))
    }

    /// Adds a message to the slab and, unless it waits, to the agenda.
    pub(super) fn launch(&mut self, flying: InFlight) -> u32 {
        let due = flying.due;
        let place = self.flying.put(flying);
        if due < Micros::NEVER {
            self.agenda.enter(due, Due::Flight(place));
        }
        place
    }

    /// Why a message would be lost if it arrived at this moment.
    #[inline]
    pub(super) fn loss_now(&self, flying: &InFlight, ends: (Peer, Peer)) -> Option<Loss> {
        if flying.lost.is_some() {
            return flying.lost;
        }
        // A message that has waited at its receiver has left the link already.
        if !flying.arrived && self.network.is_cut_between(ends) {
            return Some(Loss::Cut);
        }
        let Peer::Node(to) = ends.1 else {
            return None;
        };
        match self.nodes.get(to.index()) {
            None => Some(Loss::Nobody),
            Some(slot) => (!slot.is_up()).then_some(Loss::Down),
        }
    }

    /// A message arrives, is lost, or begins to wait for a paused node.
    pub(super) fn arrive(&mut self, place: u32, trace: &mut Trace<C>) {
        let Some(flying) = self.flying.at(place) else {
            return;
        };
        let record = &trace.flights[flying.flight as usize];
        let lost = self.loss_now(flying, record.ends());
        let (flight, sent_by) = (flying.flight, record.sent_by);
        let inbox = match record.to() {
            _ if lost.is_some() => None,
            Peer::Node(to) => {
                let slot = &mut self.nodes[to.index()];
                slot.paused.then_some(&mut slot.inbox)
            }
            Peer::Client(client) => self.clients.get_mut(client as usize).and_then(Client::inbox),
        };
        if let Some(inbox) = inbox
            && let Some(flying) = self.flying.at_mut(place)
        {
            inbox.push(place);
            (flying.due, flying.arrived) = (Micros::NEVER, true);
            return;
        }
        self.flying.take(place);
        match lost {
            Some(why) => self.lose(flight, why, sent_by, trace),
            None => self.deliver(flight, trace),
        }
    }

    /// Records that a message is lost.
    pub(super) fn lose(&mut self, number: u32, why: Loss, cause: u32, trace: &mut Trace<C>) {
        let place = place_of(trace.flights[number as usize].to());
        let event = self.event(trace, place, cause, EventKind::Lose(number, why));
        trace.flights[number as usize].ended = event;
        self.message_ended(number, event, trace);
    }

    /// Reports to the monitor that a message is no longer in flight.
    #[inline]
    fn message_ended(&mut self, number: u32, event: u32, trace: &mut Trace<C>) {
        let flight = &trace.flights[number as usize];
        if let (true, Peer::Node(to), Body::Message(message)) =
            (self.watches(trace), flight.to(), &flight.body)
        {
            self.monitor.ended(to, message, &mut self.found);
            self.record_violations(Place::Node(to.0), event, trace);
        }
    }

    fn deliver(&mut self, number: u32, trace: &mut Trace<C>) {
        let flight = &trace.flights[number as usize];
        let (from, to) = (flight.from(), flight.to());
        let (body, sent_by) = (flight.body.clone(), flight.sent_by);
        let event = self.event(trace, place_of(to), sent_by, EventKind::Deliver(number));
        trace.flights[number as usize].ended = event;
        match (from, to, body) {
            (Peer::Node(from), Peer::Node(to), Body::Message(message)) => {
                self.input(to, Input::Message { from, message }, event, trace);
                self.message_ended(number, event, trace);
            }
            (_, Peer::Node(to), Body::Request(number)) => {
                let Request { id, op, stamp } = trace.requests[number as usize].clone();
                self.input(to, Input::Request { id, op, stamp }, event, trace);
            }
            (_, Peer::Client(client), Body::Reply(number)) => {
                self.client_hears(client, number, event, trace);
            }
            _ => {}
        }
    }

    /// Ensures that the agenda wakes a node no later than its next timer.
    pub(super) fn schedule_wake(&mut self, id: NodeId) {
        let slot = &mut self.nodes[id.index()];
        let Some(due) = slot.next_alarm().map(|alarm| alarm.due) else {
            return;
        };
        // The timers of a node that was paused may be overdue.
        let due = due.max(self.now);
        if due < slot.wake {
            slot.wake = due;
            self.agenda.enter(due, Due::Wake(id));
        }
    }

    /// A node checks its timers. So a timer that was set again costs one check, and no further
    /// entry in the agenda.
    fn wake(&mut self, id: NodeId, trace: &mut Trace<C>) {
        let slot = &mut self.nodes[id.index()];
        if slot.wake != self.now {
            return;
        }
        slot.wake = Micros::NEVER;
        if slot.paused || !slot.is_up() {
            return;
        }
        match slot.next_alarm().copied() {
            Some(alarm) if alarm.due <= self.now => self.fire(id, alarm.timer, alarm.cause, trace),
            _ => {}
        }
        self.schedule_wake(id);
    }

    /// A timer fires.
    pub(super) fn fire(&mut self, id: NodeId, timer: C::Timer, cause: u32, trace: &mut Trace<C>) {
        self.nodes[id.index()].cancel_alarm(timer);
        let event = self.event(trace, Place::Node(id.0), cause, EventKind::Fire(timer));
        self.input(id, Input::Timer(timer), event, trace);
    }

    /// Delivers a malformed message to a node.
    pub(super) fn garbage(&mut self, to: NodeId, from: NodeId, cause: u32, trace: &mut Trace<C>) {
        let chance = Chance::from_seed(self.setup.seed).of(0x6761_7262).of(u64::from(cause));
        let message = C::Message::garbage(&mut Draws::new(chance));
        let fate = (Micros::NEVER, None);
        let place = self.launch_message(from, to, message, fate, false, cause, trace);
        self.arrive(place, trace);
    }

    /// Roughly how many bytes a clone of this world takes of its own.
    pub(super) fn weight(&self) -> usize {
        self.agenda.len() * 32
            + self.flying.len() * size_of::<InFlight>()
            + self.network.weight()
            + self.clients.len() * size_of::<Client<C>>()
            + self.nodes.iter().map(|slot| slot.core().map_or(1024, Core::weight)).sum::<usize>()
            + self.monitor.weight()
    }
}
