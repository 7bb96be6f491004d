//! PBFT: agreement although some replicas lie.
//!
//! Of n replicas, at most f = (n - 1) / 3, rounded down, may be faulty, in any way. The primary of
//! a view assigns a sequence number to each request and announces it (pre-prepare). The backups
//! tell each other which request they received for the number (prepare). If a quorum names the same
//! request, their messages are a certificate. No other request can have one in this view, since two
//! quorums share a correct replica. Each replica announces that it has a certificate (commit). Once
//! a quorum has done so, every later view will know the request (section 4.2).
//!
//! If the primary does not do its part, the backups ask for the next view. Its primary has to
//! prove, with their messages, that it drops no request that may have been executed (section 4.4).
//!
//! For example, four replicas need a quorum of three. A lying primary gives number 1 to request A at
//! replicas 1 and 2, and to B at replica 3. A can get a certificate, but only two replicas ever name B.
//!
//! What must stay true: with at most f faulty replicas, no two correct ones execute different requests
//! under one number.
//!
//! Sources: Castro and Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999, cited by section;
//! Castro and Liskov, *Practical Byzantine Fault Tolerance and Proactive Recovery*, ACM TOCS 20(4),
//! 2002, cited by year, for message authentication codes (MACs) in place of signatures.
//!
//! - [`Pbft`]: one replica. [`Message`]: what replicas send each other. [`Request`], [`Reply`]:
//!   what clients send and receive. [`Sealed`], [`Keys`]: the proof of who sent a message.
//! - [`Misbehaviour`]: how a replica can misbehave. [`Mutant`]: PBFT without one of its rules.
//! - [`Milestone`]: the facts that replicas report. [`Invariants`]: the properties that these must
//!   have. [`Options`]: the settings.
//!
//! To read the protocol, begin with `normal.rs` (section 4.2), `checkpoint.rs` (4.3),
//! `view_change.rs` and `new_view.rs` (4.4).
//!
//! Simplifications: a request travels with every message that names its digest, so no replica has
//! to ask for it. One message carries a whole state. A replica writes what it sends to its disk, so
//! a crash makes it late but not faulty. Requests are not batched, and none is executed before it
//! is committed. Keys never change.

mod acks;
mod audience;
mod boot;
mod broken;
mod byzantine;
mod cache;
mod catch_up;
mod checkpoint;
mod client;
mod conduct;
mod cost;
mod digest;
mod equivocation;
pub(super) mod facts;
mod garbage;
mod handle;
mod invariants;
mod keys;
mod lag;
mod lie;
mod message;
mod milestone;
mod new_view;
mod normal;
mod notes;
mod options;
mod outbox;
mod plan;
mod proof;
mod receive;
mod recovery;
mod refusals;
mod replicas;
mod request;
mod requests;
mod rule_names;
mod seal;
mod setup;
mod slot;
mod state;
mod status;
mod transfer;
mod view;
mod view_change;
mod waiting;
mod wire;

pub use client::Memory;
pub use conduct::Misbehaviour;
pub use digest::Digest;
pub use invariants::Invariants;
pub(crate) use keys::KeyRing;
pub use keys::Keys;
pub(crate) use message::Certificate;
pub use message::{
    Checkpoint, Claim, Message, NewView, Note, Phase, PrePrepare, State, ViewChange, Vote,
};
pub(crate) use milestone::Execution;
pub use milestone::Milestone;
pub use options::{Mutant, Options};
pub(crate) use proof::Proof;
pub use proof::{Authentication, Party};
pub use replicas::Replicas;
pub use request::{Answer, Reply, Request, Stamp};
use rule_names::Rule;
pub(crate) use seal::Seal;
pub use seal::{Body, Sealed};
pub use state::{Disk, Pbft, RoleName, Timer};
pub use view::View;
