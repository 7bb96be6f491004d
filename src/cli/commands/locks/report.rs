//! What a node says about itself. It asks no other node, so a report may be out of date.

use super::command::{Command, LockStatus};
use super::identity::Identity;
use super::service::{REPORTED_MAX, Service};
use serde::{Deserialize, Serialize};
use std::net::SocketAddr;
use synod::base::NodeId;
use synod::protocol::raft::{Payload, Raft, RoleName};

/// A report has at most this many locks.
const LOCKS_MAX: usize = 32;

#[derive(Default, Serialize, Deserialize)]
pub struct Report {
    pub node: NodeId,
    pub nodes: Vec<SocketAddr>,
    /// The id of its process.
    pub process: u32,
    pub cluster: Option<String>,
    pub role: String,
    pub term: u64,
    pub leader: Option<NodeId>,
    /// The last index of the snapshot, of the applied entries, and of the log.
    pub snapshot: u64,
    pub applied: u64,
    pub last: u64,
    /// Whom it refuses, who refuses it, and why it waits, as sentences.
    pub refusals: Vec<String>,
    /// Whether it has no whole journal, and no leader to copy one from.
    #[serde(default)]
    pub waiting: bool,
    pub lock_count: usize,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub entries: Vec<Entry>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub locks: Vec<LockStatus>,
}

#[derive(Serialize, Deserialize)]
pub struct Entry {
    index: u64,
    term: u64,
    /// A new leader's no-op has none.
    command: Option<Command>,
    /// Only an applied request for a lock has one.
    outcome: Option<String>,
}

impl Report {
    /// The part that the core knows. Only a report with `details` has entries and locks.
    pub fn of(raft: &Raft<Service>, identity: Option<Identity>, details: bool) -> Report {
        let (log, service) = (raft.log(), raft.machine());
        let entry = |index| {
            let entry = log.entry(index).filter(|_| details)?;
            let command = match entry.payload() {
                Payload::Command { op, .. } => Some(op.clone()),
                _ => None,
            };
            let outcome = service.outcomes.iter().find(|it| it.0 == index).map(|it| it.1.into());
            Some(Entry { index, term: entry.term(), command, outcome })
        };
        let role = match raft.role() {
            RoleName::Leader => "leader",
            RoleName::Candidate | RoleName::PreCandidate => "candidate",
            RoleName::Follower | RoleName::Learner => "follower",
        };
        let last = log.last_index();
        Report {
            node: raft.id(),
            cluster: identity.map(|identity| identity.to_string()),
            role: role.to_owned(),
            term: raft.term(),
            leader: raft.leader(),
            snapshot: log.base().index,
            applied: raft.applied(),
            last,
            lock_count: service.lock_count(),
            entries: (last.saturating_sub(REPORTED_MAX as u64) + 1..=last)
                .filter_map(entry)
                .collect(),
            locks: service.locks(if details { LOCKS_MAX } else { 0 }),
            ..Report::default()
        }
    }
}
