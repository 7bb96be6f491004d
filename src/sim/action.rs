//! All actions that change a cluster from outside: from a script, a user, a hunt or a chapter of
//! the course.

mod words;

use crate::base::{ClientId, Micros, NodeId, Ratio};
use serde::{Deserialize, Serialize, Serializer};
use serde_json::Value;

/// An action that changes a cluster from outside.
///
/// In JSON an action is an object whose `do` names it, with the fields below beside it:
/// `{ "do": "crash", "node": 1 }`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(tag = "do"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    /// A node crashes and loses everything except its disk.
    Crash {
        /// Which node.
        node: NodeId,
    },
    /// A crashed node starts again from its disk.
    Restart {
        /// Which node.
        node: NodeId,
    },
    /// A node pauses, as in a long garbage collection. It keeps its memory, its clock goes on, and
    /// messages wait.
    Pause {
        /// Which node.
        node: NodeId,
    },
    /// A paused node resumes. It first handles the waiting messages, then the timers that are
    /// overdue.
    Resume {
        /// Which node.
        node: NodeId,
    },
    /// A client pauses, as in a long garbage collection. It keeps its memory, its clock goes on,
    /// messages wait, and it sends nothing.
    PauseClient {
        /// Which client.
        client: ClientId,
    },
    /// A paused client resumes and reads the waiting messages.
    ResumeClient {
        /// Which client.
        client: ClientId,
    },
    /// Moves a client's clock ahead of true time, and sets its drift.
    SkewClient {
        /// Which client.
        client: ClientId,
        /// How far the clock jumps ahead, in milliseconds. Clocks never jump back.
        #[serde(default, rename = "ahead_ms")]
        ahead: Micros,
        /// How much the clock gains, in parts per million; negative loses. Within ±500000.
        #[serde(default)]
        drift_ppm: i32,
    },
    /// A node loses its disk, and crashes if it is up.
    DiskLoss {
        /// Which node.
        node: NodeId,
    },
    /// Moves a node's clock ahead of true time, and sets its drift.
    Skew {
        /// Which node.
        node: NodeId,
        /// How far the clock jumps ahead, in milliseconds. Clocks never jump back.
        #[serde(default, rename = "ahead_ms")]
        ahead: Micros,
        /// How much the clock gains, in parts per million; negative loses. Within ±500000.
        #[serde(default)]
        drift_ppm: i32,
    },
    /// Cuts a link. Messages are lost that are sent on it, or would arrive, before it is mended.
    Cut {
        /// One end.
        from: NodeId,
        /// The other end.
        to: NodeId,
        /// Only from `from` to `to`.
        #[serde(default)]
        one_way: bool,
    },
    /// Mends a link that was cut.
    Mend {
        /// One end.
        from: NodeId,
        /// The other end.
        to: NodeId,
        /// Only from `from` to `to`.
        #[serde(default)]
        one_way: bool,
    },
    /// Cuts all links of one node.
    Isolate {
        /// Which node.
        node: NodeId,
    },
    /// Divides the cluster into groups that cannot reach each other, and mends the links within
    /// each group. Nodes that are in no group form one more group together.
    Partition {
        /// The groups; no node is in two.
        groups: Vec<Vec<NodeId>>,
    },
    /// Mends every link, also those of clients.
    Heal {},
    /// Changes how a link, or every link, carries messages. Values that are left out stay as they
    /// are. The loss rate of every link also applies to clients.
    Link {
        /// The sender's end; every node when left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<NodeId>,
        /// The receiver's end; every node when left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<NodeId>,
        /// Least and greatest latency in milliseconds. The distance between sites is added to it.
        #[serde(default, rename = "latency_ms", skip_serializing_if = "Option::is_none")]
        latency: Option<[Micros; 2]>,
        /// The share of messages lost.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        loss: Option<Ratio>,
        /// The share of messages delivered twice.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        duplicate: Option<Ratio>,
        /// The share of messages that may overtake those before them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reorder: Option<Ratio>,
    },
    /// Limits how much each node can send to the others. Its links share that bandwidth. On each link,
    /// messages leave one after the other, each after the time that its size takes.
    Bandwidth {
        /// Megabits a second, from 1 to 100000; no limit when left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        mbps: Option<u32>,
    },
    /// Switches manual delivery: when on, messages between nodes wait until they are delivered.
    /// Switching it off sends the waiting ones on their way.
    Manual {
        /// On or off.
        on: bool,
    },
    /// Delivers a message at this moment, whether it waits or is in flight.
    Deliver(Pick),
    /// Drops a message that waits or is in flight.
    Drop(Pick),
    /// Copies a message that waits or is in flight. The copy waits too, or arrives after a latency
    /// of its own.
    Duplicate(Pick),
    /// Makes a message arrive later. A delay of 1000000000 ms holds it until it is delivered or dropped.
    Delay {
        /// The message.
        message: u32,
        /// By how many milliseconds.
        #[serde(rename = "by_ms")]
        by: Micros,
    },
    /// A client sends a request.
    Request {
        /// The node that receives it first; the client chooses when left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        node: Option<NodeId>,
        /// The client; an unused one when left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        client: Option<ClientId>,
        /// The operation, in the protocol's own form: `{ "put": ["x", 1] }`.
        op: Value,
    },
    /// A running timer fires at this moment.
    Timeout {
        /// The node.
        node: NodeId,
        /// The timer, by its name in lower case; the next one that is due when left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timer: Option<String>,
    },
    /// A new node starts with an empty disk and asks to become a member. It gets the next number.
    #[cfg_attr(not(target_arch = "wasm32"), schemars(transform = with_learner))]
    Join {},
    /// A member leaves the cluster.
    Leave {
        /// Which node.
        node: NodeId,
    },
    /// A crashed node will not return: the others go on without it.
    Remove {
        /// Which node.
        node: NodeId,
    },
    /// A malformed message arrives at a node.
    Garbage {
        /// The node it arrives at.
        node: NodeId,
        /// The apparent sender, which need not be a member.
        from: NodeId,
    },
    /// From this moment on the run uses another random seed: the same past, another future.
    Reseed {
        /// The new random seed.
        seed: u64,
    },
    /// A node begins to misbehave, or follows its protocol again.
    Conduct {
        /// Which node.
        node: NodeId,
        /// The ways in which it misbehaves, by the protocol's names; none for an honest node.
        ways: Vec<String>,
    },
    /// Cuts the links between a client and some nodes, in both directions. Links that are cut
    /// already stay cut.
    CutClient {
        /// Which client.
        client: ClientId,
        /// The nodes that it can no longer reach. With none, the client only connects.
        nodes: Vec<NodeId>,
    },
    /// Mends all links of a client.
    MendClient {
        /// Which client.
        client: ClientId,
    },
    /// A node moves to another site, and keeps running. Messages in flight keep their times.
    Move {
        /// Which node.
        node: NodeId,
        /// The site's name.
        site: String,
    },
    /// A client moves to another site. It need not exist yet.
    MoveClient {
        /// Which client.
        client: ClientId,
        /// The site's name.
        site: String,
    },
    /// Like [`Action::Join`], but the node stays a learner: it gets the log and has no vote. A
    /// scenario writes it as `{ "do": "join", "learner": true }`, which
    /// [`read_action`](crate::scenario::read_action) reads.
    #[serde(rename = "join", serialize_with = "learner_field", skip_deserializing)]
    JoinLearner,
}

