//! When a cluster gives up on a node.

use std::time::Duration;

/// A node that exceeds one of these is killed, and an event says why.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The CPU time that a node may use after an input without printing anything.
    pub spin: Duration,
    /// The longest line of standard output. Longer lines of the log are split.
    pub line_bytes: usize,
    /// How much a node may print at once. Time and input let it print more.
    pub burst_bytes: usize,
    /// The resident memory of each process.
    pub memory_bytes: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            spin: Duration::from_secs(3),
            line_bytes: 16 << 20,
            burst_bytes: 64 << 20,
            memory_bytes: 2 << 30,
        }
    }
}

/// The most tasks of one node: threads in virtual time, processes in real time.
pub const TASKS_MAX: usize = 4000;
