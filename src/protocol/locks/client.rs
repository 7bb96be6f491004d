//! The client: which locks it believes it holds, and which request it sends next.
//!
//! A client counts its lease from the moment when it sent the request that renewed it, because the
//! service received that request later (Gray and Cheriton, *Leases*, 1989, section 2). It shortens
//! the lease by the assumed clock drift. When the lease may have ended, the client stops using its
//! locks and renews its session.

use super::{Error, LockOp, LockOutput, Mode, Mutant, Options, Terms};
use crate::base::{ClientId, ClientState, Draws, Micros, RequestId, Schema, explain};
use serde::Serialize;
use serde_json::json;
use std::sync::Arc;

/// What a client believes, if it believes that it holds a lock.
#[derive(Serialize, Schema)]
#[schemars(rename = "LockBelief")]
pub(super) struct Belief {
    client: ClientId,
    holds: Vec<BelievedHold>,
    /// The time until its clock shows the end of its lease.
    left_ms: f64,
    /// Whether it would still use its locks.
    trusts: bool,
    is_paused: bool,
}

#[derive(Serialize, Schema)]
#[schemars(inline)]
struct BelievedHold {
    lock: String,
    token: u64,
}

/// What a client keeps from one operation to the next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    /// The time on the client's clock.
    now: Micros,
    /// When the client began its last operation.
    lease_start: Micros,
    /// When the client stops trusting its lease.
    until: Micros,
    /// Whether the client checks its lease before it uses a lock.
    checks_lease: bool,
    drift_ppm: u32,
    /// The session to which the locks in `holds` belong.
    session: u64,
    holds: Vec<Held>,
    /// The error of the last operation, if the service refused it.
    refused: Option<Error>,
    /// The serial number of the keep-alive request whose response counts, and when it was sent.
    renewal: Option<(u64, Micros)>,
    /// Until when keep-alive requests have renewed the session.
    kept_until: Micros,
    /// Whether a refused release has left the client unsure which of its locks it still holds.
    is_unsure: bool,
}

/// A lock that the service has granted to the client.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Held {
    lock: Arc<str>,
    token: u64,
    count: u32,
    mode: Mode,
    /// How often the client has used the lock since the grant.
    used: u32,
    /// Whether a resource has notified the client of a newer token.
    is_outdated: bool,
}

impl Memory {
    /// The client reads its clock.
    pub(super) fn read_clock(
        &mut self,
        options: &Options,
        now: Micros,
        asks: bool,
        drift_ppm: u32,
    ) {
        self.now = now;
        // A lease counts from the request, not from the response (Gray and Cheriton, section 2).
        if asks || options.acts(Mutant::LeaseFromAnswer) {
            self.lease_start = now;
        }
        if let (Some((_, sent)), true) = (&mut self.renewal, options.is(Mutant::LeaseFromAnswer)) {
            *sent = now;
        }
        // The service may shorten the session of a client that holds nothing.
        if asks && self.holds.is_empty() {
            (self.renewal, self.kept_until) = (None, Micros::ZERO);
        }
        self.checks_lease = options.check_lease;
        self.drift_ppm = drift_ppm;
    }

    /// The service has renewed the session for `ttl`. If it is a new session, the client has lost
    /// all locks of the old one.
    fn renewed_for(&mut self, ttl: Micros, session: u64) {
        self.enter(session);
        self.until = self.kept_until.max(self.lease_start + ttl.less_drift(self.drift_ppm));
    }

    fn enter(&mut self, session: u64) {
        if self.session != session {
            self.holds.clear();
            (self.session, self.kept_until) = (session, Micros::ZERO);
        }
    }

    /// The keep-alive request of a client that holds a lock, or whose `open` operation waits for one.
    pub(super) fn keep_alive(&mut self, id: RequestId, open: Option<&LockOp>) -> Option<LockOp> {
        let may_hold = self.is_unsure || !self.holds.is_empty();
        let is_needed = may_hold || matches!(open, Some(LockOp::Acquire(..)));
        self.renewal = is_needed.then_some((id.serial, self.now));
        is_needed.then_some(LockOp::Renew)
    }

    /// The client receives the response to a keep-alive request.
    pub(super) fn on_kept_alive(&mut self, id: RequestId, output: &LockOutput) {
        let Some((_, sent)) = self.renewal.take_if(|(serial, _)| *serial == id.serial) else {
            return;
        };
        self.is_unsure &= matches!(output, LockOutput::Renewed { .. });
        match output {
            LockOutput::Renewed { ttl, session } => {
                self.enter(*session);
                self.kept_until = sent + ttl.less_drift(self.drift_ppm);
                self.until = self.until.max(self.kept_until);
            }
            _ if self.holds.is_empty() => return,
            _ => {
                explain::note("lost", || Vec::from_iter(self.holds.iter().map(|it| &*it.lock)));
                self.holds.clear();
            }
        }
        explain::note("kept_alive", || output);
        self.note_lease();
    }

