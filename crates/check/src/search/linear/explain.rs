//! Finds the responses to blame when a part of a history is not linearizable.
//!
//! It tries the latest responses first. A write that ended before them hides the operations before it, so this search stays
//! short in a long history.

use super::{Blame, Cut, EXPLAIN_BYTES, Search, Searcher};
use crate::search::history::History;
use crate::search::limits::Limits;
use crate::search::model::Model;
use crate::search::walk::Walk;
use std::collections::BTreeSet;
use synod_types::Micros;

/// The maximum number of attempts to reduce the set of blamed responses.
const TRIES: u32 = 200;

/// The steps for reducing the blamed responses of updates.
const UPDATES_STEPS: u64 = 200_000;

/// How many of the latest responses are tried before all others.
const LATEST_MAX: usize = 64;

/// Selecting the operations for a search costs one step for this many.
const SCANNED_PER_STEP: u64 = 16;

/// See [`Blame`](super::Blame).
pub(super) struct Explained<S> {
    pub(super) against: Vec<usize>,
    pub(super) needed: bool,
    pub(super) states: Vec<S>,
}

/// Whether the blamed response and those of `kept` are shown to conflict, whatever the other operations returned.
pub(crate) fn is_proof<M: Model>(
    model: &M,
    history: &History<M>,
    blame: &Blame<M::State>,
    kept: &BTreeSet<usize>,
) -> bool {
    let Some((end, _)) = &history[blame.operation].returned else { return false };
    let limits = Limits { steps: UPDATES_STEPS + blame.among.len() as u64, bytes: EXPLAIN_BYTES };
    let mut searcher = Searcher::new(model, history, limits, &|_| true);
    let kept = Vec::from_iter(kept.iter().copied().filter(|it| !model.is_silent(&history[*it].op)));
    searcher.conflicts(&blame.among, (*end, blame.operation), &kept) == Some(true)
}

