//! The life of a node: its start, its greetings, what it receives and what it prints.

use super::world::World;
use super::{Abort, AbortKind};
use crate::Workload;
use crate::clients::reply;
use crate::net::wire;
use crate::plan::{Settings, topology};
use crate::random::Random;
use crate::recording::{ActorId, Fate, Message, Role};
use crate::text::excerpt;
use crate::time::{SECOND, seconds};
use serde_json::json;
use synod_supervisor::EventKind;

#[derive(Clone, Default)]
pub struct Node {
    /// A node that has spun stays down.
    pub has_spun: bool,
    is_up: bool,
    is_paused: bool,
    has_got_init: bool,
    awaited: Option<Awaited>,
    /// The messages that have arrived, but that the node cannot get yet.
    held: Vec<usize>,
}

/// The requests that prepare a node for the clients.
#[derive(Clone, Copy, PartialEq)]
pub enum Greeting {
    Init,
    Topology,
}

#[derive(Clone, Copy)]
struct Awaited {
    greeting: Greeting,
    client: ActorId,
    since: u64,
}

impl Node {
    /// When the reply to a greeting is due.
    pub fn deadline(&self) -> Option<u64> {
        self.awaited.filter(|_| !self.is_paused).map(|it| it.since + it.greeting.timeout())
    }

    fn has_answered_init(&self) -> bool {
        self.awaited.is_none_or(|awaited| awaited.greeting != Greeting::Init)
    }
}

impl Greeting {
    fn name(self) -> &'static str {
        match self {
            Greeting::Init => "init",
            Greeting::Topology => "topology",
        }
    }

    fn timeout(self) -> u64 {
        match self {
            Greeting::Init => 10 * SECOND,
            Greeting::Topology => 5 * SECOND,
        }
    }

    fn body(self, node: usize, settings: &Settings) -> String {
        let names = &settings.nodes;
        let fields = match self {
            Greeting::Init => vec![("node_id", json!(names[node])), ("node_ids", json!(names))],
            Greeting::Topology => {
                vec![("topology", json!(topology::by_name(settings.topology, names)))]
            }
        };
        wire::object(
            [("type", json!(self.name()))].into_iter().chain(fields).chain([("msg_id", json!(1))]),
        )
    }
}

