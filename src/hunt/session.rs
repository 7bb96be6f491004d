//! A running hunt: it chooses strategies, runs them, and keeps statistics.

use super::budget::{Budget, Target};
use super::coverage::Seen;
use super::guided::{self, Corpus};
use super::liveness::Watcher;
use super::orders::{Bounds, ExhaustiveSearch, Reach};
use super::pct;
use super::rounds;
use super::swarm::{self, Draft};
use super::trial::{Breach, Trial, judge};
use crate::base::{Chance, Draws, Micros, Pace};
use crate::scenario::{Registry, Scenario, ScenarioError, builtin};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// How scenarios are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Strategy {
    /// Random faults of random kinds, with automatic delivery.
    Swarm,
    /// Random priorities decide which message arrives next.
    Pct,
    /// In each round, only one group of nodes is connected.
    Rounds,
    /// Small changes to runs that reached new states.
    Guided,
    /// The orders of a few events, breadth first. It may miss some: [`explore`](super::explore) covers every run.
    Exhaustive,
    /// Swarm, rounds, priorities and guided changes in turn.
    Mixed,
}

impl Strategy {
    /// All strategies except `Mixed`.
    pub const PLAIN: [Strategy; 5] =
        [Strategy::Swarm, Strategy::Pct, Strategy::Rounds, Strategy::Guided, Strategy::Exhaustive];
}

/// The settings of a hunt.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Order {
    /// The protocol's name.
    pub protocol: String,
    /// The rule that is left out, if any.
    #[serde(default)]
    pub mutant: Option<String>,
    /// How scenarios are made.
    #[serde(default = "mixed")]
    pub strategy: Strategy,
    /// The allowed faults.
    #[serde(default)]
    pub budget: Budget,
    /// The seed of the whole hunt.
    #[serde(default)]
    pub seed: u64,
}

impl Order {
    /// Returns the settings for hunting a protocol with all its rules: mixed strategies, all kinds of faults, and seed 0.
    pub fn new(protocol: &str) -> Order {
        Order {
            protocol: protocol.to_owned(),
            mutant: None,
            strategy: mixed(),
            budget: Budget::default(),
            seed: 0,
        }
    }

    pub(super) fn target(&self, registry: &Registry) -> Result<Target, ScenarioError> {
        let mutant = self.mutant.as_deref();
        Target::new(registry, &self.protocol, mutant, self.budget.clone())
    }
}

fn mixed() -> Strategy {
    Strategy::Mixed
}

/// The statistics of one strategy.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Figures {
    /// The strategy.
    pub strategy: Strategy,
    /// The number of runs, or of states for the exhaustive search.
    pub runs: u64,
    /// The number of events in these runs.
    pub events: u64,
    /// How many of the runs ended in a violation.
    pub found: u64,
}

/// Each strategy's share of the events in a mixed hunt.
const SHARES: [(Strategy, u64); 4] =
    [(Strategy::Rounds, 4), (Strategy::Swarm, 4), (Strategy::Pct, 2), (Strategy::Guided, 1)];

/// A search for a run that violates a property of a protocol.
#[derive(Debug)]
pub struct Hunt {
    order: Order,
    target: Target,
    seen: Seen,
    corpus: Corpus,
    figures: [Figures; 5],
    /// Whether the rule depends on real time, so that the manual strategies cannot test it.
    of_time: bool,
    /// How many runs were begun.
    begun: u64,
    /// In how many runs the cluster had to recover, and did.
    recoveries: u64,
    /// The remaining bounds of the exhaustive search.
    ahead: VecDeque<Bounds>,
    /// The exhaustive search in progress, if any.
    exhaustive: Option<ExhaustiveSearch>,
    /// Its progress within each set of bounds so far.
    reaches: Vec<Reach>,
}

