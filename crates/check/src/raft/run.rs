//! The state lines of one run.
//!
//! A line does not hold its log. It has the log's bounds, and each entry is stored once for each time that a node added
//! it, as a [`Replica`]. The entry at an index is then the node's latest replica there. So a million lines with long logs
//! take little memory, and each of them can still be looked at.

use super::refusal::Refusal;
use super::tester::Test;
use crate::read::values::shortened;
use serde::Serialize;

pub type Term = u32;
pub type Index = u32;
/// A place in [`Run::nodes`].
pub type NodeId = u8;
/// A place in [`Run::lines`]. Among the lines of one node, a later line has a higher one.
pub type LineId = u32;

/// The highest term or index. The length of a log can still be added to it.
pub const NUMBER_MAX: u32 = 4_000_000_000;
pub const NO_LINE: LineId = LineId::MAX;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    #[default]
    Follower,
    PreCandidate,
    Learner,
    Candidate,
    Leader,
    Down,
}

impl Role {
    pub const ALL: [Role; 6] = {
        use Role::*;
        [Follower, PreCandidate, Learner, Candidate, Leader, Down]
    };

    pub fn name(self) -> &'static str {
        ["follower", "precandidate", "learner", "candidate", "leader", "down"][self as usize]
    }

    pub fn follows(self) -> bool {
        matches!(self, Role::Follower | Role::PreCandidate | Role::Learner)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Vote {
    NotPrinted,
    #[default]
    Nobody,
    For(NodeId),
}

/// One state of a node. A line with the role `down` repeats the state before it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Line {
    pub id: LineId,
    /// The same node's line before this one, or [`NO_LINE`].
    pub previous: LineId,
    /// The number of the line in its node's file.
    pub number: u32,
    pub node: NodeId,
    pub role: Role,
    pub vote: Vote,
    pub is_restart: bool,
    /// Whether it has the `boot` of the line before.
    pub keeps_boot: bool,
    /// Whether the node printed term 0 and an empty log just before. That line is not kept.
    pub follows_blank: bool,
    /// Whether `from` looks wrong: it lies inside the snapshot, or puts a real entry at index 0.
    pub has_odd_from: bool,
    pub term: Term,
    pub commit: Index,
    pub applied: Option<Index>,
    pub snapshot: Index,
    /// Where the log ends.
    pub last: Index,
    /// Up to here, the log of the line before is unchanged.
    pub kept: Index,
    /// Up to here, the node has committed the entries that it now has. Unlike `commit`, this outlives a restart.
    pub committed: Index,
}

/// One node's copy of an entry.
pub struct Replica {
    pub index: Index,
    pub term: Term,
    pub command: Option<Box<str>>,
    pub added: LineId,
    /// The line that lacks it, or [`NO_LINE`]. A snapshot does not remove it.
    pub removed: LineId,
}

/// A node, or only a name that has got a vote.
#[derive(Default)]
pub struct Node {
    pub name: String,
    pub file: usize,
    pub lines: Vec<LineId>,
    /// The index of each of its replicas, and the place in [`Run::replicas`]. They are sorted.
    pub replicas: Vec<(Index, u32)>,
}

/// The state lines of one run, ready to be judged.
#[derive(Default)]
pub struct Run {
    pub(super) files: Vec<String>,
    pub(super) nodes: Vec<Node>,
    /// In the order of reading.
    pub(super) lines: Vec<Line>,
    /// The fields `ms` and `at` of each line.
    pub(super) times: Vec<Option<f64>>,
    pub(super) origins: Vec<Option<Box<str>>>,
    /// The lines in the best known order of time.
    pub(super) order: Vec<LineId>,
    /// In the order of the lines that added them.
    pub(super) replicas: Vec<Replica>,
    /// The value of `nodes`.
    pub(super) size: Option<u32>,
    /// Whether `nodes` says that the members change. Then no rule counts nodes.
    pub(super) has_changing_members: bool,
    pub(super) shows_restarts: bool,
    /// Whether a `boot` is so short that it may be a counter or a process id. Those can come again in the next test.
    pub(super) has_short_boots: bool,
    /// Whether `synod test` ran the nodes. Then each has a file, and their restarts and the order of lines are known.
    pub(super) is_test: bool,
    /// What the tester says about the run.
    pub(super) test: Test,
    /// What the reader has left out or guessed.
    pub(super) notes: Vec<String>,
    /// The first line of each file that could not be read.
    pub(super) unread: Vec<Unread>,
    /// The first line that seems to have its vote under another key, and that key.
    pub(super) misnamed_vote: Option<(LineId, String)>,
    /// The state before a node's first line.
    blank: Line,
}

impl Run {
    pub(super) fn line(&self, id: LineId) -> &Line {
        self.lines.get(id as usize).unwrap_or(&self.blank)
    }

    pub(super) fn before(&self, line: &Line) -> &Line {
        self.line(line.previous)
    }

    pub(super) fn in_order(&self) -> impl Iterator<Item = &Line> {
        self.order.iter().map(|id| self.line(*id))
    }

    pub(super) fn node(&self, id: NodeId) -> &Node {
        &self.nodes[usize::from(id)]
    }

    /// The nodes that have lines, with n2 before n10.
    pub(super) fn members(&self) -> Vec<NodeId> {
        let mut ids = Vec::from_iter(0..self.nodes.len() as NodeId);
        ids.retain(|id| !self.node(*id).lines.is_empty());
        ids.sort_by_key(|id| (self.node(*id).name.len(), &self.node(*id).name));
        ids
    }

