//! The web server of `synod serve` and `synod open`. It listens only on loopback.

use super::console::eprint_line;
use super::options::{self, path_of};
use super::page::Page;
use clap::{Arg, ArgMatches, ValueHint, value_parser};
use std::borrow::Cow;
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::Path;
use tiny_http::{Method, Request, StatusCode};

const HOST: &str = "127.0.0.1";
const PORT: u16 = 8080;
/// The number of ports to try if the first one is taken.
const FURTHER_PORTS: u16 = 20;

/// The server also has the page under this path. The service worker ignores paths that start with a dot. So it stores no
/// user's file, and it cannot answer with an older page that does not know such files.
pub const UNCACHED: &str = ".open/";

/// The names and values of a response's headers.
type Headers = Vec<(&'static str, &'static str)>;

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
    parts: Vec<(&'static str, Vec<u8>)>,
}

impl Private {
    pub fn new(parts: Vec<(&'static str, Vec<u8>)>) -> Private {
        // The standard library takes the key of this hash from the system's secure random source.
        let key = RandomState::new();
        Private { id: format!("{:016x}{:016x}", key.hash_one(0), key.hash_one(1)), parts }
    }

    fn part(&self, path: &str) -> Option<&[u8]> {
        let name = path.strip_prefix(&format!("{UNCACHED}files/{}/", self.id))?;
        self.parts.iter().find(|(known, _)| *known == name).map(|(_, bytes)| &bytes[..])
    }
}

pub struct Server {
    http: tiny_http::Server,
    page: Page,
}

impl Server {
    /// Finds the page and starts to listen, as [`options`] say.
    pub fn start(args: &ArgMatches) -> Result<Server, String> {
        let page = Page::find(path_of(args, "page"))?;
        let ports = args.get_one("port").map_or(PORT..=PORT + FURTHER_PORTS, |port| *port..=*port);
        let mut failure = String::new();
        for port in ports {
            match tiny_http::Server::http((HOST, port)) {
                Ok(http) => {
                    if !failure.is_empty() {
                        eprint_line(&format!(
                            "Port {PORT} is taken. Browsers keep saved texts for each address: \
                             those saved at http://{HOST}:{PORT}/ stay there."
                        ));
                    }
                    return Ok(Server { http, page });
                }
                Err(error) => failure = format!("port {port}: {error}"),
            }
        }
        Err(failure)
    }

    /// The address of the page. It ends with a slash.
    pub fn address(&self) -> String {
        format!("http://{}/", self.http.server_addr())
    }

    /// Responds to requests until the process ends.
    pub fn serve(&self, private: Option<&Private>) {
        for request in self.http.incoming_requests() {
            let (status, headers, body) = self.response_to(&request, private);
            // The client may have closed the connection.
            let _ = respond(request, status.into(), &headers, &body);
        }
    }

    /// Returns the status, the headers and the body.
    fn response_to<'a>(
        &self,
        request: &Request,
        private: Option<&'a Private>,
    ) -> (u16, Headers, Cow<'a, [u8]>) {
        let path = request.url().split(['?', '#']).next().unwrap_or("/").trim_start_matches('/');
        let is_read = matches!(request.method(), Method::Get | Method::Head);
        if let Some(bytes) = private.and_then(|private| private.part(path))
            && is_read
            && is_from_this_page(request)
        {
            let headers = vec![
                ("content-type", "application/octet-stream"),
                ("cache-control", "no-store"),
                ("x-content-type-options", "nosniff"),
                ("cross-origin-resource-policy", "same-origin"),
            ];
            return (200, headers, bytes.into());
        }
        let path = match path.strip_prefix(UNCACHED).unwrap_or(path) {
            "" => "index.html",
            path => path,
        };
        let (status, content_type, body) = match self.page.file(path).filter(|_| is_read) {
            Some(body) => (200, content_type_of(path), body),
            None => (404, "text/plain", Cow::Borrowed(&b"not found\n"[..])),
        };
        (status, vec![("content-type", content_type), ("cache-control", "no-cache")], body)
    }
}

/// Writes a response that tells the client to close the connection. `tiny_http` would drop that header.
///
/// If several connections open at once, `tiny_http` may leave one without a thread until another one closes. Browsers keep
/// connections open for minutes, so the page would stop loading.
fn respond(request: Request, status: StatusCode, headers: &Headers, body: &[u8]) -> io::Result<()> {
    let has_body = *request.method() != Method::Head;
    let mut writer = request.into_writer();
    write!(writer, "HTTP/1.1 {} {}\r\n", status.0, status.default_reason_phrase())?;
    for (name, value) in headers {
        write!(writer, "{name}: {value}\r\n")?;
    }
    write!(writer, "content-length: {}\r\nconnection: close\r\n\r\n", body.len())?;
    if has_body {
        writer.write_all(body)?;
    }
    writer.flush()
}

/// Whether no other web site has sent a request. Another site can point its own name at 127.0.0.1, but the browser then
/// sends that name as the host. Any port is allowed, because an SSH tunnel may change it.
fn is_from_this_page(request: &Request) -> bool {
    let header = |name: &'static str| {
        request.headers().iter().find(|it| it.field.equiv(name)).map(|it| it.value.as_str())
    };
    let host = header("host").map(|host| host.rsplit_once(':').map_or(host, |(name, _)| name));
    matches!(host, Some(HOST | "localhost"))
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
