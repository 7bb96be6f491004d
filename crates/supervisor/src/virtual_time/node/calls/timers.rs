//! Timers that send a signal, or make a file readable.

use super::clocks::{self, Unit};
use super::files::{self, Kind};
use super::{Action, replace_with_path};
use crate::virtual_time::node::{MICROSECOND, Nanos, Node, SECOND, threads::Process};
use crate::virtual_time::pipe::{FileId, Pipe};
use crate::virtual_time::{sys, tracee::Call};
use nix::{Result, errno::Errno, libc, unistd::Pid};
use std::{io::Read, os::fd::AsRawFd};

#[derive(Default)]
pub struct Timers {
    all: Vec<Timer>,
    next_id: i32,
}

struct Timer {
    name: Name,
    process: Process,
    clock: i32,
    target: Target,
    due: Option<Nanos>,
    interval: Nanos,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Name {
    /// Of `setitimer`.
    Interval(i32),
    /// Of `timer_create`.
    Posix(i32),
    File(FileId),
}

enum Target {
    Nobody,
    Signal {
        signal: i32,
        value: u64,
        thread: Option<Pid>,
    },
    /// The program has this pipe in place of a timerfd. It holds the number of expirations.
    File(Pipe),
}

impl Timers {
    pub fn remove_all_of(&mut self, process: Process) {
        self.all.retain(|timer| timer.process != process);
    }

    pub fn remove_file(&mut self, process: Process, file: FileId) {
        self.all.retain(|timer| (timer.process, timer.name) != (process, Name::File(file)));
    }

    pub fn due(&self) -> Option<Nanos> {
        self.all.iter().filter_map(|timer| timer.due).min().map(|due| due + SLACK)
    }
}

impl Node {
    pub fn fire_timers(&mut self) {
        for timer in &mut self.timers.all {
            let Some(due) = timer.due.filter(|due| *due <= self.clock) else { continue };
            let count = 1 + (self.clock - due).checked_div(timer.interval).unwrap_or(0);
            timer.due = (timer.interval > 0).then(|| due + count * timer.interval);
            match &mut timer.target {
                Target::Nobody => {}
                Target::Signal { signal, value, thread } => {
                    let mut info = [0; 32];
                    (info[0], info[2]) = (*signal, libc::SI_TIMER);
                    (info[6], info[7]) = (*value as i32, (*value >> 32) as i32);
                    self.has_new_signals |=
                        sys::send_signal(timer.process.leader.0, *thread, &info).is_ok();
                }
                Target::File(pipe) => {
                    let unread = take_count(pipe);
                    pipe.push(&(unread + count).to_ne_bytes());
                    self.files.have_changed |= pipe.flush();
                }
            }
        }
    }
}

pub(super) fn create(node: &mut Node, call: &Call) -> Result<Action> {
    let [clock, event, result, ..] = call.arguments();
    let id = node.timers.next_id;
    node.timers.next_id += 1;
    // A `sigevent` has a value, the signal, the kind of notification, and a thread.
    let [value, signal_and_kind, thread] = match event {
        0 => [id as u64, libc::SIGALRM as u64, 0],
        _ => call.tracee.read_words(event)?,
    };
    let (signal, kind) = (signal_and_kind as i32, (signal_and_kind >> 32) as i32);
    let thread = node.threads.real(thread as u32).map_or(Pid::from_raw(thread as i32), |it| it.0);
    let target = match kind {
        libc::SIGEV_NONE => Target::Nobody,
        _ => Target::Signal {
            signal,
            value,
            thread: (kind == libc::SIGEV_THREAD_ID).then_some(thread),
        },
    };
    call.tracee.write(result, &id.to_ne_bytes())?;
    add(node, Name::Posix(id), clock as i32, target);
    Ok(Action::Return(0))
}

pub(super) fn create_file(node: &mut Node, call: &Call) -> Result<Action> {
    // The flags of `timerfd_create` have the same values as those of `open`.
    let [clock, flags, ..] = call.arguments();
    let pipe = Pipe::new().or(Err(Errno::EMFILE))?;
    let path = format!("/proc/{}/fd/{}", std::process::id(), pipe.reader.as_raw_fd());
    add(node, Name::File(pipe.id), clock as i32, Target::File(pipe));
    replace_with_path(call, libc::SYS_open, [0, flags, 0, 0, 0, 0], 0, &path)
}

pub(super) fn delete(node: &mut Node, call: &Call) -> Result<Action> {
    let place = find(node, call)?;
    node.timers.all.remove(place);
    Ok(Action::Return(0))
}

pub(super) fn alarm(node: &mut Node, call: &Call) -> Result<Action> {
    let place = find(node, call)?;
    let timer = &mut node.timers.all[place];
    let left = timer.left(node.clock);
    let seconds = u64::from(call.arguments()[0] as u32);
    (timer.due, timer.interval) = ((seconds > 0).then(|| node.clock + seconds * SECOND), 0);
    Ok(Action::Return(left.div_ceil(SECOND) as i64))
}

pub(super) fn set(node: &mut Node, call: &Call) -> Result<Action> {
    let [flags, new, old] = match (call.number(), call.arguments()) {
        (libc::SYS_setitimer, [_, new, old, ..]) => [0, new, old],
        (_, [_, arguments @ .., _, _]) => arguments,
    };
    let place = find(node, call)?;
    let (unit, clock) = (node.timers.all[place].unit(), node.timers.all[place].clock);
    let (interval, time) = (unit.read(call.tracee, new)?, unit.read(call.tracee, new + 16)?);
    let due =
        clocks::deadline(node, time, (flags as i32 & libc::TIMER_ABSTIME != 0).then_some(clock));
    let timer = &mut node.timers.all[place];
    timer.write(call, old, node.clock)?;
    (timer.due, timer.interval) = ((time > 0).then_some(due), interval);
    if let Target::File(pipe) = &mut timer.target {
        take_count(pipe);
    }
    Ok(Action::Return(0))
}

pub(super) fn get(node: &mut Node, call: &Call) -> Result<Action> {
    let place = find(node, call)?;
    node.timers.all[place].write(call, call.arguments()[1], node.clock)?;
    Ok(Action::Return(0))
}

impl Timer {
    fn write(&self, call: &Call, address: u64, clock: Nanos) -> Result<()> {
        let [interval, left] =
            [self.interval, self.left(clock)].map(|time| self.unit().split(time));
        call.tracee.write_words(address, [interval[0], interval[1], left[0], left[1]])
    }