    pub(super) fn lines_of(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &Line> {
        self.node(node).lines.iter().map(|id| self.line(*id))
    }

    /// The last line of each of the members.
    pub(super) fn last_lines(&self) -> Vec<&Line> {
        self.members().into_iter().filter_map(|node| self.lines_of(node).next_back()).collect()
    }

    /// A line's place in the order of time. This searches, so call it for few lines.
    pub(super) fn position(&self, id: LineId) -> Option<usize> {
        self.order.iter().rposition(|it| *it == id)
    }

    /// The lines of a line's node: those before it, and the others.
    pub(super) fn around(&self, line: &Line) -> (&[LineId], &[LineId]) {
        let lines = &self.node(line.node).lines;
        lines.split_at(lines.partition_point(|id| *id < line.id))
    }

    /// Looks up an entry in the log of a state line. Returns `None` if a snapshot has replaced it.
    pub(super) fn entry(&self, line: &Line, index: Index) -> Option<&Replica> {
        self.compacted_entry(line, index).filter(|_| index > line.snapshot)
    }

    pub(super) fn term_at(&self, line: &Line, index: Index) -> Option<Term> {
        Some(self.entry(line, index)?.term)
    }

    /// The first index at which two logs show different terms.
    pub(super) fn first_difference(&self, one: &Line, other: &Line) -> Option<Index> {
        let mut shared = one.snapshot.max(other.snapshot) + 1..=one.last.min(other.last);
        shared.find(|index| self.term_at(one, *index) != self.term_at(other, *index))
    }

    /// Whether a line moves its commit index past its log. One that stays while the log shrinks is another matter.
    pub(super) fn overruns(&self, line: &Line) -> bool {
        line.commit > line.last.max(self.before(line).commit)
    }

    /// Like [`Run::entry`], but in the snapshot it finds the last entry that the node showed there. A snapshot from another
    /// node may have replaced that one.
    pub(super) fn compacted_entry(&self, line: &Line, index: Index) -> Option<&Replica> {
        let all = &self.node(line.node).replicas;
        let end = all.partition_point(|&(at, replica)| {
            at < index || at == index && self.replicas[replica as usize].added <= line.id
        });
        let replica = &self.replicas[all[..end].last()?.1 as usize];
        (replica.index == index && index <= line.last && replica.removed > line.id)
            .then_some(replica)
    }

    pub(super) fn added_by(&self, line: &Line) -> impl Iterator<Item = &Replica> {
        let is_possible = line.last > line.kept || line.snapshot < self.before(line).snapshot;
        let all = if is_possible { &self.replicas[..] } else { &[] };
        let (id, first) = (line.id, all.partition_point(|it| it.added < line.id));
        all[first..].iter().take_while(move |it| it.added == id)
    }

    /// The entries that a line shows as committed for the first time.
    pub(super) fn committed_by(&self, line: &Line) -> impl Iterator<Item = &Replica> {
        let before = self.before(line);
        let old = if line.snapshot < before.snapshot { 0 } else { before.committed.min(line.kept) };
        let line = *line;
        (old.max(line.snapshot) + 1..=line.committed).filter_map(move |at| self.entry(&line, at))
    }

    /// Whether a line's vote is unchanged since an earlier term. Some programs raise the term first, and then set the vote.
    pub(super) fn carries_vote(&self, line: &Line) -> bool {
        let earlier = self.around(line).0.iter().rev().map(|id| self.line(*id));
        earlier.take_while(|it| it.vote == line.vote).any(|it| it.term != line.term)
    }

    /// The earliest term to which a change on this line may belong.
    pub(super) fn since(&self, line: &Line) -> Term {
        self.before(line).term.min(line.term)
    }

    pub(super) fn name(&self, node: NodeId) -> String {
        shortened(&self.node(node).name)
    }

    pub(super) fn file(&self, line: &Line) -> &str {
        &self.files[self.node(line.node).file]
    }

    /// "line 7", or "n1.log:7" if there are several files.
    pub(super) fn place(&self, line: &Line) -> String {
        match self.files.len() {
            1 => format!("line {}", line.number),
            _ => format!("{}:{}", self.file(line), line.number),
        }
    }

    /// The place in the user's code that printed a line.
    pub(super) fn at(&self, line: &Line) -> Option<String> {
        self.origins[line.id as usize].as_deref().map(str::to_owned)
    }

    /// "line 7, printed in AppendEntries raft.go:150"
    pub(super) fn place_and_code(&self, line: &Line) -> String {
        self.place(line) + &self.at(line).map(|at| format!(", printed in {at}")).unwrap_or_default()
    }

    /// The name of a line's vote, if it has one.
    pub(super) fn vote(&self, line: &Line) -> Option<String> {
        let Vote::For(node) = line.vote else { return None };
        Some(self.name(node))
    }
}

impl Replica {
    /// Commands count only if both replicas have one.
    pub fn differs(&self, term: Term, command: Option<&str>) -> bool {
        self.term != term || self.command.as_deref().zip(command).is_some_and(|(a, b)| a != b)
    }

    /// "entry 3 of term 2"
    pub fn words(&self) -> String {
        format!("entry {} of term {}", self.index, self.term)
    }
}

/// A line that could not be read. `unread.rs` decides which findings stand beside it.
pub struct Unread {
    /// What to say if no finding stands.
    pub refusal: Refusal,
    pub file: usize,
    /// The states with a lower id were read before it.
    pub next: LineId,
}
