//! When a cluster gives up on a node.

use std::time::Duration;

/// A node that exceeds one of these is killed, and an event says why.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The CPU time that a node may use while a line of output is expected.
    pub spin: Duration,
    /// The longest line of standard output. Longer lines of the log are split.
    pub line_bytes: usize,
    /// How much a node may print at once. Time and input let it print more.
    pub burst_bytes: usize,
    /// The resident memory of each process. A cluster lowers it if its nodes would fill the machine.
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

impl Limits {
    pub(crate) fn fit_to_machine(self, node_count: usize) -> Self {
        let Ok(mut system) = sysinfo::System::new() else { return self };
        system.refresh_memory();
        let share = system.total_memory() / 2 / node_count.max(1) as u64;
        Self { memory_bytes: self.memory_bytes.min(share.max(MEMORY_SHARE_MIN)), ..self }
    }
}

/// Each node needs four open files. The usual limit is too low for a large cluster on each core.
#[cfg(unix)]
pub fn allow_more_open_files() {
    use nix::sys::resource::{Resource, getrlimit, setrlimit};
    if let Ok((soft, hard)) = getrlimit(Resource::RLIMIT_NOFILE) {
        // macOS refuses more than 10,240. If this fails, starting a node reports the lack of files.
        let _ = setrlimit(Resource::RLIMIT_NOFILE, soft.max(hard.min(10_240)), hard);
    }
}

/// A correct Java program can need this much.
const MEMORY_SHARE_MIN: u64 = 768 << 20;
/// The most tasks of one node: threads in virtual time, processes in real time.
pub const TASKS_MAX: usize = 4000;
