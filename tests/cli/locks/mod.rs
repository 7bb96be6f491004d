//! `synod locks` as processes on loopback. tests/locks/host has the rules and the power cuts.
#![expect(clippy::disallowed_types, reason = "real processes have real time")]

mod chaos;
mod clients;
mod descendants;
mod faults;
mod guards;
mod identity;
mod lost_disks;
mod run;
#[path = "../../common/seeds.rs"]
mod seeds;
mod signals;
mod slow;
mod stalls;
mod workers;

use super::{PROGRAM, command};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::process::{Child, ChildStderr, Command, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::{Duration, Instant};
use tempfile::TempDir;

const SECRET: &str = "a-secret-for-the-tests";
/// A limit for an event that broken code would never cause, not for a busy machine.
const HANG_LIMIT: Duration = Duration::from_secs(120);

/// Is killed at the end of its test.
struct Process(Child);

impl Process {
    fn signal(&self, name: &str) {
        assert!(
            command("sh")
                .args(["-c", &format!("kill -{name} {}", self.0.id())])
                .status()
                .unwrap()
                .success()
        );
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

/// A port below those that the system gives to connections. So it is still free when its node restarts.
fn free_address() -> SocketAddr {
    static TAKEN: AtomicU16 = AtomicU16::new(0);
    let port =
        || 10_000 + (std::process::id() % 200) as u16 * 100 + TAKEN.fetch_add(1, Ordering::Relaxed);
    let mut listeners = std::iter::repeat_with(|| TcpListener::bind(("127.0.0.1", port())));
    listeners.find_map(Result::ok).unwrap().local_addr().unwrap()
}

struct Cluster {
    nodes: Vec<Option<(Process, BufReader<ChildStderr>)>>,
    api: Api,
    folder: TempDir,
}

impl Cluster {
    fn stopped(count: usize, secret: &'static str) -> Cluster {
        let api = Api { addresses: (0..count).map(|_| free_address()).collect(), secret };
        Cluster { nodes: (0..count).map(|_| None).collect(), api, folder: TempDir::new().unwrap() }
    }

    fn running(count: usize, secret: &'static str) -> Cluster {
        let mut cluster = Cluster::stopped(count, secret);
        (0..count).for_each(|id| cluster.start(id));
        cluster.api.call("/status", &Value::Null);
        // Until then, a node may still need an answer from each other node.
        if count > 1 {
            cluster.await_same_entry();
        }
        cluster
    }

    /// `synod locks ARGS` for this cluster, after the shell has run `setup`.
    fn locks(&self, setup: &str, args: &[&str]) -> Command {
        let nodes = Vec::from_iter(self.api.addresses.iter().map(SocketAddr::to_string));
        let mut shell = command("sh");
        shell.args(["-c", &format!("{setup}\nexec \"$0\" locks \"$@\""), PROGRAM]).args(args);
        shell.env("SYNOD_LOCKS_NODES", nodes.join(",")).env("SYNOD_LOCKS_SECRET", self.api.secret);
        shell.current_dir(&self.folder);
        shell
    }

    /// Returns the node's first line.
    fn launch(&mut self, id: usize, setup: &str) -> String {
        let mut serve = self.locks(setup, &["serve", "--node", &id.to_string(), "--data", "data"]);
        let mut child = serve.stderr(Stdio::piped()).spawn().unwrap();
        let log = BufReader::new(child.stderr.take().unwrap());
        line_with("", &mut self.nodes[id].insert((Process(child), log)).1)
    }

    fn start(&mut self, id: usize) {
        let line = self.launch(id, "");
        assert!(line.contains("listens at"), "{line}");
    }

    fn await_same_entry(&self) {
        let start = Instant::now();
        loop {
            let running = (0..self.nodes.len()).filter(|id| self.nodes[*id].is_some());
            let reports = Vec::from_iter(running.map(|id| {
                self.api.send(id, "/node", &self.api.headers(), "").unwrap_or_default().1
            }));
            let last = &reports[0]["last"];
            if last.is_u64()
                && reports.iter().all(|it| it["applied"] == *last && it["last"] == *last)
            {
                return;
            }
            assert!(start.elapsed() < HANG_LIMIT, "a node stays behind: {reports:?}");
            std::thread::park_timeout(Duration::from_millis(10));
        }
    }

    fn signal(&self, id: usize, name: &str) {
        self.nodes[id].as_ref().unwrap().0.signal(name);
    }
}

/// Each test ends with all running nodes at the same entry. So it must first stop a node that cannot join.
impl Drop for Cluster {
    fn drop(&mut self) {
        if !std::thread::panicking() && self.nodes.iter().flatten().count() > 1 {
            self.await_same_entry();
        }
    }
}

/// Reads up to the next line that has `words`.
fn line_with(words: &str, stream: &mut impl BufRead) -> String {
    stream.lines().map(Result::unwrap).find(|line| line.contains(words)).expect(words)
}

/// A client that shares no code with the program.
#[derive(Clone)]
struct Api {
    addresses: Vec<SocketAddr>,
    secret: &'static str,
}

impl Api {
    fn headers(&self) -> String {
        let secret = format!("Authorization: Bearer {}\r\n", self.secret);
        let secret = if self.secret.is_empty() { "" } else { &secret };
        format!("Host: localhost\r\nContent-Type: application/json\r\n{secret}")
    }

    /// Sends one request. It is a GET if it has no body.
    fn send(&self, id: usize, path: &str, headers: &str, body: &str) -> Option<(u16, Value)> {
        let mut stream = TcpStream::connect(self.addresses[id]).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(2))).unwrap();
        let (method, length) = (if body.is_empty() { "GET" } else { "POST" }, body.len());
        let head =
            format!("{method} {path} HTTP/1.1\r\nConnection: close\r\nContent-Length: {length}");
        stream.write_all(format!("{head}\r\n{headers}\r\n{body}").as_bytes()).ok()?;
        let mut response = String::new();
        stream.read_to_string(&mut response).ok()?;
        let json = serde_json::from_str(response.split_once("\r\n\r\n")?.1).ok()?;
        Some((response[9..12].parse().unwrap(), json))
    }

    /// Asks one node after another, until one gives a final response. Also returns that node.
    fn call_at(&self, first: usize, path: &str, body: &Value) -> (usize, Value) {
        let (start, body) =
            (Instant::now(), if body.is_null() { String::new() } else { body.to_string() });
        let mut id = first;
        loop {
            assert!(start.elapsed() < HANG_LIMIT, "no response to {path} {body}");
            match self.send(id, path, &self.headers(), &body) {
                Some((202, _)) => {}
                Some((503, _)) | None => {
                    id = (id + 1) % self.addresses.len();
                    // Clients that retry at full speed would take the processor from the election.
                    std::thread::park_timeout(Duration::from_millis(10));
                }
                Some((_, response)) => return (id, response),
            }
        }
    }

    fn call(&self, path: &str, body: &Value) -> Value {
        self.call_at(0, path, body).1
    }

    fn leader(&self) -> usize {
        let known = || {
            let (id, _) = self.call_at(0, "/status", &Value::Null);
            self.call_at(id, "/node", &Value::Null).1["leader"].as_u64()
        };
        std::iter::repeat_with(known).flatten().next().unwrap() as usize
    }

    fn acquire(&self, client: &str, lock: &str) -> Value {
        self.call("/acquire", &json!({ "client": client, "lock": lock, "ttl_ms": 600_000 }))
    }

    fn await_queue(&self, length: usize) {
        let start = Instant::now();
        while self.call("/status", &Value::Null)["locks"][0]["queue"].as_array().unwrap().len()
            != length
        {
            assert!(start.elapsed() < HANG_LIMIT, "the queue never has {length} clients");
        }
    }
}
