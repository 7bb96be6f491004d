//! Positions of Raft: whether logs can arise, who can win, and what can happen to each entry.
//!
//! This is the Raft of Figure 2 of the paper, with fixed members. No message is under way, and all nodes
//! have restarted. The reasoning works on whole terms, and decides every position.
//!
//! For example, five nodes have the logs `1 2 4`, `1 2`, `1 2`, `1` and `1 3`, written as terms (Figure 8 of the paper). Entry 2 is on a
//! majority, but the last node has a later term than three others, and gets their votes. It can then overwrite the entry.
//!
//! In a term, a leader wins, appends, and copies prefixes of its log. Taking one term at a time misses no run, because each node
//! meets the terms in rising order. Logs that satisfy Log Matching form a tree, in which the entries of a term are one path. Any
//! other logs are impossible. The future has a closed form (`succession.rs`), and the past is a search backwards (`rewind.rs`).
//! `tests/positions/slow/raft.rs` compares all answers with brute force on small positions, and with random histories on large ones.

mod contradiction;
mod details;
mod elections;
mod fates;
mod future;
mod headline;
mod history;
mod logs;
mod past;
mod plan;
mod planner;
mod position;
mod rewind;
mod run;
mod succession;

pub(super) use details::Details;
pub use future::{EntryFate, Future};
pub use past::Past;
pub use position::Position;
pub(super) use position::could_be_two_entries;