impl<M: Model> Searcher<'_, M> {
    /// Finds a small set of responses that conflicts with the last one. Usually the latest responses are enough. If
    /// not, it reduces the read-only operations, with the responses of all updates fixed. Then it reduces all responses.
    pub(super) fn explain(&mut self, among: &[usize], cut: Cut) -> Explained<M::State> {
        let has_response = |place: &usize| {
            let is_silent = self.model.is_silent(&self.history[*place].op);
            *place != cut.1 && self.end_in(*place, cut).is_some() && !is_silent
        };
        let responses: Vec<usize> = among.iter().copied().filter(has_response).collect();
        if let Some(explained) = self.explain_by_latest(among, cut, &responses) {
            return explained;
        }
        let looks = |place: &usize| {
            let call = &self.history[*place];
            let answer = call.returned.as_ref().map(|(_, outcome)| outcome);
            self.model.looks(&call.op, answer)
        };
        let (seen, updates): (Vec<usize>, Vec<usize>) =
            responses.iter().partition(|place| looks(place));
        let reads_alone = updates.is_empty()
            && seen.iter().all(|place| self.model.is_read(&self.history[*place].op));
        let is_seen: BTreeSet<usize> = seen.iter().copied().collect();
        let mut tries = TRIES;
        let (against, needed) = minimise(seen.clone(), |answers| {
            let kept: BTreeSet<usize> = answers.iter().copied().collect();
            let kept = |place: &&usize| !is_seen.contains(place) || kept.contains(place);
            let kept: Vec<usize> = among.iter().filter(kept).copied().collect();
            tries = tries.checked_sub(1)?;
            self.fails(&kept, cut, &BTreeSet::new())
        });
        if !reads_alone {
            let found = [against.as_slice(), &updates].concat();
            let (fewer, all_needed) = self.within(UPDATES_STEPS, |searcher| {
                // Removing an operation allows more orders than ignoring its response, so check again.
                let enough = searcher.conflicts(among, cut, &found) == Some(true);
                minimise(if enough { found } else { responses }, |answers| {
                    tries = tries.checked_sub(1)?;
                    searcher.conflicts(among, cut, answers)
                })
            });
            if all_needed {
                return self.minimal(among, cut, fewer);
            }
        }
        let states = match against.is_empty() {
            true => self.states(among, cut, &is_seen),
            false => Vec::new(),
        };
        Explained { against, needed: needed && reads_alone, states }
    }

    /// Tries none of the other responses, then the latest, then twice as many, and so on.
    fn explain_by_latest(
        &mut self,
        among: &[usize],
        cut: Cut,
        responses: &[usize],
    ) -> Option<Explained<M::State>> {
        let mut latest = responses.to_vec();
        latest.sort_by_key(|place| self.end_in(*place, cut));
        latest.drain(..latest.len().saturating_sub(LATEST_MAX));
        let among = self.since_reset(among, cut, &latest);
        // Without a reset, each search covers the whole prefix.
        let steps = UPDATES_STEPS + among.len() as u64;
        let mut against = self.within(steps, |searcher| {
            let mut count = 0;
            while !searcher.conflicts(&among, cut, &latest[latest.len() - count..])? {
                count = (count < latest.len()).then(|| (2 * count).clamp(1, latest.len()))?;
            }
            let enough = latest.split_off(latest.len() - count);
            let conflicts = |answers: &[usize]| match answers {
                [] => Some(count == 0),
                _ => searcher.conflicts(&among, cut, answers),
            };
            let (against, needed) = minimise(enough, conflicts);
            needed.then_some(against)
        })?;
        against.sort_unstable();
        Some(self.minimal(&among, cut, against))
    }

    /// Runs searches with at most this many of the remaining steps.
    pub(super) fn within<T>(&mut self, steps: u64, searches: impl FnOnce(&mut Self) -> T) -> T {
        let kept = self.left.saturating_sub(steps);
        self.left -= kept;
        let found = searches(self);
        self.left += kept;
        found
    }

    /// The explanation by a minimal set of responses. If it is empty, the last response is wrong regardless of all others.
    pub(super) fn minimal(
        &mut self,
        among: &[usize],
        cut: Cut,
        against: Vec<usize>,
    ) -> Explained<M::State> {
        let mut states = Vec::new();
        if against.is_empty() {
            let among = self.since_reset(among, cut, &[]);
            let others = among.iter().copied().filter(|place| *place != cut.1).collect();
            states = self.states(&among, cut, &others);
        }
        Explained { against, needed: true, states }
    }

    /// The time of an operation's return, if the prefix has it.
    fn end_in(&self, place: usize, cut: Cut) -> Option<Micros> {
        let (at, _) = self.history[place].returned.as_ref()?;
        ((*at, place) <= cut).then_some(*at)
    }

    /// The operations that matter if only the last response and those in `kept` are known. An operation does not matter
    /// if a [reset](Model::resets) lies wholly between it and all these responses.
    fn since_reset(&self, among: &[usize], cut: Cut, kept: &[usize]) -> Vec<usize> {
        let called = |place: &usize| self.history[*place].called;
        let first = kept.iter().map(called).fold(called(&cut.1), Micros::min);
        let ends_before = |place: usize, time| self.end_in(place, cut).is_some_and(|at| at < time);
        let is_reset = |place: &&usize| {
            ends_before(**place, first) && self.model.resets(&self.history[**place].op)
        };
        let reset = among.iter().filter(is_reset).map(called).max().unwrap_or(Micros::ZERO);
        among.iter().copied().filter(|place| !ends_before(*place, reset)).collect()
    }

    /// Whether the last response and those in `kept` have no valid order, whatever the other operations returned.
    fn conflicts(&mut self, among: &[usize], cut: Cut, kept: &[usize]) -> Option<bool> {
        self.left = self.left.saturating_sub(among.len() as u64 / SCANNED_PER_STEP);
        let (model, history) = (self.model, self.history);
        let mut among = self.since_reset(among, cut, kept);
        let kept: BTreeSet<usize> = kept.iter().copied().chain([cut.1]).collect();
        // If each response needs one state, a pending write of a state that nobody needs cannot help.
        let needs =
            |place: &usize| model.needs(&history[*place].op, &history[*place].returned.as_ref()?.1);
        if let Some(mut needed) = kept.iter().map(needs).collect::<Option<BTreeSet<_>>>() {
            needed.extend(among.iter().filter_map(|place| model.takes(&history[*place].op)));
            among.retain(|place| {
                let helps = model.leaves(&history[*place].op).is_none_or(|it| needed.contains(&it));
                helps || self.end_in(*place, cut).is_some()
            });
        }
        let freed = among.iter().copied().filter(|place| !kept.contains(place)).collect();
        self.fails(&among, cut, &freed)
    }

    /// Whether a prefix has no valid order, even if the operations in `freed` may have any response. `None` if the
    /// search reaches a limit.
    fn fails(&mut self, places: &[usize], cut: Cut, freed: &BTreeSet<usize>) -> Option<bool> {
        self.ended |= !(self.go_on)(self.work);
        match self.order_without(places, cut, Some(freed)) {
            Search::None(_) => Some(true),
            Search::Found(_) => Some(false),
            Search::OutOfBudget => None,
        }
    }

    /// The possible states of the object during the last operation, ignoring the responses in `freed`. Empty if one of
    /// them explains its response, or if there are too many.
    fn states(&mut self, among: &[usize], cut: Cut, freed: &BTreeSet<usize>) -> Vec<M::State> {
        let (places, asked) = self.prefix(among, cut, freed);
        let Some(number) = places.iter().position(|place| *place == cut.1) else {
            return Vec::new();
        };
        let mut walk = Walk::new(self.model, &asked, false);
        walk.observe(number);
        let mut walks = [walk];
        let ends = matches!(self.search(&mut walks, &places), Search::None(_));
        match walks.into_iter().find_map(|walk| walk.watch) {
            Some(watch) if ends && !watch.placed && !watch.more => Vec::from_iter(watch.states),
            _ => Vec::new(),
        }
    }
}

/// Delta debugging (Zeller and Hildebrandt 2002): reduces a failing set of responses or elements. Also returns whether the result
/// is minimal. It stops early when `fails` returns `None`.
pub(crate) fn minimise<T: Copy>(
    mut answers: Vec<T>,
    mut fails: impl FnMut(&[T]) -> Option<bool>,
) -> (Vec<T>, bool) {
    match fails(&[]) {
        None => return (answers, false),
        Some(true) => answers.clear(),
        Some(false) => {}
    }
    let mut size = answers.len().div_ceil(2);
    while size > 0 && answers.len() > 1 {
        let mut at = 0;
        while at < answers.len() {
            let end = (at + size).min(answers.len());
            let rest = [&answers[..at], &answers[end..]].concat();
            match fails(&rest) {
                None => return (answers, false),
                Some(true) => answers = rest,
                Some(false) => at = end,
            }
        }
        size /= 2;
    }
    (answers, true)
}
