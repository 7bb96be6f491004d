//! Runs a search within the limits of steps, memory and time.

use super::stale::first_stale;
use super::{Search, Searcher};
use crate::search::direct::{Decision, decide};
use crate::search::guided::{Guided, Progress};
use crate::search::model::Model;
use crate::search::walk::{SearchOp, Walk};

/// How many steps a search makes before the limits of memory and time are checked, and another search takes its turn.
const TURN: u64 = 256;

/// The steps of the first general search before the second one starts. Most histories need no more.
const HEAD_START: u64 = 32 * TURN;

/// A search that needs more steps for each operation is stuck. Beside them, the test for a stale response costs little.
const USUAL_STEPS_EACH: u64 = 32;

/// Whether an order of the ascending `places` keeps [`SearchOp::follows`].
pub(super) fn keeps_own_order<M: Model>(
    asked: &[SearchOp<'_, M>],
    places: &[usize],
    order: &[usize],
) -> bool {
    let mut is_done = vec![false; asked.len()];
    asked.iter().all(|it| it.follows.is_none())
        || order.iter().all(|place| {
            let number = places.partition_point(|it| it < place);
            is_done[number] = true;
            asked[number].follows.is_none_or(|earlier| is_done[earlier])
        })
}

impl<M: Model> Searcher<'_, M> {
    /// Decides without a search, or by the model's own, if either applies. Then `rest` steps are left for that search.
    /// Both know only intervals, so their order may break a client's own.
    pub(super) fn fast_search(
        &mut self,
        asked: &[SearchOp<'_, M>],
        places: &[usize],
        rest: u64,
    ) -> Option<Search> {
        let found = match decide(self.model, asked) {
            Decision::Broken(suspect) => {
                self.suspect = suspect;
                Search::None(0)
            }
            Decision::Ordered(order) => {
                Search::Found(order.into_iter().map(|number| places[number]).collect())
            }
            Decision::Open => {
                let timed = asked.iter().map(|asked| (asked.op, asked.outcome, asked.span));
                let guided = self.model.guided(timed)?;
                self.left = rest;
                return Some(self.follow(guided, asked, places));
            }
        };
        self.left = rest;
        Some(found)
    }

    /// Runs the general search. With pending operations there are two, which try them in different orders.
    pub(super) fn search_in_general(
        &mut self,
        asked: &[SearchOp<'_, M>],
        places: &[usize],
    ) -> Search {
        let mut walks = vec![Walk::new(self.model, asked, false)];
        if walks[0].has_opens() {
            let found = self.within(HEAD_START, |searcher| searcher.search(&mut walks, places));
            if self.ended || !matches!(found, Search::OutOfBudget) {
                return found;
            }
            walks.push(Walk::new(self.model, asked, true));
        }
        let usual = HEAD_START + USUAL_STEPS_EACH * asked.len() as u64;
        let found = self.within(usual, |searcher| searcher.search(&mut walks, places));
        if self.ended || !matches!(found, Search::OutOfBudget) {
            return found;
        }
        self.suspect = first_stale(self.model, asked);
        match self.suspect {
            Some(_) => Search::None(0),
            None if self.full => found,
            None => self.search(&mut walks, places),
        }
    }

    /// Runs general searches in turns, until one of them ends.
    pub(super) fn search(&mut self, walks: &mut [Walk<'_, M>], places: &[usize]) -> Search {
        let found = self.turns(walks, places);
        self.measure_memory(walks);
        found
    }

    /// Updates the peak memory use, and returns the current size of the caches in bytes.
    fn measure_memory(&mut self, walks: &[Walk<'_, M>]) -> usize {
        let configurations = walks.iter().map(|walk| walk.configurations()).sum();
        let bytes = walks.iter().map(|walk| walk.bytes()).sum();
        self.work.configurations = self.work.configurations.max(configurations);
        self.work.bytes = self.work.bytes.max(bytes);
        bytes
    }

    fn turns(&mut self, walks: &mut [Walk<'_, M>], places: &[usize]) -> Search {
        loop {
            for walk in walks.iter_mut() {
                for _ in 0..TURN {
                    if walk.waiting == 0 {
                        let order = walk.order().into_iter().map(|number| places[number]);
                        return Search::Found(order.collect());
                    }
                    let Some(rest) = self.left.checked_sub(walk.cost()) else {
                        return Search::OutOfBudget;
                    };
                    self.left = rest;
                    self.work.steps += 1;
                    if !walk.step() {
                        return Search::None(walk.furthest);
                    }
                }
                walk.trim(self.bytes);
            }
            self.ended = !(self.go_on)(self.work);
            self.full = self.measure_memory(walks) > self.bytes;
            if self.full || self.ended {
                return Search::OutOfBudget;
            }
        }
    }

    /// Runs a model's own search.
    fn follow(
        &mut self,
        mut guided: Guided<'_>,
        asked: &[SearchOp<'_, M>],
        places: &[usize],
    ) -> Search {
        let mut next_check = self.work.steps + TURN;
        loop {
            let progress = guided.step();
            let cost = guided.cost();
            self.work.steps += cost;
            self.work.configurations = self.work.configurations.max(guided.configurations());
            self.work.bytes = self.work.bytes.max(guided.bytes());
            let is_spent = cost > self.left;
            self.left = self.left.saturating_sub(cost);
            match progress {
                Progress::Found(order) => {
                    return Search::Found(order.into_iter().map(|number| places[number]).collect());
                }
                // A shorter prefix may have no order that keeps each client's own.
                Progress::Failed(_) if asked.iter().any(|it| it.follows.is_some()) => {
                    return Search::None(0);
                }
                Progress::Failed(time) => {
                    let ends = asked.iter().filter_map(|asked| asked.span.1);
                    return Search::None(ends.filter(|end| end.0 < time).count() as u32);
                }
                Progress::TooWide => self.full = true,
                Progress::Searching if is_spent => return Search::OutOfBudget,
                Progress::Searching if self.work.steps < next_check => continue,
                Progress::Searching => {
                    next_check = self.work.steps + TURN;
                    guided.trim(self.bytes);
                    self.ended = !(self.go_on)(self.work);
                    self.full = guided.bytes() > self.bytes;
                }
            }
            if self.full || self.ended {
                return Search::OutOfBudget;
            }
        }
    }
}
