#![no_main]

#[path = "../../editor/checksum.rs"]
mod checksum;
#[path = "../properties/text_documents.rs"]
#[allow(dead_code)] // only `check_replica` is used
mod text_documents;
#[path = "../properties/text_updates.rs"]
mod text_updates;

libfuzzer_sys::fuzz_target!(|input: &[u8]| text_updates::check(input));
