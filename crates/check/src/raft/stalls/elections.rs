//! Elections that nobody wins. These notes count the terms since the last leader and the last restart that show the same pattern.

use super::{End, Stall};
use crate::raft::run::{Index, Line, NodeId, Role, Term, Vote};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A note needs so many terms. If the test failed, the lower number is enough.
const TERMS_MIN: usize = 5;
const TERMS_MIN_AFTER_FAILURE: usize = 3;

const BARE_MAJORITY: &str = "Each time it was a bare majority, and no candidate of this run has won with one. \
    If the replies arrive, the candidate leaves out its own vote, or waits for more than a majority.";

/// What a node printed in one term.
struct Part<'a> {
    first: &'a Line,
    /// Its first line with a vote. Many programs clear the vote later. One from the term before gives way to a new one.
    vote: Option<&'a Line>,
    is_candidate: bool,
    /// Its first line as a candidate with its own vote, and the place of that in the run's order. Some programs take the
    /// role a while before they raise the term, so the role alone is no election.
    stands: Option<(&'a Line, usize)>,
}

/// A term without a leader.
type Election<'a> = BTreeMap<NodeId, Part<'a>>;

/// The elections, and which of them count.
struct Tally<'a> {
    end: &'a End<'a>,
    elections: BTreeMap<Term, Election<'a>>,
    /// The nodes that have stood in any of them.
    standing: BTreeSet<NodeId>,
    /// How many terms a note needs.
    needed: usize,
}

pub fn find(end: &End) -> Vec<Stall> {
    let Some(tally) = Tally::of(end) else { return Vec::new() };
    let is_open = |it: &&Election| tally.majority_vote(it).is_none();
    let open = Vec::from_iter(tally.elections.values().filter(is_open));
    let by_node = |kind,
                   shows: for<'a> fn(&Tally, &Election<'a>, &Part<'a>) -> Option<&'a Line>,
                   words: fn(usize, &str) -> String| {
        let of_node = |last: &&Line| {
            let lines = open.iter().filter_map(|it| shows(&tally, it, it.get(&last.node)?));
            tally.count(&Vec::from_iter(lines))
        };
        let mut counts = Vec::from_iter(end.lasts.iter().filter_map(of_node));
        counts.sort_by_key(|(terms, _)| Reverse(*terms));
        let stall = |(terms, line): (usize, &Line)| {
            tally.stall(kind, line, &words(terms, &end.survey.name(line.node)))
        };
        end.first_of(counts.into_iter().map(stall).collect())
    };
    let stalls = [
        tally.votes_not_counted(),
        by_node("old-vote", old_vote, |terms, name| {
            format!(
                "In {terms} terms node {name} had a vote for a node that did not stand in that term."
            )
        }),
        by_node("no-vote", no_vote, |terms, name| {
            format!(
                "In {terms} terms node {name} printed no vote, although a candidate's log was as up to date as its own."
            )
        }),
        by_node("never-stands", never_stands, |terms, name| {
            format!(
                "Node {name} entered {terms} terms, and never stood in them. Its log is ahead of each candidate's."
            )
        }),
        tally.split_votes(&open),
    ];
    stalls.into_iter().flatten().collect()
}

