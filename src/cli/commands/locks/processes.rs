//! Stops a command that has lost its lock.
//!
//! The command stays in the user's process group, so that it can read the terminal. So no single signal reaches all its
//! descendants, and this module looks for them. It finds most by their parents. An orphan is a member in three cases:
//!
//! - It was found before its parent ended. An id alone does not show that, because the system gives it out again.
//! - On Linux, `run` adopts it. That proves enough, unless `run` may also adopt strangers: it may have inherited children, as
//!   after `logger & exec synod locks run …`, or be the first process of a container.
//! - It has the client's name in a variable that it has inherited. The watchdog relies on that.

use super::super::console;
use super::super::text::Text;
use super::descent::{Processes, adopt_orphans};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{self, Write};
use std::process::{self, Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, mem, thread};
use sysinfo::{Pid, Process, Signal};

/// The hidden subcommand of the watchdog.
pub const WATCHDOG: &str = "watchdog";
/// The command gets the name of its client in this variable.
pub const CLIENT_VARIABLE: &str = "SYNOD_LOCK_CLIENT";
/// This one also has the clients of all commands around it.
pub const MARKS_VARIABLE: &str = "SYNOD_LOCK_CLIENTS";
pub const CHECK_PAUSE: Duration = Duration::from_millis(10);
/// A killed process that is still there after this time hangs in the kernel.
const KILL_MAX: Duration = Duration::from_secs(3);

/// Which descendants get a signal, besides the command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    Command,
    /// All but those that have left the terminal with `setsid`. Programs do that to protect a helper from Ctrl+C.
    Session,
    All,
}

/// A process and its descendants.
pub struct Tree {
    processes: Processes,
    /// The id and the start time of the command, and of each member that the last search has found.
    root: Option<(Pid, u64)>,
    members: BTreeMap<Pid, u64>,
    client: String,
    /// The process that gets the orphans.
    reaper: Pid,
    /// Whether all children of the reaper are members, apart from the next two.
    has_only_members: bool,
    pub watchdog: Option<u32>,
    pub witness: Option<u32>,
}

impl Tree {
    fn new(client: &str, reaper: u32) -> Tree {
        Tree {
            processes: Processes::new(),
            root: None,
            members: BTreeMap::new(),
            client: client.to_owned(),
            reaper: Pid::from_u32(reaper),
            has_only_members: false,
            watchdog: None,
            witness: None,
        }
    }

    /// The tree of a command that this process is about to start.
    pub fn below(client: &str, watchdog: u32, witness: Option<u32>) -> Tree {
        let tree = Tree { watchdog: Some(watchdog), witness, ..Tree::new(client, process::id()) };
        let adopts = tree.processes.has_lists && adopt_orphans();
        let is_alone = process::id() != 1 && tree.strays().is_empty();
        Tree { has_only_members: adopts && is_alone, ..tree }
    }

    /// Notes the command, and returns its id and its start time.
    pub fn plant(&mut self, id: u32) -> Option<(Pid, u64)> {
        let id = Pid::from_u32(id);
        self.root = Some(id).zip(self.processes.start_of(id));
        self.root
    }

    pub fn is_empty(&mut self) -> bool {
        self.running().is_empty()
    }

    /// The members that have not ended, with their programs, arguments and variables.
    pub fn described(&mut self) -> Vec<&Process> {
        let ids = Vec::from_iter(self.running().into_iter().map(Process::pid));
        self.processes.describe(&ids);
        ids.into_iter().filter_map(|id| self.processes.get(id)).collect()
    }

    /// Whether there is an orphan that the last search has missed.
    pub fn has_new_orphans(&mut self) -> bool {
        self.processes.scan();
        self.orphans().into_iter().any(|id| self.processes.start_of(id).is_some())
    }

    /// Sends a signal to the processes within `reach` that have not had it. Returns the number of all that run.
    pub fn pass(&mut self, signal: Signal, reach: Reach, group_has_it: bool) -> usize {
        let root = self.root.filter(|(id, start)| self.processes.start_of(*id) == Some(*start));
        let running = self.running();
        for process in &running {
            let (is_in_session, is_in_group) = kinship(process);
            let is_reached = reach == Reach::All || (reach == Reach::Session && is_in_session);
            if (is_reached || root.is_some_and(|(id, _)| id == process.pid()))
                && !(group_has_it && is_in_group)
            {
                process.kill_with(signal);
            }
        }
        running.len()
    }

    /// Asks the processes to end, and kills those that still run at the `deadline`. Returns how many it has asked.
    pub fn stop(&mut self, deadline: Instant) -> Result<usize, String> {
        let asked = self.pass(Signal::Term, Reach::All, false);
        // Among many members a search is slow, and must not delay the deadline. So the known ones come first.
        while Instant::now() < deadline && (self.any_known(|_| true) || !self.is_empty()) {
            thread::sleep(CHECK_PAUSE.min(deadline.saturating_duration_since(Instant::now())));
        }
        self.any_known(|process| process.kill_with(Signal::Stop).is_none());
        self.kill().map(|()| asked)
    }

    /// Visits the members of the last search that still run, until `visit` returns true.
    fn any_known(&mut self, visit: impl Fn(&Process) -> bool) -> bool {
        self.members.iter().any(|(id, start)| {
            self.processes.start_of(*id) == Some(*start)
                && self.processes.running(*id).is_some_and(&visit)
        })
    }

