//! How `synod test` is built into the program. `crates/harness` tests the command itself.

use super::{PROGRAM, command, folder, run, synod};

#[test]
fn bad_arguments_give_maelstroms_exit_code() {
    assert_eq!(synod(&["test", "--help"], "").0, 0);
    assert_eq!(synod(&["--color", "never", "test", "--wrong"], "").0, 254);
    assert_eq!(synod(&["check", "test", "--wrong"], "").0, 2);
}

#[cfg(unix)]
#[test]
fn what_a_node_prints_stays_text() {
    let words = ["test", "--bin", "sh", "--", "-c", r"printf '\033[2Jgone\n'; cat"];
    let (code, said, _) = run(command(PROGRAM).current_dir(folder("test-text")).args(words), "");
    assert_eq!(code, 255);
    assert!(said.contains(r"The line: \u001b[2Jgone"), "{said}");
}

#[cfg(unix)]
#[test]
#[ignore = "slow"]
fn a_junit_report_has_the_verdict() {
    let folder = folder("test-junit");
    let echo = concat!(env!("CARGO_MANIFEST_DIR"), "/crates/harness/tests/nodes/echo.py");
    let test = |more: &[&str]| {
        let words =
            "test -w echo --node-count 1 --time-limit 1 --rate 20 --shrink-limit 0".split(' ');
        run(command(PROGRAM).current_dir(&folder).args(words).args(more), "")
    };
    for (program, code, result) in [
        (&[echo][..], 0, "pass"),
        (&[echo, "upper-case"], 1, "failure violated"),
        (&["./absent"], 255, "error undecided"),
    ] {
        assert_eq!(test(&[&["--junit", "report.xml", "--bin"], program].concat()).0, code);
        assert_eq!(super::junit::results(&folder.join("report.xml").to_string_lossy()), [result]);
    }
    let (_, xml, said) = test(&["--junit", "-", "--bin", echo, "upper-case"]);
    assert!(xml.starts_with("<?xml") && xml.contains("PLEASE ECHO"), "{xml}");
    assert!(said.ends_with("Analysis invalid!\n"), "{said}");
    let (_, json, said) = test(&["--json", "--bin", echo, "upper-case"]);
    assert_eq!(serde_json::from_str::<serde_json::Value>(&json).unwrap()["verdict"], "invalid");
    assert!(said.ends_with("Analysis invalid!\n"), "{said}");
    assert_eq!(test(&["--json", "--junit", "-", "--bin", echo]).0, 254);
    assert_eq!(test(&["--junit", "no/folder.xml", "--bin", echo]).0, 254);
}
