//! `synod serve`: the page, from this program.

use super::Exit;
use super::console::{eprint_line, print};
use super::page::stored;
use clap::{Arg, ArgMatches, Command, value_parser};
use std::borrow::Cow;
use std::path::Path;
use tiny_http::{Header, Method, Response, Server};

const HOST: &str = "127.0.0.1";
const PORT: u16 = 8080;
/// How many ports are tried after the first.
const PORTS: u16 = 20;

pub fn command() -> Command {
    Command::new("serve").about("Serves the page on 127.0.0.1").arg(
        Arg::new("port")
            .long("port")
            .value_name("PORT")
            .value_parser(value_parser!(u16))
            .help("The port [default: 8080, or the next free one]"),
    )
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    if stored("index.html").is_none() {
        return Err("this program was built without the page: build it with `cargo install`, or run `./build.sh build` \
            in the checkout that it came from"
            .to_owned());
    }
    let ports = match args.get_one("port") {
        Some(port) => *port..=*port,
        None => PORT..=PORT + PORTS,
    };
    let mut failed = String::new();
    for port in ports {
        match Server::http((HOST, port)) {
            Ok(server) => {
                if !failed.is_empty() {
                    eprint_line(&format!(
                        "Port {PORT} is taken. Browsers keep saved texts for each address: \
                         those saved at http://{HOST}:{PORT}/ stay there."
                    ));
                }
                print(&format!("Synod is at http://{}/\n", server.server_addr()))?;
                answer(&server);
                return Ok(Exit::Good);
            }
            Err(error) => failed = format!("port {port}: {error}"),
        }
    }
    Err(failed)
}

fn answer(server: &Server) {
    for request in server.incoming_requests() {
        let url = request.url().split(['?', '#']).next().unwrap_or("/");
        let path = match url.trim_start_matches('/') {
            "" => "index.html",
            path => path,
        };
        let is_read = matches!(request.method(), Method::Get | Method::Head);
        let (status, kind, body) = match stored(path).filter(|_| is_read) {
            Some(body) => (200, kind_of(path), body),
            None => (404, "text/plain", Cow::Borrowed(&b"not found\n"[..])),
        };
        let mut response = Response::from_data(body).with_status_code(status);
        for (name, value) in [("content-type", kind), ("cache-control", "no-cache")] {
            if let Ok(header) = Header::from_bytes(name, value) {
                response.add_header(header);
            }
        }
        // The client may have closed the connection.
        let _ = request.respond(response);
    }
}

fn kind_of(path: &str) -> &'static str {
    match Path::new(path).extension().and_then(|it| it.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json" | "map") => "application/json; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("wasm") => "application/wasm",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}
