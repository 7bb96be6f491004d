//! The replicated text in bulk: small groups of replicas under a mixed load of faults, with every
//! invariant watched. Once the network is healed and nobody types any more, all replicas show the same
//! text. A run that fails prints its scenario.

use crate::common::runs::{catches, converges};
use crate::common::sample;
use crate::storm::{apart, storm};
use serde_json::Value;
use std::collections::BTreeMap;

const SEEDS: u64 = 2_000;

#[test]
#[ignore = "slow"]
fn no_invariant_is_violated_under_faults_and_replicas_converge() {
    let runs = sample::count(SEEDS);
    let mut sums: BTreeMap<String, u64> = BTreeMap::new();
    let mut letters = 0;
    for seed in 0..runs {
        let report = converges(&storm(seed), apart, &mut sums);
        let length = report.final_nodes[0].view.pointer("/length");
        letters += length.and_then(Value::as_u64).unwrap_or_default();
    }
    let answered = sums["answers"];
    println!("{letters} letters, {sums:#?}");
    // The faults must have effects, and clients must still be able to edit.
    assert!(answered > 50 * runs, "only {answered} answers");
    assert!(letters > 100 * runs, "only {letters} letters");
    for (what, least) in [
        ("wrote", 40 * runs),
        ("took", 60 * runs),
        ("even", 10 * runs),
        ("waits", runs),
        ("reborn", runs / 2),
        ("edits that came early", runs),
        ("edits that came again", 5 * runs),
    ] {
        let found = sums.get(what).copied().unwrap_or_default();
        assert!(found > least, "{what}: only {found}");
    }
}

#[test]
#[ignore = "slow"]
fn the_storm_finds_every_rule_that_is_left_out() {
    for (mutant, invariant) in [
        ("ties_by_arrival", "strong eventual consistency"),
        ("right_origin_ignored", "maximal non-interleaving"),
        ("no_causal_delivery", "intention of deletions"),
        ("tombstones_dropped", "intention of insertions"),
        ("reused_name", "uniqueness of names"),
        ("applied_twice", "exactness of versions"),
        ("version_overwritten", "exactness of versions"),
    ] {
        let found = (0..2 * SEEDS).find(|seed| catches(storm(*seed), mutant, invariant));
        println!("{mutant}: {found:?}");
        assert!(found.is_some(), "{mutant} is not found");
    }
}
