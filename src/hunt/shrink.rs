//! Shrinking: makes a scenario that violates something as small as it can.
//!
//! Small means first few entries in the script, then little else that is unusual. Randomness is keyed
//! ([`Chance`](crate::base::Chance)), so that removing one entry leaves the random choices of the others as
//! they were. A smaller scenario is accepted if the same property is violated first, and none is when the
//! missing rule is put back. The steps:
//!
//! 1. Requests of built-in clients become entries of the script. A run with automatic delivery is also tried as a
//!    manual run, in which each delivery and timer is an entry.
//! 2. Delta debugging (Zeller and Hildebrandt, *Simplifying and isolating failure-inducing input*, 2002)
//!    removes chunks of the script, from halves to single entries, later also pairs and triples. Clients,
//!    nodes, options, kinds of misbehaviour and faults of the network go too, but never so many nodes that the protocol
//!    claims nothing any more ([`Core::least_nodes`](crate::base::Core::least_nodes)).
//! 3. Delivery becomes automatic from the earliest entry that preserves the violation.
//! 4. For a short manual run, a search of its other orders looks for a shorter one (`orders.rs`).
//! 5. A random walk tries other runs of the same length, which may shrink further (`random_walk.rs`).
//! 6. A new hunt looks for the same violation, and its counterexamples are shrunk too.
//! 7. At last each entry is left out once more: if all are needed, the result is minimal.
//!
//! Constants beside each step bound its work; on the page all of them together take at most ten seconds.
//!
//! Long because: the steps share one budget and one notion of what still shows the violation.

use super::changes::{
    automatic_from, counted_down, in_phases, next_choice, size, undelivered, use_long_timeouts,
    without_mutant,
};
use super::manual::{manual_scenario, with_original_times};
use super::orders::shorter;
use super::session::{Catch, Hunt, Order, Strategy};
use super::trial::{Breach, EVENTS_MAX, try_out};
use crate::base::{Chance, Draws, Micros};
use crate::scenario::{Registry, Scenario, ScriptEntry};
use crate::sim::{Action, Entry};
use serde::Serialize;

/// The result of shrinking.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Shrunk {
    /// The scenario.
    pub scenario: Scenario,
    /// How many scenarios were tried on the way.
    pub tried: usize,
    /// Whether a check confirmed that every entry of the script is needed.
    pub minimal: bool,
}

/// The progress of shrinking.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The length of the shortest script so far.
    pub entries: usize,
    /// How many scenarios were tried.
    pub tried: usize,
    /// Whether the original run is fully shrunk, and the search for other runs with the same violation has started.
    pub again: bool,
}

/// Receives the progress, and each new smallest scenario. It returns false to stop.
pub type OnProgress<'a> = dyn FnMut(Progress, Option<&Scenario>) -> bool + 'a;

/// The state of shrinking one scenario.
pub(super) struct Shrinker<'a> {
    pub(super) registry: &'a Registry,
    pub(super) breach: &'a Breach,
    answer_within: Micros,
    most: usize,
    /// The number of events in all attempts.
    events: u64,
    /// The progress callback.
    on_progress: &'a mut OnProgress<'a>,
    progress: Progress,
    /// The size of the smallest scenario reported so far.
    smallest: (usize, u16, u16),
    /// Whether timers may fire early.
    early: bool,
    stopped: bool,
}

/// The number of attempts that [`Hunt::shrink`] allows.
const ATTEMPTS_MAX: usize = 4_000;

impl Hunt {
    /// Makes a counterexample of this hunt as small as possible.
    pub fn shrink(&self, catch: &Catch) -> Shrunk {
        let Catch { scenario, breach, .. } = catch;
        let timeout = catch.patience;
        let order = Some(self.order());
        shrink(self.registry(), scenario, breach, timeout, order, ATTEMPTS_MAX, &mut |_, _| true)
    }
}

