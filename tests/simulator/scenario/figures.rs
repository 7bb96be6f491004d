//! The figures of a run: how many requests were answered, how fast, and the longest time without an answer.

use super::play::{played, report};
use serde_json::{Value, json};
use synod::base::Micros;
use synod::scenario::{Availability, protocols};
use synod::sim::RequestStatus;

/// One server, whose clients need 5 ms each way, and give up after 100 ms.
fn one_server(script: &[Value]) -> Value {
    json!({
        "version": 4, "protocol": "raft", "nodes": 1, "script": script, "until_ms": 5_000,
        "clients": { "latency_ms": [5, 5], "timeout_ms": 100, "attempts": 1 },
    })
}

fn write(at_ms: u32) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "op": { "put": ["x", 1] } })
}

fn outage_ms(availability: &Availability) -> Option<[f64; 3]> {
    availability.outage.map(|it| [it.from, it.to, it.length].map(Micros::as_ms))
}

#[test]
fn an_outage_lasts_as_long_as_clients_ask_in_vain() {
    let crash = json!({ "at_ms": 1_500, "do": "crash", "node": 0 });
    let script = [write(1_000), crash, write(2_000), write(2_150), write(4_950)];
    let run = played(one_server(&script)).run;
    let until = |ms| Availability::of(&run.timings(Some(Micros::from_ms(ms))));
    assert_eq!((until(999).asked, outage_ms(&until(999))), (0, None));
    assert_eq!(outage_ms(&until(1_900)), Some([1_000.0, 1_010.0, 10.0]));
    assert_eq!(outage_ms(&until(2_040)), Some([2_000.0, 2_040.0, 40.0]));
    assert_eq!(outage_ms(&until(5_000)), Some([2_000.0, 2_250.0, 250.0]));
    assert_eq!(until(60_000), until(5_000), "nothing is known of the time that is not simulated");
    assert_eq!((until(5_000).asked, until(5_000).answered), (4, 1));

    use RequestStatus::*;
    let requests = run.timings(None).requests;
    let ends = requests.iter().map(|it| (it.status, it.end.map(|(_, at)| at.as_ms())));
    let expected = [
        (Answered, Some(1_010.0)),
        (GaveUp, Some(2_100.0)),
        (GaveUp, Some(2_250.0)),
        (Waiting, None),
    ];
    assert_eq!(Vec::from_iter(ends), expected);
    let kind_of = |event: u32| run.events(event, event + 1).remove(0).kind;
    assert_eq!(kind_of(requests[0].call.0), "request");
    assert_eq!(requests[0].end.map(|(event, _)| kind_of(event)), Some("answer".into()));
}

#[test]
fn a_refusal_is_no_answer() {
    let last_node_leaves = json!({ "at_ms": 1_000, "do": "leave", "node": 0 });
    let availability = report(one_server(&[last_node_leaves, write(1_050)])).availability;
    assert_eq!((availability.asked, availability.answered), (2, 1));
    assert_eq!(outage_ms(&availability), Some([1_000.0, 1_060.0, 60.0]));
}

#[test]
fn in_every_protocol_the_figures_up_to_a_time_are_those_of_a_run_that_ends_there() {
    for protocol in protocols() {
        let document = |until_ms: u32| {
            let script = [0, 1].map(|node| json!({ "at_ms": 700, "do": "crash", "node": node }));
            json!({
                "version": 4, "protocol": protocol, "nodes": 4, "script": script, "until_ms": until_ms,
                "clients": { "count": 2, "attempts": 1 },
            })
        };
        let mut run = played(document(2_000)).run;
        run.seek(Micros::from_ms(100)).expect("it is recorded");
        let short = report(document(1_400));
        let timings = run.timings(Some(Micros::from_ms(1_400)));
        assert_eq!(Availability::of(&timings), short.availability, "{protocol}");
        let calls = timings.requests.iter().map(|it| (it.client, it.call.1));
        assert!(calls.eq(short.history.iter().map(|it| (it.client, it.call))), "{protocol}");
        let answered =
            short.history.iter().filter(|it| it.returned.is_some() && it.error.is_none());
        assert_eq!(answered.count(), short.availability.answered, "{protocol}");
    }
}
