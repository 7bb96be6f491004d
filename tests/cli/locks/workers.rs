//! Which descendants keep the lock after the command of `synod locks run` has ended.

use super::run::hold;
use super::{Cluster, line_with};
use crate::PROGRAM;
use serde_json::{Value, json};
use std::io;

/// Runs until the test closes the input of `run`. A shell gives its background jobs another input.
const WORKER: &str = "cat <&3";
const DETACHED: &str = "python3 -c 'import os; os.setsid(); os.read(3, 1)'";

fn holders(cluster: &Cluster) -> Vec<Value> {
    let status = cluster.api.call("/status", &Value::Null);
    status["locks"].as_array().unwrap().iter().map(|it| it["lock"].clone()).collect()
}

#[test]
fn workers_keep_the_lock_and_are_named() {
    let cluster = Cluster::running(1, "");
    let inner = format!("'{PROGRAM}' locks run b true");
    for work in [
        format!("{WORKER} &"),
        format!("( (env -i nohup {WORKER} &) &)"),
        format!("{DETACHED} & {WORKER} &"),
        format!("(SYNOD_LOCK_CLIENT= {inner}; {WORKER}; true) &"),
    ] {
        let (mut holder, mut output) =
            hold(&cluster, "3600", &format!("exec 3<&0; {work}\nexit 7"));
        line_with("The lock a stays held for", &mut output);
        let wish = json!({ "client": "bob", "lock": "a", "wait_ms": 100 });
        assert_eq!(cluster.api.call("/acquire", &wish)["error"], "timed_out", "{work}");
        drop(holder.0.stdin.take());
        assert_eq!(holder.0.wait().unwrap().code(), Some(7), "{work}");
        assert_eq!(holders(&cluster), [""; 0], "{work}");
    }
}

#[test]
#[ignore = "slow"]
fn the_lease_is_renewed_for_a_worker_and_its_loss_stops_it() {
    let mut cluster = Cluster::running(1, "");
    let (mut holder, mut output) = hold(&cluster, "4", &format!("exec 3<&0; {WORKER} &"));
    assert!(line_with("stays held for", &mut output).contains(" cat (process "));
    let wish = json!({ "client": "bob", "lock": "a", "wait_ms": 5_000 });
    assert_eq!(cluster.api.call("/acquire", &wish)["error"], "timed_out");
    cluster.nodes[0] = None;
    assert!(io::read_to_string(output).unwrap().contains("stopped the command"));
    assert_eq!(holder.0.wait().unwrap().code(), Some(76));
}

#[test]
fn a_signal_stops_the_workers_and_gives_the_exit_code() {
    let cluster = Cluster::running(1, "");
    let (mut holder, mut output) = hold(&cluster, "3600", &format!("exec 3<&0; {WORKER} &"));
    line_with("stays held for", &mut output);
    holder.signal("TERM");
    io::read_to_string(output).unwrap();
    assert_eq!(holder.0.wait().unwrap().code(), Some(143));
    assert_eq!(holders(&cluster), [""; 0]);
}

#[test]
fn a_daemon_and_a_background_run_keep_no_lock() {
    let cluster = Cluster::running(1, "");
    let run = |lock| format!("'{PROGRAM}' locks run {lock} sh -c 'echo inner; {WORKER}'");
    for (work, held) in [
        (format!("(echo inner; exec {DETACHED}) &"), None),
        (format!("{} &", run("b")), Some("b")),
        (format!("SYNOD_LOCK_CLIENT= {} &", run("a")), Some("a")),
        (format!("(SYNOD_LOCK_CLIENT= {}; true) &", run("a")), Some("a")),
    ] {
        let (mut holder, mut output) = hold(&cluster, "3600", &format!("exec 3<&0; {work}"));
        let input = holder.0.stdin.take();
        assert_eq!(holder.0.wait().unwrap().code(), Some(0), "{work}");
        line_with("inner", &mut output);
        assert_eq!(holders(&cluster), Vec::from_iter(held), "{work}");
        drop(input);
        io::read_to_string(output).unwrap();
    }
}
