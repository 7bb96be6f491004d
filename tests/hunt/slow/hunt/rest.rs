//! After its faults, a cluster comes to rest.

use super::{breach, each, hunts, order};
use crate::common::sample;
use serde_json::{Value, json};
use synod::base::Micros;
use synod::hunt::{Breach, Hunt, Strategy};
use synod::scenario::{BUDGET, Scenario, build};

const SYSTEMS: [&str; 6] = ["paxos", "raft", "pbft", "kv", "locks", "sequence"];

#[test]
#[ignore = "slow"]
fn each_system_comes_to_rest() {
    let runs = if sample::is_whole() { 10_000 } else { 100 };
    each(SYSTEMS, |protocol| {
        for seed in hunts() {
            let order = order(protocol, None, Strategy::Swarm, seed);
            let mut hunt = Hunt::new(&order).expect("there is such a protocol");
            for tried in 0.. {
                if let Some(found) = hunt.run(&mut |_| true).expect("its runs are valid") {
                    let document = serde_json::to_string(&found.scenario).unwrap_or_default();
                    panic!("{protocol} {seed}: {:?}\n{document}", found.breach);
                }
                if hunt.recoveries() == runs {
                    break;
                }
                assert!(tried < 4 * runs, "{protocol}: most runs do not check recovery");
            }
        }
    });
}

/// The property that a run violates. Its script gets a last request after a long pause.
fn violated(mut document: Value) -> Option<String> {
    let last = json!({ "at_ms": 9_000, "do": "request", "client": 99, "op": { "get": "x" } });
    document["script"].as_array_mut().expect("it has a script").push(last);
    document["until_ms"] = 19_000.into();
    let scenario = Scenario::read(document).expect("it is valid");
    let breach = breach(&scenario, Micros::from_ms(10_000))?;
    assert!(breach.is_liveness(), "{breach:?}");
    Some(match breach {
        Breach::Invariant(name) => name,
        other => format!("{other:?}"),
    })
}

fn put(at_ms: u64, node: u16) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "node": node, "op": { "put": ["x", at_ms] } })
}

fn fault(at_ms: u64, action: &str, node: u16) -> Value {
    json!({ "at_ms": at_ms, "do": action, "node": node })
}

/// Before version 3, a replica of PBFT learns of what it has missed only from later requests.
#[test]
fn a_node_that_stays_behind_in_an_idle_cluster_is_a_violation() {
    let heal = json!({ "at_ms": 2_000, "do": "heal" });
    for (script, property) in [
        ([fault(10, "crash", 3), put(20, 0), fault(2_000, "restart", 3)], "catches up"),
        ([fault(10, "isolate", 3), put(20, 0), heal], "catches up"),
        ([fault(10, "crash", 0), put(20, 1), fault(2_000, "restart", 0)], "takes part"),
    ] {
        let run = |version| {
            violated(
                json!({ "version": version, "protocol": "pbft", "nodes": 4, "script": script }),
            )
        };
        assert_eq!(run(2), Some(format!("every running node {property}")), "{script:?}");
        assert_eq!(run(3), None, "{script:?}");
    }
}

#[test]
fn a_replica_that_has_left_its_view_during_a_fault_may_stay_out() {
    let script = [fault(10, "isolate", 3), put(20, 3), json!({ "at_ms": 2_000, "do": "heal" })];
    let document = json!({ "version": 3, "protocol": "pbft", "nodes": 4, "script": script });
    let mut run =
        build(&Scenario::read(document.clone()).expect("it is valid"), BUDGET).expect("it fits");
    run.advance(Micros::from_ms(8_000)).expect("it is short");
    let node = run.node(synod::base::NodeId(3)).expect("it is there");
    assert_eq!(node.view["role"], "changing view");
    assert_eq!(violated(document), None);
}

/// The primary orders one request at a time. A backup's request waits behind more than it can order within the timeout.
#[test]
fn a_working_primary_that_is_replaced_is_a_violation() {
    let crowd = (0..30).map(|_| put(3_000, 0));
    let script: Vec<Value> = crowd.chain([put(3_010, 1), put(3_010, 2)]).collect();
    let run = |window| {
        let options = json!({ "auth": "macs", "checkpoint_interval": 1, "window": window });
        violated(
            json!({ "version": 3, "protocol": "pbft", "nodes": 4, "options": options, "script": script }),
        )
    };
    assert_eq!(run(1).as_deref(), Some("a working leader stays"));
    assert_eq!(run(20), None);
}

#[test]
fn a_leader_that_is_asked_to_hand_over_may_go() {
    let transfer = json!({ "at_ms": 4_000, "do": "request", "op": { "transfer": 1 } });
    let script = [fault(10, "timeout", 0), transfer];
    assert_eq!(
        violated(json!({ "version": 3, "protocol": "raft", "nodes": 3, "script": script })),
        None
    );
}

/// The ring has fewer members than `n`, so a quorum needs both that are left.
#[test]
fn a_store_need_not_respond_while_its_small_ring_lacks_a_member() {
    let script = [fault(100, "leave", 2), fault(5_000, "crash", 1)];
    assert_eq!(
        violated(json!({ "version": 3, "protocol": "kv", "nodes": 3, "script": script })),
        None
    );
}

/// How many messages the nodes of a run have sent up to a time.
fn sent_until(document: &Value, ms: u64) -> u64 {
    let scenario = Scenario::read(document.clone()).expect("it is valid");
    let mut run = build(&scenario, BUDGET).expect("it fits");
    run.advance(Micros::from_ms(ms)).expect("it is short");
    run.counts().sent.into()
}

#[test]
fn an_idle_cluster_of_pbft_is_silent_once_all_have_caught_up() {
    let unheard = json!({ "at_ms": 10, "do": "cut", "from": 3, "to": 0, "one_way": true });
    for script in [
        [fault(10, "crash", 0), put(20, 1), fault(2_000, "restart", 0)],
        [unheard, put(20, 0), json!({ "at_ms": 2_000, "do": "heal" })],
    ] {
        let document = json!({ "version": 3, "protocol": "pbft", "nodes": 4, "script": script });
        assert_eq!(sent_until(&document, 5_000), sent_until(&document, 60_000), "{script:?}");
    }
}

#[test]
fn without_faults_version_3_of_pbft_sends_no_more_messages() {
    let sent = |version| {
        let (options, clients) = (json!({ "auth": "macs" }), json!({ "count": 2 }));
        let document = json!({
            "version": version, "protocol": "pbft", "nodes": 4, "options": options, "clients": clients,
        });
        sent_until(&document, 2_000)
    };
    assert_eq!(sent(3), sent(2));
}

/// The leader's messages queue up, so its heartbeats come too late.
#[test]
fn a_load_beyond_the_bandwidth_is_no_violation() {
    let document = json!({
        "version": 4, "protocol": "paxos", "nodes": 9, "network": { "bandwidth_mbps": 1 },
        "clients": { "count": 150, "workload": "writes" }, "invariants": false, "script": [],
    });
    assert_eq!(violated(document), None);
}
