//! Runs of whole scenarios.

use super::blame::check_names;
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::Range;
use synod::base::Micros;
use synod::scenario::{self, BUDGET, Report, Scenario, Verdict, build, run};

pub fn report(document: &Value) -> Report {
    let report = Scenario::read(document.clone()).and_then(|scenario| run(&scenario, BUDGET));
    report.unwrap_or_else(|error| panic!("{error}\n{document}"))
}

/// Whether a scenario violates `invariant` if it runs with `mutant`.
pub fn catches(mut document: Value, mutant: &str, invariant: &str) -> bool {
    document["options"]["mutant"] = mutant.into();
    let report = report(&document);
    check_names(&report);
    report.violations.iter().any(|found| found.invariant == invariant)
}

/// Checks the scenario of each seed, and prints the seeds that fail.
pub fn check_all(seeds: Range<u64>, make: fn(u64) -> Value, check: fn(&Value) -> Checked<()>) {
    let fails =
        |seed: &u64| check(&make(*seed)).inspect_err(|it| println!("seed {seed}: {it}")).is_err();
    let failed: Vec<u64> = seeds.filter(fails).collect();
    assert!(failed.is_empty(), "{} runs fail; the first:\n{}", failed.len(), make(failed[0]));
}

/// Runs a scenario that must violate nothing, and in which `apart` must find no difference between replicas. Adds
/// its facts, tallies and `answers` to `sums`.
pub fn converges(
    document: &Value,
    apart: fn(&Report) -> Option<String>,
    sums: &mut BTreeMap<String, u64>,
) -> Report {
    let report = report(document);
    let first = report.violations.first().map(|violation| &violation.text);
    assert_ne!(report.verdict, Verdict::Violated, "{first:?}\n{document}");
    assert_eq!(apart(&report), None, "{document}");
    let mut add = |name: &str, count| *sums.entry(name.to_owned()).or_default() += count;
    report.milestones.iter().for_each(|fact| add(&fact.kind, 1));
    report.tallies.iter().for_each(|tally| add(&tally.name, tally.count));
    add("answers", report.availability.answered as u64);
    report
}

pub type Checked<T> = Result<T, String>;

/// Runs a scenario in which nothing may be violated, and whose `count` requests from `since_ms` on must
/// succeed. Also returns how many messages were sent since then.
pub fn outcome(document: &Value, since_ms: u64, count: usize) -> Checked<(Report, u64)> {
    let scenario = Scenario::read(document.clone()).map_err(|error| error.to_string())?;
    let mut run = build(&scenario, BUDGET).map_err(|error| error.to_string())?;
    let since = Micros::from_ms(since_ms);
    run.advance(since).map_err(|over| over.to_string())?;
    let before = run.counts().sent;
    run.advance(scenario.until).map_err(|over| over.to_string())?;
    let report = scenario::report(run.as_ref());
    if report.verdict == Verdict::Violated {
        let first = report.violations.first().map(|found| found.text.clone());
        return Err(format!("{:?} is violated", first.or(report.blame)));
    }
    let late: Vec<_> = report.history.iter().filter(|it| it.call >= since).collect();
    if let Some(open) = late.iter().find(|it| it.returned.is_none() || it.error.is_some()) {
        return Err(format!("{} is not answered: {:?}", open.op, open.error));
    }
    if late.len() < count {
        return Err(format!("{} of the last {count} requests were made", late.len()));
    }
    Ok((report, u64::from(run.counts().sent - before)))
}
