//! Each note on a stall appears at its guard, and not one step before.

use super::{START, check, check_files, lines};
use serde_json::json;
use synod::check::Answer;
use synod::check::raft::{Input, Logs, NO_NETWORK, Report, Runs};

const FAILED: &str = "--- FAIL: TestAgree (12.00s)\n";

fn report(states: &str, verdict: &str) -> Report {
    check(&(lines(&format!("{START}; {states}")) + verdict)).expect("a report")
}

fn kinds_of(report: &Report) -> String {
    Vec::from_iter(report.stalls.iter().map(|it| it.kind)).join(" ")
}

/// The states continue [`START`]. They get these kinds after a failure, and those without a verdict.
#[track_caller]
fn expect(states: &str, failed: &str, without_verdict: &str) {
    let [after, plain] = [FAILED, ""].map(|verdict| report(states, verdict));
    assert_eq!([kinds_of(&after), kinds_of(&plain)], [failed, without_verdict], "{states}");
    assert_eq!(plain.verdict, Answer::Yes, "{:#?}", plain.lines());
    for verdict in ["PASS\n", "panic: index out of range\n", "apply error: commit index=2\n"] {
        assert_eq!(kinds_of(&report(states, verdict)), "", "{verdict}");
    }
    let words = after.stall_lines().concat();
    assert!(["stuck", "refuse", "cannot"].iter().all(|word| !words.contains(word)), "{words}");
    assert_eq!(words.matches(NO_NETWORK).count(), usize::from(!failed.is_empty()));
}

fn text(states: &str) -> String {
    report(states, FAILED).stalls.swap_remove(0).text
}

/// All three nodes have committed entry 1. The next line is line 12.
const LEVEL: &str = "1 1 F 0 1 [1]; 2 1 F - 1 [1]";
/// Node 2 lacks entry 1, and is out of the leader's term.
const BEHIND: &str = "1 1 F 0 1 [1]";

/// `start`, and then `each` for so many terms from term 2 on. `T` stands for the term.
fn terms(start: &str, count: u32, each: &str) -> String {
    (2..2 + count).fold(start.to_owned(), |all, term| {
        format!("{all}; {}", each.replace('T', &term.to_string()))
    })
}

/// The pattern of a term gets its note after three terms if the test failed, and else after five.
#[track_caller]
fn expect_terms(start: &str, each: &str, kind: &str) {
    expect(&terms(start, 2, each), "no-leader", "");
    expect(&terms(start, 3, each), kind, "");
    expect(&terms(start, 4, each), kind, "");
    expect(&terms(start, 5, each), kind, kind);
}

#[test]
fn a_healthy_end_gets_no_note() {
    expect(LEVEL, "", "");
}

#[test]
fn a_majority_has_an_entry_that_its_leader_has_not_committed() {
    let all = |log: &str| format!("0 1 L 0 1 {log}; 1 1 F 0 1 {log}; 2 1 F - 1 {log}");
    expect(&all("[1,1]"), "not-committed", "");
    expect(&all("[1,1,1]"), "not-committed", "");
    expect(&all("[1,1,1,1]"), "not-committed", "not-committed");
    assert_eq!(
        text(&all("[1,1]")),
        "A majority has entry 2 of term 1. Its leader, node 0, has not committed it. Its commit index is 1 (line 10)."
    );
    // Only the leader has the entries, they are of an earlier term, or the majority is not known.
    expect("0 1 L 0 1 [1,1,1,1]; 1 1 F 0 1 [1]", "follower-behind old-term", "");
    expect("0 1 L 0 1 [1,1,1,1]; 1 1 F 0 1 [1,1]", "not-committed follower-behind old-term", "");
    // A node that is down or a learner does not count, and neither does a guess of the size while a node is missing.
    expect("0 1 L 0 1 [1,1]; 1 1 F 0 1 [1,1]; 1 1 D - 0 []", "old-term", "");
    expect("0 1 L 0 1 [1,1]; 3 1 learner - 1 [1,1]", "follower-behind old-term", "");
    let partial = lines("0 1 L 0 0 [1,1,1]; 1 1 F 2 0 [1,1,1]");
    assert_eq!(kinds_of(&check(&partial).expect("a report")), "");
    let old = "0 2 C 0 1 [1,1]; 1 2 F 0 1 [1,1]; 0 2 L 0 1 [1,1]";
    expect(&format!("{}; {old}", all("[1,1]")), "", "");
    let changing =
        lines(&format!("{START}; {}", all("[1,1,1,1]")).replace("nodes=3", "nodes=changing"));
    assert_eq!(kinds_of(&check(&changing).expect("a report")), "");
}

