//! Nodes under ptrace, on Linux x86-64. docs/internals/virtual-time.md says what a program sees.
//!
//! A test of real programs spends most of its time on their timeouts, and the kernel orders their threads differently in
//! each run. We cannot change the programs, so the supervisor takes over their clocks and their scheduling.
//!
//! At most one thread of the cluster runs at a time. All others are in a ptrace stop. When no
//! thread can run, time jumps to the next timeout.
//!
//! 1. Each node is a child of this process. Only it and its descendants are traced.
//! 2. A seccomp filter stops a thread before the system calls that `node/calls/mod.rs` lists.
//!    Most of them take one microsecond of virtual time.
//! 3. The supervisor answers the calls for clocks, sleeps, timers, futexes, random bytes and
//!    output itself. With `vdso`, most readings of the clock need no stop.
//! 4. The kernel runs the other calls that can wait, but they cannot block (`node/calls/blocking.rs`).
//! 5. A thread that polls is delayed more with each poll, so time passes for it too (`node/busy.rs`).
//!
//! For example, a node sleeps for five seconds. The supervisor notes the deadline, and leaves the thread stopped. If
//! nothing else is due before, the clock jumps to that deadline, and the call returns at once.
//!
//! What must stay true: the seed decides times, random bytes and the order of threads, so that a run repeats.
//!
//! A thread that uses `rdtsc` while it blocks SIGSEGV loses its handler of that signal.

mod affinity;
mod log;
mod node;
mod pipe;
mod sys;
mod tracee;
mod vdso;
mod watchdog;

use crate::event::{Event, EventKind};
use crate::program::{Launcher, Program};
use crate::{limits::Limits, mode::Mode};
use affinity::Affinity;
use fastrand::Rng;
use node::{Nanos, Node, Shared};
use std::{collections::VecDeque, io, rc::Rc, time::Duration};

pub fn new(
    seed: u64,
    launcher: Launcher,
    node_count: usize,
    limits: Limits,
) -> io::Result<Box<dyn Mode>> {
    let mut random = Rng::with_seed(seed);
    Ok(Box::new(VirtualTime {
        _affinity: Affinity::pin(),
        shared: Rc::new(Shared::new(limits, &mut random)?),
        nodes: (0..node_count).map(|_| None).collect(),
        seeds: (0..node_count).map(|_| random.fork()).collect(),
        launcher,
        events: VecDeque::new(),
        now: 0,
    }))
}

/// Traces a shell for a moment.
pub fn try_out() -> io::Result<()> {
    let launcher = Launcher::new(Program::new("/bin/sh", ["-c", "echo traced"]))?;
    let mut cluster = new(0, launcher, 1, Limits::default())?;
    let reason = match cluster.start(0).and_then(|()| cluster.advance(Duration::from_secs(1))) {
        Ok(Some(event)) if event.kind == EventKind::Output("traced".into()) => return Ok(()),
        Ok(_) => "this system does not let Synod read the memory of its child processes".into(),
        Err(error) => format!("this system does not let Synod trace its child processes: {error}"),
    };
    Err(io::Error::other(reason))
}

struct VirtualTime {
    nodes: Vec<Option<Node>>,
    /// One for each node, so that a node's numbers stay the same when other nodes are removed.
    seeds: Vec<Rng>,
    shared: Rc<Shared>,
    launcher: Launcher,
    events: VecDeque<Event>,
    now: Nanos,
    _affinity: Option<Affinity>,
}

impl Mode for VirtualTime {
    fn start(&mut self, node: usize) -> io::Result<()> {
        let (command, random) = (self.launcher.command(node)?, self.seeds[node].fork());
        self.nodes[node] = Some(Node::start(node, command, self.shared.clone(), random, self.now)?);
        Ok(())
    }

    fn kill(&mut self, node: usize) {
        self.nodes[node] = None;
    }

    fn set_paused(&mut self, node: usize, is_paused: bool) {
        if let Some(node) = &mut self.nodes[node] {
            node.set_paused(is_paused);
        }
    }

    fn send(&mut self, node: usize, line: &str) {
        if let Some(node) = &mut self.nodes[node] {
            node.send(line);
        }
    }

    fn expect_output(&mut self, node: usize) {
        if let Some(node) = &mut self.nodes[node] {
            node.expect_output(self.now);
        }
    }

    fn advance(&mut self, deadline: Duration) -> io::Result<Option<Event>> {
        let deadline = deadline.as_nanos().min(vdso::CLOCK_MAX.into()) as Nanos;
        while self.events.is_empty() {
            let turns =
                self.nodes.iter_mut().filter_map(|slot| Some((slot.as_ref()?.due()?, slot)));
            let next = turns.min_by_key(|(due, _)| *due).filter(|(due, _)| *due <= deadline);
            let Some((due, slot)) = next else {
                self.now = self.now.max(deadline);
                break;
            };
            self.now = self.now.max(due);
            if let Some(node) = slot
                && node.run(self.now, &mut self.events)?.is_break()
            {
                *slot = None;
            }
        }
        Ok(self.events.pop_front())
    }

    fn now(&self) -> Duration {
        Duration::from_nanos(self.now)
    }

    fn unfinished_output(&self, node: usize) -> Option<String> {
        Some(self.nodes[node].as_ref()?.unfinished_output())
    }

    fn why_not_repeatable(&self) -> Option<&'static str> {
        self.shared.why_not_repeatable.get()
    }

    fn has_polled(&self) -> bool {
        self.shared.has_poller.get()
    }
}
