//! Writes a scenario by driving the real simulator, message by message.
//!
//! An answer such as "entry 2 can be lost" comes from reasoning. To believe it, a user wants to watch the real protocol do it. For
//! example, "node 4 wins" becomes a timeout at that node, and the delivery of its requests and of the chosen votes.
//!
//! All messages wait for manual delivery, and no timer fires by itself. So only the order of the script's entries matters, and
//! the same entries serve twice: slowly in the run that one watches, and within a few milliseconds in the cluster that one
//! plays on.
//!
//! The reasoning gives a plan in whole terms or ballots. The words of the steps come from the nodes' views, and the protocol's
//! builder checks its claim on them. `Script` then replays the scenario from its JSON, and compares the trace hashes. In the cluster
//! that one plays on, the nodes stay down until the client has given up, because a retry would change the position.
//!
//! The page opens a built run as a lesson, so links, frames and lectures need no code for it. `moment` goes the other way, from a
//! run to a position.

use super::error::NoRun;
use super::names::Names;
use crate::base::words::listed;
use crate::base::{Micros, NodeId};
use crate::scenario::{
    BUDGET, FORMAT_VERSION, Registry, Scenario, ScriptEntry, builtin_protocol_for_runs,
};
use crate::sim::{Action, Entry, MessageDetail, PeerRecord, Pick, Simulation};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt;

/// A timeout that no built run reaches, in milliseconds.
pub(super) const STILL_MS: u64 = 1_000_000;

/// The time from one round of messages to the next.
const ROUND: Micros = Micros::from_ms(10);
/// The cluster plays the history this many times as fast, so that it ends before any ordinary timer.
const HASTE: u64 = 1_000;
/// How long the cluster's client waits for a response, in milliseconds.
const CLIENT_TIMEOUT_MS: u64 = 6_000;
/// The page opens no lesson with more entries in its script.
const ENTRIES_MAX: usize = 10_000;
/// The page opens no lesson with more steps.
const STEPS_MAX: usize = 100;

/// Returns the protocols that have positions. A wasm module links no others.
pub(super) fn registry() -> Registry {
    Registry::of(&[
        const { builtin_protocol_for_runs("raft") },
        const { builtin_protocol_for_runs("paxos") },
        const { builtin_protocol_for_runs("kv") },
    ])
}

/// A run of the real protocol that passes through a position. It has been replayed and checked.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BuiltRun {
    /// The run. Its messages are delivered by its script.
    pub scenario: Scenario,
    /// Its named steps. A run that goes on after the position has its first step there.
    pub steps: Vec<Step>,
    /// What the run shows, in a sentence or two.
    pub answer: String,
    /// The history in sentences, for a reader who cannot watch it. Of the runs, only that for "possible" tells all of it.
    pub story: String,
    /// Says how the cluster differs from the typed position: in the nodes' names, the ballots' numbers, or further nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub legend: Option<String>,
    /// The picture that the steps refer to, unless it is the protocol's first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture: Option<String>,
    /// When the run is in the position, in milliseconds.
    pub position_ms: Micros,
    /// A cluster with ordinary timers that is in the position at its `open_ms`. From then on, messages travel by themselves.
    pub cluster: Scenario,
}

/// A named moment of a run, as in a scenario's steps file.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Step {
    /// Names the step in links.
    pub id: String,
    /// Names it on the timeline.
    pub name: String,
    /// Its time, in milliseconds.
    pub when: Micros,
    /// What has just happened.
    pub headline: String,
    /// The reason, or what follows.
    pub why: String,
    mark: Mark,
}

/// What the picture points out at a step.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
struct Mark {
    outline: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    wrong: Vec<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    notes: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    messages: Vec<Value>,
    #[serde(skip_serializing_if = "Value::is_null")]
    focus: Value,
}

impl Step {
    pub(super) fn new(
        name: impl Into<String>,
        headline: impl Into<String>,
        why: impl Into<String>,
    ) -> Step {
        Step { name: name.into(), headline: headline.into(), why: why.into(), ..Step::default() }
    }

