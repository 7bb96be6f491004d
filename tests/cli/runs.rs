//! What `synod run` and `synod merge` say beside the verdict.

use super::{Ended, synod};
use serde_json::{Value, json};

fn with(args: &[&str], document: &Value) -> Ended {
    synod(&[args, &["-"]].concat(), &document.to_string())
}

/// A stale read of `key`. The last request is sent while a fault holds.
fn stale_read(key: &str) -> Value {
    json!({
        "protocol": "raft", "nodes": 3, "options": { "reads": "local" }, "until_ms": 2_000,
        "script": [
            { "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" },
            { "at_ms": 400, "do": "isolate", "node": 2 },
            { "at_ms": 500, "do": "request", "node": 0, "op": { "put": [key, 1] } },
            { "at_ms": 700, "do": "request", "node": 2, "op": { "get": key } },
        ],
    })
}

#[test]
fn run_says_how_well_the_clients_were_served() {
    let write = |at_ms: u32| json!({ "at_ms": at_ms, "do": "request", "op": { "put": ["x", 1] } });
    let document = json!({
        "protocol": "raft", "nodes": 1, "clients": { "latency_ms": [5, 5] }, "until_ms": 2_000,
        "script": [write(1_000), { "at_ms": 1_100, "do": "crash", "node": 0 }, write(1_200)],
    });
    let (_, written, _) = with(&["run"], &document);
    let lines: Vec<&str> = written.lines().skip(1).map(str::trim).collect();
    let expected = [
        "1 of 2 requests were answered",
        "latency: median 10 ms, 90th percentile 10 ms",
        "longest time without an answer: 800 ms, from 1200 to 2000 ms",
    ];
    assert_eq!(lines, expected);
}

#[test]
fn merge_accepts_what_run_calls_violated() {
    assert_eq!(with(&["run"], &stale_read("x")).0, 1);
    let (code, written, _) = with(&["merge", "--out", "-"], &stale_read("x"));
    let written: Value = serde_json::from_str(&written).expect("it is JSON");
    assert_eq!((code, &written["version"]), (1, &json!(2)));
}

#[test]
fn merge_writes_no_expectation_that_fails() {
    let mut document = stale_read("x");
    document["expect"] = json!({ "linearizable": true });
    let (_, written, said) = with(&["merge", "--out", "-"], &document);
    assert!(!written.contains("expect") && said.contains("expectations do not hold"), "{said}");
}

#[test]
fn merge_keeps_the_earlier_default_that_a_counterexample_needs() {
    let text =
        std::fs::read_to_string("www/content/counterexamples/raft/mutant-old-term-commit.json");
    let mut old: Value = serde_json::from_str(&text.expect("it is there")).expect("it is JSON");
    old["version"] = 1.into();
    old["options"].as_object_mut().expect("it has options").remove("protect_leader");
    let (code, said, _) = with(&["run"], &old);
    assert!(code == 0 && said.contains("need the earlier default"), "{said}");
    let (code, written, said) = with(&["merge", "--out", "-"], &old);
    assert!(code == 1 && said.contains("need the earlier default"), "{said}");
    assert!(written.contains("\"protect_leader\": false"), "{written}");
}

#[test]
fn entries_without_an_effect_are_listed() {
    let late: Vec<Value> = (0..23).map(|n| json!({ "at_ms": 200 + n, "do": "heal" })).collect();
    let document = json!({ "protocol": "raft", "until_ms": 100, "script": late });
    let (code, said, _) = with(&["run"], &document);
    assert_eq!((code, said.matches("had no effect").count()), (3, 20), "{said}");
    assert!(said.ends_with("--json lists 3 more notes.\n"), "{said}");
    assert!(with(&["run", "--trace", "-"], &document).2.contains("had no effect"));
    let report: Value = serde_json::from_str(&with(&["run", "--json"], &document).1).expect("JSON");
    assert_eq!(report["notes"].as_array().map(Vec::len), Some(23));
}

/// The exit code, the verdict in JSON, and whether the report says what is left out. `fields` are added to a small Raft.
fn judged(more: &[&str], fields: &Value) -> (i32, String, bool) {
    let mut document = json!({ "version": 4, "protocol": "raft", "nodes": 3, "until_ms": 600 });
    for (name, value) in fields.as_object().expect("an object") {
        document[name] = value.clone();
    }
    let (code, json, _) = with(&[&["run", "--json"], more].concat(), &document);
    let report: Value = serde_json::from_str(&json).expect("JSON");
    let (same_code, xml, _) = with(&[&["run", "--junit", "-"], more].concat(), &document);
    assert_eq!((same_code, xml.contains("type=\"undecided\"")), (code, code == 3), "{xml}");
    (code, report["verdict"].as_str().expect("a word").to_owned(), report["left_out"] != json!([]))
}

