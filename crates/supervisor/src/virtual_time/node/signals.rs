//! Signals. The kernel delivers them; the supervisor ends the waits that they interrupt.

use super::threads::{Next, ThreadId, Wait};
use super::{Node, calls::Unit};
use crate::virtual_time::sys;
use crate::virtual_time::tracee::{Signals, failure};
use nix::unistd::{Pid, getpgid};
use nix::{Result, errno::Errno, libc};
use std::collections::BTreeMap;

impl Node {
    pub(super) fn on_signal(&mut self, signal: i32) -> Result<()> {
        let mut call = self.threads.current().tracee.call()?;
        self.end_write(&mut call)?;
        let thread = self.threads.current();
        thread.next = Next::Deliver { signal };
        // After a handler, the call fails with EINTR instead of starting again.
        thread
            .kept_deadline
            .take_if(|_| thread.tracee.signals().caught & Signals::bit(signal) != 0);
        // glibc compares the sender with `getpid()`.
        let edited = sys::edit_signal(thread.tracee.0, |[_, _, code, _, sender, ..]| {
            if *code <= libc::SI_USER && *sender == thread.process.leader.0.as_raw() {
                *sender = thread.process.id as i32;
            }
        });
        // A stop for job control has no details.
        if edited == Err(Errno::EINVAL) { Ok(()) } else { edited }
    }

    /// Stops or continues the processes that a target of `kill` names. Returns whether the node has any.
    pub(super) fn set_stopped(&mut self, target: i32, is_stopped: bool) -> bool {
        let id = target.unsigned_abs();
        let real = self.threads.real(id).map_or(Pid::from_raw(id as i32), |tracee| tracee.0);
        let own_group = getpgid(Some(self.threads.current().tracee.0));
        let named = self.threads.find(|thread| match target {
            1.. => thread.tracee.0 == real || thread.process.leader.0 == real,
            0 => getpgid(Some(thread.tracee.0)) == own_group,
            _ => getpgid(Some(thread.tracee.0)) == Ok(real),
        });
        for &id in &named {
            let process = self.threads.thread(id).process;
            self.threads.set_stopped(process, is_stopped);
        }
        !named.is_empty()
    }

    pub(super) fn wake_signalled(&mut self) {
        while let Some(&id) = self.threads.find(|thread| thread.tracee.call().is_err()).first() {
            let killed = self.threads.thread(id).process;
            self.end_process(killed, None);
        }
        // A signal for a process goes to the first of its threads that accepts it.
        let mut assigned = BTreeMap::new();
        for id in self.threads.find(|_| true) {
            let thread = self.threads.thread(id);
            let signals = thread.tracee.signals();
            let assigned = assigned.entry(thread.process.id).or_insert(0);
            if signals.for_thread | (signals.for_process & !*assigned) != 0 {
                *assigned |= signals.for_process;
                // If the thread was killed, its next step notices that.
                let _ = self.interrupt_wait(id);
                self.threads.prefer(id);
            }
        }
    }

    fn interrupt_wait(&mut self, id: ThreadId) -> Result<()> {
        let thread = self.threads.thread(id);
        let left = thread.wake_at.unwrap_or(0).saturating_sub(self.clock);
        match thread.wait {
            None | Some(Wait::Vfork(_)) => return Ok(()),
            Some(Wait::Sleep { call, remainder }) => {
                Unit::Nanoseconds.write(call.tracee, remainder, left)?;
                call.finish(failure(Errno::EINTR))?;
            }
            Some(Wait::Futex(futex)) => futex.call.finish(failure(Errno::EINTR))?,
            // The kernel sees the signal, so the call does not block.
            Some(Wait::Input) => thread.next = Next::Run,
            Some(Wait::Files(_) | Wait::Backoff | Wait::Interrupted) => {}
        }
        self.threads.wake(id);
        Ok(())
    }
}
