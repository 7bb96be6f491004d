//! Protocol cores: deterministic state machines that own no clock, socket, thread or random number generator.
//!
//! Each folder holds one protocol: messages, state, view, invariants and mutants. A core depends on
//! the traits in [`crate::base`], and not on the simulator. The state machine that several
//! protocols replicate is in [`machine`].

pub mod commit;
pub mod crdt;
#[cfg(feature = "custom")]
pub mod custom;
#[cfg(any(feature = "paxos", feature = "raft", feature = "locks"))]
mod election;
#[cfg(feature = "kv")]
pub mod kv;
#[cfg(feature = "locks")]
pub mod locks;
pub mod machine;
#[cfg(feature = "paxos")]
pub mod paxos;
#[cfg(feature = "pbft")]
pub mod pbft;
#[cfg(any(feature = "raft", feature = "locks"))]
pub mod raft;
#[cfg(feature = "sequence")]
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
