//! Tells the logs of a Raft from histories, and finds those in a folder. A long log is never read into memory.

use super::check;
use super::files::{self, in_file, name_of};
use super::folder::history_in;
use super::raft_watch::Watched;
use clap::ArgMatches;
use std::cell::Cell;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use synod::check::raft::{self, Input, decode};
use synod::check::unpacked_start;
use synod::check::workloads::Folder;
use synod_harness::recording;

/// The name for `--model`.
pub const MODEL: &str = "raft";

/// So many bytes at the start of a file may show that it is a log. The second try is for much other output.
const STARTS: [usize; 2] = [64 << 10, 2 << 20];
/// So much of a pipe is kept, because a history may still follow.
const PIPE_BYTES_MAX: u64 = 32 << 20;

/// What a file is checked as.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Content {
    History,
    Log,
    Both,
}

pub fn is_model(args: &ArgMatches) -> bool {
    args.get_one::<String>("model").is_some_and(|model| model == MODEL)
}

/// Only `--model raft` leaves out a check: another model says what the history is about, and nothing about the states.
pub fn content_of(args: &ArgMatches, bytes: &[u8]) -> Content {
    if recording::is_recording(bytes) {
        return Content::History;
    }
    if is_model(args) {
        return Content::Log;
    }
    let Some(text) =
        decode("", bytes).ok().filter(|text| raft::is_log(text) || raft::is_testers(text))
    else {
        return Content::History;
    };
    let is_history =
        raft::has_invocation(&text) || check::judge(args, bytes.into(), None, false).is_ok();
    match is_history {
        true if raft::has_whole_state(&text) => Content::Both,
        false if !args.contains_id("model") => Content::Log,
        _ => Content::History,
    }
}

/// Whether the start of a longer file shows that it is a log. Its last line is cut, which would spoil a history.
fn starts_as_log(args: &ArgMatches, start: &[u8]) -> bool {
    let start = unpacked_start(start, start.len());
    let lines = &start[..start.iter().rposition(|byte| *byte == b'\n').unwrap_or(0)];
    (is_model(args) || decode("", lines).is_ok_and(|text| raft::has_whole_state(&text)))
        && content_of(args, lines) == Content::Log
}

/// A file, a folder or a pipe that the user has named.
pub struct Source {
    pub path: PathBuf,
    pub content: Content,
    /// The files of a folder of logs, or else the one file.
    pub files: Vec<PathBuf>,
    /// What has been read of that file, and the rest of a pipe.
    pub bytes: Option<Vec<u8>>,
    rest: Cell<Option<Box<dyn Read>>>,
    /// Whether it is a pipe that is too long to keep.
    pub is_read_once: bool,
}

impl Source {
    fn new(path: &Path, content: Content, files: Vec<PathBuf>) -> Source {
        let (path, rest) = (path.to_owned(), Cell::default());
        Source { path, content, files, bytes: None, rest, is_read_once: false }
    }

    pub fn of_bytes(args: &ArgMatches, path: &Path, file: &Path, bytes: Vec<u8>) -> Source {
        let source = Source::new(path, content_of(args, &bytes), vec![file.to_owned()]);
        Source { bytes: Some(bytes), ..source }
    }

    /// A folder of logs, or a long log. `None` for all else.
    pub fn unread(args: &ArgMatches, path: &Path) -> Result<Option<Source>, String> {
        if path.is_dir() {
            return Ok(logs_in(args, path)?.map(|files| Source::new(path, Content::Log, files)));
        }
        let is_log = |size: &usize| {
            let start = files::bytes_at_start(path, *size as u64);
            start.len() == *size && starts_as_log(args, &start)
        };
        let is_long_log = check::is_kept(path) && STARTS.iter().any(is_log);
        Ok(is_long_log.then(|| Source::new(path, Content::Log, vec![path.to_owned()])))
    }

    /// Reads as much as tells what it is. With `may_read_once`, a long log in a pipe is not kept.
    pub fn open(args: &ArgMatches, path: &Path, may_read_once: bool) -> Result<Source, String> {
        if let Some(source) = Source::unread(args, path)? {
            return Ok(source);
        }
        let file = history_in(path)?;
        if check::is_kept(&file) {
            return Ok(Source::of_bytes(args, path, &file, files::read(&file)?));
        }
        let (mut bytes, rest) = files::read_start(&file, 0)?;
        let mut rest: Box<dyn Read> = Box::new(Watched::new(rest));
        let unread = |error| files::why_unread(&file, &error);
        rest.by_ref().take(PIPE_BYTES_MAX).read_to_end(&mut bytes).map_err(unread)?;
        if may_read_once
            && bytes.len() as u64 == PIPE_BYTES_MAX
            && starts_as_log(args, &bytes[..STARTS[1]])
        {
            let source = Source::new(path, Content::Log, vec![file]);
            let rest = Cell::new(Some(rest));
            return Ok(Source { bytes: Some(bytes), rest, is_read_once: true, ..source });
        }
        if bytes.len() as u64 == PIPE_BYTES_MAX {
            rest.read_to_end(&mut bytes).map_err(unread)?;
        }
        Ok(Source::of_bytes(args, path, &file, bytes))
    }

    /// Frees what can be read again.
    pub fn forget(mut self) -> Source {
        self.bytes.take_if(|_| self.files.iter().all(|file| check::is_kept(file)));
        self
    }

    pub fn inputs(&self) -> impl Iterator<Item = Input<'_>> {
        let is_optional = self.path.is_dir() && self.content == Content::Log;
        self.files.iter().map(move |file| Input {
            name: name_of(file),
            is_optional,
            open: Box::new(move || match &self.bytes {
                Some(bytes) => {
                    Ok(Box::new(bytes.chain(self.rest.take().unwrap_or(Box::new(io::empty())))))
                }
                None => Ok(Box::new(File::open(file)?)),
            }),
        })
    }
}

/// The files of a folder, if it is one of logs. A folder with a history is that of a test, unless the user asks for its states.
fn logs_in(args: &ArgMatches, folder: &Path) -> Result<Option<Vec<PathBuf>>, String> {
    if !is_model(args) && (args.contains_id("model") || history_in(folder).is_ok()) {
        return Ok(None);
    }
    // The other files of a test may repeat the nodes' lines.
    let of_nodes = Some(folder.join("node-logs")).filter(|it| it.is_dir());
    let mut files = Vec::new();
    add_files(of_nodes.as_deref().unwrap_or(folder), &mut files)?;
    let is_history = |file: &PathBuf| {
        file.file_name().and_then(|it| it.to_str()).is_some_and(Folder::is_history)
    };
    let is_log = |file: &PathBuf| {
        let start = files::bytes_at_start(file, STARTS[1] as u64);
        !raft::is_source(&name_of(file))
            && decode("", &unpacked_start(&start, STARTS[1])).is_ok_and(|text| raft::is_log(&text))
    };
    let has_logs = is_model(args) || !files.iter().any(is_history) && files.iter().any(is_log);
    Ok(has_logs.then_some(files))
}

/// Adds the files in and below a folder, with run_2 before run_10. It skips hidden ones, and links to folders, which may loop.
fn add_files(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let mut entries = entries.map_err(|error| in_file(folder, error))?;
    entries.retain(|it| !it.file_name().as_encoded_bytes().starts_with(b"."));
    entries.sort_by_cached_key(|it| (it.file_name().len(), it.file_name()));
    for path in entries.iter().map(fs::DirEntry::path) {
        if path.is_file() {
            files.push(path);
        } else if path.is_dir() && !path.is_symlink() {
            add_files(&path, files)?;
        }
    }
    Ok(())
}
