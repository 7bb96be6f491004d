//! A random walk among runs of the same size. When no entry can be removed, a neutral change may make one removable, as
//! on a plateau in hill climbing.

use super::budget::Target;
use super::changes::size;
use super::guided::is_always_tolerated;
use super::shrink::{REPORT_EVERY, Shrinker};
use super::swarm;
use crate::base::{Chance, Draws, Micros, NodeId};
use crate::scenario::{Network, Scenario, ScriptEntry};
use crate::sim::Action;
use std::collections::BTreeSet;

/// The limits of a walk: events in total, events without improvement, and attempts per entry without improvement.
const EVENTS: u64 = 8_000_000;
const STALLED_EVENTS: u64 = 4_000_000;
const STALLED_TRIES: usize = 1_000;

/// The maximum script length for a walk.
const LONGEST: usize = 40;

/// How much a change may delay the violation.
const LATER: Micros = Micros::from_ms(500);

impl Shrinker<'_> {
    /// Replaces `best` with smaller runs that the walk finds. Returns whether it found any.
    pub(super) fn random_walk(&mut self, target: &Target, best: &mut Scenario) -> bool {
        if best.script.is_empty() || best.script.len() > LONGEST {
            return false;
        }
        let before = size(best);
        let mut rng = Draws::new(Chance::from_seed(best.seed).of(0x7761_6e64));
        let mut here = best.clone();
        here.until += LATER;
        let known = Known::of(best);
        let most = known.faults.max(usize::from(target.budget.faults));
        let start = self.events();
        let (mut smaller, mut n) = ((start, 0), 0_u32);
        while self.events() - start < EVENTS
            && self.events() - smaller.0 < STALLED_EVENTS
            && ((n - smaller.1) as usize) < STALLED_TRIES * size(best).0
            && !self.is_over()
        {
            n += 1;
            if n.is_multiple_of(REPORT_EVERY) && !self.continues_with_others() {
                break;
            }
            let mut fresh = swarm::draft(target, best.seed, u64::from(n)).scenario.script;
            fresh.retain(|entry| known.allows(&entry.0.action, best.nodes));
            let mut changed = here.clone();
            change(&mut changed, &fresh, &mut rng);
            while rng.coin() {
                change(&mut changed, &fresh, &mut rng);
            }
            changed.script.sort_by_key(|entry| entry.0.at);
            let fits = size(&changed) <= size(&here) && Known::of(&changed).faults <= most;
            if !fits || changed == here || !self.reproduces_uncounted(&changed) {
                continue;
            }
            here = changed;
            if size(&here) < size(best) {
                *best = here.clone();
                smaller = (self.events(), n);
                if target.budget.covers(best) {
                    self.offer(best);
                }
            }
        }
        size(best) < before
    }
}

/// The actions that a run already has.
struct Known {
    /// The kinds of its script's entries.
    kinds: BTreeSet<&'static str>,
    /// How many of them are faults.
    faults: usize,
}

impl Known {
    fn of(scenario: &Scenario) -> Known {
        let actions = scenario.script.iter().map(|entry| &entry.0.action);
        let asks = |action: &&Action| matches!(action, Action::Request { .. });
        Known {
            kinds: actions.clone().map(Action::name).collect(),
            faults: actions.filter(|action| !asks(action)).count(),
        }
    }

    /// Whether an action from another draft can be added. The drafts may tolerate different faults, but most kinds that
    /// this run already has are safe.
    fn allows(&self, action: &Action, nodes: u16) -> bool {
        use Action::{Conduct, DiskLoss, Request, Skew, SkewClient};
        let odd =
            matches!(action, Conduct { .. } | DiskLoss { .. } | Skew { .. } | SkewClient { .. });
        let asks = matches!(action, Request { .. });
        let mut there = |_: &str, node: NodeId| if node.0 < nodes { Ok(()) } else { Err(()) };
        let is_there = action.each_node(&mut there).is_ok();
        let known = !odd && self.kinds.contains(action.name());
        is_there && (asks || known || is_always_tolerated(action, nodes))
    }
}

fn change(scenario: &mut Scenario, fresh: &[ScriptEntry], rng: &mut Draws) {
    let until = scenario.until.0;
    let script = &mut scenario.script;
    if script.is_empty() {
        return;
    }
    let place = rng.between(0, script.len() as u64 - 1) as usize;
    match rng.between(0, 12) {
        0..=2 => {
            script.remove(place);
        }
        3..=5 => {
            let at = near(script[place].0.at, until, rng);
            script[place].0.at = at;
        }
        6..=8 => {
            let at = near(script[place].0.at, until, rng);
            if !fresh.is_empty() {
                script[place] = rng.one(fresh);
                script[place].0.at = at;
            }
        }
        9 => scenario.seed = rng.between(1, 1_000),
        10 => {
            let plain = Network::default();
            match rng.between(0, 2) {
                0 => scenario.network = plain,
                1 => {
                    let latency = scenario.network.latency;
                    scenario.network = Network { latency, ..plain };
                }
                _ => scenario.network.latency = plain.latency,
            }
        }
        11 => replace_clients(scenario, fresh, rng),
        _ => {
            let (from, to) = (script[place].0.at, near(script[place].0.at, until, rng));
            for entry in &mut script[place..] {
                entry.0.at = Micros((entry.0.at.0 + to.0).saturating_sub(from.0).min(until));
            }
        }
    }
}

/// Replaces built-in clients with scripted requests, without increasing the size.
fn replace_clients(scenario: &mut Scenario, fresh: &[ScriptEntry], rng: &mut Draws) {
    let clients = scenario.clients.count;
    let fewer = rng.between(0, u64::from(clients));
    let freed = u64::from(clients) - fewer;
    scenario.clients.count = fewer as u16;
    let asks = |entry: &&ScriptEntry| matches!(entry.0.action, Action::Request { .. });
    let asked = fresh.iter().filter(asks);
    for entry in asked.take(rng.between(0, 3 * freed) as usize) {
        let mut entry = entry.clone();
        entry.0.at = Micros::from_ms(rng.between(1, scenario.until.0 / 1_000));
        scenario.script.push(entry);
    }
}

/// A random time near `at`.
fn near(at: Micros, until: u64, rng: &mut Draws) -> Micros {
    let span = rng.one(&[2_000, 20_000, 200_000]);
    let at = (at.0 + rng.between(0, 2 * span)).saturating_sub(span);
    Micros(at.clamp(1_000, until) / 1_000 * 1_000)
}
