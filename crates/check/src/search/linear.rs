//! Linearizability: is there an order of the operations, each between its call and its return,
//! in which a single copy of the object would have answered the same?
//!
//! This module checks each part of the object (each key) separately. It runs the searches to find a valid order, or
//! else the shortest prefix without one and the operations to blame.

use self::ahead::{BATCH_STEPS_MAX, Round, Schedule, Trial, at_once, one_by_one};
use self::explain::Explained;
pub(crate) use self::explain::{is_proof, minimise};
use self::joint::reconciled;
use self::turns::keeps_own_order;
use super::history::History;
use super::limits::{Limits, OnProgress, Work};
use super::model::Model;
use super::own_order::predecessors;
use super::parallel::{for_pieces, workers};
use super::walk::SearchOp;
use std::collections::{BTreeMap, BTreeSet};
use synod_types::Micros;

/// The result for one part of a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartVerdict<S> {
    /// The part.
    pub part: String,
    /// The indices of its operations in the history, ascending.
    pub places: Vec<usize>,
    /// Whether they are linearizable.
    pub finding: Finding<S>,
}

/// Whether the operations of a part are linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding<S> {
    /// A valid order, as indices into the history. It may leave out pending operations.
    Ordered(Vec<usize>),
    /// There is no valid order.
    Broken(Blame<S>),
    /// The search reached a limit.
    Unknown,
}

impl<S> Finding<S> {
    /// The valid order, if one was found.
    pub(crate) fn order(&self) -> Option<&[usize]> {
        if let Finding::Ordered(order) = self { Some(order) } else { None }
    }
}

/// Where a part of a history stops being linearizable, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blame<S> {
    /// The index of the operation whose return completes the shortest prefix without a valid order.
    pub operation: usize,
    /// Whether the prefix is known to be the shortest. False if the search for a shorter one reached a limit.
    pub shortest: bool,
    /// The operations of that part that had begun by then. Empty if only several parts together have no valid order.
    pub among: Vec<usize>,
    /// A valid order of the prefix without that return.
    pub order: Vec<usize>,
    /// The smallest set of responses found that conflicts with the response of `operation`. Empty if no order of the
    /// updates explains that response.
    pub against: Vec<usize>,
    /// Whether `against` is known to be minimal: without any one of its responses, there is a valid order. False if the
    /// search reached a limit.
    pub needed: bool,
    /// The possible states of the object during `operation`. Filled only if `against` is empty and no state explains
    /// the response.
    pub states: Vec<S>,
    /// The state that the response needs, if no client had started to write it.
    pub unwritten: Option<Unwritten<S>>,
}

impl<S> Blame<S> {
    /// Names an operation, without an explanation.
    fn of(operation: usize, shortest: bool) -> Blame<S> {
        Blame {
            operation,
            shortest,
            among: Vec::new(),
            order: Vec::new(),
            against: Vec::new(),
            needed: true,
            states: Vec::new(),
            unwritten: None,
        }
    }
}

/// A state that a response needs, but that no client had written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unwritten<S> {
    /// The state.
    pub state: S,
    /// Whether a client wrote it later.
    pub later: bool,
}

/// The result for a whole history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict<S> {
    /// A valid order for each part, as indices into the history.
    Linearizable(Vec<Vec<usize>>),
    /// The named part has no valid order.
    Violated(String, Blame<S>),
    /// The search reached a limit.
    Unknown,
}

/// The result for a whole history, without orders and explanations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Summary {
    /// Every part has a valid order.
    Linearizable,
    /// The named part has no valid order once the operation with this index has returned.
    Violated(String, usize),
    /// The search reached a limit.
    Unknown,
}

/// The verdict alone, without the search for the shortest invalid prefix. `None` if the search reached a limit.
pub fn is_linearizable<M: Model>(model: &M, history: &History<M>, limits: Limits) -> Option<bool> {
    let name: Blaming<M> = |_, places, _| Finding::Broken(Blame::of(places[0], false));
    let judged = judge(model, history, (limits, &|_| true), true, name);
    match brief(&reconciled(model, history, (limits, &|_| true), judged).0) {
        Summary::Linearizable => Some(true),
        Summary::Violated(..) => Some(false),
        Summary::Unknown => None,
    }
}

/// Like [`check`], but without an explanation, and each part only by itself. So the wasm module of a protocol needs no second
/// copy of the search.
pub fn check_briefly<M: Model>(model: &M, history: &History<M>, limits: Limits) -> Summary {
    let name: Blaming<M> = |searcher, places, furthest| searcher.name(places, furthest);
    brief(&judge(model, history, (limits, &|_| true), true, name).0)
}

