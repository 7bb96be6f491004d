//! The files of the page, which build.rs embeds. A binary without them reads the `dist` folder of its checkout.

use std::borrow::Cow;
use std::path::{Component, Path};

include!(concat!(env!("OUT_DIR"), "/page.rs"));

/// A file of the page, by its path.
pub fn stored(path: &str) -> Option<Cow<'static, [u8]>> {
    if let Ok(at) = PAGE.binary_search_by(|(name, _)| (*name).cmp(path)) {
        return Some(Cow::Borrowed(PAGE[at].1));
    }
    let is_inside = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
    if !PAGE.is_empty() || !is_inside {
        return None;
    }
    let built = Path::new(env!("CARGO_MANIFEST_DIR")).join("dist");
    std::fs::read(built.join(path)).ok().map(Cow::Owned)
}
