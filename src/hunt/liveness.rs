//! Liveness: what has to hold once all faults have ended.
//!
//! - The last request is answered, and nodes send each other no more messages than before. The reference is a new
//!   cluster with the same options, all rules and no faults. If that cluster does not respond either, there is no
//!   violation. For example, a read may wait for the first write, or the load may be too high.
//! - All running members take part and catch up, a leader that works stays, and a change of members ends (`rest.rs`).
//! - A client that is alone on a key reads its own writes (`own_writes.rs`).

mod own_writes;
mod rest;

use super::changes::without_mutant;
use super::trial::{Breach, EVENTS_MAX};
use crate::base::{Micros, NodeId, Ratio};
use crate::scenario::{Network, Registry, Scenario, ScriptEntry, builtin};
use crate::sim::{Action, Entry, Walk};
use rest::Rest;

const TAKES_PART: &str = "every running node takes part";
const CATCHES_UP: &str = "every running node catches up";
const LEADER_STAYS: &str = "a working leader stays";
const CHANGE_ENDS: &str = "a change of members ends";
const OWN_WRITES: &str = "a client reads its own writes";

/// The properties of a cluster that has recovered. [`Breach::Invariant`] names them.
pub(super) const PROPERTIES: [&str; 5] =
    [TAKES_PART, CATCHES_UP, LEADER_STAYS, CHANGE_ENDS, OWN_WRITES];

/// The span after the last request in which messages are counted.
pub(super) const COUNTED: Micros = Micros::from_ms(2_000);

pub(super) const TOO_SHORT: &str = "The run ends too soon. Raise `until_ms` by a few seconds";

/// The time that a new cluster has to elect a leader before the request.
const START: Micros = Micros::from_ms(3_000);

/// A storm has at least `STORM_MIN` messages in that span, and `STORM_TIMES` times as many as a new cluster.
const STORM_MIN: u32 = 2_000;
const STORM_TIMES: u32 = 8;

/// Checks the liveness of one run.
#[derive(Debug)]
pub(super) struct Watcher<'a> {
    registry: &'a Registry,
    scenario: &'a Scenario,
    /// The timeout for the last request.
    span: Micros,
    last: LastRequest,
    /// `None` for a mutant. It has to respond at most, since the rest may depend on the missing rule.
    rest: Option<Rest>,
    /// The first of the [`PROPERTIES`] that is violated.
    violated: Option<&'static str>,
}

impl<'a> Watcher<'a> {
    /// Returns `None` unless the script ends with a request, and the run goes on for `span` after it.
    pub(super) fn of(registry: &'a Registry, scenario: &'a Scenario, span: Micros) -> Option<Self> {
        let last = LastRequest::of(scenario, span)?;
        let rest = scenario.options["mutant"].is_null().then(|| Rest::of(scenario));
        Some(Watcher { registry, scenario, span, last, rest, violated: None })
    }

    /// Like [`Watcher::of`], but a run whose `network` loses or reorders messages need not recover, even if a `link` ends that.
    pub(super) fn of_hunt(
        registry: &'a Registry,
        scenario: &'a Scenario,
        span: Micros,
    ) -> Option<Self> {
        let mut watcher = Watcher::of(registry, scenario, span)?;
        if scenario.network.loss.max(scenario.network.reorder) > Ratio::ZERO {
            watcher.last.obstacle = Some("`network` has `loss` or `reorder`");
            watcher.rest.iter_mut().for_each(|rest| rest.is_exempt = true);
        }
        Some(watcher)
    }

    /// The next time after `now` at which to call [`Watcher::observe`].
    pub(super) fn next_sample(&self, now: Micros) -> Option<Micros> {
        let of_rest = self.rest.as_ref().and_then(|rest| rest.next_sample(now));
        of_rest.into_iter().chain(self.last.next_sample(now)).min()
    }

    /// Looks at the run. Returns true when it can end, because its verdict is known.
    pub(super) fn observe(&mut self, run: &dyn Walk) -> bool {
        self.violated = self.rest.as_mut().and_then(|rest| rest.observe(run));
        let is_promised = self.rest.as_ref().is_some_and(Rest::is_promised);
        let is_done = self.last.observe(run, is_promised);
        self.violated.is_some() || (is_done && (!is_promised || self.is_at_rest()))
    }

    /// Whether the cluster had to recover, and has.
    pub(super) fn is_at_rest(&self) -> bool {
        self.rest.as_ref().is_some_and(Rest::is_at_rest)
    }

