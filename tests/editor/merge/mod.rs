//! Conflicts and moves.

mod edits;
mod moves;
mod random;
pub mod writer;
