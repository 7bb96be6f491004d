//! Checks committed offsets, which Maelstrom does not record. A node may keep the highest commit or the latest one.
//!
//! Synod's `history.edn` has two more keys for this: `:committed` in an assign, and `:committing` in a poll whose commit
//! did not succeed.

use super::cases::{Anomaly, Cases};
use super::logs::{Log, Logs, polled};
use crate::workloads::history::{History, Operation};
use crate::workloads::values::{elements, key_name};
use std::collections::BTreeMap;

/// A client commits the highest offsets of a poll before that operation ends.
struct Commit<'a> {
    offset: i64,
    poll: &'a Operation,
}

pub(super) fn check(history: &History<'_>, logs: &Logs<'_>, cases: &mut Cases) {
    let mut commits: BTreeMap<&str, Vec<Commit<'_>>> = BTreeMap::new();
    for poll in history.all("poll") {
        let done =
            polled(poll).map(|(key, records)| (key, records.iter().map(|it| it.offset).max()));
        let tried = poll
            .offsets
            .as_object()
            .into_iter()
            .flatten()
            .map(|(key, offset)| (key.as_str(), offset.as_i64()));
        for (key, offset) in done.chain(tried) {
            commits.entry(key).or_default().extend(offset.map(|offset| Commit { offset, poll }));
        }
    }
    for assign in history.ok("assign").filter(|it| it.offsets.is_object()) {
        for key in elements(&assign.request).iter().map(key_name) {
            let commits = commits.get(&*key).map_or(&[][..], Vec::as_slice);
            check_key(history, assign, &key, commits, logs.get(&key), cases);
        }
    }
}

/// The workload lets a consumer start at the first message that nobody has committed, or before it. So a node may list the
/// offset after a commit, as Kafka does. Only a higher one makes the consumer miss a message.
fn harmless_max(assign: &Operation, commits: &[Commit<'_>], log: Option<&Log<'_>>) -> i64 {
    let begun = commits.iter().filter(|it| it.poll.call < assign.end);
    let highest = begun.map(|it| it.offset).max();
    let next = log.and_then(|log| log.after(highest.unwrap_or(i64::MIN)));
    // Without any message, it is unknown where the offsets of the log start.
    let after_commit = highest.map_or(i64::MAX, |offset| offset.saturating_add(1));
    next.map_or(after_commit, |record| record.offset)
}

fn check_key(
    history: &History<'_>,
    assign: &Operation,
    key: &str,
    commits: &[Commit<'_>],
    log: Option<&Log<'_>>,
    cases: &mut Cases,
) {
    let listed = assign.offsets[key].as_i64();
    let reply = || {
        let offset = listed.map_or("no offset".to_owned(), |offset| format!("offset {offset}"));
        format!(
            "At {}, {} listed {offset} as committed for key {key}",
            assign.end,
            history.node(assign)
        )
    };
    let sources: Vec<_> = commits
        .iter()
        .filter(|it| Some(it.offset) == listed && it.poll.call < assign.end)
        .collect();
    // Many programs list 0 or -1 for a key without a commit.
    if sources.is_empty() && listed > Some(0) {
        let anomaly = match listed > Some(harmless_max(assign, commits, log)) {
            true => Anomaly::InventedCommit,
            false => Anomaly::InexactCommit,
        };
        return cases.add(anomaly, key, &[assign], || {
            format!("{}, but no client had committed that.", reply())
        });
    }
    let precedes = |commit: &Commit<'_>, later: &Operation| {
        commit.poll.is_ok() && commit.poll.end < later.call
    };
    let is_lost = |commit: &&Commit<'_>| {
        Some(commit.offset) > listed
            && precedes(commit, assign)
            && (commit.poll.node == assign.node || commit.poll.had_time_to_reach(assign))
            && sources.iter().all(|source| precedes(source, commit.poll))
    };
    if let Some(Commit { offset, poll }) = commits.iter().rfind(is_lost) {
        cases.add(Anomaly::LostCommit, key, &[poll, assign], || {
            format!(
                "{}, but {} had acknowledged a commit of offset {offset} at {}.",
                reply(),
                history.node(poll),
                poll.end
            )
        });
    }
}
