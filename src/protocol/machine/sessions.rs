//! Client sessions, which keep a retried operation from running twice (Raft, section 8).

use super::traits::{Answer, StateMachine, Step};
use crate::base::{ClientId, RequestId};
use serde::Serialize;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The id of operations that no client has sent. They have no session and get no reply.
pub const INTERNAL: RequestId = RequestId { client: ClientId::MAX, serial: 0 };

/// A client's session: its latest operation and the output (Raft, section 8).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Session<O> {
    /// The client.
    pub client: ClientId,
    /// The serial number of its latest applied operation.
    pub serial: u64,
    /// The output of that operation; none while it waits.
    pub output: Option<O>,
}

impl<O: Clone> Session<O> {
    fn outcome_of_retry(&self, serial: u64) -> Option<Outcome<O>> {
        if serial != self.serial {
            return (serial < self.serial).then_some(Outcome::Stale);
        }
        Some(self.output.clone().map_or(Outcome::Later { again: true }, Outcome::Repeated))
    }
}

impl<O: Hash> Hash for Session<O> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.client, self.serial).hash(state);
        if let Some(output) = &self.output {
            output.hash(state);
        }
    }
}

/// The whole replicated state: the machine, and the sessions by which retries are recognised.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replicated<M: StateMachine> {
    /// The machine.
    pub machine: M,
    /// The sessions, ordered by client. They never end.
    pub sessions: Arc<Vec<Session<M::Output>>>,
}

impl<M: StateMachine> Default for Replicated<M> {
    fn default() -> Replicated<M> {
        Replicated { machine: M::default(), sessions: Arc::default() }
    }
}

/// The result of applying a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<O> {
    /// The machine has executed the command.
    New(O),
    /// The command is a retry. The machine had executed it before, with this output.
    Repeated(O),
    /// The command waits for its output.
    Later {
        /// The command is a retry.
        again: bool,
    },
    /// The machine has already executed a later operation of the same client, so nobody waits for
    /// it.
    Stale,
}

impl<M: StateMachine> Replicated<M> {
    /// The session of `client`.
    pub fn session(&self, client: ClientId) -> Option<&Session<M::Output>> {
        let place = self.place(client).ok()?;
        self.sessions.get(place)
    }

    /// The outcome of a request that is not newer than its client's session.
    #[cfg_attr(not(feature = "hunt"), allow(dead_code))] // not every protocol has sessions
    pub(crate) fn outcome_of_retry(&self, id: RequestId) -> Option<Outcome<M::Output>> {
        self.session(id.client)?.outcome_of_retry(id.serial)
    }

    fn place(&self, client: ClientId) -> Result<usize, usize> {
        // Clients are numbered from 0, so the place is usually the client's number.
        match self.sessions.get(client as usize) {
            Some(session) if session.client == client => Ok(client as usize),
            _ => self.sessions.binary_search_by_key(&client, |session| session.client),
        }
    }

    /// Applies a command, at most once for each serial number of a client if `once` is set (Raft,
    /// section 8). `step` then has the outputs for requests that have waited; their sessions
    /// keep them too.
    pub fn apply(
        &mut self,
        step: &mut Step<'_, M>,
        id: RequestId,
        op: &M::Op,
        once: bool,
    ) -> Outcome<M::Output> {
        // A keep-alive request may run twice, and does not replace the client's operation.
        let has_session = id != INTERNAL && !id.is_background();
        let place = self.place(id.client);
        if let (true, Ok(place)) = (once && has_session, place)
            && let Some(outcome) = self.sessions[place].outcome_of_retry(id.serial)
        {
            return outcome;
        }
        let outcome = match self.machine.apply(step, id, op) {
            Answer::Now(output) => {
                if has_session {
                    self.note(place, id, Some(output.clone()));
                }
                Outcome::New(output)
            }
            Answer::Later { noted } => {
                if has_session && noted {
                    self.note(place, id, None);
                }
                Outcome::Later { again: false }
            }
        };
        self.keep_answers(step);
        outcome
    }

    /// Writes a client's latest operation into its session, which is at `place` or begins there.
    fn note(&mut self, place: Result<usize, usize>, id: RequestId, output: Option<M::Output>) {
        let RequestId { client, serial } = id;
        let sessions = Arc::make_mut(&mut self.sessions);
        match place {
            Ok(place) => sessions[place] = Session { client, serial, output },
            Err(place) => sessions.insert(place, Session { client, serial, output }),
        }
    }

    /// Writes the outputs for requests that have waited into the sessions. A client that has made a
    /// later request no longer waits.
    fn keep_answers(&mut self, step: &Step<'_, M>) {
        for (id, output) in &step.answers {
            let place = self.place(id.client);
            let newer = place.is_ok_and(|place| self.sessions[place].serial > id.serial);
            if !newer {
                self.note(place, *id, Some(output.clone()));
            }
        }
    }
}
