//! Tests of the lock manager.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

mod designs;
mod detector;
mod fixture;
#[cfg(feature = "cli")]
mod host;
mod robust;
mod rules;
mod slow;
mod waits;
