//! What the result says: sentences, levels, excerpts and Elle's fields.

use crate::{assert_excerpts, forbidden, history, judge, judgement};
use serde_json::json;
use std::cell::RefCell;
use synod_check::transactions::{Consistency, Level};
use synod_check::{Answer, CheckOptions, judge_file};

const WRITE_SKEW: &str = "x?[] y+1 | y?[] x+1";

#[test]
fn an_explanation_has_only_the_keys_and_elements_that_matter() {
    let found =
        judge(&history("x+1 x+2 x+3 x+4; p0 x?[1,2,3,4] z+1 y+1 | p1 y?[] x+5"), "serializable");
    assert_eq!(found.summary, "not serializable");
    let expected = "\
Strongest level: strong-snapshot-isolation (no anomaly found).
Not repeatable-read: write skew, G2-item.

write skew, G2-item:
  T2 (process 0, lines 3 and 5): read x as [… 4], append 1 to y, 1 other step
  T3 (process 1, lines 4 and 6): read y as [], append 5 to x
  T2 before T3 (rw): T2 (line 5) read x as [… 4], without the 5 that T3 (line 6) appended.
  T3 before T2 (rw): T3 (line 6) read y as [], without the 1 that T2 (line 5) appended.
  So T2 and T3 must each come before the other, which is impossible.";
    assert_eq!(found.lines().join("\n"), expected);
    let excerpt = found.anomalies[0].example.history.as_deref().unwrap_or_default();
    assert!(excerpt.lines().count() == 4 && !excerpt.contains(":z"), "{excerpt}");
}

#[test]
fn an_excerpt_has_a_witness_only_if_it_needs_one() {
    for (short, transactions) in
        [("x?[1,2] | x+1 y+1 | y?[] x+2", 3), ("x?[1,2] | x+1 y+1 | y?[] x+2 x?[1,2]", 2)]
    {
        let example = &judge(&history(short), "serializable").anomalies[0].example;
        assert_eq!(example.history.as_ref().map(|it| it.lines().count()), Some(2 * transactions));
    }
}

#[test]
fn an_excerpt_survives_reads_that_disagree_and_a_call_at_the_time_of_a_return() {
    let disagreeing = history("info x+0 x+1; p2 x?[1]; p2 x+2 x+3 x?[2,3]");
    let table = "process,op,value,result,call,return\n\
        A,txn,[[:append 1 1]],[[:append 1 1]],0,5\n\
        A,txn,[[:r 1]],[[:r 1 nil]],5,9\n";
    for text in [&disagreeing, table] {
        let found = judge(text, "strict-serializable");
        assert!(forbidden(&found).iter().any(|name| name.ends_with("-process")), "{text}");
        assert_excerpts(text, &found, "strict-serializable");
    }
}

#[test]
fn cases_are_counted_and_the_smallest_is_shown() {
    let found =
        judge(&history(&format!("a?[] b+1 | b?[] c+1 | c?[] a+1; {WRITE_SKEW}")), "serializable");
    assert_eq!((found.anomalies[0].count, found.anomalies[0].example.edges.len()), (2, 2));
}

#[test]
fn a_case_has_the_name_that_engineers_use() {
    for (short, name) in [
        ("fail x+1 | x?[1]", "dirty read"),
        ("x?[] x+1 | x?[] x+2", "lost update"),
        ("x+1 y+1 | x?[1] y?[]", "read skew"),
        ("x+1 | x?[] x?[1]", "non-repeatable read"),
        ("x+1 | y+1 | x?[1] y?[] | x?[] y?[1]", "long fork"),
        ("x+1; x?[]", "stale read"),
        ("x=1; x=2; x?1", "stale read"),
    ] {
        assert_eq!(judge(&history(short), "strict-serializable").anomalies[0].common_name, name);
    }
}

#[test]
fn one_read_is_not_called_non_repeatable() {
    let found = judge(&history("x+1 x+2 | x?[1]"), "serializable");
    assert_eq!(forbidden(&found), ["G1b", "G-single-item"]);
    assert_eq!(found.anomalies[1].common_name, "intermediate read");
}

#[test]
fn a_read_that_overlaps_the_missed_write_is_not_called_stale() {
    let table = "process,op,value,result,call,return\n\
        A,txn,[[:r 1] [:r 2]],[[:r 1 []] [:r 2 [1]]],0,9\n\
        B,txn,[[:append 1 1]],[[:append 1 1]],1,2\n\
        C,txn,[[:append 2 1]],[[:append 2 1]],3,4\n";
    let found = judge(table, "strict-serializable");
    assert_eq!(forbidden(&found), ["G-single-item-realtime"]);
    assert_eq!(found.anomalies[0].common_name, "read skew");
}

