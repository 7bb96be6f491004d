//! Journals and nodes of other clusters.

use super::lost_disks::force_as_told;
use super::{Cluster, HANG_LIMIT, SECRET, line_with};
use serde_json::{Value, json};
use std::fs;
use std::time::Instant;

/// Starts a stopped node with the journal of another cluster, and then repairs it as its message says.
pub fn swap_and_repair(cluster: &mut Cluster, id: usize, journal: &[u8]) {
    let file = cluster.folder.path().join(format!("data/node-{id}.journal"));
    fs::write(&file, journal).unwrap();
    cluster.start(id);
    let (mut process, mut log) = cluster.nodes[id].take().unwrap();
    let said = line_with("stops", &mut log);
    assert!(
        said.contains(&format!("node-{id}.journal: the file is from another cluster")),
        "{said}"
    );
    assert_eq!(process.0.wait().unwrap().code(), Some(2));

    assert!(said.contains("may be the only file with your grants"), "{said}");
    assert!(said.contains("stop them first") && said.contains("rename the file"), "{said}");
    fs::rename(&file, file.with_extension("old")).unwrap();
    cluster.start(id);
    line_with("starts empty", &mut cluster.nodes[id].as_mut().unwrap().1);
    // The next failure must wait until the node has copied the entries.
    let api = &cluster.api;
    let last = api.call_at(api.leader(), "/node", &Value::Null).1["last"].as_u64();
    let start = Instant::now();
    while api.call_at(id, "/node", &Value::Null).1["applied"].as_u64() < last {
        assert!(start.elapsed() < HANG_LIMIT, "node {id} does not catch up");
    }
}

/// The journal of node `id` in a cluster that has granted two locks.
pub fn foreign_journal(id: usize) -> Vec<u8> {
    let trial = Cluster::running(3, "");
    trial.api.acquire("stranger", "a");
    trial.api.acquire("stranger", "b");
    trial.await_same_entry();
    fs::read(trial.folder.path().join(format!("data/node-{id}.journal"))).unwrap()
}

#[test]
fn a_foreign_journal_is_refused_and_the_repair_loses_no_grant() {
    let mut cluster = Cluster::running(3, SECRET);
    cluster.await_same_entry();
    // Only the nodes 0 and 1 store this grant.
    cluster.nodes[2] = None;
    assert_eq!(cluster.api.acquire("ann", "a")["token"], 1);
    cluster.nodes[0] = None;
    cluster.start(2);
    swap_and_repair(&mut cluster, 0, &foreign_journal(0));
    cluster.nodes[1] = None;
    let wish = json!({ "client": "bob", "lock": "a", "wait_ms": 0 });
    assert_eq!(cluster.api.call("/acquire", &wish)["error"], "busy");
}

#[test]
fn a_majority_of_empty_nodes_waits_and_copies_the_grants_when_it_is_forced() {
    let mut cluster = Cluster::running(3, "");
    cluster.api.acquire("ann", "a");
    cluster.await_same_entry();
    (1..3).for_each(|id| cluster.nodes[id] = None);
    for id in 1..3 {
        cluster.launch(id, "mkdir -p elsewhere; cd elsewhere");
    }
    line_with("a majority has no whole journal", &mut cluster.nodes[1].as_mut().unwrap().1);
    assert_eq!(crate::run(&mut cluster.locks("", &["force-start"]), "").0, 0);
    let wish = json!({ "client": "bob", "lock": "a", "wait_ms": 0 });
    assert_eq!(cluster.api.call("/acquire", &wish)["error"], "busy");
    line_with("starts no new cluster", &mut cluster.nodes[1].as_mut().unwrap().1);
}

#[test]
#[ignore = "slow"]
fn a_node_whose_grants_the_others_have_lost_names_a_copy_and_stops() {
    let mut cluster = Cluster::running(3, "");
    cluster.await_same_entry();
    let old = cluster.api.leader();
    let [behind, wiped] = [1, 2].map(|step| (old + step) % 3);
    cluster.nodes[behind] = None;
    cluster.api.acquire("ann", "precious");
    cluster.await_same_entry();
    cluster.nodes[wiped] = None;
    cluster.signal(old, "STOP");
    let data = cluster.folder.path().join("data");
    fs::remove_file(data.join(format!("node-{wiped}.journal"))).unwrap();
    [behind, wiped].into_iter().for_each(|id| cluster.start(id));
    assert_eq!(force_as_told(&mut cluster, wiped, old).0, 0);
    cluster.api.acquire("bob", "b");
    cluster.signal(old, "CONT");

    let (mut process, mut log) = cluster.nodes[old].take().unwrap();
    let start = Instant::now();
    while process.0.try_wait().unwrap().is_none() {
        assert!(start.elapsed() < HANG_LIMIT, "node {old} goes on");
        cluster.api.call_at(behind, "/status", &Value::Null);
    }
    assert_eq!(process.0.wait().unwrap().code(), Some(2));
    let said = line_with("stops", &mut log);
    assert!(said.contains("stop them first") && said.contains("ann holds precious"), "{said}");
    let copy = said.split(' ').find(|word| word.ends_with(".copy")).expect(&said);
    let journal = data.join(format!("node-{old}.journal"));
    assert_eq!(fs::read(copy).unwrap(), fs::read(&journal).unwrap());
    cluster.start(old);
    cluster.await_same_entry();
    assert!(fs::read_to_string(copy).unwrap().contains("precious"));
}

/// The folder of three nodes that a release has written, without an identity.
fn released() -> Cluster {
    let cluster = Cluster::stopped(3, "");
    let archive = fs::canonicalize("tests/data/released/4fefe6d5/locks/data.tar.gz").unwrap();
    crate::run(crate::command("tar").arg("-xzf").arg(archive).current_dir(&cluster.folder), "");
    cluster
}

#[test]
fn released_journals_get_one_identity_and_fit_no_other_cluster() {
    let mut old = released();
    let journal = fs::read(old.folder.path().join("data/node-0.journal")).unwrap();
    (0..2).for_each(|id| old.start(id));
    old.api.acquire("ann", "first");
    old.start(2);
    line_with("drops the last", &mut old.nodes[2].as_mut().unwrap().1);
    old.nodes[0] = None;
    for lock in ["second", "third"] {
        old.api.acquire("ann", lock);
    }
    let [one, two] =
        [1, 2].map(|id| old.api.call_at(id, "/node", &Value::Null).1["cluster"].take());
    assert!(one.is_string() && one == two, "{one} {two}");

    let mut cluster = Cluster::running(3, "");
    cluster.await_same_entry();
    cluster.nodes[0] = None;
    cluster.api.acquire("ann", "a");
    cluster.api.acquire("ann", "b");
    swap_and_repair(&mut cluster, 0, &journal);
}

#[test]
fn a_node_with_another_list_serves_no_client_and_is_shown() {
    let mut cluster = Cluster::stopped(3, "");
    cluster.launch(0, "SYNOD_LOCKS_NODES=${SYNOD_LOCKS_NODES%%,*}");
    cluster.api.call("/status", &Value::Null);
    cluster.start(1);
    line_with("refuses", &mut cluster.nodes[1].as_mut().unwrap().1);
    assert_eq!(crate::run(&mut cluster.locks("", &["run", "--wait", "0", "a", "true"]), "").0, 75);
    let (code, shown, _) = crate::run(&mut cluster.locks("", &["status"]), "");
    for words in ["refuses this client", "term 0", "Node 0 refuses node 1", "does not respond"] {
        assert_eq!((code, shown.contains(words)), (2, true), "{shown}");
    }
    cluster.nodes[0] = None;
}
