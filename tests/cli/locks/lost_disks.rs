//! A node loses its disk, and `synod locks force-start`. tests/locks/host has each rule.

use super::{Cluster, SECRET, line_with};
use crate::run;
use serde_json::{Value, json};
use std::fs;

/// Only the nodes 0 and 1 store the grant of the lock `a`. Then all nodes stop.
fn after_a_grant() -> Cluster {
    let mut cluster = Cluster::running(3, SECRET);
    cluster.nodes[2] = None;
    assert_eq!(cluster.api.acquire("ann", "a")["token"], 1);
    (0..2).for_each(|id| cluster.nodes[id] = None);
    cluster
}

/// Waits until a node logs the command, and returns that line.
fn waiting_line(cluster: &mut Cluster, id: usize) -> String {
    line_with("force-start", &mut cluster.nodes[id].as_mut().unwrap().1)
}

/// Runs the command that a node names, as in another terminal.
pub fn force_as_told(cluster: &mut Cluster, id: usize, without: usize) -> (i32, String, String) {
    let log = &mut cluster.nodes[id].as_mut().unwrap().1;
    let line = line_with(&format!("--without {without}`"), log);
    let words = Vec::from_iter(line.split('`').nth(1).unwrap().split(' ').skip(2));
    run(&mut cluster.locks("unset SYNOD_LOCKS_NODES", &words), "")
}

#[test]
#[ignore = "slow"]
fn a_lost_or_cut_journal_gives_no_second_holder() {
    for is_cut in [false, true] {
        let mut cluster = after_a_grant();
        let file = cluster.folder.path().join("data/node-1.journal");
        let text = fs::read_to_string(&file).unwrap();
        match is_cut {
            true => fs::write(&file, text.split_inclusive('\n').next().unwrap()).unwrap(),
            false => fs::remove_file(&file).unwrap(),
        }
        (1..3).for_each(|id| cluster.start(id));
        waiting_line(&mut cluster, 1);
        let (code, _, said) = run(&mut cluster.locks("", &["run", "--wait", "3", "a", "true"]), "");
        assert_eq!((code, said.contains("--without 0`")), (75, true), "{said}");
        let (code, shown, _) = run(&mut cluster.locks("", &["status"]), "");
        assert_eq!((code, shown.contains("--without 0`")), (2, true), "{shown}");
        let wish = json!({ "client": "bob", "lock": "a", "wait_ms": 0 });
        let refusal = cluster.api.send(1, "/acquire", &cluster.api.headers(), &wish.to_string());
        assert!(refusal.unwrap().1["message"].as_str().unwrap().contains("force-start"));
        cluster.start(0);
        assert_eq!(cluster.api.call("/acquire", &wish)["error"], "busy");
    }
}

#[test]
#[ignore = "slow"]
fn the_named_command_starts_a_new_cluster_once() {
    let mut cluster = Cluster::stopped(3, SECRET);
    (0..2).for_each(|id| cluster.start(id));
    let force = |cluster: &Cluster, words: &[&str]| {
        let (code, _, said) = run(&mut cluster.locks("", &[&["force-start"], words].concat()), "");
        assert_eq!(code, 2, "{words:?}");
        said
    };
    for words in [&[][..], &["--without", "1"], &["--without", "1,2"], &["--without", "7"]] {
        assert!(force(&cluster, words).contains("give `--without 2`"), "{words:?}");
    }
    let order = json!({ "without": [2] }).to_string();
    let stranger = cluster.api.headers().replace(SECRET, "another-long-secret");
    assert_eq!(cluster.api.send(0, "/force-start", &stranger, &order).unwrap().0, 401);
    let (code, shown, _) = force_as_told(&mut cluster, 0, 2);
    assert_eq!((code, shown.matches("goes on without node 2.").count()), (0, 2), "{shown}");
    assert_eq!(cluster.api.acquire("ann", "a")["token"], 1);
    assert!(force(&cluster, &["--without", "2"]).contains("no node that responds is waiting"));

    cluster.nodes[1] = None;
    fs::remove_file(cluster.folder.path().join("data/node-1.journal")).unwrap();
    cluster.start(1);
    waiting_line(&mut cluster, 1);
    // Node 2 has never had a journal, so a majority has none.
    cluster.start(2);
    line_with("a majority has no whole journal", &mut cluster.nodes[1].as_mut().unwrap().1);
    assert_eq!(run(&mut cluster.locks("", &["force-start"]), "").0, 0);
    assert_eq!(cluster.api.call("/status", &Value::Null)["locks"][0]["lock"], "a");
}
