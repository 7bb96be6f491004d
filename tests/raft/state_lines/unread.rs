//! A log passes only if all its states were read, and all rules have run. A line that cannot be read keeps earlier findings.

use super::{START, check, check_files, lines, outcome};
use serde_json::{Value, json};
use synod::check::raft::Logs;

/// Continues [`START`] with a second leader.
const RIVAL: &str = "2 1 L 2 0 []";
const DICTIONARY: &str = "{'node': 2, 'term': 1, 'role': 'follower', 'commit': 0, 'log': []}\n";

fn utf16(text: &str, bytes_of: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes_of).collect()
}

#[test]
fn every_state_of_a_line_is_read() {
    let log = lines(&format!("{START}{}; {RIVAL}", "; 1 1 F 0 0 [1]".repeat(200)));
    let states = Vec::from_iter(log.lines().map(|it| it.parse::<Value>().expect("JSON")));
    let quoted = |line: &str| json!({ "out": line }).to_string();
    let texts = [
        json!(states).to_string(),
        json!({ "run": { "states": states } }).to_string(),
        json!(Vec::from_iter(log.lines())).to_string(),
        log.replace('\n', ""),
        log.replace('\n', "\r") + "\n",
        log.lines().map(quoted).collect(),
        quoted(&quoted(&log)),
        quoted(&log).replace("\\\"", "\\u0022"),
        r#"{"a":{}} {'b'} {\c} "#.repeat(100) + &log.replace('\n', " "),
    ];
    for text in texts {
        assert!(outcome(&check(&text)).starts_with("election-safety:1"), "{text}");
    }
}

#[test]
fn the_recording_of_a_list_has_its_line_once() {
    let text = lines(&format!("{START}{}", "; 1 1 F 0 0 [1]".repeat(200))).replace('\n', "");
    let logs = Logs::read([("a.log".to_owned(), text.as_bytes())]).expect("a run");
    let recording = logs.recording(&logs.run.check());
    let rows = recording["whole"]["logs"].as_array().expect("a list");
    assert_eq!((rows.len(), rows.iter().filter(|row| row[2] == text).count()), (209, 1));
}

#[test]
fn a_state_that_is_not_read_prevents_a_pass_and_keeps_an_earlier_finding() {
    let state = lines(RIVAL);
    let pretty = format!("{:#}\n", state.parse::<Value>().expect("JSON"));
    let quoted = json!({ "out": state }).to_string();
    let mut unread = vec![
        DICTIONARY.to_owned(),
        pretty,
        state.replace('"', "\"\""),
        state.replace("\"commit\"", "\"comit\""),
        state.replace("\"commit\"", "\"commitIndex\"").replace("\"node\"", "\"id\""),
        state.replace("\"role\"", "\"state\""),
        state.replace("\"commit\":0,", "").replace("\"log\":[],", ""),
        state.replace('}', ",\"role\":\"follower\"}"),
        state.replace("leader", "boss"),
        quoted.replace("[]", "[\\x]") + "\n",
        lines("2 1 L 2 0 [1] from=5"),
        "{\"a\":".repeat(5_000) + &state,
    ];
    // Other output breaks the line, at each place.
    unread
        .extend((1..state.len() - 1).map(|at| format!("{}DEBUG\n{}", &state[..at], &state[at..])));
    for text in unread {
        let after = |log: &str| check(&format!("{}{text}{}", lines(log), lines("1 1 F 0 1 [1]")));
        assert!(outcome(&after(START)).starts_with("refused:1"), "{text}");
        let report = after(&format!("{START}; 2 2 C 2 0 []; 2 1 F - 0 []"));
        assert_eq!(outcome(&report), "term-falls:11", "{text}");
        let report = report.expect("a report");
        assert!(report.notes[0].starts_with("a.log was checked only up to line 1"));
        assert!(!report.summary.contains("No harm"));
    }
}

