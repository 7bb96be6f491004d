//! Messages between replicas. Those of sections 4.2 to 4.4 have their names from there; others
//! replace what the network lost.

use super::lie::Lie;
use super::request::{Answer, Request, digest_of};
use super::{Body, Digest, Keys, Party, Sealed};
use crate::base::{Display, HashAs, NodeId, SerializeAs, SerializeDisplay};
use crate::protocol::machine::{KvMachine, Replicated};
use serde::Serialize;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Gives each kind of content its number in seals.
macro_rules! bodies {
    ($($body:ty = $kind:literal),+) => {
        $(impl Body for $body { const KIND: u8 = $kind; })+
    };
}

// A client's request has number 8.
bodies! {
    PrePrepare = 1, Vote = 2, Checkpoint = 3, ViewChange = 4, NewView = 5, State = 6, Note = 7,
    Answer = 9
}

/// PRE-PREPARE (section 4.2): the primary assigns a sequence number to a request. The seal covers
/// the request's digest and not the request itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, HashAs)]
#[hash(view, seq, digest)]
pub struct PrePrepare {
    /// The view.
    pub view: u64,
    /// The sequence number.
    pub seq: u64,
    /// The request's digest; [`Digest::NULL`] for the null request.
    pub digest: Digest,
    /// The request. `None` is the null request, which does nothing (section 4.4).
    pub request: Option<Arc<Request>>,
}

impl PrePrepare {
    /// Whether the digest matches the request.
    pub(super) fn has_right_digest(&self) -> bool {
        digest_of(self.request.as_deref()) == self.digest
    }
}

/// The two phases in which replicas vote (section 4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// A backup has accepted the pre-prepare.
    Prepare,
    /// A replica has prepared the request.
    Commit,
}

/// PREPARE or COMMIT (section 4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, HashAs)]
#[hash(*phase as u8, view, seq, digest)]
pub struct Vote {
    /// The phase.
    #[serde(skip)]
    pub phase: Phase,
    /// The view.
    pub view: u64,
    /// The number.
    pub seq: u64,
    /// The digest of the sender's request for this number.
    pub digest: Digest,
}

/// CHECKPOINT (section 4.3): the state after number `seq` has this digest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Checkpoint {
    /// The last number that the state includes.
    pub seq: u64,
    /// The digest of the state.
    pub digest: Digest,
}

/// Proves that a request is prepared: the pre-prepare, and matching prepares of backups (section
/// 4.2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Certificate {
    /// The pre-prepare.
    pub pre_prepare: Arc<Sealed<PrePrepare>>,
    /// The prepares: one fewer than a quorum, since the pre-prepare counts for the primary.
    pub prepares: Vec<Arc<Sealed<Vote>>>,
}

/// What a view change reports about one number.
#[derive(Clone, Debug, PartialEq, Eq, SerializeAs)]
#[json(if proof.is_none(), { seq, view, digest, request: Shown(request.as_deref()) })]
#[json({ seq, view, digest, request: Shown(request.as_deref()),
    prepares: proof.as_ref().map(|proof| proof.prepares.len()) })]
pub struct Claim {
    /// The number.
    pub seq: u64,
    /// The last view in which the request was prepared there. In the set Q, pre-prepared.
    pub view: u64,
    /// The request's digest.
    pub digest: Digest,
    /// The request.
    pub request: Option<Arc<Request>>,
    /// With signatures: the proof.
    pub proof: Option<Arc<Certificate>>,
}

impl Hash for Claim {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.seq, self.view, self.digest).hash(state);
        if let Some(proof) = &self.proof {
            proof.hash(state);
        }
    }
}

/// VIEW-CHANGE: a replica asks for another view, and reports what it has prepared (section 4.4;
/// with MACs as in Castro and Liskov 2002).
#[derive(Clone, Debug, PartialEq, Eq, Hash, SerializeAs)]
#[json(if checkpoints.is_empty() && pre_prepared.is_empty(),
    { view, stable, proof: proof.len(), prepared })]
#[json({ view, stable, checkpoints, pre_prepared, prepared })]
pub struct ViewChange {
    /// The view that the sender asks for.
    pub view: u64,
    /// The sender's last stable checkpoint. The number is n in section 4.4 and h in the later
    /// paper.
    pub stable: Checkpoint,
    /// With signatures: the checkpoint's proof. The set C of section 4.4.
    pub proof: Vec<Arc<Sealed<Checkpoint>>>,
    /// With MACs: the checkpoints whose states it has. The set C of the later paper.
    pub checkpoints: Vec<Checkpoint>,
    /// For each later number, the request that it prepared last. The set P.
    pub prepared: Vec<Claim>,
    /// With MACs: for each later number, the requests that it pre-prepared. The set Q.
    pub pre_prepared: Vec<Claim>,
}

/// NEW-VIEW (section 4.4): the new primary begins its view.
#[derive(Clone, Debug, PartialEq, Eq, Hash, SerializeAs)]
#[json({ view, view_changes_of: changes.iter().map(|it| it.sender()).collect::<Vec<_>>(),
    pre_prepares: pre_prepares.iter().map(|it| Chosen(it.body())).collect::<Vec<_>>() })]
pub struct NewView {
    /// The view.
    pub view: u64,
    /// The view changes that the new view follows from. The set V.
    pub changes: Vec<Arc<Sealed<ViewChange>>>,
    /// The pre-prepares that follow from them. The set O.
    pub pre_prepares: Vec<Arc<Sealed<PrePrepare>>>,
}

