//! Tests of positions: their text, their answers against brute force, their runs, and quizzes.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../common/findings.rs"]
mod findings;
#[path = "../../common/sample.rs"]
mod sample;

mod built_runs;
mod doubts;
mod fuzzed;
mod kv;
mod notations;
mod paxos;
mod paxos_brute;
mod paxos_events;
mod paxos_runs;
mod quiz;
mod raft;
mod raft_brute;
mod read;
mod real_runs;
mod samples;
