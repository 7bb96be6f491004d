//! Tests of Raft.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

mod catch_up;
mod desk;
mod leadership;
#[cfg(feature = "hunt")]
mod lost_disks;
mod members;
mod progress;
mod rules;
mod slow;
mod snapshots;
#[cfg(feature = "check")]
mod state_lines;
