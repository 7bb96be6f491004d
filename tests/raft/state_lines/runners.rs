//! The output of real test runners, and what is said about tests that once misled the check.

use super::{START, check, check_files, lines, outcome};
use serde_json::json;
use std::fs;
use synod::check::raft::{Ending, Input, Runs, Standing, Watch, is_testers};

fn runs_in(text: &str) -> Runs {
    Runs::check(&[Input::of_bytes("a.log".to_owned(), text.as_bytes())], &|_| ())
}

/// A runner's output, in which each `STATES BOOT [RUN]` has become a clean run.
fn output(name: &str) -> String {
    let text = fs::read_to_string(format!("tests/data/raft-logs/runners/{name}.txt")).expect(name);
    let expand = |line: &str| {
        let Some((prefix, rest)) = line.split_once("STATES ") else { return format!("{line}\n") };
        let event = rest.strip_suffix("\\n\"}");
        let words = ["boot", "run"].iter().zip(event.unwrap_or(rest).split_whitespace());
        let fields: String = words.map(|(key, value)| format!(" {key}={value}")).collect();
        let states = lines(&(START.replace(';', &format!("{fields};")) + &fields));
        let wrap = |state: &str| format!("{prefix}{}}}\n", &json!(state).to_string()[1..]);
        match event {
            Some(_) => states.split_inclusive('\n').map(wrap).collect(),
            None => format!("{prefix}{states}"),
        }
    };
    text.lines().map(expand).collect()
}

/// The last word of a test's name, without its file or module.
fn short(name: &str) -> &str {
    name.rsplit([':', '.', ' ']).next().unwrap_or(name).trim_start_matches("test_")
}

/// `wanted` has each run's name, with `!` if it failed and `?` if it never ended, and then the tests without states.
/// The failures have these `reasons`, in their order.
#[track_caller]
fn expect(files: &[&str], wanted: &str, reasons: &[&str]) {
    for file in files {
        let all = runs_in(&output(file));
        let mut names = Vec::from_iter(all.runs.iter().map(|run| {
            let mark = match run.standing() {
                Standing::Valid => "",
                Standing::Failed => "!",
                _ if run.test.result == Some(Ending::Unfinished) => "?",
                _ => panic!("{file}: {:?}", run.lines()),
            };
            format!("{}{mark}", short(&run.name()))
        }));
        names.sort();
        let table = all.table();
        let silent = table["without_states"].as_array().expect("a list").iter();
        names.extend(silent.map(|it| format!("({})", short(it.as_str().expect("a name")))));
        assert_eq!(names.join(" "), wanted, "{file}");
        let failures = Vec::from_iter(all.runs.iter().filter_map(|it| it.test.failure.as_ref()));
        assert!(
            failures.iter().zip(reasons).all(|(it, reason)| it.text.ends_with(reason)),
            "{file}: {failures:?}"
        );
        assert!(!all.notes().concat().contains("error"), "{file}: {:?}", all.notes());
    }
}

#[test]
fn go_test() {
    let (all, reasons) = (
        "TestFail! TestLast TestPass TestSkip TestSub/a TestSub/b! TestSub/c",
        ["no agreement", "no leader"],
    );
    expect(&["go-v", "go-json"], &format!("{all} (TestSilent) (TestSub/d)"), &reasons);
    expect(&["go-plain"], all, &reasons);
    expect(&["go-parallel"], "TestParA! TestParB", &["lost"]);
    expect(&["go-panic", "go-plain-panic"], "TestPanic! TestPass", &["at example/raft_test.go:18"]);
    expect(&["go-timeout"], "TestHang! TestPass", &["timed out after 1s"]);
}

#[test]
fn cargo_test() {
    let all = "a_passes b_fails! e_should_panic f_error! g_passes";
    let reason = "lib.rs:5:46: assertion `left == right` failed: no agreement";
    let named = format!("{all} (c_silent)");
    expect(&["cargo-one", "cargo-show"], &named, &[reason, "\"no leader\""]);
    expect(&["cargo-many"], &named, &[reason]);
    let captured = "b_fails! f_error! (a_passes) (c_silent) (e_should_panic) (g_passes)";
    expect(&["cargo-captured"], captured, &[reason, "\"no leader\""]);
    expect(&["cargo-killed"], "a_passes h_hangs?", &[]);
    // With `-q`, only the list at the end names tests.
    let quiet = runs_in(&output("cargo-quiet"));
    assert_eq!(quiet.counts(), "5 runs: 2 failed their tests without a finding, 3 are clean.");
}

#[test]
fn pytest_and_unittest() {
    let all = "a_passes b_fails! d_skips e_error! f_passes";
    let reasons = ["no agreement at test_raft.py:7", "out of range at test_raft.py:12"];
    expect(&["pytest-s", "pytest-q", "unittest"], all, &reasons);
    expect(&["pytest-sv", "unittest-v"], &format!("{all} (c_silent)"), &reasons);
    expect(&["pytest-captured"], "b_fails! e_error! (a_passes) (c_silent) (f_passes)", &reasons);
    expect(&["pytest-interrupted"], "a_passes f_passes?", &[]);
    expect(&["pytest-killed"], "a_passes? f_passes?", &[]);
}

