//! A run as the page sees it, without the protocol's types: frames, details and records.

use super::action::{Action, Entry};
use super::client::{ClientSummary, RequestRecord};
use super::forger::conducts;
use super::in_flight::InFlight;
use super::json::{exact, to_value};
use super::lines::SourceLine;
use super::logical_time::{Causality, Process};
use super::meaning::{EventExplanation, MessageRequest};
use super::network::Loss;
use super::node::timer_name;
use super::node::{Life, Slot};
use super::run::{OverBudget, Run};
use super::simulation::{
    Counts, IdleEntry, MessageDetail, MessageFate, MilestoneRecord, NodeDetail, Operation,
    PeerRecord, Progress, Simulation, Status, Tally, TimerRecord, TraceEvent, ViolationRecord,
};
use super::sites::SiteSummary;
use super::step::Step;
use super::timings::Timings;
use super::trace::{Body, EventKind, Flight, NONE, Peer, Place};
use super::traffic::Traffic;
use crate::base::{
    ClientId, Context, Core, Effects, InvalidValue, Micros, Milestone, Monitor, NodeId, Wire,
};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// The length of a frame's header, in numbers.
const HEADER: usize = 8;

impl<C: Core> Simulation for Run<C> {
    fn now(&self) -> Micros {
        Run::now(self)
    }
    fn end(&self) -> Micros {
        Run::end(self)
    }
    fn position(&self) -> u32 {
        Run::position(self)
    }
    fn length(&self) -> u32 {
        self.trace.events.len() as u32
    }
    fn nodes(&self) -> usize {
        self.world.nodes.len()
    }
    fn advance(&mut self, to: Micros) -> Result<(), OverBudget> {
        Run::advance(self, to)
    }
    fn step(&mut self) -> Result<bool, OverBudget> {
        Run::step(self)
    }
    fn step_back(&mut self) -> bool {
        Run::step_back(self)
    }
    fn seek(&mut self, to: Micros) -> Result<(), OverBudget> {
        Run::seek(self, to)
    }
    fn seek_event(&mut self, id: u32) {
        Run::seek_event(self, id);
    }
    fn apply(&mut self, action: Action) -> Result<bool, InvalidValue> {
        Run::apply(self, action)
    }
    fn check(&self, action: &Action) -> Result<(), InvalidValue> {
        Run::check(self, action)
    }
    fn model(&self) -> Option<&'static str> {
        C::model(&self.world.setup.options)
    }
    fn script(&self) -> &[Entry] {
        self.script.entries()
    }
    fn traffic(&self, from: Micros) -> Traffic {
        self.traffic_since(from)
    }
    fn timings(&self, until: Option<Micros>) -> Timings {
        self.timings_until(until)
    }
    fn sites(&self) -> Vec<SiteSummary> {
        self.world.network.sites.summaries(self.nodes(), self.world.client_count())
    }
    fn latency(&self, from: PeerRecord, to: PeerRecord) -> Option<[Micros; 2]> {
        self.world.latency(from, to)
    }
    fn slow_links(&self) -> Vec<[NodeId; 2]> {
        self.world.network.slow_links()
    }
    fn idle_entries(&self) -> Vec<IdleEntry> {
        self.played_without_effect()
    }
    fn later_entries(&self) -> Vec<IdleEntry> {
        self.not_played()
    }
    fn trace_hash(&self) -> u64 {
        self.trace.hash(self.position())
    }
    fn weight(&self) -> usize {
        Run::weight(self)
    }
    fn options(&self) -> Value {
        C::write_options(&self.world.setup.options)
    }
    fn explain(&mut self) {
        Run::explain(self);
    }
    fn explanation(&self, event: u32) -> Option<EventExplanation> {
        self.trace.explanation(event)
    }
    fn lines(&self, from: u32, to: u32) -> Vec<SourceLine> {
        self.trace.explanations.as_ref().map_or_default(|it| it.lines.of(from..to))
    }
    fn events_at_line(&self, file: &str, line: u32) -> Vec<u32> {
        self.trace.explanations.as_ref().map_or_default(|it| it.lines.events_at(file, line))
    }
    fn request_of(&self, flight: u32) -> Option<MessageRequest> {
        self.trace.request_of(flight)
    }
    fn cluster_facts(&self, query: &Value) -> Value {
        exact(C::cluster_facts(&self.world.cluster(), query))
    }
    fn replace_script(&mut self, from: usize, entries: Vec<Entry>) -> Result<(), InvalidValue> {
        Run::replace_script(self, from, entries)
    }
    fn event_of_entry(&self, entry: usize) -> Option<u32> {
        self.trace.action_events.get(entry).copied()
    }
    fn sentence(&self, action: &Action) -> String {
        let op = Step::<C>::parse(action).ok().and_then(|step| step.op);
        let words =
            |json: &Value| op.as_ref().map_or_else(|| json.to_string(), ToString::to_string);
        self.action_words(action, &words)
    }
    fn progress(&self) -> Progress {
        let (played, responses, mark) =
            (self.world.script_done, self.world.responses, self.world.mark);
        let used = mark.events.saturating_add(mark.flights);
        Progress { played, responses, used, budget: self.budget }
    }
    fn client_summaries(&self) -> Vec<ClientSummary> {
        self.world.client_summaries(&self.trace)
    }
    fn last_requests(&self, client: ClientId) -> Vec<RequestRecord> {
        self.world.request_records(client, &self.trace)
    }
    fn copy(&self) -> Box<dyn Simulation> {
        Box::new(self.clone())
    }

    fn frame(&self, out: &mut Vec<f64>) {
        out.clear();
        let world = &self.world;
        let flights = world.flying.len() as f64;
        let clients = world.client_count() as f64;
        let (nodes, width) = (world.nodes.len() as f64, C::GLANCE.len() as f64);
        let (now, events) = (world.now.as_ms(), f64::from(self.position()));
        out.extend([now, events, nodes, width, flights, clients, self.version as f64, 0.0]);
        debug_assert_eq!(out.len(), HEADER);
        for slot in &world.nodes {
            let status = if !slot.is_up() { 1.0 } else { f64::from(u8::from(slot.paused) * 2) };
            let alarm = slot.next_alarm().map(|alarm| (alarm.set.as_ms(), alarm.due.as_ms()));
            let (set, due) = alarm.unwrap_or((-1.0, -1.0));
            out.extend([status, set, due, slot.inbox.len() as f64]);
            let start = out.len();
            match slot.core() {
                Some(core) => core.glance(out),
                None => out.extend_from_slice(&slot.last_summary),
            }
            out.resize(start + C::GLANCE.len(), 0.0);
        }
        world.flying.iter().for_each(|(_, flying)| out.extend(self.flight_record(flying)));
        let before = out.len();
        for (from, to) in world.network.cut_links() {
            out.extend([f64::from(from.0), f64::from(to.0)]);
        }
        out[HEADER - 1] = ((out.len() - before) / 2) as f64;
    }

    fn node(&self, id: NodeId) -> Option<NodeDetail> {
        let slot = self.world.nodes.get(id.index())?;
        let mut timers: Vec<_> = slot
            .alarms
            .iter()
            .map(|alarm| TimerRecord {
                timer: timer_name(&alarm.timer),
                set: alarm.set,
                due: alarm.due,
            })
            .collect();
        timers.sort_unstable_by(|a, b| (a.due, &a.timer).cmp(&(b.due, &b.timer)));
        let status = match (slot.is_up(), slot.paused) {
            (false, _) => Status::Crashed,
            (true, true) => Status::Paused,
            (true, false) => Status::Up,
        };
        Some(NodeDetail {
            id,
            status,
            clock: slot.clock.shows(self.world.now),
            drift_ppm: slot.clock.drift_ppm(),
            conduct: slot.conduct.names(conducts::<C>()).map(str::to_owned).collect(),
            waiting: slot.inbox.len(),
            timers,
            view: self.view_of(id, slot),
        })
    }

    fn message(&self, id: u32) -> Option<MessageDetail> {
        let flight = self.trace.flights.get(id as usize)?;
        let under_way = self.world.flying.iter().map(|(_, f)| f).find(|f| f.flight == id);
        let ended = Some(flight.ended).filter(|event| *event < self.position());
        let ending = ended.map(|event| &self.trace.events[event as usize]);
        let lost = match ending.map(|event| &event.kind) {
            Some(EventKind::Lose(_, why)) => Some(*why),
            _ => under_way.and_then(|flying| flying.lost),
        };
        let fate = match (ending.map(|event| &event.kind), under_way) {
            (Some(EventKind::Lose(..)), _) => MessageFate::Lost,
            (Some(_), _) => MessageFate::Delivered,
            (None, Some(flying)) if flying.due == Micros::NEVER => MessageFate::Waiting,
            (None, _) => MessageFate::Flying,
        };
        let due = ending.map(|event| event.at).or(under_way.map(|flying| flying.due));
        let (kind, text, epoch) = self.trace.describe(&flight.body);
        Some(MessageDetail {
            id,
            from: peer(flight.from()),
            to: peer(flight.to()),
            kind,
            reply: is_reply(flight),
            epoch,
            text,
            body: self.body_value(flight),
            sent: self.sent_at(flight),
            due: due.filter(|due| *due < Micros::NEVER),
            sent_by: flight.sent_by,
            fate,
            why: lost.map(|why| why.name().to_owned()),
            lost_for: self.lost_for(flight),
            event: ended,
            led_to: ended.map_or(Vec::new(), |event| self.led_to(event)),
            copy: flight.copy,
        })
    }

    fn events(&self, from: u32, to: u32) -> Vec<TraceEvent> {
        let to = to.min(self.trace.events.len() as u32);
        (from.min(to)..to).map(|id| self.describe_event(id)).collect()
    }

    fn events_without_traffic(&self, from: u32, to: u32) -> Vec<TraceEvent> {
        let to = to.min(self.trace.events.len() as u32);
        let ids = (from..to).filter(|id| !self.trace.is_plain_traffic(*id));
        ids.map(|id| self.describe_event(id)).collect()
    }

    fn events_named(&self, from: u32, to: u32, names: &[String]) -> Vec<TraceEvent> {
        let is_named = |id: &u32| {
            let name = match self.trace.events[*id as usize].kind {
                EventKind::Action(..) => "action",
                EventKind::Request(_) => "request",
                EventKind::Milestone(fact) => self.trace.milestones[fact as usize].kind(),
                _ => return false,
            };
            names.iter().any(|each| each == name)
        };
        (from..to.min(self.length())).filter(is_named).map(|id| self.describe_event(id)).collect()
    }

    fn marks(&self, from: u32, out: &mut Vec<f64>) {
        out.clear();
        let from = (from as usize).min(self.trace.events.len());
        for (offset, event) in self.trace.events[from..].iter().enumerate() {
            if let Some(code) = self.mark_of(event) {
                out.extend([(from + offset) as f64, event.at.as_ms(), f64::from(code as u8)]);
            }
        }
    }

    fn window(&self, from: Micros, to: Micros, most: u32, out: &mut Vec<f64>) {
        self.window_of(from, to, most, out);
    }
    fn bins(&mut self, from: Micros, width: Micros, count: u32, quiet: bool, out: &mut Vec<f64>) {
        self.bins_of((from, width, count), quiet, out);
    }
    fn lives(&self, from: u32, out: &mut Vec<f64>) {
        self.lives_of(from, out);
    }
    fn causality(&self, event: u32) -> Option<Causality> {
        self.trace.causality(event)
    }
    fn stamps(&mut self, events: &[u32], columns: &[Process]) -> Vec<u32> {
        self.clocks.stamps(&|id| self.trace.causality(id), events, columns)
    }

    fn violations(&self) -> Vec<ViolationRecord> {
        let mut records = Vec::with_capacity(self.trace.violations.len());
        if self.trace.violations.is_empty() {
            return records;
        }
        for (id, event) in self.trace.events.iter().enumerate() {
            if let EventKind::Violation(number) = event.kind {
                let violation = &self.trace.violations[number as usize];
                records.push(ViolationRecord {
                    invariant: C::Invariants::NAMES[violation.invariant].to_owned(),
                    at: event.at,
                    nodes: violation.nodes.clone(),
                    event: id as u32,
                    text: violation.text.clone(),
                });
            }
        }
        records
    }

    fn unchecked(&self) -> Vec<String> {
        self.world.monitor.unchecked()
    }

    fn exemptions(&self) -> Vec<String> {
        self.world.monitor.exemptions()
    }

    fn tallies(&self) -> Vec<Tally> {
        let names = C::Invariants::TALLIES.iter().copied();
        let counts = match self.world.setup.watch {
            true => self.world.monitor.tallies(),
            false => C::Invariants::default().tallies(),
        };
        names.zip(counts).map(|(name, count)| Tally { name: name.to_owned(), count }).collect()
    }

    fn milestones(&self) -> Vec<MilestoneRecord> {
        self.some_milestones(&|_| true)
    }

    fn some_milestones(&self, is_wanted: &dyn Fn(&str) -> bool) -> Vec<MilestoneRecord> {
        let events = self.trace.events[..self.position() as usize].iter().enumerate();
        events
            .filter_map(|(id, event)| match (event.kind, event.place()) {
                (EventKind::Milestone(number), Place::Node(node)) => {
                    let fact = &self.trace.milestones[number as usize];
                    is_wanted(fact.kind()).then(|| MilestoneRecord {
                        at: event.at,
                        node: NodeId(node),
                        kind: fact.kind().to_owned(),
                        fields: fields_of(to_value(fact)),
                        text: fact.sentence(NodeId(node)),
                        event: id as u32,
                    })
                }
                _ => None,
            })
            .collect()
    }

    fn history(&self) -> Vec<Operation> {
        self.timings(None).requests.iter().map(|timing| self.operation(timing)).collect()
    }

    fn counts(&self) -> Counts {
        let mut counts =
            Counts { events: self.position(), sent: self.world.mark.flights, ..Counts::default() };
        let mut lost = [0u32; Loss::ALL.len()];
        let mut ignored = vec![0u32; self.trace.reasons.len()];
        let mut kinds = vec![0u32; C::Message::KINDS.len()];
        for event in &self.trace.events[..self.position() as usize] {
            match event.kind {
                EventKind::Deliver(flight) => {
                    counts.delivered += 1;
                    if let Body::Message(message) = &self.trace.flights[flight as usize].body {
                        kinds[message.kind()] += 1;
                    }
                }
                EventKind::Lose(_, why) => lost[why as usize] += 1,
                EventKind::Ignore(reason) => ignored[usize::from(reason)] += 1,
                _ => {}
            }
        }
        let named = |names: &mut dyn Iterator<Item = (&'static str, u32)>| {
            let mut counted = BTreeMap::new();
            for (name, n) in names.filter(|(_, n)| *n > 0) {
                counted.insert(name.to_owned(), n);
            }
            counted
        };
        counts.lost = named(&mut Loss::ALL.iter().map(|why| why.name()).zip(lost));
        counts.ignored = named(&mut self.trace.reasons.iter().copied().zip(ignored));
        counts.kinds = named(&mut C::Message::KINDS.iter().copied().zip(kinds));
        counts
    }
}

