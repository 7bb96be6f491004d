//! Finds the anomalies of a history, for all levels at once.

pub(super) mod cases;
mod cycles;
mod lists;
mod reads;
pub(super) mod registers;

use super::anomaly::{Dependency, Source};
use super::graph::{GraphBuilder, Label};
use super::index::Index;
use super::level::Consistency;
use crate::read::transactions::{KeyId, TxnId};
use cases::Findings;

/// `on_progress` gets the part of the work that is done, from 0 to 1.
pub(super) fn find(
    index: &Index<'_>,
    consistency: Consistency,
    on_progress: &dyn Fn(f64),
) -> Findings {
    let mut findings = Findings::default();
    let mut graph = GraphBuilder::new(index.history.all.len());
    let mut reads = reads::ReadChecker::new(index);
    let key_count = index.history.key_count() as KeyId;
    for key in 0..key_count {
        if key.is_multiple_of(key_count.div_ceil(10)) {
            on_progress(0.5 * f64::from(key) / f64::from(key_count));
        }
        reads.check_key(key, &mut findings);
        match index.has_lists() {
            true => lists::link(index, key, &mut graph, &mut findings),
            false => registers::link(index, key, &mut graph, &mut findings),
        }
    }
    link_in_time(index, &mut graph);
    let mut sources = Vec::new();
    // Without inference a register has no `ww` edge. Only an anomaly that is forbidden by name needs that search.
    if index.has_lists() || consistency.names_anomalies() {
        sources.push(Source::Observed);
    }
    if !index.has_lists() {
        sources.extend(Source::INFERRED);
    }
    cycles::find(&graph.finish(), &sources, &mut findings, &|done| on_progress(0.5 + 0.5 * done));
    findings
}

/// Adds the `process` and `realtime` edges. One edge of each kind leaves an `:ok`, to a fork for all later transactions.
fn link_in_time(index: &Index<'_>, graph: &mut GraphBuilder) {
    let history = index.history;
    let mut later_in_process = vec![None; history.processes.len()];
    // The calls from the last to the first. Each has a node for itself and all later ones.
    let mut calls: Vec<(u32, u32)> = Vec::new();
    for txn in (0..history.all.len() as TxnId).rev().filter(|txn| index.is_committed(*txn)) {
        let in_process = &mut later_in_process[history.all[txn as usize].process as usize];
        if let Some(end) = index.ok_at(txn) {
            if let Some(later) = *in_process {
                graph.link(txn, later, Label::observed(Dependency::Process, 0));
            }
            if let Some((_, later)) = calls[..calls.partition_point(|(call, _)| *call > end)].last()
            {
                graph.link(txn, *later, Label::observed(Dependency::Realtime, 0));
            }
        }
        *in_process = Some(graph.fork(txn, *in_process));
        calls.push((index.called_at(txn), graph.fork(txn, calls.last().map(|(_, later)| *later))));
    }
}
