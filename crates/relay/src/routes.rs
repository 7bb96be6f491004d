//! The relay's HTTP paths, and the sites that may use them.

use crate::connection::{self, Shared};
use crate::frames::{Refusal, RoomId, VERSION};
use crate::hub;
use crate::limits::Limits;
use crate::listener::public_address;
use crate::memory::Budget;
use crate::parts::PIECE_BYTES;
use crate::store::Store;
use axum::Router;
use axum::extract::{self, State, WebSocketUpgrade};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

/// The library's default is 128 KiB for each direction of each connection.
const BUFFER_BYTES: usize = 4 << 10;

/// A relay with its open database.
pub struct Relay {
    shared: Shared,
    address: SocketAddr,
    origins: Vec<String>,
    seats: Budget,
    next_id: AtomicU32,
}

impl Relay {
    /// Opens the relay whose server listens at `address`. Besides its own page, the pages at `origins` may use it. `*` means all.
    ///
    /// # Errors
    /// The folder or its database cannot be used, or another relay uses it.
    pub fn open(
        folder: &Path,
        address: SocketAddr,
        origins: Vec<String>,
        mut limits: Limits,
    ) -> Result<Relay, String> {
        limits.fit_open_files();
        let store = Store::open(folder, limits)
            .map_err(|error| format!("{}: {error}", folder.display()))?;
        let memory = Budget::new(limits.memory);
        let hub = hub::start(store, memory.clone()).map_err(|error| error.to_string())?;
        let seats = Budget::new(limits.connections);
        Ok(Relay {
            shared: Shared { limits, memory, hub },
            address,
            origins,
            seats,
            next_id: 1.into(),
        })
    }

    /// Returns the paths under `/.relay/`.
    pub fn into_router(self) -> Router {
        Router::new()
            .route("/.relay/info", get(info))
            .route("/.relay/rooms/{room}", get(upgrade))
            .with_state(Arc::new(self))
    }

    /// Browsers let every site open a WebSocket to every address. Other programs send no origin.
    fn allows(&self, headers: &HeaderMap) -> bool {
        let Some(origin) = headers.get(header::ORIGIN) else { return true };
        let origin = origin.to_str().unwrap_or_default();
        if self.origins.iter().any(|it| it == "*" || it.eq_ignore_ascii_case(origin)) {
            return true;
        }
        let Some(site) = origin.parse::<Uri>().ok().and_then(|uri| uri.into_parts().authority)
        else {
            return false;
        };
        let ip = site.host().trim_matches(['[', ']']).parse::<IpAddr>();
        let is_local = site.host() == "localhost" || ip.is_ok_and(|ip| ip.is_loopback());
        let is_same = headers.get(header::HOST).is_some_and(|host| host == site.as_str());
        // Another site can point its own name at 127.0.0.1. So on loopback, an equal host proves nothing.
        is_local || (is_same && !self.address.ip().is_loopback())
    }
}

async fn info(State(relay): State<Arc<Relay>>) -> impl IntoResponse {
    let info = serde_json::json!({
        "protocol": VERSION,
        "loopback": relay.address.ip().is_loopback(),
        "address": format!("http://{}/", public_address(relay.address)),
        "limits": relay.shared.limits.for_clients(),
    });
    ([("content-type", "application/json"), ("cache-control", "no-store")], info.to_string())
}

async fn upgrade(
    State(relay): State<Arc<Relay>>,
    extract::Path(name): extract::Path<String>,
    headers: HeaderMap,
    socket: WebSocketUpgrade,
) -> Response {
    let mut room = RoomId::default();
    // A room has one spelling, because a proxy may choose the relay by the path.
    if hex::decode_to_slice(&name, &mut room).is_err() || hex::encode(room) != name {
        return (StatusCode::NOT_FOUND, "a room's name has 64 lower-case hex digits\n")
            .into_response();
    }
    // A page cannot read the status of a failed upgrade, so the refusal goes through the WebSocket.
    let seat = if relay.allows(&headers) {
        relay.seats.take(1).ok_or(Refusal::Connections)
    } else {
        Err(Refusal::Origin)
    };
    let id = relay.next_id.fetch_add(1, Relaxed);
    socket
        .read_buffer_size(BUFFER_BYTES)
        .write_buffer_size(BUFFER_BYTES)
        .max_write_buffer_size(4 * PIECE_BYTES)
        .max_frame_size(1 + PIECE_BYTES)
        .max_message_size(1 + PIECE_BYTES)
        .on_upgrade(move |socket| connection::run(socket, relay.shared.clone(), room, id, seat))
}
