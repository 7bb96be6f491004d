//! The replicated state of the real service: the simulator's lock table, and the names of its clients.
//!
//! The table decides about grants, queues, deadlocks and leases. It knows a fixed set of clients by number, and they
//! number their requests. Real clients come and go, so this layer adds two things:
//!
//! - A client has a number only while it holds a lock or waits for one. Then the next client gets that number.
//! - A repeated request has no second effect. So nothing needs to remember the responses to clients that have gone.

use super::command::{Command, Grant, LockStatus, Name, Party, Refusal, Response, Wish};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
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
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
struct Client {
    name: Name,
    /// Its latest request for a lock. The end of its wait answers that.
    request: RequestId,
}

impl Service {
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
    fn admit(&mut self, name: &Name, request: RequestId) -> Option<ClientId> {
        let known = self.numbers.get(name).map(|number| *number as usize);
        let free = || self.clients.iter().position(Option::is_none);
        let number = known.or_else(free).unwrap_or(self.clients.len());
        if number >= CLIENTS_MAX {
            return None;
        }
        let clients = Arc::make_mut(&mut self.clients);
        clients.resize(clients.len().max(number + 1), None);
        clients[number] = Some(Client { name: Arc::clone(name), request });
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

    fn acquire(&mut self, step: &mut TableStep, client: ClientId, wish: &Wish) -> Response {
        let Wish { ref lock, mode, .. } = *wish;
        let hold = self.hold(client, lock);
        if let Some(hold) = hold.filter(|it| it.mode == Mode::Exclusive || mode == Mode::Shared) {
            return Response::held(hold.token, self.renew(step, client));
        }
        let waits = wish.wait_ms != Some(0);
        if waits && self.table.wait_of(client).is_some_and(|it| (&it.lock, it.mode) == (lock, mode))
        {
            self.renew(step, client);
            return Response::WAITING;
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
            Answer::Later { .. } => Response::WAITING,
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
                let client = self.admit(&wish.client, id);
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
        Answer::Now(response)
    }

    fn is_read(command: &Command) -> bool {
        *command == Command::Status
    }

    fn query(&self, _: &Command) -> Response {
        let party = |client, mode, token| Party { client: self.name(client), mode, token };
        let holder = |hold: &Hold| party(hold.client, hold.mode, Some(hold.token));
        let waiter = |waiter: &Waiter| party(waiter.client, waiter.mode, None);
        let mut locks = Vec::from_iter(self.table.locks().map(|(name, lock)| LockStatus {
            lock: Arc::clone(name),
            holders: lock.holders.iter().map(holder).collect(),
            queue: lock.queue.values().map(waiter).collect(),
        }));
        locks.sort_by(|a, b| a.lock.cmp(&b.lock));
        Response::Status { locks }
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
