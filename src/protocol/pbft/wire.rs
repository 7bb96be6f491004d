//! Messages on the wire: their kinds, their text, and how a malformed one is recognised.

use super::digest::Digest;
use super::message::{
    Checkpoint, Claim, Message, NewView, Note, Phase, PrePrepare, Shown, ViewChange, Vote,
};
use super::options::REPLICAS_MAX;
use crate::base::words::joined;
use crate::base::{Cost, DescribeMessages, NodeId, Wire, schema};
use crate::protocol::validate::{NUMBER_MAX, Validity, ensure};
use std::fmt::{self, Display};
use std::hash::{Hash, Hasher};

impl Message {
    /// Checks that the message is well formed, in a cluster with this many replicas and this window.
    pub(super) fn validate(&self, replicas: usize, window: u64) -> Validity {
        let is_replica = |id: NodeId| id.index() < replicas;
        ensure(self.sender().is_none_or(is_replica), "a sender that is not a replica")?;
        match self {
            Message::Relay(request) => request.validate(),
            Message::PrePrepare(sealed) => sealed.body().validate(),
            Message::Vote(sealed) => validate_number(sealed.body().view, sealed.body().seq),
            Message::Checkpoint(sealed) => validate_number(0, sealed.body().seq),
            Message::ViewChange(sealed) => sealed.body().validate(window),
            Message::NewView(sealed) => {
                let NewView { view, changes, pre_prepares } = sealed.body();
                ensure((1..=NUMBER_MAX).contains(view), "an invalid view")?;
                let fits = changes.len() <= replicas && pre_prepares.len() as u64 <= 2 * window;
                ensure(fits, "a list that is too long")?;
                changes.iter().try_for_each(|change| change.body().validate(window))?;
                pre_prepares.iter().try_for_each(|each| each.body().validate())
            }
            Message::State(sealed) => validate_number(0, sealed.body().seq),
            Message::Note(sealed) => match *sealed.body() {
                Note::Ack { view, of, .. } | Note::Query { view, of, .. } => {
                    ensure(is_replica(of), "a view change without a valid replica")?;
                    validate_number(view, 1)
                }
                Note::Status { view, stable, executed, .. } => {
                    validate_number(view, stable.max(executed).max(1))
                }
                Note::Fetch { seq } => validate_number(0, seq),
                Note::Whisper { .. } => Ok(()),
            },
        }
    }
}

/// Checks the range of a view and of a sequence number.
fn validate_number(view: u64, seq: u64) -> Validity {
    ensure(view <= NUMBER_MAX, "an invalid view")?;
    ensure((1..=NUMBER_MAX).contains(&seq), "an invalid number")
}

impl PrePrepare {
    fn validate(&self) -> Validity {
        self.request.as_ref().map_or(Ok(()), |request| request.validate())?;
        validate_number(self.view, self.seq)
    }
}

impl ViewChange {
    fn validate(&self, window: u64) -> Validity {
        ensure((1..=NUMBER_MAX).contains(&self.view), "an invalid view")?;
        ensure(self.stable.seq <= NUMBER_MAX, "an invalid number")?;
        // For each number, one request was prepared last, and one was pre-prepared in each view.
        let fits = self.prepared.len() as u64 <= window
            && self.pre_prepared.len() as u64 <= window.saturating_mul(Claim::VIEWS_KEPT)
            && self.checkpoints.len() as u64 <= window + 1
            && self.proof.len() <= REPLICAS_MAX;
        ensure(fits, "a list that is too long")?;
        let numbers = self.stable.seq + 1..=self.stable.seq + window;
        for claim in self.prepared.iter().chain(&self.pre_prepared) {
            ensure(claim.view < self.view, "a claim about a view that has not begun")?;
            ensure(numbers.contains(&claim.seq), "a claim about a number outside the window")?;
        }
        ensure(self.prepared.is_sorted_by(|a, b| a.seq < b.seq), "claims that are out of order")
    }
}

impl Claim {
    /// For each number, a replica remembers the pre-prepares of at most this many views. It
    /// discards the oldest first, since those of later views outrank them.
    pub(super) const VIEWS_KEPT: u64 = 8;
}

/// The kinds of messages that the page shows.
#[derive(Clone, Copy, DescribeMessages)]
pub(super) enum Kind {
    /// A backup forwards a client's request.
    #[describe("relay")]
    Relay,
    /// The primary gives a request its number.
    #[describe("pre-prepare")]
    PrePrepare,
    /// A backup says which request it received.
    #[describe("prepare")]
    Prepare,
    /// A replica says that enough others received the same request.
    #[describe("commit")]
    Commit,
    /// A replica announces the digest of its state.
    #[describe("checkpoint")]
    Checkpoint,
    /// A replica asks for the next view, and reports what it has prepared.
    #[describe("view change")]
    ViewChange,
    /// With MACs: a replica confirms a view change to the new primary.
    #[describe("acknowledgement", reply)]
    ViewChangeAck,
    /// With MACs: a replica asks who else has received a view change.
    #[describe("query")]
    ViewChangeQuery,
    /// The new primary begins its view. It includes the view changes as proof.
    #[describe("new view")]
    NewView,
    /// A replica says what it has, so that the others send it the rest.
    #[describe("status")]
    Status,
    /// A replica that is behind asks another for its state.
    #[describe("fetch")]
    Fetch,
    /// A replica sends its state at a checkpoint.
    #[describe("state", reply)]
    State,
    /// A liar gives its key to other liars.
    #[describe("whisper")]
    Whisper,
}

