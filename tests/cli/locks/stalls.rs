//! Neither a reader of the log nor one of the status holds a node up.

use super::{Cluster, Process, line_with};
use serde_json::{Value, json};
use std::io::{self, BufReader, Read, Write};
use std::net::TcpStream;
use std::{fs, thread};

#[test]
fn nodes_work_while_nobody_reads_their_lines() {
    let cluster = Cluster::stopped(3, "");
    let (mut reader, writer) = io::pipe().unwrap();
    let mut filler = writer.try_clone().unwrap();
    thread::spawn(move || filler.write_all(&vec![b'\n'; 1 << 20]));
    reader.read_exact(&mut [0]).unwrap();
    let mut serve = cluster.locks("", &["serve", "--data", "data"]);
    let _nodes = Process(serve.stderr(writer).spawn().unwrap());
    assert_eq!(cluster.api.acquire("ann", "a")["token"], 1);
    line_with("is elected leader", &mut BufReader::new(reader));
}

#[test]
fn a_follower_gets_the_status_from_its_leader() {
    let cluster = Cluster::running(3, super::SECRET);
    let api = &cluster.api;
    api.acquire("ann", "a");
    let holder = json!({ "client": "ann", "mode": "exclusive", "token": 1 });
    let status = json!({ "locks": [{ "lock": "a", "holders": [holder], "queue": [] }] });
    let (leader, follower) = (api.leader(), (api.leader() + 1) % 3);
    let mut tries = (0..100).flat_map(|_| api.send(follower, "/status", &api.headers(), ""));
    assert_eq!(tries.find(|it| it.0 != 503), Some((200, status)));
    // A follower never responds from its own table.
    let others = [leader, 3 - leader - follower];
    others.iter().for_each(|id| cluster.signal(*id, "STOP"));
    let response = (0..60).find_map(|_| api.send(follower, "/status", &api.headers(), ""));
    others.iter().for_each(|id| cluster.signal(*id, "CONT"));
    assert_eq!(response.unwrap().0, 503);
}

/// A report needs both threads that a heartbeat needs. So many of them must fit into the time of one long status.
#[test]
#[ignore = "slow"]
fn a_node_serves_others_while_it_lists_many_locks() {
    const LOCKS: usize = 64_000;
    let mut cluster = Cluster::stopped(1, "");
    let entries = Vec::from_iter((0..LOCKS).map(|k| {
        let wish = json!({ "client": format!("c{}", k / 32), "lock": format!("l{k}"), "ttl_ms": 3_600_000 });
        json!({ "term": 1, "command": [{ "client": 0, "serial": k }, { "acquire": wish }] })
    }));
    let state = json!({ "term": 1, "kept": 0, "entries": entries });
    let json =
        json!({ "version": 2, "seat": { "node": 0, "nodes": 1 }, "state": state }).to_string();
    let journal =
        format!("{:08x} {:08x} {json}\n", json.len() + 19, crc32fast::hash(json.as_bytes()));
    fs::create_dir(cluster.folder.path().join("data")).unwrap();
    fs::write(cluster.folder.path().join("data/node-0.journal"), journal).unwrap();
    cluster.start(0);
    cluster.api.acquire("ann", "a");

    let mut stream = TcpStream::connect(cluster.api.addresses[0]).unwrap();
    stream.write_all(b"GET /status HTTP/1.0\r\nHost: localhost\r\n\r\n").unwrap();
    let mut waiting = stream.try_clone().unwrap();
    let first_byte = thread::spawn(move || waiting.read_exact(&mut [0]).unwrap());
    let reports = std::iter::repeat_with(|| cluster.api.call("/node", &Value::Null));
    let reports = reports.take_while(|_| !first_byte.is_finished()).count();
    assert_eq!(io::read_to_string(stream).unwrap().matches("holders").count(), LOCKS + 1);
    assert!(reports > 5, "{reports} reports");
}