    /// Kills until no process is left. The error names those that survive.
    pub fn kill(&mut self) -> Result<(), String> {
        let start = Instant::now();
        loop {
            // A stopped process starts no child that the next list would miss.
            self.pass(Signal::Stop, Reach::All, false);
            let killed = self.running().into_iter().filter(|process| process.kill()).count();
            if killed == 0 || start.elapsed() > KILL_MAX {
                break;
            }
            thread::sleep(CHECK_PAUSE);
        }
        let left = Vec::from_iter(self.running().iter().map(|process| process.pid().to_string()));
        if left.is_empty() {
            Ok(())
        } else {
            Err(format!("could not stop process {}", left.join(", ")))
        }
    }

    /// The members that have not ended.
    fn running(&mut self) -> Vec<&Process> {
        self.processes.scan();
        let known = mem::take(&mut self.members).into_iter().chain(self.root);
        let same = known.filter(|(id, start)| self.processes.start_of(*id) == Some(*start));
        let mut found = Vec::from_iter(same.map(|(id, _)| id));
        found.extend(self.orphans());
        let mut running = Vec::new();
        while let Some(id) = found.pop() {
            if let Some(start) = self.processes.start_of(id)
                && self.members.insert(id, start).is_none()
            {
                running.extend(self.processes.running(id).map(Process::pid));
                found.extend(self.processes.children(id));
            }
            // A member that has ended during this search may have left new orphans.
            if found.is_empty() && running.is_empty() {
                found = self.orphans();
            }
        }
        running.into_iter().filter_map(|id| self.processes.get(id)).collect()
    }

    /// The processes that may be orphans, and are not known yet.
    fn strays(&self) -> Vec<Pid> {
        let is_helper = |id: &Pid| [self.watchdog, self.witness].contains(&Some(id.as_u32()));
        let mut ids = self.processes.orphans(self.reaper);
        ids.retain(|id| !is_helper(id) && !self.members.contains_key(id));
        ids
    }

    /// The strays that are members.
    fn orphans(&mut self) -> Vec<Pid> {
        let mut ids = self.strays();
        if self.has_only_members {
            return ids;
        }
        let is_mark = |variable: &OsString| {
            variable
                .to_str()
                .is_some_and(|it| it.starts_with(CLIENT_VARIABLE) && it.contains(&self.client))
        };
        let (mut marked, is_reaper) = (Vec::new(), self.reaper.as_u32() == process::id());
        while let Some(id) = ids.pop() {
            if self.processes.environment(id).iter().any(is_mark) {
                marked.push(id);
            } else if is_reaper && self.processes.has_lists {
                // A server may overwrite its own variables with its title, and still pass them on.
                ids.extend(self.processes.children(id));
            }
        }
        marked
    }
}

/// A second process, which kills the command if this one is killed. Nobody would renew the lease then.
pub struct Watchdog(Child);

impl Watchdog {
    pub fn start(client: &str) -> io::Result<Watchdog> {
        let mut command = Command::new(env::current_exe()?);
        // Ctrl+C must miss it.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command.args(["locks", WATCHDOG, "--", client]).stdin(Stdio::piped()).stdout(Stdio::null());
        command.spawn().map(Watchdog)
    }

    pub fn id(&self) -> u32 {
        self.0.id()
    }

    /// Tells the watchdog this process, and the command with its start time.
    pub fn watch(&mut self, (id, start): (Pid, u64)) {
        if let Some(input) = &mut self.0.stdin {
            // This fails only if somebody has killed the watchdog.
            let _ = input.write_all(format!("[{},{id},{start}]", process::id()).as_bytes());
        }
    }

    pub fn dismiss(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }

    /// The watchdog's own work. Its input ends with its parent.
    pub fn run(client: &str) {
        // A `run` around its parent passes signals to it too.
        #[cfg(unix)]
        let _ = nix::sys::signal::SigSet::all().thread_block();
        let told: Option<(u32, u32, u64)> = serde_json::from_reader(io::stdin()).ok();
        let mut tree = Tree::new(client, next_parent(told.map(|(parent, ..)| parent)));
        tree.root = told.map(|(_, id, start)| (Pid::from_u32(id), start));
        let _ = tree.kill();
        // Now there is time for a scan. It finds marks below a process that shows none, or where /proc hides the new parent.
        tree.processes.has_lists = false;
        if let Err(failure) = tree.kill() {
            console::eprint(&Text::error(&format!("nobody renews the lock, and Synod {failure}")));
        }
    }
}

/// Waits until this process has lost the parent that has `ended`. The next one also gets the other orphans of that.
fn next_parent(ended: Option<u32>) -> u32 {
    #[cfg(unix)]
    loop {
        match std::os::unix::process::parent_id() {
            parent if Some(parent) != ended => return parent,
            _ => thread::sleep(CHECK_PAUSE),
        }
    }
    #[cfg(not(unix))]
    ended.unwrap_or_default()
}

/// Whether a process is in the session of this one, and whether it is in its process group.
pub fn kinship(process: &Process) -> (bool, bool) {
    #[cfg(unix)]
    {
        use nix::unistd::{Pid, getpgid, getsid};
        let id = Some(Pid::from_raw(process.pid().as_u32() as i32));
        (getsid(id) == getsid(None), getpgid(id) == getpgid(None))
    }
    #[cfg(not(unix))]
    (true, process.exists())
}
