//! What nodes send each other: figure 2's three calls, PreVote and TimeoutNow of the thesis.

use super::{Config, Entry, Payload, Position};
use crate::base::wiring::described_kinds;
use crate::base::words::{first_of, flag, unless_zero};
use crate::base::{
    DescribeMessages, Display, Draws, HashAs, NodeId, Schema, SerializeAs, Wire, schema,
};
use crate::protocol::machine::{Replicated, StateMachine};
use crate::protocol::validate::{NUMBER_MAX, Validity, ensure};
use serde::{Deserialize, Serialize};
use std::fmt::Display;
use std::sync::Arc;

/// The most entries that a message may carry.
pub(super) const BATCH_MAX: usize = 10_000;

/// A message between nodes. Copies share its large parts.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeMessages, Schema, Display)]
#[schemars(rename = "RaftMessage", bound = "M: StateMachine")]
#[serde(untagged, bound = "")]
pub enum Message<M: StateMachine> {
    /// A node asks whether it could win an election.
    ///
    /// Asked before the term is raised (thesis, section 9.6).
    #[describe("pre-vote request")]
    #[display("PreVote {_0}")]
    PreVote(Ask),
    /// The node says whether it would vote for the sender.
    #[describe("pre-vote", reply)]
    #[display("PreVoteReply {_0}")]
    PreVoteReply(Vote),
    /// A candidate asks for a vote.
    ///
    /// Section 5.2.
    #[describe("vote request")]
    #[display("RequestVote {_0}")]
    RequestVote(Ask),
    /// The node votes for the candidate, or refuses.
    #[describe("vote", reply)]
    #[display("RequestVoteReply {_0}")]
    RequestVoteReply(Vote),
    /// The leader sends entries of its log. Without entries, this is a heartbeat.
    ///
    /// Section 5.3.
    #[describe("append")]
    #[display("AppendEntries {_0}")]
    AppendEntries(Append<M::Op>),
    /// The follower says whether the entries fit its log.
    #[describe("append response", reply)]
    #[display("AppendEntriesReply {_0}")]
    AppendEntriesReply(AppendReply),
    /// The leader sends its state, because it no longer has the old entries.
    ///
    /// Section 7.
    #[describe("snapshot")]
    #[display("InstallSnapshot term={term} last={}", snapshot.last)]
    InstallSnapshot {
        /// The leader's term.
        term: u64,
        /// The whole snapshot.
        snapshot: Arc<Snapshot<M>>,
    },
    /// The follower has received the snapshot.
    #[describe("snapshot response", reply)]
    #[display("InstallSnapshotReply term={term} matched={matched}")]
    InstallSnapshotReply {
        /// The follower's term.
        term: u64,
        /// The last index at which the follower's log is known to match the leader's.
        matched: u64,
    },
    /// The leader hands over its leadership: the receiver starts an election at once.
    ///
    /// Thesis, section 3.10.
    #[describe("time out now")]
    #[display("TimeoutNow term={term}")]
    TimeoutNow {
        /// The leader's term.
        term: u64,
    },
}

/// A candidate's request for a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[display("term={term} last={last}{}", flag(*transfer, "transfer"))]
pub struct Ask {
    /// The candidate's term; in a PreVote the one it would campaign in.
    pub term: u64,
    /// Where the candidate's log ends (section 5.4.1).
    pub last: Position,
    /// The leader itself asked for this election, so voters do not protect it (thesis, 4.2.3).
    pub transfer: bool,
}

/// A voter's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[display("term={term} {}", if *granted { "granted" } else { "refused" })]
pub struct Vote {
    /// The voter's term; in a granted PreVote the term that was asked for.
    pub term: u64,
    /// Whether the candidate has the vote.
    pub granted: bool,
}

/// A leader's entries, or its heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema, Display)]
#[schemars(bound = "")]
#[serde(bound = "O: Display")]
#[display("term={term} prev={prev} commit={commit} entries={}{}",
    self.numbered(), unless_zero("round", *round))]
pub struct Append<O> {
    /// The leader's term.
    pub term: u64,
    /// The leader's newest round of confirming its leadership (thesis, 6.4).
    pub round: u64,
    /// The entry before the new ones, which the follower must have.
    pub prev: Position,
    /// The leader's commit index.
    pub commit: u64,
    /// The entries.
    pub entries: Batch<O>,
}

/// A follower's answer to entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[display("term={term} {result}{}", unless_zero("round", *round))]
pub struct AppendReply {
    /// The follower's term.
    pub term: u64,
    /// The round of the append that is answered.
    pub round: u64,
    /// Whether the follower accepted the entries.
    pub result: AppendResult,
}

