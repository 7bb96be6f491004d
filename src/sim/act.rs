//! Carries out actions, whether a script, a user or a hunt asks for them.

use super::action::{Action, Pick};
use super::agenda::Due;
use super::client::Client;
use super::forger::conducts;
use super::in_flight::{HOLD, InFlight};
use super::network::{Conditions, Loss};
use super::node::{Life, Slot, timer_name};
use super::step::{Step, check_nodes};
use super::trace::{Body, EventKind, NONE, Peer, Place, Trace};
use super::world::World;
use crate::base::{
    self, ClientId, Context, Core, Input, InvalidValue, Membership, Micros, Monitor, NodeId, Wire,
};
use std::collections::BinaryHeap;
use std::fmt;

/// The most nodes that a cluster can grow to.
pub const NODES_MAX: usize = 128;

/// The most copies of messages and clients that may be in flight before duplicates are refused.
const UNDER_WAY_MAX: usize = 1_000_000;

impl<C: Core> World<C> {
    /// Carries out `action` and what follows at once. An action that is impossible is recorded as
    /// without effect, because a script may be older than the run in which it is used. An invalid
    /// action has no `step`.
    pub(super) fn act(&mut self, action: &Action, step: Option<&Step<C>>, trace: &mut Trace<C>) {
        let refusal = step.and_then(|step| self.check(action, step, trace).err());
        let step = step.filter(|_| refusal.is_none());
        let number = trace.action(&mut self.mark, action);
        if let Some(InvalidValue { found, expected, .. }) = refusal {
            trace.note_no_effect(number, format!("it needs {expected}, but found {found}"));
        }
        let place = match (action.node(), action.client()) {
            (Some(node), _) => Place::Node(node.0),
            (None, Some(client)) => Place::Client(client as u16),
            (None, None) => Place::World,
        };
        let event = self.event(trace, place, NONE, EventKind::Action(number, step.is_some()));
        trace.note_action_event(number, event);
        if let Some(step) = step {
            self.perform(action, step, event, trace);
        }
    }

    /// Whether `action` is possible at this moment, or why it is not.
    pub(super) fn check(
        &self,
        action: &Action,
        step: &Step<C>,
        trace: &Trace<C>,
    ) -> Result<(), InvalidValue> {
        use Action::*;
        check_nodes(action, step.newcomer(), self.nodes.len())?;
        self.setup.sites.move_of(action)?;
        match action {
            Restart { node } | Remove { node } if self.slot(*node).is_up() => {
                refuse("node", node, "up", "down")
            }
            Crash { node } | Pause { node } if !self.slot(*node).is_up() => {
                refuse("node", node, "down", "up")
            }
            Pause { node } if self.slot(*node).paused => refuse("node", node, "paused", "running"),
            Resume { node } if !self.slot(*node).paused => {
                refuse("node", node, "not paused", "paused")
            }
            PauseClient { client } => self.check_client(*client, false),
            ResumeClient { client } => self.check_client(*client, true),
            SkewClient { client, .. } if self.client_count() <= *client as usize => {
                self.check_client(*client, false)
            }
            Deliver(pick) | Drop(pick) | Duplicate(pick) => self.check_pick(pick, trace),
            Delay { message, .. } => {
                self.check_pick(&Pick { message: Some(*message), ..Pick::default() }, trace)
            }
            Request { client, .. } => self.client_busy(*client).map_or(Ok(()), |busy| {
                Err(InvalidValue::new("client", busy, "a client without an open request"))
            }),
            Timeout { node, timer } => self.check_timer(*node, timer.as_deref()),
            Join {} | JoinLearner if self.nodes.len() >= NODES_MAX => {
                let found = format!("{NODES_MAX} nodes already");
                Err(InvalidValue::new("do", found, "fewer nodes"))
            }
            _ => Ok(()),
        }
    }

