//! The properties of the fuzz target `scenarios`, on its findings and on our samples.

#[path = "../../fuzz/properties/scenarios.rs"]
mod properties;

use crate::findings::replay;

#[test]
#[ignore = "slow"]
fn findings_stay_mended() {
    replay("tests/data/fuzz/scenarios", properties::check);
}

#[test]
#[ignore = "slow"]
fn samples_have_the_properties() {
    replay("tests/data/released/27b35a5c/scenarios", properties::check);
}