/// Whether a follower accepted entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[serde(rename_all = "snake_case")]
pub enum AppendResult {
    /// The follower's log is the leader's up to an index.
    #[display("matched={matched}")]
    Accepted {
        /// That index: the last entry of the append.
        matched: u64,
    },
    /// The term was old, or the entry before the new ones is not there.
    #[display(if conflict.index == 0, "refused prev={prev} last={last}")]
    #[display("refused prev={prev} last={last} conflict={conflict}")]
    Refused {
        /// Index of the entry that was looked for.
        prev: u64,
        /// Where the follower's log ends.
        last: u64,
        /// The first entry of the conflicting term at `prev` (end of section 5.3). 0/0 if there is
        /// no conflict, or without fast log repair.
        conflict: Position,
    },
}

/// Entries that several messages share.
#[derive(Clone, Debug, PartialEq, Eq, HashAs, SerializeAs)]
#[hash(self.as_slice())]
#[json(self.as_slice())]
#[json_bound(O: Display)]
pub struct Batch<O>(Option<Arc<[Arc<Entry<O>>]>>);

impl<O> Batch<O> {
    /// No entries: no allocation.
    pub const EMPTY: Batch<O> = Batch(None);

    /// The entries in order.
    pub fn as_slice(&self) -> &[Arc<Entry<O>>] {
        self.0.as_deref().unwrap_or_default()
    }

    /// How many entries.
    pub fn len(&self) -> usize {
        self.as_slice().len()
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }
}

impl<O> FromIterator<Arc<Entry<O>>> for Batch<O> {
    fn from_iter<I: IntoIterator<Item = Arc<Entry<O>>>>(entries: I) -> Batch<O> {
        let entries: Arc<[Arc<Entry<O>>]> = entries.into_iter().collect();
        Batch((!entries.is_empty()).then_some(entries))
    }
}

schema!(Batch<O> as "Entries" like Vec<Entry<O>>);

/// The state in place of the log up to an index (section 7).
#[derive(Clone, Debug, PartialEq, Eq, Hash, SerializeAs)]
#[json({ last, config, machine: state.machine, sessions: state.sessions.len() })]
pub struct Snapshot<M: StateMachine> {
    /// The last entry that the snapshot covers.
    pub last: Position,
    /// Digest of the log up to there.
    pub chain: u64,
    /// The configuration in effect there.
    pub config: Arc<Config>,
    /// The machine and the clients' sessions.
    pub state: Replicated<M>,
}

schema!(Snapshot<M: StateMachine> as "Snapshot" with last: Position, config: Config, machine: M {
    "description": "The state in place of the log up to `last`.",
    "type": "object",
    "properties": {
        "last": last, "config": config, "machine": machine,
        "sessions": { "type": "integer", "minimum": 0 }
    },
    "required": ["last", "config", "machine", "sessions"]
});

impl<M: StateMachine> Message<M> {
    /// The term in the message.
    pub fn term(&self) -> u64 {
        match self {
            Message::PreVote(ask) | Message::RequestVote(ask) => ask.term,
            Message::PreVoteReply(vote) | Message::RequestVoteReply(vote) => vote.term,
            Message::AppendEntries(append) => append.term,
            Message::AppendEntriesReply(reply) => reply.term,
            Message::InstallSnapshot { term, .. }
            | Message::InstallSnapshotReply { term, .. }
            | Message::TimeoutNow { term } => *term,
        }
    }

    /// Checks that a correct node can have sent this message, as far as the message alone shows it.
    pub(super) fn validate(&self) -> Validity {
        ensure(self.term() > 0, "a message without a term")?;
        ensure(self.term() <= NUMBER_MAX, "a term that is too large")?;
        match self {
            Message::PreVote(ask) | Message::RequestVote(ask) => {
                let reached = ask.last.term < ask.term;
                ensure(reached, "a candidate with an entry of a term that it has not reached")?;
                ask.last.validate()
            }
            Message::AppendEntries(append) => append.validate(),
            Message::AppendEntriesReply(reply) => reply.validate(),
            Message::InstallSnapshot { term, snapshot } => snapshot.validate(*term),
            Message::InstallSnapshotReply { matched, .. } => validate_index(*matched),
            _ => Ok(()),
        }
    }
}

fn validate_index(index: u64) -> Validity {
    ensure(index <= NUMBER_MAX, "an index that is too large")
}

impl Position {
    fn validate(self) -> Validity {
        validate_index(self.index.max(self.term))?;
        ensure((self.index == 0) == (self.term == 0), "an entry that lacks its term or its index")
    }
}

impl<O> Append<O> {
    fn validate(&self) -> Validity {
        self.prev.validate()?;
        let fits = self.commit.max(self.round) <= NUMBER_MAX && self.entries.len() <= BATCH_MAX;
        ensure(fits, "a count that is too large")?;
        let mut term = self.prev.term;
        for entry in self.entries.as_slice() {
            ensure(entry.term() >= term.max(1), "entries whose terms decrease")?;
            term = entry.term();
            if let Payload::Config(config) = entry.payload() {
                ensure(config.is_valid(), "an invalid configuration")?;
            }
        }
        ensure(term <= self.term, "an entry of a term later than the leader's")
    }
}