impl<C: Core> Run<C> {
    /// The view of a node. For a crashed node: the view that it would have after a restart.
    fn view_of(&self, id: NodeId, slot: &Slot<C>) -> Value {
        match &slot.life {
            Life::Up(core) => to_value(&core.view()),
            Life::Down(disk) => {
                let setup = &self.world.setup;
                let mut rng = slot.rng;
                let members = if slot.founder { &setup.members[..] } else { &[] };
                let now = slot.clock.shows(self.world.now);
                let mut ctx =
                    Context::new(id, now, members, &mut rng).in_version(self.world.version);
                let mut unheard = Effects::default();
                let core = C::boot(&setup.options, disk.clone(), &mut ctx, &mut unheard);
                to_value(&core.view())
            }
        }
    }

    fn body_value(&self, flight: &Flight<C>) -> Value {
        match &flight.body {
            Body::Message(message) => to_value(message),
            Body::Request(number) => {
                let request = &self.trace.requests[*number as usize];
                match C::show_stamp(&request.stamp) {
                    Value::Null => to_value(&request.op),
                    stamp => serde_json::json!({ "op": to_value(&request.op), "with": stamp }),
                }
            }
            Body::Reply(number) => to_value(&self.trace.replies[*number as usize].reply),
        }
    }

    /// A message in flight as eight numbers.
    fn flight_record(&self, flying: &InFlight) -> [f64; 8] {
        let flight = &self.trace.flights[flying.flight as usize];
        let end = |peer| match peer {
            Peer::Node(node) => f64::from(node.0),
            Peer::Client(client) => -f64::from(client) - 1.0,
        };
        let (kind, epoch) = match &flight.body {
            Body::Message(message) => (message.kind() as f64, message.epoch() as f64),
            Body::Request(_) => (-1.0, 0.0),
            Body::Reply(_) => (-2.0, 0.0),
        };
        let waits = flying.due == Micros::NEVER;
        let loss = self.world.loss_now(flying, flight.ends()).filter(|_| !waits);
        let flags = u8::from(is_reply(flight))
            + 2 * u8::from(flying.lost.is_some())
            + 4 * u8::from(flight.copy)
            + 8 * u8::from(waits)
            + 16 * u8::from(loss == Some(Loss::Cut))
            + 32 * u8::from(loss == Some(Loss::Down));
        let due = if waits { -1.0 } else { flying.due.as_ms() };
        [
            f64::from(flying.flight),
            end(self.trace.forger(flight).map_or(flight.from(), Peer::Node)),
            end(flight.to()),
            self.sent_at(flight).as_ms(),
            due,
            kind,
            epoch,
            f64::from(flags),
        ]
    }

