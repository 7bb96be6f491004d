//! Watches a cluster from its last fault on: all running members take part and catch up, and a leader that works stays.
//!
//! The protocol says how each member stands at a moment, and which times follow from its options ([`Recovery`]).
//!
//! The bounds count from the last fault, once the messages that it has delayed have arrived. In Raft, Multi-Paxos and the locks,
//! one node's links may have twice the greatest latency. With a limited bandwidth, their bound grows by the time to send the
//! snapshot twice to each member; the other protocols then have no bound. If messages take more than twice the greatest latency
//! even without the faults, the load is too high, and there is no violation.

use super::{CATCHES_UP, CHANGE_ENDS, LEADER_STAYS, TAKES_PART};
use crate::base::recovery::{Member, Standing};
use crate::base::{Micros, NodeId, Recovery};
use crate::scenario::Scenario;
use crate::sim::{Action, Walk};
use std::collections::BTreeMap;

/// How many times the hunt samples the cluster within one timeout.
const SAMPLES_PER_TIMEOUT: u64 = 3;

/// What has been seen of a cluster since its last fault.
#[derive(Debug, Default)]
pub(super) struct Rest {
    /// When the last fault ended, and the messages that it had delayed arrived.
    calm: Micros,
    /// Whether `calm` includes the wait for these messages.
    has_waited: bool,
    /// Whether nothing is promised, whatever the network does.
    pub(super) is_exempt: bool,
    /// The lowest limit of the bandwidth, in Mbit/s.
    mbps: Option<u32>,
    /// The time of the next sample, once the calm has begun.
    next: Option<Micros>,
    /// For each member, the latest view that it may ask for because of the faults.
    excused: BTreeMap<NodeId, u64>,
    /// `None` while the protocol promises nothing.
    watch: Option<Watch>,
}

/// The deadlines of a cluster that has to recover.
#[derive(Debug)]
struct Watch {
    /// Since when the protocol promises to recover.
    since: Micros,
    /// The greatest timeout and the greatest bound since then. They grow with failed views and with the log.
    timeout: Micros,
    bound: Micros,
    /// When all members last took part.
    complete: Micros,
    /// When no change of the members was last in progress.
    settled: Micros,
    /// When the members last had the same data, or a client last sent a request.
    equal: Micros,
    requests: u32,
    /// The progress that all members have to reach, and when the first of them had reached it.
    mark: (u64, Micros),
    /// The leader that has to stay, and since when it works.
    leader: Option<((NodeId, u64), Micros)>,
    /// Whether nothing was left to wait for at the last sample.
    is_at_rest: bool,
}

impl Rest {
    pub(super) fn of(scenario: &Scenario) -> Rest {
        let mut rest = Rest::default();
        for entry in scenario.script.iter().map(|entry| &entry.0) {
            match entry.action {
                Action::Bandwidth { mbps } => {
                    rest.mbps = rest.mbps.into_iter().chain(mbps).min();
                    rest.calm = entry.at;
                }
                Action::Request { .. }
                | Action::PauseClient { .. }
                | Action::ResumeClient { .. } => {}
                _ => rest.calm = entry.at,
            }
        }
        rest
    }

    /// The next time after `now` at which to call [`Rest::observe`].
    pub(super) fn next_sample(&self, now: Micros) -> Option<Micros> {
        let samples = [Some(self.just_before()), Some(self.calm), self.next];
        samples.into_iter().flatten().find(|at| *at > now)
    }

    fn just_before(&self) -> Micros {
        self.calm.since(Micros(1))
    }

