//! Raft nodes on which nothing happens by itself.

pub use crate::common::desk::{DeskOf, EnvelopeOf, get, node, put};
use std::sync::Arc;
use synod::base::Core;
use synod::protocol::machine::KvOp;
use synod::protocol::raft::{Append, Ask, Entry, KvRaft, Options, Payload, Position, Timer};

pub type Message = <KvRaft as Core>::Message;
pub type Envelope = EnvelopeOf<KvRaft>;
pub type Desk = DeskOf<KvRaft>;

/// The defaults, where every node takes vote requests even while it hears a leader.
pub fn unprotected() -> Options {
    Options { protect_leader: false, ..Options::default() }
}

impl DeskOf<KvRaft> {
    /// Lets an election timeout pass in which nobody hears a leader.
    pub fn wait(&mut self) {
        self.pass_time(self.options.election_timeout[1]);
    }

    /// Makes a node the leader, and delivers all messages.
    pub fn elect(&mut self, id: usize) {
        self.wait();
        self.fire(id, Timer::Election);
        self.deliver_all();
        assert!(self.cores[id].is_leader(), "node {id} is not elected");
    }

    /// The terms of a node's log, entry by entry.
    pub fn terms(&self, id: usize) -> Vec<u64> {
        let log = self.cores[id].log();
        (1..=log.last_index()).filter_map(|index| log.term_at(index)).collect()
    }

    /// Gives a node a log of entries of those terms, as their leaders would have.
    pub fn give_log(&mut self, id: usize, leader: usize, terms: &[u64]) {
        if let Some(term) = terms.last() {
            let message = append(*term, Position::default(), 0, &entries(terms));
            self.hand(leader, id, message);
            assert_eq!(self.terms(id), terms);
        }
    }
}

/// Empty entries of those terms.
pub fn entries(terms: &[u64]) -> Vec<Arc<Entry<KvOp>>> {
    terms.iter().map(|term| Arc::new(Entry::new(*term, Payload::Noop))).collect()
}

pub fn at(term: u64, index: u64) -> Position {
    Position { term, index }
}

pub fn append(term: u64, prev: Position, commit: u64, entries: &[Arc<Entry<KvOp>>]) -> Message {
    let entries = entries.iter().cloned().collect();
    Message::AppendEntries(Append { term, round: 0, prev, commit, entries })
}

pub fn ask_vote(term: u64, last: Position) -> Message {
    Message::RequestVote(Ask { term, last, transfer: false })
}

/// Whether the one answer is a vote granted.
pub fn granted(envelopes: &[Envelope]) -> bool {
    matches!(envelopes, [(_, _, Message::RequestVoteReply(vote))] if vote.granted)
}
