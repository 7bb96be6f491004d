//! The links between nodes. A node opens one to each other node by an HTTP upgrade, and writes a line of JSON for each
//! message. Raft repeats what is lost, so a link that is down or full drops messages.

use super::client::decode;
use super::cluster::NODES;
use super::command::{Refusal, Response};
use super::http::{admit, text_of};
use super::node::Input;
use super::replica::{Message, OPEN_MAX};
use super::site::Site;
use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, StatusCode, header};
use axum::response::{self, IntoResponse};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use synod::base::NodeId;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

pub const PATH: &str = "/peer";
/// Nodes link only to those with the same version of the messages.
const PROTOCOL: &str = "synod-locks/4";
/// Marks a request of another node, and has its number.
pub const FROM: HeaderName = HeaderName::from_static("synod-from");

/// A follower may pass on all its requests at once.
const QUEUE_MAX: usize = OPEN_MAX;
/// The limits on clients and locks keep a snapshot below this size.
const LINE_MAX: u64 = 128 << 20;
const RETRY_PAUSE: Duration = Duration::from_millis(50);
/// The receiver sends a byte this often. Without that, TCP needs minutes to notice that a machine has gone.
const PULSE: Duration = Duration::from_secs(1);
const SILENCE_MAX: Duration = Duration::from_secs(3);

/// The queue of a link.
pub struct Link(mpsc::Sender<Message>);

impl Link {
    pub fn send(&self, message: Message) {
        let _ = self.0.try_send(message);
    }
}

/// Keeps a link to node `to`.
pub fn link(site: Arc<Site>, to: NodeId) -> Link {
    let (sender, mut queue) = mpsc::channel(QUEUE_MAX);
    tokio::spawn(async move {
        loop {
            match timeout(SILENCE_MAX, connect(&site, to)).await {
                Ok(Ok(Ok(stream))) => drop(send_all(stream, &mut queue).await),
                Ok(Ok(Err(refusal))) => site.note_refusal(to, site.id, &refusal),
                _ => {}
            }
            sleep(RETRY_PAUSE).await;
            while queue.try_recv().is_ok() {}
        }
    });
    Link(sender)
}

/// The inner error is the other node's refusal.
async fn connect(site: &Site, to: NodeId) -> io::Result<Result<Upgraded, String>> {
    let request = Request::get(PATH)
        .header(header::CONNECTION, "upgrade")
        .header(header::UPGRADE, PROTOCOL)
        .header(FROM, site.id.0)
        .body(Body::empty());
    let address = site.cluster.nodes[to.index()];
    let response = site.cluster.send(address, request.map_err(io::Error::other)?).await?;
    if response.status() == StatusCode::SWITCHING_PROTOCOLS {
        return hyper::upgrade::on(response).await.map(Ok).map_err(io::Error::other);
    }
    Ok(Err(decode::<()>(response).await.err().map(|trouble| trouble.message).unwrap_or_default()))
}

/// Returns when the link breaks.
async fn send_all(stream: Upgraded, queue: &mut mpsc::Receiver<Message>) -> io::Result<()> {
    let (mut reader, mut writer) = tokio::io::split(TokioIo::new(stream));
    let pulses = async { while let Ok(Ok(_)) = timeout(SILENCE_MAX, reader.read_u8()).await {} };
    let messages = async {
        let mut batch = Vec::new();
        while queue.recv_many(&mut batch, QUEUE_MAX).await > 0 {
            let mut lines = Vec::new();
            for message in batch.drain(..) {
                serde_json::to_writer(&mut lines, &message)?;
                lines.push(b'\n');
            }
            writer.write_all(&lines).await?;
        }
        Ok(())
    };
    tokio::select! { () = pulses => Ok(()), result = messages => result }
}

/// Returns the sender of a request for a link, if it is a node of this cluster.
fn check(site: &Site, from: Option<NodeId>, headers: &HeaderMap) -> Result<NodeId, Response> {
    admit(&site.cluster, headers)?;
    let refusal = |message: String| Response::refused(Refusal::Forbidden, message);
    let theirs = text_of(headers, header::UPGRADE);
    if theirs != PROTOCOL {
        return Err(refusal(format!(
            "node {} speaks {PROTOCOL}, and not {theirs:.32}. All nodes need the same release of Synod",
            site.id
        )));
    }
    let from = from.filter(|_| text_of(headers, NODES) == site.cluster.list());
    from.ok_or_else(|| refusal(format!("its nodes are {}", site.cluster.list())))
}

/// Turns a request of another node into a link.
pub fn accept(site: Arc<Site>, request: Request) -> Result<response::Response, Response> {
    let from = text_of(request.headers(), FROM).parse().ok().map(NodeId);
    let from = from.filter(|from| from.index() < site.cluster.nodes.len());
    let from = check(&site, from, request.headers()).inspect_err(|refusal| {
        if let (Some(from), Response::Refused { message, .. }) = (from, refusal) {
            site.note_refusal(site.id, from, message);
        }
    })?;
    tokio::spawn(async move {
        let stream = hyper::upgrade::on(request).await.map_err(io::Error::other)?;
        receive_all(stream, from, &site).await
    });
    let headers = [(header::CONNECTION, "upgrade"), (header::UPGRADE, PROTOCOL)];
    Ok((StatusCode::SWITCHING_PROTOCOLS, headers).into_response())
}

/// Returns when the link breaks.
async fn receive_all(stream: Upgraded, from: NodeId, site: &Site) -> io::Result<()> {
    let (reader, mut writer) = tokio::io::split(TokioIo::new(stream));
    let pulses = async {
        while writer.write_u8(b'\n').await.is_ok() {
            sleep(PULSE).await;
        }
    };
    let messages = async {
        let (mut reader, mut line) = (BufReader::with_capacity(64 << 10, reader), Vec::new());
        while (&mut reader).take(LINE_MAX).read_until(b'\n', &mut line).await? > 0 {
            let message = serde_json::from_slice(&line).inspect_err(|_| {
                // A broken link cuts a line once. Raft would repeat any other bad message for ever.
                if line.ends_with(b"\n") || line.len() as u64 == LINE_MAX {
                    site.note_refusal(site.id, from, "its message is unreadable, or too long");
                }
            })?;
            let _ = site.inbox.try_send(Input::Message(from, message));
            line.clear();
        }
        Ok(())
    };
    tokio::select! { () = pulses => Ok(()), result = messages => result }
}
