//! Each rule finds its breach, and each guard keeps a correct run from being accused.

use super::{START, check, check_files, lines, outcome};
use serde_json::json;

/// A case starts with `## NAME: exit CODE`, and then has its first findings, or the line of its refusal.
#[test]
fn the_stored_cases_get_their_results() {
    let cases = include_str!("../../data/raft-logs/cases.txt").trim().split("\n\n");
    assert_eq!(cases.clone().count(), 50);
    for case in cases {
        let [head, _, log] = Vec::from_iter(case.splitn(3, '\n'))[..] else { panic!("{case}") };
        let wanted = match head.split_once(": exit ").expect("a head").1 {
            "0" => "ok".to_owned(),
            "3" => "undecided".to_owned(),
            other => other[2..].replace("line:", "refused:"),
        };
        let found = outcome(&check(log));
        assert!(format!("{found} ").starts_with(&format!("{wanted} ")), "{head}: {found}");
        super::raft_logs::check(log.as_bytes());
    }
}

/// Each case continues [`START`], so its first line is line 10.
#[track_caller]
fn expect(cases: &[(&str, &str)]) {
    for (states, wanted) in cases {
        assert_eq!(outcome(&check(&lines(&format!("{START}; {states}")))), *wanted, "{states}");
    }
}

#[test]
fn terms_and_votes() {
    expect(&[
        ("2 2 C 2 0 []; 2 1 F - 0 []", "term-falls:11"),
        ("2 2 C 2 0 []; 2 1 F - 0 [] boot=2", "ok"),
        ("2 2 C 2 0 []; 2 0 D - 0 []; 2 1 F - 0 []", "ok"),
        // The vote is cleared in between.
        ("1 2 C 1 0 [1]; 0 2 C 0 1 [1]; 2 2 F 1 0 []; 2 2 F - 0 []; 2 2 F 0 0 []", "two-votes:14"),
        ("1 2 C 1 0 [1]; 2 2 F 1 0 []; 2 2 F - 0 []; 2 2 F 1 0 []", "ok"),
        // A leader cannot take its vote back.
        ("2 1 C 2 0 []; 0 1 F 2 1 [1]", "two-votes:11"),
        ("2 2 C 2 0 []; 1 2 F 2 0 [1]", "vote-for-behind:11"),
        ("2 2 C 2 0 []; 1 2 F 2 0 [1] boot=2", "ok"),
        // A vote that comes with its term may have been refused, if the cluster goes on without that candidate's win.
        ("2 2 C 2 0 []; 1 2 F 2 0 [1]; 2 3 C 2 0 []", "ok"),
        ("2 2 C 2 0 []; 1 2 F 2 0 [1]; 1 3 C 1 0 [1]; 0 3 F 1 1 [1]; 1 3 L 1 0 [1]", "ok"),
        ("2 2 C 2 0 []; 1 2 F - 0 [1]; 1 2 F 2 0 [1]; 2 3 C 2 0 []", "vote-for-behind:12"),
        // The term of a snapshot's last entry is that of the committed one.
        ("1 1 F 0 1 [] snapshot=1; 2 2 C 2 0 []; 1 2 F 2 1 [] snapshot=1", "vote-for-behind:12"),
        ("0 2 L 0 1 [1]", "leads-without-votes:10"),
        ("1 2 F ? 0 [1]; 0 2 L 0 1 [1]", "ok"),
        ("1 2 F - 0 [1]; 1 3 F - 0 [1]; 0 2 L 0 1 [1]", "ok"),
        ("1 2 F - 0 [1,2]; 1 3 F - 0 [1,2]; 0 2 L 0 1 [1,2]", "leads-without-votes:12"),
        // The restart loses a vote, and its first batch gives another one.
        ("1 2 C 1 0 [1]; 0 2 C 0 1 [1]; 1 3 F - 0 [1] boot=2; 0 2 L 0 1 [1]", "ok"),
    ]);
}

