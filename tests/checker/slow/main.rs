//! The judges of histories against searches that try everything, on small histories made up from a number;
//! on long ones that have an order by construction; and on texts that nobody should write.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../common/findings.rs"]
mod findings;
#[path = "../../fuzz/properties/histories.rs"]
mod histories;
#[path = "../../common/porcupine.rs"]
mod porcupine;
#[path = "../../common/public_data.rs"]
mod public_data;

mod brute;
mod damage;
mod ends;
mod eventual;
mod exports;
mod files;
mod forms;
mod fuzzed;
mod growth;
mod long;
mod notes;
mod others;
mod own_order;
mod public;
mod queues;
mod random;
mod repeats;
mod runs;
mod small;
mod tokens;
mod unread;
