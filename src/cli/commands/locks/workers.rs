//! The descendants that keep the lock after the command has ended by itself.
//!
//! After `sh -c 'print report &'`, the work under the lock still runs. So each descendant counts, apart from these:
//!
//! - A daemon, which has left the session with `setsid`. It never ends.
//! - Another `synod locks run`, with its descendants. It has a lock of its own.
//! - The ancestors of a `run` that waits for this very lock, and was started with `SYNOD_LOCK_CLIENT=`. In
//!   `SYNOD_LOCK_CLIENT= timeout 60 synod locks run printer job &`, `timeout` would wait for the lock that waits for it.
//!   The service finds that deadlock only if the inner `run` names its parent.

use super::log::log;
use super::processes::{CLIENT_VARIABLE, Tree, kinship};
use std::collections::BTreeMap;
use std::env;
use std::path::Path;
use std::time::Duration;
use sysinfo::{Pid, Process};
use tokio::time::{Instant, sleep};

/// The first looks come fast: a daemon or a `run` needs a moment until it looks like one.
const PAUSE_MIN: Duration = Duration::from_millis(1);
const PAUSE_MAX: Duration = Duration::from_millis(100);
/// A shorter wait is not worth a sentence.
const QUIET: Duration = Duration::from_millis(200);
const NAMED_MAX: usize = 10;

/// Returns when no worker is left. It names them at first, and again whenever the named ones have all gone.
pub async fn await_workers(tree: &mut Tree, lock: &str) {
    let (start, mut named) = (Instant::now(), Vec::new());
    loop {
        let workers = workers_of(&tree.described(), lock);
        // A worker may have started another one and ended, during this search.
        if workers.is_empty() && !tree.has_new_orphans() {
            return;
        }
        let is_news = !workers.is_empty() && !named.iter().any(|id| workers.contains_key(id));
        if is_news && start.elapsed() >= QUIET {
            log(&sentence(&workers, lock));
            named = workers.into_keys().collect();
        }
        sleep((start.elapsed() / 8).clamp(PAUSE_MIN, PAUSE_MAX)).await;
    }
}

/// The id and the program of each worker.
fn workers_of(members: &[&Process], lock: &str) -> BTreeMap<Pid, String> {
    let by_id = BTreeMap::from_iter(members.iter().map(|it| (it.pid(), *it)));
    // The process and its ancestors. The limit is for an id that the system gives out again during a search.
    let line = |first| {
        let parent = |it: &&Process| by_id.get(&it.parent()?).copied();
        std::iter::successors(Some(by_id[&first]), parent).take(members.len())
    };
    let runs = Vec::from_iter(members.iter().filter(|it| is_run(it)).map(|it| it.pid()));
    let rivals = runs.iter().filter(|id| is_rival(by_id[id], lock));
    let wrappers = Vec::from_iter(rivals.flat_map(|id| line(*id)).map(Process::pid));
    let is_worker = |process: &&&Process| {
        let (is_in_session, _) = kinship(process);
        is_in_session
            && !wrappers.contains(&process.pid())
            && !line(process.pid()).any(|it| runs.contains(&it.pid()))
    };
    members.iter().filter(is_worker).map(|it| (it.pid(), program_of(it))).collect()
}

/// Whether a process is `synod locks run`, perhaps from another copy of the program.
fn is_run(process: &Process) -> bool {
    let is_synod = |path: &Path| {
        path.file_stem().is_some_and(|name| name == "synod")
            || env::current_exe().is_ok_and(|own| own == path)
    };
    let mut words = process.cmd().iter();
    words.any(|it| it == "locks")
        && words.any(|it| it == "run")
        && process.exe().is_some_and(is_synod)
}

/// Whether a `run` names `lock`, and no parent.
fn is_rival(run: &Process, lock: &str) -> bool {
    let parent = run
        .environ()
        .iter()
        .find_map(|it| it.to_str()?.strip_prefix(CLIENT_VARIABLE)?.strip_prefix('='));
    parent.is_none_or(str::is_empty) && run.cmd().iter().any(|it| it == lock)
}

/// `Process::name` may be the one from before an `exec`. The arguments may have secrets.
fn program_of(process: &Process) -> String {
    let first = process.cmd().first().and_then(|it| Path::new(it).file_name());
    first.unwrap_or(process.name()).to_string_lossy().into_owned()
}

fn sentence(workers: &BTreeMap<Pid, String>, lock: &str) -> String {
    let first = workers.iter().take(NAMED_MAX);
    let mut names = Vec::from_iter(first.map(|(id, program)| format!("{program} (process {id})")));
    if workers.len() > NAMED_MAX {
        names.push(format!("and {} more", workers.len() - NAMED_MAX));
    }
    format!("The command has ended. The lock {lock} stays held for {}.", names.join(", "))
}
