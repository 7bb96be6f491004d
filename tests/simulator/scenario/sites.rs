//! Sites: what a distance costs, what keeps it, and which sites are refused.

use super::play::{played, refusal, report};
use serde_json::{Value, json};
use synod::base::{Micros, NodeId};
use synod::hunt::{Liveness, check_liveness, shrink, try_out};
use synod::scenario::{
    BUDGET, Registry, Scenario, ScriptEntry, Verdict, build, describe, protocols,
};
use synod::sim::{Action, Entry, PeerRecord, Simulation};

/// East and Central are 10 ms apart, Central and West 20 ms. Clients 0, 1 and 2 are in the sites in that order.
fn three_sites([east, central, west]: [&[u16]; 3]) -> Value {
    json!([
        { "name": "East", "nodes": east },
        { "name": "Central", "nodes": central, "clients": [1], "distance_ms": { "East": 10, "West": 20 } },
        { "name": "West", "nodes": west, "clients": [2], "distance_ms": { "East": 30 } },
    ])
}

/// Five nodes in three sites. Within a site, a message takes 1 ms between nodes, and 2 ms to or from a client.
fn five_nodes(protocol: &str, script: &[Value]) -> Value {
    json!({
        "version": 4, "protocol": protocol, "nodes": 5, "script": script, "until_ms": 2_000,
        "network": { "latency_ms": [1, 1] }, "clients": { "latency_ms": [2, 2] },
        "sites": three_sites([&[0, 1], &[2, 3], &[4]]),
    })
}

/// How long a client's write to a node takes, after the rest of the script.
fn write_ms(mut document: Value, client: u32, node: u16) -> f64 {
    let write = json!({ "at_ms": 1_510, "do": "request", "client": client, "node": node, "op": { "put": ["x", 1] } });
    document["script"].as_array_mut().expect("it has a script").push(write);
    let report = report(document);
    assert_eq!(report.verdict, Verdict::Ok, "{:?}", report.notes);
    report.availability.latency.expect("it is answered").max.as_ms()
}

fn elect(node: u16) -> Value {
    json!({ "at_ms": 1, "do": "timeout", "node": node, "timer": "election" })
}

fn latency_ms(run: &dyn Simulation, from: u16, to: u16) -> Option<[f64; 2]> {
    let [from, to] = [from, to].map(|node| PeerRecord::Node(NodeId(node)));
    Some(run.latency(from, to)?.map(Micros::as_ms))
}

#[test]
fn a_write_takes_the_round_trips_to_the_leader_and_to_its_nearest_majority() {
    for protocol in ["raft", "paxos"] {
        let write =
            |leader, client| write_ms(five_nodes(protocol, &[elect(leader)]), client, leader);
        // East has only two nodes, so the third copy is in Central.
        assert_eq!(write(0, 0), 2.0 * 2.0 + 2.0 * (1.0 + 10.0), "{protocol}");
        assert_eq!(write(0, 2), 2.0 * (2.0 + 30.0) + 2.0 * (1.0 + 10.0), "{protocol}");
        assert_eq!(write(4, 2), 2.0 * 2.0 + 2.0 * (1.0 + 20.0), "{protocol}");
    }
}

#[test]
fn a_write_to_the_store_waits_for_the_nearest_w_copies() {
    let write = |w: u32| {
        let mut document = five_nodes("kv", &[]);
        document["nodes"] = 3.into();
        document["sites"] = three_sites([&[0], &[1], &[2]]);
        document["options"] = json!({ "n": 3, "w": w });
        write_ms(document, 0, 0)
    };
    assert_eq!(write(1), 2.0 * 2.0);
    assert_eq!(write(2), 2.0 * 2.0 + 2.0 * (1.0 + 10.0));
    assert_eq!(write(3), 2.0 * 2.0 + 2.0 * (1.0 + 30.0));
}

