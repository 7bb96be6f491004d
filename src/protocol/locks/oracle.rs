//! An independent model of the locks, built only from the reported facts. It uses plain lists and a
//! naive search for deadlocks. The monitor checks every fact against it.

use super::{Fact, Mode};
use crate::base::checks::numbered;
use crate::base::{ClientId, Subject};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A violation: the property's index in [`NAMES`], a sentence, and what it is about.
pub(super) type Broken = (usize, String, Subject);

/// The subject of a violation by some clients at a lock.
pub(super) fn at_lock(lock: &str, clients: &[ClientId]) -> Subject {
    Subject::default().key(lock).clients(clients.iter().copied())
}

numbered!(pub(super) NAMES {
    ONE_HOLDER = "one holder at a time",
    AT_RESOURCE = "mutual exclusion at the resource",
    TOKENS_GROW = "tokens grow",
    IN_ORDER = "first come, first served",
    NOT_LOST = "no grant is lost",
    ONCE = "a request waits once",
    LIVING = "no grant to an expired session",
    LEASE_LASTS = "a lease lasts while its holder trusts it",
    BY_HOLDER = "only holders release",
    REAL = "deadlocks are real",
    RESOLVED = "no deadlock outlives its detection",
    AGREE = "replicas agree",
    ENDS = "every waiter ends",
});

#[derive(Clone, Debug)]
struct Held {
    client: ClientId,
    mode: Mode,
    token: u64,
}

#[derive(Clone, Debug, Default)]
struct LockModel {
    holders: Vec<Held>,
    queue: Vec<(ClientId, u64, Mode)>,
    /// How many at the front of the queue share the lock already.
    upgrades: usize,
}

/// The model.
#[derive(Clone, Debug, Default)]
pub(super) struct Oracle {
    locks: BTreeMap<Arc<str>, LockModel>,
    /// Which lock each client waits for.
    waits: BTreeMap<ClientId, Arc<str>>,
    expired: BTreeSet<ClientId>,
    /// The tokens that each client has lost with a session, each with its lock.
    lost: BTreeMap<ClientId, Vec<(u64, Arc<str>)>>,
    /// The newest grant under which its holder wrote to a resource, by the resource and the lock.
    written: BTreeMap<[Arc<str>; 2], (u64, ClientId)>,
    token: u64,
    /// The locks that the current entry has changed, and the clients that it has queued.
    touched: BTreeSet<Arc<str>>,
    queued: Vec<ClientId>,
    /// The clients whose sessions the current entry has ended.
    gone: Vec<ClientId>,
    /// The violations that are not reported yet.
    pub broken: Vec<Broken>,
}

impl Oracle {
    /// Checks the next fact, and applies it to the model.
    pub fn observe(&mut self, fact: &Fact) {
        match fact {
            Fact::Opened { client } => {
                self.expired.remove(client);
            }
            Fact::Expired { client } => {
                self.expired.insert(*client);
                self.gone.push(*client);
            }
            Fact::Queued { lock, client, serial, mode, upgrade } => {
                self.queue(lock, (*client, *serial, *mode), *upgrade)
            }
            Fact::Granted { lock, client, serial, token, mode } => {
                let held = Held { client: *client, mode: *mode, token: *token };
                self.grant(lock, held, *serial);
            }
            Fact::Released { lock, client, left, by } => self.release(lock, *client, *left, *by),
            Fact::WaitEnded { lock, client, serial, .. } => self.leave(lock, *client, *serial),
            Fact::Deadlock { cycle, victim } => self.check_deadlock(cycle, *victim),
            Fact::Written { resource, client, token, .. } => self.write(resource, *client, *token),
            Fact::Reentered { .. } | Fact::WriteRefused { .. } => {}
        }
    }

    fn queue(&mut self, lock: &Arc<str>, waiter: (ClientId, u64, Mode), upgrade: bool) {
        let client = waiter.0;
        let known = self.locks.entry(Arc::clone(lock)).or_default();
        if upgrade {
            known.queue.insert(known.upgrades, waiter);
            known.upgrades += 1;
        } else {
            known.queue.push(waiter);
        }
        if let Some(other) = self.waits.insert(client, Arc::clone(lock)) {
            let text = format!(
                "Client {client} waits for lock {lock} while it still waits for lock {other}"
            );
            self.broken.push((ONCE, text, at_lock(lock, &[client])));
        }
        self.touched.insert(Arc::clone(lock));
        self.queued.push(client);
    }

