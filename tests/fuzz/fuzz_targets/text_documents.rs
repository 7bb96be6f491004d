#![no_main]

#[path = "../../editor/checksum.rs"]
mod checksum;
#[path = "../properties/text_documents.rs"]
mod text_documents;

libfuzzer_sys::fuzz_target!(|input: &[u8]| text_documents::check(input));
