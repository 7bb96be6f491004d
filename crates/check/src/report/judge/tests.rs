//! Verdicts and explanations for small input files.

use super::*;
use crate::judge_file;
use std::cell::Cell;

fn judged(text: &str, model: Option<Kind>) -> Result<Judgement, InvalidValue> {
    judge_file(text.as_bytes(), &CheckOptions { model, ..CheckOptions::default() })
}

/// A sequential log. Each operation has a name, an argument and a result, such as `write 1 1`.
fn log(operations: &[&str]) -> String {
    let lines = operations.iter().map(|operation| {
        let [verb, given, answer] = operation.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{operation}");
        };
        format!("0 :invoke :{verb} {given}\n0 :ok :{verb} {answer}\n")
    });
    lines.collect()
}

/// The verdict on a log, and its explanations.
fn explained(operations: &[&str], model: Option<Kind>) -> (Option<Answer>, String) {
    let judged = judged(&log(operations), model).expect("a history");
    let blames = judged.keys.into_iter().filter_map(|key| key.blame);
    (judged.linearizable, blames.map(|blame| blame.text).collect())
}

#[test]
fn a_hard_key_hides_no_violation_on_others() {
    // Many concurrent swaps of few values: there is no valid order, and the search is very long.
    let ends = |n: u32| ((n * 7 + 1) % 6, (n * n + n / 3) % 6);
    let mut text = String::from("99 :invoke :write [0 0]\n99 :ok :write [0 0]\n");
    for stage in ["invoke", "ok"] {
        for n in 0..60 {
            let (from, to) = ends(n);
            text += &format!("{n} :{stage} :cas [0 [{from} {to}]]\n");
        }
    }
    for key in [1, 77] {
        text += &format!("99 :invoke :write [{key} 1]\n99 :ok :write [{key} 1]\n");
        text += &format!("99 :invoke :read [{key} nil]\n99 :ok :read [{key} 2]\n");
    }
    let asked = Cell::new(0);
    let go_on = |_: Work| {
        asked.set(asked.get() + 1);
        asked.get() < 1_000
    };
    let mut options =
        CheckOptions { linearizable_only: true, go_on: &go_on, ..CheckOptions::default() };
    options.budget.linear.steps = u64::MAX;
    let judged = judge_file(text.as_bytes(), &options).expect("a history");
    let answers = judged.keys.iter().map(|key| (&*key.key, key.linearizable));
    let expected = [("0", Answer::Unknown), ("1", Answer::No), ("77", Answer::No)];
    assert_eq!(answers.collect::<Vec<_>>(), expected.map(|(key, answer)| (key, Some(answer))));
    assert_eq!(judged.linearizable, Some(Answer::No));
}

#[test]
fn a_drain_finds_what_is_in_the_queue() {
    for model in [Kind::Queue, Kind::FifoQueue] {
        for (taken, expected) in [("[1 2]", Answer::Yes), ("[1]", Answer::No), ("[]", Answer::No)] {
            let drain = format!("drain nil {taken}");
            let (verdict, text) = explained(&["enqueue 1 1", "enqueue 2 2", &drain], Some(model));
            assert_eq!(verdict, Some(expected), "{model:?}, {taken}: {text}");
            let lost = text.contains("2 had been enqueued before, and nobody took it out");
            assert_eq!(lost, taken == "[1]", "{text}");
        }
    }
    // A drain that timed out may have removed all values.
    let open = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n1 :invoke :drain nil\n1 :info :drain :timed-out\n\
        0 :invoke :drain nil\n0 :ok :drain []\n";
    assert_eq!(judged(open, None).expect("a history").linearizable, Some(Answer::Yes));
}

#[test]
fn a_long_queue_that_lost_a_message_needs_no_search() {
    let puts: Vec<String> = (0..300).map(|n| format!("enqueue {n} {n}")).collect();
    let taken: Vec<String> = (0..300).filter(|n| *n != 17).map(|n| n.to_string()).collect();
    let drain = format!("drain nil [{}]", taken.join(" "));
    let all: Vec<&str> = puts.iter().map(String::as_str).chain([&*drain]).collect();
    for model in [Kind::Queue, Kind::FifoQueue] {
        let (verdict, text) = explained(&all, Some(model));
        assert_eq!(verdict, Some(Answer::No));
        assert!(text.contains(": 17 had been enqueued before") && text.len() < 300, "{text}");
    }
    let all = (0..300).chain([17]).map(|n| n.to_string()).collect::<Vec<_>>();
    let drain = format!("drain nil [{}]", all.join(" "));
    let all: Vec<&str> = puts.iter().map(String::as_str).chain([&*drain]).collect();
    let (_, text) = explained(&all, None);
    assert!(text.contains("17 was taken out more often than it was enqueued"), "{text}");
}

#[test]
fn a_queue_is_empty_once_all_was_taken() {
    let (_, text) = explained(&["enqueue 1 1", "dequeue nil 1", "dequeue nil 1"], None);
    assert!(text.ends_with("the queue can only have been empty."), "{text}");
    let (_, text) =
        explained(&["enqueue 2 2", "enqueue 2 2", "dequeue nil 2", "dequeue nil 7"], None);
    assert!(text.contains("nobody had begun to enqueue 7 by then"), "{text}");
}

