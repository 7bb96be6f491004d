//! Paxos and Raft: their verdicts, their mutants, and the limits of a search.

use super::{bounds, combinations, outcome, search};
use crate::common::sample;
use serde_json::{Value, json};
use synod::hunt::explore::{Bounds, Cause, Outcome, Search, Stage, Verdict, presets};
use synod::scenario::{Scenario, describe};
use synod::{BUDGET, Report};

/// Saves a scenario, reads it, and runs it.
fn play(scenario: &Scenario) -> Report {
    let saved =
        Scenario::parse(&serde_json::to_string(scenario).expect("JSON")).expect("a scenario");
    synod::run(&saved, BUDGET).expect("it runs")
}

fn assert_holds(outcome: &Outcome) {
    assert_eq!(outcome.verdict, Verdict::Holds, "{}", outcome.summary);
    let witness = outcome.witness.as_ref().expect("a witness");
    let report = play(&witness.scenario);
    assert!(report.milestones.iter().any(|fact| fact.text == witness.text));
}

#[test]
#[ignore = "slow"]
fn each_mutant_is_found_within_its_suggested_bounds_or_refused() {
    let mut refused = Vec::new();
    for protocol in ["paxos", "raft"] {
        for mutant in describe(protocol).expect("it is there").mutants {
            let Ok(bounds) = Bounds::suggested(protocol, Some(&mutant)) else {
                refused.push(mutant);
                continue;
            };
            if mutant == "most_frequent" && !sample::is_whole() {
                continue;
            }
            // The search for a shorter run takes most of the time, and has its own test.
            let mut search = Search::new(&bounds).expect("valid bounds");
            search.run(&mut |progress| progress.stage != Stage::Shortening);
            let outcome = search.stop();
            let mut found =
                outcome.counterexample.unwrap_or_else(|| panic!("{mutant}: {}", outcome.summary));
            assert_eq!(play(&found.scenario).violations[0].invariant, found.property, "{mutant}");
            found.scenario.options["mutant"] = Value::Null;
            assert!(play(&found.scenario).violations.is_empty(), "{mutant} is not the cause");
        }
    }
    let expected = "gaps_unasked skips_holes lease_not_honoured lease_from_answer commit_own_last read_before_commit \
        reused_read_token early_single_change old_snapshot no_random_timeout no_rearm";
    assert_eq!(refused.join(" "), expected);
}

#[test]
#[ignore = "slow"]
fn the_shortest_runs_are_as_short_as_those_of_the_simulator() {
    // The lengths that `Strategy::Exhaustive` finds. There a crash and its restart are two steps.
    for (mutant, steps) in [
        ("shared_ballots", 6),
        ("keeps_own_value", 7),
        ("promise_not_persisted", 6),
        ("stale_promises", 8),
        ("accept_below_promise", 5),
    ] {
        let bounds = Bounds::suggested("paxos", Some(mutant)).expect("a mutant");
        let found =
            Search::new(&bounds).expect("valid").finish().counterexample.expect("a violation");
        assert_eq!((found.steps, found.is_shortest), (steps, true), "{mutant}");
    }
}

#[test]
#[ignore = "slow"]
fn each_design_but_the_first_chooses_two_values() {
    let verdict = |design: &str, ballots: Value| {
        let (options, properties) = (json!({ "design": design }), ["at most one value chosen"]);
        let bounds = json!({ "protocol": "paxos", "options": options, "ballots": ballots, "properties": properties });
        let mut search = search(bounds);
        search.run(&mut |progress| progress.stage != Stage::Shortening);
        let outcome = search.stop();
        assert!(
            outcome.counterexample.iter().all(|it| it.text.starts_with("Two values are chosen"))
        );
        outcome.verdict
    };
    for design in ["every_value", "ask_first", "rising_ballots"] {
        assert_eq!(verdict(design, json!([1, 1, 0])), Verdict::Violated, "{design}");
    }
    assert_eq!(verdict("promise_once", json!([1, 1, 1])), Verdict::Violated);
    assert_eq!(verdict("first_value", json!([1, 1, 0])), Verdict::Holds);
}