/// Shrinks `scenario`, which ends in `breach`, with at most `most` attempts. See [`try_out`] for `answer_within`.
/// Removing entries can end in a local minimum. So if `order` gives the original hunt, this also hunts for other runs
/// with the same violation. When `on_progress` returns false, only the final check for minimality still runs.
pub fn shrink(
    registry: &Registry,
    scenario: &Scenario,
    breach: &Breach,
    answer_within: Micros,
    order: Option<&Order>,
    most: usize,
    on_progress: &mut OnProgress<'_>,
) -> Shrunk {
    let mut shrinker = Shrinker {
        registry,
        breach,
        answer_within,
        most,
        events: 0,
        on_progress,
        progress: Progress { entries: scenario.script.len(), tried: 0, again: false },
        smallest: size(scenario),
        early: order.is_none_or(|order| order.budget.early()),
        stopped: false,
    };
    let mut best = shrinker.reduce_both(scenario);
    shrinker.search_around(&mut best);
    if let Some(order) = order {
        shrinker.random_walk_from(order, &mut best);
        shrinker.offer(&best);
        if shrinker.hunt_again(order, &mut best) {
            shrinker.search_around(&mut best);
            shrinker.random_walk_from(order, &mut best);
            shrinker.offer(&best);
        }
    }
    if shrinker.seed_instead(&mut best) {
        best = shrinker.reduce(best);
    }
    let minimal = shrinker.is_minimal(&best);
    Shrunk { scenario: best, tried: shrinker.progress.tried, minimal }
}

/// The limits of the new hunt. It shrinks at most `AGAIN_MAX` other runs. For each entry of the best script, up to
/// [`AGAIN_LONG`] entries, it allows `AGAIN_FAILURES` runs in a row without improvement, and `AGAIN_EVENTS` events.
const AGAIN_MAX: u32 = 48;
const AGAIN_FAILURES: u32 = 2;
const AGAIN_EVENTS: u64 = 2_500_000;
const AGAIN_LONG: usize = 8;

/// If the best script has at least this length, random walks also start from longer runs.
const RANDOM_WALK_MIN: usize = 4;

/// The new hunt alternates these strategies. Swarm gives shorter scripts, but does not find every violation.
const AGAIN_BY: [Strategy; 2] = [Strategy::Mixed, Strategy::Swarm];

/// The maximum script lengths for trying to remove every pair and every triple of entries.
const PAIRS_LONGEST: usize = 24;
const TRIPLES_LONGEST: usize = 20;

/// The number of attempts to convert a manual run to automatic delivery.
const PHASES: u32 = 2_000;

/// The number of attempts on other runs between two progress reports.
pub(super) const REPORT_EVERY: u32 = 64;

/// The maximum script length for replacing an entry with another random seed, and the number of seeds to try.
const RESEED_LONGEST: usize = 30;
const RESEED_TRIES: u64 = 32;

