//! Builds the test nodes, and reads their events.

use std::{iter, process::Command, time::Duration};
use synod_supervisor::{Cluster, EventKind, Limits, Program, Time};

pub const NODES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/nodes");
pub const BUILT: &str = env!("CARGO_TARGET_TMPDIR");

pub fn modes() -> impl Iterator<Item = Time> {
    let is_supported = cfg!(all(target_os = "linux", target_arch = "x86_64"));
    is_supported.then_some(Time::Virtual { seed: 1 }).into_iter().chain([Time::Real])
}

pub fn build(tool: &str, arguments: &[&str]) {
    let status = Command::new(tool).args(arguments).current_dir(NODES).status();
    assert!(status.as_ref().is_ok_and(|it| it.success()), "{tool} {arguments:?}: {status:?}");
}

/// Returns the path of the program.
pub fn build_c(name: &str) -> String {
    let path = format!("{BUILT}/{name}-c");
    build("cc", &["-pthread", "-o", &path, &format!("{name}.c")]);
    path
}

pub fn one_node(time: Time, program: Program, limits: Limits) -> Cluster {
    let mut cluster = Cluster::new(time, program, 1, limits).unwrap();
    cluster.start(0).unwrap();
    cluster
}

pub fn shell(time: Time, script: &str) -> Cluster {
    one_node(time, Program::new("sh", ["-c", script]), Limits::default())
}

pub fn events(cluster: &mut Cluster) -> impl Iterator<Item = EventKind> {
    let deadline = cluster.now() + Duration::from_secs(60);
    iter::from_fn(move || cluster.advance(deadline).unwrap()).map(|event| event.kind)
}

pub fn next_line(cluster: &mut Cluster) -> String {
    match events(cluster).next() {
        Some(EventKind::Output(line)) => line,
        other => panic!("expected a line, got {other:?}"),
    }
}
