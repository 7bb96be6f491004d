//! No process outlives its cluster, however the supervisor ends.
//!
//! All processes of the node hold a named pipe open. Its reader sees the end when all are gone.

use crate::common::{modes, next_line, shell};
use nix::sys::signal::{Signal, raise};
use nix::{sys::stat::Mode, unistd::mkfifo};
use std::{
    env, fs, os::unix::process::ExitStatusExt, process::Command, sync::mpsc, thread, time::Duration,
};

const FAMILY: &str = r#"exec 3<>"$PIPE"; trap '' HUP INT TERM
    (sleep 100 &); setsid sh -c 'echo alive >&3; echo ready; sleep 100' & sleep 100"#;

#[test]
fn no_process_is_left() {
    if let Ok(case) = env::var("SYNOD_CLEANUP_CASE") {
        return supervise(&case);
    }
    for time in modes() {
        for (ending, signal) in [("drop", None), ("kill", Some(9)), ("pause and kill", Some(9))] {
            let case = format!("{time:?} {ending}");
            let folder = tempfile::tempdir().unwrap();
            let pipe = folder.path().join("pipe");
            mkfifo(&pipe, Mode::S_IRWXU).unwrap();
            let mut supervisor = Command::new(env::current_exe().unwrap());
            supervisor
                .arg("no_process_is_left")
                .env("SYNOD_CLEANUP_CASE", &case)
                .env("PIPE", &pipe);
            // With a writer, opening the reader does not block.
            let writer = fs::File::options().read(true).write(true).open(&pipe).unwrap();
            let reader = fs::File::open(&pipe).unwrap();
            assert_eq!(supervisor.output().unwrap().status.signal(), signal, "{case}");
            drop(writer);
            let (sender, text) = mpsc::channel();
            thread::spawn(move || sender.send(std::io::read_to_string(reader).unwrap()));
            assert_eq!(
                text.recv_timeout(Duration::from_secs(30)).as_deref(),
                Ok("alive\n"),
                "{case}"
            );
        }
    }
}

fn supervise(case: &str) {
    let time = modes().find(|time| case.starts_with(&format!("{time:?}"))).unwrap();
    let mut cluster = shell(time, FAMILY);
    next_line(&mut cluster);
    // In real time, a regular check finds the process that left the group.
    for _ in 0..2 {
        cluster.advance(cluster.now() + Duration::from_millis(250)).unwrap();
    }
    if case.contains("pause") {
        cluster.pause(0);
    }
    if case.contains("kill") {
        raise(Signal::SIGKILL).unwrap();
    }
}
