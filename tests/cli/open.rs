//! The terminal and the server of `synod open`. tests/cli/slow/open.spec.js tests the page.

use super::{GOOD, PROGRAM, VIOLATED, command, folder, synod, write};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};

/// A running `synod open`. It ends when the test does.
struct Open {
    program: Child,
    address: String,
}

impl Drop for Open {
    fn drop(&mut self) {
        let _ = self.program.kill();
        let _ = self.program.wait();
    }
}

/// `synod open` with a page of one line. Its PATH has only the test's folder, so it cannot find a real browser.
fn open_command(folder: &Path, args: &[&str]) -> Command {
    write(folder, "page/index.html", "the page");
    let mut program = command(PROGRAM);
    program.args(["open", "--port", "0", "--page", "page"]).args(args);
    program.current_dir(folder).env("PATH", folder).stdout(Stdio::piped());
    program
}

impl Open {
    fn start(folder: &Path, args: &[&str]) -> Open {
        Open::spawn(open_command(folder, args).arg("--no-browser"))
    }

    fn spawn(command: &mut Command) -> Open {
        let mut open =
            Open { program: command.spawn().expect("it starts"), address: String::new() };
        let output = BufReader::new(open.program.stdout.take().expect("it is piped"));
        let mut lines = output.lines().map_while(Result::ok);
        let address = lines.find_map(|line| Some(line[line.find("http://")?..].to_owned()));
        open.address = address.expect("it prints the address");
        open
    }

    fn host(&self) -> &str {
        self.address.split('/').nth(2).expect("an address")
    }

    fn path_of(&self, part: &str) -> String {
        format!("/.open/files/{}/{part}", self.address.split_once("?file=").expect("an id").1)
    }

    /// Returns the head of the response in lower case, and its body.
    fn request(&self, path: &str, headers: &str) -> (String, Vec<u8>) {
        let mut stream = TcpStream::connect(self.host()).expect("it listens");
        write!(stream, "GET {path} HTTP/1.0\r\n{headers}\r\n\r\n").expect("it reads");
        let mut response = Vec::new();
        stream.read_to_end(&mut response).expect("it responds");
        let end = response.windows(4).position(|it| it == b"\r\n\r\n").expect("a head");
        (String::from_utf8_lossy(&response[..end]).to_lowercase(), response[end + 4..].to_vec())
    }

    fn get(&self, path: &str) -> Vec<u8> {
        self.request(path, &format!("Host: {}", self.host())).1
    }

    fn about(&self) -> Value {
        serde_json::from_slice(&self.get(&self.path_of("about"))).expect("it is JSON")
    }
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_history_is_served_with_the_verdict_of_check() {
    let folder = folder("open-history");
    write(&folder, "wide.txt", utf16(VIOLATED));
    let open = Open::start(&folder, &["wide.txt"]);
    assert!(open.address.starts_with("http://127.0.0.1:"), "{}", open.address);
    assert!(open.address.contains("/.open/#/histories?file="), "{}", open.address);
    assert_eq!(open.get("/.open/"), b"the page");
    assert_eq!(open.get(&open.path_of("content")), utf16(VIOLATED));
    let about = open.about();
    assert_eq!([&about["name"], &about["judgement"]["verdict"]], ["wide.txt", "no"]);
    // In the folder of a Jepsen test, the same history may have an initial value.
    write(&folder, "store/latest/history.txt", VIOLATED);
    write(&folder, "store/latest/results.edn", "{}");
    let verdict = |args: &[&str]| Open::start(&folder, args).about()["judgement"]["verdict"].take();
    assert_eq!([verdict(&["store"]), verdict(&["store", "--initial", "2"])], ["unknown", "yes"]);
    let args = ["wide.txt", "--initial", "2", "--allow", "G1a", "--allow", "G1b", "-a", "G0"];
    let options = json!({ "initial": "2", "allow": "G1a,G1b", "anomalies": "G0" });
    assert_eq!(Open::start(&folder, &args).about()["options"], options);
}

#[test]
fn a_scenario_is_served_as_utf8_to_the_page_of_its_protocol() {
    let folder = folder("open-scenario");
    let violated = std::fs::read_to_string("www/content/scenarios/raft/stale-read.json");
    let own_code = json!({ "protocol": "custom", "options": { "code": "// é" } }).to_string();
    for (page, json, is_ahead) in [
        ("raft", violated.expect("it exists"), true),
        ("kv", json!({ "protocol": "kv", "until_ms": 10 }).to_string(), false),
        ("custom", own_code, false),
    ] {
        write(&folder, "scenario.json", utf16(&json));
        let open = Open::start(&folder, &["scenario.json"]);
        assert!(open.address.contains(&format!("#/{page}?file=")), "{}", open.address);
        assert_eq!(open.get(&open.path_of("content")), json.as_bytes());
        assert_eq!(open.about()["ahead_ms"].is_number(), is_ahead, "{page}");
    }
    let ready = Open::start(&folder, &["raft/split-vote"]);
    assert_eq!(ready.address, format!("http://{}/#/raft?lesson=split-vote", ready.host()));
}

#[test]
fn a_folder_with_a_recording_plays_it_unless_it_is_damaged() {
    let folder = folder("open-recording");
    let recording = std::fs::read("tests/data/recording.json").expect("it exists");
    write(&folder, "store/latest/history.txt", GOOD);
    write(&folder, "store/latest/recording.json.gz", &recording);
    write(&folder, "renamed", &recording);
    write(&folder, "store/latest/shrunk/history.txt", GOOD);
    for path in ["store", "store/latest", "store/latest/shrunk", "renamed"] {
        let open = Open::start(&folder, &[path]);
        assert!(open.address.contains("#/recording?file="), "{}", open.address);
        assert_eq!(open.get(&open.path_of("content")), recording);
    }
    assert!(Open::start(&folder, &["store", "--initial", "2"]).address.contains("#/histories"));
    write(&folder, "store/latest/recording.json.gz", &recording[..100]);
    let output = open_command(&folder, &["store"]).output().expect("it starts");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("damaged or incomplete"));
}

