//! Each row of the table of signals. The command and its children report what they get.

use super::{Cluster, Process, line_with};
use serde_json::{Value, json};
use std::io::{self, BufRead, BufReader, Write};
use std::process::{ChildStdout, Stdio};

/// Prints `NAME SIGNAL` for each signal, and ends with SIGALRM, which `run` never sends. Python can catch SIGINT and SIGQUIT
/// in a background job, and a shell cannot.
const REPORTER: &str = r#"
import os, signal, sys
name = sys.argv[1]
numbers = [getattr(signal, "SIG" + it) for it in "INT TERM QUIT HUP USR1 USR2 ALRM".split()]
signal.pthread_sigmask(signal.SIG_BLOCK, numbers)
for number in numbers:
    signal.signal(number, lambda *_: None)
for other in sys.argv[2:]:
    if os.fork() == 0:
        name = other
        break
if name == "grouped":
    os.setpgid(0, 0)
if name == "detached":
    os.setsid()
# A test that waits for a missing line then fails, and does not hang.
signal.alarm(120)
os.write(1, f"up {name} {os.getpid()} {os.getppid()}\n".encode())
while (number := signal.sigwait(numbers)) != signal.SIGALRM:
    os.write(1, f"{name} {signal.Signals(number).name}\n".encode())
"#;
/// Runs its arguments in a new session. With `terminal` that has one, at which this program types its own input.
const SESSION: &str = r#"
import fcntl, os, subprocess, sys, termios, threading
keys, terminal = os.openpty()
def press():
    while key := os.read(0, 1):
        os.write(keys, key)
def prepare():
    if sys.argv[1] == "terminal":
        fcntl.ioctl(terminal, termios.TIOCSCTTY, 0)
threading.Thread(target=press, daemon=True).start()
# The leader of a session would hang up the terminal when it ends.
shell = ["sh", "-c", 'trap : INT QUIT; "$@"; echo "code $?"', "sh"]
quiet = subprocess.DEVNULL
subprocess.run(shell + sys.argv[2:], stdin=quiet, stderr=quiet, start_new_session=True, preexec_fn=prepare)
"#;
const GROUP: &str = "import os, sys; print(os.getpgid(int(sys.argv[1])))";
const FAMILY: [&str; 4] = ["command", "worker", "grouped", "detached"];

/// `synod locks run a` with a [`REPORTER`] as its command.
struct Run {
    session: Process,
    output: BufReader<ChildStdout>,
    id: String,
    /// The name and the id of each reporter. The command is the first.
    reporters: Vec<(String, String)>,
    cluster: Cluster,
}

impl Run {
    /// `place` is "terminal" or "none". The first name is the command's, and the others are its children's.
    fn start(place: &str, names: &[&str]) -> Run {
        let cluster = Cluster::running(1, "");
        let mut session = crate::command("python3");
        session.args(["-c", SESSION, place, crate::PROGRAM, "locks", "run", "a", "--ttl", "3600"]);
        session.args(["--nodes", &cluster.api.addresses[0].to_string()]);
        session.args(["python3", "-c", REPORTER].iter().chain(names));
        session.env_remove("SYNOD_LOCKS_SECRET").stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut session = Process(session.spawn().unwrap());
        let mut output = BufReader::new(session.0.stdout.take().unwrap());
        let (mut id, mut reporters) = (String::new(), Vec::new());
        for _ in names {
            let words = Vec::from_iter(line_with("up", &mut output).split(' ').map(str::to_owned));
            reporters.push((words[1].clone(), words[2].clone()));
            if words[1] == names[0] {
                id = words[3].clone();
                reporters.rotate_right(1);
            }
        }
        Run { session, output, id, reporters, cluster }
    }

    fn press_ctrl_c(&mut self) {
        self.session.0.stdin.as_mut().unwrap().write_all(b"\x03").unwrap();
    }

    fn signal(&self, name: &str) {
        kill(name, &self.id);
    }

    fn signal_reporter(&self, reporter: &str, name: &str) {
        kill(name, &self.reporters.iter().find(|it| it.0 == reporter).unwrap().1);
    }

    /// Checks that the reporters have got exactly these signals. Any other would arrive before a SIGUSR2 that follows.
    fn expect(&mut self, signal: &str, reporters: &[&str]) {
        let mut lines = (&mut self.output).lines().map(Result::unwrap);
        let mut got = Vec::from_iter(lines.by_ref().take(reporters.len()));
        let mut expected = Vec::from_iter(reporters.iter().map(|it| format!("{it} SIG{signal}")));
        got.sort();
        expected.sort();
        assert_eq!(got, expected);
        kill("USR2", &self.id);
        assert_eq!(lines.next().unwrap(), format!("{} SIGUSR2", self.reporters[0].0));
    }

    fn is_held(&self) -> bool {
        self.cluster.api.call("/status", &Value::Null) != json!({ "locks": [] })
    }

    /// Waits while the lock stays held. The service's own clock measures the time.
    fn stays_held(&self, ms: u64) {
        let wish = json!({ "client": "bob", "lock": "a", "wait_ms": ms });
        assert_eq!(self.cluster.api.call("/acquire", &wish)["error"], "timed_out");
    }