/// A pre-prepare as a new view shows it.
#[derive(SerializeAs)]
#[json({ seq: _0.seq, digest: _0.digest, request: Shown(_0.request.as_deref()) })]
struct Chosen<'a>(&'a PrePrepare);

/// The state at a checkpoint, for a replica that is behind. The receiver checks its digest.
#[derive(Clone, Debug, PartialEq, Eq, Hash, SerializeAs)]
#[json({ seq, machine: state.machine, sessions: state.sessions.len() })]
pub struct State {
    /// The checkpoint.
    pub seq: u64,
    /// The machine and the clients' last replies.
    pub state: Replicated<KvMachine>,
}

/// The short messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(untagged)]
pub enum Note {
    /// With MACs: the sender has received a view change with a valid authenticator.
    Ack {
        /// The view that the view change asks for.
        view: u64,
        /// The sender of the view change.
        of: NodeId,
        /// The digest of the view change.
        digest: Digest,
    },
    /// With MACs: asks who has received a view change, which is part of a new view, from its
    /// sender.
    Query {
        /// The view that the view change asks for.
        view: u64,
        /// The sender of the view change.
        of: NodeId,
        /// The digest of the view change.
        digest: Digest,
    },
    /// What the sender has. Replicas that have more send the rest.
    Status {
        /// The view.
        view: u64,
        /// Whether the view has begun at the sender.
        active: bool,
        /// The sender's last stable checkpoint.
        stable: u64,
        /// The last number that the sender has executed.
        executed: u64,
    },
    /// Asks for the state at a checkpoint.
    Fetch {
        /// The checkpoint.
        seq: u64,
    },
    /// A faulty replica looks for others to collude with, and gives them its key.
    Whisper {
        /// Whether this is the response to a whisper.
        back: bool,
    },
}

/// A message between replicas. Copies share the content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Message {
    /// A backup passes a client's request on to the primary (section 4.4).
    Relay(Arc<Request>),
    /// A request gets its number.
    PrePrepare(Arc<Sealed<PrePrepare>>),
    /// PREPARE or COMMIT.
    Vote(Arc<Sealed<Vote>>),
    /// The state at a checkpoint.
    Checkpoint(Arc<Sealed<Checkpoint>>),
    /// A replica wants another view.
    ViewChange(Arc<Sealed<ViewChange>>),
    /// A view begins.
    NewView(Arc<Sealed<NewView>>),
    /// The state of a checkpoint.
    State(Arc<Sealed<State>>),
    /// A short message.
    Note(Arc<Sealed<Note>>),
}

impl Message {
    /// The replica that the message names as its sender. A relayed request has only its client's
    /// seal.
    pub(super) fn sender(&self) -> Option<NodeId> {
        match self {
            Message::Relay(_) => None,
            Message::PrePrepare(sealed) => Some(sealed.sender()),
            Message::Vote(sealed) => Some(sealed.sender()),
            Message::Checkpoint(sealed) => Some(sealed.sender()),
            Message::ViewChange(sealed) => Some(sealed.sender()),
            Message::NewView(sealed) => Some(sealed.sender()),
            Message::State(sealed) => Some(sealed.sender()),
            Message::Note(sealed) => Some(sealed.sender()),
        }
    }

    /// The lie that `node` has put into the message.
    pub(super) fn lie_of(&self, node: NodeId) -> Option<Lie> {
        match self {
            Message::Relay(_) | Message::Note(_) => None,
            Message::PrePrepare(sealed) => sealed.lie_of(node),
            Message::Vote(sealed) => sealed.lie_of(node),
            Message::Checkpoint(sealed) => sealed.lie_of(node),
            Message::ViewChange(sealed) => sealed.lie_of(node),
            Message::NewView(sealed) => sealed.lie_of(node),
            Message::State(sealed) => sealed.lie_of(node),
        }
    }

    /// The view and the number that a pre-prepare or a vote names.
    pub(super) fn place(&self) -> Option<(u64, u64)> {
        match self {
            Message::PrePrepare(sealed) => Some((sealed.body().view, sealed.body().seq)),
            Message::Vote(sealed) => Some((sealed.body().view, sealed.body().seq)),
            _ => None,
        }
    }

    /// Whether `receiver` can be sure who sent it.
    pub(super) fn is_authentic(&self, keys: &Keys, receiver: NodeId) -> bool {
        let receiver = Party::Replica(receiver);
        match self {
            Message::Relay(request) => request.is_authentic(keys, receiver),
            Message::PrePrepare(sealed) => sealed.holds(keys, receiver),
            Message::Vote(sealed) => sealed.holds(keys, receiver),
            Message::Checkpoint(sealed) => sealed.holds(keys, receiver),
            Message::ViewChange(sealed) => sealed.holds(keys, receiver),
            Message::NewView(sealed) => sealed.holds(keys, receiver),
            Message::State(sealed) => sealed.holds(keys, receiver),
            Message::Note(sealed) => sealed.holds(keys, receiver),
        }
    }
}

/// Shows a request, or the null request, as text.
#[derive(SerializeDisplay, Display)]
#[display("{}", _0.map_or("nothing".into(), |it| format!("{} ({})", it.op(), it.id())))]
pub(super) struct Shown<'a>(pub Option<&'a Request>);
