//! The operator's requests to remove rooms. Each is a file in the relay's folder, with the ids of the rooms.
//!
//! Only the process that has locked the folder may erase a room. A running relay keeps the logs of open rooms in memory, and their
//! members count on its sequence numbers. It deletes a request's file to confirm it.

use crate::frames::RoomId;
use crate::store::Store;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use tempfile::Builder;

const EXTENSION: &str = "removal";

/// A request that its sender waits for. Dropping it withdraws it.
pub struct Request {
    path: PathBuf,
    /// Its lock ends with this process. So a later relay ignores the request of a command that was interrupted.
    _file: File,
}

impl Request {
    pub fn post(folder: &Path, rooms: impl Iterator<Item = RoomId>) -> io::Result<Request> {
        let mut draft = Builder::new().prefix("").rand_bytes(16).tempfile_in(folder)?;
        // The relay may run as another user than this command.
        #[cfg(unix)]
        draft.as_file().set_permissions(std::os::unix::fs::PermissionsExt::from_mode(0o644))?;
        draft.write_all(&rooms.flatten().collect::<Vec<_>>())?;
        draft.as_file().lock_shared()?;
        let path = draft.path().with_extension(EXTENSION);
        Ok(Request { _file: draft.persist(&path)?, path })
    }

    pub fn is_done(&self) -> io::Result<bool> {
        self.path.try_exists().map(|exists| !exists)
    }
}

impl Drop for Request {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.path);
    }
}

/// Carries out the waiting requests, and reports each removed room. A request that fails stays, for the next call.
pub fn serve(store: &mut Store, mut on_removed: impl FnMut(&RoomId)) {
    let paths = fs::read_dir(store.folder()).into_iter().flatten().flatten().map(|it| it.path());
    for path in paths.filter(|path| path.extension().is_some_and(|it| it == EXTENSION)) {
        let Ok(rooms) = rooms_in(&path) else { continue };
        if store.remove(&rooms).is_ok() {
            rooms.iter().for_each(&mut on_removed);
            let _ = fs::remove_file(path);
        }
    }
}

/// Returns no rooms if the sender no longer waits.
fn rooms_in(request: &Path) -> io::Result<Vec<RoomId>> {
    let (mut file, mut bytes) = (File::open(request)?, Vec::new());
    if file.try_lock().is_err() {
        file.read_to_end(&mut bytes)?;
    }
    Ok(bytes.as_chunks().0.to_vec())
}
