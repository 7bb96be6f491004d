//! Tries the orders of a few deliveries, timeouts, requests and crashes in the simulator, shortest first. It works for every
//! protocol, and the shrinker uses it.
//!
//! It compares states by their views, which leave out some variables. So it can miss runs, and never claims to have seen
//! all. [`explore`](super::explore) does that, for the protocols whose states can be compared in full.

use super::budget::{Budget, Target};
use super::manual::{STEP_TIME, manual_scenario};
use super::pct::empty_scenario;
use super::shortest_first::{Search, Space};
use super::trial::{Breach, EVENTS_MAX};
use crate::base::{Chance, Draws, Micros, NodeId, Pace};
use crate::scenario::{Registry, Scenario, ScenarioError};
use crate::sim::{Action, Choice, Pick, Status, Walk};
use serde::Serialize;
use std::sync::Arc;

/// The bounds of an exhaustive search. Messages may always arrive in any order, or never.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Bounds {
    /// The maximum number of requests.
    pub requests: u8,
    /// The maximum number of timeouts.
    pub timers: u8,
    /// The maximum number of crashes. A crashed node may restart.
    pub crashes: u8,
    /// The maximum number of duplicated messages.
    pub copies: u8,
}

impl Bounds {
    /// The smaller of each bound.
    fn and(self, other: Bounds) -> Bounds {
        Bounds {
            requests: self.requests.min(other.requests),
            timers: self.timers.min(other.timers),
            crashes: self.crashes.min(other.crashes),
            copies: self.copies.min(other.copies),
        }
    }

    /// Restricts the bounds to a budget. Crashes have priority over duplicates. All timeouts count as early, because
    /// almost no time passes.
    fn allowed(self, budget: &Budget) -> Bounds {
        let faults = u8::try_from(budget.faults).unwrap_or(u8::MAX);
        let few = |allowed: bool, most: u8, faults: u8| if allowed { most.min(faults) } else { 0 };
        let crashes = few(budget.crashes, self.crashes, faults);
        Bounds {
            timers: few(budget.early(), self.timers, u8::MAX),
            crashes,
            copies: few(budget.network, self.copies, faults - crashes),
            ..self
        }
    }

    /// Applies `narrow` to each of [`WIDENING`], and removes duplicates.
    fn widening(narrow: impl Fn(Bounds) -> Bounds) -> Vec<Bounds> {
        let mut all = Vec::new();
        for bounds in WIDENING.map(narrow) {
            if !all.contains(&bounds) {
                all.push(bounds);
            }
        }
        all
    }

    /// The widening bounds of a hunt.
    pub(super) fn of(budget: &Budget) -> Vec<Bounds> {
        Bounds::widening(|bounds| bounds.allowed(budget))
    }
}

/// How the search within some bounds ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum End {
    /// No search ends so. Only [`explore`](super::explore) can say that it has seen every run.
    All,
    /// The search found no violation in the orders that it tried. There may be one in another order.
    Most,
    /// The search found a violation.
    Found,
}

/// The progress of the exhaustive search within one set of bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Reach {
    /// The bounds.
    #[serde(flatten)]
    pub bounds: Bounds,
    /// How many distinct states were seen.
    pub states: usize,
    /// How it ended; null while it goes on.
    pub end: Option<End>,
}

/// Bounds from narrow to wide, so that simple bugs are found first.
const WIDENING: [Bounds; 7] = [
    Bounds { requests: 2, timers: 0, crashes: 0, copies: 0 },
    Bounds { requests: 2, timers: 1, crashes: 0, copies: 0 },
    Bounds { requests: 2, timers: 0, crashes: 1, copies: 0 },
    Bounds { requests: 2, timers: 2, crashes: 0, copies: 0 },
    Bounds { requests: 2, timers: 1, crashes: 0, copies: 1 },
    Bounds { requests: 2, timers: 2, crashes: 1, copies: 0 },
    Bounds { requests: 3, timers: 3, crashes: 1, copies: 1 },
];

/// The path to a state, as a list that starts with the last action.
#[derive(Debug)]
struct Path {
    before: Option<Arc<Path>>,
    action: Action,
}

/// A state of the search, with the path that leads to it.
#[derive(Clone, Debug)]
pub(super) struct SearchState {
    path: Option<Arc<Path>>,
    digest: u64,
    breach: Option<&'static str>,
    used: [u8; 4],
}

impl SearchState {
    fn actions(&self) -> Vec<Action> {
        let mut actions = Vec::new();
        let mut at = self.path.as_ref();
        while let Some(path) = at {
            actions.push(path.action.clone());
            at = path.before.as_ref();
        }
        actions.reverse();
        actions
    }
}

