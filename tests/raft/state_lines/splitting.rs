//! The output of many tests: where it is cut, what the tester says about each run, and which files belong together.

use super::{START, check, lines, outcome};
use crate::common::seeds::seeds;
use synod::base::{Chance, Draws};
use synod::check::raft::{Ending, Input, Logs, Runs};

fn runs_in(files: &[(&str, &str)]) -> Runs {
    let inputs = files.iter().map(|(name, text)| Input {
        is_optional: files.len() > 1,
        ..Input::of_bytes((*name).to_owned(), text.as_bytes())
    });
    Runs::check(&Vec::from_iter(inputs), &|_| ())
}

/// Each run as "NAME=OUTCOME".
fn results(files: &[(&str, &str)]) -> Vec<String> {
    let runs = runs_in(files).runs;
    runs.iter().map(|run| format!("{}={}", run.name(), outcome(&run.result))).collect()
}

fn split(text: &str) -> Vec<String> {
    results(&[("a.log", text)])
}

/// The states with further fields on each line.
fn with(states: &str, fields: &str) -> String {
    lines(&format!("{} {fields}", states.replace(';', &format!(" {fields};"))))
}

/// The nine lines of a clean run.
fn clean(boot: u32) -> String {
    with(START, &format!("boot={boot}"))
}

/// The three lines at term 0, and the others.
fn halves(run: &str) -> (&str, &str) {
    run.split_at(run.match_indices('\n').nth(2).expect("three lines").0 + 1)
}

fn is_one_bad_run(results: &[String]) -> bool {
    matches!(results, [one] if one.contains("=refused") || one.contains("=restart-loses"))
}

const FALL: &str = "2 2 C 2 0 []; 2 1 F - 0 []";

#[test]
fn a_line_of_the_tester_separates_runs() {
    let (one, two) = (clean(1), clean(2) + &with(FALL, "boot=2"));
    let go = format!("=== RUN   TestA\n{one}--- PASS: TestA (1s)\n=== RUN   TestB\n{two}");
    assert_eq!(split(&go), ["TestA=ok", "TestB=term-falls:23"]);
    let prefixed: String =
        go.lines().map(|it| format!("12:00:01 \u{1b}[32m{it}\u{1b}[0m\r\n")).collect();
    assert_eq!(split(&prefixed), split(&go));
    let wrap =
        |it| format!("{{\"Time\":\"\",\"Output\":{}}}\n", serde_json::json!(format!("{it}\n")));
    assert_eq!(split(&go.lines().map(wrap).collect::<String>()), split(&go));
    for mark in ["  ... Passed --", "PASS", "Test: x", "TestBig: x", "Test (3B): x ..."] {
        assert_eq!(split(&format!("{one}{mark}\n{}", clean(2))).len(), 2, "{mark}");
    }
    for other in ["", "Tester: x", "Test (three nodes): x", "FAIL to send", "PASSED on"] {
        assert!(is_one_bad_run(&split(&format!("{one}{other}\n{}", clean(2)))), "{other}");
    }
    // The first line beyond term 0 is that of a leader with an entry.
    let brief = |boot| with("0 0 F - 0 []; 0 1 L 0 1 [1]", &format!("boot={boot} nodes=1"));
    assert_eq!(split(&[1, 2].map(brief).join("PASS\n")), ["a.log=ok"; 2]);
    // Neither `boot` nor term 0.
    let bare = lines(START);
    let bare = halves(&bare).1.to_owned() + &lines("2 1 F 0 1 [1] nodes=3; 1 1 F 0 1 [1]");
    assert_eq!(split(&format!("{bare}PASS\n{bare}")), ["a.log=ok"; 2]);
}

#[test]
fn a_heading_may_follow_the_first_states() {
    let (one, two) = (clean(1), clean(2));
    let ((a, b), (c, d)) = (halves(&one), halves(&two));
    let text = format!("{a}Test (3A): one ...\n{b}{c}Test (3A): two ...\n{d}  ... Passed\n");
    assert_eq!(split(&text), ["Test (3A): one=undecided", "Test (3A): two=ok"]);
    // Behind an entry or a verdict, the heading is that of a later test.
    assert_eq!(split(&format!("{one}{two}Test: x\n")).len(), 1);
    assert_eq!(split(&format!("{one}{c}PASS\nTest: x\n{d}")).len(), 1);
}

