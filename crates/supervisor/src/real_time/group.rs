//! All processes of one node on Unix: a process group, and the descendants that left it.

use crate::guard::Guard;
use nix::sys::signal::{Signal, kill, killpg};
use nix::unistd::{Pid, getpgid};
use std::process::{Child, Command};
use std::{io, os::unix::process::CommandExt};

/// Dropping it kills the processes.
pub struct Group {
    /// It leads the group, so it exists before the node does, and the group's id stays in use.
    guard: Guard,
    outsiders: Vec<Pid>,
}

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<(Self, Child)> {
        let guard = Guard::new("kill -9 $note 0", "".as_ref())?;
        let child = command.process_group(guard.id() as i32).spawn()?;
        Ok((Self { guard, outsiders: Vec::new() }, child))
    }

    pub fn set_members(&mut self, members: impl Iterator<Item = u32>) {
        let is_outside = |pid: &Pid| getpgid(Some(*pid)).is_ok_and(|group| group != self.id());
        let outsiders: Vec<_> =
            members.map(|id| Pid::from_raw(id as i32)).filter(is_outside).collect();
        if outsiders != self.outsiders {
            self.guard.note(&outsiders.iter().map(Pid::to_string).collect::<Vec<_>>().join(" "));
            self.outsiders = outsiders;
        }
    }

    pub fn set_paused(&self, is_paused: bool) {
        self.signal(if is_paused { Signal::SIGSTOP } else { Signal::SIGCONT });
        let _ = kill(self.id(), Signal::SIGCONT);
    }

    /// Ignores processes that have ended.
    fn signal(&self, signal: Signal) {
        for pid in &self.outsiders {
            let _ = kill(*pid, signal);
        }
        let _ = killpg(self.id(), signal);
    }

    fn id(&self) -> Pid {
        Pid::from_raw(self.guard.id() as i32)
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        self.signal(Signal::SIGKILL);
    }
}
