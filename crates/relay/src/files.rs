//! Serves the files of a page, compressed and with validators.
//!
//! A class asks for the same files at once. So each content is compressed once, when a browser first asks for it.

use axum::body::Bytes;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use flate2::{Compression, read::GzEncoder};
use headers::{CacheControl, ETag, HeaderMapExt, IfNoneMatch};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::io::Read;
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::OnceCell;
use tokio::task::spawn_blocking;

/// Several pages fit into this. A folder that is rebuilt again and again would fill the memory without it.
const CACHE_BYTES_MAX: usize = 256 << 20;

/// The files of a page.
pub struct Files {
    source: Source,
    compresses: bool,
    /// By the hash of the bytes, because a file can change and keep its size and its time.
    cache: Mutex<BTreeMap<[u8; 32], Arc<Content>>>,
}

enum Source {
    Embedded(&'static [(&'static str, &'static [u8])]),
    Folder(PathBuf),
}

struct Content {
    bytes: Bytes,
    tag: ETag,
    /// Holds `None` if compressing gains nothing.
    gzipped: OnceCell<Option<Bytes>>,
}

impl Files {
    /// The files of a list, each with its path.
    pub fn embedded(files: &'static [(&'static str, &'static [u8])]) -> Files {
        Files::of(Source::Embedded(files))
    }

    /// The files in a folder. They may change while the server runs.
    pub fn in_folder(folder: &Path) -> Files {
        Files::of(Source::Folder(folder.to_owned()))
    }

    fn of(source: Source) -> Files {
        Files { source, compresses: true, cache: Mutex::default() }
    }

    /// Turns compression off. For one browser on this machine, it takes more time than it saves.
    #[must_use]
    pub fn uncompressed(self) -> Files {
        Files { compresses: false, ..self }
    }

    /// Returns the content of a file, by its path in the page.
    pub fn read(&self, path: &str) -> Option<Bytes> {
        match &self.source {
            Source::Embedded(files) => {
                files.iter().find(|(name, _)| *name == path).map(|(_, bytes)| Bytes::from(*bytes))
            }
            Source::Folder(folder) => {
                let mut parts = Path::new(path).components();
                let is_inside = parts.all(|part| matches!(part, Component::Normal(_)));
                is_inside.then(|| std::fs::read(folder.join(path)).ok())?.map(Bytes::from)
            }
        }
    }

    /// Responds to a GET or a HEAD with these headers. Returns `None` if there is no such file.
    pub async fn respond(self: Arc<Self>, path: &str, request: &HeaderMap) -> Option<Response> {
        let may_compress = self.compresses && accepts_gzip(request);
        // Reading, hashing and compressing on this thread would delay the relay's connections.
        let name = path.to_owned();
        let content = spawn_blocking(move || self.content(&name)).await.ok()??;
        let mut headers = HeaderMap::new();
        // Most files keep their names in a new build, so a browser must ask each time.
        headers.typed_insert(CacheControl::new().with_no_cache());
        headers.typed_insert(content.tag.clone());
        headers.insert(header::VARY, header::ACCEPT_ENCODING.into());
        let known = request.typed_get::<IfNoneMatch>();
        if known.is_some_and(|known| !known.precondition_passes(&content.tag)) {
            return Some((StatusCode::NOT_MODIFIED, headers).into_response());
        }
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(content_type_of(path)));
        if may_compress && let Some(gzipped) = content.gzipped().await {
            headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            return Some((headers, gzipped).into_response());
        }
        Some((headers, content.bytes.clone()).into_response())
    }

    fn content(&self, path: &str) -> Option<Arc<Content>> {
        let bytes = self.read(path)?;
        let hash: [u8; 32] = Sha256::digest(&bytes).into();
        // The tag is weak, because the plain and the compressed bytes share it.
        let tag = format!("W/\"{}\"", hex::encode(&hash[..16])).parse().ok()?;
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if cache.values().map(|content| content.bytes.len()).sum::<usize>() > CACHE_BYTES_MAX {
            cache.clear();
        }
        let new = || Arc::new(Content { bytes, tag, gzipped: OnceCell::new() });
        Some(cache.entry(hash).or_insert_with(new).clone())
    }
}

impl Content {
    async fn gzipped(&self) -> Option<Bytes> {
        let bytes = self.bytes.clone();
        let compress = || async { spawn_blocking(move || gzip(&bytes)).await.ok()? };
        self.gzipped.get_or_init(compress).await.clone()
    }
}

fn gzip(bytes: &[u8]) -> Option<Bytes> {
    let mut gzipped = Vec::new();
    GzEncoder::new(bytes, Compression::default()).read_to_end(&mut gzipped).ok()?;
    (gzipped.len() < bytes.len()).then(|| gzipped.into())
}

/// RFC 9110, section 12.5.3. On plain HTTP, browsers offer no better coding than gzip.
fn accepts_gzip(request: &HeaderMap) -> bool {
    let lines = request.get_all(header::ACCEPT_ENCODING).iter().filter_map(|it| it.to_str().ok());
    let offers = lines.collect::<Vec<_>>().join(",").to_ascii_lowercase().replace([' ', '\t'], "");
    let weight_of = |coding: &str| {
        let mut all = offers.split(',').map(|it| it.split_once(";q=").unwrap_or((it, "1")));
        all.find(|(name, _)| *name == coding).map(|(_, weight)| weight.parse().unwrap_or(0.0))
    };
    weight_of("gzip").or_else(|| weight_of("*")).is_some_and(|weight: f32| weight > 0.0)
}

fn content_type_of(path: &str) -> &'static str {
    match Path::new(path).extension().and_then(|it| it.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json" | "map") => "application/json; charset=utf-8",
        Some("txt" | "rs") => "text/plain; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("wasm") => "application/wasm",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}