    fn check_pick(&self, pick: &Pick, trace: &Trace<C>) -> Result<(), InvalidValue> {
        match self.find(pick, trace) {
            Some(_) if self.flying.len() < UNDER_WAY_MAX => Ok(()),
            Some(_) => {
                let found = format!("{UNDER_WAY_MAX} messages in flight");
                Err(InvalidValue::new("message", found, "fewer"))
            }
            None => {
                let found = format!("no match for “{pick}”");
                Err(InvalidValue::new("message", found, "a message in flight"))
            }
        }
    }

    fn check_client(&self, client: ClientId, paused: bool) -> Result<(), InvalidValue> {
        let Some(other) = self.client_state(client, paused) else {
            return Ok(());
        };
        let expected = if paused { "a paused client" } else { "a client that is not paused" };
        let found = format!("{client}, {other}");
        Err(InvalidValue::new("client", found, expected))
    }

    fn check_timer(&self, node: NodeId, timer: Option<&str>) -> Result<(), InvalidValue> {
        let slot = self.slot(node);
        if !slot.is_up() || slot.paused {
            let state = if slot.paused { "paused" } else { "down" };
            return refuse("node", &node, state, "running");
        }
        let set: Vec<String> = slot.alarms.iter().map(|alarm| timer_name(&alarm.timer)).collect();
        match timer {
            _ if set.is_empty() => Err(InvalidValue::new("timer", "no timer set", "a timer")),
            Some(name) if !set.iter().any(|known| known == name) => {
                let expected = format!("a timer that is set ({})", set.join(", "));
                Err(InvalidValue::new("timer", format!("{name:?}"), expected))
            }
            _ => Ok(()),
        }
    }

    fn slot(&self, node: NodeId) -> &Slot<C> {
        &self.nodes[node.index()]
    }

    fn perform(&mut self, action: &Action, step: &Step<C>, event: u32, trace: &mut Trace<C>) {
        use Action::*;
        match action {
            Crash { node } => self.crash(*node, false, event, trace),
            DiskLoss { node } => self.crash(*node, true, event, trace),
            Restart { node } => self.boot(*node, event, trace),
            Pause { node } => self.nodes[node.index()].paused = true,
            Resume { node } => self.resume(*node),
            Skew { .. } | PauseClient { .. } | ResumeClient { .. } | SkewClient { .. } => {
                self.perform_on_time(action);
            }
            CutClient { client, nodes } if nodes.is_empty() => self.connect_client(*client),
            Cut { .. }
            | Mend { .. }
            | Isolate { .. }
            | Partition { .. }
            | Heal {}
            | CutClient { .. }
            | MendClient { .. } => {
                if !self.change_cuts(action) {
                    self.note_no_effect("it changes no link", trace);
                }
            }
            Link { from: Some(from), to: Some(to), .. } if from == to => {
                self.note_no_effect("a node has no link to itself", trace);
            }
            Link { latency: None, loss: None, duplicate: None, reorder: None, .. } => {
                self.note_no_effect("it changes no link", trace);
            }
            Link { from, to, latency, loss, duplicate, reorder } => {
                let change = |conditions: &mut Conditions| {
                    conditions.latency = latency.unwrap_or(conditions.latency);
                    conditions.loss = loss.unwrap_or(conditions.loss);
                    conditions.duplicate = duplicate.unwrap_or(conditions.duplicate);
                    conditions.reorder = reorder.unwrap_or(conditions.reorder);
                };
                if let (None, None, Some(loss)) = (from, to, loss) {
                    self.network.client_loss = *loss;
                }
                self.network.set_conditions(change, |a, b| {
                    from.is_none_or(|from| from == a) && to.is_none_or(|to| to == b)
                });
            }
            Bandwidth { mbps } => self.uplinks.mbps = *mbps,
            Manual { on } if *on == self.network.manual => {
                self.note_no_effect("it changes no link", trace);
            }
            Manual { on } => self.set_manual(*on, trace),
            Deliver(pick) => self.deliver_now(pick, trace),
            Drop(pick) => self.drop_now(pick, event, trace),
            Duplicate(pick) => self.duplicate(pick, event, trace),
            Delay { message, by } => self.delay(*message, *by, trace),
            Request { node, client, .. } => {
                if let Some(op) = step.op.clone() {
                    self.ask_by_script(*client, *node, op, event, trace);
                }
            }
            Timeout { node, timer } => self.fire_early(*node, timer.as_deref(), event, trace),
            Join {} | JoinLearner | Leave { .. } | Remove { .. } => {
                self.change_members(action, event, trace);
            }
            Garbage { node, from } => self.garbage(*node, *from, event, trace),
            Move { .. } | MoveClient { .. } => self.network.sites.perform(action),
            Reseed { seed } => self.reseed(*seed),
            Conduct { node, ways } => self.conduct(*node, ways, event, trace),
        }
    }

