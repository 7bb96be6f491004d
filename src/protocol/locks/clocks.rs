//! The leader's timeouts for sessions and for waiting requests.
//!
//! A timeout takes effect only through a log entry, so all replicas agree whatever their clocks
//! show. The leader counts from the moment when it received a client's request or first saw the
//! renewed session. That is never earlier than the moment from which the client counts. A new
//! leader gives every session its full time again, as etcd and Chubby do (Burrows, 2006, section
//! 2.9).
//!
//! An expiry has no effect if a renewal precedes it in the log. A retry of a waiting request only renews its session.

use super::mutant::ElectedAfter;
use super::{LockOp, LockTable, Mutant, Options, Rule, Session, Wait};
use crate::base::{ClientId, Micros, Schema, explain};
use serde::Serialize;
use std::collections::BTreeMap;

/// The leader's timers for the clients' sessions and waits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clocks {
    /// When the leader last checked for timeouts.
    checked: Micros,
    sessions: BTreeMap<ClientId, Timer>,
    waits: BTreeMap<ClientId, Timer>,
    mutant: ElectedAfter,
}

/// The timer of a session or of a waiting request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Timer {
    /// What started it: the entry that renewed the session, or the request's serial number.
    cause: u64,
    since: Micros,
    /// Whether the leader has proposed to end the session or the wait.
    proposed: bool,
}

impl Timer {
    /// Becomes a client's timer, unless the client has one for the same cause. Returns the timer.
    fn start(self, timers: &mut BTreeMap<ClientId, Timer>, client: ClientId) -> &mut Timer {
        let timer = timers.entry(client).or_insert(self);
        if timer.cause != self.cause {
            *timer = self;
        }
        timer
    }

    /// The timer has run out. Returns whether the leader has yet to propose the end.
    fn expire(&mut self) -> bool {
        !std::mem::replace(&mut self.proposed, true)
    }
}

/// Whether the session holds a lock or waits for one. Other sessions need no timeout.
fn needs_timeout(session: &Session) -> bool {
    !session.expired && (!session.holds.is_empty() || session.wait.is_some())
}

impl Clocks {
    /// The timers of a new leader whose log ends with entry `before`.
    pub(super) fn new(before: u64) -> Clocks {
        Clocks { mutant: ElectedAfter(before), ..Clocks::default() }
    }

    /// A waiting client has repeated its request. That restarts its session's timer without a log
    /// entry.
    pub(super) fn on_retry(&mut self, client: ClientId, now: Micros) {
        if let Some(timer) = self.sessions.get_mut(&client) {
            explain::applied(Rule::RestartLeaseOnRetry);
            timer.since = timer.since.max(now);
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
                explain::applied(Rule::ProposeExpiry);
                due.push(LockOp::Expire { client, renewed: session.renewed });
            }
            if let Some(wait) = &session.wait
                && self.should_end(client, wait, options)
            {
                explain::applied(Rule::ProposeEndOfWait);
                due.push(LockOp::EndWait { client, serial: wait.serial });
            }
        }
        if !due.is_empty() {
            explain::note("due", || &due);
        }
        due
    }

    /// What is left of a session's lease when the leader's clock shows `now`. The lease is whole
    /// until the leader's next check starts its timer.
    pub(super) fn lease_left(&self, client: ClientId, session: &Session, now: Micros) -> Micros {
        let timer = self.sessions.get(&client).filter(|timer| timer.cause == session.renewed);
        timer.map_or(session.ttl, |timer| (timer.since + session.ttl).since(now))
    }

    fn should_expire(&mut self, client: ClientId, session: &Session, options: &Options) -> bool {
        let (since, cause) = (self.checked, session.renewed);
        let is_new = !self.sessions.contains_key(&client);
        let timer = Timer { cause, since, proposed: false }.start(&mut self.sessions, client);
        // A new leader does not know how old a session is, so it must wait for the full time.
        let mut is_over = self.checked.since(timer.since) >= session.ttl;
        if options.is(Mutant::ExpiresAtOnce) {
            explain::left_out(|| !is_over && is_new && self.mutant.inherited(cause));
            is_over |= is_new && self.mutant.inherited(cause);
        }
        is_over && timer.expire()
    }

    fn should_end(&mut self, client: ClientId, wait: &Wait, options: &Options) -> bool {
        let (since, cause) = (self.checked, wait.serial);
        // A wait is replicated, but its timer is not. So a new leader must start the timer again.
        let timer = Timer { cause, since, proposed: false }.start(&mut self.waits, client);
        if options.is(Mutant::ForgetsWaits) {
            explain::left_out(|| !timer.proposed && self.mutant.inherited(wait.place.index));
            timer.proposed |= self.mutant.inherited(wait.place.index);
        }
        let waited = self.checked.since(timer.since);
        wait.timeout.is_some_and(|timeout| waited >= timeout) && timer.expire()
    }

    /// The deadlines, for a view.
    pub(super) fn dials(&self, table: &LockTable, now: Micros) -> Dials {
        let lease = |(client, timer): (&ClientId, &Timer)| {
            let session = table.session(*client).filter(|session| needs_timeout(session))?;
            Some(Dial { client: *client, until: timer.since + session.ttl })
        };
        let wait = |(client, timer): (&ClientId, &Timer)| {
            let timeout = table.wait_of(*client)?.timeout?;
            Some(Dial { client: *client, until: timer.since + timeout })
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
