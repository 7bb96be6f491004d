//! Finds the processes of a node, and measures what they use.

use std::{collections::BTreeSet, time::Duration};
use sysinfo::{Pid, Process, ProcessRefreshKind, ProcessesToUpdate, System};

/// The system's list of processes.
pub struct ProcessTable(System);

impl Default for ProcessTable {
    fn default() -> Self {
        Self(System::new().expect("sysinfo supports Linux, macOS and Windows"))
    }
}

pub struct Usage {
    pub cpu: Duration,
    /// Of the largest process.
    pub memory_bytes: u64,
}

impl ProcessTable {
    pub fn refresh(&mut self) {
        let parents = ProcessRefreshKind::nothing().without_tasks();
        self.0.refresh_processes_specifics(ProcessesToUpdate::All, true, parents);
    }

    /// Removes the processes that have ended, and adds the descendants of the others.
    pub fn update_family(&self, family: &mut BTreeSet<u32>) {
        family.retain(|id| self.0.process(Pid::from_u32(*id)).is_some());
        let mut has_grown = true;
        while has_grown {
            has_grown = false;
            for (pid, process) in self.0.processes() {
                if process.parent().is_some_and(|parent| family.contains(&parent.as_u32())) {
                    has_grown |= family.insert(pid.as_u32());
                }
            }
        }
    }

    pub fn usage(&mut self, family: &BTreeSet<u32>) -> Usage {
        let pids: Vec<_> = family.iter().copied().map(Pid::from_u32).collect();
        let figures = ProcessRefreshKind::nothing().without_tasks().with_cpu().with_memory();
        self.0.refresh_processes_specifics(ProcessesToUpdate::Some(&pids), true, figures);
        let processes = || pids.iter().filter_map(|pid| self.0.process(*pid));
        Usage {
            cpu: Duration::from_millis(processes().map(Process::accumulated_cpu_time).sum()),
            memory_bytes: processes().map(Process::memory).max().unwrap_or(0),
        }
    }
}
