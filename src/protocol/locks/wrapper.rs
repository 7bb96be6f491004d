//! Passes inputs, effects and the monitor between a core and the one that it wraps.

use crate::base::{Core, Effect, Effects, Input, Monitor, NodeId, RequestId, Violation};

/// A core that passes its inputs to an inner core with the same messages, timers and requests.
pub(crate) trait Wrapper: Core {
    type Inner: Core<
            Message = Self::Message,
            Timer = Self::Timer,
            Op = Self::Op,
            Stamp = Self::Stamp,
            Reply = Self::Reply,
            Milestone = Self::Milestone,
        >;

    fn inner(&self) -> &Self::Inner;
}

/// Returns the same input for the inner core.
pub(super) fn inner_input<W: Wrapper>(input: Input<W>) -> Input<W::Inner> {
    match input {
        Input::Message { from, message } => Input::Message { from, message },
        Input::Timer(timer) => Input::Timer(timer),
        Input::Request { id, op, stamp } => Input::Request { id, op, stamp },
        Input::Conduct(conduct) => Input::Conduct(conduct),
    }
}

/// Lends a wrapper's effects to a call of its inner core.
pub(super) fn with_inner_effects<W: Wrapper, T>(
    out: &mut Effects<W>,
    call: impl FnOnce(&mut Effects<W::Inner>) -> T,
) -> T {
    let mut effects = converted(out);
    let result = call(&mut effects);
    *out = converted(&mut effects);
    result
}

/// Moves effects to a core with the same types. The list keeps its memory.
fn converted<A, B>(effects: &mut Effects<A>) -> Effects<B>
where
    A: Core,
    B: Core<Message = A::Message, Timer = A::Timer, Reply = A::Reply, Milestone = A::Milestone>,
{
    let list = std::mem::take(&mut effects.list).into_iter().map(|effect| match effect {
        Effect::Send { to, message } => Effect::Send { to, message },
        Effect::SetTimer { timer, after } => Effect::SetTimer { timer, after },
        Effect::CancelTimer(timer) => Effect::CancelTimer(timer),
        Effect::Reply { id, reply } => Effect::Reply { id, reply },
        Effect::Milestone(milestone) => Effect::Milestone(milestone),
        Effect::Ignore(reason) => Effect::Ignore(reason),
    });
    Effects { list: list.collect() }
}

/// The monitor of an inner core, as that of its wrapper. A second `impl Monitor` for `M` would make calls ambiguous.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct InnerMonitor<M>(pub M);

impl<W: Wrapper, M: Monitor<W::Inner>> Monitor<W> for InnerMonitor<M> {
    const NAMES: &'static [&'static str] = M::NAMES;
    const TALLIES: &'static [&'static str] = M::TALLIES;

    fn observe(
        &mut self,
        node: NodeId,
        core: &W,
        milestone: &W::Milestone,
        found: &mut Vec<Violation>,
    ) {
        self.0.observe(node, core.inner(), milestone, found);
    }

    fn asked(&mut self, id: RequestId, op: &W::Op, stamp: &W::Stamp) {
        self.0.asked(id, op, stamp);
    }

    fn answered(&mut self, id: RequestId, reply: &W::Reply, found: &mut Vec<Violation>) {
        self.0.answered(id, reply, found);
    }

    fn sent(&mut self, message: &W::Message) {
        self.0.sent(message);
    }

    fn ended(&mut self, to: NodeId, message: &W::Message, found: &mut Vec<Violation>) {
        self.0.ended(to, message, found);
    }

    fn tallies(&self) -> Vec<u64> {
        self.0.tallies()
    }

    fn weight(&self) -> usize {
        self.0.weight()
    }

    fn crashing(&mut self, node: NodeId, core: &W) {
        self.0.crashing(node, core.inner());
    }

    fn crashed(&mut self, node: NodeId, disk_lost: bool) {
        self.0.crashed(node, disk_lost);
    }
}
