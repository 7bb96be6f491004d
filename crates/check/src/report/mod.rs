//! Runs the checks on a history that has been read, and explains their results.

mod isolation;
pub(crate) mod judge;
pub(crate) mod judgement;
