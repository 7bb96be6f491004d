//! The answers about what can have happened.

use super::contradiction::Contradiction;
use super::future::finding;
use super::history::{self, committed_up_to, last_rival};
use super::logs::{Entry, Logs};
use super::plan::Term;
use super::position::Position;
use crate::base::words::listed;
use crate::position::answer::{Answers, Reason};
use crate::position::question::Question;
use serde::Serialize;

/// What can have happened before a position. It does not matter which nodes are down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Past {
    /// Some run of Raft leads to exactly these logs.
    pub possible: bool,
    /// The last index that a leader has committed in some such run. `None` if there is no such run.
    pub maybe_committed_up_to: Option<usize>,
}

impl Position {
    /// Says whether a run leads to these logs, and which entries it may have committed.
    pub fn past(&self) -> Answers<Past> {
        let (logs, names) = (Logs(self.logs.clone()), &self.names);
        let history = match self.history(&logs) {
            Ok(history) => history,
            Err(contradiction) => {
                return Answers {
                    summary: Past { possible: false, maybe_committed_up_to: None },
                    headline: Some(contradiction.headline),
                    findings: vec![finding(names, Question::Possible, false, contradiction.reason)],
                };
            }
        };
        let mut findings =
            vec![finding(names, Question::Possible, true, summarize(&logs, &history))];
        for entry @ Entry { index, term } in logs.entries() {
            let commit = first_commit(&logs, &history, entry);
            let reason = match commit {
                Some(own) => why_maybe_committed(&logs, entry, own),
                None => self.why_not_committed(&logs, entry),
            };
            let question = Question::MaybeCommitted { index, term };
            findings.push(finding(names, question, commit.is_some(), reason));
        }
        let maybe_committed_up_to = Some(committed_up_to(&history));
        Answers {
            summary: Past { possible: true, maybe_committed_up_to },
            headline: None,
            findings,
        }
    }

    /// The terms of a run that leads here.
    pub(super) fn history(&self, logs: &Logs) -> Result<Vec<Term>, Box<Contradiction>> {
        let (details, names) = (&self.details, &self.names);
        let history = history::find(logs, names)?;
        match details.rival_entries(logs, names).or_else(|| details.low_terms(logs, names)) {
            Some(contradiction) => Err(Box::new(contradiction)),
            None => Ok(history),
        }
    }

    fn why_not_committed(&self, logs: &Logs, entry: Entry) -> Reason {
        let (holders, mut cells) = (logs.holders(entry), logs.cells(entry));
        if holders.len() < logs.majority() {
            let why = format!(
                "It is only on {}. A committed entry stays on a majority, which is {} nodes.",
                self.names.all(&holders),
                logs.majority(),
            );
            return Reason::new(why).brief("not on a majority").cells(cells);
        }
        let rival = last_rival(logs, entry);
        cells.extend(rival.map(|(node, first)| first.at(node)));
        let start = match rival {
            Some((_, first)) => {
                format!("It was not committed before term {}, whose leader lacked it.", first.term)
            }
            None => format!("These logs need a leader after term {} that lacked it.", entry.term),
        };
        let why = format!(
            "{start} A later leader commits it only with an entry of its own term, \
             and no such entry can have been committed.",
        );
        let reason = Reason::new(why).brief("not committed in its term");
        reason.against(rival.map(|(node, _)| node)).cells(cells)
    }
}

/// The entry of a leader's own term with which the history commits `entry`, if it does.
pub(super) fn first_commit(logs: &Logs, history: &[Term], entry: Entry) -> Option<Entry> {
    let mut commits =
        history.iter().filter_map(|it| Some(Entry { term: it.term, index: it.commits? }));
    let own = commits.find(|own| own.index >= entry.index)?;
    logs.all().iter().any(|log| log.has(own) && log.has(entry)).then_some(own)
}

fn why_maybe_committed(logs: &Logs, entry: Entry, own: Entry) -> Reason {
    let (start, index) = (format!("The leader of term {} may have copied", own.term), own.index);
    let why = match own.term == entry.term {
        true => format!("{start} it to a majority in that term."),
        false => {
            format!("{start} its own entry {index} to a majority, which commits this one too.")
        }
    };
    let reason = Reason::new(why).brief(format!("in term {}", own.term));
    reason.nodes(logs.holders(own)).cells(logs.cells(entry))
}

fn summarize(logs: &Logs, history: &[Term]) -> Reason {
    let mut why = match history.len() {
        0 => "Every cluster starts with empty logs.".to_owned(),
        1 => "One election leads here.".to_owned(),
        count => format!("{count} elections lead here."),
    };
    let silent = Vec::from_iter(history.iter().filter(|it| it.appends == 0).map(|it| it.term));
    match &silent[..] {
        [] => {}
        [term] => why += &format!(" The leader of term {term} only copies older entries."),
        terms => {
            why += &format!(" The leaders of terms {} only copy older entries.", listed(terms))
        }
    }
    let is_lost = |it: &&Term| it.appends > 0 && !logs.0.iter().any(|log| log.contains(&it.term));
    for lost in history.iter().filter(is_lost) {
        why += &format!(" The leader of term {} writes an entry that is overwritten.", lost.term);
    }
    Reason::new(why)
}
