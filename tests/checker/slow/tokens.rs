//! Fencing tokens of mutexes.

use super::files::{done, edn, judged, judged_as, says, txt};
use serde_json::json;
use synod::check::Answer::{No, Yes};
use synod::check::{CheckOptions, Kind, judge_file};

fn two_holders(first: &str, second: &str) -> String {
    done(&format!("0 acquire nil {first} | 0 release nil {{:fence 0}} | 1 acquire nil {second}"))
}

#[test]
fn each_new_holder_gets_a_higher_token() {
    for name in [":fence", ":token", ":fencing-token"] {
        for (first, second, verdict) in [
            ("5", "8", Yes),
            ("8", "5", No),
            ("8", "8", No),
            ("\"9\"", "\"10\"", Yes),
            ("18446744073709551615", "18446744073709551614", No),
            ("-2", "-1", Yes),
        ] {
            let events =
                two_holders(&format!("{{{name} {first}}}"), &format!("{{{name} {second}}}"));
            for form in [edn, txt] {
                says(
                    &judged(&form(&events)),
                    verdict,
                    if verdict == No { "a higher fencing token" } else { "" },
                );
            }
        }
    }
    says(&judged(&edn(&two_holders("nil :fence 8", "nil :fence 5"))), No, "had got token 8");
    let table = "process,op,call,return,Token\n0,acquire,1,2,8\n0,release,3,4,\n1,acquire,5,6,5";
    says(&judged(table), No, "had got token 8");
}

#[test]
fn tokens_rise_in_the_order_of_the_holders() {
    // The second acquire overlaps the first, but can only take effect after the release.
    let waiting = |token: u32| {
        let first = done("0 acquire nil {:token 8} | 0 release nil nil");
        judged(&edn(&format!("1 invoke acquire nil | {first} | 1 ok acquire {{:token {token}}}")))
            .verdict
    };
    assert_eq!([waiting(9), waiting(5)], [Yes, No]);
    let two_locks = done("0 acquire [:a,nil] [:a {:token 9}] | 1 acquire [:b,nil] [:b {:token 4}]");
    assert_eq!(judged(&edn(&two_locks)).verdict, Yes);
}

#[test]
fn the_holder_of_a_reentrant_lock_keeps_its_token() {
    let verdict =
        |operations: &str| judged_as(Some(Kind::ReentrantMutex), &edn(&done(operations))).verdict;
    assert_eq!(verdict("0 acquire nil {:fence 8} | 0 acquire nil {:fence 8}"), Yes);
    assert_eq!(verdict("0 acquire nil {:fence 8} | 0 acquire nil {:fence 7}"), No);
    assert_eq!(
        verdict("0 acquire nil {:fence 8} | 0 release nil nil | 0 acquire nil {:fence 8}"),
        No
    );
}

#[test]
fn tokens_that_are_not_checked_are_named() {
    for (first, second, words) in [
        ("8", "5", "tokens were not checked"),
        ("{:token \"b\"}", "{:token \"a\"}", "tokens were not checked"),
        ("{:fence 8}", "{:fence 0}", "1 of 2 acquires returned no fencing token"),
    ] {
        says(&judged(&edn(&two_holders(first, second))), Yes, words);
    }
    let terms = CheckOptions {
        model: Some(Kind::Semaphore),
        initial: &json!(2),
        ..CheckOptions::default()
    };
    let judged = judge_file(edn(&two_holders("{:token 8}", "{:token 5}")).as_bytes(), &terms);
    says(&judged.expect("a history"), Yes, "tokens of a semaphore are not checked");
}
