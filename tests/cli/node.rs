//! `synod node raft` as a real process. The tests play its clients and its peers.

use super::{PROGRAM, command, folder, synod};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::Stdio;

fn line(from: &str, body: &Value) -> String {
    format!("{}\n", json!({ "src": from, "dest": "n0", "body": body }))
}

fn init(names: &[&str]) -> String {
    line("c0", &json!({ "type": "init", "msg_id": 1, "node_id": "n0", "node_ids": names }))
}

fn body_of(line: &str) -> Value {
    serde_json::from_str::<Value>(line).expect("JSON")["body"].take()
}

/// Starts n0 as a follower, gives it messages, and returns the bodies that it sends after `init_ok`.
fn follower(data: &Path, flags: &[&str], messages: &[(&str, Value)]) -> Vec<Value> {
    let args = [
        "node",
        "raft",
        "--election-timeout",
        "60000",
        "--data",
        data.to_str().expect("a plain path"),
    ];
    let lines: String = messages.iter().map(|(from, body)| line(from, body)).collect();
    let (code, out, log) = synod(&[&args, flags].concat(), &(init(&["n0", "n1", "n2"]) + &lines));
    assert_eq!(code, 0, "{log}");
    out.lines().skip(1).map(body_of).collect()
}

/// Appends entries with these terms after the entry `[index, term]`.
fn append(term: u64, prev: [u64; 2], terms: &[u64]) -> (&'static str, Value) {
    let entries: Vec<Value> = terms.iter().map(|term| json!({ "term": term })).collect();
    let prev = json!({ "index": prev[0], "term": prev[1] });
    let kind = "append_entries";
    (
        "n1",
        json!({ "type": kind, "term": term, "round": 0, "prev": prev, "commit": 0, "entries": entries }),
    )
}

#[test]
fn a_single_node_serves_any_json_with_the_error_codes_of_lin_kv() {
    let mut node = command(PROGRAM);
    node.args(["node", "raft", "--election-timeout", "10"]);
    node.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut node = node.spawn().expect("it has been built");
    let mut stdin = node.stdin.take().expect("it is piped");
    let mut replies = BufReader::new(node.stdout.take().expect("it is piped")).lines();
    let mut exchange = |line: String| {
        stdin.write_all(line.as_bytes()).expect("it reads");
        body_of(&replies.next().expect("a reply").expect("text"))
    };
    assert_eq!(exchange(init(&["n0"])), json!({ "type": "init_ok", "in_reply_to": 1 }));
    let read = json!({ "type": "read", "key": 1, "msg_id": 7 });
    let elected =
        (0..1_000_000).map(|_| exchange(line("c1", &read))).find(|reply| reply["code"] != 11);
    assert_eq!(elected.expect("it elects itself")["code"], 20);
    for (request, field, expected) in [
        (json!({ "type": "cas", "key": 1, "from": null, "to": 2 }), "code", json!(20)),
        (json!({ "type": "write", "key": 1, "value": ["a"] }), "type", json!("write_ok")),
        (json!({ "type": "cas", "key": 1, "from": "a", "to": 2 }), "code", json!(22)),
        (json!({ "type": "cas", "key": 1, "from": ["a"], "to": 3 }), "type", json!("cas_ok")),
        (json!({ "type": "read", "key": "1" }), "code", json!(20)),
        (json!({ "type": "write", "key": 1 }), "code", json!(12)),
        (json!({ "type": "echo" }), "code", json!(10)),
    ] {
        assert_eq!(exchange(line("c1", &request))[field], expected, "{request}");
    }
    let reply = exchange(format!("no message\n{}", line("c1", &read)));
    assert_eq!(reply, json!({ "type": "read_ok", "value": 3, "in_reply_to": 7 }));
    drop(stdin);
    assert!(node.wait().expect("it ends").success());
}