/// A counterexample.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Catch {
    /// The run.
    pub scenario: Scenario,
    /// The violation.
    pub breach: Breach,
    /// The timeout for its last request, in milliseconds. 0 if liveness is not checked.
    #[serde(rename = "patience_ms")]
    pub patience: Micros,
    /// Which strategy found it.
    pub strategy: Strategy,
    /// How many runs there had been by then.
    pub run: u64,
}

impl Hunt {
    /// Creates a hunt of a built-in protocol.
    ///
    /// # Errors
    /// When there is no such protocol or mutant.
    pub fn new(order: &Order) -> Result<Hunt, ScenarioError> {
        Hunt::new_in(builtin::registry(), order)
    }

    /// Creates a hunt of a protocol of `registry`.
    ///
    /// # Errors
    /// When there is no such protocol or mutant.
    pub fn new_in(registry: &Registry, order: &Order) -> Result<Hunt, ScenarioError> {
        let target = order.target(registry)?;
        let mut rng = Draws::new(Chance::from_seed(order.seed));
        let of_time = target.setup(Pace::Natural, &mut rng).of_time;
        let figures =
            Strategy::PLAIN.map(|strategy| Figures { strategy, runs: 0, events: 0, found: 0 });
        Ok(Hunt {
            target,
            order: order.clone(),
            seen: Seen::default(),
            corpus: Corpus::default(),
            figures,
            of_time,
            begun: 0,
            recoveries: 0,
            ahead: Bounds::of(&order.budget).into(),
            exhaustive: None,
            reaches: Vec::new(),
        })
    }

