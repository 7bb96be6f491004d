//! The check of anybody's Raft by its state lines (`crates/check/src/raft`).

#[path = "../../common/findings.rs"]
mod findings;
#[path = "../../fuzz/properties/raft_logs.rs"]
mod raft_logs;

mod forms;
mod notes;
mod overruns;
mod rules;
mod runners;
mod simulated;
mod slips;
mod splitting;
mod stalls;
mod table;
mod unread;

use crate::common::seeds::seeds;
use serde_json::{Value, json};
use synod::base::{Chance, Draws};
use synod::check::Answer;
use synod::check::raft::{Logs, Refusal, Report};

fn check_files(files: &[&[u8]]) -> Result<Report, Refusal> {
    let named = files.iter().zip('a'..).map(|(bytes, name)| (format!("{name}.log"), *bytes));
    Ok(Logs::read(named)?.run.check())
}

fn check(text: &str) -> Result<Report, Refusal> {
    check_files(&[text.as_bytes()])
}

/// "ok", "undecided", "refused:LINE", or each finding as "RULE:LINE".
fn outcome(result: &Result<Report, Refusal>) -> String {
    match result {
        Err(refusal) => format!("refused:{}", refusal.line),
        Ok(report) if report.verdict == Answer::Yes => "ok".to_owned(),
        Ok(report) if report.verdict == Answer::Unknown => "undecided".to_owned(),
        Ok(report) => {
            Vec::from_iter(report.findings.iter().map(|it| format!("{}:{}", it.rule, it.line)))
                .join(" ")
        }
    }
}

/// Node 0 leads term 1 with the vote of node 1, and has committed entry 1, which both have. These are nine lines.
const START: &str = "0 0 F - 0 [] nodes=3; 1 0 F - 0 []; 2 0 F - 0 []; 0 1 C 0 0 []; 1 1 F 0 0 []; 0 1 L 0 0 []; \
    0 1 L 0 0 [1]; 1 1 F 0 0 [1]; 0 1 L 0 1 [1]";

/// Writes state lines. Each is given as node, term, role, vote, commit, log and further fields: `1 2 F - 0 [1,2] boot=2`.
/// The vote `?` is not printed.
fn lines(states: &str) -> String {
    let value = |word: &str| serde_json::from_str(word).unwrap_or(json!(word));
    let line = |state: &str| {
        let words = Vec::from_iter(state.split_whitespace());
        let roles = [("F", "follower"), ("C", "candidate"), ("L", "leader"), ("D", "down")];
        let role = roles.iter().find(|it| it.0 == words[2]).map_or(words[2], |it| it.1);
        let [node, term, commit, log] = [0, 1, 4, 5].map(|at| value(words[at]));
        let mut state =
            json!({ "node": node, "term": term, "role": role, "commit": commit, "log": log });
        if words[3] != "?" {
            state["vote"] = if words[3] == "-" { Value::Null } else { value(words[3]) };
        }
        for (name, word) in words[6..].iter().filter_map(|field| field.split_once('=')) {
            state[name] = value(word);
        }
        format!("{state}\n")
    };
    states.split(';').map(line).collect()
}

#[test]
fn the_fuzzers_findings_and_our_example_have_its_properties() {
    findings::replay("tests/data/fuzz/raft_logs", raft_logs::check);
    raft_logs::check(include_bytes!("../../../examples/raft.log"));
}

#[test]
fn random_states_have_the_fuzzers_properties() {
    for seed in seeds(300) {
        let mut draws = Draws::new(Chance::from_seed(seed));
        let (mut boots, mut states) = ([1; 3], vec![START.to_owned()]);
        for _ in 0..draws.between(1, 12) {
            let [node, term, snapshot] = [2, 4, 2].map(|most| draws.between(0, most));
            let log = Vec::from_iter((0..draws.between(0, 3)).map(|_| draws.between(1, 3)));
            let commit = draws.between(0, snapshot + log.len() as u64);
            let (role, vote) =
                (draws.one(&["F", "F", "C", "L", "D"]), draws.one(&["-", "?", "0", "1", "2"]));
            boots[node as usize] += draws.one(&[0, 0, 1]);
            let more = format!("snapshot={snapshot} boot={}", boots[node as usize]);
            let from = draws.one(&["", "", "", "from=2"]);
            states
                .push(format!("{node} {term} {role} {vote} {commit} {} {more} {from}", json!(log)));
        }
        let text = lines(&states.join(";"));
        let failed = format!("{text}--- FAIL: TestAgree (1.00s)\n");
        let testers = [
            "",
            "",
            "",
            "=== RUN TestA\n",
            "Test: b\n",
            "PASS\n",
            "--- FAIL: TestA\n",
            "panic: c\n",
        ];
        let twice = text.repeat(2);
        let tested = twice.lines().map(|line| format!("{}{line}\n", draws.one(&testers)));
        for text in [&text, &failed, &tested.collect()] {
            let result = std::panic::catch_unwind(|| raft_logs::check(text.as_bytes()));
            assert!(result.is_ok(), "seed {seed}:\n{text}");
        }
    }
}
