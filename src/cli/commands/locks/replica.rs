//! One node of the service, without sockets and without a clock: the core, its journal, and the requests that wait.
//!
//! The caller passes all inputs that have arrived, and then calls [`Replica::flush`]. So they share one sync.

use super::super::host::driver::{Driver, Effects};
use super::super::host::wire::RaftMessage;
use super::command::{Command, Refusal, Response};
use super::journal::{Journal, Seat, Storage};
use super::service::Service;
use std::collections::BTreeMap;
use std::io;
use synod::base::{Effect, Micros, Milestone as _, NodeId, RequestId};
use synod::protocol::locks;
use synod::protocol::raft::{Milestone, Options, Reply};

/// The longest time until a client in a queue is told to repeat its request.
pub const POLL: Micros = Micros::from_ms(1_000);
/// The requests without a response.
pub const OPEN_MAX: usize = 10_000;

pub type Message = RaftMessage<Service>;

/// `C` is the connection of a client.
pub enum Output<C> {
    Send(NodeId, Message),
    Respond(C, Response),
    /// The node does not lead. It names the node that does, if it knows one.
    Redirect(C, Option<NodeId>),
    Log(String),
}

struct Open<C> {
    caller: C,
    /// When the node tells the client that it still waits.
    poll_at: Micros,
    is_queued: bool,
}

pub struct Replica<S, C> {
    driver: Driver<Service>,
    journal: Journal<S>,
    /// The requests without a response, by their serial numbers.
    open: BTreeMap<u64, Open<C>>,
    output: Vec<Output<C>>,
}

/// The options of a real node.
pub fn options() -> Options<locks::Options> {
    Options {
        // A split vote must also be over within a second.
        election_timeout: [200, 400].map(Micros::from_ms),
        heartbeat: Micros::from_ms(40),
        pre_vote: true,
        check_quorum: true,
        // With few messages in flight, the requests of many clients share one.
        window: 4,
        batch: 1_000,
        snapshot_every: 10_000,
        // `Service` makes a repeated request harmless.
        sessions: false,
        ..Options::default()
    }
}

impl<S: Storage, C> Replica<S, C> {
    /// Starts a node at time zero. `seed` must differ for each start.
    pub fn start(
        options: Options<locks::Options>,
        storage: S,
        seat: Seat,
        seed: u64,
    ) -> io::Result<Replica<S, C>> {
        let journal = Journal::open(storage, seat)?;
        let driver = Driver::boot(options, seat.node, seat.nodes, journal.saved().clone(), seed);
        Ok(Replica { driver, journal, open: BTreeMap::new(), output: Vec::new() })
    }

    pub fn next_deadline(&self) -> Option<Micros> {
        self.driver.next_deadline()
    }

    pub fn receive(&mut self, from: NodeId, message: Message, now: Micros) {
        let effects = self.driver.receive(from, message, now);
        self.perform(effects);
    }

    pub fn request(&mut self, caller: C, command: Command, now: Micros) {
        if self.open.len() >= OPEN_MAX {
            let message = format!("{OPEN_MAX} requests are under way already");
            let refusal = Response::refused(Refusal::Unavailable, message);
            return self.output.push(Output::Respond(caller, refusal));
        }
        // A client counts its lease from its request, so most of the lease must be left when the grant arrives.
        let poll = match &command {
            Command::Acquire(wish) => POLL.min(Micros::from_ms(wish.ttl_ms / 3)),
            _ => POLL,
        };
        let id = RequestId { client: self.id().0.into(), serial: self.driver.next_serial() };
        self.open.insert(id.serial, Open { caller, poll_at: now + poll, is_queued: false });
        let effects = self.driver.request(id, command, now);
        self.perform(effects);
    }

    pub fn fire_timers(&mut self, now: Micros) {
        if self.next_deadline().is_none_or(|due| due > now) {
            return;
        }
        let effects = self.driver.fire_timers(now);
        self.perform(effects);
        let is_due = |open: &Open<C>| open.is_queued && open.poll_at <= now;
        let due = self.open.iter().filter(|(_, open)| is_due(open)).map(|(serial, _)| *serial);
        for serial in due.collect::<Vec<_>>() {
            self.respond(serial, |caller| Output::Respond(caller, Response::WAITING));
        }
    }

    /// Saves the node's state, and passes on the output. Nothing leaves before the state that it promises is on the device.
    pub fn flush(&mut self, mut emit: impl FnMut(Output<C>)) -> io::Result<()> {
        let (raft, saved) = (self.driver.raft(), self.journal.saved());
        // A leader's new entries promise nothing until it commits them, and it hears no follower before its own sync has
        // ended. So all nodes can sync at the same time (thesis, 10.2.1).
        let is_saved = saved.term == raft.term() && saved.log.last_index() >= raft.commit();
        if raft.is_leader() && is_saved {
            self.output.drain(..).for_each(&mut emit);
        }
        self.journal.save(self.driver.disk())?;
        self.output.drain(..).for_each(emit);
        Ok(())
    }

    fn id(&self) -> NodeId {
        self.driver.raft().id()
    }

    fn perform(&mut self, effects: Effects<Service>) {
        for effect in effects {
            match effect {
                Effect::Send { to, message } => self.output.push(Output::Send(to, message.into())),
                Effect::Reply { id, reply } if id.client == u32::from(self.id().0) => {
                    self.on_reply(id.serial, reply);
                }
                Effect::Milestone(
                    fact @ (Milestone::Elected { .. }
                    | Milestone::SteppedDown { .. }
                    | Milestone::SnapshotInstalled { .. }),
                ) => self.output.push(Output::Log(format!("{}.", fact.sentence(self.id())))),
                _ => {}
            }
        }
        // The next leader may still commit these requests. Their clients repeat them there.
        if !self.driver.raft().is_leader() {
            let callers = std::mem::take(&mut self.open).into_values().map(|open| open.caller);
            self.output.extend(callers.map(|caller| Output::Redirect(caller, None)));
        }
    }

    fn on_reply(&mut self, serial: u64, reply: Reply<Response>) {
        match reply {
            Reply::Done(Response::Waiting { .. }) => {
                self.open.entry(serial).and_modify(|open| open.is_queued = true);
            }
            Reply::Done(response) => {
                self.respond(serial, |caller| Output::Respond(caller, response))
            }
            Reply::NotLeader(leader) => {
                self.respond(serial, |caller| Output::Redirect(caller, leader))
            }
            Reply::Changed | Reply::Refused(_) => unreachable!("the members never change"),
        }
    }

    fn respond(&mut self, serial: u64, output: impl FnOnce(C) -> Output<C>) {
        self.output.extend(self.open.remove(&serial).map(|open| output(open.caller)));
    }
}