#[test]
fn a_vote_that_is_carried_into_a_new_term_proves_nothing() {
    // Node 1 raises its term, and still has its vote for node 0.
    let raises = "1 2 C 0 0 [1]";
    let rivals = "0 2 C 0 1 [1]; 2 2 C 2 0 [1]; 1 2 F 0 0 [1]";
    expect(&[
        (&format!("{raises}; 1 2 C 1 0 [1]"), "ok"),
        (&format!("{raises}; 1 2 F 0 0 [1] boot=2; 1 2 C 1 0 [1] boot=2"), "ok"),
        (&format!("{rivals}; 1 2 F 2 0 [1]"), "ok"),
        // Node 0 wins without it.
        (&format!("0 2 C 0 1 [1]; 2 2 F 0 0 []; 0 2 L 0 1 [1]; {raises}; 1 2 C 1 0 [1]"), "ok"),
        // The candidate of the old vote is now behind.
        (
            "0 1 L 0 1 [1,1]; 2 2 C 2 0 [1]; 1 2 F 2 0 [1]; 1 2 F 2 0 [1,1]; 2 3 C 2 0 [1]; 1 3 F 2 0 [1,1]",
            "ok",
        ),
        // The vote changes twice, or is given anew. Or node 0 needed it, or the node leads with it.
        (&format!("{rivals}; 1 2 F 2 0 [1]; 1 2 F 0 0 [1]"), "two-votes:14"),
        (&format!("{rivals}; 1 2 F - 0 [1]; 1 2 F 0 0 [1]; 1 2 F 2 0 [1]"), "two-votes:15"),
        (
            &format!("{rivals}; 0 2 L 0 1 [1]; 1 2 F 2 0 [1]; 2 2 L 2 0 [1]"),
            "two-votes:14 election-safety:15",
        ),
        (
            "0 2 F 0 1 [1]; 1 2 F 0 0 [1]; 0 2 L 0 1 [1]; 2 2 C 2 0 [1]; 0 2 F 2 1 [1]",
            "two-votes:14",
        ),
    ]);
    let clears = check(&lines(&format!("{START}; {raises}; 1 2 F - 0 [1]"))).expect("a report");
    assert_eq!(clears.notes, [""; 0]);
}

#[test]
fn a_node_that_keeps_its_boot_has_not_restarted() {
    let with = |boot: &str, end: &str| {
        let start = "0 1 C 0 0 [] nodes=3; 1 1 F 0 0 []; 2 1 F 0 0 []; 0 1 L 0 0 []; 1 2 C 1 0 []; 0 2 F - 0 []; 2 2 F - 0 []";
        outcome(&check(&lines(
            format!("{start}; {end};").replace(';', &format!(" {boot};")).trim_end_matches(';'),
        )))
    };
    let (random, counter) = ("boot=5e1a7c93bc9f", "boot=1");
    let two = "0 1 F 1 0 []; 1 1 L 1 0 []";
    let all = format!("{two}; 2 1 F 1 0 []");
    for (boot, end) in [(random, two), (random, &all), (counter, two)] {
        let found = with(boot, end);
        assert!(
            found.starts_with("term-falls:8") && found.contains("election-safety:9"),
            "{found}"
        );
    }
    assert_eq!(with(random, "2 0 F - 0 []"), "term-falls:8");
    // These may be a second test.
    assert_eq!([with(counter, &all), with("", two)], ["refused:10", "refused:9"]);
}