    fn left(&self, clock: Nanos) -> Nanos {
        self.due.map_or(0, |due| due.saturating_sub(clock))
    }

    fn unit(&self) -> Unit {
        if let Name::Interval(_) = self.name { Unit::Microseconds } else { Unit::Nanoseconds }
    }
}

/// The place of the timer that a call names.
fn find(node: &mut Node, call: &Call) -> Result<usize> {
    let first = call.arguments()[0];
    let name = match call.number() {
        libc::SYS_alarm => Name::Interval(libc::ITIMER_REAL),
        libc::SYS_setitimer | libc::SYS_getitimer => Name::Interval(first as i32),
        libc::SYS_timerfd_settime | libc::SYS_timerfd_gettime => match files::kind(node, first) {
            Kind::Channel(file) => Name::File(file),
            _ => return Err(Errno::EINVAL),
        },
        _ => Name::Posix(first as i32),
    };
    let process = node.threads.current().process;
    let place = node.timers.all.iter().position(|it| (it.process, it.name) == (process, name));
    let target = match (place, name) {
        (Some(place), _) => return Ok(place),
        (_, Name::Interval(libc::ITIMER_REAL)) => {
            Target::Signal { signal: libc::SIGALRM, value: 0, thread: None }
        }
        // These count CPU time, for profilers.
        (_, Name::Interval(libc::ITIMER_VIRTUAL | libc::ITIMER_PROF)) => Target::Nobody,
        _ => return Err(Errno::EINVAL),
    };
    add(node, name, libc::CLOCK_MONOTONIC, target);
    Ok(node.timers.all.len() - 1)
}

fn add(node: &mut Node, name: Name, clock: i32, target: Target) {
    let process = node.threads.current().process;
    node.timers.all.push(Timer { name, process, clock, target, due: None, interval: 0 });
}

fn take_count(pipe: &mut Pipe) -> u64 {
    let mut bytes = [0; 8];
    let has_count = pipe.is_readable() && pipe.reader.read(&mut bytes).is_ok();
    if has_count { u64::from_ne_bytes(bytes) } else { 0 }
}

/// A timer fires up to this much late. That also limits the work for a very short interval.
const SLACK: Nanos = 50 * MICROSECOND;
