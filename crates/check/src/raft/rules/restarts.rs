//! What a restart must keep.
//!
//! A crash may lose what a node has printed and never sent, and a line does not say what was sent. But if a leader had no
//! majority without that vote or that copy, then it was sent. The node may also have given it once more after the restart.
//! Then only that may have counted, unless the node knew the result before its crash.

use super::Breach;
use super::elections::vote_for_rival;
use crate::raft::run::{Line, Replica, Role, Vote};
use crate::raft::survey::Survey;

/// Figure 2: the persistent state. A node that is alone leads and commits before it has sent anything.
pub fn restart_loses(survey: &Survey) -> Option<Breach> {
    survey.majority.ok().filter(|majority| *majority > 1)?;
    let mut restarts = survey.in_order().filter(|line| line.is_restart);
    restarts.find_map(|line| lost_vote(survey, line).or_else(|| lost_copy(survey, line)))
}

fn lost_vote(survey: &Survey, line: &Line) -> Option<Breach> {
    let (earlier, later) = survey.around(line);
    let start = earlier.iter().rposition(|id| survey.line(*id).is_restart).unwrap_or(0);
    let terms = earlier[start..].chunk_by(|a, b| survey.line(*a).term == survey.line(*b).term);
    terms.map(|ids| (ids, survey.line(ids[ids.len() - 1]))).find_map(|(ids, last)| {
        let is_voted = |reign: &&_| survey.may_vote(last, reign);
        let mut reigns = survey.reigns(last.term..=last.term).iter().filter(is_voted);
        let reign = reigns.next()?;
        let (leader, term) = (reign.first.node, last.term);
        // If two nodes lead the term, a vote that is not printed may have gone to either.
        if reigns.any(|it| it.first.node != leader) {
            return None;
        }
        let is_kept = line.term > term || line.term == term && survey.may_vote(line, reign);
        let is_needed = leader == line.node || survey.needs_vote(reign, line.node);
        let elects_rival = || {
            let mut lines =
                later.iter().map(|id| survey.line(*id)).take_while(|it| it.term <= term);
            lines.any(|it| {
                it.term == term && vote_for_rival(survey, it).is_some_and(|it| it != leader)
            })
        };
        let is_needed = is_needed
            || last.vote == Vote::For(leader) && !survey.carries_vote(last) && elects_rival();
        if is_kept || !is_needed || line.term == term && last.vote == Vote::NotPrinted {
            return None;
        }
        let knew = survey.last_term(last) == Some(term)
            || ids.iter().any(|id| survey.line(*id).role == Role::Leader);
        let votes_again = || later[1..].iter().any(|id| survey.may_vote(survey.line(*id), reign));
        (knew || !votes_again()).then(|| {
            let name = survey.name(leader);
            let text = format!(
                "restarts without its vote of term {term}, which node {name} needed to lead"
            );
            Breach::at(line, text).beside(survey, reign.first)
        })
    })
}

fn lost_copy(survey: &Survey, line: &Line) -> Option<Breach> {
    let before = survey.before(line);
    // A node that keeps an entry, and loses the term that committed it, lets an earlier leader replace it.
    let is_exposed = |index: &u32| {
        line.term < before.term && survey.commits.at(*index).is_none_or(|term| term > line.term)
    };
    let exposed = (before.snapshot + 1..=line.kept).rev().take_while(is_exposed);
    let indexes = (line.kept.max(before.snapshot) + 1..=before.last).chain(exposed);
    let entries = indexes.filter_map(|index| survey.entry(before, index));
    entries
        .filter(|entry| !survey.is_given(entry))
        .find_map(|entry| needed_copy(survey, line, entry))
}

fn needed_copy(survey: &Survey, line: &Line, entry: &Replica) -> Option<Breach> {
    let (before, is_lost) = (survey.before(line), entry.index > line.kept);
    let (term, committer) = survey.commit_of(entry)?;
    let holders = survey.holders((entry.index, entry.term), term);
    let others = holders & !(1 << line.node);
    let was_there = holders != others && (is_lost || before.term >= term);
    let has_again = |later: &Line| {
        let has = later.snapshot >= entry.index
            || survey.entry(later, entry.index).is_some_and(|it| it.term == entry.term);
        survey.since(later) <= term && has && (is_lost || later.term >= term)
    };
    let gets_again = || survey.around(line).1.iter().any(|id| has_again(survey.line(*id)));
    let knew = entry.index <= before.committed;
    if !was_there || !survey.are_too_few(others, committer) || !knew && gets_again() {
        return None;
    }
    let lost = if is_lost {
        "its copy".to_owned()
    } else {
        format!("term {term}, in which it acknowledged its copy")
    };
    let (own, name) = (entry.words(), survey.name(committer.node));
    let text = format!("restarts without {lost} of {own}, which node {name} needed to commit it");
    Some(Breach::at(line, text).about(entry.index).beside(survey, committer))
}
