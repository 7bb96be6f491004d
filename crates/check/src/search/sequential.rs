//! Sequential consistency (Lamport 1979): is there one order of all operations that keeps each client's program order
//! and explains every response? Real time does not matter. A pending operation may take effect at any point after its
//! client's earlier operations, or never. It does not delay that client's later operations.
//!
//! The property is not local: each key may have a valid order while the whole history has none (Attiya and Welch 1994).
//! But one invalid key makes the whole history invalid, so the keys are checked separately first. The search chooses
//! the next client and caches configurations. It takes a read as soon as it matches, and prefers writes that a read
//! waits for. A write may count as overwritten if it was its client's next operation before the latest write to its
//! key.

use super::history::{Call, History};
use super::limits::{Limits, OnProgress, Work};
use super::model::Model;
use super::own_order::{merged, predecessors_in};
use std::collections::{BTreeMap, BTreeSet};

/// The number of steps between two calls of `go_on`.
const TURN: u64 = 512;

/// The effort of one look-up in the cache. Visiting a thread costs 2, and more with large states.
const CACHE_EFFORT: usize = 20;

/// The result of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sequential {
    /// A valid order, as indices into the history.
    Ordered(Vec<usize>),
    /// There is no valid order: for the named part, or for all parts together.
    Broken(Option<String>),
    /// The search reached a limit.
    Unknown,
}

/// Checks a history for sequential consistency. If every part is linearizable, pass their `orders`: they are merged
/// without a search.
pub fn check_sequential<M: Model>(
    model: &M,
    history: &History<M>,
    orders: Option<&[&[usize]]>,
    limits: Limits,
) -> (Sequential, Work) {
    check_sequential_while(model, history, orders, limits, &|_| true)
}

/// Like [`check_sequential`], but stops when `go_on` returns false.
pub fn check_sequential_while<M: Model>(
    model: &M,
    history: &History<M>,
    orders: Option<&[&[usize]]>,
    limits: Limits,
    go_on: OnProgress<'_>,
) -> (Sequential, Work) {
    check_sequential_within(model, history, orders, (limits, u64::MAX), go_on)
}

/// The effort that takes about as long as reading `calls` operations and doing the work of their verdict. Even a tiny
/// history gets a few milliseconds.
pub(crate) fn brief_effort(calls: usize, verdict: Work) -> u64 {
    300_000 + 50 * calls as u64 + 2 * verdict.steps
}

/// Like [`check_sequential_while`], with a limit on the effort. Steps differ widely in cost. The effort counts the
/// threads and the states that they visit, so it is closer to the time.
pub(crate) fn check_sequential_within<M: Model>(
    model: &M,
    history: &History<M>,
    orders: Option<&[&[usize]]>,
    (limits, mut effort): (Limits, u64),
    go_on: OnProgress<'_>,
) -> (Sequential, Work) {
    if let Some(Ok(order)) = orders.map(|it| merged(history, it, &predecessors_in(history))) {
        return (Sequential::Ordered(order), Work::default());
    }
    let mut work = Work::default();
    let mut left = limits.steps;
    let mut by_part: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (place, call) in history.iter().enumerate() {
        by_part.entry(model.part(&call.op)).or_default().push(place);
    }
    // No order explains a value that was never written. This needs no search.
    for (part, places) in &by_part {
        let left = places.iter().filter_map(|place| model.leaves(&history[*place].op));
        let left: BTreeSet<_> = left.chain([model.init()]).collect();
        let from_nowhere = places.iter().any(|place| {
            let Call { op, returned, .. } = &history[*place];
            let outcome = returned.as_ref().map(|(_, outcome)| outcome);
            let needed = outcome.and_then(|outcome| model.needs(op, outcome));
            needed.is_some_and(|state| !left.contains(&state))
        });
        if from_nowhere {
            return (Sequential::Broken(Some((*part).to_owned())), work);
        }
    }
    let mut unknown = false;
    let parts = by_part.len() as u64;
    for (n, (part, places)) in (0..).zip(&by_part) {
        // Half of the steps go to the single parts, and half to the whole history.
        let share = |all: u64| if parts == 1 { all } else { all / (2 * (parts - n)) };
        let mut search = Search::new(model, history, places);
        let found = search.search((share(left), share(effort)), limits.bytes, go_on);
        effort = effort.saturating_sub(search.effort);
        left = left.saturating_sub(search.work.steps);
        add(&mut work, search.work);
        match found {
            Some(None) => return (Sequential::Broken(Some((*part).to_owned())), work),
            Some(Some(order)) if parts == 1 => return (Sequential::Ordered(order), work),
            Some(Some(_)) => {}
            None => unknown = true,
        }
    }
    if parts == 0 {
        return (Sequential::Ordered(Vec::new()), work);
    }
    if unknown {
        return (Sequential::Unknown, work);
    }
    let all: Vec<usize> = (0..history.len()).collect();
    let mut search = Search::new(model, history, &all);
    let found = search.search((left, effort), limits.bytes, go_on);
    add(&mut work, search.work);
    let found = match found {
        Some(Some(order)) => Sequential::Ordered(order),
        Some(None) => Sequential::Broken(None),
        None => Sequential::Unknown,
    };
    (found, work)
}

