//! Lines that may be nodes or titles: how they are read, what the notes say, and which cause a refusal names.

use serde_json::json;
use synod::position::{Position, Reading, analyse};

#[track_caller]
fn read(protocol: &str, text: &str) -> Reading {
    Reading::of(protocol, text).unwrap_or_else(|error| panic!("{text:?}: {error}"))
}

/// The names in the notes that have these words.
fn noted(protocol: &str, text: &str, words: &str) -> Vec<String> {
    let notes = read(protocol, text).notes.into_iter();
    notes.filter_map(|note| Some(note.split_once(words)?.0.replace(['“', '”'], ""))).collect()
}

#[test]
fn texts_that_were_stored_with_0_1_6_open() {
    for (protocol, text, expected) in [
        ("raft", "S1: 1 1\nS2: 1\nS3: 1\nObserver: 1", "S1: 1 1 / S2: 1 / S3: 1 / Observer: 1"),
        ("raft", "Figure 7\nLíder: 1\nF1: 1\nF2: 1\nF3: -", "Líder: 1 / F1: 1 / F2: 1 / F3: -"),
        ("raft", "S1\t1\nHot spare\t1\nS2\t1\nS3\t2", "S1: 1 / Hot spare: 1 / S2: 1 / S3: 2"),
        ("raft", "a: 1\nNew: term 3\nb: 1\nc: 1", "a: 1 / New: [] currentTerm=3 / b: 1 / c: 1"),
        (
            "raft",
            "a: 1\nPeers: [1]\nb: 1\nc: 1",
            "a: 1 / Peers: 1 / b: 1 / c: 1 / # Each line is a node.",
        ),
        ("raft", "Without S0: who can win?\nS1: 1\nS2: 1\nS3: 2", "S1: 1 / S2: 1 / S3: 2"),
        ("raft", "For each index, term of the entry\n1 1\n1 2\n-", "1 1 / 1 2 / -"),
        (
            "paxos",
            "A1: 3 A@2\nA2: 3\nA3: 2\nSpare: 3",
            "A1: 3 A@2 / A2: 3 - / A3: 2 - / Spare: 3 -",
        ),
        ("paxos", "Acceptor\tState\nS1\t3 A@2\nS2\t3\nS3\t-", "S1: 3 A@2 / S2: 3 - / S3: -"),
        ("paxos", "Ann,3,A@2\nBob,?\nCy,3,A@2", "Ann: 3 A@2 / Bob: ? - / Cy: 3 A@2"),
        ("paxos", "Ann 1000\nBob 900\nCy 900", "Ann: 1000 - / Bob: 900 - / Cy: 900 -"),
    ] {
        assert_eq!(read(protocol, text).text.trim_end().replace('\n', " / "), expected);
    }
}

#[test]
fn each_text_that_is_written_reads_back() {
    let odd =
        ["Observer", "Servers", "Next term", "Host", "Index", "Term", "Down", "None", "Value"];
    for (name, place) in odd.into_iter().flat_map(|name| [0, 1, 3].map(|place| (name, place))) {
        let mut names = vec!["S1", "S2", "S3"];
        names.insert(place, name);
        for (protocol, line) in [
            ("raft", "1"),
            ("raft", "1 2"),
            ("raft", "- down"),
            ("raft", "[] currentTerm=3"),
            ("paxos", "3 -"),
            ("paxos", "p3"),
            ("kv", "A {x:1}"),
        ] {
            let text = String::from_iter((0..4).map(|node| format!("n{node}: {line}\n")));
            let mut position = json!(read(protocol, &text).position);
            position["names"] = json!(names);
            let position: Position = serde_json::from_value(position).expect("valid names");
            assert_eq!(read(protocol, &position.to_string()).position, position);
        }
    }
    let declared = "S1: 1\nS2: 1\nS3: 1\nServers: 1\n# Each line is a node.\n";
    assert_eq!(read("raft", declared).text, declared);
    assert!(!analyse("raft", declared).expect("a position").to_string().contains("Each line"));
}

