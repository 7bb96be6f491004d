//! One running node, and the threads that serve its pipes.

use super::{group::Group, usage::ProcessTable};
use crate::event::{EventKind, Flood};
use crate::limits::{Limits, TASKS_MAX};
use crate::lines::{Lines, Stream};
use std::io::{self, PipeWriter, Read, Write};
use std::process::{Child, Command};
use std::sync::mpsc::{self, Sender, SyncSender};
use std::{collections::BTreeSet, thread, time::Duration};

/// What a node printed. No bytes mean that the stream has ended.
pub struct Chunk {
    /// The `serial` of the node.
    pub serial: u64,
    pub stream: Stream,
    pub bytes: Vec<u8>,
}

pub struct Node {
    /// Each start has another one.
    pub serial: u64,
    pub lines: Lines,
    child: Child,
    group: Option<Group>,
    family: BTreeSet<u32>,
    input: Sender<String>,
    /// The input that waits while the node is paused.
    held_input: Option<String>,
    open_streams: usize,
    exited_at: Option<Duration>,
    /// The time and the used CPU time at the last check.
    checked: (Duration, Duration),
    /// How long it has computed since output was expected.
    busy: Option<Duration>,
    has_printed: bool,
}

impl Node {
    pub fn start(
        mut command: Command,
        serial: u64,
        lines: Lines,
        chunks: &SyncSender<Chunk>,
    ) -> io::Result<Self> {
        let (reader, mut writer) = io::pipe()?;
        let (input, queue) = mpsc::channel::<String>();
        thread::Builder::new()
            .spawn(move || queue.iter().try_for_each(|text| writer.write_all(text.as_bytes())))?;
        command.stdin(reader);
        command.stdout(forward(serial, Stream::Output, chunks.clone())?);
        command.stderr(forward(serial, Stream::Log, chunks.clone())?);
        let (group, child) = Group::spawn(&mut command)?;
        Ok(Self {
            serial,
            lines,
            family: BTreeSet::from([child.id()]),
            child,
            group: Some(group),
            input,
            held_input: None,
            open_streams: 2,
            exited_at: None,
            checked: Default::default(),
            busy: None,
            has_printed: false,
        })
    }

    pub fn send(&mut self, text: String) {
        self.lines.on_input();
        match &mut self.held_input {
            Some(held) => held.push_str(&text),
            // This fails if the node has closed its input.
            None => drop(self.input.send(text)),
        }
    }

    pub fn expect_output(&mut self) {
        self.busy.get_or_insert_default();
    }

    /// Windows cannot stop a process, so there only the input waits.
    pub fn set_paused(&mut self, is_paused: bool) {
        #[cfg(unix)]
        if let Some(group) = &self.group {
            group.set_paused(is_paused);
        }
        if is_paused {
            self.held_input.get_or_insert_default();
        } else if let Some(held) = self.held_input.take() {
            let _ = self.input.send(held);
        }
    }

    pub fn on_chunk(&mut self, chunk: &Chunk) {
        if chunk.bytes.is_empty() {
            self.open_streams -= 1;
        } else if chunk.stream == Stream::Output {
            self.busy = None;
            self.has_printed = true;
        }
    }

    pub fn update_family(&mut self, table: &ProcessTable) {
        table.update_family(&mut self.family);
        #[cfg(unix)]
        if let Some(group) = &mut self.group {
            group.set_members(self.family.iter().copied());
        }
    }

    /// Returns the node's last event, if it has ended or exceeds a limit.
    pub fn check(
        &mut self,
        table: &mut ProcessTable,
        limits: &Limits,
        now: Duration,
    ) -> Option<EventKind> {
        if let Ok(Some(status)) = self.child.try_wait() {
            self.group = None;
            let is_late = now > *self.exited_at.get_or_insert(now) + LAST_LINES_TIMEOUT;
            return (self.open_streams == 0 || is_late).then_some(EventKind::Exit(status));
        }
        let usage = table.usage(&self.family);
        let (time, cpu) = std::mem::replace(&mut self.checked, (now, usage.cpu));
        if let Some(busy) = &mut self.busy {
            *busy += usage.cpu.saturating_sub(cpu).min(now - time);
        }
        // Before its first output, a program may be loading or compiling itself.
        let spin = limits.spin * if self.has_printed { 1 } else { 3 };
        if usage.memory_bytes > limits.memory_bytes {
            Some(EventKind::Memory { bytes: usage.memory_bytes })
        } else if self.family.len() > TASKS_MAX {
            Some(EventKind::Flood(Flood::Threads))
        } else {
            (self.busy > Some(spin)).then_some(EventKind::Spinning)
        }
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.group = None;
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns a pipe whose contents arrive as chunks.
fn forward(serial: u64, stream: Stream, chunks: SyncSender<Chunk>) -> io::Result<PipeWriter> {
    let (mut reader, writer) = io::pipe()?;
    thread::Builder::new().spawn(move || {
        let mut buffer = vec![0; 1 << 16];
        loop {
            let length = match reader.read(&mut buffer) {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                result => result.unwrap_or(0),
            };
            let bytes = buffer[..length].to_vec();
            if chunks.send(Chunk { serial, stream, bytes }).is_err() || length == 0 {
                return;
            }
        }
    })?;
    Ok(writer)
}

/// How long the pipes of a node may stay open after its exit.
const LAST_LINES_TIMEOUT: Duration = Duration::from_secs(1);
