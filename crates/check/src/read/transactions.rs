//! Histories of list-append and register transactions: their form in memory, and how it is built.

mod atoms;
mod builder;
mod history;
mod lists;
mod rows;
mod steps;
#[cfg(test)]
mod tests;

pub(crate) use self::atoms::edn_text;
pub(crate) use self::builder::Builder;
pub use self::history::Workload;
pub(crate) use self::history::*;
pub(crate) use self::rows::from_rows;
pub(crate) use self::steps::has_steps;
