//! The files of a protocol's folder import each other without cycles, so they can be read in order.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

fn names(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_')
        .filter(|it| !it.is_empty())
        .map(String::from)
}

/// The names that follow `super::` in a file, alone or in braces, without its comments and tests.
fn imports(text: &str) -> BTreeSet<String> {
    let code = text.lines().take_while(|line| *line != "#[cfg(test)]");
    let code: String = code.filter(|line| !line.trim_start().starts_with("//")).collect();
    let mut found = BTreeSet::new();
    for path in code.replace("super::super::", "").split("super::").skip(1) {
        match path.strip_prefix('{').and_then(|rest| rest.split_once("};")) {
            Some((group, _)) => found.extend(names(group)),
            None => found.extend(names(path).next()),
        }
    }
    found
}

/// For each name that a folder's `mod.rs` exports, the file that defines it.
fn exports(folder: &Path) -> BTreeMap<String, String> {
    let text = fs::read_to_string(folder.join("mod.rs")).unwrap_or_default();
    let uses = text.split("\npub use ").skip(1);
    let uses = uses.filter_map(|rest| rest.split_once(';')?.0.split_once("::"));
    uses.flat_map(|(file, list)| names(list).map(|name| (name, file.to_owned()))).collect()
}

fn check(folder: &Path) {
    let exports = exports(folder);
    let file_of = |name: String| exports.get(&name).cloned().unwrap_or(name);
    let mut files: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            check(&path);
        } else {
            let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
            let imports = imports(&fs::read_to_string(&path).expect("a source file"));
            files.insert(name, imports.into_iter().map(file_of).collect());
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
