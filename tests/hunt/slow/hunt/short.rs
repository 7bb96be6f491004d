//! Shrinking makes a counterexample smaller and keeps its violation.

use super::{breach, each, first, hunts, order, sample, without_mutant};
use synod::Registry;
use synod::base::Micros;
use synod::hunt::{Breach, Strategy, shrink};
use synod::scenario::Scenario;
use synod::sim::Action;

/// Whether some single entry of the script can be left out.
fn can_spare(scenario: &Scenario, what: &Breach, timeout: Micros) -> bool {
    (0..scenario.script.len()).any(|place| {
        let mut changed = scenario.clone();
        changed.script.remove(place);
        breach(&changed, timeout).as_ref() == Some(what)
    })
}

#[test]
#[ignore = "slow"]
fn shrinking_keeps_the_violation_and_gives_a_minimal_script() {
    let finds = [
        ("paxos", "keeps_own_value", 1),
        ("paxos", "lowest_accepted", 2),
        ("raft", "vote_not_persisted", 1),
        ("raft", "no_rearm", 2),
        ("kv", "drop_concurrent", 3),
        ("locks", "queued_twice", 1),
    ];
    each(sample::of(finds), |(protocol, mutant, seed)| {
        let order = order(protocol, Some(mutant), Strategy::Mixed, seed);
        let found = first(&order, 20_000_000).expect("it is found");
        let mut reported = Vec::new();
        let shrunk = shrink(
            &Registry::builtin(),
            &found.scenario,
            &found.breach,
            found.patience,
            Some(&order),
            20_000,
            &mut |progress, _| {
                reported.push(progress);
                true
            },
        );
        let small = &shrunk.scenario;
        println!(
            "{protocol} {mutant}: {} entries from {} after {} tries",
            small.script.len(),
            found.scenario.script.len(),
            shrunk.tried
        );
        assert_eq!(breach(small, found.patience).as_ref(), Some(&found.breach));
        assert_eq!(breach(&without_mutant(small), found.patience), None);
        assert!(shrunk.minimal, "{protocol} {mutant}: not known to be minimal");
        assert!(!can_spare(small, &found.breach, found.patience));
        assert!(reported.is_sorted_by_key(|progress| progress.tried) && !reported.is_empty());
        let stored = stored(protocol, mutant);
        assert!(
            2 * length(small) <= 3 * stored,
            "{protocol} {mutant}: {}, and {stored} stored",
            length(small)
        );
    });
}

#[test]
#[ignore = "slow"]
fn shrinking_removes_unneeded_arguments() {
    let small = small("locks", "release_unchecked", 0, 0);
    let mut ops = small.script.iter().filter_map(|entry| match &entry.0.action {
        Action::Request { op, .. } => Some(op),
        _ => None,
    });
    // A release under a token that nobody got has an invented argument.
    let release = ops.find_map(|op| op.get("release"));
    assert_eq!(release, Some(&serde_json::json!(["a"])));
}

/// The entries of a script. Each built-in client counts as three.
fn length(scenario: &Scenario) -> usize {
    scenario.script.len() + 3 * usize::from(scenario.clients.count)
}

/// The entries of the stored counterexample to a mutant.
fn stored(protocol: &str, mutant: &str) -> usize {
    let name = format!("mutant-{}.json", mutant.replace('_', "-"));
    let path = format!("www/content/counterexamples/{protocol}/{name}");
    let text = std::fs::read_to_string(&path).expect("it is stored");
    length(&Scenario::parse(&text).expect("it is sound"))
}

/// A counterexample to a mutant, shrunk until it has at most `enough` entries.
fn small(protocol: &str, mutant: &str, seed: u64, enough: usize) -> Scenario {
    let order = order(protocol, Some(mutant), Strategy::Mixed, seed);
    let found = first(&order, 20_000_000);
    let found = found.unwrap_or_else(|| panic!("{protocol} {mutant} {seed}: not found"));
    let (what, timeout) = (&found.breach, found.patience);
    let order = Some(&order);
    let shrunk = shrink(
        &Registry::builtin(),
        &found.scenario,
        what,
        timeout,
        order,
        20_000,
        &mut |_, smaller| smaller.is_none_or(|smaller| length(smaller) > enough),
    );
    assert_eq!(
        breach(&shrunk.scenario, timeout).as_ref(),
        Some(what),
        "{protocol} {mutant} {seed}"
    );
    if protocol == "pbft" {
        let Scenario { nodes, .. } = shrunk.scenario;
        assert!(nodes >= 4, "{mutant} {seed}: {nodes} replicas, where none may be faulty");
    }
    shrunk.scenario
}

