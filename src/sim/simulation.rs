//! A run without the types of its protocol, and the plain records that it returns.

use super::action::{Action, Entry};
use super::client::{ClientSummary, RequestRecord};
use super::lines::SourceLine;
use super::logical_time::{Causality, Process};
use super::meaning::{EventExplanation, MessageRequest};
use super::run::OverBudget;
use super::sites::SiteSummary;
use super::timings::Timings;
use super::traffic::Traffic;
use crate::base::{Class, ClientId, InvalidValue, Micros, NodeId};
use serde::Serialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// A run of any protocol. `web`, `hunt` and `scenario` use runs only through this trait.
pub trait Simulation {
    /// The time that is shown.
    fn now(&self) -> Micros;
    /// How far time has been simulated; never before [`Simulation::now`].
    fn end(&self) -> Micros;
    /// How many events have happened so far.
    fn position(&self) -> u32;
    /// How many events are recorded, including the future.
    fn length(&self) -> u32;
    /// How many nodes exist at this moment.
    fn nodes(&self) -> usize;

    /// Runs until the time `to`, including all events at that time.
    ///
    /// # Errors
    /// When the event budget is used up. The run then stays at the time that it reached.
    fn advance(&mut self, to: Micros) -> Result<(), OverBudget>;
    /// Runs one step. Returns false if nothing is left to happen.
    ///
    /// # Errors
    /// When the event budget is used up.
    fn step(&mut self) -> Result<bool, OverBudget>;
    /// Goes back to just before the last step. Returns false at the start.
    fn step_back(&mut self) -> bool;
    /// Goes to a time, back or forward.
    ///
    /// # Errors
    /// When the event budget is used up on the way.
    fn seek(&mut self, to: Micros) -> Result<(), OverBudget>;
    /// Goes to the end of the step that a recorded event belongs to.
    fn seek_event(&mut self, id: u32);

    /// Carries out `action` at this moment and adds it to the script. A recorded future is removed
    /// first, with the rest of the script. Returns whether there was one.
    ///
    /// # Errors
    /// When the action is impossible; nothing has changed then.
    fn apply(&mut self, action: Action) -> Result<bool, InvalidValue>;
    /// Whether `action` is possible at this moment.
    ///
    /// # Errors
    /// Why it is impossible.
    fn check(&self, action: &Action) -> Result<(), InvalidValue>;
    /// The sequential model for checking the clients' history: see [`Core::model`].
    ///
    /// [`Core::model`]: crate::base::Core::model
    fn model(&self) -> Option<&'static str>;
    /// All actions, past and future.
    fn script(&self) -> &[Entry];