    /// Outlines parts of the picture.
    pub(super) fn outline(mut self, parts: impl IntoIterator<Item = impl Into<String>>) -> Step {
        self.mark.outline.extend(parts.into_iter().map(Into::into));
        self
    }

    /// Shows parts of the picture in red.
    pub(super) fn wrong(mut self, parts: impl IntoIterator<Item = impl Into<String>>) -> Step {
        self.mark.wrong.extend(parts.into_iter().map(Into::into));
        self
    }

    /// Puts a few words beside a part of the picture.
    pub(super) fn note(mut self, part: impl Into<String>, text: impl Into<String>) -> Step {
        self.mark.notes.insert(part.into(), text.into());
        self
    }

    /// Draws the messages that these selectors match.
    pub(super) fn messages(mut self, selectors: impl IntoIterator<Item = Value>) -> Step {
        self.mark.messages.extend(selectors);
        self
    }

    /// Chooses what the protocol's picture shows.
    pub(super) fn focus(mut self, focus: Value) -> Step {
        self.mark.focus = focus;
        self
    }
}

/// Why a run could not be built. This says nothing about the position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BuildError(String);

impl BuildError {
    /// The run does not show what its plan claims. `claim` is a noun, such as "the logs of the position".
    pub(super) fn lacks(claim: &str) -> BuildError {
        BuildError(format!("it does not show {claim}"))
    }

    fn of(cause: impl fmt::Display) -> BuildError {
        BuildError(cause.to_string())
    }
}

impl From<BuildError> for NoRun {
    fn from(BuildError(cause): BuildError) -> NoRun {
        NoRun::Replay(cause)
    }
}

/// Fails unless the real cores have done what a plan claims.
pub(super) fn ensure(holds: bool, claim: &str) -> Result<(), BuildError> {
    if holds { Ok(()) } else { Err(BuildError::lacks(claim)) }
}

/// The cluster that a script drives.
pub(super) struct Setting<'a> {
    pub protocol: &'static str,
    pub nodes: usize,
    /// The names of the position's nodes. They are the first nodes of the run.
    pub names: &'a Names,
    /// The protocol's options, with ordinary timers.
    pub options: Value,
    /// The options that keep all timers from firing in the run that one watches.
    pub still_timers: Value,
    pub picture: Option<&'static str>,
}

impl Setting<'_> {
    fn scenario(&self, options: &Value, timeout_ms: u64) -> Result<Scenario, BuildError> {
        let document = json!({
            "version": FORMAT_VERSION,
            "protocol": self.protocol,
            "nodes": self.nodes,
            "options": options,
            "network": { "latency_ms": [10, 10], "manual": true },
            // A retry would add an entry, or start a ballot, that the position does not have.
            "clients": { "latency_ms": [10, 10], "timeout_ms": timeout_ms, "attempts": 1 },
        });
        registry().read(document).map_err(BuildError::of)
    }

    /// The names that the user has typed, or none if they only repeat the nodes' numbers.
    fn aliases(&self) -> Vec<String> {
        let names = (0..self.names.0.len()).map(|node| self.names.short(node));
        let is_number = |(node, name): (usize, String)| {
            name.to_lowercase().trim_start_matches("node").trim() == node.to_string()
        };
        if names.clone().enumerate().all(is_number) { Vec::new() } else { names.collect() }
    }
}

/// A message between two nodes that waits for delivery.
#[derive(Clone, Debug)]
pub(super) struct Waiting {
    pub from: usize,
    pub to: usize,
    pub kind: String,
    pub body: Value,
    id: u32,
}

/// The moment at which a script has reached its position.
struct Arrival {
    at: Micros,
    /// How many entries of the script come before the nodes restart.
    history: usize,
    /// How many entries come up to the last restart.
    entries: usize,
    /// How many steps come before the position's own.
    steps: usize,
    views: Vec<Value>,
}

