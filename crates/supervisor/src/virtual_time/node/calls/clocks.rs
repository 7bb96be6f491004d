//! Reading clocks, and sleeping.

use super::Action;
use crate::virtual_time::node::threads::{ThreadId, Wait};
use crate::virtual_time::node::{MILLISECOND, Nanos, Node, SECOND, TIME_MAX};
use crate::virtual_time::tracee::{Call, Tracee};
use crate::virtual_time::vdso;
use nix::{Result, errno::Errno, libc, sys::ptrace};
use std::collections::BTreeMap;

/// The unit of the second field in a `timespec` or a `timeval`.
#[derive(Clone, Copy)]
pub enum Unit {
    Nanoseconds = 1,
    Microseconds = 1000,
}

impl Unit {
    pub fn read(self, tracee: Tracee, address: u64) -> Result<Nanos> {
        let [seconds, fraction] = tracee.read_words(address)?;
        if (seconds as i64) < 0 || (fraction as i64) < 0 {
            return Err(Errno::EINVAL);
        }
        let fraction = fraction.saturating_mul(self as u64);
        Ok(seconds.saturating_mul(SECOND).saturating_add(fraction).min(TIME_MAX))
    }

    /// A null pointer means no timeout.
    pub fn read_timeout(self, tracee: Tracee, address: u64) -> Result<Option<Nanos>> {
        (address != 0).then(|| self.read(tracee, address)).transpose()
    }

    pub fn write(self, tracee: Tracee, address: u64, time: Nanos) -> Result<()> {
        tracee.write_words(address, self.split(time))
    }

    pub fn split(self, time: Nanos) -> [u64; 2] {
        [time / SECOND, time % SECOND / self as u64]
    }
}

/// The leases through which processes read the clock without a stop. See the module `vdso`.
#[derive(Default)]
pub struct Leases {
    /// By process.
    addresses: BTreeMap<ThreadId, u64>,
    /// The process and the start of the latest lease.
    latest: (ThreadId, Nanos),
}

impl Leases {
    pub fn inherit(&mut self, parent: ThreadId, child: ThreadId) {
        self.addresses.extend(self.addresses.get(&parent).map(|address| (child, *address)));
    }

    pub fn remove(&mut self, process: ThreadId) {
        self.addresses.remove(&process);
    }
}

impl Node {
    /// Overwrites the vDSO of the current process, which has not run yet.
    pub fn replace_vdso(&mut self, address: u64, lease_address: u64) -> Result<()> {
        let origins = std::array::from_fn(|clock| origin(self, clock as i32));
        let process = self.threads.current().process;
        process.leader.write_code(address, &vdso::image(lease_address, origins))?;
        self.leases.addresses.insert(process.id, lease_address);
        Ok(())
    }

    /// Lets the current process see the node's clock.
    pub fn renew_lease(&mut self) {
        let thread = self.threads.current();
        let (tracee, process) = (thread.tracee, thread.process.id);
        if self.leases.latest != (process, self.clock) {
            self.end_lease();
            self.leases.latest = (process, self.clock);
            if let Some(address) = self.leases.addresses.get(&process) {
                // If the thread was killed, resuming it notices that.
                let _ = tracee.write_words(*address, [vdso::lease(self.clock)]);
            }
        }
    }

    /// Runs `rdtsc` or `rdtscp` for the current thread, with one cycle a nanosecond. Returns false
    /// if the thread stands before another instruction. Go 1.19 takes its random seed from `rdtsc`.
    pub fn emulate_cycle_counter(&mut self) -> Result<bool> {
        let tracee = self.threads.current().tracee;
        let mut registers = tracee.call()?.registers;
        let code = tracee.read(registers.rip, RDTSCP.len()).unwrap_or_default();
        let Some(instruction) = [RDTSC, RDTSCP].into_iter().find(|it| code.starts_with(it)) else {
            return Ok(false);
        };
        self.end_lease();
        self.on_poll_without_call();
        let cycles = UPTIME + self.clock;
        (registers.rdx, registers.rax) = (cycles >> 32, cycles & 0xffff_ffff);
        if instruction == RDTSCP {
            // The number of the core.
            registers.rcx = 0;
        }
        registers.rip += instruction.len() as u64;
        ptrace::setregs(tracee.0, registers).map(|()| true)
    }

