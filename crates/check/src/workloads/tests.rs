use super::Workload::*;
use super::*;

/// Expands operations such as `1 read nil -> ok [7]`, with `;` between them. Each event takes 100 ms. `wait` takes
/// 10 s, and a keyword is a step of the nemesis.
fn history(script: &str) -> String {
    let (mut text, mut time) = (String::new(), 0u64);
    for step in script.split(';').map(str::trim).filter(|step| !step.is_empty()) {
        let Some((call, end)) = step.split_once(" -> ") else {
            match step {
                "wait" => time += 10_000_000_000,
                fault => {
                    text +=
                        &format!("{{:time {time}, :type :info, :process :nemesis, :f {fault}}}\n")
                }
            }
            continue;
        };
        let [process, function, request] = call.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{call}")
        };
        for (kind, value) in [("invoke", request), end.split_once(' ').unwrap_or((end, request))] {
            time += 100_000_000;
            text += &format!(
                "{{:time {time}, :type :{kind}, :process {process}, :f :{function}, :value {value}}}\n"
            );
        }
    }
    text
}

fn two_nodes(workload: Workload) -> Test {
    let consistency = "read-committed".parse().expect("a level");
    Test {
        nodes: vec!["n0".into(), "n1".into()],
        concurrency: 2,
        consistency,
        ..Test::new(workload)
    }
}

fn run(test: &Test, script: &str) -> Analysis {
    analyse(&history(script), test, &CheckOptions::default()).expect(script)
}

/// Checks the kinds of the problems: `failure`, `unknown?` and `(warning)`. Maelstrom passes a `failure!`. A strict test must
/// fail on each warning.
#[track_caller]
fn check(workload: Workload, script: &str, expected: &str) -> Analysis {
    let analysis = run(&two_nodes(workload), script);
    let kinds =
        analysis.problems.iter().map(|Problem { kind, severity, maelstrom, .. }| match severity {
            Severity::Failure if *maelstrom == Answer::Yes => format!("{kind}!"),
            Severity::Failure => kind.clone(),
            Severity::Unknown => format!("{kind}?"),
            Severity::Warning => format!("({kind})"),
        });
    assert_eq!(joined(kinds, " "), expected, "{script}");
    assert_eq!(analysis.valid == Answer::Yes, expected.is_empty() || expected.starts_with('('));
    let strict = run(&Test { strict: true, ..two_nodes(workload) }, script);
    assert_eq!(strict.valid, if expected.contains('(') { Answer::No } else { analysis.valid });
    let results = format!("{{{}}}", analysis.results);
    let results = crate::read::edn::Reader::new(&results, 1).value(0).expect("EDN");
    assert_eq!(results[":stats"][":count"], analysis.operations);
    analysis
}

#[track_caller]
fn assert_figures(analysis: &Analysis, figures: &[&str]) {
    for figure in figures {
        assert!(analysis.results.contains(figure), "{figure} is not in {}", analysis.results);
    }
}

#[test]
fn an_echo_must_come_back() {
    check(Echo, "0 echo 1 -> ok {:echo 1}", "");
    check(Echo, "0 echo 1 -> ok {:echo 2}", "wrong-echo");
    check(Echo, "0 echo 1 -> ok {:echo 1}; 0 echo 1 -> info", "no-echo");
    check(Echo, "", "no-requests?");
}

