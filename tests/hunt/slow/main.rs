//! Tests of the hunt, and of the search of every run.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../common/allocator.rs"]
mod allocator;
#[path = "../../common/mod.rs"]
mod common;

mod exhaust;
mod explore;
mod hunt;
#[path = "../../../src/hunt/shortest_first.rs"]
mod shortest_first;
