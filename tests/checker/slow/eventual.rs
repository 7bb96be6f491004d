//! Maelstrom's counters, sets and echo.

use super::files::{done, edn, judged, judged_as, says, txt};
use synod::base::{Chance, Draws};
use synod::check::Answer::{No, Unknown, Yes};
use synod::check::Kind;

#[test]
#[ignore = "slow"]
fn a_final_read_has_one_of_the_possible_sums() {
    let mut rng = Draws::new(Chance::from_seed(42));
    for _ in 0..100 {
        let (mut events, mut sums) = (String::new(), vec![0]);
        for process in 1..=6 {
            let value = rng.between(0, 14) as i64 - 5;
            let end = ["ok", "fail", "info"][rng.between(0, 2) as usize];
            events += &format!("{process} invoke add {value} | {process} {end} add {value} | ");
            let added = sums.iter().map(|sum| sum + value);
            sums = match end {
                "ok" => added.collect(),
                "info" => added.chain(sums.iter().copied()).collect(),
                _ => sums,
            };
        }
        for sum in -12..25 {
            let reads = done(&format!("0 read nil 99 | 0 read nil {sum} :final? true"));
            let judged = judged(&edn(&(events.clone() + &reads)));
            let expected = if sums.contains(&sum) { (Yes, None) } else { (No, Some(No)) };
            assert_eq!((judged.verdict, judged.linearizable), expected, "{events}{sum}");
        }
    }
}

#[test]
fn a_counter_needs_its_final_reads() {
    let counter = |text: &str| judged_as(Some(Kind::EventualCounter), text);
    let lagging = done("0 add 4 4 | 1 read nil 0 | 1 read nil 4 | 0 read nil 4");
    says(&counter(&txt(&lagging)), Yes, "marks no final reads");
    says(
        &counter(&txt(&format!("{lagging} | {}", done("2 read nil 3")))),
        No,
        "the additions sum to 4",
    );
    says(&counter(&edn(&lagging)), Unknown, "no read is marked");
    let failed = format!("{lagging} | 2 invoke read nil :final? true | 2 info read nil");
    says(&counter(&edn(&failed)), Unknown, "no final read succeeded");
    let one = format!("{failed} | {}", done("0 read nil 4 :final? true"));
    says(&counter(&edn(&one)), Yes, "1 final read of the counter did not succeed");
    says(&judged(&edn(&lagging)), No, "eventually consistent");
}

#[test]
fn a_set_may_lag_but_loses_nothing() {
    for (operations, verdict, words) in [
        ("0 add 1 1 | 1 read nil [] | 1 read nil [1]", Yes, "1 read lacked an element"),
        (
            "0 add 1 1 | 0 add 2 2 | 1 read nil [1 2] | 1 read nil [1]",
            No,
            "2 had been acknowledged or read, and is lost",
        ),
        ("0 add 1 1 | 1 read nil nil", No, "is lost"),
        ("0 add 1 1 | 1 read nil [] | 2 read nil [1]", Yes, "The last read of 1 client lacked"),
        (
            "0 add 1 1 | 1 read nil [1] | 0 add 2 2",
            Yes,
            "No read began after the addition of 1 element",
        ),
        ("0 add 1 1 | 1 read nil [1 7]", No, "7, which nobody added"),
        ("0 add 1 1 | 1 read nil [1 1]", Yes, "more than once"),
        (
            "0 add 1 1 | 1 read nil [] :final? true | 2 read nil [1] :final? true",
            Unknown,
            "1 final read lacked",
        ),
        (
            "0 add [1,1] [1,1] | 0 add [2,1] [2,1] | 1 read [1,nil] [1,[1]]",
            Unknown,
            "On 1 key no read",
        ),
        ("1 read nil [] | 0 add 1 1", Unknown, "nothing to judge"),
        ("1 read nil []", Unknown, "nothing to judge"),
    ] {
        says(&judged_as(Some(Kind::EventualSet), &edn(&done(operations))), verdict, words);
    }
    let open = |reads: &str| {
        let events = format!(
            "3 invoke broadcast 2 | 3 info broadcast 2 | {}",
            done(&format!("0 broadcast 1 1 | {reads}"))
        );
        judged(&txt(&events)).verdict
    };
    assert_eq!([open("1 read nil [1]"), open("1 read nil [1 2]")], [Yes, Yes]);
    assert_eq!(open("1 read nil [1 2] | 1 read nil [1]"), No);
    let lagging = edn(&done("0 add 1 1 | 1 read nil [] | 1 read nil [1]"));
    says(&judged(&lagging), No, "eventually consistent");
    assert!(judged(&edn(&done("0 add 1 1 | 1 read nil []"))).notes.is_empty());
}

#[test]
fn an_echo_returns_what_was_sent() {
    let right = done("0 echo \"a\" {:echo \"a\", :type \"echo_ok\"} | 0 echo 1 1");
    says(&judged(&edn(&right)), Yes, "");
    for reply in ["{:echo \"b\"}", "{:type \"echo_ok\"}", "nil"] {
        says(&judged(&edn(&done(&format!("0 echo \"a\" {reply}")))), No, "what was sent");
    }
    says(
        &judged(&edn(&format!("{right} | 0 invoke echo 2 | 0 info echo 2"))),
        Unknown,
        "1 of 3 echoes",
    );
}