#[test]
fn logs() {
    expect(&[
        ("1 1 F 0 1 [1]; 1 1 F 0 1 []", "cuts-committed:11 cuts-matching:11"),
        ("1 1 F 0 1 [1]; 1 1 F 0 0 [1] boot=2; 1 2 F - 0 []", "cuts-committed:12"),
        ("1 1 F 0 1 [] snapshot=1; 1 1 F 0 0 []", "cuts-committed:11"),
        // A crash loses a snapshot, and brings back the stale entry that it had replaced.
        (
            "0 1 L 0 1 [1,1]; 1 2 C 1 0 [1]; 2 2 F 1 0 []; 1 2 L 1 0 [1,2]; 2 2 F 1 0 [1,2]; 1 2 L 1 2 [1,2]; \
             0 2 F - 2 [] snapshot=2; 0 1 F 0 0 [1,1] boot=2; 0 2 F - 2 [1,2]",
            "ok",
        ),
        // Node 2 led term 2 within one batch, and its entry replaces that of node 0.
        (
            "2 1 F - 0 [1]; 0 1 L 0 1 [1,1]; 2 2 C 2 0 [1]; 1 2 F 2 0 [1]; 0 3 C 0 1 [1,1]; 1 3 F 0 0 [1]; \
             0 3 L 0 1 [1,1]; 2 3 F - 0 [1,2]",
            "ok",
        ),
        ("0 1 L 0 1 [1,[1,2]]; 0 1 L 0 1 [1,[1,3]]", "leader-append-only:11 log-matching:11"),
        (
            r#"0 1 L 0 1 [1,[1,{"a":1,"b":[2]}]]; 1 1 F 0 0 [1,[1,{"b":[2.0],"a":1}]]; 2 1 F - 0 [1,1]"#,
            "ok",
        ),
        (
            "0 1 L 0 1 [1,1]; 1 2 C 1 0 [1]; 2 2 F 1 0 []; 1 2 L 1 0 [1,2,2]; 0 2 F - 1 [1,1,2]",
            "log-matching:14",
        ),
        ("0 1 L 0 1 [1,1] from=2; 1 1 F 0 0 [1,1] from=2; 0 1 L 0 3 [] from=4", "ok"),
        ("0 1 L 0 1 [1] from=3", "refused:10"),
    ]);
}

#[test]
fn an_entry_that_its_leader_never_had() {
    expect(&[
        ("1 1 F 0 0 [1,1]; 0 2 F - 1 [1]", "entry-without-leader:10"),
        ("1 1 F 0 0 [1,1]; 0 1 F 0 1 [1]; 0 2 C 0 1 [1]", "entry-without-leader:10"),
        ("1 1 F 0 0 [1,1]; 2 2 F 0 0 []; 0 2 L 0 1 [1,2]", "entry-without-leader:10"),
        // The follower gives an entry its own term.
        (
            "0 2 C 0 1 [1]; 2 2 F 0 0 []; 0 2 L 0 1 [1]; 2 2 F 0 0 [2]; 0 3 F - 1 [1]",
            "entry-without-leader:13",
        ),
        // The leader has restarted, and does not print `boot`.
        ("1 1 F 0 0 [1,1]; 0 1 F 0 0 [1]; 0 2 F - 0 [1]", "ok"),
    ]);
    let report = check(&lines(&format!("{START}; 1 1 F 0 0 [1,1]; 0 2 F - 1 [1]")));
    assert!(report.expect("a report").notes.is_empty());
}

#[test]
fn a_vote_for_each_of_two_leaders_is_their_cause() {
    // Nodes 0 and 2 may have voted between two lines, so neither leader is known to need node 1.
    let rivals = |vote: &str| {
        let start = "0 1 C 0 0 [] nodes=3; 2 1 C 2 0 []; 1 1 F 0 0 []; 0 1 L 0 0 []";
        let end = "2 1 L 2 0 [1]; 0 1 F - 0 []; 2 1 F - 0 [1]; 0 2 F - 0 [1]; 2 2 F - 0 [1]";
        outcome(&check(&lines(&format!("{start}; {vote}; {end}"))))
    };
    assert_eq!(rivals("1 1 F 2 0 []"), "two-votes:5 election-safety:6");
    // The node only notes who has sent the entry.
    assert_eq!(rivals("1 1 F 2 0 [1]"), "election-safety:6");
    let forgets = "0 1 C 0 0 [] nodes=3; 2 1 C 2 0 []; 1 1 F 0 0 []; 0 1 L 0 0 []; 1 1 F - 0 [] boot=2; 1 1 F 2 0 []; \
        2 1 L 2 0 []; 2 1 F - 0 []; 2 2 F - 0 []";
    assert_eq!(outcome(&check(&lines(forgets))), "restart-loses:5 election-safety:7");
}