    /// Whether the client considers its lease valid when its clock shows `now`.
    fn trusts_at(&self, now: Micros) -> bool {
        !self.checks_lease || now < self.until
    }

    /// The client receives a response.
    pub(super) fn on_response(&mut self, output: &LockOutput) {
        self.refused = None;
        match output {
            LockOutput::Granted { lock, mode, token, count, ttl, session } => {
                // The response to an earlier keep-alive request may be about an earlier session.
                if self.session != *session {
                    self.renewal = None;
                }
                self.renewed_for(*ttl, *session);
                self.holds.retain(|held| held.lock != *lock || held.token == *token);
                match self.holds.iter_mut().find(|held| held.lock == *lock) {
                    Some(held) => held.count = *count,
                    None => self.holds.push(Held {
                        lock: Arc::clone(lock),
                        token: *token,
                        count: *count,
                        mode: *mode,
                        used: 0,
                        is_outdated: false,
                    }),
                }
            }
            LockOutput::Released { lock, left } => {
                self.holds.retain(|held| held.lock != *lock || *left > 0);
                let held = self.holds.iter_mut().find(|held| held.lock == *lock);
                held.into_iter().for_each(|held| held.count = *left);
            }
            LockOutput::Renewed { ttl, session } => self.renewed_for(*ttl, *session),
            LockOutput::Written { token } => {
                let held = self.holds.iter_mut().find(|held| held.token == *token);
                held.into_iter().for_each(|held| held.used += 1);
            }
            LockOutput::Value { .. } => {
                self.holds.iter_mut().for_each(|held| held.used += 1);
            }
            LockOutput::Refused(error) => {
                match error {
                    // The token is outdated, so the client stops writing with it.
                    Error::OldToken { newest } => {
                        let late = self.holds.iter_mut().filter(|held| held.token < *newest);
                        for held in late {
                            held.used += 1;
                            held.is_outdated = true;
                        }
                    }
                    Error::Expired | Error::NoSession => self.holds.clear(),
                    Error::NotHeld | Error::NotHolder { .. } => {
                        self.is_unsure |= !self.holds.is_empty();
                        self.holds.clear();
                    }
                    _ => {}
                }
                self.refused = Some(error.clone());
            }
            LockOutput::Lock(_) | LockOutput::Noted => {}
        }
        self.note_lease();
    }

    fn note_lease(&self) {
        explain::note("lease", || {
            let tokens: Vec<u64> = self.holds.iter().map(|held| held.token).collect();
            json!({ "tokens": tokens, "left_ms": self.until.as_ms() - self.now.as_ms() })
        });
    }

    /// What a client believes now, unless it believes that it holds nothing. `left_ms` is in true
    /// time. A paused client cannot look at its clock, so it goes on trusting its lease.
    pub(super) fn belief_of(client: &ClientState<'_, Memory>) -> Option<Belief> {
        let memory = client.memory;
        let holds = memory.holds.iter().filter(|held| !held.is_outdated);
        let holds =
            holds.map(|held| BelievedHold { lock: held.lock.to_string(), token: held.token });
        let pace = 1.0 + f64::from(client.drift_ppm) / 1e6;
        let belief = Belief {
            client: client.id,
            holds: holds.collect(),
            left_ms: memory.until.since(client.clock).as_ms() / pace,
            trusts: client.is_paused || memory.trusts_at(client.clock),
            is_paused: client.is_paused,
        };
        (!belief.holds.is_empty()).then_some(belief)
    }

    /// The lease that the client relies on for `op`, if there is one.
    pub(super) fn stamp(&self, op: Option<&LockOp>) -> Stamp {
        let held = match op {
            Some(LockOp::Write(_, token, _) | LockOp::Release(_, Some(token))) => {
                self.holds.iter().find(|held| held.token == *token)
            }
            Some(LockOp::Renew) => self.holds.first(),
            _ => None,
        };
        let trusted = held.filter(|_| self.checks_lease && self.now < self.until);
        Stamp { trusts: trusted.map(|held| (held.token, self.until)) }
    }

    fn held(&self, lock: &str) -> Option<&Held> {
        self.holds.iter().find(|held| &*held.lock == lock)
    }
}

/// What a client sends along with a request. Only the monitor reads it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stamp {
    /// The token of the lease that the client trusts, and the end of that lease by the client's
    /// clock.
    pub trusts: Option<(u64, Micros)>,
}

/// Names of the workloads, in order.
pub(super) const WORKLOADS: &[&str] = &[
    "handover",
    "herd",
    "transfer",
    "reentrant",
    "readers_and_writers",
    "idle_holder",
    "own_lock",
    "impatient",
];

