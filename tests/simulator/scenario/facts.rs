//! Expectations about facts, by their fields and by their words.

use super::play::{refusal, report, unmet};
use serde_json::{Value, json};

/// Node 0 is elected in term 1, and node 1 in term 2.
fn elections(expect: Value) -> Value {
    json!({
        "version": 2, "protocol": "raft", "nodes": 3, "until_ms": 1_000, "expect": expect,
        "network": { "latency_ms": [10, 10] },
        "script": [
            { "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" },
            { "at_ms": 500, "do": "request", "node": 0, "op": { "transfer": 1 } },
        ],
    })
}

#[test]
fn a_fact_is_matched_by_the_fields_that_are_named() {
    for (fact, holds) in [
        (json!({ "kind": "elected", "at_least": 2, "at_most": 2 }), true),
        (json!({ "kind": "elected", "fields": { "term": 2 }, "node": 1 }), true),
        (json!({ "kind": "elected", "fields": { "term": 2.0 } }), true),
        (json!({ "kind": "elected", "fields": { "term": 2 }, "node": 0 }), false),
        (json!({ "kind": "elected", "fields": { "term": 3 } }), false),
        (json!({ "kind": "elected", "fields": { "term": 3 }, "at_most": 0 }), true),
        (json!({ "kind": "elected", "fields": { "term": 1, "votes": [0, 1] } }), true),
        (json!({ "kind": "elected", "fields": { "term": 1, "votes": [0] } }), false),
    ] {
        assert_eq!(unmet(elections(json!({ "facts": [fact] }))).is_empty(), holds, "{fact}");
    }
}

#[test]
fn a_misspelt_name_does_not_satisfy_an_upper_limit() {
    let never = json!({ "kind": "truncated", "fields": { "form": 1 }, "at_most": 0 });
    assert_eq!(refusal(elections(json!({ "facts": [never] }))).path, "expect.facts[0].fields");
    for (never, words) in [
        (
            json!({ "kind": "elected", "fields": { "term": "1" }, "at_most": 0 }),
            "such as 1, never \"1\"",
        ),
        (json!({ "kind": "elected", "node": 3, "at_most": 0 }), "node 3, which does not exist"),
    ] {
        let unmet = unmet(elections(json!({ "facts": [never] })));
        assert!(unmet[0].contains(words), "{unmet:?}");
    }

    let never = json!({ "kind": "electde", "at_most": 0 });
    let error = refusal(elections(json!({ "facts": [never] })));
    assert!(error.path == "expect.facts[0].kind" && error.expected.contains("elected"), "{error}");
    // Stored files have `milestones`, so they still open.
    let notes = report(elections(json!({ "milestones": [never] }))).notes;
    assert!(notes[0].contains("no facts of the kind `electde`"), "{notes:?}");
}

#[test]
fn reworded_words_show_the_sentence_and_fields_that_work() {
    let old = json!({ "kind": "elected", "says": "wins term 2" });
    let message = unmet(elections(json!({ "milestones": [old] }))).remove(0);
    assert!(message.contains("“Node 1 is elected leader of term 2 with"), "{message}");
    let advice = &message[message.find('{').expect("it has fields")..];
    let fact: Value = serde_json::from_str(advice).expect("it ends with JSON");
    assert_eq!(fact["fields"]["term"], 2);
    assert_eq!(unmet(elections(json!({ "facts": [fact] }))), [""; 0]);

    // More than the words differs.
    let three = json!({ "kind": "elected", "says": "wins", "at_least": 3 });
    assert!(!unmet(elections(json!({ "milestones": [three] })))[0].contains("reworded"));
}

#[test]
fn an_upper_limit_on_words_that_never_occur_has_a_note() {
    let notes = |says: &str| {
        let limit = json!({ "kind": "elected", "says": says, "at_most": 1 });
        report(elections(json!({ "milestones": [limit] }))).notes
    };
    assert!(notes("wins term 2")[0].contains("no sentence has the words"));
    assert_eq!(notes("of term 2"), [""; 0]);
}

#[test]
fn a_brief_report_has_only_the_facts_that_are_expected() {
    let document = json!({
        "protocol": "kv", "nodes": 3, "clients": { "count": 2 }, "until_ms": 500,
        "expect": { "facts": [{ "kind": "wrote" }] },
    });
    let mut opened = synod::scenario::Opened::read(document, u32::MAX).expect("it is valid");
    let mut report = opened.finish().expect("it is short");
    assert_ne!(opened.brief_report(), report);
    report.milestones.retain(|fact| fact.kind == "wrote");
    assert_eq!(opened.brief_report(), report);
}
