//! `synod check` and `synod open` on the logs of a Raft. `tests/raft/state_lines` tests the rules.

use super::{PROGRAM, folder, junit, synod, write};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

const EXAMPLE: &str = include_str!("../../examples/raft.log");
const FINDING: &str = ":29: commits-old-term: Node 0 leads term 3";

/// The example's lines of one node, before its first finding.
fn lines_of(node: u8) -> String {
    let own = EXAMPLE.lines().take(28).filter(|line| line.contains(&format!(r#""node":{node}"#)));
    own.map(|line| format!("{line}\n")).collect()
}

#[test]
fn a_finding_reads_as_a_compilers_error() {
    let (code, said, advice) = synod(&["check", "examples/raft.log"], "");
    assert!(code == 1 && said.starts_with(&format!("examples/raft.log{FINDING}")), "{said}");
    assert_eq!(advice, "Open it in the browser:\n  synod open examples/raft.log\n");
    let (code, said, advice) = synod(&["check"], EXAMPLE);
    assert!(
        code == 1 && said.starts_with(&format!("standard input{FINDING}")) && advice.is_empty()
    );

    let data: Value = serde_json::from_str(&synod(&["check", "--json"], EXAMPLE).1).expect("JSON");
    let first = &data["raft"]["findings"][0];
    let facts = json!([
        data["raft"]["verdict"],
        first["rule"],
        first["line"],
        first["node"],
        first["entry"]
    ]);
    assert_eq!(facts, json!(["no", "commits-old-term", 29, "0", 2]));
    let (code, said, _) = synod(&["check", "--json"], &EXAMPLE.replace("leader", "boss"));
    let error: Value = serde_json::from_str(&said).expect("JSON");
    assert_eq!((code, &error["error"]["path"]), (2, &json!("line 8")));
}

#[test]
fn several_files_are_one_run_if_their_nodes_differ() {
    let folder = folder("raft-files");
    let [a, b, c] = [0, 1, 2].map(|node| write(&folder, &format!("n{node}.log"), lines_of(node)));
    let report = folder.join("report.xml").to_string_lossy().into_owned();
    let history = "examples/stale-read.log";
    let (code, said, _) = synod(&["check", &a, history, &b, "-", "--junit", &report], &lines_of(2));
    assert!(
        code == 1 && said.contains("and 2 more: No rule of Raft is broken in 23 state lines"),
        "{said}"
    );
    assert_eq!(junit::results(&report), ["pass", "failure violated", "pass", "pass"]);
    assert_eq!(synod(&["check", &a, &c], "").0, 3);

    let (code, said, _) = synod(&["check", &a, "-", "examples/raft.log"], EXAMPLE);
    assert!(code == 1 && said.ends_with("3 runs: 2 break a rule, 1 has no verdict.\n"), "{said}");
    let (code, said, _) = synod(&["check", &a, &write(&folder, "n0.log.1", lines_of(0))], "");
    assert!(code == 3 && said.contains("Several files have node 0, so each is checked"), "{said}");
    assert!(synod(&["open", &a, history], "").2.contains("this is no Raft log"));
}

/// A clean run, as a test with this name and this end.
fn test_run(name: &str, end: &str) -> String {
    let states = EXAMPLE.lines().take(28).filter(|line| line.contains(r#""node":"#));
    format!("=== RUN   {name}\n{}\n{end}\n", Vec::from_iter(states).join("\n"))
        .replace(r#""boot":"a""#, &format!(r#""boot":"{name}""#))
}

fn json_lines(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

#[test]
fn a_failed_test_is_quoted_and_never_passes() {
    let failed = test_run("TestA", "    a.go:7: no agreement\n--- FAIL: TestA (1s)");
    let (code, said, _) = synod(&["check"], &failed);
    assert!(code == 3 && said.contains("a.go:7: no agreement") && said.contains("TestA"), "{said}");
    let [line] = &json_lines(&synod(&["check", "--json"], &failed).1)[..] else {
        panic!("one run")
    };
    assert_eq!(Vec::from_iter(line.as_object().expect("an object").keys()).len(), 3);
    assert_eq!(
        json!([line["raft"]["verdict"], line["raft"]["test"]["result"]]),
        json!(["unknown", "failed"])
    );

    let both = failed + &test_run("TestB", "--- PASS: TestB (1s)\nFAIL");
    let (code, said, _) = synod(&["check", "--json", "-"], &both);
    let runs = json_lines(&said);
    let runs =
        Vec::from_iter(runs.iter().map(|it| json!([it["run"]["name"], it["raft"]["verdict"]])));
    assert_eq!((code, runs), (3, vec![json!(["TestA", "unknown"]), json!(["TestB", "yes"])]));
    let (code, page, _) = synod(&["check", "--html", "-"], &both);
    assert!(code == 3 && page.contains("Raft log: TestA") && page.contains("2 runs: 1 failed"));
}

#[test]
fn a_compilers_error_is_not_taken_for_a_history() {
    let (code, _, said) = synod(&["check", "tests/data/raft-logs/tests/build-failed.log"], "");
    assert!(
        code == 2 && said.contains("imported and not used") && !said.contains("Jepsen"),
        "{said}"
    );
}

#[test]
fn a_failure_is_shown_while_the_pipe_is_open() {
    let mut command = Command::new(PROGRAM);
    command.arg("check").stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("it starts");
    let failed = test_run("TestA", "Fatal: no leader");
    child.stdin.as_mut().expect("a pipe").write_all(failed.as_bytes()).expect("it reads");
    let mut said = BufReader::new(child.stderr.take().expect("a pipe")).lines();
    assert!(said.next().is_some_and(|it| it.is_ok_and(|it| it.ends_with("Fatal: no leader"))));
    assert_eq!(child.wait().expect("it ends with its input").code(), Some(3));
}

#[test]
fn a_folder_is_summed_up_with_the_bad_runs_first() {
    let folder = folder("raft-folder");
    for run in 1..=50 {
        let log = if run % 20 == 0 { EXAMPLE.to_owned() } else { test_run("TestA", "PASS") };
        write(&folder, &format!("run_{run}.log"), log);
    }
    write(&folder, "client.log", "get x\n");
    write(&folder, ".old/run.log", EXAMPLE);
    let (code, said, advice) = synod(&["check", &folder.to_string_lossy()], "");
    let lines = Vec::from_iter(said.lines());
    assert!(code == 1 && lines[..2].concat().contains(&format!("run_20.log{FINDING}")), "{said}");
    assert!(
        said.matches(FINDING).count() == 1 && said.contains("This happens in 2 runs"),
        "{said}"
    );
    assert!(
        said.contains("TestA, 48 runs") && said.contains("client.log") && lines.len() < 35,
        "{said}"
    );
    assert_eq!(lines.last(), Some(&"50 runs: 2 break a rule, 48 are clean."));
    assert!(advice.contains("synod open"));
}

#[test]
fn the_model_raft_finds_the_logs_in_the_folder_of_a_test() {
    let folder = folder("raft-store");
    write(&folder, "1/history.edn", "0 :invoke :read nil\n0 :ok :read nil\n");
    write(&folder, "1/jepsen.log", EXAMPLE);
    for node in 0..3 {
        write(&folder, &format!("1/node-logs/n{node}.log"), lines_of(node));
    }
    let (code, said, _) = synod(&["check", "-m", "raft", &folder.join("1").to_string_lossy()], "");
    assert!(code == 0 && said.contains("n0.log and 2 more: No rule of Raft is broken"), "{said}");
    // Its logs alone must not pass a folder of tests.
    assert_eq!(synod(&["check", &folder.to_string_lossy()], "").0, 2);
}

/// Only its start shows what a long file is.
#[test]
fn a_history_at_the_end_of_a_long_log_is_checked_too() {
    let log = test_run("TestA", &("other output\n".repeat(9_000) + "PASS"));
    let file = write(&folder("raft-long"), "out.log", log + "0 :invoke :read nil\n0 :ok :read 2\n");
    let (code, said, _) = synod(&["check", &file], "");
    assert!(
        code == 1 && said.contains("linearizable") && said.contains("No rule of Raft"),
        "{said}"
    );
}

#[test]
fn a_file_that_is_both_gets_the_worse_verdict() {
    let folder = folder("raft-both");
    let good = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n";
    let (stale, unreadable) =
        (good.replace(":read 1", ":read 2"), format!("{good}7 :ok :read 1\n"));
    let correct = [0, 1, 2].map(lines_of).concat();
    let cases = [
        (good, correct.as_str(), 0, "yes", "pass"),
        (good, EXAMPLE, 1, "no", "failure violated"),
        (&stale, &correct, 1, "no", "failure violated"),
        (good, &lines_of(0), 3, "unknown", "error undecided"),
        (good, &EXAMPLE.repeat(2), 2, "unknown", "error unreadable"),
        (&unreadable, &correct, 2, "unknown", "error unreadable"),
        (&unreadable, EXAMPLE, 1, "no", "failure violated"),
    ];
    let report = folder.join("report.xml").to_string_lossy().into_owned();
    for (history, log, exit, verdict, result) in cases {
        let both = format!("{history}{log}");
        let (code, said, _) = synod(&["check", "--json", "--junit", &report], &both);
        let data: Value = serde_json::from_str(&said).expect("one line of JSON");
        assert_eq!((code, &data["verdict"]), (exit, &json!(verdict)), "{both}");
        assert_eq!(junit::results(&report), [result]);
    }
    let both = format!("{good}{EXAMPLE}");
    for options in [&["check"][..], &["check", "--model", "register"], &["check", "--html", "-"]] {
        let (code, said, _) = synod(options, &both);
        assert!(
            code == 1 && said.contains("linearizable") && said.contains(":33: commits-old-term")
        );
    }
    // One node's file has the history too.
    let [a, b] = [0, 1].map(|node| write(&folder, &format!("n{node}.log"), lines_of(node)));
    for (history, exit) in [(good, 0), (&stale, 1)] {
        let c = write(&folder, "n2.log", format!("{history}{}", lines_of(2)));
        for files in [[&*a, &b, &c], [&c, &a, &b]] {
            let (code, said, _) = synod(&[&["check"], &files[..]].concat(), "");
            assert_eq!((code, said.matches("in 23 state lines").count()), (exit, 1), "{said}");
        }
    }
}

#[test]
fn the_model_raft_checks_only_the_states() {
    let both = format!("{}{EXAMPLE}", include_str!("../../examples/stale-read.log"));
    assert!(synod(&["check", "--model", "raft"], &both).1.contains(":35: commits-old-term"));
    let (code, _, said) = synod(&["check", "-m", "raft", "examples/stale-read.log"], "");
    assert!(code == 2 && said.contains("no state line"), "{said}");
}

#[test]
fn an_option_for_histories_is_refused_by_name() {
    let options = "--initial=1 --timeout=5 --linearizable --consistency=serializable --explain=- --directory=unused";
    for option in options.split(' ') {
        let (code, _, said) = synod(&["check", "examples/raft.log", option], "");
        let name = option.split('=').next().expect("a name");
        assert!(
            code == 2 && said.contains(&format!("a Raft log, and {name} is for histories")),
            "{said}"
        );
    }
    assert!(
        synod(&["open", "examples/raft.log", "--memory=5"], "")
            .2
            .contains("--memory is for histories")
    );
}

#[test]
fn a_nodes_name_stays_text() {
    let log = EXAMPLE
        .replace(r#""node":0"#, r#""node":"</pre><b>\u001b[2J""#)
        .replace(r#""nodes":3,"#, "");
    let (_, said, _) = synod(&["check"], &log);
    assert!(
        said.contains(r"node </pre><b>\u001b[2J commits") && !said.contains('\u{1b}'),
        "{said}"
    );
    let (code, page, _) = synod(&["check", "--html", "-"], &log);
    assert!(
        code == 1 && page.starts_with("<!doctype html>") && page.contains("&lt;/pre&gt;&lt;b&gt;")
    );
    assert!(!page.contains("</pre><b>"));
}
