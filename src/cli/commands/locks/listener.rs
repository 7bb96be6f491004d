//! Accepts a limited number of connections. `axum::serve` has no limit, and no timeout for a client that sends nothing.

use axum::Router;
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;

pub const CONNECTIONS_MAX: usize = 4_000;
/// Beyond the limit, this many further connections get a refusal, or become links between nodes.
const SURPLUS_MAX: usize = 64;
/// The open files that a node needs beside its clients' connections.
const OTHER_FILES: usize = 2 * SURPLUS_MAX;
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
const SURPLUS_TIMEOUT: Duration = Duration::from_secs(1);
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
const HEADERS_MAX: usize = 16 << 10;

/// Marks a request whose connection is beyond the limit.
#[derive(Clone)]
pub struct Surplus;

/// Responds to requests until the process ends.
pub async fn serve(listener: TcpListener, router: Router) {
    let wanted = (CONNECTIONS_MAX + OTHER_FILES) as u64;
    let files = rlimit::increase_nofile_limit(wanted).unwrap_or(wanted).min(wanted) as usize;
    let regular = Arc::new(Semaphore::new(files.saturating_sub(OTHER_FILES).max(1)));
    let surplus = Arc::new(Semaphore::new(SURPLUS_MAX));
    while let Ok(spare) = Arc::clone(&surplus).acquire_owned().await {
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(ACCEPT_PAUSE).await;
            continue;
        };
        let place = Arc::clone(&regular).try_acquire_owned();
        let connection = respond(stream, router.clone(), place.is_err());
        let place = place.unwrap_or(spare);
        tokio::spawn(async move {
            connection.await;
            drop(place);
        });
    }
}

/// Errors end only this connection.
async fn respond(stream: TcpStream, router: Router, is_surplus: bool) {
    let _ = stream.set_nodelay(true);
    let router = TowerToHyperService::new(router);
    let service = service_fn(|mut request| {
        if is_surplus {
            request.extensions_mut().insert(Surplus);
        }
        router.call(request)
    });
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(if is_surplus { SURPLUS_TIMEOUT } else { IDLE_TIMEOUT })
        .max_buf_size(HEADERS_MAX)
        .serve_connection(TokioIo::new(stream), service);
    let _ = connection.with_upgrades().await;
}
