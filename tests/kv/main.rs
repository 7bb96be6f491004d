//! Tests of the key-value store.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

mod claims;
mod cluster;
mod desk;
mod handoff;
mod members;
mod recovery;
mod rules;
mod slow;
mod storm;
mod versions;
