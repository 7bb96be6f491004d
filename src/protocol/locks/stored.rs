//! Encodes a lock table for the snapshots of a real node. The table's own JSON is made for the page, and cannot be read
//! back. Use this module with `#[serde(with = "…")]`.
//!
//! Each lock stands with the sessions that hold it or wait for it. Expired sessions hold nothing, and are left out. So are
//! the protected resources, which a real node does not offer.

use super::{Hold, Lock, LockTable, Mode, Place, Session, Wait, Waiter};
use crate::base::{ClientId, Micros};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::sync::Arc;

#[derive(Serialize, Deserialize)]
struct StoredTable {
    token: u64,
    sessions: Vec<StoredSession>,
}

#[derive(Serialize, Deserialize)]
struct StoredSession {
    client: ClientId,
    ttl_ms: Micros,
    opened: u64,
    renewed: u64,
    holds: Vec<StoredHold>,
    wait: Option<StoredWait>,
}

#[derive(Serialize, Deserialize)]
struct StoredHold {
    lock: Arc<str>,
    mode: Mode,
    count: u32,
    token: u64,
}

#[derive(Serialize, Deserialize)]
struct StoredWait {
    lock: Arc<str>,
    mode: Mode,
    newcomer: bool,
    index: u64,
    serial: u64,
    timeout_ms: Option<Micros>,
}

/// Writes the table.
///
/// # Errors
/// Those of the serializer.
pub fn serialize<S: Serializer>(table: &LockTable, serializer: S) -> Result<S::Ok, S::Error> {
    let store = |(client, session): (ClientId, &Session)| {
        let hold = |lock: &Arc<str>| {
            let Hold { mode, count, token, .. } = *table.lock(lock)?.hold_of(client)?;
            Some(StoredHold { lock: Arc::clone(lock), mode, count, token })
        };
        let wait = session.wait.clone().map(|Wait { lock, place, mode, serial, timeout }| {
            let Place { newcomer, index } = place;
            StoredWait { lock, mode, newcomer, index, serial, timeout_ms: timeout }
        });
        let holds = session.holds.iter().filter_map(hold).collect();
        let Session { ttl: ttl_ms, opened, renewed, .. } = *session;
        StoredSession { client, ttl_ms, opened, renewed, holds, wait }
    };
    let sessions = table.sessions().filter(|(_, session)| !session.expired).map(store).collect();
    StoredTable { token: table.token, sessions }.serialize(serializer)
}

/// Reads the table.
///
/// # Errors
/// Those of the deserializer.
pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<LockTable, D::Error> {
    let StoredTable { token, mut sessions } = StoredTable::deserialize(deserializer)?;
    let mut table = LockTable { token, ..LockTable::default() };
    // The holders of a lock are sorted by client.
    sessions.sort_by_key(|session| session.client);
    for StoredSession { client, ttl_ms: ttl, opened, renewed, holds, wait } in sessions {
        let mut session = Session { ttl, opened, renewed, ..Session::default() };
        for StoredHold { lock, mode, count, token } in holds {
            let holders = &mut table.locks.entry(&lock, Lock::default).holders;
            holders.push(Hold { client, mode, count, token });
            session.holds.push(lock);
        }
        if let Some(StoredWait { lock, mode, newcomer, index, serial, timeout_ms }) = wait {
            let place = Place { newcomer, index };
            let queue = &mut table.locks.entry(&lock, Lock::default).queue;
            queue.insert(place, Waiter { client, serial, mode });
            session.wait = Some(Wait { lock, place, mode, serial, timeout: timeout_ms });
        }
        table.sessions.entry(&client, || session);
    }
    Ok(table)
}
