//! Cuts a history that is not linearizable down to a few operations that prove it.
//!
//! A [`Blame`] has the proof: responses that conflict, whatever the other operations returned. A person also needs the
//! updates that these responses are about. This module adds the fewest with which the responses conflict in a history of
//! their own. Leaving out an update must not be what makes that history invalid:
//!
//! - In a collection, an element is left out of all operations or of none.
//! - In any other object, the remaining updates must produce the state that each response really met.

use super::history::{Call, History};
use super::limits::Limits;
use super::linear::{Blame, is_linearizable, is_proof, minimise};
use super::model::Model;
use std::collections::{BTreeMap, BTreeSet};

/// A larger set is no help to a person.
pub(crate) const EXCERPT_MAX: usize = 30;

/// The steps for the check of one candidate, and for each of its operations.
const STEPS: u64 = 20_000;
const STEPS_EACH: u64 = 10;

/// The most candidates that are tried for a collection.
const TRIES: u32 = 200;

/// The total size of the states that a replay may compute.
const REPLAY_BYTES: usize = 1 << 30;

/// A model whose histories can be cut. Only a collection overrides anything.
pub(crate) trait Cuttable: Model<Op: Clone, Outcome: Clone> {
    /// Whether each update adds or removes one element, and elements do not depend on each other.
    const IS_COLLECTION: bool = false;

    /// The elements in an operation and its response.
    fn elements<'a>(_op: &'a Self::Op, _outcome: Option<&'a Self::Outcome>) -> &'a [i64] {
        &[]
    }

    /// A read's response without the elements that are not in `kept`.
    fn keeping(outcome: &Self::Outcome, _kept: &BTreeSet<i64>) -> Self::Outcome {
        outcome.clone()
    }
}

/// A few calls that cannot be ordered, as indices into the history.
#[derive(Debug, Default)]
pub(crate) struct Excerpt {
    pub calls: BTreeSet<usize>,
    /// The update that produced what the last response shows, and the next update in the excerpt.
    pub source: Option<usize>,
    pub successor: Option<usize>,
    /// Whether other updates came between the two. The successor is then the last confirmed write.
    pub is_distant: bool,
    /// The elements of a collection that the excerpt keeps.
    pub elements: Option<BTreeSet<i64>>,
}

/// The excerpt for the violation in one part of a history. `None` if no small one is found.
pub(crate) fn excerpt<M: Cuttable>(
    model: &M,
    history: &History<M>,
    part: &[usize],
    blame: &Blame<M::State>,
) -> Option<Excerpt> {
    let responses = blame.against.iter().copied().chain([blame.operation]).collect();
    let cutter = Cutter { model, history, blame, responses };
    if cutter.responses.len() > EXCERPT_MAX {
        return None;
    }
    let unwritten = blame.unwritten.as_ref().map(|it| it.state.clone());
    let found = match unwritten.or_else(|| cutter.only_kept(part)) {
        Some(state) => {
            let source = cutter.first_writer(part, &state);
            let calls = source.into_iter().chain([blame.operation]).collect();
            Excerpt { calls, source, ..Excerpt::default() }
        }
        None if M::IS_COLLECTION => cutter.by_elements()?,
        None => cutter.by_states()?,
    };
    // If the search for the responses reached a limit, they may need others to conflict.
    let is_proven = || blame.needed || is_proof(model, history, blame, &found.calls);
    (found.calls.len() <= EXCERPT_MAX && is_proven()).then_some(found)
}

struct Cutter<'a, M: Model> {
    model: &'a M,
    history: &'a History<M>,
    blame: &'a Blame<M::State>,
    /// The responses that conflict, with the last one.
    responses: BTreeSet<usize>,
}

/// The effect of a valid order.
struct Replay<S> {
    /// The operations that are no reads, in order. One that was refused still shows the state.
    updates: Vec<usize>,
    /// The numbers of those that changed the state.
    changes: Vec<usize>,
    /// For each of the conflicting responses: how many updates come before it, and the state that it meets.
    met: BTreeMap<usize, (usize, S)>,
    /// The number of updates after which the last response was last possible, if it shows the state.
    possible_after: Option<usize>,
}

