//! How a node without a whole journal finds out what it may have promised.
//!
//! Raft assumes that no disk is ever lost. Say that node 0 and node 1 store a grant, and node 2 is behind. Node 0 stops, and
//! node 1 loses its disk. If node 1 now voted for node 2, the lock would be granted again. Node 1 cannot tell this from the
//! start of a new cluster, and no timeout helps. But each promise that it has made is known to the node that got it. So:
//!
//! 1. It neither votes nor acknowledges entries until *every* other node has answered a question of this start. An answer to
//!    an earlier start may be older than a promise.
//! 2. It then syncs the highest term that it has heard, as one in which it has voted. So it helps no deposed leader, and
//!    elects no second one.
//! 3. It also syncs the newest end of a log that it has heard: its *floor*. Until its own log is that new, it does not stand,
//!    and votes only for logs that reach the floor. So it votes as if it still had each entry that it has acknowledged.
//!
//! An answer tells only what is on the device. A floor of entries that a crash then loses might never be reached. It also
//! tells the sender's own floor, so two losses in a row stop the cluster if they have taken the last copy of an entry.
//!
//! Several nodes may have lost their journals, so two more rules hold:
//!
//! 4. If any node has entries while a majority has no whole journal, the survey has no result. That majority may have stored a
//!    grant which all others lack. Each answer replaces its sender's earlier one. So a slow node of a new cluster, which has
//!    heard some nodes before their surveys ended and others after the first entry, goes on in its next round.
//! 5. When the node hears of another loss, it asks the whole nodes again. Say that it has acknowledged an entry before its own
//!    loss. The leader may have committed that entry after their answers, and then have lost its journal too.
//!
//! Only `synod locks force-start` ends these waits. The node then asks again, and takes its floor from the logs that are left.

use super::identity::Claim;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use synod::base::quorum::majority;
use synod::base::{Micros, NodeId};
use synod::protocol::raft::Position;

const ROUND: Micros = Micros::from_ms(100);
/// A node that has answered is silent after this many rounds. That only changes the sentences.
const ROUNDS_MAX: u64 = 30;
/// A shorter wait is not worth a sentence.
const ROUNDS_QUIET: u64 = 10;

const IF_WRONG_FOLDER: &str = "If it has a journal in another folder, restart it with that --data";
const IF_FOREIGN: &str = "Stop each node whose --data is wrong, and keep its journal";

/// What a node has on its device.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Answer {
    /// The number of the question.
    pub question: u64,
    pub term: u64,
    pub last: Position,
    /// `None` before the sender's own survey has its result.
    pub floor: Option<Position>,
}

impl Answer {
    fn is_whole(&self) -> bool {
        self.floor.is_some_and(|floor| self.last >= floor)
    }
}

struct Heard {
    answer: Answer,
    claim: Claim,
    round: u64,
}

pub struct Survey {
    id: NodeId,
    others: Vec<NodeId>,
    /// Whether a part of this node's own log is left.
    has_entries: bool,
    /// The number of its questions. It differs for each start, and changes when earlier answers must not count.
    pub question: u64,
    heard: BTreeMap<NodeId, Heard>,
    /// From `force-start` until the survey has its result: the nodes that need not answer.
    pub without: Option<Vec<NodeId>>,
    /// That command for this cluster.
    pub command: String,
    round: u64,
    pub due: Micros,
}

impl Survey {
    pub fn new(id: NodeId, nodes: usize, has_entries: bool, seed: u64) -> Survey {
        Survey {
            id,
            others: NodeId::first(nodes).filter(|other| *other != id).collect(),
            has_entries,
            question: seed,
            heard: BTreeMap::new(),
            without: None,
            command: "synod locks force-start".to_owned(),
            round: 0,
            due: Micros::ZERO,
        }
    }

    /// Begins a round, and returns the nodes to ask.
    pub fn ask(&mut self, now: Micros) -> Vec<NodeId> {
        self.round += 1;
        self.due = now + ROUND;
        self.others.clone()
    }

    pub fn note(&mut self, from: NodeId, answer: Answer, claim: Claim) {
        if answer.question != self.question {
            return;
        }
        let earlier = self.heard.insert(from, Heard { answer, claim, round: self.round });
        // Rule 5.
        if !answer.is_whole() && earlier.is_none_or(|it| it.answer.is_whole()) {
            self.heard.retain(|_, it| !it.answer.is_whole());
            (self.question, self.due) = (self.question.wrapping_add(1), Micros::ZERO);
        }
    }

    pub fn has_heard(&self, node: NodeId) -> bool {
        self.heard.contains_key(&node)
    }

