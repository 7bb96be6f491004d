//! `synod locks run` and `synod locks status`.

use super::{Cluster, Process, SECRET, line_with};
use crate::run;
use serde_json::{Value, json};
use std::io::{self, BufReader};
use std::process::{ChildStdout, Stdio};

/// A command with a child and an orphan. None ends by itself, or on SIGTERM.
const STUBBORN: &str =
    "trap '' TERM; (tail -f /dev/null &); env -i tail -f /dev/null & echo running; wait";

/// The output ends only when the command and all its descendants have ended.
pub fn hold(cluster: &Cluster, ttl: &str, script: &str) -> (Process, BufReader<ChildStdout>) {
    let mut holder =
        cluster.locks("exec 2>&1", &["run", "a", "--ttl", ttl, "--", "sh", "-c", script]);
    let mut child = holder.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let output = BufReader::new(child.stdout.take().unwrap());
    (Process(child), output)
}

#[test]
fn the_command_gets_the_token_and_gives_the_exit_code() {
    let cluster = Cluster::running(3, SECRET);
    let locks = |args: &[&str], input| run(&mut cluster.locks("", args), input);
    let script = "read word; echo $word $SYNOD_LOCK_TOKEN; exit 7";
    assert_eq!(
        locks(&["run", "a", "sh", "-c", script], "token\n"),
        (7, "token 1\n".into(), String::new())
    );
    assert_eq!(locks(&["run", "--wait", "0", "a", "--", "no-such-program"], "").0, 127);
    assert_eq!(cluster.api.acquire("ann\u{1b}[2J", "a")["token"], 3);
    for (wait, cause) in [("0", "another client holds it"), ("0.2", "timed out")] {
        let said = format!("synod: did not get the lock a: {cause}\n");
        assert_eq!(
            locks(&["run", "a", "--wait", wait, "echo", "ran"], ""),
            (75, String::new(), said)
        );
    }
    let inner =
        [crate::PROGRAM, "locks", "run", "b", "--shared", crate::PROGRAM, "locks", "status"];
    let (code, shown, _) = locks(&[&["run", "b", "--shared", "--"][..], &inner].concat(), "");
    assert_eq!(
        (code, shown.matches("(shared)").count(), shown.contains('\u{1b}')),
        (0, 2, false),
        "{shown}"
    );
    assert!(
        shown.starts_with("The leader is node ") && shown.contains("holds it with token 3\n"),
        "{shown}"
    );
    for (process, _) in cluster.nodes.iter().flatten() {
        assert!(shown.contains(&format!(", process {}\n", process.0.id())), "{shown}");
    }
    let status: Value = serde_json::from_str(&locks(&["status", "--json"], "").1).unwrap();
    assert_eq!(status["locks"], cluster.api.call("/status", &Value::Null)["locks"]);
}

#[test]
#[ignore = "slow"]
fn the_command_is_stopped_when_the_lock_is_lost() {
    for is_paused in [true, false] {
        let mut cluster = Cluster::running(1, "");
        let (mut holder, mut output) = hold(&cluster, "2", STUBBORN);
        line_with("running", &mut output);
        if is_paused {
            holder.signal("STOP");
            assert_eq!(cluster.api.acquire("bob", "a")["token"], 2);
            holder.signal("CONT");
        } else {
            cluster.nodes[0] = None;
        }
        assert!(
            io::read_to_string(output)
                .unwrap()
                .contains("lost the lock a, and stopped the command")
        );
        assert_eq!(holder.0.wait().unwrap().code(), Some(76));
    }
}

#[test]
#[ignore = "slow"]
fn the_command_ends_with_its_holder() {
    let cluster = Cluster::running(1, "");
    let (holder, mut output) = hold(&cluster, "2", STUBBORN);
    line_with("running", &mut output);
    holder.signal("KILL");
    assert_eq!(io::read_to_string(output).unwrap(), "");
    assert_eq!(cluster.api.acquire("bob", "a")["token"], 2);
}

#[test]
fn a_signal_frees_the_lock_and_the_place_in_the_queue() {
    let cluster = Cluster::running(1, "");
    let (mut holder, mut output) = hold(&cluster, "3600", "echo running; exec cat");
    line_with("running", &mut output);
    let (mut waiter, _) = hold(&cluster, "3600", "true");
    cluster.api.await_queue(1);
    for process in [&mut waiter, &mut holder] {
        let _input = process.0.stdin.take();
        process.signal("TERM");
        assert_eq!(process.0.wait().unwrap().code(), Some(143));
    }
    assert_eq!(cluster.api.call("/status", &Value::Null), json!({ "locks": [] }));
}