    /// Fires the named timer of a node, or else the next one that is due.
    fn fire_early(&mut self, node: NodeId, timer: Option<&str>, event: u32, trace: &mut Trace<C>) {
        let slot = &self.nodes[node.index()];
        let named = |name| slot.alarms.iter().find(|alarm| timer_name(&alarm.timer) == name);
        if let Some(alarm) = timer.map_or_else(|| slot.next_alarm(), named).copied() {
            self.fire(node, alarm.timer, event, trace);
            self.schedule_wake(node);
        }
    }

    /// Records why the current action changes nothing, although it is possible.
    fn note_no_effect(&self, reason: &str, trace: &mut Trace<C>) {
        trace.note_no_effect(self.mark.actions - 1, reason.to_owned());
    }

    /// Cuts or mends links. Returns whether a link has changed.
    fn change_cuts(&mut self, action: &Action) -> bool {
        let of_clients = match action {
            Action::CutClient { client, nodes } => {
                self.add_clients_up_to(*client);
                self.network.cut_client(*client, nodes)
            }
            Action::MendClient { client } => self.network.mend_clients(|other| other == *client),
            Action::Heal {} => self.network.mend_clients(|_| true),
            _ => false,
        };
        self.network.set_cuts(|from, to| action.cuts(from, to)) || of_clients
    }

    /// Carries out an action on a clock or a client.
    fn perform_on_time(&mut self, action: &Action) {
        match action {
            Action::Skew { node, ahead, drift_ppm } => self.skew(*node, *ahead, *drift_ppm),
            Action::PauseClient { client } => self.pause_client(*client),
            Action::ResumeClient { client } => self.resume_client(*client),
            Action::SkewClient { client, ahead, drift_ppm } => {
                self.skew_client(*client, *ahead, *drift_ppm)
            }
            _ => {}
        }
    }

    fn crash(&mut self, node: NodeId, disk_lost: bool, event: u32, trace: &mut Trace<C>) {
        let slot = &mut self.nodes[node.index()];
        if let Life::Up(core) = &slot.life {
            self.monitor.crashing(node, core);
            slot.last_summary.clear();
            core.glance(&mut slot.last_summary);
            let nothing = Life::Down(C::Disk::default());
            if let Life::Up(core) = std::mem::replace(&mut slot.life, nothing) {
                slot.life = Life::Down(core.into_disk());
                trace.explain(event);
            }
        }
        if disk_lost {
            slot.life = Life::Down(C::Disk::default());
        }
        slot.paused = false;
        slot.alarms.clear();
        for place in std::mem::take(&mut slot.inbox) {
            if let Some(flying) = self.flying.take(place) {
                self.lose(flying.flight, Loss::Down, event, trace);
            }
        }
        self.monitor.crashed(node, disk_lost);
    }

