//! The HTTP interface of a node: who may use it, and what each route does.

use super::cluster::{Cluster, NODES, SECRET_VARIABLE};
use super::command::{Command, Refusal, Response};
use super::listener::{CONNECTIONS_MAX, Surplus};
use super::node::Input;
use super::replica::unavailable;
use super::report::Report;
use super::site::Site;
use super::{force, listing, peers};
use axum::Router;
use axum::extract::{Request, State};
use axum::http::uri::Authority;
use axum::http::{HeaderMap, HeaderName, Method, StatusCode, header};
use axum::response::{self, IntoResponse};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Display;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::oneshot;

const BODY_MAX: usize = 4_096;
const BODY_TIMEOUT: Duration = Duration::from_secs(10);
const WAS_PAUSED: &str = "this node was paused, so the request may be old";

pub fn router(site: Arc<Site>) -> Router {
    Router::new().fallback(respond).with_state(site)
}

async fn respond(State(site): State<Arc<Site>>, request: Request) -> response::Response {
    let is_surplus = request.extensions().get::<Surplus>().is_some();
    let mut response = route(site, request, is_surplus).await.unwrap_or_else(|it| encode(&it));
    if is_surplus && response.status() != StatusCode::SWITCHING_PROTOCOLS {
        response
            .headers_mut()
            .insert(header::CONNECTION, header::HeaderValue::from_static("close"));
    }
    response
}

async fn route(
    site: Arc<Site>,
    request: Request,
    is_surplus: bool,
) -> Result<response::Response, Response> {
    let uri = request.uri().clone();
    if uri.path() == peers::PATH {
        return peers::accept(site, request);
    }
    admit(&site.cluster, request.headers())?;
    check_list(&site.cluster, text_of(request.headers(), NODES))?;
    // A follower's request is not passed on again in the same way. Like its link, it may exceed the limit of connections.
    let is_relayed = request.headers().contains_key(peers::FROM);
    let command = match (request.method(), uri.path()) {
        (&Method::GET, "/status") if is_relayed => Command::Status,
        _ if is_surplus => {
            let message = format!(
                "this node has reached its limit of connections, at most {CONNECTIONS_MAX}"
            );
            return Err(unavailable(&message));
        }
        (&Method::POST, "/acquire") => Command::Acquire(read(request).await?),
        (&Method::POST, "/renew") => Command::Renew(read(request).await?),
        (&Method::POST, "/release") => Command::Release(read(request).await?),
        (&Method::GET, "/status") => match listing::relay(&site).await? {
            Some(response) => return Ok(response),
            None => Command::Status,
        },
        (&Method::GET, "/node") => {
            let report = ask(&site, |it| Input::Report(it, uri.query() == Some("details"))).await?;
            let refusals = [report.refusals, site.refusals()].concat();
            let (nodes, process) = (site.cluster.nodes.clone(), std::process::id());
            return Ok(json(StatusCode::OK, &Report { nodes, process, refusals, ..report }));
        }
        (&Method::POST, force::PATH) => {
            let order = read(request).await?;
            // Its sender has given up, and the missing nodes may be back.
            if site.was_paused() {
                return Err(unavailable(WAS_PAUSED));
            }
            ask(&site, |it| Input::Force(it, order)).await?;
            return Ok(json(StatusCode::OK, &serde_json::json!({})));
        }
        _ => {
            let message = "the routes are POST /acquire, POST /renew, POST /release, GET /status and GET /node";
            return Err(Response::refused(Refusal::NotFound, message));
        }
    };
    command.check().map_err(|message| Response::refused(Refusal::BadRequest, message))?;
    if site.was_paused() {
        return Err(unavailable(WAS_PAUSED));
    }
    Ok(match ask(&site, |caller| Input::Request(caller, command)).await? {
        long @ Response::Table(_) => listing::aside(move || encode(&long)).await,
        response => encode(&response),
    })
}

/// Asks the thread that has the core.
pub async fn ask<T>(
    site: &Site,
    input: impl FnOnce(oneshot::Sender<T>) -> Input,
) -> Result<T, Response> {
    let (caller, outcome) = oneshot::channel();
    // If the inbox is full, this drops the caller.
    let _ = site.inbox.try_send(input(caller));
    outcome.await.map_err(|_| unavailable("this node takes no requests now"))
}