fn brief<S: PartialEq>(parts: &[PartVerdict<S>]) -> Summary {
    let broken = parts.iter().find_map(|part| match &part.finding {
        Finding::Broken(blame) => Some((&part.part, blame.operation)),
        _ => None,
    });
    match broken {
        Some((part, operation)) => Summary::Violated(part.clone(), operation),
        None if parts.iter().any(|part| part.finding == Finding::Unknown) => Summary::Unknown,
        None => Summary::Linearizable,
    }
}

/// Checks a history against a model. Stops at the first part that is not linearizable.
pub fn check<M: Model>(model: &M, history: &History<M>, limits: Limits) -> Verdict<M::State> {
    let blame: Blaming<M> = |searcher, places, furthest| searcher.blame(places, furthest);
    let judged = judge(model, history, (limits, &|_| true), true, blame);
    let (parts, _) = reconciled(model, history, (limits, &|_| true), judged);
    let mut orders = Vec::with_capacity(parts.len());
    let mut unknown = false;
    for PartVerdict { part, finding, .. } in parts {
        match finding {
            Finding::Ordered(order) => orders.push(order),
            Finding::Broken(blame) => return Verdict::Violated(part, blame),
            Finding::Unknown => unknown = true,
        }
    }
    if unknown {
        return Verdict::Unknown;
    }
    Verdict::Linearizable(orders)
}

/// Judges each part of a history against a model.
/// It stops when `go_on` returns false. The remaining parts are then unknown.
pub fn check_parts<M: Model>(
    model: &M,
    history: &History<M>,
    limits: Limits,
    go_on: OnProgress<'_>,
) -> (Vec<PartVerdict<M::State>>, Work) {
    let blame: Blaming<M> = |searcher, places, furthest| searcher.blame(places, furthest);
    reconciled(
        model,
        history,
        (limits, go_on),
        judge(model, history, (limits, go_on), false, blame),
    )
}

/// Like [`check_parts`], with the same result, but on all cores.
pub(crate) fn check_parts_on_all_cores<M>(
    model: &M,
    history: &History<M>,
    limits: Limits,
    go_on: OnProgress<'_>,
) -> (Vec<PartVerdict<M::State>>, Work)
where
    M: Model<Op: Sync, Outcome: Sync> + Sync,
{
    if cfg!(target_arch = "wasm32") {
        return check_parts(model, history, limits, go_on);
    }
    let mut parts = Parts::new();
    let group = |start, calls| parts_of(model, start, calls);
    for_pieces(history, group, |piece| {
        piece.into_iter().for_each(|(part, places)| parts.entry(part).or_default().extend(places));
    });
    let schedule: Schedule<M> = |model, history, round, take| {
        let is_brief = round.steps_each == FIRST_STEPS && history.len() < THREADED_CALLS_MIN;
        match is_brief || round.steps_each > BATCH_STEPS_MAX || workers() == 1 {
            true => one_by_one(model, history, round, take),
            false => at_once(model, history, round, take),
        }
    };
    let blame: Blaming<M> = |searcher, places, furthest| searcher.blame(places, furthest);
    let judged =
        Searcher::new(model, history, limits, go_on).judge_parts(parts, false, blame, schedule);
    reconciled(model, history, (limits, go_on), judged)
}

/// A shorter history is not worth starting threads for its first round.
const THREADED_CALLS_MIN: usize = 2_000;

/// The steps for each part in the first round, plus one per operation. Each further round multiplies them by
/// `MORE_STEPS`.
const FIRST_STEPS: u64 = 50_000;
const MORE_STEPS: u64 = 8;

/// The operations of each part.
type Parts<'a> = BTreeMap<&'a str, Vec<usize>>;

/// Groups calls by their parts. `start` is the index of the first call.
fn parts_of<'a, M: Model>(model: &M, start: usize, calls: &'a History<M>) -> Parts<'a> {
    let mut parts = Parts::new();
    for (place, call) in (start..).zip(calls) {
        parts.entry(model.part(&call.op)).or_default().push(place);
    }
    parts
}

