//! A run that can go back in time.
//!
//! The user drags a slider through a run of up to millions of events. A copy of the state at each event would not fit into
//! memory, and a core cannot undo a step. But a run is deterministic, so any moment can be computed again. A run has four parts:
//!
//! | part | what it holds |
//! |---|---|
//! | the script | the faults and requests, with their times. With the setup, it is the only input |
//! | the world | nodes, clients, network and agenda at *one* moment: the one that is shown |
//! | the trace | all events that were simulated so far, also those after that moment |
//! | keyframes | copies of the world, some thousand events apart |
//!
//! To go forward, `proceed` takes the next entry of the script or of the agenda, whichever is due first. To go back, the run
//! restores the latest keyframe before the target, and goes forward from there. For example, a run with 20,000 events seeks
//! event 9,000. It restores the keyframe near 8,192, and replays about 800 events. It also leaves a *bookmark*, a further copy
//! shortly before the target, because the user's next wish is often one more step back.
//!
//! What must stay true:
//!
//! - A replay gives the recorded events again. So everything that a step reads must be in the world, which is cloned whole.
//! - A change of the script removes what was recorded after it: events, keyframes, overview and clocks (`cut_trace`).
//! - A user's action takes the same path as a scripted one. `apply` inserts it into the script, and notes in `Entry::after` how
//!   much of that microsecond had already happened. So the saved scenario gives the run that the user saw.

use super::act::NODES_MAX;
use super::action::{Action, Entry};
use super::keyframes::{BOOKMARK_SPACING, Keyframes};
use super::logical_time::Clocks;
use super::script::Script;
use super::setup::Setup;
use super::spacetime::Overview;
use super::step::{Step, check_nodes};
use super::trace::Trace;
use super::world::World;
use crate::base::explain::Recording;
use crate::base::{Core, InvalidValue, LATEST_VERSION, Micros};
use std::fmt;
use std::sync::Arc;

/// The run is longer than its budget allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OverBudget {
    /// The time at which it stopped.
    pub at: Micros,
    /// The largest number of events and messages together.
    pub budget: u32,
}

impl fmt::Display for OverBudget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let OverBudget { at, budget } = self;
        write!(
            f,
            "the run stops at {at} ms: it needs more than its event budget of {budget} events and messages"
        )
    }
}

impl std::error::Error for OverBudget {}

/// A run of one protocol.
#[derive(Clone)]
pub struct Run<C: Core> {
    pub(super) world: World<C>,
    pub(super) trace: Trace<C>,
    pub(super) script: Script<C>,
    keyframes: Keyframes<World<C>>,
    /// How far time has been simulated.
    end: Micros,
    pub(super) budget: u32,
    /// Whether the next step that has an event leaves a bookmark.
    wants_bookmark: bool,
    /// Increases whenever something other than time changes.
    pub(super) version: u64,
    pub(super) overview: Overview,
    pub(super) clocks: Clocks,
}

impl<C: Core> Run<C> {
    /// The default limit of events and messages of a run. The trace of a simple protocol then takes
    /// some 250 MB.
    pub const BUDGET: u32 = 4_000_000;

    /// A run at time zero, with every node started. `script` is sorted by time.
    pub fn new(setup: Setup<C>, script: Vec<Entry>, budget: u32) -> Run<C> {
        Run::with_script(setup, Script::parse(script), LATEST_VERSION, budget)
    }

    pub(crate) fn with_script(
        setup: Setup<C>,
        script: Script<C>,
        version: u32,
        budget: u32,
    ) -> Run<C> {
        let mut trace = Trace::default();
        let world = World::new(Arc::new(setup), version, &mut trace);
        let mut keyframes = Keyframes::default();
        keyframes.offer(world.mark.events, &world, World::weight);
        Run {
            world,
            trace,
            script,
            keyframes,
            end: Micros::ZERO,
            budget,
            wants_bookmark: false,
            version: 0,
            overview: Overview::default(),
            clocks: Clocks::default(),
        }
    }

    /// The time that is shown.
    pub fn now(&self) -> Micros {
        self.world.now
    }

