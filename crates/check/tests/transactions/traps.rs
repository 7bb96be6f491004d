//! Small histories on which a checker easily goes wrong.

use crate::{assert_excerpts, forbidden, history, judge};

const UNCOMMITTED: &str = "read-uncommitted";
const COMMITTED: &str = "read-committed";
const SNAPSHOT: &str = "snapshot-isolation";
const SERIAL: &str = "serializable";
const SESSION: &str = "strong-session-serializable";
const STRICT: &str = "strict-serializable";

/// Checks exactly which anomalies a level forbids in a history.
#[track_caller]
fn check(short: &str, level: &str, expected: &str) {
    let found = judge(&history(short), level);
    assert_eq!(forbidden(&found).join(" "), expected, "{short} at {level}");
    assert_excerpts(short, &found, level);
}

#[test]
fn nil_is_the_empty_list_only_in_an_ok() {
    check("x+1 y+1 | x?[1] y?nil", SERIAL, "G-single-item");
    check("x+1; info x?nil y+1; y?[1]", STRICT, "");
}

#[test]
fn an_info_that_was_seen_has_all_its_writes() {
    check("info x+1 y+1 | x?[1] y?[]", SERIAL, "G-single-item");
    check("info x=1 y=1 | x?1 y?nil", SERIAL, "G-single-item");
    check("info x+1 y+1; x?[] y?[]", STRICT, "");
}

#[test]
fn an_info_may_commit_after_its_end_but_not_before_its_call() {
    check("p0 info x+1; p0 x?[]; x?[1]", STRICT, "");
    check("open x+1; x?[]; x?[1]", STRICT, "");
    check("x=1; p0 info x=2; p0 x?1; x?2", STRICT, "");
    check("x?[1]; info x+1", STRICT, "G1c-realtime");
}

#[test]
fn a_failed_transaction_is_no_evidence() {
    check("x+1; fail x?[7] x+2; x?[1]", STRICT, "");
}

#[test]
fn the_order_of_a_process_continues_across_a_failure() {
    check("p0 x+1; p0 fail y+1; p0 x?[]", SESSION, "G-single-item-process");
    check("p0 x+1; p0 info y+1; p0 x?[]; y?[1]", SESSION, "G-single-item-process");
}

#[test]
fn only_an_intermediate_read_depends_on_the_last_element() {
    check("fail x+1; x+2; x?[1,2]", COMMITTED, "G1a dirty-update");
    check("x+2; x?[1,2]", UNCOMMITTED, "garbage-read");
    check("x+1; x?[1,1]", UNCOMMITTED, "duplicate-elements");
    check("x+1 x+2; x?[1,2]", STRICT, "");
    check("x+1 x+2 | x?[1]", COMMITTED, "G1b");
    check("x=1 x=2 | x?1", COMMITTED, "G1b");
}

#[test]
fn a_transaction_reads_its_earlier_writes_and_not_its_later_ones() {
    check("x?nil x+1 x?[1] x+2 x?[1,2]", STRICT, "");
    check("x=1 x?1 x=2", STRICT, "");
    check("x?[1] x+1", COMMITTED, "future-read");
    check("x?1 x=1", COMMITTED, "future-read");
    check("x+1 x?[]", "repeatable-read", "internal");
}

#[test]
fn values_belong_to_one_key_and_zero_is_a_value() {
    check("x+0; y+0; x?[0] y?[0]", STRICT, "");
    check("x=0; y?0", UNCOMMITTED, "garbage-read");
}

#[test]
fn unread_appends_follow_the_longest_read_in_any_order() {
    check("x+1 y?[1] | x+2 y+1", STRICT, "");
    check("x+1; x+2; x?[2]", "strong-read-uncommitted", "G0-realtime");
    check("x+1 | x+2 | x+3 | x?[] x+4 | x+5 | x+6 | x+7", STRICT, "");
}

#[test]
fn each_read_is_compared_with_the_longest() {
    check("x+1 | x+2 | x?[1,2] | x?[2,1]", COMMITTED, "incompatible-order");
    check("x+1 | x+2 | x?[2] | x?[1,2]", COMMITTED, "incompatible-order");
}

#[test]
fn the_appends_of_one_transaction_keep_their_order() {
    check("x+1 x+2; x+3; x?[2,1,3]", COMMITTED, "incompatible-order");
    check("x+1 x+2 x+3; x?[1,3]", COMMITTED, "incompatible-order");
}

#[test]
fn a_lost_update_violates_snapshot_isolation_without_a_forbidden_cycle() {
    check("x?[] x+1 | x?nil x+2", SNAPSHOT, "lost-update");
    check("x=0; x?0 x=1 | x?0 x=2", SNAPSHOT, "lost-update");
}

