//! Keeps a node's term, vote, snapshot and log in one file that survives a power cut.
//!
//! Each line is a record: its length and the CRC-32 of its JSON, both as eight hexadecimal digits, and then the JSON. The
//! first record is a [`Start`], and each later one a [`Change`]. A node syncs after each record, so a crash can tear only
//! the last one. With each snapshot the node writes a new file, and renames it to the old one.
//!
//! A file that has lost its end looks like a torn one, and an older copy looks whole. But the node has promised what is missing.
//! So the journal numbers its rewrites, and after each sync the node notes that number and the file's length in a [`Mark`]
//! outside it. A mark that is ahead of its journal means a lost disk. The mark is not synced, so a power cut may leave an older
//! one, none, or a mix of two. A mix could be ahead, so the mark is a record with a checksum too.
//!
//! Version 1 has no identity, and its requests have no parent. Version 2 has no floor. Version 3 has no numbers.

use super::super::host::change::Change;
use super::super::host::wire::StoredSnapshot;
use super::command::Command;
use super::identity::Identity;
use super::service::Service;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::io;
use synod::base::{Micros, NodeId};
use synod::protocol::raft::{Disk, Position};

/// The version of the records.
const VERSION: u32 = 4;
/// The bytes before a record's JSON.
const HEAD: usize = 18;

/// The error for a journal that its node cannot use again. The caller knows it by its kind, and adds the advice.
pub fn needs_repair(cause: String) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, cause)
}

/// What a journal needs of the file system.
pub trait Storage {
    /// The journal, if there is one.
    fn read(&mut self) -> io::Result<Option<Vec<u8>>>;
    /// Begins an empty draft. All later writes go to that file.
    fn create_draft(&mut self) -> io::Result<()>;
    fn append(&mut self, bytes: &[u8]) -> io::Result<()>;
    /// Waits until the device has all writes.
    fn sync(&mut self) -> io::Result<()>;
    /// Makes the draft the journal.
    fn rename_draft(&mut self) -> io::Result<()>;
    /// Waits until the device has the new name.
    fn sync_folder(&mut self) -> io::Result<()>;
    /// The last mark, an earlier one, or nothing of use.
    fn read_mark(&mut self) -> io::Result<Vec<u8>>;
    /// Overwrites the mark, which always has the same length. It does not wait for the device.
    fn write_mark(&mut self, mark: &[u8]) -> io::Result<()>;
    /// Copies the journal to the device, and leaves earlier copies as they are. Returns the name of the copy.
    fn keep_copy(&mut self) -> io::Result<String>;
    /// How long a sync takes at present.
    fn sync_time(&self) -> Micros;
}

/// A node's place in its cluster.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seat {
    pub node: NodeId,
    pub nodes: usize,
}

#[derive(Serialize, Deserialize)]
struct Start {
    version: u32,
    seat: Seat,
    /// The number of the rewrite that has made this file. It is above those of the earlier file and of the mark.
    #[serde(default)]
    rewrite: u64,
    /// It is here once the node knows that it is committed.
    identity: Option<Identity>,
    /// The log position that the node must reach before it stands for election (see `survey.rs`).
    /// `None` until all other nodes have answered.
    floor: Option<Position>,
    snapshot: Option<StoredSnapshot<Service>>,
    state: Change<Command>,
}

/// The part of a [`Start`] that all versions have.
#[derive(Deserialize)]
struct Versioned {
    version: u32,
}

/// How far a journal has come. Marks compare by number first, and then by length.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Mark {
    rewrite: u64,
    length: usize,
}

impl Mark {
    /// The lowest mark stands for one that is torn or missing.
    fn read(bytes: &[u8], journal: &[u8]) -> Mark {
        // Up to version 3, a mark has only the length, and then the CRC-32 of its journal's first record.
        let older = || number_at(bytes, 0).filter(|_| number_at(bytes, 9) == number_at(journal, 9));
        let numbers = first_record(bytes).and_then(|(json, _)| parse(json).ok());
        let (rewrite, length) = numbers.unwrap_or_else(|| (0, older().unwrap_or(0) as usize));
        Mark { rewrite, length }
    }

