//! Part of the build script: builds the page from a checkout. It works on a copy in `OUT_DIR`, so the checkout stays unchanged.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

/// The inputs of the page. The build sees no other file, and a change in any of them repeats it.
const SOURCES: &[&str] = &[
    ".npmrc",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "benches",
    "crates",
    "docs",
    "examples",
    "exercises",
    "package-lock.json",
    "package.json",
    "src",
    "tools",
    "www",
];

/// Folders that builds write among the sources.
const OUTPUTS: &[&str] = &["node_modules", "target", "www/pkg"];

const NODE_MIN: u32 = 26;

/// Cargo's variables that describe the outer build. The user's own settings stay.
const OUTER_VARIABLES: &[&str] = &[
    "CARGO_BUILD_BUILD_DIR",
    "CARGO_CFG_",
    "CARGO_ENCODED_RUSTFLAGS",
    "CARGO_FEATURE_",
    "CARGO_MAKEFLAGS",
    "CARGO_MANIFEST_",
    "CARGO_PKG_",
];

/// Builds the page, unless the checkout has an up-to-date one, and returns its folder. Without Node or the page's sources, this warns and returns `None`.
pub fn build(root: &Path, out: &Path) -> Option<PathBuf> {
    if !root.join("package.json").is_file() {
        return without_page("this copy of the sources does not hold it");
    }
    if node_version().is_none_or(|found| found < NODE_MIN) {
        // A path that does not exist makes Cargo run this script again, so the next build notices a new Node.
        println!("cargo::rerun-if-changed={}", out.join("missing-node").display());
        return without_page("building it needs Node 26 or later (https://nodejs.org)");
    }
    for source in SOURCES.iter().map(|name| root.join(name)).filter(|path| path.exists()) {
        println!("cargo::rerun-if-changed={}", source.display());
    }
    if has_current_page(root) {
        // A later build in the checkout may replace `dist`.
        let page = out.join("page");
        let _ = fs::remove_dir_all(&page);
        copy_all(&root.join("dist"), &page)
            .unwrap_or_else(|error| fail(&format!("dist cannot be copied: {error}")));
        return Some(page);
    }
    let copy = out.join("checkout");
    for name in SOURCES {
        let (from, to) = (root.join(name), copy.join(name));
        let _ = fs::remove_dir_all(&to);
        if from.exists() {
            copy_all(&from, &to)
                .unwrap_or_else(|error| fail(&format!("{name} cannot be copied: {error}")));
        }
    }
    let done = build_command(&copy, out).output();
    let done = done.unwrap_or_else(|error| fail(&format!("Node cannot start: {error}")));
    if !done.status.success() {
        eprint!(
            "{}{}",
            String::from_utf8_lossy(&done.stdout),
            String::from_utf8_lossy(&done.stderr)
        );
        fail("the output of its build names the cause");
    }
    Some(copy.join("dist"))
}

/// Whether `./build.sh build` has made `dist` from the sources as they are now.
fn has_current_page(root: &Path) -> bool {
    let asked = Command::new("node").arg("tools/page-stamp.js").current_dir(root).output();
    asked.is_ok_and(|answer| answer.stdout == b"current\n")
}

fn build_command(checkout: &Path, out: &Path) -> Command {
    let mut command = Command::new("node");
    command.args(["tools/cli.js", "build", "local"]).current_dir(checkout);
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if OUTER_VARIABLES.iter().any(|prefix| text.starts_with(prefix)) || text == "TARGET" {
            command.env_remove(&name);
        }
    }
    command.env("CARGO_TARGET_DIR", out.join("target"));
    if env::var_os("SYNOD_CACHE").is_none() {
        command.env("SYNOD_CACHE", out.join("tools"));
    }
    command
}

/// Copies a file or a folder. The copies keep their times, so Cargo compiles only the files that have changed.
fn copy_all(from: &Path, to: &Path) -> io::Result<()> {
    if from.is_dir() {
        for entry in fs::read_dir(from)? {
            let entry = entry?;
            if !OUTPUTS.iter().any(|output| entry.path().ends_with(output)) {
                copy_all(&entry.path(), &to.join(entry.file_name()))?;
            }
        }
        return Ok(());
    }
    fs::create_dir_all(to.parent().unwrap_or(to))?;
    let mut copy = fs::File::create(to)?;
    io::copy(&mut fs::File::open(from)?, &mut copy)?;
    copy.set_modified(fs::metadata(from)?.modified()?)
}

/// Returns the major and the minor version of Node.
fn node_version() -> Option<u32> {
    let printed = Command::new("node").arg("--version").output().ok()?.stdout;
    let version = String::from_utf8(printed).ok()?;
    version.strip_prefix('v')?.split('.').next()?.parse().ok()
}

fn without_page(reason: &str) -> Option<PathBuf> {
    println!(
        "cargo::warning=synod is built without its web app: {reason}. It cannot show anything in a browser, or list the notices of other software."
    );
    None
}

fn fail(reason: &str) -> ! {
    println!(
        "cargo::error=synod cannot build its web app: {reason}. Set SYNOD_PAGE=none to build the CLI without it."
    );
    std::process::exit(1)
}