/// Adds the field that makes a `join` an [`Action::JoinLearner`] to its schema.
#[cfg(not(target_arch = "wasm32"))]
fn with_learner(schema: &mut schemars::Schema) {
    if let Some(Value::Object(properties)) = schema.get_mut("properties") {
        let about = "The node stays a learner: it gets the log and has no vote.";
        let field =
            serde_json::json!({ "type": "boolean", "default": false, "description": about });
        properties.insert("learner".into(), field);
    }
}

fn learner_field<S: Serializer>(serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map([("learner", true)])
}

/// Names a message: by its number in the run, or as the oldest one of a link and kind that waits or
/// is in flight.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Pick {
    /// The message's number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<u32>,
    /// The sender.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<NodeId>,
    /// The receiver.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NodeId>,
    /// The kind, in the protocol's words: `RequestVote`; `Request` and `Reply` are a client's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// How many older matching messages to skip.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub skip: u32,
}

#[allow(clippy::trivially_copy_pass_by_ref)] // serde's way of asking
fn is_zero(count: &u32) -> bool {
    *count == 0
}

/// An action with its time.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The time of the action.
    pub at: Micros,
    /// The position among events of the same microsecond: after that many entries of the run's
    /// agenda (arrivals, timers, alarms of clients), including entries without an event. Zero comes
    /// first. Set when a user acted in the middle of a microsecond.
    pub after: u32,
    /// Whether the run is complete without its effect, as with generated traffic.
    pub optional: bool,
    /// The action.
    pub action: Action,
}

impl Entry {
    /// An entry that comes first in its microsecond, and is not optional.
    pub const fn new(at: Micros, action: Action) -> Entry {
        Entry { at, after: 0, optional: false, action }
    }
}