#[test]
fn ids_are_compared_by_value() {
    check(UniqueIds, r#"0 generate nil -> ok 1; 1 generate nil -> ok "1""#, "");
    let found = check(
        UniqueIds,
        "0 generate nil -> ok {:a 1 :b 2}; 3 generate nil -> ok {:b 2 :a 1}",
        "duplicate-id",
    );
    assert_eq!(found.problems[0].nodes, [1]);
    assert_figures(&found, &[":duplicated {{:a 1, :b 2} 2}"]);
}

#[test]
fn enough_operations_must_succeed() {
    check(UniqueIds, "0 generate nil -> fail", "never-ok-generate nothing-tested?");
    let script = "0 generate nil -> ok 1; 0 generate nil -> ok 2; 3 generate nil -> fail; :start-partition; 1 generate nil -> info";
    for (least, valid) in [(0.5, Answer::Yes), (0.51, Answer::No), (1.0, Answer::No)] {
        let found = run(&Test { availability: Some(least), ..two_nodes(UniqueIds) }, script);
        assert_eq!(found.valid, valid);
        assert_figures(
            &found,
            &[":ok-fraction 0.5", ":count 4, :ok-count 2, :fail-count 1, :info-count 1"],
        );
    }
}

#[test]
fn each_final_read_has_the_added_values() {
    for (workload, add, mark) in [(Broadcast, "broadcast", ":final? true"), (GSet, "add", "")] {
        let ends = |first, last, kinds| {
            check(
                workload,
                &format!(
                    "0 {add} 7 -> ok; wait; 0 read nil {mark} -> {first}; 1 read nil {mark} -> {last}"
                ),
                kinds,
            )
        };
        ends("ok [7]", "ok [7]", "");
        ends("ok nil", "ok [7]", "missing-on-node!");
        ends("ok [7 7]", "ok [7]", "(repeated-value)");
        ends("ok [7 8]", "ok [7]", "invented-value!");
        ends("ok [7]", "fail", "(final-read-failed)");
        ends("ok [7.0]", "ok [7.0]", "lost invented-value!");
        let lost = &ends("ok [7]", "ok []", "lost").problems[0];
        assert_eq!(
            lost.text,
            "Value 7 is missing from the last read on n1, although n0 acknowledged it at 0.200 s."
        );
        assert_eq!(
            (&*lost.nodes, &*lost.operations, lost.value.as_deref()),
            (&[1][..], &[1, 5][..], Some("7"))
        );
    }
    check(GSet, "0 add 1 -> ok; 0 add 2 -> info; 1 read nil -> ok [1]", "");
    check(GSet, "0 add 1 -> fail; 0 add 1 -> ok; 1 read nil -> ok [1]", "");
    check(
        GSet,
        "0 add 1 -> ok; 0 add 2 -> info; 2 read nil -> ok [2]; 1 read nil -> ok [1]",
        "lost",
    );
    check(GSet, "1 read nil -> ok []; 0 add 1 -> ok", "nothing-stable?");
}

#[test]
fn a_missing_value_is_a_failure_only_after_enough_quiet_time() {
    let kinds = |latency_ms, is_by_synod, before: &str, reads: [&str; 2]| {
        let [first, last] = reads.map(|read| format!("read nil :final? true -> ok {read}"));
        let script = format!("0 broadcast 7 -> ok; {before}; 0 {first}; 1 {last}");
        let found = run(&Test { latency_ms, is_by_synod, ..two_nodes(Broadcast) }, &script);
        (found.problems[0].kind.clone(), found.valid, found.maelstrom)
    };
    let (missing, lost) = (["[]", "[7]"], ["[7]", "[]"]);
    let healed = ":start-partition; :stop-partition; :kill; :start; wait";
    assert_eq!(
        kinds(100, false, healed, missing),
        ("missing-on-node".into(), Answer::No, Answer::Yes)
    );
    for (latency_ms, before) in [
        (0, ""),
        (0, ":start-partition; wait"),
        (0, ":pause; wait; :resume"),
        (0, "wait; 0 broadcast 8 -> info"),
        (3000, "wait"),
    ] {
        let unsettled = |maelstrom| ("unsettled".into(), Answer::Unknown, maelstrom);
        assert_eq!(kinds(latency_ms, false, before, missing), unsettled(Answer::Yes), "{before}");
        assert_eq!(kinds(latency_ms, true, before, lost), unsettled(Answer::No), "{before}");
    }
    assert_eq!(kinds(3000, true, "wait; wait", lost).1, Answer::No);
    let sum = "0 add 2 -> ok; wait; 1 read nil :final? true -> ok 0";
    assert_eq!(run(&Test { latency_ms: 3000, ..two_nodes(GCounter) }, sum).valid, Answer::Unknown);
}

#[test]
fn a_run_that_can_show_no_wrong_answer_has_no_verdict() {
    check(UniqueIds, "0 generate nil -> ok 1", "nothing-tested?");
    check(GCounter, "0 read nil :final? true -> ok 0", "nothing-tested?");
    check(LinKv, "0 write [9 1] -> ok", "nothing-tested?");
    check(Kafka, &poll(0, ""), "nothing-tested?");
    let starved = Test { expects_progress: false, ..two_nodes(Echo) };
    assert_eq!(run(&starved, "0 echo 1 -> info").valid, Answer::Unknown);
}

#[test]
fn a_search_of_the_refusals_that_reaches_its_limit_gives_no_verdict() {
    let refusal = "1 cas [9 [2 3]] -> fail [9 [2 3]] :error [:precondition-failed nil];";
    let script = "0 write [9 1] -> ok; 0 cas [9 [1 1]] -> ok;".to_owned() + &refusal.repeat(200);
    let mut options = CheckOptions::default();
    options.budget.linear = crate::Limits::steps(20);
    let found = analyse(&history(&script), &two_nodes(LinKv), &options).expect("a history");
    assert_eq!(found.valid, Answer::Unknown);
}

#[test]
fn a_malformed_reply_fails() {
    let malformed = r#"1 add 2 -> info 2 :error "indeterminate: The reply to add lacks a key.""#;
    check(PnCounter, &format!("0 add 1 -> ok; {malformed}"), "malformed-reply!");
}

#[test]
fn a_stable_latency_ends_at_the_last_read_that_lacks_the_value() {
    let script = "0 add 1 -> ok; 0 add 2 -> ok; 0 add 3 -> ok; 1 read nil -> ok [1 3];
        1 read nil -> ok [2 3]; 1 read nil -> ok [3 2 1]; 0 add 4 -> ok";
    let found = check(GSet, script, "");
    assert_eq!(found.stable_latencies, Some([0, 300, 700, 700, 700]));
    assert_figures(
        &found,
        &[
            "{0 0, 0.5 300, 0.95 700, 0.99 700, 1 700}",
            ":stale (1 2)",
            ":never-read (4)",
            ":worst-stale ({:element 1,",
        ],
    );
}

#[test]
fn a_counter_ends_with_a_possible_sum() {
    let reads = |early, first, last, kinds| {
        let script = format!(
            "0 add 2 -> ok; 1 add 3 -> info; 0 read nil -> ok {early}; wait;
            0 read nil :final? true -> {first}; 3 read nil :final? true -> {last}"
        );
        check(GCounter, &script, kinds)
    };
    assert_figures(
        &reads(0, "ok 5", "ok 5", ""),
        &[":final-reads (5 5)", ":acceptable ([2 2] [5 5])", ":errors nil"],
    );
    reads(0, "ok 2", "ok 3", "wrong-sum");
    reads(0, "ok 2", "ok 5", "final-reads-differ!");
    reads(0, "ok 2", "info", "(final-read-failed)");
    reads(6, "ok 5", "ok 5", "impossible-read!");
    reads(5, "ok 2", "ok 2", "counter-decreased!");
    check(
        PnCounter,
        "0 add 2 -> ok; 1 add -3 -> ok; 1 read nil -> ok -3; 1 read nil :final? true -> ok -1",
        "",
    );
}

#[test]
fn each_key_is_a_linearizable_register() {
    let then = |rest, kinds| {
        check(
            LinKv,
            &format!(
                "0 write [9 1] -> ok; 1 read [9 nil] -> ok [9 1]; 0 cas [9 [1 2]] -> ok; {rest}"
            ),
            kinds,
        )
    };
    then("0 write [9 3] -> info; 1 read [9 nil] -> ok [9 2]; 1 read [9 nil] -> ok [9 3]", "");
    then("1 read [8 nil] -> fail [8 nil] :error [:key-does-not-exist nil]", "");
    then("1 cas [9 [2 3]] -> fail [9 [2 3]] :error [:temporarily-unavailable nil]", "");
    then("1 cas [9 [2 3]] -> fail [9 [2 3]] :error [:precondition-failed nil]", "wrong-refusal!");
    then("1 read [9 nil] -> fail [9 nil] :error [:key-does-not-exist nil]", "wrong-refusal!");
    then("1 read [9 nil] -> ok", "wrong-refusal!");
    then("0 write [9 3] -> fail; 1 read [9 nil] -> ok [9 3]", "not-linearizable");
    assert_figures(&then("1 read [9 nil] -> ok [9 1]", "not-linearizable"), &[":failures [9]"]);
}

#[test]
fn a_reply_must_repeat_its_transaction() {
    for reply in [
        "nil",
        "[[:w 1 2]]",
        "[[:w 1 3] [:r 2 nil]]",
        "[[:w 1 2] [:r 3 nil]]",
        "[[:w 1 2] [:r 2 [1]]]",
    ] {
        check(
            TxnRwRegister,
            &format!("0 txn [[:w 1 2] [:r 2 nil]] -> ok {reply}"),
            "altered-transaction",
        );
    }
    let zero = check(TxnRwRegister, "0 txn [[:r 1 nil]] -> ok [[:r 1 0]]", "garbage-read");
    assert!(zero.problems[0].details.concat().contains("null, not 0"));
    let aborted = "0 txn [[:append 1 2]] -> fail; 1 txn [[:r 1 nil]] -> ok [[:r 1 [2]]]";
    assert_figures(&check(TxnListAppend, aborted, "G1a"), &[":anomaly-types (:G1a)"]);
    check(
        TxnListAppend,
        "0 txn [[:append 1 2]] -> fail",
        "never-ok-txn nothing-tested? nothing-tested?",
    );
    check(TxnListAppend, "", "no-requests? nothing-tested?");
}

#[test]
fn a_write_must_reach_other_nodes_when_it_has_time() {
    let then =
        |rest, kinds| check(TxnRwRegister, &format!("0 txn [[:w 1 2]] -> ok; {rest}"), kinds);
    then("wait; 1 txn [[:r 1 nil]] -> ok", "(not-replicated)");
    then("1 txn [[:r 1 nil]] -> ok", "");
    then(
        ":start-partition; wait; 1 txn [[:r 1 nil]] -> ok; :stop-partition; 1 txn [[:r 1 nil]] -> ok",
        "",
    );
    then("wait; 1 txn [[:r 1 nil]] -> ok; 1 txn [[:r 1 nil]] -> ok [[:r 1 2]]", "");
    then("1 txn [[:w 1 3]] -> ok; wait; 1 txn [[:r 1 nil]] -> ok [[:r 1 3]]", "");
}

fn send(process: u8, offset: u8, message: u8) -> String {
    format!(r#"{process} send [[:send "k" {message}]] -> ok [[:send "k" [{offset} {message}]]];"#)
}

fn poll(process: u8, records: &str) -> String {
    format!(r#"{process} poll [[:poll]] -> ok [[:poll {{"k" [{records}]}}]];"#)
}

/// Checks what follows the sends of the messages 1, 2 and 3 to the offsets 10, 20 and 30.
#[track_caller]
fn check_kafka(rest: &[&str], kinds: &str) {
    check(Kafka, &[send(0, 10, 1), send(0, 20, 2), send(0, 30, 3), rest.concat()].concat(), kinds);
}

#[test]
fn each_message_has_one_offset_and_is_polled() {
    let all = &poll(0, "[10 1] [20 2] [30 3]");
    check_kafka(&[all, "0 crash nil -> info"], "");
    check_kafka(&[all, &send(1, 30, 4), &poll(1, "[30 4]")], "inconsistent-offsets");
    check_kafka(&[all, &poll(1, "[40 3]")], "duplicate");
    check_kafka(&[all, &poll(1, "[40 4]")], "invented-message!");
    check_kafka(&[all, r#"0 send [[:send "k" 4]] -> fail;"#, &poll(1, "[40 4]")], "G1a");
    check_kafka(&[all, r#"0 send [[:send "k" 4]] -> info;"#, &poll(1, "[40 4]")], "");
    check_kafka(&[&poll(1, "[10 1] [20 2]")], "unseen");
    check_kafka(&[&poll(1, "[20 2] [30 3]")], "lost-write");
}

#[test]
fn a_client_moves_forward_between_assigns() {
    let [all, first, last] =
        &[poll(0, "[10 1] [20 2] [30 3]"), poll(1, "[10 1]"), poll(1, "[30 3]")];
    check_kafka(&[all, first, last], "poll-skip");
    let uncommitted = r#"1 poll [[:poll]] -> fail [[:poll]] :committing {"k" 20};"#;
    check_kafka(&[all, first, uncommitted, last], "");
    check_kafka(&[all, first, r#"1 assign ["k"] -> ok;"#, first], "nonmonotonic-poll");
    check_kafka(&[all, first, r#"1 assign ["other"] -> ok;"#, first], "");
    check_kafka(&[all, first, &poll(1, ""), last], "jump-after-empty-poll!");
    check_kafka(&[all, &poll(1, "[10 1] [30 3]")], "int-poll-skip");
    check_kafka(&[all, &poll(1, "[20 2] [10 1]")], "int-nonmonotonic-poll");
    check_kafka(&[all, &send(0, 5, 4), &poll(1, "[5 4]")], "nonmonotonic-send");
}

#[test]
fn a_node_lists_the_highest_or_the_latest_commit() {
    let [all, first] = &[poll(0, "[10 1] [20 2] [30 3]"), poll(1, "[10 1]")];
    let lists = |offset| format!(r#"1 assign ["k"] -> ok ["k"] :committed {{"k" {offset}}};"#);
    check_kafka(&[&lists("0"), all, first, &lists("30"), &lists("10")], "");
    check_kafka(&[first, all, &lists("10")], "");
    check_kafka(&[first, all, "wait;", &lists("10")], "(lost-commit)");
    check_kafka(&[all, first, &lists("nil")], "(lost-commit)");
    check_kafka(&[all, &lists("20")], "(inexact-commit)");
    check_kafka(&[all, &lists("31")], "(inexact-commit)");
    check_kafka(&[all, &lists("32")], "invented-commit!");
    check_kafka(&[&lists("10"), all], "(inexact-commit)");
    check_kafka(&[first, &lists("20"), all], "(inexact-commit)");
    check_kafka(&[first, &lists("30"), all], "invented-commit!");
    check_kafka(
        &[r#"3 poll [[:poll]] -> info [[:poll]] :committing {"k" 20};"#, all, &lists("20")],
        "",
    );
}

#[test]
fn another_history_is_refused_with_its_line() {
    let texts = [
        "7".to_owned(),
        "{:process 0 :type :ok :f :crash}".to_owned(),
        history("0 read nil -> ok"),
        history("0 send 1 -> ok"),
    ];
    for text in texts {
        let error = analyse(&text, &two_nodes(Kafka), &CheckOptions::default()).expect_err(&text);
        assert_eq!(error.path, "line 1");
    }
}

#[test]
fn the_log_has_the_settings() {
    let read = |command: &str| {
        Test::from_log(&format!("INFO jepsen.core: Command line:\r\n{command}\r\n"))
    };
    let flags = r#"--workload=txn-rw-register --bin a --node-count 3 --concurrency 2n --availability total --consistency-models "read-committed , serializable" word"#;
    let test = read(&format!("lein run test {flags}")).expect("a test");
    assert_eq!(
        (test.workload, &*test.nodes[2], test.concurrency, test.availability),
        (TxnRwRegister, "n2", 6, Some(1.0))
    );
    assert_eq!(
        (Ok(test.consistency), test.is_by_synod),
        ("read-committed,serializable".parse(), false)
    );
    let test = read(r#"{"message":"synod test --strict --bin a -- -w echo"}"#).expect("a test");
    assert_eq!(
        (test.workload, &*test.nodes[4], test.strict, test.is_by_synod),
        (LinKv, "n5", true, true)
    );
    assert!(read("lein run test -w kafka").is_none(), "a test of Jepsen has no program");
}

#[test]
fn a_stored_test_has_its_own_verdict_where_no_model_shows_the_failure() {
    let judge = |test: Test, script: &str| {
        let (bytes, options) =
            (format!("\u{feff}{}", history(script)).into_bytes(), CheckOptions::default());
        let judgement =
            stored::examine_test(bytes.into(), &test, &options).expect(script).judgement;
        let is_noted = judgement.notes.iter().any(|note| note.text.contains("Every request"));
        format!(
            "{} {:?}{}",
            judgement.model,
            judgement.verdict,
            if is_noted { ", noted" } else { "" }
        )
    };
    assert_eq!(judge(Test::new(Kafka), &send(0, 1, 1)), "workload No");
    assert_eq!(judge(Test::new(Kafka), &(send(0, 1, 1) + &poll(0, "[1 1]"))), "workload Yes");
    assert!(judge(Test::new(Kafka), "").ends_with("Unknown"));
    assert_eq!(judge(Test::new(TxnRwRegister), "0 txn [[:w 1 2]] -> ok []"), "workload No");
    let total = |is_by_synod| Test { availability: Some(1.0), is_by_synod, ..two_nodes(UniqueIds) };
    let script = "0 generate nil -> ok 1; 1 generate nil -> info";
    assert_eq!(judge(total(true), script), "workload No");
    assert_eq!(judge(total(false), script), "workload No");
}
