//! Checks anybody's Raft by its *state lines*: one JSON object that a node prints whenever its state changes.
//!
//! ```text
//! {"node":1,"nodes":3,"term":4,"role":"follower","vote":2,"commit":3,"log":[1,1,2,4]}
//! ```
//!
//! **No verdict needs a clock.** Raft orders its own events, by terms and indexes. "A leader has every entry that was
//! committed in an earlier term" can be judged without knowing which node printed first. So a rule compares a line only
//! with its own node's earlier lines, and with facts about the whole run: who led a term, who voted, who held an entry.
//! The order between nodes decides which of two conflicting lines is named, and never whether there is a finding.
//!
//! **A false accusation is the worst result.** Two things hide what a correct node has done, and every doubt counts for it:
//!
//! - A line shows memory, not the disk. A crash may lose a term, a vote or an entry that was printed and never sent.
//! - Several messages may lie between two lines. A node that goes from term 1 to term 3 may have voted in term 2. An entry
//!   that first shows in term 3 may have been acknowledged in term 1.
//!
//! **A pass means that every state was read, and every rule has run.** A line that cannot be read leaves only the findings
//! before it (`unread`). Lines that show a slip in the printing get no verdict at all (`slips`, `overrun`).
//!
//! `files` decodes a log as a stream. `line`, `plain` and `fields` find its states, and `runners` the lines of the `tester`.
//! `split`, `cuts` and `verdicts` hand each line to its run, and `read` and `whole` turn those into a `run`. `survey` collects the facts,
//! `rules` judges the lines, and `stalls` says why a run made no progress. `report` and `table` put the result into words.
//! `runs` does all that for many files, and `summary` sums them up. `logs` reads one run again, and `recording` puts it into
//! the page's format.
//! docs/reference/raft-log.md is the manual.
//!
//! Source: Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended Version)*, 2014.

mod cuts;
mod fields;
mod files;
mod in_history;
mod line;
mod logs;
mod overrun;
mod plain;
mod read;
mod recording;
mod refusal;
mod report;
mod rules;
mod run;
mod runners;
mod runs;
mod slips;
mod split;
mod stalls;
mod summary;
mod survey;
mod table;
mod tester;
mod unread;
mod whole;

pub use files::{Input, Opener, decode, has_invocation, has_whole_state, is_log, is_source};
pub use in_history::examine_with_states;
pub use logs::Logs;
pub use read::Reader;
pub use refusal::Refusal;
pub use report::{Finding, Report};
pub use run::Run;
pub use runners::{Watch, is_testers};
pub use runs::{Checked, Runs};
pub use stalls::{NO_NETWORK, Stall};
pub use summary::Standing;
pub use tester::{Ending, Quote, Test};