    /// How far time has been simulated.
    pub fn end(&self) -> Micros {
        self.end.max(self.world.now)
    }

    /// How many events have happened so far.
    pub fn position(&self) -> u32 {
        self.world.mark.events
    }

    /// The whole trace, including the recorded future.
    pub fn trace(&self) -> &Trace<C> {
        &self.trace
    }

    /// All actions, past and future.
    pub fn script(&self) -> &[Entry] {
        self.script.entries()
    }

    /// The time of the next event; `NEVER` if there is none.
    pub(super) fn next_event_at(&self) -> Micros {
        let scripted = self.script().get(self.world.script_done);
        let scripted = scripted.map_or(Micros::NEVER, |entry| entry.at.max(self.world.now));
        scripted.min(self.world.agenda.next_at())
    }

    /// Whether the script has the next event.
    fn script_is_next(&self) -> bool {
        self.script().get(self.world.script_done).is_some_and(|entry| {
            let due = self.world.agenda.next_at();
            entry.at < due || (entry.at == due && self.world.agenda.taken() >= entry.after)
        })
    }

    /// See [`Simulation::explain`](super::Simulation::explain).
    pub(super) fn explain(&mut self) {
        if self.trace.explanations.is_some() {
            return;
        }
        self.trace.explanations = Some(Box::default());
        let (now, position, start) = (self.now(), self.position(), self.founding_events());
        let length = self.trace.events.len() as u32;
        self.clocks.cut(self.world.mark.events);
        self.keyframes.cut(start);
        self.replay_until(start, |world| world.mark.events >= length);
        self.replay_until(position, |world| world.mark.events >= position);
        if now > self.world.now {
            // No event happens on the way, so the budget cannot run out.
            let _ = self.advance(now);
        }
    }

    /// Carries out the next entry of the script or the agenda.
    fn proceed(&mut self) {
        let before = self.world.mark.events;
        let is_unexplained = self.trace.explanations.as_ref().is_some_and(|it| it.events <= before);
        let _recording = is_unexplained.then(Recording::start);
        self.world.begins_step = true;
        if self.script_is_next() {
            let entry = &self.script.entries()[self.world.script_done];
            let step = self.script.step(self.world.script_done);
            self.world.now = self.world.now.max(entry.at);
            self.world.script_done += 1;
            self.world.act(&entry.action, step, &mut self.trace);
        } else {
            self.world.step(&mut self.trace);
        }
        let events = self.world.mark.events;
        if let Some(explanations) = &mut self.trace.explanations {
            explanations.events = explanations.events.max(events);
        }
        // A copy must be the earliest world with its number of events.
        if events == before {
            return;
        }
        if self.keyframes.wants(events) {
            self.keyframes.offer(events, &self.world, World::weight);
        }
        if self.wants_bookmark {
            self.wants_bookmark = false;
            self.keyframes.bookmark(events, &self.world, World::weight);
        }
    }

    /// Makes it cheap to return to the next step. Only a run that explains itself has a user who may want that.
    fn ask_for_bookmark(&mut self) {
        self.wants_bookmark = self.trace.explanations.is_some();
    }

    /// Whether time will never pass again. Clients that do not pause, and get each response at once, ask for ever at one moment.
    ///
    /// No budget is enough for that, and using it up may take hours, because each request may add to the nodes' state. A burst
    /// that ends is much shorter. For example, a client may read locally a few dozen times before a write needs the network.
    fn stands_still(&self) -> bool {
        let (_, requests) = self.world.burst;
        requests > 1_000 + 50 * self.world.clients.len() + self.script.entries().len()
    }

    fn check_budget(&self) -> Result<(), OverBudget> {
        let mark = &self.world.mark;
        if mark.events.saturating_add(mark.flights) < self.budget && !self.stands_still() {
            return Ok(());
        }
        Err(OverBudget { at: self.world.now, budget: self.budget })
    }

    fn touch(&mut self) {
        self.version += 1;
        self.end = self.end.max(self.world.now);
    }

