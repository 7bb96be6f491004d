//! Reads the files of the repository.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// What package managers write. The bench of other libraries has its own.
pub const LOCK_FILES: [&str; 5] = [
    "Cargo.lock",
    "package-lock.json",
    "benches/lock-service/Cargo.lock",
    "benches/peers/Cargo.lock",
    "benches/peers/package-lock.json",
];

pub fn assert_none(wrong: &[String]) {
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

pub fn numbered(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.lines().enumerate().map(|(index, line)| (index + 1, line))
}

/// The text files under `prefix` with one of `extensions` (none named: all), without lock files and
/// without what .gitignore names (its lines are all of the form `/path`).
pub fn files_under(prefix: &str, extensions: &[&str]) -> BTreeMap<String, String> {
    let ignored = fs::read_to_string(".gitignore").expect(".gitignore is in the repository");
    let mut skip: Vec<&str> = ignored.lines().filter_map(|line| line.strip_prefix('/')).collect();
    // Samples stay as they were written.
    skip.extend([".git", "tests/data"]);
    skip.extend(LOCK_FILES);

    let mut files = BTreeMap::new();
    let mut folders = vec![String::new()];
    while let Some(folder) = folders.pop() {
        let entries =
            fs::read_dir(Path::new(".").join(&folder)).expect("a folder of the repository");
        for entry in entries.map(|entry| entry.expect("an entry of a folder")) {
            let path = format!("{folder}{}", entry.file_name().to_string_lossy());
            let extension = Path::new(&path).extension().map_or("", |it| it.to_str().unwrap_or(""));
            if skip.contains(&path.as_str()) {
                continue;
            } else if entry.path().is_dir() {
                folders.push(path + "/");
            } else if path.starts_with(prefix)
                && (extensions.is_empty() || extensions.contains(&extension))
                && let Ok(text) = fs::read_to_string(&path)
            {
                files.insert(path, text);
            }
        }
    }
    files
}
