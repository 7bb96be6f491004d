//! An output option replaces only a file of its own format, and never an input.

use super::{VIOLATED, folder, synod, write};
use std::fs::{read, read_to_string};

const SCENARIO: &str = r#"{ "version": 4, "protocol": "raft", "nodes": 3, "until_ms": 300 }"#;
const COUNTEREXAMPLE: &str = "www/content/counterexamples/raft/mutant-no-log-check.json";
const LOST_UPDATE: &str = "\
{:type :invoke, :process 0, :f :txn, :value [[:r :x nil] [:append :x 1]]}
{:type :invoke, :process 1, :f :txn, :value [[:r :x nil] [:append :x 2]]}
{:type :ok, :process 0, :f :txn, :value [[:r :x []] [:append :x 1]]}
{:type :ok, :process 1, :f :txn, :value [[:r :x []] [:append :x 2]]}
";

/// Files of the user that look like an output.
const OTHERS: [&[u8]; 9] = [
    b"Notes: mine (important)\n",
    b"PK\x03\x04\xff\0",
    br#"{ "version": 1, "model": "register", "operations": [] }"#,
    br#"{ "protocol": "https" }"#,
    b"<!doctype html>\n<html lang=\"en\">\n<title>Week 3</title>\n<style></style>\n<h1>Raft</h1>",
    b"<?xml version=\"1.0\"?>\n<project><testsuite/></project>",
    br#"{"judgement":{"history":"{:index 0, :original-line 1} An excerpt by Synod"}}"#,
    b"\xff\xfem\0i\0n\0e\0",
    LOST_UPDATE.as_bytes(),
];

#[test]
fn each_option_replaces_its_own_format_and_no_other() {
    let folder = folder("outputs");
    let [scenario, history, transactions] = [("s", SCENARIO), ("h", VIOLATED), ("t", LOST_UPDATE)]
        .map(|(name, text)| write(&folder, name, text));
    let commands: [(&str, &[&str]); 9] = [
        ("trace", &["run", &scenario, "--trace"]),
        ("trace", &["run", &scenario, "--shiviz", "--trace"]),
        ("junit", &["run", &scenario, "--junit"]),
        ("html", &["check", &history, "--html"]),
        ("html", &["check", "examples/raft.log", "--html"]),
        ("excerpt", &["check", &history, "--explain"]),
        ("excerpt", &["check", &transactions, "--explain"]),
        ("scenario", &["merge", COUNTEREXAMPLE, "--out"]),
        ("scenario", &["hunt", "paxos", "--exhaustive", "--ballots", "1,0,0", "--witness"]),
    ];
    let attempt = |args: &[&str], before: &[u8]| {
        let to = write(&folder, "out", before);
        let (code, said, wrong) = synod(&[args, &[&to]].concat(), "");
        let is_refused = code == 2 && said.is_empty() && wrong.contains("not overwritten");
        assert!(is_refused || code < 2, "{args:?}: {said}{wrong}");
        (is_refused, read(to).expect("it is there"))
    };
    let mut files = Vec::from_iter(OTHERS.map(|bytes| ("other", bytes.to_vec())));
    files.extend(commands.map(|(format, args)| (format, attempt(args, b"\n").1)));
    for (format, args) in commands {
        for (other, before) in &files {
            let (is_refused, after) = attempt(args, before);
            assert_eq!(is_refused, format != *other, "{args:?} on {other}: {before:?}");
            assert!(!is_refused || after == *before, "{args:?} on {other}");
        }
    }
}

#[test]
fn a_hunt_refuses_before_it_searches() {
    let notes = write(&folder("outputs-hunt"), "notes.json", "{}");
    for more in [&["--seeds", "1", "--events", "1"][..], &["--exhaustive", "--ballots", "1,0,0"]] {
        let (code, _, wrong) = synod(&[&["hunt", "paxos", "--out", &notes], more].concat(), "");
        assert_eq!((code, wrong.lines().count()), (2, 1), "{wrong}");
    }
}

#[test]
fn a_folder_keeps_its_other_files() {
    let folder = folder("outputs-folder");
    let (history, to) = (write(&folder, "t", LOST_UPDATE), folder.to_str().expect("a plain path"));
    let check = ["check", &history, "--directory", to];
    let analyse = ["analyse", "raft", "examples/figure-8.txt", "--runs", to];
    for (args, code) in [(&check[..], 1), (&analyse, 0), (&check, 1), (&analyse, 0)] {
        let (found, _, wrong) = synod(args, "");
        assert_eq!(found, code, "{wrong}");
    }
    for (args, name) in [
        (&check[..], "lost-update/0.svg"),
        (&check, "lost-update.txt"),
        (&check, "explanation.txt"),
        (&analyse, "lose-2-2.json"),
    ] {
        assert!(folder.join(name).exists(), "{name}");
        let mine = write(&folder, name, "mine");
        let (code, _, wrong) = synod(args, "");
        assert_eq!((code, wrong.contains(&mine)), (2, true), "{wrong}");
        assert_eq!(read_to_string(mine).expect("it is there"), "mine");
    }
}

#[cfg(unix)]
#[test]
fn an_input_is_kept_under_any_name_and_a_device_is_written() {
    let folder = folder("outputs-input");
    let input = write(&folder, "a.json", read(COUNTEREXAMPLE).expect("it is there"));
    let link = format!("{input}.link");
    std::fs::hard_link(&input, &link).expect("it can be linked");
    for to in [&input, &link] {
        let (code, _, wrong) = synod(&["merge", &input, "--out", to], "");
        assert_eq!((code, wrong.contains("this is an input file")), (2, true), "{wrong}");
    }
    assert_eq!(synod(&["run", "-", "--trace", "/dev/null"], SCENARIO).0, 0);
    let trace = |to| synod(&["run", "-", "--trace", to], SCENARIO);
    assert_eq!(trace("/dev/stdout"), trace("-"));
}