/// Node 1 leads term 2. Node 0 has kept its entry 2 of term 1.
const PARTED: &str =
    "0 1 L 0 1 [1,1]; 1 2 C 1 1 [1]; 2 2 F 1 0 []; 1 2 L 1 1 [1,2]; 0 2 F - 1 [1,1]";

#[test]
fn a_follower_has_another_entry() {
    expect(PARTED, "follower-differs follower-behind", "");
    let committed = format!("{PARTED}; 2 2 F 1 2 [1,2]; 1 2 L 1 2 [1,2]");
    expect(&committed, "follower-differs", "follower-differs");
    assert_eq!(
        text(&committed),
        "Node 0 last printed at line 14, as a follower in the leader's term. Its entry 2 has term 1; the leader's has term 2 (line 16)."
    );
    // It is down, or it has left the leader's term.
    expect(&format!("{committed}; 0 2 D - 0 []"), "", "");
    expect(&format!("{committed}; 0 3 C 0 1 [1,1]"), "", "");
}

#[test]
fn a_follower_lacks_entries() {
    let two =
        |commit: u32, log: &str| format!("{LEVEL}; 0 1 L 0 {commit} {log}; 1 1 F 0 {commit} {log}");
    expect(&two(3, "[1,1,1]"), "follower-behind", "");
    expect(&two(4, "[1,1,1,1]"), "follower-behind", "follower-behind");
    expect(&two(4, "[] snapshot=4"), "follower-behind", "follower-behind");
    assert_eq!(
        text(&format!("{LEVEL}; 0 1 L 0 1 [1,1]")),
        "Node 2 last printed at line 11, as a follower in the leader's term. Its log ends at entry 1; the leader's at 2 (line 12). \
         It is similar for node 1 (line 10)."
    );
    // The node may have left the cluster.
    let changing =
        lines(&format!("{START}; {}", two(4, "[1,1,1,1]")).replace("nodes=3", "nodes=changing"));
    assert_eq!(kinds_of(&check(&changing).expect("a report")), "");
}

#[test]
fn a_follower_lacks_only_the_commit_index_or_has_not_applied() {
    expect("2 1 F - 1 [1]", "commit-behind", "");
    assert_eq!(
        text("2 1 F - 1 [1]"),
        "Node 1 has entry 1, which the leader has committed (line 9). Its commit index is 0 (line 8)."
    );
    expect(&format!("{BEHIND}; 2 1 F - 0 []"), "follower-behind", "");
    expect(&format!("{LEVEL} applied=0"), "not-applied", "");
    expect(&format!("{LEVEL} applied=1"), "", "");
}

#[test]
fn a_leader_that_a_majority_has_left_is_not_compared() {
    let uncommitted = "0 1 L 0 1 [1,1]; 1 1 F 0 1 [1,1]; 2 2 F - 0 []";
    expect(uncommitted, "not-committed", "");
    let left = format!("{uncommitted}; 1 2 F - 1 [1,1]");
    expect(&left, "no-leader", "");
    assert_eq!(
        text(&left),
        "No node leads at the end, except node 0 in the old term 1 (line 10). The last state is at line 13."
    );
    assert_eq!(text("0 1 F 0 1 [1]"), "No node leads at the end. The last state is at line 10.");
}

#[test]
fn a_majority_votes_for_a_candidate_that_does_not_lead() {
    // Node 0 prints no vote either, but these terms count for nothing else.
    let each = "1 T C 1 1 [1]; 2 T F 1 1 [1]; 0 T F - 1 [1]";
    expect_terms(LEVEL, each, "votes-not-counted");
    expect_terms(LEVEL, &format!("{each}; 2 T F - 1 [1]"), "votes-not-counted");
    // Term 1 was won with a bare majority, so the lines decide no cause.
    assert_eq!(report(&terms(LEVEL, 3, each), FAILED).stalls[0].cause, "");
    assert_eq!(
        text(&terms(LEVEL, 3, each)),
        "In 3 terms a majority printed votes for one candidate, and it did not lead. The last of them is term 4 (line 18)."
    );
}

