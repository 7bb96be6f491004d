//! The part of the monitor that checks that no client waits longer than its timeout.
//!
//! Timeouts use the leader's clock, so the monitor reads that clock whenever the leader appends an
//! entry. The timeouts that the leader finds in one check are in the log before anything that it
//! proposes after the next check. If a client still waits when such a later entry is applied, the
//! leader has missed its timeout. A leader times a wait from its first check after the wait began
//! (see [`Clocks`]). A new leader starts again.
//!
//! [`Clocks`]: super::clocks::Clocks

use super::{Fact, LockOp};
use crate::base::{ClientId, Micros, NodeId, RequestId};
use std::collections::{BTreeMap, VecDeque};

/// How many requests of one client are remembered: a wait may outlast the client's timeout.
const REMEMBERED: u64 = 16;

/// What the monitor knows about the deadline of a wait.
#[derive(Clone, Copy, Debug)]
enum End {
    /// No leader has proposed anything since it began.
    Unseen,
    /// The leader knew about the wait at this time.
    Known(Micros),
    /// The deadline, by the leader's clock.
    At(Micros),
}

#[derive(Clone, Copy, Debug)]
struct Wait {
    serial: u64,
    timeout: Micros,
    end: End,
}

/// The waits with a timeout, and readings of the leader's clock.
#[derive(Clone, Debug, Default)]
pub(super) struct WaitTimeouts {
    /// The timeout of each request.
    asked: BTreeMap<(ClientId, u64), Micros>,
    waits: BTreeMap<ClientId, Wait>,
    /// The newest term, and its leader.
    leadership: (u64, NodeId),
    /// The times of the leader's last two checks, as far as its proposals show them.
    checks: [Micros; 2],
    /// The proposed entries, each with the time up to which earlier entries must cover all
    /// timeouts.
    proposed: VecDeque<(u64, Micros)>,
}

impl WaitTimeouts {
    /// A client sends a request for the first time.
    pub fn asked(&mut self, id: RequestId, op: &LockOp) {
        let RequestId { client, serial } = id;
        if let LockOp::Acquire(_, terms) = op
            && let Some(timeout) = terms.timeout
        {
            self.asked.insert((client, serial), timeout);
            let old = (client, 0)..(client, serial.saturating_sub(REMEMBERED));
            let old: Vec<_> = self.asked.range(old).map(|(id, _)| *id).collect();
            for id in old {
                self.asked.remove(&id);
            }
        }
    }

    /// Notes the start or the end of a wait.
    pub fn observe(&mut self, fact: &Fact) {
        match fact {
            Fact::Queued { client, serial, .. } => {
                if let Some(timeout) = self.asked.remove(&(*client, *serial)) {
                    let wait = Wait { serial: *serial, timeout, end: End::Unseen };
                    self.waits.insert(*client, wait);
                }
            }
            Fact::Granted { client, serial, .. } | Fact::WaitEnded { client, serial, .. } => {
                let ended = |wait: &Wait| wait.serial == *serial;
                if self.waits.get(client).is_some_and(ended) {
                    self.waits.remove(client);
                }
            }
            _ => {}
        }
    }

    /// A leader has appended an entry at time `now`. Its last check for timeouts was at `checked`.
    pub fn proposed(
        &mut self,
        leadership: (u64, NodeId),
        index: u64,
        now: Micros,
        checked: Micros,
    ) {
        if leadership.0 < self.leadership.0 {
            return;
        }
        // Earlier readings mean nothing for another leader, or for a clock that was set back.
        if leadership != self.leadership || checked < self.checks[0] {
            (self.leadership, self.checks) = (leadership, [checked, Micros::ZERO]);
            self.proposed.clear();
            self.waits.values_mut().for_each(|wait| wait.end = End::Unseen);
        }
        if checked > self.checks[0] {
            self.checks = [checked, self.checks[0]];
        }
        for wait in self.waits.values_mut() {
            wait.end = match wait.end {
                End::Unseen => End::Known(now),
                End::Known(since) if checked > since => End::At(checked + wait.timeout),
                end => end,
            };
        }
        if !self.waits.is_empty() {
            self.proposed.push_back((index, self.checks[1]));
        }
    }

    /// `node` applies entry `index`. Returns the requests that earlier entries should have ended,
    /// with their timeouts. It returns each request only once.
    pub fn overdue(&mut self, node: NodeId, index: u64) -> Vec<(RequestId, Micros)> {
        if node != self.leadership.1 {
            return Vec::new();
        }
        let mut found = Vec::new();
        while let Some(&(place, checked)) = self.proposed.front().filter(|it| it.0 <= index) {
            self.proposed.pop_front();
            if place < index {
                continue;
            }
            self.waits.retain(|client, wait| {
                let over = matches!(wait.end, End::At(end) if end <= checked);
                if over {
                    found.push((RequestId { client: *client, serial: wait.serial }, wait.timeout));
                }
                !over
            });
        }
        found
    }

    pub fn weight(&self) -> usize {
        self.asked.len() * 40 + self.waits.len() * 64 + self.proposed.len() * 16
    }
}
