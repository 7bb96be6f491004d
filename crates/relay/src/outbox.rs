//! The frames that wait for one client. Adding never blocks: a client that falls too far behind is disconnected.

use crate::frames::Refusal;
use crate::memory::{Budget, Lease, OVERHEAD};
use crate::parts;
use axum::body::Bytes;
use axum::extract::ws::{Message, WebSocket};
use futures_util::{FutureExt, SinkExt, stream::SplitSink};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, Interval, interval_at, timeout};

const QUEUE_BYTES_MAX: usize = 4 << 20;
/// A larger frame counts as this size, so that a few snapshots fit into the queue.
const COST_MAX: usize = 512 << 10;
const WRITE_TIMEOUT: Duration = Duration::from_secs(60);
const PING_PERIOD: Duration = Duration::from_secs(30);

type Sink = SplitSink<WebSocket, Message>;

enum Item {
    Frame(Bytes, Lease),
    Log(Vec<Bytes>, Lease),
    Close(Refusal),
    Overflow,
}

#[derive(Clone)]
pub struct Outbox {
    items: mpsc::UnboundedSender<Item>,
    space: Budget,
    overflow: Arc<Notify>,
}

impl Outbox {
    /// Also returns the future that writes to the client. It ends when the connection must end.
    pub fn new(sink: Sink) -> (Outbox, impl Future<Output = ()>) {
        let (items, queue) = mpsc::unbounded_channel();
        let overflow = Arc::new(Notify::new());
        let outbox =
            Outbox { items, space: Budget::new(QUEUE_BYTES_MAX), overflow: overflow.clone() };
        let writing = async move {
            tokio::select! {
                () = overflow.notified() => {}
                _ = write_all(sink, queue) => {}
            }
        };
        (outbox, writing)
    }

    pub fn send(&self, frame: Bytes) {
        match self.space.take(frame.len().min(COST_MAX) + OVERHEAD) {
            Some(lease) => self.push(Item::Frame(frame, lease)),
            None => {
                // No later frame may arrive: the client's next snapshot would remove the entry that it has missed.
                self.push(Item::Overflow);
                self.overflow.notify_one();
            }
        }
    }

    /// Sends a room's log, which may be larger than the queue. The lease is for the list.
    pub fn send_log(&self, frames: Vec<Bytes>, lease: Lease) {
        self.push(Item::Log(frames, lease));
    }

    pub fn close(&self, refusal: Refusal) {
        self.push(Item::Close(refusal));
    }

    fn push(&self, item: Item) {
        // The client may have left.
        let _ = self.items.send(item);
    }
}

async fn write_all(mut sink: Sink, mut queue: mpsc::UnboundedReceiver<Item>) -> Option<()> {
    let mut pings = interval_at(Instant::now() + PING_PERIOD, PING_PERIOD);
    loop {
        tokio::select! {
            item = queue.recv() => write_item(&mut sink, &mut pings, item?).await?,
            _ = pings.tick() => in_time(sink.feed(Message::Ping(Bytes::new()))).await?,
        }
        if queue.is_empty() {
            in_time(sink.flush()).await?;
        }
    }
}

/// Returns `None` if the connection must end.
async fn write_item(sink: &mut Sink, pings: &mut Interval, item: Item) -> Option<()> {
    match item {
        Item::Frame(frame, _lease) => write_frame(sink, pings, frame).await,
        Item::Log(frames, _lease) => {
            for frame in frames {
                write_frame(sink, pings, frame).await?;
            }
            Some(())
        }
        Item::Close(refusal) => {
            write_frame(sink, pings, refusal.frame(0)).await?;
            in_time(sink.close()).await;
            None
        }
        Item::Overflow => None,
    }
}

async fn write_frame(sink: &mut Sink, pings: &mut Interval, frame: Bytes) -> Option<()> {
    for message in parts::split(frame) {
        // Without pings to answer, a client would seem silent during a long download.
        if pings.tick().now_or_never().is_some() {
            in_time(sink.feed(Message::Ping(Bytes::new()))).await?;
        }
        let is_large = message.len() > parts::PIECE_BYTES;
        in_time(sink.feed(Message::Binary(message))).await?;
        // A download lets the other connections take their turns.
        if is_large {
            tokio::task::yield_now().await;
        }
    }
    Some(())
}

async fn in_time(write: impl Future<Output = Result<(), axum::Error>>) -> Option<()> {
    timeout(WRITE_TIMEOUT, write).await.ok()?.ok()
}
