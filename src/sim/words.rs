//! Events in words: a sentence for the page, and a canonical line for comparisons.

use super::action::Action;
use super::network::Loss;
use super::node::timer_name;
use super::run::Run;
use super::trace::{Event, EventKind, NONE, Peer, Place};
use crate::base::{Core, Milestone, Monitor, NodeId, plain_words};
use serde_json::Value;

const VOWELS: [char; 5] = ['A', 'E', 'I', 'O', 'U'];

impl<C: Core> Run<C> {
    /// The kind of an event, the name of its subject, and a sentence.
    pub(super) fn words(&self, event: &Event<C::Timer>) -> (&'static str, String, String) {
        let trace = &self.trace;
        let who = match event.place() {
            Place::Node(node) => format!("Node {node}"),
            Place::Client(client) => format!("Client {client}"),
            Place::World => "The simulator".to_owned(),
        };
        match event.kind {
            EventKind::Boot => ("boot", "boot".into(), format!("{who} starts from its disk")),
            EventKind::Deliver(number) => self.delivery_words(&who, number),
            EventKind::Lose(number, why) => self.loss_words(number, why),
            EventKind::Fire(timer) => {
                let name = timer_name(&timer);
                let label = C::timer_label(timer).unwrap_or(&name).replace('_', " ");
                let text = format!("{who}: the {label} timer runs out");
                ("fire", name, text)
            }
            EventKind::Request(_)
            | EventKind::Retry(_)
            | EventKind::Answer(_)
            | EventKind::Refused(_)
            | EventKind::GiveUp(_) => self.client_words(&who, event.kind),
            EventKind::Milestone(number) => {
                let fact = &trace.milestones[number as usize];
                let node = match event.place() {
                    Place::Node(node) => NodeId(node),
                    _ => NodeId(0),
                };
                ("milestone", fact.kind().to_owned(), fact.sentence(node))
            }
            EventKind::Ignore(reason) => {
                let reason = trace.reasons[usize::from(reason)];
                ("ignore", reason.to_owned(), format!("{who} ignores it: {reason}"))
            }
            EventKind::Action(number, done) => {
                let action = &trace.actions[number as usize];
                let effect = if done { "" } else { " (no effect)" };
                let says = self.entry_words(number);
                ("action", action.name().to_owned(), format!("{says}{effect}"))
            }
            EventKind::Violation(number) => {
                let violation = &trace.violations[number as usize];
                let name = C::Invariants::NAMES[violation.invariant].to_owned();
                ("violation", name, violation.text.clone())
            }
        }
    }

    /// Like [`Run::words`], for a message that arrives.
    fn delivery_words(&self, who: &str, number: u32) -> (&'static str, String, String) {
        let flight = &self.trace.flights[number as usize];
        let (kind, ..) = self.trace.describe(&flight.body);
        let from = peer_name(flight.from());
        let what = match self.trace.forger(flight) {
            Some(forger) => {
                let article = if kind.starts_with(VOWELS) { "an" } else { "a" };
                format!("{article} {kind} forged by node {forger} in {from}'s name")
            }
            None if flight.copy => format!("a second copy of {kind} from {from}"),
            None => format!("{kind} from {from}"),
        };
        ("deliver", kind, format!("{who} receives {what}"))
    }

    /// Like [`Run::words`], for a message that is lost.
    fn loss_words(&self, number: u32, why: Loss) -> (&'static str, String, String) {
        let flight = &self.trace.flights[number as usize];
        let (kind, ..) = self.trace.describe(&flight.body);
        let (from, to) = (peer_name(flight.from()), peer_name(flight.to()));
        let what = match self.trace.forger(flight) {
            Some(forger) => format!("{kind} to {to}, forged by node {forger} in {from}'s name,"),
            None => format!("{kind} from {from} to {to}"),
        };
        ("lose", kind, format!("{what} is lost: {}", why.name()))
    }

    /// The action of a script entry as a sentence. Actions have the same numbers in trace and script.
    pub(super) fn entry_words(&self, number: u32) -> String {
        let action = &self.script.entries()[number as usize].action;
        self.action_words(action, &|op| self.op_words(number, op))
    }

