//! The replicated state of the real service: the simulator's lock table, and the names of its clients.
//!
//! The table decides about grants, queues, deadlocks and leases. It knows a fixed set of clients by number, and they
//! number their requests. Real clients come and go, so this layer adds three things:
//!
//! - A client has a number only while it holds a lock or waits for one. Then the next client gets that number.
//! - A repeated request has no second effect. So nothing needs to remember the responses to clients that have gone.
//! - A client can have a parent, which waits for it. The table does not see deadlocks that pass through such a wait.

use super::command::{Command, Grant, LockStatus, Name, Party, Refusal, Response, Wish};
use super::identity::Identity;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use synod::base::{ClientId, Draws, Micros, RequestId};
use synod::protocol::locks::{
    self, Clocks, Error, Hold, LockOp, LockOutput, LockTable, Mode, Terms, Waiter,
};
use synod::protocol::machine::{Answer, INTERNAL, NoFact, StateMachine, Step};

/// The clients that hold a lock or wait for one.
pub const CLIENTS_MAX: usize = 4_000;
pub const QUEUE_MAX: usize = 1_000;
/// The locks of one client.
pub const HOLDS_MAX: usize = 32;

/// A report has at most this many of the newest entries.
pub const REPORTED_MAX: usize = 16;

/// The serial number of requests that do not end their client's wait.
const BESIDE_WAIT: u64 = RequestId::BACKGROUND + 1;

