//! What is unusual and breaks no rule: a cleared vote, `applied`, snapshots, and an entry that its leader did not print.

use super::{START, check, lines, outcome};

/// Each case continues [`START`], and has one note that starts with these words, or none.
#[track_caller]
fn expect(cases: &[(&str, &str)]) {
    for (states, wanted) in cases {
        let result = check(&format!("{}PASS\n", lines(&format!("{START}; {states}"))));
        assert_eq!(outcome(&result), "ok", "{states}");
        let notes = result.expect("a report").notes;
        assert_eq!(notes.len(), usize::from(!wanted.is_empty()), "{states}: {notes:?}");
        assert!(notes.concat().starts_with(wanted), "{states}: {notes:?}");
    }
}

#[test]
fn a_vote_that_is_cleared_within_its_term() {
    expect(&[
        ("1 1 F - 0 [1]", "Node 1 clears its vote for 0 within term 1."),
        ("1 2 F - 0 [1]", ""),
        ("1 1 F ? 0 [1]", ""),
        ("2 2 C 2 0 []; 2 2 F - 0 [] boot=2", ""),
    ]);
}

#[test]
fn a_vote_for_a_candidate_that_is_behind_and_loses() {
    expect(&[
        ("2 2 C 2 0 []; 1 2 F 2 0 [1]; 2 3 C 2 0 []", "Node 1 votes for 2, although its own log"),
        ("2 2 C 2 0 []; 1 2 F - 0 [1]; 2 3 C 2 0 []", ""),
    ]);
}

#[test]
fn applied() {
    let applied = "1 1 F 0 1 [1] applied=1";
    expect(&[
        (&format!("{applied}; 1 1 F 0 1 [1] applied=0"), "Node 1 lowers `applied` from 1 to 0"),
        (&format!("{applied}; 1 1 F 0 0 [1] applied=0 boot=2"), ""),
        (&format!("{applied}; 1 1 F 0 1 [1]"), ""),
        ("1 1 F 0 0 [1] applied=1", "Node 1 has applied entry 1, and its commit index is only 0"),
        ("1 1 F 0 0 [1] applied=1 boot=2; 1 2 F - 0 [1] applied=1", ""),
        // A program may have used this key for something else.
        ("1 1 F 0 1 [1] applied=-1; 1 1 F 0 1 [1] applied=[1]", ""),
    ]);
    let message = r#"{"node":1,"term":1,"commit":1,"role":"follower","applied":1}"#;
    assert_eq!(outcome(&check(&format!("{}{message}\n", lines(START)))), "ok");
}

#[test]
fn snapshots() {
    let snapshot = "1 1 F 0 1 [] snapshot=1";
    expect(&[
        (&format!("{snapshot}; 1 1 F 0 1 [1] snapshot=0"), "Node 1 lowers `snapshot` from 1 to 0."),
        (&format!("{snapshot}; 1 1 F 0 0 [1] snapshot=0 boot=2"), ""),
        (
            "1 1 F 0 0 [] snapshot=1 applied=1",
            "Node 1 has a new snapshot up to entry 1, and leaves its commit index at 0",
        ),
        ("1 1 F 0 0 [] snapshot=1 boot=2; 1 2 F - 0 [] snapshot=1", ""),
        ("2 1 F - 0 [] snapshot=1", ""),
    ]);
}

#[test]
fn an_entry_that_its_leader_may_have_sent_and_not_printed() {
    let note =
        "Node 1 has entry 2 of term 1, which the leader of that term, node 0, never printed.";
    // The next leader cuts the log at entry 2, and entry 3 goes with it.
    let cut = "0 1 L 0 1 [1,1]; 1 1 F 0 0 [1,1,1]; 0 2 F - 1 [1]";
    expect(&[(cut, "Node 1 has entry 3 of term 1, which the leader")]);
    let stray = |more: &str| format!("1 1 F 0 0 [1,1]; {more}");
    let successor = "2 1 F - 0 [1]; 2 2 C 2 0 [1]; 1 2 F ? 0 [1,1]";
    expect(&[
        // Its last lines are lost, or it crashes.
        (&stray("0 1 F 0 1 [1]"), note),
        (&stray("0 2 F - 0 [1] boot=2"), note),
        (&stray("0 1 D - 0 []; 0 2 F - 1 [1]"), note),
        // A later leader's request removes the entry before the next line.
        (&stray(&format!("{successor}; 2 2 L 2 0 [1,2]; 0 2 F - 1 [1]")), note),
        (&stray(&format!("{successor}; 2 2 L 2 0 [1]; 2 2 L 2 0 [1,2]; 0 2 F - 1 [1,2]")), note),
        (&stray(&format!("{successor}; 2 2 L 2 0 [1,2]; 0 3 C 0 1 [1]")), note),
        (&stray("0 2 F - 1 [1] boot=2"), note),
        // It shows the entry after it has stepped down, or its snapshot covers it.
        (&stray("0 2 F - 1 [1,1]"), ""),
        (&stray("0 1 L 0 2 [] snapshot=2; 0 2 F - 2 [] snapshot=2"), ""),
        // No line shows the leader of term 2.
        ("2 1 F - 0 [1]; 2 2 C 2 0 [1]; 1 2 F 2 0 [1,2]; 2 3 F - 0 [1]", ""),
    ]);
}
