//! A replicated text. Clients can edit it at any replica, even during a partition.
//!
//! Every node holds a replica of one document, a sequence CRDT ([`crate::text`]). It applies its
//! clients' edits at once, and sends them to the other nodes. These messages may be lost. So pairs
//! of nodes also compare their version vectors, and send each other the missing edits
//! (*anti-entropy*). Replicas with the same edits show the same text, and eventually every replica
//! has every edit.
//!
//! For example, two nodes are cut off from each other, and their clients type "a" and "b" at the same place. Both
//! messages are lost. After the heal, each vector shows that one edit is missing. The nodes exchange them, and
//! both put the letters in the same order.
//!
//! What must stay true: the text depends only on which edits a replica has, and not on the order of their arrival. A
//! letter stays between those between which it was typed, and a deletion removes only letters that its author saw.
//!
//! This is the editor's own CRDT, which is why a protocol may import `text`. Messages carry the readable edits of
//! `text/edits.rs`. A mutant can make the replica leave out a rule (`Omission`).
//!
//! Sources: Weidner and Kleppmann, *The Art of the Fugue: Minimizing Interleaving in Collaborative
//! Text Editing*, 2023, cited as "Fugue"; Oster et al., *Data Consistency for P2P Collaborative
//! Editing*, 2006 (WOOT); Shapiro et al., *Conflict-free Replicated Data Types*, 2011; Demers et
//! al., *Epidemic Algorithms for Replicated Database Maintenance*, 1987; Mattern, *Virtual Time and
//! Global States of Distributed Systems*, 1988; Almeida et al., *Scalable and Accurate Causality
//! Tracking for Eventually Consistent Stores*, 2014.
//!
//! - [`Message`]: the messages between nodes. [`Op`], [`Reply`]: requests and responses.
//! - [`Sequence`]: one node. `edit.rs` handles its clients, and `sync.rs` the other nodes.
//! - [`Milestone`]: the facts that a node reports. [`Invariants`]: checks them against an oracle, a
//!   naive implementation of the paper's tree.
//! - [`Options`]: the settings. [`Mutant`]: the protocol with one rule left out.
//!
//! Simplifications: a write to disk takes no time, and is done before the messages of the same
//! input leave. Edits travel as values, not in the editor's binary format. Tombstones are never
//! removed. If a client retries at another node, both nodes may apply its edit. No node loses its
//! disk twice within one microsecond of its clock.

mod broken;
mod client;
mod edit;
mod edits;
pub(super) mod facts;
mod handle;
mod invariants;
mod merge;
mod message;
mod milestone;
mod op;
mod options;
mod oracle;
mod recovery;
mod rule_names;
mod setup;
mod state;
mod sync;
mod view;
mod wire;

pub use client::Memory;
pub use edits::{Entry, shown_name};
pub use edits::{name_of, node_of};
pub use invariants::Invariants;
pub use message::{Message, Summary};
pub(crate) use milestone::ClientEdit;
pub use milestone::{Change, Delivery, Milestone};
pub use op::{Delete, Insert, Op, Refusal, Reply, TEXT_MAX};
pub use options::{Mutant, Options};
use rule_names::Rule;
pub use state::{Disk, Sequence, Timer};
pub use view::{Peer, Run, View};
