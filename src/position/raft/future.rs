//! The answers about what can happen next.

use super::contradiction::Contradiction;
use super::fates::Fates;
use super::logs::{Entry, Logs};
use super::position::Position;
use super::{elections, headline};
use crate::position::answer::{Answers, Finding, Reason};
use crate::position::names::Names;
use crate::position::question::Question;
use serde::Serialize;

/// What can happen after a position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Future {
    /// The nodes for which a majority would vote now. A node that is down neither stands nor votes.
    pub can_win: Vec<usize>,
    /// Every future leader has the same entries up to this index, even if nodes that are down return.
    /// `None` if the logs do not match or their terms fall, so that an index and a term name no one entry.
    pub safe_up_to: Option<usize>,
    /// The different entries, by index and then by term. Empty if `safe_up_to` is `None`.
    pub entries: Vec<EntryFate>,
}

/// What can happen to an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct EntryFate {
    /// The entry's place in the log, from 1.
    pub index: usize,
    /// The entry's term.
    pub term: u32,
    /// The nodes that have the entry.
    pub nodes: Vec<usize>,
    /// A future leader can lack the entry, and overwrite it. Otherwise the entry is safe.
    pub can_be_lost: bool,
    /// A future leader can have the entry, and commit it.
    pub can_be_committed: bool,
    /// The entry can be lost even if no node that is down returns.
    pub can_be_lost_while_down: bool,
    /// The entry can be committed even if no node that is down returns.
    pub can_be_committed_while_down: bool,
}

impl Position {
    /// Says who can win, and which entries are safe, can be lost, or can be committed.
    ///
    /// The answers follow from the logs as they are, even if no run leads to them.
    pub fn future(&self) -> Answers<Future> {
        let (logs, names, running) = (Logs(self.logs.clone()), &self.names, self.running());
        let can_win = logs.nodes().filter(|node| logs.can_win(*node, &running)).collect();
        let mut summary = Future { can_win, safe_up_to: None, entries: Vec::new() };
        let mut findings: Vec<Finding> = logs.nodes().map(|it| self.election(&logs, it)).collect();
        let rivals = || self.details.rival_entries(&logs, names);
        if let Some(contradiction) = Contradiction::in_shape(&logs, names).or_else(rivals) {
            return Answers { summary, headline: Some(contradiction.headline), findings };
        }
        let fates = Fates::of(&logs, names, &self.down);
        summary.safe_up_to = Some(fates.outlook.safe.len());
        for entry @ Entry { index, term } in logs.entries() {
            let (loss, commit) = (fates.loss(entry), fates.commit(entry));
            let (lose, keep) = (Question::Lose { index, term }, Question::Commit { index, term });
            findings.push(finding(names, lose, loss.is_some(), fates.why_lost(entry)));
            findings.push(finding(names, keep, commit.is_some(), fates.why_committed(entry)));
            summary.entries.push(EntryFate {
                index,
                term,
                nodes: logs.holders(entry),
                can_be_lost: loss.is_some(),
                can_be_committed: commit.is_some(),
                can_be_lost_while_down: loss.is_some_and(|route| route.returns.is_empty()),
                can_be_committed_while_down: commit.is_some_and(|route| route.returns.is_empty()),
            });
        }
        Answers { summary, headline: Some(headline::of(self, &logs, &fates)), findings }
    }

    fn election(&self, logs: &Logs, node: usize) -> Finding {
        let (wins, reason) =
            (logs.can_win(node, &self.running()), elections::reason(self, logs, node));
        finding(&self.names, Question::Win { node }, wins, reason)
    }
}

/// A run shows each yes.
pub(super) fn finding(names: &Names, question: Question, answer: bool, reason: Reason) -> Finding {
    let finding = Finding::new(names, question, answer, reason);
    if answer { finding.with_run() } else { finding }
}
