//! The JSON that nodes exchange. The core's own JSON is made for the page, and cannot be read back.

use super::store::{Request, Store};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::sync::Arc;
use synod::base::RequestId;
use synod::protocol::raft::{Append, AppendReply, Ask, Entry, Message, Payload, Position, Vote};

/// One line of standard input or output.
#[derive(Serialize, Deserialize)]
pub struct Envelope {
    pub src: String,
    pub dest: String,
    pub body: Value,
}

/// The body of the first message that a node receives.
#[derive(Deserialize)]
pub struct Init {
    pub node_id: String,
    pub node_ids: Vec<String>,
}

/// The body of a message between nodes.
#[derive(Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum PeerMessage {
    /// A follower passes a client's request to the leader.
    Forward {
        serial: u64,
        request: Request,
    },
    ForwardReply {
        serial: u64,
        reply: Value,
    },
    #[serde(untagged)]
    Raft(RaftMessage),
}

/// The messages of figure 2 of the paper.
#[derive(Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum RaftMessage {
    RequestVote(Ask),
    RequestVoteReply(Vote),
    AppendEntries { term: u64, round: u64, prev: Position, commit: u64, entries: Vec<LogEntry> },
    AppendEntriesReply(AppendReply),
}

impl From<Message<Store>> for RaftMessage {
    fn from(message: Message<Store>) -> RaftMessage {
        match message {
            Message::RequestVote(ask) => RaftMessage::RequestVote(ask),
            Message::RequestVoteReply(vote) => RaftMessage::RequestVoteReply(vote),
            Message::AppendEntries(Append { term, round, prev, commit, entries }) => {
                let entries = entries.as_slice().iter().map(LogEntry::from).collect();
                RaftMessage::AppendEntries { term, round, prev, commit, entries }
            }
            Message::AppendEntriesReply(reply) => RaftMessage::AppendEntriesReply(reply),
            _ => unreachable!("a node uses no pre-votes, snapshots or transfers"),
        }
    }
}

impl From<RaftMessage> for Message<Store> {
    fn from(message: RaftMessage) -> Message<Store> {
        match message {
            RaftMessage::RequestVote(ask) => Message::RequestVote(ask),
            RaftMessage::RequestVoteReply(vote) => Message::RequestVoteReply(vote),
            RaftMessage::AppendEntries { term, round, prev, commit, entries } => {
                let entries = entries.into_iter().map(LogEntry::into_entry).collect();
                Message::AppendEntries(Append { term, round, prev, commit, entries })
            }
            RaftMessage::AppendEntriesReply(reply) => Message::AppendEntriesReply(reply),
        }
    }
}

/// An entry in a message or on disk. Without a command, it is a new leader's no-op.
#[derive(Serialize, Deserialize)]
pub struct LogEntry {
    term: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<(RequestId, Request)>,
}

impl From<&Arc<Entry<Request>>> for LogEntry {
    fn from(entry: &Arc<Entry<Request>>) -> LogEntry {
        let command = match entry.payload() {
            Payload::Command { id, op } => Some((*id, op.clone())),
            Payload::Noop => None,
            Payload::Config(_) => unreachable!("the members never change"),
        };
        LogEntry { term: entry.term(), command }
    }
}

impl LogEntry {
    pub fn into_entry(self) -> Arc<Entry<Request>> {
        let payload = self.command.map_or(Payload::Noop, |(id, op)| Payload::Command { id, op });
        Arc::new(Entry::new(self.term, payload))
    }
}