#[test]
fn a_heading_within_one_run_cuts_nothing() {
    let restart =
        "0 1 F 0 0 [1] boot=2; 1 1 F 0 0 [1] boot=2; 2 0 F - 0 [] boot=2; 1 2 C 1 0 [1] boot=2";
    for run in [lines(START), clean(1) + &lines(restart)] {
        for heading in ["Test: x\n", "=== RUN   TestA\n"] {
            for (at, _) in run.match_indices('\n') {
                let text = format!(
                    "=== RUN   TestA\n{}{heading}{}--- PASS: TestA\n",
                    &run[..=at],
                    &run[at + 1..]
                );
                assert!(matches!(&split(&text)[..], [one] if one.ends_with("=ok")), "{text}");
            }
        }
    }
}

#[test]
fn each_unit_test_is_a_run_and_is_not_bad_if_it_passes() {
    let tests = [
        START,
        "1 0 F - 0 [] nodes=3; 1 1 F - 0 [1,1]",
        "1 0 F - 0 [] nodes=3; 1 5 F - 0 []",
        "1 4 F 2 1 [1,3] nodes=3",
        "1 0 F - 0 [] nodes=3; 1 1 C 1 0 []",
        "1 0 F - 0 [] nodes=3; 1 1 L 1 0 [0]",
    ];
    let text = |head: &str, end: &str| -> String {
        let test = |(at, states): (usize, &&str)| {
            let end = end.replace("WORD", if at == 4 { "FAIL" } else { "PASS" });
            (head.to_owned() + &with(states, &format!("boot={at}")) + &end)
                .replace("NAME", &format!("t{at}"))
        };
        tests.iter().enumerate().map(test).collect()
    };
    let cargo = text("test NAME ... ", "WORD\n").replace("PASS", "ok").replace("FAIL", "FAILED");
    for text in
        [format!("running 6 tests\n{cargo}"), text("=== RUN   NAME\n", "--- WORD: NAME (0s)\n")]
    {
        let runs = runs_in(&[("a.log", &text)]);
        let names = Vec::from_iter(runs.runs.iter().map(|it| it.name()));
        assert_eq!(names, ["t0", "t1", "t2", "t3", "t4", "t5"]);
        let [bad] = &runs.totals()[..] else { panic!("{:?}", runs.totals()) };
        assert!(bad.starts_with("Bad runs: t4 (") && !bad.contains(','), "{bad}");
    }
}

#[test]
fn tests_that_share_a_cluster_are_one_run() {
    let after = |states: &str| {
        let first = format!("=== RUN TestA\n{}--- PASS: TestA\n", clean(1));
        split(&format!("{first}=== RUN TestB\n{}--- PASS: TestB\n", lines(states))).len()
    };
    // The second test begins with a restart. Another node lives on, or this one has its state.
    assert_eq!(after("2 1 F - 0 [1] boot=2; 1 1 F 0 1 [1] boot=1"), 1);
    assert_eq!(after("1 1 F 0 0 [1] boot=2"), 1);
}

#[test]
fn lost_disks_never_pass() {
    let after = |states: &str| split(&format!("{}  ... Passed\n{}", clean(1), lines(states)));
    // Node 2 lives on.
    let two = "0 0 F - 0 [] boot=2; 1 0 F - 0 [] boot=2; 0 1 C 0 0 [] boot=2; 1 1 F 0 0 [] boot=2";
    assert!(is_one_bad_run(&after(&format!("{two}; 2 1 F 0 0 [] boot=1"))));
    // Node 2 has kept its term, or its log.
    assert!(is_one_bad_run(&after(&format!("{two}; 2 5 F - 0 [] boot=2"))));
    assert_eq!(after(&format!("{two}; 2 1 F - 0 [1] boot=2")).len(), 1);
    // `run` says that this is one test.
    let same = [1, 2].map(|boot| with(START, &format!("boot={boot} run=7"))).join("PASS\n");
    assert!(is_one_bad_run(&split(&same)));
}

