//! Keeps `GET /status` away from the heartbeats.
//!
//! At the limits a status lists 128,000 locks, in up to 30 MB. Making that list takes longer than an election timeout, and so
//! may sending or reading it on a link. So the core only hands out a clone of its table, which shares all its parts, and a
//! third thread writes the JSON. A follower asks its leader over a connection of its own, and passes the bytes on unread.

use super::client::{LEADER_TIMEOUT, RESPONSE_MAX};
use super::command::Response;
use super::http::ask;
use super::node::Input;
use super::peers::FROM;
use super::replica::{LEADER_LOST, LEADER_SILENT, unavailable};
use super::site::Site;
use axum::body::{Body, to_bytes};
use axum::http::{Request, header};
use axum::response::{self, IntoResponse};
use std::time::Duration;
use synod::base::NodeId;
use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};

/// One list at a time, so that many readers cannot take all processors.
static WRITERS: Semaphore = Semaphore::const_new(1);
/// Each needs an open file at both nodes, and the memory for a list.
static RELAYS: Semaphore = Semaphore::const_new(4);
const LOOK: Duration = Duration::from_millis(100);

/// Does long work in another thread. Work that has not begun is dropped with its future.
pub async fn aside<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    let turn = WRITERS.acquire().await;
    tokio::task::spawn_blocking(move || (work(), turn).0).await.expect("no list panics")
}

/// The leader's response to `GET /status`, if this node follows one.
pub async fn relay(site: &Site) -> Result<Option<response::Response>, Response> {
    let _turn = RELAYS.acquire().await;
    let known = async || ask(site, |it| Input::Report(it, false)).await.map(|it| it.leader);
    let Some(leader) = known().await?.filter(|it| *it != site.id) else { return Ok(None) };
    let lost = async {
        sleep(LOOK).await;
        while known().await == Ok(Some(leader)) {
            sleep(LOOK).await;
        }
    };
    tokio::select! {
        fetched = timeout(LEADER_TIMEOUT, fetch(site, leader)) => {
            fetched.ok().flatten().map(Some).ok_or_else(|| unavailable(LEADER_SILENT))
        }
        () = lost => Err(unavailable(LEADER_LOST)),
    }
}

async fn fetch(site: &Site, leader: NodeId) -> Option<response::Response> {
    let request = Request::get("/status").header(FROM, site.id.0).body(Body::empty()).ok()?;
    let response = site.cluster.send(site.cluster.nodes[leader.index()], request).await.ok()?;
    let status = response.status();
    let json = to_bytes(Body::new(response.into_body()), RESPONSE_MAX).await.ok()?;
    Some((status, [(header::CONTENT_TYPE, "application/json")], json).into_response())
}
