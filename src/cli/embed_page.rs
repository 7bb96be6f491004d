//! Part of the build script: embeds the finished page, and its licence notices, in the program.

use super::build_page;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The notices of a program without the page. Only the page's build collects those of other people's code.
const NOTICES_WITHOUT_PAGE: &str = "Synod is licensed under MIT OR Apache-2.0.\n\
    This CLI was built without the web app, so it holds no third-party notices.\n\
    `cargo tree --edges normal --format '{p} {l}'` in its source folder lists its crates and their licences.\n";

/// Writes `page.rs` and `NOTICES.txt` into `out`.
pub fn write(out: &Path) {
    let page = finished_page(out);
    let mut files = Vec::new();
    if let Some(page) = &page {
        collect(page, page, &mut files);
        // In the published crates, Python's files and two wasm modules are in `synod-python`.
        let python = PathBuf::from(env::var_os("DEP_SYNOD_PYTHON_PAGE").unwrap_or_default());
        if python.is_dir() && !page.join("python").is_dir() {
            collect(&python, &python, &mut files);
        }
    }
    for (name, path) in &mut files {
        if name.starts_with("src/") && fs::metadata(&path).is_ok_and(|it| it.len() == 0) {
            *path = copy_source(name, out);
        }
    }
    files.sort();
    let files: String = files
        .iter()
        .map(|(name, path)| format!("    ({name:?}, include_bytes!({path:?})),\n"))
        .collect();
    let text = format!("pub static PAGE: &[(&str, &[u8])] = &[\n{files}];\n");
    fs::write(out.join("page.rs"), text).expect("OUT_DIR can be written");
    let notices = page.map_or(NOTICES_WITHOUT_PAGE.to_owned(), |page| {
        fs::read_to_string(page.join("NOTICES.txt")).expect("a finished page has NOTICES.txt")
    });
    fs::write(out.join("NOTICES.txt"), notices).expect("OUT_DIR can be written");
}

/// Copies one of this crate's files into `out`, without its tests, and returns the copy's path.
///
/// The page shows the protocols' source. To save space, those files are empty in the published crate's page.
/// The copy must equal what `readRust` in `www/system/rust-files.js` returns, because the service worker checks its hash.
fn copy_source(name: &str, out: &Path) -> PathBuf {
    // Cargo runs a build script in the folder of its crate.
    let text = fs::read_to_string(name).expect("the crate has each source of its page");
    let code = text.split_once("\n#[cfg(test)]").map_or(text.as_str(), |(code, _)| code);
    let copy = out.join(name);
    fs::create_dir_all(copy.parent().unwrap_or(out)).expect("OUT_DIR can be written");
    fs::write(&copy, code).expect("OUT_DIR can be written");
    copy
}

/// Returns the folder of the page to embed, if any. `SYNOD_PAGE` can name a folder, or be `none`.
fn finished_page(out: &Path) -> Option<PathBuf> {
    println!("cargo::rerun-if-env-changed=SYNOD_PAGE");
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|it| it == value);
    let builds_program = is("CARGO_FEATURE_CLI", "1") && !is("CARGO_CFG_TARGET_ARCH", "wasm32");
    if !builds_program || is("SYNOD_PAGE", "none") {
        return None;
    }
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets this variable"));
    if let Some(named) = env::var_os("SYNOD_PAGE").filter(|it| !it.is_empty()) {
        let folder = root.join(named);
        if !folder.join("index.html").is_file() {
            println!(
                "cargo::error=SYNOD_PAGE names {}, which holds no finished page",
                folder.display()
            );
            return None;
        }
        println!("cargo::rerun-if-changed={}", folder.display());
        return Some(folder);
    }
    // `./build.sh release` puts the page into the published crate.
    let packaged = root.join("page");
    if packaged.join("index.html").is_file() {
        return Some(packaged);
    }
    // A debug build, or that of a program which uses the library, needs neither Node nor the wasm target.
    let is_wanted = is("PROFILE", "release") && option_env!("CARGO_PRIMARY_PACKAGE").is_some();
    is_wanted.then(|| build_page::build(&root, out)).flatten()
}

/// Collects the files in a folder with their URL paths. Skips source maps and the page as a single file.
fn collect(root: &Path, folder: &Path, files: &mut Vec<(String, PathBuf)>) {
    for entry in fs::read_dir(folder).expect("the page has been built").flatten() {
        let path = entry.path();
        if path.is_dir() {
            collect(root, &path, files);
        } else if path.extension().is_none_or(|it| it != "map") && !path.ends_with("synod.html") {
            let name = path.strip_prefix(root).expect("the file is in the folder");
            files.push((name.to_string_lossy().replace('\\', "/"), path));
        }
    }
}
