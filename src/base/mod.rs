//! The shared foundation: cores, effects, monitors, time, keyed randomness and quorums.
//!
//! `protocol`, `sim` and `check` depend on this layer and not on each other.

mod chance;
#[cfg_attr(not(feature = "hunt"), allow(unused))] // only `hunt` has all protocols
pub(crate) mod checks;
mod conduct;
mod core;
mod core_of;
mod cost;
mod describe;
mod digest;
mod invalid;
mod locate;
mod monitor;
mod protocol;
pub mod quorum;
#[cfg(feature = "runs")]
mod schema;
mod seq;
mod setup;
mod time;
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) mod wiring;
#[cfg_attr(not(feature = "hunt"), allow(unused))]
pub(crate) mod words;

#[cfg(feature = "kv")]
pub(crate) use chance::mix;
pub use chance::{Chance, Draws, Ratio};
pub use conduct::Conduct;
pub use core::{
    Class, ClientId, Context, Core, Effect, Effects, Input, Judgement, Membership, Milestone,
    NodeId, RequestId, Target, Wire, named, names_of,
};
pub use core_of::{Answer, Asked, CoreOf, Packet, Watch};
pub use cost::Cost;
pub use describe::{
    DescribeChoices, DescribeFacts, DescribeMessages, DescribeOptions, Details, FactInfo,
    FactTable, FieldInfo, Kinds, Named, OptionInfo, OptionKind, OptionTable, Setting,
    beyond_limits, mutants_of,
};
pub use digest::Digest;
#[allow(deprecated)]
pub use invalid::Misfit;
pub use invalid::{ActionError, Invalid, InvalidValue, ScenarioError, join};
#[cfg(feature = "kv")]
pub(crate) use locate::unexpected;
pub use monitor::{Monitor, Violation};
pub use protocol::{CallId, NoOptions, Node, OneRole, Properties, Protocol};
#[cfg(feature = "runs")]
pub(crate) use schema::{Schema, schema};
pub use seq::Seq;
#[allow(deprecated)]
pub use setup::Ground;
pub use setup::{Hardships, Pace, TestSetup};
#[doc(hidden)]
pub use synod_macros::{
    DebugDisplay, Display, HashAs, Identity, SerializeAs, SerializeDisplay, Timers,
};
pub use time::Micros;
pub use words::{counted, plain_words};
