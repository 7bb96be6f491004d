//! Checks the number of this crate's dependencies and the direction of its imports.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The most crates that a user of the checker has to compile, build-time crates included.
const DEPENDENCIES_MAX: usize = 20;

/// Each folder may import only the folders after it.
const FOLDERS: [&str; 7] =
    ["raft", "workloads", "report", "transactions", "read", "model", "search"];

/// A module's path below the crate, such as `["read", "log", "clock"]`.
type Module = Vec<String>;

#[test]
fn the_crate_has_few_dependencies() {
    let tree = Command::new(env!("CARGO"))
        .args(["tree", "--package", "synod-check", "--edges", "normal,build"])
        .args(["--prefix", "none", "--offline"])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .expect("cargo runs");
    assert!(tree.status.success(), "{}", String::from_utf8_lossy(&tree.stderr));
    let tree = String::from_utf8_lossy(&tree.stdout);
    // The first line is this crate. Each other line starts with a name and a version.
    let crates: BTreeSet<Vec<&str>> =
        tree.lines().skip(1).map(|line| line.split(' ').take(2).collect()).collect();
    assert!((1..=DEPENDENCIES_MAX).contains(&crates.len()), "{}: {crates:?}", crates.len());
}

#[test]
fn imports_point_from_report_to_search() {
    let rank = |module: &Module| FOLDERS.iter().position(|folder| *folder == module[0]);
    for (from, to) in imports() {
        let is_downward = rank(&from).zip(rank(&to)).is_some_and(|(from, to)| from <= to);
        assert!(is_downward, "{} must not import {}", from.join("::"), to.join("::"));
    }
}

/// A module and the modules inside it may use each other. Modules that are side by side must form no cycle.
#[test]
fn modules_import_each_other_without_cycles() {
    let mut siblings: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (from, to) in imports() {
        if let Some(fork) = from.iter().zip(&to).position(|(one, other)| one != other) {
            siblings.entry(from[..=fork].join("::")).or_default().insert(to[..=fork].join("::"));
        }
    }
    // Removes the modules that import none of the remaining ones. Only a cycle can stop that.
    while !siblings.is_empty() {
        let remaining: BTreeSet<String> = siblings.keys().cloned().collect();
        siblings.retain(|_, imported| !imported.is_disjoint(&remaining));
        assert!(siblings.len() < remaining.len(), "there is a cycle among {remaining:?}");
    }
}

/// Each path that starts with `crate::` or `super::`, with the module that contains it.
fn imports() -> Vec<(Module, Module)> {
    let mut found = Vec::new();
    for (module, code) in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), &[]) {
        for path in paths_in(&code) {
            let mut target = module.clone();
            for name in path.split("::").filter(|name| !name.is_empty()) {
                match name {
                    "crate" => target.clear(),
                    "super" => drop(target.pop()),
                    name => target.push(name.to_owned()),
                }
            }
            found.push((module.clone(), target));
        }
    }
    assert!(found.len() > 100, "only {} imports were found", found.len());
    found
}

/// The paths in some code. `super::{a, b::{c, d}}` gives `super::a`, `super::b::c` and `super::b::d`.
fn paths_in(code: &str) -> Vec<String> {
    let is_in_path = |sign: char| sign.is_alphanumeric() || "_:".contains(sign);
    let (mut paths, mut groups) = (Vec::new(), Vec::<String>::new());
    for piece in code.split_inclusive(|sign| !is_in_path(sign)) {
        let outer = groups.last().map_or("", String::as_str);
        let word = piece.trim_end_matches(|sign| !is_in_path(sign));
        let path = format!("{outer}{word}");
        if piece.ends_with("::{") {
            groups.push(path);
        } else if !word.is_empty() && (path.starts_with("crate::") || path.starts_with("super::")) {
            paths.push(path);
        }
        if piece.ends_with('}') {
            groups.pop();
        }
    }
    paths
}

/// The code of each module in a folder, without comments, unit tests and `lib.rs`.
fn sources(folder: &Path, parent: &[String]) -> Vec<(Module, String)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let mut module = parent.to_vec();
        match name.as_str() {
            "lib" | "tests" => continue,
            "mod" => {}
            _ => module.push(name),
        }
        if path.is_dir() {
            found.extend(sources(&path, &module));
        } else {
            let text = fs::read_to_string(&path).expect("a source file");
            let lines = text.lines().take_while(|line| *line != "mod tests {");
            let code: Vec<&str> = lines.filter_map(|line| line.split("//").next()).collect();
            found.push((module, code.join("\n")));
        }
    }
    found
}
