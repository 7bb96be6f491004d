//! Reads a position from text, as people type it or paste it.
//!
//! [`lines`] cleans the text, and [`table`] finds the lines that are nodes. [`name`] splits each into a name and a body, which
//! the system's own reader reads. If that fails, [`series`] looks for the nodes among other words. Each sign is understood or
//! named: a note quotes what is left out, and says what is assumed. [`doubts`] adds those on lines that may be nodes or titles,
//! and [`choices`] reads such a line both ways.
//!
//! Links and lessons store a text as it was pasted, so a text that a release has read rightly must keep its answer. Only text
//! with two readings is refused, with its line and what to write instead.
//! Examples are `112` (one term or three), a blank
//! line between unnamed logs, the ballots `2` and `2.1` together, and nodes as columns.

mod choices;
mod doubts;
mod events;
pub(super) mod kv;
mod lines;
mod log;
mod name;
mod opening;
pub(super) mod paxos;
pub(super) mod raft;
mod series;
mod signs;
mod table;
mod words;

pub(super) use lines::line_with_bad_byte;

pub(super) use choices::Read;
