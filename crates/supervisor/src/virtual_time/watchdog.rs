//! Interrupts a thread that does not stop by itself.
//!
//! It measures CPU time, so a busy machine does not set it off.

use super::sys;
use super::tracee::{Stop, Tracee, Usage};
use nix::libc::WNOHANG;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::{io, thread, time::Duration};

pub struct Watchdog(Arc<Mutex<Watch>>);

/// Why the watchdog sent SIGSTOP.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alarm {
    /// The thread has used its CPU time.
    Busy,
    /// It sleeps in a call that the supervisor does not handle.
    Asleep,
    Memory {
        bytes: u64,
    },
}

#[derive(Default)]
struct Watch {
    /// The thread that runs, and the CPU time that it may use.
    running: Option<(Tracee, Duration)>,
    first_sample: Option<Usage>,
    alarm: Option<Alarm>,
    /// A thread that was interrupted once gets short turns, which need frequent samples.
    has_interrupted: bool,
}

impl Watchdog {
    pub fn new(memory_bytes_max: u64) -> io::Result<Self> {
        let watch = Arc::new(Mutex::default());
        let weak = Arc::downgrade(&watch);
        thread::Builder::new().name("watchdog".into()).spawn(move || {
            while let Some(watch) = weak.upgrade() {
                lock(&watch).sample(memory_bytes_max);
                let interval = if lock(&watch).has_interrupted { SHORT_INTERVAL } else { INTERVAL };
                thread::sleep(interval);
            }
        })?;
        Ok(Self(watch))
    }

    /// Resumes a thread through `run`, which returns its next stop.
    pub fn watch(
        &self,
        tracee: Tracee,
        cpu_max: Duration,
        run: impl FnOnce() -> nix::Result<Stop>,
    ) -> (nix::Result<Stop>, Option<Alarm>) {
        lock(&self.0).running = Some((tracee, cpu_max));
        let stop = run();
        let mut watch = lock(&self.0);
        (watch.running, watch.first_sample) = (None, None);
        (stop, watch.alarm.take())
    }
}

impl Watch {
    fn sample(&mut self, memory_bytes_max: u64) {
        let Some((tracee, cpu_max)) = self.running else { return };
        let Some(usage) = tracee.usage() else { return };
        let was_asleep = self.first_sample.is_some_and(|first| first.state == 'S');
        let first = self.first_sample.get_or_insert(usage);
        first.state = usage.state;
        // A thread that grows is left to reach the limit of memory, which explains more.
        if usage.memory_bytes > first.memory_bytes + GROWTH_BYTES {
            *first = usage;
        }
        self.alarm = Some(match usage.state {
            'Z' | 'D' => return reap_siblings(tracee),
            _ if usage.memory_bytes > memory_bytes_max => {
                Alarm::Memory { bytes: usage.memory_bytes }
            }
            'S' if was_asleep => Alarm::Asleep,
            'R' if usage.cpu > first.cpu + cpu_max => Alarm::Busy,
            _ => return,
        });
        self.has_interrupted = true;
        let _ = sys::send_stop(tracee.0);
    }
}

/// The kernel completes an exit or an `exec` only after the other threads are reaped. The tracer
/// waits for one thread alone, because waiting for any of hundreds would slow down each stop.
fn reap_siblings(tracee: Tracee) {
    for sibling in tracee.siblings() {
        // The first thread is left to the tracer, which needs its status.
        if sibling.usage().is_some_and(|usage| usage.state == 'Z' && !usage.is_first_thread) {
            let _ = sys::wait(sibling.0, WNOHANG);
        }
    }
}

fn lock(watch: &Mutex<Watch>) -> MutexGuard<'_, Watch> {
    watch.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Samples cost CPU time even while a busy machine lets the cluster wait, so they must be rare.
const INTERVAL: Duration = Duration::from_millis(50);
const SHORT_INTERVAL: Duration = Duration::from_micros(300);
const GROWTH_BYTES: u64 = 16 << 20;
