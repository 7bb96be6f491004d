//! The search for a linearization of one part: the algorithm of Wing and Gong (1993), with Lowe's cache of
//! configurations (2017).
//!
//! A full search takes time exponential in the number of concurrent operations. Three rules prune it. `linear/tests.rs`
//! compares the result with brute force.
//!
//! - **Take a read-only operation as soon as it matches.** It changes nothing, so taking it early excludes no order.
//!   The search never backtracks over this choice.
//! - **Delay a blind write that no operation observes.** Such a write can go directly before any other write that took
//!   effect during its interval. So the search takes a write early only if an operation observes it. When its return is
//!   due, the write may count as overwritten by an earlier one.
//! - **Try a pending operation only if it changes the state.** Of two equal pending operations, try the earlier one,
//!   which fits wherever the later one fits. Drop a configuration if a cached one is equal but used only a subset of
//!   its pending operations. Most pending operations took effect if the store was slow, and few if it was down. So two
//!   searches take turns ([`super::linear`]): one tries them in call order, and the other tries them last.
//!
//! The search first tries the operations that enable the earliest return.

use super::eviction::Eviction;
use super::model::Model;
use super::ordered_ops::{Key, Minimal, OrderedOps, SetId};
use super::timeline::{END, Span, Timeline};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

/// How many earlier pending calls are scanned for an equal operation.
const TWINS: usize = 256;

/// A search with a [`Watch`] ends when it has collected more states than this.
const STATES_MAX: usize = 64;

/// An operation of the part that is searched.
pub(crate) struct SearchOp<'a, M: Model> {
    pub op: &'a M::Op,
    /// The response. `None` if the operation is pending in this prefix, or may have any response.
    pub outcome: Option<&'a M::Outcome>,
    pub span: Span,
    /// The operation that it must follow although their times touch: see [`super::own_order`].
    pub follows: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Changes nothing.
    Read,
    /// Produces the same state from every state.
    Blind,
    Other,
}

/// Which of the open operations the search is trying.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    /// Those that enable the earliest return.
    Goal,
    /// The same for pending operations, if the list leaves them out.
    GoalOpen,
    /// The operation that returns first, if it is a write.
    First,
    /// The same write, counted as overwritten.
    Absorb,
    /// All operations in the list.
    All,
    /// All pending operations, if the list leaves them out.
    AllOpen,
}

/// A configuration: the ordered operations, [`Walk::reach`], whether the last write is still unobserved, and the state.
type Config<S> = (Key, u32, bool, S);

/// An operation in the order.
enum Taken<S> {
    /// A read-only operation that followed a choice.
    Follow(usize),
    /// A choice, with the data to undo it.
    Choice {
        call: usize,
        absorbed: bool,
        state: S,
        open: Option<SetId>,
        stage: Stage,
        boundary: usize,
        mark: usize,
        unseen: bool,
    },
}

/// The observations of a failing search about one operation.
pub(crate) struct Watch<S> {
    number: usize,
    /// The possible states of the object while the operation is open and not ordered.
    pub states: BTreeSet<S>,
    /// Whether there are more than `STATES_MAX` states.
    pub more: bool,
    /// Whether the search has ever ordered the operation.
    pub placed: bool,
}

/// The state of a search.
pub(crate) struct Walk<'a, M: Model> {
    model: &'a M,
    asked: &'a [SearchOp<'a, M>],
    kinds: Vec<Kind>,
    timeline: Timeline,
    /// The number of completed operations that are not ordered yet.
    pub waiting: usize,
    state: M::State,
    ordered: OrderedOps,
    /// The visited configurations, each with the minimal sets of pending operations that reached it.
    seen: BTreeMap<Config<M::State>, Minimal>,
    /// For each pending operation, the previous equal one.
    twin: Vec<Option<usize>>,
    /// The response that restricts the states most, if any: see [`Model::tells`].
    witness: Option<usize>,
    taken: Vec<Taken<M::State>>,
    stage: Stage,
    /// The current entry.
    at: usize,
    /// The entry of the return that comes first.
    boundary: usize,
    /// Operations called before this entry were open when the search took the last write.
    mark: usize,
    /// Whether the last write was taken early and is still unobserved.
    unseen: bool,
    /// The largest number of responses that the search could order.
    pub furthest: u32,
    /// Roughly how many bytes the configurations take.
    bytes: usize,
    eviction: Eviction,
    pub watch: Option<Watch<M::State>>,
}