#[test]
fn a_leader_that_a_batch_hides_may_have_cut_a_log() {
    // Node 1 had entry 2, which the leaders of terms 1 and 3 have too. No line shows the leader of term 2.
    let states =
        "0 1 L ? 0 [1,1]; 1 1 F ? 0 [1,1]; 2 2 C ? 0 [1]; 2 3 F ? 0 [1,2]; 0 3 L ? 0 [1,1]";
    for (log, wanted) in [("[1,2]", "ok"), ("[1]", "cuts-matching:6")] {
        assert_eq!(outcome(&check(&lines(&format!("{states}; 1 3 F ? 0 {log}")))), wanted);
    }
}

#[test]
fn commits() {
    let old = "0 1 L 0 1 [1,1]; 0 2 C 0 1 [1,1]; 1 2 F 0 0 [1]; 0 2 L 0 1 [1,1]; 1 2 F 0 0 [1,1]";
    let all = format!("{old}; 2 2 F - 0 [1,1]; 0 2 L 0 2 [1,1]");
    expect(&[
        (&format!("{old}; 0 2 L 0 2 [1,1]"), "commits-old-term:15"),
        (&all, "ok"),
        // Node 0 commits in term 1 and steps down, in one batch. Its successor has learnt of that.
        (
            "0 1 L 0 1 [1,1]; 1 1 F 0 0 [1,1]; 1 2 C 1 0 [1,1]; 0 2 F 1 2 [1,1]; 1 2 L 1 2 [1,1]",
            "ok",
        ),
        ("0 1 L 0 1 [1,1]; 0 2 F - 2 [1,1]", "commits-without-majority:11"),
        ("0 1 L 0 1 [1,1]; 1 1 F 0 2 [] snapshot=2; 0 1 L 0 2 [1,1]", "ok"),
        (
            "0 1 L 0 1 [1,1]; 0 1 L 0 2 [1,1]; 1 2 F - 0 [1]; 1 2 F - 0 [1,1]",
            "commits-without-majority:11",
        ),
    ]);
    let rivals = lines("0 1 L ? 1 [1]; 1 2 F ? 1 [2]");
    assert_eq!(outcome(&check(&rivals)), "state-machine-safety:2");
    let behind = lines("0 1 L ? 2 [1,1]; 1 2 L ? 0 [1]");
    assert_eq!(outcome(&check(&behind)), "leader-completeness:2");
}

#[test]
fn restarts() {
    let second = "0 1 L 0 1 [1,1]; 1 1 F 0 0 [1,1]; 0 1 L 0 2 [1,1]";
    expect(&[
        (&format!("{second}; 1 1 F 0 0 [1] boot=2"), "restart-loses:13"),
        (&format!("{second}; 1 0 D - 0 []; 1 1 F 0 0 [1]"), "restart-loses:14"),
        (&format!("{second}; 1 1 F 0 0 [1] boot=2; 1 1 F 0 0 [1,1]"), "ok"),
        (
            &format!("{second}; 1 1 F 0 2 [1,1]; 1 1 F 0 0 [1] boot=2; 1 1 F 0 0 [1,1]"),
            "restart-loses:14",
        ),
        (&format!("{second}; 2 1 F - 0 [1,1]; 1 1 F 0 0 [1] boot=2"), "ok"),
        ("0 1 F - 0 [1] boot=2", "restart-loses:10"),
        // Node 2 keeps the entry that it acknowledged in term 2, and loses that term.
        (
            "2 1 F - 0 [1]; 0 2 C 0 1 [1]; 1 2 F 0 0 [1]; 0 2 L 0 1 [1,2]; 2 2 F - 0 [1,2]; 0 2 L 0 2 [1,2]; \
             2 1 F - 0 [1,2] boot=2",
            "restart-loses:16",
        ),
    ]);
    // A node that is alone prints its commit, and crashes before its write to disk.
    let alone = r#"0 1 L 0 2 [1,1] nodes=1; 0 2 L 0 2 [1,1,2]; 0 2 L 0 4 [1,1,2,2]; 0 3 L 0 4 [1,1,2,3] boot=2"#;
    assert_eq!(outcome(&check(&lines(alone))), "ok");
}