#[test]
fn a_lost_update_does_not_deny_what_a_later_read_saw() {
    let found = judge(&history("x?[] x+1 | x?[] x+2 x?[1,2]"), "serializable");
    let text = &found.anomalies[0].example.text;
    assert!(text.ends_with("Each of these reads misses the other’s change."), "{text}");
}

#[test]
fn the_strongest_levels_need_not_imply_each_other() {
    let found = judge(&history("x+1; x?[]"), "read-committed");
    assert_eq!(found.strongest, [Level::StrongSessionSerializable, Level::StrongReadCommitted]);
    assert_eq!(found.weakest_violated, [Level::StrongSnapshotIsolation]);
}

#[test]
fn a_pass_that_is_no_proof_says_so() {
    for (short, level, summary) in [
        ("x+1", "serializable", "serializable"),
        ("x+1; x?[1]", "snapshot-isolation", "snapshot-isolation"),
        ("x+1 | x+2", "snapshot-isolation", "no anomaly found for snapshot-isolation"),
        ("x=1; x?1", "serializable", "no anomaly found for serializable"),
    ] {
        let found = judge(&history(short), level);
        assert_eq!(
            (found.summary.as_str(), json!(found.elle)),
            (summary, json!({ "valid?": true }))
        );
    }
}

#[test]
fn a_history_without_a_commit_has_no_verdict() {
    let judged = judgement(&history("fail x+1; info x+2"), Consistency::default());
    assert_eq!(judged.verdict, Answer::Unknown);
    assert_eq!(
        judged.transactions.map(|it| (it.strongest, it.elle.valid)),
        Some((vec![], json!("unknown")))
    );
}

#[test]
fn a_violation_has_the_fields_of_elle() {
    let elle = json!(judge(&history(WRITE_SKEW), "serializable").elle);
    assert_eq!(elle["anomaly-types"], json!(["G2-item"]));
    assert_eq!(elle["not"], json!(["repeatable-read"]));
    assert_eq!(
        elle["also-not"],
        json!(["serializable", "strong-session-serializable", "strict-serializable"])
    );
    let case = &elle["anomalies"]["G2-item"][0];
    assert_eq!(case["cycle"][0]["value"], json!([["r", "x", []], ["append", "y", 1]]));
    assert_eq!(case["cycle"][0], case["cycle"][2]);
    let step = json!({ "type": "rw", "key": "x", "value": null, "value'": 1, "a-mop-index": 0, "b-mop-index": 1 });
    assert_eq!(case["steps"][0], step);
}

#[test]
fn further_anomalies_can_be_forbidden_by_name() {
    for (short, names, verdict) in [
        (WRITE_SKEW, "G1,G-single", Answer::Yes),
        (WRITE_SKEW, "G2", Answer::No),
        ("x=1 y=1 | x?1 y?nil", "G2-item", Answer::No),
        ("x+1 x+2 | x?[1]", "G1", Answer::No),
        ("x+1; x?[]", "G2", Answer::Yes),
    ] {
        let consistency =
            Consistency::from(Level::ReadUncommitted).forbidding(names).expect("known names");
        assert_eq!(
            judgement(&history(short), consistency).verdict,
            verdict,
            "{short} without {names}"
        );
    }
}

#[test]
fn an_anomaly_can_be_allowed_by_name() {
    let lenient = Consistency::from(Level::Serializable).allowing("G1b,G2").expect("known names");
    let summary = |short| judgement(&history(short), lenient).transactions.expect(short).summary;
    assert_eq!(summary(WRITE_SKEW), "no anomaly found for serializable, except G2-item");
    assert_eq!(summary("x+1; x?[1]"), "serializable");
    assert_eq!(summary("fail x+1 | x?[1]"), "not serializable");
}

#[test]
fn a_level_is_parsed_or_refused_by_name() {
    for level in Level::ALL {
        assert_eq!((level.name().parse(), json!(level)), (Ok(*level), json!(level.name())));
    }
    assert_eq!("strong-serializable".parse(), Ok(Level::StrictSerializable));
    assert_eq!("READ COMMITTED".parse(), Ok(Level::ReadCommitted));
    let refusal =
        "serializable,read-atomic".parse::<Consistency>().expect_err("it is not supported");
    assert_eq!(refusal.found, "the unsupported level `read-atomic`");
}

#[test]
fn progress_rises_to_one() {
    let (bytes, reported) = (history(WRITE_SKEW).into_bytes(), RefCell::new(Vec::new()));
    let on_progress = |done| reported.borrow_mut().push(done);
    let options = CheckOptions { on_progress: &on_progress, ..CheckOptions::default() };
    judge_file(&bytes, &options).expect("a history");
    let reported = reported.into_inner();
    assert!(
        reported.len() > 3 && reported.is_sorted() && reported.ends_with(&[1.0]),
        "{reported:?}"
    );
}
