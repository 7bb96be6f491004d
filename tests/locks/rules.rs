//! The lock manager's rules, one by one, on a table of locks without a cluster around it.

use super::fixture::{Fixture, json, op};
use synod::base::{ClientId, Micros, RequestId};
use synod::protocol::locks::{COUNT_MAX, LockOp, LockOutput, Mode, Options};
use synod::protocol::machine::{Outcome, StateMachine};

const SHARE: &str = r#"{"acquire": ["a", {"mode": "shared"}]}"#;
const ALONE: &str = r#"{"acquire": ["a"]}"#;
const RELEASE: &str = r#"{"release": ["a"]}"#;

fn fixture() -> Fixture {
    Fixture::new(Options::default())
}

fn holders(fixture: &Fixture, name: &str) -> Vec<ClientId> {
    let lock = fixture.table().lock(name);
    let holds = lock.iter().flat_map(|lock| &lock.holders);
    holds.map(|hold| hold.client).collect()
}

fn queue(fixture: &Fixture, name: &str) -> Vec<ClientId> {
    let lock = fixture.table().lock(name);
    let waiters = lock.iter().flat_map(|lock| lock.queue.values());
    waiters.map(|waiter| waiter.client).collect()
}

#[test]
fn one_holds_it_alone_or_many_share_it() {
    let mut fixture = fixture();
    fixture.granted(0, SHARE);
    fixture.granted(1, SHARE);
    assert_eq!(fixture.response(2, ALONE), "waits");
    assert_eq!(holders(&fixture, "a"), [0, 1]);
    fixture.ask(0, RELEASE);
    assert_eq!(fixture.served(), []);
    fixture.ask(1, RELEASE);
    assert_eq!(fixture.served(), [(2, 3)]);
    assert_eq!(fixture.response(0, SHARE), "waits");
    fixture.ask(2, RELEASE);
    assert_eq!(holders(&fixture, "a"), [0]);
    fixture.ask(0, RELEASE);
    assert!(fixture.table().lock("a").is_none(), "a lock that nobody holds is forgotten");
}

#[test]
fn who_comes_first_is_served_first_and_nobody_overtakes() {
    let mut fixture = fixture();
    fixture.granted(0, SHARE);
    for (client, how) in [(1, ALONE), (2, SHARE), (3, SHARE), (4, ALONE), (5, SHARE)] {
        assert_eq!(fixture.response(client, how), "waits", "client {client}");
    }
    assert_eq!(queue(&fixture, "a"), [1, 2, 3, 4, 5]);
    fixture.ask(0, RELEASE);
    assert_eq!(fixture.served(), [(1, 2)]);
    fixture.ask(1, RELEASE);
    assert_eq!(fixture.served(), [(2, 3), (3, 4)], "two share it at once");
    fixture.ask(3, RELEASE);
    assert_eq!(fixture.served(), []);
    fixture.ask(2, RELEASE);
    assert_eq!(fixture.served(), [(4, 5)]);
    fixture.ask(4, RELEASE);
    assert_eq!(fixture.served(), [(5, 6)]);
}

