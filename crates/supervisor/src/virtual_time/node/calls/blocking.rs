//! Calls that wait for a file, a child or a signal.
//!
//! The kernel runs them with a SIGSTOP pending. A call that can finish does so, and one that would
//! block is interrupted. The supervisor discards the signal and holds the thread. When it lets the
//! thread go, the kernel restarts the call. So no pipe, socket or epoll set needs to be imitated.

use super::{Action, clocks::Unit};
use crate::virtual_time::node::threads::{Next, Wait};
use crate::virtual_time::node::{MILLISECOND, Nanos, Node};
use crate::virtual_time::tracee::{Call, failure};
use nix::{Result, errno::Errno, libc};

#[derive(Clone, Copy)]
pub struct Attempt {
    call: Call,
    deadline: Option<Nanos>,
    /// Whether its success can end the wait of another thread.
    changes_files: bool,
}

pub(super) fn wait(node: &mut Node, call: &Call) -> Result<Action> {
    let kept = node.threads.current().kept_deadline.take();
    let timeout = timeout(call)?;
    if timeout == Some(0) {
        node.on_poll();
        return Ok(Action::Pass);
    }
    let deadline = timeout.map(|timeout| kept.unwrap_or(node.clock + timeout));
    Ok(Action::Then(Next::Attempt(Attempt { call: *call, deadline, changes_files: false })))
}

pub(super) fn transfer(_: &mut Node, call: &Call) -> Result<Action> {
    Ok(Action::Then(Next::Attempt(Attempt { call: *call, deadline: None, changes_files: true })))
}

impl Node {
    /// The call has returned. The thread stands at the SIGSTOP, or at a signal that came first.
    pub fn on_attempted(&mut self, attempt: Attempt, signal: i32) -> Result<()> {
        let mut call = attempt.call.tracee.call()?;
        if call.number() == libc::SYS_write && self.continue_write(&mut call, signal)? {
            return Ok(());
        }
        let would_block = match -call.result() {
            RESTART_IF_ASKED | RESTART_IF_NO_HANDLER => true,
            EINTR | RESTART_WITH_REAL_DEADLINE => call.set_result(-RESTART_IF_NO_HANDLER).is_ok(),
            // A short timeout has passed in real time.
            _ if attempt.deadline.is_some() && call.result() == attempt.result_of_timeout() => {
                call.set_result(-RESTART_IF_NO_HANDLER).is_ok()
            }
            _ => false,
        };
        attempt.write_time_left(self.clock);
        if would_block {
            self.threads.current().kept_deadline = attempt.deadline;
        } else if call.result() >= 0 && attempt.changes_files {
            self.files.have_changed = true;
        } else {
            self.on_poll();
        }
        if signal != libc::SIGSTOP {
            return self.on_signal(signal);
        }
        if would_block {
            self.on_progress();
            self.threads.block(Wait::Files(attempt), attempt.deadline);
        }
        Ok(())
    }

    /// A blocking `write` returns only when all is written, but the SIGSTOP cuts it short.
    /// Returns whether the call starts again with the rest.
    fn continue_write(&mut self, call: &mut Call, signal: i32) -> Result<bool> {
        let (count, length) = (call.result(), call.registers.rdx as i64);
        if signal == libc::SIGSTOP && 0 < count && count < length {
            self.threads.current().written += count;
            self.files.have_changed = true;
            call.skip_bytes(count);
            return call.set_result(-RESTART_IF_ASKED).map(|()| true);
        }
        if signal != libc::SIGSTOP || count != -RESTART_IF_ASKED {
            self.end_write(call)?;
        }
        Ok(false)
    }

    /// Gives a continued `write` its first arguments back, and the whole count as its result.
    pub fn end_write(&mut self, call: &mut Call) -> Result<()> {
        let written = std::mem::take(&mut self.threads.current().written);
        if written == 0 {
            return Ok(());
        }
        call.skip_bytes(-written);
        call.registers.rax = (written + call.result().max(0)) as u64;
        call.set_result(call.result())
    }
}

impl Attempt {
    pub fn time_out(&self) -> Result<()> {
        if let libc::SYS_select | libc::SYS_pselect6 = self.call.number() {
            let [count, sets @ .., _, _] = self.call.arguments();
            let empty = vec![0; (count as u32).div_ceil(64) as usize * 8];
            sets.iter().try_for_each(|set| self.call.tracee.write(*set, &empty))?;
        }
        self.write_time_left(Nanos::MAX);
        self.call.finish(self.result_of_timeout())
    }

    /// Whether new input can end the wait.
    pub fn awaits_input(&self, is_input_in_epoll: bool) -> bool {
        match self.call.number() {
            libc::SYS_epoll_wait | libc::SYS_epoll_pwait | libc::SYS_epoll_pwait2 => {
                is_input_in_epoll
            }
            libc::SYS_poll | libc::SYS_ppoll | libc::SYS_select | libc::SYS_pselect6 => true,
            libc::SYS_read | libc::SYS_readv => !self.changes_files,
            _ => false,
        }
    }

    fn result_of_timeout(&self) -> i64 {
        if self.call.number() == libc::SYS_rt_sigtimedwait { failure(Errno::EAGAIN) } else { 0 }
    }

    /// Overwrites the real time that the kernel has put into the timeout.
    fn write_time_left(&self, clock: Nanos) {
        if let (Some(deadline), Some((unit, address))) =
            (self.deadline, updated_timeout(&self.call))
        {
            // Like the kernel, this accepts a timeout in read-only memory.
            let _ = unit.write(self.call.tracee, address, deadline.saturating_sub(clock));
        }
    }
}

fn timeout(call: &Call) -> Result<Option<Nanos>> {
    let milliseconds = |count: u64| u64::try_from(count as i32).ok().map(|it| it * MILLISECOND);
    let [_, _, third, fourth, ..] = call.arguments();
    match call.number() {
        libc::SYS_poll => Ok(milliseconds(third)),
        libc::SYS_epoll_wait | libc::SYS_epoll_pwait => Ok(milliseconds(fourth)),
        libc::SYS_rt_sigtimedwait => Unit::Nanoseconds.read_timeout(call.tracee, third),
        libc::SYS_epoll_pwait2 => Unit::Nanoseconds.read_timeout(call.tracee, fourth),
        _ => {
            updated_timeout(call).map_or(Ok(None), |(unit, at)| unit.read_timeout(call.tracee, at))
        }
    }
}

/// The timeout of a call that changes it to the time that is left.
fn updated_timeout(call: &Call) -> Option<(Unit, u64)> {
    match call.number() {
        libc::SYS_ppoll => Some((Unit::Nanoseconds, call.arguments()[2])),
        libc::SYS_pselect6 => Some((Unit::Nanoseconds, call.arguments()[4])),
        libc::SYS_select => Some((Unit::Microseconds, call.arguments()[4])),
        _ => None,
    }
}

const EINTR: i64 = libc::EINTR as i64;
/// Errors that only a tracer sees: ERESTARTSYS, ERESTARTNOHAND and ERESTART_RESTARTBLOCK.
const RESTART_IF_ASKED: i64 = 512;
const RESTART_IF_NO_HANDLER: i64 = 514;
const RESTART_WITH_REAL_DEADLINE: i64 = 516;
