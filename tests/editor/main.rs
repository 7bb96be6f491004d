//! The sequence CRDT against a slow oracle, recorded sessions, a bad network and bad bytes.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/findings.rs"]
mod findings;
#[path = "../common/sample.rs"]
mod sample;
#[path = "../fuzz/properties/text_documents.rs"]
mod text_documents;
#[path = "../fuzz/properties/text_updates.rs"]
mod text_updates;

mod bytes;
mod checksum;
mod damaged;
mod delivery;
mod forge;
mod fuzzed;
mod inside;
mod interleaving;
mod lab;
mod merge;
mod oracle;
mod pair;
mod revert;
mod slow;
mod sync;
mod traces;
mod undo;
