//! The lock table: a deterministic state machine. It has no clock. Timeouts arrive as operations
//! that the leader proposes.

use super::mutant::RenewalTimes;
use super::resource::Resource;
use super::trie::HashTrie;
use super::{
    COUNT_MAX, Error, Fact, Hold, LockOp, LockOutput, Mode, Mutant, Place, Rule, Seen, Session,
    Terms, Wait, Waiter,
};
use crate::base::{ClientId, HashAs, Micros, RequestId, explain};
use crate::protocol::machine::{self, Answer, INTERNAL};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The execution of one operation.
pub(super) type Step<'a> = machine::Step<'a, LockTable>;

/// Locks, sessions and protected resources. A clone shares them until one of the two is changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, HashAs)]
// Snapshots are part of trace hashes, and those of released links have a time with each session.
#[hash(locks, sessions.digest(|client| mutant.of(*client)), resources, token)]
pub struct LockTable {
    /// The locks that somebody holds.
    pub(super) locks: HashTrie<Arc<str>, Lock>,
    pub(super) sessions: HashTrie<ClientId, Session>,
    pub(super) resources: HashTrie<Arc<str>, Resource>,
    /// The newest fencing token: one counter for all locks, so that tokens of a resource grow
    /// whichever locks guard it.
    pub(super) token: u64,
    pub(super) mutant: RenewalTimes,
}

/// A lock that somebody holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lock {
    /// The holders, sorted by client.
    pub holders: Vec<Hold>,
    /// The clients that wait for it, in order.
    pub queue: BTreeMap<Place, Waiter>,
}

impl Lock {
    pub(super) fn place_of(&self, client: ClientId) -> Result<usize, usize> {
        match &self.holders[..] {
            [] => Err(0),
            [only] if only.client == client => Ok(0),
            holders => holders.binary_search_by_key(&client, |hold| hold.client),
        }
    }

    /// The hold of `client`, if it is a holder.
    pub fn hold_of(&self, client: ClientId) -> Option<&Hold> {
        self.place_of(client).ok().map(|place| &self.holders[place])
    }

    /// Whether `mode` is compatible with the modes of all holders other than `client`.
    pub(super) fn admits(&self, client: ClientId, mode: Mode) -> bool {
        let mut others = self.holders.iter().filter(|hold| hold.client != client);
        match mode {
            Mode::Exclusive => others.next().is_none(),
            // An exclusive holder is the only holder, so it is enough to check one.
            Mode::Shared => others.next().is_none_or(|hold| hold.mode == Mode::Shared),
        }
    }
}

impl LockTable {
    /// The lock of that name, if somebody holds it.
    pub fn lock(&self, name: &str) -> Option<&Lock> {
        self.locks.get(name)
    }

    /// The locks that somebody holds, in no order.
    pub fn locks(&self) -> impl Iterator<Item = (&Arc<str>, &Lock)> {
        self.locks.iter()
    }

    /// How many locks somebody holds.
    pub fn lock_count(&self) -> usize {
        self.locks.len()
    }

    /// The session of a client.
    pub fn session(&self, client: ClientId) -> Option<&Session> {
        self.sessions.get(&client)
    }

    /// The sessions, in no order.
    pub fn sessions(&self) -> impl Iterator<Item = (ClientId, &Session)> {
        self.sessions.iter().map(|(client, session)| (*client, session))
    }

    /// What a client waits for.
    pub fn wait_of(&self, client: ClientId) -> Option<&Wait> {
        self.session(client)?.wait.as_ref()
    }

    /// The newest fencing token.
    pub fn token(&self) -> u64 {
        self.token
    }

    /// Makes a client's lease at least as long as `ttl`, for the program's real service.
    pub fn extend_lease(&mut self, client: ClientId, ttl: Micros) {
        if let Some(session) = self.sessions.get_mut(&client) {
            session.ttl = session.ttl.max(ttl);
        }
    }