impl Action {
    /// The name of the action, as in `do`.
    pub const fn name(&self) -> &'static str {
        use Action::*;
        match self {
            Crash { .. } => "crash",
            Restart { .. } => "restart",
            Pause { .. } => "pause",
            Resume { .. } => "resume",
            PauseClient { .. } => "pause_client",
            ResumeClient { .. } => "resume_client",
            SkewClient { .. } => "skew_client",
            DiskLoss { .. } => "disk_loss",
            Skew { .. } => "skew",
            Cut { .. } => "cut",
            Mend { .. } => "mend",
            Isolate { .. } => "isolate",
            Partition { .. } => "partition",
            Heal {} => "heal",
            Link { .. } => "link",
            Bandwidth { .. } => "bandwidth",
            Manual { .. } => "manual",
            Deliver(_) => "deliver",
            Drop(_) => "drop",
            Duplicate(_) => "duplicate",
            Delay { .. } => "delay",
            Request { .. } => "request",
            Timeout { .. } => "timeout",
            Join {} | JoinLearner => "join",
            Leave { .. } => "leave",
            Remove { .. } => "remove",
            Garbage { .. } => "garbage",
            Reseed { .. } => "reseed",
            Conduct { .. } => "conduct",
            CutClient { .. } => "cut_client",
            MendClient { .. } => "mend_client",
            Move { .. } => "move",
            MoveClient { .. } => "move_client",
        }
    }

    /// Whether the action starts a new node.
    pub const fn starts_node(&self) -> bool {
        matches!(self, Action::Join {} | Action::JoinLearner)
    }

    /// The node that the action changes, if it changes one.
    pub const fn node(&self) -> Option<NodeId> {
        use Action::*;
        match self {
            Crash { node }
            | Restart { node }
            | Pause { node }
            | Resume { node }
            | DiskLoss { node }
            | Skew { node, .. }
            | Isolate { node }
            | Timeout { node, .. }
            | Leave { node }
            | Remove { node }
            | Garbage { node, .. }
            | Move { node, .. }
            | Conduct { node, .. } => Some(*node),
            _ => None,
        }
    }

    /// The client that the action changes, if it changes one.
    pub const fn client(&self) -> Option<ClientId> {
        use Action::*;
        match self {
            PauseClient { client }
            | ResumeClient { client }
            | SkewClient { client, .. }
            | CutClient { client, .. }
            | MoveClient { client, .. }
            | MendClient { client } => Some(*client),
            _ => None,
        }
    }

    /// Calls `see` with each node that must exist for this action, and its JSON path.
    pub fn each_node<E>(
        &self,
        see: &mut dyn FnMut(&str, NodeId) -> Result<(), E>,
    ) -> Result<(), E> {
        use Action::*;
        match self {
            Cut { from, to, .. } | Mend { from, to, .. } => {
                see("from", *from)?;
                see("to", *to)
            }
            Link { from, to, .. }
            | Deliver(Pick { from, to, .. })
            | Drop(Pick { from, to, .. })
            | Duplicate(Pick { from, to, .. }) => {
                from.map_or(Ok(()), |node| see("from", node))?;
                to.map_or(Ok(()), |node| see("to", node))
            }
            Partition { groups } => {
                for (g, group) in groups.iter().enumerate() {
                    for (i, node) in group.iter().enumerate() {
                        see(&format!("groups[{g}][{i}]"), *node)?;
                    }
                }
                Ok(())
            }
            CutClient { nodes, .. } => nodes
                .iter()
                .enumerate()
                .try_for_each(|(i, node)| see(&format!("nodes[{i}]"), *node)),
            Request { node, .. } => node.map_or(Ok(()), |node| see("node", node)),
            _ => self.node().map_or(Ok(()), |node| see("node", node)),
        }
    }

    /// Whether the link is cut after this action, if the action decides that.
    pub(super) fn cuts(&self, from: NodeId, to: NodeId) -> Option<bool> {
        use Action::*;
        let same = |ends: (&NodeId, &NodeId), one_way: bool| {
            ends == (&from, &to) || (!one_way && ends == (&to, &from))
        };
        match self {
            Cut { from: a, to: b, one_way } => same((a, b), *one_way).then_some(true),
            Mend { from: a, to: b, one_way } => same((a, b), *one_way).then_some(false),
            Isolate { node } => (from == *node || to == *node).then_some(true),
            Partition { groups } => {
                let group = |node| groups.iter().position(|group| group.contains(&node));
                Some(group(from) != group(to))
            }
            Heal {} => Some(false),
            _ => None,
        }
    }

    /// Like [`Action::cuts`], for the link between a client and a node.
    pub(super) fn cuts_client(&self, of: ClientId, node: NodeId) -> Option<bool> {
        match self {
            Action::CutClient { client, nodes } if *client == of => {
                nodes.contains(&node).then_some(true)
            }
            Action::MendClient { client } if *client == of => Some(false),
            Action::Heal {} => Some(false),
            _ => None,
        }
    }
}