#[test]
fn notes_change_no_verdict_and_caveats_are_said() {
    let report = |states: &str| check(&lines(&format!("{START}; {states}"))).expect("a report");
    assert_eq!(
        report("0 1 L 0 0 [1]").notes,
        ["Node 0 lowers its commit index from 1 to 0 (line 10)."]
    );
    assert!(
        report("2 2 C 2 0 []; 1 2 C 1 0 [1]; 2 2 F 1 0 []").notes[0]
            .contains("takes back its vote")
    );
    assert!(report("3 1 learner - 0 []").notes[0].ends_with("because a node is a learner."));
    let falls = "2 2 C 2 0 []; 2 1 F - 0 []";
    assert!(report(falls).findings[0].text.ends_with(". If the node restarted, print `boot`"));
    assert!(
        report(&format!("{falls}; 0 1 L 0 1 [1] boot=1")).findings[0].text.ends_with("to term 1")
    );
    let counted = report("0 2 L 0 1 [1]");
    assert!(counted.findings[0].text.ends_with(", unless lines are missing"));
    assert!(counted.summary.contains("No harm was done"));
    assert!(!report("0 1 L 0 1 []").summary.contains("No harm"));
    let partial = check(&lines("2 2 F 1 0 []; 2 1 F - 0 []")).expect("a report").summary;
    assert_eq!(partial, "The run breaks 1 rule of Raft, in 2 state lines of 1 node.");
}

#[test]
fn a_run_that_stalls_ends_with_facts() {
    let stall = "1 2 C 1 0 [1]; 1 3 C 1 0 [1]; 2 3 F 1 0 []; 1 3 L 1 0 [1]; 2 4 C 2 0 []";
    let report = check(&lines(&format!("{START}; {stall}"))).expect("a report");
    let last =
        "A commit index last rose at line 9, in term 1. Higher terms: 3, of which 1 had a leader.";
    assert_eq!(report.lines().last().expect("a line"), last);
    let plain = check(&lines(START)).expect("a report").lines();
    assert_eq!(plain.last().expect("a line"), "A commit index last rose at line 9, in term 1.");
    let data = json!(report);
    assert_eq!([&data["higher_terms"], &data["higher_terms_with_leader"]], [3, 1]);
    let ends = data["nodes"].as_array().expect("a list").iter();
    let ends = Vec::from_iter(ends.map(|it| json!([it["line"], it["role"], it["term"]])));
    assert_eq!(json!(ends), json!([[9, "leader", 1], [13, "leader", 3], [14, "candidate", 4]]));
}

#[test]
fn times_and_progress_order_the_findings_of_several_files() {
    let rules = |files: [&str; 2]| {
        let texts = files.map(lines);
        outcome(&check_files(&texts.each_ref().map(|it| it.as_bytes())))
    };
    let falls = "0 5 F ? 0 [] ms=20; 0 4 F ? 0 [] ms=21";
    assert_eq!(
        rules([falls, "1 9 L ? 0 [9] ms=1; 1 9 L ? 0 [] ms=2"]),
        "leader-append-only:2 term-falls:2"
    );
    assert_eq!(rules([falls, "1 9 L ? 0 [9]; 1 9 L ? 0 []"]), "term-falls:2 leader-append-only:2");
    assert_eq!(rules([falls, "1 1 L ? 0 [1]; 1 1 L ? 0 []"]), "leader-append-only:2 term-falls:2");
    assert_eq!(rules([falls, "0 6 L ? 0 []"]), "refused:1");
}