impl Shrinker<'_> {
    /// Whether `scenario` has the same violation, and no violation without its mutant.
    fn reproduces(&mut self, scenario: &Scenario) -> bool {
        if self.is_over() {
            return false;
        }
        self.progress.tried += 1;
        self.ends_in(scenario).as_ref() == Some(self.breach)
            && without_mutant(scenario).is_none_or(|correct| self.ends_in(&correct).is_none())
    }

    /// Runs `scenario` and returns its violation, if any.
    fn ends_in(&mut self, scenario: &Scenario) -> Option<Breach> {
        let trial = try_out(self.registry, scenario, self.answer_within, None).ok()?;
        self.events += u64::from(trial.events);
        trial.breach
    }

    /// Replaces `best` with `changed` if that reproduces the violation.
    pub(super) fn take(&mut self, best: &mut Scenario, changed: Scenario) -> bool {
        if changed == *best || !self.reproduces(&changed) {
            return false;
        }
        *best = changed;
        // Intermediate results of other runs are not reported, because they may never become the smallest.
        let own = !self.progress.again;
        if own {
            self.smallest = size(best);
            self.progress.entries = best.script.len();
        }
        self.on_progress(own.then_some(&*best));
        true
    }

    /// Like [`Shrinker::reproduces`], but does not count towards the limit, which applies only to the original run.
    pub(super) fn reproduces_uncounted(&mut self, scenario: &Scenario) -> bool {
        self.most += usize::from(!self.is_over());
        self.reproduces(scenario)
    }

    /// Reports a scenario if it is the smallest so far.
    pub(super) fn offer(&mut self, scenario: &Scenario) {
        if size(scenario) < self.smallest {
            self.smallest = size(scenario);
            self.progress.entries = scenario.script.len();
            self.on_progress(Some(scenario));
        }
    }

    /// Reports progress on other runs, and returns whether to continue.
    pub(super) fn continues_with_others(&mut self) -> bool {
        self.progress.again = true;
        self.on_progress(None);
        !self.stopped
    }

    fn on_progress(&mut self, best: Option<&Scenario>) {
        self.stopped |= !(self.on_progress)(self.progress, best);
    }

    /// The number of events in all attempts.
    pub(super) fn events(&self) -> u64 {
        self.events
    }

    /// Whether shrinking was stopped or has used all its attempts.
    pub(super) fn is_over(&self) -> bool {
        self.stopped || self.progress.tried >= self.most
    }

    /// Reduces `scenario` and its manual version, and returns the smaller result.
    fn reduce_both(&mut self, scenario: &Scenario) -> Scenario {
        // Message ids change when an entry is removed. So identify messages by sender, receiver and kind instead.
        let symbolic = match scenario.network.manual {
            true => self.manual_version(scenario, true),
            false => None,
        };
        let again = symbolic.is_none() && !self.breach.is_liveness();
        let mut best = self.reduce(symbolic.unwrap_or_else(|| scenario.clone()));
        if again {
            for quiet in [true, false] {
                if let Some(other) = self.manual_version(scenario, quiet) {
                    let other = self.reduce(other);
                    if size(&other) < size(&best) {
                        best = other;
                    }
                }
            }
        }
        best
    }

    /// Replaces `best` if the exhaustive search finds a smaller run.
    fn search_around(&mut self, best: &mut Scenario) {
        if let Some(other) = self.searched(best) {
            let other = self.reduce(other);
            if size(&other) < size(best) {
                *best = other;
            }
        }
    }

    /// Replaces `best` if a random walk finds a smaller run.
    fn random_walk_from(&mut self, order: &Order, best: &mut Scenario) {
        let Ok(target) = order.target(self.registry) else {
            return;
        };
        // Without a mutant, there is no reference that shows which faults the protocol tolerates. And a liveness
        // violation counts only if all faults have ended.
        if without_mutant(best).is_none() || self.breach.is_liveness() {
            return;
        }
        let mut other = match best.network.manual {
            // The conversion needs partitions.
            true if order.budget.cuts && order.budget.any() => self.automatic_version(best),
            true => None,
            false => Some(best.clone()),
        };
        if let Some(other) = &mut other
            && (self.random_walk(&target, other) || best.network.manual)
        {
            let other = self.reduce(other.clone());
            // The new partitions count as faults.
            let may = order.budget.covers(&other) || !order.budget.covers(best);
            if size(&other) < size(best) && may {
                *best = other;
            }
        }
    }

    /// Converts a manual run to automatic delivery.
    fn automatic_version(&mut self, best: &Scenario) -> Option<Scenario> {
        let mut rng = Draws::new(Chance::from_seed(best.seed).of(0x666c_6f77));
        for n in 0..PHASES {
            if n.is_multiple_of(REPORT_EVERY) && !self.continues_with_others() {
                return None;
            }
            let automatic_version = in_phases(best, &mut rng);
            if self.reproduces_uncounted(&automatic_version) {
                return Some(automatic_version);
            }
        }
        None
    }

    /// Hunts for the same violation again. Returns whether that improved `best`.
    fn hunt_again(&mut self, order: &Order, best: &mut Scenario) -> bool {
        self.progress.again = true;
        // Reserve some attempts for the final check for minimality.
        let kept = self.most / 8;
        self.most -= kept;
        let (mut others, mut failures, mut better) = (0, 0, false);
        let (before, mut hunted) = (self.events, 0);
        let mut hunts: [Option<Hunt>; AGAIN_BY.len()] = Default::default();
        let mut turns = (0..AGAIN_BY.len()).cycle();
        let long = |best: &Scenario| size(best).0.min(AGAIN_LONG) as u32;
        while others < AGAIN_MAX
            && failures < AGAIN_FAILURES * long(best)
            && hunted + self.events - before < AGAIN_EVENTS * u64::from(long(best))
            && !self.is_over()
        {
            self.on_progress(None);
            let turn = turns.next().unwrap_or_default();
            let (hunt, by) = (&mut hunts[turn], AGAIN_BY[turn]);
            let faults = size(best).0;
            let Some(hunting) = hunt
                .take()
                .or_else(|| hunt_with_fewer_faults(self.registry, order, by, faults, others))
            else {
                break;
            };
            let hunting = hunt.insert(hunting);
            let so_far = hunting.events();
            let Ok(found) = hunting.run(&mut |_| true) else {
                break;
            };
            hunted += hunting.events() - so_far;
            let Some(found) = found.filter(|found| found.breach == *self.breach) else {
                continue;
            };
            others += 1;
            failures += 1;
            let mut other = self.reduce_both(&found.scenario);
            if size(&other) >= size(best) && size(best).0 >= RANDOM_WALK_MIN {
                self.random_walk_from(order, &mut other);
            }
            if size(&other) < size(best) && !self.is_over() {
                *best = other;
                (failures, better) = (0, true);
                self.offer(best);
                hunts = Default::default();
            }
        }
        self.most += kept;
        better
    }

    /// Repeats all passes until nothing changes.
    fn reduce(&mut self, mut best: Scenario) -> Scenario {
        self.shorten(&mut best);
        self.script_requests(&mut best);
        loop {
            let before = best.clone();
            self.remove_chunks(&mut best);
            self.fewer_clients(&mut best);
            self.fewer_nodes(&mut best);
            self.fewer_ways(&mut best);
            self.simplify_network(&mut best);
            self.simplify_options(&mut best);
            self.simplify_operations(&mut best);
            self.oldest_messages(&mut best);
            self.deliver_automatically(&mut best);
            self.shorten(&mut best);
            if self.is_over() || (best == before && !self.remove_groups(&mut best)) {
                break;
            }
        }
        self.tidy_times(&mut best);
        self.remove_chunks(&mut best);
        best
    }

    /// Ends the run just after the violation.
    fn shorten(&mut self, best: &mut Scenario) {
        if self.breach.is_liveness() {
            if let Some(last) = best.script.last().map(|entry| entry.0.at) {
                let mut changed = best.clone();
                changed.until = last + self.answer_within;
                self.take(best, changed);
            }
            return;
        }
        let mut changed = best.clone();
        if let Ok(trial) = try_out(self.registry, best, self.answer_within, None) {
            // Round up to a whole millisecond, so that the run includes the violation.
            changed.until = Micros((trial.at.0 / 1_000 + 1) * 1_000).min(best.until);
            changed.script.retain(|entry| entry.0.at <= changed.until);
            self.take(best, changed);
        }
    }

    /// Moves the requests of built-in clients into the script, where they can be removed.
    fn script_requests(&mut self, best: &mut Scenario) {
        if best.clients.count == 0 {
            return;
        }
        let Ok(mut run) = self.registry.build_walk(best, EVENTS_MAX) else {
            return;
        };
        let _ = run.advance(best.until);
        let mut changed = best.clone();
        changed.clients.count = 0;
        // Give every request an explicit client. Without the built-in clients, another one would be idle.
        let asks = |entry: &ScriptEntry| matches!(entry.0.action, Action::Request { .. });
        changed.script.retain(|entry| !asks(entry));
        for (at, action) in run.asked() {
            changed.script.push(ScriptEntry(Entry::new(at, action)));
        }
        changed.script.sort_by_key(|entry| entry.0.at);
        self.take(best, changed);
    }

    /// Takes out chunks of the script, from large to single entries, until none can go.
    fn remove_chunks(&mut self, best: &mut Scenario) {
        let mut chunk = best.script.len().div_ceil(2).max(1);
        loop {
            let mut start = 0;
            let mut removed = false;
            while start < best.script.len() && !self.is_over() {
                let end = (start + chunk).min(best.script.len());
                let mut changed = best.clone();
                changed.script.drain(start..end);
                let counted = counted_down(&changed, start, end - start);
                let passed = (end == start + 1).then(|| undelivered(best, start)).flatten();
                let others = counted.into_iter().chain(passed.into_iter().flatten());
                let mut tried = std::iter::once(changed).chain(others);
                if tried.any(|changed| self.take(best, changed)) {
                    removed = true;
                } else {
                    start = end;
                }
            }
            if self.is_over() || (chunk == 1 && !removed) {
                return;
            }
            if !removed {
                chunk = chunk.div_ceil(2).max(1);
            }
        }
    }

    /// Removes two or three entries at once, such as a crash and its restart. Returns whether it removed any.
    fn remove_groups(&mut self, best: &mut Scenario) -> bool {
        let mut removed = false;
        for (together, longest) in [(2, PAIRS_LONGEST), (3, TRIPLES_LONGEST)] {
            let mut places: Vec<usize> = (0..together).collect();
            while best.script.len() <= longest && !self.is_over() {
                if places[together - 1] >= best.script.len() {
                    break;
                }
                let mut changed = best.clone();
                for place in places.iter().rev() {
                    changed.script.remove(*place);
                }
                if self.take(best, changed) {
                    removed = true;
                    places = (0..together).collect();
                } else if !next_choice(&mut places, best.script.len()) {
                    break;
                }
            }
        }
        removed
    }

    /// Tries to replace an entry of a short script with another random seed. Returns whether it removed any.
    fn seed_instead(&mut self, best: &mut Scenario) -> bool {
        let before = best.script.len();
        let few = |best: &Scenario| (1..=RESEED_LONGEST).contains(&best.script.len());
        'again: while few(best) && !best.network.manual && !self.is_over() {
            for seed in 1..=RESEED_TRIES {
                for place in 0..best.script.len() {
                    let mut changed = best.clone();
                    changed.seed = seed;
                    changed.script.remove(place);
                    if self.take(best, changed) {
                        continue 'again;
                    }
                }
            }
            break;
        }
        best.script.len() < before
    }

    /// Makes each delivery pick the oldest matching message, if that preserves the violation.
    fn oldest_messages(&mut self, best: &mut Scenario) {
        for place in 0..best.script.len() {
            let mut changed = best.clone();
            let (Action::Deliver(pick) | Action::Duplicate(pick)) =
                &mut changed.script[place].0.action
            else {
                continue;
            };
            if pick.skip > 0 {
                pick.skip = 0;
                self.take(best, changed);
            }
        }
    }

    /// Turns on automatic delivery as early as possible, which removes the later delivery entries.
    fn deliver_automatically(&mut self, best: &mut Scenario) {
        let turns_automatic = |entry: &ScriptEntry| matches!(entry.0.action, Action::Manual { .. });
        if !best.network.manual || best.script.iter().any(turns_automatic) {
            return;
        }
        for place in 0..best.script.len().saturating_sub(1) {
            let changed = automatic_from(best, place);
            if size(&changed) < size(best) && self.take(best, changed) {
                return;
            }
        }
    }

    fn fewer_clients(&mut self, best: &mut Scenario) {
        while best.clients.count > 0 {
            let mut changed = best.clone();
            changed.clients.count -= 1;
            if !self.take(best, changed) {
                return;
            }
        }
    }

    /// Converts a run to a manual run. With `quiet`, timeouts are so long that no timer fires on its own.
    fn manual_version(&mut self, scenario: &Scenario, quiet: bool) -> Option<Scenario> {
        let mut run = self.registry.build_walk(scenario, EVENTS_MAX).ok()?;
        let until = try_out(self.registry, scenario, self.answer_within, None).ok()?.at;
        let _ = run.advance(until);
        if !self.early {
            let made = with_original_times(scenario, run.as_played());
            return self.reproduces(&made).then_some(made);
        }
        let actions: Vec<Action> = run.as_played().into_iter().map(|(_, a)| a).collect();
        if actions.len() > 2_000 {
            return None;
        }
        let mut base = scenario.clone();
        if quiet {
            use_long_timeouts(self.registry, &mut base);
        }
        let mut made = manual_scenario(&base, actions);
        if !quiet {
            // Keep the entries so close that no timer fires between them.
            for (entry, n) in made.script.iter_mut().zip(1..) {
                entry.0.at = Micros(1_500 * n);
            }
            made.until = Micros(1_500 * (made.script.len() as u64 + 1));
        }
        self.reproduces(&made).then_some(made)
    }

    /// Searches exhaustively for a shorter run with the same violation. Removing entries alone can end in a local
    /// minimum.
    fn searched(&mut self, best: &Scenario) -> Option<Scenario> {
        let Breach::Invariant(property) = self.breach else {
            return None;
        };
        let (on_progress, progress, stopped) =
            (&mut *self.on_progress, self.progress, &mut self.stopped);
        let mut looked = 0_u32;
        let found = shorter(self.registry, best, property, &mut |_| {
            looked += 1;
            *stopped |= looked.is_multiple_of(256) && !on_progress(progress, None);
            !*stopped
        })?;
        self.manual_version(&found, true).or_else(|| self.reproduces(&found).then_some(found))
    }

    /// Checks that every entry is needed.
    fn is_minimal(&mut self, best: &Scenario) -> bool {
        self.stopped = false;
        let goes = (0..best.script.len()).any(|place| {
            let mut changed = best.clone();
            changed.script.remove(place);
            self.reproduces(&changed)
        });
        !goes && !self.is_over()
    }
}

/// A hunt like `order`, with a different seed for each `n` and at most `faults` faults.
fn hunt_with_fewer_faults(
    registry: &Registry,
    order: &Order,
    strategy: Strategy,
    faults: usize,
    n: u32,
) -> Option<Hunt> {
    let rng = Chance::from_seed(order.seed).of(0x6167_6169);
    let mut order = Order { strategy, seed: rng.draw(u64::from(n)), ..order.clone() };
    let faults = faults.try_into().unwrap_or(u16::MAX);
    order.budget.faults = order.budget.faults.min(faults);
    Hunt::new_in(registry, &order).ok()
}