#[test]
fn sigint_ends_a_waiter_by_the_signal_itself() {
    use std::os::unix::process::ExitStatusExt;

    let cluster = Cluster::running(1, "");
    cluster.api.acquire("ann", "a");
    let (mut waiter, _) = hold(&cluster, "3600", "true");
    cluster.api.await_queue(1);
    waiter.signal("INT");
    assert_eq!(waiter.0.wait().unwrap().signal(), Some(2));
}

#[test]
fn a_nested_command_that_waits_for_its_parent_is_refused() {
    let cluster = Cluster::running(1, "");
    for (setting, cause) in
        [("A=1", "which waits for its child"), ("SYNOD_LOCK_CLIENT=", "timed out")]
    {
        let inner = ["env", setting, crate::PROGRAM, "locks", "run", "--wait", "0.5", "a", "true"];
        let (code, _, said) =
            run(&mut cluster.locks("", &[&["run", "a", "--"][..], &inner].concat()), "");
        assert_eq!((code, said.contains(cause)), (75, true), "{said}");
    }
}

#[test]
#[ignore = "slow"]
fn a_silent_minority_does_not_stop_a_command() {
    let mut cluster = Cluster::running(5, "");
    (0..2).for_each(|id| cluster.nodes[id] = None);
    // The system accepts connections for these, and nobody reads them.
    let _silent = [0, 1].map(|id| std::net::TcpListener::bind(cluster.api.addresses[id]).unwrap());
    assert_eq!(run(&mut cluster.locks("", &["run", "--wait", "60", "a", "true"]), "").0, 0);
    assert_eq!(run(&mut cluster.locks("", &["run", "--wait", "0", "a", "true"]), "").0, 0);
}

#[test]
fn the_command_gets_a_signal_once_and_cleans_up_under_its_lock() {
    use std::os::unix::process::CommandExt;

    let cluster = Cluster::running(1, "");
    // The cleanup is a wait for the lock, which a second signal would end.
    let cleanup = "SYNOD_LOCK_CLIENT= \"$0\" locks run --wait 0.4 a true; exit $?";
    let script = format!(
        "trap '{cleanup}' TERM; sh -c 'echo running; exec tail -f /dev/null >/dev/null' & wait"
    );
    for target in ["", "-"] {
        let mut command = cluster.locks("", &["run", "a", "sh", "-c", &script, crate::PROGRAM]);
        let mut holder = Process(command.process_group(0).stdout(Stdio::piped()).spawn().unwrap());
        line_with("running", &mut BufReader::new(holder.0.stdout.take().unwrap()));
        let kill = format!("kill -s TERM -- {target}{}", holder.0.id());
        run(crate::command("sh").args(["-c", &kill]), "");
        assert_eq!(holder.0.wait().unwrap().code(), Some(75), "{kill}");
    }
}

#[test]
fn other_signals_are_passed_on_unless_they_were_ignored() {
    let cluster = Cluster::running(1, "");
    for ignored in ["HUP", "INT"] {
        let script = format!(
            "trap 'exit 7' USR1; kill -{ignored} $$ $PPID; kill -USR1 $PPID; while :; do :; done"
        );
        let mut holder =
            cluster.locks(&format!("trap '' {ignored}"), &["run", "a", "sh", "-c", &script]);
        assert_eq!(run(&mut holder, "").0, 7, "{ignored}");
    }
}

#[test]
#[ignore = "slow"]
fn the_manuals_curl_line_succeeds_only_with_the_lock() {
    let manual = std::fs::read_to_string("docs/reference/lock-service.md").unwrap();
    let line = manual.lines().find(|line| line.contains("curl -")).unwrap();
    let cluster = Cluster::running(3, "");
    let follower = cluster.api.addresses[(cluster.api.leader() + 1) % 3].to_string();
    let curl = |client| {
        let line = line.replace("127.0.0.1:7700", &follower).replace("ann", client);
        run(crate::command("sh").args(["-c", &line]).env("no_proxy", "*"), "").0
    };
    assert_eq!([curl("ann"), curl("bob")], [0, 22]);
}