/// How long a write of client 1 takes, with W = 1, if it chooses the node itself.
fn free_write_ms(seed: u64, crashed: &[u16]) -> f64 {
    let crashes = crashed.iter().map(|node| json!({ "at_ms": 1, "do": "crash", "node": node }));
    let write = json!({ "at_ms": 10, "do": "request", "client": 1, "op": { "put": ["x", 1] } });
    let mut document = five_nodes("kv", &Vec::from_iter(crashes.chain([write])));
    document["seed"] = seed.into();
    document["options"] = json!({ "n": 5, "w": 1 });
    document["clients"]["timeout_ms"] = 300.into();
    report(document).availability.latency.expect("it is answered").max.as_ms()
}

#[test]
fn a_client_asks_its_own_site_first_and_another_one_after_a_timeout() {
    for seed in 0..8 {
        assert_eq!(free_write_ms(seed, &[]), 2.0 * 2.0, "{seed}");
        assert_eq!(free_write_ms(seed, &[2, 3]), 300.0 + 2.0 * (2.0 + 20.0), "{seed}");
    }
}

#[test]
fn a_client_that_has_given_up_in_its_own_site_asks_another_one() {
    let crashes = [2, 3].map(|node| json!({ "at_ms": 1, "do": "crash", "node": node }));
    let writes = [10, 1_000].map(
        |at_ms| json!({ "at_ms": at_ms, "do": "request", "client": 1, "op": { "put": ["x", 1] } }),
    );
    for seed in 0..8 {
        let mut document = five_nodes("kv", &[crashes.clone(), writes.clone()].concat());
        document["seed"] = seed.into();
        document["options"] = json!({ "n": 5, "w": 1 });
        document["clients"]["attempts"] = 1.into();
        assert_eq!(report(document).availability.answered, 1, "{seed}");
    }
}

#[test]
fn a_move_changes_what_a_write_costs() {
    let after = |entry: Value| write_ms(five_nodes("raft", &[elect(0), entry]), 0, 0);
    assert_eq!(after(json!({ "at_ms": 900, "do": "move", "node": 4, "site": "East" })), 6.0);
    let away = json!({ "at_ms": 900, "do": "move_client", "client": 0, "site": "Central" });
    assert_eq!(after(away), 2.0 * (2.0 + 10.0) + 2.0 * (1.0 + 10.0));
}

#[test]
fn healing_keeps_the_distances() {
    let script = [
        elect(0),
        json!({ "at_ms": 500, "do": "isolate", "node": 1 }),
        json!({ "at_ms": 500, "do": "link", "latency_ms": [9, 9] }),
        json!({ "at_ms": 520, "do": "heal" }),
        json!({ "at_ms": 520, "do": "link", "latency_ms": [1, 1], "loss": 0 }),
    ];
    assert_eq!(write_ms(five_nodes("raft", &script), 0, 0), 26.0);
}

#[test]
fn a_run_tells_who_is_where_at_the_moment_that_it_shows() {
    let script = [
        elect(0),
        json!({ "at_ms": 500, "do": "cut_client", "client": 3, "nodes": [] }),
        json!({ "at_ms": 600, "do": "join" }),
        json!({ "at_ms": 700, "do": "move", "node": 5, "site": "West" }),
        json!({ "at_ms": 700, "do": "move_client", "client": 0, "site": "Central" }),
        json!({ "at_ms": 800, "do": "link", "from": 5, "to": 0, "latency_ms": [40, 50] }),
    ];
    let mut run = played(five_nodes("raft", &script)).run;
    let sites = |run: &dyn Simulation| serde_json::to_value(run.sites()).expect("it is JSON");
    let [east, central, west] = [0, 1, 2].map(|site| sites(&*run)[site].clone());
    assert_eq!([&east["nodes"], &west["nodes"]], [&json!([0, 1]), &json!([4, 5])]);
    assert_eq!([&east["clients"], &central["clients"]], [&json!([3]), &json!([0, 1])]);
    assert_eq!(run.sites()[1].distances, [10, 0, 20].map(Micros::from_ms));
    assert_eq!(latency_ms(&*run, 5, 0), Some([70.0, 80.0]));
    assert_eq!(latency_ms(&*run, 0, 5), Some([31.0, 31.0]));
    assert_eq!([latency_ms(&*run, 0, 0), latency_ms(&*run, 0, 6)], [None, None]);
    let of_client = run.latency(PeerRecord::Client(0), PeerRecord::Node(NodeId(4)));
    assert_eq!(of_client, Some([Micros::from_ms(22); 2]));
    assert_eq!(run.slow_links(), [[NodeId(5), NodeId(0)]]);
    let slowed = run.sentence(&run.script()[5].action);
    assert!(slowed.ends_with("40 to 50 ms; any distance between sites is added"), "{slowed}");

    run.seek(Micros::from_ms(650)).expect("it is recorded");
    assert_eq!(sites(&*run)[0]["nodes"], json!([0, 1, 5]));
    assert_eq!(latency_ms(&*run, 5, 0), Some([1.0, 1.0]));
    assert!(run.slow_links().is_empty());
}

