//! All actions that change a cluster from outside: from a script, a user, a hunt or a chapter of
//! the course.

use super::in_flight::HOLD;
use crate::base::words::listed;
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
        /// Least and greatest latency in milliseconds.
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
    /// The action.
    pub action: Action,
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

    /// The new conditions of a link, in words.
    fn conditions(&self) -> String {
        let Action::Link { latency, loss, duplicate, reorder, .. } = self else {
            return String::new();
        };
        let time = latency.map(|[least, most]| match least == most {
            true => format!("messages take {} ms", most.as_ms()),
            false => format!("messages take {} to {} ms", least.as_ms(), most.as_ms()),
        });
        let shares =
            [(loss, "are lost"), (duplicate, "arrive twice"), (reorder, "may overtake others")];
        let share = |(share, what): (&Option<Ratio>, &str)| {
            let percent = f64::from((*share)?.millionths()) / 10_000.0;
            Some(format!("{percent} % {what}"))
        };
        let says: Vec<String> =
            time.into_iter().chain(shares.into_iter().filter_map(share)).collect();
        match says.is_empty() {
            true => "as before".into(),
            false => says.join(", "),
        }
    }

    /// The action as one sentence without its full stop, in a cluster of `nodes` nodes. `tell` puts
    /// an operation into words.
    pub fn sentence(&self, nodes: usize, tell: &dyn Fn(&Value) -> String) -> String {
        use Action::*;
        match self {
            Crash { node } => format!("Node {node} crashes"),
            Restart { node } => format!("Node {node} restarts"),
            Pause { node } => format!("Node {node} is paused"),
            Resume { node } => format!("Node {node} resumes"),
            DiskLoss { node } => format!("Node {node} loses its disk"),
            Skew { .. } | PauseClient { .. } | ResumeClient { .. } | SkewClient { .. } => {
                self.sentence_of_time()
            }
            Cut { from, to, one_way: true } => format!("The link {from} → {to} is cut"),
            Cut { from, to, .. } => format!("The link {from} – {to} is cut"),
            Mend { from, to, one_way: true } => format!("The link {from} → {to} works again"),
            Mend { from, to, .. } => format!("The link {from} – {to} works again"),
            Isolate { node } => format!("Node {node} is cut off from all others"),
            Partition { groups } => format!("The network is split into {}", parts(groups, nodes)),
            Heal {} => "All links work again".into(),
            Link { from, to, .. } => {
                let name = |node: &Option<NodeId>| node.map_or("any".into(), |n| n.to_string());
                let says = self.conditions();
                format!("On the link {} → {}: {says}", name(from), name(to))
            }
            Bandwidth { mbps: Some(mbps) } => format!("Each node can send {mbps} Mbit/s"),
            Bandwidth { mbps: None } => "Nodes can send without a limit".into(),
            Manual { on: true } => "Messages now wait to be delivered by hand".into(),
            Manual { on: false } => "Messages are delivered automatically again".into(),
            Deliver(pick) => format!("Delivered by hand: {pick}"),
            Drop(pick) => format!("Dropped by hand: {pick}"),
            Duplicate(pick) => format!("Duplicated by hand: {pick}"),
            Delay { message, by: HOLD } => format!("Message {message} is held"),
            Delay { message, by } => format!("Message {message} is delayed by {by} ms"),
            Request { node, client, op } => {
                let who = client.map_or("A client".into(), |client| format!("Client {client}"));
                let whom = node.map_or(String::new(), |node| format!(" node {node}"));
                format!("{who} asks{whom}: {}", tell(op))
            }
            Timeout { node, timer: Some(timer) } => {
                let timer = timer.replace('_', " ");
                format!("The {timer} timer of node {node} runs out early")
            }
            Timeout { node, .. } => format!("A timer of node {node} runs out early"),
            Join {} => "A new node starts and asks to join".into(),
            JoinLearner => "A new node starts and asks to join as a learner".into(),
            CutClient { client, nodes } if nodes.is_empty() => format!("Client {client} connects"),
            CutClient { client, nodes } => {
                let noun = if nodes.len() == 1 { "node" } else { "nodes" };
                format!("Client {client} is cut off from {noun} {}", listed(nodes))
            }
            MendClient { client } => format!("Client {client} can reach all nodes again"),
            Leave { node } => format!("Node {node} is asked to leave"),
            Remove { node } => format!("Node {node} will not return, and the others remove it"),
            Garbage { node, from } => {
                format!(
                    "A malformed message that claims to be from node {from} reaches node {node}"
                )
            }
            Reseed { seed } => format!("From here on, the run uses random seed {seed}"),
            Conduct { node, ways } if ways.is_empty() => {
                format!("Node {node} follows the protocol again")
            }
            Conduct { node, ways } => {
                format!("Node {node} starts to misbehave: {}", ways.join(", "))
            }
        }
    }
}

impl Action {
    /// [`Action::sentence`] for actions on a clock or a client.
    fn sentence_of_time(&self) -> String {
        let skewed = |whose: String, ahead: &Micros, drift: &i32| {
            format!("The clock of {whose} jumps {ahead} ms ahead and drifts {drift} ppm")
        };
        match self {
            Action::Skew { node, ahead, drift_ppm } => {
                skewed(format!("node {node}"), ahead, drift_ppm)
            }
            Action::SkewClient { client, ahead, drift_ppm } => {
                skewed(format!("client {client}"), ahead, drift_ppm)
            }
            Action::PauseClient { client } => format!("Client {client} is paused"),
            Action::ResumeClient { client } => format!("Client {client} resumes"),
            other => other.name().to_owned(),
        }
    }
}

/// The groups of a partition. Nodes that are in no group can reach each other.
fn parts(groups: &[Vec<NodeId>], nodes: usize) -> String {
    let in_none = |node: &NodeId| !groups.iter().any(|group| group.contains(node));
    let rest: Vec<NodeId> = NodeId::first(nodes).filter(in_none).collect();
    let all = groups.iter().chain([&rest]);
    let some = all.filter(|part| !part.is_empty());
    let names: Vec<_> = some.map(|part| in_braces(part)).collect();
    names.join(" and ")
}

fn in_braces(nodes: &[NodeId]) -> String {
    let names: Vec<_> = nodes.iter().map(NodeId::to_string).collect();
    format!("{{{}}}", names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sentence(action: &Action) -> String {
        action.sentence(4, &Value::to_string)
    }

    #[test]
    fn each_part_of_a_network_that_is_cut_is_named() {
        let cases: [(&[&[u16]], &str); 3] = [
            (&[&[3, 1]], "{3, 1} and {0, 2}"),
            (&[&[0], &[1]], "{0} and {1} and {2, 3}"),
            (&[&[0, 1], &[2, 3]], "{0, 1} and {2, 3}"),
        ];
        for (groups, parts) in cases {
            let nodes = |group: &&[u16]| group.iter().copied().map(NodeId).collect();
            let groups = groups.iter().map(nodes).collect();
            let says = sentence(&Action::Partition { groups });
            assert_eq!(says, format!("The network is split into {parts}"));
        }
    }

    #[test]
    fn how_long_messages_take_is_said_once() {
        let link = |least, most| {
            sentence(&Action::Link {
                from: Some(NodeId(2)),
                to: None,
                latency: Some([Micros::from_ms(least), Micros::from_ms(most)]),
                loss: None,
                duplicate: None,
                reorder: None,
            })
        };
        let name = "On the link 2 → any:";
        assert_eq!(link(3000, 3000), format!("{name} messages take 3000 ms"));
        assert_eq!(link(5, 20), format!("{name} messages take 5 to 20 ms"));
    }
}
