//! Independent judges of the scenario's schema and of the search of every run.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../../../tests/common/mutate.rs"]
mod mutate;
mod schema;
mod stateright_paxos;
mod states;
