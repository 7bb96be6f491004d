//! Messages between replicas. Those of sections 4.2 to 4.4 have their names from there; others
//! replace what the network lost.

use super::request::{Request, digest_of};
use super::{Body, Digest, Keys, Party, Sealed};
use crate::base::{NodeId, SerializeDisplay};
use crate::protocol::machine::{KvMachine, Replicated};
use serde::{Serialize, Serializer, ser::SerializeMap, ser::SerializeStruct};
use std::fmt::{self, Display};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// PRE-PREPARE (section 4.2): the primary assigns a sequence number to a request. The seal covers
/// the request's digest and not the request itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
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

impl Body for PrePrepare {
    const KIND: u8 = 1;
}

impl Hash for PrePrepare {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.view, self.seq, self.digest).hash(state);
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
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

impl Body for Vote {
    const KIND: u8 = 2;
}

impl Hash for Vote {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let phase = self.phase as u8;
        (phase, self.view, self.seq, self.digest).hash(state);
    }
}

/// CHECKPOINT (section 4.3): the state after number `seq` has this digest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Checkpoint {
    /// The last number that the state includes.
    pub seq: u64,
    /// The digest of the state.
    pub digest: Digest,
}

impl Body for Checkpoint {
    const KIND: u8 = 3;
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
#[derive(Clone, Debug, PartialEq, Eq)]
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

impl Serialize for Claim {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let prepares = self.proof.as_ref().map(|proof| proof.prepares.len());
        let mut record = serializer.serialize_struct("Claim", 5)?;
        record.serialize_field("seq", &self.seq)?;
        record.serialize_field("view", &self.view)?;
        record.serialize_field("digest", &self.digest)?;
        record.serialize_field("request", &Shown(self.request.as_deref()))?;
        if let Some(prepares) = prepares {
            record.serialize_field("prepares", &prepares)?;
        }
        record.end()
    }
}

/// VIEW-CHANGE: a replica asks for another view, and reports what it has prepared (section 4.4;
/// with MACs as in Castro and Liskov 2002).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    /// The view that it asks for.
    pub view: u64,
    /// Its last stable checkpoint. The number is n in section 4.4 and h in the later paper.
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

impl Body for ViewChange {
    const KIND: u8 = 4;
}

impl Serialize for ViewChange {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("view", &self.view)?;
        map.serialize_entry("stable", &self.stable)?;
        if self.checkpoints.is_empty() && self.pre_prepared.is_empty() {
            map.serialize_entry("proof", &self.proof.len())?;
        } else {
            map.serialize_entry("checkpoints", &self.checkpoints)?;
            map.serialize_entry("pre_prepared", &self.pre_prepared)?;
        }
        map.serialize_entry("prepared", &self.prepared)?;
        map.end()
    }
}

/// NEW-VIEW (section 4.4): the new primary begins its view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    /// The view.
    pub view: u64,
    /// The view changes that it follows from. The set V.
    pub changes: Vec<Arc<Sealed<ViewChange>>>,
    /// The pre-prepares that follow from them. The set O.
    pub pre_prepares: Vec<Arc<Sealed<PrePrepare>>>,
}

impl Body for NewView {
    const KIND: u8 = 5;
}

impl Serialize for NewView {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Chosen<'a> {
            seq: u64,
            digest: Digest,
            request: Shown<'a>,
        }
        let of: Vec<NodeId> = self.changes.iter().map(|change| change.sender()).collect();
        let chosen = self.pre_prepares.iter().map(|sealed| {
            let PrePrepare { seq, digest, request, .. } = sealed.body();
            Chosen { seq: *seq, digest: *digest, request: Shown(request.as_deref()) }
        });
        let mut record = serializer.serialize_struct("NewView", 3)?;
        record.serialize_field("view", &self.view)?;
        record.serialize_field("view_changes_of", &of)?;
        record.serialize_field("pre_prepares", &chosen.collect::<Vec<_>>())?;
        record.end()
    }
}

/// The state at a checkpoint, for a replica that is behind. The receiver checks its digest.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The checkpoint.
    pub seq: u64,
    /// The machine and the clients' last replies.
    pub state: Replicated<KvMachine>,
}

impl Body for State {
    const KIND: u8 = 6;
}

impl Serialize for State {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut record = serializer.serialize_struct("State", 3)?;
        record.serialize_field("seq", &self.seq)?;
        record.serialize_field("machine", &self.state.machine)?;
        record.serialize_field("sessions", &self.state.sessions.len())?;
        record.end()
    }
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

impl Body for Note {
    const KIND: u8 = 7;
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
#[derive(SerializeDisplay)]
pub(super) struct Shown<'a>(pub Option<&'a Request>);

impl Display for Shown<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(request) => write!(f, "{} ({})", request.op(), request.id()),
            None => f.write_str("nothing"),
        }
    }
}
