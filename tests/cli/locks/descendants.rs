//! Which processes `synod locks run` takes for its own, and how it finds them on Linux.
#![cfg(target_os = "linux")]

use super::run::hold;
use super::{Cluster, Process, line_with};
use crate::{PROGRAM, command, run};
use std::io::{self, BufReader};
use std::process::Stdio;

/// Whether the process `$1` has gone, or is a zombie.
const HAS_ENDED: &str = "has_ended() { ! grep -qs '^State:.[RSDT]' /proc/$1/status; }";

/// Runs a script that has the program in `$0`. Returns its output.
fn script(cluster: &Cluster, before: &[&str], script: &str) -> String {
    let mut shell = command("env");
    shell.args(before).args(["sh", "-c", &format!("{HAS_ENDED}\nmkfifo up go\n{script}"), PROGRAM]);
    shell.env("SYNOD_LOCKS_NODES", cluster.api.addresses[0].to_string());
    run(shell.env_remove("SYNOD_LOCKS_SECRET").current_dir(&cluster.folder), "").1
}

/// In a namespace of its own, a script can choose the next process id. A stranger gets that of a worker or of the command.
#[test]
#[ignore = "slow"]
fn a_process_that_gets_a_members_id_is_left_alone() {
    let unshare = ["unshare", "--map-root-user", "--pid", "--fork", "--kill-child", "--mount-proc"];
    if run(command("env").args(unshare).arg("true"), "").0 != 0 {
        return eprintln!("skipped: this user may not make a namespace");
    }
    let server = "trap : HUP; tail -f /dev/null & kill -HUP $PPID; wait; kill $!; wait; echo $! >up; exec cat go";
    let orphaned = "cat go & echo $$ >up; kill -KILL $$";
    for (work, signal) in [(server, "TERM"), (orphaned, "KILL")] {
        // Start times count in ticks, so the stranger starts in a later one. The pipe closes when the watchdog has ended too.
        let test = format!(
            r#"mkfifo out; cat out & reader=$!
            "$0" locks run a sh -c '{work}' 2>out & run=$!
            read id <up; while [ -e /proc/$id ]; do :; done
            read first _ </proc/uptime; for _ in 1 2; do while read now _ </proc/uptime; [ $now = $first ]; do :; done; first=$now; done
            echo $((id - 1)) >/proc/sys/kernel/ns_last_pid; tail -f /dev/null &
            [ $! = $id ] && kill -{signal} $run && wait $reader
            kill -USR1 $id; wait $id; kill -l $?"#
        );
        assert_eq!(script(&Cluster::running(1, ""), &unshare, &test), "USR1\n", "{signal}");
    }
}

#[test]
fn a_child_from_before_the_command_and_its_orphan_are_left_alone() {
    // The stranger's child becomes an orphan when the command runs, and `run` adopts it.
    let test = r#"
        stranger='tail -f /dev/null & echo $! >orphan; read line <go'
        work='echo >go; until has_ended $(cat parent); do :; done; (tail -f /dev/null & echo $! >own); kill $PPID; exec cat go'
        (tail -f /dev/null >/dev/null & echo $! >child
         sh -c "$stranger" >/dev/null & echo $! >parent
         exec "$0" locks run a sh -c "HAS_ENDED; $work")
        for name in child orphan own; do has_ended $(cat $name) || { echo $name; kill $(cat $name); }; done"#;
    let test = test.replace("HAS_ENDED", &HAS_ENDED.replace('$', "\\$"));
    assert_eq!(script(&Cluster::running(1, ""), &[], &test), "child\norphan\n");
}

#[test]
#[ignore = "slow"]
fn processes_without_variables_are_stopped_although_their_parents_have_ended() {
    let stubborn = "env -i sh -c 'trap \"\" TERM; echo running; sleep 100; echo survived'";
    for work in [format!("{stubborn} & wait"), format!("({stubborn} &); exec cat")] {
        let mut cluster = Cluster::running(1, "");
        let (mut holder, mut output) = hold(&cluster, "2", &work);
        line_with("running", &mut output);
        cluster.nodes[0] = None;
        let said = io::read_to_string(output).unwrap();
        assert!(said.contains("stopped the command") && !said.contains("survived"), "{said}");
        assert_eq!(holder.0.wait().unwrap().code(), Some(76));
    }
}

#[test]
fn an_adopted_orphan_leaves_no_zombie() {
    let wait = "id=$(true & echo $!); while [ -e /proc/$id ]; do :; done";
    let cluster = Cluster::running(1, "");
    let work = ["run", "a", "timeout", "100", "sh", "-c", wait];
    assert_eq!(run(&mut cluster.locks("", &work), "").0, 0);
}

#[test]
fn a_search_reads_nothing_of_other_processes() {
    const IDLE: u64 = 100;
    let cluster = Cluster::running(1, "");
    let idle = || Process(command("cat").stdin(Stdio::piped()).spawn().unwrap());
    let _idle = Vec::from_iter((0..IDLE).map(|_| idle()));
    let (holder, mut output) =
        hold(&cluster, "3600", "trap 'echo passed' USR1; echo running; read a; read b");
    let reads = |output: &mut BufReader<_>, words| -> u64 {
        line_with(words, output);
        let counts = std::fs::read_to_string(format!("/proc/{}/io", holder.0.id())).unwrap();
        counts.lines().find_map(|line| line.strip_prefix("syscr: ")).unwrap().parse().unwrap()
    };
    let before = reads(&mut output, "running");
    holder.signal("USR1");
    let count = reads(&mut output, "passed") - before;
    assert!(count < IDLE, "{count} reads");
}

/// A tenth of this lease would be enough for the cleanup.
#[test]
#[ignore = "slow"]
fn a_command_gets_no_further_time_after_its_lease() {
    let cluster = Cluster::running(1, "");
    let work = "trap 'sleep 0.9; echo late' TERM; echo running; read line";
    let (holder, mut output) = hold(&cluster, "12", work);
    line_with("running", &mut output);
    holder.signal("STOP");
    assert_eq!(cluster.api.acquire("bob", "a")["token"], 2);
    holder.signal("CONT");
    let said = io::read_to_string(output).unwrap();
    assert!(said.contains("stopped the command") && !said.contains("late"), "{said}");
}