#[test]
fn what_is_acquired_twice_is_released_twice() {
    let mut fixture = fixture();
    let token = fixture.granted(0, ALONE);
    assert_eq!(fixture.response(1, ALONE), "waits");
    for count in 2..=3 {
        let expected = format!(
            r#"{{"granted":{{"lock":"a","mode":"exclusive","token":{token},"count":{count},"ttl_ms":1000.0,"session":1}}}}"#
        );
        assert_eq!(fixture.response(0, ALONE), expected, "the same grant, past the queue");
    }
    for left in [2, 1] {
        let expected = format!(r#"{{"released":{{"lock":"a","left":{left}}}}}"#);
        assert_eq!(fixture.response(0, RELEASE), expected);
        assert_eq!(fixture.served(), []);
    }
    fixture.ask(0, RELEASE);
    assert_eq!(fixture.served(), [(1, 2)]);
    for _ in 1..COUNT_MAX {
        fixture.granted(1, ALONE);
    }
    assert_eq!(fixture.response(1, ALONE), r#"{"refused":"too_deep"}"#);
}

#[test]
fn one_that_shares_it_may_want_it_alone() {
    let mut fixture = fixture();
    fixture.granted(0, SHARE);
    assert_eq!(fixture.granted(0, ALONE), 2, "a sole holder, at once and under a new token");
    fixture.ask(0, RELEASE);
    fixture.ask(0, RELEASE);
    fixture.granted(0, SHARE);
    fixture.granted(1, SHARE);
    assert_eq!(fixture.response(2, SHARE.replace("shared", "exclusive").as_str()), "waits");
    assert_eq!(fixture.response(0, ALONE), "waits");
    assert_eq!(queue(&fixture, "a"), [0, 2], "before those that do not hold it");
    assert_eq!(
        fixture.granted(1, SHARE),
        4,
        "one that shares it already does not wait to share it"
    );
    fixture.ask(1, RELEASE);
    fixture.ask(1, RELEASE);
    assert_eq!(fixture.served(), [(0, 5)]);
    let hold = *fixture.table().lock("a").and_then(|lock| lock.hold_of(0)).expect("it holds it");
    assert_eq!((hold.mode, hold.count), (Mode::Exclusive, 2));
}

#[test]
fn tokens_grow_over_all_locks() {
    let mut fixture = fixture();
    let tokens: Vec<u64> = ["a", "b", "a", "c", "a"]
        .iter()
        .map(|name| {
            let token = fixture.granted(0, &format!(r#"{{"acquire": ["{name}"]}}"#));
            fixture.ask(0, &format!(r#"{{"release": ["{name}", {token}]}}"#));
            token
        })
        .collect();
    assert_eq!(tokens, [1, 2, 3, 4, 5]);
}

#[test]
fn a_wait_ends_when_its_time_is_up_and_only_that_one() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    assert_eq!(fixture.response(1, r#"{"acquire": ["a", {"timeout_ms": 100}]}"#), "waits");
    assert_eq!(fixture.response(2, ALONE), "waits");
    fixture.propose(&LockOp::EndWait { client: 1, serial: 7 });
    assert_eq!(queue(&fixture, "a"), [1, 2], "of another request");
    fixture.propose(&LockOp::EndWait { client: 1, serial: 1 });
    assert_eq!(queue(&fixture, "a"), [2]);
    assert_eq!(json(&fixture.answers[0].1), r#"{"refused":"timed_out"}"#);
    fixture.propose(&LockOp::EndWait { client: 1, serial: 1 });
    assert_eq!(fixture.answers.len(), 1, "it is over already");
    // When a wait ends, the next client in the queue may get the lock.
    assert_eq!(fixture.response(0, RELEASE), r#"{"released":{"lock":"a","left":0}}"#);
    fixture.answers.clear();
    fixture.ask(2, RELEASE);
    fixture.granted(0, SHARE);
    assert_eq!(fixture.response(1, ALONE), "waits");
    assert_eq!(fixture.response(2, SHARE), "waits");
    fixture.propose(&LockOp::EndWait { client: 1, serial: 2 });
    assert_eq!(holders(&fixture, "a"), [0, 2]);
}

#[test]
fn a_session_ends_with_all_that_it_held() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    fixture.granted(0, r#"{"acquire": ["b"]}"#);
    assert_eq!(fixture.response(1, ALONE), "waits");
    assert_eq!(fixture.response(2, r#"{"acquire": ["b"]}"#), "waits");
    let old = fixture.table().session(0).map_or(0, |session| session.renewed);
    fixture.ask(0, r#""renew""#);
    fixture.propose(&LockOp::Expire { client: 0, renewed: old });
    assert_eq!(holders(&fixture, "a"), [0], "it was renewed since");
    fixture.expire(0);
    assert_eq!(fixture.served(), [(1, 3), (2, 4)], "in the order in which they were granted");
    for text in [RELEASE, r#""renew""#, r#"{"release": ["b", 2]}"#] {
        assert_eq!(fixture.response(0, text), r#"{"refused":"expired"}"#, "{text}");
    }
    assert_eq!(fixture.response(0, ALONE), "waits");
    let session = fixture.table().session(0).expect("a new one");
    assert!(!session.expired && session.holds.is_empty());
    // What waits goes with the session, too.
    fixture.expire(0);
    assert!(queue(&fixture, "a").is_empty());
    assert_eq!(json(&fixture.answers[0].1), r#"{"refused":"expired"}"#);
}

#[test]
fn a_request_is_done_once_however_often_it_is_asked() {
    let mut fixture = fixture();
    let id = |client, serial| RequestId { client, serial };
    fixture.granted(0, ALONE);
    let token = |outcome: Outcome<LockOutput>| match outcome {
        Outcome::Repeated(LockOutput::Granted { token, count, .. }) => (token, count),
        other => panic!("{other:?}"),
    };
    assert_eq!(token(fixture.apply(id(0, 1), &op(ALONE))), (1, 1));
    assert_eq!(fixture.response(1, ALONE), "waits");
    let again = fixture.apply(id(1, 1), &op(ALONE));
    assert_eq!(again, Outcome::Later { again: true });
    assert_eq!(queue(&fixture, "a"), [1], "one place in the queue");
    fixture.ask(0, RELEASE);
    assert_eq!(fixture.served(), [(1, 2)]);
    assert_eq!(token(fixture.apply(id(1, 1), &op(ALONE))), (2, 1), "the answer is kept");
    // A release that comes late, again, frees nothing of what was granted since.
    fixture.ask(1, RELEASE);
    fixture.granted(2, ALONE);
    let late = fixture.apply(id(0, 2), &op(RELEASE));
    assert!(matches!(late, Outcome::Repeated(LockOutput::Released { .. })), "{late:?}");
    assert_eq!(holders(&fixture, "a"), [2]);
}

#[test]
fn one_that_asks_for_something_else_waits_no_more() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    assert_eq!(fixture.response(1, ALONE), "waits");
    assert_eq!(fixture.response(1, r#"{"read": "x"}"#), r#"{"value":{"value":null,"token":0}}"#);
    assert!(queue(&fixture, "a").is_empty());
    fixture.ask(0, RELEASE);
    assert!(fixture.answers.is_empty() && fixture.table().lock("a").is_none());
}

/// Who asks what, when clients 0 and 1 hold a and b and the session of client 2 is over, and why it is
/// refused.
fn refusals() -> Vec<(ClientId, String, &'static str)> {
    let long = "n".repeat(65);
    vec![
        (9, RELEASE.to_owned(), r#"{"not_holder":{"holder":0}}"#),
        (1, RELEASE.to_owned(), r#"{"not_holder":{"holder":0}}"#),
        (0, r#"{"release": ["zzz"]}"#.to_owned(), r#""not_held""#),
        (0, r#"{"release": ["a", 99]}"#.to_owned(), r#"{"other_token":{"token":1}}"#),
        (9, r#""renew""#.to_owned(), r#""no_session""#),
        (2, r#""renew""#.to_owned(), r#""expired""#),
        (2, r#"{"release": ["c"]}"#.to_owned(), r#""expired""#),
        (0, r#"{"write": ["r", 1, 10]}"#.to_owned(), r#"{"old_token":{"newest":2}}"#),
        (0, r#"{"write": ["r", 0, 10]}"#.to_owned(), r#""no_token""#),
        (0, r#"{"acquire": [""]}"#.to_owned(), r#"{"bad_name":{"bytes":0}}"#),
        (0, format!(r#"{{"acquire": ["{long}"]}}"#), r#"{"bad_name":{"bytes":65}}"#),
        (0, format!(r#"{{"write": ["{long}", 1, 1]}}"#), r#"{"bad_name":{"bytes":65}}"#),
        (0, r#"{"acquire": ["x", {"ttl_ms": 0}]}"#.to_owned(), r#"{"bad_ttl":{"ttl_ms":0.0}}"#),
        (
            0,
            r#"{"acquire": ["x", {"ttl_ms": 3600001}]}"#.to_owned(),
            r#"{"bad_ttl":{"ttl_ms":3600001.0}}"#,
        ),
    ]
}

#[test]
fn what_cannot_be_done_is_refused_in_words_and_changes_nothing() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    fixture.granted(1, r#"{"acquire": ["b"]}"#);
    fixture.ask(1, r#"{"write": ["r", 2, 20]}"#);
    fixture.ask(2, r#"{"acquire": ["c"]}"#);
    fixture.expire(2);
    for (client, text, expected) in refusals() {
        let before = fixture.table().clone();
        let response = fixture.response(client, &text);
        assert_eq!(response, format!(r#"{{"refused":{expected}}}"#), "client {client}: {text}");
        assert_eq!(*fixture.table(), before, "client {client}: {text}");
    }
}

#[test]
fn what_nobody_may_ask_is_refused() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    assert_eq!(fixture.response(3, r#"{"try_acquire": ["a"]}"#), r#"{"refused":"busy"}"#);
    assert!(queue(&fixture, "a").is_empty());
    for operation in
        [LockOp::Expire { client: 0, renewed: 1 }, LockOp::EndWait { client: 0, serial: 1 }]
    {
        let id = RequestId { client: 7, serial: fixture.index };
        let outcome = fixture.apply(id, &operation);
        let Outcome::New(output) = outcome else {
            panic!("{outcome:?}");
        };
        assert_eq!(json(&output), r#"{"refused":"not_for_clients"}"#);
    }
    for text in [
        r#"{"expire": {"client": 0, "renewed": 1}}"#,
        r#"{"acquire": "a"}"#,
        r#"{"acquire": ["a", {"mode": "greedy"}]}"#,
        r#"{"acquire": ["a", {"ttl": 5}]}"#,
        r#"{"acquire": ["a", {"ttl_ms": -1}]}"#,
        r#"{"write": ["a", -1, 5]}"#,
        r#"{"grab": ["a"]}"#,
    ] {
        assert!(serde_json::from_str::<LockOp>(text).is_err(), "{text}");
    }
}

#[test]
fn the_fence_looks_at_the_token_alone() {
    for fencing in [true, false] {
        let mut fixture = Fixture::new(Options { fencing, ..Options::default() });
        fixture.granted(0, ALONE);
        fixture.expire(0);
        fixture.granted(1, ALONE);
        // Nobody has written under the newer token yet: the resource cannot know of it.
        assert_eq!(fixture.response(0, r#"{"write": ["r", 1, 10]}"#), r#"{"written":{"token":1}}"#);
        assert_eq!(fixture.response(1, r#"{"write": ["r", 2, 20]}"#), r#"{"written":{"token":2}}"#);
        let late = fixture.response(0, r#"{"write": ["r", 1, 11]}"#);
        let (expected, value) = if fencing {
            (r#"{"refused":{"old_token":{"newest":2}}}"#, 20)
        } else {
            (r#"{"written":{"token":1}}"#, 11)
        };
        assert_eq!(late, expected);
        let read = format!(r#"{{"value":{{"value":{value},"token":2}}}}"#);
        assert_eq!(fixture.response(1, r#"{"read": "r"}"#), read);
    }
}

#[test]
fn a_lease_expires_at_the_deadline_that_the_leader_shows() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    let mut clocks = Default::default();
    fixture.due(&mut clocks, 5_000);
    let dials = fixture.table().dials(&fixture.options, &clocks, Micros::from_ms(5_000));
    assert_eq!(dials.leases[0].until, Micros::from_ms(6_000));
    assert_eq!([5_999, 6_000].map(|ms| fixture.due(&mut clocks, ms).len()), [0, 1]);
}

#[test]
fn a_leader_counts_from_when_it_sees_and_says_so_once() {
    let mut fixture = fixture();
    fixture.granted(0, ALONE);
    assert_eq!(fixture.response(1, r#"{"acquire": ["a", {"timeout_ms": 300}]}"#), "waits");
    let mut clocks = Default::default();
    assert_eq!(fixture.due(&mut clocks, 5_000), [""; 0], "a new leader has seen nothing yet");
    assert_eq!(fixture.due(&mut clocks, 5_299), [""; 0]);
    assert_eq!(fixture.due(&mut clocks, 5_300), ["end wait of c1"]);
    assert_eq!(fixture.due(&mut clocks, 5_350), [""; 0], "that is in the log");
    fixture.table().hear(&mut clocks, 1, Micros::from_ms(5_900));
    fixture.ask(0, r#""renew""#);
    assert_eq!(fixture.due(&mut clocks, 5_999), [""; 0]);
    assert_eq!(
        fixture.due(&mut clocks, 6_898),
        [""; 0],
        "client 0 was renewed, client 1 was heard"
    );
    assert_eq!(fixture.due(&mut clocks, 6_900), ["expire c1"]);
    assert_eq!(fixture.due(&mut clocks, 6_999), ["expire c0"]);
    let mut next = Default::default();
    assert_eq!(fixture.due(&mut next, 9_000), [""; 0], "the next leader begins again");
    assert_eq!(fixture.due(&mut next, 9_300), ["end wait of c1"]);
    assert_eq!(fixture.due(&mut next, 9_999), [""; 0]);
    assert_eq!(fixture.due(&mut next, 10_000), ["expire c0", "expire c1"]);
}

#[test]
fn a_clone_is_a_snapshot() {
    let mut fixture = fixture();
    for client in 0..200 {
        fixture.granted(client, &format!(r#"{{"acquire": ["l{client}"]}}"#));
    }
    let kept = fixture.table().clone();
    let written = serde_json::to_value(&kept).expect("JSON");
    for client in 0..200 {
        fixture.ask(client, &format!(r#"{{"release": ["l{client}"]}}"#));
        fixture.ask(client, &format!(r#"{{"acquire": ["m{client}"]}}"#));
    }
    assert_ne!(*fixture.table(), kept);
    assert_eq!(serde_json::to_value(&kept).expect("JSON"), written);
    assert_eq!(kept.lock_count(), 200);
}