/// The manual runs of one protocol within bounds.
#[derive(Debug)]
pub(super) struct Runs {
    registry: Registry,
    empty_scenario: Scenario,
    bounds: Bounds,
    /// The requests in order, each with its client.
    requests: Vec<(Option<u32>, serde_json::Value)>,
    /// The node that receives the first request. Nodes are symmetric, so one choice is enough.
    first: NodeId,
    /// The maximum number of steps in a run.
    deepest: usize,
    /// The invariant to look for. `None` accepts any violation.
    property: Option<String>,
}

impl Runs {
    pub(super) fn new(target: &Target, seed: u64, bounds: Bounds) -> Runs {
        let mut rng = Draws::new(Chance::from_seed(seed).of(0x6578_6861));
        let setup = target.setup(Pace::ByHand, &mut rng);
        let requests = (0..u32::from(bounds.requests)).map(|client| {
            let op =
                target.registry.sample_op(&target.protocol, setup.workload, client, 0, &mut rng);
            (Some(client), op.unwrap_or_default())
        });
        let requests = requests.collect();
        let empty_scenario = empty_scenario(target, setup, 1);
        Runs {
            registry: target.registry.clone(),
            empty_scenario,
            bounds,
            requests,
            first: NodeId(0),
            deepest: usize::MAX,
            property: None,
        }
    }

    /// The runs with at most the requests and faults of `scenario`. `None` if it has an action that the search does not
    /// support.
    fn around(registry: &Registry, scenario: &Scenario, property: &str) -> Option<Runs> {
        let mut has = Bounds::default();
        let (mut requests, mut first) = (Vec::new(), None);
        for entry in &scenario.script {
            match &entry.0.action {
                Action::Deliver(_) | Action::Drop(_) | Action::Restart { .. } => {}
                Action::Duplicate(_) => has.copies += 1,
                Action::Timeout { .. } => has.timers += 1,
                Action::Crash { .. } => has.crashes += 1,
                Action::Request { client, op, node } => {
                    first = first.or(*node);
                    has.requests += 1;
                    requests.push((*client, op.clone()));
                }
                _ => return None,
            }
        }
        Some(Runs {
            registry: registry.clone(),
            empty_scenario: manual_scenario(scenario, []),
            bounds: has,
            requests,
            first: first.unwrap_or(NodeId(0)),
            deepest: scenario.script.len().checked_sub(1)?,
            property: Some(property.to_owned()),
        })
    }

    /// A state as a scenario.
    pub(super) fn scenario(&self, current: &SearchState) -> Scenario {
        manual_scenario(&self.empty_scenario, current.actions())
    }

    /// The run at a state.
    fn at(&self, current: &SearchState) -> Result<Box<dyn Walk>, ScenarioError> {
        let mut run = self.registry.build_walk(&self.empty_scenario, EVENTS_MAX)?;
        for (action, tick) in current.actions().into_iter().zip(1..) {
            let _ = run.advance(Micros(STEP_TIME.0 * tick));
            let _ = run.apply(action);
        }
        Ok(run)
    }

    /// The possible next actions, each with the index of the bound that it uses.
    fn moves(&self, run: &dyn Walk, used: [u8; 4]) -> Vec<(Action, Option<usize>)> {
        let Bounds { requests, timers, crashes, copies } = self.bounds;
        let nodes = run.nodes();
        let mut moves = Vec::new();
        let mut choices = Vec::new();
        run.choices(&mut choices);
        for choice in &choices {
            let uses = matches!(choice, Choice::Fire { .. }).then_some(1);
            if uses.is_none() || used[1] < timers {
                moves.push((run.action(*choice), uses));
            }
            if let (Choice::Deliver { flight, .. }, true) = (choice, used[3] < copies) {
                let message = Some(*flight);
                let pick = Pick { message, ..Pick::default() };
                moves.push((Action::Duplicate(pick), Some(3)));
            }
        }
        if used[0] < requests {
            let begins = used[0] == 0;
            for node in NodeId::first(nodes).filter(|node| !begins || *node == self.first) {
                let (client, op) = self.requests[usize::from(used[0])].clone();
                let node = Some(node);
                moves.push((Action::Request { node, client, op }, Some(0)));
            }
        }
        for node in NodeId::first(nodes) {
            if run.node(node).is_some_and(|node| node.status == Status::Crashed) {
                moves.push((Action::Restart { node }, None));
            } else if used[2] < crashes {
                moves.push((Action::Crash { node }, Some(2)));
            }
        }
        moves
    }
}

