//! The table of logs shows where they part and how each ends, with runs of one term folded.

use super::{check, lines};
use serde_json::json;

/// The cells behind `|` of the table of last states.
fn entries(logs: &[Vec<u32>]) -> Vec<String> {
    let states = (0..).zip(logs).map(|(node, log)| format!("{node} 99 F ? 0 {}", json!(log)));
    let report = check(&lines(&Vec::from_iter(states).join(";"))).expect("a report");
    let cells =
        |row: &String| Some(Vec::from_iter(row.split_once('|')?.1.split_whitespace()).join(" "));
    report.facts.iter().filter_map(cells).collect()
}

#[test]
fn runs_of_one_term_share_a_column() {
    let logs = [vec![1; 40], [vec![1; 2], vec![3; 25]].concat(), vec![1]];
    assert_eq!(
        entries(&logs),
        ["entry 1 2 3-27 28-40", "term 1 1 1 1", "term 1 1 3 .", "term 1 . . ."]
    );
}

#[test]
fn a_table_that_is_too_wide_keeps_the_parting_and_each_end() {
    let logs =
        [Vec::from_iter(1..=60), Vec::from_iter((1..=9).chain([9; 20])), Vec::from_iter(1..=3)];
    let wanted = [
        "entry … 3 … 9 10 11 … 29 … 56 57 58 59 60",
        "term 3 9 10 11 29 56 57 58 59 60",
        "term 3 9 9 9 9 . . . . .",
        "term 3 . . . . . . . . .",
    ];
    assert_eq!(entries(&logs), wanted);
}

#[test]
fn the_entry_of_a_finding_has_its_own_column() {
    let report = check(&lines("0 1 L ? 0 [1,1,1,1,1,1]; 0 1 L ? 0 [1,1,1]")).expect("a report");
    let rows = &report.explanation[1..4];
    assert!(
        rows[0].ends_with("entry  1-3  4    5-6") && rows[2].ends_with("1    [.]  ."),
        "{rows:#?}"
    );
}
