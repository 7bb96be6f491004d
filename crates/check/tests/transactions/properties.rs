//! Random histories against the exhaustive judge.

use crate::exhaustive::is_valid;
use crate::sloppy::History;
use crate::{assert_excerpts, judge, sample};
use std::collections::BTreeSet;
use synod_check::transactions::{Dependency, Example, Level};

#[test]
fn an_anomaly_means_invalid_and_a_proof_means_valid() {
    let (mut invalid, mut missed) = (0, 0);
    for seed in 0..sample(3000, 100_000) {
        let history = History::random(seed, 6);
        let edn = history.edn();
        let found = judge(&edn, "serializable");
        let has_internal = found.anomalies.iter().any(|it| it.name.to_string() == "internal");
        for it in found.levels {
            let (level, is_valid) = (it.level, is_valid(&history, it.level.name()));
            assert!(
                it.anomalies.is_empty() || !is_valid,
                "seed {seed}: false {:?} at {level}\n{edn}",
                it.anomalies
            );
            // The judge is stricter than these levels.
            if it.plain == Level::ReadUncommitted
                || it.plain == Level::ReadCommitted && has_internal
            {
                continue;
            }
            let is_exact = it.proven || history.has_lists && it.plain == Level::Serializable;
            assert!(
                it.anomalies.is_empty() == is_valid || !is_exact,
                "seed {seed}: missed at {level}\n{edn}"
            );
            invalid += usize::from(!is_valid);
            missed += usize::from(!is_valid && it.holds);
        }
    }
    println!("missed {missed} of {invalid} violations");
    assert!(missed * 50 < invalid);
}

#[test]
fn each_example_fits_together_and_its_excerpt_shows_the_anomaly() {
    let mut names = BTreeSet::new();
    for seed in 0..sample(1500, 20_000) {
        let edn = History::random(seed, 12).edn();
        let level =
            ["serializable", "strong-session-serializable", "strict-serializable"][seed % 3];
        let found = judge(&edn, level);
        assert_excerpts(&edn, &found, level);
        found
            .anomalies
            .iter()
            .filter(|it| it.example.cycle)
            .for_each(|it| assert_cycle(&it.example, &edn));
        names.extend(found.anomalies.iter().map(|it| it.name));
    }
    assert!(names.len() >= 20, "the histories have only {names:?}");
}

fn assert_cycle(Example { transactions, edges, .. }: &Example, edn: &str) {
    assert_eq!(
        BTreeSet::from_iter(transactions.iter().map(|it| &it.name)).len(),
        edges.len(),
        "{edn}"
    );
    for (index, edge) in edges.iter().enumerate() {
        assert_eq!((edge.from, edge.to), (index, (index + 1) % edges.len()), "{edn}");
        let (from, to) = (&transactions[edge.from], &transactions[edge.to]);
        if let Dependency::Process | Dependency::Realtime = edge.kind {
            assert!(from.end_line.is_some_and(|end| end < to.call_line), "{edn}");
            assert!(edge.kind == Dependency::Realtime || from.process == to.process, "{edn}");
            continue;
        }
        let steps = [&from.steps[edge.from_step.expect(edn)], &to.steps[edge.to_step.expect(edn)]];
        assert_eq!(
            steps.map(|it| if it.verb == "read" { "r" } else { "w" }).concat(),
            edge.kind.to_string(),
            "{edn}"
        );
        assert!(steps[0].key == steps[1].key && steps.iter().all(|it| it.marked), "{edn}");
    }
}