/// A run that is being written.
pub(super) struct Script {
    watched: Scenario,
    cluster: Scenario,
    /// The pictures of a run show numbers, so the steps say which node has which name.
    aliases: Vec<String>,
    /// What else a user must know to find the typed position in the cluster.
    pub(super) differences: Vec<String>,
    story: Option<String>,
    picture: Option<&'static str>,
    run: Box<dyn Simulation>,
    waiting: Vec<Waiting>,
    /// How many of the run's messages have been looked at.
    seen: u32,
    steps: Vec<Step>,
    arrival: Option<Arrival>,
}

impl Script {
    pub(super) fn new(setting: Setting) -> Result<Script, BuildError> {
        let mut still = setting.options.clone();
        for (name, value) in setting.still_timers.as_object().into_iter().flatten() {
            still[name] = value.clone();
        }
        let watched = setting.scenario(&still, STILL_MS)?;
        let mut script = Script {
            run: registry().build(&watched, BUDGET).map_err(BuildError::of)?,
            watched,
            cluster: setting.scenario(&setting.options, CLIENT_TIMEOUT_MS)?,
            aliases: setting.aliases(),
            differences: Vec::new(),
            story: None,
            picture: setting.picture,
            waiting: Vec::new(),
            seen: 0,
            steps: Vec::new(),
            arrival: None,
        };
        // This connects client 0, so that its next request replaces its open one.
        script.apply(Action::CutClient { client: 0, nodes: Vec::new() })?;
        Ok(script)
    }

    /// Lets a moment pass, and carries out an action.
    pub(super) fn act(&mut self, action: Action) -> Result<(), BuildError> {
        self.round([action])
    }

    /// Lets a moment pass, and carries out actions at the same time.
    pub(super) fn round(
        &mut self,
        actions: impl IntoIterator<Item = Action>,
    ) -> Result<(), BuildError> {
        self.pass_time()?;
        actions.into_iter().try_for_each(|action| self.apply(action))
    }

    /// Client 0 sends a request, which arrives at once.
    pub(super) fn request(&mut self, node: usize, op: Value) -> Result<(), BuildError> {
        self.act(Action::Request { op, node: Some(id(node)), client: Some(0) })
    }

    pub(super) fn timeout(&mut self, node: usize, timer: &str) -> Result<(), BuildError> {
        self.act(Action::Timeout { node: id(node), timer: Some(timer.to_owned()) })
    }

    pub(super) fn crash(&mut self, node: usize) -> Result<(), BuildError> {
        self.act(Action::Crash { node: id(node) })
    }

    pub(super) fn restart(&mut self, node: usize) -> Result<(), BuildError> {
        self.act(Action::Restart { node: id(node) })
    }

    /// Delivers the messages that wait now and that `fits` accepts, oldest first. Returns them.
    pub(super) fn deliver(
        &mut self,
        fits: impl Fn(&Waiting) -> bool,
    ) -> Result<Vec<Waiting>, BuildError> {
        self.settle(fits, Action::Deliver)
    }

    /// Drops the waiting messages that `fits` accepts.
    pub(super) fn lose(&mut self, fits: impl Fn(&Waiting) -> bool) -> Result<(), BuildError> {
        self.settle(fits, Action::Drop).map(drop)
    }

    /// Names this moment.
    pub(super) fn step(&mut self, step: Step) {
        let words = step.name.split(|letter: char| !letter.is_ascii_alphanumeric());
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
        let stem = words.join("-").to_lowercase();
        // A link reads a bare number as the place of a step.
        let stem = if stem.starts_with(char::is_alphabetic) { stem } else { "step".to_owned() };
        let mut id = stem.clone();
        for count in 2.. {
            if self.steps.iter().all(|earlier| earlier.id != id) {
                break;
            }
            id = format!("{stem}-{count}");
        }
        self.steps.push(Step { id, when: self.run.now(), ..step });
    }