#[test]
fn other_output_still_passes() {
    let entries = json!({ "entries": vec![json!({ "term": 1, "command": { "x": 1 } }); 500] });
    let others = [
        entries.to_string(),
        entries.to_string().replace('"', "'"),
        format!("{:#}", json!({ "type": "append", "node": 1, "term": 1, "commit": 0, "log": [1] })),
        r#"elected {"node":0,"term":1,"role":"leader"}"#.to_owned(),
        r#"{"msg":"sends","node":0,"term":1,"role":"leader","commit":1,"entries":[1]}"#.to_owned(),
        r#"{"node":0,"term":1,"role":"leader","commit":1,"log_length":1}"#.to_owned(),
        "node=0 term=1 role=leader commit=1 log=[1]".to_owned(),
        "节点 0 成为领导者 \0\0\0 {\"role\":\"领导者\"}".to_owned(),
        "{\"a\":".repeat(5_000),
    ];
    for other in others {
        let text = format!("{}{other}\n{}", lines(START), lines("1 1 F 0 1 [1]"));
        assert_eq!(outcome(&check(&text)), "ok", "{other}");
    }
    let cut = check(&format!("{}{}", &lines(RIVAL)[4..], lines(START))).expect("a report");
    assert_eq!(cut.notes, ["Line 1 of a.log is cut off, so it is left out."]);
}

#[test]
fn a_part_in_another_encoding_is_refused() {
    let (start, rival) = (lines(START), lines(RIVAL));
    let encodings: [fn(&str) -> Vec<u8>; 5] = [
        |text| text.into(),
        |text| utf16(text, u16::to_le_bytes),
        |text| utf16(text, u16::to_be_bytes),
        |text| utf16(&format!("\u{feff}{text}"), u16::to_le_bytes),
        |text| utf16(&format!("\u{feff}{text}"), u16::to_be_bytes),
    ];
    for (first, second) in encodings.iter().flat_map(|a| encodings.iter().map(move |b| (a, b))) {
        for padding in ["", " "] {
            let bytes = [first(&start), second(&format!("{padding}{rival}"))].concat();
            match check_files(&[&bytes]) {
                Ok(report) => assert_eq!(report.findings[0].rule, "election-safety"),
                Err(refusal) => assert!(refusal.problem.contains("another encoding"), "{refusal}"),
            }
        }
    }
    let packed = [start.as_bytes(), b"\x1f\x8b\x08\0\0\0"].concat();
    assert_eq!(outcome(&check_files(&[&packed])), "refused:10");
}

#[test]
fn a_bad_byte_in_a_state_is_refused() {
    let state = |command: &[u8]| {
        let start = br#"{"node":1,"nodes":1,"term":1,"role":"leader","commit":1,"log":[[1,""#;
        [start, command, b"\"]]}\n"].concat()
    };
    let log = [state(b"\xe9"), state(b"\xe8")].concat();
    let refusal = check_files(&[&log]).map(drop).expect_err("the commands differ");
    assert!(refusal.line == 1 && refusal.advice.contains("save it as UTF-8"), "{refusal}");
    assert!(check_files(&[&state("\u{fffd}".as_bytes())]).is_ok());
    assert!(check_files(&[&[&b"caf\xe9 "[..], &state(b"x")].concat()]).is_ok());
}