/// Each seed gives another counterexample to every mutant.
#[test]
#[ignore = "slow"]
fn shrinking_matches_the_exhaustive_search() {
    // Each mutant with its shortest counterexample.
    let mutants = [
        ("shared_ballots", 6),
        ("half_quorum", 5),
        ("keeps_own_value", 7),
        ("promise_not_persisted", 7),
        ("counts_values", 7),
        ("stale_promises", 8),
        ("accept_below_promise", 5),
    ];
    each(sample::of(mutants), |(mutant, shortest)| {
        let search = order("paxos", Some(mutant), Strategy::Exhaustive, 0);
        let found = first(&search, u64::MAX).expect("it is within the bounds");
        assert_eq!(found.scenario.script.len(), shortest, "{mutant}");
        for seed in hunts() {
            let length = length(&small("paxos", mutant, seed, shortest));
            assert!(length <= shortest, "{mutant} {seed}: {length}, and {shortest} by search");
        }
    });
}

/// Each seed gives another counterexample to every mutant.
#[test]
#[ignore = "slow"]
fn shrinking_comes_close_to_the_stored_counterexamples() {
    let mutants = [
        ("pbft", "single_checkpoint"),
        ("pbft", "second_pre_prepare"),
        ("locks", "no_fencing_check"),
        ("kv", "early_hint_drop"),
        ("locks", "forgets_waits"),
        ("locks", "lease_from_answer"),
        ("locks", "readers_overtake"),
        ("locks", "release_unchecked"),
        ("kv", "overwrite_on_merge"),
        ("kv", "no_handover"),
        ("sequence", "no_causal_delivery"),
        ("sequence", "version_overwritten"),
        ("sequence", "applied_twice"),
    ];
    each(sample::of(mutants), |(protocol, mutant)| {
        let stored = stored(protocol, mutant);
        for seed in hunts() {
            let length = length(&small(protocol, mutant, seed, 3 * stored / 2));
            assert!(
                2 * length <= 3 * stored,
                "{protocol} {mutant} {seed}: {length}, and {stored} stored"
            );
        }
    });
}

/// Two counterexamples from which no single entry can be removed, and their target lengths: 1.5 times the
/// stored ones.
const LONG: [(&str, &str, usize); 2] = [
    // Automatic delivery. A shorter run is several changes away.
    (include_str!("finds/single-change.json"), "election safety", 9),
    // Manual delivery, so every delivery is an entry.
    (include_str!("finds/figure-8.json"), "leader completeness", 16),
];

#[test]
#[ignore = "slow"]
fn shrinking_escapes_a_local_minimum() {
    for (text, property, most) in sample::of(LONG) {
        let found = Scenario::parse(text).expect("it is sound");
        let mutant = found.options["mutant"].as_str().expect("there is one");
        let order = order("raft", Some(mutant), Strategy::Mixed, 0);
        let what = Breach::Invariant(property.to_owned());
        assert!(!can_spare(&found, &what, Micros::ZERO), "{mutant}");
        let shrunk = shrink(
            &Registry::builtin(),
            &found,
            &what,
            Micros::ZERO,
            Some(&order),
            20_000,
            // Stop before the search for other counterexamples, which this test is not about.
            &mut |progress, _| progress.entries > most,
        );
        assert_eq!(breach(&shrunk.scenario, Micros::ZERO), Some(what));
        assert_eq!(breach(&without_mutant(&shrunk.scenario), Micros::ZERO), None);
        let length = length(&shrunk.scenario);
        assert!(length <= most, "{mutant}: {length}");
    }
}

/// The random walk must leave enough of the budget for the final check of minimality.
#[test]
#[ignore = "slow"]
fn the_random_walk_leaves_the_result_minimal() {
    let order = order("paxos", Some("acceptor_forgets"), Strategy::Mixed, 0);
    let found = first(&order, 20_000_000).expect("it is found");
    let timeout = found.patience;
    let mut reported = Vec::new();
    let shrunk = shrink(
        &Registry::builtin(),
        &found.scenario,
        &found.breach,
        timeout,
        Some(&order),
        30_000,
        &mut |progress, smaller| {
            reported.push((progress, smaller.map(length)));
            true
        },
    );
    assert!(shrunk.minimal, "{} tried", shrunk.tried);
    // Progress reports never present a longer run as the smallest.
    let again = reported.iter().filter(|(progress, _)| progress.again);
    let lengths: Vec<usize> = again.filter_map(|(_, length)| *length).collect();
    assert!(lengths.is_sorted_by(|a, b| a >= b), "{lengths:?}");
    let (last, _) = reported.last().expect("progress is reported");
    assert_eq!(last.entries, shrunk.scenario.script.len());
}

#[test]
#[ignore = "slow"]
fn a_stopped_shrink_returns_its_best_result() {
    let order = order("raft", Some("vote_not_persisted"), Strategy::Swarm, 5);
    let found = first(&order, 50_000_000).expect("it is found");
    let shrunk = shrink(
        &Registry::builtin(),
        &found.scenario,
        &found.breach,
        found.patience,
        Some(&order),
        3,
        &mut |_, _| true,
    );
    assert!(!shrunk.minimal && shrunk.tried <= 4);
    assert_eq!(breach(&shrunk.scenario, found.patience), Some(found.breach));
}
