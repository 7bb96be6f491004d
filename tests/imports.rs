//! The files of a protocol's folder import each other without cycles, so they can be read in order.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The names that follow `super::` in a file, without its comments and tests.
fn imports(text: &str) -> BTreeSet<String> {
    let code = text.lines().take_while(|line| *line != "#[cfg(test)]");
    code.filter(|line| !line.trim_start().starts_with("//"))
        .filter_map(|line| line.split_once("super::"))
        .map(|(_, path)| path.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect())
        .collect()
}

fn check(folder: &Path) {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            check(&path);
        } else {
            let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
            files.insert(name, imports(&fs::read_to_string(&path).expect("a source file")));
        }
    }
    // Removes files that import none of the remaining ones. Only a cycle can stop that.
    while !files.is_empty() {
        let remaining: BTreeSet<String> = files.keys().cloned().collect();
        files.retain(|_, imports| !imports.is_disjoint(&remaining));
        assert!(files.len() < remaining.len(), "{folder:?} has a cycle among {remaining:?}");
    }
}

#[test]
fn protocols_have_no_import_cycles() {
    check(Path::new("src/protocol"));
}
