//! What is false about a message of a faulty replica. Only the page learns this: no replica reads
//! it, and neither seals nor traces cover it.

use crate::base::{Identity, NodeId};
use serde::Serialize;

/// How a message differs from what a correct replica would send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Lie {
    /// A pre-prepare gives a request another number than the primary's own log does.
    OtherNumber,
    /// A pre-prepare gives a number to another request than the primary's own log does.
    OtherRequest,
    /// A pre-prepare has a request that no client sent.
    ForgedRequest,
    /// The digest belongs to no request.
    FalseDigest,
    /// A vote is not backed by its sender's own log.
    FalseVote,
    /// The signature or the authenticator is invalid.
    BadProof,
    /// The message is in the name of another replica, or supports such messages.
    Impersonation,
    /// A checkpoint or a state that no correct replica has.
    FalseState,
    /// A reply has a wrong result.
    FalseResult,
    /// A view change does not report what its sender has prepared.
    FalseReport,
    /// A new view does not follow from its view changes.
    FalseView,
    /// The message is not sent at all.
    Silence,
}

/// A lie, and the node that made it up. Correct replicas may pass the message on.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Origin {
    pub kind: Lie,
    pub node: NodeId,
}

/// The lie in a sealed message, if there is one. It never tells two messages apart.
#[derive(Clone, Copy, Debug, Default, Identity)]
#[identity()]
pub(super) struct LieMark(pub Option<Origin>);

/// A lie that a faulty replica tells while it handles one input.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Told {
    pub kind: Lie,
    /// The kind of the message.
    pub message: &'static str,
    /// The receiver. `None` is a client.
    pub to: Option<NodeId>,
    /// The view and the number that a pre-prepare or a vote names.
    pub place: Option<(u64, u64)>,
}
