//! Checks the order of the values in each drain of a FIFO queue.
//!
//! The searches take the values of a drain for concurrent dequeues, because all have the drain's times. This check adds
//! their order. With unique values it misses nothing: a longer chain of conflicts always contains such a pair.

use super::collections::QueueCall;
use super::model::Timed;
use crate::base::Micros;
use std::collections::BTreeMap;

/// Two values of one drain, in its order, although the second was enqueued before the first.
pub(super) fn misordered(operations: &[Timed<'_, QueueCall, Option<i64>>]) -> Option<(i64, i64)> {
    let follows = |op: &QueueCall| matches!(op, QueueCall::Dequeue { follows: true, .. });
    if !operations.iter().any(|(op, ..)| follows(op)) {
        return None;
    }
    let enqueues = enqueues_by_value(operations);
    // Of the drain's values so far, the one whose enqueue began last.
    let mut newest: Option<(Micros, i64)> = None;
    for (op, outcome, (_, returned)) in operations {
        newest = newest.filter(|_| follows(op));
        let (QueueCall::Dequeue { .. }, Some(Some(value)), Some(end)) = (op, outcome, returned)
        else {
            continue;
        };
        let all = enqueues.get(value).map_or(&[][..], Vec::as_slice);
        let begun = &all[..all.partition_point(|(called, _)| called <= end)];
        let (Some((first_call, _)), Some((_, last_return))) = (begun.first(), begun.last()) else {
            continue;
        };
        if let Some((_, newer)) = newest.filter(|(called, _)| last_return < called) {
            return Some((newer, *value));
        }
        newest = newest.max(Some((*first_call, *value)));
    }
    None
}

/// For each value, the calls of its enqueues in order. Each has the latest return among the enqueues up to it.
fn enqueues_by_value(
    operations: &[Timed<'_, QueueCall, Option<i64>>],
) -> BTreeMap<i64, Vec<(Micros, Micros)>> {
    let mut enqueues: BTreeMap<i64, Vec<(Micros, Micros)>> = BTreeMap::new();
    for (op, _, (called, returned)) in operations {
        if let QueueCall::Enqueue(_, value) = op {
            enqueues.entry(*value).or_default().push((*called, returned.unwrap_or(Micros::NEVER)));
        }
    }
    for spans in enqueues.values_mut() {
        spans.sort_unstable();
        let mut latest = Micros::ZERO;
        for (_, returned) in spans {
            latest = latest.max(*returned);
            *returned = latest;
        }
    }
    enqueues
}