    /// Moves the clock past all that the program may have read.
    fn end_lease(&mut self) {
        self.clock = self.clock.max(self.leases.latest.1 + vdso::LEASE_NANOS);
    }
}

pub(super) fn read(node: &mut Node, call: &Call) -> Result<Action> {
    node.end_lease();
    node.on_poll();
    let [first, second, ..] = call.arguments();
    let wall = node.shared.epoch + node.clock;
    match call.number() {
        libc::SYS_time => {
            call.tracee.write_words(first, [wall / SECOND])?;
            return Ok(Action::Return((wall / SECOND) as i64));
        }
        libc::SYS_gettimeofday => {
            Unit::Microseconds.write(call.tracee, first, wall)?;
            call.tracee.write_words(second, [0])?;
        }
        _ => {
            Unit::Nanoseconds.write(call.tracee, second, origin(node, first as i32) + node.clock)?
        }
    }
    Ok(Action::Return(0))
}

/// Reports all elapsed time as CPU time, and nothing else as used.
pub(super) fn read_usage(node: &mut Node, call: &Call) -> Result<Action> {
    node.on_poll();
    let [first, second, ..] = call.arguments();
    if call.number() == libc::SYS_times {
        let ticks = node.clock / (10 * MILLISECOND);
        call.tracee.write_words(first, [ticks, 0, 0, 0])?;
        return Ok(Action::Return(ticks as i64));
    }
    call.tracee.write(second, &[0; size_of::<libc::rusage>()])?;
    Unit::Microseconds.write(call.tracee, second, node.clock)?;
    Ok(Action::Return(0))
}

pub(super) fn sleep(node: &mut Node, call: &Call) -> Result<Action> {
    let [clock, flags, time, remainder] = match (call.number(), call.arguments()) {
        (libc::SYS_nanosleep, [time, remainder, ..]) => [0, 0, time, remainder],
        (_, [arguments @ .., _, _]) => arguments,
    };
    let is_absolute = flags as i32 & libc::TIMER_ABSTIME != 0;
    let time = Unit::Nanoseconds.read(call.tracee, time)?;
    let deadline = deadline(node, time, is_absolute.then_some(clock as i32));
    if deadline <= node.clock {
        return Ok(Action::Yield(0));
    }
    let remainder = if is_absolute { 0 } else { remainder };
    Ok(Action::Wait(Wait::Sleep { call: *call, remainder }, Some(deadline)))
}

/// When `clock` shows `time`. Without a clock, `time` counts from now.
pub(super) fn deadline(node: &Node, time: Nanos, clock: Option<i32>) -> Nanos {
    clock.map_or(node.clock + time, |clock| time.saturating_sub(origin(node, clock)))
}

/// What a clock shows at time 0.
fn origin(node: &Node, clock: i32) -> Nanos {
    match clock {
        libc::CLOCK_REALTIME
        | libc::CLOCK_REALTIME_COARSE
        | libc::CLOCK_REALTIME_ALARM
        | libc::CLOCK_TAI => node.shared.epoch,
        ..0 | libc::CLOCK_PROCESS_CPUTIME_ID | libc::CLOCK_THREAD_CPUTIME_ID => 0,
        _ => UPTIME,
    }
}

const RDTSC: &[u8] = &[0x0f, 0x31];
const RDTSCP: &[u8] = &[0x0f, 0x01, 0xf9];
/// Programs subtract from the monotonic clock, and take 0 for "long ago".
const UPTIME: Nanos = 100_000 * SECOND;
