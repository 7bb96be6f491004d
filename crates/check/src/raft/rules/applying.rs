//! What `applied` and `snapshot` show. The paper's rules on them are about the state machine, which no line shows.
//! So these are notes. A restart rightly sets `commit` and `applied` back, and may lose a snapshot that was not stored yet.

use super::Breach;
use crate::raft::run::{Line, NO_LINE};
use crate::raft::survey::Survey;

/// The first line that gets a text, when it is compared with the line before in the same life.
fn first_step(survey: &Survey, words: impl Fn(&Line, &Line) -> Option<String>) -> Option<Breach> {
    let mut lines = survey.in_order().filter(|it| !it.is_restart && it.previous != NO_LINE);
    lines.find_map(|line| Some(Breach::at(line, words(survey.before(line), line)?)))
}

pub fn applied_falls(survey: &Survey) -> Option<Breach> {
    first_step(survey, |before, line| {
        let (old, new) = before.applied.zip(line.applied).filter(|(old, new)| new < old)?;
        Some(format!("lowers `applied` from {old} to {new}, so it may apply entries twice"))
    })
}

/// A commit index that falls has its own note, and so has one that a snapshot leaves behind.
pub fn applies_uncommitted(survey: &Survey) -> Option<Breach> {
    first_step(survey, |before, line| {
        let applied = line.applied.filter(|it| Some(*it) > before.applied)?;
        (applied > line.commit.max(line.snapshot)).then(|| {
            format!("has applied entry {applied}, and its commit index is only {}", line.commit)
        })
    })
}

pub fn snapshot_falls(survey: &Survey) -> Option<Breach> {
    first_step(survey, |before, line| {
        let (old, new) = (before.snapshot, line.snapshot);
        (new < old).then(|| {
            format!("lowers `snapshot` from {old} to {new}. A late, older snapshot must not replace a newer one")
        })
    })
}

/// In term 0, a node may not have read its disk yet.
pub fn snapshot_past_commit(survey: &Survey) -> Option<Breach> {
    first_step(survey, |before, line| {
        let Line { snapshot, commit, .. } = *line;
        (before.term > 0 && snapshot > before.snapshot.max(commit)).then(|| {
            format!(
                "has a new snapshot up to entry {snapshot}, and leaves its commit index at {commit}"
            )
        })
    })
}
