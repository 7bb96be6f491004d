//! Proves without a search that a response is stale. A search would first try every use of the earlier timeouts.
//!
//! Let a response need state s, and let an operation that ended before its call have left another state. Then something
//! must have written s between the two.

use crate::search::model::Model;
use crate::search::walk::SearchOp;
use std::collections::BTreeMap;
use synod_types::Micros;

/// The end of the first response for which no write fits there.
pub(super) fn first_stale<M: Model>(model: &M, asked: &[SearchOp<'_, M>]) -> Option<Micros> {
    let needs = |it: &SearchOp<'_, M>| model.needs(it.op, it.outcome?);
    let state_after = |it: &SearchOp<'_, M>| match model.is_blind(it.op) {
        true => model.leaves(it.op),
        false => model.step(&needs(it)?, it.op, it.outcome),
    };
    let mut events = Vec::from_iter((0..).zip(asked).flat_map(|(number, it)| {
        [(it.span.0, false, number)].into_iter().chain(it.span.1.map(|end| (end, true, number)))
    }));
    events.sort_unstable();
    // For each state, until when a write that has begun can bring it about.
    let mut writable = BTreeMap::new();
    // The latest call of an operation that has ended in a known state, and that state.
    let mut known: Option<(Micros, M::State)> = None;
    let mut since = vec![None; asked.len()];
    for (time, is_end, number) in events {
        let op: &SearchOp<'_, M> = &asked[number];
        if !is_end {
            let other =
                known.as_ref().filter(|(_, state)| needs(op).is_some_and(|it| it != *state));
            since[number] = other.map(|(called, _)| *called);
            if let Some(state) = model.leaves(op.op) {
                let until = writable.entry(state).or_insert(Micros::ZERO);
                *until = op.span.1.unwrap_or(Micros::NEVER).max(*until);
            }
        } else if needs(op).is_some_and(|state| writable.get(&state).copied() < since[number]) {
            return Some(time);
        } else {
            known = known.max(state_after(op).map(|state| (op.span.0, state)));
        }
    }
    None
}