    /// Ends the history as the answers assume: no message is under way, and all nodes have restarted or are `down`.
    pub(super) fn reach_position(&mut self, down: &[usize], step: Step) -> Result<(), BuildError> {
        self.lose(|_| true)?;
        let nodes = 0..self.run.nodes();
        let crashes = nodes.clone().map(|node| Action::Crash { node: id(node) });
        let crashes: Vec<Action> = crashes.filter(|crash| self.run.check(crash).is_ok()).collect();
        self.round(crashes)?;
        let history = self.run.script().len();
        let running = nodes.filter(|node| !down.contains(node));
        self.round(running.map(|node| Action::Restart { node: id(node) }))?;
        ensure(self.waiting.is_empty(), "a position without messages")?;
        let (at, entries, steps) = (self.run.now(), self.run.script().len(), self.steps.len());
        self.arrival = Some(Arrival { at, history, entries, steps, views: views(&*self.run) });
        self.steps.push(Step { id: "position".to_owned(), when: at, ..step });
        Ok(())
    }

    /// Replays the run and the cluster from their documents, and returns them if both do what the script has done.
    pub(super) fn finish(
        mut self,
        title: impl Into<String>,
        answer: impl Into<String>,
    ) -> Result<BuiltRun, BuildError> {
        let arrival = self.arrival.take().ok_or(BuildError::lacks("the position"))?;
        let headlines = self.steps[..arrival.steps].iter().map(|it| format!("{}.", it.headline));
        let story = self.story.take().unwrap_or_else(|| headlines.collect::<Vec<_>>().join(" "));
        if self.steps.len() > arrival.steps + 1 {
            self.steps.drain(..arrival.steps);
        }
        if self.steps.len() > STEPS_MAX {
            return Err(BuildError(format!("it would have more than {STEPS_MAX} steps")));
        }
        let last = self.aliases.len().checked_sub(1);
        let names = last.map(|last| format!("Nodes 0 to {last} are {}.", listed(&self.aliases)));
        if let (Some(names), Some(first)) = (&names, self.steps.first_mut()) {
            first.why += &format!(" {names}");
        }
        let legend = Vec::from_iter(names.into_iter().chain(self.differences.drain(..)));
        let cluster = self.cluster_at(&arrival)?;
        let about = "Synod has built this run from a position, and has checked it on the real protocol. \
            Its script delivers or drops each message, and fires each timer.";
        let scenario = Scenario {
            title: Some(title.into()),
            about: Some(about.to_owned()),
            script: self.run.script().iter().cloned().map(ScriptEntry).collect(),
            until: self.run.now(),
            ..self.watched
        };
        ensure(replay(&scenario)?.trace_hash() == self.run.trace_hash(), "the same events")?;
        Ok(BuiltRun {
            scenario,
            steps: self.steps,
            answer: answer.into(),
            story,
            legend: (!legend.is_empty()).then(|| legend.join(" ")),
            picture: self.picture.map(str::to_owned),
            position_ms: arrival.at,
            cluster,
        })
    }

    /// Sets the story of the history. By default it consists of the steps' headlines.
    pub(super) fn tell(&mut self, story: String) {
        self.story = Some(story);
    }

    /// A node at the start of a headline: "Node 4", or "Node 4 (S5)" if the user has named it.
    pub(super) fn subject(&self, node: usize) -> String {
        match self.aliases.get(node).filter(|alias| **alias != node.to_string()) {
            Some(alias) => format!("Node {node} ({alias})"),
            None => format!("Node {node}"),
        }
    }

    /// The messages between nodes that wait, oldest first.
    pub(super) fn waiting(&self) -> &[Waiting] {
        &self.waiting
    }

    /// The protocol's view of a node. For a node that is down: the view after a restart.
    pub(super) fn view(&self, node: usize) -> Value {
        self.run.node(id(node)).map_or(Value::Null, |detail| detail.view)
    }

    pub(super) fn simulation(&self) -> &dyn Simulation {
        &*self.run
    }

