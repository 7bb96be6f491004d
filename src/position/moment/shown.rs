//! What a run shows at one moment, and the words that its three systems share.

use crate::base::NodeId;
use crate::position::limits::{NAME_MAX, NODES_MAX, NODES_MIN};
use crate::sim::{PeerRecord, Simulation, Status};
use serde_json::Value;

/// A frame has a head, a row for each node, and then a row for each message. `src/sim/simulation.rs` has the layout.
const FRAME_HEAD: usize = 8;
const NODE_ROW_START: usize = 4;
const MESSAGE_ROW: usize = 8;

/// A moment of a run.
pub(super) struct Shown<'a> {
    pub run: &'a dyn Simulation,
    pub options: Value,
    /// Each node's view. That of a crashed node has what is on its disk.
    pub views: Vec<Value>,
    pub down: Vec<usize>,
    /// The messages between nodes that may still arrive.
    pub under_way: Vec<Message>,
    pub warnings: Vec<String>,
}

pub(super) struct Message {
    pub from: usize,
    pub to: usize,
    pub kind: String,
    pub body: Value,
}

impl Shown<'_> {
    pub(super) fn of(run: &dyn Simulation) -> Shown<'_> {
        let nodes: Vec<_> = NodeId::first(run.nodes()).filter_map(|id| run.node(id)).collect();
        let crashed = nodes.iter().filter(|node| node.status == Status::Crashed);
        Shown {
            run,
            options: run.options(),
            down: crashed.map(|node| node.id.index()).collect(),
            views: nodes.into_iter().map(|node| node.view).collect(),
            under_way: under_way(run),
            warnings: Vec::new(),
        }
    }

    pub(super) fn warn(&mut self, warning: impl Into<String>) {
        self.warnings.push(warning.into());
    }

    /// Warns if the run is not one of the correct protocol with intact disks, for which the answers hold.
    pub(super) fn warn_of_faults(&mut self) {
        if !self.options["mutant"].is_null() || !self.options["design"].is_null() {
            self.warn(
                "This run leaves out a rule. The answers are for the protocol with all its rules.",
            );
        } else if self.run.cluster_facts(&Value::Null)["risk"] == "lost_disk" {
            self.warn(
                "A node of this run has lost its disk. The answers assume that disks survive.",
            );
        }
    }
}

fn under_way(run: &dyn Simulation) -> Vec<Message> {
    let mut frame = Vec::new();
    run.frame(&mut frame);
    let [nodes, summary, messages] = [2, 3, 4].map(|place| frame[place] as usize);
    let rows = frame[FRAME_HEAD + nodes * (NODE_ROW_START + summary)..].chunks(MESSAGE_ROW);
    let details = rows.take(messages).filter_map(|row| run.message(row[0] as u32));
    let alive = details.filter(|message| message.why.is_none());
    alive
        .filter_map(|message| match (message.from, message.to) {
            (PeerRecord::Node(from), PeerRecord::Node(to)) => {
                let (from, to) = (from.index(), to.index());
                Some(Message { from, to, kind: message.kind, body: message.body })
            }
            _ => None,
        })
        .collect()
}

/// Refuses a cluster that is too small or too large. `noun` is a plural.
pub(super) fn check_size(count: usize, noun: &str) -> Result<(), String> {
    if (NODES_MIN..=NODES_MAX).contains(&count) {
        return Ok(());
    }
    Err(format!("A position has {NODES_MIN} to {NODES_MAX} {noun}, and this run has {count}."))
}

pub(super) fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_default()
}

pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Gives each thing of a run a name of its own that a position accepts. A run's values may be any text.
#[derive(Default)]
pub(super) struct Labels(Vec<(String, String)>);

impl Labels {
    /// Returns the name of the thing with this `id`. A new name is as close to `text` as it can be.
    pub(super) fn of(&mut self, id: &str, text: &str) -> String {
        if let Some((_, label)) = self.0.iter().find(|(known, _)| known == id) {
            return label.clone();
        }
        let words = text.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
        let sign = if text.starts_with('-') { "minus-" } else { "" };
        let stem = sign.to_owned() + &words.collect::<Vec<_>>().join("-");
        // A number may follow.
        let stem: String = stem.chars().take(NAME_MAX - 4).collect();
        let stem = if stem.is_empty() { "value".to_owned() } else { stem };
        let mut labels = [stem.clone()].into_iter().chain((2..).map(|k| format!("{stem}-{k}")));
        let label = labels.find(|label| self.0.iter().all(|(_, taken)| taken != label));
        let label = label.unwrap_or_default();
        self.0.push((id.to_owned(), label.clone()));
        label
    }
}