#[test]
fn tests_of_go_without_v_get_that_advice_and_no_finding() {
    let blank = "0 0 F - 0 []; 1 0 F - 0 []; 2 0 F - 0 []";
    // The second test may end before most of its nodes have left term 0.
    for second in ["1 1 C 1 0 []", "2 1 C 2 0 []; 1 1 F 2 0 []; 2 1 L 2 0 []", "0 1 C 0 0 []"] {
        for end in ["PASS\n", "--- FAIL: TestB (1.00s)\nFAIL\n"] {
            let second = with(&format!("{blank}; {second}"), "boot=second-boot");
            let text = format!("{}{second}{end}", with(START, "boot=first-boot"));
            let refusal = check(&text).expect_err("two tests");
            assert!(refusal.advice.contains("`go test -v`"), "{refusal}");
        }
    }
    // All nodes print before they read their disks. A bug after that is still found.
    let again =
        with(&format!("{blank}; 0 1 F 0 0 [1]; 1 1 F 0 0 [1]; 1 1 F 2 0 [1]"), "boot=second-boot");
    let report = check(&(with(START, "boot=first-boot") + &again)).expect("one test");
    assert_eq!(report.findings[0].rule, "two-votes");
}

#[test]
fn the_nodes_of_earlier_tests_are_left_out_with_a_note() {
    let (all, old) =
        (|boot| lines(&format!("2 1 F 0 1 [1] boot={boot}")), lines("1 4 L 1 0 [] boot=1"));
    let later = format!(
        "{}PASS\n{}{}{old}PASS\n{old}{}{}{old}",
        clean(1),
        clean(2),
        all(2),
        clean(3),
        all(3)
    );
    // After a failure they may print at once.
    let at_once =
        format!("{}--- FAIL: TestA (1s)\n=== RUN TestB\n{old}{}{old}PASS\n", clean(1), clean(2));
    for (text, wanted) in
        [(later, &["a.log=ok"; 3][..]), (at_once, &["TestA=undecided", "TestB=ok"])]
    {
        assert_eq!(split(&text), wanted);
        let inputs = [Input::of_bytes("a.log".to_owned(), text.as_bytes())];
        let last = Runs::check(&inputs, &|_| ()).runs.pop().expect("a run");
        assert!(last.lines().concat().contains("Nodes of an earlier test print"));
        assert_eq!(last.logs(&inputs).expect("a run").run.check().lines(), last.lines());
    }
    // A `boot` that comes again is no earlier node.
    let again = [clean(1), clean(2), clean(1) + &with(FALL, "boot=1")].join("PASS\n");
    assert_eq!(split(&again), ["a.log=ok", "a.log=ok", "a.log=term-falls:31"]);
}

#[test]
fn equal_findings_are_shown_once_with_a_failed_test_first() {
    let run = |boot: u32, end| {
        format!("Test: {boot}\n{}{}{end}\n", clean(boot), with(FALL, &format!("boot={boot}")))
    };
    let runs = runs_in(&[("a.log", &(run(1, "  ... Passed") + &run(2, "Fatal: lost")))]);
    let [(_, lines)] = &Runs::paragraphs(&runs.ranked())[..] else { panic!("one kind") };
    assert_eq!(lines[0], "Test: 2 (a.log:25) [test failed]");
    assert!(
        lines.concat().contains("Fatal: lost") && lines.concat().ends_with("Test: 1 (a.log:12)")
    );
}

#[test]
fn two_correct_runs_without_any_mark_are_refused() {
    let won_by = |a, b, c| {
        lines(&format!(
            "{a} 1 C {a} 0 []; {b} 1 F {a} 0 []; {c} 1 F {a} 0 []; {a} 1 L {a} 0 [1]; {b} 1 F {a} 0 [1]; \
            {a} 1 L {a} 1 [1]; {b} 1 F {a} 1 [1]; {c} 1 F {a} 1 [1]"
        ))
    };
    assert_eq!(outcome(&check(&(won_by(0, 1, 2) + &won_by(1, 0, 2)))), "refused:10");
    assert_eq!(outcome(&check(&(won_by(0, 1, 2) + &won_by(3, 4, 5)))), "refused:12");
}

