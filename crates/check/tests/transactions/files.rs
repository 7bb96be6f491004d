//! Our own and public histories with known verdicts.

#[path = "../../../../tests/common/public_path.rs"]
mod public_path;

use crate::{assert_excerpts, forbidden, judge};
use serde::Deserialize;
use std::path::PathBuf;

fn path(file: &str) -> PathBuf {
    public_path::public_path(&format!("histories/{file}"))
}

fn read(file: &str) -> String {
    std::fs::read_to_string(path(file)).expect(file)
}

#[derive(Deserialize)]
struct Row {
    file: String,
    level: String,
    valid: bool,
    anomalies: Vec<String>,
}

#[test]
#[ignore = "slow"]
fn each_labelled_history_has_its_verdict_at_each_level() {
    let read =
        |file: &str| std::fs::read_to_string(format!("../../tests/data/{file}")).expect(file);
    let rows: Vec<Row> = serde_json::from_str(&read("transactions/expected.json")).expect("rows");
    assert!(rows.len() > 300);
    for Row { file, level, valid, anomalies } in rows {
        let found = judge(&read(&format!("transactions/{file}")), &level);
        let names = forbidden(&found);
        assert_eq!(found.elle.valid, valid, "{file} at {level}: {names:?}");
        assert!(anomalies.iter().all(|name| names.contains(name)), "{file} at {level}: {names:?}");
        assert_excerpts(&file, &found, &level);
    }
}

#[test]
#[ignore = "needs the public histories: see docs/internals/testing.md"]
fn the_histories_of_elle_and_elle_cli_have_their_anomalies() {
    for (file, level, expected) in [
        ("rw-register.edn", "read-uncommitted", "garbage-read"),
        ("rw-register.json", "read-uncommitted", "garbage-read"),
        ("paper-example.edn", "serializable", "G-single-item"),
        ("paper-example.json", "serializable", "G-single-item"),
        ("list-append-gh-30.edn", "serializable", "G2-item"),
        ("si-without-g-single.edn", "snapshot-isolation", ""),
        ("si-without-g-single.edn", "repeatable-read", "G2-item"),
        ("si-without-g-single.edn", "serializable", "G2-item"),
    ] {
        assert_eq!(
            forbidden(&judge(&read(&format!("jepsen/{file}")), level)).join(" "),
            expected,
            "{file} at {level}"
        );
    }
}
