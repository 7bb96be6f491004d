//! Conflicts and moves.

mod edits;
mod lines;
mod moves;
mod random;
pub mod writer;
