//! How a client enters and leaves the queue of a lock.

use super::table::{Lock, LockTable, Step};
use super::{
    Error, Fact, LockOutput, Mutant, Options, Place, Rule, Session, Terms, Victim, Wait, WaitEnd,
    Waiter,
};
use crate::base::{ClientId, RequestId, explain};
use crate::protocol::machine::Answer;
use std::sync::Arc;

impl LockTable {
    /// A new request cancels the client's earlier wait, because the client would ignore that grant.
    /// A keep-alive request does not.
    pub(super) fn cancel_older_wait(&mut self, step: &mut Step, id: RequestId) {
        let is_newer = |wait: &Wait| wait.serial < id.serial && !id.is_background();
        if self.wait_of(id.client).is_some_and(is_newer) {
            self.end_wait(step, id.client, WaitEnd::GivenUp, None);
        }
    }

    /// Puts a request into the lock's queue. Only a new wait can close a cycle, so the table looks for a
    /// deadlock now.
    pub(super) fn wait(
        &mut self,
        step: &mut Step,
        id: RequestId,
        name: &Arc<str>,
        terms: &Terms,
        upgrade: bool,
    ) -> Answer<LockOutput> {
        let RequestId { client, serial } = id;
        let mode = terms.mode;
        let place = Place { newcomer: !upgrade, index: step.index };
        let waiter = Waiter { client, serial, mode };
        let lock = self.locks.entry(name, Lock::default);
        lock.queue.insert(place, waiter);
        self.sessions.entry(&client, Session::default).wait =
            Some(Wait { lock: Arc::clone(name), place, mode, serial, timeout: terms.timeout });
        step.state(Fact::Queued { lock: Arc::clone(name), client, serial, mode, upgrade });
        if step.options.detect {
            self.resolve_deadlocks(step, client);
        }
        // Raft, section 8: a retry of a request that waits is the same request.
        Answer::Later { noted: !step.options.acts(Mutant::QueuedTwice) }
    }

    /// Breaks the cycles that a new wait has closed. All of them contain the requester.
    pub(super) fn resolve_deadlocks(&mut self, step: &mut Step, requester: ClientId) {
        while let Some(cycle) = self.deadlock_of(requester, step.options) {
            let victim = self.victim(step.options, &cycle);
            debug_assert!(cycle.contains(&victim), "the victim is part of the deadlock");
            let cycle: Arc<[ClientId]> = cycle.into();
            step.state(Fact::Deadlock { cycle: Arc::clone(&cycle), victim });
            self.end_wait(step, victim, WaitEnd::Deadlock, Some(Error::Deadlock(cycle)));
            if victim == requester || self.wait_of(victim).is_some() {
                return;
            }
        }
    }

    /// The deadlock that the service finds: any cycle through the requester, unless a mutant searches.
    fn deadlock_of(&self, requester: ClientId, options: &Options) -> Option<Vec<ClientId>> {
        let found = match options.mutant {
            Some(Mutant::PairsOnly) => self.pair_from(requester),
            Some(Mutant::StaleEdges) => self.phantom_from(requester),
            _ => self.cycle_from(requester),
        };
        explain::left_out(|| options.mutant.is_some() && found != self.cycle_from(requester));
        found
    }

    pub(super) fn victim(&self, options: &Options, cycle: &[ClientId]) -> ClientId {
        let age = |client: &ClientId| {
            let opened = self.session(*client).map_or(0, |session| session.opened);
            (opened, *client)
        };
        let holds = |client: &ClientId| self.session(*client).map_or(0, |it| it.holds.len());
        let youngest_first = |client: &ClientId| std::cmp::Reverse(age(client));
        let chosen = match options.victim {
            Victim::Youngest => cycle.iter().min_by_key(|it| youngest_first(it)),
            Victim::FewestLocks => cycle.iter().min_by_key(|it| (holds(it), youngest_first(it))),
            Victim::Requester => cycle.first(),
        };
        chosen.copied().unwrap_or_default()
    }

    /// Ends a client's wait without a grant. `error` is the response to its request.
    pub(super) fn end_wait(
        &mut self,
        step: &mut Step,
        client: ClientId,
        why: WaitEnd,
        error: Option<Error>,
    ) {
        let Some(session) = self.sessions.get_mut(&client) else { return };
        let Some(wait) = session.wait.clone() else { return };
        // A wait that has ended must leave the wait-for graph. Otherwise the search finds phantom
        // deadlocks (Gray and Reuter, 1993, section 7.11.3).
        if !step.options.acts(Mutant::StaleEdges) {
            session.wait = None;
        }
        let lock = self.locks.get_mut(&wait.lock);
        if lock.and_then(|lock| lock.queue.remove(&wait.place)).is_none() {
            return;
        }
        let serial = wait.serial;
        step.state(Fact::WaitEnded { lock: Arc::clone(&wait.lock), client, serial, why });
        if let Some(error) = error {
            step.answer(RequestId { client, serial }, LockOutput::Refused(error));
        }
        self.grant_to_waiters(step, &wait.lock);
    }

    /// Grants a lock to its waiters in order, until one of them conflicts with the holders.
    pub(super) fn grant_to_waiters(&mut self, step: &mut Step, name: &Arc<str>) {
        loop {
            let Some(lock) = self.locks.get_mut(name) else { return };
            let Some((place, waiter)) = lock.queue.first_key_value() else {
                if lock.holders.is_empty() {
                    self.locks.remove(name);
                }
                return;
            };
            if !lock.admits(waiter.client, waiter.mode) {
                return;
            }
            explain::applied(Rule::GrantToWaiter);
            let (place, waiter) = (*place, waiter.clone());
            lock.queue.remove(&place);
            let id = RequestId { client: waiter.client, serial: waiter.serial };
            let session = self.sessions.entry(&waiter.client, Session::default);
            session.wait = None;
            // The lease starts now, because the client could not use the lock before.
            session.renewed = step.index;
            let (ttl, session) = (session.ttl, session.opened);
            let (token, count) = self.grant(step, id, name, waiter.mode);
            let (lock, mode) = (Arc::clone(name), waiter.mode);
            step.answer(id, LockOutput::Granted { lock, mode, token, count, ttl, session });
        }
    }

    pub(super) fn on_end_wait(&mut self, step: &mut Step, client: ClientId, serial: u64) {
        if self.wait_of(client).is_some_and(|wait| wait.serial == serial) {
            self.end_wait(step, client, WaitEnd::TimedOut, Some(Error::TimedOut));
        }
    }
}
