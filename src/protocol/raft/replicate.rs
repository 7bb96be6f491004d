//! How a leader sends its log to the other nodes (section 5.3).
//!
//! A snapshot travels in one message, and messages on a link keep their order. So its receiver may hear no heartbeat for
//! longer than an election timeout, and the leader no response. From format version 4 on, these rules allow for that:
//!
//! - A node's links share its bandwidth (`sim/uplink.rs`), so the other followers still get their heartbeats.
//! - The leader sends a snapshot only to a follower that has just responded. That follower has seen the commit index, so
//!   it knows that it is behind.
//! - A follower that is far behind asks for pre-votes first (`candidate.rs`). It cannot win, so its term stays, and it
//!   accepts the snapshot.
//! - The leader repeats a snapshot only if later heartbeats get responses. Silence may mean that the snapshot is slow.
//! - The leader keeps up to 100,000 replaced entries in memory, so that followers can return to the log after a snapshot.
//!   On disk, the log still begins where the snapshot ends.

use super::leader_state::Leader;
use super::peer::{Mode, Peer};
use super::{Append, Batch, Disk, Log, Message, Options, Position, Raft, Reply};
use crate::base::{Effects, Micros};
use crate::protocol::machine::StateMachine;
use std::sync::Arc;

/// So many entries travel about as fast as a heartbeat.
pub(super) const FEW_ENTRIES: u64 = 64;

/// The most entries that a leader keeps for its followers after a snapshot has replaced them.
const KEPT_MAX: u64 = 100_000;

/// The parts of a node that its leader role reads when it sends messages.
pub(super) struct NodeParts<'a, M: StateMachine> {
    pub disk: &'a Disk<M>,
    pub commit: u64,
    pub options: &'a Options<M::Options>,
    pub now: Micros,
    pub adapts_to_slow_links: bool,
}

impl<M: StateMachine> Leader<M> {
    /// Sends a peer the entries that it lacks (section 5.3). While the leader does not know where their logs
    /// agree, it probes with one message at a time. After that, it sends as many as the window allows. With
    /// `force` it sends at least a heartbeat.
    pub(super) fn send_entries(
        &mut self,
        place: usize,
        parts: &NodeParts<M>,
        mut force: bool,
        out: &mut Effects<Raft<M>>,
    ) {
        let last = parts.disk.log.last_index();
        let window = parts.options.window as usize;
        let timeout = parts.options.election_timeout[1];
        loop {
            let peer = &mut self.peers[place];
            let room = match peer.mode {
                Mode::Snapshot { .. } if !force => return,
                Mode::Snapshot { sent, .. } => return self.await_snapshot(place, sent, parts, out),
                Mode::Probe { waiting } => force || !waiting,
                Mode::Replicate => peer.in_flight.len() < window,
            };
            let new = room && peer.next <= last;
            if !new && !force {
                return;
            }
            debug_assert!(peer.next > peer.matched, "nextIndex is above matchIndex");
            let index = peer.next - 1;
            let log = if index < self.kept.last_index() { &self.kept } else { &parts.disk.log };
            let Some(term) = log.term_at(index) else {
                // A snapshot for a node that is down would only block its link.
                if !parts.adapts_to_slow_links || !peer.is_silent(parts.now, timeout) {
                    self.send_snapshot(place, parts, out);
                } else if force {
                    self.send_heartbeat(place, parts, out);
                }
                return;
            };
            let mut count = u64::from(parts.options.batch);
            if parts.adapts_to_slow_links && peer.mode != Mode::Replicate {
                // Each heartbeat repeats a probe, so a large one would fill the link.
                count = count.min(FEW_ENTRIES);
            }
            let to = if new { log.last_index().min(index.saturating_add(count)) } else { index };
            // After a probe the leader waits for the response. Otherwise it assumes that the entries arrive.
            match &mut peer.mode {
                Mode::Probe { waiting } => *waiting = true,
                _ if new => {
                    peer.in_flight.push_back(to);
                    peer.next = to + 1;
                }
                _ => {}
            }
            let (node, probing) = (peer.node, peer.mode != Mode::Replicate);
            let entries = Self::batch(&mut self.cache, log, index + 1, to);
            out.send(node, self.append(Position { term, index }, entries, parts));
            if probing {
                return;
            }
            force = false;
        }
    }