impl AppendReply {
    fn validate(&self) -> Validity {
        match self.result {
            AppendResult::Accepted { matched } => validate_index(matched)?,
            AppendResult::Refused { prev, last, conflict } => {
                conflict.validate()?;
                let is_before = conflict.index <= prev && conflict.term <= self.term;
                ensure(is_before, "a conflict after the entry that the leader asked about")?;
                validate_index(prev.max(last))?;
            }
        }
        validate_index(self.round)
    }
}

impl<M: StateMachine> Snapshot<M> {
    fn validate(&self, term: u64) -> Validity {
        self.last.validate()?;
        ensure(self.last.index > 0, "an empty snapshot")?;
        ensure(self.last.term <= term, "an entry of a term later than the leader's")?;
        ensure(self.config.is_valid(), "an invalid configuration")
    }
}

impl<M: StateMachine> Wire for Message<M> {
    described_kinds!();

    fn epoch(&self) -> u64 {
        self.term()
    }

    fn is_heartbeat(&self) -> bool {
        matches!(self, Message::AppendEntries(append) if append.entries.is_empty())
    }

    /// A message that breaks one rule of `Message::validate`, and is plausible otherwise.
    fn garbage(rng: &mut Draws) -> Message<M> {
        let term = rng.between(1, 9);
        let index = rng.between(1, 40);
        let huge = rng.between(NUMBER_MAX + 1, u64::MAX);
        let at = |term, index| Position { term, index };
        let ask = |term, last| Ask { term, last, transfer: index.is_multiple_of(2) };
        let append = |prev, terms: &[u64]| {
            let entry = |term: &u64| Arc::new(Entry::new(*term, Payload::Noop));
            Message::AppendEntries(Append {
                term,
                round: 0,
                prev,
                commit: index,
                entries: terms.iter().map(entry).collect(),
            })
        };
        let reply = |result| Message::AppendEntriesReply(AppendReply { term, round: 0, result });
        match rng.between(0, 15) {
            0 => Message::RequestVote(ask(0, at(0, 0))),
            1 => Message::RequestVote(ask(huge, at(term, index))),
            2 => Message::RequestVote(ask(term, at(term + index, index))),
            3 => Message::PreVote(ask(term + 9, at(term, huge))),
            4 => Message::PreVoteReply(Vote { term: 0, granted: true }),
            5 => Message::RequestVoteReply(Vote { term: huge, granted: true }),
            6 => append(at(term + 1, index), &[]),
            7 => append(at(0, index), &[term]),
            8 => append(at(1, huge), &[term]),
            9 => append(at(term, index), &[term, term - 1]),
            10 => append(at(term, index), &[term + index]),
            11 => reply(AppendResult::Accepted { matched: huge }),
            12 => reply(AppendResult::Refused {
                prev: index,
                last: index,
                conflict: at(term, index + 1),
            }),
            13 => Message::InstallSnapshotReply { term, matched: huge },
            14 => Message::TimeoutNow { term: 0 },
            _ => Message::InstallSnapshot {
                term,
                snapshot: Arc::new(Snapshot {
                    last: at(term, index),
                    chain: huge,
                    config: Arc::new(Config {
                        voters: vec![NodeId(1), NodeId(1)],
                        ..Config::default()
                    }),
                    state: Replicated::default(),
                }),
            },
        }
    }
}

impl<O: Display> Append<O> {
    /// The first entries with their positions, as text.
    fn numbered(&self) -> String {
        let entries = self.entries.as_slice().iter().enumerate().map(|(n, entry)| {
            format!("{}/{} {entry}", self.prev.index.wrapping_add(n as u64 + 1), entry.term())
        });
        first_of(entries, 4)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::RequestId;
    use crate::protocol::machine::{KvMachine, KvOp};
    use crate::protocol::validate::assert_garbage_is_refused;

    #[test]
    fn messages_are_small_and_read_well() {
        assert!(size_of::<Message<KvMachine>>() <= 64);
        let entry = |op| {
            let id = RequestId::default();
            Arc::new(Entry::new(3, Payload::Command { id, op }))
        };
        let append = |entries: Batch<KvOp>| {
            Message::<KvMachine>::AppendEntries(Append {
                term: 3,
                round: 0,
                prev: Position { term: 2, index: 4 },
                commit: 3,
                entries,
            })
        };
        let one = append([entry(KvOp::Put("x".into(), 1))].into_iter().collect());
        assert_eq!(one.to_string(), "AppendEntries term=3 prev=4/2 commit=3 entries=[5/3 put x 1]");
        assert_eq!(
            append(Batch::EMPTY).to_string(),
            "AppendEntries term=3 prev=4/2 commit=3 entries=[]"
        );
        let many = append((0..9).map(|_| entry(KvOp::Get("x".into()))).collect());
        assert!(many.to_string().ends_with("8/3 get x, 5 more]"));
    }

    #[test]
    fn all_garbage_has_a_fault_of_its_own() {
        assert_garbage_is_refused(9, 8, Message::<KvMachine>::validate);
    }
}
