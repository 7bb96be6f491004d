//! Stops a command that has lost its lock.
//!
//! The command stays in the user's process group, so that it can read the terminal. So no single signal reaches all its
//! descendants, and this module looks for them: by their parents, and by a variable that they inherit.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io::{self, Write};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};
use sysinfo::{
    Pid, Process, ProcessRefreshKind, ProcessStatus, ProcessesToUpdate, Signal, System, UpdateKind,
};

/// The hidden subcommand of the watchdog.
pub const WATCHDOG: &str = "watchdog";
/// The command gets the name of its client in this variable.
pub const CLIENT_VARIABLE: &str = "SYNOD_LOCK_CLIENT";
/// The exit code that a shell reports after Ctrl+C.
pub const INTERRUPTED: u8 = 130;
const CHECK_PAUSE: Duration = Duration::from_millis(10);

/// A process and its descendants.
pub struct Tree {
    system: System,
    members: BTreeSet<Pid>,
    mark: OsString,
}

impl Tree {
    pub fn of(id: Option<u32>, client: &str) -> Tree {
        let members = id.into_iter().map(Pid::from_u32).collect();
        Tree { system: System::new(), members, mark: format!("{CLIENT_VARIABLE}={client}").into() }
    }

    /// Asks the processes to end.
    pub fn terminate(&mut self) {
        for process in self.running() {
            process.kill_with(Signal::Term);
        }
    }

    /// Kills the processes that still run after `grace`.
    pub fn kill_after(mut self, grace: Duration) {
        let deadline = Instant::now() + grace;
        while Instant::now() < deadline && !self.running().is_empty() {
            thread::sleep(CHECK_PAUSE);
        }
        for process in self.running() {
            process.kill();
        }
    }

    /// A process stays a member after its parent has ended.
    fn running(&mut self) -> Vec<&Process> {
        let fields =
            ProcessRefreshKind::nothing().without_tasks().with_environ(UpdateKind::OnlyIfNotSet);
        self.system.refresh_processes_specifics(ProcessesToUpdate::All, true, fields);
        let all = self.system.processes();
        self.members.retain(|id| all.contains_key(id));
        let marked = all.values().filter(|process| process.environ().contains(&self.mark));
        self.members.extend(marked.map(Process::pid));
        let mut known = 0;
        while known < self.members.len() {
            known = self.members.len();
            let is_child = |it: &&Process| it.parent().is_some_and(|id| self.members.contains(&id));
            let children: Vec<Pid> = all.values().filter(is_child).map(Process::pid).collect();
            self.members.extend(children);
        }
        let members = self.members.iter().map(|id| &all[id]);
        members.filter(|process| process.status() != ProcessStatus::Zombie).collect()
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
        command.stderr(Stdio::null()).spawn().map(Watchdog)
    }

    pub fn watch(&mut self, id: Option<u32>) {
        if let (Some(input), Some(id)) = (&mut self.0.stdin, id) {
            // This fails only if somebody has killed the watchdog.
            let _ = input.write_all(id.to_string().as_bytes());
        }
    }

    pub fn dismiss(mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }

    /// The watchdog's own work. Its input ends with its parent.
    pub fn run(client: &str) {
        let id = io::read_to_string(io::stdin()).ok().and_then(|id| id.parse().ok());
        Tree::of(id, client).kill_after(Duration::ZERO);
    }
}

/// The signals that ask this process to end.
#[cfg(unix)]
pub struct Signals([tokio::signal::unix::Signal; 2]);

#[cfg(unix)]
impl Signals {
    pub fn listen() -> io::Result<Signals> {
        use tokio::signal::unix::{SignalKind, signal};
        Ok(Signals([signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?]))
    }

    /// Returns the exit code that a shell reports for the next signal.
    pub async fn next(&mut self) -> u8 {
        let [interrupt, terminate] = &mut self.0;
        tokio::select! { _ = interrupt.recv() => INTERRUPTED, _ = terminate.recv() => 143 }
    }
}

#[cfg(windows)]
pub struct Signals(tokio::signal::windows::CtrlC);

#[cfg(windows)]
impl Signals {
    pub fn listen() -> io::Result<Signals> {
        tokio::signal::windows::ctrl_c().map(Signals)
    }

    pub async fn next(&mut self) -> u8 {
        self.0.recv().await;
        INTERRUPTED
    }
}