#[test]
fn a_compilers_error_is_quoted() {
    let sync = "bad/raft.go:2:8: \"sync\" imported and not used";
    for (file, error) in [
        ("go-build", sync),
        ("go-json-build", sync),
        ("cargo-build", "mismatched types at bad.rs:1:16"),
        ("go-download", "go: example.com/x@v1.0.0: module lookup disabled by GOPROXY=off"),
        ("cargo-download", "error: no matching package named `x` found"),
    ] {
        let text = output(file);
        let [said] = &runs_in(&text).runs[0].lines()[..] else { panic!("{file}") };
        assert!(is_testers(&text) && said.contains("The tests did not start"), "{said}");
        assert!(said.ends_with(&format!("{error}\".")), "{said}");
    }
    let notices = "go: downloading example.com/x v1.0.0\ngo: found example.com/x\n";
    let runs = runs_in(&format!("{notices}{}go: to bed\n", lines(START)));
    assert_eq!(runs.counts(), "1 run: 1 is clean.");
    assert!(!is_testers(include_str!("../../../examples/stale-read.log")));
}

#[test]
fn advice_names_only_the_users_runner() {
    for (text, wanted) in [
        ("running 1 test\ntest a ... ok\n", "`cargo test -- --nocapture 2>&1`"),
        ("=== test session starts ===\nt.py::test_a PASSED\n", "`pytest -s 2>&1`"),
        ("--- FAIL: TestA (0s)\n", "`go test -v 2>&1`"),
        ("test_a (t.T.test_a) ... ok\n", "`2>&1`"),
    ] {
        let said = runs_in(text).runs[0].lines().concat();
        assert!(said.contains(&format!("show their output: {wanted}. Print")), "{said}");
    }
}

#[test]
fn a_programs_own_lines_are_no_verdicts() {
    let own = "raft.go:12:Start: x\nok\nERROR\nFAILED to send\nerror: no peer\nFile \"a\" saved\nOK\n\
        Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nOSError: no peer\n";
    let runs = runs_in(&format!("{}{own}{}", lines(START), lines("2 1 F - 1 [1]")));
    assert_eq!(runs.counts(), "1 run: 1 is clean.");
    assert!(runs.notes().concat().contains("OSError: no peer at a.py:1"));
}

#[test]
fn a_test_that_hangs_before_its_first_state_is_undecided() {
    let first = format!("=== RUN   TestA\n{}--- PASS: TestA (1s)\n", lines(START));
    let runs = runs_in(&format!("{first}=== RUN   TestB\n"));
    assert_eq!(
        (runs.ranked()[0].name(), runs.ranked()[0].standing()),
        ("TestB".into(), Standing::Unknown)
    );
}

#[test]
fn a_watch_tells_a_panic_before_the_verdict() {
    let (mut watch, text) = (Watch::default(), output("cargo-one"));
    let early = text.lines().take_while(|line| *line != "FAILED");
    let told = Vec::from_iter(early.flat_map(|line| watch.read(line)));
    assert!(matches!(&told[..], [(_, text)] if text.contains("lib.rs:5:46")), "{told:?}");
}