    /// Writes the data for a picture of this moment, in these sections. Times are in milliseconds, and -1 marks a missing value.
    /// As a sender or receiver, client c is -c - 1.
    ///
    /// | section | rows | numbers in a row |
    /// |---|---|---|
    /// | head | 1 | time; events so far; nodes N; summary numbers per node G; messages F; clients; a revision; cut links X |
    /// | nodes | N | status; when the next timer was set; when it is due; waiting messages; the G numbers that `describe(protocol).glance` names |
    /// | messages | F | message; sender, or forger; receiver; time of sending; due time; kind; epoch; flags |
    /// | cut links | X | from; to |
    ///
    /// The revision changes whenever anything but the time does. A status is 0 up, 1 crashed or 2 paused. Kind -1 is a
    /// client's request, and -2 the reply to one. The flags are 1 a reply, 2 it will be lost half-way at its due time, 4 a
    /// second copy, 8 it waits for delivery by hand, 16 its link is cut now, and 32 its receiver has crashed.
    fn frame(&self, out: &mut Vec<f64>);
    /// A node in full.
    fn node(&self, id: NodeId) -> Option<NodeDetail>;
    /// A message in full.
    fn message(&self, flight: u32) -> Option<MessageDetail>;
    /// The recorded events `from..to`.
    fn events(&self, from: u32, to: u32) -> Vec<TraceEvent>;
    /// The same without deliveries, losses and timers, unless the protocol has attached a note to them.
    fn events_without_traffic(&self, from: u32, to: u32) -> Vec<TraceEvent> {
        let mut events = self.events(from, to);
        events.retain(|event| !["deliver", "lose", "fire"].contains(&event.kind.as_str()));
        events
    }
    /// Only the events that `names` has: `action`, `request`, or the kind of a milestone.
    fn events_named(&self, from: u32, to: u32, names: &[String]) -> Vec<TraceEvent>;
    /// Writes the marks that the timeline shows for the recorded events from `from` on: triples of
    /// event, time in milliseconds and [`MarkCode`].
    fn marks(&self, from: u32, out: &mut Vec<f64>);
    /// Writes the events and messages of a period as numbers, unless it has more than `most`
    /// events. `src/sim/spacetime.rs` describes the layout, and that of `bins`.
    fn window(&self, from: Micros, to: Micros, most: u32, out: &mut Vec<f64>);
    /// Writes how much happened at each place in `count` periods of the same `width`, from `from`
    /// on. `quiet` leaves heartbeats out.
    fn bins(&mut self, from: Micros, width: Micros, count: u32, quiet: bool, out: &mut Vec<f64>);
    /// Writes when nodes and clients started, stopped, paused and resumed, according to the
    /// recorded events from `from` on: event, time in milliseconds, place, and 1 to 4 in that
    /// order.
    fn lives(&self, from: u32, out: &mut Vec<f64>);
    /// What a recorded event means for logical time.
    #[doc(hidden)]
    fn causality(&self, event: u32) -> Option<Causality>;
    /// The logical clocks of recorded events. `Clocks::stamps` in `src/sim/logical_time.rs` describes the layout.
    #[doc(hidden)]
    fn stamps(&mut self, events: &[u32], columns: &[Process]) -> Vec<u32>;
    /// The violations in the recorded run.
    fn violations(&self) -> Vec<ViolationRecord>;
    /// The protocol's counts of anomalies that violate nothing, by name, up to this moment.
    fn tallies(&self) -> Vec<Tally>;
    /// What the protocol's monitor has left unchecked up to this moment.
    #[doc(hidden)]
    fn unchecked(&self) -> Vec<String>;
    /// Where a property has not applied up to this moment.
    #[doc(hidden)]
    fn exemptions(&self) -> Vec<String>;
    /// The milestones up to this moment.
    fn milestones(&self) -> Vec<MilestoneRecord>;
    /// The milestones of the kinds that `is_wanted` accepts. A record takes far more memory than its fact in the trace.
    #[doc(hidden)]
    fn some_milestones(&self, is_wanted: &dyn Fn(&str) -> bool) -> Vec<MilestoneRecord>;
    /// The clients' requests and responses up to this moment.
    fn history(&self) -> Vec<Operation>;
    /// The numbers of events and messages up to this moment.
    fn counts(&self) -> Counts;
    /// The traffic between nodes from a given time up to this moment.
    fn traffic(&self, from: Micros) -> Traffic;
    /// The times of the clients' requests up to this moment, or up to any time that has been simulated.
    fn timings(&self, until: Option<Micros>) -> Timings;
    /// The sites at this moment.
    fn sites(&self) -> Vec<SiteSummary>;
    /// The least and greatest latency of a link at this moment, with the distance between sites. `None` if there is no such link.
    fn latency(&self, from: PeerRecord, to: PeerRecord) -> Option<[Micros; 2]>;
    /// The directed links between nodes that an action has made slower than the scenario's `network`.
    fn slow_links(&self) -> Vec<[NodeId; 2]>;
    /// The entries of the script that were played up to this moment and had no effect.
    fn idle_entries(&self) -> Vec<IdleEntry>;
    /// The entries of the script that come after this moment.
    fn later_entries(&self) -> Vec<IdleEntry>;
    /// A hash of everything that has happened up to this moment.
    fn trace_hash(&self) -> u64;
    /// Roughly how many bytes the trace and the keyframes take.
    fn weight(&self) -> usize;
    /// The protocol's options in this run.
    fn options(&self) -> Value;

    /// Makes the run record what its protocol says through [`crate::base::explain`]. Events that are already recorded
    /// are replayed for that, except the start at time zero. The monitor then runs even if the scenario switches the
    /// invariants off, but its violations do not count. The trace stays the same.
    fn explain(&mut self);
    /// What a recorded event means. `None` if there is nothing to say, or before [`Simulation::explain`].
    fn explanation(&self, event: u32) -> Option<EventExplanation>;
    /// The lines of the protocol that the recorded events `from..to` have run, after [`Simulation::explain`].
    #[doc(hidden)]
    fn lines(&self, from: u32, to: u32) -> Vec<SourceLine>;
    /// The recorded events that have run a line.
    #[doc(hidden)]
    fn events_at_line(&self, file: &str, line: u32) -> Vec<u32>;
    /// The request that a message belongs to. `None` between nodes, or before [`Simulation::explain`].
    fn request_of(&self, flight: u32) -> Option<MessageRequest>;
    /// What is true of the whole cluster at this moment: see [`Core::cluster_facts`].
    ///
    /// [`Core::cluster_facts`]: crate::base::Core::cluster_facts
    fn cluster_facts(&self, query: &Value) -> Value;

