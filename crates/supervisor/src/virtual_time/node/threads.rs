//! The threads of a node: which one runs, and what the others wait for.

use super::calls::{Attempt, Futex, Undo};
use super::{MICROSECOND, Nanos, busy};
use crate::virtual_time::tracee::{Call, Tracee, failure};
use fastrand::Rng;
use nix::errno::Errno;
use std::collections::{BTreeMap, BTreeSet};

/// The id that the program sees. It is above all real ids, and does not depend on the machine.
pub type ThreadId = u32;

pub struct Thread {
    pub tracee: Tracee,
    pub process: Process,
    pub next: Next,
    pub wait: Option<Wait>,
    pub wake_at: Option<Nanos>,
    /// The deadline of a call that the kernel is about to restart.
    pub kept_deadline: Option<Nanos>,
    /// The bytes that such a call has written so far.
    pub written: i64,
    pub habits: busy::Habits,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Process {
    pub id: ThreadId,
    pub parent: ThreadId,
    /// Its first thread, which may have ended.
    pub leader: Tracee,
}

/// What happens in a thread's next step.
#[derive(Default)]
pub enum Next {
    #[default]
    Run,
    Deliver {
        signal: i32,
    },
    /// The supervisor handles the call before which the thread stands.
    Handle,
    /// The kernel runs a call, but does not let it block.
    Attempt(Attempt),
    /// The kernel runs a call that the supervisor has changed.
    Undo(Undo),
    /// The thread ends, and its process goes on.
    Exit,
}

#[derive(Clone, Copy)]
pub enum Wait {
    /// If a signal ends the sleep, the time that is left goes to the address `remainder`.
    Sleep {
        call: Call,
        remainder: u64,
    },
    Futex(Futex),
    /// It reads standard input.
    Input,
    /// Its call would block until a file, a child or a signal changes.
    Files(Attempt),
    /// It waits until this child calls `exec` or ends.
    Vfork(Tracee),
    /// It was busy, and lets time pass before its next call.
    Backoff,
    /// The watchdog has interrupted it.
    Interrupted,
}

pub struct Threads {
    all: BTreeMap<ThreadId, Box<Thread>>,
    ready: Vec<ThreadId>,
    /// The processes that wait for SIGCONT, each with its threads that would be ready.
    stopped: BTreeMap<ThreadId, Vec<ThreadId>>,
    timeouts: BTreeSet<(Nanos, ThreadId)>,
    running: Option<ThreadId>,
    next_id: ThreadId,
    random: Rng,
}

impl Threads {
    pub fn new(root: Tracee, node: usize, mut random: Rng) -> Self {
        let next_id = ID_MIN + node as u32 * IDS_PER_NODE + random.u32(1..IDS_PER_NODE / 2);
        let (all, ready, stopped, timeouts) = Default::default();
        let mut threads = Self { all, ready, stopped, timeouts, running: None, next_id, random };
        threads.add_process(root, ID_MIN);
        threads
    }

    pub fn add_process(&mut self, leader: Tracee, parent: ThreadId) -> ThreadId {
        let id = self.next_id;
        self.add(leader, Process { id, parent, leader });
        id
    }

    pub fn add(&mut self, tracee: Tracee, process: Process) {
        self.insert(self.next_id, tracee, process);
        self.next_id += 1;
    }

    pub fn insert(&mut self, id: ThreadId, tracee: Tracee, process: Process) {
        let (next, wait, wake_at, kept_deadline, habits) = Default::default();
        let thread =
            Thread { tracee, process, next, wait, wake_at, kept_deadline, written: 0, habits };
        self.all.insert(id, Box::new(thread));
        self.ready.push(id);
    }

    pub fn remove(&mut self, id: ThreadId) {
        self.set_timeout(id, None);
        self.all.remove(&id);
        self.ready.retain(|other| *other != id);
        self.running.take_if(|running| *running == id);
    }

    /// Keeps the running thread, or draws one that is ready. Returns whether a thread runs.
    pub fn choose(&mut self) -> bool {
        self.hold_if_stopped();
        while self.running.is_none() && !self.ready.is_empty() {
            self.running = Some(self.ready.swap_remove(self.random.usize(..self.ready.len())));
            self.hold_if_stopped();
        }
        self.is_running()
    }