#[test]
fn a_node_outside_the_series_has_a_note() {
    for (protocol, text, names) in [
        ("paxos", "Sheet 4, task 1\nA1: 3 A@2\nA2: 3 A@2\nA3: 2 -", &["Sheet"][..]),
        ("paxos", "A1: 3 A@2\nA2: 3 A@2\nA3: 2 -\nQuestion 3 (10 points)", &["Question"]),
        ("paxos", "S1: p3\nS2: p3\nSpare: p1", &["Spare"]),
        ("raft", "N = 3\nA: 1 2\nB: 1 2\nC: 1", &["N"]),
        ("raft", "(a)\nA: 1 2\nB: 1 2\nC: 1", &["(a)"]),
        ("raft", "Leader: 3\nServer A: 1\nServer B: 1\nServer C: 1\nQ2: 1", &["Leader", "Q2"]),
        ("raft", "Midterm: 2\n1 1\n1\n1", &["Midterm"]),
        ("kv", "x: A {x:1}\ny: -\nz: -\nKey: -", &["Key"]),
        ("raft", "S1: 1\nS1': 1\ns12: 1", &[]),
        ("raft", "Ann: 1\nBob: 1\nCy: 1", &[]),
        ("raft", "eu1: 1\neu2: 1\neu3: 1\nus1: 1\nus2: 1\nus3: 1", &[]),
    ] {
        assert_eq!(noted(protocol, text, " counts as a node"), names, "{text:?}");
    }
    assert_eq!(read("raft", "N: 3\nA: 1\nB: 1\n# Each line is a node.").notes, [""; 0]);
    assert_eq!(read("raft", "# N = 3\nA: 1 2\nB: 1 2\nC: 1").notes, [""; 0]);
}

#[test]
fn a_row_that_is_left_out_has_a_note() {
    for (protocol, text, names) in [
        ("paxos", "Ada & Co,3,2,red\nBo,3,2,red\nCy,3,2,red\nDee,1,,\nEve,1,,", &["Ada & Co"][..]),
        ("paxos", "Ann,3,A@2\nBob,?\nCy,3,A@2\nDee,3,A@2", &["Bob"]),
        ("raft", "S1: 1\nS2: 1\nS3: 1\nPeers: 1", &["Peers"]),
        ("raft", "S1: 1\nS2: 1\nS3: 1\nObserver:", &["Observer"]),
        ("raft", "Observer 1\nS1: 1\nS2: 1\nS3: 1", &["Observer"]),
        ("raft", "Ada Lovelace 1\nBo 1\nCy 1 1\nDee 1 1", &["Ada Lovelace"]),
        ("raft", "Host: 1 2\nS1: 1\nS2: 1\nS3: 1", &["Host"]),
        ("raft", "Figure 7\nLogs:\nindex: 1 2\nS1: 1\nS2: 1\nS3: 1\nWho wins term 4?", &[]),
        ("raft", "Server,1,2\nS1,1\nS2,1\nS3,1", &[]),
    ] {
        assert_eq!(noted(protocol, text, " does not count as a node"), names, "{text:?}");
    }
}

#[test]
fn a_refusal_names_its_first_cause() {
    for (protocol, text, line, words) in [
        ("paxos", "A: promised=7, accepted=(6, y=2)\nB: 7\nC: 1", 1, "is not a vote"),
        ("raft", "S1: 1\nS2: 1 2 (was leader in term 2)\nS3: 1", 2, "is not a term"),
        ("raft", "Given S1: 1, S2: 1 2 (was leader in term 2), S3: 1", 1, "is not a term"),
        ("raft", "S1: 1 x\nS2: 1\nS3: 1\nS4 and S5 are empty", 1, "“x” is not a term"),
        ("raft", "Observer: 1\nS1: 1\nS2: 1 x\nS3: 1", 3, "“x” is not a term"),
        ("raft", "Run 5 of 7\nS1: 1\nSpare: 1\nS2: 1\nS3: 1", 1, "“of” is not a term"),
        ("raft", "Given S1: 1,\nS2: 1,\nS3: 1 x", 3, "“x” is not a term"),
    ] {
        let error = Reading::of(protocol, text).expect_err(text);
        assert!(error.line == Some(line) && error.cause.contains(words), "{text:?}: {error}");
    }
}