fn add(sum: &mut Work, work: Work) {
    sum.steps += work.steps;
    sum.configurations = sum.configurations.max(work.configurations);
    sum.bytes = sum.bytes.max(work.bytes);
}

/// The visited configurations. Each has the position of every client, one bit per thread (a pending operation is done,
/// or a write may count as overwritten), and the states.
type Seen<S> = BTreeSet<(Box<[u32]>, Box<[u64]>, Box<[S]>)>;

/// The completed operations of one client, or a single pending operation.
struct Thread {
    places: Vec<usize>,
    /// For a pending operation: its client's thread, and how many operations of that thread come first.
    after: Option<(usize, u32)>,
}

/// A choice, with the data to undo it.
struct Choice<S> {
    /// The thread, and whether its operation counts as overwritten.
    thread: usize,
    absorbed: bool,
    /// The part that it changed, and its state and last write before.
    part: usize,
    state: S,
    wrote: u64,
    /// When the thread reached this operation.
    since: u64,
    /// The threads whose reads followed, each with its previous `since`.
    followed: Vec<(usize, u64)>,
    /// The remaining alternatives, best last.
    rest: Vec<(usize, bool)>,
}

/// The state of a search.
struct Search<'a, M: Model> {
    model: &'a M,
    history: &'a History<M>,
    threads: Vec<Thread>,
    /// The first `clients` threads belong to clients. The others are pending operations.
    clients: usize,
    parts: BTreeMap<&'a str, usize>,
    states: Vec<M::State>,
    done: Vec<u32>,
    /// When each thread reached its next operation, and when each part was last overwritten. Time counts ordered
    /// operations.
    since: Vec<u64>,
    wrote: Vec<u64>,
    time: u64,
    waiting: usize,
    taken: Vec<Choice<M::State>>,
    seen: Seen<M::State>,
    work: Work,
    effort: u64,
}

impl<'a, M: Model> Search<'a, M> {
    fn new(model: &'a M, history: &'a History<M>, places: &[usize]) -> Self {
        let mut sorted: Vec<usize> = places.to_vec();
        sorted.sort_unstable_by_key(|place| (history[*place].called, *place));
        let mut by_client: BTreeMap<u32, usize> = BTreeMap::new();
        let mut threads: Vec<Thread> = Vec::new();
        let mut opens = Vec::new();
        let mut parts = BTreeMap::new();
        for place in sorted {
            let call = &history[place];
            let count = parts.len();
            parts.entry(model.part(&call.op)).or_insert(count);
            let thread = *by_client.entry(call.client).or_insert_with(|| {
                threads.push(Thread { places: Vec::new(), after: None });
                threads.len() - 1
            });
            if call.returned.is_some() {
                threads[thread].places.push(place);
            } else if !model.is_read(&call.op) {
                let after = Some((thread, threads[thread].places.len() as u32));
                opens.push(Thread { places: vec![place], after });
            }
        }
        let clients = threads.len();
        let waiting = threads.iter().map(|thread| thread.places.len()).sum();
        threads.extend(opens);
        Search {
            model,
            history,
            clients,
            states: vec![model.init(); parts.len()],
            wrote: vec![0; parts.len()],
            parts,
            done: vec![0; threads.len()],
            since: vec![0; threads.len()],
            threads,
            time: 0,
            waiting,
            taken: Vec::new(),
            seen: BTreeSet::new(),
            work: Work::default(),
            effort: 0,
        }
    }