impl Space for Runs {
    type State = SearchState;

    fn starts(&self) -> Vec<SearchState> {
        let mut start = SearchState { path: None, digest: 0, breach: None, used: [0; 4] };
        if let Ok(run) = self.at(&start) {
            start.digest = run.digest();
        }
        vec![start]
    }

    fn next(&self, current: &SearchState, out: &mut Vec<SearchState>) {
        let Ok(mut run) = self.at(current) else {
            return;
        };
        let steps = current.actions().len();
        // A run ends at its first violation.
        if steps >= self.deepest || current.breach.is_some() {
            return;
        }
        // A request or a response takes a millisecond.
        let steps = steps as u64;
        let tick = |n: u64| Micros(STEP_TIME.0 * n);
        let _ = run.advance(tick(steps + 1));
        for (action, uses) in self.moves(run.as_ref(), current.used) {
            let mut branch = run.fork();
            if branch.apply(action.clone()).is_err() || branch.advance(tick(steps + 2)).is_err() {
                continue;
            }
            let mut used = current.used;
            if let Some(which) = uses {
                used[which] += 1;
            }
            let before = current.path.clone();
            out.push(SearchState {
                path: Some(Arc::new(Path { before, action })),
                digest: branch.digest(),
                breach: branch.breach(),
                used,
            });
        }
    }

    fn digest(&self, current: &SearchState) -> u64 {
        // Include the used bounds, which decide the successors. Include the violation, which may depend on the path.
        crate::base::Digest::of(&(current.digest, current.used, current.breach))
    }

    fn wrong(&self, current: &SearchState) -> Option<String> {
        let breach = current.breach.map(str::to_owned)?;
        let sought = |property: &String| *property == breach;
        self.property.as_ref().is_none_or(sought).then_some(breach)
    }
}

/// An exhaustive search of a target within one set of bounds.
#[derive(Debug)]
pub(super) struct ExhaustiveSearch {
    runs: Runs,
    search: Search<SearchState>,
}

/// The most states that a search holds within one of its bounds.
const STATES_MAX: usize = 150_000;

impl ExhaustiveSearch {
    pub(super) fn new(target: &Target, seed: u64, bounds: Bounds) -> ExhaustiveSearch {
        ExhaustiveSearch { runs: Runs::new(target, seed, bounds), search: Search::default() }
    }

    /// Continues until `go_on`, which receives the number of distinct states, returns false.
    pub(super) fn go(&mut self, go_on: &mut dyn FnMut(usize) -> bool) {
        self.search.go(&self.runs, STATES_MAX, go_on);
    }

    /// The progress so far.
    pub(super) fn reach(&self) -> Reach {
        let survey = &self.search.survey;
        Reach {
            bounds: self.runs.bounds,
            states: survey.distinct,
            end: self.search.over.then_some(match survey.found {
                Some(_) => End::Found,
                None => End::Most,
            }),
        }
    }

    /// How many states were reached, each repetition counted.
    pub(super) fn reached(&self) -> u64 {
        self.search.survey.reached
    }

    /// The shortest scenario with a violation.
    pub(super) fn found(&self) -> Option<(Scenario, Breach)> {
        let found = self.search.survey.found.as_ref()?;
        let breach = Breach::Invariant(found.what.clone());
        Some((self.runs.scenario(&found.state), breach))
    }
}

/// The state limit for each set of bounds in the search for a shorter run.
const SHORTER_MAX: usize = 25_000;

/// The maximum script length for that search. Longer scripts have too many orders.
const LONGEST: usize = 14;

