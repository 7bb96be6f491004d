//! Checks that each client moves forward through a log, and that its polls skip nothing.

use super::cases::{Anomaly, Cases};
use super::logs::{self, Logs, Record};
use super::recorded::lacks_messages;
use crate::read::record::Status;
use crate::workloads::history::{History, Operation};
use crate::workloads::values::{brief, elements, key_name};
use std::collections::{BTreeMap, BTreeSet};

/// Where a client is in one log.
#[derive(Default)]
struct Position<'a> {
    sent: Option<Record<'a>>,
    polled: Option<Record<'a>>,
    /// Maelstrom forgets the position after a poll with an empty list for the key.
    was_poll_empty: bool,
}

type Positions<'a> = BTreeMap<String, Position<'a>>;

pub(super) fn check<'a>(history: &'a History<'a>, logs: &'a Logs<'a>, cases: &'a mut Cases) {
    let mut checker = Checker { history, logs, cases };
    let mut clients: BTreeMap<usize, Positions<'_>> = BTreeMap::new();
    for operation in &history.operations {
        let positions = clients.entry(operation.process).or_default();
        match operation.function {
            // If only its commit has failed, the client has still moved past the messages of a poll.
            _ if operation.status == Status::Fail => {
                let has_moved =
                    |key: &str| operation.function == "poll" && operation.offsets[key].is_i64();
                let moved = positions.iter_mut().filter(|(key, _)| has_moved(key));
                moved.for_each(|(_, position)| position.polled = None);
            }
            "assign" => {
                let keys: BTreeSet<_> = elements(&operation.request).iter().map(key_name).collect();
                positions.retain(|key, _| keys.contains(key));
            }
            "send" => checker.on_send(operation, positions),
            "poll" if lacks_messages(operation) => {
                positions.values_mut().for_each(|it| it.polled = None)
            }
            "poll" => checker.on_poll(operation, positions),
            _ => {}
        }
    }
}

struct Checker<'a> {
    history: &'a History<'a>,
    logs: &'a Logs<'a>,
    cases: &'a mut Cases,
}

impl<'a> Checker<'a> {
    fn on_send(&mut self, send: &'a Operation, positions: &mut Positions<'a>) {
        let (key, record) = logs::sent(send);
        // A poll may show the offset of a send that got no reply.
        let polled = || self.logs[&key].polled.get(&logs::message(send)).cloned();
        let Some(record) = record.or_else(polled) else { return };
        let offset = record.offset;
        let last = positions.entry(key.clone()).or_default().sent.replace(record);
        if let Some(last) = last.filter(|last| last.offset >= offset) {
            self.cases.add(Anomaly::BackBetweenSends, &key, &[last.seen_by, send], || {
                let (name, at) = (self.history.name(send), last.seen_by.end);
                format!("{name} got offset {offset} of key {key}, but the same client had got offset {} at {at}.", last.offset)
            });
        }
    }

    fn on_poll(&mut self, poll: &'a Operation, positions: &mut Positions<'a>) {
        for (key, mut records) in logs::polled(poll) {
            let position = positions.entry(key.to_owned()).or_default();
            if let (Some(last), Some(first)) = (&position.polled, records.first()) {
                let anomalies = match position.was_poll_empty {
                    true => [Anomaly::JumpAfterEmptyPoll; 2],
                    false => [Anomaly::BackBetweenPolls, Anomaly::SkipBetweenPolls],
                };
                self.check_step(key, last, first, anomalies);
            }
            for pair in records.windows(2) {
                self.check_step(
                    key,
                    &pair[0],
                    &pair[1],
                    [Anomaly::BackInPoll, Anomaly::SkipInPoll],
                );
            }
            position.was_poll_empty = records.is_empty();
            position.polled = records.pop().or(position.polled.take());
        }
    }

    /// Checks two records that a client polled one after the other.
    fn check_step(
        &mut self,
        key: &str,
        last: &Record<'_>,
        next: &Record<'_>,
        [back, skip]: [Anomaly; 2],
    ) {
        let step = || {
            format!(
                "{} returned offset {} of key {key} when its client had reached offset {}.",
                self.history.name(next.seen_by),
                next.offset,
                last.offset
            )
        };
        if next.offset <= last.offset {
            self.cases.add(back, key, &[last.seen_by, next.seen_by], step);
        } else if let Some(skipped) =
            self.logs[key].after(last.offset).filter(|it| it.offset < next.offset)
        {
            self.cases.add(skip, key, &[skipped.seen_by, last.seen_by, next.seen_by], || {
                format!(
                    "{} It skipped message {} at offset {}.",
                    step(),
                    brief(&skipped.message),
                    skipped.offset
                )
            });
        }
    }
}