    /// Why a run that has ended at `now` without a violation does not show liveness. `None` if each check has come to its end.
    pub(super) fn doubt(&self, now: Micros) -> Option<String> {
        let deadline = self.rest.as_ref().and_then(Rest::recovered_by);
        let has_recovered = self.is_at_rest() || deadline.is_none_or(|deadline| now >= deadline);
        let doubt = match self.last.obstacle {
            Some(obstacle) => return Some(format!("At the last request, {obstacle}")),
            None if self.last.answered && self.last.sent.1.is_some() && has_recovered => {
                return None;
            }
            None if self.violated.is_some() => "The load is too high for the bandwidth",
            None if !self.last.answered => {
                "The last request gets no response, even without the faults"
            }
            None => TOO_SHORT,
        };
        Some(doubt.to_owned())
    }

    /// The violation, if any, in a run that stopped at the event limit.
    pub(super) fn storm(self, run: &dyn Walk) -> Option<Breach> {
        let storm = self.last.clone().storm(self.registry, run, self.scenario, self.span);
        storm.filter(|_| !self.is_overloaded())
    }

    /// The violation, if any, in a finished run.
    pub(super) fn breach(&self, run: &dyn Walk) -> Option<Breach> {
        let named = |name: &str| Breach::Invariant(name.to_owned());
        let breach = self.violated.map(named).or_else(|| {
            self.last.breach(self.registry, self.scenario, self.span).or_else(|| {
                let recovered_by = self.rest.as_ref()?.recovered_by();
                own_writes::are_missed(self.scenario, run, recovered_by).then(|| named(OWN_WRITES))
            })
        });
        breach.filter(|_| !self.is_overloaded())
    }

    /// Whether the load is too high for the bandwidth: messages are late even without the faults.
    fn is_overloaded(&self) -> bool {
        use Action::*;
        if !self.rest.as_ref().is_some_and(Rest::depends_on_load) {
            return false;
        }
        let mut calm = self.scenario.clone();
        calm.script.retain(|ScriptEntry(Entry { action, .. })| {
            matches!(action, Bandwidth { .. } | PauseClient { .. } | ResumeClient { .. })
                || matches!(action, Request { node, .. } if node.is_none_or(|it| it.0 < calm.nodes))
        });
        let Ok(mut run) = self.registry.build_walk(&calm, EVENTS_MAX) else { return false };
        while let Some(recovery) = run.recovery().filter(|_| run.now() < self.last.at) {
            let arrived = run.timely_from(recovery.latency, Micros::ZERO);
            if arrived.is_some_and(|at| at.since(run.now()) > recovery.distant_latency)
                || run.advance(run.now() + recovery.timeout.max(Micros::from_ms(1))).is_err()
            {
                return true;
            }
        }
        false
    }
}

/// The replicas that ask for a later view at the end of a run, while a quorum works in its view. Liveness does not require
/// them to take part: PBFT lets them wait for the next view change (Castro and Liskov 1999, 4.4).
#[must_use]
pub fn lone_view_changers(scenario: &Scenario) -> Vec<NodeId> {
    let find = || {
        let mut run = builtin::registry().build_walk(scenario, EVENTS_MAX).ok()?;
        run.advance(scenario.until).ok()?;
        let recovery = run.recovery()?;
        let (_, view) = recovery.leader?;
        let lone = recovery.members.iter().filter(|member| member.asks_for > view);
        Some(lone.map(|member| member.id).collect::<Vec<_>>())
    };
    find().unwrap_or_default()
}

/// Tracks the last request of a run.
#[derive(Clone, Debug)]
struct LastRequest {
    /// The time of the request.
    at: Micros,
    /// How many requests there were before it, which is its number.
    before: u32,
    /// Whether a response is required, because all faults had ended before the request.
    counts: bool,
    /// Why no response is required.
    obstacle: Option<&'static str>,
    answered: bool,
    /// Messages sent up to the request, and within the span after it.
    sent: (u32, Option<u32>),
    /// Whether other clients sent requests in that span.
    busy: bool,
}

impl LastRequest {
    /// The last entry of a script, if it is a request and the run goes on for `span` after it.
    fn of(scenario: &Scenario, span: Micros) -> Option<LastRequest> {
        let last = &scenario.script.last()?.0;
        let asks = matches!(last.action, Action::Request { .. });
        let long_enough = last.at + span <= scenario.until;
        (span > Micros::ZERO && asks && long_enough).then_some(LastRequest {
            at: last.at,
            before: 0,
            counts: false,
            obstacle: None,
            answered: false,
            sent: (0, None),
            busy: false,
        })
    }