#[test]
fn a_run_that_leaves_something_out_is_undecided() {
    let get = json!({ "at_ms": 5, "do": "request", "client": 0, "op": { "get": "x" } });
    for fields in [
        json!({ "script": [{ "at_ms": 601, "do": "crash", "node": 0 }] }),
        json!({ "script": [{ "at_ms": 5, "do": "drop", "kind": "RequestVote" }] }),
        json!({ "script": [{ "at_ms": 5, "do": "timeout", "node": 1, "timer": "heartbeat" }] }),
        json!({ "script": [{ "at_ms": 5, "do": "cut", "from": 1, "to": 1 }] }),
        json!({ "script": [get, get] }),
        json!({ "invariants": false }),
        json!({ "invariants": false, "expect": { "violated": [] } }),
        json!({ "invariants": false, "expect": { "violated": ["election safety"] } }),
        json!({ "expect": { "linearizable": true } }),
        json!({ "expect": { "answered": 1 } }),
        json!({ "expect": { "milestones": [{ "kind": "electd", "at_most": 0 }] } }),
    ] {
        assert_eq!(judged(&[], &fields), (3, "undecided".to_owned(), true), "{fields}");
    }
}

#[test]
fn an_entry_whose_state_holds_already_does_not_prevent_a_pass() {
    let crash = json!({ "at_ms": 5, "do": "crash", "node": 1 });
    for fields in [
        json!({ "script": [crash, crash, { "at_ms": 6, "do": "heal" }] }),
        json!({ "invariants": false, "expect": { "facts": [{ "kind": "elected" }] } }),
    ] {
        assert_eq!(judged(&[], &fields), (0, "ok".to_owned(), false), "{fields}");
    }
}

#[test]
fn the_json_of_a_failed_run_does_not_say_ok() {
    let unmet = json!({ "expect": { "violated": ["election safety"] } });
    assert_eq!(judged(&[], &unmet), (1, "unmet".to_owned(), false));
    let stuck = "www/content/counterexamples/raft/mutant-no-random-timeout.json";
    let stuck = std::fs::read_to_string(stuck).expect("it is there");
    let (code, json, _) = synod(&["run", "--liveness", "--json", "-"], &stuck);
    assert_eq!((code, json.contains("\"verdict\": \"violated\"")), (1, true));
}

#[test]
fn a_violation_counts_although_a_part_is_left_out() {
    let mut document = stale_read("x");
    let script = document["script"].as_array_mut().expect("a list");
    script.push(json!({ "at_ms": 9_000, "do": "heal" }));
    assert_eq!(with(&["run"], &document).0, 1);
    document["expect"] = json!({ "linearizable": false });
    assert_eq!(with(&["run"], &document).0, 3);
}

#[test]
fn liveness_is_undecided_until_its_checks_have_ended() {
    let script = json!([{ "at_ms": 1_000, "do": "request", "op": { "get": "x" } }]);
    let until = |ms: u32| judged(&["--liveness"], &json!({ "script": script, "until_ms": ms }));
    assert_eq!(until(1_200), (3, "undecided".to_owned(), true));
    assert_eq!(until(3_000), (0, "ok".to_owned(), false));
}

#[test]
fn text_from_a_scenario_cannot_control_the_terminal_or_forge_a_line() {
    let evil = "a\u{1b}[31m\u{9b}2J\u{7f}\r\nforged";
    let mut expects = stale_read(evil);
    expects["expect"] =
        json!({ "violated": [evil], "milestones": [{ "kind": evil, "says": evil }] });
    let late = json!({ "at_ms": 9_000, "do": "request", "op": { "get": evil } });
    let documents = [
        expects,
        json!({ "protocol": "raft", evil: 1 }),
        json!({ "protocol": "raft", "options": { evil: 1 } }),
        json!({ "protocol": "raft", "until_ms": 10, "script": [late] }),
    ];
    let commands: [&[&str]; 5] = [
        &["run"],
        &["run", "--json"],
        &["run", "--trace", "-"],
        &["run", "--trace", "-", "--shiviz"],
        &["merge", "--out", "-"],
    ];
    for (document, args) in documents.iter().flat_map(|it| commands.map(|args| (it, args))) {
        let (_, out, err) = with(args, document);
        let said = out + &err;
        assert!(!said.contains(|it: char| it.is_control() && it != '\n'), "{args:?}: {said:?}");
        assert!(!said.contains("\nforged"), "{args:?}: {said:?}");
    }
    let report: Value =
        serde_json::from_str(&with(&["run", "--json"], &documents[0]).1).expect("JSON");
    assert_eq!(report["history"][1]["op"]["get"], evil, "JSON keeps its meaning");
}

#[test]
fn merge_says_when_liveness_is_undecided() {
    let mut document = json!({ "protocol": "raft", "until_ms": 4_000 });
    let (code, _, error) = with(&["merge"], &document);
    assert!(code == 2 && error.contains("but liveness is undecided"), "{error}");
    assert!(!error.contains("violates nothing"), "{error}");
    document["script"] = json!([{ "at_ms": 1_000, "do": "request", "op": { "get": "x" } }]);
    let (code, _, error) = with(&["merge"], &document);
    assert!(code == 2 && error.contains("this run violates nothing"), "{error}");
}

