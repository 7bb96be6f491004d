//! The point of no return: estimates how likely a violation is if a run continues at random from some event.

use super::manual::controls_delivery;
use super::trial::{Breach, EVENTS_MAX};
use crate::base::{Chance, Draws, Micros};
use crate::scenario::{Registry, Scenario, ScenarioError, contradicts};
use crate::sim::{Action, Entry, Walk};
use serde::Serialize;

/// How often a run still ends in its violation when it continues at random from one event.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Fate {
    /// The event after which the continuations start.
    pub event: u32,
    /// Its time, in milliseconds.
    #[serde(rename = "at_ms")]
    pub at: Micros,
    /// How many continuations were tried.
    pub tried: u32,
    /// How many of them ended in the violation.
    pub violated: u32,
}

/// Runs `scenario`, which ends in `breach`, up to `event`, and tries `tries` random continuations. Each has a new
/// random seed and automatic delivery. Each remaining script entry happens at a random time, or not at all.
///
/// # Errors
/// The scenario is invalid.
pub fn no_return(
    registry: &Registry,
    scenario: &Scenario,
    breach: &Breach,
    event: u32,
    tries: u32,
    seed: u64,
) -> Result<Fate, ScenarioError> {
    let mut run = registry.build_walk(scenario, EVENTS_MAX)?;
    while run.position() <= event && run.now() <= scenario.until {
        // Stop at the event limit.
        if !run.step().unwrap_or(false) {
            break;
        }
    }
    let at = run.now();
    // Remove the rest of the script, which would otherwise run at its original times.
    let rest = run.end_script();
    // Allow twice the remaining time, so that a delayed violation still occurs.
    let left = scenario.until.since(at);
    let span = Micros((2 * left.0).max(1_000_000));
    let mut violated = 0;
    for n in 0..tries {
        let rng = Draws::new(Chance::from_seed(seed).of(u64::from(event)).of(u64::from(n)));
        let mut branch = run.fork();
        violated += u32::from(goes_wrong(branch.as_mut(), breach, &rest, span, rng));
    }
    Ok(Fate { event, at, tried: tries, violated })
}

fn goes_wrong(
    run: &mut dyn Walk,
    breach: &Breach,
    rest: &[Entry],
    span: Micros,
    mut rng: Draws,
) -> bool {
    let wrong = |run: &dyn Walk| match breach {
        Breach::Invariant(name) => run.breach() == Some(name),
        Breach::History | Breach::Silence | Breach::Storm => false,
    };
    if wrong(run) {
        return true;
    }
    let seed = rng.between(0, u64::from(u32::MAX));
    let start = run.now();
    let mut coming: Vec<(Micros, &Action)> = Vec::new();
    for entry in rest {
        if !controls_delivery(&entry.action) && rng.coin() {
            let at = start + Micros(rng.between(0, span.0 / 2));
            coming.push((at, &entry.action));
        }
    }
    coming.sort_by_key(|(at, _)| *at);
    // Skip actions that are impossible at their new time, as a script does.
    let _ = run.apply(Action::Reseed { seed });
    let _ = run.apply(Action::Manual { on: false });
    for (at, action) in coming {
        if run.advance(at).is_err() || wrong(run) {
            break;
        }
        let _ = run.apply(action.clone());
    }
    let _ = run.advance(start + span);
    match breach {
        Breach::History => contradicts(run),
        Breach::Silence => run.requests().checked_sub(1).is_some_and(|last| !run.is_answered(last)),
        // Detecting a storm needs a comparison of whole runs.
        Breach::Storm => false,
        Breach::Invariant(_) => wrong(run),
    }
}
