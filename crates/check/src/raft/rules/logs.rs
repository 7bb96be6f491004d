//! The rules for what a node may do to its log.

use super::Breach;
use crate::raft::run::{Line, Replica, Role};
use crate::raft::survey::{Reign, Survey};
use crate::read::values::shortened;
use std::collections::BTreeMap;

/// The lines that remove or change entries while their node runs, each with the line before.
fn cuts<'a>(survey: &'a Survey) -> impl Iterator<Item = (&'a Line, &'a Line)> {
    let pairs = survey.in_order().map(|line| (line, survey.before(line)));
    pairs.filter(|(line, before)| !line.is_restart && line.kept < before.last)
}

fn leads_on(line: &Line, before: &Line) -> bool {
    (line.role, before.role, line.term) == (Role::Leader, Role::Leader, before.term)
}

/// Figure 3.
pub fn leader_append_only(survey: &Survey) -> Option<Breach> {
    let (line, _) = cuts(survey).find(|(line, before)| leads_on(line, before))?;
    let verb = if line.kept < line.last { "changes" } else { "removes" };
    let text = format!("{verb} entry {} while it leads term {}", line.kept + 1, line.term);
    Some(Breach::at(line, text).about(line.kept + 1))
}

/// Section 5.3: a committed entry is durable.
pub fn cuts_committed(survey: &Survey) -> Option<Breach> {
    let (line, _) = cuts(survey)
        .find(|(line, before)| line.kept < before.committed && !leads_on(line, before))?;
    let text = format!("removes entry {}, which it had committed", line.kept + 1);
    Some(Breach::at(line, text).about(line.kept + 1))
}

/// Figure 2, step 3 of AppendEntries.
pub fn cuts_matching(survey: &Survey) -> Option<Breach> {
    let (line, entry, leader) = matching_cuts(survey).find(|it| !has_new_snapshot(survey, it.0))?;
    let name = survey.name(leader.node);
    let text = format!("removes {}, which its leader, node {name}, has", entry.words());
    Some(Breach { witness: Some(leader.id), ..Breach::at(line, text).about(entry.index) })
}

/// Figure 13, step 6 of InstallSnapshot.
pub fn snapshot_drops_matching(survey: &Survey) -> Option<Breach> {
    let (line, entry, _) = snapshot_cuts(survey).next()?;
    let text = format!("drops {} for a snapshot, and its leader has that entry", entry.words());
    Some(Breach::at(line, text))
}

pub fn snapshot_cuts<'a>(
    survey: &'a Survey,
) -> impl Iterator<Item = (&'a Line, &'a Replica, &'a Line)> {
    matching_cuts(survey).filter(|it| has_new_snapshot(survey, it.0))
}

fn has_new_snapshot(survey: &Survey, line: &Line) -> bool {
    let before = survey.before(line);
    line.snapshot > before.snapshot && line.kept >= before.committed
}

/// The followers that remove an entry although no leader can have asked for that. Each comes with that entry, and with a
/// line on which its leader has it.
fn matching_cuts<'a>(
    survey: &'a Survey,
) -> impl Iterator<Item = (&'a Line, &'a Replica, &'a Line)> {
    cuts(survey).filter(|(line, _)| line.role.follows()).filter_map(|(line, before)| {
        let entry = survey.entry(before, line.kept + 1)?;
        let reigns = survey.reigns(before.term..=line.term);
        let own = reigns.last().filter(|it| it.first.term == line.term)?;
        // A batch or a missing file can hide a leader, whose entry has replaced this one.
        let is_hidden = |term| term >= before.term && survey.reigns(term..=term).is_empty();
        let is_explained = survey.entry(line, entry.index).is_some_and(|new| is_hidden(new.term))
            || survey.lacks_nodes && reigns.len() as u32 <= line.term.saturating_sub(before.term);
        if is_explained || !reigns.iter().all(|reign| survey.has(reign, entry) == Some(true)) {
            return None;
        }
        let added = survey.leaders_entry(own, entry.index)??.added;
        Some((line, entry, survey.line(added.max(own.first.id))))
    })
}

