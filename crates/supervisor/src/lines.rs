//! Cuts what a node prints into lines, and notices a flood.

use crate::event::{Event, EventKind, Flood};
use crate::limits::Limits;
use std::{collections::VecDeque, mem, time::Duration};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    Output,
    Log,
}

pub struct Lines {
    node: usize,
    limits: Limits,
    /// For each stream, the bytes after the last line end.
    unfinished: [Vec<u8>; 2],
    /// A leaky bucket: printing fills it, time and input drain it.
    burst_bytes: usize,
    drained_at: Duration,
}

impl Lines {
    pub fn new(node: usize, limits: Limits) -> Self {
        let unfinished = Default::default();
        Self { node, limits, unfinished, burst_bytes: 0, drained_at: Duration::ZERO }
    }

    /// Adds an event for each line that `bytes` completes.
    pub fn push(
        &mut self,
        stream: Stream,
        bytes: &[u8],
        time: Duration,
        events: &mut VecDeque<Event>,
    ) -> Result<(), Flood> {
        let elapsed = time.saturating_sub(mem::replace(&mut self.drained_at, time)).min(DRAIN_TIME);
        let drained = self.limits.burst_bytes as u128 * elapsed.as_nanos() / DRAIN_TIME.as_nanos();
        self.burst_bytes = self.burst_bytes.saturating_sub(drained as usize);
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            let line = &mut self.unfinished[stream as usize];
            line.extend_from_slice(piece);
            self.burst_bytes += piece.len() + PIECE_BYTES;
            let is_long = line.len() > self.limits.line_bytes;
            let is_flood = self.burst_bytes > self.limits.burst_bytes;
            match stream {
                Stream::Output if is_long => return Err(Flood::LongLine),
                Stream::Output if is_flood => return Err(Flood::Output),
                Stream::Log if is_flood => return Err(Flood::Log),
                _ if is_long || piece.ends_with(b"\n") => events.push_back(self.take(stream, time)),
                _ => {}
            }
        }
        Ok(())
    }

    pub fn on_input(&mut self) {
        self.burst_bytes = self.burst_bytes.saturating_sub(self.limits.burst_bytes / DRAIN_INPUTS);
    }

    /// Adds the rest of the log, and then the node's last event.
    pub fn finish(&mut self, kind: EventKind, time: Duration, events: &mut VecDeque<Event>) {
        if !self.unfinished[Stream::Log as usize].is_empty() {
            events.push_back(self.take(Stream::Log, time));
        }
        events.push_back(Event { time, node: self.node, kind });
    }

    pub fn unfinished_output(&self) -> String {
        String::from_utf8_lossy(&self.unfinished[Stream::Output as usize]).into_owned()
    }

    fn take(&mut self, stream: Stream, time: Duration) -> Event {
        let bytes = &mut self.unfinished[stream as usize];
        let end = bytes.iter().rposition(|byte| !b"\r\n".contains(byte)).map_or(0, |last| last + 1);
        let kind = match stream {
            Stream::Output => EventKind::Output(String::from_utf8_lossy(&bytes[..end]).into()),
            Stream::Log => EventKind::Log(bytes[..end].to_vec()),
        };
        bytes.clear();
        Event { time, node: self.node, kind }
    }
}

/// Each line or part of a line counts this much more, because short lines also cause work.
const PIECE_BYTES: usize = 256;
/// A full bucket is empty after this time, or after this many lines of input.
const DRAIN_TIME: Duration = Duration::from_secs(8);
const DRAIN_INPUTS: usize = 1000;