    /// The next time after `now` at which to call [`LastRequest::observe`].
    fn next_sample(&self, now: Micros) -> Option<Micros> {
        let just_before = Micros(self.at.0.saturating_sub(1));
        let looks = [just_before, self.at, self.at + COUNTED];
        looks.into_iter().find(|observe| *observe > now)
    }

    /// Updates the counts. Returns true when the run can end: the response and the counts are there, or no response is
    /// required. `is_promised` says that the nodes which run are enough for a response.
    fn observe(&mut self, run: &dyn Walk, is_promised: bool) -> bool {
        let now = run.now();
        if now < self.at {
            self.before = run.requests();
            return false;
        }
        if now == self.at {
            self.obstacle = self.obstacle.or_else(|| self.obstacle_in(run, is_promised));
            self.counts = self.obstacle.is_none();
            self.sent.0 = run.counts().sent;
        }
        self.answered = self.answered || (self.counts && run.is_answered(self.before));
        if now >= self.at + COUNTED && self.sent.1.is_none() {
            self.count(run);
        }
        !self.counts || (self.answered && self.sent.1.is_some())
    }

    /// Why the request, which is due at this moment, needs no response.
    fn obstacle_in(&self, run: &dyn Walk, is_promised: bool) -> Option<&'static str> {
        if run.requests() == self.before {
            return Some(
                "the client is busy or paused, and does not send it. Name another `client`",
            );
        }
        let lacks_members = || run.recovery().is_some_and(|it| it.lacks_members);
        let fault = || run.fault().or_else(|| lacks_members().then_some("too few members run"));
        if is_promised { None } else { fault() }
    }

    fn count(&mut self, run: &dyn Walk) {
        self.sent.1 = Some(run.counts().sent - self.sent.0);
        self.busy = run.requests() > self.before + 1;
    }

    /// The violation, if any, in a run that stopped at the event limit.
    fn storm(
        mut self,
        registry: &Registry,
        run: &dyn Walk,
        scenario: &Scenario,
        span: Micros,
    ) -> Option<Breach> {
        if self.counts && self.sent.1.is_none() {
            self.count(run);
        }
        self.answered = true;
        self.breach(registry, scenario, span)
    }

    /// The violation, if any, in a finished run.
    fn breach(&self, registry: &Registry, scenario: &Scenario, span: Micros) -> Option<Breach> {
        if !self.counts {
            return None;
        }
        let sent = self.sent.1.filter(|_| !self.busy).unwrap_or_default();
        if self.answered && sent < STORM_MIN {
            return None;
        }
        let new = in_new_cluster(registry, scenario, span, self.busy)?;
        if !self.answered {
            return Some(Breach::Silence);
        }
        // A twin is a fault that never ends. It may fall behind for good, and ask for the same messages again and again.
        let has_twins = scenario.options["twins"].get(0).is_some();
        (sent > STORM_TIMES * new && !has_twins).then_some(Breach::Storm)
    }
}

/// The number of messages that a new cluster sends after the same request, or `None` if it does not respond. With
/// `busy`, the built-in clients run too.
fn in_new_cluster(
    registry: &Registry,
    scenario: &Scenario,
    span: Micros,
    busy: bool,
) -> Option<u32> {
    let mut new = without_mutant(scenario).unwrap_or_else(|| scenario.clone());
    let mut last = new.script.pop()?.0;
    last.at = START;
    if let Action::Request { node, .. } = &mut last.action {
        *node = node.filter(|node| node.0 < new.nodes);
    }
    new.script = vec![ScriptEntry(last)];
    new.until = START + span.max(COUNTED);
    // Nodes and clients may have moved, so each link gets the greatest distance between sites.
    let distances = std::mem::take(&mut new.sites).into_iter().flat_map(|it| it.distances);
    let width = distances.map(|(_, distance)| distance).max().unwrap_or_default();
    let far = |latency: [Micros; 2]| latency.map(|own| own + width);
    new.network = Network { latency: far(scenario.network.latency), ..Network::default() };
    new.clients.latency = far(scenario.clients.latency);
    if !busy {
        new.clients.count = 0;
    }
    let mut run = registry.build_walk(&new, EVENTS_MAX).ok()?;
    let mut request = LastRequest::of(&new, span)?;
    while run.now() < new.until {
        let step = run.now() + COUNTED;
        let next = request.next_sample(run.now()).unwrap_or(step).min(step);
        run.advance(next.min(new.until)).ok()?;
        if request.observe(run.as_ref(), false) {
            break;
        }
    }
    request.sent.1.filter(|_| request.answered)
}