/// Each case has a file, its worst run, and a part of what is said about that run. Only that part may name a cause.
#[test]
fn the_stored_tests_get_facts_and_no_guess() {
    use Standing::*;
    let no_vote = "nodes. Note: In 6 terms node 0 printed no vote";
    let cases = [
        ("pipe-stays-open.log", Failed, "got none"),
        ("cargo-one-thread.log", Failed, "'tests::restarts' panicked"),
        ("cargo-with-run.log", Failed, "3 runs: 1 failed its test without a finding, 2 are clean"),
        ("cargo-hides-the-lines.log", Refused, "--nocapture"),
        ("build-failed.log", Refused, "imported and not used"),
        ("go-panic.log", Failed, "raft.go:120"),
        ("rust-panic.log", Failed, "node.rs:120"),
        ("killed.log", Unknown, "never gave its verdict"),
        ("traceback.log", Failed, "in 5 s at plain.py:2"),
        ("skipped.log", Failed, "3 runs: 1 failed"),
        ("restart-all.log", Refused, "starts again with nothing"),
        ("long-lines.jsonl", Valid, "11 state lines"),
        ("apply-out-of-order.log", Failed, "nodes. The last state"),
        ("values-differ.log", Invalid, "server=2 12\". The last state"),
        ("both-stand-in-turn.log", Failed, no_vote),
        ("candidate-before-its-term.log", Failed, no_vote),
        ("stall-after-a-storm.log", Failed, "nodes. Note: Node 4 last printed at line 124"),
        ("appointed-leader.log", Valid, "No rule"),
        ("appointed-hides-a-bug.log", Invalid, "breaks 1 rule"),
        (
            "commit-below-zero-after-restart.log",
            Valid,
            "Node 1 sets its commit index to -1 (line 15)",
        ),
        ("votes-not-counted.log", Failed, "cause: Each time it was a bare majority"),
        ("leader-keeps-leading.log", Invalid, "cause: Node 0 takes over term 2 as a leader"),
        (
            "own-vote-not-stored.log",
            Invalid,
            "cause: Node 0 stands and leads in term 1 without its own vote",
        ),
        ("snapshot-drops-entries.log", Invalid, "cause: Node 1 drops entry 5 for a snapshot"),
        ("snapshot-keeps-a-conflict.log", Failed, "cause: The follower installs a snapshot"),
        ("place-in-the-code.log", Invalid, "cause: The follower cuts"),
    ];
    for (file, standing, words) in cases {
        let runs =
            runs_in(&fs::read_to_string(format!("tests/data/raft-logs/tests/{file}")).expect(file));
        let said = runs.ranked()[0].lines().join(" ") + &runs.counts();
        assert_eq!(runs.ranked()[0].standing(), standing, "{file}: {said}");
        assert!(said.contains(words) && !said.contains("never stood"), "{file}: {said}");
        assert_eq!(said.contains("cause:"), words.contains("cause:"), "{file}: {said}");
    }
}

#[test]
fn a_finding_and_the_recording_have_the_place_in_the_code() {
    let text = lines(&format!("{START}; 2 2 C 2 0 []; 2 1 F - 0 [] at=raft.go:150 applied=0 ms=7"));
    let report = check(&text).expect("a report");
    assert_eq!(report.findings[0].at.as_deref(), Some("raft.go:150"));
    assert_eq!(report.lines()[1], "  Printed in raft.go:150.");
    let inputs = [Input::of_bytes("a.log".to_owned(), text.as_bytes())];
    let logs = runs_in(&text).runs[0].logs(&inputs).expect("a run");
    let row = logs.recording(&report)["whole"]["raft"]["states"][10].take();
    assert_eq!(json!([row[11], row[12], row[13]]), json!(["raft.go:150", 0, 7.0]));
    assert_eq!(runs_in(&text).table()["runs"][0]["finding_place"], "a.log:11");
}

/// A node that is stuck prints nothing, so its last line is from other code.
#[test]
fn a_stall_names_no_place_in_the_code() {
    let text =
        lines(&format!("{START}; 2 1 F 0 0 [] at=RequestVote")) + "--- FAIL: TestA (1.00s)\n";
    let runs = runs_in(&text);
    let report = runs.runs[0].result.as_ref().expect("a report");
    assert_eq!(report.stalls[0].at.as_deref(), Some("RequestVote"));
    assert!(!report.lines().concat().contains("RequestVote"));
}

#[test]
fn a_file_that_ends_early_accuses_nobody() {
    let leader = "0 1 C 0 0 [] nodes=3 ms=1; 0 1 L 0 0 [1] ms=3; 0 1 L 0 1 [1] ms=5";
    let with = |one: &str, two: &str| {
        let files = [leader, one, two].map(lines);
        outcome(&check_files(&files.each_ref().map(String::as_bytes)))
    };
    // The vote or the copy may be on the next line of a file.
    assert_eq!(with("1 0 F - 0 [] ms=0", "2 0 F - 0 [] ms=0"), "undecided");
    assert_eq!(with("1 1 F 0 0 [] ms=2", "2 1 F 0 0 [] ms=6"), "undecided");
    for later in ["1 1 F 0 0 [] ms=6", "1 1 F 0 0 []; 1 2 C 1 0 []"] {
        assert_eq!(with(later, "2 1 F 0 0 [] ms=6"), "commits-without-majority:3");
    }
    assert_eq!(with("1 1 C 1 0 [1] ms=2", "2 1 F 1 0 [] ms=2"), "leads-without-votes:2");
}

#[test]
fn a_pass_without_votes_says_which_rules_did_not_run() {
    let notes = |states: &str| check(&lines(states)).expect("a report").notes.concat();
    assert!(notes("0 1 L ? 0 [] nodes=1").contains("two-votes and vote-for-behind did not run"));
    assert_eq!(notes(START), "");
}

#[test]
fn only_a_leader_without_an_election_is_appointed() {
    let with = |first: &str| {
        outcome(&check(&lines(&format!("1 0 F - 0 [] nodes=3; 2 0 F - 0 []; {first}"))))
    };
    assert_eq!(with("0 0 F - 0 []; 0 0 L - 0 []"), "ok");
    assert_eq!(with("0 0 C 0 0 []; 0 0 L 0 0 []"), "leads-without-votes:4");
}