#[test]
fn a_node_keeps_its_old_vote() {
    expect_terms(LEVEL, "2 T C 2 1 [1]; 1 T F 0 1 [1]", "old-vote");
    // Node 3 may have stood, in lines that are missing.
    let partial = lines(&terms("1 1 F 3 0 [] nodes=3", 5, "2 T C 2 0 []; 1 T F 3 0 []"));
    assert_eq!(kinds_of(&check(&partial).expect("a report")), "");
}

#[test]
fn a_node_gives_no_vote_to_a_log_that_is_up_to_date() {
    expect_terms(LEVEL, "2 T C 2 1 [1]; 1 T F - 1 [1]", "no-vote");
    expect(&terms(LEVEL, 5, "2 T C ? 1 [1]; 1 T F ? 1 [1]"), "no-leader", "");
    expect(&terms(LEVEL, 5, "2 T C - 1 [1]"), "", "");
    // An entry shows that term 4 had a leader.
    let hidden = terms(LEVEL, 3, "2 T C 2 1 [1]; 1 T F - 1 [1]") + "; 0 4 F ? 1 [1,4]";
    expect(&hidden, "no-leader", "");
    expect(&terms(LEVEL, 5, "2 T C 2 1 [] snapshot=1; 1 T F - 1 [1]"), "no-leader", "");
}

#[test]
fn the_node_with_the_best_log_never_stands() {
    let each = "2 T C 2 0 []; 1 T F - 1 [1]";
    expect_terms(BEHIND, each, "never-stands");
    expect_terms(BEHIND, "2 T C ? 0 []; 1 T F ? 1 [1]", "never-stands");
    assert!(
        text(&terms(BEHIND, 3, each))
            .starts_with("Node 1 entered 3 terms, and never stood in them.")
    );
    expect(&terms(BEHIND, 5, &format!("{each} snapshot=1").replace("[1]", "[]")), "no-leader", "");
    let learner = report(&terms(BEHIND, 5, "2 T C 2 0 []; 1 T learner - 1 [1]"), FAILED);
    assert_eq!(kinds_of(&learner), "no-leader");
    // A node that is cut off stands alone, and the leader goes on.
    expect(&terms(BEHIND, 9, "2 T C 2 0 []"), "", "");
}

#[test]
fn votes_are_split_only_if_the_candidates_are_in_step() {
    let (one, other) = ("1 T C 1 1 [1]", "2 T C 2 1 [1]");
    let both = format!("{one}; {other}");
    expect_terms(LEVEL, &both, "split-votes");
    expect(&format!("{}; 1 7 C 1 1 [1]", terms(LEVEL, 5, &both)), "split-votes", "split-votes");
    expect(&terms(&terms(LEVEL, 5, one), 5, other), "no-leader", "");
    expect(&terms(LEVEL, 5, "1 T C ? 1 [1]; 2 T C ? 1 [1]"), "no-leader", "");
    expect(
        &terms(LEVEL, 5, &format!("{both}; 0 T F 1 1 [1]")),
        "votes-not-counted",
        "votes-not-counted",
    );
    expect(&format!("{}; 0 7 F 1 1 [1]", terms(LEVEL, 6, &both)), "no-leader", "");
    // The order between files is not known.
    let files = [terms("1 0 F - 0 [] nodes=3", 5, one), terms("2 0 F - 0 []", 5, other)]
        .map(|it| lines(&it));
    assert_eq!(
        kinds_of(&check_files(&files.each_ref().map(|it| it.as_bytes())).expect("a report")),
        ""
    );
}

#[test]
fn elections_before_the_end_get_no_note() {
    let lost = terms(LEVEL, 5, "2 T C 2 1 [1]; 1 T F - 1 [1]");
    expect(&format!("{lost}; 1 9 C 1 1 [1]; 2 9 F 1 1 [1]; 1 9 L 1 1 [1]"), "", "");
    expect(&format!("{lost}; 1 6 F - 1 [1] boot=2"), "no-leader", "");
    let alone =
        |last| (7..=last).fold(lost.clone(), |all, term| format!("{all}; 2 {term} C 2 1 [1]"));
    expect(&alone(12), "no-vote", "no-vote");
    expect(&alone(13), "no-leader", "");
}