#[test]
fn run_and_group_separate_lines_that_are_mixed() {
    for field in ["run", "group"] {
        let one = with(START, &format!("{field}=1"));
        let two = with(&format!("{START}; {FALL}"), &format!("{field}=b"));
        let mut two = two.split_inclusive('\n');
        let mut text: String =
            one.split_inclusive('\n').zip(&mut two).flat_map(<[_; 2]>::from).collect();
        text.extend(two);
        assert_eq!(split(&text), [format!("{field} 1=ok"), format!("{field} b=term-falls:20")]);
    }
    let test =
        |boot| [1, 2].map(|group| with(START, &format!("boot={boot} group={group}"))).concat();
    let text = format!("Test: a\n{}Fatal: lost\nTest: b\n{}  ... Passed\n", test(1), test(2));
    let wanted = ["a, group 1=undecided", "a, group 2=undecided", "b, group 1=ok", "b, group 2=ok"];
    assert_eq!(split(&text), wanted.map(|it| format!("Test: {it}")));
    // In parallel.
    let [a, b] = ["TestA", "TestB"].map(|name| with(START, &format!("run={name}")));
    let text = format!(
        "=== RUN TestA\n=== RUN TestB\n{a}{b}--- FAIL: TestA (1s)\n--- PASS: TestB (1s)\nFAIL\n"
    );
    assert_eq!(split(&text), ["TestA=undecided", "TestB=ok"]);
}

#[test]
fn the_failure_is_quoted_and_belongs_to_its_own_test() {
    let why = "config.go:9: no agreement";
    let race = "    testing.go:1: race detected\n";
    let cases = [
        (
            format!("--- FAIL: TestA (1s)\n    a.go:1: a step\n    {why}\n{race}"),
            why,
            Ending::Failed,
        ),
        (format!("    {why}\n{race}--- FAIL: TestA (1s)\n"), why, Ending::Failed),
        (format!("a print    {why}\n12:00 b.go:2: own\n--- FAIL: TestA\n"), why, Ending::Failed),
        ("Fatal: lost\n--- FAIL: TestA (1s)\n".to_owned(), "Fatal: lost", Ending::Failed),
        ("  ... Passed\n--- FAIL: TestA (1s)\n".to_owned(), "--- FAIL: TestA (1s)", Ending::Failed),
        ("exit status 1\nFAIL\traft\n".to_owned(), "FAIL\traft", Ending::Failed),
        ("--- FAIL: TestA (1s)\npanic: nil\n".to_owned(), "panic: nil", Ending::Crashed),
        ("12:00 apply error: order\n".to_owned(), "apply error: order", Ending::Crashed),
        ("panic: test timed out\n".to_owned(), "panic: test timed out", Ending::Failed),
    ];
    for (end, quote, ending) in cases {
        let text =
            format!("{}{end}Test: b\n{}  ... Passed\nFAIL\nFAIL\traft\n", clean(1), clean(2));
        let runs = runs_in(&[("a.log", &text)]);
        assert_eq!(
            runs.counts(),
            "2 runs: 1 failed its test without a finding, 1 is clean.",
            "{end}"
        );
        let test = &runs.runs[0].test;
        let failure = test.failure.as_ref().expect("it has failed");
        assert_eq!((&*failure.text, test.result), (quote, Some(ending)));
        assert!(text.lines().nth(failure.line as usize - 1).is_some_and(|it| it.ends_with(quote)));
    }
}

#[test]
fn each_subtest_gets_its_own_verdict() {
    let (a, b, c) = (clean(1), clean(2), clean(3));
    let states =
        format!("=== RUN T\n=== RUN T/a\n{a}=== RUN T/b\n{b}    a.go:1: no\n=== RUN T/c\n{c}");
    let verdicts = |b| format!("--- PASS: T/a (1s)\n--- {b}: T/b (1s)\n--- PASS: T/c (1s)\n");
    let (parent, one_fails) = ("--- FAIL: T (3s)\n", verdicts("FAIL"));
    // `-json` prints the parent last.
    for end in [format!("{parent}{one_fails}FAIL\n"), format!("{one_fails}{parent}FAIL\n")] {
        let text = format!("{states}{end}");
        assert_eq!(split(&text), ["T/a=ok", "T/b=undecided", "T/c=ok"]);
        assert!(runs_in(&[("a.log", &text)]).runs[1].lines()[0].contains("a.go:1: no"));
    }
    let only_parent = format!("{states}{parent}{}", verdicts("PASS"));
    let runs = runs_in(&[("a.log", &only_parent)]);
    assert_eq!(runs.counts(), "4 runs: 1 failed its test without a finding, 3 are clean.");
    assert_eq!(runs.ranked()[0].name(), "T");
}

