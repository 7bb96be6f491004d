//! Keeps a node's term, vote and log in a file, with one line of JSON for each change.
//!
//! The file survives a killed process. It may not survive a power cut, because the node does not wait for the device.

use super::super::host::change::Change;
use super::store::Store;
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;
use synod::base::NodeId;
use synod::protocol::raft::Disk;

pub struct Journal {
    file: File,
    saved: Disk<Store>,
}

impl Journal {
    /// Opens the journal of `node` in `folder`, or creates it.
    pub fn open(folder: &Path, node: NodeId) -> io::Result<Journal> {
        let path = folder.join(format!("raft-{node}.jsonl"));
        fs::create_dir_all(folder)
            .and_then(|()| {
                File::options().read(true).write(true).create(true).truncate(false).open(&path)
            })
            .and_then(Journal::replay)
            .map_err(|error| io::Error::other(format!("{}: {error}", path.display())))
    }

    fn replay(mut file: File) -> io::Result<Journal> {
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes)?;
        // A kill may have cut the last line short. The node has sent no message that relies on that line.
        let complete = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
        let changes = serde_json::Deserializer::from_slice(&bytes[..complete]).into_iter();
        let saved = Change::replay(None, changes.collect::<Result<_, _>>()?);
        file.set_len(complete as u64)?;
        file.seek(SeekFrom::End(0))?;
        Ok(Journal { file, saved })
    }

    pub fn saved(&self) -> &Disk<Store> {
        &self.saved
    }

    /// Appends the difference between the saved state and `disk`.
    pub fn save(&mut self, disk: Disk<Store>) -> io::Result<()> {
        let Some(change) = Change::between(&self.saved, &disk) else { return Ok(()) };
        let mut line = serde_json::to_vec(&change)?;
        line.push(b'\n');
        self.file.write_all(&line)?;
        self.saved = disk;
        Ok(())
    }
}
