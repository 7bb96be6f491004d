//! Tests of the drafts of a swarm.

use super::*;
use crate::hunt::{Breach, try_out};
use crate::scenario::Registry;

/// The names of the actions in the first runs of a hunt, except for runs that check liveness.
fn action_names(budget: Budget) -> Vec<&'static str> {
    let target = Target::new(&Registry::builtin(), "raft", Some("no_log_check"), budget)
        .expect("it is there");
    let mut names: Vec<&str> = (0..400)
        .map(|n| draft(&target, 1, n))
        .filter(|draft| draft.answer_within == Micros::ZERO)
        .flat_map(|draft| draft.scenario.script)
        .map(|entry| entry.0.action.name())
        .collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// In this run the last request waits for a lock behind a dozen clients that never release it.
#[test]
fn a_long_queue_is_no_violation() {
    let target =
        Target::new(&Registry::builtin(), "locks", None, Budget::default()).expect("it is there");
    let Draft { scenario, answer_within } = with_dense_faults(&target, 1, 3_847);
    assert_eq!(
        try_out(&Registry::builtin(), &scenario, answer_within, None).expect("it is valid").breach,
        None
    );
    let mut short = scenario.clone();
    short.until = short.script.last().expect("it has a last request").0.at + HEALED;
    let trial = try_out(&Registry::builtin(), &short, HEALED, None).expect("it is valid");
    assert_eq!(trial.breach, Some(Breach::Silence), "the queue takes longer than that");
}

#[test]
fn learners_join_where_the_protocol_has_them() {
    for (protocol, has_learners) in [("raft", true), ("locks", true), ("kv", false)] {
        let target = Target::new(&Registry::builtin(), protocol, None, Budget::default())
            .expect("it is there");
        let mut entries = (0..400).flat_map(|n| draft(&target, 1, n).scenario.script);
        let joins = entries.any(|entry| entry.0.action == Action::JoinLearner);
        assert_eq!(joins, has_learners, "{protocol}");
    }
}

#[test]
#[ignore = "slow"]
fn only_allowed_faults_occur() {
    let none = Budget {
        faults: 16,
        crashes: false,
        cuts: false,
        network: false,
        pauses: false,
        clocks: false,
        timers: true,
        disks: false,
        liars: false,
        members: false,
    };
    assert_eq!(action_names(none.clone()), ["garbage", "request", "timeout"]);
    let crashes = Budget { crashes: true, ..none.clone() };
    let names = ["crash", "garbage", "request", "restart", "timeout"];
    assert_eq!(action_names(crashes), names);
    let network = Budget { network: true, ..none.clone() };
    assert_eq!(action_names(network), ["garbage", "link", "request", "timeout"]);
    let cuts = Budget { cuts: true, ..none };
    let names = action_names(cuts);
    for name in ["cut", "heal", "cut_client", "mend_client"] {
        assert!(names.contains(&name), "{name}");
    }
    assert!(!names.iter().any(|name| ["crash", "link", "skew"].contains(name)));
}

fn drafts_with_sites(target: &Target) -> impl Iterator<Item = Draft> {
    (0..400).map(|n| draft(target, 1, n)).filter(|draft| !draft.scenario.sites.is_empty())
}

#[test]
fn only_a_hunt_that_may_change_the_network_has_sites() {
    for network in [true, false] {
        let budget = Budget { network, ..Budget::default() };
        let target = Target::new(&Registry::builtin(), "raft", None, budget).expect("it is there");
        assert_eq!(drafts_with_sites(&target).next().is_some(), network);
    }
}

#[test]
#[ignore = "slow"]
fn runs_with_sites_are_safe_and_recover_and_keep_their_distances() {
    use crate::sim::PeerRecord::Node;
    let registry = Registry::builtin();
    for protocol in ["raft", "paxos", "kv", "locks", "pbft", "sequence"] {
        let target =
            Target::new(&registry, protocol, None, Budget::default()).expect("it is there");
        let mut healed = 0;
        for Draft { scenario, answer_within } in drafts_with_sites(&target).take(12) {
            let trial = try_out(&registry, &scenario, answer_within, None).expect("it is valid");
            assert_eq!(trial.breach, None, "{}", serde_json::json!(scenario));
            let healing = scenario.script.iter().rfind(|it| it.0.action == Action::Heal {});
            if let (Some(ScriptEntry(healing)), 2..) = (healing, scenario.nodes) {
                let mut run = registry.build(&scenario, u32::MAX).expect("it is valid");
                run.advance(healing.at).expect("it has no limit");
                let [least, _] = run.latency(Node(NodeId(0)), Node(NodeId(1))).expect("a link");
                assert!(least >= scenario.sites[1].distances["East"], "{protocol}");
                healed += 1;
            }
        }
        assert!(healed > 0, "{protocol}");
    }
}

/// Version 3 lacks the rules for catching up, so the same runs show that the search finds what they mend.
#[test]
#[ignore = "slow"]
fn uneven_runs_recover_only_from_version_4_on() {
    for (protocol, properties) in [
        (
            "raft",
            &[
                "a change of members ends",
                "a working leader stays",
                "every running node takes part",
            ][..],
        ),
        ("paxos", &["a working leader stays", "every running node takes part"]),
        ("locks", &["a change of members ends"]),
    ] {
        let target = Target::new(&Registry::builtin(), protocol, None, Budget::default())
            .expect("it is there");
        let mut missing = properties.to_vec();
        let mut runs = (1..200).map(|n| draft(&target, 1, n * UNEVEN_ONE_IN - 1));
        while !missing.is_empty() {
            let Draft { scenario, answer_within } = runs.next().expect("each is found");
            let breach = |version| {
                let scenario = Scenario { version, ..scenario.clone() };
                try_out(&Registry::builtin(), &scenario, answer_within, None)
                    .expect("it is valid")
                    .breach
            };
            if let Some(Breach::Invariant(name)) = breach(3) {
                assert_eq!(breach(4), None, "{protocol}: {name}");
                missing.retain(|property| *property != name);
            }
        }
    }
}