#[test]
fn liveness_names_the_exception_for_a_lone_view_changer() {
    let said = |first_request_to: u8| {
        let document = json!({
            "protocol": "pbft", "nodes": 4, "clients": { "count": 0 }, "until_ms": 4_000,
            "script": [
                { "at_ms": 100, "do": "partition", "groups": [[0, 1, 2], [3]] },
                { "at_ms": 110, "do": "request", "node": first_request_to, "op": { "put": ["x", 1] } },
                { "at_ms": 1_000, "do": "heal" },
                { "at_ms": 1_500, "do": "request", "op": { "get": "x" } },
            ],
        });
        let (code, said, error) = with(&["run", "--liveness"], &document);
        assert_eq!(code, 0, "{said}{error}");
        said
    };
    assert!(said(3).contains("Replica 3 asks for a view change"));
    assert!(!said(0).contains("exception"));
}

/// The exit code and the output of `--liveness` for Raft, with a last request at 1,500 ms.
fn liveness_of(network: &Value, faults: &[Value], until_ms: u32) -> (i32, String) {
    let last = json!({ "at_ms": 1_500, "do": "request", "client": 0, "op": { "put": ["x", 1] } });
    let script = [faults, &[last]].concat();
    let document = json!({ "protocol": "raft", "nodes": 3, "network": network, "script": script, "until_ms": until_ms });
    let (code, said, error) = with(&["run", "--liveness"], &document);
    (code, said + &error)
}

#[test]
fn liveness_is_decided_once_a_link_has_ended_the_faults_of_the_network() {
    for fault in ["loss", "reorder"] {
        let mend = json!({ "at_ms": 500, "do": "link", fault: 0 });
        let (code, said) = liveness_of(&json!({ fault: 0.3 }), &[mend], 8_000);
        assert_eq!(code, 0, "{said}");
    }
}

#[test]
fn liveness_says_why_it_is_undecided() {
    let at_first = |action: &str, field: &str, value: Value| json!({ "at_ms": 500, "do": action, field: value });
    let crashes = [0, 1].map(|node| at_first("crash", "node", json!(node)));
    let cases: [(Value, &[Value], u32, &str); 8] = [
        (json!({ "loss": 0.1 }), &[], 8_000, "`loss` 0"),
        (json!({ "reorder": 0.1 }), &[], 8_000, "`reorder` 0"),
        (json!({}), &[at_first("isolate", "node", json!(0))], 8_000, "a link is cut"),
        (json!({}), &[at_first("link", "latency_ms", json!([5, 90]))], 8_000, "a link is slower"),
        (json!({}), &crashes, 8_000, "a node is down"),
        (json!({}), &[], 1_505, "Raise `until_ms`"),
        (json!({}), &[], 1_700, "Raise `until_ms`"),
        (json!({}), &[], 1_500, "End the script with a request"),
    ];
    for (network, faults, until_ms, cause) in cases {
        let (code, said) = liveness_of(&network, faults, until_ms);
        assert!(code == 3 && said.contains(cause), "{cause}: {said}");
    }
}

#[test]
fn liveness_names_fast_reads_if_they_are_the_cause() {
    let mut document = json!({
        "version": 4, "protocol": "pbft", "nodes": 4, "options": { "read_only": true, "auth": "macs" },
        "clients": { "count": 1, "attempts": 0 }, "until_ms": 6_000,
        "script": [
            { "at_ms": 0, "do": "conduct", "node": 0, "ways": ["equivocate", "wrong_reply", "to_node_3"] },
            { "at_ms": 3_000, "do": "request", "op": { "put": ["z", 1] } },
        ],
    });
    let (code, said, _) = with(&["run", "--liveness"], &document);
    assert!(code == 1 && said.contains("The cause is the option `read_only`"), "{said}");
    // Before version 3, a replica stays behind with either kind of read.
    document["version"] = 2.into();
    (document["clients"], document["until_ms"]) = (json!({ "count": 0 }), 10_000.into());
    document["script"] = json!([
        { "at_ms": 10, "do": "crash", "node": 3 },
        { "at_ms": 20, "do": "request", "node": 0, "op": { "put": ["x", 1] } },
        { "at_ms": 2_000, "do": "restart", "node": 3 },
        { "at_ms": 9_000, "do": "request", "op": { "get": "x" } },
    ]);
    let (code, said, _) = with(&["run", "--liveness"], &document);
    assert!(code == 1 && !said.contains("read_only"), "{said}");
}

#[test]
fn a_run_in_which_no_time_passes_ends_after_few_requests() {
    let run = |protocol: &str, latency_ms: f64| {
        let document = json!({
            "protocol": protocol, "nodes": 3, "network": { "latency_ms": [latency_ms, latency_ms] }, "until_ms": 10,
            "clients": { "count": 1, "think_ms": [0, 0], "latency_ms": [0, 0] },
        });
        let (code, json, _) = with(&["run", "--json"], &document);
        let report: Value = serde_json::from_str(&json).expect("it is JSON");
        assert_eq!(json.contains("raise their `think_ms`"), code == 3);
        (code, report["availability"]["asked"].as_u64().expect("a number"))
    };
    for protocol in ["kv", "crdt"] {
        assert!(matches!(run(protocol, 0.0), (3, ..2_000)), "{protocol}");
    }
    assert!(matches!(run("kv", 0.003), (0, 1_200..)));
}
