//! Lists and removes rooms for the operator, whether a relay runs or not.

use crate::frames::RoomId;
use crate::limits::Limits;
use crate::removals::{self, Request};
use crate::store::{self, Store};
use std::error::Error;
use std::path::Path;
use std::thread;
use std::time::Duration;

const POLL_PERIOD: Duration = Duration::from_millis(50);
/// A relay may be busy with rewriting its database.
const REMOVAL_TIMEOUT: Duration = Duration::from_secs(30);
/// A request ends with the room that reaches this size. The relay confirms no write while it erases.
const REQUEST_BYTES: u64 = 32 << 20;

/// A room in a relay's folder.
#[derive(Clone, Debug)]
pub struct StoredRoom {
    /// The hash of the room's keys.
    pub id: RoomId,
    /// The size of its log.
    pub bytes: u64,
    /// Whether the relay removes it by itself, as it does a lecture.
    pub expires: bool,
    /// The seconds since its last write.
    pub idle_seconds: u64,
}

impl StoredRoom {
    /// Returns the room's name, as in the path of its WebSocket.
    pub fn name(&self) -> String {
        hex::encode(self.id)
    }
}

/// Returns the rooms in a relay's folder, from the oldest last write to the newest.
///
/// # Errors
/// The folder has no database that this version can read.
pub fn list_rooms(folder: &Path) -> Result<Vec<StoredRoom>, String> {
    store::list(folder).map_err(|error| format!("{}: {error}", folder.display()))
}

/// Removes rooms from a relay's folder. Their links keep working: a writer who has a copy creates the room again.
///
/// # Errors
/// The folder cannot be written, or the relay that uses it does not confirm. Some rooms may have been removed.
pub fn remove_rooms(folder: &Path, mut rooms: &[StoredRoom]) -> Result<(), String> {
    while !rooms.is_empty() {
        let mut bytes = 0;
        let last = rooms.iter().position(|room| {
            bytes += room.bytes;
            bytes >= REQUEST_BYTES
        });
        let (some, rest) = rooms.split_at(last.map_or(rooms.len(), |last| last + 1));
        remove(folder, some).map_err(|error| format!("{}: {error}", folder.display()))?;
        rooms = rest;
    }
    Ok(())
}

fn remove(folder: &Path, rooms: &[StoredRoom]) -> Result<(), Box<dyn Error>> {
    let request = Request::post(folder, rooms.iter().map(|room| room.id))?;
    for _ in 0..REMOVAL_TIMEOUT.as_millis() / POLL_PERIOD.as_millis() {
        if let Some(mut store) = Store::open_if_free(folder, Limits::default())? {
            removals::serve(&mut store, |_| {});
            return request.is_done()?.then_some(()).ok_or("the rooms cannot be removed".into());
        }
        thread::sleep(POLL_PERIOD);
        if request.is_done()? {
            return Ok(());
        }
    }
    Err("the relay that uses this folder has not confirmed the removal. It may be an older version. \
        Stop it, and try again."
        .into())
}