    /// Replaces the entries of the script from index `from` on. The run is then the same as if it had begun with the new
    /// script. It forgets the events from the time of the first changed entry on, and goes back if it had reached them.
    ///
    /// # Errors
    /// When an entry is invalid or out of order; nothing has changed then.
    fn replace_script(&mut self, from: usize, entries: Vec<Entry>) -> Result<(), InvalidValue>;
    /// The event of a script entry, if it is recorded.
    fn event_of_entry(&self, entry: usize) -> Option<u32>;
    /// An action as a sentence, with its operation in the protocol's words.
    fn sentence(&self, action: &Action) -> String {
        action.sentence(self.nodes(), &Value::to_string)
    }
    /// How far the run has come, and how much of its budget it has used.
    fn progress(&self) -> Progress;
    /// All clients at this moment.
    fn client_summaries(&self) -> Vec<ClientSummary>;
    /// A client's last eight requests up to this moment, oldest first.
    fn last_requests(&self, client: ClientId) -> Vec<RequestRecord>;
    /// An independent copy of the run at the same moment.
    fn copy(&self) -> Box<dyn Simulation>;
}

/// How far a run has come at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// How many entries of the script have been played.
    pub played: usize,
    /// How many requests have ended with a response.
    pub responses: u32,
    /// How many events and messages there have been.
    pub used: u32,
    /// The largest number of events and messages.
    pub budget: u32,
}

/// An entry of the script that has had no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdleEntry {
    /// Its time.
    pub at: Micros,
    /// Its action as a sentence.
    pub text: String,
    /// Why it has had no effect.
    pub reason: String,
    /// Whether the run lacks what the entry asks for. A crash of a node that is down is not skipped: the node is down.
    pub is_skipped: bool,
}

/// One end of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum PeerRecord {
    /// A node's number.
    Node(NodeId),
    /// A client's number.
    Client(ClientId),
}

/// A node in full.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct NodeDetail {
    /// The node's number.
    pub id: NodeId,
    /// Whether it runs.
    pub status: Status,
    /// What its own clock shows, in milliseconds.
    #[serde(rename = "clock_ms")]
    pub clock: Micros,
    /// How much its clock gains, in parts per million.
    pub drift_ppm: i32,
    /// The ways in which it misbehaves, by the protocol's names for them.
    pub conduct: Vec<String>,
    /// How many messages wait for it while it is paused.
    pub waiting: usize,
    /// Its timers.
    pub timers: Vec<TimerRecord>,
    /// The protocol's view of the node. For a crashed node: the view after a restart from its disk.
    pub view: Value,
}

/// Whether a node runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// It runs.
    Up,
    /// It is down; its disk is all that is left.
    Crashed,
    /// It is paused, and keeps its memory.
    Paused,
}

/// A timer that is set.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct TimerRecord {
    /// Its name.
    pub timer: String,
    /// When it was set, in milliseconds of true time.
    #[serde(rename = "set_ms")]
    pub set: Micros,
    /// When it goes off, in milliseconds of true time.
    #[serde(rename = "due_ms")]
    pub due: Micros,
}

/// A message in full.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct MessageDetail {
    /// Its number in the run.
    pub id: u32,
    /// The sender.
    pub from: PeerRecord,
    /// The receiver.
    pub to: PeerRecord,
    /// Its kind, in the protocol's words.
    pub kind: String,
    /// Whether it answers another message.
    pub reply: bool,
    /// Its term, ballot or view.
    pub epoch: u64,
    /// Its canonical line.
    pub text: String,
    /// All its fields.
    pub body: Value,
    /// When it was sent, in milliseconds.
    #[serde(rename = "sent_ms")]
    pub sent: Micros,
    /// When it arrived or will arrive, or is lost; null when it waits.
    #[serde(rename = "due_ms")]
    pub due: Option<Micros>,
    /// The event in which it was sent.
    pub sent_by: u32,
    /// Its state at this moment.
    pub fate: MessageFate,
    /// Why it is lost or will be, if so.
    pub why: Option<String>,
    /// The event of the action that caused the loss, if it is recorded: the action crashed the
    /// receiver, cut the link, set its loss rate, or dropped the message. Null if no action was
    /// needed.
    pub lost_for: Option<u32>,
    /// The event of its arrival or loss, if that has happened.
    pub event: Option<u32>,
    /// The events that followed its arrival at once.
    pub led_to: Vec<u32>,
    /// Whether it is a second copy.
    pub copy: bool,
}

