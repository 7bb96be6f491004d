//! Manual runs: the script delivers every message, so the network makes no random choices.

use crate::base::Micros;
use crate::scenario::{Scenario, ScriptEntry};
use crate::sim::{Action, Entry};

/// The time between the actions of a manual run. It is long enough to watch, and too short for a timer to fire.
pub(super) const STEP_TIME: Micros = Micros::from_ms(10);

/// A manual scenario without built-in clients. Its script has `actions`, one every [`STEP_TIME`].
pub(super) fn manual_scenario(
    base: &Scenario,
    actions: impl IntoIterator<Item = Action>,
) -> Scenario {
    let mut scenario = base.clone();
    scenario.network = crate::scenario::Network { manual: true, ..Default::default() };
    scenario.clients.count = 0;
    scenario.clients.latency = [Micros::from_ms(1); 2];
    // A request must arrive before the next step. The sites stay, because the script may name them.
    let distances = scenario.sites.iter_mut().flat_map(|site| site.distances.values_mut());
    distances.for_each(|distance| *distance = Micros::ZERO);
    // Clients never retry at another node.
    scenario.clients.timeout = Micros::from_ms(1_000_000);
    scenario.script =
        actions.into_iter().zip(1..).map(|(action, tick)| at_step(action, tick)).collect();
    scenario.until = Micros(STEP_TIME.0 * (scenario.script.len() as u64 + 1));
    scenario.open = None;
    scenario
}

/// A manual scenario whose actions keep their original times. Timers fire on their own.
pub(super) fn with_original_times(base: &Scenario, played: Vec<(Micros, Action)>) -> Scenario {
    let done = played.into_iter().filter(|(_, action)| !matches!(action, Action::Timeout { .. }));
    let (moments, actions): (Vec<_>, Vec<_>) = done.unzip();
    let mut scenario = manual_scenario(base, actions);
    for (entry, at) in scenario.script.iter_mut().zip(moments) {
        entry.0.at = at;
    }
    scenario.until = base.until;
    scenario
}

pub(super) fn at_step(action: Action, tick: u64) -> ScriptEntry {
    ScriptEntry(Entry::new(Micros(STEP_TIME.0 * tick), action))
}

/// Whether an action controls message delivery.
pub(super) fn controls_delivery(action: &Action) -> bool {
    matches!(
        action,
        Action::Deliver(_) | Action::Drop(_) | Action::Duplicate(_) | Action::Manual { .. }
    )
}
