//! The evidence for a violation: the few operations that prove it, and the faults and nodes around them.
#![cfg(not(target_arch = "wasm32"))]

mod faults;
mod losses;
mod store;

use fastrand::Rng;
use store::{Calls, Shape, Store};
use synod_check::{Answer, CheckOptions, Examination, Kind, Limits};
use synod_check::{examine_file, is_linearizable};

fn examined(text: &str) -> Examination {
    let options = CheckOptions { linearizable_only: true, ..CheckOptions::default() };
    let examined = examine_file(text.as_bytes().into(), &options);
    examined.unwrap_or_else(|invalid| panic!("{invalid}\n{text}"))
}

/// Whether a history is invalid if only the operations in `kept` have their results.
fn stays_invalid(kind: Kind, mut calls: Calls, kept: &[usize]) -> bool {
    let is_query = |verb| matches!(verb, "read" | "get" | "generate" | "echo");
    for (_, call) in calls.iter_mut().enumerate().filter(|(place, _)| !kept.contains(place)) {
        match call.op.1 {
            verb if is_query(verb) => call.returned = None,
            "write" | "put" | "append" | "add" => {}
            _ => call.returned.iter_mut().for_each(|(_, result)| *result = None),
        }
    }
    // What no queue allows, a FIFO queue does not allow either. That search is far shorter.
    let is_invalid =
        |kind| is_linearizable(&Store(kind), &calls, Limits::steps(5_000_000)) == Some(false);
    // A file cannot say that an update has returned without a result.
    match calls.iter().any(|call| matches!(call.returned, Some((_, None)))) {
        true => kind == Kind::FifoQueue && is_invalid(Kind::Queue) || is_invalid(kind),
        false => examined(&store::text(kind, &calls)).verdict == Answer::No,
    }
}

/// The size of the excerpt for each planted violation, sorted. A violation without an excerpt counts as `usize::MAX`.
fn sizes(shape: Shape, seeds: u64) -> Vec<usize> {
    let mut sizes = Vec::new();
    for seed in 0..seeds {
        let rng = &mut Rng::with_seed(seed);
        let valid = examined(&store::text(shape.kind, &store::history(shape, rng, false).0));
        assert_eq!((valid.verdict, valid.evidence.len()), (Answer::Yes, 0), "{shape:?} {seed}");
        let (calls, planted) = store::history(shape, rng, true);
        let found = examined(&store::text(shape.kind, &calls));
        // Concurrent operations may explain the old state.
        let Some(evidence) = found.evidence.first() else { continue };
        let excerpt = Vec::from_iter(evidence.excerpt.iter().map(|it| it.operation));
        if excerpt.is_empty() {
            assert!(evidence.text.as_ref().is_some_and(|it| it.contains("found no set")));
            sizes.push(usize::MAX);
            continue;
        }
        let about = format!("{shape:?} {seed} {planted:?} {evidence:#?}");
        assert!(excerpt.contains(&planted.expect("the rest is valid")), "{about}");
        assert!(stays_invalid(shape.kind, calls, &excerpt), "{about}");
        let alone = examined(evidence.history.as_ref().expect(&about));
        assert_eq!((alone.verdict, alone.operations.len()), (Answer::No, excerpt.len()), "{about}");
        let reason = &alone.keys.iter().find_map(|key| key.blame.as_ref()).expect(&about).text;
        assert!(!reason.to_lowercase().contains("nobody had begun"), "{reason} {about}");
        assert!(!reason.contains("Nobody ever wrote"), "{reason} {about}");
        sizes.push(excerpt.len());
    }
    sizes.sort_unstable();
    sizes
}

