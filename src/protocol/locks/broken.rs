//! What mutants do in place of a rule. The correct lock manager calls none of it.

use super::table::{LockTable, Step};
use super::{Error, Hold, LockOp, LockOutput};
use crate::base::{ClientId, RequestId, explain};
use crate::protocol::machine::Answer;

impl LockTable {
    /// The hold that an unchecked release frees: the client's own, or else the first holder's.
    pub(super) fn any_hold(&self, client: ClientId, name: &str) -> Result<Hold, Error> {
        let lock = self.lock(name).ok_or(Error::NotHeld)?;
        lock.hold_of(client).or(lock.holders.first()).copied().ok_or(Error::NotHeld)
    }

    /// A cycle through `start`, but only one of two holders.
    pub(super) fn pair_from(&self, start: ClientId) -> Option<Vec<ClientId>> {
        let path = self.shortest_path(start)?;
        (path.len() <= 2 && self.is_waited_for(start)).then(|| self.with_waiters(&path))
    }

    /// A cycle through `start`, even if no queue shows that a client waits for `start`.
    pub(super) fn phantom_from(&self, start: ClientId) -> Option<Vec<ClientId>> {
        self.shortest_path(start).map(|path| self.with_waiters(&path))
    }

    /// Each replica first ends the sessions that are over by its own clock.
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
        explain::left_out(|| !due.is_empty());
        due.into_iter().for_each(|client| self.expire(step, client));
        let answer = self.execute(step, id, op);
        for (client, _) in self.sessions.iter().filter(|(_, it)| it.renewed == step.index) {
            self.mutant.note(*client, step.now);
        }
        answer
    }
}
