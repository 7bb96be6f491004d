//! Raft in whole terms by brute force. It shares no code and no idea with the library's reasoning.
//!
//! A log is a decimal number whose digits are the terms of its entries: `124`, or 0 for an empty log.

use std::collections::{BTreeMap, BTreeSet};

pub type Log = u32;

pub fn length(log: Log) -> u32 {
    log.checked_ilog10().map_or(0, |power| power + 1)
}

pub fn prefix(log: Log, entries: u32) -> Log {
    log / 10_u32.pow(length(log).saturating_sub(entries))
}

pub fn terms(log: Log) -> Vec<u32> {
    (1..=length(log)).map(|index| prefix(log, index) % 10).collect()
}

/// Whether a candidate's log is as up to date as `majority` of the logs.
pub fn wins(candidate: Log, logs: &[Log], majority: usize) -> bool {
    let rank = |log: Log| (log % 10, length(log));
    logs.iter().filter(|voter| rank(**voter) <= rank(candidate)).count() >= majority
}

/// The logs that a term can end with, if it starts with one of `starts`. In both, the leader's log comes
/// first, and the others are sorted.
fn copies<T: Copy + Ord>(starts: Vec<(Vec<Log>, T)>) -> BTreeSet<(Vec<Log>, T)> {
    let mut seen: BTreeSet<_> = starts.into_iter().collect();
    let mut open: Vec<_> = seen.iter().cloned().collect();
    while let Some((logs, tag)) = open.pop() {
        for (follower, sent) in
            (1..logs.len()).flat_map(|it| (1..=length(logs[0])).map(move |n| (it, n)))
        {
            if prefix(logs[follower], sent) != prefix(logs[0], sent) {
                let mut next = logs.clone();
                next[follower] = prefix(logs[0], sent);
                next[1..].sort_unstable();
                if seen.insert((next.clone(), tag)) {
                    open.push((next, tag));
                }
            }
        }
    }
    seen
}

/// For each winner, the logs with its own in front.
fn elections(logs: &[Log], majority: usize) -> impl Iterator<Item = Vec<Log>> {
    (0..logs.len()).filter(move |it| wins(logs[*it], logs, majority)).map(|leader| {
        let mut logs = logs.to_vec();
        logs[..=leader].rotate_right(1);
        logs
    })
}

/// All sorted positions that runs reach with entries of `terms` terms, and logs of up to `entries` entries.
/// Each comes with the highest index that such a run commits.
pub fn reachable(nodes: usize, terms: u32, entries: u32) -> BTreeMap<Vec<Log>, u32> {
    let majority = nodes / 2 + 1;
    let mut found = BTreeMap::from([(vec![0; nodes], 0)]);
    for term in 1.. {
        let mut starts = Vec::new();
        for (logs, committed) in &found {
            for mut logs in elections(logs, majority) {
                starts.push((logs.clone(), *committed));
                while term <= terms && length(logs[0]) < entries {
                    logs[0] = logs[0] * 10 + term;
                    starts.push((logs.clone(), *committed));
                }
            }
        }
        let before = found.clone();
        for (mut logs, committed) in copies(starts) {
            let own = (1..=length(logs[0])).filter(|index| prefix(logs[0], *index) % 10 == term);
            let holders = |index| {
                logs.iter().filter(|it| prefix(**it, index) == prefix(logs[0], index)).count()
            };
            let committed =
                own.filter(|index| holders(*index) >= majority).fold(committed, u32::max);
            logs.sort_unstable();
            let known = found.entry(logs).or_default();
            *known = committed.max(*known);
        }
        if term > terms && found == before {
            break;
        }
    }
    found
}

/// The logs of all leaders that these nodes can elect. Leaders may append up to `appends` entries in all.
pub fn future_leaders(running: &[Log], majority: usize, appends: u32) -> BTreeSet<Log> {
    let mut start = running.to_vec();
    start.sort_unstable();
    let mut seen = BTreeSet::from([(start.clone(), appends)]);
    let (mut open, mut leaders) = (vec![(start, appends)], BTreeSet::new());
    while !open.is_empty() {
        let mut starts = Vec::new();
        for (logs, left) in open.drain(..) {
            for mut logs in elections(&logs, majority) {
                leaders.insert(logs[0]);
                starts.push((logs.clone(), left));
                if left > 0 {
                    // The last new entry is of term 9.
                    logs[0] = logs[0] * 10 + (10 - left);
                    starts.push((logs, left - 1));
                }
            }
        }
        for (mut logs, left) in copies(starts) {
            logs.sort_unstable();
            if seen.insert((logs.clone(), left)) {
                open.push((logs, left));
            }
        }
    }
    leaders
}

/// All sorted positions whose logs have rising terms, whether a run reaches them or not.
pub fn all_positions(nodes: usize, terms: u32, entries: u32) -> Vec<Vec<Log>> {
    let rises = |log: &Log| {
        self::terms(*log).is_sorted() && self::terms(*log).iter().all(|it| *it <= terms)
    };
    let logs: Vec<Log> = (0..10_u32.pow(entries)).filter(rises).collect();
    let mut positions = vec![Vec::new()];
    for _ in 0..nodes {
        let longer = |position: &Vec<Log>| {
            let next = logs.iter().filter(|log| position.last().is_none_or(|last| last <= *log));
            next.map(|log| [&position[..], &[*log]].concat()).collect::<Vec<_>>()
        };
        positions = positions.iter().flat_map(longer).collect();
    }
    positions
}
