//! What the end of an operation says, and what it leaves open.

use serde_json::{Value, json};
use synod::check::{Answer, CheckOptions, Judgement, Status, judge_file};

fn judge(text: &str) -> Judgement {
    judge_file(text.as_bytes(), &CheckOptions::default())
        .unwrap_or_else(|invalid| panic!("{invalid}\n{text}"))
}

fn is_linearizable(text: &str) -> bool {
    judge(text).linearizable == Some(Answer::Yes)
}

/// A log in which client 0 writes 5, and the lines given follow.
fn register(lines: &[&str]) -> String {
    let lines = ["0 :invoke :write 5", "0 :ok :write 5"].iter().chain(lines);
    lines.map(|line| format!("INFO  jepsen.util - {}\n", line.replace(' ', "\t"))).collect()
}

const READS_5: [&str; 2] = ["2 :invoke :read nil", "2 :ok :read 5"];
const READS_6: [&str; 2] = ["2 :invoke :read nil", "2 :ok :read 6"];

#[test]
fn a_failed_operation_did_not_take_place_and_says_no_more() {
    for (call, end) in [
        ("1 :invoke :cas [5 6]", "1 :fail :cas [5 6]"),
        ("1 :invoke :cas [5 6]", "1 :fail :cas"),
        ("1 :invoke :cas [4 6]", "1 :fail :cas [4 6]"),
        ("1 :invoke :cas [5 6]", "1 :fail :cas [5 6] :no-leader"),
        ("1 :invoke :write 6", "1 :fail :write 6"),
        ("1 :invoke :write 6", "1 :fail :write 6 :no-leader"),
        ("1 :invoke :read nil", "1 :fail :read nil"),
    ] {
        let then = |reads: [&str; 2]| register(&[call, end, reads[0], reads[1]]);
        assert!(is_linearizable(&then(READS_5)), "{end}");
        assert!(!is_linearizable(&then(READS_6)), "{end}: nobody wrote 6");
    }
}

#[test]
fn an_operation_that_timed_out_may_take_place_later_or_never() {
    for (call, end) in [
        ("1 :invoke :write 6", "1 :info :write 6 :timeout"),
        ("1 :invoke :write 6", "1 :info :write :timed-out"),
        ("1 :invoke :write 6", "1 :info :write 6"),
        ("1 :invoke :cas [5 6]", "1 :info :cas [5 6] :timed-out"),
        // The client says that it failed, and that it cannot know.
        ("1 :invoke :write 6", "1 :fail :write :timed-out"),
        ("1 :invoke :cas [5 6]", "1 :fail :cas :timed-out"),
        ("1 :invoke :cas [5 6]", "1 :fail :cas [5 6] :timeout"),
    ] {
        let never = register(&[call, end, READS_5[0], READS_5[1]]);
        let later = register(&[call, end, READS_5[0], READS_5[1], READS_6[0], READS_6[1]]);
        let undone = register(&[call, end, READS_6[0], READS_6[1], READS_5[0], READS_5[1]]);
        assert!(is_linearizable(&never), "{end}");
        assert!(is_linearizable(&later), "{end}");
        assert!(!is_linearizable(&undone), "{end}: 6 is gone again");
    }
}

#[test]
fn lines_without_an_operation_are_passed_over() {
    let others = "INFO jepsen.core - Running test: etcd\n\
                  INFO jepsen.util - :nemesis :info :start nil\n\
                  WARN jepsen.core - Process 3 crashed\n\
                  java.net.SocketTimeoutException: Read timed out\n\
                  \tat java.net.SocketInputStream.read(SocketInputStream.java:129)\n";
    let log = register(&READS_5);
    let (call, rest) = log.split_once('\n').expect("several lines");
    let judged = judge(&format!("{others}{call}\n{others}{rest}"));
    assert_eq!(judged.linearizable, Some(Answer::Yes));
    assert_eq!(judged.operations.len(), 2);
    let stale = format!("{others}{call}\n{others}{rest}").replace(":ok\t:read\t5", ":ok\t:read\t4");
    assert!(!is_linearizable(&stale));
    // A log of nothing else has nothing to judge.
    assert_eq!(judge(others).verdict, Answer::Unknown);
}

#[test]
fn the_ends_of_a_text_store_say_as_little() {
    let line = |kind: &str, rest: &str| format!("{{:process 0, :type {kind}, {rest}}}\n");
    let get = |value: &str| {
        let ends = format!(":f :get, :key \"a\", :value {value}");
        line(":invoke", ":f :get, :key \"a\", :value nil") + &line(":ok", &ends)
    };
    assert!(is_linearizable(&get("nil")), "a key that is not there");
    let put = line(":invoke", ":f :put, :key \"a\", :value \"x\"");
    let failed = line(":fail", ":f :put, :key \"a\", :value \"x\"");
    let timed_out = line(":fail", ":f :put, :key \"a\", :value \"x\", :error :timeout");
    assert!(!is_linearizable(&format!("{put}{failed}{}", get("\"x\""))));
    assert!(is_linearizable(&format!("{put}{timed_out}{}", get("\"x\""))));
    assert!(is_linearizable(&format!("{put}{timed_out}{}", get("nil"))));
    let done = line(":ok", ":f :put, :key \"a\", :value \"x\"");
    assert!(!is_linearizable(&format!("{put}{done}{}", get("nil"))));
}

#[test]
fn only_a_refusal_in_a_report_says_that_nothing_was_done() {
    let report = |error: Value, read: Value| {
        let put = json!({ "client": 1, "id": 1, "op": { "put": ["x", 1] }, "call_ms": 0,
            "return_ms": 5, "error": error });
        let get = json!({ "client": 2, "id": 1, "op": { "get": "x" }, "call_ms": 6,
            "return_ms": 7, "result": read });
        judge(&json!([put, get]).to_string())
    };
    for error in ["timeout", "connection reset", "gave up without an answer"] {
        for read in [json!(1), Value::Null] {
            let judged = report(json!(error), read);
            assert_eq!(judged.linearizable, Some(Answer::Yes), "{error}");
            assert_eq!(judged.operations[0].status, Status::Unknown);
        }
    }
    let refused = json!("refused: no leader");
    let judged = report(refused.clone(), Value::Null);
    assert_eq!(judged.linearizable, Some(Answer::Yes));
    assert_eq!(judged.operations[0].status, Status::Fail);
    let seen = report(refused, json!(1));
    assert_eq!(seen.linearizable, Some(Answer::No));
}
