//! Exhaustive breadth-first search. The first violation that it finds is a shortest one.

use std::collections::BTreeSet;
use std::collections::VecDeque;

/// States and the steps between them.
pub trait Space {
    /// A state.
    type State: Clone;

    /// The initial states.
    fn starts(&self) -> Vec<Self::State>;
    /// Writes the states that follow `state` by one step each, in a fixed order.
    fn next(&self, state: &Self::State, out: &mut Vec<Self::State>);
    /// A hash of a state. States with equal digests count as one.
    fn digest(&self, state: &Self::State) -> u64;
    /// The violation in a state, if any.
    fn wrong(&self, state: &Self::State) -> Option<String>;
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey<S> {
    /// How many states were reached, each repetition counted.
    pub reached: u64,
    /// How many distinct states were seen.
    pub distinct: usize,
    /// The depth of the state graph. As in TLC, it includes the initial state.
    pub depth: usize,
    /// Whether every state that can be reached was seen.
    pub complete: bool,
    /// The first violation.
    pub found: Option<Found<S>>,
}

/// A state with a violation.
#[derive(Clone, Debug, PartialEq)]
pub struct Found<S> {
    /// The state.
    pub state: S,
    /// The violation.
    pub what: String,
    /// How many steps lead there.
    pub steps: usize,
}

/// A search that can be paused and resumed.
#[derive(Clone, Debug)]
pub struct Search<S> {
    seen: BTreeSet<u64>,
    queue: VecDeque<(S, usize)>,
    /// The result so far.
    pub survey: Survey<S>,
    begun: bool,
    /// Whether the search has ended: it is complete, reached its limit, or found a violation.
    pub over: bool,
}

impl<S> Default for Search<S> {
    fn default() -> Search<S> {
        Search {
            seen: BTreeSet::new(),
            queue: VecDeque::new(),
            survey: Survey { reached: 0, distinct: 0, depth: 0, complete: false, found: None },
            begun: false,
            over: false,
        }
    }
}

impl<S: Clone> Search<S> {
    /// Continues until it finds a violation, has seen all states or `most` states, or `go_on` returns false. It calls
    /// `go_on` after each state with the number of distinct states.
    pub fn go<P: Space<State = S>>(
        &mut self,
        space: &P,
        most: usize,
        go_on: &mut dyn FnMut(usize) -> bool,
    ) {
        if !self.begun {
            self.begun = true;
            self.take(space, space.starts(), 0, most);
        }
        let mut next = Vec::new();
        while !self.over {
            let Some((state, level)) = self.queue.pop_front() else {
                (self.survey.complete, self.over) = (true, true);
                return;
            };
            space.next(&state, &mut next);
            self.take(space, next.drain(..), level + 1, most);
            if !go_on(self.survey.distinct) {
                return;
            }
        }
    }

    /// Adds states at depth `level`.
    fn take<P: Space<State = S>>(
        &mut self,
        space: &P,
        states: impl IntoIterator<Item = S>,
        level: usize,
        most: usize,
    ) {
        for state in states {
            self.survey.reached += 1;
            let digest = space.digest(&state);
            if self.seen.contains(&digest) {
                continue;
            }
            if self.seen.len() >= most {
                self.over = true;
                return;
            }
            self.seen.insert(digest);
            self.survey.distinct = self.seen.len();
            self.survey.depth = self.survey.depth.max(level + 1);
            if let Some(what) = space.wrong(&state) {
                self.over = true;
                self.survey.found = Some(Found { state, what, steps: level });
                return;
            }
            self.queue.push_back((state, level));
        }
    }
}
