//! What only mutants remember. The rules of the lock manager read none of it.

use crate::base::{ClientId, Micros};

/// The last entry of a leader's log when it was elected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ElectedAfter(pub u64);

impl ElectedAfter {
    /// Whether an earlier leader wrote the entry at `index`.
    pub fn inherited(self, index: u64) -> bool {
        index <= self.0
    }
}

/// When each session was last renewed, by the replica's own clock. Sorted by client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct RenewalTimes(Vec<(ClientId, Micros)>);

impl RenewalTimes {
    /// The time of a client's session; zero if none was noted.
    pub fn of(&self, client: ClientId) -> Micros {
        let place = self.0.binary_search_by_key(&client, |(known, _)| *known);
        place.map_or(Micros::ZERO, |place| self.0[place].1)
    }

    pub fn note(&mut self, client: ClientId, now: Micros) {
        match self.0.binary_search_by_key(&client, |(known, _)| *known) {
            Ok(place) => self.0[place].1 = now,
            Err(place) => self.0.insert(place, (client, now)),
        }
    }
}
