//! A node's files on a real disk.

use super::super::host::driver::Clock;
use super::journal::Storage;
use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind, Read, Seek, Write};
use std::path::{Path, PathBuf};
use synod::base::Micros;

pub struct Files {
    journal: PathBuf,
    /// The file that gets the writes.
    current: Option<File>,
    /// Keeps a second process away, and has the journal's mark.
    lock: File,
    /// The times of the last two syncs. One slow sync does not make a slow disk.
    syncs: [Micros; 2],
}

impl Files {
    /// Takes the files of the journal at this path.
    pub fn open(journal: &Path) -> io::Result<Files> {
        let journal = std::path::absolute(journal)?;
        let missing = journal.ancestors().skip(1).take_while(|folder| !folder.exists());
        for folder in missing.collect::<Vec<_>>().into_iter().rev() {
            fs::create_dir_all(folder)?;
            sync_name(folder)?;
        }
        let lock = File::options()
            .read(true)
            .write(true)
            .create(true)
            .truncate(false)
            .open(journal.with_extension("lock"))?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => io::Error::other("another process uses this file"),
            TryLockError::Error(error) => error,
        })?;
        Ok(Files { journal, current: None, lock, syncs: [Micros(u64::MAX); 2] })
    }

    fn draft(&self) -> PathBuf {
        self.journal.with_extension("draft")
    }

    fn current(&mut self) -> &mut File {
        self.current.as_mut().expect("a journal begins with a draft")
    }
}

impl Storage for Files {
    fn read(&mut self) -> io::Result<Option<Vec<u8>>> {
        match fs::read(&self.journal) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            result => result.map(Some),
        }
    }

    fn create_draft(&mut self) -> io::Result<()> {
        self.current = Some(File::create(self.draft())?);
        Ok(())
    }

    fn append(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.current().write_all(bytes)
    }

    fn sync(&mut self) -> io::Result<()> {
        let clock = Clock::start();
        self.current().sync_data()?;
        self.syncs = [clock.now(), self.syncs[0]];
        Ok(())
    }

    fn read_mark(&mut self) -> io::Result<Vec<u8>> {
        let mut mark = Vec::new();
        self.lock.rewind()?;
        self.lock.read_to_end(&mut mark).map(|_| mark)
    }

    fn write_mark(&mut self, mark: &[u8]) -> io::Result<()> {
        self.lock.rewind()?;
        self.lock.write_all(mark)
    }

    fn keep_copy(&mut self) -> io::Result<String> {
        let bytes = fs::read(&self.journal)?;
        // The name depends on the content, so a node that is restarted again and again does not fill the disk.
        let copy = self.journal.with_extension(format!("{:08x}.copy", crc32fast::hash(&bytes)));
        self.create_draft()?;
        self.append(&bytes)?;
        self.sync()?;
        fs::rename(self.draft(), &copy)?;
        sync_name(&copy).map(|()| copy.display().to_string())
    }

    fn sync_time(&self) -> Micros {
        self.syncs[0].min(self.syncs[1])
    }

    fn rename_draft(&mut self) -> io::Result<()> {
        fs::rename(self.draft(), &self.journal)
    }

    fn sync_folder(&mut self) -> io::Result<()> {
        sync_name(&self.journal)
    }
}

/// Syncs the folder that lists `path`. Windows cannot sync a folder.
fn sync_name(path: &Path) -> io::Result<()> {
    match path.parent() {
        Some(folder) if cfg!(unix) => File::open(folder)?.sync_all(),
        _ => Ok(()),
    }
}
