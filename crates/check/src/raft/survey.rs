//! The first pass: who led each term, who may have voted for them, and who held and committed each entry.
//!
//! Each answer counts in the nodes' favour, and none depends on the order of lines between nodes.

use super::run::{Index, Line, NodeId, Replica, Role, Run, Term, Vote};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, RangeBounds};

/// One bit for each node.
pub type Nodes = u128;

pub struct Survey<'a> {
    run: &'a Run,
    /// Sorted by term.
    reigns: Vec<Reign<'a>>,
    entries: BTreeMap<(Index, Term), Entry<'a>>,
    /// The index of each term's first entry.
    pub first_of_term: BTreeMap<Term, Index>,
    /// Since when some node may have known an index as committed.
    pub commits: Stairs,
    /// For each node: since when its snapshot may have covered an index.
    snapshots: Vec<Stairs>,
    /// How many nodes are a majority, or why that is not known.
    pub majority: Result<u32, &'static str>,
    /// The size of the cluster. This hides the run's, which is only what the lines say.
    pub size: Option<u32>,
    /// The nodes whose votes and copies count.
    counted: Nodes,
    /// Whether the lines show that a node has none, or some lines could not be read.
    pub lacks_nodes: bool,
    /// The last line of each node, if the files of the nodes may end at different times.
    pub ends: Vec<&'a Line>,
}

/// The consecutive lines on which a node leads a term.
pub struct Reign<'a> {
    pub first: &'a Line,
    pub last: &'a Line,
    /// The nodes that may have voted for it, with itself.
    pub voters: Nodes,
}

#[derive(Default)]
struct Entry<'a> {
    /// Each node that showed it, and the earliest term in which it may have had it.
    holders: Vec<(NodeId, Term)>,
    is_committed: bool,
    /// The earliest term in which a leader committed it, and that line.
    commit: Option<(Term, &'a Line)>,
}

/// The earliest term for each index, where a step also holds for all indexes below its own.
#[derive(Clone, Default)]
pub struct Stairs(Vec<(Index, Term)>);

impl Stairs {
    fn finish(&mut self) {
        self.0.sort_unstable();
        for at in (1..self.0.len()).rev() {
            self.0[at - 1].1 = self.0[at - 1].1.min(self.0[at].1);
        }
    }

    pub fn at(&self, index: Index) -> Option<Term> {
        Some(self.0.get(self.0.partition_point(|step| step.0 < index))?.1)
    }
}

impl Deref for Survey<'_> {
    type Target = Run;

    fn deref(&self) -> &Run {
        self.run
    }
}

impl<'a> Survey<'a> {
    pub fn of(run: &'a Run) -> Survey<'a> {
        let members = run.members().len() as u32;
        let majority = match run.size {
            _ if run.has_changing_members => Err("the members change"),
            _ if run.lines.iter().any(|it| it.role == Role::Learner) => Err("a node is a learner"),
            None => Err("no line has `nodes`"),
            Some(size) if size > members => Err("some nodes have no lines"),
            Some(size) if size < members => Err("more nodes have lines than `nodes` says"),
            Some(size) => Ok(size / 2 + 1),
        };
        Survey::with(run, run.size, majority, Nodes::MAX)
    }

    /// The survey with a guess for the majority, if the lines do not say it: the nodes that have lines are the cluster.
    /// A learner that is promoted helps to reach a majority, but does not raise it.
    pub fn guessed(&self) -> Option<Survey<'a>> {
        if self.majority.is_ok() || self.lacks_nodes || self.has_changing_members {
            return None;
        }
        let (mut size, mut counted) = (0, 0);
        for node in self.members() {
            let mut roles = self.node(node).lines.iter().map(|id| self.line(*id).role);
            let last = roles.clone().rfind(|role| *role != Role::Down);
            size += u32::from(roles.all(|role| role != Role::Learner));
            counted |= Nodes::from(last != Some(Role::Learner)) << node;
        }
        Some(Survey::with(self.run, Some(size), Ok(size / 2 + 1), counted))
    }

