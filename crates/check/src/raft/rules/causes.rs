//! The causes that the lines decide. Most findings have several possible ones, and then get none: a wrong guess sends the
//! reader to the wrong function.

use super::{Breach, Rule, logs};
use crate::raft::run::{Line, Role, Vote};
use crate::raft::survey::Survey;

/// A sentence, or nothing.
pub fn cause_of(survey: &Survey, rule: &Rule, breach: &Breach) -> String {
    let line = survey.line(breach.line);
    let cause = match rule.name {
        "election-safety" | "leads-without-votes" => {
            let rivals = survey.reigns(line.term..=line.term).iter().map(|it| it.first);
            let mut leaders = rivals.filter(|it| it.id == line.id || rule.name == "election-safety");
            leaders.find_map(|it| leads_with_other_vote(survey, it))
        }
        "leader-completeness" => leads_with_other_vote(survey, line).or_else(|| dropped(survey, breach)),
        "cuts-matching" => Some("The follower cuts its log although no entry conflicts with the leader's.".into()),
        "commits-old-term" => Some(
            "The leader moves its commit index to the highest index that a majority has, and does not check that entry's term.".into(),
        ),
        _ => None,
    };
    cause.unwrap_or_default()
}

/// A node that has won an election has voted for itself in it.
fn leads_with_other_vote(survey: &Survey, line: &Line) -> Option<String> {
    let (before, name, term) = (survey.before(line), survey.name(line.node), line.term);
    let place = survey.place_and_code(line);
    if line.is_restart || [Vote::NotPrinted, Vote::For(line.node)].contains(&line.vote) {
        return None;
    }
    if before.role == Role::Leader && before.term < term {
        return Some(format!(
            "Node {name} takes over term {term} as a leader, and does not step down ({place})."
        ));
    }
    let other =
        survey.vote(line).filter(|_| (before.role, before.term) == (Role::Candidate, term))?;
    Some(format!(
        "Node {name} stands and leads in term {term} without its own vote: it votes for {other} ({place})."
    ))
}

/// A voter that had dropped the missing entry could not know that the candidate lacks it.
fn dropped(survey: &Survey, breach: &Breach) -> Option<String> {
    let (index, reign) = (breach.entry?, survey.begun_by(survey.line(breach.line))?);
    let (line, ..) = logs::snapshot_cuts(survey).find(|(line, ..)| {
        let is_lacking = |it: &Line| it.term == reign.first.term && it.last < index;
        let votes = |it: &Line| is_lacking(it) && it.vote == Vote::For(reign.first.node);
        (line.kept + 1..=survey.before(line).last).contains(&index)
            && survey.around(line).1.iter().any(|id| votes(survey.line(*id)))
    })?;
    let (name, place) = (survey.name(line.node), survey.place_and_code(line));
    Some(format!(
        "Node {name} drops entry {index} for a snapshot that ends before it ({place}), and then votes without it."
    ))
}