#[test]
fn a_failure_in_python_belongs_to_the_run_that_it_names() {
    let states = ["test_a", "t.py::test_b"].map(|run| with(START, &format!("run={run}"))).concat();
    let total = "=== 1 failed, 1 passed in 0.17s ===\n";
    // A total that names no test leaves each without a verdict.
    let counts = runs_in(&[("a.log", &format!("{states}{total}"))]).counts();
    assert_eq!(counts, "3 runs: 1 failed its test without a finding, 2 have no verdict.");
    for (end, wanted) in [
        (format!("FAILED t.py::test_a - no\n{total}"), [false, true]),
        (format!("ERROR t.py::test_b - no\n{total}"), [true, false]),
        ("FAIL: test_a (t.T.test_a)\nAssertionError\nFAILED (failures=1)\n".into(), [false, true]),
        ("ERROR: test_a (t.T)\nFAILED (errors=1)\n".into(), [false, true]),
        ("AssertionError: no agreement\n".into(), [true, false]),
        ("ERROR: no peer\n2 failed in a row\n=== 2 passed in 0.1s ===\n".into(), [true, true]),
    ] {
        let passes = split(&format!("{states}{end}")).into_iter().map(|it| it.ends_with("=ok"));
        assert_eq!(Vec::from_iter(passes), wanted, "{end}");
    }
}

#[test]
fn two_tests_that_write_into_one_file_do_not_pass() {
    let late = lines("2 1 F 0 1 [1] boot=2; 1 4 L 1 0 [] boot=1");
    let end = "--- PASS: A\n--- PASS: B\n";
    let results = split(&format!("=== RUN A\n{}=== RUN B\n{}{late}{end}", clean(1), clean(2)));
    assert!(results[1].ends_with("=refused:22"), "{results:?}");
}

#[test]
fn a_test_that_fails_without_states_is_a_bad_run() {
    let bare = "=== RUN   TestB\n    a.go:1: no port\n--- FAIL: TestB (0s)\n";
    let good = format!("=== RUN   TestA\n{}--- PASS: TestA (1s)\n", clean(1));
    for text in [format!("{good}{bare}FAIL\n"), format!("{bare}{good}FAIL\n")] {
        let runs = runs_in(&[("a.log", &text)]);
        assert_eq!(runs.counts(), "2 runs: 1 failed its test without a finding, 1 is clean.");
        assert!(
            runs.ranked()[0].name() == "TestB" && runs.ranked()[0].lines()[0].contains("no port")
        );
    }
}

#[test]
fn a_broken_line_spoils_only_its_own_run() {
    let broken = "{'node':0,'term':0,'role':'follower','commit':0,'log':[]}\n";
    let text = format!("{}Test: b\n{broken}{}Test: c\n{}", clean(1), clean(2), clean(3));
    assert_eq!(split(&text), ["a.log=ok", "Test: b=refused:11", "Test: c=ok"]);
}

#[test]
fn files_are_joined_within_their_folder() {
    let whole = clean(1)
        .replace("\"node\"", "\"nodes\":3,\"node\"")
        .replace("\"nodes\":3,\"role", "\"role");
    let of = |node: u8| -> String {
        whole.split_inclusive('\n').filter(|it| it.contains(&format!("\"node\":{node}"))).collect()
    };
    let [a, b, c] = [0, 1, 2].map(of);
    let source = "fmt.Printf(`{\"node\":%d,\"term\":%d,\"role\":%q,\"commit\":%d,\"log\":%s}`)\n";
    let program = format!("\u{7f}ELF\0\0{source}");
    let files = [
        ("1/a", &*a),
        ("1/b", &b),
        ("1/c", &c),
        ("1/client.log", "get x\n"),
        ("1/whole", &whole),
        ("2/a", &a),
        ("2/b", &b),
        ("2/c", &c),
        ("2/tester", "--- FAIL: TestA (1s)\n"),
        ("broken.log", source),
        ("raft.go", source),
        ("raft.test", &program),
    ];
    let wanted = ["1/a and 2 more=ok", "1/whole=ok", "TestA=undecided", "broken.log=refused:1"];
    assert_eq!(results(&files), wanted);
    assert_eq!(runs_in(&files).left_out, ["1/client.log", "raft.go", "raft.test"]);
    assert_eq!(results(&[("x/log", &a), ("y/log", &b), ("z/log", &c)]), ["x/log and 2 more=ok"]);
}

