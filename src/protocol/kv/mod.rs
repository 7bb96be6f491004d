//! A versioned key-value store in which every node accepts writes. Clocks show which version replaced
//! which. Concurrent versions are all kept until a client resolves the conflict.
//!
//! Consensus refuses writes while no majority can be reached. A shopping cart should take them even then. So this store
//! agrees on no order of the writes, and has to find out afterwards which of them did not know of each other.
//!
//! The first N different nodes clockwise from a key's position on a ring store the key. Any of them can
//! coordinate a request. It acknowledges a write once W nodes have stored it, and answers a read once R
//! nodes have sent their versions. It does not wait for the others, so replicas may differ. Reads, nodes
//! that stood in for others, and comparisons of trees bring them up to date.
//!
//! A read returns all versions, and a *context*: a vector of the writes that its client knows now. A
//! write sends the context along. It replaces the versions that the context covers, and is concurrent
//! with the others. So a client replaces only versions that it has read, or has written itself.
//!
//! Such a vector is a *vector clock*, or *version vector*. For example, two clients read version A, and write B and C
//! at different nodes. Both contexts cover A, and neither covers the other write. The next read returns the *siblings*
//! B and C. A write with that read's context replaces both.
//!
//! What must stay true, with the default options: a version is replaced only by a write that knew of it, and replicas
//! that have received the same writes have the same siblings. Last-write-wins gives up the first rule.
//!
//! A replica numbers its writes over all keys, and never uses a number twice. A *dot* is its name and such a number. A
//! replica that has lost its disk or handed over a key no longer knows its numbers, so it takes a new name. `reap.rs`
//! removes tombstones. `invariants/oracle.rs` checks the version vectors against what each client had read.
//!
//! A resolver that the user writes runs in the page (`www/lib/sandbox.js`). Its result becomes a write in the script, so a
//! replay does not need the function.
//!
//! Sources: Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978;
//! DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*, 2007, cited as "Dynamo"
//! and by section alone; Preguiça et al., *Dotted Version Vectors*, 2010; Almeida et al., *Scalable
//! and Accurate Causality Tracking for Eventually Consistent Stores*, 2014.
//!
//! - [`Message`]: the messages between nodes. [`Op`], [`Reply`]: requests and responses of clients.
//! - [`Kv`]: one node. [`Item`]: a key with its versions, based on [`VersionVector`] and [`DvvSet`].
//! - [`Ring`]: which nodes store which keys. [`Tree`]: the data of a node, so that two nodes can compare it.
//! - [`Milestone`]: the facts that a node reports. [`Invariants`]: checks them against the causal order
//!   of all writes, and counts the anomalies that the store allows.
//! - [`Options`]: the options. [`Mutant`]: the store with one rule left out.
//!
//! Simplifications:
//! - A write to disk takes no time. It is done before the messages of the same input are sent.
//! - Nodes check that the clocks of others are well formed, not that they are true.
//! - If a client repeats a request after its write was replaced, that is a new write.
//! - If a client writes twice without reading, both versions may stay, as in Dynamo.
//! - A node may not lose its disk twice within one microsecond of its clock, nor number a write and lose
//!   its disk. Otherwise its new name would be its old one.
//! - A removed node that returns has to hear that it was removed before it meets a node that has lost its
//!   disk since. That node might accept from it what was deleted.

mod call;
mod client;
mod coordinate;
mod dvv;
pub(super) mod facts;
mod garbage;
mod gossip;
mod handle;
mod handoff;
mod invariants;
mod item;
mod member;
mod membership;
mod merkle;
mod message;
mod milestone;
mod op;
mod options;
mod read;
mod reap;
mod recovery;
mod replica;
mod ring;
mod rule_names;
mod setup;
mod siblings;
mod state;
mod sync;
mod value;
mod vector;
mod version;
mod view;
mod wire;
mod write;

pub use client::Memory;
pub use dvv::DvvSet;
pub use invariants::Invariants;
pub use item::{Context, Item};
pub use member::Table;
pub(crate) use member::{Beat, Member};
pub(crate) use merkle::FAN;
pub use merkle::{Part, Tree};
pub(crate) use message::Parcel;
pub use message::{Bits, Entries, Forward, Leaves, Message, Store};
pub use milestone::Milestone;
pub(crate) use milestone::ReceiveReason;
pub(crate) use op::FoundVersion;
pub use op::{Basis, Delete, Found, Op, Put, Refusal, Reply};
pub use options::{Clocks, Mutant, Options, Resolver};
pub use ring::{Range, Ring, position_of};
use rule_names::Rule;
pub(crate) use siblings::Count;
pub use siblings::{SIBLINGS_MAX, Siblings};
pub use state::{Disk, Kv, Timer};
pub(crate) use value::{KEY_MAX, VALUE_MAX};
pub use value::{Key, Value};
pub use vector::{Actor, VersionVector};
pub(crate) use vector::{Causality, Dot};
pub use version::Version;
pub(crate) use version::WriteId;
pub use view::View;
