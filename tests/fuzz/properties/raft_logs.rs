//! What must hold when the check of Raft reads any bytes.

use serde_json::Value;
use std::collections::BTreeSet;
use synod::check::Answer;
use synod::check::raft::{Input, Logs, Runs, Standing, decode, is_log};

/// Panics if the check mishandles `input`.
pub fn check(input: &[u8]) {
    check_as_many_runs(input);
    check_as_one_run(input);
}

fn check_as_many_runs(input: &[u8]) {
    let inputs = [Input::of_bytes("log".to_owned(), input)];
    let all = Runs::check(&inputs, &|_| ());
    assert!(!Runs::paragraphs(&all.ranked()).is_empty(), "there is neither a run nor a refusal");
    assert_eq!(all.table()["runs"].as_array().map(Vec::len), Some(all.runs.len()));
    for run in &all.runs {
        assert!(
            run.test.failure.is_none() || run.standing() != Standing::Valid,
            "a failed test is green"
        );
        // The page reads a run again. A line of another run that cannot be read may then get it refused.
        if let (Ok(report), Ok(logs)) = (&run.result, run.logs(&inputs)) {
            let again = logs.run.check();
            assert!(
                !report.notes.is_empty() || report.summary == again.summary,
                "the page has another run"
            );
            logs.recording(&again);
        }
    }
}

fn check_as_one_run(input: &[u8]) {
    let logs = match Logs::read([("log".to_owned(), input)]) {
        Ok(logs) => logs,
        Err(refusal) => return assert!(!refusal.advice.is_empty(), "no advice: {refusal}"),
    };
    let report = logs.run.check();
    assert_eq!(report.verdict == Answer::No, !report.findings.is_empty());
    assert!(!report.lines().is_empty());
    let recording = logs.recording(&report);
    let states = recording["whole"]["raft"]["states"].as_array().expect("a list");
    let row_of = |state: &Value| state[0].as_u64().expect("a short log has all its rows") as usize;
    assert!(states.iter().all(|state| recording["whole"]["logs"][row_of(state)][1] == state[2]));

    // One node's lines after another's give the same verdict, by the same rules.
    let text = decode("log", input).expect("it has been read");
    let lines = Vec::from_iter(text.split('\n'));
    let number = |state: &Value| state[1].as_str()?.strip_prefix("line ")?.parse::<usize>().ok();
    let mut own =
        Vec::from_iter(states.iter().filter_map(|it| Some((it[2].as_u64()?, number(it)?))));
    let is_plain =
        own.len() == text.matches('{').count() && own.len() == text.trim_end().split('\n').count();
    if is_plain
        && is_log(&text)
        && BTreeSet::from_iter(own.iter().map(|it| it.1)).len() == own.len()
    {
        own.sort_unstable();
        let joined = Vec::from_iter(own.iter().map(|(_, number)| lines[number - 1])).join("\n");
        let again = Logs::read([("log".to_owned(), joined.as_bytes())])
            .expect("the same lines")
            .run
            .check();
        let [before, after] =
            [&report, &again].map(|it| BTreeSet::from_iter(it.findings.iter().map(|it| it.rule)));
        assert_eq!((report.verdict, before), (again.verdict, after), "the order of lines decides");
    }
}
