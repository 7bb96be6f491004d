//! Uses examples/state_printer.rs as a Raft does. tests/checker/slow/state-printers.test.js names a scene, or runs the tests.
#![deny(warnings)]

mod state_printer;

use crate::state_printer::{At, StatePrinter, here};

#[derive(Debug)]
#[allow(dead_code)]
enum Role {
    Follower,
    Candidate(u8),
    Leader { next_index: Vec<usize> },
}

struct Entry {
    term: u64,
    command: String,
}

struct Raft {
    id: usize,
    cluster: Vec<usize>,
    term: u64,
    role: Role,
    voted_for: Option<usize>,
    commit_index: usize,
    log: Vec<Entry>,
    printer: StatePrinter,
}

impl Raft {
    fn new() -> Self {
        let (role, printer, log) = (Role::Follower, StatePrinter::new(), Vec::new());
        let raft = Raft {
            id: 0,
            cluster: vec![0],
            term: 1,
            role,
            voted_for: None,
            commit_index: 0,
            log,
            printer,
        };
        raft.print_state(here!()); // at new
        raft
    }

    #[rustfmt::skip]
    fn print_state(&self, at: At) {
        let log = self.log.iter().map(|entry| (entry.term, &entry.command));
        self.printer.print(at, log, &[
            ("node", &self.id), ("nodes", &self.cluster.len()), ("term", &self.term),
            ("role", &self.role), ("vote", &self.voted_for), ("commit", &self.commit_index),
        ]);
    }

    fn on_timer(&mut self) {
        self.term += 1;
        self.role = Role::Candidate(1);
        self.voted_for = Some(0);
        self.print_state(here!()); // at on_timer
    }

    async fn on_vote<T>(&mut self, _: T) {
        self.role = Role::Leader { next_index: vec![1] };
        (|| self.print_state(here!()))(); // at on_vote
    }

    fn elect(&mut self) {
        self.on_timer();
        let mut context = std::task::Context::from_waker(std::task::Waker::noop());
        assert!(std::pin::pin!(self.on_vote(String::new())).poll(&mut context).is_ready());
    }
}

/// Reads whole states. A line has starts, node, term, role, vote, commit and snapshot, then each entry's term and command.
fn states() {
    let mut printers: [StatePrinter; 3] = Default::default();
    for line in std::io::stdin().lines().map(Result::unwrap) {
        let parts = Vec::from_iter(line.split('\t'));
        let number = |at: usize| parts[at].parse::<i64>().unwrap();
        let printer = &mut printers[number(1) as usize];
        if parts[0] == "true" {
            *printer = StatePrinter::new();
        }
        #[rustfmt::skip]
        printer.print(here!(), parts[7..].chunks(2).map(|it| (it[0], it[1])), &[
            ("node", &number(1)), ("nodes", &3), ("term", &number(2)), ("role", &parts[3]),
            ("vote", &number(4)), ("commit", &number(5)), ("snapshot", &number(6)),
        ]);
    }
}

fn commands() {
    #[derive(Debug, Hash)]
    struct Put {
        key: &'static str,
    }
    let long = "é".repeat(1 << 20);
    let address: std::net::SocketAddr = "127.0.0.1:80".parse().unwrap();
    let fields: &[(&str, &dyn std::fmt::Debug)] = &[("node", &address), ("vote", &Some(address))];
    StatePrinter::new().print(here!(), [(1, Put { key: "a\n\"b\"" })], fields);
    StatePrinter::new().print(here!(), [(1, ())], fields);
    StatePrinter::new().print(here!(), [(1, long.clone() + "a"), (1, long + "b")], fields);
}

#[allow(dead_code)]
fn newtypes() {
    #[derive(Debug, Hash)]
    struct Term {
        value: u64,
    }
    #[derive(Debug)]
    struct Id64<T>(T);
    #[derive(Debug)]
    struct Pair(u8, u8);
    #[rustfmt::skip]
    StatePrinter::new().print(here!(), [(Term { value: 3 }, ())], &[
        ("node", &Id64(1)), ("term", &Term { value: 3 }), ("vote", &Some(Id64(2))),
        ("commit", &format_args!("I1")), ("applied", &Id64(Id64(0))), ("group", &Pair(1, 2)),
    ]);
}

fn stop() {
    let mut raft = Raft::new();
    raft.term = 2;
    raft.print_state(here!());
    raft.printer.stop();
    raft.on_timer();
}

fn main() {
    match std::env::args().nth(1).unwrap().as_str() {
        "states" => states(),
        "commands" => commands(),
        "newtypes" => newtypes(),
        "no-number" => StatePrinter::new().print(here!(), [((1, 2), ())], &[]),
        "stop" => stop(),
        _ => Raft::new().elect(),
    }
}

#[test]
fn fails() {
    Raft::new().elect();
    panic!("no agreement");
}

#[test]
fn passes() {
    Raft::new().elect();
}