/// The look ahead, the pieces of the stream and the memory for `run` all have limits.
#[test]
fn a_long_output_is_split_like_a_short_one_in_any_encoding() {
    let filler = format!("{}\n", "é".repeat(999)).repeat(9);
    let idle = with("1 1 F 0 1 [1]; 2 1 F 0 1 [1]", &format!("pad={}", "x".repeat(999))).repeat(9);
    let text: String =
        (0..40).map(|boot| format!("Test: x\n{}{filler}{idle}", clean(boot))).collect();
    let text = text + &lines(FALL).replace("\"commit\":0,\"log\":[]", "\"commit\":1,\"log\":[1]");
    let utf16 = Vec::from_iter(format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes));
    for bytes in [text.as_bytes(), &utf16] {
        let inputs = [Input::of_bytes("a.log".to_owned(), bytes)];
        let runs = Runs::check(&inputs, &|_| ());
        assert_eq!(runs.counts(), "40 runs: 1 breaks a rule, 39 are clean.");
        let again = runs.runs[39].logs(&inputs).map(|logs| logs.run.check());
        assert_eq!(outcome(&again), format!("term-falls:{}", 40 * 37 + 2));
    }
    let many: String =
        (0..1_002).chain([0]).map(|run| with("0 1 L 0 0 []", &format!("run={run}"))).collect();
    assert_eq!(
        runs_in(&[("a.log", &many)]).counts(),
        "1003 runs: 1 cannot be checked, 1002 are clean."
    );
}

/// Braces before a state leave it to the general reader.
#[test]
fn the_fast_reader_agrees_with_the_general_one() {
    let values = [
        "0",
        "1",
        "2",
        "-1",
        "-0",
        "01",
        "1.0",
        "1e0",
        "null",
        "true",
        "\"\"",
        "\"1\"",
        "\"é\"",
        "\"\\u0031\"",
        "\"changing\"",
        "\"Leader\"",
        "\"down\"",
        "4000000001",
        "18446744073709551616",
        "[]",
        "[ 1 , 1 ]",
        "[1,]",
        "[[1]]",
        "[[1,null]]",
        "[[1, -1]]",
        "[[1,\"a\"],1]",
        "[[1,{\"b\":1.0,\"a\":\"\\n\"}]]",
        "[[1,2,3]]",
    ];
    let keys = "node nodes term role vote votedFor commit Commit log snapshot from boot ms applied run x reboot";
    let keys = Vec::from_iter(keys.split(' '));
    for seed in seeds(1_500) {
        let mut draws = Draws::new(Chance::from_seed(seed));
        let mut fields = vec![
            ("node", "1"),
            ("term", "1"),
            ("role", "\"follower\""),
            ("commit", "0"),
            ("log", "[1]"),
        ];
        for _ in 0..draws.between(1, 2) {
            let (key, stays) = (draws.one(&keys), draws.one(&[false, false, true]));
            fields.retain(|it| stays || it.0 != key);
            fields.push((key, draws.one(&values)));
        }
        let line = Vec::from_iter(fields.iter().map(|(key, value)| format!("\"{key}\": {value}")))
            .join(",");
        let read = |prefix: &str| {
            let text = format!("{}{prefix} {{{line}}}\nend\n", lines(START));
            let logs = Logs::read([("a.log".to_owned(), text.as_bytes())]);
            let runs = runs_in(&[("a.log", &text)]).table();
            (runs, logs.map(|logs| logs.recording(&logs.run.check())["whole"]["raft"].take()))
        };
        assert_eq!(read("x"), read("{}"), "{line}");
    }
}