/// Only the long tests search the presets that take more than a second.
#[test]
#[ignore = "slow"]
fn the_correct_protocols_hold_within_their_presets() {
    let quick = ["two-proposers", "one-proposer", "separate-proposers", "one-term", "four-nodes"];
    for preset in [presets("paxos"), presets("raft")].concat() {
        // With all its rules, five-nodes-retry needs more than the default memory.
        if quick.contains(&preset.name) || (sample::is_whole() && preset.name != "five-nodes-retry")
        {
            assert_holds(&Search::new(&preset.bounds).expect("valid bounds").finish());
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_combination_of_reductions_reaches_the_same_facts() {
    let mut all = vec![
        json!({ "protocol": "paxos", "nodes": 2, "ballots": [1, 1], "options": { "learners": "everybody" } }),
        json!({ "protocol": "paxos", "ballots": [0, 1, 1], "options": { "acceptors": 1 } }),
        json!({ "protocol": "paxos", "nodes": 2, "ballots": [1, 0], "timers": ["ballot", "ask"] }),
        json!({ "protocol": "raft", "nodes": 2, "terms": 2, "writes": 1 }),
        json!({ "protocol": "raft", "nodes": 2, "terms": 1, "timers": ["election", "heartbeat"] }),
    ];
    if sample::is_whole() {
        all.push(json!({ "protocol": "raft", "candidates": [0], "writes": 1 }));
        all.push(json!({ "protocol": "paxos", "ballots": [1, 1, 0], "crashes": false }));
        all.push(
            json!({ "protocol": "raft", "candidates": [0, 2], "writes": 0, "crashes": false }),
        );
    }
    for bounds in all {
        let outcomes = Vec::from_iter(
            combinations().map(|it| search(bounds.clone()).with_reductions(it).finish()),
        );
        let (plain, reduced) = (&outcomes[0].progress, &outcomes[31].progress);
        assert!(reduced.states < plain.states, "{bounds}");
        for (outcome, reductions) in outcomes.iter().zip(combinations()) {
            assert_eq!(
                (outcome.verdict, outcome.progress.facts),
                (Verdict::Holds, plain.facts),
                "{bounds} {reductions:?}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn neither_threads_nor_pauses_change_the_outcome() {
    for (bounds, memory_mb) in [
        (json!({ "protocol": "paxos", "options": { "acceptors": 3 }, "nodes": 5 }), 100),
        (json!({ "protocol": "raft", "mutant": "no_log_check" }), 100),
        (json!({ "protocol": "raft", "terms": 3 }), 8),
    ] {
        let search =
            |threads| search(bounds.clone()).with_threads(threads).with_memory_mb(memory_mb);
        let (alone, mut paused) = (search(1).finish(), search(5));
        while paused.run(&mut |_| false).is_none() {}
        assert_eq!(paused.stop(), alone);
    }
}

#[test]
#[ignore = "slow"]
fn a_search_that_ends_early_is_unfinished() {
    let bounds = json!({ "protocol": "raft", "terms": 3 });
    let full = search(bounds.clone()).with_memory_mb(5).finish();
    assert_eq!((full.verdict, full.cause), (Verdict::Unfinished, Some(Cause::Memory)));
    assert!(full.progress.waiting > 0 && full.witness.is_none());

    // This includes a stop after the last state, while the dropped messages are not checked yet.
    for stage in [Stage::Searching, Stage::Checking] {
        let mut search = search(json!({ "protocol": "raft", "terms": 1 }));
        assert!(search.run(&mut |progress| progress.stage != stage).is_none());
        assert_eq!(search.stop().cause, Some(Cause::Stopped));
        assert_eq!(search.run(&mut |_| true).map(|it| it.verdict), Some(Verdict::Unfinished));
    }
}

#[test]
fn bounds_that_are_too_small_say_so() {
    let small = outcome(json!({ "protocol": "paxos", "mutant": "round_not_persisted" }));
    assert_holds(&small);
    assert!(small.notes[0].contains("one-proposer"), "{:?}", small.notes);

    let idle = outcome(json!({ "protocol": "raft", "timers": [] }));
    assert_eq!(idle.cause, Some(Cause::NoWitness));
}

#[test]
#[ignore = "slow"]
fn a_counter_of_raft_that_never_ends_is_named() {
    let outcome = outcome(json!({ "protocol": "raft", "mutant": "votes_not_voters", "terms": 1 }));
    assert_eq!(outcome.cause, Some(Cause::Endless));
    assert!(outcome.summary.contains("refused`"), "{}", outcome.summary);
}

#[test]
#[ignore = "slow"]
fn rules_that_need_a_clock_are_off() {
    let options = json!({ "protect_leader": false, "pre_vote": false, "reads": "read_index" });
    let search =
        search(json!({ "protocol": "raft", "mutant": "no_log_check", "options": options }));
    assert!(
        search
            .within()
            .iter()
            .any(|bound| bound.contains("pre-vote, check quorum and leases are off"))
    );
    assert_eq!(search.finish().verdict, Verdict::Violated);
}

#[test]
fn invalid_bounds_are_refused_with_their_place() {
    for (path, json) in [
        ("protocol", json!({ "protocol": "pbft" })),
        ("mutant", json!({ "protocol": "raft", "mutant": "none" })),
        ("mutant", json!({ "protocol": "raft", "options": { "mutant": "old_snapshot" } })),
        ("options.mode", json!({ "protocol": "paxos", "options": { "mode": "multi" } })),
        (
            "options.phase2_quorum",
            json!({ "protocol": "paxos", "options": { "phase2_quorum": 1 } }),
        ),
        ("nodes", json!({ "protocol": "paxos", "nodes": 0 })),
        ("terms", json!({ "protocol": "paxos", "terms": 2 })),
        ("ballots", json!({ "protocol": "paxos", "ballots": [0, 0, 0] })),
        ("ballots", json!({ "protocol": "paxos", "nodes": 2, "ballots": [1, 1, 1] })),
        ("ballots[1]", json!({ "protocol": "paxos", "ballots": [1, 200] })),
        ("candidates[1]", json!({ "protocol": "raft", "candidates": [0, 3] })),
        ("candidates", json!({ "protocol": "raft", "terms": 1, "candidates": [0, 1] })),
        ("writes", json!({ "protocol": "raft", "writes": 5 })),
        ("timers[0]", json!({ "protocol": "raft", "timers": ["ballot"] })),
        ("properties", json!({ "protocol": "raft", "properties": [] })),
        ("properties[0]", json!({ "protocol": "raft", "properties": ["agreement"] })),
    ] {
        assert_eq!(Search::new(&bounds(json.clone())).expect_err("invalid").path, path, "{json}");
    }
}