impl<M: Cuttable> Cutter<'_, M> {
    /// The response of an operation, unless it is the wrong one.
    fn outcome(&self, place: usize) -> Option<&M::Outcome> {
        let (_, outcome) = self.history[place].returned.as_ref()?;
        (place != self.blame.operation).then_some(outcome)
    }

    /// The first call that can bring about a state. A `cas` from that state to itself cannot.
    fn first_writer(&self, part: &[usize], state: &M::State) -> Option<usize> {
        let writes = |place: &usize| {
            let op = &self.history[*place].op;
            self.model.leaves(op).as_ref() == Some(state)
                && self.model.takes(op).as_ref() != Some(state)
        };
        part.iter().copied().filter(writes).min_by_key(|place| self.history[*place].called)
    }

    /// The state that the wrong response needs, if nothing but such a `cas` had left it by then.
    fn only_kept(&self, part: &[usize]) -> Option<M::State> {
        let (model, Call { op, returned, .. }) = (self.model, &self.history[self.blame.operation]);
        let (end, outcome) = returned.as_ref()?;
        let state = model.needs(op, outcome).filter(|it| *it != model.init())?;
        let is_kept = part
            .iter()
            .map(|place| &self.history[*place])
            .any(|it| it.called <= *end && model.leaves(&it.op).as_ref() == Some(&state));
        let writer = self.first_writer(part, &state);
        (is_kept && writer.is_none_or(|it| self.history[it].called > *end)).then_some(state)
    }

    fn is_invalid(&self, calls: &History<M>) -> Option<bool> {
        let limits = Limits::steps(STEPS + STEPS_EACH * calls.len() as u64);
        is_linearizable(self.model, calls, limits).map(|is_valid| !is_valid)
    }

    fn elements_of(&self, place: usize) -> &[i64] {
        let Call { op, returned, .. } = &self.history[place];
        M::elements(op, returned.as_ref().map(|(_, outcome)| outcome))
    }

    /// Finds the fewest elements of a collection that show the violation.
    fn by_elements(&self) -> Option<Excerpt> {
        let is_read = |place: usize| self.model.is_read(&self.history[place].op);
        // An update without a response or an element may have removed any element, so each candidate has it.
        let (mut open, mut updates) = (Vec::new(), BTreeMap::<i64, Vec<usize>>::new());
        for &place in self.blame.among.iter().filter(|place| !is_read(**place)) {
            match self.elements_of(place) {
                [element] => updates.entry(*element).or_default().push(place),
                _ if self.history[place].returned.is_none() => open.push(place),
                _ => {}
            }
        }
        let (reads, takes): (Vec<usize>, Vec<usize>) =
            self.responses.iter().partition(|place| is_read(**place));
        let elements_in = |places: &[usize]| -> BTreeSet<i64> {
            places.iter().flat_map(|place| self.elements_of(*place)).copied().collect()
        };
        let taken = elements_in(&takes);
        let cut = |elements: &[i64]| {
            let elements: BTreeSet<i64> = taken.iter().chain(elements).copied().collect();
            let calls = elements.iter().filter_map(|it| updates.get(it)).flatten();
            let calls = calls.chain(&self.responses).copied().collect();
            Excerpt { calls, elements: Some(elements), ..Excerpt::default() }
        };
        let mut all = elements_in(&reads);
        all.extend(updates.keys());
        let mut tries = TRIES;
        let (elements, _) = minimise(Vec::from_iter(all), |elements| {
            tries = tries.checked_sub(1)?;
            let Excerpt { calls, elements, .. } = cut(elements);
            let elements = elements?;
            let calls = calls.iter().chain(&open).map(|place| {
                let Call { client, op, called, returned } = &self.history[*place];
                let returned = returned.as_ref().map(|(at, it)| (*at, M::keeping(it, &elements)));
                Call { client: *client, op: op.clone(), called: *called, returned }
            });
            self.is_invalid(&Vec::from_iter(calls))
        });
        Some(cut(&elements))
    }

    /// Replays the valid order of the prefix. `None` if that order is not known, or its states are too large.
    fn replay(&self) -> Option<Replay<M::State>> {
        let (model, last) = (self.model, self.blame.operation);
        let Call { op: last_op, returned, .. } = &self.history[last];
        let (end, answer) = returned.as_ref()?;
        let shows_state = model.is_read(last_op) || model.needs(last_op, answer).is_some();
        let allows = |state: &_| shows_state && model.step(state, last_op, Some(answer)).is_some();
        let (mut state, mut bytes) = (model.init(), 0);
        let (mut updates, mut changes, mut met) = (Vec::new(), Vec::new(), BTreeMap::new());
        let mut possible_after = allows(&state).then_some(0);
        for &place in &self.blame.order {
            let Call { op, returned, .. } = &self.history[place];
            if self.responses.contains(&place) {
                met.insert(place, (updates.len(), state.clone()));
            }
            let Some(after) = model.step(&state, op, self.outcome(place)) else {
                // The order was found without the later responses, so it may have an operation that was refused.
                returned.as_ref().filter(|(at, _)| at >= end)?;
                continue;
            };
            bytes = Some(bytes + model.weight(&after)).filter(|it| *it < REPLAY_BYTES)?;
            updates.extend((!model.is_read(op)).then_some(place));
            if after != state || model.is_blind(op) {
                changes.push(updates.len() - 1);
                possible_after = allows(&after).then_some(updates.len()).or(possible_after);
            }
            state = after;
        }
        met.insert(last, (updates.len(), state));
        let is_whole = met.len() == self.responses.len() && self.blame.shortest;
        is_whole.then_some(Replay { updates, changes, met, possible_after })
    }

    /// Takes more and more of the updates before each response, until they show the violation. Then drops those that it
    /// can.
    fn by_states(&self) -> Option<Excerpt> {
        let replay = self.replay()?;
        let Replay { updates, changes, met, possible_after } = &replay;
        let Call { op, called, returned, .. } = &self.history[self.blame.operation];
        if possible_after.is_none() && self.model.needs(op, &returned.as_ref()?.1).is_some() {
            return None; // The order leaves out the write of this value, because that write was still open.
        }
        let source = possible_after.and_then(|count| count.checked_sub(1));
        let changes_before = |end: usize| changes.partition_point(|number| *number < end);
        let later = possible_after.map_or(&[][..], |count| &changes[changes_before(count)..]);
        let confirmed = later.iter().rfind(|number| {
            let Call { op, returned, .. } = &self.history[updates[**number]];
            self.model.is_blind(op) && returned.as_ref().is_some_and(|(end, _)| end < called)
        });
        let next = confirmed.or(later.first()).copied();
        // A response that has changed the state needs its own effect in each replay.
        let is_own =
            |place: &usize| *place != self.blame.operation && self.responses.contains(place);
        let own = (0..).zip(updates).filter(|(_, place)| is_own(place)).map(|(number, _)| number);
        let fixed = BTreeSet::from_iter(own.chain(source));
        let around = |depth: usize| -> BTreeSet<usize> {
            let ends = met.values().map(|(count, _)| *count).chain(*possible_after);
            let before = |end: usize| {
                let changes = changes[..changes_before(end)].iter().rev().take(depth);
                changes.copied().chain(end.saturating_sub(depth)..end)
            };
            ends.flat_map(before).chain(fixed.clone()).chain(next).collect()
        };
        let mut candidates =
            (0..=EXCERPT_MAX).map(around).take_while(|it| it.len() <= 3 * EXCERPT_MAX);
        let mut kept = candidates.find(|kept| self.shows(&replay, kept))?;
        // An update may have to go with the one before it, as a release with its acquire.
        for count in [1, 2, 1] {
            for last in kept.clone().into_iter().rev() {
                let dropped = BTreeSet::from_iter(kept.range(..=last).rev().take(count).copied());
                let rest = &kept - &dropped;
                if fixed.is_subset(&rest) && self.shows(&replay, &rest) {
                    kept = rest;
                }
            }
        }
        let is_change = |number: &&usize| changes.binary_search(number).is_ok();
        let successor = possible_after.and_then(|count| kept.range(count..).find(is_change));
        Some(Excerpt {
            calls: self.with_responses(&replay, &kept),
            source: source.map(|number| updates[number]),
            successor: successor.map(|number| updates[*number]),
            is_distant: successor == confirmed && successor != later.first(),
            elements: None,
        })
    }

    fn with_responses(&self, replay: &Replay<M::State>, kept: &BTreeSet<usize>) -> BTreeSet<usize> {
        kept.iter().map(|number| replay.updates[*number]).chain(self.responses.clone()).collect()
    }

    /// Whether the updates with these numbers lead to the real states, and conflict with the responses.
    fn shows(&self, replay: &Replay<M::State>, kept: &BTreeSet<usize>) -> bool {
        let (model, last) = (self.model, self.blame.operation);
        let Call { op: last_op, returned, .. } = &self.history[last];
        let state_after = |count: usize| {
            kept.range(..count).try_fold(model.init(), |state, number| {
                let place = replay.updates[*number];
                model.step(&state, &self.history[place].op, self.outcome(place))
            })
        };
        let is_real = replay.met.iter().all(|(place, (count, real))| {
            let state = state_after(*count);
            match replay.possible_after.filter(|_| *place == last) {
                // A stale response needs the state that it shows. Any later state proves it stale.
                Some(count) => state.and(state_after(count)).is_some_and(|then| {
                    model.step(&then, last_op, returned.as_ref().map(|it| &it.1)).is_some()
                }),
                None => state.as_ref() == Some(real),
            }
        });
        let calls = self.with_responses(replay, kept).into_iter();
        let calls = calls.map(|place| self.history[place].clone());
        is_real && self.is_invalid(&Vec::from_iter(calls)) == Some(true)
    }
}
