//! Keeps a tracer and its children on one core. They take turns, and waking another core is slow.

use nix::sched::{CpuSet, sched_getaffinity, sched_getcpu, sched_setaffinity};
use nix::unistd::Pid;
use std::sync::Mutex;

/// While it exists, the calling thread and what it starts stay on one core.
pub struct Affinity {
    core: usize,
    before: CpuSet,
}

impl Affinity {
    /// Takes the core with the fewest clusters, and of those the current one.
    pub fn pin() -> Option<Self> {
        let (before, current) = (sched_getaffinity(THIS_THREAD).ok()?, sched_getcpu().ok()?);
        let mut taken = TAKEN.lock().ok()?;
        let core = (0..CpuSet::count())
            .filter(|core| before.is_set(*core) == Ok(true))
            .min_by_key(|core| (taken.iter().filter(|it| *it == core).count(), *core != current))?;
        let mut set = CpuSet::new();
        set.set(core).and_then(|()| sched_setaffinity(THIS_THREAD, &set)).ok()?;
        taken.push(core);
        Some(Self { core, before })
    }
}

impl Drop for Affinity {
    fn drop(&mut self) {
        let _ = sched_setaffinity(THIS_THREAD, &self.before);
        if let Ok(mut taken) = TAKEN.lock()
            && let Some(place) = taken.iter().position(|core| *core == self.core)
        {
            taken.swap_remove(place);
        }
    }
}

/// The core of each cluster in this process.
static TAKEN: Mutex<Vec<usize>> = Mutex::new(Vec::new());
const THIS_THREAD: Pid = Pid::from_raw(0);
