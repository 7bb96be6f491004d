//! What Raft and Multi-Paxos both require of their election timeouts.

use crate::base::{InvalidValue, Micros};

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
