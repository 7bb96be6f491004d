//! A client that follows docs/reference/relay-protocol.md. The tests of the program use it too.

use ed25519_dalek::{Signer, SigningKey};
use sha2::{Digest, Sha256};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;
use tungstenite::client::IntoClientRequest;
use tungstenite::{Message, WebSocket};

pub const READER: u8 = 0;
pub const WRITER: u8 = 1;
pub const OWNER: u8 = 2;
const PIECE: usize = 32_768;
const MEMBERS: u8 = 23;

pub struct Client {
    socket: WebSocket<TcpStream>,
    room: u8,
    request: u32,
    /// The hello, or a refusal.
    pub first: Vec<u8>,
}

fn key(room: u8, role: u8) -> SigningKey {
    SigningKey::from_bytes(&Sha256::digest([room, role]).into())
}

pub fn public_keys(room: u8) -> Vec<u8> {
    [OWNER, WRITER].map(|role| key(room, role).verifying_key().to_bytes()).concat()
}

/// Returns the sequence number of an ack, or the code of a refusal.
pub fn outcome(frame: &[u8]) -> Result<u64, u8> {
    match frame[0] {
        20 => Ok(u64::from_be_bytes(frame[5..].try_into().unwrap())),
        25 => Err(frame[5]),
        other => panic!("unexpected frame {other}"),
    }
}

impl Client {
    pub fn connect(address: SocketAddr, room: u8, headers: &[(&'static str, &str)]) -> Client {
        let id = Sha256::digest([b"synod/room", &public_keys(room)[..]].concat());
        let name: String = id.iter().map(|byte| format!("{byte:02x}")).collect();
        let mut request =
            format!("ws://{address}/.relay/rooms/{name}").into_client_request().unwrap();
        for (name, value) in headers {
            request.headers_mut().insert(*name, value.parse().unwrap());
        }
        let stream = TcpStream::connect(address).unwrap();
        stream.set_nodelay(true).unwrap();
        // This is shorter than the period of the relay's pings.
        stream.set_read_timeout(Some(Duration::from_secs(25))).unwrap();
        let socket = tungstenite::client(request, stream).unwrap().0;
        let mut client = Client { socket, room, request: 0, first: Vec::new() };
        client.first = client.receive();
        client
    }

    pub fn join(address: SocketAddr, room: u8, role: u8) -> Client {
        let mut client = Client::connect(address, room, &[]);
        client.send(&client.join_frame(role, 0));
        client.load().unwrap();
        client
    }

    /// Returns the payloads of a room.
    pub fn log(address: SocketAddr, room: u8) -> Result<Vec<Vec<u8>>, u8> {
        let mut client = Client::connect(address, room, &[]);
        client.send(&[2, READER]);
        client.load()
    }

    pub fn join_frame(&self, role: u8, lifetime: u32) -> Vec<u8> {
        if role == READER {
            return vec![2, READER];
        }
        self.signed(
            role,
            [&[2, role], &public_keys(self.room)[..], &lifetime.to_be_bytes()].concat(),
        )
    }

    pub fn load(&mut self) -> Result<Vec<Vec<u8>>, u8> {
        let mut log = Vec::new();
        loop {
            let frame = self.receive();
            match frame[0] {
                17 | 18 => log.push(frame[9..].to_vec()),
                19 => return Ok(log),
                _ => return Err(outcome(&frame).unwrap_err()),
            }
        }
    }

    pub fn append_frame(&mut self, payload: &[u8]) -> Vec<u8> {
        let body = self.body(3, &[payload]);
        [&body, &self.digest(&body)[..8]].concat()
    }

    pub fn snapshot_frame(&mut self, through: u64, payload: &[u8]) -> Vec<u8> {
        let body = self.body(4, &[&through.to_be_bytes(), payload]);
        self.signed(WRITER, body)
    }

    pub fn append(&mut self, payload: &[u8]) -> Result<u64, u8> {
        let frame = self.append_frame(payload);
        self.ask(&frame)
    }

    pub fn snapshot(&mut self, through: u64, payload: &[u8]) -> Result<u64, u8> {
        let frame = self.snapshot_frame(through, payload);
        self.ask(&frame)
    }

    pub fn retire(&mut self, signer: u8, reason: u8, last: u64) -> Result<u64, u8> {
        let body = self.body(5, &[&[reason], &last.to_be_bytes()]);
        self.ask(&self.signed(signer, body))
    }

    pub fn ask(&mut self, frame: &[u8]) -> Result<u64, u8> {
        self.send(frame);
        outcome(&self.receive())
    }

    pub fn send(&mut self, frame: &[u8]) {
        if frame.len() <= PIECE {
            return self.socket.send(frame.into()).unwrap();
        }
        for (index, piece) in frame.chunks(PIECE).enumerate() {
            let is_last = (index + 1) * PIECE >= frame.len();
            self.socket.send([&[is_last.into()], piece].concat().into()).unwrap();
        }
    }

    /// Returns the next frame that is no count of members.
    pub fn receive(&mut self) -> Vec<u8> {
        std::iter::repeat_with(|| self.frame()).find(|frame| frame[0] != MEMBERS).unwrap()
    }

    pub fn wait_for_members(&mut self, readers: u8, writers: u8) {
        while self.frame() != [MEMBERS, 0, 0, 0, readers, 0, 0, 0, writers] {}
    }

    pub fn signed(&self, role: u8, mut body: Vec<u8>) -> Vec<u8> {
        body.extend(key(self.room, role).sign(&self.digest(&body)).to_bytes());
        body
    }

    fn frame(&mut self) -> Vec<u8> {
        let mut frame = Vec::new();
        loop {
            let Message::Binary(bytes) = self.socket.read().unwrap() else { continue };
            assert!(bytes.len() <= PIECE + 1);
            frame.extend_from_slice(&bytes[usize::from(bytes[0] <= 1)..]);
            if bytes[0] != 0 {
                return frame;
            }
        }
    }

    fn body(&mut self, kind: u8, fields: &[&[u8]]) -> Vec<u8> {
        self.request += 1;
        [&[kind], &self.request.to_be_bytes()[..], &fields.concat()].concat()
    }

    fn digest(&self, body: &[u8]) -> [u8; 32] {
        Sha256::digest([b"synod/frame", &self.first[2..34], body].concat()).into()
    }
}