/// Judges the parts on this thread.
fn judge<M: Model>(
    model: &M,
    history: &History<M>,
    (limits, go_on): (Limits, OnProgress<'_>),
    first_only: bool,
    blame: Blaming<M>,
) -> (Vec<PartVerdict<M::State>>, Work) {
    let parts = parts_of(model, 0, history);
    Searcher::new(model, history, limits, go_on).judge_parts(parts, first_only, blame, one_by_one)
}

/// Explains a violation, given the part's operations and the largest number of responses that the search could order.
type Blaming<M> = fn(&mut Searcher<'_, M>, &[usize], usize) -> Finding<<M as Model>::State>;

/// The searches of one history.
struct Searcher<'a, M: Model> {
    model: &'a M,
    history: &'a History<M>,
    /// Steps that are left.
    left: u64,
    bytes: usize,
    go_on: OnProgress<'a>,
    /// Whether no further search may start, for example because `go_on` has returned false.
    ended: bool,
    /// Whether the last search reached the memory limit.
    full: bool,
    /// The last search's guess at the time of the first wrong response.
    suspect: Option<Micros>,
    work: Work,
}

enum Search {
    Found(Vec<usize>),
    /// There is no valid order. The search could order at most this many responses.
    None(u32),
    OutOfBudget,
}

/// The end of a prefix: the time of a return, and the index of its operation.
type Cut = (Micros, usize);

/// Bounds on the shortest prefix without a valid order.
struct Shortest<S> {
    /// The end of the shortest prefix that is known to be invalid.
    cut: Cut,
    /// The end of the longest prefix that is known to be valid, unless it is empty.
    before: Option<Cut>,
    /// Whether no prefix lies between the two.
    certain: bool,
    /// A valid order up to `before`, if a search has found one.
    order: Option<Vec<usize>>,
    /// The state that the response at `cut` needs, if no client had started to write it.
    unwritten: Option<S>,
}

const WHOLE: Cut = (Micros::NEVER, usize::MAX);

/// The steps for an explanation. The second limit applies if one response is wrong by itself.
const EXPLAIN_STEPS: u64 = 2_000_000;
const SHORT_EXPLAIN_STEPS: u64 = 20_000;

/// The memory for an explanation. The states of a large set or queue would fill any limit.
const EXPLAIN_BYTES: usize = 64 << 20;

/// The steps for finding the shortest invalid prefix: in all, or for each operation if that is more. A higher limit of the
/// user applies only to the verdict.
const SHORTER_STEPS: u64 = 20_000_000;
const SHORTER_STEPS_EACH: u64 = 2_000;

/// How many guesses at the end of that prefix are tried. A bad guess gains less than halving.
const GUESSES_MAX: u32 = 4;

impl<'a, M: Model> Searcher<'a, M> {
    fn new(model: &'a M, history: &'a History<M>, limits: Limits, go_on: OnProgress<'a>) -> Self {
        let Limits { steps: left, bytes } = limits;
        Searcher {
            model,
            history,
            left,
            bytes,
            go_on,
            ended: false,
            full: false,
            suspect: None,
            work: Work::default(),
        }
    }

    /// Judges the parts in rounds. A hard part ends without a verdict in the first rounds, so that it cannot use up the
    /// steps or the time before the others are judged.
    fn judge_parts(
        mut self,
        parts: Parts<'_>,
        first_only: bool,
        blame: Blaming<M>,
        schedule: Schedule<M>,
    ) -> (Vec<PartVerdict<M::State>>, Work) {
        let mut findings = vec![Finding::Unknown; parts.len()];
        let mut open: Vec<(usize, &[usize])> =
            parts.values().map(Vec::as_slice).enumerate().collect();
        let mut most = if parts.len() == 1 { u64::MAX } else { FIRST_STEPS };
        while !open.is_empty() && !self.ended {
            let has_all = most >= self.left;
            let places: Vec<&[usize]> = open.iter().map(|(_, places)| *places).collect();
            let limits = Limits { steps: self.left, bytes: self.bytes };
            let round = Round { parts: &places, steps_each: most, limits };
            let (mut done, mut still_open) = (0, Vec::new());
            schedule(self.model, self.history, round, &mut |trial| {
                let (at, places) = open[done];
                findings[at] = self.part(places, ((open.len() - done) as u64, most), blame, trial);
                done += 1;
                match findings[at] {
                    Finding::Broken(_) => self.ended |= first_only,
                    // More steps do not help if the memory is full.
                    Finding::Unknown if !self.full => still_open.push((at, places)),
                    _ => {}
                }
                !self.ended
            });
            if has_all && still_open.len() == open.len() {
                break;
            }
            open = still_open;
            most = most.saturating_mul(MORE_STEPS);
        }
        let verdict = |((part, places), finding): ((&str, _), _)| PartVerdict {
            part: part.to_owned(),
            places,
            finding,
        };
        (parts.into_iter().zip(findings).map(verdict).collect(), self.work)
    }

    /// Judges a part. The remaining steps are divided among `share` parts. The search for an order takes at most `most`
    /// steps, plus one for each operation.
    fn part(
        &mut self,
        places: &[usize],
        (share, most): (u64, u64),
        blame: Blaming<M>,
        trial: Option<Trial>,
    ) -> Finding<M::State> {
        let kept = self.left - self.left / share;
        self.left -= kept;
        (self.full, self.suspect) = (false, None);
        let later = self.left.saturating_sub(most.saturating_add(places.len() as u64));
        self.left -= later;
        let found =
            trial.and_then(|it| self.adopt(it)).unwrap_or_else(|| self.order(places, WHOLE));
        self.left += later;
        let finding = match found {
            Search::Found(order) => Finding::Ordered(order),
            Search::OutOfBudget => Finding::Unknown,
            Search::None(furthest) => blame(self, places, furthest as usize),
        };
        self.left += kept;
        finding
    }

    /// The operations of a part in the prefix up to `until`. Those in `freed` may have any response.
    fn prefix(
        &self,
        places: &[usize],
        until: Cut,
        freed: &BTreeSet<usize>,
    ) -> (Vec<usize>, Vec<SearchOp<'a, M>>) {
        let begun = |place: &usize| {
            let call = &self.history[*place];
            let answer = call.returned.as_ref();
            let answer = answer.filter(|(at, _)| (*at, *place) <= until);
            let response = answer.filter(|_| !freed.contains(place));
            let counts = response.is_some() || !self.model.is_read(&call.op);
            (call.called <= until.0 && counts).then(|| {
                let asked = SearchOp {
                    op: &call.op,
                    outcome: response.map(|(_, outcome)| outcome),
                    span: (call.called, answer.map(|(at, _)| *at)),
                    follows: None,
                };
                (*place, asked)
            })
        };
        let (places, mut asked): (Vec<_>, Vec<_>) = places.iter().filter_map(begun).unzip();
        let operation = |number: usize| (self.history[places[number]].client, asked[number].span);
        let earlier = predecessors(asked.len(), operation);
        asked.iter_mut().zip(earlier).for_each(|(asked, earlier)| asked.follows = earlier);
        (places, asked)
    }

    /// The first response that needs a state which no client had started to write, and that state. One pass finds it,
    /// while a search would try every order.
    fn first_unwritten(
        &self,
        places: &[usize],
        asked: &[SearchOp<'_, M>],
    ) -> Option<(Cut, M::State)> {
        let mut left = BTreeMap::new();
        left.insert(self.model.init(), Micros::ZERO);
        for SearchOp { op, span, .. } in asked {
            if let Some(state) = self.model.leaves(op) {
                let first = left.entry(state).or_insert(span.0);
                *first = span.0.min(*first);
            }
        }
        let nowhere = places.iter().zip(asked).filter_map(|(place, asked)| {
            let SearchOp { op, outcome, span, .. } = asked;
            let state = self.model.needs(op, (*outcome)?)?;
            let end = span.1?;
            let is_late = left.get(&state).is_none_or(|first| *first > end);
            is_late.then_some(((end, *place), state))
        });
        nowhere.min_by_key(|(cut, _)| *cut)
    }

    /// Searches for a valid order of a prefix.
    fn order(&mut self, places: &[usize], until: Cut) -> Search {
        self.order_without(places, until, None)
    }

    /// Like [`Searcher::order`], but the operations in `freed` may have any response.
    fn order_without(
        &mut self,
        places: &[usize],
        until: Cut,
        freed: Option<&BTreeSet<usize>>,
    ) -> Search {
        if self.ended {
            return Search::OutOfBudget;
        }
        let (places, asked) = self.prefix(places, until, freed.unwrap_or(&BTreeSet::new()));
        // `shortest` tries only prefixes that end before the first unwritten state.
        let is_written = until != WHOLE && freed.is_none();
        let is_unwritten = !is_written && self.first_unwritten(&places, &asked).is_some();
        let timed = asked.iter().map(|asked| (asked.op, asked.outcome, asked.span));
        if is_unwritten || self.model.miscounts(timed) {
            return Search::None(0);
        }
        let Some(rest) = self.left.checked_sub(1 + asked.len() as u64 / 4) else {
            self.left = 0;
            return Search::OutOfBudget;
        };
        match self.fast_search(&asked, &places, rest) {
            Some(Search::Found(order)) if !keeps_own_order(&asked, &places, &order) => {}
            Some(found) => return found,
            None => {}
        }
        self.search_in_general(&asked, &places)
    }

    /// Finds the shortest prefix without a valid order. Returns `None` if no operation returned. The first `furthest`
    /// returns are known to be valid, and every prefix of a valid history is valid. So an exponential search starts
    /// there, or else at the return that a failed search suspects.
    fn shortest(&mut self, places: &[usize], furthest: usize) -> Option<Shortest<M::State>> {
        let ended = |place: &usize| {
            let returned = self.history[*place].returned.as_ref();
            returned.map(|(at, _)| (*at, *place))
        };
        let mut returns: Vec<Cut> = places.iter().filter_map(ended).collect();
        returns.sort_unstable();
        let mut bad = returns.len().checked_sub(1)?;
        let (known, asked) = self.prefix(places, WHOLE, &BTreeSet::new());
        let mut most = SHORTER_STEPS.max(SHORTER_STEPS_EACH * places.len() as u64);
        let unwritten = self.first_unwritten(&known, &asked);
        drop((known, asked));
        if let Some((cut, _)) = &unwritten {
            bad = returns.partition_point(|end| end < cut);
            most = EXPLAIN_STEPS;
        }
        let kept = self.left.saturating_sub(most);
        self.left -= kept;
        let mut good = furthest.min(bad);
        let (mut probe, mut stride, mut guesses, mut order) = (good, 1, 0, None);
        while good < bad {
            if let Some(time) = self.suspect.take().filter(|_| guesses < GUESSES_MAX) {
                // If the guess is right, the prefix before it is valid, and the next one is not.
                let guess = returns.partition_point(|(at, _)| *at < time);
                (probe, stride, guesses) =
                    (guess.saturating_sub(1).clamp(good, bad - 1), 0, guesses + 1);
            }
            match self.order(places, returns[probe]) {
                Search::None(_) => bad = probe,
                Search::Found(found) => (good, order) = (probe + 1, Some(found)),
                Search::OutOfBudget => break,
            }
            let halved = (good + bad) / 2;
            probe = halved.min(good + stride);
            stride = (2 * stride).max(1);
        }
        self.left += kept;
        Some(Shortest {
            cut: returns[bad],
            before: good.checked_sub(1).map(|last| returns[last]),
            certain: good == bad,
            order,
            unwritten: unwritten.filter(|(cut, _)| *cut == returns[bad]).map(|(_, state)| state),
        })
    }

    /// Names the operation that completes the shortest prefix without an order.
    fn name(&mut self, places: &[usize], furthest: usize) -> Finding<M::State> {
        match self.shortest(places, furthest) {
            None => Finding::Unknown,
            Some(Shortest { cut, certain, .. }) => Finding::Broken(Blame::of(cut.1, certain)),
        }
    }

    /// Finds the shortest prefix without a valid order, and explains it.
    fn blame(&mut self, places: &[usize], furthest: usize) -> Finding<M::State> {
        let Some(Shortest { cut, before, certain, order, unwritten }) =
            self.shortest(places, furthest)
        else {
            return Finding::Unknown;
        };
        let order =
            order.unwrap_or_else(|| match before.map(|before| self.order(places, before)) {
                Some(Search::Found(order)) => order,
                _ => Vec::new(),
            });
        let (among, _) = self.prefix(places, cut, &BTreeSet::new());
        let unwritten = unwritten.map(|state| {
            let leaves = |place: &usize| self.model.leaves(&self.history[*place].op);
            let later = places.iter().any(|place| leaves(place).as_ref() == Some(&state));
            Unwritten { state, later }
        });
        let most = match unwritten {
            Some(_) => SHORT_EXPLAIN_STEPS,
            None => EXPLAIN_STEPS,
        };
        let kept = self.left.saturating_sub(most);
        self.left -= kept;
        let bytes = self.bytes;
        self.bytes = bytes.min(EXPLAIN_BYTES);
        let Explained { against, needed, states } = match unwritten {
            Some(_) => self.minimal(&among, cut, Vec::new()),
            None => self.explain(&among, cut),
        };
        self.bytes = bytes;
        self.left += kept;
        Finding::Broken(Blame {
            unwritten,
            operation: cut.1,
            shortest: certain,
            among,
            order,
            against,
            needed,
            states,
        })
    }
}

mod ahead;
mod explain;
mod joint;
mod stale;
#[cfg(test)]
mod tests;
mod turns;
