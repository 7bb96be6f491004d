//! Tests of PBFT.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/allocator.rs"]
mod allocator;
#[path = "../common/mod.rs"]
mod common;

mod any_order;
mod chaos;
mod clients;
mod counts;
mod desk;
mod floods;
mod robust;
mod rules;
mod slow;
mod starts;
mod views;
mod waits;
mod windows;
