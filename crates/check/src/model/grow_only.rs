//! Sequential specifications of grow-only lists and sets.

use super::append_rules::{self, Verb};
use crate::search::guided::Guided;
use crate::search::model::{Layers, Model, Timed};
use crate::search::timeline::Span;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Grow-only collections, one for each key.
#[derive(Clone, Copy, Debug, Default)]
pub enum GrowOnly {
    /// A list: each new value goes to its end.
    #[default]
    List,
    /// A set: it has no duplicates and no order.
    Set,
}

/// An operation on a list or a set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListCall {
    /// Adds a number to a key's collection.
    Append(String, i64),
    /// Reads a key's collection.
    Read(String),
}

impl Model for GrowOnly {
    /// The elements. Those of a set are sorted.
    type State = Arc<[i64]>;
    type Op = ListCall;
    /// The result of a [`ListCall::Read`], sorted for a set. `None` for an append.
    type Outcome = Option<Vec<i64>>;

    fn init(&self) -> Arc<[i64]> {
        Arc::from([])
    }

    fn step(
        &self,
        state: &Arc<[i64]>,
        op: &ListCall,
        outcome: Option<&Option<Vec<i64>>>,
    ) -> Option<Arc<[i64]>> {
        match op {
            ListCall::Append(_, value) => {
                let at = match self {
                    GrowOnly::List => Err(state.len()),
                    GrowOnly::Set => state.binary_search(value),
                };
                Some(match at.map_err(|at| state.split_at(at)) {
                    Ok(_) => Arc::clone(state),
                    Err((before, behind)) => {
                        let all = before.iter().chain([value]).chain(behind);
                        all.copied().collect()
                    }
                })
            }
            ListCall::Read(_) => {
                let read = outcome.and_then(Option::as_deref);
                let fits = read.is_none_or(|read| *read == **state);
                fits.then(|| Arc::clone(state))
            }
        }
    }

    fn is_read(&self, op: &ListCall) -> bool {
        matches!(op, ListCall::Read(_))
    }

    fn is_silent(&self, op: &ListCall) -> bool {
        !self.is_read(op)
    }

    fn tells(&self, _op: &ListCall, outcome: &Option<Vec<i64>>) -> usize {
        outcome.as_ref().map_or(0, Vec::len)
    }

    /// The collection only grows. So of any two states, one is a prefix (list) or a subset (set) of the other.
    fn agrees(&self, state: &Arc<[i64]>, _op: &ListCall, outcome: &Option<Vec<i64>>) -> bool {
        let Some(read) = outcome else { return true };
        let (small, large) = match state.len() <= read.len() {
            true => (&**state, &**read),
            false => (&**read, &**state),
        };
        match self {
            GrowOnly::List => large.starts_with(small),
            GrowOnly::Set => {
                let mut large = large.iter();
                small.iter().all(|member| large.any(|other| other == member))
            }
        }
    }