#[test]
fn snapshot_isolation_forbids_a_long_fork() {
    check("x+1 | y+1 | x?[1] y?[] | x?[] y?[1]", SNAPSHOT, "G-nonadjacent-item");
}

#[test]
fn the_last_edge_is_next_to_the_first() {
    check("x?[] z+1 | x+1 y+1 | y?[1] z?[]", SNAPSHOT, "");
    check("x?[] z+1 | x+1 y+1 | y?[1] z?[]", SERIAL, "G2-item");
}

#[test]
fn a_process_edge_keeps_two_rw_edges_apart() {
    check(
        "p0 x+1 | p1 y+1; p0 y?[] | p1 x?[]",
        "strong-session-snapshot-isolation",
        "G-nonadjacent-item-process",
    );
}

#[test]
fn parallel_edges_all_count() {
    check("x?[] y+1 z+1 | x+1 y?[] z?[1]", SNAPSHOT, "G-single-item");
}

#[test]
fn an_allowed_cycle_hides_no_forbidden_one() {
    check("x?[] y+1 a+1 c+1 | x+1 y?[] | a?[1] b+1 | b?[1] c?[]", SNAPSHOT, "G-single-item");
    check("x?[] y+1 | x+1 y?[]; x?[]", "strong-snapshot-isolation", "G-single-item-realtime");
}

#[test]
fn a_read_only_transaction_closes_a_cycle() {
    check("x?[] y?[] x+1 | y+1", SERIAL, "");
    check("x?[] y?[] x+1 | y+1 | x?[] y?[1]", SERIAL, "G2-item");
}

#[test]
fn serializable_allows_stale_reads() {
    check("p0 x+1; p0 x?[]", SERIAL, "");
}

#[test]
fn overlapping_transactions_have_no_order() {
    check("x?[1] | x+1 | x?[]", STRICT, "");
}

#[test]
fn real_time_links_each_transaction_that_has_ended() {
    check("x+1 | y+1 | z+1; a+1 | x?[]", STRICT, "G-single-item-realtime");
}

#[test]
fn a_register_uses_only_the_sources_that_the_level_implies() {
    check("x=1 | x=2; x?1", STRICT, "");
    check("x?2 x=1 | x?1 x=2", UNCOMMITTED, "");
    check("x?2 x=1 | x?1 x=2", COMMITTED, "G1c cyclic-versions");
    check("p0 x=1; p0 x=2; p0 x?1", "serializable,strong-read-committed", "");
    check("p0 x=1; p0 x=2; p0 x?1", SESSION, "cyclic-versions");
    check("x=1; x=2; x?1", SESSION, "");
    check("x=1; x=2; x?1", STRICT, "cyclic-versions");
    check("x=1 y=1; x?1 y=2 | y?1 x=2", SERIAL, "G2-item");
    check("x=1; y=1; x?1 y=2 | y?1 x=2", SESSION, "");
    check("x=1; y=1; x?1 y=2 | y?1 x=2", STRICT, "G2-item");
}

#[test]
fn a_snapshot_has_all_writes_of_a_transaction_or_none() {
    let halves = "x=1 y=1 | x=2 y=2 | x?1 y?2";
    for level in [SNAPSHOT, "repeatable-read", SERIAL] {
        check(halves, level, "G0");
    }
    assert_eq!(judge(&history(halves), SERIAL).anomalies[0].common_name, "fractured read");
    check(halves, COMMITTED, "");
    check("x=1 y=1; x=2 y=2; x?1 y?1", SERIAL, "");
    check("x=1 y=1 | x=2 | x?2 y?1", STRICT, "");
    check("x=1 y=1 | x?1 y?1 x=2 y=2 | x?2 y?1", SNAPSHOT, "G-single-item");
}

#[test]
fn read_committed_allows_lost_updates_and_reads_that_change() {
    check("x?[] x+1 | x?[] x+2 | x?[1] x?[1,2]", COMMITTED, "");
}

#[test]
fn repeatable_read_forbids_write_skew() {
    check("x?[] y+1 | y?[] x+1", SNAPSHOT, "");
    check("x?[] y+1 | y?[] x+1", "repeatable-read", "G2-item");
}

#[test]
fn real_time_is_the_order_of_lines_unless_logs_were_joined() {
    let edn = history("x+1; x?[]");
    let with_times = |times: [u32; 4]| {
        let timed = edn.lines().zip(times);
        let timed = timed.map(|(line, time)| line.replace('}', &format!(", :time {time}}}\n")));
        judge(&timed.collect::<String>(), STRICT)
    };
    assert_eq!(forbidden(&with_times([100, 200, 199, 300])), ["G-single-item-realtime"]);
    assert_eq!(with_times([30, 40, 10, 20]).summary, "not judged");
}
