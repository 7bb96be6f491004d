//! A pipe of which the supervisor keeps both ends.

use nix::fcntl::{FcntlArg, OFlag, fcntl};
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use std::io::{self, PipeReader, PipeWriter, Write};
use std::{collections::VecDeque, os::fd::AsFd};

pub struct Pipe {
    pub reader: PipeReader,
    pub id: FileId,
    writer: PipeWriter,
    /// What did not fit yet.
    backlog: VecDeque<u8>,
}

/// A device and an inode.
pub type FileId = (u64, u64);

impl Pipe {
    pub fn new() -> io::Result<Self> {
        let (reader, writer) = io::pipe()?;
        fcntl(&writer, FcntlArg::F_SETFL(OFlag::O_NONBLOCK))?;
        Ok(Self { id: file_id(&reader)?, reader, writer, backlog: VecDeque::new() })
    }

    pub fn push(&mut self, bytes: &[u8]) {
        self.backlog.extend(bytes);
    }

    /// Moves bytes from the backlog into the pipe. Returns whether any fitted.
    pub fn flush(&mut self) -> bool {
        if self.backlog.is_empty() {
            return false;
        }
        let count = self.writer.write(self.backlog.make_contiguous()).unwrap_or(0);
        self.backlog.drain(..count);
        count > 0
    }

    pub fn is_readable(&self) -> bool {
        poll(&mut [PollFd::new(self.reader.as_fd(), PollFlags::POLLIN)], PollTimeout::ZERO) == Ok(1)
    }

    pub fn is_blocking(&self) -> bool {
        fcntl(&self.reader, FcntlArg::F_GETFL).is_ok_and(|it| it & OFlag::O_NONBLOCK.bits() == 0)
    }
}

pub fn file_id(file: impl AsFd) -> nix::Result<FileId> {
    nix::sys::stat::fstat(file).map(|status| (status.st_dev, status.st_ino))
}
