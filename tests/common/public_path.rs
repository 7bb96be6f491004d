//! Finds a file of other people's data. `tools/public-data.js` downloads the files, and looks in the same places.

use std::env;
use std::path::{Path, PathBuf};

/// Returns the path of a file that tests/data/public.json lists. The file may be missing.
///
/// The file is in the cache, or else in the folder that `SYNOD_DATA` names. `SYNOD_TRACES` can name
/// another folder for the editing traces.
pub fn public_path(file: &str) -> PathBuf {
    let folder_in = |variable: &str| env::var_os(variable).map(PathBuf::from);
    if let (Some(traces), Some(name)) = (folder_in("SYNOD_TRACES"), file.strip_prefix("traces/")) {
        return traces.join(name);
    }
    let caches = folder_in("XDG_CACHE_HOME")
        .unwrap_or_else(|| env::home_dir().unwrap_or_default().join(".cache"));
    let cache = folder_in("SYNOD_CACHE").unwrap_or_else(|| caches.join("synod"));
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let checkout = folders.find(|it| it.join("build.sh").exists()).expect("a checkout");
    // A relative cache starts at the checkout, also for the tests of another crate.
    let cached = checkout.join(cache).join("public").join(file);
    let beside = checkout.join(folder_in("SYNOD_DATA").unwrap_or("../shared".into())).join(file);
    if !cached.exists() && beside.exists() { beside } else { cached }
}