    /// Forgets all answers, and from now on waits for none of the nodes in `without`.
    pub fn force(&mut self, without: Vec<NodeId>) {
        self.heard.clear();
        (self.without, self.round) = (Some(without), 0);
    }

    /// The highest term and the floor, once all nodes have answered.
    pub fn result(&self) -> Option<(u64, Position)> {
        let is_excused = |node| self.without.as_ref().is_some_and(|it| it.contains(node));
        let is_complete = self.others.iter().all(|node| self.has_heard(*node) || is_excused(node));
        let answers = || self.heard.values().map(|it| it.answer);
        let floors = answers().filter_map(|it| it.floor).filter(|_| self.without.is_none());
        let floor = answers().map(|it| it.last).chain(floors).max().unwrap_or_default();
        let term = answers().map(|it| it.term).max().unwrap_or_default();
        let is_safe = self.is_one_cluster() && self.lost_majority().is_none();
        (is_complete && is_safe).then_some((term, floor))
    }

    /// The nodes without a whole journal, this one included, if they keep the survey from its result (rule 4).
    fn lost_majority(&self) -> Option<Vec<NodeId>> {
        let nodes = self.others.len() + 1;
        let is_lost = |node: &NodeId| {
            *node == self.id || self.heard.get(node).is_some_and(|it| !it.answer.is_whole())
        };
        let lost = Vec::from_iter(NodeId::first(nodes).filter(is_lost));
        let is_new = !self.has_entries && self.with_entries().is_empty();
        (lost.len() >= majority(nodes) && !is_new && self.without.is_none()).then_some(lost)
    }

    /// Within one cluster, the newest log has the committed identity.
    fn is_one_cluster(&self) -> bool {
        let newest = self.heard.values().max_by_key(|it| it.answer.last);
        newest.is_none_or(|newest| !self.heard.values().any(|it| it.claim.bars(newest.claim)))
    }

    /// What the node logs with its result. There is nothing to say in a new cluster.
    pub fn finding(&self) -> Option<String> {
        let (id, nodes) = (self.id, listed(&self.with_entries()));
        let found = format!("starts no new cluster: it will copy the entries of {nodes}");
        (!nodes.is_empty()).then(|| format!("Node {id} {found}. {IF_WRONG_FOLDER}."))
    }

    /// Why the node waits, and what its user can do. It waits for a log that reaches `floor`, or without one for answers.
    pub fn sentence(&self, floor: Option<Position>) -> Option<String> {
        let is_fresh = |it: &&Heard| self.round <= it.round + ROUNDS_MAX;
        let is_silent = |node: &NodeId| self.heard.get(node).filter(is_fresh).is_none();
        let silent = Vec::from_iter(self.others.iter().copied().filter(is_silent));
        let (id, missing) = (self.id, listed(&silent));
        let cause = match floor {
            _ if self.round < ROUNDS_QUIET => return None,
            None if silent.is_empty() && self.is_one_cluster() => format!(
                "waits, because a majority has no whole journal: {}. Grants may be missing. \
                If a journal is in another folder, restart its node with that --data",
                listed(&self.lost_majority()?)
            ),
            None if silent.is_empty() => {
                let nodes = listed(&self.with_entries());
                let found = format!("{nodes} have entries of different clusters");
                return Some(format!("Node {id} votes for nobody: {found}. {IF_FOREIGN}."));
            }
            None => format!(
                "waits for {missing}: without a whole journal, it cannot tell a new cluster from a lost disk"
            ),
            Some(floor) => {
                if self.heard.values().filter(is_fresh).any(|it| it.answer.last >= floor) {
                    return None;
                }
                let Position { index, term } = floor;
                format!("waits for entry {index} of term {term}, which no node that responds has")
            }
        };
        let (first, command) = match silent.is_empty() {
            true => ("To go on".to_owned(), self.command.clone()),
            false => (
                format!("Start {missing}. To go on anyway"),
                format!("{} {}", self.command, without_option(&silent)),
            ),
        };
        Some(format!(
            "Node {id} {cause}. {first}, which can lose grants, stop all holders of locks and run `{command}`."
        ))
    }

    fn with_entries(&self) -> Vec<NodeId> {
        self.heard.iter().filter(|(_, it)| it.answer.last.index > 0).map(|it| *it.0).collect()
    }
}

pub fn listed(nodes: &[NodeId]) -> String {
    Vec::from_iter(nodes.iter().map(|node| format!("node {node}"))).join(" and ")
}

/// The option of `force-start` that names these nodes.
pub fn without_option(nodes: &[NodeId]) -> String {
    format!("--without {}", Vec::from_iter(nodes.iter().map(NodeId::to_string)).join(","))
}