    pub(super) fn execute(
        &mut self,
        step: &mut Step,
        id: RequestId,
        op: &LockOp,
    ) -> Answer<LockOutput> {
        if id == INTERNAL {
            match op {
                LockOp::Expire { client, renewed } => self.on_expire(step, *client, *renewed),
                LockOp::EndWait { client, serial } => self.on_end_wait(step, *client, *serial),
                _ => {}
            }
            return Answer::Now(LockOutput::Noted);
        }
        self.cancel_older_wait(step, id);
        if let Some(error) = op.error(step.options.ttl) {
            return Answer::Now(LockOutput::Refused(error));
        }
        let done = match op {
            LockOp::Acquire(name, terms) => return self.on_acquire(step, id, name, terms, true),
            LockOp::TryAcquire(name, terms) => {
                return self.on_acquire(step, id, name, terms, false);
            }
            LockOp::Release(name, token) => self.on_release(step, id.client, name, *token),
            LockOp::Renew => self.on_renew(step, id.client),
            LockOp::Write(name, token, value) => {
                self.on_write(step, id.client, name, *token, *value)
            }
            LockOp::Read(_) | LockOp::Inspect(_) => Ok(self.read(op)),
            LockOp::Expire { .. } | LockOp::EndWait { .. } => Err(Error::NotForClients),
        };
        Answer::Now(done.unwrap_or_else(LockOutput::Refused))
    }

    /// Answers an operation that changes nothing.
    pub(super) fn read(&self, op: &LockOp) -> LockOutput {
        match op {
            LockOp::Read(name) => {
                let resource = self.resources.get(name).copied().unwrap_or_default();
                LockOutput::Value { value: resource.value, token: resource.token }
            }
            LockOp::Inspect(name) => {
                let lock = self.lock(name);
                let holders = lock.iter().flat_map(|lock| &lock.holders);
                let queue = lock.iter().flat_map(|lock| lock.queue.values());
                LockOutput::Lock(Arc::new(Seen {
                    holders: holders.map(|hold| hold.client).collect(),
                    queue: queue.map(|waiter| waiter.client).collect(),
                }))
            }
            _ => LockOutput::Noted,
        }
    }

    /// Renews the client's session and returns it, unless it is missing or has expired.
    pub(super) fn renew_session(
        &mut self,
        step: &Step,
        client: ClientId,
    ) -> Result<&mut Session, Error> {
        match self.sessions.get_mut(&client) {
            None => Err(Error::NoSession),
            Some(session) if session.expired => Err(Error::Expired),
            Some(session) => {
                session.renewed = step.index;
                Ok(session)
            }
        }
    }

    /// A client asks for a lock. A holder gets it again at once, unless it upgrades a shared hold. Anybody else
    /// gets it if nobody waits and the modes fit. Otherwise the request waits, or is refused if it may not
    /// wait.
    fn on_acquire(
        &mut self,
        step: &mut Step,
        id: RequestId,
        name: &Arc<str>,
        terms: &Terms,
        waits: bool,
    ) -> Answer<LockOutput> {
        let client = id.client;
        let ttl = terms.ttl.unwrap_or(step.options.ttl);
        let (ttl, session) = self.open(step, client, ttl);
        let lock = self.locks.entry(name, Lock::default);
        let granted = |token, count, mode| {
            let lock = Arc::clone(name);
            Answer::Now(LockOutput::Granted { lock, mode, token, count, ttl, session })
        };
        let mut upgrade = false;
        if let Ok(place) = lock.place_of(client) {
            let hold = &mut lock.holders[place];
            if hold.count >= COUNT_MAX {
                return Answer::Now(LockOutput::Refused(Error::TooDeep));
            }
            if hold.mode == Mode::Exclusive || terms.mode == Mode::Shared {
                hold.count += 1;
                let Hold { count, token, mode, .. } = *hold;
                step.state(Fact::Reentered { lock: Arc::clone(name), client, count });
                return granted(token, count, mode);
            }
            upgrade = true;
        }
        // First come, first served: no request overtakes the queue, not even a shared one. The
        // exception is an upgrade, which would otherwise wait for clients that wait for it.
        let mut next = upgrade || lock.queue.is_empty();
        if step.options.is(Mutant::ReadersOvertake) {
            next |= terms.mode == Mode::Shared;
        }
        if next && lock.admits(client, terms.mode) {
            explain::left_out(|| !upgrade && !lock.queue.is_empty());
            let (token, count) = self.grant(step, id, name, terms.mode);
            return granted(token, count, terms.mode);
        }
        if !waits {
            explain::applied(Rule::RefuseBusyLock);
            return Answer::Now(LockOutput::Refused(Error::Busy));
        }
        self.wait(step, id, name, terms, upgrade)
    }

