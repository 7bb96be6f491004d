//! `--junit` of `synod check` and `synod run`.

use super::{GOOD, PROGRAM, UNDECIDED, VIOLATED, command, folder, synod, write};
use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus};
use serde_json::json;
use std::fs::read_to_string;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

fn cases(xml: &str) -> Vec<TestCase> {
    let report = Report::deserialize_from_str(xml).expect("it is a JUnit report");
    report.test_suites.into_iter().flat_map(|suite| suite.test_cases).collect()
}

/// The result of each test case in a report file.
pub fn results(report: &str) -> Vec<String> {
    let cases = cases(&read_to_string(report).expect("the report exists"));
    let result = |case: TestCase| match case.status {
        TestCaseStatus::Success { .. } => "pass".to_owned(),
        TestCaseStatus::Skipped { .. } => "skipped".to_owned(),
        TestCaseStatus::NonSuccess { kind, ty, .. } => {
            let element = if matches!(kind, NonSuccessKind::Failure) { "failure" } else { "error" };
            format!("{element} {}", ty.as_deref().unwrap_or_default())
        }
    };
    cases.into_iter().map(result).collect()
}

#[test]
fn each_history_is_a_test_case() {
    let folder = folder("junit-check");
    let files = [("good", GOOD), ("bad", VIOLATED), ("open", UNDECIDED), ("odd", "nonsense")];
    let [good, bad, open, odd] = files.map(|(name, text)| write(&folder, name, text));
    let report = write(&folder, "report.xml", "");
    for more in [&[][..], &["--json"]] {
        let args = ["check", &good, &bad, &open, &odd, "missing", "--junit", &report];
        let (code, output, _) = synod(&[&args, more].concat(), "");
        assert!(code == 1 && output.contains("Nobody ever wrote 2"), "{output}");
        let unreadable = "error unreadable";
        let expected = ["pass", "failure violated", "error undecided", unreadable, unreadable];
        assert_eq!(results(&report), expected);
        let xml = read_to_string(&report).expect("the report exists");
        assert_eq!(cases(&xml)[1].name.as_str(), bad);
        for part in ["failures=\"1\" errors=\"3\"", "Nobody ever wrote 2", "no such file"] {
            assert!(xml.contains(part), "{part}: {xml}");
        }
    }
}

#[test]
fn each_scenario_is_a_test_case() {
    let folder = folder("junit-run");
    let idle = json!({ "protocol": "raft", "until_ms": 100 });
    let mut unmet = idle.clone();
    unmet["expect"] = json!({ "linearizable": false });
    let [idle, unmet] =
        [("idle", idle), ("unmet", unmet)].map(|(name, it)| write(&folder, name, it.to_string()));
    let report = write(&folder, "report.xml", "");
    // This ready scenario expects its violation.
    let (code, _, error) =
        synod(&["run", "raft/stale-read", &unmet, "missing", "--junit", &report], "");
    assert!(code == 1 && error.contains("unmet: not as expected"), "{error}");
    assert_eq!(results(&report), ["pass", "failure violated", "error unreadable"]);
    let xml = read_to_string(&report).expect("the report exists");
    assert!(xml.contains("message=\"not as expected: "), "{xml}");
    assert_eq!(synod(&["run", &idle, "--liveness", "--junit", &report], "").0, 3);
    assert_eq!(results(&report), ["error undecided"]);
}

#[test]
fn any_name_and_content_give_valid_xml() {
    let odd = "<a b=\"c\">&']]>\t\u{1}\u{1b}[31m\u{fffe}\u{ffff}\u{85}é🙂\n";
    let read =
        json!({ "process": 0, "op": "read", "key": odd, "call": 1, "return": 2, "result": odd });
    let history = format!("{}\n{read}", json!({ "model": "register" }));
    let (code, xml, _) = synod(&["check", "-", odd, "--junit", "-"], &history);
    // The production `Char` of XML 1.0.
    let is_allowed = |it| matches!(it, '\t' | '\n' | '\r' | ' '..='\u{fffd}' | '\u{10000}'..);
    assert!(code == 1 && xml.chars().all(is_allowed) && !xml.contains("]]>"), "{xml:?}");
    let escaped = "<a b=\"c\">&']]>\\t\\u0001\\u001b[31m\\ufffe\\uffff\\u0085é🙂\\n";
    assert_eq!(cases(&xml)[1].name.as_str(), escaped);
}

#[test]
fn a_killed_program_leaves_no_report_that_passes() {
    let folder = folder("junit-killed");
    let (good, report) = (write(&folder, "good", GOOD), write(&folder, "report.xml", ""));
    assert_eq!(synod(&["check", &good, "--junit", &report], "").0, 0);
    let mut program = command(PROGRAM);
    program.args(["check", &good, "-", "--junit", &report]);
    let mut program =
        program.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("it starts");
    let mut output = BufReader::new(program.stdout.take().expect("it is piped"));
    output.read_line(&mut String::new()).expect("it prints the first verdict");
    program.kill().expect("it waits for input");
    program.wait().expect("it ends");
    assert_eq!(results(&report), ["error undecided"; 2]);
}

#[test]
fn a_report_replaces_no_other_file() {
    let folder = folder("junit-refused");
    let [first, second] = ["first", "second"].map(|name| write(&folder, name, GOOD));
    let both = folder.join("both").display().to_string();
    let nowhere = folder.join("no/report.xml").display().to_string();
    for (args, message) in [
        // `synod check --junit *.edn`
        (&["check", "--junit", &first, &second][..], "this is not a JUnit report"),
        (&["run", "--junit", &first, &first], "this is an input file"),
        (&["check", &first, "--json", "--junit", "-"], "both write to standard output"),
        (&["check", &first, "--html", &both, "--junit", &both], "name two files"),
        (&["check", &first, "--junit", &nowhere], &nowhere),
        (&["run", &first, &second, "--json"], "name one scenario"),
    ] {
        let (code, output, error) = synod(args, "");
        assert!(code == 2 && output.is_empty() && error.contains(message), "{args:?}: {error}");
    }
    assert_eq!(read_to_string(&first).expect("it still exists"), GOOD);
}
