//! Releasing locks: at the holder's request, or when its session expires.

use super::table::{LockTable, Step};
use super::{Error, Fact, Hold, LockOutput, Mutant, Rule, Session, WaitEnd};
use crate::base::{ClientId, explain};
use std::sync::Arc;

impl LockTable {
    pub(super) fn on_release(
        &mut self,
        step: &mut Step,
        client: ClientId,
        name: &Arc<str>,
        token: Option<u64>,
    ) -> Result<LockOutput, Error> {
        // Only the holder may release a lock, and only with the right token. A late request or
        // another client's request must not free the current holder's lock.
        let mut hold = self.own_hold(client, name, token);
        if step.options.is(Mutant::ReleaseUnchecked) {
            hold = self.any_hold(client, name);
            explain::left_out(|| hold.is_ok() && self.own_hold(client, name, token).is_err());
        }
        let hold = hold.inspect_err(|_| explain::applied(Rule::RefuseRelease))?;
        // A client without a session has none to renew.
        let _ = self.renew_session(step, client);
        let left = hold.count - 1;
        self.release_hold(step, name, hold.client, left, Some(client));
        Ok(LockOutput::Released { lock: Arc::clone(name), left })
    }

    /// The client's hold on a lock, if its session is alive and the token is the hold's.
    fn own_hold(&self, client: ClientId, name: &str, token: Option<u64>) -> Result<Hold, Error> {
        if self.session(client).is_some_and(|session| session.expired) {
            return Err(Error::Expired);
        }
        let lock = self.lock(name).ok_or(Error::NotHeld)?;
        let holder = lock.holders.first().map_or(client, |hold| hold.client);
        let hold = *lock.hold_of(client).ok_or(Error::NotHolder { holder })?;
        match token {
            Some(token) if token != hold.token => Err(Error::OtherToken { token: hold.token }),
            _ => Ok(hold),
        }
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
        debug_assert!(left < lock.holders[place].count, "a release lowers the hold count");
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
            session.renewed == renewed || step.options.acts(Mutant::ExpiresDespiteRenewal)
        };
        let session = self.session(client).filter(|session| !session.expired);
        if session.filter(timed_out).is_some() {
            self.expire(step, client);
        } else {
            explain::applied(Rule::IgnoreOutdatedExpiry);
        }
    }

    /// Ends a session. The client stops waiting and loses its locks, which go to the next in their queues.
    pub(super) fn expire(&mut self, step: &mut Step, client: ClientId) {
        if !step.options.is(Mutant::ExpiredKeepsWaiting) {
            self.end_wait(step, client, WaitEnd::Expired, Some(Error::Expired));
        }
        explain::left_out(|| self.wait_of(client).is_some());
        step.state(Fact::Expired { client });
        let Some(session) = self.sessions.get_mut(&client) else { return };
        session.expired = true;
        for name in std::mem::take(&mut session.holds) {
            self.release_hold(step, &name, client, 0, None);
        }
    }
}