/// Finds a manual run that violates `property` in fewer steps than `scenario`, with the same test setup and no other
/// requests.
pub(super) fn shorter(
    registry: &Registry,
    scenario: &Scenario,
    property: &str,
    go_on: &mut dyn FnMut(usize) -> bool,
) -> Option<Scenario> {
    if !scenario.network.manual || scenario.script.len() > LONGEST {
        return None;
    }
    let mut runs = Runs::around(registry, scenario, property)?;
    let has = runs.bounds;
    let mut best = None;
    for bounds in Bounds::widening(|wide| wide.and(has)) {
        runs.bounds = bounds;
        let mut search = Search::default();
        search.go(&runs, SHORTER_MAX, go_on);
        if let Some(found) = search.survey.found.as_ref() {
            best = Some(runs.scenario(&found.state));
            runs.deepest = found.steps - 1;
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hunt::{Hunt, Order};

    /// The moves in the first states of a search.
    fn moves(budget: Budget, bounds: Bounds) -> Vec<Action> {
        let target = Target::new(&Registry::builtin(), "raft", None, budget).expect("it is there");
        let runs = Runs::new(&target, 1, bounds);
        let mut states = runs.starts();
        for n in 0..200 {
            let Some(state) = states.get(n).cloned() else {
                break;
            };
            runs.next(&state, &mut states);
        }
        states.iter().flat_map(SearchState::actions).collect()
    }

    #[test]
    fn only_allowed_faults_occur() {
        let kind = |action: &Action| match action {
            Action::Crash { .. } => "crashes",
            Action::Duplicate(_) => "network",
            Action::Timeout { .. } => "timers",
            _ => "none",
        };
        let widest = |budget: &Budget| *Bounds::of(budget).last().expect("there are some");
        let all = Budget::default();
        let occurs = |name: &str, budget: &Budget| {
            let moves = moves(budget.clone(), widest(budget));
            moves.iter().any(|action| kind(action) == name)
        };
        for name in ["crashes", "network", "timers"] {
            assert!(occurs(name, &all), "{name}");
            let less = serde_json::json!({ name: false });
            let less: Budget = serde_json::from_value(less).expect("a budget");
            assert!(!occurs(name, &less), "{name}");
        }
    }

    #[test]
    fn bounds_stay_within_the_budget_and_none_comes_twice() {
        let of = |budget: &str| Bounds::of(&serde_json::from_str(budget).expect("a budget"));
        let numbers = |all: Vec<Bounds>| -> Vec<[u8; 4]> {
            let each = |it: Bounds| [it.requests, it.timers, it.crashes, it.copies];
            all.into_iter().map(each).collect()
        };
        assert_eq!(of("{}"), WIDENING);
        let calm = r#"{ "crashes": false, "network": false, "timers": false }"#;
        assert_eq!(numbers(of(calm)), [[2, 0, 0, 0], [3, 0, 0, 0]]);
        let up = numbers(of(r#"{ "crashes": false }"#));
        assert_eq!(up.len(), 5);
        assert!(up.iter().all(|[.., crashes, _]| *crashes == 0), "{up:?}");
        // A limit of 1 allows a crash or a duplicate, but not both. A limit of 0 also excludes early timers.
        let one = numbers(of(r#"{ "faults": 1 }"#));
        assert!(one.contains(&[2, 1, 0, 1]) && one.contains(&[3, 3, 1, 0]));
        let none = numbers(of(r#"{ "faults": 0 }"#));
        assert_eq!(none, [[2, 0, 0, 0], [3, 0, 0, 0]]);
        // Faults that the exhaustive search never injects do not change its bounds.
        let others = r#"{ "cuts": false, "pauses": false, "clocks": false, "disks": false,
            "liars": false, "members": false }"#;
        assert_eq!(of(others), WIDENING);
    }

    #[test]
    #[ignore = "slow"]
    fn around_a_run_the_shortest_order_is_found() {
        let order = r#"{ "protocol": "paxos", "mutant": "half_quorum", "strategy": "exhaustive" }"#;
        let order: Order = serde_json::from_str(order).expect("an order");
        let mut hunt = Hunt::new(&order).expect("there is such a mutant");
        let found = loop {
            if let Some(found) = hunt.run(&mut |_| true).expect("sound") {
                break found;
            }
        };
        let Breach::Invariant(property) = &found.breach else {
            panic!("{:?}", found.breach);
        };
        let shortest = found.scenario.script.len();
        // The same, with a node that crashes and comes back again and again.
        let mut actions: Vec<Action> = Vec::new();
        let node = NodeId(3);
        for entry in &found.scenario.script {
            actions.push(entry.0.action.clone());
            actions.extend([Action::Crash { node }, Action::Restart { node }]);
        }
        actions.truncate(LONGEST);
        let long = manual_scenario(&found.scenario, actions);
        let short = shorter(&Registry::builtin(), &long, property, &mut |_| true)
            .expect("there is a shorter one");
        assert_eq!(short.script.len(), shortest);
        assert_eq!(shorter(&Registry::builtin(), &short, property, &mut |_| true), None);
        // To find nothing, the search tries every order, so this run has only one needless crash.
        let needed = found.scenario.script.iter().map(|entry| entry.0.action.clone());
        let actions = [Action::Crash { node }, Action::Restart { node }].into_iter().chain(needed);
        let longer = manual_scenario(&found.scenario, actions);
        assert!(shorter(&Registry::builtin(), &longer, property, &mut |_| true).is_some());
        assert_eq!(shorter(&Registry::builtin(), &longer, "another property", &mut |_| true), None);
    }
}