/// Figure 3. By induction it is enough that equal entries have equal commands, and equal terms before them.
pub fn log_matching(survey: &Survey) -> Option<Breach> {
    let term_before = |it: &Replica| Some(survey.entry(survey.line(it.added), it.index - 1)?.term);
    // For each entry: the first replica that shows its command, and the first that shows the term before it.
    let mut known: BTreeMap<_, (&Replica, &Replica)> = BTreeMap::new();
    let replicas = survey.in_order().flat_map(|line| survey.added_by(line));
    replicas.filter(|it| !survey.is_lost(it)).find_map(|new| {
        let (named, linked) = known.entry((new.index, new.term)).or_insert((new, new));
        *named = if named.command.is_some() { named } else { new };
        *linked = if term_before(linked).is_some() { linked } else { new };
        let (other, own, others) = if named.differs(new.term, new.command.as_deref()) {
            let [own, others] =
                [new, named].map(|it| shortened(it.command.as_deref().unwrap_or_default()));
            (*named, format!("with the command {own}"), others)
        } else {
            let (own, others) =
                term_before(new).zip(term_before(linked)).filter(|(a, b)| a != b)?;
            (*linked, format!("behind an entry of term {own}"), format!("term {others}"))
        };
        let other = survey.line(other.added);
        let text = format!(
            "has {} {own}, where node {} has {others}",
            new.words(),
            survey.name(other.node)
        );
        Some(Breach::at(survey.line(new.added), text).about(new.index).beside(survey, other))
    })
}

/// Section 5.3.
pub fn entry_without_leader(survey: &Survey) -> Option<Breach> {
    stray_copies(survey).find_map(|(entry, reign)| {
        let later = line_after_term(survey, reign, entry)?;
        let (own, name) = (entry.words(), survey.name(later.node));
        let text =
            format!("has {own}. The leader of that term, node {name}, leaves the term without it");
        Some(Breach::at(survey.line(entry.added), text).about(entry.index).beside(survey, later))
    })
}

/// The same, where the leader may have sent the entry and not printed it.
pub fn entry_not_printed_by_leader(survey: &Survey) -> Option<Breach> {
    let (entry, reign) =
        stray_copies(survey).next().filter(|_| entry_without_leader(survey).is_none())?;
    let (own, name) = (entry.words(), survey.name(reign.first.node));
    let text = format!(
        "has {own}, which the leader of that term, node {name}, never printed. Either the leader's last lines are lost, \
        or a follower stores entries twice or at a wrong index"
    );
    Some(Breach::at(survey.line(entry.added), text))
}

/// Each copy of an entry that the leader of its term never shows, with that leader.
fn stray_copies<'a>(survey: &'a Survey) -> impl Iterator<Item = (&'a Replica, &'a Reign<'a>)> {
    let strays = survey.strays();
    let lines = survey.in_order().take(if strays.is_empty() { 0 } else { usize::MAX });
    let copies = lines.flat_map(|line| survey.added_by(line));
    copies.filter_map(move |it| Some((it, *strays.get(&(it.index, it.term))?)))
}

/// A leader's first line in a higher term, if that proves that it never had an entry.
///
/// A leader may send an entry before it prints it. Its next line then shows the entry, unless it crashes first, or a later
/// leader's request removes the entry first.
fn line_after_term<'a>(survey: &'a Survey, reign: &Reign, entry: &Replica) -> Option<&'a Line> {
    // A commit index that falls gives away a restart without `boot`.
    let goes_on = |it: &&Line| {
        let before = survey.before(it);
        !it.is_restart && it.commit >= before.commit && it.kept == before.last
    };
    let lines = survey.around(reign.last).1[1..].iter().map(|id| survey.line(*id));
    let line = lines.take_while(goes_on).find(|it| it.term > entry.term)?;
    let conflicts = |it: &Line| survey.term_at(it, entry.index.min(it.last)) > Some(entry.term);
    let mut successors = survey.reigns(entry.term + 1..=line.term).iter().map(|it| it.first);
    let may_be_cut = conflicts(line) || successors.any(conflicts);
    let stands_next = !line.role.follows() && line.term == entry.term + 1;
    (stands_next || !may_be_cut).then_some(line)
}
