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
