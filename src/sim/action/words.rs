//! Actions as sentences.

use super::Action;
use crate::base::words::listed;
use crate::base::{Micros, NodeId, Ratio};
use crate::sim::in_flight::HOLD;
use serde_json::Value;

impl Action {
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
            Move { node, site } => format!("Node {node} moves to {site}"),
            MoveClient { client, site } => format!("Client {client} moves to {site}"),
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
