//! Decides whether a new test starts at a state line.
//!
//! **State lines alone never say so.** Nodes that all lose their disks print exactly what a new test prints, and a cut
//! there would hide that bug. So a cut needs all of these:
//!
//! 1. The tester has a line there. Some testers start their nodes first, so a heading may also follow, before any entry.
//! 2. No `boot` has lines on both sides. One test may print several headings for one cluster.
//! 3. The cluster starts over: each node's first line has one of the first terms, and no entries until a leader appears.
//! 4. The part before had a candidate, a leader or a verdict. Within a test that the runner names, only a verdict counts.
//!
//! A unit test sets up one node by hand, in any term and with any log. So 3 and 4 are not needed where the runner starts a
//! test by name, and all of that test's nodes are new.
//!
//! A test that fails may skip its clean-up, so its nodes print during later tests. Their `boot` gives them away, and `split`
//! leaves them out. Only after `--- FAIL` does that happen before a cut, because the whole can then no longer pass.

use super::fields::{Size, State, is_same};
use super::run::{Index, Role, Term};
use super::runners::{Kind, Said};
use std::collections::BTreeSet;

/// The reader refuses a run with so many nodes.
const NODES_MAX: usize = 128;

/// A line behind a possible cut.
pub enum Ahead<'a> {
    State(&'a State),
    Tester(&'a Said),
}

/// What the tester has printed before a possible cut.
#[derive(Clone, Copy)]
pub struct Gap {
    /// Whether it has a heading or a verdict behind the last state.
    pub is_marked: bool,
    pub has_verdict: bool,
    /// Whether the runner has started a test by name since the last state.
    pub is_named: bool,
}

/// The run before a possible cut.
#[derive(Clone, Default)]
pub struct Past {
    nodes: Vec<Last>,
    size: Option<Size>,
    has_stood: bool,
    /// Where the log of the file's first line ends. Some programs start with an entry.
    start: Option<Index>,
}

/// A node's last state, and all its boots.
#[derive(Clone, Default)]
struct Last {
    node: String,
    boots: BTreeSet<String>,
    term: Term,
    last: Index,
    role: Role,
    vote: String,
}

impl Past {
    /// The empty past of the run that follows this one.
    pub fn next(&self) -> Past {
        Past { start: self.start, ..Past::default() }
    }

    pub fn names(&self) -> impl ExactSizeIterator<Item = &str> {
        self.nodes.iter().map(|it| it.node.as_str())
    }

    /// Whether all of a cluster of several nodes have printed.
    pub fn is_whole(&self) -> bool {
        matches!(self.size, Some(Size::Fixed(size @ 2..)) if self.nodes.len() >= size as usize)
    }

    pub fn see(&mut self, state: &State) {
        let place =
            self.names().position(|it| is_same(it, &state.node)).unwrap_or(self.nodes.len());
        if place == NODES_MAX || state.role == Role::Down {
            return;
        }
        if place == self.nodes.len() {
            self.nodes.push(Last { node: state.node.clone(), ..Last::default() });
        }
        let node = &mut self.nodes[place];
        if let Some(boot) = state.boot.as_ref().filter(|it| !node.boots.contains(*it)) {
            node.boots.insert(boot.clone());
        }
        (node.term, node.last, node.role) = (state.term, state.last(), state.role);
        state.vote.as_deref().unwrap_or_default().clone_into(&mut node.vote);
        self.size = state.nodes.or(self.size);
        self.has_stood |= !state.role.follows();
        self.start.get_or_insert(state.last());
    }

    fn node(&self, state: &State) -> Option<&Last> {
        self.nodes.iter().find(|it| is_same(&it.node, &state.node))
    }

    /// Whether the process that printed a state has lines in this run.
    pub fn has_boot(&self, state: &State) -> bool {
        state.boot.as_ref().zip(self.node(state)).is_some_and(|(boot, it)| it.boots.contains(boot))
    }

    fn has_entries(&self, state: &State) -> bool {
        state.last() > self.start.unwrap_or(0)
    }

    /// Whether a state cannot simply continue this run. Without `boot`, a heading amid the first election would fit all else.
    fn is_break(&self, state: &State, gap: Gap) -> bool {
        let Some(before) = self.node(state) else {
            return gap.has_verdict
                || self.is_whole()
                || state.nodes.zip(self.size).is_some_and(|(new, old)| new != old);
        };
        state.boot.is_some() || before.is_ahead_of(state)
    }

    /// Whether a process of this run goes on printing. Otherwise a later one may only have the same `boot`.
    pub fn goes_on_with(&self, state: &State) -> bool {
        let starts_over = |it: &Last| self.is_early(state) && it.is_ahead_of(state);
        self.has_boot(state) && !self.node(state).is_some_and(starts_over)
    }

    fn is_early(&self, state: &State) -> bool {
        state.term <= 2 && !self.has_entries(state)
    }

    /// Whether a state is from a new process that does not go on where a node of this cluster has stopped.
    pub fn is_stranger(&self, state: &State) -> bool {
        let is_same = |it: &Last| (it.term, it.last) == (state.term, state.last());
        let resumes =
            self.is_whole() && self.has_entries(state) && self.node(state).is_some_and(is_same);
        state.boot.is_some() && !self.has_boot(state) && !resumes
    }

    /// Whether only strangers print until the current test ends. If the lines end before that, the error says so far.
    pub fn has_only_strangers<'a>(
        &self,
        lines: impl Iterator<Item = Ahead<'a>>,
    ) -> Result<bool, bool> {
        let mut printed = BTreeSet::new();
        for line in lines {
            match line {
                Ahead::State(state) => {
                    if self.has_boot(state)
                        || printed.insert(&state.node) && !self.is_stranger(state)
                    {
                        return Ok(false);
                    }
                }
                Ahead::Tester(Said { kind: Kind::Start | Kind::Close, .. }) => return Ok(true),
                Ahead::Tester(_) => {}
            }
        }
        Err(true)
    }

    /// What one line can tell. It rules out nearly all lines, so that few need a look ahead.
    pub fn may_end_before(&self, state: &State, gap: Gap) -> bool {
        (self.has_stood || gap.has_verdict)
            && state.role != Role::Down
            && self.is_early(state)
            && !self.has_boot(state)
            && (gap.is_marked || self.is_break(state, gap))
    }

    /// Whether this run ends before these lines. It reads them until each node has printed, and the tester too. If they are
    /// too few for that, the error has the best guess.
    pub fn ends_before<'a>(
        &self,
        lines: impl Iterator<Item = Ahead<'a>>,
        gap: Gap,
    ) -> Result<bool, bool> {
        let (mut is_marked, mut has_break, mut has_leader) = (gap.is_marked, false, false);
        let (mut size, mut highest) = (self.nodes.len(), 0);
        // The nodes that have a line, and those that have one beyond term 0.
        let (mut printed, mut firsts) = (BTreeSet::new(), BTreeSet::new());
        for line in lines {
            match line {
                Ahead::Tester(Said { kind: Kind::Start | Kind::Section | Kind::Title, .. }) => {
                    is_marked = true
                }
                Ahead::Tester(Said { kind: Kind::Verdict(..) | Kind::Close, .. }) if !is_marked => {
                    return Ok(false);
                }
                Ahead::Tester(Said { kind: Kind::Verdict(..) | Kind::Close, .. })
                    if printed.len() >= size =>
                {
                    return Ok(has_break);
                }
                Ahead::Tester(_) | Ahead::State(State { role: Role::Down, .. }) => {}
                Ahead::State(state) => {
                    let has_entries = self.has_entries(state);
                    if self.has_boot(state) || has_entries && !is_marked {
                        return Ok(false);
                    }
                    has_leader |= state.role == Role::Leader;
                    printed.insert(&state.node);
                    let is_new = !firsts.contains(&state.node);
                    has_break |= is_new && self.is_break(state, gap);
                    if is_new && (state.term > 0 || has_entries) {
                        if state.term > highest.max(1) + 1 || has_entries && !has_leader {
                            return Ok(false);
                        }
                        firsts.insert(&state.node);
                    }
                    if let Some(Size::Fixed(nodes)) = state.nodes {
                        size = nodes as usize;
                    }
                    highest = highest.max(state.term);
                }
            }
            if is_marked && firsts.len() >= size {
                return Ok(has_break);
            }
        }
        Err(is_marked && has_break)
    }
}

impl Last {
    /// Whether the next state goes back, or begins the election of the same term again.
    fn is_ahead_of(&self, state: &State) -> bool {
        let vote = state.vote.as_deref().unwrap_or_default();
        let votes_anew = !vote.is_empty() && !self.vote.is_empty() && vote != self.vote
            || state.role == Role::Candidate && self.role != Role::Candidate;
        (state.term, state.last()) < (self.term, self.last) || state.term == self.term && votes_anew
    }
}
