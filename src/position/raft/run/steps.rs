//! The named steps of Raft's runs. Their words come from what the real nodes have done, not from the plan.

use super::cluster::{Campaign, Election};
use crate::base::words::counted;
use crate::position::names::{Names, with_verb};
use crate::position::raft::plan::Term;
use crate::position::script::Step;
use serde_json::json;
use std::collections::BTreeMap;

/// A step lists the followers of at most this many different copies.
const COPIES_LISTED: usize = 3;

/// An entry that a question is about.
#[derive(Clone, Copy)]
pub(super) struct Entry {
    pub index: usize,
    pub term: u32,
}

impl Entry {
    /// The nodes that have it.
    pub(super) fn holders(self, logs: &[Vec<u32>]) -> Vec<usize> {
        let has = |node: &usize| logs[*node].get(self.index - 1) == Some(&self.term);
        (0..logs.len()).filter(has).collect()
    }

    pub(super) fn words(self) -> String {
        format!("{} of term {}", self.index, self.term)
    }

    fn cells(self, nodes: &[usize]) -> Vec<String> {
        nodes.iter().map(|node| format!("node {node} entry {}", self.index)).collect()
    }
}

/// What a leader has done to the logs.
pub(super) struct Change<'a> {
    pub term: &'a Term,
    /// The leader, as the subject of a headline.
    pub subject: String,
    pub before: Vec<Vec<u32>>,
    pub after: Vec<Vec<u32>>,
    /// The leader's commit index.
    pub commit: usize,
}

impl Change<'_> {
    /// How many of a node's first entries have stayed.
    fn kept(&self, node: usize) -> usize {
        self.before[node].iter().zip(&self.after[node]).take_while(|(old, new)| old == new).count()
    }

    /// The followers whose logs have changed.
    fn followers(&self) -> Vec<usize> {
        let has_changed = |node: &usize| self.before[*node] != self.after[*node];
        (0..self.after.len()).filter(|node| *node != self.term.leader).filter(has_changed).collect()
    }

    /// The entries that the leader has written, such as "entries 3 to 5".
    fn written(&self) -> Option<String> {
        let (first, last) = (self.kept(self.term.leader) + 1, self.after[self.term.leader].len());
        (first <= last).then(|| match last - first {
            0 => format!("entry {first}"),
            1 => format!("entries {first} and {last}"),
            _ => format!("entries {first} to {last}"),
        })
    }

    /// Says how far each follower has got the leader's log.
    fn copies(&self) -> String {
        let mut by_length: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for node in self.followers() {
            by_length.entry(self.after[node].len()).or_default().push(node);
        }
        if by_length.len() > COPIES_LISTED {
            return "They get different parts of its log.".to_owned();
        }
        let whole = self.after[self.term.leader].len();
        let sentences = by_length.iter().rev().enumerate().map(|(k, (length, nodes))| {
            let part = match k {
                _ if *length == whole => "its whole log".to_owned(),
                0 => format!("its log only up to entry {length}"),
                _ => format!("it up to entry {length}"),
            };
            format!("{} {part}.", with_verb(nodes, "gets", "get"))
        });
        sentences.collect::<Vec<_>>().join(" ")
    }

    /// Outlines the new entries, and shows who stores the leader's entry at `index`.
    fn mark(&self, step: Step, index: usize) -> Step {
        let new = (0..self.after.len()).filter(|node| self.kept(*node) < self.after[*node].len());
        let stretch = |node: usize| {
            format!("node {node} entries {} to {}", self.kept(node) + 1, self.after[node].len())
        };
        step.outline(new.map(stretch)).focus(json!({ "entry": index, "of": [self.term.leader] }))
    }
}

/// The step at which a run is in the position. `is_reached`: the steps before it have shown how.
pub(super) fn position(down: &[usize], is_reached: bool) -> Step {
    let headline = match is_reached {
        true => "These are exactly the logs of the position",
        false => "The run begins in the position",
    };
    Step::new("The position", headline, assumptions(down))
}

/// The same for a run about an entry.
pub(super) fn position_of(
    entry: Entry,
    logs: &[Vec<u32>],
    down: &[usize],
    is_committed: bool,
) -> Step {
    let holders = entry.holders(logs);
    let (count, all) = (holders.len(), logs.len());
    let headline = format!("Entry {} is on {count} of {all} nodes", entry.words());
    let past = if is_committed {
        " This run has committed it before, but no node knows that."
    } else {
        ""
    };
    Step::new("The position", headline, assumptions(down) + past)
        .focus(json!({ "entry": entry.index, "of": holders.first().as_slice() }))
}

fn assumptions(down: &[usize]) -> String {
    match down {
        [] => "All nodes have restarted, and no message is under way.".to_owned(),
        _ => format!("{} down, and no message is under way.", with_verb(down, "is", "are")),
    }
}

pub(super) fn returned(nodes: &[usize]) -> Step {
    let headline = format!("{} again", with_verb(nodes, "runs", "run"));
    Step::new("Restart", headline, "A node that was down still has its log.")
        .outline(nodes.iter().map(|node| format!("node {node}")))
}