    fn conduct(&mut self, node: NodeId, ways: &[String], event: u32, trace: &mut Trace<C>) {
        let conduct = base::Conduct::of(ways, conducts::<C>()).unwrap_or_default();
        self.nodes[node.index()].conduct = conduct;
        self.input(node, Input::Conduct(conduct), event, trace);
    }

    /// Messages in flight keep their fate. Random numbers drawn from this moment on come from
    /// another seed.
    fn reseed(&mut self, seed: u64) {
        self.network.reseed(seed);
        for (slot, id) in self.nodes.iter_mut().zip(NodeId::first(usize::MAX)) {
            slot.rng = Context::rng_of(seed, id);
        }
        for (client, number) in self.clients.iter_mut().zip(0..) {
            client.reseed(seed, number);
        }
    }

    fn resume(&mut self, node: NodeId) {
        let slot = &mut self.nodes[node.index()];
        slot.paused = false;
        for place in std::mem::take(&mut slot.inbox) {
            self.send_on(place, self.now);
        }
        self.schedule_wake(node);
    }

    fn skew(&mut self, node: NodeId, ahead: Micros, drift_ppm: i32) {
        let slot = &mut self.nodes[node.index()];
        slot.clock.skew(self.now, ahead, drift_ppm);
        for alarm in &mut slot.alarms {
            alarm.due = slot.clock.when(alarm.local, self.now);
        }
        self.schedule_wake(node);
    }

    fn set_manual(&mut self, on: bool, trace: &Trace<C>) {
        self.network.manual = on;
        let held: Vec<(u32, NodeId, NodeId)> = self
            .flying
            .iter()
            .filter(|(_, flying)| !flying.is_held)
            .filter_map(|(place, flying)| match trace.flights[flying.flight as usize].ends() {
                (Peer::Node(from), Peer::Node(to)) if flying.due == Micros::NEVER => {
                    (!self.nodes[to.index()].inbox.contains(&place)).then_some((place, from, to))
                }
                _ => None,
            })
            .collect();
        if !on {
            for (place, from, to) in held {
                let due = self.now + self.network.latency(from, to);
                self.send_on(place, due);
            }
        }
    }

    /// Sends a message that arrives at `due`.
    pub(super) fn send_on(&mut self, place: u32, due: Micros) {
        if let Some(flying) = self.flying.at_mut(place) {
            flying.due = due;
            self.agenda.enter(due, Due::Flight(place));
        }
    }

    fn deliver_now(&mut self, pick: &Pick, trace: &mut Trace<C>) {
        let Some(place) = self.find(pick, trace) else {
            return;
        };
        if let Some(flying) = self.flying.at_mut(place) {
            flying.lost = None;
            flying.is_held = false;
            flying.due = self.now;
        }
        self.forget_held(place);
        self.arrive(place, trace);
    }

    /// A message no longer waits for its receiver to resume.
    fn forget_held(&mut self, place: u32) {
        let other = |held: &u32| *held != place;
        self.nodes.iter_mut().for_each(|slot| slot.inbox.retain(other));
        let inboxes = self.clients.iter_mut().filter_map(Client::inbox);
        inboxes.for_each(|inbox| inbox.retain(other));
    }

    fn drop_now(&mut self, pick: &Pick, event: u32, trace: &mut Trace<C>) {
        let place = self.find(pick, trace);
        if let Some(flying) = place.and_then(|place| self.flying.take(place)) {
            place.iter().for_each(|place| self.forget_held(*place));
            self.lose(flying.flight, Loss::ByHand, event, trace);
        }
    }

    fn duplicate(&mut self, pick: &Pick, event: u32, trace: &mut Trace<C>) {
        let place = self.find(pick, trace);
        let Some(flying) = place.and_then(|place| self.flying.at(place)) else {
            return;
        };
        let number = flying.flight;
        trace.note_copy(event, number);
        let flight = &trace.flights[number as usize];
        let message = match (flight.ends(), &flight.body) {
            ((Peer::Node(from), Peer::Node(to)), Body::Message(message)) => {
                Some((from, to, message.clone()))
            }
            _ => None,
        };
        let Some((from, to, message)) = message else {
            return self.duplicate_of_client(number, event, trace);
        };
        let travel = self.network.latency(from, to);
        let due = if self.network.manual { Micros::NEVER } else { self.now + travel };
        self.launch_message(from, to, message, (due, None), true, event, trace);
    }

