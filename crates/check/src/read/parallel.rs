//! Computes results on all cores, and hands them over in their order.

use std::sync::mpsc::sync_channel;
use std::thread;

/// One thread consumes all results, so more workers than this would only wait.
const WORKERS_MAX: usize = 8;

/// How many results a worker may compute in advance.
const AHEAD: usize = 4;

/// Calls `consume` with `compute(job)` for each job in order, until it fails. Without threads, as in wasm, the caller
/// computes all results.
pub(crate) fn in_order<J: Sync, T: Send, E>(
    jobs: &[J],
    compute: impl Fn(&J) -> T + Sync,
    mut consume: impl FnMut(&J, T) -> Result<(), E>,
) -> Result<(), E> {
    let workers = match cfg!(target_arch = "wasm32") || jobs.len() < 2 {
        true => 1,
        false => thread::available_parallelism().map_or(1, |cores| cores.get().min(WORKERS_MAX)),
    };
    if workers == 1 {
        return jobs.iter().try_for_each(|job| consume(job, compute(job)));
    }
    thread::scope(|scope| {
        let start = |worker| {
            let (sender, receiver) = sync_channel(AHEAD);
            let mut results = jobs.iter().skip(worker).step_by(workers).map(&compute);
            let work = move || results.all(|result| sender.send(result).is_ok());
            // If the system refuses a thread, its channel closes, and the caller does its jobs.
            drop(thread::Builder::new().spawn_scoped(scope, work));
            receiver
        };
        let receivers: Vec<_> = (0..workers).map(start).collect();
        jobs.iter().zip(receivers.iter().cycle()).try_for_each(|(job, receiver)| {
            consume(job, receiver.recv().unwrap_or_else(|_| compute(job)))
        })
    })
}
