//! The histories that tests/data/public.json lists. The files themselves are not in the repository.

#[path = "public_path.rs"]
mod public_path;

use serde::Deserialize;

/// A public history with the verdict of another checker.
#[derive(Deserialize)]
pub struct History {
    /// The path below the folder of the public data.
    pub file: String,
    /// `yes` or `no` for linearizability or strict serializability, or why Synod refuses the file.
    #[serde(default)]
    pub verdict: String,
    /// The number of operations. Only porcupine's histories have it.
    pub operations: Option<usize>,
}

impl History {
    /// Returns the file's text, or a message that says how to get the file.
    pub fn read(&self) -> Result<String, String> {
        let path = public_path::public_path(&self.file);
        std::fs::read_to_string(&path)
            .map_err(|why| format!("{}: {why}. See docs/internals/testing.md.", path.display()))
    }
}

/// Returns the listed files that have a verdict.
pub fn histories() -> Vec<History> {
    #[derive(Deserialize)]
    struct Source {
        files: Vec<History>,
    }
    let sources: Vec<Source> =
        serde_json::from_str(include_str!("../data/public.json")).expect("a list of sources");
    let files = sources.into_iter().flat_map(|source| source.files);
    files.filter(|file| !file.verdict.is_empty()).collect()
}