    /// When a message was sent.
    fn sent_at(&self, flight: &Flight<C>) -> Micros {
        let sent_by = self.trace.events.get(flight.sent_by as usize);
        sent_by.map_or(Micros::ZERO, |event| event.at)
    }

    /// The events up to this moment that `event` caused. They follow at once, after the flight of a
    /// message, or after the duration of a timer.
    fn led_to(&self, event: u32) -> Vec<u32> {
        (event + 1..self.position())
            .filter(|id| self.trace.events[*id as usize].cause == event)
            .take(64)
            .collect()
    }

    fn describe_event(&self, id: u32) -> TraceEvent {
        let event = &self.trace.events[id as usize];
        let (kind, name, text) = self.words(event);
        let (node, client) = match event.place() {
            Place::Node(node) => (Some(NodeId(node)), None),
            Place::Client(client) => (None, Some(u32::from(client))),
            Place::World => (None, None),
        };
        let fact = match event.kind {
            EventKind::Milestone(fact) => Some(&self.trace.milestones[fact as usize]),
            _ => None,
        };
        let message = match event.kind {
            EventKind::Deliver(flight) | EventKind::Lose(flight, _) => Some(flight),
            _ => None,
        };
        TraceEvent {
            id,
            at: event.at,
            node,
            client,
            cause: (event.cause != NONE).then_some(event.cause),
            kind: kind.to_owned(),
            name,
            class: fact.map(Milestone::class),
            message,
            fact: fact.map_or(Value::Null, to_value),
            data: self.data_of(event.kind),
            text,
            line: self.line(id),
        }
    }

