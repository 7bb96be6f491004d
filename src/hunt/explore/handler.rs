//! Calls the handlers of a core as the simulator does, but with a clock that stands still.

use super::model::{Doubt, Input, growing_variable};
use super::rules::{FactOf, Rules, TimerOf};
use crate::base::{
    self, Chance, ClientId, Context, Core, Draws, Effect, Effects, Judgement, Micros, NodeId,
    RequestId,
};
use serde_json::Value;
use std::sync::{Arc, LazyLock};

/// A step is endless if a node can repeat it this often and reaches a new state each time.
const REPEATS_MAX: usize = 256;

/// The draws of every handler call.
const DRAWS: Draws = Draws::new(Chance::from_seed(0));

/// The times at which a foreign handler is called again: very soon, and after more than a year.
const OTHER_TIMES: [Micros; 2] = [Micros(1_001), Micros(34_567_890_123_457)];

/// The draws with which a foreign handler is called again. The first draws of two of them are extreme.
static OTHER_DRAWS: LazyLock<Vec<Draws>> = LazyLock::new(|| {
    let mut all = Vec::from_iter((1..=1 << 16).map(|seed| Draws::new(Chance::from_seed(seed))));
    let first = |draws: &&Draws| { **draws }.bits();
    let extremes = [all.iter().min_by_key(first).copied(), all.iter().max_by_key(first).copied()];
    all.truncate(14);
    all.into_iter().chain(extremes.into_iter().flatten()).collect()
});

/// The whole state of a node.
#[derive(Clone, PartialEq, Hash)]
pub(super) struct NodeState<C, T> {
    pub id: NodeId,
    pub core: C,
    /// The running timers that may fire, sorted.
    pub timers: Vec<T>,
    /// The cost of its steps so far: see [`Rules::cost`].
    pub spent: u8,
    /// How many endless steps it has taken. Always 0 in a finite space.
    pub endless_steps: u8,
}

pub(super) type StateOf<R> = NodeState<<R as Rules>::Core, TimerOf<R>>;
pub(super) type MessageOf<R> = <<R as Rules>::Core as Core>::Message;

