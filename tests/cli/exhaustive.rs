//! `synod hunt --exhaustive`.

use super::{Ended, folder, synod};
use serde_json::Value;

fn hunt(words: &str, more: &[&str]) -> Ended {
    let words = ["hunt", "--exhaustive"].into_iter().chain(words.split(' '));
    synod(&Vec::from_iter(words.chain(more.iter().copied())), "")
}

#[test]
#[ignore = "slow"]
fn each_verdict_has_its_exit_code_and_its_run() {
    let file = folder("exhaustive").join("run.json");
    let file = file.to_str().expect("a plain path");

    let (code, said, wrong) = hunt("paxos --ballots 1,1 --witness", &[file]);
    assert_eq!(code, 0, "{wrong}");
    assert!(
        said.starts_with("Holds within these bounds.") && said.contains("1 ballot of node 1"),
        "{said}"
    );
    assert_eq!(synod(&["run", file], "").0, 0);

    let (code, said, wrong) = hunt("raft --mutant vote_not_persisted --out", &[file]);
    assert_eq!(code, 1, "{wrong}");
    assert!(said.starts_with("Violated. A run of 7 steps"), "{said}");
    assert_eq!(synod(&["run", file], "").0, 1);

    let (code, said, _) = hunt("raft --terms 3 --memory 3", &[]);
    assert!(code == 3 && said.contains("limit of 3 MB"), "{said}");
}

#[test]
fn the_json_does_not_depend_on_the_number_of_threads() {
    let words = "paxos --preset two-proposers --option design=ask_first --crashes no --json --jobs";
    let (code, json, _) = hunt(words, &["1"]);
    assert_eq!((code, &json), (1, &hunt(words, &["3"]).1));
    let outcome: Value = serde_json::from_str(&json).expect("only JSON");
    assert_eq!(outcome["counterexample"]["scenario"]["options"]["design"], "ask_first");
}

#[test]
#[ignore = "slow"]
fn another_protocol_gets_the_search_of_orders() {
    let (code, scenario, wrong) = hunt("commit --mutant aborts-in-doubt --out -", &[]);
    assert_eq!(code, 1, "{wrong}");
    assert_eq!(synod(&["run", "-"], &scenario).0, 1);
}

#[test]
fn wrong_options_are_refused_before_the_search() {
    for (words, message) in [
        ("raft --preset none", "expected one of one-term"),
        ("raft --ballots 1,1", "a bound of another protocol"),
        ("raft --mutant old_snapshot", "needs snapshots"),
        ("raft --option batch", "NAME=VALUE"),
        ("raft --terms 1 --option pre_vote=true", "options.pre_vote"),
        ("raft --terms 1 --option protect_leader=true", "options.protect_leader"),
        ("raft --terms 1 --option reads=lease", "options.reads"),
        ("paxos --ballots 1 --option ballot_timeout_ms=5", "options.ballot_timeout_ms"),
        ("raft --terms 1 --mutant half_quorum --option mutant=no_log_check", "options.mutant"),
        ("raft --seeds 2", "cannot be used with"),
        ("pbft --nodes 4", "paxos or raft"),
        ("pbft --node-count 4", "paxos or raft"),
    ] {
        let (code, _, wrong) = hunt(words, &[]);
        assert!(code == 2 && wrong.contains(message), "{words}: {wrong}");
    }
    assert_eq!(synod(&["hunt", "raft", "--terms", "2"], "").0, 2);
}

#[test]
fn a_random_hunt_refuses_the_options_that_it_cannot_use() {
    for option in [&["--nodes", "7"][..], &["--json"], &["--option", "pre_vote=true"]] {
        let words = [&["hunt", "raft", "--seeds", "1", "--events", "1"], option].concat();
        let (code, said, wrong) = synod(&words, "");
        assert_eq!((code, said.as_str()), (2, ""), "{wrong}");
        assert!(wrong.contains(&format!("{} needs --exhaustive", option[0])), "{wrong}");
    }
}