#[test]
fn a_finding_that_the_unread_line_may_explain_is_dropped() {
    let joined = |parts: &[&str]| outcome(&check(&parts.concat()));
    // The skipped line may have been a restart.
    let (up, down) = (lines(&format!("{START}; 2 2 C 2 0 []")), lines("2 1 F - 0 []"));
    assert_eq!(joined(&[&up, DICTIONARY, &down]), "refused:11");
    // A later line still casts doubt on all.
    for doubt in [lines("0 1 L 0 5 [1]"), format!("=== RUN TestB\n{}", lines(START))] {
        assert_eq!(joined(&["=== RUN TestA\n", &up, &down, DICTIONARY, &doubt]), "refused:13");
    }
    let alone = lines(&format!("{START}; 0 1 L 0 2 [1,1]"));
    assert_eq!(joined(&[&alone, DICTIONARY]), "commits-without-majority:10");

    // Here the unread line may be the follower's copy.
    let [leader, follower, idle] =
        ["0 1 L 0 1 [1] nodes=3", "1 1 F 0 0 []", "2 2 F - 0 []"].map(lines);
    assert_eq!(joined(&[&leader, &idle, &follower, DICTIONARY]), "refused:4");
    let files = |second: &str| outcome(&check_files(&[&leader, second, &idle].map(str::as_bytes)));
    assert_eq!(files(&format!("{follower}{DICTIONARY}")), "refused:2");
    let later = lines("1 2 C 1 0 []");
    assert_eq!(files(&format!("{follower}{later}{DICTIONARY}")), "commits-without-majority:1");
}

#[test]
fn a_file_that_is_not_read_prevents_a_pass_and_keeps_the_findings_of_the_others() {
    let (good, bad) = (lines(START), lines(&format!("{START}; {RIVAL}")));
    for other in [&b"PASS\n"[..], b"", b"\x1f\x8b\x08 damaged"] {
        assert_eq!(outcome(&check_files(&[other, good.as_bytes()])), "refused:0");
        let found = outcome(&check_files(&[other, bad.as_bytes()]));
        assert_eq!(found, "election-safety:10 leads-without-votes:10");
    }
}

#[test]
fn the_papers_name_for_the_vote_counts() {
    let votes =
        lines(&format!("{START}; 1 2 C 1 0 [1]; 0 2 C 0 1 [1]; 2 2 F 1 0 []; 2 2 F 0 0 []"));
    let with = |key: &str| check(&votes.replace("\"vote\"", key));
    for key in [r#""votedFor""#, r#""voted_for""#, r#""VotedFor""#, r#""votedFor":0,"vote""#] {
        assert_eq!(outcome(&with(key)), "two-votes:13", "{key}");
    }
    for key in ["voted", "vote_for", "vot"] {
        let report = with(&format!("\"{key}\""));
        assert_eq!(outcome(&report), "undecided");
        assert!(report.expect("a report").summary.contains(&format!("line 4, `{key}` seems")));
    }
    for key in [r#""votes""#, r#""voteCount""#, r#""other""#] {
        assert_eq!(outcome(&with(key)), "ok", "{key}");
    }
}

#[test]
fn rules_that_count_run_with_the_nodes_that_have_lines() {
    let with = |size: &str, more: &str| {
        check(&lines(&format!("{}; {more}", START.replace("nodes=3", size))))
    };
    let breaches = [
        ("0 1 L 0 2 [1,1]", "line 10 breaks commits-without-majority"),
        ("0 2 L 0 1 [1]", "line 10 breaks leads-without-votes"),
        ("0 1 F - 0 [1] boot=2", "line 10 breaks restart-loses"),
        ("3 1 learner - 0 [1,1]; 0 1 L 0 2 [1,1]", "With 3 voters, line 11 breaks"),
    ];
    for (more, words) in breaches {
        for size in ["", "nodes=null", "nodes=2"] {
            let report = with(size, more);
            assert_eq!(outcome(&report), "undecided", "{size} {more}");
            assert!(report.expect("a report").summary.contains(words), "{size} {more}");
        }
        assert_eq!(outcome(&with("nodes=changing", more)), "ok");
    }
    assert_eq!(outcome(&with("nodes=4", breaches[3].0)), "undecided");
    assert_eq!(outcome(&with("", "1 1 F 0 1 [1]")), "ok");
    // No node with lines has stood in term 2, so its leader has none.
    assert_eq!(outcome(&with("", "1 2 F - 0 [1,2]")), "undecided");
}