impl<'a, M: Model> Walk<'a, M> {
    pub(crate) fn new(model: &'a M, asked: &'a [SearchOp<'a, M>], apart: bool) -> Self {
        let spans: Vec<Span> = asked.iter().map(|asked| asked.span).collect();
        let timeline = Timeline::new(&spans, apart);
        let numbers = timeline.opens.iter().map(|entry| timeline.number(*entry));
        let opens: Vec<usize> = numbers.collect();
        let mut twin = vec![None; asked.len()];
        for (before, number) in opens.iter().enumerate() {
            let recent = opens[before.saturating_sub(TWINS)..before].iter().rev();
            let mut same = recent.filter(|other| {
                asked[**other].op == asked[*number].op && asked[**other].follows.is_none()
            });
            twin[*number] = same.next().copied();
        }
        // A write that is tied to another operation of its client cannot be moved next to any other write.
        let mut is_followed = vec![false; asked.len()];
        asked.iter().filter_map(|asked| asked.follows).for_each(|it| is_followed[it] = true);
        let kind = |(number, asked): (usize, &SearchOp<'a, M>)| {
            let is_tied = asked.follows.is_some() || is_followed[number];
            if asked.outcome.is_some() && model.looks(asked.op, asked.outcome) {
                Kind::Read
            } else if model.is_blind(asked.op) && !is_tied {
                Kind::Blind
            } else {
                Kind::Other
            }
        };
        let tells = |number: &usize| {
            let SearchOp { op, outcome, .. } = asked[*number];
            outcome.map_or(0, |outcome| model.tells(op, outcome))
        };
        let best = (0..asked.len()).max_by_key(tells);
        let mut walk = Walk {
            model,
            asked,
            kinds: asked.iter().enumerate().map(kind).collect(),
            waiting: asked.len() - opens.len(),
            state: model.init(),
            ordered: OrderedOps::new(opens.len() as u32),
            seen: BTreeMap::new(),
            twin,
            witness: best.filter(|number| tells(number) > 0),
            taken: Vec::new(),
            stage: Stage::Goal,
            at: END,
            boundary: END,
            mark: 0,
            unseen: false,
            furthest: 0,
            bytes: 0,
            eviction: Eviction::default(),
            watch: None,
            timeline,
        };
        walk.take_reads();
        walk.enter();
        walk
    }

    /// Starts to watch an operation. This turns off the witness, whose response may be wrong and would hide possible
    /// states.
    pub(crate) fn observe(&mut self, number: usize) {
        self.witness = None;
        self.watch = Some(Watch {
            number,
            states: BTreeSet::new(),
            more: false,
            placed: self.timeline.is_lifted(number),
        });
        self.note();
    }

    /// Whether some operations never returned.
    pub(crate) fn has_opens(&self) -> bool {
        !self.timeline.opens.is_empty()
    }

    /// The number of cached configurations.
    pub(crate) fn configurations(&self) -> usize {
        self.seen.len()
    }

    /// The approximate size of the cache, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes + self.ordered.shared_bytes()
    }

    /// Frees the part of the cache that the search has left behind: see [`Eviction`].
    pub(crate) fn trim(&mut self, limit: usize) {
        let Some(line) =
            self.eviction.depth_to_evict(self.ordered.low() as usize, self.bytes, limit)
        else {
            return;
        };
        let (model, bytes) = (self.model, &mut self.bytes);
        let first = ((line as u32, Box::default()), 0, false, model.init());
        for (config, minimal) in &self.seen.split_off(&first) {
            let heap = model.weight(&config.3) + size_of_val(minimal.sets());
            *bytes = bytes.saturating_sub(Self::size(config) + heap);
        }
    }

    /// The size of a cache entry, without the heap memory of its state and its pending operations.
    fn size(config: &Config<M::State>) -> usize {
        size_of::<(Config<M::State>, Minimal)>() + size_of_val::<[u32]>(&config.0.1)
    }

    /// The cost of the next step. See [`OrderedOps::cost`].
    pub(crate) fn cost(&self) -> u64 {
        self.ordered.cost()
    }

    /// Tries the current operation, or backtracks. Returns false when nothing is left to try.
    pub(crate) fn step(&mut self) -> bool {
        if self.watch.as_ref().is_some_and(|watch| watch.more) {
            return false;
        }
        let in_list = matches!(self.stage, Stage::Goal | Stage::All);
        if self.at == END || in_list && !self.timeline.is_call(self.at) {
            return self.next_stage() || self.backtrack();
        }
        let number = self.timeline.number(self.at);
        match self.after(number) {
            Some(after) => self.choose(number, after),
            None => self.next_candidate(),
        }
        true
    }

