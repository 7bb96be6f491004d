//! The leader's timeouts for sessions and for waiting requests.
//!
//! A timeout takes effect only through a log entry, so all replicas agree whatever their clocks
//! show. The leader counts from the moment when it received a client's request or first saw the
//! renewed session. That is never earlier than the moment from which the client counts. A new
//! leader gives every session its full time again, as etcd and Chubby do (Burrows, 2006, section
//! 2.9).

use super::{LockOp, LockTable, Mutant, Options, Session};
use crate::base::{ClientId, Micros, Schema};
use serde::Serialize;
use std::collections::BTreeMap;

/// The leader's timers for the clients' sessions and waits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clocks {
    /// When the leader last checked for timeouts.
    checked: Micros,
    /// The last log entry when the leader was elected. Earlier leaders wrote the entries up to it.
    before: u64,
    sessions: BTreeMap<ClientId, SessionTimer>,
    waits: BTreeMap<ClientId, WaitTimer>,
}

/// The timer of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct SessionTimer {
    /// The entry that renewed it last.
    renewed: u64,
    /// When the leader last saw that the client is alive.
    at: Micros,
    /// Whether the leader has proposed to end the session.
    proposed: bool,
}

/// The timer of a waiting request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct WaitTimer {
    serial: u64,
    since: Micros,
    /// Whether the leader has proposed to end the wait.
    proposed: bool,
}

/// Whether the session holds a lock or waits for one. Other sessions need no timeout.
fn needs_timeout(session: &Session) -> bool {
    !session.expired && (!session.holds.is_empty() || session.wait.is_some())
}

impl Clocks {
    /// The timers of a new leader whose log ends with entry `before`.
    pub(super) fn new(before: u64) -> Clocks {
        Clocks { before, ..Clocks::default() }
    }

    /// A waiting client has repeated its request. That restarts its session's timer without a log
    /// entry.
    pub(super) fn on_retry(&mut self, client: ClientId, now: Micros) {
        if let Some(timer) = self.sessions.get_mut(&client) {
            timer.at = timer.at.max(now);
        }
    }

    /// When the leader last checked for timeouts; zero if it never did.
    pub(super) fn checked(&self) -> Micros {
        self.checked
    }

    /// The operations that end the sessions and waits that have timed out.
    pub(super) fn due(&mut self, table: &LockTable, options: &Options, now: Micros) -> Vec<LockOp> {
        let mut due = Vec::new();
        self.checked = now;
        let mut live: Vec<(ClientId, &Session)> =
            table.sessions().filter(|(_, session)| needs_timeout(session)).collect();
        live.sort_unstable_by_key(|(client, _)| *client);
        let lives = |client: &ClientId| table.session(*client).is_some_and(needs_timeout);
        self.sessions.retain(|client, _| lives(client));
        self.waits.retain(|client, _| table.wait_of(*client).is_some());
        for (client, session) in live {
            if self.should_expire(client, session, options) {
                due.push(LockOp::Expire { client, renewed: session.renewed });
            }
            due.extend(self.end_of_wait(client, session, options));
        }
        due
    }

    fn should_expire(&mut self, client: ClientId, session: &Session, options: &Options) -> bool {
        let now = self.checked;
        let renewed = session.renewed;
        let fresh = SessionTimer { renewed, at: now, proposed: false };
        let first = !self.sessions.contains_key(&client);
        let timer = self.sessions.entry(client).or_insert(fresh);
        if timer.renewed != renewed {
            *timer = fresh;
        }
        // A new leader does not know how old a session is, so it must wait for the full time.
        let inherited = first && renewed <= self.before;
        let expires_early = inherited && options.is(Mutant::ExpiresAtOnce);
        let over = expires_early || now.since(timer.at) >= session.ttl;
        let proposes = over && !timer.proposed;
        timer.proposed |= over;
        proposes
    }

    fn end_of_wait(
        &mut self,
        client: ClientId,
        session: &Session,
        options: &Options,
    ) -> Option<LockOp> {
        let now = self.checked;
        let wait = session.wait.as_ref()?;
        let serial = wait.serial;
        // A wait is replicated, but its timer is not. So a new leader must start the timer again.
        let inherited = wait.place.index <= self.before;
        let forgets = inherited && options.is(Mutant::ForgetsWaits);
        let fresh = WaitTimer { serial, since: now, proposed: forgets };
        let waits = self.waits.entry(client).or_insert(fresh);
        if waits.serial != serial {
            *waits = fresh;
        }
        if now.since(waits.since) < wait.timeout? {
            return None;
        }
        let proposes = !std::mem::replace(&mut waits.proposed, true);
        proposes.then_some(LockOp::EndWait { client, serial })
    }

    /// The deadlines, for a view.
    pub(super) fn dials(&self, table: &LockTable, now: Micros) -> Dials {
        let lease = |(client, timer): (&ClientId, &SessionTimer)| {
            let session = table.session(*client).filter(|session| needs_timeout(session))?;
            Some(Dial { client: *client, until: timer.at + session.ttl })
        };
        let wait = |(client, waits): (&ClientId, &WaitTimer)| {
            let timeout = table.wait_of(*client)?.timeout?;
            Some(Dial { client: *client, until: waits.since + timeout })
        };
        Dials {
            now,
            leases: self.sessions.iter().filter_map(lease).collect(),
            waits: self.waits.iter().filter_map(wait).collect(),
        }
    }
}

/// A leader's clock and its deadlines.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Schema)]
#[schemars(rename = "LockDials")]
pub struct Dials {
    /// The time of the leader's last input.
    #[serde(rename = "now_ms")]
    pub now: Micros,
    /// When each session expires, unless its client renews it.
    pub leases: Vec<Dial>,
    /// When each wait with a timeout ends.
    pub waits: Vec<Dial>,
}

/// A client's deadline, by the leader's clock.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "LockDial")]
pub struct Dial {
    /// The client.
    pub client: ClientId,
    /// The deadline.
    #[serde(rename = "until_ms")]
    pub until: Micros,
}
