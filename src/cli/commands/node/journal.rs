//! Keeps a node's term, vote and log in a file, with one line of JSON for each change.
//!
//! The file survives a killed process. It may not survive a power cut, because the node does not wait for the device.

use super::store::Store;
use super::wire::LogEntry;
use serde::{Deserialize, Serialize};
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;
use synod::base::NodeId;
use synod::protocol::raft::Disk;

#[derive(Serialize, Deserialize)]
struct Change {
    term: u64,
    vote: Option<NodeId>,
    /// The number of earlier entries that stay in the log. `entries` follow them.
    kept: u64,
    entries: Vec<LogEntry>,
}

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
        let (mut saved, mut entries) = (Disk::default(), Vec::new());
        for change in serde_json::Deserializer::from_slice(&bytes[..complete]).into_iter() {
            let change: Change = change?;
            (saved.term, saved.vote) = (change.term, change.vote);
            entries.truncate(change.kept as usize);
            entries.extend(change.entries);
        }
        saved.log = entries.into_iter().map(LogEntry::into_entry).collect();
        file.set_len(complete as u64)?;
        file.seek(SeekFrom::End(0))?;
        Ok(Journal { file, saved })
    }

    pub fn saved(&self) -> &Disk<Store> {
        &self.saved
    }

    /// Appends the difference between the saved state and `disk`.
    pub fn save(&mut self, disk: Disk<Store>) -> io::Result<()> {
        let Disk { term, vote, ref log, .. } = disk;
        let old = &self.saved;
        let last = log.last_index();
        let kept =
            (1..=last).rfind(|index| log.chain_at(*index) == old.log.chain_at(*index)).unwrap_or(0);
        let same_log = kept == last && kept == old.log.last_index();
        if same_log && (term, vote) == (old.term, old.vote) {
            return Ok(());
        }
        let entries = log.entries(kept + 1, last).map(LogEntry::from).collect();
        let mut line = serde_json::to_vec(&Change { term, vote, kept, entries })?;
        line.push(b'\n');
        self.file.write_all(&line)?;
        self.saved = disk;
        Ok(())
    }
}