    /// Tries runs until one violates a property. Returns `None` once the hunt has had `events` events in all, or when an
    /// exhaustive search has ended. That is no proof that the protocol is right.
    ///
    /// # Errors
    /// A generated scenario is invalid, for example because the protocol refuses its own example request.
    pub fn search(&mut self, events: u64) -> Result<Option<Catch>, ScenarioError> {
        while self.events() < events && !self.is_over() {
            if let Some(found) = self.run(&mut |_| true)? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    pub(super) fn order(&self) -> &Order {
        &self.order
    }

    pub(super) fn registry(&self) -> &Registry {
        &self.target.registry
    }

    /// The statistics of each strategy.
    pub fn figures(&self) -> &[Figures] {
        &self.figures
    }

    /// How many events there were in all runs.
    pub fn events(&self) -> u64 {
        self.figures.iter().map(|figures| figures.events).sum()
    }

    /// In how many runs the faults have ended and the cluster has come to rest. Only the built-in systems check that.
    #[doc(hidden)]
    pub fn recoveries(&self) -> u64 {
        self.recoveries
    }

    /// The coverage so far.
    #[doc(hidden)]
    pub fn seen(&self) -> &Seen {
        &self.seen
    }

    /// Whether the exhaustive search has ended. The other strategies never end.
    pub fn is_over(&self) -> bool {
        self.order.strategy == Strategy::Exhaustive
            && self.ahead.is_empty()
            && self.exhaustive.is_none()
    }

    /// The progress of the exhaustive search within each set of bounds so far.
    #[doc(hidden)]
    pub fn reaches(&self) -> &[Reach] {
        &self.reaches
    }

    /// Tries the next run. The exhaustive search calls `go_on` with its number of states, and pauses when that returns
    /// false.
    ///
    /// # Errors
    /// A generated scenario is invalid, which is a bug in the hunt.
    pub fn run(
        &mut self,
        go_on: &mut dyn FnMut(usize) -> bool,
    ) -> Result<Option<Catch>, ScenarioError> {
        let n = self.begun;
        self.begun += 1;
        let strategy = match self.order.strategy {
            Strategy::Mixed => self.turn(),
            other => other,
        };
        if strategy == Strategy::Exhaustive {
            return Ok(self.widen(go_on));
        }
        let (draft, trial) = match strategy {
            Strategy::Pct | Strategy::Rounds => {
                let seen = Some(&mut self.seen);
                let run = match strategy {
                    Strategy::Pct => pct::run,
                    _ => rounds::run,
                };
                let (scenario, trial) = run(&self.target, self.order.seed, n, seen)?;
                let answer_within = Micros::ZERO;
                (Draft { scenario, answer_within }, trial)
            }
            Strategy::Guided => {
                let draft = guided::draft(&self.target, &self.corpus, self.order.seed, n);
                let trial = self.try_out(&draft)?;
                (draft, trial)
            }
            _ => {
                let draft = swarm::draft(&self.target, self.order.seed, n);
                let trial = self.try_out(&draft)?;
                (draft, trial)
            }
        };
        self.count(strategy, 1, &trial);
        if let Some(breach) = trial.breach {
            return Ok(Some(Catch {
                scenario: draft.scenario,
                breach,
                patience: draft.answer_within,
                strategy,
                run: n + 1,
            }));
        }
        if !matches!(strategy, Strategy::Pct | Strategy::Rounds) {
            self.corpus.learn(draft, trial.new);
            self.corpus.age();
        }
        Ok(None)
    }

    /// The strategy that is furthest behind its share of the events.
    fn turn(&self) -> Strategy {
        let behind = |(strategy, share): &(Strategy, u64)| {
            let mut all = self.figures.iter();
            let events = all.find(|figures| figures.strategy == *strategy);
            events.map_or(0, |figures| figures.events) / share
        };
        let fits = |(strategy, _): &&(Strategy, u64)| {
            !self.of_time || matches!(strategy, Strategy::Swarm | Strategy::Guided)
        };
        let first = SHARES.iter().filter(fits).min_by_key(|it| behind(it));
        first.map_or(Strategy::Swarm, |(strategy, _)| *strategy)
    }

    fn try_out(&mut self, draft: &Draft) -> Result<Trial, ScenarioError> {
        let (registry, seen) = (&self.target.registry, Some(&mut self.seen));
        let watcher = Watcher::of_hunt(registry, &draft.scenario, draft.answer_within);
        let (trial, recovery) = judge(registry, &draft.scenario, watcher, seen)?;
        self.recoveries += u64::from(recovery.is_at_rest);
        Ok(trial)
    }

    fn count(&mut self, strategy: Strategy, runs: u64, trial: &Trial) {
        let mut all = self.figures.iter_mut();
        if let Some(figures) = all.find(|figures| figures.strategy == strategy) {
            figures.runs += runs;
            figures.events += u64::from(trial.events);
            figures.found += u64::from(trial.breach.is_some());
        }
    }

    /// Continues the exhaustive search, with the next wider bounds if the current ones are done.
    fn widen(&mut self, go_on: &mut dyn FnMut(usize) -> bool) -> Option<Catch> {
        let mut exhaustive = match self.exhaustive.take() {
            Some(exhaustive) => exhaustive,
            None => {
                let exhaustive =
                    ExhaustiveSearch::new(&self.target, self.order.seed, self.ahead.pop_front()?);
                self.reaches.push(exhaustive.reach());
                exhaustive
            }
        };
        let before = (exhaustive.reach().states, exhaustive.reached());
        exhaustive.go(go_on);
        let found = exhaustive.found();
        let trial = Trial {
            breach: found.as_ref().map(|(_, breach)| breach.clone()),
            at: Micros::ZERO,
            events: (exhaustive.reached() - before.1) as u32,
            new: 0,
        };
        let reach = exhaustive.reach();
        self.count(Strategy::Exhaustive, (reach.states - before.0) as u64, &trial);
        if reach.end.is_none() {
            self.exhaustive = Some(exhaustive);
        }
        if let Some(last) = self.reaches.last_mut() {
            *last = reach;
        }
        let (scenario, breach) = found?;
        let all = self.figures.iter();
        let run = all.map(|figures| figures.runs).sum();
        Some(Catch {
            scenario,
            breach,
            patience: Micros::ZERO,
            strategy: Strategy::Exhaustive,
            run,
        })
    }
}
