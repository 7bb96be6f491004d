//! The key-value store in bulk: small clusters under a mixed load of faults, joins and leaves, with
//! every invariant watched. Once the network is healed and nobody writes any more, all replicas
//! hold the same data. A run that fails prints its scenario.

use crate::common::runs::{catches, converges, report};
use crate::common::sample;
use crate::storm::storm;
use serde_json::Value;
use std::collections::BTreeMap;
use synod::scenario::Report;

const SEEDS: u64 = 2_000;

/// What keeps the nodes from being of one mind in the end, if anything does.
fn apart(report: &Report) -> Option<String> {
    let views: Vec<&Value> = report.final_nodes.iter().map(|node| &node.view).collect();
    let of = |view: &Value, at: &str| view.pointer(at).cloned().unwrap_or_default();
    let ring = of(views[0], "/members");
    // All may have left at the same time, each thinking that others stay.
    if ring == serde_json::json!([]) {
        return None;
    }
    let mut held: BTreeMap<String, Vec<(usize, String)>> = BTreeMap::new();
    let mut replicas: BTreeMap<String, Value> = BTreeMap::new();
    for (node, view) in views.iter().enumerate() {
        // Nobody may have been there to let it in.
        if of(view, "/role") == "newcomer" {
            continue;
        }
        if of(view, "/members") != ring {
            return Some(format!("node {node} sees another ring than node 0"));
        }
        for key in of(view, "/keys").as_array().into_iter().flatten() {
            let name = of(key, "/key").to_string();
            if of(key, "/owed") != serde_json::json!([]) {
                return Some(format!("node {node} has {name} still to hand over"));
            }
            let state = format!("{} {}", of(key, "/clock"), of(key, "/versions"));
            held.entry(name.clone()).or_default().push((node, state));
            replicas.insert(name, of(key, "/replicas"));
        }
    }
    for (name, held) in held {
        let keepers = replicas[&name].as_array().map_or(0, Vec::len);
        let all_dead = held
            .iter()
            .all(|(_, state)| !state.contains("\"value\":\"") && state.contains("\"value\":null"));
        // A tombstone may be forgotten by some of them before others.
        if held.len() != keepers && !all_dead {
            return Some(format!("{name} is at {} nodes, not {keepers}: {held:?}", held.len()));
        }
        if held.iter().any(|(_, state)| *state != held[0].1) {
            return Some(format!("{name} differs: {held:?}"));
        }
    }
    None
}

#[test]
#[ignore = "slow"]
fn no_invariant_is_violated_under_faults_and_replicas_converge() {
    // A storm of the store takes far longer than that of another protocol.
    let runs = if sample::is_whole() { SEEDS } else { 200 };
    let mut sums: BTreeMap<String, u64> = BTreeMap::new();
    for seed in 0..runs {
        converges(&storm(seed), apart, &mut sums);
    }
    let answered = sums["answers"];
    println!("{sums:#?}");
    // The faults must have effects, and the store must still answer.
    assert!(answered > 20 * runs, "only {answered} answers");
    for (what, each) in [("conflict", 2), ("hinted", 1), ("handed_over", 1), ("repaired", 1)] {
        let found = sums.get(what).copied().unwrap_or_default();
        assert!(found > each * runs, "{what}: only {found}");
    }
    for (what, least) in [
        ("synced", 1_000),
        ("reaped", 1_000),
        ("reborn", 500),
        ("emptied", 100),
        ("stale reads", 500),
        ("own writes missed", 100),
        ("reads gone back", 100),
        ("writes lost with a disk", 20),
        ("writes lost to a later timestamp", 500),
    ] {
        let found = sums.get(what).copied().unwrap_or_default();
        assert!(found > least * runs / SEEDS, "{what}: only {found}");
    }
}

#[test]
#[ignore = "slow"]
fn the_storm_finds_every_rule_that_is_left_out() {
    for (mutant, invariant) in [
        ("overwrite_on_merge", "exactness of siblings"),
        ("drop_concurrent", "exactness of siblings"),
        ("keep_dominated", "exactness of siblings"),
        ("early_reap", "finality of deletion"),
        ("reused_replica_id", "exactness of siblings"),
        ("early_hint_drop", "acknowledged is never lost"),
        ("acks_not_ackers", "quorum intersection"),
        ("take_old_messages", "finality of deletion"),
        ("no_handover", "acknowledged is never lost"),
    ] {
        // These seeds find the two rarest faults. Trying them first only saves time.
        let found = [1_796, 2_016]
            .into_iter()
            .chain(0..2 * SEEDS)
            .find(|seed| catches(storm(*seed), mutant, invariant));
        println!("{mutant}: {found:?}");
        assert!(found.is_some(), "{mutant} is not found");
    }
}

/// Two busy clients delete and write concurrently, so nodes drop more tombstones than the checker remembers.
#[test]
#[ignore = "slow"]
fn a_long_run_with_many_dropped_tombstones_violates_nothing() {
    let clients = serde_json::json!({ "count": 2, "think_ms": [0, 2] });
    let report =
        report(&serde_json::json!({ "protocol": "kv", "clients": clients, "until_ms": 200_000 }));
    assert!(report.history.len() > 5_000, "{}", report.history.len());
    assert!(report.violations.is_empty(), "{:?}", report.violations.first());
}