pub(super) fn candidacy(subject: &str, term: &Term, log: &[u32]) -> Step {
    let Term { leader, term, .. } = term;
    let (end, last) = match log.last() {
        Some(last) => (format!("ends with entry {} of term {last}", log.len()), Some(log.len())),
        None => ("is empty".to_owned(), None),
    };
    Step::new(
        "Timeout",
        format!("{subject} asks for votes in term {term}"),
        format!("Its log {end}. Only a node with a newer log refuses."),
    )
    .outline(last.map(|index| format!("node {leader} entry {index}")))
}

/// `ending` continues the headline.
pub(super) fn election(subject: &str, term: &Term, election: &Election, ending: &str) -> Step {
    let Term { leader, term, .. } = term;
    let before = match election.campaign {
        Campaign { skipped: 0, has_restarted: false } => String::new(),
        Campaign { skipped: 0, has_restarted: true } => "It has restarted. ".to_owned(),
        Campaign { skipped: 1, .. } => format!("Its election in term {} has failed. ", term - 1),
        Campaign { skipped, .. } => format!("Its last {skipped} elections have failed. "),
    };
    let voters = numbers().all(&election.voters);
    let against = match election.against.as_slice() {
        [] => String::new(),
        [node] => format!(" Node {node} refuses, because its log is newer."),
        nodes => format!(" {} refuse, because their logs are newer.", numbers().subjects(nodes)),
    };
    Step::new(
        format!("Term {term}"),
        format!("{subject} wins term {term}{ending}"),
        format!("{before}With {voters}, it has a majority of the votes.{against}"),
    )
    .focus(json!({ "votes": true, "of": [leader] }))
}

/// Returns nothing if the leader has changed no log.
pub(super) fn replication(change: &Change) -> Option<Step> {
    let leader = change.term.leader;
    let followers = change.followers();
    let reached = match followers.as_slice() {
        [node] => format!("node {node}"),
        _ => counted(followers.len(), "follower"),
    };
    let copied = followers.iter().map(|node| change.after[*node].len()).max();
    let (verb, headline) = match (change.written(), copied) {
        (None, None) => return None,
        (None, Some(_)) => ("copies", format!("copies older entries to {reached}")),
        (Some(entries), None) => ("writes", format!("writes {entries}, but reaches nobody")),
        (Some(entries), Some(length)) if length <= change.kept(leader) => {
            ("writes", format!("writes {entries}, but copies older ones"))
        }
        (Some(entries), Some(_)) => ("writes", format!("writes {entries}, and reaches {reached}")),
    };
    let is_overwritten = |node: &usize| change.kept(*node) < change.before[*node].len();
    let overwritten: Vec<usize> = followers.iter().copied().filter(is_overwritten).collect();
    let is_complete = change.after.iter().all(|log| *log == change.after[leader]);
    let why = match (followers.is_empty(), overwritten.is_empty()) {
        (true, _) => "Its messages are lost, so only its own log grows.".to_owned(),
        (false, true) if is_complete => change.copies(),
        (false, true) => format!("{} The other messages are lost.", change.copies()),
        (false, false) => {
            format!(
                "{} That overwrites entries of {}.",
                change.copies(),
                numbers().all(&overwritten)
            )
        }
    };
    let index = Some(change.commit).filter(|commit| *commit > 0).or(copied);
    let step =
        Step::new(format!("Node {leader} {verb}"), format!("{} {headline}", change.subject), why);
    Some(change.mark(step, index.unwrap_or(change.after[leader].len())))
}

/// The leader has committed a log that lacks the entry.
pub(super) fn loss(change: &Change, entry: Entry) -> Step {
    let leader = change.term.leader;
    let (before, after) = (entry.holders(&change.before), entry.holders(&change.after));
    let losers: Vec<usize> = before.into_iter().filter(|node| !after.contains(node)).collect();
    let mut why = format!("Node {leader} has copied its own log, and has committed it.");
    if !losers.is_empty() {
        why += &format!(" {} the entry.", with_verb(&losers, "has dropped", "have dropped"));
    }
    if !after.is_empty() {
        why += &format!(" {} down, and will drop it.", with_verb(&after, "is", "are"));
    }
    let step = Step::new("Lost", format!("Entry {} is lost", entry.words()), why);
    // The picture has no column after the end of all logs.
    let is_drawn = change.after.iter().any(|log| log.len() >= entry.index);
    let logs: Vec<String> = losers.iter().map(|node| format!("node {node} log")).collect();
    let note = format!("Overwritten\nEntry {} was of term {}.", entry.index, entry.term);
    let step = logs.iter().take(1).fold(step, |step, log| step.note(log, &note));
    step.wrong(if is_drawn { entry.cells(&losers) } else { logs })
}

/// The leader has committed the entry.
pub(super) fn commit(change: &Change, entry: Entry) -> Step {
    let own = change.commit;
    let consequence = if own > entry.index {
        "That commits all entries before it."
    } else {
        "So it is committed."
    };
    let step = Step::new(
        "Committed",
        format!("{} commits entry {}", change.subject, entry.words()),
        format!(
            "It has written entry {own} in its own term, and a majority stores that. {consequence}"
        ),
    );
    change.mark(step, entry.index)
}

/// The pictures of a run show numbers, not the names that the user has typed.
fn numbers() -> Names {
    Names::default()
}
