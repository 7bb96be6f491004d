//! The contract between a protocol and the simulator.
//!
//! A run must repeat exactly, so a node may not touch a clock, a socket or a disk. It is a state machine instead: it gets one
//! input, changes its state, and names the effects that it wants. For example, a Raft follower gets "your election timer has
//! fired", and asks to send `RequestVote` and to set the timer again. The simulator decides when those messages arrive, if at
//! all. `synod locks` performs the same effects on real sockets. The same state and input must always give the same effects.
//!
//! **To write a protocol, start with [`Protocol`].** It asks what a node does with a message, a timer and a request.
//! The node acts through [`Node`], and [`Properties`] says what must hold in every run. [`CoreOf`] turns it into a
//! [`Core`], which the simulator runs.
//!
//! Implement [`Core`] yourself only if you need more, such as Byzantine behaviour, changes of membership, or clients that
//! count replies.
//!
//! Both traits use virtual time ([`Micros`]), repeatable random numbers ([`Draws`]) and the sizes in [`quorum`].

mod chance;
#[cfg_attr(not(feature = "hunt"), allow(unused))] // only `hunt` has all protocols
pub(crate) mod checks;
mod cluster;
mod conduct;
mod context;
mod core;
mod core_of;
mod cost;
mod describe;
mod digest;
pub mod explain;
#[cfg_attr(not(feature = "hunt"), allow(unused))]
mod milestone;
mod monitor;
mod protocol;
#[cfg(feature = "runs")]
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) mod queries;
pub mod quorum;
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) mod recovery;
#[cfg(feature = "runs")]
mod schema;
mod seq;
mod setup;
mod wire;
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) mod wiring;

pub use chance::{Chance, Draws, Ratio};
pub use cluster::{ClientState, Cluster, NodeState};
pub use conduct::Conduct;
pub use context::Context;
pub use core::{Core, Effect, Effects, Input, Judgement, Membership, NodeId, RequestId, Target};
pub use core_of::CoreOf;
pub use cost::Cost;
pub use describe::{DescribeChoices, DescribeFacts, DescribeMessages, DescribeOptions};
pub use explain::Subject;
pub use milestone::{Class, Milestone};
pub use monitor::{Monitor, Violation};
pub use protocol::{CallId, NoOptions, Node, OneRole, Properties, Protocol};
pub use setup::{Hardships, Pace, TestSetup};
#[doc(inline)]
pub use synod_types::{ClientId, InvalidValue, Micros, ScenarioError};
pub use wire::Wire;

// Only our own crates, the derives and the built-in protocols need these.
#[doc(hidden)]
pub use {
    core::{named, names_of},
    core_of::{Answer, Asked, Packet, Watch},
    describe::{
        Details, FactInfo, FactTable, FieldInfo, Kinds, Named, OptionInfo, OptionKind, OptionTable,
        Setting, beyond_limits, mutants_of,
    },
    digest::Digest,
    recovery::Recovery,
    seq::Seq,
    serde as __serde,
    synod_macros::{
        DebugDisplay, Display, HashAs, Identity, SerializeAs, SerializeDisplay, Timers,
    },
    synod_types::{join, printable, printable_lines},
    words::{counted, noun, plain_words, shortened},
};

#[cfg(feature = "kv")]
pub(crate) use chance::mix;
#[cfg(feature = "runs")]
pub(crate) use context::LATEST_VERSION;
#[cfg(feature = "runs")]
pub(crate) use schema::{Schema, schema};
#[cfg(feature = "kv")]
pub(crate) use synod_types::unexpected;
pub(crate) use synod_types::words;
