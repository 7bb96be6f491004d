use super::super::Workload::{self, *};
use super::super::{Test, history::History};

const REFUSED: &str = ":fail, :error [:temporarily-unavailable nil]";
const SILENT: &str = ":info, :error :net-timeout";
const MISMATCH: &str = ":fail, :error [:precondition-failed nil]";
const CONFLICT: &str = ":fail, :error [:txn-conflict nil]";

/// A request as a test's program sees it.
struct Asked {
    second: u64,
    number: u64,
    node: u64,
    is_read: bool,
}

/// Three nodes get ten requests a second, and `fails` decides their ends. A partition lasts for each pair of seconds.
fn stall(
    workload: Workload,
    seconds: u64,
    partitions: &[(u64, u64)],
    fails: impl Fn(Asked) -> Option<&'static str>,
) -> String {
    let calls = match workload {
        LinKv => [":cas, :value [0 [1 2]]", ":read, :value [0 nil]"],
        TxnListAppend => [":txn, :value [[:append 0 1]]", ":txn, :value [[:r 0 nil]]"],
        Broadcast => [":broadcast, :value 1", ":read, :value nil"],
        Kafka => [":send, :value [[:send 0 [0 1]]]", ":poll, :value [[:poll {}]]"],
        Echo => [":echo, :value 1"; 2],
        UniqueIds => [":generate, :value 1"; 2],
        _ => [":add, :value 1", ":read, :value nil"],
    };
    let mut text = String::new();
    for number in 0..10 * seconds {
        let (time, node, is_read) = (number * 100_000_000, number % 3, number % 2 == 1);
        for &(start, end) in partitions {
            for (_, step) in
                [(start, "start"), (end, "stop")].iter().filter(|it| 10 * it.0 == number)
            {
                text += &format!(
                    "{{:time {time}, :type :info, :process :nemesis, :f :{step}-partition, :value nil}}\n"
                );
            }
        }
        let end = fails(Asked { second: number / 10, number, node, is_read }).unwrap_or(":ok");
        let call = calls[usize::from(is_read)];
        for (time, kind) in [(time, ":invoke"), (time + 1_000_000, end)] {
            text += &format!("{{:time {time}, :type {kind}, :process {node}, :f {call}}}\n");
        }
    }
    let nodes = ["n0", "n1", "n2"].map(String::from).into();
    let test = Test { nodes, concurrency: 3, ..Test::new(workload) };
    let history = History::read(&text, &test).expect("a history");
    super::check(&history).map(|problem| problem.text).unwrap_or_default()
}

#[test]
fn a_dead_cluster_is_named_with_its_last_success() {
    for workload in [Echo, UniqueIds, Broadcast, GSet, GCounter, LinKv, TxnListAppend, Kafka] {
        for end in [REFUSED, SILENT, CONFLICT] {
            assert_eq!(
                stall(workload, 60, &[], |it| (it.second >= 3).then_some(end)),
                "No request succeeded after 2.901 s, in 56 s without a fault."
            );
        }
    }
    assert!(stall(LinKv, 4, &[], |it| (it.second >= 1).then_some(REFUSED)).contains("after 0.9"));
    // A service's error that a counter passes on is no result.
    assert!(
        stall(GCounter, 20, &[], |it| (it.second >= 3).then_some(MISMATCH)).contains("request")
    );
}

#[test]
fn a_stall_can_end_and_can_concern_one_kind_or_one_node() {
    let starts = |workload, start: &str, fails: fn(Asked) -> bool, end| {
        let text = stall(workload, 60, &[], |it| fails(it).then_some(end));
        assert!(text.starts_with(&format!("No {start}")), "{start}: {text}");
    };
    starts(LinKv, "request succeeded before 50.0", |it| it.second < 50, REFUSED);
    starts(
        LinKv,
        "request succeeded between 4.901 s and 40.0",
        |it| (5..40).contains(&it.second),
        SILENT,
    );
    starts(LinKv, "cas succeeded after 2.8", |it| it.second >= 3 && !it.is_read, REFUSED);
    starts(TxnListAppend, "transaction that writes succeeded at all", |it| !it.is_read, CONFLICT);
    starts(LinKv, "request on n1 succeeded after", |it| it.second >= 3 && it.node == 1, REFUSED);
    starts(LinKv, "request on n1 succeeded at all", |it| it.node == 1, REFUSED);
    starts(Broadcast, "request on n1 succeeded at all", |it| it.node > 0, SILENT);
}

#[test]
fn only_the_time_without_faults_counts() {
    let dead = |until, partitions: &[_]| {
        stall(LinKv, 60, partitions, |it| (3..until).contains(&it.second).then_some(REFUSED))
    };
    assert_eq!(dead(60, &[(3, 99)]), "");
    assert_eq!(dead(60, &[(3, 52)]), "");
    assert_eq!(dead(38, &[(3, 30)]), "");
    assert!(dead(60, &[(3, 30)]).ends_with("after 2.901 s, in 29 s without a fault."));
    let many = Vec::from_iter((0..30).map(|number| (2 * number, 2 * number + 1)));
    assert!(dead(60, &many).contains("in 28 s without"));
}

#[test]
fn elections_followers_results_and_bad_luck_are_no_stalls() {
    let none = |workload, fails: fn(Asked) -> bool, end| {
        assert_eq!(stall(workload, 60, &[], |it| fails(it).then_some(end)), "");
    };
    none(LinKv, |it| it.second < 8 || it.second > 56, REFUSED);
    none(LinKv, |it| it.node != it.second / 25, REFUSED);
    none(LinKv, |it| it.second >= 3 && !it.is_read, MISMATCH);
    none(TxnListAppend, |it| !it.is_read && it.number % 110 != 0, CONFLICT);
    none(Echo, |it| it.number == 599, SILENT);
}
