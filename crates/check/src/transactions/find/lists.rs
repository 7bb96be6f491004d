//! The edges that one list gives. Its longest read is the order of its versions.

use super::cases::Findings;
use crate::read::transactions::KeyId;
use crate::transactions::anomaly::Dependency::{Rw, Wr, Ww};
use crate::transactions::graph::fan::Fan;
use crate::transactions::graph::{GraphBuilder, Label, Node};
use crate::transactions::index::{Index, StepId};

pub(super) fn link(
    index: &Index<'_>,
    key: KeyId,
    graph: &mut GraphBuilder,
    findings: &mut Findings,
) {
    let appends = ordered_appends(index, key);
    let unread = unread_writers(index, key);
    findings.has_unread_appends |= !unread.is_empty();
    let mut unread = Fan::new(unread);
    // Unread appends follow the longest read, and have no order among themselves.
    let mut link_to_append = |graph: &mut GraphBuilder, from: StepId, kind, next: usize| {
        let label = Label::observed(kind, from.step);
        match appends.get(next) {
            Some((_, append)) => graph.link(from.txn, append.txn, label),
            None => unread.link_others(graph, from.txn, label),
        }
    };
    for (rank, (_, append)) in appends.iter().enumerate() {
        link_to_append(graph, *append, Ww, rank + 1);
    }
    for &read in index.steps_on(key).iter().filter(|id| !index.is_write(**id)) {
        let elements = index.values(read);
        if let Some(append) = elements.last().and_then(|last| index.committed_write_of(*last)) {
            graph.link(append.txn, read.txn, Label::observed(Wr, read.step));
        }
        if index.is_prefix(read) {
            link_to_append(
                graph,
                read,
                Rw,
                appends.partition_point(|(position, _)| *position < elements.len()),
            );
        }
    }
}

/// The committed appends in the longest read, each with its first position.
fn ordered_appends(index: &Index<'_>, key: KeyId) -> Vec<(usize, StepId)> {
    let elements = index.history.longest(key).iter().enumerate();
    let first =
        elements.filter(|(position, value)| index.facts(**value).position as usize == *position);
    first
        .filter_map(|(position, value)| Some((position, index.committed_write_of(*value)?)))
        .collect()
}

/// The committed transactions with an append that no read shows, in ascending order.
fn unread_writers(index: &Index<'_>, key: KeyId) -> Vec<Node> {
    let is_unread =
        |id: &StepId| index.is_write(*id) && index.facts(index.values(*id)[0]).shown_by.is_none();
    let writers = index.transactions_on(key).filter(|steps| steps.iter().any(is_unread));
    writers.map(|steps| steps[0].txn).filter(|txn| index.is_committed(*txn)).collect()
}