impl Message {
    fn shown_kind(&self) -> Kind {
        match self {
            Message::Relay(_) => Kind::Relay,
            Message::PrePrepare(_) => Kind::PrePrepare,
            Message::Vote(sealed) => match sealed.body().phase {
                Phase::Prepare => Kind::Prepare,
                Phase::Commit => Kind::Commit,
            },
            Message::Checkpoint(_) => Kind::Checkpoint,
            Message::ViewChange(_) => Kind::ViewChange,
            Message::NewView(_) => Kind::NewView,
            Message::State(_) => Kind::State,
            Message::Note(sealed) => match sealed.body() {
                Note::Ack { .. } => Kind::ViewChangeAck,
                Note::Query { .. } => Kind::ViewChangeQuery,
                Note::Status { .. } => Kind::Status,
                Note::Fetch { .. } => Kind::Fetch,
                Note::Whisper { .. } => Kind::Whisper,
            },
        }
    }
}

impl Wire for Message {
    const KINDS: &'static [&'static str] = Kind::NAMES;

    fn kind(&self) -> usize {
        self.shown_kind().place()
    }

    fn is_reply(&self) -> bool {
        Kind::DESCRIBED[self.kind()].reply
    }

    /// The view plus one. Views count from 0, and 0 is for messages that name no view.
    fn epoch(&self) -> u64 {
        let view = match self {
            Message::PrePrepare(sealed) => sealed.body().view,
            Message::Vote(sealed) => sealed.body().view,
            Message::ViewChange(sealed) => sealed.body().view,
            Message::NewView(sealed) => sealed.body().view,
            Message::Note(sealed) => match *sealed.body() {
                Note::Ack { view, .. } | Note::Query { view, .. } | Note::Status { view, .. } => {
                    view
                }
                Note::Fetch { .. } | Note::Whisper { .. } => return 0,
            },
            Message::Relay(_) | Message::Checkpoint(_) | Message::State(_) => return 0,
        };
        view.saturating_add(1)
    }

    fn is_heartbeat(&self) -> bool {
        matches!(self, Message::Note(sealed) if matches!(sealed.body(), Note::Status { .. }))
    }

    fn cost(&self) -> Cost {
        super::cost::of_message(self)
    }

    fn garbage(rng: &mut crate::base::Draws) -> Message {
        super::garbage::garbage(rng)
    }
}

impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.kind().hash(state);
        match self {
            Message::Relay(request) => request.hash(state),
            Message::PrePrepare(sealed) => {
                sealed.hash(state);
                sealed.body().request.hash(state);
            }
            Message::Vote(sealed) => sealed.hash(state),
            Message::Checkpoint(sealed) => sealed.hash(state),
            Message::ViewChange(sealed) => sealed.hash(state),
            Message::NewView(sealed) => sealed.hash(state),
            Message::State(sealed) => sealed.hash(state),
            Message::Note(sealed) => sealed.hash(state),
        }
    }
}

schema!(Message as "PbftMessage" with auth: super::seal::Seal {
    "description": "The fields of a message, which depend on its kind, and its claimed sender.",
    "type": "object",
    "properties": { "auth": auth },
    "required": ["auth"]
});

impl Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(Self::KINDS[self.kind()])?;
        if let Some(sender) = self.sender() {
            write!(f, " by={sender}")?;
        }
        match self {
            Message::Relay(request) => write!(f, " {}", Shown(Some(request))),
            Message::PrePrepare(sealed) => {
                let PrePrepare { view, seq, digest, request } = sealed.body();
                let request = Shown(request.as_deref());
                write!(f, " v={view} n={seq} d={digest} {request}")
            }
            Message::Vote(sealed) => {
                let Vote { view, seq, digest, .. } = sealed.body();
                write!(f, " v={view} n={seq} d={digest}")
            }
            Message::Checkpoint(sealed) => {
                let Checkpoint { seq, digest } = sealed.body();
                write!(f, " n={seq} d={digest}")
            }
            Message::ViewChange(sealed) => {
                let ViewChange { view, stable, prepared, .. } = sealed.body();
                let prepared = list(prepared.iter().map(|claim| (claim.seq, claim.digest)));
                write!(f, " v={view} stable={} prepared={prepared}", stable.seq)
            }
            Message::NewView(sealed) => {
                let NewView { view, pre_prepares, .. } = sealed.body();
                let chosen = pre_prepares.iter().map(|it| (it.body().seq, it.body().digest));
                write!(f, " v={view} chosen={}", list(chosen))
            }
            Message::State(sealed) => write!(f, " n={}", sealed.body().seq),
            Message::Note(sealed) => match *sealed.body() {
                Note::Ack { view, of, digest } | Note::Query { view, of, digest } => {
                    write!(f, " v={view} of={of} d={digest}")
                }
                Note::Status { view, active, stable, executed } => {
                    let begun = if active { "" } else { " not begun" };
                    write!(f, " v={view}{begun} stable={stable} executed={executed}")
                }
                Note::Fetch { seq } => write!(f, " n={seq}"),
                Note::Whisper { back } => f.write_str(if back { " back" } else { "" }),
            },
        }
    }
}

/// Sequence numbers with their digests: `[3:ba7816bf, 4:null]`.
fn list(items: impl Iterator<Item = (u64, Digest)>) -> String {
    format!("[{}]", joined(items.map(|(seq, digest)| format!("{seq}:{digest}")), ", "))
}