/// How often the idle holder renews its session before it releases its lock.
const IDLE_RENEWALS: u64 = 12;

/// The `n`-th operation of `client`. It depends on the responses so far.
pub(super) fn workload(
    workload: usize,
    memory: &Memory,
    client: ClientId,
    n: u64,
    rng: &mut Draws,
) -> LockOp {
    // A client that may have lost its lease renews its session first.
    if !memory.holds.is_empty() && !memory.trusts_at(memory.now) {
        return LockOp::Renew;
    }
    let value = (n as i64).saturating_mul(1_000).saturating_add(i64::from(client % 1_000));
    match workload {
        1 => use_lock(memory, "a", Mode::Exclusive, 0, value),
        2 => transfer(memory, client, value, rng),
        3 => reentrant(memory, value),
        4 if !client.is_multiple_of(4) => use_lock(memory, "a", Mode::Shared, 1, value),
        5 => idle_holder(memory, client, n, value),
        7 => impatient(memory, client, n, value, rng),
        6 => use_lock(memory, &format!("lock-{client}"), Mode::Exclusive, 0, value),
        _ => use_lock(memory, "a", Mode::Exclusive, 1, value),
    }
}

fn acquire(lock: &str, mode: Mode) -> LockOp {
    LockOp::Acquire(lock.into(), Terms { mode, ..Terms::default() })
}

/// Acquires a lock, uses its resource `uses` times, and releases the lock.
fn use_lock(memory: &Memory, lock: &str, mode: Mode, uses: u32, value: i64) -> LockOp {
    match memory.held(lock) {
        None => acquire(lock, mode),
        Some(held) if held.used < uses => match held.mode {
            Mode::Exclusive => LockOp::Write(lock.into(), held.token, value),
            Mode::Shared => LockOp::Read(lock.into()),
        },
        Some(held) => LockOp::Release(lock.into(), Some(held.token)),
    }
}

/// Acquires two of three locks, writes to both resources, and releases the locks. Every second
/// client acquires them in the opposite order. The victim of a deadlock releases its locks and
/// starts again.
fn transfer(memory: &Memory, client: ClientId, value: i64, rng: &mut Draws) -> LockOp {
    const NAMES: [&str; 3] = ["a", "b", "c"];
    let given_up =
        matches!(memory.refused, Some(Error::Deadlock(_) | Error::TimedOut | Error::Busy));
    let release = |held: &Held| LockOp::Release(Arc::clone(&held.lock), Some(held.token));
    match &memory.holds[..] {
        [.., last] if given_up => release(last),
        [_, .., last] => match memory.holds.iter().find(|held| held.used == 0) {
            Some(held) => LockOp::Write(Arc::clone(&held.lock), held.token, value),
            None => release(last),
        },
        [held] if held.used > 0 => release(held),
        [held] => {
            let place = NAMES.iter().position(|name| **name == *held.lock).unwrap_or(0);
            let step = if client.is_multiple_of(2) { 1 } else { 2 };
            acquire(NAMES[(place + step) % 3], Mode::Exclusive)
        }
        [] => acquire(NAMES[rng.between(0, 2) as usize], Mode::Exclusive),
    }
}

/// Acquires a lock three times, as nested calls do, and releases it three times.
fn reentrant(memory: &Memory, value: i64) -> LockOp {
    match memory.held("a") {
        None => acquire("a", Mode::Exclusive),
        Some(held) if held.used == 0 && held.count < 3 => acquire("a", Mode::Exclusive),
        Some(held) if held.used == 0 => LockOp::Write("a".into(), held.token, value),
        Some(held) => LockOp::Release("a".into(), Some(held.token)),
    }
}

/// Client 0 keeps the lock and only renews its session for a while. Then it writes and releases the
/// lock. The other clients take turns.
fn idle_holder(memory: &Memory, client: ClientId, n: u64, value: i64) -> LockOp {
    match memory.held("a") {
        Some(held) if client == 0 && held.used == 0 && !n.is_multiple_of(IDLE_RENEWALS) => {
            LockOp::Renew
        }
        _ => use_lock(memory, "a", Mode::Exclusive, 1, value),
    }
}

/// Like [`idle_holder`], but the other clients wait with a timeout.
fn impatient(memory: &Memory, client: ClientId, n: u64, value: i64, rng: &mut Draws) -> LockOp {
    match idle_holder(memory, client, n, value) {
        LockOp::Acquire(lock, terms) if client != 0 => {
            let timeout = Some(Micros::from_ms(rng.between(1, 6) * 100));
            LockOp::Acquire(lock, Terms { timeout, ..terms })
        }
        other => other,
    }
}