#[test]
fn in_every_protocol_only_the_distance_changes_a_run() {
    for protocol in protocols() {
        let op = &describe(protocol).expect("it is there").requests[0];
        let hash = |sites: Value| {
            let script = [json!({ "at_ms": 400, "do": "request", "op": op })];
            let document = json!({ "protocol": protocol, "nodes": 4, "sites": sites, "script": script, "until_ms": 900 });
            report(document).trace_hash
        };
        let apart = |ms: u32| json!([{ "name": "A", "nodes": [0, 1] }, { "name": "B", "nodes": [2, 3], "distance_ms": { "A": ms } }]);
        assert_eq!(hash(apart(0)), hash(json!([])), "{protocol}");
        assert_ne!(hash(apart(7)), hash(json!([])), "{protocol}");
    }
}

#[test]
fn a_scenario_is_written_with_its_sites_only_if_it_has_some() {
    let moves = json!({ "at_ms": 5, "do": "move", "node": 0, "site": "West" });
    let scenario = Scenario::read(five_nodes("kv", &[moves])).expect("it is valid");
    assert_eq!(Scenario::read(json!(scenario)), Ok(scenario));
    let plain = Scenario::read(json!({ "protocol": "kv" })).expect("it is valid");
    assert_eq!(json!(plain).get("sites"), None);
}

#[test]
fn wrong_sites_are_refused_with_their_path() {
    let too_many = Value::from(vec![json!({ "name": "A" }); 17]);
    for (pointer, wrong, path, says) in [
        ("", too_many, "sites", "at most 16"),
        ("/1", json!(["Central", [2, 3]]), "sites[1]", "an object"),
        ("/0/name", json!(" "), "sites[0].name", "1 to 40 characters"),
        ("/0/name", json!("ö".repeat(41)), "sites[0].name", "1 to 40 characters"),
        ("/0/name", json!("a\nb"), "sites[0].name", "one line"),
        ("/1/name", json!("East"), "sites[1].name", "no other site"),
        ("/2/nodes", json!([4, 5]), "sites[2].nodes[1]", "a node from 0 to 4"),
        ("/2/nodes", json!([4, 0]), "sites[2].nodes[1]", "node 0 for the second time"),
        ("/2/nodes", json!([]), "sites", "no site with node 4"),
        ("/2/clients", json!([1]), "sites[2].clients[0]", "client 1 for the second time"),
        ("/2/clients", json!([4_000_000_000_u32]), "sites[2].clients[0]", "from 0 to 9999"),
        ("/2/distance_ms", json!({}), "sites[2].distance_ms", "the distance to \"East\""),
        ("/2/distance_ms", json!({ "Est": 1 }), "sites[2].distance_ms", "East, Central, West"),
        ("/2/distance_ms", json!({ "West": 1 }), "sites[2].distance_ms", "known already"),
        ("/2/distance_ms", json!({ "Central": 1 }), "sites[2].distance_ms", "known already"),
        ("/2/distance_ms/East", json!(-1), "sites[2].distance_ms.East", "-1"),
    ] {
        let mut document = five_nodes("raft", &[]);
        *document["sites"].pointer_mut(pointer).expect("it is there") = wrong;
        let error = refusal(document.clone());
        assert!(error.path == path && error.to_string().contains(says), "{path}: {error}");
        assert_eq!(Scenario::read(document), Err(error));
    }
    let mut shrunk = Scenario::read(five_nodes("raft", &[])).expect("it is valid");
    shrunk.nodes = 3;
    assert_eq!(build(&shrunk, BUDGET).err().expect("it is refused").path, "sites[1].nodes[1]");
}

