#![no_main]

#[path = "../properties/raft_logs.rs"]
mod raft_logs;

libfuzzer_sys::fuzz_target!(|input: &[u8]| raft_logs::check(input));
