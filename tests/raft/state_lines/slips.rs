//! Lines that show a slip in the printing are refused with that cause. A bug that only looks like one is still found.

use super::{START, check, lines, outcome};
use serde_json::{Value, json};

/// A correct run with three leaders, each of which commits so many entries.
fn run(entries: usize) -> Vec<Value> {
    let mut states = vec!["0 0 F - 0 [] nodes=3; 1 0 F - 0 []; 2 0 F - 0 []".to_owned()];
    let mut log = Vec::new();
    for term in [1, 5, 11] {
        let mut all = |role: &str, commit: usize, log: &[usize]| {
            let leader = term % 3;
            states.extend([(leader, role), ((leader + 1) % 3, "F"), ((leader + 2) % 3, "F")].map(
                |(node, role)| format!("{node} {term} {role} {leader} {commit} {}", json!(log)),
            ));
        };
        all("C", log.len(), &log);
        for _ in 0..entries {
            log.push(term);
            all("L", log.len() - 1, &log);
            all("L", log.len(), &log);
        }
    }
    lines(&states.join(";")).lines().map(|line| line.parse().expect("JSON")).collect()
}

fn text(states: &[Value]) -> String {
    states.iter().map(|state| format!("{state}\n")).collect()
}

fn with(mut states: Vec<Value>, key: &str, value: impl Fn(usize, &Value) -> Value) -> Vec<Value> {
    states.iter_mut().enumerate().for_each(|(at, state)| state[key] = value(at, state));
    states
}

#[track_caller]
fn expect_refusal(text: &str, cause: &str) {
    let refusal = check(text).map(|report| report.lines()).expect_err(cause);
    assert!(refusal.problem.contains(cause), "{refusal}");
}

#[test]
fn a_log_with_other_items_is_refused() {
    let printed = |entries, item: fn(usize, &Value) -> Value| {
        let log = |_, state: &Value| {
            (1..)
                .zip(state["log"].as_array().expect("a list"))
                .map(|(at, it)| item(at, it))
                .collect()
        };
        text(&with(run(entries), "log", log))
    };
    for entries in [1, 5] {
        expect_refusal(&printed(entries, |index, term| json!([index, term])), "second place");
        expect_refusal(&printed(entries, |index, term| json!([100 + index, term])), "second place");
        assert_eq!(outcome(&check(&printed(entries, |index, term| json!([term, index])))), "ok");
        assert_eq!(outcome(&check(&printed(entries, |_, term| json!([term, term])))), "ok");
    }
    expect_refusal(&printed(5, |index, _| json!(index)), "no node gets beyond term 11");
    let backwards =
        |_, it: &Value| it["log"].as_array().expect("a list").iter().rev().cloned().collect();
    expect_refusal(&text(&with(run(2), "log", backwards)), "grows at its start");
    let changed = lines(&format!("{START}; 0 1 L 0 1 [1,1]; 0 1 L 0 1 [1,2]"));
    assert_eq!(outcome(&check(&changed)), "leader-append-only:11");
}

#[test]
fn roles_in_another_order_are_refused() {
    let names = ["follower", "candidate", "leader"];
    for order in [[0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        let role = |_, state: &Value| {
            json!(names[order[names.iter().position(|it| state["role"] == *it).expect("a role")]])
        };
        let cause = if order[1] == 1 { "starts as `leader`" } else { "none does as `candidate`" };
        expect_refusal(&text(&with(run(2), "role", role)), cause);
    }
    // These nodes really start as leaders.
    assert_eq!(outcome(&check(&lines("0 0 L - 0 []; 1 0 L - 0 []"))), "election-safety:2");
}

#[test]
fn lines_in_another_order_are_refused() {
    let timed = || with(run(2), "ms", |at, _| json!(at));
    let reversed = |states: Vec<Value>| text(&Vec::from_iter(states.into_iter().rev()));
    expect_refusal(&reversed(timed()), "`ms` falls");
    expect_refusal(&reversed(run(2)), "newest line");
    let mut swapped = timed();
    swapped.swap(9, 12);
    expect_refusal(&text(&swapped), "`ms` falls");
    let log = text(&run(6));
    let mut sorted = Vec::from_iter(log.lines());
    sorted.sort_unstable();
    expect_refusal(&sorted.join("\n"), "sorted");
}

#[test]
fn odd_clocks_are_no_slip() {
    let clocks: [fn(usize, &Value) -> Value; 5] = [
        |at, _| json!(at % 7),
        |at, _| json!(at % 20),
        |at, _| json!(1_000 - at),
        |at, state| json!(at as u64 + 1_000 * state["node"].as_u64().expect("a number")),
        |_, _| json!(0),
    ];
    for clock in clocks {
        assert_eq!(outcome(&check(&text(&with(run(2), "ms", clock)))), "ok");
        let mut bad = run(2);
        bad.push(bad[bad.len() - 1].clone());
        bad.last_mut().expect("a state")["term"] = json!(5);
        let found = outcome(&check(&text(&with(bad, "ms", clock))));
        assert!(found.contains("term-falls:49"), "{found}");
    }
    let restart = format!("{START}; 0 1 L 0 1 [1] ms=900; 0 1 F - 0 [1] boot=2 ms=1");
    assert_eq!(outcome(&check(&lines(&restart))), "restart-loses:11");
}

#[test]
fn a_restart_or_a_snapshot_that_is_printed_wrongly_is_refused() {
    expect_refusal(&text(&with(run(1), "boot", |at, _| json!(at))), "new on each line");
    let cases = [
        ("2 2 C 2 0 [] boot_id=1; 2 1 F - 0 [] boot_id=2", "no `boot`, and `boot_id` changes"),
        ("0 1 L 0 1 [] lastIncludedIndex=1", "no `snapshot`, and `lastIncludedIndex` changes"),
        ("0 1 L 0 1 [] snapshot=1; 0 1 L 0 1 []", "`snapshot` was 1"),
    ];
    for (more, cause) in cases {
        expect_refusal(&lines(&format!("{START}; {more}")), cause);
    }
    let same = format!("{START}; 2 2 C 2 0 [] boot_id=1; 2 1 F - 0 [] boot_id=1");
    assert_eq!(outcome(&check(&lines(&same))), "term-falls:11");
}
