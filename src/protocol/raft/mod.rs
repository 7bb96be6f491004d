//! Raft: one leader at a time keeps one log, and a majority makes an entry final.
//!
//! A service outlives a crash only if several nodes have its state. They stay equal if they apply the same
//! commands in the same order. So they must agree on one log, while nodes crash and messages get lost.
//!
//! A leader is elected for a numbered term by a majority of votes, and only if its log holds
//! everything that is committed (section 5.4.1). Only the leader accepts commands. It adds them to its
//! log and sends them to the followers, which accept an entry only if they have the one before it
//! (section 5.3). Once a majority has an entry of the leader's own term, that entry and all earlier
//! ones are committed. Every later leader has them, so every node can apply them (section 5.4.2).
//!
//! For example, a leader of five nodes appends `x = 42`. Two followers acknowledge it, so it is committed, and
//! the leader crashes. A candidate needs three votes. At least one voter has the entry, and refuses a
//! candidate whose log is behind its own. So only a node with the entry can win.
//!
//! What must stay true: a term has at most one leader, and no two nodes apply different entries at one index.
//! That also holds while the members change, by joint consensus (`members.rs`).
//!
//! Sources: Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended
//! Version)*, 2014, cited by section; Ongaro, *Consensus: Bridging Theory and Practice*, 2014,
//! cited as "thesis".
//!
//! - [`Message`]: the messages between nodes. [`Op`], [`Reply`]: requests and responses.
//! - [`Raft`]: one node, over any [`StateMachine`](super::machine::StateMachine); [`KvRaft`] is the one with named registers.
//! - [`Milestone`]: the facts that a node reports. [`Invariants`]: checks them (figure 3).
//! - [`Options`]: the settings. [`Mutant`]: Raft with one rule left out.
//! - `candidate.rs` has the election, `follower.rs` the checks of votes and appends, and
//!   `commit.rs` the commit rule (figure 8).
//!
//! Simplifications: a write to disk takes no time and is done before the messages of the same
//! input leave; a snapshot travels in one message; a client's session never ends.

mod apply;
mod broken;
mod candidate;
mod commit;
mod config;
pub(super) mod facts;
mod follower;
mod handle;
mod invariants;
mod leader;
mod leader_state;
mod log;
mod members;
mod message;
mod milestone;
mod options;
mod peer;
mod reads;
mod recovery;
mod replicate;
mod reply;
mod requests;
mod rounds;
mod rule_names;
mod setup;
mod state;
mod transfer;
mod view;

pub use config::Config;
pub use invariants::Invariants;
pub use log::{Entry, Log, Payload, Position};
pub use message::{Append, AppendReply, AppendResult, Ask, Batch, Message, Snapshot, Vote};
pub use milestone::Milestone;
pub(crate) use milestone::{ReadRight, StepDown};
pub use options::{Mutant, Options, Reads};
pub use reply::{Admin, Op, Reply};
use rule_names::Rule;
pub use state::{Disk, Raft, RoleName, Timer};
pub use view::View;

use super::machine::KvMachine;

/// Raft over named registers: the default.
pub type KvRaft = Raft<KvMachine>;
