//! The rules for counters and sets that promise only eventual consistency. They are those of
//! `maelstrom.workload.pn-counter` and `jepsen.checker/set-full`.

use crate::search::limits::{Limits, OnProgress, Work};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use synod_types::Micros;
use synod_types::words::listed;

/// The values that a counter may end with: sorted ranges, each with its first and last number.
pub(crate) struct Sums(pub Vec<[i128; 2]>);

impl Sums {
    /// The sums of all acknowledged additions and any of the others. Each addition says whether it was acknowledged.
    /// `None` if the sums are too many for the limits.
    pub(crate) fn of(
        additions: &[(i128, bool)],
        limits: Limits,
        go_on: OnProgress<'_>,
    ) -> Option<Sums> {
        let certain: i128 =
            additions.iter().filter(|(_, is_done)| *is_done).map(|(value, _)| value).sum();
        let (mut ranges, mut work) = (vec![[certain; 2]], Work::default());
        for (value, _) in additions.iter().filter(|(_, is_done)| !is_done) {
            work.steps += ranges.len() as u64;
            work.bytes = 4 * size_of_val(&*ranges);
            if work.steps > limits.steps || work.bytes > limits.bytes || !go_on(work) {
                return None;
            }
            let moved: Vec<_> = ranges.iter().map(|range| range.map(|end| end + value)).collect();
            ranges.extend(moved);
            ranges.sort();
            ranges.dedup_by(|[first, last], [_, end]| {
                let joins = *first <= *end + 1;
                *end = if joins { (*last).max(*end) } else { *end };
                joins
            });
        }
        Some(Sums(ranges))
    }

    pub(crate) fn contains(&self, sum: i64) -> bool {
        let at = self.0.partition_point(|[_, last]| *last < i128::from(sum));
        self.0.get(at).is_some_and(|[first, _]| *first <= i128::from(sum))
    }
}

/// "5", "one of 5 to 7 and 9, depending on those without a response".
impl fmt::Display for Sums {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        const NAMED: usize = 6;
        let words = |[first, last]: &[i128; 2]| match first == last {
            true => first.to_string(),
            false => format!("{first} to {last}"),
        };
        match self.0[..] {
            [[first, last]] if first == last => first.fmt(out),
            _ => {
                let more = (self.0.len() > NAMED).then(|| "some higher sums".to_owned());
                let all = listed(self.0.iter().take(NAMED).map(words).chain(more));
                write!(out, "one of {all}, depending on those without a response")
            }
        }
    }
}

/// A read of a set that has a response. Its elements are sorted.
pub(crate) struct SetRead<'a, E> {
    pub place: usize,
    pub called: Micros,
    pub returned: Micros,
    pub elements: &'a [E],
}

impl<E: Ord> SetRead<'_, E> {
    pub(crate) fn has(&self, element: &E) -> bool {
        self.elements.binary_search(element).is_ok()
    }
}

/// Since when an element is known to be in the set, and the operation that shows that.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Known {
    /// [`Micros::NEVER`] if the element was neither acknowledged nor read.
    pub since: Micros,
    pub place: usize,
}

/// What the read that began last says about an element.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Fate {
    /// The read has it.
    Stable,
    /// The read lacks it, although it was known before.
    Lost,
    NeverRead,
}

/// The additions and reads of one set.
pub(crate) struct SetHistory<'a, E> {
    /// In the order of their calls.
    pub reads: Vec<SetRead<'a, E>>,
    pub added: BTreeMap<E, Known>,
    /// The elements that were read, but that nobody added.
    pub invented: BTreeSet<&'a E>,
}

impl<'a, E: Ord> SetHistory<'a, E> {
    pub(crate) fn new(additions: Vec<(E, Known)>, mut reads: Vec<SetRead<'a, E>>) -> Self {
        let (mut added, mut invented) = (BTreeMap::new(), BTreeSet::new());
        for (element, known) in additions {
            let first = added.entry(element).or_insert(known);
            *first = known.min(*first);
        }
        reads.sort_by_key(|read| read.called);
        for read in &reads {
            let known = Known { since: read.returned, place: read.place };
            for element in read.elements {
                match added.get_mut(element) {
                    Some(first) => *first = known.min(*first),
                    None => drop(invented.insert(element)),
                }
            }
        }
        SetHistory { reads, added, invented }
    }

    /// The added elements with this fate, in ascending order.
    pub(crate) fn with_fate(&self, fate: Fate) -> Vec<(&E, Known)> {
        let fate_of = |element, known: &Known| match self.reads.last() {
            Some(last) if last.has(element) => Fate::Stable,
            Some(last) if known.since < last.called => Fate::Lost,
            _ => Fate::NeverRead,
        };
        let all = self.added.iter().map(|(element, known)| (element, *known));
        all.filter(|(element, known)| fate_of(*element, known) == fate).collect()
    }
}
