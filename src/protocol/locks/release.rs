//! Releasing locks: at the holder's request, or when its session expires.

use super::table::{LockTable, Step};
use super::{Error, Fact, LockOp, LockOutput, Mutant, Session, WaitEnd};
use crate::base::{ClientId, RequestId};
use crate::protocol::machine::Answer;
use std::sync::Arc;

impl LockTable {
    pub(super) fn on_release(
        &mut self,
        step: &mut Step,
        client: ClientId,
        name: &Arc<str>,
        token: Option<u64>,
    ) -> Result<LockOutput, Error> {
        let unchecked = step.options.is(Mutant::ReleaseUnchecked);
        let expired = self.session(client).is_some_and(|session| session.expired);
        if expired && !unchecked {
            return Err(Error::Expired);
        }
        let lock = self.lock(name).ok_or(Error::NotHeld)?;
        let holder = lock.holders.first().map_or(client, |hold| hold.client);
        // Only the holder may release a lock, and only with the right token. A late request or
        // another client's request must not free the current holder's lock.
        let hold = match lock.hold_of(client) {
            Some(hold) => *hold,
            None if unchecked => *lock.hold_of(holder).ok_or(Error::NotHeld)?,
            None => return Err(Error::NotHolder { holder }),
        };
        if !unchecked && token.is_some_and(|token| token != hold.token) {
            return Err(Error::OtherToken { token: hold.token });
        }
        // With the mutant, the client may have no session.
        let _ = self.renew_session(step, client);
        let left = hold.count - 1;
        self.release_hold(step, name, hold.client, left, Some(client));
        Ok(LockOutput::Released { lock: Arc::clone(name), left })
    }

    /// Lowers a client's hold count to `left`. At zero, the lock goes to the next waiters.
    pub(super) fn release_hold(
        &mut self,
        step: &mut Step,
        name: &Arc<str>,
        client: ClientId,
        left: u32,
        by: Option<ClientId>,
    ) {
        let Some(lock) = self.locks.get_mut(name) else { return };
        let Ok(place) = lock.place_of(client) else { return };
        step.state(Fact::Released { lock: Arc::clone(name), client, left, by });
        if left > 0 {
            lock.holders[place].count = left;
            return;
        }
        lock.holders.remove(place);
        if let Some(session) = self.sessions.get_mut(&client) {
            session.holds.retain(|held| held != name);
        }
        self.grant_to_waiters(step, name);
    }

    /// A session has timed out at the leader. It expires only if nothing has renewed it since: the
    /// leader may not have applied a renewal that comes earlier in the log.
    pub(super) fn on_expire(&mut self, step: &mut Step, client: ClientId, renewed: u64) {
        let timed_out = |session: &&Session| {
            session.renewed == renewed || step.options.is(Mutant::ExpiresDespiteRenewal)
        };
        let session = self.session(client).filter(|session| !session.expired);
        if session.filter(timed_out).is_some() {
            self.expire(step, client);
        }
    }

    pub(super) fn expire(&mut self, step: &mut Step, client: ClientId) {
        if !step.options.is(Mutant::ExpiredKeepsWaiting) {
            self.end_wait(step, client, WaitEnd::Expired, Some(Error::Expired));
        }
        step.state(Fact::Expired { client });
        let Some(session) = self.sessions.get_mut(&client) else { return };
        session.expired = true;
        for name in std::mem::take(&mut session.holds) {
            self.release_hold(step, &name, client, 0, None);
        }
    }

    /// For the mutant: each replica first ends the sessions that are over by its own clock.
    pub(super) fn execute_by_own_clock(
        &mut self,
        step: &mut Step,
        id: RequestId,
        op: &LockOp,
    ) -> Answer<LockOutput> {
        let holders = self.sessions().filter(|(_, it)| !it.expired && !it.holds.is_empty());
        let due = holders.filter(|(client, it)| self.mutant.of(*client) + it.ttl < step.now);
        let mut due: Vec<ClientId> = due.map(|(client, _)| client).collect();
        due.sort_unstable();
        due.into_iter().for_each(|client| self.expire(step, client));
        let answer = self.execute(step, id, op);
        for (client, _) in self.sessions.iter().filter(|(_, it)| it.renewed == step.index) {
            self.mutant.note(*client, step.now);
        }
        answer
    }
}