/// The state of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MessageFate {
    /// It is in flight.
    Flying,
    /// It waits for manual delivery, or for a paused node.
    Waiting,
    /// It has arrived.
    Delivered,
    /// It is lost.
    Lost,
}

/// An event, in words.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct TraceEvent {
    /// Its number.
    pub id: u32,
    /// When it happened, in milliseconds.
    #[serde(rename = "at_ms")]
    pub at: Micros,
    /// The node it happened at, if it was one.
    pub node: Option<NodeId>,
    /// The client it happened at, if it was one.
    pub client: Option<ClientId>,
    /// The event that led to it.
    pub cause: Option<u32>,
    /// What happened: boot, deliver, lose, fire, request, retry, answer, refused, give_up,
    /// keep_alive, milestone, ignore, action or violation.
    pub kind: String,
    /// The message's kind, the timer, the milestone's kind, the action or the invariant.
    pub name: String,
    /// The importance of a milestone.
    pub class: Option<Class>,
    /// The message that arrived or was lost.
    pub message: Option<u32>,
    /// What a milestone says, in the protocol's form; null for any other event.
    pub fact: Value,
    /// A client's operation (`op`), for a response or refusal also its `result`, or an action. Left out for
    /// any other event.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub data: Value,
    /// One plain sentence.
    pub text: String,
    /// The canonical line.
    pub line: String,
}

/// The meaning of a mark on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkCode {
    /// Leadership was sought, won or lost.
    Leadership = 1,
    /// Something was decided.
    Decision = 2,
    /// The cluster itself changed.
    Change = 3,
    /// A node crashed.
    Crash = 4,
    /// A node was started again.
    Restart = 5,
    /// Something else was broken: a cut, a pause, a skewed clock.
    Fault = 6,
    /// Something was mended.
    Mend = 7,
    /// A script or a user sent a request.
    Request = 8,
    /// A safety property was found violated.
    Violation = 9,
}

/// A safety property found violated.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct ViolationRecord {
    /// The property.
    pub invariant: String,
    /// When, in milliseconds.
    #[serde(rename = "at_ms")]
    pub at: Micros,
    /// The nodes concerned.
    pub nodes: Vec<NodeId>,
    /// The event.
    pub event: u32,
    /// One plain sentence.
    pub text: String,
}

/// A count of something that is not a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Tally {
    /// The name.
    pub name: String,
    /// How often.
    pub count: u64,
}

/// A protocol fact.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct MilestoneRecord {
    /// When, in milliseconds.
    #[serde(rename = "at_ms")]
    pub at: Micros,
    /// The node.
    pub node: NodeId,
    /// The fact's kind.
    pub kind: String,
    /// The fact's fields. Expectations can match them.
    pub fields: Map<String, Value>,
    /// One plain sentence.
    pub text: String,
    /// The event.
    pub event: u32,
}

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Operation {
    /// Who asked.
    pub client: ClientId,
    /// The client's serial number for it.
    pub id: u64,
    /// What was asked, in the protocol's form.
    pub op: Value,
    /// When it was called, in milliseconds.
    #[serde(rename = "call_ms")]
    pub call: Micros,
    /// When the answer came, in milliseconds; null while there is none. An operation without an
    /// answer may have taken effect, and may still do so.
    #[serde(rename = "return_ms")]
    pub returned: Option<Micros>,
    /// The answer, in the protocol's form; null while there is none.
    pub result: Value,
    /// Why there is no result, if the client knows.
    pub error: Option<String>,
}

/// How much happened.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Counts {
    /// Events.
    pub events: u32,
    /// Messages sent, those of clients included.
    pub sent: u32,
    /// Messages that arrived.
    pub delivered: u32,
    /// Messages lost, by reason.
    pub lost: BTreeMap<String, u32>,
    /// Inputs that nodes dropped, by reason.
    pub ignored: BTreeMap<String, u32>,
    /// Messages between nodes that arrived, by kind.
    pub kinds: BTreeMap<String, u32>,
}
