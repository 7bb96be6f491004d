//! A leader is there, and entries do not get through. These notes compare the nodes' last lines.

use super::{End, Kind, Stall};
use crate::raft::run::{Index, Line, Role};
use std::cmp::Reverse;

/// Without a verdict, a note needs a gap of so many entries.
const GAP_MIN: Index = 3;

const NOT_COMMITTED: Kind = (
    "not-committed",
    "The leader does not update `matchIndex` from the replies, or leaves itself out when it counts the copies.",
);
const FOLLOWER_DIFFERS: Kind = (
    "follower-differs",
    "After a rejected AppendEntries, `nextIndex` does not move back far enough. Or the follower keeps a conflicting entry.",
);
const FOLLOWER_BEHIND: Kind = (
    "follower-behind",
    "After a rejected AppendEntries, `nextIndex` does not move back far enough. Or the leader sends no new entries, sends no snapshot for compacted ones, or does not advance `nextIndex` after a snapshot.",
);
const COMMIT_BEHIND: Kind = (
    "commit-behind",
    "The follower ignores the leader's commit index, often in a heartbeat without entries.",
);
const NOT_APPLIED: Kind = (
    "not-applied",
    "Nothing wakes the code that applies entries, or it waits for a lock or a channel.",
);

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
        for (kind, _) in [FOLLOWER_DIFFERS, FOLLOWER_BEHIND, COMMIT_BEHIND] {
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
    Some(end.stall(NOT_COMMITTED, leader, Some(index), text))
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
        (FOLLOWER_DIFFERS, index, text, index <= leader.commit)
    } else if line.last < leader.last {
        let own = match line.last {
            0 => "is empty; the leader's ends at entry".to_owned(),
            last => format!("ends at entry {last}; the leader's at"),
        };
        let text = format!("{start} Its log {own} {} ({leaders}).", leader.last);
        (FOLLOWER_BEHIND, line.last + 1, text, line.last + GAP_MIN <= leader.commit)
    } else {
        let (index, commit) = (leader.commit, line.commit);
        (commit < index && index <= line.last).then_some(())?;
        let text = format!(
            "Node {name} has entry {index}, which the leader has committed ({leaders}). Its commit index is {commit} ({place})."
        );
        (COMMIT_BEHIND, index, text, false)
    };
    // A node that has left the cluster stays behind for good.
    let is_clear = is_clear && !survey.has_changing_members;
    (end.has_failed || is_clear).then(|| end.stall(kind, line, Some(index), text))
}

fn not_applied(end: &End, line: &Line) -> Option<Stall> {
    let applied =
        line.applied.filter(|it| end.has_failed && line.snapshot.max(*it) < line.commit)?;
    let (name, place) = (end.survey.name(line.node), end.survey.place(line));
    let text = format!(
        "Node {name} last printed at {place}. Its commit index is {}, and `applied` is {applied}.",
        line.commit
    );
    Some(end.stall(NOT_APPLIED, line, Some(line.snapshot.max(applied) + 1), text))
}
