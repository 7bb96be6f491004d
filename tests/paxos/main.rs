//! Tests of Paxos.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

mod catch_up;
mod chaos;
mod counts;
mod designs;
mod desk;
mod log;
mod made_up;
mod recovery;
mod robust;
mod rules;
mod slow;