type TableStep<'a> = Step<'a, LockTable>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Service {
    #[serde(with = "locks::stored")]
    #[schemars(skip)]
    table: LockTable,
    numbers: Arc<BTreeMap<Name, ClientId>>,
    /// The client of each number. The last number is in use.
    clients: Arc<Vec<Option<Client>>>,
    pub identity: Option<Identity>,
    /// What the newest requests for a lock have got at once, each with the index of its entry. Only reports read them.
    #[serde(skip)]
    pub outcomes: VecDeque<(u64, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
struct Client {
    name: Name,
    /// Its latest request for a lock. The end of its wait answers that.
    request: RequestId,
    parent: Option<Name>,
}

impl Service {
    pub fn lock_count(&self) -> usize {
        self.table.lock_count()
    }

    /// Up to `most` of the held locks, sorted by name.
    pub fn locks(&self, most: usize) -> Vec<LockStatus> {
        let party = |client, mode, token| Party { client: self.name(client), mode, token };
        let holder = |hold: &Hold| party(hold.client, hold.mode, Some(hold.token));
        let waiter = |waiter: &Waiter| party(waiter.client, waiter.mode, None);
        let mut locks =
            Vec::from_iter(self.table.locks().take(most).map(|(name, lock)| LockStatus {
                lock: Arc::clone(name),
                holders: lock.holders.iter().map(holder).collect(),
                queue: lock.queue.values().map(waiter).collect(),
            }));
        locks.sort_by(|a, b| a.lock.cmp(&b.lock));
        locks
    }

    fn client(&self, number: ClientId) -> Option<&Client> {
        self.clients.get(number as usize)?.as_ref()
    }

    fn name(&self, number: ClientId) -> Name {
        self.client(number).map(|client| Arc::clone(&client.name)).unwrap_or_default()
    }

    fn hold(&self, client: ClientId, lock: &str) -> Option<Hold> {
        self.table.lock(lock)?.hold_of(client).copied()
    }

    /// The hold that `grant` names, if it has not ended.
    fn hold_of(&self, grant: &Grant) -> Option<Hold> {
        let hold = self.hold(*self.numbers.get(&grant.client)?, &grant.lock)?;
        (hold.token == grant.token).then_some(hold)
    }

    /// Returns the number of a client. A new client gets the lowest free one.
    fn admit(&mut self, wish: &Wish, request: RequestId) -> Option<ClientId> {
        let name = &wish.client;
        let known = self.numbers.get(name).map(|number| *number as usize);
        let free = || self.clients.iter().position(Option::is_none);
        let number = known.or_else(free).unwrap_or(self.clients.len());
        if number >= CLIENTS_MAX {
            return None;
        }
        let clients = Arc::make_mut(&mut self.clients);
        clients.resize(clients.len().max(number + 1), None);
        clients[number] =
            Some(Client { name: Arc::clone(name), request, parent: wish.parent.clone() });
        Arc::make_mut(&mut self.numbers).insert(Arc::clone(name), number as ClientId);
        Some(number as ClientId)
    }

    /// Frees the number of a client that holds nothing and waits for nothing.
    fn forget_if_idle(&mut self, step: &mut TableStep, client: ClientId) {
        if let Some(session) = self.table.session(client) {
            if !session.holds.is_empty() || session.wait.is_some() {
                return;
            }
            // The next client with this number gets a session of its own.
            self.table.apply(step, INTERNAL, &LockOp::Expire { client, renewed: session.renewed });
        }
        let clients = Arc::make_mut(&mut self.clients);
        if let Some(gone) = clients.get_mut(client as usize).and_then(Option::take) {
            Arc::make_mut(&mut self.numbers).remove(&gone.name);
        }
        while clients.pop_if(|client| client.is_none()).is_some() {}
    }

    /// Renews a client's lease. Returns its length.
    fn renew(&mut self, step: &mut TableStep, client: ClientId) -> Micros {
        self.table.apply(step, RequestId { client, serial: BESIDE_WAIT }, &LockOp::Renew);
        self.table.session(client).map_or(Micros::ZERO, |session| session.ttl)
    }

    /// Renews the lease for a repeated request, which may ask for a longer one.
    fn extend(&mut self, step: &mut TableStep, client: ClientId, wish: &Wish) -> Micros {
        // Entries before the identity are from version 1, and must keep their effect.
        if self.identity.is_some() {
            self.table.extend_lease(client, Micros::from_ms(wish.ttl_ms));
        }
        self.renew(step, client)
    }

    /// Ends a client's wait if it closes a cycle through a parent.
    fn wait_unless_stuck(&mut self, step: &mut TableStep, client: ClientId) -> Response {
        let (Some(wait), Some(cycle)) = (self.table.wait_of(client), self.cycle_from(client))
        else {
            return Response::WAITING;
        };
        self.table.apply(step, INTERNAL, &LockOp::EndWait { client, serial: wait.serial });
        step.answers.retain(|(id, _)| id.client != client);
        Response::refused(Refusal::Deadlock, format!("deadlock: {cycle}"))
    }

    /// The shortest cycle of waits through `start`, in words. Like the table's search, it skips the queues.
    fn cycle_from(&self, start: ClientId) -> Option<String> {
        if self.client(start)?.parent.is_none() && self.table.session(start)?.holds.is_empty() {
            return None;
        }
        let mut children: BTreeMap<&Name, Vec<ClientId>> = BTreeMap::new();
        for (number, client) in (0..).zip(self.clients.iter()) {
            if let Some(Client { parent: Some(parent), .. }) = client {
                children.entry(parent).or_default().push(number);
            }
        }
        // For each client that is reached: who waits for it, and for which of its locks.
        let mut reached = BTreeMap::new();
        let mut queue = VecDeque::from([start]);
        while !reached.contains_key(&start) {
            let client = queue.pop_front().filter(|_| !children.is_empty())?;
            let lock = self.table.wait_of(client).map(|wait| &wait.lock);
            let holds =
                lock.and_then(|it| self.table.lock(it)).into_iter().flat_map(|it| &it.holders);
            let nested = children.get(&self.name(client)).into_iter().flatten();
            for (next, lock) in
                holds.map(|it| (it.client, lock)).chain(nested.map(|it| (*it, None)))
            {
                if next != client && !reached.contains_key(&next) {
                    reached.insert(next, (client, lock));
                    queue.push_back(next);
                }
            }
        }
        let back =
            std::iter::successors(Some(start), |it| Some(reached[it].0).filter(|it| *it != start));
        let mut waits = Vec::from_iter(back.map(|client| match reached[&client].1 {
            Some(lock) => format!("waits for the lock {lock} of {}", self.name(client)),
            None => format!("waits for its child {}", self.name(client)),
        }));
        waits.reverse();
        Some(format!("{} {}", self.name(start), waits.join(", which ")))
    }

    fn acquire(&mut self, step: &mut TableStep, client: ClientId, wish: &Wish) -> Response {
        let Wish { ref lock, mode, .. } = *wish;
        let hold = self.hold(client, lock);
        if let Some(hold) = hold.filter(|it| it.mode == Mode::Exclusive || mode == Mode::Shared) {
            return Response::held(hold.token, self.extend(step, client, wish));
        }
        let waits = wish.wait_ms != Some(0);
        if waits && self.table.wait_of(client).is_some_and(|it| (&it.lock, it.mode) == (lock, mode))
        {
            self.extend(step, client, wish);
            return self.wait_unless_stuck(step, client);
        }
        let holds = self.table.session(client).map_or(0, |session| session.holds.len());
        if hold.is_none() && holds >= HOLDS_MAX {
            return Response::refused(
                Refusal::Limit,
                format!("a client can hold {HOLDS_MAX} locks"),
            );
        }
        if waits && self.table.lock(lock).is_some_and(|lock| lock.queue.len() >= QUEUE_MAX) {
            return Response::refused(
                Refusal::Limit,
                format!("{QUEUE_MAX} clients wait for it already"),
            );
        }
        let (timeout, ttl) = (wish.wait_ms.map(Micros::from_ms), Micros::from_ms(wish.ttl_ms));
        let op = if waits { LockOp::Acquire } else { LockOp::TryAcquire };
        let op = op(Arc::clone(lock), Terms { mode, timeout, ttl: Some(ttl) });
        match self.table.apply(step, RequestId { client, serial: step.index }, &op) {
            Answer::Now(output) => self.response(output),
            Answer::Later { .. } => self.wait_unless_stuck(step, client),
        }
    }

    fn release(&mut self, step: &mut TableStep, lock: &Name, hold: Hold) {
        let id = RequestId { client: hold.client, serial: BESIDE_WAIT };
        // The table counts an upgrade as a second hold.
        for _ in 0..hold.count {
            self.table.apply(step, id, &LockOp::Release(Arc::clone(lock), Some(hold.token)));
        }
    }

    /// Executes a command. Also returns the client that it is about.
    fn execute(
        &mut self,
        step: &mut TableStep,
        id: RequestId,
        command: &Command,
    ) -> (Response, Option<ClientId>) {
        let (client, timeout) = match *command {
            Command::Acquire(ref wish) => {
                let client = self.admit(wish, id);
                let full = || {
                    Response::refused(
                        Refusal::Limit,
                        format!("there are {CLIENTS_MAX} clients already"),
                    )
                };
                return (client.map_or_else(full, |it| self.acquire(step, it, wish)), client);
            }
            Command::Renew(ref grant) => {
                let hold = self.hold_of(grant);
                let renew = |hold: Hold| Response::held(hold.token, self.renew(step, hold.client));
                let lost = || {
                    Response::refused(Refusal::Lost, "the client does not hold it under this token")
                };
                return (hold.map_or_else(lost, renew), None);
            }
            Command::Release(ref grant) => {
                let hold =
                    self.hold_of(grant).inspect(|hold| self.release(step, &grant.lock, *hold));
                return (Response::Released { released: hold.is_some() }, hold.map(|it| it.client));
            }
            Command::Status => return (self.query(command), None),
            Command::Name(random) => {
                self.identity.get_or_insert(Identity { random, index: step.index });
                return (Response::WAITING, None);
            }
            Command::Expire { client, renewed } => (client, LockOp::Expire { client, renewed }),
            Command::EndWait { client, serial } => (client, LockOp::EndWait { client, serial }),
        };
        self.table.apply(step, INTERNAL, &timeout);
        // Nobody receives the response to a timeout.
        (Response::WAITING, Some(client))
    }

    /// The response for the table's answer to an acquire.
    fn response(&self, output: LockOutput) -> Response {
        let refusal = match output {
            LockOutput::Granted { token, ttl, .. } => return Response::held(token, ttl),
            LockOutput::Refused(Error::Deadlock(cycle)) => {
                let names = cycle.iter().chain(cycle.first()).map(|client| self.name(*client));
                let message = names.collect::<Vec<_>>().join(" waits for ");
                return Response::refused(Refusal::Deadlock, format!("deadlock: {message}"));
            }
            LockOutput::Refused(Error::Busy) => Refusal::Busy,
            LockOutput::Refused(Error::TimedOut) => Refusal::TimedOut,
            LockOutput::Refused(Error::Expired) => Refusal::Lost,
            _ => Refusal::BadRequest,
        };
        Response::refused(refusal, output.to_string().trim_start_matches("refused: "))
    }
}

impl StateMachine for Service {
    type Op = Command;
    type Output = Response;
    type Options = locks::Options;
    type Fact = NoFact;
    type Watch = ();
    type Clocks = Clocks;
    type Dials = ();
    type Memory = ();
    type Stamp = ();

    const MODEL: Option<&'static str> = None;
    const WORKLOADS: &'static [&'static str] = &["status"];

    /// A request that waits gets two responses: [`Response::WAITING`] now, and another when its wait ends.
    fn apply(&mut self, step: &mut Step<Service>, id: RequestId, op: &Command) -> Answer<Response> {
        let mut table_step = Step::new(step.options, step.index, step.now);
        let (mut response, client) = self.execute(&mut table_step, id, op);
        let answers = std::mem::take(&mut table_step.answers);
        let concerned: Vec<ClientId> =
            answers.iter().map(|(id, _)| id.client).chain(client).collect();
        for (waiter, output) in answers {
            match self.client(waiter.client).map(|client| client.request) {
                Some(request) if request == id => response = self.response(output),
                Some(request) => step.answer(request, self.response(output)),
                None => {}
            }
        }
        concerned.into_iter().for_each(|client| self.forget_if_idle(&mut table_step, client));
        if let Command::Acquire(_) = op {
            let outcome = match response {
                Response::Held { .. } => "granted",
                Response::Waiting { .. } => "waiting",
                _ => "refused",
            };
            self.outcomes.truncate(REPORTED_MAX - 1);
            self.outcomes.push_front((step.index, outcome));
        }
        Answer::Now(response)
    }

    fn is_read(command: &Command) -> bool {
        *command == Command::Status
    }

    fn query(&self, _: &Command) -> Response {
        Response::Table(Box::new(self.clone()))
    }

    fn take_office(last: u64) -> Clocks {
        LockTable::take_office(last)
    }

    fn due(&self, options: &locks::Options, clocks: &mut Clocks, now: Micros) -> Vec<Command> {
        let command = |op| match op {
            LockOp::Expire { client, renewed } => Some(Command::Expire { client, renewed }),
            LockOp::EndWait { client, serial } => Some(Command::EndWait { client, serial }),
            _ => None,
        };
        self.table.due(options, clocks, now).into_iter().filter_map(command).collect()
    }

    fn dials(&self, _: &locks::Options, _: &Clocks, _: Micros) {}

    fn workload(_: usize, (): &(), _: ClientId, _: u64, _: &mut Draws) -> Command {
        Command::Status
    }

    fn stamp((): &(), _: Option<&Command>) {}
}