    fn with(
        run: &'a Run,
        size: Option<u32>,
        majority: Result<u32, &'static str>,
        counted: Nodes,
    ) -> Survey<'a> {
        let mut survey = Survey {
            run,
            reigns: reigns_of(run),
            entries: BTreeMap::new(),
            first_of_term: BTreeMap::new(),
            commits: Stairs::default(),
            snapshots: vec![Stairs::default(); run.nodes.len()],
            majority,
            size,
            counted,
            lacks_nodes: !run.unread.is_empty() || lacks_nodes(run),
            ends: if run.files.len() > 1 && !run.is_test { run.last_lines() } else { Vec::new() },
        };
        survey.collect_copies();
        survey.collect_commits();
        survey.collect_votes();
        survey
    }

    fn collect_copies(&mut self) {
        let run = self.run;
        // A restart may have gone back to any earlier term, and have come forward again before its first line.
        let since = |line: &Line| if line.is_restart { 0 } else { run.since(line) };
        for replica in &run.replicas {
            let line = run.line(replica.added);
            let holders =
                &mut self.entries.entry((replica.index, replica.term)).or_default().holders;
            match holders.iter_mut().find(|(node, _)| *node == line.node) {
                Some((_, term)) => *term = since(line).min(*term),
                None => holders.push((line.node, since(line))),
            }
        }
        self.first_of_term.extend(self.entries.keys().rev().map(|&(index, term)| (term, index)));
        for line in run.lines.iter().filter(|line| line.snapshot > run.before(line).snapshot) {
            self.snapshots[usize::from(line.node)].0.push((line.snapshot, since(line)));
        }
        self.snapshots.iter_mut().for_each(Stairs::finish);
    }

    fn collect_commits(&mut self) {
        let run = self.run;
        let mut highest = vec![0; run.nodes.len()];
        for line in &run.lines {
            // A restart may have lost the term in which the node learnt what it knows.
            let term = line.term.max(highest[usize::from(line.node)]);
            highest[usize::from(line.node)] = term;
            for replica in run.committed_by(line) {
                if self.may_be_unstored(line, replica) {
                    continue;
                }
                let entry = self.entries.entry((replica.index, replica.term)).or_default();
                entry.is_committed = true;
                if line.role == Role::Leader && entry.commit.is_none_or(|(first, _)| term < first) {
                    entry.commit = Some((term, line));
                }
            }
            if line.committed > run.before(line).committed.min(line.kept) {
                // In a batch, the commit may come from any leader since the line before who had the entry.
                let newest = run.entry(line, line.committed);
                let may_have =
                    |it: &&Reign| newest.is_none_or(|new| self.has(it, new) != Some(false));
                let source = self.reigns(run.since(line)..line.term).iter().find(may_have);
                self.commits.0.push((line.committed, source.map_or(line.term, |it| it.first.term)));
            }
        }
        self.commits.finish();
    }

    fn collect_votes(&mut self) {
        for line in &self.run.lines {
            let first = self.reigns.partition_point(|it| it.first.term < self.since(line));
            for at in first..first + self.reigns(self.since(line)..=line.term).len() {
                let may_have = self.may_vote(line, &self.reigns[at]);
                self.reigns[at].voters |= (Nodes::from(may_have) << line.node) & self.counted;
            }
        }
    }

    pub fn reigns(&self, terms: impl RangeBounds<Term>) -> &[Reign<'a>] {
        let is_earlier = |it: &Reign| {
            !(terms.start_bound(), std::ops::Bound::Unbounded).contains(&it.first.term)
        };
        let later = &self.reigns[self.reigns.partition_point(is_earlier)..];
        &later[..later.partition_point(|it| terms.contains(&it.first.term))]
    }

    /// The reign of a node in a term.
    pub fn reign(&self, node: NodeId, term: Term) -> Option<&Reign<'a>> {
        self.reigns(term..=term).iter().find(|it| it.first.node == node)
    }

    /// The reign that a line begins.
    pub fn begun_by(&self, line: &Line) -> Option<&Reign<'a>> {
        let reigns =
            if begins_reign(self, line) { self.reigns(line.term..=line.term) } else { &[] };
        reigns.iter().find(|it| it.first.id == line.id)
    }

    /// Whether a line shows a vote for a leader, or leaves room for one since the line before.
    pub fn may_vote(&self, line: &Line, reign: &Reign) -> bool {
        let (before, term) = (self.before(line), reign.first.term);
        if line.term == term {
            return [Vote::NotPrinted, Vote::For(reign.first.node)].contains(&line.vote);
        }
        // With an entry of that term, the election was over. A restart may have lost the vote that the line before shows.
        let was_free = || {
            (before.vote == Vote::Nobody || line.is_restart) && self.last_term(before) != Some(term)
        };
        term < line.term && (before.term < term || before.term == term && was_free())
    }

    /// What a leader has at an index, at the end of its reign. `None` if it was in its snapshot from the start.
    pub fn leaders_entry(&self, reign: &Reign, index: Index) -> Option<Option<&'a Replica>> {
        let entry = self.run.compacted_entry(reign.last, index);
        (index > reign.first.snapshot && (entry.is_some() || index > reign.last.last))
            .then_some(entry)
    }

    /// Whether a leader has an entry, if that is known.
    pub fn has(&self, reign: &Reign, replica: &Replica) -> Option<bool> {
        Some(self.leaders_entry(reign, replica.index)?.is_some_and(|own| own.term == replica.term))
    }

    /// The term of a line's last entry. If that is in the snapshot, it is the one that was committed there.
    pub fn last_term(&self, line: &Line) -> Option<Term> {
        if line.last > line.snapshot || line.last == 0 {
            return Some(self.entry(line, line.last).map_or(0, |it| it.term));
        }
        let mut there = self.entries.range((line.last, 0)..=(line.last, Term::MAX));
        there.find(|(_, entry)| entry.is_committed).map(|((_, term), _)| *term)
    }

    /// The nodes that may have held an entry by the end of a term.
    pub fn holders(&self, entry: (Index, Term), term: Term) -> Nodes {
        self.all_holders(entry, term) & self.counted
    }

    fn all_holders(&self, (index, of): (Index, Term), term: Term) -> Nodes {
        let shown = self.entries.get(&(index, of)).into_iter().flat_map(|it| &it.holders).copied();
        let covered =
            (0..).zip(&self.snapshots).filter_map(|(node, it)| Some((node, it.at(index)?)));
        let in_time = shown.chain(covered).filter(|(_, since)| *since <= term);
        in_time.fold(0, |nodes, (node, _)| nodes | 1 << node)
    }

    /// The entries that the only leader of their term shows on no line, in any role, and that no snapshot of it covers.
    pub fn strays(&self) -> BTreeMap<(Index, Term), &Reign<'a>> {
        let stray = |&(index, term): &(Index, Term)| {
            let [reign] = self.reigns(term..=term) else { return None };
            let holders = self.all_holders((index, term), Term::MAX);
            (holders & 1 << reign.first.node == 0).then_some(((index, term), reign))
        };
        self.entries.keys().filter_map(stray).collect()
    }

    /// Whether two nodes lead a term, and this node is one of them.
    pub fn is_rival(&self, node: NodeId, term: Term) -> bool {
        let mut leaders = self.reigns(term..=term).iter();
        self.reign(node, term).is_some() && leaders.any(|it| it.first.node != node)
    }

    /// Whether these nodes are known to be no majority for what a line does, whatever the files that end before it lack.
    pub fn are_too_few(&self, nodes: Nodes, line: &Line) -> bool {
        let nodes = self.ends_before(line).fold(nodes, |all, end| all | 1 << end.node);
        self.majority.is_ok_and(|majority| nodes.count_ones() < majority)
    }

    /// Whether a leader is known to have no majority without a node's vote.
    pub fn needs_vote(&self, reign: &Reign, node: NodeId) -> bool {
        self.are_too_few(reign.voters & !(1 << node), reign.first)
    }

    /// The last lines of the other files, unless they are later than this line. A file that was copied a moment too early
    /// lacks its node's last votes and copies. A higher term or a later `ms` shows that it was not. For an election, so does
    /// any vote in its term.
    pub fn ends_before(&self, line: &Line) -> impl Iterator<Item = &'a Line> {
        let ms = |line: &Line| self.times[line.id as usize];
        self.ends.iter().copied().filter(move |end| {
            let has_voted = end.term == line.term
                && matches!(end.vote, Vote::For(_))
                && begins_reign(self, line);
            let is_later =
                end.term > line.term || ms(end).zip(ms(line)).is_some_and(|(end, line)| end > line);
            self.node(end.node).file != self.node(line.node).file && !has_voted && !is_later
        })
    }

    /// The first term in which a leader committed an entry, and that line.
    pub fn commit_of(&self, replica: &Replica) -> Option<(Term, &'a Line)> {
        self.entries.get(&(replica.index, replica.term))?.commit
    }

    /// The index and the term of each entry that a leader committed, with the term and the line of that commit.
    pub fn leaders_commits(&self) -> impl Iterator<Item = ((Index, Term), (Term, &'a Line))> {
        self.entries.iter().filter_map(|(key, entry)| Some((*key, entry.commit?)))
    }

    /// Whether an entry is older than every leader, such as the first members of a cluster.
    pub fn is_given(&self, replica: &Replica) -> bool {
        self.reigns.first().is_none_or(|reign| replica.term < reign.first.term)
    }

    /// Whether a restart has lost a replica.
    pub fn is_lost(&self, replica: &Replica) -> bool {
        self.line(replica.removed).is_restart
    }

    /// A leader that is alone adds and commits an entry in one step. It may print that, and crash before its write to disk.
    pub fn may_be_unstored(&self, line: &Line, replica: &Replica) -> bool {
        let is_last_step = replica.added == line.id && self.is_lost(replica) && {
            let before = self.before(self.line(replica.removed));
            line.id == if before.role == Role::Down { before.previous } else { before.id }
        };
        is_last_step && self.size.map_or(line.role == Role::Leader, |size| size == 1)
    }
}