    /// Returns the cluster that one plays on. Its nodes stay down until the client has given up its last request.
    fn cluster_at(&self, arrival: &Arrival) -> Result<Scenario, BuildError> {
        let (history, restarts) = self.run.script()[..arrival.entries].split_at(arrival.history);
        let wakes = Micros::from_ms(CLIENT_TIMEOUT_MS + arrival.at.0 / HASTE / 1_000 + 1);
        // The page would make a stop of each action at the opening.
        let opens = wakes + Micros::from_ms(1);
        let at = |at, action: &Action| ScriptEntry(Entry::new(at, action.clone()));
        let history = history.iter().map(|entry| at(Micros(entry.at.0 / HASTE), &entry.action));
        let restarts = restarts.iter().map(|entry| at(wakes, &entry.action));
        let release = at(wakes, &Action::Manual { on: false });
        let cluster = Scenario {
            script: history.chain([release]).chain(restarts).collect(),
            open: Some(opens),
            until: opens,
            ..self.cluster.clone()
        };
        ensure(views(&*replay(&cluster)?) == arrival.views, "the position in the cluster")?;
        Ok(cluster)
    }

    /// Delivers or drops waiting messages in one round.
    fn settle(
        &mut self,
        fits: impl Fn(&Waiting) -> bool,
        fate: fn(Pick) -> Action,
    ) -> Result<Vec<Waiting>, BuildError> {
        let chosen: Vec<Waiting> = self.waiting.iter().filter(|it| fits(it)).cloned().collect();
        if !chosen.is_empty() {
            self.pass_time()?;
        }
        for message in &chosen {
            let is_older_twin = |other: &&Waiting| {
                (other.from, other.to, &other.kind) == (message.from, message.to, &message.kind)
                    && other.id < message.id
            };
            let skip = self.waiting.iter().filter(is_older_twin).count() as u32;
            let (from, to) = (Some(id(message.from)), Some(id(message.to)));
            self.waiting.retain(|other| other.id != message.id);
            let kind = Some(message.kind.clone());
            self.apply(fate(Pick { message: None, from, to, kind, skip }))?;
        }
        Ok(chosen)
    }

    fn pass_time(&mut self) -> Result<(), BuildError> {
        self.run.advance(self.run.now() + ROUND).map_err(BuildError::of)
    }

    /// Carries out an action, and notes the messages that it sends. Those of the client would travel by themselves, so
    /// they are delivered at once.
    fn apply(&mut self, action: Action) -> Result<(), BuildError> {
        if self.run.script().len() >= ENTRIES_MAX {
            return Err(BuildError(format!("it would have more than {ENTRIES_MAX} actions")));
        }
        self.run.apply(action).map_err(BuildError::of)?;
        while let Some(MessageDetail { id, from, to, kind, body, why, .. }) =
            self.run.message(self.seen)
        {
            self.seen += 1;
            match (from, to) {
                // A cut link has lost the message already.
                _ if why.is_some() => {}
                (PeerRecord::Node(from), PeerRecord::Node(to)) => {
                    let (from, to) = (from.index(), to.index());
                    self.waiting.push(Waiting { from, to, kind, body, id });
                }
                _ => self.apply(Action::Deliver(Pick { kind: Some(kind), ..Pick::default() }))?,
            }
        }
        Ok(())
    }
}

fn id(node: usize) -> NodeId {
    NodeId(node as u16)
}

fn views(run: &dyn Simulation) -> Vec<Value> {
    NodeId::first(run.nodes()).filter_map(|node| run.node(node)).map(|node| node.view).collect()
}

/// Plays a scenario from its document, as its receiver will. Each entry must have an effect, and no property may break.
fn replay(scenario: &Scenario) -> Result<Box<dyn Simulation>, BuildError> {
    let document = serde_json::to_value(scenario).map_err(BuildError::of)?;
    let mut run = registry().open(document, BUDGET).map_err(BuildError::of)?.run;
    run.advance(scenario.until).map_err(BuildError::of)?;
    ensure(run.idle_entries().is_empty(), "an effect of each action")?;
    ensure(run.violations().is_empty(), "a safe run")?;
    Ok(run)
}