#[test]
fn leaders_come_and_go_without_a_commit() {
    let each = "1 T C 1 1 [1]; 2 T F 1 1 [1]; 1 T L 1 1 [1]";
    expect(&terms(LEVEL, 4, each), "", "");
    expect(&terms(LEVEL, 5, each), "leaders-change", "");
    expect(&format!("{}; 1 6 L 1 1 [1,6]", terms(LEVEL, 5, each)), "follower-behind", "");
    assert_eq!(
        text(&terms(LEVEL, 5, each)),
        "Since the last commit (line 9), 5 terms had a leader. The last of them is term 6 (line 26)."
    );
}

#[test]
fn a_node_stays_in_an_old_term() {
    let later = format!("{LEVEL}; 1 8 C 1 1 [1]; 2 8 F 1 1 [1]; 1 8 L 1 1 [1,8]; 2 8 F 1 1 [1,8]");
    expect(&later, "not-committed", "");
    let committed = format!("{later}; 1 8 L 1 2 [1,8]; 2 8 F 1 2 [1,8]");
    expect(&committed, "old-term", "");
    expect(&format!("{committed}; 0 1 D - 0 []"), "", "");
    let fact = "Node 0 last printed at line 9, as a leader in term 1. Node 1 has committed entry 2 in term 8 (line 16).";
    assert_eq!(text(&committed), fact);

    // A finding hides neither that nor the last states, also among several runs.
    let log = lines(&format!("{START}; {committed}; 2 8 F 1 2 [1]; 2 8 F 1 2 [1,8]")) + FAILED;
    let runs = Runs::check(&[Input::of_bytes("a.log".to_owned(), log.as_bytes())], &|_| ());
    let said = Runs::paragraphs(&runs.ranked())[0].1.concat();
    assert!(
        ["cuts-committed", fact, "The last state of each node"].iter().all(|it| said.contains(it)),
        "{said}"
    );
}

#[test]
fn votes_are_split_also_if_the_term_rises_before_the_vote() {
    let each = "1 T C 2 1 [1]; 2 T C 2 1 [1]; 1 T C 1 1 [1]; 1 T F 2 1 [1]";
    let found = report(&terms("1 1 F 2 1 [1]; 2 1 F 2 1 [1]", 3, each), FAILED);
    assert_eq!(kinds_of(&found), "split-votes");
}

#[test]
fn split_votes_come_last() {
    let each = "1 T C 1 1 [1]; 2 T C 2 1 [1]; 0 T F - 1 [1]";
    expect(&terms(LEVEL, 5, each), "no-vote split-votes", "no-vote split-votes");
}

#[test]
fn a_run_with_an_unread_line_has_no_known_end() {
    let states = format!("{LEVEL}; 2 2 C 2 1 [1]; 2 1 F - 1 [1]; 0 1 F 0 1 [1]");
    assert_eq!(kinds_of(&report(&states, FAILED)), "no-leader");
    let unread = lines("0 3 boss 0 1 [1]") + FAILED;
    assert_eq!(kinds_of(&report(&states, &unread)), "");
}

#[test]
fn the_json_and_the_recording_point_at_the_line() {
    let log = lines(&format!("{START}; {PARTED}; 2 2 F 1 2 [1,2]; 1 2 L 1 2 [1,2]"));
    let logs = Logs::read([("a.log".to_owned(), log.as_bytes())]).expect("a run");
    let found = logs.run.check();
    let stall = &json!(found)["stalls"][0];
    let place = ["kind", "file", "line", "node", "entry"].map(|key| &stall[key]);
    assert_eq!(json!(place), json!(["follower-differs", "a.log", 14, "0", 2]));
    let raft = &logs.recording(&found)["whole"]["raft"];
    let state = raft["stalls"][0]["state"].as_u64().expect("an index") as usize;
    assert_eq!(
        [&raft["states"][state][1], &raft["stalls"][0]["headline"]],
        [&json!("line 14"), &stall["text"]]
    );
    assert!(json!(report(LEVEL, "")).get("stalls").is_none());
}