    /// Runs until the time `to`, including all events at that time.
    ///
    /// # Errors
    /// When the budget is used up. The run then stays at the time that it reached.
    pub fn advance(&mut self, to: Micros) -> Result<(), OverBudget> {
        let before = self.world.mark.events;
        self.ask_for_bookmark();
        while self.next_event_at() <= to {
            if let Err(over) = self.check_budget() {
                self.touch();
                return Err(over);
            }
            self.proceed();
        }
        self.world.now = self.world.now.max(to);
        self.end = self.end.max(self.world.now);
        if self.world.mark.events != before {
            self.version += 1;
        }
        Ok(())
    }

    /// Runs one step: one delivery, timer, request or action, with what follows at once. Returns
    /// false if nothing is left to happen.
    ///
    /// # Errors
    /// When the budget is used up.
    pub fn step(&mut self) -> Result<bool, OverBudget> {
        let before = self.world.mark.events;
        self.ask_for_bookmark();
        while self.world.mark.events == before {
            if self.next_event_at() == Micros::NEVER {
                return Ok(false);
            }
            self.check_budget()?;
            self.proceed();
        }
        self.touch();
        Ok(true)
    }

    /// Goes back to just before the last step. Returns false at the start.
    pub fn step_back(&mut self) -> bool {
        let events = &self.trace.events[..self.world.mark.events as usize];
        let Some(start) = events.iter().rposition(|event| event.begins_step) else {
            return false;
        };
        let start = start as u32;
        if start < self.founding_events() {
            return false;
        }
        self.replay_until(start, |world| world.mark.events >= start);
        true
    }

    /// How many events belong to the start at time zero. A run cannot go back before them.
    fn founding_events(&self) -> u32 {
        self.keyframes.first().map_or(0, |world| world.mark.events)
    }

    /// Goes to the time `to`, back or forward.
    ///
    /// # Errors
    /// When the budget is used up on the way.
    pub fn seek(&mut self, to: Micros) -> Result<(), OverBudget> {
        let events = self.trace.events.partition_point(|event| event.at <= to) as u32;
        self.go_to_keyframe(events, to < self.world.now);
        self.touch();
        self.advance(to)
    }

    /// Goes to the end of the step that the recorded event `id` belongs to.
    pub fn seek_event(&mut self, id: u32) {
        let id = id.min((self.trace.events.len() as u32).saturating_sub(1));
        // The first keyframe comes after the events of the start.
        self.replay_until(id.max(self.founding_events()), |world| world.mark.events > id);
    }

    fn replay_until(&mut self, events: u32, reached: impl Fn(&World<C>) -> bool) {
        let back = self.world.mark.events > events;
        self.go_to_keyframe(events, back);
        while !reached(&self.world) && self.next_event_at() < Micros::NEVER {
            self.proceed();
        }
        self.touch();
    }

    /// Restores the latest keyframe with at most `events` events, if that saves replaying or if the
    /// run goes `back`. Then replays until shortly before `events`, and leaves a bookmark there.
    fn go_to_keyframe(&mut self, events: u32, back: bool) {
        if let Some((at, world)) = self.keyframes.before(events)
            && (back || at > self.world.mark.events)
        {
            self.world = world.clone();
        }
        while self.world.mark.events.saturating_add(BOOKMARK_SPACING) < events
            && self.next_event_at() < Micros::NEVER
        {
            self.proceed();
        }
        self.ask_for_bookmark();
    }

    /// Carries out `action` at this moment and adds it to the script. If the run has a recorded
    /// future, that future and the rest of the script are removed first. Returns whether there was
    /// one.
    ///
    /// # Errors
    /// When the action is impossible; nothing has changed then.
    pub fn apply(&mut self, action: Action) -> Result<bool, InvalidValue> {
        let step = Step::parse(&action)?;
        self.world.check(&action, &step, &self.trace)?;
        let cut = self.cut_future();
        let at = self.world.now;
        let agenda = &self.world.agenda;
        let after = if agenda.has_begun(at) { agenda.taken() } else { 0 };
        self.script.insert(self.world.script_done, Entry { after, ..Entry::new(at, action) }, step);
        self.ask_for_bookmark();
        self.proceed();
        self.touch();
        Ok(cut)
    }

