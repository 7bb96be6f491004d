//! When the work under a lock has ended, and what each signal to `synod locks run` does to it.
//!
//! | `run` gets | it sends | to | asks the work to end |
//! |---|---|---|---|
//! | SIGINT, with a terminal | SIGINT | the command, and its descendants at that terminal | yes |
//! | SIGTERM; SIGINT without a terminal | SIGTERM | the command and its descendants | yes |
//! | the same again, within a second | nothing | | |
//! | the same again, later | SIGKILL | the command and its descendants | |
//! | SIGQUIT | SIGQUIT | the command and its descendants | yes |
//! | SIGHUP | SIGHUP | the command | yes |
//! | SIGUSR1, SIGUSR2 | the same | the command | no |
//!
//! A process that has had the signal with its process group does not get it again. A signal that `run` was started to ignore
//! stays ignored, also by the command.
//!
//! A command that ends by itself may leave workers, and these keep the lock as long as they run (`workers.rs`). One that a
//! signal ends may leave workers that nobody stops, as `sh -c 'worker & wait'` does after Ctrl+C. So all its descendants keep
//! the lock for five seconds, and are then killed. A command that catches the signal and cleans up looks like one that ends
//! by itself, however long it takes. So each end counts as caused by a signal once the work has been asked to end.

use super::super::console;
use super::descent::reap;
use super::log::log;
use super::processes::{CHECK_PAUSE, Reach, Tree};
use super::signals::Signals;
use super::workers::await_workers;
use std::fs::File;
use std::io::{self, IsTerminal};
use std::process::ExitStatus;
use std::time::Duration;
use sysinfo::Signal;
use tokio::process::Child;
use tokio::time::{Instant, sleep};

const CLEANUP_MAX: Duration = Duration::from_secs(5);
/// GNU `timeout` sends one request twice: to its child, and then to the process group.
const REPEAT_MAX: Duration = Duration::from_secs(1);

/// What `run` sends for a signal, to whom, and whether that asks the work to end.
fn rule(signal: Signal, has_terminal: bool) -> (Signal, Reach, bool) {
    match signal {
        Signal::Interrupt if has_terminal => (signal, Reach::Session, true),
        // A shell's background jobs ignore SIGINT.
        Signal::Interrupt | Signal::Term => (Signal::Term, Reach::All, true),
        Signal::Quit => (signal, Reach::All, true),
        // A server reloads on SIGHUP, but its workers would die of it.
        Signal::Hangup => (signal, Reach::Command, true),
        _ => (signal, Reach::Command, false),
    }
}

/// Passes signals on until the work has ended. Returns the exit code.
pub async fn await_end(
    child: &mut Child,
    tree: &mut Tree,
    signals: &mut Signals,
    lock: &str,
) -> io::Result<u8> {
    // Ctrl+C also reaches a command whose streams are all redirected.
    let has_terminal = io::stdin().is_terminal()
        || console::stderr_is_terminal()
        || File::open("/dev/tty").is_ok();
    let (mut is_asked, mut terminated, mut ended) = (false, None::<Instant>, None);
    let mut interrupted = None;
    loop {
        let spared = [child.id(), tree.watchdog, tree.witness];
        let (received, code) = tokio::select! {
            biased;
            signal = signals.next() => signal,
            status = await_work(child, tree, lock, is_asked, &mut ended) => {
                return status.map(|status| interrupted.unwrap_or(code_of(status)));
            }
            () = reap(spared) => continue,
        };
        let is_late = terminated.map(|first| first.elapsed() > REPEAT_MAX);
        let (signal, reach, asks) = rule(received, has_terminal);
        // The command has ended before this signal, so its code would hide that the workers were stopped.
        if asks && !is_asked && ended.is_none() && child.id().is_none() {
            interrupted = Some(code);
        }
        let group_has_it = signals.has_reached_group().await;
        tree.witness = signals.witness();
        is_asked |= asks;
        match is_late.filter(|_| signal == Signal::Term) {
            None => drop(tree.pass(signal, reach, group_has_it && signal == received)),
            Some(false) => {}
            Some(true) => kill(tree),
        }
        // The second begins only now, because a busy machine needs long to pass a signal on.
        terminated = terminated.or((signal == Signal::Term).then(Instant::now));
    }
}

/// Each signal interrupts this wait, so the caller keeps the time at which the command has `ended` because of one.
async fn await_work(
    child: &mut Child,
    tree: &mut Tree,
    lock: &str,
    is_asked: bool,
    ended: &mut Option<Instant>,
) -> io::Result<ExitStatus> {
    let status = child.wait().await?;
    // A command has no code if a signal has ended it.
    if !is_asked && status.code().is_some() {
        await_workers(tree, lock).await;
        return Ok(status);
    }
    let mut deadline = Some(*ended.get_or_insert_with(Instant::now) + CLEANUP_MAX);
    while !tree.is_empty() {
        if deadline.take_if(|at| *at < Instant::now()).is_some() {
            kill(tree);
        }
        sleep(5 * CHECK_PAUSE).await;
    }
    Ok(status)
}

fn kill(tree: &mut Tree) {
    if let Err(failure) = tree.kill() {
        log(&format!("synod: {failure}, so the lock stays held"));
    }
}

/// The exit code as a shell reports it.
fn code_of(status: ExitStatus) -> u8 {
    #[cfg(unix)]
    if let Some(signal) = std::os::unix::process::ExitStatusExt::signal(&status) {
        return 128 + signal as u8;
    }
    status.code().and_then(|code| u8::try_from(code).ok()).unwrap_or(u8::MAX)
}