    /// Returns `Some(None)` if there is no valid order, and `None` if the search reached a limit.
    fn search(
        &mut self,
        (steps, effort): (u64, u64),
        bytes: usize,
        go_on: OnProgress<'_>,
    ) -> Option<Option<Vec<usize>>> {
        let first = self.take_reads();
        let mut rest = self.choices();
        let size = 64 + 4 * self.done.len() + size_of::<M::State>() * self.states.len();
        while self.waiting > 0 {
            self.work.steps += 1;
            let asks = self.work.steps.is_multiple_of(TURN);
            let ends = asks && !go_on(self.work);
            if self.work.steps > steps || self.effort > effort || self.work.bytes > bytes || ends {
                return None;
            }
            let Some((thread, absorbed)) = rest.pop() else {
                match self.backtrack() {
                    Some(before) => rest = before,
                    None => return Some(None),
                }
                continue;
            };
            if !self.choose(thread, absorbed, &mut rest) {
                continue;
            }
            let heap: usize = self.states.iter().map(|state| self.model.weight(state)).sum();
            let threads = self.threads.len();
            self.effort += (CACHE_EFFORT
                + self.states.len()
                + threads * (2 + heap / self.states.len() / 16)) as u64;
            if self.is_new() {
                self.work.configurations = self.seen.len();
                self.work.bytes += size + heap;
                rest = self.choices();
            } else if let Some(before) = self.backtrack() {
                rest = before;
            }
        }
        Some(Some(self.order(&first)))
    }

    fn is_new(&mut self) -> bool {
        let clients = &self.done[..self.clients];
        let mut bits = vec![0u64; self.done.len().div_ceil(64)];
        for thread in 0..self.done.len() {
            let set = match self.head(thread) {
                _ if thread >= self.clients => self.done[thread] > 0,
                Some(place) => self.overwritten(thread, place, self.part(place)),
                None => false,
            };
            bits[thread / 64] |= u64::from(set) << (thread % 64);
        }
        let states = self.states.clone().into();
        self.seen.insert((clients.into(), bits.into(), states))
    }

    /// The next operation of a thread.
    fn head(&self, thread: usize) -> Option<usize> {
        let Thread { places, after } = &self.threads[thread];
        let may = after.is_none_or(|(client, count)| self.done[client] >= count);
        let next = places.get(self.done[thread] as usize).copied();
        next.filter(|_| may)
    }

    fn part(&self, place: usize) -> usize {
        let part = self.model.part(&self.history[place].op);
        self.parts.get(part).copied().unwrap_or_default()
    }

    /// The state of its part after an operation.
    fn after(&self, place: usize) -> Option<M::State> {
        let Call { op, returned, .. } = &self.history[place];
        let outcome = returned.as_ref().map(|(_, outcome)| outcome);
        self.model.step(&self.states[self.part(place)], op, outcome)
    }

    fn looks(&self, place: usize) -> bool {
        let Call { op, returned, .. } = &self.history[place];
        returned.as_ref().is_some_and(|(_, outcome)| self.model.looks(op, Some(outcome)))
    }

    /// Advances a thread, and returns its previous `since`.
    fn advance(&mut self, thread: usize) -> u64 {
        self.done[thread] += 1;
        self.time += 1;
        self.waiting -= usize::from(thread < self.clients);
        std::mem::replace(&mut self.since[thread], self.time)
    }

    fn retreat(&mut self, thread: usize, since: u64) {
        self.done[thread] -= 1;
        self.since[thread] = since;
        self.waiting += usize::from(thread < self.clients);
    }

    /// Whether a thread's next operation, a write to `part`, may count as overwritten.
    fn overwritten(&self, thread: usize, place: usize, part: usize) -> bool {
        let Call { op, returned, .. } = &self.history[place];
        let came_before = self.since[thread] < self.wrote[part];
        came_before && returned.is_some() && self.model.is_blind(op)
    }

    /// Orders all read-only operations that match the current states.
    fn take_reads(&mut self) -> Vec<(usize, u64)> {
        let mut followed = Vec::new();
        let mut idle = 0;
        let mut thread = 0;
        while idle < self.clients {
            let fits = |place: &usize| self.looks(*place) && self.after(*place).is_some();
            if self.head(thread).filter(fits).is_some() {
                followed.push((thread, self.advance(thread)));
                idle = 0;
            } else {
                idle += 1;
                thread = (thread + 1) % self.clients;
            }
        }
        followed
    }

