//! Why a run may have stalled.
//!
//! A stall breaks no rule, and a correct node that is cut off prints the same lines as one with a bug. So these are notes
//! that never change the verdict. Each states only what was printed, and names a cause only if the lines decide it.
//!
//! Many tests cause faults for a while, heal them, and then wait for progress. What happened during the faults says nothing
//! about the code. So the notes are about the end: the last leader if it still leads, and else the last elections.
//!
//! How much a note needs depends on the tester. After a failure, one entry that a follower lacks is worth telling.
//! Without a verdict it takes three, because a healthy run also ends with some messages on their way.
//! A run that passed gets none, and neither does one that a panic stopped in the middle of its work.

mod elections;
mod replication;

use super::run::{Index, Line, LineId, Role, Term};
use super::survey::Survey;
use super::tester::Ending;
use serde::Serialize;
use std::collections::BTreeSet;
use synod_types::words::listed;

/// What to say once, below the first note.
pub const NO_NETWORK: &str =
    "Synod sees no network. Nodes that are down or cut off can print the same.";
/// The same for `synod test`, which runs the network itself.
pub const CUT_OFF: &str = "Nodes that are down or cut off can print the same.";

/// So many terms with a leader and without a commit are worth a note.
const LEADERS_MIN: usize = 5;

/// Printed facts that may explain why a run made no progress.
#[derive(Debug, Serialize)]
pub struct Stall {
    /// Such as `follower-differs`. A run has each kind at most once.
    pub kind: &'static str,
    /// The name of the file.
    pub file: String,
    /// The number of the line that shows it best.
    pub line: u32,
    /// The node that printed that line.
    pub node: String,
    /// The index of the entry that it is about.
    pub entry: Option<Index>,
    /// The place in the node's code that printed that line.
    pub at: Option<String>,
    /// The facts, as sentences.
    pub text: String,
    /// Its cause, if the lines decide that. Otherwise it is empty.
    pub cause: &'static str,
    #[serde(skip)]
    pub(super) state: LineId,
}

/// How a run ends.
struct End<'a> {
    survey: &'a Survey<'a>,
    has_failed: bool,
    /// The last line of each node.
    lasts: Vec<&'a Line>,
    /// How many nodes are a majority, if that is known or can be guessed.
    majority: Option<usize>,
    /// The last line of the current leader.
    leader: Option<&'a Line>,
    /// The earliest line with the run's highest commit index, unless that is 0.
    commit: Option<&'a Line>,
}

/// The notes of a run, the most telling first.
pub fn find(survey: &Survey) -> Vec<Stall> {
    // A node's true last line may be one that could not be read.
    if !survey.unread.is_empty()
        || survey.test.result.is_some_and(|it| ![Ending::Failed, Ending::Unfinished].contains(&it))
    {
        return Vec::new();
    }
    let end = End::of(survey);
    let mut stalls = replication::find(&end);
    stalls.extend(elections::find(&end));
    if stalls.is_empty() {
        stalls.extend(end.no_leader().or_else(|| end.leaders_change()));
    }
    stalls.extend(end.old_term());
    stalls
}

impl<'a> End<'a> {
    fn of(survey: &'a Survey) -> End<'a> {
        let lasts = survey.last_lines();
        let learners = lasts.iter().filter(|line| line.role == Role::Learner).count();
        let nodes = survey.size.map_or(0, |size| size as usize).max(lasts.len()) - learners;
        // The current leader leads the highest term that has one, and a majority has not left that term.
        let term = survey.reigns(..).last().map(|it| it.first.term);
        let higher = lasts.iter().filter(|line| Some(line.term) > term).count();
        let is_current = |line: &&Line| line.role == Role::Leader && Some(line.term) == term;
        let leader = lasts.iter().copied().find(is_current).filter(|_| 2 * higher < nodes);
        let highest = survey.lines.iter().map(|line| line.commit).max().filter(|it| *it > 0);
        let commit =
            survey.in_order().filter(|it| Some(it.commit) == highest).min_by_key(|it| it.term);
        let is_open = survey.has_changing_members || survey.size.is_none() && survey.lacks_nodes;
        let majority = (!is_open).then_some(nodes / 2 + 1);
        let has_failed = survey.test.result == Some(Ending::Failed);
        End { survey, has_failed, lasts, majority, leader, commit }
    }

    fn commit_term(&self) -> Term {
        self.commit.map_or(0, |line| line.term)
    }

    fn stall(&self, kind: &'static str, line: &Line, entry: Option<Index>, text: String) -> Stall {
        let (file, node) = (self.survey.file(line).to_owned(), self.survey.name(line.node));
        let at = self.survey.at(line);
        Stall { kind, file, line: line.number, node, entry, at, text, cause: "", state: line.id }
    }

    /// One note for several nodes. It tells of the first, and names the others.
    fn first_of(&self, stalls: Vec<Stall>) -> Option<Stall> {
        let mut stalls = stalls.into_iter();
        let mut first = stalls.next()?;
        let place = |it: &Stall| self.survey.place(self.survey.line(it.state));
        let others = Vec::from_iter(stalls.map(|it| format!("node {} ({})", it.node, place(&it))));
        if !others.is_empty() {
            first.text = format!("{} It is similar for {}.", first.text, listed(others));
        }
        Some(first)
    }

    fn leaders_change(&self) -> Option<Stall> {
        let reigns = self.survey.reigns(self.commit_term() + 1..);
        let terms = BTreeSet::from_iter(reigns.iter().map(|it| it.first.term)).len();
        let last = reigns.last().filter(|_| self.has_failed && terms >= LEADERS_MIN)?.first;
        let since = match self.commit {
            Some(line) => format!("Since the last commit ({}),", self.survey.place(line)),
            None => "Nothing was committed, and".to_owned(),
        };
        let text = format!("{since} {terms} terms had a leader. {}", self.last_of_them(last));
        Some(self.stall("leaders-change", last, None, text))
    }

    /// The other notes compare only the nodes of the leader's term.
    fn old_term(&self) -> Option<Stall> {
        let survey = self.survey;
        let commit = self.commit.filter(|_| self.has_failed && !survey.has_changing_members)?;
        let old = self.lasts.iter().filter(|it| it.role != Role::Down && it.term < commit.term);
        let stall = |line: &&Line| {
            let (name, place, role) =
                (survey.name(line.node), survey.place(line), line.role.name());
            let (other, later) = (survey.name(commit.node), survey.place(commit));
            let text = format!(
                "Node {name} last printed at {place}, as a {role} in term {}. Node {other} has committed entry {} in term {} ({later}).",
                line.term, commit.commit, commit.term
            );
            self.stall("old-term", line, None, text)
        };
        self.first_of(old.map(stall).collect())
    }

    fn last_of_them(&self, line: &Line) -> String {
        format!("The last of them is term {} ({}).", line.term, self.survey.place(line))
    }

    fn no_leader(&self) -> Option<Stall> {
        let last =
            self.survey.in_order().last().filter(|_| self.has_failed && self.leader.is_none())?;
        let old = self.lasts.iter().filter(|line| line.role == Role::Leader).map(|line| {
            let (name, place) = (self.survey.name(line.node), self.survey.place(line));
            format!("node {name} in the old term {} ({place})", line.term)
        });
        let except = match listed(old) {
            old if old.is_empty() => old,
            old => format!(", except {old}"),
        };
        let place = self.survey.place(last);
        let text = format!("No node leads at the end{except}. The last state is at {place}.");
        Some(self.stall("no-leader", last, None, text))
    }
}