    /// Renews the client's session, or starts one. Returns its time to live and the index of the
    /// entry that started it.
    fn open(&mut self, step: &mut Step, client: ClientId, ttl: Micros) -> (Micros, u64) {
        let unknown = || Session { expired: true, ..Session::default() };
        let session = self.sessions.entry(&client, unknown);
        if session.expired {
            *session = Session { opened: step.index, ..Session::default() };
            step.state(Fact::Opened { client });
        }
        // A holder relies on its lease, so the service may extend a lease but never shorten it
        // (Gray and Cheriton, *Leases*, 1989, section 2).
        session.ttl = match session.holds[..] {
            [] => ttl,
            _ => ttl.max(session.ttl),
        };
        session.renewed = step.index;
        (session.ttl, session.opened)
    }

    /// Grants the lock to the client, with a fencing token that is greater than all earlier ones. So a resource
    /// can refuse an earlier holder. Returns the token and the new hold count.
    pub(super) fn grant(
        &mut self,
        step: &mut Step,
        id: RequestId,
        name: &Arc<str>,
        mode: Mode,
    ) -> (u64, u32) {
        let RequestId { client, serial } = id;
        self.token += 1;
        let token = self.token;
        let lock = self.locks.entry(name, Lock::default);
        debug_assert!(
            lock.holders.iter().all(|hold| hold.token < token)
                || step.options.is(Mutant::ForgetsTokens),
            "a fencing token rises with each grant"
        );
        debug_assert!(
            lock.holders.iter().all(|hold| hold.client == client || !mode.conflicts(hold.mode)),
            "the modes of a lock's holders never conflict"
        );
        let count = match lock.place_of(client) {
            Ok(place) => {
                let hold = &mut lock.holders[place];
                (hold.mode, hold.token) = (mode, token);
                hold.count += 1;
                hold.count
            }
            Err(place) => {
                let hold = Hold { client, mode, count: 1, token };
                lock.holders.insert(place, hold);
                let session = self.sessions.entry(&client, Session::default);
                session.holds.push(Arc::clone(name));
                1
            }
        };
        step.state(Fact::Granted { lock: Arc::clone(name), client, serial, token, mode });
        (token, count)
    }

    /// A client renews its session, and with it the lease on all its locks. An expired session stays expired.
    fn on_renew(&mut self, step: &mut Step, client: ClientId) -> Result<LockOutput, Error> {
        let session = self.renew_session(step, client);
        let session = session.inspect_err(|_| explain::applied(Rule::RefuseRenewal))?;
        explain::applied(Rule::RenewSession);
        Ok(LockOutput::Renewed { ttl: session.ttl, session: session.opened })
    }

    /// The resource checks only the token. An accepted write also renews the session.
    fn on_write(
        &mut self,
        step: &mut Step,
        client: ClientId,
        name: &Arc<str>,
        token: u64,
        value: i64,
    ) -> Result<LockOutput, Error> {
        let fenced = step.options.is_fenced();
        let resource = Arc::clone(name);
        let stored = self.resources.entry(name, Resource::default);
        explain::left_out(|| token < stored.token && step.options.fencing && !fenced);
        if let Err(newest) = stored.write(token, value, fenced) {
            step.state(Fact::WriteRefused { resource, client, token, newest });
            return Err(Error::OldToken { newest });
        }
        step.state(Fact::Written { resource, client, token, value });
        // The write succeeds even if the session has expired.
        let _ = self.renew_session(step, client);
        Ok(LockOutput::Written { token })
    }
}