    fn batch(
        cache: &mut (u64, u64, Batch<M::Op>),
        log: &Log<M::Op>,
        from: u64,
        to: u64,
    ) -> Batch<M::Op> {
        if from > to {
            return Batch::EMPTY;
        }
        // A leader's own log only grows (section 5.3), so these entries stay the same.
        if (cache.0, cache.1) != (from, to) {
            let entries = log.entries(from, to).map(Arc::clone).collect();
            *cache = (from, to, entries);
        }
        cache.2.clone()
    }

    fn append(&self, prev: Position, entries: Batch<M::Op>, parts: &NodeParts<M>) -> Message<M> {
        let (term, round) = (parts.disk.term, self.rounds.token(parts.options.mutant));
        Message::AppendEntries(Append { term, round, prev, commit: parts.commit, entries })
    }

    /// A heartbeat is due for a peer that was `sent` a snapshot. The snapshot is lost if the peer responds to
    /// heartbeats an election timeout later. While the peer is silent, the snapshot may just be slow.
    fn await_snapshot(
        &mut self,
        place: usize,
        sent: Micros,
        parts: &NodeParts<M>,
        out: &mut Effects<Raft<M>>,
    ) {
        let heard =
            self.peers[place].heard.filter(|_| parts.adapts_to_slow_links).unwrap_or(parts.now);
        if heard.since(sent) >= parts.options.election_timeout[1] {
            self.send_snapshot(place, parts, out);
        } else {
            self.send_heartbeat(place, parts, out);
        }
    }

    /// Sends a heartbeat that fits every log.
    fn send_heartbeat(&self, place: usize, parts: &NodeParts<M>, out: &mut Effects<Raft<M>>) {
        out.send(self.peers[place].node, self.append(Position::default(), Batch::EMPTY, parts));
    }

    /// A snapshot is about to replace the entries up to `end`. Keeps those that a follower needs, if it responds or gets a
    /// snapshot. Under load, a distant follower would otherwise need one snapshot after another.
    pub(super) fn keep_needed_entries(&mut self, end: u64, parts: &NodeParts<M>) {
        let has = |peer: &Peer| match peer.mode {
            Mode::Snapshot { index, .. } => index,
            _ if peer.is_silent(parts.now, parts.options.election_timeout[1]) => end,
            _ => peer.matched,
        };
        let unneeded = self.peers.iter().map(has).fold(end, u64::min);
        let log = &parts.disk.log;
        let index = unneeded.max(log.base().index);
        let (Some(term), Some(chain)) = (log.term_at(index), log.chain_at(index)) else { return };
        if self.kept.last_index() != index {
            self.kept = Log::after(Position { term, index }, chain);
        }
        for entry in log.entries(index + 1, end) {
            self.kept.push(Arc::clone(entry));
        }
        self.kept.compact(unneeded.max(end.saturating_sub(KEPT_MAX)));
    }

    /// Sends the snapshot, because the log no longer has the entries that the peer needs (section 7).
    fn send_snapshot(&mut self, place: usize, parts: &NodeParts<M>, out: &mut Effects<Raft<M>>) {
        let Some(snapshot) = &parts.disk.snapshot else { return };
        let peer = &mut self.peers[place];
        peer.in_flight.clear();
        peer.mode = Mode::Snapshot { index: snapshot.last.index, sent: parts.now };
        let message =
            Message::InstallSnapshot { term: parts.disk.term, snapshot: Arc::clone(snapshot) };
        out.send(peer.node, message);
    }

    /// The node is no longer the leader. It redirects clients that wait for a read or a transfer. It
    /// does not redirect clients that wait for a log entry, because the entry may still be committed.
    ///
    /// The node does not know its successor. But if it has asked a node to take over, it sends the
    /// client of the transfer there (thesis, 3.10).
    pub(super) fn step_down(self, out: &mut Effects<Raft<M>>) {
        for read in self.reads {
            out.reply(read.id, Reply::NotLeader(None));
        }
        if let Some(transfer) = self.transfer {
            out.reply(transfer.request, Reply::NotLeader(transfer.sent.then_some(transfer.to)));
        }
    }
}
