//! The rules. Each is a function that returns the first line that breaks it.

mod applying;
mod causes;
mod commits;
mod elections;
mod logs;
mod restarts;

use super::run::{Index, Line, LineId};
use super::survey::Survey;
pub use causes::cause_of;

/// A line that breaks a rule.
pub struct Breach {
    pub line: LineId,
    /// A sentence without its subject, the line's node.
    pub text: String,
    pub entry: Option<Index>,
    /// Another line that the sentence names.
    pub witness: Option<LineId>,
}

impl Breach {
    fn at(line: &Line, text: String) -> Breach {
        Breach { line: line.id, text, entry: None, witness: None }
    }

    fn about(self, entry: Index) -> Breach {
        Breach { entry: Some(entry), ..self }
    }

    /// Ends the sentence with the place of another line.
    fn beside(self, survey: &Survey, witness: &Line) -> Breach {
        let text = format!("{} ({})", self.text, survey.place(witness));
        Breach { text, witness: Some(witness.id), ..self }
    }
}

pub struct Rule {
    pub name: &'static str,
    pub find: fn(&Survey) -> Option<Breach>,
    pub kind: Kind,
    /// What the paper demands, and where.
    pub demand: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// One of the five safety properties. To break it does harm.
    Property,
    /// It counts nodes, so it needs the lines of all.
    Counting,
    /// A restart that the lines do not show can look like a breach.
    UnlessRestarted,
    Plain,
}

/// Where one line breaks several rules, a cause comes before its effect.
pub const RULES: [Rule; 17] = [
    Rule {
        name: "term-falls",
        find: elections::term_falls,
        kind: Kind::UnlessRestarted,
        demand: "A node's term only rises (Figure 2, section 5.1).",
    },
    Rule {
        name: "two-votes",
        find: elections::two_votes,
        kind: Kind::UnlessRestarted,
        demand: "A node votes for at most one candidate in a term (Figure 2, section 5.2).",
    },
    Rule {
        name: "vote-for-behind",
        find: elections::vote_for_behind,
        kind: Kind::UnlessRestarted,
        demand: "A node votes only for a log that is at least as up to date as its own (section 5.4.1).",
    },
    Rule {
        name: "restart-loses",
        find: restarts::restart_loses,
        kind: Kind::Counting,
        demand: "The term, the vote and the log are on disk before a node replies (Figure 2).",
    },
    Rule {
        name: "election-safety",
        find: elections::election_safety,
        kind: Kind::Property,
        demand: "Election Safety: a term has at most one leader (Figure 3, section 5.2).",
    },
    Rule {
        name: "leader-completeness",
        find: commits::leader_completeness,
        kind: Kind::Property,
        demand: "Leader Completeness: a leader has every entry that was committed in an earlier term (Figure 3, section 5.4).",
    },
    Rule {
        name: "leads-without-votes",
        find: elections::leads_without_votes,
        kind: Kind::Counting,
        demand: "A candidate leads once a majority has voted for it in that term (Figure 2, section 5.2).",
    },
    Rule {
        name: "leader-append-only",
        find: logs::leader_append_only,
        kind: Kind::Property,
        demand: "Leader Append-Only: a leader never removes or changes an entry (Figure 3, section 5.3). If it compacts its log, print `snapshot`.",
    },
    Rule {
        name: "cuts-committed",
        find: logs::cuts_committed,
        kind: Kind::UnlessRestarted,
        demand: "A committed entry stays (sections 5.3 and 5.4). If the node compacts its log, print `snapshot`.",
    },
    Rule {
        name: "cuts-matching",
        find: logs::cuts_matching,
        kind: Kind::UnlessRestarted,
        demand: "A follower removes an entry only if it conflicts with a new one (Figure 2, section 5.3).",
    },
    Rule {
        name: "log-matching",
        find: logs::log_matching,
        kind: Kind::Property,
        demand: "Log Matching: two logs with an entry of the same index and term are equal up to it (Figure 3, section 5.3).",
    },
    Rule {
        name: "entry-without-leader",
        find: logs::entry_without_leader,
        kind: Kind::UnlessRestarted,
        demand: "Only the leader of a term creates its entries, each at one index (section 5.3).",
    },
    Rule {
        name: "commits-past-log",
        find: commits::commits_past_log,
        kind: Kind::Plain,
        demand: "A node commits only entries that it has (Figure 2, section 5.3).",
    },
    Rule {
        name: "commits-unchecked",
        find: commits::commits_unchecked,
        kind: Kind::Plain,
        demand: "A follower commits only up to the last entry that the request has matched (Figure 2, section 5.3).",
    },
    Rule {
        name: "commits-without-majority",
        find: commits::commits_without_majority,
        kind: Kind::Counting,
        demand: "An entry is committed only if a majority has it (Figure 2, section 5.3).",
    },
    Rule {
        name: "commits-old-term",
        find: commits::commits_old_term,
        kind: Kind::Counting,
        demand: "A leader counts copies only for entries of its own term (Figure 8, section 5.4.2).",
    },
    Rule {
        name: "state-machine-safety",
        find: commits::state_machine_safety,
        kind: Kind::Property,
        demand: "State Machine Safety: all nodes commit the same entry at an index (Figure 3, section 5.4.3).",
    },
];

/// What is unusual, and breaks no rule.
pub const NOTES: [fn(&Survey) -> Option<Breach>; 11] = [
    commits::commit_falls,
    commits::commits_in_steps,
    elections::takes_back_own_vote,
    elections::clears_vote,
    elections::stores_vote_for_behind,
    logs::snapshot_drops_matching,
    logs::entry_not_printed_by_leader,
    applying::applied_falls,
    applying::applies_uncommitted,
    applying::snapshot_falls,
    applying::snapshot_past_commit,
];