    /// Removes the recorded future with the rest of the script. Returns whether there was one.
    fn cut_future(&mut self) -> bool {
        let events = self.world.mark.events;
        let cut = (events as usize) < self.trace.events.len();
        if cut {
            self.cut_trace();
            self.script.split_off(self.world.script_done);
        }
        cut
    }

    /// Removes all that is recorded after this moment.
    fn cut_trace(&mut self) {
        self.trace.cut(&self.world.mark);
        self.overview.cut(self.world.mark.events);
        self.keyframes.cut(self.world.mark.events);
        self.end = self.world.now;
    }

    /// See [`Simulation::replace_script`](super::Simulation::replace_script).
    pub(super) fn replace_script(
        &mut self,
        from: usize,
        entries: Vec<Entry>,
    ) -> Result<(), InvalidValue> {
        let steps = self.parse_from(from, &entries)?;
        let changed = [self.script().get(from), entries.first()];
        let earliest = changed.into_iter().flatten().map(|entry| entry.at).min();
        if let Some(earliest) = earliest.filter(|earliest| *earliest <= self.end()) {
            self.forget_from(earliest);
        }
        self.script.split_off(from);
        for (index, (entry, step)) in (from..).zip(entries.into_iter().zip(steps)) {
            self.script.insert(index, entry, step);
        }
        self.touch();
        Ok(())
    }

    /// Parses entries that are to follow the first `from` entries of the script.
    fn parse_from(&self, from: usize, entries: &[Entry]) -> Result<Vec<Step<C>>, InvalidValue> {
        let Some(kept) = self.script().get(..from) else {
            let expected = format!("at most {}", self.script().len());
            return Err(InvalidValue::new("from", from.to_string(), expected));
        };
        let joins = kept.iter().filter(|entry| entry.action.starts_node()).count();
        let mut nodes = self.world.setup.members.len() + joins;
        let mut last = kept.last().map_or(Micros::ZERO, |entry| entry.at);
        let mut parse = |Entry { at, action, .. }: &Entry| {
            if *at < last {
                let expected = format!("{last} or later");
                return Err(InvalidValue::new("at_ms", at.to_string(), expected));
            }
            last = *at;
            nodes = NODES_MAX.min(nodes + usize::from(action.starts_node()));
            let step = Step::parse(action)?;
            self.world.setup.sites.move_of(action)?;
            check_nodes(action, step.newcomer(), nodes).map(|()| step)
        };
        let named =
            |(place, entry)| parse(entry).map_err(|it| it.under(&format!("script[{place}]")));
        entries.iter().enumerate().map(named).collect()
    }

    /// Removes the recorded events from the time `earliest` on. The run goes back if it has reached that time.
    fn forget_from(&mut self, earliest: Micros) {
        let stays = (self.world.now < earliest).then(|| self.world.clone());
        let kept = self.trace.events.partition_point(|event| event.at < earliest) as u32;
        self.go_to_keyframe(kept.max(self.founding_events()), stays.is_none());
        while self.next_event_at() < earliest {
            self.proceed();
        }
        self.cut_trace();
        if let Some(world) = stays {
            self.world = world;
        }
    }

    /// Takes the rest of the script out, and returns it.
    #[cfg(feature = "hunt")]
    pub(super) fn end_script(&mut self) -> Vec<Entry> {
        let rest = self.script.split_off(self.world.script_done);
        self.cut_future();
        rest
    }

    /// Whether `action` is possible at this moment.
    ///
    /// # Errors
    /// Why it is impossible.
    pub fn check(&self, action: &Action) -> Result<(), InvalidValue> {
        self.world.check(action, &Step::parse(action)?, &self.trace)
    }

    /// Roughly how many bytes the trace and the keyframes take.
    pub fn weight(&self) -> usize {
        self.trace.weight() + self.keyframes.weight() + self.world.weight()
    }
}