    fn leave(&mut self, lock: &Arc<str>, client: ClientId, serial: u64) {
        self.touched.insert(Arc::clone(lock));
        self.waits.remove(&client);
        let Some(known) = self.locks.get_mut(lock) else { return };
        let place =
            known.queue.iter().position(|(who, which, _)| (*who, *which) == (client, serial));
        if let Some(place) = place {
            known.queue.remove(place);
            known.upgrades -= usize::from(place < known.upgrades);
        }
    }

    fn grant(&mut self, lock: &Arc<str>, held: Held, serial: u64) {
        let Held { client, mode, token } = held;
        if token <= self.token {
            let text = format!(
                "Lock {lock} is granted to client {client} with token {token}, although token {} \
                 was already granted",
                self.token
            );
            self.broken.push((TOKENS_GROW, text, at_lock(lock, &[client])));
        }
        self.token = self.token.max(token);
        if self.expired.contains(&client) {
            let text =
                format!("Lock {lock} is granted to client {client}, whose session has expired");
            self.broken.push((LIVING, text, at_lock(lock, &[client])));
        }
        let known = self.locks.entry(Arc::clone(lock)).or_default();
        let shares = known.holders.iter().any(|held| held.client == client);
        let first = known.queue.first();
        let in_turn = first.is_none_or(|(who, which, _)| (*who, *which) == (client, serial));
        if let Some((first, ..)) = first.filter(|_| !in_turn && !shares) {
            let text = format!(
                "Lock {lock} is granted to client {client}, although client {first} has waited \
                 for it for longer"
            );
            self.broken.push((IN_ORDER, text, at_lock(lock, &[client, *first])));
        }
        let other =
            known.holders.iter().find(|other| other.client != client && mode.conflicts(other.mode));
        if let Some(Held { client: other, .. }) = other {
            let text =
                format!("Lock {lock} is granted to client {client} while client {other} holds it");
            self.broken.push((ONE_HOLDER, text, at_lock(lock, &[client, *other])));
        }
        known.holders.retain(|held| held.client != client);
        known.holders.push(held);
        self.leave(lock, client, serial);
    }

    fn release(&mut self, lock: &Arc<str>, client: ClientId, left: u32, by: Option<ClientId>) {
        if let Some(by) = by.filter(|by| *by != client) {
            let text = format!("Client {by} releases lock {lock}, which client {client} holds");
            self.broken.push((BY_HOLDER, text, at_lock(lock, &[by, client])));
        }
        self.touched.insert(Arc::clone(lock));
        let Some(known) = self.locks.get_mut(lock).filter(|_| left == 0) else { return };
        let gone = known.holders.iter().position(|held| held.client == client);
        let Some(held) = gone.map(|place| known.holders.remove(place)) else { return };
        if by.is_none() {
            let lost = self.lost.entry(client).or_default();
            lost.push((held.token, Arc::clone(lock)));
            let old = lost.len().saturating_sub(64);
            lost.drain(..old);
        }
    }

    /// The lock for which request `serial` of `client` waits, if it waits.
    pub fn waits_for(&self, client: ClientId, serial: u64) -> Option<&Arc<str>> {
        let lock = self.waits.get(&client)?;
        let mut queue = self.locks.get(lock)?.queue.iter();
        queue.any(|(who, which, _)| (*who, *which) == (client, serial)).then_some(lock)
    }

    /// Whether `client` lost the grant of `token` with its session.
    pub fn has_lost(&self, client: ClientId, token: u64) -> bool {
        self.lost.get(&client).is_some_and(|lost| lost.iter().any(|(old, _)| *old == token))
    }