    /// An action as a sentence that is true in this run. `tell` puts an operation into words.
    pub(super) fn action_words(&self, action: &Action, tell: &dyn Fn(&Value) -> String) -> String {
        let sentence = action.sentence(self.world.nodes.len(), tell);
        match action {
            Action::Link { latency: Some(_), .. } if !self.world.setup.sites.is_empty() => {
                sentence + "; any distance between sites is added"
            }
            _ => sentence,
        }
    }

    /// The operation of a script entry as text.
    fn op_words(&self, action: u32, json: &Value) -> String {
        let op = self.script.step(action as usize).and_then(|step| step.op.as_ref());
        op.map_or_else(|| plain_words(json), ToString::to_string)
    }

    /// Like [`Run::words`], for an event of a client.
    fn client_words(&self, who: &str, kind: EventKind<C::Timer>) -> (&'static str, String, String) {
        let trace = &self.trace;
        let op = |number: u32| trace.requests[number as usize].op.to_string();
        match kind {
            EventKind::Request(number) if trace.requests[number as usize].id.is_background() => {
                let op = op(number);
                ("keep_alive", op.clone(), format!("{who} sends a keep-alive request: {op}"))
            }
            EventKind::Request(number) => {
                let op = op(number);
                ("request", op.clone(), format!("{who} requests {op}"))
            }
            EventKind::Retry(number) => {
                let op = op(number);
                ("retry", op.clone(), format!("{who} repeats its request: {op}"))
            }
            EventKind::Answer(reply) => {
                let reply = &trace.replies[reply as usize];
                let number = reply.request;
                let op = op(number);
                let text = format!("{who} gets a response: {op} → {}", reply.reply);
                ("answer", op, text)
            }
            EventKind::Refused(reply) => {
                let reply = &trace.replies[reply as usize];
                let number = reply.request;
                let op = op(number);
                ("refused", op.clone(), format!("{who} gets no result: {op} → {}", reply.reply))
            }
            EventKind::GiveUp(number) => {
                let op = op(number);
                let text = format!("{who} gives up on {op}; it may still take effect");
                ("give_up", op, text)
            }
            _ => ("", String::new(), String::new()),
        }
    }

    /// The canonical line of an event: time, number, cause, and the fields that the trace hash
    /// covers.
    pub fn line(&self, id: u32) -> String {
        let event = &self.trace.events[id as usize];
        let cause = match event.cause {
            NONE => String::new(),
            cause => format!(" <#{cause}"),
        };
        let place = match event.place() {
            Place::Node(node) => format!("n{node}"),
            Place::Client(client) => format!("c{client}"),
            Place::World => "--".to_owned(),
        };
        let (kind, name, text) = self.words(event);
        let what = match event.kind {
            EventKind::Deliver(number) | EventKind::Lose(number, _) => {
                let flight = &self.trace.flights[number as usize];
                let (_, line, _) = self.trace.describe(&flight.body);
                let copy = match self.trace.forger(flight) {
                    Some(forger) => format!(" (forged by n{forger})"),
                    None if flight.copy => " (copy)".to_owned(),
                    None => String::new(),
                };
                let why = match event.kind {
                    EventKind::Lose(_, why) => format!(" lost ({})", why.name()),
                    _ => String::new(),
                };
                format!("<- {}{why} {line}{copy}", short_peer(flight.from()))
            }
            EventKind::Boot => "boot".to_owned(),
            EventKind::Fire(_) | EventKind::Ignore(_) => format!("{kind} {name}"),
            _ => format!("{kind} {text}"),
        };
        format!("{:>12} #{id}{cause} {place} {what}", event.at.to_string())
    }
}

fn peer_name(peer: Peer) -> String {
    match peer {
        Peer::Node(node) => format!("node {node}"),
        Peer::Client(client) => format!("client {client}"),
    }
}

fn short_peer(peer: Peer) -> String {
    match peer {
        Peer::Node(node) => format!("n{node}"),
        Peer::Client(client) => format!("c{client}"),
    }
}