    pub fn set_stopped(&mut self, process: Process, is_stopped: bool) {
        if is_stopped {
            self.stopped.entry(process.id).or_default();
        } else {
            self.ready.extend(self.stopped.remove(&process.id).unwrap_or_default());
        }
    }

    /// Ends the turn of the running thread if its process is stopped.
    pub fn hold_if_stopped(&mut self) {
        if let Some(id) = self.running
            && let Some(held) = self.stopped.get_mut(&self.all[&id].process.id)
        {
            held.extend(self.running.take());
        }
    }

    /// Runs this thread next, if it is ready and no other one runs.
    pub fn prefer(&mut self, id: ThreadId) {
        if self.running.is_none() {
            self.running = self.ready.extract_if(.., |other| *other == id).next();
        }
    }

    /// Lets the running thread wait. As in the kernel, it wakes a little after its deadline.
    pub fn block(&mut self, wait: Wait, deadline: Option<Nanos>) {
        let wake_at = deadline.map(|deadline| deadline + self.random.u64(TIMER_SLACK));
        self.set_timeout(self.current_id(), wake_at);
        self.current().wait = Some(wait);
        self.running = None;
    }

    pub fn set_timeout(&mut self, id: ThreadId, wake_at: Option<Nanos>) {
        if let Some(old) = std::mem::replace(&mut self.thread(id).wake_at, wake_at) {
            self.timeouts.remove(&(old, id));
        }
        self.timeouts.extend(wake_at.map(|time| (time, id)));
    }

    pub fn wake(&mut self, id: ThreadId) -> Option<Wait> {
        let wait = self.thread(id).wait.take()?;
        self.set_timeout(id, None);
        self.ready.push(id);
        Some(wait)
    }

    pub fn wake_all(&mut self, is_over: impl Fn(&Wait) -> bool) {
        for id in self.find(|thread| thread.wait.as_ref().is_some_and(&is_over)) {
            self.wake(id);
        }
    }

    /// Ends the waits whose time has come.
    pub fn time_out(&mut self, clock: Nanos) {
        while let Some(&(_, id)) = self.timeouts.first().filter(|(time, _)| *time <= clock) {
            self.thread(id).kept_deadline = None;
            // If the thread was killed, its next step notices that.
            let _ = match self.wake(id) {
                Some(Wait::Sleep { call, .. }) => call.finish(0),
                Some(Wait::Futex(futex)) => futex.call.finish(failure(Errno::ETIMEDOUT)),
                Some(Wait::Files(attempt)) => attempt.time_out(),
                _ => Ok(()),
            };
        }
    }

    pub fn current(&mut self) -> &mut Thread {
        self.thread(self.current_id())
    }

    pub fn thread(&mut self, id: ThreadId) -> &mut Thread {
        self.all.get_mut(&id).expect("`remove` forgets an id everywhere")
    }

    pub fn current_id(&self) -> ThreadId {
        self.running.expect("only a running thread makes a step")
    }

    pub fn is_running(&self) -> bool {
        self.running.is_some()
    }

    pub fn due(&self) -> Option<Nanos> {
        let can_run = self.is_running() || !self.ready.is_empty();
        if can_run { Some(0) } else { self.timeouts.first().map(|(time, _)| *time) }
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = (ThreadId, &Thread)> {
        self.all.iter().map(|(id, thread)| (*id, &**thread))
    }

    pub fn find(&self, matches: impl Fn(&Thread) -> bool) -> Vec<ThreadId> {
        self.iter().filter(|(_, thread)| matches(thread)).map(|(id, _)| id).collect()
    }

    /// The real thread or process behind an id that the program knows.
    pub fn real(&self, id: ThreadId) -> Option<Tracee> {
        let leader =
            || self.all.values().find(|it| it.process.id == id).map(|it| it.process.leader);
        self.all.get(&id).map(|thread| thread.tracee).or_else(leader)
    }
}

/// Linux gives out ids below 2²². This one stands for the supervisor.
pub const ID_MIN: ThreadId = 5_000_000;
const IDS_PER_NODE: u32 = 10_007;
const TIMER_SLACK: std::ops::Range<Nanos> = 50 * MICROSECOND..100 * MICROSECOND;
