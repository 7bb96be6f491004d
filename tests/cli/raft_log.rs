//! `synod check` and `synod open` on the logs of a Raft. `tests/raft/state_lines` tests the rules.

use super::{folder, junit, synod, write};
use serde_json::{Value, json};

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
    assert_eq!(advice, "Open it in the page:\n  synod open examples/raft.log\n");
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
    let (code, said, _) = synod(&["check", &a, "-"], &lines_of(0));
    assert!(code == 3 && said.contains("Several files have node 0, so each is checked"), "{said}");
    assert!(synod(&["open", &a, history], "").2.contains("this is no Raft log"));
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