impl<'a> Tally<'a> {
    fn of(end: &'a End) -> Option<Tally<'a>> {
        let survey = end.survey;
        let led = survey.reigns(..).last().map_or(0, |it| it.first.term);
        let needed = if end.has_failed { TERMS_MIN_AFTER_FAILURE } else { TERMS_MIN };
        let faults = survey.lines.iter().filter(|it| it.is_restart || it.role == Role::Down);
        let start = end.leader.is_none().then(|| faults.map(|it| it.term).fold(led, Term::max))?;
        // An entry of a term shows that it had a leader, also if no line does.
        let is_led = |term| {
            !survey.reigns(term..=term).is_empty() || survey.first_of_term.contains_key(&term)
        };
        let mut elections: BTreeMap<Term, Election> = BTreeMap::new();
        for (at, line) in survey.in_order().enumerate() {
            if line.term <= start || is_led(line.term) {
                continue;
            }
            let new = Part { first: line, vote: None, is_candidate: false, stands: None };
            let part = elections.entry(line.term).or_default().entry(line.node).or_insert(new);
            let is_free = |it: &Line| it.vote != line.vote && survey.carries_vote(it);
            if matches!(line.vote, Vote::For(_)) && part.vote.is_none_or(is_free) {
                part.vote = Some(line);
            }
            part.is_candidate |= line.role == Role::Candidate;
            let stands = line.role == Role::Candidate
                && [Vote::NotPrinted, Vote::For(line.node)].contains(&line.vote);
            part.stands = part.stands.or(stands.then_some((line, at)));
        }
        let standing = elections.values().flat_map(candidates).map(|it| it.node).collect();
        Some(Tally { end, elections, standing, needed })
    }

    /// `lines` has one line for each term that shows a pattern. Returns how many count, and the last one, if they are enough.
    /// A pattern that has stopped a while before the end may have come from the tester's faults. Nodes stand in turn, so each
    /// of them may take two terms.
    fn count(&self, lines: &[&'a Line]) -> Option<(usize, &'a Line)> {
        let later = self.elections.range(lines.last()?.term..).skip(1).count();
        (lines.len() >= self.needed && later <= 2 * self.end.lasts.len())
            .then_some((lines.len(), *lines.last()?))
    }

    fn stall(&self, kind: &'static str, line: &Line, facts: &str) -> Stall {
        self.end.stall(kind, line, None, format!("{facts} {}", self.end.last_of_them(line)))
    }

    /// The line of the candidate that has a majority of the printed votes.
    fn majority_vote(&self, election: &Election<'a>) -> Option<&'a Line> {
        let majority = self.end.majority?;
        let votes = || election.values().filter_map(|it| it.vote);
        candidates(election)
            .find(|it| votes().filter(|line| line.vote == Vote::For(it.node)).count() >= majority)
    }

    fn votes_not_counted(&self) -> Option<Stall> {
        let lines = self.elections.values().filter_map(|it| self.majority_vote(it));
        let lines = Vec::from_iter(lines);
        let (terms, line) = self.count(&lines)?;
        let majority = self.end.majority?;
        let votes = |it: &Line| {
            self.elections[&it.term]
                .values()
                .filter(|part| part.vote.is_some_and(|vote| vote.vote == it.vote))
                .count()
        };
        let is_bare = lines.iter().all(|it| votes(it) == majority)
            && self
                .end
                .survey
                .reigns(..)
                .iter()
                .all(|it| it.voters.count_ones() as usize > majority);
        let facts = format!(
            "In {terms} terms a majority printed votes for one candidate, and it did not lead."
        );
        Some(Stall {
            cause: if is_bare { BARE_MAJORITY } else { "" },
            ..self.stall("votes-not-counted", line, &facts)
        })
    }

    /// Nodes that are cut off from each other also stand in the same terms, but each at its own pace. So the last terms
    /// must be *in step*: a second node stands in a term before any stands in a later one.
    fn split_votes(&self, open: &[&Election<'a>]) -> Option<Stall> {
        let survey = self.end.survey;
        self.end.majority.filter(|_| survey.files.len() == 1 || survey.is_test)?;
        let lines = Vec::from_iter(open.iter().filter_map(|it| Some(second_candidate(it)?.0)));
        let mut last = self.elections.iter().rev().peekable();
        // The run may end before the second node of its last term has stood.
        let unfinished = last.next_if(|(_, it)| candidates(it).count() < 2);
        let first_stands = |it: &Election| it.values().filter_map(|it| Some(it.stands?.1)).min();
        let mut next = unfinished.and_then(|(_, it)| first_stands(it)).unwrap_or(usize::MAX);
        let in_step = Vec::from_iter(last.map_while(|(_, election)| {
            let (line, at) = second_candidate(election)?;
            (at < next && self.majority_vote(election).is_none()).then_some(())?;
            next = next.min(first_stands(election)?);
            Some(line)
        }));
        let terms = (in_step.len() >= self.needed).then_some(lines.len())?;
        let facts = format!(
            "In {terms} terms several nodes stood, and each voted for itself. None has a majority of the printed votes."
        );
        Some(self.stall("split-votes", in_step[0], &facts))
    }
}

fn candidates<'a>(election: &Election<'a>) -> impl Iterator<Item = &'a Line> {
    election.values().filter_map(|part| Some(part.stands?.0))
}

/// The second node that stood, if each candidate voted for itself.
fn second_candidate<'a>(election: &Election<'a>) -> Option<(&'a Line, usize)> {
    let is_own =
        |it: &Line| election[&it.node].vote.is_some_and(|line| line.vote == Vote::For(it.node));
    let mut stands = Vec::from_iter(election.values().filter_map(|part| part.stands));
    stands.sort_unstable_by_key(|(_, at)| *at);
    stands.get(1).copied().filter(|_| candidates(election).all(is_own))
}

fn old_vote<'a>(
    Tally { end, .. }: &Tally,
    election: &Election<'a>,
    part: &Part<'a>,
) -> Option<&'a Line> {
    let line = part.vote?;
    let Vote::For(node) = line.vote else { return None };
    let has_stood = election.get(&node).is_some_and(|it| it.is_candidate);
    (!has_stood && !end.survey.node(node).lines.is_empty()).then_some(line)
}

fn no_vote<'a>(
    Tally { end, .. }: &Tally,
    election: &Election<'a>,
    part: &Part<'a>,
) -> Option<&'a Line> {
    let has_no_vote = part.vote.is_none() && part.first.vote == Vote::Nobody;
    (has_no_vote && !is_ahead(end, election, part)?).then_some(part.first)
}

fn never_stands<'a>(tally: &Tally, election: &Election<'a>, part: &Part<'a>) -> Option<&'a Line> {
    (!tally.standing.contains(&part.first.node) && is_ahead(tally.end, election, part)?)
        .then_some(part.first)
}

/// Whether a voter's log is ahead of each candidate's. `None` if it stood, if nobody did, or if a snapshot hides a last term.
fn is_ahead(end: &End, election: &Election, part: &Part) -> Option<bool> {
    let end_of = |line: &Line| -> Option<(Term, Index)> {
        let term = if line.last == 0 { 0 } else { end.survey.term_at(line, line.last)? };
        Some((term, line.last))
    };
    let ends: Option<Vec<_>> = candidates(election).map(end_of).collect();
    // A learner rightly never stands.
    let is_voter = part.stands.is_none() && part.first.role != Role::Learner;
    let best = ends?.into_iter().max().filter(|_| is_voter)?;
    Some(end_of(part.first)? > best)
}