    /// What is wrong with a journal that has come only as far as `found`.
    fn loss(self, found: Mark) -> Option<String> {
        (self > found).then(|| match self.rewrite == found.rewrite {
            true => format!("has lost its last {} bytes", self.length - found.length),
            false => "is older than the one that this node wrote last".to_owned(),
        })
    }
}

pub struct Journal<S> {
    storage: S,
    seat: Seat,
    saved: Disk<Service>,
    identity: Option<Identity>,
    floor: Option<Position>,
    mark: Mark,
}

/// What a file holds.
#[derive(Default)]
struct Stored {
    disk: Disk<Service>,
    identity: Option<Identity>,
    floor: Option<Position>,
    /// The length of a torn last record.
    torn: usize,
    /// Where its whole records end.
    end: Mark,
}

impl<S: Storage> Journal<S> {
    /// Opens the journal, or creates it. It calls `warn` before it drops anything, and if there is no journal.
    pub fn open(mut storage: S, seat: Seat, warn: impl FnOnce(String)) -> io::Result<Journal<S>> {
        let bytes = storage.read()?;
        let mark = Mark::read(&storage.read_mark()?, bytes.as_deref().unwrap_or_default());
        let stored = bytes.map(|bytes| replay(&bytes, seat)).transpose()?;
        match stored.as_ref().map(|stored| (stored.torn, mark.loss(stored.end))) {
            None => warn("has no journal, and starts empty".to_owned()),
            Some((0, None)) => {}
            Some((torn, None)) => warn(format!(
                "drops the last {torn} bytes of its journal, which are no whole record"
            )),
            Some((_, Some(loss))) if seat.nodes == 1 => {
                return Err(io::Error::other(format!(
                    "the file {loss}, and no other node has the missing grants. To go on without them, \
                    stop all holders of locks, and delete the file beside it that ends in .lock"
                )));
            }
            Some((_, Some(loss))) => warn(format!("has a journal that {loss}")),
        }
        let Stored { disk, identity, floor, end, .. } = stored.unwrap_or_default();
        // Without a floor, the node asks the others what it may have promised.
        let (floor, mark) = (floor.filter(|_| mark <= end), mark.max(end));
        let mut journal = Journal { storage, seat, saved: Disk::default(), identity, floor, mark };
        // This drops a torn record. It also syncs a record that a killed process has written but not synced.
        journal.rewrite(disk)?;
        Ok(journal)
    }

    pub fn identity(&self) -> Option<Identity> {
        self.identity
    }

    pub fn floor(&self) -> Option<Position> {
        self.floor
    }

    pub fn sync_time(&self) -> Micros {
        self.storage.sync_time()
    }

    pub fn keep_copy(&mut self) -> io::Result<String> {
        self.storage.keep_copy()
    }

    /// What the device has.
    pub fn saved(&self) -> &Disk<Service> {
        &self.saved
    }

    /// Returns when the device has `disk`. After an error the file's end is unknown, so the node must stop.
    pub fn save(
        &mut self,
        disk: Disk<Service>,
        identity: Option<Identity>,
        floor: Option<Position>,
    ) -> io::Result<()> {
        let covered = |disk: &Disk<Service>| disk.snapshot.as_ref().map(|snapshot| snapshot.last);
        let is_named = self.identity.is_none() && identity.is_some();
        if is_named || floor != self.floor || covered(&disk) != covered(&self.saved) {
            (self.identity, self.floor) = (self.identity.or(identity), floor);
            return self.rewrite(disk);
        }
        if let Some(change) = Change::between(&self.saved, &disk) {
            let length = self.mark.length + self.write(&change)?;
            self.set_mark(Mark { length, ..self.mark })?;
            self.saved = disk;
        }
        Ok(())
    }

    fn rewrite(&mut self, disk: Disk<Service>) -> io::Result<()> {
        let snapshot = disk.snapshot.as_ref().map(StoredSnapshot::from);
        let rewrite = self.mark.rewrite + 1;
        self.storage.create_draft()?;
        let length = self.write(&Start {
            version: VERSION,
            seat: self.seat,
            rewrite,
            identity: self.identity,
            floor: self.floor,
            snapshot,
            state: Change::whole(&disk),
        })?;
        self.storage.rename_draft()?;
        self.storage.sync_folder()?;
        self.set_mark(Mark { rewrite, length })?;
        self.saved = disk;
        Ok(())
    }

