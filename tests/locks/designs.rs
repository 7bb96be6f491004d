//! The options `design` and `keep_alive`.

use serde_json::{Value, json};
use synod::scenario::{Registry, Report};

fn run(nodes: u16, options: &Value, script: &[Value]) -> Result<Report, String> {
    let scenario = json!({
        "version": 2, "protocol": "locks", "nodes": nodes, "options": options, "script": script,
        "clients": { "attempts": 1_000, "timeout_ms": 1_500 }, "until_ms": 20_000,
    });
    let registry = Registry::builtin();
    let report = registry.read(scenario).and_then(|scenario| registry.run(&scenario, 1_000_000));
    report.map_err(|error| error.to_string())
}

fn request(at_ms: u64, client: u32, op: &Value) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "client": client, "op": op })
}

fn count(report: &Report, kind: &str) -> usize {
    report.milestones.iter().filter(|milestone| milestone.kind == kind).count()
}

/// Client 0 gets lock a, and client 1 waits for it.
fn holder_and_waiter() -> Vec<Value> {
    let acquire = json!({ "acquire": ["a"] });
    vec![request(600, 0, &acquire), request(1_200, 1, &acquire)]
}

#[test]
fn keep_alive_saves_a_holder_and_a_waiter() {
    for (keep_alive, expired) in [(false, 2), (true, 0)] {
        let report = run(3, &json!({ "keep_alive": keep_alive }), &holder_and_waiter());
        let report = report.expect("it is valid");
        assert_eq!(count(&report, "expired"), expired, "{keep_alive}");
        assert_eq!(count(&report, "wait_ended"), 0, "{keep_alive}");
    }
}

#[test]
fn only_fencing_stops_a_holder_that_is_cut_off_from_the_service() {
    let mut script = holder_and_waiter();
    script.extend([
        json!({ "at_ms": 2_000, "do": "cut_client", "client": 0, "nodes": [0, 1, 2] }),
        request(4_000, 1, &json!({ "write": ["a", 2, 20] })),
        json!({ "at_ms": 4_100, "do": "crash", "node": 3 }),
        json!({ "at_ms": 4_200, "do": "restart", "node": 3 }),
        request(4_300, 0, &json!({ "write": ["a", 1, 10] })),
    ]);
    for (fencing, refused, violated) in
        [(true, 1, &[][..]), (false, 0, &["mutual exclusion at the resource"][..])]
    {
        let options = json!({
            "design": "separate_storage", "keep_alive": true, "machine": { "fencing": fencing },
        });
        let report = run(4, &options, &script).expect("it is valid");
        let names: Vec<&str> = report.violations.iter().map(|it| it.invariant.as_str()).collect();
        assert_eq!((count(&report, "write_refused"), &names[..]), (refused, violated));
    }
}

#[test]
fn an_invalid_option_is_named() {
    for (nodes, options, name) in [
        (1, json!({ "design": "separate_storage" }), "nodes"),
        (3, json!({ "design": "best" }), "options.design"),
        (3, json!({ "keep_alive": 3 }), "options.keep_alive"),
        (3, json!({ "keep_alive": true, "keepalive": true }), "keepalive"),
    ] {
        let error = run(nodes, &options, &[]).err().unwrap_or_default();
        assert!(error.contains(name), "{name}: {error}");
    }
}
