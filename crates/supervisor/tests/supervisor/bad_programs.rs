//! Each kind of bad program ends with its own event.

use crate::common::{build_c, events, modes, next_line, one_node};
use std::{os::unix::process::ExitStatusExt, sync::LazyLock, time::Duration};
use synod_supervisor::{Cluster, EventKind, Flood, Limits, Program, Time};

fn start(time: Time, behaviour: &str, limits: Limits) -> Cluster {
    static PROGRAM: LazyLock<String> = LazyLock::new(|| build_c("misbehave"));
    one_node(time, Program::new(&*PROGRAM, [behaviour]), limits)
}

fn end_of(time: Time, behaviour: &str, limits: Limits) -> EventKind {
    let mut cluster = start(time, behaviour, limits);
    cluster.expect_output(0);
    let end =
        events(&mut cluster).find(|it| !matches!(it, EventKind::Output(_) | EventKind::Log(_)));
    end.unwrap_or_else(|| panic!("{behaviour} did not end in {time:?}"))
}

#[test]
fn an_exit_comes_after_the_last_log_line() {
    for time in modes() {
        for (behaviour, expected) in [("exit", (Some(3), None)), ("abort", (None, Some(6)))] {
            let last: Vec<_> =
                events(&mut start(time, behaviour, Limits::default())).take(2).collect();
            let [EventKind::Log(line), EventKind::Exit(status)] = &last[..] else {
                panic!("{last:?}")
            };
            assert_eq!(
                (&line[..], (status.code(), status.signal())),
                (&b"last words"[..], expected)
            );
        }
    }
}

#[test]
fn endless_loops_are_spinning() {
    let limits = Limits { spin: Duration::from_millis(50), ..Limits::default() };
    for time in modes() {
        for behaviour in ["spin", "spin-beside-thread", "watch-clock"] {
            assert_eq!(end_of(time, behaviour, limits), EventKind::Spinning, "{behaviour}");
        }
    }
}

#[test]
fn a_node_may_wait_in_a_busy_loop() {
    for time in modes() {
        let limits = Limits { spin: Duration::from_millis(300), ..Limits::default() };
        let mut cluster = start(time, "busy-wait", limits);
        for _ in 0..2 {
            assert_eq!(cluster.advance(cluster.now() + 3 * limits.spin).unwrap(), None);
            cluster.send(0, "request");
            cluster.expect_output(0);
            assert_eq!(next_line(&mut cluster), "answer");
        }
        assert!(cluster.why_not_repeatable().is_some());
    }
}

#[test]
fn a_node_that_polls_skips_its_idle_time_and_answers_at_once() {
    for time in modes().filter(|time| *time != Time::Real) {
        let mut cluster = start(time, "poll", Limits::default());
        for turns_max in [700, 100] {
            assert_eq!(cluster.advance(cluster.now() + Duration::from_secs(2)).unwrap(), None);
            let asked = cluster.now();
            cluster.send(0, "request");
            let turns: u64 = next_line(&mut cluster).parse().unwrap();
            assert!(turns < turns_max, "{turns} turns");
            assert!(cluster.now() - asked < Duration::from_millis(1), "in virtual time");
        }
        assert!(cluster.has_polled() && cluster.why_not_repeatable().is_none());
    }
}

#[test]
fn floods_are_named() {
    let limits = Limits { line_bytes: 10_000, burst_bytes: 100_000, ..Limits::default() };
    for time in modes() {
        assert_eq!(end_of(time, "flood", limits), EventKind::Flood(Flood::Output));
        assert_eq!(end_of(time, "flood-log", limits), EventKind::Flood(Flood::Log));
        assert_eq!(end_of(time, "long-line", limits), EventKind::Flood(Flood::LongLine));
        if time != Time::Real {
            assert_eq!(end_of(time, "threads", limits), EventKind::Flood(Flood::Threads));
        }
    }
}

#[test]
fn growth_ends_at_the_limit() {
    let limits = Limits { memory_bytes: 20 << 20, ..Limits::default() };
    for time in modes() {
        let end = end_of(time, "grow", limits);
        assert!(
            matches!(end, EventKind::Memory { bytes } if bytes > limits.memory_bytes),
            "{end:?}"
        );
    }
}
