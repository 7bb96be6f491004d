//! Probabilistic concurrency testing (PCT). Random priorities decide the next event, and they change at only a few
//! random steps. This finds a bug that needs `d` events in a certain order with a guaranteed probability. See
//! Burckhardt et al., *A randomized scheduler with probabilistic guarantees of finding bugs*, ASPLOS 2010, and for
//! chains of messages Ozkan et al., *Randomized testing of distributed systems with probabilistic guarantees*, OOPSLA
//! 2018.

use super::budget::Target;
use super::coverage::Seen;
use super::manual::STEP_TIME;
use super::trial::{Breach, EVENTS_MAX, Trial};
use crate::base::{Chance, Draws, Micros, NodeId, Pace, TestSetup};
use crate::scenario::{Network, Scenario, ScenarioError, ScriptEntry, contradicts};
use crate::sim::{Action, Choice, Clients, Walk};

/// The range of the bug depth `d`. Priorities change `d - 1` times.
pub(super) const DEPTHS: [u64; 2] = [2, 5];

/// A sequence of events with a fixed order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Chain {
    Link(NodeId, NodeId),
    Timers(NodeId),
    /// Time advances until a timer fires.
    Time,
    Requests,
    Faults,
}

/// A manual scenario with an empty script.
pub(super) fn empty_scenario(target: &Target, setup: TestSetup, seed: u64) -> Scenario {
    let blank = target.blank_scenario(setup, seed);
    Scenario {
        network: Network { manual: true, ..blank.network },
        clients: Clients {
            timeout: Micros::from_ms(1_000_000),
            latency: [Micros::from_ms(1); 2],
            ..blank.clients
        },
        until: STEP_TIME,
        ..blank
    }
}

struct Schedule {
    rng: Draws,
    priorities: Vec<(Chain, u64)>,
    /// The steps at which the top chain drops to the lowest priority.
    changes: Vec<u64>,
    /// The remaining requests, in order.
    requests: Vec<Action>,
    /// The remaining faults, in order.
    faults: Vec<Action>,
    /// How many timers may still fire.
    timers: u64,
    /// Whether timers may fire early.
    early: bool,
    lowest: u64,
}

impl Schedule {
    fn priority(&mut self, chain: Chain) -> u64 {
        if let Some((_, priority)) = self.priorities.iter().find(|(known, _)| *known == chain) {
            return *priority;
        }
        let priority = self.rng.between(1 << 20, 1 << 40);
        self.priorities.push((chain, priority));
        priority
    }

    fn set(&mut self, chain: Chain, priority: u64) {
        for (known, held) in &mut self.priorities {
            if *known == chain {
                *held = priority;
            }
        }
    }

    /// The enabled chain with the highest priority. Requests, faults and waits have no [`Choice`].
    fn next(&mut self, choices: &[Choice]) -> Option<(Chain, Option<Choice>)> {
        let mut best: Option<(u64, Chain, Option<Choice>)> = None;
        let mut offer = |priority: u64, chain, choice| {
            if best.is_none_or(|(held, ..)| priority > held) {
                best = Some((priority, chain, choice));
            }
        };
        for choice in choices {
            let chain = match *choice {
                Choice::Deliver { from, to, .. } => Chain::Link(from, to),
                Choice::Fire { .. } if self.timers == 0 => continue,
                Choice::Fire { node, .. } if self.early => Chain::Timers(node),
                Choice::Fire { .. } => Chain::Time,
            };
            let choice = (chain != Chain::Time).then_some(*choice);
            offer(self.priority(chain), chain, choice);
        }
        if !self.requests.is_empty() {
            offer(self.priority(Chain::Requests), Chain::Requests, None);
        }
        if !self.faults.is_empty() {
            offer(self.priority(Chain::Faults), Chain::Faults, None);
        }
        best.map(|(_, chain, choice)| (chain, choice))
    }

    /// Puts a chain below all others.
    fn lower(&mut self, chain: Chain) {
        self.lowest -= 1;
        let lowest = self.lowest;
        self.set(chain, lowest);
    }
}

