//! What only a mutant remembers. The rules of Paxos read none of it.

use super::Voters;

/// The slots that are not executed yet, once for each vote that has arrived for them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Arrivals(Vec<u64>);

impl Arrivals {
    /// Notes a vote for `slot`, and returns how many have arrived, duplicates included. The count
    /// begins again if there are no `earlier` voters. `next` is the first slot that is not executed.
    pub fn count(&mut self, slot: u64, earlier: Voters, next: u64) -> usize {
        self.0.retain(|known| *known >= next && !(*known == slot && earlier.is_empty()));
        self.0.push(slot);
        self.0.iter().filter(|known| **known == slot).count()
    }
}
