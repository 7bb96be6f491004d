//! The properties of the fuzz target `histories`, on its findings and on our samples.

use crate::findings::replay;
use crate::histories::check;

#[test]
fn findings_stay_mended() {
    replay("tests/data/fuzz/histories", check);
}

#[test]
fn samples_have_the_properties() {
    replay("tests/data/histories", check);
}
