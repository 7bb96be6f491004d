//! The coverage of a hunt. A run is interesting if it adds to the coverage.

use crate::sim::Walk;
use std::collections::BTreeSet;

/// How often coverage is sampled in each run.
pub(super) const SAMPLES: u64 = 48;

/// The maximum number of stored states, which bounds memory.
const STATES_MAX: usize = 400_000;

/// Distinct states and facts that came up in any run.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    states: BTreeSet<u64>,
    facts: BTreeSet<u64>,
    buffer: Vec<u64>,
}

impl Seen {
    /// The number of distinct abstract states. An abstract state ranks the nodes by each number of their summaries.
    pub fn states(&self) -> usize {
        self.states.len()
    }

    /// How many distinct kinds of facts, and pairs of them that followed each other at one node.
    pub fn facts(&self) -> usize {
        self.facts.len()
    }

    /// Adds the current state and the events from `from` on. Returns a score for the new coverage.
    pub(super) fn observe(&mut self, run: &dyn Walk, from: u32) -> usize {
        let mut new = 0;
        if self.states.len() < STATES_MAX {
            new += usize::from(self.states.insert(run.outline()));
        }
        self.buffer.clear();
        run.facts(from, &mut self.buffer);
        for fact in &self.buffer {
            // A new pair of facts is rarer, and worth more, than a new state.
            new += 4 * usize::from(self.facts.insert(*fact));
        }
        new
    }
}
