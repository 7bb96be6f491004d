//! `synod analyse`.

use super::{folder, synod, write};
use serde_json::{Value, json};

const FIGURE_8C: &str = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n";

#[test]
fn the_answers_come_in_words_and_as_json() {
    let (code, said, wrong) = synod(&["analyse", "raft", "-"], &format!("Figure 8\n{FIGURE_8C}"));
    assert_eq!((code, wrong.as_str()), (0, ""));
    for line in [
        "  S5: 1 3",
        "Note: Not read: “Figure 8” (line 1).",
        "Can S4 win? No.",
        "Can entry 2 of term 2 be lost? Yes.  [run: lose-2-2]",
    ] {
        assert!(said.lines().any(|it| it == line), "{line}\n{said}");
    }
    assert!(said.starts_with("The text is read as:\n  S1: 1 2 4\n"), "{said}");
    let (code, said, _) = synod(&["analyse", "Raft", "-", "--json"], FIGURE_8C);
    let answers: Value = serde_json::from_str(&said).expect("a line of JSON");
    let keys = ["possible", "can_win", "safe_up_to", "text"].map(|key| &answers[key]);
    assert_eq!((code, json!(keys)), (0, json!([true, [0, 1, 2, 4], 1, FIGURE_8C])));
}

#[test]
fn the_exit_code_says_whether_the_position_is_possible_or_unreadable() {
    for (protocol, text, expected) in [
        ("paxos", "3 A@1\n2 B@2\n3 A@3", 0),
        ("kv", "R = 1\nA {x:1}", 0),
        ("raft", "1 2 1\n1\n1", 1),
        ("paxos", "2 A@2\n2 B@2\n2 -", 1),
    ] {
        let (code, said, _) = synod(&["analyse", protocol, "-"], text);
        assert_eq!((code, said.contains("[run:")), (expected, code == 0 && protocol != "kv"));
    }
    let (code, said, wrong) = synod(&["analyse", "raft", "-", "--json"], "1\n1 x\u{1b}\n1");
    assert_eq!((code, said.as_str()), (2, ""));
    assert!(
        wrong.starts_with("synod: standard input: Line 2: “x\\u001b” is not a term."),
        "{wrong}"
    );
}

#[test]
fn a_file_from_windows_gives_the_same_answers() {
    let text = format!("\u{feff}{}", FIGURE_8C.replace('\n', "\r\n"));
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let folder = folder("analyse-windows");
    for file in [write(&folder, "8.txt", &text), write(&folder, "16.txt", utf16)] {
        assert_eq!(
            synod(&["analyse", "raft", &file], ""),
            synod(&["analyse", "raft", "-"], FIGURE_8C)
        );
    }
}

#[test]
fn the_runs_are_scenarios() {
    let runs = folder("analyse-runs").join("new");
    let to = runs.to_str().expect("a plain path");
    let (code, said, wrong) = synod(&["analyse", "raft", "-", "--runs", to], FIGURE_8C);
    let files = std::fs::read_dir(&runs).expect("it was made").count();
    assert_eq!((code, files), (0, said.matches("[run: ").count()), "{wrong}");
    let (_, scenario, _) = synod(&["analyse", "raft", "-", "--run", "lose-2-2"], FIGURE_8C);
    assert_eq!(std::fs::read_to_string(runs.join("lose-2-2.json")).ok().as_ref(), Some(&scenario));
    let (code, said, wrong) = synod(&["run", "-"], &scenario);
    assert_eq!((code, said.contains("nothing is violated")), (0, true), "{said}{wrong}");

    let (code, _, wrong) = synod(&["analyse", "raft", "-", "--run", "win-3"], FIGURE_8C);
    assert_eq!((code, wrong.contains("win-2, win-4")), (2, true), "{wrong}");
    let (code, said, _) = synod(&["analyse", "raft", "-", "--run", "possible"], "2 1\n-\n-");
    assert_eq!((code, said.as_str()), (1, ""));
    let input = write(&runs, "possible.json", FIGURE_8C);
    let (code, _, wrong) = synod(&["analyse", "raft", &input, "--runs", to], "");
    assert_eq!((code, wrong.contains("not overwritten")), (2, true), "{wrong}");
}

const TITLED: &str = "Sheet: 4\nS1: 3 A@2\nS2: 3 A@2\nS3: -\n";

#[test]
fn a_doubtful_line_that_changes_the_answer_gives_both_readings() {
    let analyse = |more: &[&str]| synod(&[&["analyse", "paxos", "-"], more].concat(), TITLED);
    let (code, said, _) = analyse(&[]);
    assert!(
        code == 3 && said.contains("Nothing is chosen") && said.contains("A is chosen"),
        "{said}"
    );
    let (code, json, _) = analyse(&["--json"]);
    let json: Value = serde_json::from_str(&json).expect("a line of JSON");
    let chosen = [&json["readings"][0]["chosen"], &json["readings"][1]["chosen"]];
    assert_eq!((code, json!([json["decided"], chosen])), (3, json!([false, [[], ["A"]]])));
    for (number, headline) in [("1", "\nNothing is chosen"), ("2", "\nA is chosen")] {
        let (code, said, _) = analyse(&["--reading", number]);
        assert!(code == 0 && said.contains(headline), "{said}");
    }
    assert_eq!(analyse(&["--reading", "3"]).0, 2);
}

#[test]
fn a_doubtful_text_gets_no_runs() {
    let runs = folder("analyse-doubtful").join("new");
    let to = runs.to_str().expect("a plain path");
    assert_eq!(
        (synod(&["analyse", "paxos", "-", "--runs", to], TITLED).0, runs.exists()),
        (3, false)
    );
    let (code, said, _) = synod(&["analyse", "paxos", "-", "--run", "possible"], TITLED);
    assert_eq!((code, said.as_str()), (3, ""));
}
