//! The addresses of a cluster and its secret. Nodes and clients read them in the same way.

use axum::body::Body;
use axum::http::{HeaderName, HeaderValue, Request, Response, header};
use clap::ArgMatches;
use hyper::body::Incoming;
use hyper_util::rt::TokioIo;
use std::env;
use std::io;
use std::net::SocketAddr;
use tokio::net::TcpStream;

pub const NODES_VARIABLE: &str = "SYNOD_LOCKS_NODES";
/// Other users of a machine can read a command's arguments, so the secret is no option.
pub const SECRET_VARIABLE: &str = "SYNOD_LOCKS_SECRET";
pub const DEFAULT_NODES: &str = "127.0.0.1:7700,127.0.0.1:7701,127.0.0.1:7702";
/// The header with the nodes that a sender knows.
pub const NODES: HeaderName = HeaderName::from_static("synod-nodes");
const NODES_MAX: usize = 9;
const SECRET_MIN: usize = 16;

pub struct Cluster {
    /// The address of each node, for clients and for the other nodes.
    pub nodes: Vec<SocketAddr>,
    pub secret: Option<String>,
}

impl Cluster {
    pub fn of(args: &ArgMatches) -> Result<Cluster, String> {
        let variable = |name| {
            let value = env::var_os(name).unwrap_or_default().to_string_lossy().trim().to_owned();
            (!value.is_empty()).then_some(value)
        };
        let list = args.get_one::<String>("nodes").cloned().or_else(|| variable(NODES_VARIABLE));
        let nodes = parse_nodes(list.as_deref().unwrap_or(DEFAULT_NODES))?;
        let secret = variable(SECRET_VARIABLE);
        let is_usable =
            |it: &str| it.len() >= SECRET_MIN && it.bytes().all(|it| it.is_ascii_graphic());
        if !secret.as_deref().is_none_or(is_usable) {
            return Err(format!(
                "{SECRET_VARIABLE} must have at least {SECRET_MIN} ASCII characters, and no spaces"
            ));
        }
        match nodes.iter().find(|address| !address.ip().is_loopback()) {
            Some(address) if secret.is_none() => Err(format!(
                "other machines can reach {address}, so all nodes and clients need the same secret in {SECRET_VARIABLE}"
            )),
            _ => Ok(Cluster { nodes, secret }),
        }
    }

    /// The addresses as `--nodes` takes them.
    pub fn list(&self) -> String {
        self.nodes.iter().map(SocketAddr::to_string).collect::<Vec<_>>().join(",")
    }

    /// Sends a request with the secret over a new connection.
    pub async fn send(
        &self,
        to: SocketAddr,
        mut request: Request<Body>,
    ) -> io::Result<Response<Incoming>> {
        let value = |text: String| HeaderValue::try_from(text).map_err(io::Error::other);
        request.headers_mut().insert(header::HOST, value(to.to_string())?);
        request.headers_mut().insert(NODES, value(self.list())?);
        if let Some(secret) = &self.secret {
            request.headers_mut().insert(header::AUTHORIZATION, value(format!("Bearer {secret}"))?);
        }
        let stream = TcpStream::connect(to).await?;
        stream.set_nodelay(true)?;
        let handshake = hyper::client::conn::http1::handshake(TokioIo::new(stream));
        let (mut sender, connection) = handshake.await.map_err(io::Error::other)?;
        tokio::spawn(connection.with_upgrades());
        sender.send_request(request).await.map_err(io::Error::other)
    }
}

fn parse_nodes(list: &str) -> Result<Vec<SocketAddr>, String> {
    let mut nodes = Vec::new();
    for text in list.split([',', ' ']).filter(|text| !text.is_empty()) {
        let plain = text.trim_start_matches("http://").trim_end_matches('/');
        let address = plain.replace("localhost:", "127.0.0.1:").parse::<SocketAddr>().ok();
        let address = address.filter(|it| it.port() > 0 && !it.ip().is_unspecified()).ok_or_else(|| {
            format!("found {text} among the nodes, expected a node's IP address and port, such as 127.0.0.1:7700")
        })?;
        if nodes.contains(&address) {
            return Err(format!("two nodes have the address {address}"));
        }
        nodes.push(address);
    }
    match nodes.len() {
        1..=NODES_MAX => Ok(nodes),
        count => Err(format!("found {count} nodes, expected 1 to {NODES_MAX}")),
    }
}