#[test]
fn a_vote_survives_a_restart_unless_that_rule_is_left_out() {
    let ask = json!({ "type": "request_vote", "term": 1, "last": { "term": 0, "index": 0 }, "transfer": false });
    for (flags, votes_twice) in [(&[][..], false), (&["--mutant", "vote-not-persisted"], true)] {
        let data = folder("node-vote");
        assert_eq!(follower(&data, flags, &[("n1", ask.clone())])[0]["granted"], true);
        assert_eq!(follower(&data, flags, &[("n2", ask.clone())])[0]["granted"], votes_twice);
    }
}

#[test]
fn a_repaired_log_survives_restarts_and_a_half_written_line() {
    let data = folder("node-log");
    follower(&data, &[], &[append(1, [0, 0], &[1, 1, 1])]);
    let journal = std::fs::File::options().append(true).open(data.join("raft-0.jsonl"));
    journal.expect("it exists").write_all(b"{\"term\":").expect("it can be written");
    follower(&data, &[], &[append(2, [1, 1], &[2])]);
    let replies = follower(&data, &[], &[append(2, [2, 2], &[]), append(2, [3, 1], &[])]);
    assert_eq!(replies[0]["result"]["accepted"]["matched"], 2);
    assert_eq!(replies[1]["result"]["refused"]["last"], 2);
}

#[test]
fn a_follower_forwards_requests_once_it_knows_the_leader() {
    let read = ("c1", json!({ "type": "read", "key": 1 }));
    let sent = follower(
        &folder("node-forward"),
        &[],
        &[read.clone(), append(1, [0, 0], &[]), read.clone()],
    );
    assert_eq!(sent[0]["code"], 11);
    assert_eq!(sent[2]["request"], read.1);
}

#[test]
fn a_restarted_follower_gives_its_requests_other_numbers() {
    let data = folder("node-serial");
    let messages = [append(1, [0, 0], &[]), ("c1", json!({ "type": "read", "key": 1 }))];
    let serial = || follower(&data, &[], &messages)[1]["serial"].take();
    assert_ne!(serial(), serial());
}

#[test]
fn the_journal_is_in_the_folder_that_synod_test_names() {
    let data = folder("node-default");
    super::run(
        command(PROGRAM).args(["node", "raft"]).env("SYNOD_NODE_DIR", &data),
        &init(&["n0"]),
    );
    assert!(data.join("raft-0.jsonl").exists());
}

#[test]
fn a_wrong_start_is_refused_with_its_cause() {
    for (args, input, cause) in [
        (&["node", "raft", "--mutant", "old_snapshot"][..], String::new(), "no_log_check"),
        (&["node", "raft"], line("c1", &json!({ "type": "read" })), "must be `init`"),
        (&["node", "raft"], init(&["n1"]), "lacks this node"),
    ] {
        let (code, _, log) = synod(args, &input);
        assert_eq!((code, log.contains(cause)), (2, true), "{log}");
    }
}

/// Only virtual time repeats a run, so only there does the mutant always fail.
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
#[test]
#[ignore = "slow"]
fn raft_passes_synod_test_under_faults_and_a_mutant_fails() {
    let flags = "test -w lin-kv --node-count 3 --time-limit 30 --rate 20 --shrink-limit 0";
    for (rest, expected, sentence) in [
        // Without faults, the followers answer every request too.
        ("--time-limit 4 -- node raft", 0, " 0 unknown."),
        (
            "--nemesis partition,kill,pause --nemesis-interval 2 -- node raft",
            0,
            "Everything looks good!",
        ),
        (
            "--nemesis partition --nemesis-interval 2 -- node raft --mutant half_quorum",
            1,
            "must behave as a single copy",
        ),
    ] {
        let mut test = command(PROGRAM);
        test.current_dir(folder("node-test")).args(flags.split(' '));
        test.args(["--seed", "1", "--bin", PROGRAM]).args(rest.split(' '));
        let (code, out, _) = super::run(&mut test, "");
        assert_eq!((code, out.contains(sentence)), (expected, true), "{out}");
    }
}
