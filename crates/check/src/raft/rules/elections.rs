//! The rules for terms, votes and leaders.

use super::Breach;
use crate::raft::run::{Line, NodeId, Role, Term, Vote};
use crate::raft::survey::Survey;
use std::collections::BTreeMap;
use synod_types::words::counted;

/// Figure 2: `currentTerm` increases monotonically.
pub fn term_falls(survey: &Survey) -> Option<Breach> {
    let line = survey.in_order().find(|it| !it.is_restart && it.term < survey.before(it).term)?;
    let text = format!("goes back from term {} to term {}", survey.before(line).term, line.term);
    Some(Breach::at(line, text))
}

/// Figure 3.
pub fn election_safety(survey: &Survey) -> Option<Breach> {
    let mut leaders = BTreeMap::new();
    survey.in_order().filter(|line| line.role == Role::Leader).find_map(|line| {
        let first: &Line = leaders.entry(line.term).or_insert(line);
        (first.node != line.node).then(|| {
            let text =
                format!("leads term {}, and so does node {}", line.term, survey.name(first.node));
            Breach::at(line, text).beside(survey, first)
        })
    })
}

/// Section 5.2.
pub fn leads_without_votes(survey: &Survey) -> Option<Breach> {
    let mut reigns = survey.in_order().filter_map(|line| survey.begun_by(line));
    let reign = reigns.find(|reign| survey.are_too_few(reign.voters, reign.first))?;
    let (votes, size) = (counted(reign.voters.count_ones(), "vote"), survey.size?);
    Some(Breach::at(reign.first, format!("leads term {} with {votes} of {size}", reign.first.term)))
}

/// Section 5.2.
pub fn two_votes(survey: &Survey) -> Option<Breach> {
    let plain = second_votes(survey, new_vote).find(|(_, first)| !may_take_back(survey, first));
    let both = plain.into_iter().chain(second_votes(survey, vote_for_rival).next());
    let (line, first) = both.min_by_key(|(line, _)| survey.position(line.id))?;
    let (second, earlier) = (survey.vote(line)?, survey.vote(first)?);
    let text = format!("votes for {second} in term {}, after its vote for {earlier}", line.term);
    Some(Breach::at(line, text).beside(survey, first))
}

pub fn takes_back_own_vote(survey: &Survey) -> Option<Breach> {
    let (line, _) =
        second_votes(survey, new_vote).find(|(_, first)| may_take_back(survey, first))?;
    let text =
        "takes back its vote for itself. That is safe only if it can no longer win that term";
    Some(Breach::at(line, text.to_owned()))
}

pub fn clears_vote(survey: &Survey) -> Option<Breach> {
    survey.in_order().filter(|it| it.vote == Vote::Nobody && !it.is_restart).find_map(|line| {
        let (before, term) = (survey.before(line), line.term);
        let name = survey
            .vote(before)
            .filter(|_| before.term == term && term > 0 && !survey.carries_vote(before))?;
        let text = format!(
            "clears its vote for {name} within term {term}. That allows a second vote in that term"
        );
        Some(Breach::at(line, text))
    })
}

fn may_take_back(survey: &Survey, vote: &Line) -> bool {
    vote.vote == Vote::For(vote.node) && survey.reign(vote.node, vote.term).is_none()
}

/// Each vote that follows another one in the same term, with no restart between, and the line of that other one.
fn second_votes<'a>(
    survey: &'a Survey,
    vote_of: fn(&Survey, &Line) -> Option<NodeId>,
) -> impl Iterator<Item = (&'a Line, &'a Line)> {
    let mut votes: Vec<Option<&Line>> = vec![None; survey.nodes.len()];
    survey.in_order().filter_map(move |line| {
        let vote = &mut votes[usize::from(line.node)];
        vote.take_if(|it| line.is_restart || it.term != line.term);
        vote_of(survey, line).filter(|_| vote.is_none_or(|it| it.vote != line.vote))?;
        Some((line, vote.replace(line)?))
    })
}

/// Section 5.4.1.
pub fn vote_for_behind(survey: &Survey) -> Option<Breach> {
    first_vote_for_behind(survey, false)
}

pub fn stores_vote_for_behind(survey: &Survey) -> Option<Breach> {
    let breach = first_vote_for_behind(survey, true)?;
    let doubt = "That candidate did not win. Either the logs are compared wrongly, or the vote is stored and then refused";
    Some(Breach { text: format!("{}. {doubt}", breach.text), ..breach })
}

