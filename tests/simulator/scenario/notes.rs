//! A report says what its run has skipped or could not check.

use super::play::{played, report};
use serde_json::{Value, json};
use synod::base::{Micros, NodeId};
use synod::scenario::{self, BUDGET, Scenario};
use synod::sim::Action;

fn notes(script: Value) -> Vec<String> {
    report(
        json!({ "version": 2, "protocol": "raft", "nodes": 3, "until_ms": 100, "script": script }),
    )
    .notes
}

#[test]
fn each_entry_without_an_effect_has_a_note_with_its_reason() {
    let get = json!({ "at_ms": 5, "do": "request", "client": 0, "op": { "get": "x" } });
    let crash = json!({ "at_ms": 5, "do": "crash", "node": 1 });
    let cut = json!({ "at_ms": 5, "do": "cut_client", "client": 0, "nodes": [1] });
    for (script, words) in [
        (
            json!([{ "at_ms": 101, "do": "crash", "node": 0 }]),
            "“Node 0 crashes” at 101 ms had no effect: the run ends at 100 ms",
        ),
        (json!([get, get]), "client 0, which still waits for a response"),
        (json!([crash, crash]), "node 1, which is down"),
        (json!([cut, cut]), "it changes no link"),
        (json!([{ "at_ms": 5, "do": "link" }]), "it changes no link"),
        (json!([{ "at_ms": 5, "do": "manual", "on": false }]), "it changes no link"),
        (json!([{ "at_ms": 5, "do": "restart", "node": 1 }]), "node 1, which is up"),
        (
            json!([{ "at_ms": 5, "do": "drop", "kind": "RequestVote" }]),
            "no match for “RequestVote”",
        ),
        (json!([{ "at_ms": 5, "do": "pause_client", "client": 4 }]), "does not exist yet"),
        (
            json!([{ "at_ms": 5, "do": "timeout", "node": 1, "timer": "heartbeat" }]),
            "is set (election)",
        ),
        (json!([{ "at_ms": 5, "do": "mend", "from": 0, "to": 1 }]), "it changes no link"),
        (json!([{ "at_ms": 5, "do": "mend_client", "client": 0 }]), "it changes no link"),
        (json!([{ "at_ms": 5, "do": "cut", "from": 1, "to": 1 }]), "it changes no link"),
        (json!([{ "at_ms": 5, "do": "link", "from": 1, "to": 1, "loss": 1 }]), "no link to itself"),
    ] {
        let notes = notes(script);
        assert!(notes.len() == 1 && notes[0].contains(words), "{words}: {notes:?}");
    }
    assert_eq!(notes(json!([get, crash, cut, { "at_ms": 100, "do": "heal" }])), [""; 0]);
}

#[test]
fn an_optional_entry_needs_no_effect_and_changes_no_trace() {
    let run = |optional: bool| {
        let get = |at_ms: u32| json!({ "at_ms": at_ms, "do": "request", "client": 0, "op": { "get": "x" }, "optional": optional });
        let script = [get(5), get(6), get(101)];
        report(json!({ "version": 4, "protocol": "raft", "until_ms": 100, "script": script }))
    };
    let (needed, optional) = (run(false), run(true));
    assert_eq!((needed.verdict, needed.left_out.len()), (scenario::Verdict::Undecided, 2));
    assert_eq!((optional.verdict, optional.notes.len()), (scenario::Verdict::Ok, 0));
    assert_eq!(needed.trace_hash, optional.trace_hash);
}

#[test]
fn a_join_that_the_cluster_refuses_has_a_note() {
    let join = json!({ "at_ms": 1_000, "do": "join" });
    let notes = report(
        json!({ "version": 4, "protocol": "raft", "until_ms": 2_000, "script": [join, join] }),
    )
    .notes;
    assert!(
        notes.len() == 1 && notes[0].contains("another change of members is under way"),
        "{notes:?}"
    );
}

#[test]
fn expectations_about_no_requests_have_notes() {
    let expect = json!({ "linearizable": true, "answered": 1 });
    let notes = report(json!({ "protocol": "raft", "until_ms": 10, "expect": expect })).notes;
    assert!(
        notes.len() == 2 && notes.iter().all(|note| note.contains("proves nothing")),
        "{notes:?}"
    );
}

#[test]
fn notes_follow_the_run_back_and_into_another_future() {
    let restart = json!({ "at_ms": 50, "do": "restart", "node": 1 });
    let mut run = played(json!({ "protocol": "raft", "until_ms": 100, "script": [restart] })).run;
    for (ms, count) in [(10, 0), (100, 1), (10, 0)] {
        run.seek(Micros::from_ms(ms)).expect("within budget");
        assert_eq!(scenario::report(run.as_ref()).notes.len(), count, "at {ms} ms");
    }
    run.apply(Action::Crash { node: NodeId(1) }).expect("it is up");
    assert_eq!(scenario::report(run.as_ref()).notes, [""; 0]);
}

#[test]
fn a_run_without_invariants_says_so() {
    let document = json!({ "protocol": "raft", "invariants": false, "until_ms": 100 });
    let scenario = Scenario::read(document.clone()).expect("it is valid");
    for report in [report(document), scenario::run(&scenario, BUDGET).expect("within budget")] {
        assert_eq!(report.notes, ["The properties were not checked: the scenario turns them off"]);
    }
}
