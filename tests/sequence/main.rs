//! Tests of the replicated text.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

mod desk;
mod long_texts;
mod recovery;
mod rules;
mod slow;
mod storm;
