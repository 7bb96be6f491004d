//! The leader's record of one follower: how far its log matches, and what to send next (section 5.3).

use super::log::{Log, Position};
use crate::base::{Micros, NodeId};
use std::collections::VecDeque;
use std::hash::Hash;

/// How the leader sends entries to a follower (the states of etcd's progress tracker).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Mode {
    /// The leader does not know how far the logs match. It sends one append at a time, until one is accepted.
    Probe {
        /// An append is in flight. The next heartbeat sends another one in case it was lost.
        waiting: bool,
    },
    /// The logs match: appends follow each other without waiting for responses (thesis, 10.2.1).
    Replicate,
    /// The follower needs entries that the leader has removed from its log. A snapshot is in flight (section 7).
    Snapshot {
        /// The last entry of that snapshot.
        index: u64,
        /// When the leader sent the snapshot.
        sent: Micros,
    },
}

impl Default for Mode {
    fn default() -> Mode {
        Mode::Probe { waiting: false }
    }
}

/// What the leader knows about another node.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Peer {
    pub node: NodeId,
    /// Figure 2's nextIndex. It is above `matched`, unless a snapshot is in flight.
    pub next: u64,
    /// Figure 2's matchIndex.
    pub matched: u64,
    /// The commit index that the node is known to have. Needed while a node leaves the cluster.
    pub commit: u64,
    pub mode: Mode,
    /// The last index of each append in flight, oldest first; no more of them than the window.
    pub in_flight: VecDeque<u64>,
    /// When the leader received its last response.
    pub heard: Option<Micros>,
    /// When the follower last accepted an append or a snapshot. At first, when this record was made.
    accepted: Micros,
    /// The follower has responded since the last quorum check.
    pub active: bool,
    /// The follower has confirmed the current round (thesis, 6.4).
    pub confirmed: bool,
    /// The follower votes in the configuration, or in the new one while the configuration is joint.
    pub voter: bool,
    /// The follower votes in the old configuration while the configuration is joint.
    pub outgoing: bool,
    /// While the node leaves: a round, and a commit index that all appends carry from that round on.
    pub farewell: Option<(u64, u64)>,
    pub joining: Joining,
}

/// How a learner that is to get a vote catches up (thesis, 4.2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Joining {
    /// The last entry of the current round of catching up, and when that round began.
    round: Option<(u64, Micros)>,
    /// How many entries the learner lacked when the current period began, and when that was.
    pub period: Option<(u64, Micros)>,
}

impl Peer {
    pub(super) fn new(node: NodeId, next: u64, now: Micros) -> Peer {
        Peer { node, next, accepted: now, active: true, ..Peer::default() }
    }

    /// Whether the leader has waited for a response for `timeout`.
    pub(super) fn is_silent(&self, now: Micros, timeout: Micros) -> bool {
        now.since(self.heard.unwrap_or(self.accepted)) >= timeout
    }

    /// Thesis, 4.2.1: in each round, the learner gets the entries up to `last` that the leader had at
    /// the round's start. Returns whether a round has ended within `timeout`. After a slower one, the next begins.
    pub(super) fn ends_quick_round(&mut self, last: u64, now: Micros, timeout: Micros) -> bool {
        match self.joining.round {
            Some((end, _)) if self.matched < end => {}
            Some((_, began)) if now.since(began) < timeout => return true,
            _ => self.joining.round = Some((last, now)),
        }
        false
    }

    fn probe_from(&mut self, next: u64) {
        self.next = next.max(self.matched.saturating_add(1));
        self.mode = Mode::Probe { waiting: false };
        self.in_flight.clear();
    }

    /// Notes how much the follower knows to be committed, after it has accepted an append of `round`.
    /// `commit` is the commit index at the start of that round, if the round is the current one.
    #[inline]
    pub(super) fn note_commit(&mut self, round: u64, commit: Option<u64>, matched: u64) {
        if let Some(commit) = commit {
            // Every append of this round carries at least the commit index of its start.
            self.commit = self.commit.max(commit.min(matched));
        }
        // The response of a distant node comes when later rounds have begun.
        if let Some((_, commit)) = self.farewell.take_if(|(from, _)| *from <= round) {
            self.commit = self.commit.max(commit.min(matched));
        }
    }

    /// The follower has accepted an append, so its log matches up to `matched`.
    pub(super) fn on_accepted(&mut self, matched: u64, now: Micros) {
        self.accepted = now;
        self.matched = self.matched.max(matched);
        match self.mode {
            Mode::Snapshot { index, .. } if self.matched < index => return,
            // A response to an append from before the probe does not show where to continue.
            Mode::Probe { .. } if matched.saturating_add(1) < self.next => {
                self.next = self.next.max(self.matched.saturating_add(1));
                return;
            }
            Mode::Replicate => {}
            Mode::Probe { .. } | Mode::Snapshot { .. } => {
                self.mode = Mode::Replicate;
                self.in_flight.clear();
                self.next = self.matched.saturating_add(1);
            }
        }
        self.next = self.next.max(self.matched.saturating_add(1));
        while self.in_flight.front().is_some_and(|to| *to <= matched) {
            self.in_flight.pop_front();
        }
    }

    /// The follower has refused the append after entry `prev`, and its log ends at `last`. That may contradict what it has
    /// acknowledged, in two ways:
    ///
    /// - Its log ends before `matched`.
    /// - Its log is long enough, but has another entry at `matched`. Say that it has acknowledged entry 2 of term 2, and
    ///   loses its disk. Then a deposed leader reaches it first, and gives it three entries of term 1.
    ///
    /// Such a response is usually just late. But if the follower has sent only refusals for `timeout`, it has lost its
    /// disk. The leader then forgets the acknowledgements, and searches again for the place where the logs match.
    ///
    /// The paper assumes that disks survive, so its matchIndex never decreases. Such a follower would
    /// then never catch up under this leader, even if an operator removed it and added it again.
    pub(super) fn check_for_lost_log(&mut self, prev: u64, last: u64, timeout: Micros) {
        let lacks_matched = last < self.matched || prev == self.matched;
        let only_refuses = self.heard.is_some_and(|heard| heard.since(self.accepted) >= timeout);
        if lacks_matched && only_refuses {
            let next = last.min(self.matched) + 1;
            (self.matched, self.commit) = (0, 0);
            self.probe_from(next);
        }
    }

    /// The follower has refused an append, because its log lacks the entry at `prev` or has another
    /// one (section 5.3: "the leader decrements nextIndex and retries").
    /// Returns false for an outdated response.
    pub(super) fn on_refused<O: Clone + Hash>(
        &mut self,
        (prev, last, conflict): (u64, u64, Position),
        log: &Log<O>,
        fast: bool,
    ) -> bool {
        match self.mode {
            // An earlier append was lost or overtaken. The logs match up to `matched`.
            Mode::Replicate if prev > self.matched => {
                self.probe_from(self.matched.saturating_add(1));
            }
            Mode::Probe { .. } if prev > self.matched && prev.saturating_add(1) == self.next => {
                // End of section 5.3: step over the whole conflicting term, or to the end of a
                // log that is too short.
                let next = if !fast {
                    prev
                } else if conflict.index > 0 {
                    match log.last_up_to_term(conflict.term, prev) {
                        Some(own) if log.term_at(own) == Some(conflict.term) => own + 1,
                        _ => conflict.index,
                    }
                } else {
                    last.saturating_add(1)
                };
                self.probe_from(next.clamp(1, prev));
            }
            _ => return false,
        }
        true
    }
}
