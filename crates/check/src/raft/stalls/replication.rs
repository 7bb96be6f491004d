//! A leader is there, and entries do not get through. These notes compare the nodes' last lines.

use super::{End, Stall};
use crate::raft::run::{Index, Line, Role};
use std::cmp::Reverse;

/// Without a verdict, a note needs a gap of so many entries.
const GAP_MIN: Index = 3;

const KEEPS_CONFLICT: &str = "The follower installs a snapshot, and keeps the entries behind it although they conflict: \
    they have an earlier term than the snapshot's last entry (Figure 13).";

pub fn find(end: &End) -> Vec<Stall> {
    // The node that printed last is the least likely to be down, so the note tells of it.
    let mut lasts = end.lasts.clone();
    lasts.retain(|line| line.role != Role::Down);
    lasts.sort_by_cached_key(|line| Reverse(end.survey.position(line.id)));
    let mut stalls = Vec::new();
    if let Some(leader) = end.leader {
        stalls.extend(not_committed(end, leader, &lasts));
        let follows = |it: &&&Line| {
            it.term == leader.term && [Role::Follower, Role::Learner].contains(&it.role)
        };
        let mut all =
            Vec::from_iter(lasts.iter().filter(follows).filter_map(|it| lag(end, leader, it)));
        for kind in ["follower-differs", "follower-behind", "commit-behind"] {
            stalls.extend(end.first_of(all.extract_if(.., |it| it.kind == kind).collect()));
        }
    }
    stalls.extend(end.first_of(lasts.iter().filter_map(|line| not_applied(end, line)).collect()));
    stalls
}

fn not_committed(end: &End, leader: &Line, lasts: &[&Line]) -> Option<Stall> {
    let survey = end.survey;
    let gap = if end.has_failed { 1 } else { GAP_MIN };
    let majority = end.majority.filter(|_| leader.last >= leader.commit + gap)?;
    let matched = |line: &&Line| {
        survey.first_difference(line, leader).map_or(line.last.min(leader.last), |index| index - 1)
    };
    let voters = lasts.iter().filter(|line| line.role != Role::Learner);
    let mut matches = Vec::from_iter(voters.map(matched));
    matches.sort_unstable_by_key(|index| Reverse(*index));
    let index = *matches.get(majority - 1).filter(|index| **index >= leader.commit + gap)?;
    // A leader must not count the copies of an older entry.
    let entry = survey.entry(leader, index).filter(|it| it.term == leader.term)?.words();
    let (name, place, commit) = (survey.name(leader.node), survey.place(leader), leader.commit);
    let text = format!(
        "A majority has {entry}. Its leader, node {name}, has not committed it. Its commit index is {commit} ({place})."
    );
    Some(end.stall("not-committed", leader, Some(index), text))
}

/// The first thing that a follower lacks: the right entries, all entries, or the commit index.
fn lag(end: &End, leader: &Line, line: &Line) -> Option<Stall> {
    let survey = end.survey;
    let (name, place, role) = (survey.name(line.node), survey.place(line), line.role.name());
    let start = format!("Node {name} last printed at {place}, as a {role} in the leader's term.");
    let leaders = survey.place(leader);
    let (kind, index, text, is_clear) = if let Some(index) = survey.first_difference(line, leader) {
        let (own, other) = (survey.term_at(line, index)?, survey.term_at(leader, index)?);
        let text = format!(
            "{start} Its entry {index} has term {own}; the leader's has term {other} ({leaders})."
        );
        ("follower-differs", index, text, index <= leader.commit)
    } else if line.last < leader.last {
        let own = match line.last {
            0 => "is empty; the leader's ends at entry".to_owned(),
            last => format!("ends at entry {last}; the leader's at"),
        };
        let text = format!("{start} Its log {own} {} ({leaders}).", leader.last);
        ("follower-behind", line.last + 1, text, line.last + GAP_MIN <= leader.commit)
    } else {
        let (index, commit) = (leader.commit, line.commit);
        (commit < index && index <= line.last).then_some(())?;
        let text = format!(
            "Node {name} has entry {index}, which the leader has committed ({leaders}). Its commit index is {commit} ({place})."
        );
        ("commit-behind", index, text, false)
    };
    // A node that has left the cluster stays behind for good.
    let is_clear = is_clear && !survey.has_changing_members;
    let in_snapshot = survey.last_term(&Line { last: line.snapshot, ..*line });
    let keeps_conflict =
        survey.term_at(line, line.snapshot + 1).is_some_and(|it| Some(it) < in_snapshot);
    let cause = if keeps_conflict { KEEPS_CONFLICT } else { "" };
    (end.has_failed || is_clear)
        .then(|| Stall { cause, ..end.stall(kind, line, Some(index), text) })
}

fn not_applied(end: &End, line: &Line) -> Option<Stall> {
    let applied =
        line.applied.filter(|it| end.has_failed && line.snapshot.max(*it) < line.commit)?;
    let (name, place) = (end.survey.name(line.node), end.survey.place(line));
    let text = format!(
        "Node {name} last printed at {place}. Its commit index is {}, and `applied` is {applied}.",
        line.commit
    );
    Some(end.stall("not-applied", line, Some(line.snapshot.max(applied) + 1), text))
}