    /// The possible choices, best last. Best is a write that a read waits for, then an update that depends on the
    /// state, then a blind write. The earlier call wins a tie.
    fn choices(&self) -> Vec<(usize, bool)> {
        let heads: Vec<(usize, usize)> = (0..self.threads.len())
            .filter_map(|thread| Some((thread, self.head(thread)?)))
            .collect();
        let mut waits = vec![Vec::new(); self.states.len()];
        for (_, place) in heads.iter().filter(|(_, place)| self.looks(*place)) {
            waits[self.part(*place)].push(*place);
        }
        let mut choices = Vec::new();
        for (thread, place) in heads {
            if self.looks(place) {
                continue;
            }
            let Some(after) = self.after(place) else {
                continue;
            };
            let (call, part) = (&self.history[place], self.part(place));
            let changes = after != self.states[part];
            if call.returned.is_none() && !changes {
                continue;
            }
            let sees = |look: &usize| {
                let Call { op, returned, .. } = &self.history[*look];
                let outcome = returned.as_ref().map(|(_, outcome)| outcome);
                self.model.step(&after, op, outcome).is_some()
            };
            let next = self.threads[thread].places.get(self.done[thread] as usize + 1);
            let next = next.filter(|next| self.looks(**next) && self.part(**next) == part);
            let blind = self.model.is_blind(&call.op);
            let rank = match waits[part].iter().chain(next).any(sees) {
                true => 0,
                false if !blind => 1,
                false => 2,
            };
            choices.push((rank, call.called, thread, false));
            if self.overwritten(thread, place, part) {
                choices.push((1, call.called, thread, true));
            }
        }
        choices.sort_unstable_by(|one, other| other.cmp(one));
        choices.into_iter().map(|(_, _, thread, absorbed)| (thread, absorbed)).collect()
    }

    /// Orders a thread's next operation and the reads that follow. Saves the alternatives `rest` for backtracking.
    fn choose(&mut self, thread: usize, absorbed: bool, rest: &mut Vec<(usize, bool)>) -> bool {
        let Some(place) = self.head(thread) else {
            return false;
        };
        let part = self.part(place);
        let after = match absorbed {
            true => Some(self.states[part].clone()),
            false => self.after(place),
        };
        let Some(after) = after else { return false };
        let state = std::mem::replace(&mut self.states[part], after);
        let wrote = self.wrote[part];
        let since = self.advance(thread);
        if !absorbed && self.model.is_blind(&self.history[place].op) {
            self.wrote[part] = self.time;
        }
        let followed = self.take_reads();
        self.taken.push(Choice {
            thread,
            absorbed,
            part,
            state,
            wrote,
            since,
            followed,
            rest: std::mem::take(rest),
        });
        true
    }

    /// Undoes the last choice, and returns its alternatives.
    fn backtrack(&mut self) -> Option<Vec<(usize, bool)>> {
        let choice = self.taken.pop()?;
        for (thread, since) in choice.followed.iter().rev() {
            self.retreat(*thread, *since);
        }
        self.retreat(choice.thread, choice.since);
        self.states[choice.part] = choice.state;
        self.wrote[choice.part] = choice.wrote;
        Some(choice.rest)
    }

    /// The order found. An overwritten write comes directly before the write that overwrote it.
    fn order(&self, first: &[(usize, u64)]) -> Vec<usize> {
        let mut done = vec![0; self.threads.len()];
        let mut next = |thread: usize| {
            done[thread] += 1;
            self.threads[thread].places[done[thread] - 1]
        };
        let mut order: Vec<usize> = first.iter().map(|(thread, _)| next(*thread)).collect();
        let mut last_write: Vec<Option<usize>> = vec![None; self.states.len()];
        for choice in &self.taken {
            let place = next(choice.thread);
            let over = last_write[choice.part].filter(|_| choice.absorbed);
            let at = over.and_then(|write| order.iter().rposition(|known| *known == write));
            order.insert(at.unwrap_or(order.len()), place);
            if !choice.absorbed && self.model.is_blind(&self.history[place].op) {
                last_write[choice.part] = Some(place);
            }
            order.extend(choice.followed.iter().map(|(thread, _)| next(*thread)));
        }
        order
    }
}