#[test]
fn a_planted_violation_is_cut_down_to_a_proof() {
    let shape =
        |kind, verbs, slow| Shape { kind, verbs, slow, values: i64::MAX, length: 400, pause: 1 };
    let [register, cas, lock, queue]: [&[&str]; 4] = [
        &["read", "write"],
        &["read", "write", "cas"],
        &["acquire", "release"],
        &["enqueue", "dequeue", "dequeue"],
    ];
    let mut misses = Vec::new();
    let calm = |shape| Shape { pause: 8, ..shape };
    let short = |shape| Shape { length: 80, ..shape };
    // Each shape with a size, and the percentage of the violations whose excerpt must have at most that size.
    for (shape, size, percent) in [
        (shape(Kind::Register, register, register), 6, 95),
        (shape(Kind::CasRegister, cas, cas), 6, 85),
        (shape(Kind::Map, &["get", "put"], &["put"]), 6, 95),
        (Shape { values: 5, ..shape(Kind::CasRegister, cas, cas) }, 30, 50),
        (calm(shape(Kind::Mutex, lock, &["acquire"])), 6, 95),
        (shape(Kind::Mutex, lock, &["acquire"]), 30, 80),
        (calm(shape(Kind::Mutex, lock, lock)), 30, 10),
        (calm(short(shape(Kind::ReentrantMutex, lock, &["acquire"]))), 30, 10),
        (calm(short(shape(Kind::Semaphore, lock, &["acquire"]))), 30, 10),
        (calm(short(shape(Kind::FifoLock, &["try", "leave"], &["try"]))), 30, 10),
        (shape(Kind::Set, &["add", "read"], &["add"]), 3, 100),
        (shape(Kind::AppendList, &["append", "read"], &["append"]), 3, 100),
        (shape(Kind::TextStore, &["get", "put", "append"], &["put", "append"]), 30, 90),
        (
            Shape { values: 5, length: 40, ..shape(Kind::Counter, &["add", "read"], &["add"]) },
            30,
            10,
        ),
        (short(shape(Kind::Queue, queue, queue)), 30, 10),
        (calm(short(shape(Kind::FifoQueue, queue, queue))), 30, 10),
        (shape(Kind::UniqueIds, &["generate"], &["generate"]), 2, 100),
        (shape(Kind::Bank, &["read"], &["read"]), 1, 100),
        (shape(Kind::Echo, &["echo"], &[]), 1, 100),
    ] {
        let sizes = sizes(shape, if size == 6 { 40 } else { 12 });
        let small = sizes.partition_point(|it| *it <= size);
        let found = &sizes[..sizes.partition_point(|it| *it < usize::MAX)];
        println!("{shape:?}\n  {} violations, with excerpts of {found:?}", sizes.len());
        misses.extend((sizes.len() < 3 || 100 * small < percent * sizes.len()).then_some(shape));
    }
    assert!(misses.is_empty(), "{misses:#?}");
}

/// A log of operations that follow each other: `write 1 1 | read nil 1`. Each has a process of its own.
fn log(operations: &str) -> String {
    let each = operations.split(" | ").enumerate().map(|(n, operation)| {
        let [verb, given, end] = Vec::from_iter(operation.splitn(3, ' '))[..] else { panic!() };
        let end = match end {
            ":info" | ":fail" => format!("{end} :{verb} {given}"),
            result => format!(":ok :{verb} {result}"),
        };
        format!("{n} :invoke :{verb} {given}\n{n} {end}\n")
    });
    each.collect()
}

#[test]
fn each_operation_is_named_with_its_lines_and_its_role() {
    for (operations, wanted) in [
        (
            "write 1 1 | write 2 2 | read nil 2 | write 3 3 | write 4 4 | read nil 2",
            &[
                "lines 3 and 4: process 1’s write 2 returned ok. It wrote the value.",
                "lines 9 and 10: process 4’s write 4 returned ok. It is the last confirmed write.",
                "lines 11 and 12: process 5’s read returned 2. It saw the old value.",
            ][..],
        ),
        (
            "write 1 1 | write 2 :fail | read nil 2",
            &[
                "lines 3 and 4: process 1’s write 2 failed. It had no effect.",
                "lines 5 and 6: process 2’s read returned 2. It fits no order.",
            ],
        ),
        (
            "write 1 1 | read nil 2 | write 2 2",
            &[
                "lines 3 and 4: process 1’s read returned 2. It fits no order.",
                "lines 5 and 6: process 2’s write 2 returned ok. It wrote the value only later.",
            ],
        ),
        (
            "enqueue 1 1 | enqueue 2 2 | enqueue 3 3 | drain nil [1 3]",
            &[
                "lines 3 and 4: process 1’s enqueue 2 returned ok.",
                "lines 7 and 8: process 3’s drain returned [1 3]. It fits no order.",
            ],
        ),
    ] {
        let evidence = &examined(&log(operations)).evidence[0];
        assert_eq!(Vec::from_iter(evidence.excerpt.iter().map(|it| &it.text)), wanted);
        assert!(evidence.history.is_some(), "{operations}");
    }
}

#[test]
fn timeouts_do_not_hide_the_write_that_replaced_the_value() {
    let lost = String::from_iter((0..300).map(|n| format!("lost{n},write,{n},,{n},\n")));
    let rows = "a,write,7001,,400,401\na,write,7002,,402,403\nb,read,,7001,404,405";
    let found = examined(&format!("process,op,value,result,call,return\n{lost}{rows}"));
    let text = &found.keys[0].blame.as_ref().expect("it is stale").text;
    assert!(text.ends_with("a’s write 7002 had replaced that value."), "{text}");
    assert!(found.evidence[0].excerpt[0].text.starts_with("line 302: a’s write 7001"));
}

#[test]
fn the_written_history_keeps_values_apart_and_has_no_control_characters() {
    let found = examined(&log(r#"write 1 1 | write "1" "1" | read nil 1"#));
    let history = found.evidence[0].history.as_ref().expect("it is stale");
    assert!(
        history.contains(r#""value": 1,"#) && history.contains(r#""value": "1","#),
        "{history}"
    );
    let found = examined(&log("write \"\u{202e}\" \"\u{202e}\" | read nil nil"));
    assert!(found.evidence[0].history.as_ref().is_some_and(|it| it.is_ascii()));
}
