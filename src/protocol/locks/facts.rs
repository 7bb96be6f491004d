//! What is true of the whole lock service: the committed table, and what the clients and the leader believe.

use super::client::Belief;
use super::{LockTable, Memory, Mutant};
use crate::base::queries::{guarantees, queries};
use crate::base::{ClientId, Schema};
use crate::protocol::machine::Service;
use serde::Serialize;

queries! {
    "LockQueries" with super::Rule, super::design::SimulatedLocks;
    fn answer(service: &Service<LockTable>, newer: impl Fn(u64) -> Option<LockTable>; query);
    /// The state of the service, for an asker that has the table after entry `applied`. It stands under `machine` in
    /// Raft's answer.
    service { applied: Option<u64> } -> ServiceFacts = ServiceFacts {
        committed: newer(applied.unwrap_or(0)),
        beliefs: service.clients.iter().filter_map(Memory::belief_of).collect(),
        is_fenced: service.options.is_fenced(),
        guarantees: Guarantees::under(service.options.mutant),
        leader: LeaderFacts::default(),
    };
}

guarantees! {
    "LockGuarantees";
    /// A lease lasts for its whole time after the latest renewal.
    honours_leases unless ExpiresAtOnce | ExpiresDespiteRenewal | ExpiresByOwnClock,
    /// A new leader gives each lease its full time again.
    restarts_leases unless ExpiresAtOnce,
    /// Only an entry of the log ends a lease.
    expires_by_log unless ExpiresByOwnClock,
    /// Only its holder may release a lock.
    checks_releases unless ReleaseUnchecked,
    /// Each token is greater than every earlier one.
    raises_tokens unless ForgetsTokens,
    /// No request overtakes one that waits.
    keeps_order unless ReadersOvertake,
    /// A client whose session expires leaves the queue.
    drops_expired_waiters unless ExpiredKeepsWaiting,
    /// The search for deadlocks sees only waits that still last.
    drops_ended_waits unless StaleEdges,
}

#[derive(Serialize, Schema)]
#[schemars(rename = "LockServiceFacts")]
struct ServiceFacts {
    /// The committed table. Null if the asker has it, or if the replicas disagree.
    committed: Option<LockTable>,
    beliefs: Vec<Belief>,
    is_fenced: bool,
    guarantees: Guarantees,
    #[serde(flatten)]
    leader: LeaderFacts,
}

/// What only the leader's clock tells. A state machine cannot see it, so the core of scenarios fills it in.
#[derive(Default, Serialize, Schema)]
pub(super) struct LeaderFacts {
    /// The leases as the newest running leader counts them, in true time. Empty without a leader.
    pub leases: Vec<Lease>,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
pub(super) struct Lease {
    pub client: ClientId,
    pub left_ms: f64,
    pub whole_ms: f64,
}
