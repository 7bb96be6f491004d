//! Limits what the nodes send and log, so that a storm of messages ends the test before it fills the memory.

use super::{Abort, AbortKind};
use crate::plan::Settings;
use crate::recording::{ActorId, LogLine};
use crate::text::excerpt;
use crate::time::{SECOND, seconds};

const MESSAGES_A_SECOND_MAX: usize = 50_000;
const MESSAGE_BYTES_MAX: usize = 1 << 30;
const LOG_BYTES_MAX: usize = 256 << 20;
/// About what a message or a line needs in memory besides its text.
const OVERHEAD_BYTES: usize = 80;

#[derive(Default)]
pub struct Traffic {
    pub logs: Vec<LogLine>,
    log_bytes: usize,
    message_bytes: usize,
    second: u64,
    messages_this_second: usize,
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
        if self.second != now / SECOND {
            (self.second, self.messages_this_second) = (now / SECOND, 0);
        }
        self.messages_this_second += 1;
        self.message_bytes += line.len() + OVERHEAD_BYTES;
        // A wasteful but correct program may repeat every operation on every link within a second.
        let limit = MESSAGES_A_SECOND_MAX + operations * (10 + settings.nodes.len().pow(2));
        let abort = if self.messages_this_second > limit {
            let headline = format!(
                "The nodes flood the network: over {limit} messages within a second, at {}.",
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
        let count = self.messages_this_second;
        if self.has_warned || count < MESSAGES_A_SECOND_MAX / 10 || count < 500 * operations {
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