/// Refuses a client that lists nodes of this cluster beside others. Behind a tunnel, it lists none of them.
fn check_list(cluster: &Cluster, list: &str) -> Result<(), Response> {
    let is_member = |it: &str| it.parse().is_ok_and(|address| cluster.nodes.contains(&address));
    if list.split(',').any(is_member) && !list.split(',').all(is_member) {
        let message = format!("its nodes are {}, but the client lists {list}", cluster.list());
        return Err(Response::refused(Refusal::BadRequest, message));
    }
    Ok(())
}

pub fn text_of(headers: &HeaderMap, name: HeaderName) -> &str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}

/// Refuses web pages, and callers without the secret.
pub fn admit(cluster: &Cluster, headers: &HeaderMap) -> Result<(), Response> {
    let forbidden = |message| Err(Response::refused(Refusal::Forbidden, message));
    if headers.contains_key(header::ORIGIN) {
        return forbidden("web pages may not use this service, and this request has an Origin");
    }
    let given = text_of(headers, header::AUTHORIZATION).split_once(' ');
    let given = given.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"));
    let message = match (&cluster.secret, given) {
        (Some(secret), Some((_, given))) if is_same(secret, given) => return Ok(()),
        (Some(_), _) => format!(
            "the secret is missing or wrong: set {SECRET_VARIABLE}, or send it as `Authorization: Bearer SECRET`"
        ),
        // The caller believes that the node is protected.
        (None, Some(_)) => {
            format!("this node has no secret, but the request has one from {SECRET_VARIABLE}")
        }
        // A page can point its own name at loopback, and then reads from there without an Origin.
        (None, None) if is_loopback(text_of(headers, header::HOST)) => return Ok(()),
        (None, None) => {
            return forbidden("without a secret, the Host must be localhost or a loopback address");
        }
    };
    Err(Response::refused(Refusal::WrongSecret, message))
}

/// Compares digests, so that the time of a refusal does not show how much of a guess is right.
fn is_same(secret: &str, given: &str) -> bool {
    use sha2::{Digest, Sha256};
    Sha256::digest(secret) == Sha256::digest(given)
}

fn is_loopback(host: &str) -> bool {
    host.parse::<Authority>().is_ok_and(|site| {
        let ip = site.host().trim_matches(['[', ']']).parse::<IpAddr>();
        site.host().eq_ignore_ascii_case("localhost") || ip.is_ok_and(|ip| ip.is_loopback())
    })
}

async fn read<T: DeserializeOwned>(request: Request) -> Result<T, Response> {
    let bad = |message: &str| Response::refused(Refusal::BadRequest, message);
    // A form cannot send this type, so this also stops browsers that send no Origin.
    if !text_of(request.headers(), header::CONTENT_TYPE)
        .to_lowercase()
        .starts_with("application/json")
    {
        return Err(bad("the request needs the header `Content-Type: application/json`"));
    }
    let body =
        tokio::time::timeout(BODY_TIMEOUT, axum::body::to_bytes(request.into_body(), BODY_MAX));
    let body = body.await.map_err(|_| bad("the body has not arrived in time"))?;
    let body = body.map_err(|_| {
        Response::refused(Refusal::TooLarge, format!("a body can have {BODY_MAX} bytes"))
    })?;
    let malformed = |error: &dyn Display| {
        bad(&format!("the body is not the expected JSON object in UTF-8: {error}"))
    };
    let json = synod::check::text_of(&body).map_err(|error| malformed(&error))?;
    serde_json::from_str(&json).map_err(|error| malformed(&error))
}

fn encode(response: &Response) -> response::Response {
    let status = match response {
        Response::Waiting { .. } => StatusCode::ACCEPTED,
        Response::Refused { error, .. } => status_of(*error),
        _ => StatusCode::OK,
    };
    json(status, response)
}

fn json(status: StatusCode, body: &impl Serialize) -> response::Response {
    let json = serde_json::to_string(body).unwrap_or_default() + "\n";
    (status, [(header::CONTENT_TYPE, "application/json")], json).into_response()
}

fn status_of(refusal: Refusal) -> StatusCode {
    match refusal {
        Refusal::Busy | Refusal::TimedOut | Refusal::Deadlock | Refusal::Lost => {
            StatusCode::CONFLICT
        }
        Refusal::Limit => StatusCode::TOO_MANY_REQUESTS,
        Refusal::BadRequest => StatusCode::BAD_REQUEST,
        Refusal::NotFound => StatusCode::NOT_FOUND,
        Refusal::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        Refusal::WrongSecret => StatusCode::UNAUTHORIZED,
        Refusal::Forbidden => StatusCode::FORBIDDEN,
        Refusal::Unavailable => StatusCode::SERVICE_UNAVAILABLE,
    }
}