/// What makes a node act.
pub(super) enum Cause<'a, R: Rules> {
    Start(NodeId),
    Restart(&'a StateOf<R>),
    Input(&'a StateOf<R>, base::Input<R::Core>),
}

/// The result of a handler call.
pub(super) struct Handled<R: Rules> {
    pub state: StateOf<R>,
    pub sent: Vec<(NodeId, MessageOf<R>)>,
    /// The facts that the monitor reads.
    pub facts: Vec<FactOf<R>>,
    pub redirects: bool,
    pub has_drawn: bool,
}

impl<R: Rules> Handled<R> {
    fn is_like(&self, other: &Handled<R>) -> bool {
        self.state == other.state && self.sent == other.sent && self.facts == other.facts
    }
}

/// A protocol with its options and its bounds.
pub(super) struct Handler<R: Rules> {
    pub rules: R,
    pub options: Arc<<R::Core as Core>::Options>,
    pub members: Vec<NodeId>,
    pub crashes: bool,
    /// The timers that never fire.
    pub silent_timers: Vec<TimerOf<R>>,
}

impl<R: Rules> Handler<R> {
    /// The inputs other than messages that the bounds allow.
    pub fn own_inputs(&self, state: &StateOf<R>) -> Box<[Input]> {
        let NodeState { id, core, timers, spent, .. } = state;
        let requests = (0..self.rules.requests(*id, core, *spent).len() as u16).map(Input::Request);
        let timers = timers.iter().zip(0..).filter(|(it, _)| self.rules.may_fire(*id, core, **it));
        let timers = timers.map(|(_, index)| Input::Timer(index));
        requests.chain(timers).chain(self.crashes.then_some(Input::Restart)).collect()
    }

    /// The request with this index among those that a node may get.
    pub fn request(&self, state: &StateOf<R>, index: u16) -> (ClientId, <R::Core as Core>::Op) {
        self.rules.requests(state.id, &state.core, state.spent).swap_remove(usize::from(index))
    }

    pub fn call(&self, cause: &Cause<R>) -> Handled<R> {
        self.call_with(cause, Micros::ZERO, DRAWS)
    }

    pub fn is_within_bounds(&self, state: &StateOf<R>) -> bool {
        state.spent <= self.rules.allowance(state.id)
    }

    /// Calls the handler again with other clocks and other draws. They may change only the delays of timers.
    pub fn hidden_input(&self, cause: &Cause<R>, handled: &Handled<R>) -> Option<Doubt> {
        let differs = |now, draws| !self.call_with(cause, now, draws).is_like(handled);
        if handled.has_drawn && OTHER_DRAWS.iter().any(|draws| differs(Micros::ZERO, *draws)) {
            return Some(Doubt::Chance);
        }
        OTHER_TIMES.iter().any(|now| differs(*now, DRAWS)).then_some(Doubt::Clock)
    }

    /// Repeats an input that has just led to `after`. Reports a variable that grows each time.
    pub fn endless(&self, input: &base::Input<R::Core>, after: &StateOf<R>) -> Option<Doubt> {
        let repeat = |state: &StateOf<R>| {
            let is_possible = match input {
                base::Input::Timer(timer) => {
                    state.timers.contains(timer)
                        && self.rules.may_fire(state.id, &state.core, *timer)
                }
                other => matches!(other, base::Input::Message { .. }),
            };
            let next = is_possible.then(|| self.call(&Cause::Input(state, input.clone())).state)?;
            (next != *state && self.is_within_bounds(&next)).then_some(next)
        };
        let mut states = vec![repeat(after)?];
        while states.len() < REPEATS_MAX {
            states.push(repeat(states.last()?).filter(|next| !states.contains(next))?);
        }
        let (before, after) = (view(&states[REPEATS_MAX / 2].core), view(&states.last()?.core));
        Some(Doubt::Endless(growing_variable(&before, &after)))
    }

    fn call_with(&self, cause: &Cause<R>, now: Micros, mut draws: Draws) -> Handled<R> {
        let mut out = Effects::default();
        let id = match cause {
            Cause::Start(id) => *id,
            Cause::Restart(state) | Cause::Input(state, _) => state.id,
        };
        let ctx = &mut Context::new(id, now, &self.members, &mut draws);
        let mut boot = |disk, spent, endless_steps| {
            let core = R::Core::boot(&self.options, disk, ctx, &mut out);
            NodeState { id, core, timers: Vec::new(), spent, endless_steps }
        };
        let state = match cause {
            Cause::Start(_) => boot(Default::default(), 0, 0),
            Cause::Restart(old) => boot(old.core.clone().into_disk(), old.spent, old.endless_steps),
            Cause::Input(old, input) => {
                let mut state = (*old).clone();
                if let base::Input::Timer(fired) = input {
                    state.timers.retain(|timer| timer != fired);
                }
                state.core.handle(input.clone(), ctx, &mut out);
                state
            }
        };
        let (sent, facts, has_drawn) = (Vec::new(), Vec::new(), draws.made > 0);
        let mut handled = Handled { state, sent, facts, redirects: false, has_drawn };
        out.list.into_iter().for_each(|effect| self.carry_out(effect, &mut handled));
        let input = if let Cause::Input(_, input) = cause { Some(input) } else { None };
        let cost = self.rules.cost(input, &handled.facts);
        handled.state.spent = handled.state.spent.saturating_add(cost);
        handled.facts.retain(R::is_checked);
        handled
    }

    fn carry_out(&self, effect: Effect<R::Core>, handled: &mut Handled<R>) {
        let NodeState { id, timers, .. } = &mut handled.state;
        match effect {
            Effect::Send { to, message } if to != *id && to.index() < self.members.len() => {
                handled.sent.push((to, message));
            }
            Effect::SetTimer { timer, .. } if !self.silent_timers.contains(&timer) => {
                if let Err(place) = timers.binary_search(&timer) {
                    timers.insert(place, timer);
                }
            }
            Effect::CancelTimer(timer) => timers.retain(|other| *other != timer),
            Effect::Milestone(fact) => handled.facts.push(fact),
            Effect::Reply { id: request, reply } => {
                let (memory, nodes) = (&mut Default::default(), self.members.len());
                let judgement =
                    R::Core::judge(&self.options, memory, request, &[(*id, reply)], nodes);
                handled.redirects |= matches!(judgement, Judgement::Redirect(_));
            }
            Effect::Send { .. } | Effect::SetTimer { .. } | Effect::Ignore(_) => {}
        }
    }
}

/// The input with which a client's only request arrives.
pub(super) fn request_input<C: Core<Stamp = ()>>(client: ClientId, op: C::Op) -> base::Input<C> {
    base::Input::Request { id: RequestId { client, serial: 1 }, op, stamp: () }
}

pub(super) fn view(core: &impl Core) -> Value {
    serde_json::to_value(core.view()).unwrap_or_default()
}
