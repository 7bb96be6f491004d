//! The repository has no marks of unfinished work, and names no machine.

use crate::sources::{assert_none, files_under, numbered};

#[test]
#[ignore = "slow"]
fn nothing_is_left_unfinished() {
    // Spelt in two halves, so that this file does not find itself.
    let marks = [
        concat!("TO", "DO"),
        concat!("FIX", "ME"),
        concat!("X", "XX"),
        concat!("todo", "!("),
        concat!("unimplemented", "!("),
    ];
    assert_none(&lines_with(&marks));
}

#[test]
#[ignore = "slow"]
fn no_machine_is_named() {
    let mut wrong = lines_with(&[
        concat!("registry.", "npmjs"),
        concat!("index.", "crates.io"),
        concat!("static.", "crates.io"),
        concat!("deb.", "debian.org"),
        concat!("pypi", ".org"),
    ]);
    for (path, text) in files_under("", &[]) {
        for (number, line) in numbered(&text) {
            for folder in [concat!("/wo", "rk/"), concat!("/ro", "ot/")] {
                let absolute = |(at, _): (usize, &str)| {
                    !line[..at].ends_with(|c: char| c.is_alphanumeric() || "_.-}".contains(c))
                };
                if line.match_indices(folder).any(absolute) {
                    wrong.push(format!("{path}:{number}: {folder} is a path of one machine"));
                }
            }
        }
    }
    assert_none(&wrong);
}

/// Each line of the repository, lock files apart, that contains one of `words`.
fn lines_with(words: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    for (path, text) in files_under("", &[]) {
        for (number, line) in numbered(&text) {
            if let Some(word) = words.iter().find(|word| line.contains(**word)) {
                found.push(format!("{path}:{number}: {word}"));
            }
        }
    }
    found
}