    /// Checks a write. It counts only if the service granted its token to this client, and the
    /// client has not released it. A write with an invented token says nothing about the lock.
    fn write(&mut self, resource: &Arc<str>, client: ClientId, token: u64) {
        let mut lost = self.lost.get(&client).into_iter().flatten();
        let lost = lost.find(|(old, _)| *old == token).map(|(_, lock)| lock);
        let holds = |known: &LockModel| {
            let mut holders = known.holders.iter();
            holders.any(|held| (held.client, held.token) == (client, token))
        };
        // A resource usually has the same name as its lock.
        let likely = self.locks.get_key_value(resource);
        let mut locks = likely.into_iter().chain(&self.locks);
        let mut held = || locks.find(|(_, known)| holds(known));
        let Some(lock) = lost.or_else(|| held().map(|(lock, _)| lock)) else { return };
        let place = [Arc::clone(resource), Arc::clone(lock)];
        let newest = self.written.entry(place).or_default();
        if lost.is_some() && token < newest.0 && client != newest.1 {
            let text = format!(
                "Client {client} writes to {resource} under token {token}, which has expired, and \
                 overwrites what client {} wrote as the later holder of lock {lock}, under token \
                 {}",
                newest.1, newest.0
            );
            let subject = at_lock(resource, &[client, newest.1]).case("late_write");
            self.broken.push((AT_RESOURCE, text, subject));
        }
        if lost.is_none() && token > newest.0 {
            *newest = (token, client);
        }
    }

    /// The clients that `client` waits for: holders and earlier waiters with a conflicting mode.
    fn waited_for(&self, client: ClientId) -> Vec<ClientId> {
        let Some(known) = self.waits.get(&client).and_then(|lock| self.locks.get(lock)) else {
            return Vec::new();
        };
        let Some(place) = known.queue.iter().position(|(who, ..)| *who == client) else {
            return Vec::new();
        };
        let mode = known.queue[place].2;
        let holders = known.holders.iter().map(|held| (held.client, held.mode));
        let before = known.queue[..place].iter().map(|(who, _, mode)| (*who, *mode));
        holders
            .chain(before)
            .filter(|(other, held)| *other != client && mode.conflicts(*held))
            .map(|(other, _)| other)
            .collect()
    }

    /// Whether a cycle of waits leads through `client`.
    fn is_deadlocked(&self, client: ClientId) -> bool {
        let mut seen = BTreeSet::new();
        let mut next = self.waited_for(client);
        while let Some(other) = next.pop() {
            if other == client {
                return true;
            }
            if seen.insert(other) {
                next.extend(self.waited_for(other));
            }
        }
        false
    }

    fn check_deadlock(&mut self, cycle: &[ClientId], victim: ClientId) {
        for (place, client) in cycle.iter().enumerate() {
            let next = cycle[(place + 1) % cycle.len()];
            if !self.waited_for(*client).contains(&next) {
                let text = format!(
                    "The service reports a deadlock that does not exist, and refuses client \
                     {victim}: client {client} does not wait for client {next}"
                );
                let subject = Subject::default().clients([victim, *client, next]);
                return self.broken.push((REAL, text, subject));
            }
        }
    }

    /// Checks the state after an entry: no client waits for a free lock, in a deadlock, or without
    /// a session.
    pub fn check_entry(&mut self) {
        for lock in std::mem::take(&mut self.touched) {
            let Some(known) = self.locks.get(&lock) else { continue };
            if let Some((client, _, mode)) = known.queue.first() {
                let in_the_way = |held: &Held| held.client != *client && mode.conflicts(held.mode);
                if !known.holders.iter().any(in_the_way) {
                    let text = format!(
                        "Client {client} waits for lock {lock}, although it could have the lock"
                    );
                    self.broken.push((NOT_LOST, text, at_lock(&lock, &[*client])));
                }
            } else if known.holders.is_empty() {
                self.locks.remove(&lock);
            }
        }
        for client in std::mem::take(&mut self.queued) {
            if self.is_deadlocked(client) {
                let text = format!(
                    "Client {client} is in a deadlock that the service has not found: the clients \
                     that it waits for also wait for it"
                );
                self.broken.push((RESOLVED, text, Subject::default().clients([client])));
            }
        }
        for client in std::mem::take(&mut self.gone) {
            if let Some(lock) = self.waits.get(&client) {
                let text = format!(
                    "Client {client} still waits for lock {lock}, although its session has expired"
                );
                self.broken.push((ENDS, text, at_lock(lock, &[client])));
            }
        }
    }

    pub fn weight(&self) -> usize {
        self.locks.len() * 160 + self.waits.len() * 48 + self.written.len() * 96
    }
}