const LOGS: &str = "S1: 1 2\nS2: 1 2\nS3: 1";
const VOTES: &str = "S1: 3 A@2\nS2: 3 A@2\nS3: -";
const VERSIONS: &str = "x: A {x:1}\ny: B {y:1}\nz: A {x:1}";

#[test]
fn each_reading_of_a_doubtful_text_can_be_chosen() {
    for (protocol, text, count) in [
        ("raft", format!("N = 3\n{LOGS}"), 2),
        ("raft", format!("{LOGS}\nPeers: 1"), 2),
        ("raft", "Host: 1 2\nS1: 1 2\nS2: 1\nS3: 1".to_owned(), 2),
        ("raft", format!("N = 3\n{LOGS}\nObserver: 1"), 4),
        ("raft", format!("{LOGS}\nAnn: 1\nBob: 1\nCy: 1\nDee: 1"), 2),
        ("raft", "1 2 3\n1 2\n1\n1".to_owned(), 2),
        ("raft", "1 3 3\n2 1\n3 1".to_owned(), 1),
        ("raft", "(1, 2)\n(1, 3)\n(1, 3)".to_owned(), 1),
        ("raft", format!("State S4 1 1 2\n{LOGS}"), 1),
        ("paxos", format!("{VOTES}\nQuestion 3 (10 points)"), 2),
        ("paxos", format!("{VOTES}\nSpare has accepted B@3"), 1),
        ("paxos", "S1: p3 a3X\nS2: p3 a3X\nS3: p1\nSpare: p1".to_owned(), 2),
        ("paxos", "Ada & Co,3,2,red\nBo,3,2,red\nCy,3,2,red\nDee,1,,\nEve,1,,".to_owned(), 2),
        ("kv", format!("Client: C {{x:2}}\n{VERSIONS}"), 2),
        ("kv", format!("{VERSIONS}\nLater y gets C {{x:2}}"), 1),
    ] {
        let analysis = analyse(protocol, &text).expect(&text);
        assert_eq!((analysis.decided, analysis.readings.len()), (false, count), "{text}");
        assert_eq!(analysis.readings[0].position, analysis.reading.position, "{text}");
        for reading in analysis.readings {
            let chosen = analyse(protocol, &reading.text).expect(&reading.text);
            assert!(chosen.decided, "{}", reading.text);
            assert_eq!(
                (chosen.reading.position, chosen.answers),
                (reading.position, reading.answers)
            );
        }
    }
}

#[test]
fn titles_questions_and_doubts_that_change_no_answer_pass() {
    for (protocol, text) in [
        ("raft", format!("Figure 8\n{LOGS}\nWho can win term 3?")),
        ("raft", format!("Week 3\nGiven:\n{LOGS}")),
        ("raft", format!("Servers: 3\n{LOGS}\nNext term: 4")),
        ("raft", format!("Leader: 1 2\n{LOGS}")),
        ("raft", format!("{LOGS}\nChief: [1]")),
        ("raft", "1 2 3\n1 2\n1".to_owned()),
        ("raft", "S1: 1\nS2: 1\nS3: 1\nObserver: 1".to_owned()),
        ("paxos", format!("Question 3 (10 points)\n{VOTES}\nCan B@4 be chosen?")),
        ("paxos", "Given A1: 3 A@2, A2: 3 A@2 and A3: 2 -, is a value chosen?".to_owned()),
        ("kv", format!("Replicas:\n{VERSIONS}\nCan a read return {{x:1}}?")),
        ("kv", format!("{VERSIONS}\nCache: A {{x:1}}")),
    ] {
        let analysis = analyse(protocol, &text).expect(&text);
        assert!(analysis.decided, "{analysis}");
    }
}
