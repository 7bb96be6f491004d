//! Protocols after all kinds of faults: once all faults have ended, the last request is
//! answered, the nodes agree, and they come to rest. `SYNOD_RUNS` says how many runs each test makes,
//! `SYNOD_SEED` with which seed it begins. Runs that fail are printed with their seeds.
#![cfg(not(target_arch = "wasm32"))]

mod common;
#[path = "common/seeds.rs"]
mod seeds;

#[path = "kv/recovery.rs"]
mod kv;
#[path = "paxos/recovery.rs"]
mod paxos;
#[path = "sequence/recovery.rs"]
mod sequence;
