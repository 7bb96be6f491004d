//! What Raft and Multi-Paxos both require of their election timeouts, and what they promise with them.

use crate::base::{InvalidValue, Micros, Recovery};

/// Votes may split several times in a row. So a cluster has this many election timeouts to recover.
const ELECTIONS_MAX: u64 = 10;

/// The times that follow from an election timeout and a heartbeat interval.
pub(super) fn times([shortest, longest]: [Micros; 2], heartbeat: Micros) -> Recovery {
    let spare = shortest.since(heartbeat);
    Recovery {
        // An election takes two round trips, with a pre-vote.
        latency: Micros(spare.0 / 4),
        distant_latency: Micros(spare.0 / 2),
        timeout: longest,
        bound: Micros(ELECTIONS_MAX * longest.0),
        ..Recovery::default()
    }
}

/// The error for an election timeout that is not a range above the heartbeat interval.
pub(super) fn invalid_timeout(timeout: [Micros; 2], heartbeat: Micros) -> Option<InvalidValue> {
    const PATH: &str = "election_timeout_ms";
    InvalidValue::of_range(PATH, timeout).or_else(|| {
        (timeout[0] <= heartbeat).then(|| {
            let found = format!("a shortest time of {}", timeout[0].as_ms());
            let expected = format!("more than the heartbeat interval of {}", heartbeat.as_ms());
            InvalidValue::new(PATH, found, expected)
        })
    })
}
