//! One client for each service. Each keeps its own connection to one node.

use http_body_util::{BodyExt, Full};
use hyper::Request;
use hyper::body::Bytes;
use hyper::client::conn::{http1, http2};
use hyper_util::rt::{TokioExecutor, TokioIo};
use serde_json::{Value, json};
use std::error::Error;
use tokio::net::TcpStream;

pub type Result<T> = std::result::Result<T, Box<dyn Error>>;

const TTL_SECONDS: u8 = 120;

pub trait Client: Sized + 'static {
    /// Fails unless the node at `port` leads, or follows if `leads` is false.
    async fn connect(port: u16, leads: bool) -> Result<Self>;
    /// Acquires a lock and releases it.
    async fn pair(&mut self, client: &str, lock: &str) -> Result<()>;
}

async fn stream(port: u16) -> Result<TokioIo<TcpStream>> {
    let stream = TcpStream::connect(("127.0.0.1", port)).await?;
    stream.set_nodelay(true)?;
    Ok(TokioIo::new(stream))
}

pub struct Synod(http1::SendRequest<Full<Bytes>>);

impl Synod {
    async fn call(&mut self, method: &str, path: &str, body: String) -> Result<Value> {
        loop {
            let request = Request::builder().method(method).uri(path).header("host", "localhost");
            let request = request.header("content-type", "application/json");
            self.0.ready().await?;
            let response = self.0.send_request(request.body(body.clone().into())?).await?;
            match (response.status().as_u16(), response.collect().await?.to_bytes()) {
                (200, json) => return Ok(serde_json::from_slice(&json)?),
                (202, _) => {}
                (_, refusal) => return Err(String::from_utf8_lossy(&refusal).into()),
            }
        }
    }
}

impl Client for Synod {
    async fn connect(port: u16, leads: bool) -> Result<Synod> {
        let (sender, connection) = http1::handshake(stream(port).await?).await?;
        tokio::spawn(connection);
        let mut client = Synod(sender);
        if (client.call("GET", "/node", String::new()).await?["role"] == "leader") != leads {
            return Err("this node has another role".into());
        }
        client.call("GET", "/status", String::new()).await?;
        Ok(client)
    }

    async fn pair(&mut self, client: &str, lock: &str) -> Result<()> {
        let wish =
            json!({ "client": client, "lock": lock, "ttl_ms": u32::from(TTL_SECONDS) * 1_000 });
        let granted = self.call("POST", "/acquire", wish.to_string()).await?;
        let grant = json!({ "client": client, "lock": lock, "token": granted["token"] });
        let released = self.call("POST", "/release", grant.to_string()).await?;
        if released["released"] == true { Ok(()) } else { Err("the lock was not held".into()) }
    }
}

/// Speaks gRPC to etcd's lock service. Its few messages have only small fields, so they are encoded here.
pub struct Etcd {
    sender: http2::SendRequest<Full<Bytes>>,
    /// The id of this client's lease, as a varint.
    lease: Vec<u8>,
}

impl Etcd {
    async fn call(&mut self, method: &str, message: &[u8]) -> Result<Vec<u8>> {
        let frame = [&[0][..], &(message.len() as u32).to_be_bytes(), message].concat();
        let request = Request::post(format!("http://localhost/{method}")).header("te", "trailers");
        let request = request.header("content-type", "application/grpc").body(frame.into())?;
        let response = self.sender.send_request(request).await?.collect().await?;
        if response.trailers().is_none_or(|trailers| trailers["grpc-status"] != "0") {
            return Err(format!("{method} has failed").into());
        }
        Ok(response.to_bytes()[5..].to_vec())
    }
}

/// A field of a protocol buffer: a varint as it stands there, or the content of a field below 128 bytes.
fn field(mut message: &[u8], number: u8) -> Result<&[u8]> {
    while let [tag, rest @ ..] = message {
        let (value, after) = match tag & 7 {
            0 => rest.split_at(rest.iter().take_while(|byte| **byte >= 128).count() + 1),
            _ => rest[1..].split_at(rest[0].into()),
        };
        if tag >> 3 == number {
            return Ok(value);
        }
        message = after;
    }
    Err(format!("field {number} is missing").into())
}

/// Field 1, with these bytes.
fn first_field(bytes: &[u8]) -> Vec<u8> {
    [&[0x0a, bytes.len() as u8], bytes].concat()
}

impl Client for Etcd {
    async fn connect(port: u16, leads: bool) -> Result<Etcd> {
        let (sender, connection) =
            http2::handshake(TokioExecutor::new(), stream(port).await?).await?;
        tokio::spawn(connection);
        let mut client = Etcd { sender, lease: Vec::new() };
        let status = client.call("etcdserverpb.Maintenance/Status", &[]).await?;
        let (member, leader) = (field(field(&status, 1)?, 2)?, field(&status, 4)?);
        if (member == leader) != leads {
            return Err("this node has another role".into());
        }
        let lease = client.call("etcdserverpb.Lease/LeaseGrant", &[0x08, TTL_SECONDS]).await?;
        client.lease = field(&lease, 2)?.to_vec();
        Ok(client)
    }

    async fn pair(&mut self, _: &str, lock: &str) -> Result<()> {
        let request = [&first_field(lock.as_bytes())[..], &[0x10], &self.lease].concat();
        let granted = self.call("v3lockpb.Lock/Lock", &request).await?;
        self.call("v3lockpb.Lock/Unlock", &first_field(field(&granted, 2)?)).await.map(drop)
    }
}
