//! Sequential specifications of lists, sets and queues.

use super::append_rules::{self, Verb};
use super::drains;
use super::guided::Guided;
use super::model::{Layers, Model, Timed};
use super::timeline::Span;
use super::{queue_order, queue_rules};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Grow-only collections, one for each key.
#[derive(Clone, Copy, Debug, Default)]
pub enum Growing {
    /// A list: each new value goes to its end.
    #[default]
    List,
    /// A set: it has no duplicates and no order.
    Set,
}

/// Another name for [`Growing`].
pub type AppendList = Growing;

/// See [`Growing::List`].
#[allow(non_upper_case_globals)] // released as a unit struct
pub const AppendList: Growing = Growing::List;

/// An operation on a list or a set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListCall {
    /// Adds a number to a key's collection.
    Append(String, i64),
    /// Reads a key's collection.
    Read(String),
}

impl Model for Growing {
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
                    Growing::List => Err(state.len()),
                    Growing::Set => state.binary_search(value),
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
            Growing::List => large.starts_with(small),
            Growing::Set => {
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
                        Growing::List => return Layers::Unknown,
                        // The add that was called first can always be the one that changes the set.
                        Growing::Set if span.0 < spans[*first].0 => {
                            repeats.push((std::mem::replace(first, number), *value));
                        }
                        Growing::Set => repeats.push((number, *value)),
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
            if matches!(self, Growing::Set) && !read.is_sorted() {
                return Layers::Broken; // the states of a set are sorted
            }
            let mut known = before.iter().peekable();
            for (at, value) in read.iter().enumerate() {
                if known.next_if_eq(&value).is_some() {
                    continue;
                }
                let behind = match self {
                    Growing::List if known.peek().is_some() => return Layers::Broken,
                    Growing::List => at,
                    Growing::Set => before.len(),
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
                (Growing::Set, _) => return None,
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

/// Queues by key.
#[derive(Clone, Copy, Debug)]
pub enum Queue {
    /// First in, first out.
    InOrder,
    /// A dequeue may return any element.
    Unordered,
}

/// An operation on a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueueCall {
    /// Puts a value in.
    Enqueue(String, i64),
    /// Takes a value out.
    Dequeue {
        /// The name of the queue.
        queue: String,
        /// Whether it comes after the previous call of the history, as the values of one drain do.
        follows: bool,
    },
}

impl QueueCall {
    /// A dequeue that is not part of a drain.
    pub fn dequeue(queue: String) -> QueueCall {
        QueueCall::Dequeue { queue, follows: false }
    }
}

impl Model for Queue {
    /// The elements, oldest first. An unordered queue sorts them instead, and also counts the dequeues whose result is
    /// unknown.
    type State = (Arc<[i64]>, usize);
    type Op = QueueCall;
    /// The result of a [`QueueCall::Dequeue`]. `None` for an empty queue and for an enqueue.
    type Outcome = Option<i64>;

    fn init(&self) -> Self::State {
        (Arc::from([]), 0)
    }

    fn step(
        &self,
        state: &Self::State,
        op: &QueueCall,
        outcome: Option<&Option<i64>>,
    ) -> Option<Self::State> {
        let (held, gone) = (&state.0, state.1);
        let without = |at: usize| ([&held[..at], &held[at + 1..]].concat().into(), gone);
        match (op, outcome) {
            (QueueCall::Enqueue(_, value), _) => {
                let at = match self {
                    Queue::InOrder => held.len(),
                    Queue::Unordered => held.partition_point(|other| other < value),
                };
                Some(([&held[..at], &[*value], &held[at..]].concat().into(), gone))
            }
            (QueueCall::Dequeue { .. }, Some(None)) => (held.len() == gone).then(|| self.init()),
            (QueueCall::Dequeue { .. }, Some(Some(value))) => match self {
                Queue::InOrder => (held.first() == Some(value)).then(|| without(0)),
                Queue::Unordered if held.len() == gone => None,
                Queue::Unordered => held.binary_search(value).ok().map(without),
            },
            (QueueCall::Dequeue { .. }, None) if held.len() == gone => Some(state.clone()),
            (QueueCall::Dequeue { .. }, None) => Some(match self {
                Queue::InOrder => without(0),
                Queue::Unordered => (Arc::clone(held), gone + 1),
            }),
        }
    }

    fn is_read(&self, _op: &QueueCall) -> bool {
        false
    }

    fn is_silent(&self, op: &QueueCall) -> bool {
        matches!(op, QueueCall::Enqueue(..))
    }

    fn layers<'a>(&self, asked: impl Iterator<Item = Timed<'a, QueueCall, Option<i64>>>) -> Layers {
        queue_order::layers(*self, &asked.collect::<Vec<_>>())
    }

    fn guided<'a>(
        &self,
        asked: impl Iterator<Item = Timed<'a, QueueCall, Option<i64>>>,
    ) -> Option<Guided<'a>> {
        queue_rules::guided(*self, &asked.collect::<Vec<_>>())
    }

