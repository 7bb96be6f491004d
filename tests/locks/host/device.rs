//! A disk that loses what was not synced.

use super::commands::locks::journal::Storage;
use std::cell::RefCell;
use std::io;
use std::rc::Rc;
use synod::base::{Draws, Micros};

#[derive(Default)]
pub struct File {
    pub bytes: Vec<u8>,
    synced: usize,
}

#[derive(Default)]
pub struct State {
    /// The last one gets the writes.
    files: Vec<File>,
    /// The file that has the journal's name, and the one that has it after a power cut.
    named: Option<usize>,
    named_on_device: Option<usize>,
    /// The marks since the last power cut. Any of them may be the one on the device, or a mix of two.
    pub marks: Vec<Vec<u8>>,
    /// After this many further operations, each one fails.
    pub fuse: Option<u64>,
    pub syncs: u64,
    pub sync_time: Micros,
    pub copies: Vec<Vec<u8>>,
    /// Whether there is no room for a copy.
    pub is_full: bool,
}

#[derive(Clone, Default)]
pub struct Device(pub Rc<RefCell<State>>);

impl Device {
    pub fn with(bytes: &[u8]) -> Device {
        let files = vec![File { bytes: bytes.to_vec(), synced: bytes.len() }];
        let state = State { files, named: Some(0), named_on_device: Some(0), ..State::default() };
        Device(Rc::new(RefCell::new(state)))
    }

    pub fn journal(&self) -> Vec<u8> {
        self.clone().read().unwrap().unwrap()
    }

    /// Puts another file in the journal's place, or none. The mark stays.
    pub fn replace_journal(&self, bytes: Option<&[u8]>) {
        let state = &mut *self.0.borrow_mut();
        state.named = bytes.map(|bytes| {
            state.files.push(File { bytes: bytes.to_vec(), synced: bytes.len() });
            state.files.len() - 1
        });
        state.named_on_device = state.named;
    }

    /// Mostly, all that was not synced is lost. Sometimes a part of it stays, or the new name does.
    pub fn cut_power(&self, rng: &mut Draws) {
        let state = &mut *self.0.borrow_mut();
        if rng.between(0, 3) > 0 {
            state.named = state.named_on_device;
        }
        state.named_on_device = state.named;
        let kept = rng.between(0, state.marks.len() as u64) as usize;
        let mut mark = state.marks.get(kept).cloned();
        if let Some((old, new)) = mark.as_mut().zip(state.marks.last()) {
            let point = rng.between(0, 2 * new.len() as u64) as usize;
            old.iter_mut().zip(new).skip(point).for_each(|(old, new)| *old = *new);
        }
        state.marks = mark.into_iter().collect();
        let Some(File { bytes, synced }) = state.named.map(|named| &mut state.files[named]) else {
            return;
        };
        let point = rng.between(*synced as u64, bytes.len() as u64) as usize;
        match rng.between(0, 5) {
            0 => bytes.truncate(point),
            1 => bytes[point..].fill(0),
            2 => bytes[*synced..point].fill(0),
            _ => bytes.truncate(*synced),
        }
        *synced = bytes.len();
    }

    /// A fault of the disk: the journal loses synced records, or a part of one. The first record stays.
    pub fn cut_journal(&self, rng: &mut Draws) {
        let state = &mut *self.0.borrow_mut();
        let File { bytes, synced } = &mut state.files[state.named.unwrap()];
        let ends = Vec::from_iter((1..bytes.len()).filter(|end| bytes[end - 1] == b'\n'));
        if !ends.is_empty() {
            *synced = ends[rng.between(0, ends.len() as u64 - 1) as usize];
            *synced += 30 * rng.between(0, 1) as usize;
            bytes.truncate(*synced);
        }
    }

    fn operate(&self, operation: impl FnOnce(&mut State)) -> io::Result<()> {
        let state = &mut *self.0.borrow_mut();
        if let Some(left) = &mut state.fuse {
            *left = left.checked_sub(1).ok_or_else(|| io::Error::other("the node has crashed"))?;
        }
        operation(state);
        Ok(())
    }
}

impl Storage for Device {
    fn read(&mut self) -> io::Result<Option<Vec<u8>>> {
        let state = self.0.borrow();
        Ok(state.named.map(|named| state.files[named].bytes.clone()))
    }

    fn create_draft(&mut self) -> io::Result<()> {
        self.operate(|state| state.files.push(File::default()))
    }

    fn append(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.operate(|state| state.files.last_mut().unwrap().bytes.extend(bytes))
    }

    fn sync(&mut self) -> io::Result<()> {
        self.operate(|state| {
            let file = state.files.last_mut().unwrap();
            file.synced = file.bytes.len();
            state.syncs += 1;
        })
    }

    fn read_mark(&mut self) -> io::Result<Vec<u8>> {
        Ok(self.0.borrow().marks.last().cloned().unwrap_or_default())
    }

    fn write_mark(&mut self, mark: &[u8]) -> io::Result<()> {
        self.operate(|state| state.marks.push(mark.to_vec()))
    }

    fn keep_copy(&mut self) -> io::Result<String> {
        let (journal, state) = (self.journal(), &mut *self.0.borrow_mut());
        if state.is_full {
            return Err(io::ErrorKind::StorageFull.into());
        }
        state.copies.push(journal);
        Ok(format!("copy-{}", state.copies.len()))
    }

    fn sync_time(&self) -> Micros {
        self.0.borrow().sync_time
    }

    fn rename_draft(&mut self) -> io::Result<()> {
        self.operate(|state| state.named = Some(state.files.len() - 1))
    }

    fn sync_folder(&mut self) -> io::Result<()> {
        self.operate(|state| state.named_on_device = state.named)
    }
}
