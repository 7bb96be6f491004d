//! What a node refuses.

use super::{Cluster, SECRET, line_with};
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::net::TcpStream;

const WISH: &str = r#"{ "client": "ann", "lock": "a" }"#;

#[test]
fn bad_requests_and_web_pages_are_refused() {
    let cluster = Cluster::running(1, "");
    let (api, usual) = (&cluster.api, cluster.api.headers());
    let with = |field: &str| WISH.replace('}', &format!(", {field} }}"));
    let origin = format!("{usual}Origin: http://localhost\r\n");
    for (path, headers, body, status, words) in [
        ("/acquire", &origin, WISH, 403, "web pages"),
        ("/peer", &origin, "", 403, "web pages"),
        ("/acquire", &usual.replace("application/json", "text/plain"), WISH, 400, "Content-Type"),
        ("/status", &usual.replace("localhost", "rebound.test"), "", 403, "Host"),
        ("/acquire", &usual, &WISH.replace("ann", &"n".repeat(65)), 400, "has 65 bytes"),
        ("/acquire", &usual, &WISH.replace("\"a\"", "\"\""), 400, "lock's name has 0 bytes"),
        ("/acquire", &usual, &with("\"ttl_ms\": 18446744073709551615"), 400, "100 to 3600000"),
        ("/acquire", &usual, &with("\"wait_ms\": 18446744073709551615"), 400, "a year"),
        ("/acquire", &usual, &with("\"ttl\": 5"), 400, "unknown field `ttl`"),
        ("/acquire", &usual, &" ".repeat(4_097), 413, "4096 bytes"),
        ("/release", &usual, WISH, 400, "missing field `token`"),
        ("/acquire", &usual, "", 404, "POST /acquire"),
    ] {
        let (found, refusal) = api.send(0, path, headers, body).unwrap();
        let is_named = refusal["message"].as_str().unwrap().contains(words);
        assert_eq!((found, is_named), (status, true), "{refusal}");
    }
    assert_eq!(api.call("/status", &Value::Null), json!({ "locks": [] }));
    assert_eq!(api.send(0, "/acquire", &usual, &format!("\u{feff}{WISH}\r\n")).unwrap().0, 200);
}

#[test]
fn clients_and_nodes_need_the_secret() {
    let mut cluster = Cluster::stopped(2, SECRET);
    cluster.start(0);
    let usual = cluster.api.headers();
    for headers in
        [usual.replace(SECRET, "another-long-secret"), usual.replace("Authorization", "X")]
    {
        for (path, body) in [("/acquire", WISH), ("/status", ""), ("/peer", "")] {
            assert_eq!(cluster.api.send(0, path, &headers, body).unwrap().0, 401);
        }
    }
    for args in [&["status"][..], &["run", "a", "true"]] {
        let (code, _, said) = crate::run(&mut cluster.locks("unset SYNOD_LOCKS_SECRET", args), "");
        assert_eq!((code, said.contains("secret is missing or wrong")), (2, true), "{said}");
    }
    let third = format!(
        "SYNOD_LOCKS_NODES=$SYNOD_LOCKS_NODES,{}; mkdir other; cd other",
        super::free_address()
    );
    for (setup, words) in
        [("SYNOD_LOCKS_SECRET=another-long-secret", "secret"), (&third, "its nodes are")]
    {
        cluster.launch(1, setup);
        let (_node, mut log) = cluster.nodes[1].take().unwrap();
        assert!(line_with("Node 0 refuses node 1", &mut log).contains(words));
    }
}

#[test]
fn a_node_says_when_it_cannot_read_another() {
    let mut cluster = Cluster::stopped(2, "");
    cluster.start(0);
    let [own, other] = [0, 1].map(|id| cluster.api.addresses[id]);
    let mut link = TcpStream::connect(own).unwrap();
    let upgrade = "Connection: upgrade\r\nUpgrade: synod-locks/4\r\nsynod-from: 1";
    let head = format!("{}{upgrade}\r\nsynod-nodes: {own},{other}", cluster.api.headers());
    write!(link, "GET /peer HTTP/1.1\r\n{head}\r\n\r\n{{}}\n").unwrap();
    // The node closes the link.
    link.read_to_end(&mut Vec::new()).unwrap();
    // Another thread writes the line, so the node must live until it has come.
    let (_process, mut log) = cluster.nodes[0].take().unwrap();
    assert!(line_with("refuses node 1", &mut log).contains("unreadable"));
}

#[test]
fn a_node_of_an_older_release_is_refused_by_name() {
    let mut cluster = Cluster::stopped(2, "");
    cluster.start(0);
    let headers = cluster.api.headers() + "Upgrade: synod-locks/2\r\nsynod-from: 1\r\n";
    assert_eq!(cluster.api.send(0, "/peer", &headers, "").unwrap().0, 403);
    let said = line_with("Node 0 refuses node 1", &mut cluster.nodes[0].as_mut().unwrap().1);
    assert!(said.contains("not synod-locks/2. All nodes need the same release"), "{said}");
}

#[test]
fn wrong_settings_are_refused_before_anything_listens() {
    let cluster = Cluster::stopped(1, "");
    // There is no node 7, so no case could open a socket even without its guard.
    for (setup, nodes, words) in [
        ("", "192.0.2.1:7700", "need the same secret"),
        ("SYNOD_LOCKS_SECRET=short", "localhost:7700", "at least 16"),
        ("", "0.0.0.0:7700", "a node's IP address and port"),
        ("", "127.0.0.1:7700,localhost:7700", "two nodes have the address"),
        ("", "[::1]:7700", "there is no node 7"),
    ] {
        let (code, _, said) =
            crate::run(&mut cluster.locks(setup, &["serve", "--node", "7", "--nodes", nodes]), "");
        assert_eq!((code, said.contains(words)), (2, true), "{said}");
    }
}

#[test]
fn connections_beyond_the_limit_are_refused_and_nodes_still_connect() {
    let mut cluster = Cluster::stopped(2, "");
    // This leaves room for two connections.
    cluster.launch(0, "ulimit -n 130");
    let api = cluster.api.clone();
    let mut open = [0, 0].map(|id| TcpStream::connect(api.addresses[id]).unwrap());
    let (status, refusal) = api.send(0, "/status", &api.headers(), "").unwrap();
    assert_eq!((status, refusal.to_string().contains("limit of connections")), (503, true));
    cluster.start(1);
    // A leader needs both links.
    let request = format!("GET /status HTTP/1.1\r\n{}\r\n", api.headers());
    let start = std::time::Instant::now();
    loop {
        assert!(start.elapsed() < super::HANG_LIMIT);
        open[0].write_all(request.as_bytes()).unwrap();
        let mut response = [0; 1_000];
        let length = open[0].read(&mut response).unwrap();
        if !response[..length].starts_with(b"HTTP/1.1 503") {
            break assert_eq!(&response[9..12], b"200");
        }
    }
}
