//! In virtual time, each runtime keeps its timers, and one seed gives one trace.

use crate::common::{BUILT, NODES, build, build_c, one_node};
use nix::libc;
use nix::sys::personality::{self, Persona};
use seccompiler::{
    BpfProgram, SeccompAction, SeccompCmpArgLen, SeccompCmpOp, SeccompCondition, SeccompFilter,
    SeccompRule, TargetArch,
};
use std::{collections::BTreeSet, env, iter, thread, time::Duration};
use synod_supervisor::{Cluster, Event, EventKind, Limits, Program, Time, virtual_time_support};

#[test]
fn system_calls_take_virtual_time() {
    assert_eq!(virtual_time_support(), Ok(()));
    let program = Program::new(build_c("calls"), [""; 0]);
    let mut cluster = one_node(Time::Virtual { seed: 1 }, program, Limits::default());
    let events: Vec<_> = iter::from_fn(|| cluster.advance(Duration::MAX).unwrap()).collect();
    assert_eq!(events.last().unwrap().kind, EventKind::Exit(Default::default()), "{events:?}");
}

#[test]
fn c_alone_and_behind_a_script() {
    let path = build_c("gossip");
    check(&path, &[]);
    check("bash", &["-c", r#"cd "$(dirname "$0")" && cat | "$0" | tee /dev/null"#, &path]);
}

/// Docker's default filter of system calls refuses to turn off address randomisation.
#[test]
fn c_and_python_repeat_in_a_container() {
    let in_container = || {
        refuse_fixed_addresses();
        assert!(!can_fix_addresses());
        let path = format!("{BUILT}/gossip-in-container");
        build("cc", &["-pthread", "-o", &path, "gossip.c"]);
        for mut traces in [check(&path, &[]), check("python3", &[&format!("{NODES}/gossip.py")])] {
            traces.iter_mut().flatten().for_each(remove_address);
            assert_equal(&traces);
        }
        check("node", &[&format!("{NODES}/gossip.mjs")]);
    };
    thread::spawn(in_container).join().unwrap();
}

/// Filters the calls of this thread, and of the threads and processes that it starts.
fn refuse_fixed_addresses() {
    let flag = libc::ADDR_NO_RANDOMIZE as u64;
    let sets_flag = SeccompCondition::new(0, SeccompCmpArgLen::Dword, SeccompCmpOp::Eq, flag);
    let rule = SeccompRule::new(vec![sets_flag.unwrap()]).unwrap();
    let rules = [(libc::SYS_personality, vec![rule])].into();
    let refuse = SeccompAction::Errno(libc::EPERM as u32);
    let filter = SeccompFilter::new(rules, SeccompAction::Allow, refuse, TargetArch::x86_64);
    seccompiler::apply_filter(&BpfProgram::try_from(filter.unwrap()).unwrap()).unwrap();
}

/// The setting belongs to a thread, so the test's own thread keeps its setting.
fn can_fix_addresses() -> bool {
    thread::spawn(|| personality::set(Persona::ADDR_NO_RANDOMIZE).is_ok()).join().unwrap()
}

#[test]
fn python_with_threads() {
    check("python3", &[&format!("{NODES}/gossip.py")]);
}

#[test]
fn python_with_asyncio() {
    check("python3", &[&format!("{NODES}/gossip_asyncio.py")]);
}

#[test]
fn node() {
    check("node", &[&format!("{NODES}/gossip.mjs")]);
}

#[test]
#[ignore = "needs Go: run ./build.sh test long"]
fn long_go() {
    let path = format!("{BUILT}/gossip-go");
    build("go", &["build", "-o", &path, "gossip.go"]);
    check(&path, &[]);
}

#[test]
#[ignore = "compiles tokio: run ./build.sh test long"]
fn long_rust_with_threads_and_with_tokio() {
    let target = format!("{BUILT}/rust");
    build("cargo", &["build", "--manifest-path", "rust/Cargo.toml", "--target-dir", &target]);
    for runtime in ["threads", "tokio"] {
        check(&format!("{target}/debug/gossip"), &[runtime]);
    }
}

#[test]
#[ignore = "needs Ruby: run ./build.sh test long"]
fn long_ruby() {
    check("ruby", &[&format!("{NODES}/gossip.rb")]);
}

#[test]
#[ignore = "needs Java: run ./build.sh test long"]
fn long_java() {
    build("javac", &["-d", BUILT, "Gossip.java"]);
    check("java", &["-cp", BUILT, "Gossip"]);
}

fn is_long() -> bool {
    env::var_os("SYNOD_LONG").is_some()
}

/// The runs take place side by side, so they also keep the machine busy for each other.
/// Returns the traces of the runs that have the same seed.
fn check(path: &str, arguments: &[&str]) -> Vec<Vec<Event>> {
    let program = &Program::new(path, arguments);
    let seeds: Vec<_> = iter::repeat_n(1, if is_long() { 20 } else { 2 }).chain([2]).collect();
    let mut traces = Vec::new();
    for seeds in seeds.chunks(3) {
        thread::scope(|scope| {
            let runs: Vec<_> =
                seeds.iter().map(|seed| scope.spawn(|| trace(program, *seed))).collect();
            traces.extend(runs.into_iter().map(|run| run.join().unwrap()));
        });
    }
    let (other_seed, first) = (traces.pop().unwrap(), &traces[0]);
    // Node's random numbers depend on addresses, so its runs differ where those are random.
    if can_fix_addresses() {
        assert_equal(&traces);
    }
    assert_eq!(lines(first, "got ").count(), NODE_COUNT * NODE_COUNT, "{first:?}");
    let ticks = first.iter().filter(|it| it.node == 0 && matches!(it.kind, EventKind::Log(_)));
    assert!((45..50).contains(&ticks.count()), "ten ticks a second: {first:?}");
    let greetings: Vec<_> = lines(first, "ready ").chain(lines(&other_seed, "ready ")).collect();
    for (place, name) in ["process ids", "random numbers"].iter().enumerate() {
        let values: BTreeSet<_> = greetings.iter().map(|line| line.split(' ').nth(place)).collect();
        assert_eq!(values.len(), 2 * NODE_COUNT, "{name} repeat: {greetings:?}");
    }
    traces
}

fn assert_equal(traces: &[Vec<Event>]) {
    for trace in traces {
        assert_eq!(iter::zip(trace, &traces[0]).find(|(one, other)| one != other), None);
        assert_eq!(trace.len(), traces[0].len());
    }
}

/// Gives each node a number, and passes on their gossip for five seconds.
fn trace(program: &Program, seed: u64) -> Vec<Event> {
    let time = Time::Virtual { seed };
    let mut cluster = Cluster::new(time, program.clone(), NODE_COUNT, Limits::default()).unwrap();
    for node in 0..NODE_COUNT {
        cluster.start(node).unwrap();
        cluster.send(node, &node.to_string());
    }
    let mut trace = Vec::new();
    while let Some(event) = cluster.advance(Duration::from_secs(5)).unwrap() {
        if let Some((random, value)) = line(&event, "tell ").and_then(|it| it.split_once(' ')) {
            cluster.send(random.parse::<usize>().unwrap() % NODE_COUNT, value);
        }
        trace.push(event);
    }
    if can_fix_addresses() {
        assert_eq!(cluster.why_not_repeatable(), None);
    } else {
        assert!(cluster.why_not_repeatable().unwrap().contains("address randomisation"));
    }
    trace
}

/// A greeting ends with an address, if the runtime can print one.
fn remove_address(event: &mut Event) {
    if let EventKind::Output(line) = &mut event.kind {
        line.truncate(line.find(" at ").unwrap_or(line.len()));
    }
}

fn lines<'a>(trace: &'a [Event], prefix: &str) -> impl Iterator<Item = &'a str> {
    trace.iter().filter_map(move |event| line(event, prefix))
}

fn line<'a>(event: &'a Event, prefix: &str) -> Option<&'a str> {
    if let EventKind::Output(line) = &event.kind { line.strip_prefix(prefix) } else { None }
}

const NODE_COUNT: usize = 2;
