//! The facts that the lock table reports.

use super::op::{Mode, write_cycle};
use crate::base::{Class, ClientId, DescribeFacts, FactInfo, Schema};
use crate::protocol::machine;
use serde::Serialize;
use std::sync::Arc;

/// A fact of the lock manager. Every replica reports it when it applies the entry. The page shows
/// only the leader's facts.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts, Schema)]
#[schemars(rename = "LockFact")]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    /// A client starts a session.
    #[describe(Quiet, name = "session_opened")]
    Opened {
        /// The client.
        client: ClientId,
    },
    /// A client waits for a lock.
    #[describe(Step)]
    Queued {
        /// The lock.
        lock: Arc<str>,
        /// The client.
        client: ClientId,
        /// The request's serial.
        serial: u64,
        /// The lock mode.
        mode: Mode,
        /// The client already shares the lock, so it waits ahead of others.
        upgrade: bool,
    },
    /// A client gets a lock, or upgrades a shared lock.
    #[describe(Decision)]
    Granted {
        /// The lock.
        lock: Arc<str>,
        /// The client.
        client: ClientId,
        /// The request's serial.
        serial: u64,
        /// The fencing token.
        token: u64,
        /// The lock mode.
        mode: Mode,
    },
    /// A client acquires a lock that it already holds.
    #[describe(Step)]
    Reentered {
        /// The lock.
        lock: Arc<str>,
        /// The client.
        client: ClientId,
        /// How often it holds it now.
        count: u32,
    },
    /// A client releases a lock once.
    #[describe(Step)]
    Released {
        /// The lock.
        lock: Arc<str>,
        /// Who held it.
        client: ClientId,
        /// How often it still holds it.
        left: u32,
        /// The client that asked; null if the session expired.
        by: Option<ClientId>,
    },
    /// A client stops waiting without getting the lock.
    #[describe(Step)]
    WaitEnded {
        /// The lock.
        lock: Arc<str>,
        /// The client.
        client: ClientId,
        /// The request's serial.
        serial: u64,
        /// The reason.
        why: WaitEnd,
    },
    /// Clients wait for each other in a cycle.
    #[describe(Change)]
    Deadlock {
        /// The cycle, from the client whose request closed it.
        cycle: Arc<[ClientId]>,
        /// The client that is refused.
        victim: ClientId,
    },
    /// A session expires because its client did not renew it in time.
    #[describe(Change)]
    Expired {
        /// The client.
        client: ClientId,
    },
    /// A protected resource accepts a write.
    #[describe(Step)]
    Written {
        /// The resource.
        resource: Arc<str>,
        /// Who wrote.
        client: ClientId,
        /// The token.
        token: u64,
        /// The value.
        value: i64,
    },
    /// A protected resource refuses a write.
    #[describe(Change)]
    WriteRefused {
        /// The resource.
        resource: Arc<str>,
        /// Who wanted to write.
        client: ClientId,
        /// The token.
        token: u64,
        /// The newest token it has seen.
        newest: u64,
    },
}

/// Why a wait ended without a grant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[serde(rename_all = "snake_case")]
pub enum WaitEnd {
    /// The request's timeout has passed.
    TimedOut,
    /// The client is the victim of a deadlock.
    Deadlock,
    /// The client's session expired.
    Expired,
    /// The client has sent another request.
    GivenUp,
}

impl machine::Fact for Fact {
    const FACTS: &'static [FactInfo] = Fact::FACTS;

    fn kind(&self) -> &'static str {
        self.info().name
    }

    fn class(&self) -> Class {
        self.info().class
    }

    #[allow(clippy::too_many_lines)] // one arm a fact, each a sentence
    fn sentence(&self) -> String {
        match self {
            Fact::Opened { client } => format!("Client {client} starts a session"),
            Fact::Queued { lock, client, mode, upgrade, .. } => {
                let what = match (mode, upgrade) {
                    (_, true) => ", to be its only holder",
                    (Mode::Shared, false) => " to share it",
                    (Mode::Exclusive, false) => "",
                };
                format!("Client {client} waits for lock {lock}{what}")
            }
            Fact::Granted { lock, client, token, mode, .. } => {
                let how = match mode {
                    Mode::Exclusive => "",
                    Mode::Shared => " to share",
                };
                format!("Lock {lock} is granted to client {client}{how}, token {token}")
            }
            Fact::Reentered { lock, client, count } => {
                format!("Client {client} now holds lock {lock} {count} times")
            }
            Fact::Released { lock, client, left, by } => released(lock, *client, *left, *by),
            Fact::WaitEnded { lock, client, why, .. } => {
                let why = match why {
                    WaitEnd::TimedOut => "the wait timed out",
                    WaitEnd::Deadlock => "it is the victim of a deadlock",
                    WaitEnd::Expired => "its session has expired",
                    WaitEnd::GivenUp => "it has sent another request",
                };
                format!("Client {client} no longer waits for lock {lock}: {why}")
            }
            Fact::Deadlock { cycle, victim } => {
                let mut text = "Deadlock: ".to_owned();
                // Writing to a `String` cannot fail.
                let _ = write_cycle(cycle, &mut text);
                format!("{text}. Victim: client {victim}")
            }
            Fact::Expired { client } => {
                format!(
                    "The session of client {client} has expired: the service did not hear from it in time"
                )
            }
            Fact::Written { resource, client, token, value } => {
                format!("Client {client} writes {value} to {resource} under token {token}")
            }
            Fact::WriteRefused { resource, client, token, newest } => format!(
                "Resource {resource} refuses the write of client {client}: its token {token} is \
                 older than {newest}"
            ),
        }
    }
}

fn released(lock: &str, client: ClientId, left: u32, by: Option<ClientId>) -> String {
    match (left, by) {
        (0, None) => format!("Client {client} loses lock {lock} with its session"),
        (0, Some(by)) if by == client => format!("Client {client} releases lock {lock}"),
        (0, Some(by)) => format!("Client {by} releases lock {lock}, which client {client} holds"),
        (left, _) => {
            let times = if left == 1 { "once" } else { "several times" };
            format!("Client {client} releases lock {lock}, but still holds it {times}")
        }
    }
}
