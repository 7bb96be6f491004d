//! Gives one Raft core its clock, its timers and its random numbers, as the simulator does for all nodes of a run.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};
use synod::base::{self, Context, Core, Draws, Effect, Input, Micros, NodeId, RequestId};
use synod::protocol::machine::StateMachine;
use synod::protocol::raft::{Disk, Message, Op, Options, Raft, Timer};

/// What the core asks for, apart from timers.
pub type Effects<M> = Vec<Effect<Raft<M>>>;

/// The real time since a node has started.
pub struct Clock(Instant);

impl Clock {
    pub fn start() -> Clock {
        Clock(Instant::now())
    }

    pub fn now(&self) -> Micros {
        Micros(self.0.elapsed().as_micros() as u64)
    }

    /// Waits for the next input, but not beyond `deadline`.
    pub fn wait<T>(
        &self,
        inbox: &Receiver<T>,
        deadline: Option<Micros>,
    ) -> Result<T, RecvTimeoutError> {
        let wait = deadline.map(|due| Duration::from_micros(due.since(self.now()).0));
        inbox.recv_timeout(wait.unwrap_or(Duration::MAX))
    }
}

pub struct Driver<M: StateMachine> {
    raft: Raft<M>,
    options: Arc<Options<M::Options>>,
    members: Vec<NodeId>,
    rng: Draws,
    deadlines: BTreeMap<Timer, Micros>,
    serial: u64,
    /// The factor on the timeouts of elections.
    pub timeout_factor: u64,
}

impl<M: StateMachine<Stamp = ()>> Driver<M> {
    /// Starts node `id` of `nodes` at time zero. `seed` must differ for each start.
    pub fn boot(
        options: Options<M::Options>,
        id: NodeId,
        nodes: usize,
        disk: Disk<M>,
        seed: u64,
    ) -> Driver<M> {
        let members: Vec<NodeId> = NodeId::first(nodes).collect();
        let mut rng = Context::rng_of(seed, id);
        let mut effects = base::Effects::default();
        let mut context = Context::new(id, Micros::ZERO, &members, &mut rng);
        let options = Arc::new(options);
        let raft = Raft::boot(&options, disk, &mut context, &mut effects);
        // A late reply to a request from before a restart must not match a new request.
        let serial = rng.between(0, RequestId::BACKGROUND);
        let mut driver = Driver {
            raft,
            options,
            members,
            rng,
            deadlines: BTreeMap::new(),
            serial,
            timeout_factor: 1,
        };
        // A start only sets a timer.
        driver.take_timers(effects.list, Micros::ZERO);
        driver
    }

    /// Starts the core again from `disk`, as after a crash.
    pub fn reboot(&mut self, disk: Disk<M>, now: Micros) {
        let mut effects = base::Effects::default();
        let mut context = Context::new(self.raft.id(), now, &self.members, &mut self.rng);
        self.raft = Raft::boot(&self.options, disk, &mut context, &mut effects);
        self.deadlines.clear();
        self.take_timers(effects.list, now);
    }

    pub fn raft(&self) -> &Raft<M> {
        &self.raft
    }

    /// The state that must survive a crash. It shares its log and its snapshot with the core.
    pub fn disk(&self) -> Disk<M> {
        self.raft.clone().into_disk()
    }

    /// A serial number for a request that this node has received.
    pub fn next_serial(&mut self) -> u64 {
        self.serial += 1;
        self.serial
    }

    pub fn next_deadline(&self) -> Option<Micros> {
        self.deadlines.values().min().copied()
    }

    pub fn receive(
        &mut self,
        from: NodeId,
        message: impl Into<Message<M>>,
        now: Micros,
    ) -> Effects<M> {
        self.handle(Input::Message { from, message: message.into() }, now)
    }

    pub fn request(&mut self, id: RequestId, op: M::Op, now: Micros) -> Effects<M> {
        self.handle(Input::Request { id, op: Op::Machine(op), stamp: () }, now)
    }

    pub fn fire_timers(&mut self, now: Micros) -> Effects<M> {
        let mut effects = Vec::new();
        while let Some((&timer, _)) = self.deadlines.iter().find(|(_, due)| **due <= now) {
            self.deadlines.remove(&timer);
            effects.extend(self.handle(Input::Timer(timer), now));
        }
        effects
    }

    fn handle(&mut self, input: Input<Raft<M>>, now: Micros) -> Effects<M> {
        let mut effects = base::Effects::default();
        let mut context = Context::new(self.raft.id(), now, &self.members, &mut self.rng);
        self.raft.handle(input, &mut context, &mut effects);
        self.take_timers(effects.list, now)
    }

    /// Sets and cancels timers. Returns the other effects.
    fn take_timers(&mut self, mut effects: Effects<M>, now: Micros) -> Effects<M> {
        effects.retain(|effect| {
            match *effect {
                Effect::SetTimer { timer: timer @ (Timer::Election | Timer::Quorum), after } => {
                    self.deadlines.insert(timer, now + Micros(after.0 * self.timeout_factor))
                }
                Effect::SetTimer { timer, after } => self.deadlines.insert(timer, now + after),
                Effect::CancelTimer(timer) => self.deadlines.remove(&timer),
                _ => return true,
            };
            false
        });
        effects
    }
}
