//! The files of the page: embedded by build.rs, or in a folder.

use std::path::Path;
use synod_relay::Files;

include!(concat!(env!("OUT_DIR"), "/page.rs"));

const NO_PAGE: &str = "this CLI was built without the web app. Install Node and Rust's target \
    wasm32-unknown-unknown, and run `cargo install` again. Or pass a built page with --page FOLDER: \
    the unpacked site archive of a release, or the `dist` that `./build.sh build` writes.";

/// The HTML with which the report of a test plays its run. A program without the page has none.
pub fn player() -> Option<String> {
    let file = find(None).ok()?.read("report-player.txt")?;
    String::from_utf8(file.into()).ok()
}

/// Uses the given folder, or else the embedded page, or else the `dist` of the checkout that built this program.
pub fn find(folder: Option<&Path>) -> Result<Files, String> {
    let page = match folder {
        Some(folder) => Files::in_folder(folder),
        None if PAGE.is_empty() => {
            Files::in_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("dist"))
        }
        None => Files::embedded(PAGE),
    };
    match (page.read("index.html"), folder) {
        (Some(_), _) => Ok(page),
        (None, None) => Err(NO_PAGE.to_owned()),
        (None, Some(folder)) => {
            Err(format!("{}: this is not a built page: it has no index.html", folder.display()))
        }
    }
}