#[test]
fn what_a_long_set_lacks_is_named() {
    let adds: Vec<String> = (0..300).map(|n| format!("add {n} {n}")).collect();
    let members = |odd: &str| {
        let all = (0..300).filter(|n| *n != 17).map(|n| n.to_string());
        let read = all.chain([odd.to_owned()]).collect::<Vec<_>>().join(" ");
        let read = format!("read nil #{{{read}}}");
        let all: Vec<&str> = adds.iter().map(String::as_str).chain([&*read]).collect();
        explained(&all, None)
    };
    let (verdict, text) = members("");
    assert_eq!(verdict, Some(Answer::No));
    assert!(text.contains(": 17 had been added before, and is missing."), "{text}");
    assert!(text.len() < 300, "{text}");
    let (_, text) = members("17 400");
    assert!(text.contains(": nobody had begun to add 400 by then."), "{text}");
}

#[test]
fn long_moments_are_exact_or_refused() {
    let history = |first: &str, second: &str| {
        format!(
            r#"{{"version": 1, "model": "register", "unit": "ns", "operations": [
            {{"process": 0, "op": "write", "value": 1, "call": 5, "return": {first}}},
            {{"process": 1, "op": "read", "call": {second}, "return": {second}, "result": null}}]}}"#
        )
    };
    let longer = history("\"170000000012345670300001\"", "\"170000000012345670300002\"");
    let refused = judged(&longer, None).expect_err("too long").to_string();
    assert!(
        refused.starts_with("operations[0].return: found \"170000000012345670300001\""),
        "{refused}"
    );
    assert!(refused.contains("at most 64 bits"), "{refused}");
    let judged = judged(&history("1700000000123456702", "1700000000123456703"), None);
    let judged = judged.expect("a history");
    assert_eq!(judged.linearizable, Some(Answer::No));
    let blame = judged.keys[0].blame.as_ref().expect("it is stale");
    assert!(blame.text.contains("from its call at 1700000000123456703 to"), "{}", blame.text);
    let json = serde_json::to_string(&judged).expect("it is plain");
    assert!(json.contains("\"return\":1700000000123456702"), "{json}");
}

#[test]
fn what_cannot_be_read_is_refused_with_its_line() {
    let cut = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :wri 2";
    let rows = "process,op,value,result,call,return\n0,write,1,,0,1\n\n0,wriet,2,,2,3\n";
    let late = "process,op,value,result,call,return\n0,write,1,,0,1\n0,write,2,,5,3\n";
    let line = |n: u32, id: u32| {
        format!(
            r#"{{"process": 0, "op": "write", "value": 1, "call": {n}, "return": {n}, "id": {id}}}"#
        )
    };
    let unread = line(2, 2).replace("write", "jump");
    let head = r#"{"version": 1, "model": "register"}"#;
    for (text, message) in [
        (
            cut,
            "line 3: found the operation `wri` beside write, expected the operations of one model",
        ),
        (
            rows,
            "line 4: found the operation `wriet` beside write, expected the operations of one model",
        ),
        (late, "line 3: found 3 in `return`, before its call, expected 5 or later"),
        (
            &format!("{head}\n{}\n{unread}", line(1, 1)),
            "line 3: found `jump` in `op`, expected read or write",
        ),
        (
            &format!("{}\n\n{}", line(1, 1), line(2, 1)),
            "line 3: found the id of the operation in line 1, expected one that no other operation has",
        ),
    ] {
        let refused = judged(text, None).expect_err(text).to_string();
        assert!(refused.starts_with(message), "{refused}\n{message}");
    }
}

#[test]
fn a_value_that_was_overtaken_is_named() {
    let (_, text) =
        explained(&["enqueue 1 1", "enqueue 2 2", "dequeue nil 2"], Some(Kind::FifoQueue));
    assert!(text.ends_with("1 had been enqueued before 2, and is still in the queue."), "{text}");
}

#[test]
fn a_long_log_gives_the_same_judgement_in_pieces() {
    let operation = |n: usize| {
        let (process, key, value, last) = (n % 7, n % 5, n / 15, (n / 15).saturating_sub(1));
        let (verb, call, end) = match n / 5 % 3 {
            0 => ("write", format!("\"{value}\""), format!("\"{value}\"")),
            1 => ("cas", format!("[\"{value}\" {value}]"), format!("[\"{value}\" {value}]")),
            _ => ("read", "nil".to_owned(), if n == 17_005 { last } else { value }.to_string()),
        };
        format!("{process} :invoke :{verb} [{key} {call}]\n{process} :ok :{verb} [{key} {end}]\n")
    };
    let log: String = (0..18_000).map(operation).collect();
    // With a byte that is not UTF-8, one thread converts all operations.
    let [mut pieces, whole] = [&b"remark"[..], b"\xe9"].map(|remark| {
        let options = CheckOptions { linearizable_only: true, ..CheckOptions::default() };
        judge_file(&[log.as_bytes(), remark].concat(), &options).expect("a log")
    });
    assert_eq!(pieces.keys.iter().filter(|key| key.blame.is_some()).count(), 1);
    pieces.notes.clone_from(&whole.notes);
    assert!(pieces == whole);
}
