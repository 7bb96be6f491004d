//! A folder passes only if its run of `synod test` has passed, and only if its workload's own rules hold.

use synod_check::Answer::{No, Unknown, Yes};
use synod_check::workloads::{Folder, judge_folder};
use synod_check::{Answer, CheckOptions, Judgement, Kind};

const GOOD: &str =
    "0 :invoke :write [0 1]\n0 :ok :write [0 1]\n0 :invoke :read [0 nil]\n0 :ok :read [0 1]\n";

fn judge_with(files: &[(&str, &str)], options: &CheckOptions<'_>) -> Judgement {
    let mut folder = Folder::new("copy");
    files.iter().for_each(|(name, text)| folder.insert(name, text.as_bytes()));
    judge_folder(folder, options).expect("a history")
}

fn judge(files: &[(&str, &str)]) -> Judgement {
    judge_with(files, &CheckOptions::default())
}

/// A `results.edn` of 0.1.8.
fn released(entries: &str, valid: &str) -> String {
    format!("{{:exceptions {{:valid? true}},\n :net {{:all {{}}}},\n{entries} :valid? {valid}}}\n")
}

fn log(command: &str) -> String {
    format!("Command line:\n{command} --bin a.py\n")
}

#[track_caller]
fn assert_says(judgement: &Judgement, verdict: Answer, words: &str) {
    let blames = judgement.keys.iter().filter_map(|key| Some(&*key.blame.as_ref()?.text));
    let said = String::from_iter(blames.chain(judgement.notes.iter().map(|note| &*note.text)));
    assert_eq!((judgement.verdict, said.contains(words)), (verdict, true), "{said}");
    assert!(verdict == Yes || judgement.linearizable != Some(Yes));
}

#[test]
fn a_test_that_has_not_passed_does_not_pass_as_a_folder() {
    let limits = |valid| format!(" :challenge {{:name \"3d\", :valid? {valid}}},\n");
    let cut_off = "{:synod {:valid? false, :reason \"Two leaders.\"},\n :workload {:stale (1 2";
    for (results, verdict, words) in [
        (
            released(" :error \"Node \\\"n1\\\" crashed.\",\n", ":unknown"),
            Unknown,
            "\"n1\" crashed",
        ),
        (released(" :error \"Node n1 floods.\",\n", "false"), No, "failed: Node n1"),
        (released(&limits("false"), "false"), No, "a limit"),
        (released(&limits("true"), "true"), Yes, ""),
        (released("", "false"), No, "The test failed."),
        (
            format!("\u{feff}{}", released("", "false").replace('\n', "\r\n")),
            No,
            "The test failed.",
        ),
        (cut_off.to_owned(), No, "The test failed: Two leaders."),
        // Maelstrom gives no verdict if it cannot draw its charts.
        ("{:perf {:valid? :unknown},\n :valid? :unknown}".to_owned(), Yes, ""),
    ] {
        let files = [("history.txt", GOOD), ("results.edn", &results)];
        assert_says(&judge(&files), verdict, words);
        let options = CheckOptions { model: Some(Kind::CasRegister), ..CheckOptions::default() };
        assert_says(&judge_with(&files, &options), verdict, words);
    }
    let lacking = judge(&[("history.txt", GOOD), ("jepsen.log", &log("synod test --raft"))]);
    assert_says(&lacking, Unknown, "not in results.edn");
}

#[test]
fn an_interrupted_test_is_blamed_only_for_a_wrong_answer() {
    let results = released(" :error \"The run was interrupted at 1 s.\",\n", ":unknown");
    let event =
        |time, kind, rest| format!("{{:time {time}, :process 0, :type :{kind}, :f {rest}}}\n");
    let done = |time, rest| event(time, "invoke", rest) + &event(time + 1, "ok", rest);
    let sent = event(1, "invoke", r#":send, :value [[:send "k" 7]]"#)
        + &event(2, "ok", r#":send, :value [[:send "k" [0 7]]]"#);
    let added = done(1, ":broadcast, :value 7");
    for (workload, history, verdict) in [
        ("echo", event(1, "invoke", ":echo, :value 1"), Unknown),
        ("kafka", sent, Unknown),
        ("broadcast", added.clone() + &done(3, ":read, :value []"), Unknown),
        ("broadcast", added + &done(3, ":read, :value [7 8]"), No),
    ] {
        let log = log(&format!("synod test -w {workload}"));
        let files = [("history.edn", &*history), ("results.edn", &results), ("jepsen.log", &log)];
        assert_eq!(judge(&files).verdict, verdict, "{history}");
    }
}

#[test]
fn transactions_that_failed_their_test_may_pass_a_weaker_level() {
    let stale = "0 :invoke :txn [[:w 1 2]]\n0 :ok :txn [[:w 1 2]]\n1 :invoke :txn [[:r 1 nil]]\n1 :ok :txn [[:r 1 nil]]\n\
        1 :invoke :txn [[:r 1 nil]]\n1 :ok :txn [[:r 1 2]]\n";
    let results = released(" :workload {:anomaly-types (:G-single-item-realtime)},\n", "false");
    let log = log("synod test -w txn-rw-register");
    let files = [("history.txt", stale), ("results.edn", &results), ("jepsen.log", &log)];
    let consistency = "read-committed".parse().expect("a level");
    let weaker = judge_with(&files, &CheckOptions { consistency, ..CheckOptions::default() });
    assert_eq!([judge(&files).verdict, weaker.verdict], [No, Yes]);
}

#[test]
fn the_rules_of_a_workload_apply_to_a_folder_of_maelstrom() {
    let log = log("lein run test -w lin-kv");
    let with =
        |end: &str| judge(&[("history.txt", &(GOOD.to_owned() + end)), ("jepsen.log", &log)]);
    let denied = "1 :invoke :read [0 nil]\n1 :fail :read [0 nil] [:key-does-not-exist nil]";
    assert_says(&with(denied), No, "Maelstrom would pass");
    let unlucky = "1 :invoke :cas [0 [3 4]]\n1 :fail :cas [0 [3 4]] [:precondition-failed nil]";
    assert_says(&with(unlucky), Unknown, "No cas succeeded");
    assert_says(&with(""), Yes, "");
    let cut = "2 :invoke :cas [0 [1 2]]\n2 :ok :cas [0 [1";
    assert_says(&with(&format!("{denied}\n{cut}")), No, "wrong-refusal");
    assert_says(&with(cut), Yes, "");
}
