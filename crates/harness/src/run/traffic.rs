//! Limits what the nodes send and log, so that a storm of messages ends the test before it fills the memory.

use super::{Abort, AbortKind};
use crate::plan::Settings;
use crate::recording::{ActorId, LogLine};
use crate::text::excerpt;
use crate::time::{SECOND, seconds};

/// Lengths of time, each with the most messages in it. The short one ends a fast flood early.
const WINDOWS: [(u64, usize); 2] = [(SECOND, 50_000), (SECOND / 5, 10_000)];
/// The number of messages within a second that causes a warning.
const WARNING_MIN: usize = 5000;
const MESSAGE_BYTES_MAX: usize = 1 << 30;
const LOG_BYTES_MAX: usize = 256 << 20;
/// About what a message or a line needs in memory besides its text.
const OVERHEAD_BYTES: usize = 80;

#[derive(Default)]
pub struct Traffic {
    pub logs: Vec<LogLine>,
    log_bytes: usize,
    message_bytes: usize,
    /// For each of `WINDOWS`: the number of the current window, and its messages so far.
    counts: [(u64, usize); 2],
    has_warned: bool,
}

impl Traffic {
    /// Counts a node's message. The limit grows with the number of operations that clients have begun.
    pub fn count(
        &mut self,
        now: u64,
        node: usize,
        line: &str,
        settings: &Settings,
        operations: usize,
    ) -> Result<(), Abort> {
        self.message_bytes += line.len() + OVERHEAD_BYTES;
        // A wasteful but correct program may repeat every operation on every link at once.
        let allowance = operations.max(5) * (10 + settings.nodes.len().pow(2));
        let mut exceeded = None;
        for ((length, most), (window, count)) in WINDOWS.into_iter().zip(&mut self.counts) {
            if *window != now / length {
                (*window, *count) = (now / length, 0);
            }
            *count += 1;
            if *count > most + allowance {
                exceeded = Some((length, most + allowance));
            }
        }
        let abort = if let Some((length, limit)) = exceeded {
            let headline = format!(
                "The nodes flood the network: over {limit} messages within {}, at {}.",
                seconds(length),
                seconds(now)
            );
            Abort::new(AbortKind::Excess, None, headline).invalid_if(operations > 0).with(
                "Look for a loop that sends without end, or for nodes that pass on what they have already seen.",
            )
        } else if self.message_bytes > MESSAGE_BYTES_MAX {
            let headline = format!(
                "The nodes sent over {} GB of messages, which is more than Synod records.",
                MESSAGE_BYTES_MAX >> 30
            );
            Abort::new(AbortKind::Excess, None, headline)
                .with("Send less, or lower --rate or --time-limit.")
        } else {
            return Ok(());
        };
        Err(abort.with(format!(
            "The last one came from {}: {}",
            settings.nodes[node],
            excerpt(line)
        )))
    }

    /// Says once that a flood may have begun. It can take a slow program a while to reach the limit.
    pub fn early_warning(&mut self, operations: usize, line: &str) -> Option<String> {
        let [(_, count), _] = self.counts;
        if self.has_warned || count < WARNING_MIN || count < 500 * operations {
            return None;
        }
        self.has_warned = true;
        Some(format!(
            "Warning: the nodes sent {count} messages within a second, which makes this run slow. They may be passing messages round in a circle, such as {}",
            excerpt(line)
        ))
    }

    /// Keeps a line of standard error. Returns whether older lines had to make room for it.
    pub fn log(&mut self, time: u64, node: usize, text: String) -> bool {
        self.log_bytes += text.len() + OVERHEAD_BYTES;
        self.logs.push(LogLine { time, node: node as ActorId, text: text.into() });
        let is_full = self.log_bytes > LOG_BYTES_MAX;
        if is_full {
            let dropped = self.logs.drain(..self.logs.len() / 2);
            self.log_bytes -= dropped.map(|line| line.text.len() + OVERHEAD_BYTES).sum::<usize>();
        }
        is_full
    }
}