    fn delay(&mut self, message: u32, by: Micros, trace: &mut Trace<C>) {
        let pick = Pick { message: Some(message), ..Pick::default() };
        let Some(place) = self.find(&pick, trace) else {
            return;
        };
        let due = self.flying.at(place).map_or(Micros::NEVER, |flying| flying.due);
        if due == Micros::NEVER {
            self.note_no_effect("the message waits, so it has no arrival time", trace);
        } else if by != HOLD {
            self.send_on(place, due + by);
        } else if let Some(flying) = self.flying.at_mut(place) {
            (flying.due, flying.is_held) = (Micros::NEVER, true);
        }
    }

    /// Asks the cluster to add or remove a node, or to go on without it.
    fn change_members(&mut self, action: &Action, event: u32, trace: &mut Trace<C>) {
        let op = match action {
            Action::Leave { node } => C::membership(Membership::Leave(*node)),
            Action::Remove { node } => C::removal(*node),
            _ => {
                let id = NodeId(self.nodes.len() as u16);
                self.nodes.push(Slot::new(self.setup.seed, id, false));
                self.network.grow(self.nodes.len());
                self.boot(id, event, trace);
                match action {
                    Action::JoinLearner => C::learner(id),
                    _ => C::membership(Membership::Join(id)),
                }
            }
        };
        if let Some(op) = op {
            self.ask_as_admin(op, event, trace);
        }
    }

    /// The place of the message that `pick` names: the oldest of those that match.
    fn find(&self, pick: &Pick, trace: &Trace<C>) -> Option<u32> {
        let fits = |(_, flying): &(u32, &InFlight)| {
            let flight = &trace.flights[flying.flight as usize];
            let end = |peer, node: Option<NodeId>| node.is_none_or(|node| peer == Peer::Node(node));
            let kind = |name: &String| match &flight.body {
                Body::Message(message) => C::Message::KINDS[message.kind()] == name,
                Body::Request(_) => name == "Request",
                Body::Reply(_) => name == "Reply",
            };
            pick.message.is_none_or(|number| number == flying.flight)
                && end(flight.from(), pick.from)
                && end(flight.to(), pick.to)
                && pick.kind.as_ref().is_none_or(kind)
                && (pick.message.is_some() || flying.lost.is_none())
        };
        let fitting = self.flying.iter().filter(fits);
        if pick.skip == 0 {
            let oldest = fitting.min_by_key(|(_, f)| f.flight);
            return oldest.map(|(place, _)| place);
        }
        let fitting: BinaryHeap<(u32, u32)> = fitting.map(|(place, f)| (f.flight, place)).collect();
        fitting.into_sorted_vec().get(pick.skip as usize).map(|(_, place)| *place)
    }
}

fn refuse(path: &str, node: &NodeId, found: &str, expected: &str) -> Result<(), InvalidValue> {
    let found = format!("node {node}, which is {found}");
    Err(InvalidValue::new(path, found, format!("a node that is {expected}")))
}

impl fmt::Display for Pick {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(message) = self.message {
            return write!(f, "message {message}");
        }
        f.write_str(self.kind.as_deref().unwrap_or("a waiting message"))?;
        if let Some(from) = self.from {
            write!(f, " from node {from}")?;
        }
        if let Some(to) = self.to {
            write!(f, " to node {to}")?;
        }
        match self.skip {
            0 => Ok(()),
            1 => f.write_str(", the second oldest"),
            n => write!(f, ", after the {n} oldest"),
        }
    }
}