/// Some programs store the candidate along with its higher term, compare the logs afterwards, and refuse. That wastes their
/// vote, but it is safe. The lines cannot tell it from a granted vote if the cluster went on without that candidate's win.
fn may_be_refused(survey: &Survey, vote: &Line, candidate: NodeId) -> bool {
    let last = survey.node(candidate).lines.last().map(|id| survey.line(*id));
    survey.before(vote).term < vote.term
        && survey.reign(candidate, vote.term).is_none()
        && (last.is_some_and(|it| it.term > vote.term) || !survey.reigns(vote.term..).is_empty())
}

/// The voter's line before shows its log at the time of the vote, unless the log has changed in other ways than by growing.
fn first_vote_for_behind(survey: &Survey, is_doubtful: bool) -> Option<Breach> {
    let end_of = |line: &Line| Some((survey.last_term(line)?, line.last));
    // Each candidate's best log in each term. One that is not known may be the best of all.
    let mut candidates: BTreeMap<(NodeId, Term), &Line> = BTreeMap::new();
    for line in survey.lines.iter().filter(|line| line.role == Role::Candidate) {
        let best = candidates.entry((line.node, line.term)).or_insert(line);
        if end_of(best).is_some_and(|best| end_of(line).is_none_or(|end| end > best)) {
            *best = line;
        }
    }
    survey.in_order().find_map(|line| {
        let before = survey.before(line);
        let candidate = new_vote(survey, line).filter(|node| *node != line.node)?;
        let rival = candidates.get(&(candidate, line.term))?;
        let (own, other) = (end_of(before)?, end_of(rival)?);
        let has_changed =
            line.is_restart || line.kept < before.last || line.snapshot != before.snapshot;
        let is_behind = other < own && !has_changed && survey.last_term(line)? < line.term;
        (is_behind && may_be_refused(survey, line, candidate) == is_doubtful).then(|| {
            let [own, other] = [own, other].map(|(term, index)| match index {
                0 => "is empty".to_owned(),
                _ => format!("ends with entry {index} of term {term}"),
            });
            let name = survey.name(candidate);
            let text =
                format!("votes for {name}, although its own log {own}, and that of {name} {other}");
            Breach::at(line, text).about(before.last).beside(survey, rival)
        })
    })
}

/// The candidate that a line votes for, if the line before does not. A vote that is only carried into a new term proves
/// nothing, unless the node stands with it, or a leader had no majority without it.
fn changed_vote(survey: &Survey, line: &Line) -> Option<NodeId> {
    let before = survey.before(line);
    let is_new = line.is_restart || (before.term, before.vote) != (line.term, line.vote);
    let (Vote::For(candidate), true) = (line.vote, is_new) else { return None };
    let is_proven = match survey.reign(candidate, line.term) {
        Some(reign) => candidate == line.node || survey.needs_vote(reign, line.node),
        None => candidate == line.node && line.role == Role::Candidate,
    };
    (is_proven || !survey.carries_vote(line)).then_some(candidate)
}

/// A new vote for one of two leaders of a term. Their majorities overlap, so a node with a vote for each is the likely
/// cause, whoever else may have voted. But a vote that comes with entries or a commit only notes who sent them.
pub fn vote_for_rival(survey: &Survey, line: &Line) -> Option<NodeId> {
    let before = survey.before(line);
    let is_bare = line.is_restart || (line.kept, line.commit) == (line.last, before.commit);
    changed_vote(survey, line).filter(|it| is_bare && survey.is_rival(*it, line.term))
}

/// Some programs store their leader as their vote. So a vote for a leader counts only if that leader needed it.
fn new_vote(survey: &Survey, line: &Line) -> Option<NodeId> {
    let candidate = changed_vote(survey, line)?;
    let is_vote = match survey.reign(candidate, line.term) {
        _ if candidate == line.node => true,
        Some(reign) => survey.needs_vote(reign, line.node),
        // It may lead, without a line that says so.
        None => {
            let has_hidden_leader = survey.reigns(line.term..=line.term).is_empty()
                && survey.first_of_term.contains_key(&line.term);
            !has_hidden_leader && !survey.node(candidate).lines.is_empty()
        }
    };
    is_vote.then_some(candidate)
}
