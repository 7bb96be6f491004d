//! `synod relay` and `synod serve --share` as processes. crates/relay tests the protocol.

#[expect(dead_code, reason = "the relay's own tests use the rest")]
#[path = "../../crates/relay/tests/relay/client.rs"]
mod client;

use super::{PROGRAM, command, synod};
use client::{Client, OWNER, READER, WRITER, outcome};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::process::{Child, Stdio};
use tempfile::TempDir;

struct Running(Child, SocketAddr);

impl Drop for Running {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

/// Starts the program in the folder, after the shell has run `setup`.
fn start(folder: &TempDir, setup: &str, args: &str) -> Running {
    let script = format!("{setup}\nexec \"$0\" {args} --port 0 --data .");
    let mut child = command("sh")
        .args(["-c", &script, PROGRAM])
        .current_dir(folder)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let line = BufReader::new(child.stdout.as_mut().unwrap()).lines().next().unwrap().unwrap();
    Running(child, line.split('/').nth(2).unwrap().parse().unwrap())
}

#[test]
fn confirmed_writes_survive_a_kill() {
    let folder = TempDir::new().unwrap();
    let payloads: Vec<_> = (0..200).map(|index| vec![index; 500]).collect();
    for confirmed in [1, 50, 200] {
        let relay = start(&folder, "", "relay");
        let mut writer = Client::join(relay.1, confirmed, WRITER);
        writer.append(b"replaced").unwrap();
        writer.snapshot(1, b"snapshot").unwrap();
        for payload in &payloads {
            let frame = writer.append_frame(payload);
            writer.send(&frame);
        }
        assert!((0..confirmed).all(|_| outcome(&writer.receive()).is_ok()));
        drop(relay);
        let log = Client::log(start(&folder, "", "relay").1, confirmed).unwrap();
        assert_eq!(log[0], b"snapshot");
        assert!(log.len() > confirmed.into() && payloads.starts_with(&log[1..]));
    }
}

#[test]
fn a_write_that_the_system_refuses_is_not_confirmed() {
    let folder = TempDir::new().unwrap();
    let relay = start(&folder, "trap '' XFSZ; ulimit -f 1000; exec 2>/dev/null", "relay");
    let mut writer = Client::join(relay.1, 1, WRITER);
    assert_eq!(writer.append(b"before"), Ok(1));
    assert_eq!(writer.append(&vec![0; 1_500_000]), Err(9));
    assert_eq!(writer.append(b"after"), Ok(2));
    drop(relay);
    assert_eq!(Client::log(start(&folder, "", "relay").1, 1).unwrap(), [&b"before"[..], b"after"]);
}

#[test]
fn the_relay_raises_its_limit_on_open_files() {
    let folder = TempDir::new().unwrap();
    let relay = start(&folder, "ulimit -Sn 32", "relay --max-connections 50");
    let _class: Vec<_> = (0..50).map(|_| Client::join(relay.1, 1, READER)).collect();
    assert_eq!(outcome(&Client::connect(relay.1, 1, &[]).first), Err(7));
}

#[test]
fn serve_announces_its_relay_and_locks_the_folder() {
    let folder = TempDir::new().unwrap();
    let args = "serve --share --page . --allow-origin https://class.test:443/synod/";
    let server = start(&folder, "echo page > index.html", args);
    let get = |path: &str| {
        let (mut stream, mut response) = (TcpStream::connect(server.1).unwrap(), String::new());
        write!(stream, "GET {path} HTTP/1.0\r\n\r\n").unwrap();
        stream.read_to_string(&mut response).unwrap();
        response
    };
    assert!(get("/").contains(&format!("synod-share: http://{}/", server.1)));
    assert!(get("/.relay/info").contains(r#""loopback":true"#));
    assert_eq!(Client::connect(server.1, 1, &[("origin", "https://class.test")]).first[0], 16);
    let (code, _, error) =
        synod(&["relay", "--port", "0", "--data", folder.path().to_str().unwrap()], "");
    assert!(code == 2 && error.contains("another relay uses this folder"), "{error}");
}

#[test]
fn no_fragment_of_a_deleted_room_survives_a_restart() {
    let folder = TempDir::new().unwrap();
    let relay = start(&folder, "", "relay");
    let mut owners: Vec<_> = (0..10).map(|room| Client::join(relay.1, room, OWNER)).collect();
    // Small records of many rooms share pages. Deleting one room makes SQLite move the records of others.
    // With this seed, old copies stay unless the relay rewrites the database.
    let mut random = 145;
    for _ in 0..300 {
        random = random * 75 % 65_537;
        let word = if random % 10 < 6 { b"deleted." } else { b"remains." };
        owners[random % 10].append(&word.repeat(10 + random % 23)).unwrap();
    }
    let kept = Client::log(relay.1, 9).unwrap();
    assert!(owners[..6].iter_mut().all(|owner| owner.retire(OWNER, 1, 0).is_ok()));
    drop(relay);
    assert_eq!(Client::log(start(&folder, "", "relay").1, 9), Ok(kept));
    for file in std::fs::read_dir(&folder).unwrap() {
        let bytes = std::fs::read(file.unwrap().path()).unwrap();
        assert!(!bytes.windows(8).any(|word| word == b"deleted."));
    }
}
