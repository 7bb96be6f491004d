//! Asks the system who descends from whom.
//!
//! Linux lists each thread's children in /proc, so the cost of a search does not depend on the machine's other processes.
//! Elsewhere, and on a Linux that is built without those lists, each search begins with a scan of all processes.

use std::ffi::OsString;
use std::fs;
use sysinfo::{
    Pid, Process, ProcessRefreshKind, ProcessStatus, ProcessesToUpdate, System, UpdateKind,
};

pub struct Processes {
    system: System,
    pub has_lists: bool,
}

impl Processes {
    pub fn new() -> Processes {
        let has_lists = fs::exists(format!("/proc/{0}/task/{0}/children", std::process::id()));
        let system = System::new().expect("sysinfo supports Linux, macOS and Windows");
        Processes { system, has_lists: has_lists.unwrap_or(false) }
    }

    /// Begins a search.
    pub fn scan(&mut self) {
        if !self.has_lists {
            self.refresh(ProcessesToUpdate::All, UpdateKind::OnlyIfNotSet);
        }
    }

    fn refresh(&mut self, which: ProcessesToUpdate, environment: UpdateKind) {
        let fields = ProcessRefreshKind::nothing().without_tasks().with_environ(environment);
        self.system.refresh_processes_specifics(which, true, fields);
    }

    /// The process, unless it has ended.
    pub fn running(&mut self, id: Pid) -> Option<&Process> {
        self.refresh(ProcessesToUpdate::Some(&[id]), UpdateKind::Never);
        self.get(id).filter(|process| process.status() != ProcessStatus::Zombie)
    }

    pub fn environment(&mut self, id: Pid) -> &[OsString] {
        if self.has_lists {
            self.refresh(ProcessesToUpdate::Some(&[id]), UpdateKind::OnlyIfNotSet);
        }
        self.get(id).map_or(&[], Process::environ)
    }

    /// Asks for the programs, arguments and variables of these processes. An `exec` may have changed them.
    pub fn describe(&mut self, ids: &[Pid]) {
        let fields = ProcessRefreshKind::nothing().without_tasks().with_exe(UpdateKind::Always);
        let fields = fields.with_cmd(UpdateKind::Always).with_environ(UpdateKind::Always);
        self.system.refresh_processes_specifics(ProcessesToUpdate::Some(ids), true, fields);
    }

    /// What is known of a process, without asking again.
    pub fn get(&self, id: Pid) -> Option<&Process> {
        self.system.process(id)
    }

    /// When a process has started. That tells it from a later one with the same id.
    pub fn start_of(&mut self, id: Pid) -> Option<u64> {
        if !cfg!(target_os = "linux") {
            return self.running(id).map(Process::start_time);
        }
        // `sysinfo` would round to seconds. This is field 22, in ticks. Field 2 is a name in brackets, which may have any bytes.
        let stat = fs::read(format!("/proc/{id}/stat")).ok()?;
        String::from_utf8_lossy(&stat).rsplit(')').next()?.split(' ').nth(20)?.parse().ok()
    }

    pub fn children(&self, id: Pid) -> Vec<Pid> {
        if self.has_lists {
            return listed_children(id);
        }
        let all = self.system.processes().values();
        all.filter(|it| it.parent() == Some(id)).map(Process::pid).collect()
    }

    /// The processes among which the orphans of `reaper` are.
    pub fn orphans(&self, reaper: Pid) -> Vec<Pid> {
        match self.has_lists {
            true => listed_children(reaper),
            false => self.system.processes().keys().copied().collect(),
        }
    }
}

fn listed_children(id: Pid) -> Vec<Pid> {
    let threads = fs::read_dir(format!("/proc/{id}/task")).into_iter().flatten().flatten();
    let lists = threads.flat_map(|thread| fs::read_to_string(thread.path().join("children")));
    lists.collect::<String>().split_whitespace().flat_map(str::parse).collect()
}

/// Makes this process the parent of each descendant whose parent ends. The caller must then poll [`reap`].
pub fn adopt_orphans() -> bool {
    #[cfg(target_os = "linux")]
    return nix::sys::prctl::set_child_subreaper(true).is_ok();
    #[cfg(not(target_os = "linux"))]
    false
}

/// Removes the adopted processes that end, as `init` would. Other code waits for the children in `spared`. Never returns.
pub async fn reap(spared: [Option<u32>; 3]) {
    #[cfg(unix)]
    if let Ok(mut ends) = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::child()) {
        use nix::sys::wait::{WaitPidFlag, waitpid};
        loop {
            let children = listed_children(Pid::from_u32(std::process::id()));
            for id in
                children.iter().map(|id| id.as_u32()).filter(|id| !spared.contains(&Some(*id)))
            {
                let _ = waitpid(nix::unistd::Pid::from_raw(id as i32), Some(WaitPidFlag::WNOHANG));
            }
            ends.recv().await;
        }
    }
    std::future::pending().await
}
