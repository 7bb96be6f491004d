//! A commit index past the log is a finding only where no slip in the printing explains it.

use super::{START, check, lines, outcome};
use crate::common::seeds::seeds;
use serde_json::json;
use synod::base::{Chance, Draws};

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
            ("2 1 F - 2 [1]; 2 1 F - 2 [1,1]", "commits-past-log:13"),
            ("0 1 L 0 2 [1] snapshot=1; 0 1 L 0 3 [1] snapshot=1", "commits-past-log:14"),
            (
                "2 1 F - 2 [1]; 0 1 L 0 2 [1,1,1]; 2 1 F - 2 [1,1,1]; 0 1 L 0 3 [1,1,1]; 2 1 F - 3 [1,1,1]",
                "commits-past-log:13",
            ),
            // A conflict is no compaction.
            (
                "0 1 L 0 2 [1,1,1]; 1 2 C 1 1 [1,1]; 2 2 F 1 0 [1]; 1 2 L 1 1 [1,1]; 0 2 F - 2 [1,1]; 2 2 F 1 2 [1]",
                "commits-past-log:18",
            ),
            // Behind a snapshot, these would be entries 3 and 4, which nobody has.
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
            // The commit index still fits into what the compaction has left.
            ("1 1 F 0 1 [1]; 1 1 F 0 2 [1]", "refused:14"),
            (
                "0 1 L 0 2 [1,1,1]; 1 1 F 0 1 [1,1,1]; 0 1 L 0 2 [1,1]; 0 1 L 0 3 [1,1]",
                "refused:16",
            ),
            // The leader compacts one entry and adds two, in one step.
            ("0 1 L 0 2 [1,1,1]; 1 1 F 0 2 [1,1,1,1]; 0 1 L 0 4 [1,1,1]", "refused:15"),
            // A follower gets a snapshot from a leader that keeps its own log.
            ("2 1 F - 2 []", "refused:13"),
            ("2 1 F - 2 [1]", "refused:13"),
            ("0 1 L 0 2 [1,1,1]; 2 1 F - 2 []; 2 1 F - 2 [1]", "refused:14"),
            // Its next entry is one whose leader has no line.
            ("2 1 F - 2 []; 1 2 C 1 1 [1,1]; 2 2 F 1 2 [2]", "refused:13"),
            (
                "2 1 F - 2 []; 0 1 L 0 2 [1,1,1]; 2 1 F - 2 [1]; 0 1 L 0 3 [1,1,1]; 2 1 F - 3 [1]",
                "refused:13",
            ),
            ("0 1 L 0 2 [1,1,1]; 2 1 F - 0 [1,1]; 1 1 F 0 2 [1,1,1]; 2 1 F - 3 [1]", "refused:16"),
            // It moves its commit index first, and replaces its log in a second step.
            ("0 1 L 0 2 [] snapshot=2; 2 1 F - 0 [1]; 2 1 F - 2 [1]", "refused:15"),
            ("2 1 F - 2 [1] boot=2; 2 1 F - 2 [1,1]", "refused:13"),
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
    expect(
        "0 1 L 0 1 [1]; 2 1 F 0 1 [1]",
        &[("1 1 F 0 2 [1]; 0 1 L 0 1 [1,1]; 1 1 F 0 2 [1,1]", "refused:3")],
    );
    // A snapshot and a later entry replace a conflicting log.
    let stale = "0 1 L 0 0 [1] nodes=3; 2 2 F 1 0 [2,2,2]; 1 2 L 1 2 [2,2,2]";
    expect(stale, &[("0 2 F - 2 [2]", "refused:4")]);
}

/// A correct cluster compacts at any index and at any time, and never prints `snapshot`. Node 0 leads.
#[test]
fn no_compaction_is_taken_for_this_bug() {
    for seed in seeds(300) {
        let mut draws = Draws::new(Chance::from_seed(seed));
        let (mut snapshots, mut commits, mut lasts) = ([0; 3], [1, 0, 0], [1, 1, 0]);
        let mut states = vec![START.to_owned()];
        for _ in 0..draws.between(3, 30) {
            let node = draws.between(0, 2) as usize;
            match (node, draws.between(0, 4)) {
                (_, 0) => snapshots[node] = draws.between(snapshots[node], commits[node]),
                (0, 1 | 2) => lasts[0] += draws.between(1, 2),
                (0, _) => commits[0] = lasts[1].max(lasts[2]),
                _ => {
                    // The follower gets a snapshot if it needs one, and entries in the same batch.
                    if lasts[node] < snapshots[0] {
                        (snapshots[node], lasts[node]) = (snapshots[0], snapshots[0]);
                    }
                    lasts[node] = draws.between(lasts[node], lasts[0]);
                    commits[node] = commits[0].min(lasts[node]);
                }
            }
            let log = json!(vec![1; (lasts[node] - snapshots[node]) as usize]);
            states.push(format!("{node} 1 {} 0 {} {log}", ["L", "F", "F"][node], commits[node]));
        }
        let found = outcome(&check(&lines(&states.join(";"))));
        assert!(!found.contains("commits-past-log"), "seed {seed}: {states:#?}");
    }
}
