//! Sends a command to the leader, wherever it is.

use super::cluster::Cluster;
use super::command::{Command, Refusal, Response};
use axum::body::Body;
use axum::http::{self, Request, Uri, header};
use hyper::body::Incoming;
use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// How long a client looks for a leader before it gives up.
pub const LEADER_TIMEOUT: Duration = Duration::from_secs(10);
/// A node responds within a second, even while the client waits in a queue.
pub const ATTEMPT_MAX: Duration = Duration::from_secs(2);
const RETRY_PAUSE: Duration = Duration::from_millis(20);
/// The limits on clients and locks keep a status below this size.
const RESPONSE_MAX: usize = 128 << 20;

pub struct Client {
    cluster: Cluster,
    /// The node that gets the next request. After a response it is the leader.
    pub node: SocketAddr,
    turn: usize,
    /// Why the last attempt at each node has failed.
    troubles: BTreeMap<SocketAddr, String>,
}

impl Client {
    pub fn new(cluster: Cluster) -> Client {
        Client { node: cluster.nodes[0], cluster, turn: 0, troubles: BTreeMap::new() }
    }

    /// Repeats a command until a leader responds, and waits at most `each` for one node. Also returns when the last
    /// attempt began: a lease counts from then.
    pub async fn call(&mut self, command: &Command, each: Duration) -> (Response, Instant) {
        loop {
            let sent = Instant::now();
            let mut leader = None;
            let trouble = match timeout(each, self.attempt(command, &mut leader)).await {
                Ok(Ok(Response::Refused {
                    error: Refusal::NotLeader | Refusal::Unavailable,
                    message,
                })) => message,
                Ok(Ok(response)) => return (response, sent),
                Ok(Err(error)) => error.to_string(),
                Err(_) => "no response".to_owned(),
            };
            self.troubles.insert(self.node, trouble);
            self.turn += usize::from(leader.is_none());
            self.node = leader.unwrap_or(self.cluster.nodes[self.turn % self.cluster.nodes.len()]);
            sleep(if leader.is_some() { RETRY_PAUSE / 10 } else { RETRY_PAUSE }).await;
        }
    }

    /// The number of [`Client::node`], if the client knows more than one node.
    pub fn number(&self) -> Option<usize> {
        let nodes = &self.cluster.nodes;
        nodes.iter().position(|node| *node == self.node).filter(|_| nodes.len() > 1)
    }

    /// Says that [`Client::call`] has found no leader.
    pub fn no_leader(&self) -> String {
        let troubles = self.troubles.iter().map(|(node, trouble)| format!(" {node}: {trouble}."));
        let advice = "More than half of the nodes must run: see `synod locks serve --help`.";
        format!("found no leader.{} {advice}", troubles.collect::<String>())
    }

    /// Asks each node once. Returns those that do not respond.
    pub async fn silent_nodes(mut self) -> Vec<SocketAddr> {
        let mut silent = Vec::new();
        for node in self.cluster.nodes.clone() {
            self.node = node;
            let attempt = timeout(ATTEMPT_MAX, self.attempt(&Command::Status, &mut None)).await;
            silent.extend((!matches!(attempt, Ok(Ok(_)))).then_some(node));
        }
        silent
    }

    async fn attempt(
        &self,
        command: &Command,
        leader: &mut Option<SocketAddr>,
    ) -> io::Result<Response> {
        let (request, body) = match command {
            Command::Acquire(wish) => (Request::post("/acquire"), serde_json::to_vec(wish)?),
            Command::Renew(grant) => (Request::post("/renew"), serde_json::to_vec(grant)?),
            Command::Release(grant) => (Request::post("/release"), serde_json::to_vec(grant)?),
            _ => (Request::get("/status"), Vec::new()),
        };
        let request = request.header(header::CONTENT_TYPE, "application/json").body(body.into());
        let response = self.cluster.send(self.node, request.map_err(io::Error::other)?).await?;
        let location = super::http::text_of(response.headers(), header::LOCATION).parse::<Uri>();
        let decoded = decode(response).await?;
        if let Some(Response::Refused { error: Refusal::NotLeader, .. }) = decoded {
            *leader = location.ok().and_then(|uri| uri.authority()?.as_str().parse().ok());
        }
        decoded.ok_or_else(|| io::Error::other("another program listens there"))
    }
}

/// Reads a node's response. `None` if it comes from another program.
pub async fn decode(response: http::Response<Incoming>) -> io::Result<Option<Response>> {
    let body = axum::body::to_bytes(Body::new(response.into_body()), RESPONSE_MAX).await;
    Ok(serde_json::from_slice(&body.map_err(io::Error::other)?).ok())
}
