//! Tests the checker of transactions through the public API.
#![cfg(not(target_arch = "wasm32"))]

mod examples;
mod exhaustive;
mod files;
mod graphs;
mod interleaved;
mod properties;
mod sloppy;
mod traps;
mod variants;

use synod_check::transactions::{Consistency, TransactionJudgement};
use synod_check::{Answer, CheckOptions, Judgement, judge_file};

fn judgement(edn: &str, consistency: Consistency) -> Judgement {
    judge_file(edn.as_bytes(), &CheckOptions { consistency, ..CheckOptions::default() })
        .unwrap_or_else(|error| panic!("{error:?}\n{edn}"))
}

fn judge(edn: &str, levels: &str) -> TransactionJudgement {
    let judgement = judgement(edn, levels.parse().expect("a level"));
    let found = judgement.transactions.expect("a history of transactions");
    assert_eq!(
        judgement.verdict == Answer::No,
        found.levels.iter().any(|it| it.asked && !it.anomalies.is_empty()),
        "{edn}"
    );
    found
}

/// The names of the forbidden anomalies, the worst first.
fn forbidden(found: &TransactionJudgement) -> Vec<String> {
    found.anomalies.iter().filter(|it| it.forbidden).map(|it| it.name.to_string()).collect()
}

/// Checks that the excerpt of each forbidden anomaly shows that anomaly.
fn assert_excerpts(edn: &str, found: &TransactionJudgement, level: &str) {
    for anomaly in found.anomalies.iter().filter(|it| it.forbidden) {
        let excerpt = anomaly.example.history.as_deref().expect("a short case has an excerpt");
        let names = forbidden(&judge(excerpt, level));
        assert!(
            names.contains(&anomaly.name.to_string()),
            "{level}: {}, but {names:?}\n{edn}\n{excerpt}",
            anomaly.name
        );
    }
}

/// `quick`, or `long` in the long tests.
fn sample(quick: usize, long: usize) -> usize {
    if std::env::var_os("SYNOD_LONG").is_some() { long } else { quick }
}

fn event(process: usize, stage: &str, steps: &str) -> String {
    format!("{{:process {process}, :type :{stage}, :f :txn, :value [{steps}]}}\n")
}

/// Expands a short notation to EDN.
///
/// `;` separates groups of transactions that follow each other in real time. `|` separates the transactions of a group, which
/// overlap. A transaction may name its process (`p0`) and its end (`fail`, `info`, or `open` for none). Its steps are `x+1`
/// (append), `x=1` (write), and `x?[1,2]`, `x?1` or `x?nil` (read).
fn history(short: &str) -> String {
    let mut edn = String::new();
    let mut next_process = 10;
    for group in short.split(';') {
        let mut ends = String::new();
        for transaction in group.split('|') {
            let (mut process, mut stage, mut call, mut end) =
                (next_process, "ok", String::new(), String::new());
            next_process += 1;
            for word in transaction.split_whitespace() {
                if let Some((key, value)) = word.split_once('?') {
                    call += &format!("[:r :{key} nil]");
                    end += &format!("[:r :{key} {value}]");
                } else if let Some((key, value)) = word.split_once(['+', '=']) {
                    let step = format!(
                        "[:{} :{key} {value}]",
                        if word.contains('+') { "append" } else { "w" }
                    );
                    call += &step;
                    end += &step;
                } else if let Some(number) = word.strip_prefix('p') {
                    process = number.parse().expect("a process");
                } else {
                    stage = word;
                }
            }
            edn += &event(process, "invoke", &call);
            if stage != "open" {
                ends += &event(process, stage, &end);
            }
        }
        edn += &ends;
    }
    edn
}
