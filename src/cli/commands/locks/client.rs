//! Sends a command to a node that can serve it.
//!
//! A silent node may read a request much later, and would then take a lock that nobody wants. So the client first asks for
//! reports, which is harmless, and sends its command only to a node that has just responded.
//!
//! A follower's report does not show that it can pass a request on: its disk may stall, or its link to the leader may be down.
//! So the client prefers a node that itself reports that it leads. It takes a follower if none does so in time.

use super::cluster::Cluster;
use super::command::{Command, Refusal, Response};
use super::replica::NO_LEADER;
use super::report::Report;
use axum::body::Body;
use axum::http::{self, Request, header};
use hyper::body::Incoming;
use serde::Serialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};

/// How long a client looks for a leader, unless the user has given a time.
pub const LEADER_TIMEOUT: Duration = Duration::from_secs(10);
/// A node responds within a second, even while the client waits in a queue.
pub const ATTEMPT_MAX: Duration = Duration::from_secs(2);
/// A node without a report after this time is silent.
const REPORT_MAX: Duration = Duration::from_secs(1);
/// How long a client that has found a follower still waits for the leader's report.
const LEADER_WAIT: Duration = Duration::from_millis(200);
const RETRY_PAUSE: Duration = Duration::from_millis(30);
/// The limits on clients and locks keep a status below this size.
pub const RESPONSE_MAX: usize = 128 << 20;

/// Why a node has not served a request.
#[derive(Clone, Serialize)]
pub struct Trouble {
    /// `None` if no node has responded.
    pub error: Option<Refusal>,
    pub message: String,
}

impl<E: std::error::Error> From<E> for Trouble {
    fn from(error: E) -> Trouble {
        Trouble { error: None, message: error.to_string() }
    }
}

/// A node's report, or the error from asking for it.
#[derive(Serialize)]
pub struct Row {
    pub address: SocketAddr,
    #[serde(flatten)]
    pub report: Option<Report>,
    #[serde(flatten)]
    pub trouble: Option<Trouble>,
}

pub struct Client {
    cluster: Arc<Cluster>,
    /// The place of the node that is asked before the others. There is none until a command has been sent.
    first: Option<usize>,
    /// Why the last attempt at each node has failed.
    troubles: BTreeMap<SocketAddr, Trouble>,
}

impl Client {
    pub fn new(cluster: Cluster) -> Client {
        Client { cluster: Arc::new(cluster), first: None, troubles: BTreeMap::new() }
    }

    /// Repeats a command until a leader responds, and waits at most `each` for one node. Also returns when the last
    /// attempt began: a lease counts from then.
    pub async fn call(&mut self, command: &Command, each: Duration) -> (Response, Instant) {
        let (path, body) = match command {
            Command::Acquire(wish) => ("/acquire", serde_json::to_vec(wish).ok()),
            Command::Renew(grant) => ("/renew", serde_json::to_vec(grant).ok()),
            Command::Release(grant) => ("/release", serde_json::to_vec(grant).ok()),
            _ => ("/status", None),
        };
        self.troubles.clear();
        loop {
            let place = match self.find_node().await {
                Ok(place) => place,
                Err(refusal) => return (refusal, Instant::now()),
            };
            self.first = Some(place);
            let (node, sent) = (self.cluster.nodes[place], Instant::now());
            match ask(&self.cluster, node, path, body.clone(), each).await {
                Ok(response) => return (response, sent),
                Err(Trouble { error: Some(error), message }) if error != Refusal::Unavailable => {
                    return (Response::Refused { error, message }, sent);
                }
                Err(trouble) => self.troubles.insert(node, trouble),
            };
            self.first = Some((place + 1) % self.cluster.nodes.len());
            sleep(RETRY_PAUSE).await;
        }
    }

    /// Whether a node may have received a command of this client.
    pub fn has_sent(&self) -> bool {
        self.first.is_some()
    }