fn schedule(target: &Target, setup: &TestSetup, mut rng: Draws) -> Schedule {
    let nodes = u64::from(setup.nodes);
    let any = |rng: &mut Draws| NodeId(rng.between(0, nodes - 1) as u16);
    let length = rng.one(&[12, 25, 50, 90]);
    let depth = rng.between(DEPTHS[0], DEPTHS[1]);
    let mut requests = Vec::new();
    for n in 0..rng.between(1, 5) {
        let (client, node) = (rng.between(0, 3) as u32, any(&mut rng));
        let op =
            target.registry.sample_op(&target.protocol, setup.workload, client, n / 2, &mut rng);
        requests.push(Action::Request {
            node: Some(node),
            client: rng.coin().then_some(client),
            op: op.unwrap_or_default(),
        });
    }
    let mut faults = Vec::new();
    let budget = &target.budget;
    for _ in 0..rng.between(0, u64::from(budget.faults.min(3))) {
        let (node, other) = (any(&mut rng), any(&mut rng));
        match rng.between(0, 5) {
            0..=2 if budget.crashes => {
                faults.push(Action::Crash { node });
                faults.push(Action::Restart { node });
            }
            3 if budget.disks && setup.hardships.disk_loss => {
                faults.push(Action::DiskLoss { node });
                faults.push(Action::Restart { node });
            }
            4 if budget.network && node != other => {
                let pick =
                    crate::sim::Pick { from: Some(node), to: Some(other), ..Default::default() };
                faults.push(Action::Duplicate(pick));
            }
            5 if budget.members && setup.hardships.membership => {
                faults.push(match rng.coin() {
                    true => Action::Join {},
                    false => Action::Leave { node },
                });
            }
            _ => {}
        }
    }
    for liar in 0..rng.between(0, u64::from(setup.hardships.liars)) {
        let node = NodeId(((u64::from(any(&mut rng).0) + liar) % nodes) as u16);
        let ways = target.ways(setup.conducts, &mut rng);
        if !ways.is_empty() {
            faults.insert(0, Action::Conduct { node, ways });
        }
    }
    Schedule {
        changes: (1..depth).map(|_| rng.between(0, length)).collect(),
        timers: rng.between(1, 6),
        early: budget.early(),
        priorities: Vec::new(),
        requests,
        faults,
        lowest: 1 << 20,
        rng,
    }
}

/// The maximum number of steps in a run.
const STEPS: u64 = 120;

/// The `n`-th PCT run. The returned scenario replays it.
///
/// # Errors
/// When the protocol's own test setup is invalid.
pub(super) fn run(
    target: &Target,
    seed: u64,
    n: u64,
    seen: Option<&mut Seen>,
) -> Result<(Scenario, Trial), ScenarioError> {
    let mut rng = Draws::new(Chance::from_seed(seed).of(0x7063_7400).of(n));
    let setup = target.setup(Pace::ByHand, &mut rng);
    let mut schedule = schedule(target, &setup, rng);
    let run_seed = rng.between(0, u64::from(u32::MAX));
    let mut scenario = empty_scenario(target, setup, run_seed);
    let mut run = target.registry.build_walk(&scenario, EVENTS_MAX)?;
    let mut choices = Vec::new();
    let mut step = 0;
    // A request or a response takes a millisecond. The next step waits for it.
    while run.breach().is_none() && step < STEPS {
        step += 1;
        if run.advance(run.now() + STEP_TIME).is_err() || run.breach().is_some() {
            break;
        }
        run.choices(&mut choices);
        let Some((mut chain, mut choice)) = schedule.next(&choices) else {
            break;
        };
        if schedule.changes.contains(&step) {
            schedule.lower(chain);
            if let Some(other) = schedule.next(&choices) {
                (chain, choice) = other;
            }
        }
        take(run.as_mut(), &mut schedule, chain, choice);
    }
    scenario.until = run.now() + STEP_TIME;
    Ok(judged(scenario, run, seen))
}

/// Finishes and checks a manual run. Its last request may still be pending. The returned scenario replays it.
pub(super) fn judged(
    mut scenario: Scenario,
    mut run: Box<dyn Walk>,
    seen: Option<&mut Seen>,
) -> (Scenario, Trial) {
    let _ = run.advance(scenario.until);
    scenario.script = run.script().iter().cloned().map(ScriptEntry).collect();
    scenario.until = run.now();
    let new = seen.map_or(0, |seen| seen.observe(run.as_ref(), 0));
    let breach = match run.breach() {
        Some(name) => Some(Breach::Invariant(name.to_owned())),
        None => contradicts(run.as_ref()).then_some(Breach::History),
    };
    let trial = Trial { breach, at: run.now(), events: run.position(), new };
    (scenario, trial)
}

fn take(run: &mut dyn Walk, schedule: &mut Schedule, chain: Chain, choice: Option<Choice>) {
    let action = match (chain, choice) {
        (_, Some(choice)) => Some(run.action(choice)),
        (Chain::Time, None) => None,
        (Chain::Requests, None) => Some(schedule.requests.remove(0)),
        (_, None) => Some(schedule.faults.remove(0)),
    };
    match chain {
        // Draw a new priority, so that one node's timers do not all fire in a row.
        Chain::Timers(_) | Chain::Time => {
            schedule.timers -= 1;
            let again = schedule.rng.between(1 << 20, 1 << 40);
            schedule.set(chain, again);
        }
        Chain::Requests | Chain::Faults => {
            let again = schedule.rng.between(1 << 20, 1 << 40);
            schedule.set(chain, again);
        }
        Chain::Link(..) => {}
    }
    // Skip impossible actions, such as a request by a busy client.
    let _ = match action {
        Some(action) => run.apply(action).is_ok(),
        // All messages wait, so the next event is a timer.
        None => run.step().is_ok(),
    };
}