    /// Ends the reporters that still run. Returns the rest of the output, which has the exit code.
    fn finish(&mut self) -> String {
        self.reporters.iter().for_each(|(_, id)| kill("ALRM", id));
        self.rest()
    }

    /// The output ends when each process has ended.
    fn rest(&mut self) -> String {
        let rest = io::read_to_string(&mut self.output).unwrap();
        self.reporters.clear();
        assert!(!self.is_held());
        rest
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        self.reporters.iter().for_each(|(_, id)| kill("KILL", id));
    }
}

/// The process may have ended.
fn kill(name: &str, id: &str) {
    crate::run(crate::command("sh").args(["-c", &format!("kill -s {name} -- {id}")]), "");
}

#[test]
#[ignore = "slow"]
fn each_signal_reaches_its_processes_once() {
    for (place, signal, sent, reached) in [
        ("terminal", "INT", "INT", 3),
        ("none", "INT", "TERM", 4),
        ("none", "TERM", "TERM", 4),
        ("none", "QUIT", "QUIT", 4),
        ("none", "HUP", "HUP", 1),
        ("none", "USR1", "USR1", 1),
    ] {
        let mut run = Run::start(place, &FAMILY);
        run.signal(signal);
        run.expect(sent, &FAMILY[..reached]);
        assert_eq!(run.finish(), "code 0\n", "{signal}");
    }
}

#[test]
#[ignore = "slow"]
fn ctrl_c_reaches_each_process_at_the_terminal_once_and_never_kills() {
    // The second command has left the process group, as `timeout` does.
    for names in [&FAMILY[..], &["grouped"]] {
        let mut run = Run::start("terminal", names);
        for wait_ms in [1_500, 100] {
            run.press_ctrl_c();
            run.expect("INT", &names[..names.len().min(3)]);
            run.stays_held(wait_ms);
        }
        assert_eq!(run.finish(), "code 0\n");
    }
}

#[test]
fn sigint_for_the_group_without_a_terminal_is_followed_by_sigterm() {
    let mut run = Run::start("none", &FAMILY[..2]);
    let group = crate::run(crate::command("python3").args(["-c", GROUP, &run.id]), "").1;
    kill("INT", &format!("-{}", group.trim()));
    let mut got = Vec::from_iter((&mut run.output).lines().take(4).map(Result::unwrap));
    got.sort();
    assert_eq!(got, ["command SIGINT", "command SIGTERM", "worker SIGINT", "worker SIGTERM"]);
    assert_eq!(run.finish(), "code 0\n");
}

#[test]
#[ignore = "slow"]
fn a_later_sigterm_kills() {
    for signal in ["TERM", "INT"] {
        let mut run = Run::start("none", &FAMILY);
        run.signal("TERM");
        run.expect("TERM", &FAMILY);
        run.stays_held(1_500);
        run.signal(signal);
        assert!(run.rest().contains("code 137\n"));
    }
}

#[test]
fn a_sigterm_that_is_repeated_at_once_is_the_same_request() {
    let mut run = Run::start("none", &["command"]);
    // Two equal signals might arrive as one. `run` finds both of these when it goes on, however busy the machine is.
    ["STOP", "INT", "TERM", "CONT"].into_iter().for_each(|signal| run.signal(signal));
    run.expect("TERM", &["command"]);
    assert_eq!(run.finish(), "code 0\n");
}

#[test]
#[ignore = "slow"]
fn after_a_signal_the_workers_keep_the_lock_until_they_end() {
    for signal in ["Ctrl+C", "TERM", "QUIT", "HUP"] {
        let mut run = Run::start("terminal", &FAMILY[..2]);
        match signal {
            "Ctrl+C" => run.press_ctrl_c(),
            _ => run.signal(signal),
        }
        run.expect(
            &signal.replace("Ctrl+C", "INT"),
            &FAMILY[..if signal == "HUP" { 1 } else { 2 }],
        );
        // The command has cleaned up, and ends with code 0.
        run.signal_reporter("command", "ALRM");
        run.stays_held(300);
        assert_eq!(run.finish(), "code 0\n", "{signal}");
    }
}

#[test]
#[ignore = "slow"]
fn the_workers_of_a_killed_command_are_killed_although_ctrl_c_goes_on() {
    let mut run = Run::start("terminal", &FAMILY);
    run.signal_reporter("command", "KILL");
    run.stays_held(300);
    let wish = json!({ "client": "bob", "lock": "a", "wait_ms": 500, "ttl_ms": 1_000 });
    let is_granted = (0..240).any(|_| {
        run.press_ctrl_c();
        run.cluster.api.call("/acquire", &wish)["token"].is_u64()
    });
    assert!(is_granted);
    run.cluster.api.call("/release", &json!({ "client": "bob", "lock": "a", "token": 2 }));
    assert!(run.rest().contains("code 137\n"));
}

#[test]
fn a_command_that_ends_by_itself_may_leave_a_daemon() {
    let mut run = Run::start("none", &["command", "detached"]);
    run.signal("USR1");
    run.expect("USR1", &["command"]);
    run.signal_reporter("command", "ALRM");
    assert_eq!(line_with("code", &mut run.output), "code 0");
    run.signal_reporter("detached", "HUP");
    assert_eq!(line_with("", &mut run.output), "detached SIGHUP");
    run.finish();
}
