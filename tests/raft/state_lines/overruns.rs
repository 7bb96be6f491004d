//! A commit index past the log is a finding only where no slip in the printing explains it.

use super::{START, check, lines, outcome};

#[track_caller]
fn expect(start: &str, cases: &[(&str, &str)]) {
    for (states, wanted) in cases {
        assert_eq!(outcome(&check(&lines(&format!("{start}; {states}")))), *wanted, "{states}");
    }
}

/// The leader has committed entry 2, which node 1 has too. These are three lines.
const SECOND: &str = "0 1 L 0 1 [1,1]; 1 1 F 0 1 [1,1]; 0 1 L 0 2 [1,1]";

#[test]
fn a_node_that_keeps_its_log_and_commits_more_is_accused() {
    expect(START, &[("0 1 L 0 2 [1]", "commits-past-log:10")]);
    expect(
        &format!("{START}; {SECOND}"),
        &[
            ("2 1 F - 0 [1]; 2 1 F - 2 [1]", "commits-past-log:14"),
            ("2 1 F - 2 [1]", "commits-past-log:13"),
            ("0 1 L 0 2 [1] snapshot=1; 0 1 L 0 3 [1] snapshot=1", "commits-past-log:14"),
            // The next entry is entry 1. Behind a snapshot it would be entry 3, which nobody has.
            ("2 1 F - 2 []; 2 1 F - 2 [1,1]", "commits-past-log:13"),
        ],
    );
}

#[test]
fn a_forgotten_snapshot_is_refused() {
    expect(
        &format!("{START}; {SECOND}"),
        &[
            // The leader compacts, or a follower does.
            ("0 1 L 0 2 []; 0 1 L 0 2 [1]; 0 1 L 0 3 [1]", "refused:15"),
            ("1 1 F 0 2 [1,1]; 1 1 F 0 2 []; 2 1 F - 2 [1]", "refused:15"),
            // The leader compacts one entry and adds two, in one step.
            ("0 1 L 0 2 [1,1,1]; 1 1 F 0 2 [1,1,1,1]; 0 1 L 0 4 [1,1,1]", "refused:15"),
            // A follower gets a snapshot from a leader that keeps its own log.
            ("2 1 F - 2 []", "refused:13"),
            (
                "2 1 F - 2 []; 0 1 L 0 2 [1,1,1]; 2 1 F - 2 [1]; 0 1 L 0 3 [1,1,1]; 2 1 F - 3 [1]",
                "refused:13",
            ),
            ("0 1 L 0 2 [1,1,1]; 2 1 F - 0 [1,1]; 1 1 F 0 2 [1,1,1]; 2 1 F - 3 [1]", "refused:16"),
            // It moves its commit index first, and replaces its log in a second step.
            ("0 1 L 0 2 [] snapshot=2; 2 1 F - 0 [1]; 2 1 F - 2 [1]", "refused:15"),
            ("2 1 F - 2 [1] boot=2", "refused:13"),
        ],
    );
}

#[test]
fn lines_that_may_count_entries_in_another_way_are_refused() {
    expect(
        START,
        &[
            // Only the newest entry is printed.
            ("0 1 L 0 2 [1]; 0 1 L 0 3 [1]", "refused:10"),
            // `from` is too low.
            ("0 1 L 0 1 [1,1] from=0; 0 1 L 0 2 [1,1] from=0", "refused:11"),
            (
                "0 1 L 0 1 [1,1,1]; 0 1 L 0 3 [0,1,1,1] from=0 snapshot=2; 0 1 L 0 4 [0,1,1,1] from=0 snapshot=2",
                "refused:12",
            ),
        ],
    );
    let past = "0 1 L 0 2 [1]";
    // The first commit is off already, a node is missing, the node is alone, or the start is missing.
    expect(&START.replace("; 0 1 L 0 1 [1]", ""), &[(past, "refused:9")]);
    expect(&START.replace("nodes=3", "nodes=4"), &[(past, "refused:10")]);
    expect("0 1 L 0 1 [1] nodes=1", &[(past, "refused:2")]);
    expect("0 5 L 0 1 [5]; 1 5 F 0 1 [5]", &[("0 5 L 0 2 [5]", "refused:3")]);
    expect("0 1 L 0 1 [1]; 2 1 F 0 1 [1]", &[("1 1 F 0 2 [1]", "refused:3")]);
}
