//! The rules for the commit index, and for what has been committed.

use super::Breach;
use crate::raft::run::{Index, Line, Replica, Role, Term};
use crate::raft::survey::{Reign, Survey};
use std::collections::BTreeMap;

/// Each entry that a node commits, with the line that does.
fn commits<'a>(survey: &'a Survey) -> impl Iterator<Item = (&'a Line, &'a Replica)> {
    survey.in_order().flat_map(|line| survey.committed_by(line).map(move |entry| (line, entry)))
}

/// Figure 3.
pub fn state_machine_safety(survey: &Survey) -> Option<Breach> {
    let mut known: BTreeMap<Index, (&Line, &Replica)> = BTreeMap::new();
    commits(survey).filter(|it| !survey.may_be_unstored(it.0, it.1)).find_map(|(line, entry)| {
        let first = known.entry(entry.index).or_insert((line, entry));
        if !first.1.differs(entry.term, entry.command.as_deref()) {
            if first.1.command.is_none() && entry.command.is_some() {
                *first = (line, entry);
            }
            return None;
        }
        let other = match first.1.term {
            term if term == entry.term => "another command".to_owned(),
            term => format!("one of term {term}"),
        };
        let name = survey.name(first.0.node);
        let text = format!("commits {}, where node {name} commits {other}", entry.words());
        Some(Breach::at(line, text).about(entry.index).beside(survey, first.0))
    })
}

/// Figure 3. A leader that has the last of those entries has all of them, unless the logs do not match.
pub fn leader_completeness(survey: &Survey) -> Option<Breach> {
    let lacks = |line: &Line, (index, term): (Index, Term)| {
        index > line.snapshot && survey.entry(line, index).is_none_or(|own| own.term != term)
    };
    // For each term with a commit: the last entry that is committed by its end.
    let mut last =
        BTreeMap::from_iter(survey.leaders_commits().map(|(entry, (term, _))| (term, entry)));
    last.values_mut().fold((0, 0), |highest, entry| {
        *entry = highest.max(*entry);
        *entry
    });
    let line = survey.in_order().filter(|line| survey.begun_by(line).is_some()).find(|line| {
        last.range(..line.term).next_back().is_some_and(|(_, entry)| lacks(line, *entry))
    })?;
    let ((index, of), (term, committer)) = survey
        .leaders_commits()
        .find(|(entry, (term, _))| *term < line.term && lacks(line, *entry))?;
    let (own, name) = (line.term, survey.name(committer.node));
    let text = format!(
        "leads term {own} without entry {index} of term {of}, which node {name} commits in term {term}"
    );
    Some(Breach::at(line, text).about(index).beside(survey, committer))
}

/// Figure 2, step 5 of AppendEntries. A follower can also have learnt of a later leader's commit, and have lost that term.
pub fn commits_unchecked(survey: &Survey) -> Option<Breach> {
    commits(survey).filter(|(line, _)| line.role.follows()).find_map(|(line, entry)| {
        let [leader] = survey.reigns(line.term..=line.term) else { return None };
        let other = survey.leaders_entry(leader, entry.index)??;
        let mut later = survey.reigns(line.term + 1..).iter();
        let is_later = entry.term > line.term;
        if other.term == entry.term || is_later || later.any(|it| may_commit(survey, it, entry)) {
            return None;
        }
        let (own, name, term) = (entry.words(), survey.name(leader.first.node), other.term);
        let text = format!("commits {own}, where its leader, node {name}, has one of term {term}");
        let witness = survey.line(other.added.max(leader.first.id));
        Some(Breach::at(line, text).about(entry.index).beside(survey, witness))
    })
}

/// Figure 2. The reader has refused the lines that may only lack `snapshot` (`overrun.rs`).
pub fn commits_past_log(survey: &Survey) -> Option<Breach> {
    let line = survey.in_order().find(|line| survey.overruns(line))?;
    let text =
        format!("moves its commit index to {}, and its log ends at {}", line.commit, line.last);
    Some(Breach::at(line, text).about(line.last + 1))
}

/// A leader may commit and step down in one batch, so the line after its reign counts too.
fn may_commit(survey: &Survey, reign: &Reign, entry: &Replica) -> bool {
    let mut lines = survey.around(reign.last).1.iter().take(2);
    survey.has(reign, entry) != Some(false)
        && lines.any(|id| survey.line(*id).committed >= entry.index)
}

/// Figure 2, the last rule for leaders.
pub fn commits_without_majority(survey: &Survey) -> Option<Breach> {
    let size = survey.majority.ok().and(survey.size)?;
    commits(survey).filter(|(_, entry)| !survey.is_given(entry)).find_map(|(line, entry)| {
        let leads = line.role == Role::Leader;
        let holders =
            survey.holders((entry.index, entry.term), if leads { line.term } else { Term::MAX });
        survey.are_too_few(holders, line).then(|| {
            let when =
                if leads { format!("has by term {}", line.term) } else { "ever has".to_owned() };
            let count = holders.count_ones();
            let text =
                format!("commits {}, which a minority ({count} of {size}) {when}", entry.words());
            Breach::at(line, text).about(entry.index)
        })
    })
}

/// Section 5.4.2.
pub fn commits_old_term(survey: &Survey) -> Option<Breach> {
    let (line, entry) = old_commits(survey).find(|(line, _)| !may_commit_own(survey, line))?;
    let text =
        format!("leads term {}, and commits {} by counting copies", line.term, entry.words());
    Some(Breach::at(line, text).about(entry.index))
}

pub fn commits_in_steps(survey: &Survey) -> Option<Breach> {
    let (line, entry) = old_commits(survey).find(|(line, _)| may_commit_own(survey, line))?;
    let (entry, term) = (entry.words(), line.term);
    let text = format!(
        "commits {entry} in term {term}. That is safe only if a majority has an entry of term {term} by then"
    );
    Some(Breach::at(line, text))
}

/// The leaders that move their commit index to an entry of an earlier term, which nothing else has made safe.
fn old_commits<'a>(survey: &'a Survey) -> impl Iterator<Item = (&'a Line, &'a Replica)> {
    let leaders = survey.in_order().filter(|it| it.role == Role::Leader && survey.majority.is_ok());
    let newest = leaders.filter_map(|line| Some((line, survey.committed_by(line).last()?)));
    newest.filter(|(line, it)| it.term < line.term && !survey.is_given(it)).filter(|(line, it)| {
        let holders = survey.holders((it.index, it.term), line.term).count_ones();
        survey.commits.at(it.index).is_none_or(|term| term >= line.term)
            && Some(holders) < survey.size
    })
}

/// Whether a leader has an entry of its own term that a majority held in that term.
fn may_commit_own(survey: &Survey, line: &Line) -> bool {
    let own = survey.first_of_term.get(&line.term).filter(|index| **index <= line.last);
    own.is_some_and(|index| {
        !survey.are_too_few(survey.holders((*index, line.term), line.term), line)
    })
}

pub fn commit_falls(survey: &Survey) -> Option<Breach> {
    let line =
        survey.in_order().find(|it| !it.is_restart && it.commit < survey.before(it).commit)?;
    let text =
        format!("lowers its commit index from {} to {}", survey.before(line).commit, line.commit);
    Some(Breach::at(line, text))
}