    /// The operation that a client sends in an event, the response that it receives, or the action.
    fn data_of(&self, kind: EventKind<C::Timer>) -> Value {
        let op = |number: u32| to_value(&self.trace.requests[number as usize].op);
        match kind {
            EventKind::Request(number) | EventKind::Retry(number) | EventKind::GiveUp(number) => {
                json!({ "op": op(number) })
            }
            EventKind::Answer(reply) | EventKind::Refused(reply) => {
                let reply = &self.trace.replies[reply as usize];
                json!({ "op": op(reply.request), "result": exact(C::result(&reply.reply)) })
            }
            EventKind::Action(number, done) => {
                let mut action = to_value(&self.trace.actions[number as usize]);
                let fields = action.as_object_mut().and_then(|it| it.values_mut().next());
                if let (Some(Value::Object(fields)), false) = (fields, done) {
                    fields.insert("no_effect".to_owned(), Value::Bool(true));
                }
                action
            }
            _ => Value::Null,
        }
    }
}

/// The fields of a fact, without the name of its variant. A fact that wraps another in its field
/// `fact` has the fields of that one. A single field without a name is called `value`.
fn fields_of(fact: Value) -> Map<String, Value> {
    let Value::Object(tagged) = fact else {
        return Map::new();
    };
    if tagged.len() != 1 {
        return tagged;
    }
    match tagged.into_values().next() {
        Some(Value::Object(mut fields)) => fields.remove("fact").map_or(fields, fields_of),
        value => value.into_iter().map(|value| ("value".to_owned(), value)).collect(),
    }
}

fn peer(peer: Peer) -> PeerRecord {
    match peer {
        Peer::Node(node) => PeerRecord::Node(node),
        Peer::Client(client) => PeerRecord::Client(client),
    }
}

fn is_reply<C: Core>(flight: &Flight<C>) -> bool {
    match &flight.body {
        Body::Message(message) => message.is_reply(),
        Body::Request(_) => false,
        Body::Reply(_) => true,
    }
}
