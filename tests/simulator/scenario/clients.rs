//! Clients that are cut off from nodes, and messages with a forged sender.

use super::play::{played, refusal, report};
use serde_json::{Value, json};
use synod::scenario::{Report, Verdict, describe, protocols};

fn answered_between(report: &Report, from_ms: f64, to_ms: f64) -> [usize; 2] {
    [0, 1].map(|client| {
        let own = report.history.iter().filter(|it| it.client == client);
        own.filter_map(|it| it.returned).filter(|at| (from_ms..to_ms).contains(&at.as_ms())).count()
    })
}

#[test]
fn in_every_protocol_a_client_is_cut_off_until_it_is_mended() {
    for protocol in protocols() {
        for mend in [
            json!({ "at_ms": 2_000, "do": "mend_client", "client": 0 }),
            json!({ "at_ms": 2_000, "do": "heal" }),
        ] {
            let request = |client: u32| json!({ "at_ms": 600, "do": "request", "client": client, "op": describe(protocol).expect("it is there").requests[0] });
            let report = report(json!({
                "protocol": protocol, "nodes": 4, "until_ms": 4_500,
                "script": [{ "at_ms": 500, "do": "cut_client", "client": 0, "nodes": [0, 1, 2, 3] }, request(0), request(1), mend],
            }));
            assert_eq!(answered_between(&report, 0.0, 2_000.0), [0, 1], "{protocol}");
            assert_eq!(report.verdict, Verdict::Ok, "{protocol}");
            assert!(!report.notes.join(" ").contains("changes no link"), "{protocol}");
            // Client 1 keeps the lock.
            if protocol != "locks" {
                assert_eq!(answered_between(&report, 2_000.0, 4_500.0), [1, 0], "{protocol}");
            }
        }
    }
}

fn with_leader_0(script: &[Value]) -> Value {
    let elect = json!({ "at_ms": 10, "do": "timeout", "node": 0, "timer": "election" });
    json!({
        "protocol": "raft", "nodes": 3, "clients": { "latency_ms": [4, 4] }, "until_ms": 3_000,
        "script": ([&[elect], script].concat()),
    })
}

#[test]
fn a_client_reaches_the_nodes_that_are_not_named() {
    let put = |client: u32| json!({ "at_ms": 600, "do": "request", "client": client, "node": 0, "op": { "put": ["x", 1] } });
    let report = report(with_leader_0(&[
        json!({ "at_ms": 500, "do": "cut_client", "client": 0, "nodes": [1] }),
        json!({ "at_ms": 500, "do": "cut_client", "client": 1, "nodes": [0] }),
        // Cuts add up, and a partition of the nodes leaves them as they are.
        json!({ "at_ms": 510, "do": "cut_client", "client": 1, "nodes": [2] }),
        json!({ "at_ms": 520, "do": "partition", "groups": [[2]] }),
        put(0),
        put(1),
    ]));
    assert_eq!(answered_between(&report, 0.0, 3_000.0), [1, 0]);
}

#[test]
fn a_cut_loses_requests_and_responses_in_flight() {
    for (cut_ms, kind) in [(602, "Request"), (606, "Reply")] {
        let mut document = with_leader_0(&[
            json!({ "at_ms": 600, "do": "request", "client": 0, "node": 0, "op": { "get": "x" } }),
            json!({ "at_ms": cut_ms, "do": "cut_client", "client": 0, "nodes": [0, 1, 2] }),
        ]);
        document["options"] = json!({ "reads": "local" });
        let run = played(document).run;
        let events = run.events(0, run.length());
        let lost = events.iter().find(|event| event.kind == "lose").expect("a message is lost");
        let message = run.message(lost.message.expect("it has one")).expect("it is there");
        assert_eq!((message.kind.as_str(), message.why.as_deref()), (kind, Some("link cut")));
        let cause = &events[message.lost_for.expect("an action has caused it") as usize];
        assert_eq!(cause.text, "Client 0 is cut off from nodes 0, 1 and 2");
        assert_eq!(run.history()[0].returned, None);
    }
}

#[test]
fn a_membership_change_does_not_go_through_a_client_that_is_cut_off() {
    let report = report(with_leader_0(&[
        json!({ "at_ms": 500, "do": "cut_client", "client": 0, "nodes": [0, 1, 2] }),
        json!({ "at_ms": 600, "do": "join" }),
    ]));
    assert_eq!(report.final_nodes[0].view["config"]["voters"], json!([0, 1, 2, 3]));
}

#[test]
fn a_cut_of_a_client_names_existing_nodes() {
    for (client, nodes, path) in [
        (0, json!([1, 3]), "script[1].nodes[1]"),
        (10_000, json!([]), "script[1].client"),
        (10_000, json!([1]), "script[1].client"),
    ] {
        let cut = json!({ "at_ms": 20, "do": "cut_client", "client": client, "nodes": nodes });
        assert_eq!(refusal(with_leader_0(&[cut])).path, path);
    }
}

#[test]
fn a_cut_from_no_nodes_connects_a_client_and_a_mend_does_not() {
    let notes = |first: Value| {
        let pause = json!({ "at_ms": 30, "do": "pause_client", "client": 0 });
        report(with_leader_0(&[first, pause])).notes
    };
    assert_eq!(
        notes(json!({ "at_ms": 20, "do": "cut_client", "client": 0, "nodes": [] })),
        [""; 0]
    );
    let mended = notes(json!({ "at_ms": 20, "do": "mend_client", "client": 0 }));
    assert!(mended.iter().any(|note| note.contains("does not exist yet")), "{mended:?}");
}

#[test]
fn a_forged_message_names_its_forger() {
    let mut document = with_leader_0(&[
        json!({ "at_ms": 0, "do": "conduct", "node": 0, "ways": ["impersonate"] }),
    ]);
    document["network"] = json!({ "duplicate": 1 });
    document["until_ms"] = 60.into();
    let mut run = played(document).run;
    let texts: Vec<String> = run.events(0, run.length()).into_iter().map(|it| it.text).collect();
    for text in [
        "Node 1 receives a RequestVote forged by node 0 in node 2's name",
        "Node 1 receives a second copy of RequestVote from node 0",
    ] {
        assert!(texts.iter().any(|it| it == text), "{text}: {texts:#?}");
    }
    // The picture shows it on the forger's link.
    run.seek(synod::base::Micros::from_ms(10)).expect("within budget");
    let mut frame = Vec::new();
    run.frame(&mut frame);
    let flights = frame[8 + 3 * (4 + frame[3] as usize)..].chunks(8);
    assert_eq!(flights.map(|flight| flight[1]).collect::<Vec<_>>(), [0.0; 6]);
}