    /// Asks each node again and again, until one leads or follows. Fails if all that respond refuse this client.
    async fn find_node(&mut self) -> Result<usize, Response> {
        let mut asked = JoinSet::new();
        for place in 0..self.cluster.nodes.len() {
            let is_first = self.first.is_none_or(|first| first == place);
            let delay = if is_first { Duration::ZERO } else { RETRY_PAUSE };
            asked.spawn(row_of(Arc::clone(&self.cluster), place, "/node", delay));
        }
        while let Some(Ok((place, row))) = asked.join_next().await {
            if let Some(Report { node, leader: Some(leader), .. }) = row.report {
                if leader == node {
                    return Ok(place);
                }
                let leader = timeout(LEADER_WAIT, first_leader(asked)).await;
                return Ok(leader.ok().flatten().unwrap_or(place));
            }
            let reasons = row.report.map(|it| it.refusals).unwrap_or_default().join(" ");
            let message = format!("{NO_LEADER}. {reasons}").trim_end().to_owned();
            let trouble =
                row.trouble.unwrap_or(Trouble { error: Some(Refusal::Unavailable), message });
            self.troubles.insert(row.address, trouble);
            self.refusal().map_or(Ok(()), Err)?;
            asked.spawn(row_of(Arc::clone(&self.cluster), place, "/node", RETRY_PAUSE));
        }
        unreachable!("each node that has responded is asked again")
    }

    fn refusal(&self) -> Option<Response> {
        let has_hope = self.troubles.len() < self.cluster.nodes.len()
            || self.troubles.values().any(|it| it.error == Some(Refusal::Unavailable));
        let refusal = |it: &Trouble| Some(Response::refused(it.error?, &it.message));
        self.troubles.values().find_map(refusal).filter(|_| !has_hope)
    }

    /// Says that [`Client::call`] has found no leader.
    pub fn no_leader(&self) -> String {
        let troubles = self
            .troubles
            .iter()
            .map(|(node, it)| format!(" {node}: {}.", it.message.trim_end_matches('.')));
        let advice = "More than half of the nodes must run, and all at the first start or after a lost disk: \
            see `synod locks serve --help`.";
        format!("found no leader.{} {advice}", troubles.collect::<String>())
    }

    /// Sends one request to one node.
    pub async fn post(
        &self,
        node: SocketAddr,
        path: &str,
        body: &impl Serialize,
    ) -> Result<(), Trouble> {
        let body = Some(serde_json::to_vec(body)?);
        ask(&self.cluster, node, path, body, LEADER_TIMEOUT).await.map(|IgnoredAny| ())
    }

    /// Asks all nodes at once for the report at `path`.
    pub async fn survey(&self, path: &'static str) -> Vec<Row> {
        let ask = |place| row_of(Arc::clone(&self.cluster), place, path, Duration::ZERO);
        let rows = JoinSet::from_iter((0..self.cluster.nodes.len()).map(ask)).join_all().await;
        BTreeMap::from_iter(rows).into_values().collect()
    }
}

/// The first of these nodes that reports that it leads.
async fn first_leader(mut asked: JoinSet<(usize, Row)>) -> Option<usize> {
    loop {
        let (place, row) = asked.join_next().await?.ok()?;
        if row.report.is_some_and(|report| report.leader == Some(report.node)) {
            return Some(place);
        }
    }
}

async fn row_of(cluster: Arc<Cluster>, place: usize, path: &str, delay: Duration) -> (usize, Row) {
    sleep(delay).await;
    let address = cluster.nodes[place];
    let report = ask(&cluster, address, path, None, REPORT_MAX).await;
    (place, Row { address, trouble: report.as_ref().err().cloned(), report: report.ok() })
}

/// Sends one request. It is a POST if it has a body.
async fn ask<T: DeserializeOwned>(
    cluster: &Cluster,
    node: SocketAddr,
    path: &str,
    body: Option<Vec<u8>>,
    limit: Duration,
) -> Result<T, Trouble> {
    let request = if body.is_some() { Request::post(path) } else { Request::get(path) };
    let request = request.header(header::CONTENT_TYPE, "application/json");
    let request = request.body(body.unwrap_or_default().into())?;
    let response = timeout(limit, async { decode(cluster.send(node, request).await?).await });
    response.await.map_err(|_| io::Error::other("no response"))?
}

/// Reads a node's response.
pub async fn decode<T: DeserializeOwned>(response: http::Response<Incoming>) -> Result<T, Trouble> {
    let body = axum::body::to_bytes(Body::new(response.into_body()), RESPONSE_MAX).await?;
    if let Ok(Response::Refused { error, message }) = serde_json::from_slice(&body) {
        return Err(Trouble { error: Some(error), message });
    }
    Ok(serde_json::from_slice(&body)
        .map_err(|_| io::Error::other("another program listens there"))?)
}
