//! The offsets that the clients of the workload `kafka` keep.

use super::reply::items;
use serde_json::Value;
use std::collections::BTreeMap;

/// An offset for each key.
pub type Offsets = BTreeMap<String, i64>;

/// How far all workers together have come.
#[derive(Default)]
pub struct Progress {
    /// The highest offsets that were sent or polled.
    pub highest: Offsets,
    pub polled: Offsets,
}

impl Progress {
    /// The keys with a message beyond the offsets `seen`.
    pub fn keys_beyond<'a>(&'a self, seen: &'a Offsets) -> impl Iterator<Item = &'a String> {
        self.highest
            .iter()
            .filter(|&(key, highest)| seen.get(key) < Some(highest))
            .map(|(key, _)| key)
    }
}

/// Raises a key's offset to at least `offset`.
pub fn raise(offsets: &mut Offsets, key: &str, offset: i64) {
    let known = offsets.entry(key.to_owned()).or_insert(offset);
    *known = offset.max(*known);
}

/// The highest offset of each key in the reply to a poll.
pub fn highest_polled(reply: &Value) -> Offsets {
    let logs = reply["msgs"].as_object().into_iter().flatten();
    let highest = |pairs| items(pairs).iter().filter_map(|pair| pair[0].as_i64()).max();
    logs.filter_map(|(key, pairs)| Some((key.clone(), highest(pairs)?))).collect()
}
