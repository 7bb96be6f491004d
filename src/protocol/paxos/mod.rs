//! Paxos: a value is chosen once a quorum of acceptors has accepted it in one ballot.
//!
//! Several nodes propose values, and all must learn the same one. Any node may crash halfway, and nobody
//! can tell it from a slow one. So another proposer must be able to take over without undoing a decision.
//!
//! A proposer first asks a quorum of acceptors to promise that they accept nothing in an earlier
//! ballot, and learns what they have accepted so far (phase 1). If any of them has accepted
//! something, it must propose the value of the latest of those ballots; otherwise it is free to
//! propose its own (phase 2). Since any two quorums share an acceptor, a value that was chosen is
//! seen by every later ballot, and is the only one that can be chosen from then on.
//!
//! For example, acceptors 0 and 1 of three accept A in ballot 1. A is now chosen, even if nobody knows it. A
//! proposer that wants B asks acceptors 1 and 2 in ballot 2. It hears of A from acceptor 1, and must propose A.
//!
//! What must stay true: a slot has at most one chosen value. An acceptor's promise and vote survive its crash.
//!
//! `examples/paxos.rs` has single-decree Paxos alone, in one file. Read that first.
//!
//! Two modes share this code. **Single-decree** Paxos decides slot 1 and nothing else. In
//! **Multi-Paxos** there is a slot for each command of a replicated machine. One phase 1 serves all
//! slots that are not known to be chosen, and the node that has finished it leads: it needs only
//! phase 2 for each command, until another node takes over.
//!
//! A node plays three roles. Each is a type that changes only its own state and returns a result,
//! so it can be read and tested alone. `effects.rs` turns the results into messages, timers and
//! milestones.
//!
//! | file | its rule |
//! |---|---|
//! | `acceptor.rs` | which ballots an acceptor promises, and what it accepts (P1a) |
//! | `proposer.rs` | which ballot a proposer uses, and which value it must propose (P2c) |
//! | `learner.rs` | when a value is chosen, and in which order commands are executed |
//! | `lease.rs` | when a leader may answer reads from its own state |
//! | `rules.rs` | what needs several roles, such as the values that a new leader recovers |
//! | `broken.rs` | what mutants do in place of a rule |
//! | `design.rs` | what the simpler designs that lead to Paxos do differently |
//!
//! Sources: Lamport, *The Part-Time Parliament*, 1998, cited as "Parliament"; Lamport, *Paxos
//! Made Simple*, 2001, cited as "Simple"; Howard, Malkhi and Spiegelman, *Flexible Paxos*, 2016,
//! cited as "Flexible"; Chandra, Griesemer and Redstone, *Paxos Made Live*, 2007, cited as "Live".
//!
//! - [`Message`]: what nodes send to each other. [`Op`], [`Reply`]: what clients ask and get.
//! - [`Paxos`]: one node. [`Ballot`], [`Value`]: what it counts votes for.
//! - [`Milestone`]: the facts that nodes report. [`Invariants`]: checks them.
//! - [`Options`]: the settings of a run. [`Mutant`]: Paxos with one rule left out.
//!
//! Simplifications: a write to disk takes no time, and is done before the messages of the same
//! input leave. A snapshot travels in one message. A client's session never ends. The members do
//! not change.

mod acceptor;
mod ballot;
mod broken;
mod design;
mod effects;
pub(super) mod facts;
mod guards;
mod handle;
mod invariants;
mod learner;
mod lease;
mod ledger;
mod message;
mod milestone;
mod mutant;
mod options;
mod proposer;
mod record;
mod recovery;
mod reply;
mod rule_names;
mod rules;
mod setup;
mod state;
mod value;
mod view;
mod wire;

pub use acceptor::Proposal;
pub use ballot::Ballot;
pub(crate) use ballot::Voters;
pub use invariants::Invariants;
pub use ledger::Snapshot;
pub use message::{Accept, Message, Promise, Report};
pub use milestone::Milestone;
pub use options::{Learning, Mode, Mutant, Options, Reads};
pub(crate) use record::BallotView;
pub use reply::{Op, Reply};
use rule_names::Rule;
pub use state::{Disk, Paxos, RoleName, Timer};
pub use value::{Command, Value, Values};
pub use view::View;
