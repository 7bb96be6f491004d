//! Rebuilds each key's log from the offsets that sends and polls returned.

use crate::workloads::history::{History, Operation};
use crate::workloads::values::{Item, elements, key_name};
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) type Logs<'a> = BTreeMap<String, Log<'a>>;

/// A message at its offset, as one operation saw it.
#[derive(Clone)]
pub(super) struct Record<'a> {
    pub offset: i64,
    pub message: Item,
    pub seen_by: &'a Operation,
}

impl<'a> Record<'a> {
    fn of(pair: &Value, seen_by: &'a Operation) -> Record<'a> {
        Record {
            offset: pair[0].as_i64().unwrap_or_default(),
            message: Item::of(&pair[1]),
            seen_by,
        }
    }
}

#[derive(Default)]
pub(super) struct Log<'a> {
    /// The different messages at each offset. A correct log has one.
    pub by_offset: BTreeMap<i64, Vec<Record<'a>>>,
    /// The different offsets of each message. A correct log has one.
    pub by_message: BTreeMap<Item, Vec<Record<'a>>>,
    pub sends: BTreeMap<Item, &'a Operation>,
    /// The first poll of each message.
    pub polled: BTreeMap<Item, Record<'a>>,
}

impl<'a> Log<'a> {
    fn add(&mut self, record: &Record<'a>) {
        let at_offset = self.by_offset.entry(record.offset).or_default();
        if at_offset.iter().all(|known| known.message != record.message) {
            at_offset.push(record.clone());
            self.by_message.entry(record.message.clone()).or_default().push(record.clone());
        }
    }

    /// The first record after an offset. Offsets may have gaps.
    pub(super) fn after(&self, offset: i64) -> Option<&Record<'a>> {
        self.by_offset.range(offset.checked_add(1)?..).next()?.1.first()
    }
}

pub(super) fn of<'a>(history: &'a History<'_>) -> Logs<'a> {
    let mut logs = Logs::new();
    for send in history.all("send") {
        let (key, record) = sent(send);
        let log = logs.entry(key).or_default();
        log.sends.insert(message(send), send);
        record.inspect(|record| log.add(record));
    }
    for (key, records) in history.ok("poll").flat_map(polled) {
        let log = logs.entry(key.to_owned()).or_default();
        for record in records {
            log.add(&record);
            log.polled.entry(record.message.clone()).or_insert(record);
        }
    }
    logs
}

pub(super) fn message(send: &Operation) -> Item {
    Item::of(&send.request[0][2])
}

/// The key of a send, and its record if it succeeded.
pub(super) fn sent(send: &Operation) -> (String, Option<Record<'_>>) {
    (key_name(&send.request[0][1]), send.is_ok().then(|| Record::of(&send.reply[0][2], send)))
}

/// The records that a poll returned for each key.
pub(super) fn polled(poll: &Operation) -> impl Iterator<Item = (&str, Vec<Record<'_>>)> {
    let by_key = poll.reply[0][1].as_object().into_iter().flatten();
    by_key.map(|(key, pairs)| {
        (key.as_str(), elements(pairs).iter().map(|pair| Record::of(pair, poll)).collect())
    })
}
