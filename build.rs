//! Puts the page into `synod`, where that is what is being built to be installed: a release build that somebody asked
//! for by name. Any other build, that of a program which uses the library among them, needs neither Node nor wasm.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-env-changed=SYNOD_PAGE");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo says where"));
    let page = wanted(&out).then(|| made(&out));
    let mut files = Vec::new();
    if let Some(page) = &page {
        collect(page, page, &mut files);
    }
    files.sort();
    let files: String = files
        .iter()
        .map(|(name, path)| format!("    ({name:?}, include_bytes!({path:?})),\n"))
        .collect();
    let text = format!("pub static PAGE: &[(&str, &[u8])] = &[\n{files}];\n");
    fs::write(out.join("page.rs"), text).expect("OUT_DIR can be written");
}

/// Whether the page belongs into what is being built. `SYNOD_PAGE=none` says no, as the benchmarks do.
fn wanted(out: &Path) -> bool {
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|it| it == value);
    // Of cargo's own profiles `release` alone writes there; those of the modules and the long tests have other names.
    let is_release = out.components().any(|part| part.as_os_str() == "release");
    option_env!("CARGO_PRIMARY_PACKAGE").is_some()
        && env::var_os("CARGO_FEATURE_CLI").is_some()
        && !is("CARGO_CFG_TARGET_ARCH", "wasm32")
        && !is("SYNOD_PAGE", "none")
        && is_release
}

/// The folder of the page, which the checkout's own build makes.
fn made(out: &Path) -> PathBuf {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo says where"));
    // What the build itself writes is no reason to build again.
    let page = fs::read_dir(root.join("www")).expect("the page's sources are there");
    let page = page.flatten().map(|entry| entry.path());
    let sources = ["src", "modules", "tools", "Cargo.lock"].map(|name| root.join(name));
    for source in page.filter(|path| !path.ends_with("pkg")).chain(sources) {
        println!("cargo::rerun-if-changed={}", source.display());
    }
    let version = Command::new("node").arg("--version").output();
    let version = version.map(|it| String::from_utf8_lossy(&it.stdout).into_owned());
    let major =
        version.ok().and_then(|it| it.trim().strip_prefix('v')?.split('.').next()?.parse().ok());
    if major.is_none_or(|major: u32| major < 20) {
        missing("Node 20 or later (https://nodejs.org), which makes the page");
    }
    // Beside this build's own folder, which cargo holds: so modules that `./build.sh build` has compiled are not compiled again.
    let release = out.ancestors().find(|path| path.ends_with("release"));
    let target = release.and_then(Path::parent).unwrap_or(out);
    let mut build = Command::new("node");
    build.args(["tools/cli.js", "build"]).current_dir(&root);
    // What cargo tells this script is about another build. The user's own settings stay.
    let inherited = [
        "CARGO_CFG_",
        "CARGO_FEATURE_",
        "CARGO_MANIFEST_",
        "CARGO_PKG_",
        "CARGO_ENCODED_RUSTFLAGS",
        "CARGO_MAKEFLAGS",
    ];
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if inherited.iter().any(|prefix| text.starts_with(prefix)) || text == "TARGET" {
            build.env_remove(&name);
        }
    }
    let done = build.env("CARGO_TARGET_DIR", target).output();
    let done = done.unwrap_or_else(|error| missing(&format!("Node ({error})")));
    if !done.status.success() {
        eprint!(
            "{}{}",
            String::from_utf8_lossy(&done.stdout),
            String::from_utf8_lossy(&done.stderr)
        );
        missing("what is named above, with which the page is built");
    }
    root.join("dist")
}

fn missing(what: &str) -> ! {
    println!("cargo::error=synod holds its page, and building that needs {what}");
    std::process::exit(1)
}

/// The files in a folder with their names as addresses, without the maps that only debuggers read.
fn collect(root: &Path, folder: &Path, files: &mut Vec<(String, PathBuf)>) {
    for entry in fs::read_dir(folder).expect("the page has been built").flatten() {
        let path = entry.path();
        if path.is_dir() {
            collect(root, &path, files);
        } else if path.extension().is_none_or(|it| it != "map") {
            let name = path.strip_prefix(root).expect("it is in there");
            files.push((name.to_string_lossy().replace('\\', "/"), path));
        }
    }
}
