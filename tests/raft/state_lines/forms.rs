//! A log gives the same result however it was saved, or a message that names the cause.

use super::{START, check, check_files, lines, outcome};

const FOUND: &str = "term-falls:11";

fn clean() -> String {
    lines(&format!("{START}; 2 2 C 2 0 []; 2 1 F - 0 []"))
}

fn each_line(change: impl Fn(&str) -> String) -> String {
    clean().lines().map(|line| change(line) + "\n").collect()
}

#[test]
fn prefixes_and_encodings_change_nothing() {
    let texts = [
        clean().replace('\n', "\r\n"),
        clean().replace('\n', "\r"),
        format!("\u{feff}{}", clean()),
        each_line(|line| format!("\u{1b}[32m{}\u{1b}[0m", line.replace(':', "\u{1b}[1m:"))),
        each_line(|line| format!("    raft_test.go:41: {line}")),
        each_line(|line| {
            format!("2027-01-04 10:00:00,123 INFO:raft:{{n1}} {{'a': 1}} {line} (main.py)")
        }),
        each_line(|line| format!(r#"{{"level":"info","state":{line}}}"#)),
        each_line(|line| serde_json::json!({ "Action": "output", "Output": line }).to_string()),
        each_line(|line| {
            line.replace('{', r#"{ "level": "info", "#).replace("follower", "Follower")
        }),
        each_line(|line| line.replace("role", "Role").replace("log", "Log").replace("[]", "null")),
    ];
    for text in texts {
        assert_eq!(outcome(&check(&text)), FOUND, "{text}");
    }
    let utf16 = "\u{feff}"
        .encode_utf16()
        .chain(clean().replace('\n', "\r\n").encode_utf16().collect::<Vec<_>>());
    assert_eq!(outcome(&check_files(&[&Vec::from_iter(utf16.flat_map(u16::to_le_bytes))])), FOUND);
    assert_eq!(outcome(&check_files(&[&[b"caf\xe9 \0 ", clean().as_bytes()].concat()])), FOUND);
    let cut = Vec::from_iter(
        format!("\u{feff}{}PASS", clean()).encode_utf16().flat_map(u16::to_le_bytes),
    );
    assert_eq!(outcome(&check_files(&[&cut[..cut.len() - 1]])), FOUND);
    // Two threads write into one line.
    assert_eq!(outcome(&check(&clean().replacen("}\n", "}", 1))), "term-falls:10");
}

#[test]
fn a_programs_own_messages_are_no_states() {
    for other in [
        r#"{"node":2,"term":0,"role":"leader","msg":"a word"}"#,
        r#"{"node":2,"term":0,"role":"leader","commit":7,"msg":"a word"}"#,
        r#"{"type":"append","term":1,"commit":0,"log":[1]}"#,
        "{'node': 2, 'term': 0}",
        r#"sent {"type":"append","term":1,"entries":[{"term…"#,
    ] {
        assert_eq!(outcome(&check(&format!("{other}\n{}", clean()))), "term-falls:12", "{other}");
    }
}

#[test]
fn only_the_last_line_may_be_cut() {
    let last =
        r#"{"node":2,"term":3,"role":"follower","vote":null,"commit":0,"log":[[1,{"x":1}]]}"#;
    for end in r#"{"node":"#.len()..last.len() {
        let report = check(&format!("{}{}\n", clean(), &last[..end]));
        assert_eq!(outcome(&report), FOUND, "{}", &last[..end]);
        assert!(report.expect("a report").notes[0].starts_with("Line 12 of a.log is cut off"));
        assert_eq!(outcome(&check(&format!("{}\n{}", &last[..end], clean()))), "refused:1");
    }
}

#[test]
fn a_refusal_says_what_to_print() {
    let state = r#""node":0,"term":1,"role":"leader","commit":0"#;
    let cases = [
        (format!("{{{state}}}"), "has no `log`"),
        (format!(r#"{{{state},"entries":[]}}"#), "has no `log`"),
        (format!(r#"{{{state},"log":[]}}"#).replace('"', "'"), "with a JSON library"),
        (format!(r#"{{{state},"log":3}}"#), "`log` is 3. Print a list"),
        (format!(r#"{{{state},"log":[{{"term":1}}]}}"#), "[term, command]"),
        (format!(r#"{{{state},"log":[],"snapshot":-1}}"#), "`snapshot` is -1"),
        (format!(r#"{{{state},"log":[],"snapshot":18446744073709551615}}"#), "The limit is"),
        (format!(r#"{{{state},"log":[],"vote":true}}"#), "`vote` is true"),
        (
            format!(r#"{{{state},"log":[]}}"#).replace("leader", "boss"),
            r#""candidate" or "leader""#,
        ),
        (lines("0 1 L 0 0 [] nodes=3; 0 1 L 0 0 [] nodes=5"), r#"print "nodes":"changing""#),
        ("PASS".to_owned(), "it has no state line"),
        ((0..65).map(|node| lines(&format!("{node} 0 F - 0 []"))).collect(), "more than 64 nodes"),
    ];
    for (text, words) in cases {
        let refusal = check(&text).expect_err(&text).to_string();
        assert!(refusal.contains(words) && refusal.contains("Raft"), "{text}: {refusal}");
    }
}

#[test]
fn two_tests_in_one_file_are_refused() {
    let run = lines(START);
    let refusal =
        check(&format!("=== RUN   TestA\n{run}=== RUN   TestB\n{run}")).expect_err("two tests");
    assert_eq!(refusal.line, 14);
    assert!(
        refusal
            .advice
            .ends_with("one test at a time, or print a `boot` that is new at each start.")
    );
    let run_with_boot = run.replace('{', r#"{"boot":1,"#);
    let text = format!("=== RUN   TestA\n{run_with_boot}=== RUN   TestB\n{run_with_boot}");
    assert!(check(&text).expect_err("two tests").advice.ends_with("name as `run`."));
    let one = format!("=== RUN   TestA\n=== RUN   TestA/small\n{run}=== RUN   TestB\nPASS\n");
    assert_eq!(outcome(&check(&one)), "ok");
    // Neither test prints `boot`, and another node wins the second.
    let second =
        lines("0 0 F - 0 []; 1 0 F - 0 []; 2 0 F - 0 []; 1 1 C 1 0 []; 0 1 F 1 0 []; 1 1 L 1 0 []");
    assert_eq!(outcome(&check(&format!("{run}{second}"))), "refused:14");
    // The former leader is back with an entry, but without its vote.
    let late = lines(
        "2 1 F 0 1 [1]; 1 1 C 1 0 [] boot=2; 2 1 F 1 0 [] boot=2; 1 1 L 1 0 [1]; 0 1 F - 1 [1] boot=2",
    );
    assert_eq!(outcome(&check(&format!("{run}{late}"))), "refused:14");
    // The first election of the second test fails, and these nodes hear only of the next one.
    let stored = "1 1 F 0 1 [1]; 0 1 L 0 1 [1]";
    let later = "0 2 F 2 0 [] boot=2; 1 2 F 2 0 [] boot=2";
    let blank = lines(&format!("{START}; {stored}; 0 0 F - 0 []; 1 0 F - 0 []; {later}"));
    assert_eq!(outcome(&check(&blank)), "refused:15");
    assert_eq!(outcome(&check(&lines(&format!("{START}; {stored}; {later}")))), "restart-loses:12");
    // The second test has other names.
    assert_eq!(
        outcome(&check(&lines(&format!("{START}; 7 1 F - 0 []; 8 1 L 8 0 []")))),
        "refused:10"
    );
    assert_eq!(outcome(&check(&lines(&format!("{START}; 7 1 F - 0 []")))), "undecided");
    assert_eq!(outcome(&check(&lines(&format!("{START}; 7 1 F 0 0 [1]")))), "ok");
    let alone = lines("0 1 L 0 0 [1] nodes=1; 0 1 L 0 2 [1,1]; 0 1 L 0 0 [1] boot=2");
    assert_eq!(outcome(&check(&alone)), "refused:3");
}

#[test]
#[ignore = "slow"]
fn a_million_lines_are_the_limit() {
    let million = lines("0 1 L 0 0 []").repeat(1_000_001);
    let refusal = check(&million).expect_err("one line too many");
    assert_eq!(
        (refusal.line, &*refusal.problem),
        (1_000_001, "it has more than 1,000,000 state lines")
    );
}