impl World<'_> {
    pub fn start_node(&mut self, node: usize) -> Result<(), Abort> {
        if !self.nodes[node].is_up && !self.nodes[node].has_spun {
            self.cluster.start(node)?;
            self.states.iter_mut().for_each(|states| states.on_start(node));
            self.nodes[node].is_up = true;
            self.greet(node, Greeting::Init);
        }
        Ok(())
    }

    pub fn kill_node(&mut self, node: usize) {
        self.cluster.kill(node);
        self.states.iter_mut().for_each(|states| states.on_kill(self.now, node));
        let Node { has_spun, held, .. } = std::mem::take(&mut self.nodes[node]);
        self.nodes[node].has_spun = has_spun;
        held.into_iter().for_each(|id| self.settle(id, Fate::ReceiverDown));
    }

    pub fn pause_node(&mut self, node: usize) {
        self.cluster.pause(node);
        self.nodes[node].is_paused = true;
    }

    pub fn resume_node(&mut self, node: usize) {
        self.cluster.resume(node);
        self.nodes[node].is_paused = false;
        self.nodes[node].awaited.iter_mut().for_each(|awaited| awaited.since = self.now);
        self.deliver_held(node);
    }

    pub fn greet(&mut self, node: usize, greeting: Greeting) {
        let settings = &self.plan.settings;
        let client = self.network.add_client();
        let random = Random::new(settings.seed).of(greeting.name()).nth(node as u64);
        self.network.request(
            self.now,
            client,
            node as ActorId,
            greeting.body(node, settings),
            random,
        );
        self.greeters.insert(client, node);
        self.nodes[node].awaited = Some(Awaited { greeting, client, since: self.now });
    }

    pub fn on_greeting_reply(&mut self, node: usize, id: usize) -> Result<(), Abort> {
        let Message { to, body, .. } = self.network.messages[id].clone();
        let awaited = self.nodes[node].awaited.filter(|awaited| awaited.client == to);
        self.settle(id, if awaited.is_some() { Fate::Delivered } else { Fate::ReceiverDown });
        let reply = wire::value(&body);
        let Some(Awaited { greeting, .. }) = awaited.filter(|_| reply["in_reply_to"] == 1) else {
            return Ok(());
        };
        // Maelstrom checks only the type of the reply to `init`.
        let checked =
            if greeting == Greeting::Init { json!({"type": reply["type"]}) } else { reply };
        if let Err(fault) = reply::check(&checked, greeting.name(), None) {
            let abort = self.abort(
                AbortKind::Setup,
                node,
                &format!("gave a wrong reply to {}", greeting.name()),
            );
            return Err(abort.with(format!("The reply {}: {}", excerpt(&fault), excerpt(&body))));
        }
        self.nodes[node].awaited = None;
        if self.has_begun
            && greeting == Greeting::Init
            && self.plan.settings.workload == Workload::Broadcast
        {
            self.greet(node, Greeting::Topology);
        }
        self.deliver_held(node);
        Ok(())
    }

    pub fn check_greetings(&mut self) -> Result<(), Abort> {
        let late =
            self.nodes.iter().position(|node| node.deadline().is_some_and(|due| due <= self.now));
        let Some((node, awaited)) = late.and_then(|node| Some((node, self.nodes[node].awaited?)))
        else {
            return Ok(());
        };
        let (name, timeout) = (awaited.greeting.name(), seconds(awaited.greeting.timeout()));
        let abort = self.abort(
            AbortKind::Setup,
            node,
            &format!("did not answer {name} with {name}_ok within {timeout}"),
        );
        let unfinished = self.cluster.unfinished_output(node);
        Err(match self.network.messages.iter().rfind(|message| message.to == awaited.client) {
            Some(reply) => abort.with(match wire::why_unreadable(&reply.body) {
                Some(why) => format!("It sent a message {why}: {}", excerpt(&reply.body)),
                None => format!("Its reply needs \"in_reply_to\": 1, but is {}", excerpt(&reply.body)),
            }),
            None if !unfinished.is_empty() => abort.with(format!("It printed this without a line break: {}", excerpt(&unfinished))),
            None => abort.with("If it printed a reply, that may still be in a buffer. Flush standard output after each message."),
        })
    }

    /// A node gets `init` first. Clients wait until it has answered its greetings. Nodes and services do not, because it
    /// may need them for its answer.
    pub fn deliver_to_node(&mut self, id: usize) {
        let Message { from, to, .. } = self.network.messages[id];
        let node = &mut self.nodes[to as usize];
        let is_greeting = node.awaited.is_some_and(|awaited| awaited.client == from);
        if !node.is_up || !is_greeting && self.greeters.contains_key(&from) {
            return self.settle(id, Fate::ReceiverDown);
        }
        let is_ready =
            node.awaited.is_none() || node.has_got_init && self.network.role(from) != Role::Client;
        if node.is_paused || !is_greeting && !is_ready {
            return node.held.push(id);
        }
        node.has_got_init = true;
        self.cluster.send(to as usize, &self.network.line(id));
        if self.network.role(from) == Role::Client {
            self.cluster.expect_output(to as usize);
        }
        self.settle(id, Fate::Delivered);
        if is_greeting {
            self.deliver_held(to as usize);
        }
    }

    pub fn on_event(&mut self, node: usize, event: EventKind) -> Result<(), Abort> {
        let at = || format!("at {}", seconds(self.now));
        match event {
            EventKind::Output(line) => self.on_output(node, &line),
            EventKind::Log(line) => {
                self.on_log(node, synod_check::lossy_utf8(&line));
                Ok(())
            }
            EventKind::Spinning => self.on_spin(node),
            EventKind::Exit(status) => {
                let verb = if status.success() { "exited" } else { "crashed" };
                let what = format!("{verb} {} ({status})", at());
                let mut abort = self.abort(AbortKind::Exit(status), node, &what);
                let advice = "A node must keep reading standard input until the test ends.";
                abort.details.extend(status.success().then(|| advice.to_owned()));
                Err(abort)
            }
            EventKind::Flood(flood) => {
                let abort = self.abort(
                    AbortKind::Excess,
                    node,
                    &format!("floods the test {}: {flood}", at()),
                );
                Err(abort.invalid_if(self.has_printed_init_ok(node)))
            }
            EventKind::Memory { bytes } => Err(self.abort(
                AbortKind::Excess,
                node,
                &format!("grew to {} MB of memory {}, so Synod stopped it", bytes >> 20, at()),
            )),
        }
    }

    fn on_output(&mut self, node: usize, line: &str) -> Result<(), Abort> {
        let refuse = |what: &str, why: String| {
            let abort =
                self.abort(AbortKind::BadLine, node, &format!("{what}, at {}", seconds(self.now)));
            abort
                .with(format!("The line: {}", excerpt(line)))
                .with(why)
                .invalid_if(self.has_printed_init_ok(node))
        };
        let message =
            wire::parse(line).map_err(|why| refuse("printed a line that is not a message", why))?;
        let find = |key: &str, name: &str| {
            let why = || {
                format!(
                    "Its {key:?} is {:?}, but no node, client or service has that name.",
                    excerpt(name)
                )
            };
            self.network.find(name).ok_or_else(|| refuse("named an unknown node", why()))
        };
        // A node may pass on a request under the name of the client.
        let (from, to) = (find("src", &message.src)?, find("dest", &message.dest)?);
        self.traffic.count(self.now, node, line, &self.plan.settings, self.log.operations.len())?;
        if let Some(warning) = self.traffic.early_warning(self.log.operations.len(), line) {
            (self.watch.print)(self.now, &warning);
        }
        self.network.send(self.now, from, to, message.body);
        Ok(())
    }

    fn on_log(&mut self, node: usize, line: String) {
        if self.watch.logs_stderr {
            (self.watch.print)(self.now, &format!("{}: {line}", self.plan.settings.nodes[node]));
        }
        self.states.iter_mut().for_each(|states| states.on_line(self.now, node, &line));
        if self.traffic.log(self.now, node, line) {
            self.log.remark(
                "The nodes logged so much that Synod dropped the older lines.",
                String::new,
            );
        }
    }

    fn on_spin(&mut self, node: usize) -> Result<(), Abort> {
        let what = format!(
            "spins: from {} on it computed without end, so Synod stopped it",
            seconds(self.now)
        );
        let abort = self.abort(AbortKind::Excess, node, &what);
        if !self.has_begun {
            return Err(abort);
        }
        self.log.gap(&abort.headline, String::new);
        self.nodes[node].has_spun = true;
        self.kill_node(node);
        Ok(())
    }

    fn deliver_held(&mut self, node: usize) {
        std::mem::take(&mut self.nodes[node].held)
            .into_iter()
            .for_each(|id| self.deliver_to_node(id));
    }

    /// The reply may still be on its way.
    fn has_printed_init_ok(&self, node: usize) -> bool {
        let greeter = self.nodes[node].awaited.map(|awaited| awaited.client);
        self.nodes[node].has_answered_init()
            || self.network.messages.iter().any(|message| Some(message.to) == greeter)
    }

    fn abort(&self, kind: AbortKind, node: usize, what: &str) -> Abort {
        Abort::new(kind, Some(node), format!("Node {} {what}.", self.plan.settings.nodes[node]))
    }
}
