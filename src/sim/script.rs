//! The script of a run: its entries, each parsed once for the run's protocol.
//!
//! A scenario holds operations as JSON, because it has the same type for all protocols. Playing, seeking and the list of
//! events use the typed steps, and read no JSON. `Opened::read` builds its run from this one parse. `Scenario::read`
//! builds no run, so it checks the steps and drops them.
//!
//! For example, the entry of a request holds `{"put": ["x", 42]}`, and its step holds that put as the core's own type. A seek
//! plays the step again, and a link stores the entry. So both lists must always have the same length and order.

use super::action::Entry;
use super::step::Step;
use crate::base::{Core, InvalidValue, NodeId};

/// The result of parsing an entry: the node that it adds to the cluster, or why it is invalid.
pub(crate) type Checked = Result<Option<NodeId>, InvalidValue>;

#[derive(Clone)]
pub(crate) struct Script<C: Core> {
    entries: Vec<Entry>,
    /// One for each entry.
    steps: Vec<Result<Step<C>, InvalidValue>>,
}

impl<C: Core> Script<C> {
    pub fn parse(entries: Vec<Entry>) -> Script<C> {
        let steps = entries.iter().map(|entry| Step::parse(&entry.action)).collect();
        Script { entries, steps }
    }

    pub fn checked(&self) -> Vec<Checked> {
        self.steps.iter().map(|step| Ok(step.as_ref().map_err(Clone::clone)?.newcomer())).collect()
    }

    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The step of an entry, unless the entry is invalid.
    pub fn step(&self, index: usize) -> Option<&Step<C>> {
        self.steps.get(index)?.as_ref().ok()
    }

    pub fn insert(&mut self, index: usize, entry: Entry, step: Step<C>) {
        self.entries.insert(index, entry);
        self.steps.insert(index, Ok(step));
    }

    /// Removes the entries from `index` on, and returns them.
    pub fn split_off(&mut self, index: usize) -> Vec<Entry> {
        self.steps.truncate(index);
        self.entries.split_off(index)
    }
}