    /// Whether an operation must follow one of its client that is not ordered yet.
    fn waits(&self, number: usize) -> bool {
        self.asked[number].follows.is_some_and(|earlier| !self.timeline.is_lifted(earlier))
    }

    /// The state after an operation, or `None` if the operation is invalid or pruned here.
    fn after(&self, number: usize) -> Option<M::State> {
        let asked = &self.asked[number];
        if self.stage == Stage::Absorb {
            return Some(self.state.clone());
        }
        let returns = self.timeline.returns(number);
        let waits_for_twin = self.twin[number].is_some_and(|twin| !self.timeline.is_lifted(twin));
        let unseen_again = self.unseen && self.kinds[number] == Kind::Blind;
        if waits_for_twin || unseen_again || self.kinds[number] == Kind::Read || self.waits(number)
        {
            return None;
        }
        let after = self.model.step(&self.state, asked.op, asked.outcome)?;
        if !returns && after == self.state {
            return None;
        }
        if self.stage <= Stage::GoalOpen {
            let goal = self.timeline.number(self.boundary);
            let SearchOp { op, outcome, .. } = self.asked[goal];
            if number != goal && self.model.step(&after, op, outcome).is_none() {
                return None;
            }
        }
        let fits = self.witness.is_none_or(|witness| {
            let SearchOp { op, outcome, .. } = self.asked[witness];
            outcome.is_none_or(|outcome| self.model.agrees(&after, op, outcome))
        });
        fits.then_some(after)
    }

    /// Orders an operation and the reads that follow. Backtracks if the new configuration is in the cache.
    fn choose(&mut self, number: usize, after: M::State) {
        let call = self.timeline.call(number);
        let absorbed = self.stage == Stage::Absorb;
        let returns = self.timeline.returns(number);
        let urgent = self.boundary != END && self.timeline.number(self.boundary) == number;
        let rank = self.timeline.rank(number);
        let open = if returns {
            self.ordered.add(rank);
            self.waiting -= 1;
            None
        } else {
            Some(self.ordered.add_open(rank))
        };
        self.timeline.lift(call);
        self.taken.push(Taken::Choice {
            call,
            absorbed,
            state: std::mem::replace(&mut self.state, after),
            open,
            stage: self.stage,
            boundary: self.boundary,
            mark: self.mark,
            unseen: self.unseen,
        });
        if !absorbed {
            let blind = self.kinds[number] == Kind::Blind;
            self.unseen = blind && !urgent;
            if blind {
                self.mark = self.boundary;
            }
        }
        self.take_reads();
        if let Some(watch) = &mut self.watch {
            watch.placed |= self.timeline.is_lifted(watch.number);
        }
        if self.is_new() {
            self.note();
            self.enter();
        } else {
            self.backtrack();
        }
    }

    /// Orders all read-only operations that match, and finds the earliest remaining return.
    fn take_reads(&mut self) {
        let mut at = self.timeline.first();
        while self.timeline.is_call(at) {
            let number = self.timeline.number(at);
            let SearchOp { op, outcome, .. } = self.asked[number];
            let looks = self.kinds[number] == Kind::Read && !self.waits(number);
            if looks && self.model.step(&self.state, op, outcome).is_some() {
                self.ordered.add(self.timeline.rank(number));
                self.waiting -= 1;
                self.unseen = false;
                self.taken.push(Taken::Follow(at));
                at = self.timeline.lift(at);
            } else {
                at = self.timeline.after(at);
            }
        }
        self.boundary = at;
        self.furthest = self.furthest.max(self.ordered.low());
    }

    /// Starts the first stage in a new configuration.
    fn enter(&mut self) {
        self.stage = Stage::Goal;
        self.at = self.timeline.first();
        // A blind write is always enabled.
        let goal = (self.boundary != END).then(|| self.timeline.number(self.boundary));
        if goal.is_none_or(|goal| self.kinds[goal] == Kind::Blind) {
            self.at = END;
            self.stage = Stage::GoalOpen;
        }
    }

    /// Moves to the next stage. Returns false after the last one.
    fn next_stage(&mut self) -> bool {
        let apart = self.timeline.apart;
        let opens = &self.timeline.opens;
        let under_way = || opens.partition_point(|entry| *entry < self.boundary);
        (self.stage, self.at) = match self.stage {
            Stage::Goal if apart => (Stage::GoalOpen, self.timeline.open_among(under_way())),
            Stage::Goal | Stage::GoalOpen => (Stage::First, self.first_write(usize::MAX)),
            Stage::First => (Stage::Absorb, self.first_write(self.mark)),
            Stage::Absorb => (Stage::All, self.timeline.first()),
            Stage::All if apart => (Stage::AllOpen, self.timeline.open_among(under_way())),
            Stage::All | Stage::AllOpen => return false,
        };
        true
    }

