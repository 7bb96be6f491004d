//! The requests and responses of the real service. Clients send and receive them as JSON, and the log stores the requests.

use super::service::Service;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use synod::base::{ClientId, Micros};
use synod::protocol::locks::{Mode, NAME_MAX, TTL_MAX};

/// The name of a lock or of a client.
pub type Name = Arc<str>;

pub const DEFAULT_TTL_MS: u64 = 10_000;
/// The leader checks leases with each heartbeat, so it could not keep to a much shorter one.
const TTL_MIN_MS: u64 = 100;
const WAIT_MAX_MS: u64 = 365 * 24 * 3_600_000;

/// A request for a lock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Wish {
    pub client: Name,
    pub lock: Name,
    #[serde(default)]
    pub mode: Mode,
    #[serde(default = "default_ttl_ms")]
    pub ttl_ms: u64,
    /// The longest time in the queue. There is no limit without it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_ms: Option<u64>,
    /// A client that keeps its locks until this one has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent: Option<Name>,
}

/// Snapshots store the digest of the log, and nodes compare it. So an entry of version 1 must keep its hash.
impl Hash for Wish {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.client, &self.lock, self.mode, self.ttl_ms, self.wait_ms).hash(state);
        self.parent.iter().for_each(|parent| parent.hash(state));
    }
}

fn default_ttl_ms() -> u64 {
    DEFAULT_TTL_MS
}

/// A lock that a client has got.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Grant {
    pub client: Name,
    pub lock: Name,
    pub token: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Command {
    Acquire(Wish),
    Renew(Grant),
    Release(Grant),
    Status,
    /// The two timeouts that the leader proposes, with the fields that the lock table gives them.
    Expire {
        client: ClientId,
        renewed: u64,
    },
    EndWait {
        client: ClientId,
        serial: u64,
    },
    /// A leader proposes the cluster's identity.
    Name(u64),
}

impl Command {
    /// Checks the limits that do not depend on the state.
    pub fn check(&self) -> Result<(), String> {
        let (Command::Acquire(Wish { client, lock, .. })
        | Command::Renew(Grant { client, lock, .. })
        | Command::Release(Grant { client, lock, .. })) = self
        else {
            return Ok(());
        };
        let parent = if let Command::Acquire(wish) = self { wish.parent.as_ref() } else { None };
        for (field, name) in
            [("client", client), ("lock", lock), ("parent", parent.unwrap_or(client))]
        {
            if !(1..=NAME_MAX).contains(&name.len()) {
                let bytes = name.len();
                return Err(format!(
                    "the {field}'s name has {bytes} bytes; 1 to {NAME_MAX} are allowed"
                ));
            }
        }
        let longest = TTL_MAX.0 / 1_000;
        match self {
            Command::Acquire(wish) if !(TTL_MIN_MS..=longest).contains(&wish.ttl_ms) => {
                Err(format!("`ttl_ms` must be from {TTL_MIN_MS} to {longest}"))
            }
            Command::Acquire(wish) if wish.wait_ms > Some(WAIT_MAX_MS) => {
                Err("a wait can be limited to a year at most".to_owned())
            }
            _ => Ok(()),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum Response {
    /// The answer to an acquire and to a renewal.
    Held {
        token: u64,
        ttl_ms: u64,
    },
    /// The client is in the queue, and must repeat its request to stay there.
    Waiting {
        waiting: bool,
    },
    Released {
        released: bool,
    },
    Status {
        locks: Vec<LockStatus>,
    },
    Refused {
        error: Refusal,
        message: String,
    },
    /// A status whose list is made only when it is written. That takes long, so the core leaves it to another thread.
    #[serde(serialize_with = "write_status", skip_deserializing)]
    Table(Box<Service>),
}

fn write_status<S: Serializer>(service: &Service, serializer: S) -> Result<S::Ok, S::Error> {
    Response::Status { locks: service.locks(usize::MAX) }.serialize(serializer)
}

impl Response {
    pub const WAITING: Response = Response::Waiting { waiting: true };

    pub fn held(token: u64, ttl: Micros) -> Response {
        Response::Held { token, ttl_ms: ttl.0 / 1_000 }
    }

    pub fn refused(error: Refusal, message: impl Into<String>) -> Response {
        Response::Refused { error, message: message.into() }
    }
}

/// Why the service refuses a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    Busy,
    TimedOut,
    Deadlock,
    /// The client does not hold the lock, or its lease has ended while it waited.
    Lost,
    /// A limit on clients, locks or queues is reached.
    Limit,
    BadRequest,
    NotFound,
    TooLarge,
    WrongSecret,
    Forbidden,
    /// The request may have had its effect. The client should repeat it.
    Unavailable,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct LockStatus {
    pub lock: Name,
    pub holders: Vec<Party>,
    pub queue: Vec<Party>,
}

/// A client that holds a lock, or waits for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Party {
    pub client: Name,
    pub mode: Mode,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub token: Option<u64>,
}

// The core words its facts with these. A real node prints none of them.

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

impl fmt::Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}
