//! Running a scenario and judging it, without the cost of a report.

use super::coverage::{SAMPLES, Seen};
use super::liveness::{self, COUNTED, TOO_SHORT, Watcher};
use crate::base::Micros;
use crate::scenario::{Registry, Scenario, ScenarioError, builtin, contradicts};
use crate::sim::Walk;
use serde::{Deserialize, Serialize};

/// A run ends when it has this many events and messages.
pub(super) const EVENTS_MAX: u32 = 400_000;

const NO_LAST_REQUEST: &str = "End the script with a request after the last fault has ended, \
    and let the run go on for a few seconds";

/// The property that a run violates.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Breach {
    /// The name of the first invariant that was violated, or of a property of recovery: see [`Breach::is_liveness`].
    Invariant(String),
    /// The clients' history is not linearizable.
    History,
    /// The last request gets no response, although all faults have ended.
    Silence,
    /// Nodes send many times as many messages as in a new cluster, although all faults have ended.
    Storm,
}

impl Breach {
    /// Whether this is a liveness violation, which shows only once all faults have ended. Besides `Silence` and
    /// `Storm` these are `every running node takes part`, `every running node catches up`, `a working leader stays`,
    /// `a change of members ends` and `a client reads its own writes`.
    pub fn is_liveness(&self) -> bool {
        match self {
            Breach::Invariant(name) => liveness::PROPERTIES.contains(&name.as_str()),
            Breach::History => false,
            Breach::Silence | Breach::Storm => true,
        }
    }
}

/// The result of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    /// The violation, if any.
    pub breach: Option<Breach>,
    /// The time at which the violation was detected, or else the end of the run.
    pub at: Micros,
    /// How many events it had.
    pub events: u32,
    /// The score for its new coverage.
    pub new: usize,
}

/// Runs `scenario` to its first violation or to its end. `answer_within` is the timeout for the script's last request,
/// which applies if all faults have ended by then. The run ends once the response is there and the cluster has recovered.
/// Zero turns these checks off.
///
/// # Errors
/// The scenario is invalid.
pub fn try_out(
    registry: &Registry,
    scenario: &Scenario,
    answer_within: Micros,
    seen: Option<&mut Seen>,
) -> Result<Trial, ScenarioError> {
    Ok(judge(registry, scenario, Watcher::of_hunt(registry, scenario, answer_within), seen)?.0)
}

/// Whether the cluster recovers for the last request of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Liveness {
    /// It responds, and comes to rest.
    Holds,
    /// It does not recover.
    Violated(Breach),
    /// The run cannot show it, for this reason. That has no last full stop.
    Undecided(String),
}

/// Checks the liveness of a scenario as a hunt does. The last request has time until the run ends.
///
/// # Errors
/// The scenario is invalid.
pub fn check_liveness(scenario: &Scenario) -> Result<Liveness, ScenarioError> {
    let last_at = scenario.script.last().map_or(scenario.until, |entry| entry.0.at);
    let registry = builtin::registry();
    let span = scenario.until.since(last_at);
    let watcher = Watcher::of(registry, scenario, span);
    let has_last_request = watcher.is_some();
    let (trial, end) = judge(registry, scenario, watcher, None)?;
    Ok(match (trial.breach, end.doubt) {
        // The new cluster, with which the run is compared, always gets that long for its response.
        (Some(Breach::Silence), _) if span < COUNTED => Liveness::Undecided(TOO_SHORT.to_owned()),
        (Some(breach), _) if breach.is_liveness() => Liveness::Violated(breach),
        _ if !has_last_request => Liveness::Undecided(NO_LAST_REQUEST.to_owned()),
        (_, Some(doubt)) => Liveness::Undecided(doubt),
        (_, None) => Liveness::Holds,
    })
}

/// How far the checks of liveness have come in a run.
#[derive(Default)]
pub(super) struct Recovery {
    /// The cluster had to recover, and has.
    pub is_at_rest: bool,
    /// Why the checks have not come to their end.
    doubt: Option<String>,
}

impl Recovery {
    fn cut_short(why: &str) -> Recovery {
        Recovery { is_at_rest: false, doubt: Some(format!("Its check ends early, because {why}")) }
    }
}

/// Like [`try_out`], and also says how the run has recovered.
pub(super) fn judge(
    registry: &Registry,
    scenario: &Scenario,
    mut liveness: Option<Watcher<'_>>,
    mut seen: Option<&mut Seen>,
) -> Result<(Trial, Recovery), ScenarioError> {
    let mut run = registry.build_walk(scenario, EVENTS_MAX)?;
    let slice = Micros((scenario.until.0 / SAMPLES).max(1_000));
    let (mut new, mut looked) = (0, 0);
    let mut is_over = false;
    while run.now() < scenario.until && !is_over {
        let mut to = (run.now() + slice).min(scenario.until);
        if let Some(observe) = liveness.as_ref().and_then(|it| it.next_sample(run.now())) {
            to = to.min(observe);
        }
        let too_long = run.advance(to).is_err();
        if let Some(name) = run.breach() {
            let breach = Breach::Invariant(name.to_owned());
            let recovery = Recovery::cut_short("a safety property is violated");
            return Ok((Trial::of(run.as_ref(), Some(breach), new), recovery));
        }
        if let Some(seen) = seen.as_deref_mut() {
            new += seen.observe(run.as_ref(), looked);
            looked = run.position();
        }
        if too_long {
            let storm = liveness.and_then(|it| it.storm(run.as_ref()));
            let breach = storm.or_else(|| contradicts(run.as_ref()).then_some(Breach::History));
            let why = format!("the run has more than {EVENTS_MAX} events and messages");
            return Ok((Trial::of(run.as_ref(), breach, new), Recovery::cut_short(&why)));
        }
        is_over = liveness.as_mut().is_some_and(|it| it.observe(run.as_ref()));
    }
    let breach = match contradicts(run.as_ref()) {
        true => Some(Breach::History),
        false => liveness.as_ref().and_then(|it| it.breach(run.as_ref())),
    };
    let recovery = liveness.map_or_else(Recovery::default, |it| Recovery {
        is_at_rest: breach.is_none() && it.is_at_rest(),
        doubt: it.doubt(run.now()),
    });
    Ok((Trial::of(run.as_ref(), breach, new), recovery))
}

impl Trial {
    fn of(run: &dyn Walk, breach: Option<Breach>, new: usize) -> Trial {
        Trial { breach, at: run.now(), events: run.position(), new }
    }
}
