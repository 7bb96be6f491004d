//! Seeds in bulk: small clusters under a mixed load of faults, with every invariant watched and the
//! clients' history judged. A run that fails prints its scenario.

use crate::common::blame::check_nodes;
use crate::common::raft::{CALM_MS, scenario};
use crate::common::runs::report;
use crate::common::sample;
use serde_json::{Value, json};
use synod::scenario::Verdict;

const SEEDS: u64 = 2_000;

#[test]
#[ignore = "slow"]
fn no_invariant_is_violated_under_faults() {
    let (mut elected, mut answered, mut recovered) = (0, 0, 0);
    let runs = sample::count(SEEDS);
    for seed in 0..runs {
        let document = scenario(seed);
        let report = report(&document);
        let first = report.violations.first().map(|violation| &violation.text);
        assert_ne!(report.verdict, Verdict::Violated, "{first:?} {:?}\n{document}", report.blame);
        elected += report.milestones.iter().filter(|fact| fact.kind == "elected").count();
        answered += report.availability.answered;
        let late = |ms: Option<f64>| ms.is_some_and(|ms| ms > (CALM_MS + 1_500) as f64);
        let returned = report.history.iter().map(|o| o.returned.map(|at| at.as_ms()));
        recovered += u64::from(returned.clone().any(late));
    }
    // The faults must have effects, and the clusters must still answer.
    assert!(elected as u64 > 2 * runs, "only {elected} elections");
    assert!(answered as u64 > 20 * runs, "only {answered} answers");
    // Where members left for good, there may be nobody to answer; elsewhere there always is.
    assert!(recovered > runs * 9 / 10, "only {recovered} clusters came back");
}

/// Raft does not survive that most nodes lose their disks. What it then violates has to name the right
/// nodes; one that lost its disk may contradict itself.
#[test]
#[ignore = "slow"]
fn violations_name_their_nodes() {
    let mut violations = 0;
    for seed in 0..200 {
        let mut document = scenario(seed);
        let nodes = document["nodes"].as_u64().expect("a number");
        let script = document["script"].as_array_mut().expect("a list");
        for n in 0..3 * nodes {
            let (at, node) = (800 + 90 * n, n % nodes);
            script.push(json!({ "at_ms": at, "do": "disk_loss", "node": node }));
            script.push(json!({ "at_ms": at + 40, "do": "restart", "node": node }));
        }
        let report = report(&document);
        report.violations.iter().for_each(check_nodes);
        violations += report.violations.len();
    }
    assert!(violations > 200, "only {violations}");
}

#[test]
#[ignore = "slow"]
fn a_cluster_with_its_members_answers_once_it_is_mended() {
    // Without a no-op, reads wait for the first write of the term (thesis, section 6.4).
    for seed in (0..sample::count(SEEDS)).filter(|seed| {
        let document = scenario(*seed);
        let script = document["script"].as_array().cloned().unwrap_or_default();
        let changes = |entry: &Value| matches!(entry["do"].as_str(), Some("join" | "leave"));
        document["options"]["no_op"] == true && !script.iter().any(changes)
    }) {
        let document = scenario(seed);
        let report = report(&document);
        let back = report.history.iter().any(|operation| {
            operation.returned.is_some_and(|at| at.as_ms() > (CALM_MS + 1_500) as f64)
        });
        assert!(back, "nobody is answered any more\n{document}");
    }
}
