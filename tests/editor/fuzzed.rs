//! The properties of the fuzz targets `text_documents` and `text_updates`, on their findings.

use crate::findings::replay;
use crate::{text_documents, text_updates};

#[test]
fn findings_in_documents_stay_mended() {
    replay("tests/data/fuzz/text_documents", text_documents::check);
}

#[test]
fn findings_in_updates_stay_mended() {
    replay("tests/data/fuzz/text_updates", text_updates::check);
}
