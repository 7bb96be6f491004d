//! Nodes are killed, and their disks fail.

use super::{Cluster, Process, line_with};
use serde_json::{Value, json};
use std::io::BufReader;
use std::process::Stdio;
use std::{fs, thread};

#[test]
fn a_queue_keeps_its_order_under_a_new_leader() {
    let mut cluster = Cluster::running(3, "");
    let api = cluster.api.clone();
    assert_eq!(api.acquire("first", "a")["token"], 1);
    let waiters = ["ann", "bob", "cat"].into_iter().zip(1..).map(|(client, place)| {
        let own = api.clone();
        let waiter = thread::spawn(move || {
            let token = own.acquire(client, "a")["token"].clone();
            own.call("/release", &json!({ "client": client, "lock": "a", "token": token }));
            token
        });
        api.await_queue(place);
        waiter
    });
    let waiters: Vec<_> = waiters.collect();
    cluster.nodes[api.leader()] = None;
    api.call("/release", &json!({ "client": "first", "lock": "a", "token": 1 }));
    assert_eq!(Vec::from_iter(waiters.into_iter().map(|it| it.join().unwrap())), [2, 3, 4]);
}

#[test]
fn a_full_disk_stops_the_node_and_loses_no_grant() {
    let mut cluster = Cluster::stopped(1, "");
    cluster.launch(0, "trap '' XFSZ; ulimit -f 8");
    let api = cluster.api.clone();
    api.leader();
    let granted = (0..).take_while(|n| {
        let wish = json!({ "client": format!("c{n}"), "lock": format!("l{n}"), "ttl_ms": 600_000 });
        api.send(0, "/acquire", &api.headers(), &wish.to_string())
            .is_some_and(|(status, _)| status == 200)
    });
    let granted = granted.count();
    let (mut process, mut log) = cluster.nodes[0].take().unwrap();
    assert!(line_with("stops", &mut log).contains("node-0.journal"));
    assert_eq!(process.0.wait().unwrap().code(), Some(2));
    cluster.start(0);
    assert!(granted > 10);
    assert_eq!(api.call("/status", &Value::Null)["locks"].as_array().unwrap().len(), granted);
}

#[test]
fn a_damaged_file_and_a_file_in_use_are_named() {
    let mut cluster = Cluster::running(1, "");
    cluster.api.acquire("ann", "a");
    let address = super::free_address().to_string();
    let second = ["serve", "--node", "0", "--nodes", &address, "--data", "data"];
    let (code, _, said) = crate::run(&mut cluster.locks("", &second), "");
    assert_eq!((code, said.contains("node-0.journal: another process")), (2, true), "{said}");
    cluster.nodes[0] = None;
    let file = cluster.folder.path().join("data/node-0.journal");
    let damaged = fs::read_to_string(&file).unwrap().replace("ann", "bob");
    fs::write(&file, &damaged).unwrap();
    let said = cluster.launch(0, "");
    assert!(said.contains("node-0.journal: line") && said.contains("is damaged"), "{said}");
    assert_eq!(fs::read_to_string(&file).unwrap(), damaged);
}

#[test]
fn one_command_starts_all_nodes_and_ends_them() {
    let cluster = Cluster::stopped(3, "");
    let serve = cluster.locks("", &["serve", "--data", "data"]).stderr(Stdio::piped()).spawn();
    let mut parent = Process(serve.unwrap());
    let mut log = BufReader::new(parent.0.stderr.take().unwrap());
    let line = line_with("Node 1 listens", &mut log);
    // New nodes would wait for one that is missing.
    for id in 0..3 {
        while cluster.api.call_at(id, "/node", &Value::Null).1["waiting"] == true {}
    }
    cluster.api.leader();
    let id = line.trim_end_matches('.').rsplit(' ').next().unwrap();
    crate::run(crate::command("sh").args(["-c", &format!("kill -KILL {id}")]), "");
    let printed = line_with("synod locks serve --node 1 --nodes", &mut log);
    let folder = cluster.folder.path().canonicalize().unwrap().join("data");
    assert!(printed.ends_with(&format!("--data {}", folder.display())), "{printed}");
    assert_eq!(cluster.api.acquire("ann", "a")["token"], 1);
    let (_, shown, _) = crate::run(&mut cluster.locks("", &["status"]), "");
    assert!(shown.contains(&format!("{} does not respond", cluster.api.addresses[1])), "{shown}");
    drop(parent);
    // The pipe closes when the last node has ended.
    std::io::read_to_string(log).unwrap();
    assert_eq!(cluster.api.send(0, "/status", "", ""), None);
}