    /// The call of the operation that returns first, if it is a write that was called before an entry.
    fn first_write(&self, before: usize) -> usize {
        if self.boundary == END {
            return END;
        }
        let number = self.timeline.number(self.boundary);
        let call = self.timeline.call(number);
        if self.kinds[number] == Kind::Blind && call < before { call } else { END }
    }

    /// Moves to the next candidate. Pending operations are tried latest first, because a read most likely saw a recent
    /// one.
    fn next_candidate(&mut self) {
        self.at = match self.stage {
            Stage::Goal | Stage::All => self.timeline.after(self.at),
            Stage::First | Stage::Absorb => END,
            Stage::GoalOpen | Stage::AllOpen => {
                let number = self.timeline.number(self.at);
                self.timeline.open_among(self.timeline.rank(number) as usize)
            }
        };
    }

    /// Caches the configuration. Returns false if a cached one already covers it.
    fn is_new(&mut self) -> bool {
        let config = (self.ordered.key(), self.reach(), self.unseen, self.state.clone());
        let (ordered, open) = (&self.ordered, self.ordered.open());
        let size = Self::size(&config);
        match self.seen.entry(config) {
            Entry::Vacant(free) => {
                self.bytes += size + self.model.weight(&self.state) + size_of::<SetId>();
                free.insert(Minimal::One(open));
                true
            }
            Entry::Occupied(known) => {
                let minimal = known.into_mut();
                let before = size_of_val(minimal.sets());
                let is_new = minimal.add(open, ordered);
                self.bytes = (self.bytes + size_of_val(minimal.sets())).saturating_sub(before);
                is_new
            }
        }
    }

    /// `mark` in canonical form: the entry after the last open write before it.
    fn reach(&self) -> u32 {
        let mut reach = 0;
        let mut at = self.timeline.first();
        while self.timeline.is_call(at) && at < self.mark {
            let number = self.timeline.number(at);
            if self.kinds[number] == Kind::Blind && self.timeline.returns(number) {
                reach = at as u32 + 1;
            }
            at = self.timeline.after(at);
        }
        reach
    }

    /// Undoes the last choice and moves to its next alternative. Returns false if there is no choice to undo.
    fn backtrack(&mut self) -> bool {
        while let Some(taken) = self.taken.pop() {
            match taken {
                Taken::Follow(call) => {
                    let number = self.timeline.number(call);
                    self.ordered.remove(self.timeline.rank(number));
                    self.waiting += 1;
                    self.timeline.unlift(call);
                }
                Taken::Choice { call, absorbed: _, state, open, stage, boundary, mark, unseen } => {
                    let number = self.timeline.number(call);
                    match open {
                        Some(before) => self.ordered.reopen(before),
                        None => {
                            self.ordered.remove(self.timeline.rank(number));
                            self.waiting += 1;
                        }
                    }
                    self.timeline.unlift(call);
                    (self.state, self.stage, self.at) = (state, stage, call);
                    (self.boundary, self.mark, self.unseen) = (boundary, mark, unseen);
                    self.next_candidate();
                    return true;
                }
            }
        }
        false
    }

    /// Records the current state if the watched operation is open.
    fn note(&mut self) {
        let may_begin = self.watch.as_ref().is_some_and(|watch| !self.waits(watch.number));
        if let Some(watch) = self.watch.as_mut().filter(|_| may_begin) {
            let call = self.timeline.call(watch.number);
            let waits = !self.timeline.is_lifted(watch.number) && call < self.boundary;
            if waits && !watch.more {
                watch.states.insert(self.state.clone());
                watch.more = watch.states.len() > STATES_MAX;
            }
        }
    }

    /// The order found, as operation numbers. An overwritten write comes directly before the write that overwrote it.
    pub(crate) fn order(&self) -> Vec<usize> {
        let mut order = Vec::with_capacity(self.taken.len());
        let mut last_write = 0;
        for taken in &self.taken {
            let number = |call: &usize| self.timeline.number(*call);
            match taken {
                Taken::Choice { call, absorbed: true, .. } => {
                    order.insert(last_write, number(call));
                    last_write += 1;
                }
                Taken::Choice { call, .. } => {
                    if self.kinds[number(call)] == Kind::Blind {
                        last_write = order.len();
                    }
                    order.push(number(call));
                }
                Taken::Follow(call) => order.push(number(call)),
            }
        }
        order
    }
}
