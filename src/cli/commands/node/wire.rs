//! The JSON that the nodes of `synod node` exchange.

use super::super::host::wire::RaftMessage;
use super::store::{Request, Store};
use serde::{Deserialize, Serialize};
use serde_json::Value;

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
    Raft(RaftMessage<Store>),
}