#[test]
fn a_move_needs_its_site_and_its_node() {
    for (entry, path) in [
        (json!({ "at_ms": 5, "do": "move", "node": 0, "site": "North" }), "site"),
        (json!({ "at_ms": 5, "do": "move", "node": 5, "site": "East" }), "node"),
        (json!({ "at_ms": 5, "do": "move_client", "client": 10_000, "site": "East" }), "client"),
    ] {
        assert_eq!(refusal(five_nodes("raft", &[entry])).path, format!("script[0].{path}"));
    }
    let mut run = played(json!({ "protocol": "raft", "until_ms": 10 })).run;
    let action = Action::Move { node: NodeId(0), site: "East".into() };
    assert_eq!(
        run.apply(action.clone()).expect_err("no sites").expected,
        "a scenario with `sites`"
    );
    let entry = Entry::new(Micros::from_ms(20), action);
    assert_eq!(run.replace_script(0, vec![entry]).expect_err("no sites").path, "script[0].site");
}

#[test]
fn sites_that_are_too_far_apart_for_the_timeouts_violate_no_liveness() {
    let script = [
        json!({ "at_ms": 500, "do": "move", "node": 1, "site": "B" }),
        json!({ "at_ms": 500, "do": "move", "node": 2, "site": "C" }),
        json!({ "at_ms": 6_000, "do": "request", "op": { "put": ["x", 1] } }),
    ];
    let liveness = |ms: u32, has_moves: bool| {
        let sites = json!([
            { "name": "A", "nodes": [0, 1, 2] },
            { "name": "B", "distance_ms": { "A": ms } },
            { "name": "C", "distance_ms": { "A": ms, "B": ms } },
        ]);
        let document = json!({ "version": 4, "protocol": "raft", "nodes": 3, "sites": sites, "script": script, "until_ms": 14_000 });
        let mut scenario = Scenario::read(document).expect("it is valid");
        scenario.script.retain(|ScriptEntry(it)| has_moves || it.action.name() != "move");
        check_liveness(&scenario).expect("it is valid")
    };
    assert_eq!([liveness(5, true), liveness(30, true)], [Liveness::Holds, Liveness::Holds]);
    assert_eq!(liveness(2_000, false), Liveness::Holds);
    assert!(matches!(liveness(2_000, true), Liveness::Undecided(_)), "{:?}", liveness(2_000, true));
}

#[test]
fn shrinking_removes_the_sites_that_a_violation_does_not_need() {
    let mut document = five_nodes(
        "raft",
        &[
            elect(0),
            json!({ "at_ms": 300, "do": "move", "node": 1, "site": "West" }),
            json!({ "at_ms": 400, "do": "isolate", "node": 2 }),
            json!({ "at_ms": 410, "do": "request", "node": 0, "op": { "put": ["x", 1] } }),
            json!({ "at_ms": 500, "do": "request", "node": 2, "op": { "get": "x" } }),
        ],
    );
    document["options"] = json!({ "reads": "local" });
    document["until_ms"] = 600.into();
    let (scenario, registry) =
        (Scenario::read(document).expect("it is valid"), Registry::builtin());
    let breach = |it: &Scenario| try_out(&registry, it, Micros::ZERO, None).expect("valid").breach;
    let stale = breach(&scenario).expect("the read is stale");
    let small = shrink(&registry, &scenario, &stale, Micros::ZERO, None, 150, &mut |_, _| true);
    assert_eq!(breach(&small.scenario), Some(stale));
    assert!(small.scenario.sites.is_empty() && small.scenario.nodes < 5, "{:?}", small.scenario);
}
