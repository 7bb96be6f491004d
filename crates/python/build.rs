//! Gives the build script of `synod` the folder of this crate's part of the page, as `DEP_SYNOD_PYTHON_PAGE`.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let root = std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets this variable");
    println!("cargo::metadata=page={root}/page");
}