    /// Detects a value that was dequeued more often than it was enqueued. Also detects lost values: the queue was
    /// empty, and more values are missing than dequeues without a response can explain. In a FIFO queue it
    /// detects a drain whose values are in the wrong order.
    fn miscounts<'a>(
        &self,
        asked: impl Iterator<Item = Timed<'a, QueueCall, Option<i64>>>,
    ) -> bool {
        let asked: Vec<_> = asked.collect();
        let is_misordered = matches!(self, Queue::InOrder) && drains::misordered(&asked).is_some();
        // A lost value is still missing the last time that a dequeue finds the queue empty.
        let empty =
            asked.iter().filter(|it| matches!(it, (QueueCall::Dequeue { .. }, Some(None), _)));
        let empty =
            empty.filter_map(|(_, _, (called, returned))| Some((*called, (*returned)?))).max();
        // For each value, enqueues minus dequeues: in total, and at least when the queue was empty.
        let mut total: BTreeMap<i64, i64> = BTreeMap::new();
        let mut left: BTreeMap<i64, i64> = BTreeMap::new();
        let mut unknown = 0;
        for (op, outcome, (called, returned)) in asked {
            let had_begun = i64::from(empty.is_some_and(|(_, end)| called <= end));
            let had_ended =
                i64::from(empty.zip(returned).is_some_and(|((start, _), at)| at < start));
            let (value, in_total, by_then) = match (op, outcome) {
                (QueueCall::Enqueue(_, value), _) => (value, 1, had_ended),
                (QueueCall::Dequeue { .. }, Some(Some(value))) => (value, -1, -had_begun),
                (QueueCall::Dequeue { .. }, Some(None)) => continue,
                (QueueCall::Dequeue { .. }, None) => {
                    unknown += had_begun;
                    continue;
                }
            };
            *total.entry(*value).or_insert(0) += in_total;
            *left.entry(*value).or_insert(0) += by_then;
        }
        is_misordered
            || total.values().any(|count| *count < 0)
            || left.values().filter(|count| **count > 0).sum::<i64>() > unknown
    }

    fn weight(&self, state: &Self::State) -> usize {
        size_of_val::<[i64]>(&state.0)
    }

    fn part<'a>(&self, op: &'a QueueCall) -> &'a str {
        match op {
            QueueCall::Enqueue(key, _) | QueueCall::Dequeue { queue: key, .. } => key,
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
            (Growing::List, &[5, 2, 5][..], &[5, 2][..], &[2, 5][..]),
            (Growing::Set, &[2, 5], &[5], &[1, 2]),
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

    #[test]
    fn a_queue_gives_back_what_it_was_given() {
        let after = |model: Queue, calls: &[(QueueCall, Option<Option<i64>>)]| {
            let step = |state, (op, outcome): &(QueueCall, _)| {
                model.step(&state, op, Option::as_ref(outcome))
            };
            calls.iter().try_fold(model.init(), step).is_some()
        };
        let put = |value| (QueueCall::Enqueue("q".into(), value), None);
        let take = |answer| (QueueCall::dequeue("q".into()), answer);
        let two = [put(7), put(3)];
        let then = |more: &[_]| [&two[..], more].concat();
        assert!(after(Queue::InOrder, &then(&[take(Some(Some(7)))])));
        assert!(!after(Queue::InOrder, &then(&[take(Some(Some(3)))])));
        assert!(after(Queue::Unordered, &then(&[take(Some(Some(3)))])));
        let twice = then(&[take(Some(Some(3))), take(Some(Some(3)))]);
        assert!(!after(Queue::Unordered, &twice));
        for model in [Queue::InOrder, Queue::Unordered] {
            assert!(after(model, &[take(Some(None))]), "it was empty");
            assert!(!after(model, &then(&[take(Some(None))])));
            // A dequeue without a response may have removed any value.
            assert!(after(model, &then(&[take(None), take(None), take(Some(None))])));
            assert!(!after(model, &then(&[take(None), take(Some(None))])));
        }
    }
}
