//! Runs the checks on a history that has been read, and explains their results.

pub(crate) mod convergence;
pub(crate) mod examination;
mod incomplete;
mod isolation;
pub(crate) mod judge;
pub(crate) mod judgement;