#[test]
fn only_the_page_can_read_the_file() {
    let folder = folder("open-private");
    write(&folder, "history", GOOD);
    let [open, other] = [(); 2].map(|()| Open::start(&folder, &["history"]));
    let (path, host) = (open.path_of("content"), format!("Host: {}", open.host()));
    let (head, body) = open.request(&path, "Host: localhost:9\r\nSec-Fetch-Site: same-origin");
    assert_eq!(body, GOOD.as_bytes());
    assert!(head.contains("cache-control: no-store") && !head.contains("access-control"), "{head}");
    for (path, headers) in [
        (&*path, "Host: other.example"),
        (&path, "Host: localhost.example:8080"),
        (&path, "Accept: */*"),
        (&path, &format!("{host}\r\nSec-Fetch-Site: cross-site")),
        (&path, &format!("{host}\r\nSec-Fetch-Site: same-site")),
        (&other.path_of("content"), &host),
        ("/../history", &host),
        ("/.open/../history", &host),
    ] {
        assert_eq!(open.request(path, headers).1, b"not found\n", "{path} {headers}");
    }
}

#[test]
fn a_bad_file_is_refused_with_its_cause() {
    let folder = folder("open-refused");
    let file = |name: &str, content: &str| write(&folder, name, content);
    let large = file("large", "");
    let sparse = std::fs::File::create(&large).and_then(|file| file.set_len(501 << 20));
    sparse.expect("it can be written");
    // This is no page. So a file that is accepted by mistake starts no server.
    let page = folder.to_str().expect("a plain path");
    for (args, cause) in [
        (&["missing"][..], "there is no such file"),
        (&[&file("odd", "nonsense")], "found nonsense, which is not a history"),
        (&[&file("nodes", r#"{ "protocol": "raft", "nodes": 0 }"#)], "nodes: found 0"),
        (&[&file("cut", r#"{ "protocol": "raft", "nodes": "#)], "line 1"),
        (&[&file("name", r#"{ "protocol": "draft" }"#)], "protocol: found"),
        (&[page], "found a folder without a history"),
        (&[&large], "its limit is 500 MB"),
        (&["raft/split"], "no such file or ready scenario"),
        (&["raft/split-vote", "--model", "set"], "--model is for histories"),
        (&["raft/split-vote"], "this is not a built page"),
    ] {
        let (code, output, error) =
            synod(&[&["open", "--no-browser", "--page", page], args].concat(), "");
        assert!(code == 2 && output.is_empty() && error.contains(cause), "{args:?}: {error}");
    }
    std::fs::remove_file(large).expect("it exists");
}

#[cfg(target_os = "linux")]
#[test]
fn the_browser_gets_the_address() {
    use std::os::unix::fs::PermissionsExt;

    let folder = folder("open-browser");
    let mut without =
        Open::spawn(open_command(&folder, &["raft/split-vote"]).stderr(Stdio::piped()));
    let mut error = String::new();
    let mut errors = BufReader::new(without.program.stderr.take().expect("it is piped"));
    errors.read_line(&mut error).expect("it is text");
    assert!(error.starts_with("No browser could be started"), "{error}");
    assert_eq!(without.get("/"), b"the page");
    // This opener reports the address through a named pipe.
    let opener = write(&folder, "xdg-open", "#!/bin/sh\necho \"$1\" > address\n");
    std::fs::set_permissions(opener, PermissionsExt::from_mode(0o755)).expect("it exists");
    assert!(command("mkfifo").arg(folder.join("address")).status().is_ok_and(|it| it.success()));
    let open = Open::spawn(&mut open_command(&folder, &["raft/split-vote"]));
    let (sender, receiver) = std::sync::mpsc::channel();
    std::thread::spawn(move || sender.send(std::fs::read_to_string(folder.join("address"))));
    let address = receiver.recv_timeout(super::HANG_LIMIT).expect("the opener runs");
    assert_eq!(address.expect("it is text").trim_end(), open.address);
}
