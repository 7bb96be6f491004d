//! Protocol cores: deterministic state machines that own no clock, socket, thread or random number generator.
//!
//! Each folder holds one protocol: messages, state, view, invariants and mutants. A core depends on
//! the traits in [`crate::base`], and not on the simulator. The state machine that several
//! protocols replicate is in [`machine`].
//!
//! **Rules and mutants.** Each rule comes first in its function, as the paper states it. A mutant follows as a condition
//! that changes the rule's result or skips its action. Most protocols keep longer mutant code in `broken.rs`. Paxos and
//! the lock manager keep the state that only a mutant needs in `mutant.rs`.
//!
//! **Properties and assertions.** A property (`invariants.rs`) covers all nodes together, such as "one leader in a term".
//! A scenario can violate it, for example with a mutant or an erased disk, and the run reports that. A `debug_assert!`
//! covers one node's own code, such as "the commit index never falls". If it fails, that is always a bug in Synod.
//!
//! So an assertion must hold for every message that a node can receive, also from a faulty node or after any number of
//! erased disks. Raft does not assert that committed entries stay in the log: a leader that has lost its disk can
//! overwrite them. An assertion names each mutant that breaks its rule, and exempts only those.

#[doc(hidden)]
pub mod commit;
#[doc(hidden)]
pub mod crdt;
#[cfg(feature = "custom")]
#[doc(hidden)]
pub mod custom;
#[cfg(any(feature = "paxos", feature = "raft", feature = "locks"))]
mod election;
#[cfg(feature = "kv")]
#[doc(hidden)]
pub mod kv;
#[cfg(feature = "locks")]
#[doc(hidden)]
pub mod locks;
pub mod machine;
#[cfg(feature = "paxos")]
#[doc(hidden)]
pub mod paxos;
#[cfg(feature = "pbft")]
#[doc(hidden)]
pub mod pbft;
#[cfg(any(feature = "raft", feature = "locks"))]
#[doc(hidden)]
pub mod raft;
#[cfg(feature = "sequence")]
#[doc(hidden)]
pub mod sequence;
#[cfg(any(
    feature = "paxos",
    feature = "raft",
    feature = "pbft",
    feature = "kv",
    feature = "locks"
))]
mod validate;

/// Adds the schemas of the private types that the page reads: queries, answers, rules and further options.
#[doc(hidden)]
#[cfg(all(feature = "hunt", not(target_arch = "wasm32")))]
pub fn define_private_types(generator: &mut schemars::SchemaGenerator) {
    paxos::facts::define_types(generator);
    raft::facts::define_types(generator);
    pbft::facts::define_types(generator);
    kv::facts::define_types(generator);
    locks::facts::define_types(generator);
    sequence::facts::define_types(generator);
}
