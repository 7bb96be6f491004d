//! Thousands of generated runs of Paxos: small clusters of both modes with many kinds of faults.
//! Every safety property and the clients' history are checked. A run that fails prints its
//! scenario.

use crate::common::blame::check_names;
use crate::common::sample;
use crate::made_up::{CALM_MS, lease, multi, single};
use serde_json::Value;
use synod::scenario::{BUDGET, Report, Scenario, Verdict, run};

const SEEDS: u64 = 2_000;

/// Runs a generated scenario, in which nothing may be violated.
fn sound(document: &Value) -> Report {
    let scenario = Scenario::read(document.clone()).unwrap_or_else(|error| panic!("{error}"));
    let report = run(&scenario, BUDGET).unwrap_or_else(|error| panic!("{error}\n{document}"));
    let first = report.violations.first().map(|violation| &violation.text);
    assert_ne!(report.verdict, Verdict::Violated, "{first:?} {:?}\n{document}", report.blame);
    report
}

fn count(report: &Report, kind: &str) -> u64 {
    let facts = report.milestones.iter();
    facts.filter(|fact| fact.kind == kind).count() as u64
}

/// Whether a client got a reply so late that it must have sent the request after the last fault.
fn came_back(report: &Report) -> bool {
    let late = |ms: f64| ms > (CALM_MS + 1_500) as f64;
    let mut returned = report.history.iter().filter_map(|asked| asked.returned);
    returned.any(|at| late(at.as_ms()))
}

#[test]
#[ignore = "slow"]
fn one_value_is_chosen_whatever_happens() {
    let runs = sample::count(SEEDS);
    let (mut chosen, mut ballots, mut adopted, mut refused) = (0, 0, 0, 0);
    for seed in 0..runs {
        let document = single(seed);
        let report = sound(&document);
        chosen += u64::from(count(&report, "chosen") > 0);
        ballots += count(&report, "prepared");
        refused += count(&report, "refused");
        let adopts = |text: &String| text.contains("adopts");
        adopted += report.milestones.iter().filter(|fact| adopts(&fact.text)).count() as u64;
        // All faults are repaired, so every client gets a reply, and every node learns the value.
        assert!(came_back(&report), "no client gets a reply any more\n{document}");
        for node in &report.final_nodes {
            assert!(!node.view["decided"].is_null(), "a node has not learnt\n{document}");
        }
    }
    // The runs must contain what they are for.
    assert_eq!(chosen, runs, "in the end there is a value");
    assert!(ballots > 3 * runs, "only {ballots} ballots");
    assert!(adopted > runs / 4, "only {adopted} values adopted");
    assert!(refused > runs, "only {refused} refusals");
}

#[test]
#[ignore = "slow"]
fn no_invariant_of_the_log_is_violated() {
    let runs = sample::count(SEEDS);
    let (mut elected, mut answered, mut gaps, mut snapshots) = (0, 0, 0, 0);
    for seed in 0..runs {
        let document = multi(seed);
        let report = sound(&document);
        elected += count(&report, "elected");
        gaps += count(&report, "gap_filled");
        snapshots += count(&report, "snapshot_installed");
        answered += report.availability.answered as u64;
        assert!(came_back(&report), "no client gets a reply any more\n{document}");
    }
    println!(
        "{elected} elected, {answered} answered, {gaps} gaps, {snapshots} snapshots taken over"
    );
    assert!(elected > 2 * runs, "only {elected} leaders");
    assert!(answered > 20 * runs, "only {answered} answers");
    assert!(gaps > runs / 100, "only {gaps} gaps filled");
    assert!(snapshots > runs / 20, "only {snapshots} snapshots");
}

#[test]
#[ignore = "slow"]
fn a_lease_never_lets_an_old_leader_answer_late() {
    let runs = sample::count(SEEDS);
    let mut served = 0;
    for seed in 0..runs {
        served += count(&sound(&lease(seed)), "read_served");
    }
    assert!(served > runs, "only {served} reads under a lease");
}

/// The same kinds of runs find each rule that is left out. The two mutants that are missing here
/// need long schedules; they have scenario files.
#[test]
#[ignore = "slow"]
fn every_missing_rule_is_found() {
    type MadeUp = fn(u64) -> Value;
    let cases: &[(&str, MadeUp)] = &[
        ("shared_ballots", single),
        ("half_quorum", single),
        ("keeps_own_value", single),
        ("lowest_accepted", single),
        ("accept_below_promise", single),
        ("promise_not_persisted", single),
        ("acceptor_forgets", single),
        ("stale_promises", single),
        ("counts_values", single),
        ("votes_not_voters", single),
        ("gaps_unasked", multi),
        ("skips_holes", multi),
        ("lease_not_honoured", lease),
        ("lease_from_answer", lease),
    ];
    for (mutant, made_up) in cases {
        let violates = |seed: &u64| {
            let mut document = made_up(*seed);
            document["options"]["mutant"] = (*mutant).into();
            let scenario = Scenario::read(document).expect("it is sound");
            let report = run(&scenario, BUDGET).expect("within budget");
            check_names(&report);
            report.verdict == Verdict::Violated
        };
        let first = (0..SEEDS).find(violates);
        println!("{mutant}: found with seed {first:?}");
        assert!(first.is_some(), "{mutant} is not found");
    }
}