    /// Sorts the reads by length. A value that is new in a read was added between the previous read and this one.
    fn layers<'a>(
        &self,
        asked: impl Iterator<Item = Timed<'a, ListCall, Option<Vec<i64>>>>,
    ) -> Layers {
        let mut added = BTreeMap::new();
        let mut reads = Vec::new();
        let (mut layers, mut spans) = (Vec::new(), Vec::<Span>::new());
        let mut repeats = Vec::new();
        for (number, (op, outcome, span)) in asked.enumerate() {
            layers.push(None);
            spans.push(span);
            match (op, outcome) {
                (ListCall::Append(_, value), _) => {
                    let first = added.entry(*value).or_insert(number);
                    match self {
                        _ if *first == number => {}
                        GrowOnly::List => return Layers::Unknown,
                        // The add that was called first can always be the one that changes the set.
                        GrowOnly::Set if span.0 < spans[*first].0 => {
                            repeats.push((std::mem::replace(first, number), *value));
                        }
                        GrowOnly::Set => repeats.push((number, *value)),
                    }
                }
                (ListCall::Read(_), Some(Some(read))) => reads.push((read.as_slice(), number)),
                _ => return Layers::Unknown,
            }
        }
        let repeats: Vec<(usize, usize)> =
            repeats.into_iter().map(|(number, value)| (number, added[&value])).collect();
        reads.sort_by_key(|(read, _)| read.len());
        let mut before: &[i64] = &[];
        for (read, number) in reads {
            if matches!(self, GrowOnly::Set) && !read.is_sorted() {
                return Layers::Broken; // the states of a set are sorted
            }
            let mut known = before.iter().peekable();
            for (at, value) in read.iter().enumerate() {
                if known.next_if_eq(&value).is_some() {
                    continue;
                }
                let behind = match self {
                    GrowOnly::List if known.peek().is_some() => return Layers::Broken,
                    GrowOnly::List => at,
                    GrowOnly::Set => before.len(),
                };
                let Some(add) = added.remove(value) else {
                    return Layers::Broken;
                };
                layers[add] = Some(2 * behind + 1);
            }
            if known.next().is_some() {
                return Layers::Broken;
            }
            layers[number] = Some(2 * read.len());
            before = read;
        }
        place_repeats(&mut layers, &spans, &repeats);
        Layers::Known(layers)
    }

    fn guided<'a>(
        &self,
        asked: impl Iterator<Item = Timed<'a, ListCall, Option<Vec<i64>>>>,
    ) -> Option<Guided<'a>> {
        let (mut operations, mut spans) = (Vec::new(), Vec::new());
        for (op, outcome, span) in asked {
            operations.push(match (self, op) {
                (GrowOnly::Set, _) => return None,
                (_, ListCall::Append(_, value)) => (Verb::Append, std::slice::from_ref(value)),
                (_, ListCall::Read(_)) => (Verb::Read, outcome?.as_deref()?),
            });
            spans.push(span);
        }
        Some(append_rules::guided(operations, &spans))
    }

    fn weight(&self, state: &Arc<[i64]>) -> usize {
        size_of_val::<[i64]>(state)
    }

    fn part<'a>(&self, op: &'a ListCall) -> &'a str {
        match op {
            ListCall::Append(key, _) | ListCall::Read(key) => key,
        }
    }
}

/// Gives each repeated add of a set its lowest possible layer: that of the first add of its value, or of an operation that
/// returned before its call. `repeats` has each repeated add with that first add.
fn place_repeats(layers: &mut [Option<usize>], spans: &[Span], repeats: &[(usize, usize)]) {
    // Event `n` is the call of repeat `n`. The returns have higher numbers, so calls come first at equal times.
    let count = repeats.len();
    if count == 0 {
        return;
    }
    let calls = repeats.iter().enumerate().map(|(n, (add, _))| (spans[*add].0.0, n));
    let ends = spans.iter().enumerate().filter_map(|(n, (_, end))| Some(((*end)?.0, count + n)));
    let mut events: Vec<(u64, usize)> = calls.chain(ends).collect();
    events.sort_unstable();
    // `None` is the last layer.
    let higher = |one: Option<usize>, other: Option<usize>| Some(one?.max(other?));
    let mut returned = Some(0);
    for (_, event) in events {
        match repeats.get(event) {
            Some((add, first)) => layers[*add] = higher(returned, layers[*first]),
            None => returned = higher(returned, layers[event - count]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_keeps_its_order_and_a_set_has_each_member_once() {
        let read = ListCall::Read("s".into());
        for (model, held, agreeing, other) in [
            (GrowOnly::List, &[5, 2, 5][..], &[5, 2][..], &[2, 5][..]),
            (GrowOnly::Set, &[2, 5], &[5], &[1, 2]),
        ] {
            let state = [5, 2, 5].iter().fold(model.init(), |state, value| {
                let call = ListCall::Append("s".into(), *value);
                model.step(&state, &call, None).expect("any")
            });
            assert_eq!(*state, *held);
            let fits = |answer: &[i64]| model.step(&state, &read, Some(&Some(answer.to_vec())));
            assert!(fits(held).is_some() && fits(agreeing).is_none());
            let agrees = |answer: &[i64]| model.agrees(&state, &read, &Some(answer.to_vec()));
            assert!(agrees(&[]) && agrees(agreeing) && !agrees(other));
            assert!(agrees(&[held, &[9]].concat()));
        }
    }
}