/// Whether the lines show a node that has none: it is counted, it gets a vote, or it has led.
fn lacks_nodes(run: &Run) -> bool {
    let members = run.members();
    let size = run.size.max(run.is_test.then_some(run.files.len() as u32));
    let is_absent =
        |line: &Line| matches!(line.vote, Vote::For(it) if run.node(it).lines.is_empty());
    let has_unknown_leader = || {
        // The log may lack its start, and with it the elections of the first terms.
        let start = members.iter().map(|node| run.line(run.node(*node).lines[0]).term).max();
        let standing = run.lines.iter().filter(|it| !it.role.follows());
        let terms = BTreeSet::from_iter(standing.map(|line| line.term));
        run.replicas.iter().any(|it| Some(it.term) > start && !terms.contains(&it.term))
    };
    size > Some(members.len() as u32)
        || run.lines.iter().any(is_absent)
        || size.is_none() && has_unknown_leader()
}

fn begins_reign(run: &Run, line: &Line) -> bool {
    let before = run.before(line);
    line.role == Role::Leader
        && (line.is_restart || (before.role, before.term) != (Role::Leader, line.term))
}

/// No election has term 0. So a test has appointed the leader that begins with this line, and it needs no votes.
fn is_appointed(run: &Run, line: &Line) -> bool {
    line.term == 0 && run.before(line).role != Role::Candidate
}

fn reigns_of(run: &Run) -> Vec<Reign<'_>> {
    let mut reigns: Vec<Reign> = Vec::new();
    let lines = run.nodes.iter().flat_map(|node| &node.lines).map(|id| run.line(*id));
    for line in lines.filter(|line| line.role == Role::Leader) {
        match reigns.last_mut().filter(|_| !begins_reign(run, line)) {
            Some(reign) => reign.last = line,
            None => {
                let voters = if is_appointed(run, line) { Nodes::MAX } else { 1 << line.node };
                reigns.push(Reign { first: line, last: line, voters });
            }
        }
    }
    reigns.sort_by_key(|reign| reign.first.term);
    reigns
}
