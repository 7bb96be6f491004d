//! The web server of `synod serve` and `synod open`.

use super::console::eprint_line;
use super::options::{self, path_of};
use super::page::Page;
use axum::Router;
use axum::body::Bytes;
use axum::extract::{Request, State};
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Response};
use clap::{Arg, ArgMatches, ValueHint, value_parser};
use std::borrow::Cow;
use std::hash::{BuildHasher, RandomState};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::sync::Arc;
use synod_relay::public_address;

pub const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
const PORT: u16 = 8080;
/// The number of ports to try if the first one is taken.
const FURTHER_PORTS: u16 = 20;

/// The server also has the page under this path. The service worker ignores paths that start with a dot. So it stores no
/// user's file, and it cannot answer with an older page that does not know such files.
pub const UNCACHED: &str = ".open/";

pub fn host_option() -> Arg {
    let help = "The IP address to listen on; 0.0.0.0 means all networks [default: 127.0.0.1]";
    options::text("host", "ADDRESS", help).value_parser(|text: &str| match text {
        "localhost" => Ok(LOOPBACK),
        _ => text.parse().map_err(|_| "an IP address such as 0.0.0.0 is expected"),
    })
}

pub fn host_of(args: &ArgMatches) -> IpAddr {
    args.get_one("host").copied().unwrap_or(LOOPBACK)
}

/// Starts to listen. Also returns the address, because the system replaces port 0 with a free one.
pub fn listen(host: IpAddr, port: u16) -> Result<(TcpListener, SocketAddr), String> {
    let place = if host == LOOPBACK { String::new() } else { format!("{host}, ") };
    TcpListener::bind((host, port))
        .and_then(|listener| listener.local_addr().map(|address| (listener, address)))
        .map_err(|error| format!("{place}port {port}: {error}"))
}

/// Returns the address at which this machine reaches a server.
pub fn local_address(mut listening: SocketAddr) -> SocketAddr {
    if listening.ip().is_unspecified() {
        listening.set_ip(if listening.is_ipv4() { LOOPBACK } else { Ipv6Addr::LOCALHOST.into() });
    }
    listening
}

pub fn options() -> [Arg; 2] {
    let port = options::text("port", "PORT", "The port [default: 8080, or the next free one]");
    let page =
        options::path("page", "Serves the built page in this folder [default: the embedded page]");
    [
        port.value_parser(value_parser!(u16)),
        page.value_name("FOLDER").value_hint(ValueHint::DirPath),
    ]
}

/// A user's data, which only the page may read. Each part has the path `.open/files/ID/NAME`.
pub struct Private {
    pub id: String,
    parts: Vec<(&'static str, Bytes)>,
}

impl Private {
    pub fn new(parts: Vec<(&'static str, Vec<u8>)>) -> Private {
        // The standard library takes the key of this hash from the system's secure random source.
        let key = RandomState::new();
        let parts = parts.into_iter().map(|(name, bytes)| (name, bytes.into())).collect();
        Private { id: format!("{:016x}{:016x}", key.hash_one(0), key.hash_one(1)), parts }
    }

    fn part(&self, path: &str) -> Option<Bytes> {
        let name = path.strip_prefix(&format!("{UNCACHED}files/{}/", self.id))?;
        self.parts.iter().find(|(known, _)| *known == name).map(|(_, bytes)| bytes.clone())
    }
}

pub struct Server {
    listener: TcpListener,
    pub listening: SocketAddr,
    page: Page,
}

impl Server {
    /// Finds the page and starts to listen, as [`options`] say.
    pub fn start(args: &ArgMatches, host: IpAddr) -> Result<Server, String> {
        let page = Page::find(path_of(args, "page"))?;
        let ports = args.get_one("port").map_or(PORT..=PORT + FURTHER_PORTS, |port| *port..=*port);
        let mut failure = String::new();
        for port in ports {
            match listen(host, port) {
                Ok((listener, listening)) => {
                    if !failure.is_empty() {
                        let usual = local_address((host, PORT).into());
                        eprint_line(&format!(
                            "Port {PORT} is taken. Browsers keep saved texts for each address: \
                             those saved at http://{usual}/ stay there."
                        ));
                    }
                    return Ok(Server { listener, listening, page });
                }
                Err(error) => failure = error,
            }
        }
        Err(failure)
    }

    /// The address of the page. It ends with a slash.
    pub fn address(&self) -> String {
        format!("http://{}/", local_address(self.listening))
    }

    /// Responds to requests until the process ends.
    pub fn serve(self, private: Option<Private>, relay: Option<Router>) -> Result<(), String> {
        let shared_at = relay.is_some().then_some(self.listening);
        let site = Arc::new(Site { page: self.page, private, shared_at });
        let mut router = Router::new().fallback(respond).with_state(site);
        if let Some(relay) = relay {
            router = router.merge(relay);
        }
        synod_relay::serve(self.listener, router).map_err(|error| error.to_string())
    }
}

struct Site {
    page: Page,
    private: Option<Private>,
    /// Where the server listens, if it has a relay.
    shared_at: Option<SocketAddr>,
}

async fn respond(State(site): State<Arc<Site>>, request: Request) -> Response {
    let path = request.uri().path().trim_start_matches('/');
    let is_read = matches!(*request.method(), Method::GET | Method::HEAD);
    if let Some(bytes) = site.private.as_ref().and_then(|private| private.part(path))
        && is_read
        && is_from_this_page(&request)
    {
        let headers = [
            ("content-type", "application/octet-stream"),
            ("cache-control", "no-store"),
            ("x-content-type-options", "nosniff"),
            ("cross-origin-resource-policy", "same-origin"),
        ];
        return (headers, bytes).into_response();
    }
    let path = match path.strip_prefix(UNCACHED).unwrap_or(path) {
        "" => "index.html",
        path => path,
    };
    let (status, content_type, body) = match site.page.file(path).filter(|_| is_read) {
        Some(body) => (StatusCode::OK, content_type_of(path), body),
        None => (StatusCode::NOT_FOUND, "text/plain", Cow::Borrowed(&b"not found\n"[..])),
    };
    // The address is looked up each time, because a laptop may change its network.
    let shared_at = site.shared_at.filter(|_| path == "index.html").map(public_address);
    let share = shared_at.map(|address| [("synod-share", format!("http://{address}/"))]);
    let headers = [("content-type", content_type), ("cache-control", "no-cache")];
    (status, headers, share, body).into_response()
}

/// Whether no other web site has sent a request. Another site can point its own name at 127.0.0.1, but the browser then
/// sends that name as the host. Any port is allowed, because an SSH tunnel may change it.
fn is_from_this_page(request: &Request) -> bool {
    let header =
        |name: &'static str| request.headers().get(name).map(|it| it.to_str().unwrap_or_default());
    let host = header("host").map(|host| host.rsplit_once(':').map_or(host, |(name, _)| name));
    matches!(host, Some("127.0.0.1" | "localhost"))
        && matches!(header("sec-fetch-site"), None | Some("same-origin" | "none"))
}

fn content_type_of(path: &str) -> &'static str {
    match Path::new(path).extension().and_then(|it| it.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json" | "map") => "application/json; charset=utf-8",
        Some("txt") => "text/plain; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("wasm") => "application/wasm",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}
