//! The files of the page: embedded by build.rs, or in a folder.

use std::borrow::Cow;
use std::path::{Component, Path, PathBuf};

include!(concat!(env!("OUT_DIR"), "/page.rs"));

const NO_PAGE: &str = "this program was built without the page. Install Node and Rust's target \
    wasm32-unknown-unknown, and run `cargo install` again. Or pass a built page with --page FOLDER: \
    the unpacked site archive of a release, or the `dist` that `./build.sh build` writes.";

/// The HTML with which the report of a test plays its run. A program without the page has none.
pub fn player() -> Option<String> {
    let file = Page::find(None).ok()?.file("report-player.txt")?;
    String::from_utf8(file.into_owned()).ok()
}

/// Where the files of the page come from.
pub enum Page {
    Embedded,
    Folder(PathBuf),
}

impl Page {
    /// Uses the given folder, or else the embedded page, or else the `dist` of the checkout that built this program.
    pub fn find(folder: Option<&Path>) -> Result<Page, String> {
        let page = match folder {
            Some(folder) => Page::Folder(folder.to_owned()),
            None if PAGE.is_empty() => {
                Page::Folder(Path::new(env!("CARGO_MANIFEST_DIR")).join("dist"))
            }
            None => Page::Embedded,
        };
        match (page.file("index.html"), folder) {
            (Some(_), _) => Ok(page),
            (None, None) => Err(NO_PAGE.to_owned()),
            (None, Some(folder)) => {
                Err(format!("{}: this is not a built page: it has no index.html", folder.display()))
            }
        }
    }

    /// The content of a file, by its path in the page.
    pub fn file(&self, path: &str) -> Option<Cow<'static, [u8]>> {
        match self {
            Page::Embedded => {
                let index = PAGE.binary_search_by(|(name, _)| (*name).cmp(path)).ok()?;
                Some(Cow::Borrowed(PAGE[index].1))
            }
            Page::Folder(folder) => {
                let mut parts = Path::new(path).components();
                let is_inside = parts.all(|part| matches!(part, Component::Normal(_)));
                is_inside.then(|| std::fs::read(folder.join(path)).ok())?.map(Cow::Owned)
            }
        }
    }
}
