//! The ready scenarios of every protocol: what their runs come to, and that it does not matter how
//! they are walked.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use synod::base::Micros;
use synod::scenario::{BUDGET, Scenario, build, protocols, run};

fn path(of: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(of)
}

/// The ready scenarios of a protocol, by name, in the order in which the page lists them.
fn gallery(protocol: &str) -> Vec<(String, Scenario)> {
    let folder = path("www/content/scenarios").join(protocol);
    let index = fs::read_to_string(folder.join("index.json")).expect("the gallery is there");
    let names: Vec<String> = serde_json::from_str(&index).expect("a list of names");
    let read = |name: String| {
        let text = fs::read_to_string(folder.join(format!("{name}.json"))).expect("a scenario");
        let scenario = Scenario::parse(&text).expect("it is sound");
        (name, scenario)
    };
    names.into_iter().map(read).collect()
}

/// Trace hashes by protocol and scenario.
type Hashes = BTreeMap<String, BTreeMap<String, String>>;

fn names_in(hashes: &Hashes) -> impl Iterator<Item = (&String, &String)> {
    hashes.iter().flat_map(|(protocol, runs)| runs.keys().map(move |name| (protocol, name)))
}

/// The same here and in Node (gallery-hashes.test.js). `UPDATE=1` writes tests/data/gallery-hashes.json again.
#[test]
fn runs_have_the_hashes_that_were_written_down() {
    let hash = |(name, scenario): (String, Scenario)| {
        let report = run(&scenario, BUDGET).expect("within budget");
        (name, report.trace_hash)
    };
    let of = |protocol: &str| gallery(protocol).into_iter().map(hash).collect();
    let found: Hashes = protocols().map(|protocol| (protocol.to_owned(), of(protocol))).collect();
    let path = path("tests/data/gallery-hashes.json");
    if std::env::var_os("UPDATE").is_some() {
        let text = serde_json::to_string_pretty(&found).expect("JSON");
        fs::write(&path, format!("{text}\n")).expect("it can be written");
    }
    let text = fs::read_to_string(&path).expect("tests/data/gallery-hashes.json is there");
    let written: Hashes = serde_json::from_str(&text).expect("it is JSON");
    for (protocol, name) in [&found, &written].into_iter().flat_map(names_in) {
        assert_eq!(
            found.get(protocol).and_then(|hashes| hashes.get(name)),
            written.get(protocol).and_then(|hashes| hashes.get(name)),
            "a run is new or has changed; if that is meant, run `node tools/scenario.js {protocol}/{name}`, \
             or this test with UPDATE=1 for all runs"
        );
    }
}

#[test]
#[ignore = "slow"]
fn walking_back_and_forth_changes_nothing() {
    for (name, scenario) in protocols().flat_map(gallery) {
        let mut straight = build(&scenario, BUDGET).expect("it fits");
        straight.advance(scenario.until).expect("within budget");
        let mut walked = build(&scenario, BUDGET).expect("it fits");
        for hundredths in [40, 10, 90, 55, 0, 100] {
            let to = Micros(scenario.until.0 * hundredths / 100);
            walked.seek(to).expect("within budget");
        }
        assert_eq!(walked.trace_hash(), straight.trace_hash(), "{name}");
        assert_eq!(walked.counts(), straight.counts(), "{name}");
    }
}