    /// Looks at the cluster if a sample is due. Returns the property that it violates, if any.
    pub(super) fn observe(&mut self, run: &dyn Walk) -> Option<&'static str> {
        let now = run.now();
        if now < self.next.unwrap_or(self.just_before()) {
            return None;
        }
        let applies = |it: &Recovery| self.mbps.is_none() || it.distant_latency > Micros::ZERO;
        let Some(recovery) = run.recovery().filter(applies) else {
            self.next = Some(Micros::NEVER);
            return None;
        };
        if self.next.is_none() && !self.begin(run, &recovery) {
            return None;
        }
        self.next = Some(now + Micros((recovery.timeout.0 / SAMPLES_PER_TIMEOUT).max(1_000)));
        if !recovery.is_promised {
            self.watch = None;
            return None;
        }
        let watch = self.watch.get_or_insert_with(|| Watch::new(now));
        // Each member may need the snapshot, and it has to share the bandwidth with the load.
        let bits = 2 * 8 * u64::from(recovery.snapshot_bytes) * recovery.members.len() as u64;
        let transfer = Micros(self.mbps.map_or(0, |mbps| bits / u64::from(mbps.max(1))));
        (watch.timeout, watch.bound) =
            (watch.timeout.max(recovery.timeout), watch.bound.max(recovery.bound + transfer));
        let is_excused = |it: &Member| {
            it.asks_for > 0 && self.excused.get(&it.id).is_some_and(|view| it.asks_for <= *view)
        };
        let is_absent =
            |member: &Member| member.standing == Standing::Absent && !is_excused(member);
        let is_complete = !recovery.members.iter().any(is_absent);
        watch.check_leader(run, &recovery).or(watch.check_members(run, &recovery, is_complete))
    }

    /// Notes what the faults have left behind. Returns whether the calm has begun.
    fn begin(&mut self, run: &dyn Walk, recovery: &Recovery) -> bool {
        // PBFT, 4.4: a replica whose timer expires leaves its view for good, even if it is alone. So a
        // timer that was set during a fault may keep a replica out until the next view.
        let is_early = run.now() < self.calm;
        for member in &recovery.members {
            let view = member.asks_for.max(if is_early { member.may_ask_for } else { 0 });
            let excused = self.excused.entry(member.id).or_default();
            *excused = view.max(*excused);
        }
        if is_early {
            return false;
        }
        match run
            .timely_from(recovery.latency, recovery.distant_latency)
            .filter(|_| !self.is_exempt)
        {
            Some(_) if self.has_waited => return true,
            // The copy of a duplicated message takes two delays.
            Some(arrived) if arrived.since(run.now()).0 <= 2 * recovery.latency.0 => return true,
            Some(arrived) => (self.calm, self.has_waited) = (arrived, true),
            None => self.next = Some(Micros::NEVER),
        }
        false
    }

    /// Whether the protocol promises to recover from the present state.
    pub(super) fn is_promised(&self) -> bool {
        self.watch.is_some()
    }

    /// Whether the promise holds only if the bandwidth is enough for the load.
    pub(super) fn depends_on_load(&self) -> bool {
        self.is_promised() && self.mbps.is_some()
    }

    /// Whether recovery is promised, and was complete at the last sample.
    pub(super) fn is_at_rest(&self) -> bool {
        self.watch.as_ref().is_some_and(|watch| watch.is_at_rest)
    }

    /// The time from which on the faults have no effect any more.
    pub(super) fn recovered_by(&self) -> Option<Micros> {
        let watch = self.watch.as_ref()?;
        Some(if self.calm == Micros::ZERO { self.calm } else { watch.since + watch.bound })
    }
}

impl Watch {
    fn new(now: Micros) -> Watch {
        Watch {
            since: now,
            timeout: Micros::ZERO,
            bound: Micros::ZERO,
            complete: now,
            settled: now,
            equal: now,
            requests: 0,
            mark: (0, now),
            leader: None,
            is_at_rest: false,
        }
    }

    /// A leader that works stays, once the timers from the time of the faults have expired.
    fn check_leader(&mut self, run: &dyn Walk, recovery: &Recovery) -> Option<&'static str> {
        let now = run.now();
        if let Some((leader, since)) = self.leader {
            // A new member takes a moment to follow the leader, which is not replaced by that.
            if recovery.leader.is_none_or(|working| working == leader) {
                return None;
            }
            let is_handover = |op: &serde_json::Value| {
                recovery.handovers.iter().any(|name| op.get(name).is_some())
            };
            let mut handovers = run.history().into_iter().filter(|it| is_handover(&it.op));
            if !handovers.any(|it| it.returned.is_none_or(|at| at + self.timeout >= since)) {
                return Some(LEADER_STAYS);
            }
        }
        // Clocks may be slow, and the message that deposes a leader has to arrive.
        let has_waited = now.since(self.since).0 > 2 * self.timeout.0;
        self.leader = recovery.leader.filter(|_| has_waited).map(|leader| (leader, now));
        None
    }

    /// Within the bound, all members take part, reach what any of them had reached, and have the same data if
    /// no client disturbs them. A change of the members ends.
    fn check_members(
        &mut self,
        run: &dyn Walk,
        recovery: &Recovery,
        is_complete: bool,
    ) -> Option<&'static str> {
        let (now, members) = (run.now(), &recovery.members);
        if is_complete {
            self.complete = now;
        }
        let is_equal = members.iter().all(|member| member.standing != Standing::Differs);
        if std::mem::replace(&mut self.requests, run.requests()) != self.requests || is_equal {
            self.equal = now;
        }
        let progress = members.iter().map(|member| member.progress);
        let (least, most) = (progress.clone().min()?, progress.max()?);
        // Progress can fall, as when a new leader replaces entries.
        if least >= self.mark.0.min(most) {
            self.mark = (most, now);
        }
        self.is_at_rest = is_complete && is_equal && least == most && recovery.change.is_none();
        match recovery.change {
            Some(span) if now.since(self.settled) > self.bound + span => return Some(CHANGE_ENDS),
            Some(_) => {}
            None => self.settled = now,
        }
        if now.since(self.complete) > self.bound {
            return Some(TAKES_PART);
        }
        (now.since(self.mark.1.min(self.equal)) > self.bound).then_some(CATCHES_UP)
    }
}
