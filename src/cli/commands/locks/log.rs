//! Writes lines to standard error in a thread of its own.
//!
//! A write blocks while the terminal is paused with Ctrl+S, or while nobody reads the pipe. The thread that sends heartbeats
//! or renews a lease must not wait for that. So lines wait in a queue, and those that do not fit are dropped and counted.

use super::super::console;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, SyncSender};
use std::thread;

const WAITING_MAX: usize = 1_000;

enum Job {
    Write(String),
    /// Its receiver learns that all earlier jobs are done.
    Confirm(SyncSender<()>),
}

static DROPPED: AtomicU64 = AtomicU64::new(0);
static JOBS: LazyLock<SyncSender<Job>> = LazyLock::new(|| {
    let (sender, jobs) = mpsc::sync_channel(WAITING_MAX);
    thread::spawn(move || jobs.into_iter().for_each(perform));
    sender
});

fn perform(job: Job) {
    match job {
        Job::Write(line) => console::eprint_line(&line),
        Job::Confirm(waiter) => drop(waiter.send(())),
    }
    if let count @ 1.. = DROPPED.swap(0, Ordering::Relaxed) {
        console::eprint_line(&format!("Nobody has read this output. Lines dropped: {count}."));
    }
}

pub fn log(line: &str) {
    if JOBS.try_send(Job::Write(line.to_owned())).is_err() {
        DROPPED.fetch_add(1, Ordering::Relaxed);
    }
}

/// Waits until all lines are written. A process calls this before its last words.
pub fn flush() {
    let (waiter, done) = mpsc::sync_channel(1);
    let _ = JOBS.send(Job::Confirm(waiter)).map(|()| done.recv());
}
