//! Hunts in a made-up program, whose runs cost nothing.

use super::*;
use crate::recording::samples::{cluster, delivered};
use crate::run::Run;
use crate::verdict::judge;
use std::sync::Mutex;

const RUNS: u64 = LAG + 8;

/// The script of each run by its seed, and the number of orders. `message` gives the type of a run's only message.
fn scripts(jobs: usize, message: fn(u64) -> Option<String>) -> (BTreeMap<u64, Script>, usize) {
    let scripts = Mutex::new(BTreeMap::new());
    let test = |plan: &Plan, stop: Stop| {
        let seed = plan.settings.seed;
        scripts.lock().unwrap().extend(plan.script.clone().map(|script| (seed, script)));
        let messages = Vec::from_iter(message(seed).map(|name| delivered(0, 1, 5, &name)));
        let run = Run {
            raft: None,
            plan: plan.clone(),
            recording: cluster(messages),
            history: Vec::new(),
            request_ids: Vec::new(),
            remarks: Vec::new(),
            stale_reads: Vec::new(),
            fault_sentences: Vec::new(),
            round_times: Vec::new(),
            has_spun: false,
            has_polled: false,
            respite: None,
            main_start: 0,
            abort: None,
        };
        Ok(judge(run, stop))
    };
    let (hunt, _) =
        Hunt::new(&Settings::of("--node-count 3"), true, &test, jobs, &|| false).unwrap();
    let search = Search { random: Random::new(1), runs_max: RUNS, like: None, progress: &|_| {} };
    let (find, tally) = hunt.search(&search).unwrap();
    assert!(find.is_none() && tally.runs == RUNS);
    (scripts.into_inner().unwrap(), tally.orders)
}

#[test]
fn only_episodes_with_a_new_order_shape_later_runs() {
    let (silent, no_orders) = scripts(1, |_| None);
    let (monotonous, one_order) = scripts(1, |_| Some("same".to_owned()));
    let (varied, orders) = scripts(1, |seed| Some(format!("type {seed}")));
    assert_eq!([no_orders, one_order, orders], [0, 1, RUNS as usize]);
    let differences = |of: &BTreeMap<u64, Script>, to: &BTreeMap<u64, Script>| {
        of.values().zip(to.values()).filter(|(one, other)| one != other).count() as u64
    };
    assert!((1..=RUNS - LAG).contains(&differences(&silent, &monotonous)));
    assert!((1..=RUNS - LAG).contains(&differences(&monotonous, &varied)));
}

#[test]
fn the_runs_do_not_depend_on_the_number_of_jobs() {
    let scripts = |jobs| scripts(jobs, |seed| Some(format!("type {seed}")));
    assert!(scripts(1) == scripts(16));
}