    /// Returns the record's length.
    fn write(&mut self, content: &impl Serialize) -> io::Result<usize> {
        let record = record_of(&serde_json::to_string(content)?);
        self.storage.append(record.as_bytes())?;
        self.storage.sync().map(|()| record.len())
    }

    fn set_mark(&mut self, mark: Mark) -> io::Result<()> {
        self.mark = mark;
        let json = format!("[{:20},{:20}]", mark.rewrite, mark.length);
        self.storage.write_mark(record_of(&json).as_bytes())
    }
}

fn record_of(json: &str) -> String {
    let (length, sum) = (HEAD + json.len() + 1, crc32fast::hash(json.as_bytes()));
    format!("{length:08x} {sum:08x} {json}\n")
}

fn replay(bytes: &[u8], seat: Seat) -> io::Result<Stored> {
    let mut records = Vec::new();
    let mut rest = bytes;
    while let Some((json, after)) = first_record(rest) {
        records.push(json);
        rest = after;
    }
    // The first record was synced before the file got its name.
    let Some((first, later)) = records.split_first().filter(|_| is_torn(rest)) else {
        return Err(needs_repair(format!("line {} is damaged", records.len() + 1)));
    };
    let Versioned { version } = parse(first)?;
    if !(1..=VERSION).contains(&version) {
        return Err(io::Error::other(format!(
            "the file has version {version}, and this program reads versions up to {VERSION}"
        )));
    }
    let start: Start = parse(first)?;
    if start.seat != seat {
        let Seat { node, nodes } = start.seat;
        return Err(io::Error::other(format!(
            "the file belongs to node {node} of {nodes}, and this is node {} of {}",
            seat.node, seat.nodes
        )));
    }
    let changes = [Ok(start.state)].into_iter().chain(later.iter().map(|json| parse(json)));
    let snapshot = start.snapshot.map(StoredSnapshot::into_snapshot);
    let changes = changes.collect::<Result<Vec<_>, _>>()?;
    if let Some(before) = changes.windows(2).position(|pair| !pair[0].leads_to(&pair[1])) {
        return Err(needs_repair(format!(
            "the file is damaged: a record is missing before line {}",
            before + 2
        )));
    }
    let disk = Change::replay(snapshot, changes);
    let end = Mark { rewrite: start.rewrite, length: bytes.len() - rest.len() };
    // An older journal without entries may be that of a node which had just lost its disk.
    let older = (version < 3 && disk.log.last_index() > 0).then(Position::default);
    let floor = start.floor.or(older);
    Ok(Stored { disk, identity: start.identity, floor, torn: rest.len(), end })
}

fn parse<T: DeserializeOwned>(json: &[u8]) -> io::Result<T> {
    serde_json::from_slice(json)
        .map_err(|error| io::Error::other(format!("a record is damaged: {error}")))
}

/// The eight digits at `start`.
fn number_at(bytes: &[u8], start: usize) -> Option<u32> {
    u32::from_str_radix(str::from_utf8(bytes.get(start..start + 8)?).ok()?, 16).ok()
}

/// The JSON of the first record, if that is intact, and the bytes after it.
fn first_record(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (record, rest) = bytes.split_at_checked(number_at(bytes, 0)? as usize)?;
    let json = record.get(HEAD..)?.strip_suffix(b"\n")?;
    (number_at(record, 9)? == crc32fast::hash(json)).then_some((json, rest))
}

/// Whether a crash can have made `rest` of one record: its end is missing, or zeros stand for a part of it.
fn is_torn(rest: &[u8]) -> bool {
    let length = number_at(rest, 0).map_or(usize::MAX, |length| length as usize);
    let fits = rest.len() <= length;
    let rest = &rest[..rest.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1)];
    let is_cut = rest.len() < length && !rest.ends_with(b"\n");
    let is_one_line = !rest.strip_suffix(b"\n").unwrap_or(rest).contains(&b'\n');
    fits && is_one_line && (is_cut || rest.contains(&0))
}
