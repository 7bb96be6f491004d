//! Futexes, on which runtimes build their locks, condition variables and timed waits.

use super::{Action, clocks, clocks::Unit};
use crate::virtual_time::node::threads::{ThreadId, Wait};
use crate::virtual_time::node::{Nanos, Node};
use crate::virtual_time::tracee::{Call, failure};
use nix::{Result, errno::Errno, libc};

/// A thread's wait for a futex.
#[derive(Clone, Copy)]
pub struct Futex {
    pub call: Call,
    address: u64,
    expected: u32,
    mask: u32,
    is_shared: bool,
    since: Nanos,
}

pub(super) fn futex(node: &mut Node, call: &Call) -> Result<Action> {
    let [address, operation, value, _, _, last] = call.arguments();
    let (operation, value, last) = (operation as i32, value as u32, last as u32);
    let is_wall = operation & libc::FUTEX_CLOCK_REALTIME != 0;
    let clock = if is_wall { libc::CLOCK_REALTIME } else { libc::CLOCK_MONOTONIC };
    let count = match operation & libc::FUTEX_CMD_MASK {
        libc::FUTEX_WAIT => return wait(node, call, u32::MAX, None),
        libc::FUTEX_WAIT_BITSET => return wait(node, call, last, Some(clock)),
        libc::FUTEX_WAKE => wake(node, address, u32::MAX, value.max(1))?,
        libc::FUTEX_WAKE_BITSET => wake(node, address, last, value.max(1))?,
        libc::FUTEX_CMP_REQUEUE if call.tracee.read_u32(address)? != last => {
            return Err(Errno::EAGAIN);
        }
        // A waiter must expect to wake without a reason. So these two may simply wake all.
        libc::FUTEX_REQUEUE | libc::FUTEX_CMP_REQUEUE => wake(node, address, u32::MAX, u32::MAX)?,
        libc::FUTEX_WAKE_OP => {
            wake(node, address, u32::MAX, u32::MAX)?;
            wake(node, call.arguments()[4], u32::MAX, u32::MAX)?;
            return Ok(Action::Pass);
        }
        _ => return Ok(Action::Pass),
    };
    if operation & libc::FUTEX_PRIVATE_FLAG == 0 {
        node.wake_changed_futexes();
    }
    Ok(Action::Return(count))
}

fn wait(node: &mut Node, call: &Call, mask: u32, clock: Option<i32>) -> Result<Action> {
    let [address, operation, expected, timeout, ..] = call.arguments();
    let expected = expected as u32;
    if call.tracee.read_u32(address)? != expected {
        return Err(Errno::EAGAIN);
    }
    let timeout = Unit::Nanoseconds.read_timeout(call.tracee, timeout)?;
    let deadline = timeout.map(|time| clocks::deadline(node, time, clock));
    if deadline.is_some_and(|deadline| deadline <= node.clock) {
        return Ok(Action::Yield(failure(Errno::ETIMEDOUT)));
    }
    let is_shared = operation as i32 & libc::FUTEX_PRIVATE_FLAG == 0;
    let futex = Futex { call: *call, address, expected, mask, is_shared, since: node.clock };
    Ok(Action::Wait(Wait::Futex(futex), deadline))
}

/// Wakes those who have waited longest, and returns their number.
fn wake(node: &mut Node, address: u64, mask: u32, count_max: u32) -> Result<i64> {
    let process = node.threads.current().process;
    let mut waiters = Vec::new();
    for (id, thread) in node.threads.iter().filter(|(_, thread)| thread.process == process) {
        if let Some(Wait::Futex(futex)) = &thread.wait
            && futex.address == address
            && futex.mask & mask != 0
        {
            waiters.push((futex.since, id));
        }
    }
    waiters.sort_unstable();
    waiters.truncate(count_max as usize);
    waiters.iter().try_for_each(|(_, id)| release(node, *id))?;
    Ok(waiters.len() as i64)
}

fn release(node: &mut Node, id: ThreadId) -> Result<()> {
    match node.threads.wake(id) {
        Some(Wait::Futex(futex)) => futex.call.finish(0),
        _ => Ok(()),
    }
}

impl Node {
    /// Stands in for a wake-up whose address is unknown: from another process, or from the kernel
    /// when a thread ends.
    pub fn wake_changed_futexes(&mut self) {
        let has_changed =
            |it: &Futex| it.is_shared && it.call.tracee.read_u32(it.address) != Ok(it.expected);
        for id in self
            .threads
            .find(|it| matches!(&it.wait, Some(Wait::Futex(futex)) if has_changed(futex)))
        {
            // If the thread was killed, its next step notices that.
            let _ = release(self, id);
        }
    }
}
