//! `synod node`: runs a protocol core as a real process, which speaks Maelstrom's protocol on standard input and output.

mod journal;
mod replica;
mod store;
mod wire;

use self::replica::{Output, Replica, Settings};
use self::wire::Envelope;
use super::host::driver::Clock;
use super::outcome::Exit;
use super::text::printable;
use clap::{Arg, ArgMatches, Command, value_parser};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, BufRead, Write};
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::{env, thread};
use synod::base::Core;
use synod::protocol::raft::KvRaft;

/// These mutants would change nothing, because the node takes no snapshots and its cluster keeps its members.
const MUTANTS_WITHOUT_EFFECT: [&str; 2] = ["old_snapshot", "early_single_change"];

pub fn command() -> Command {
    let protocol =
        Arg::new("protocol").value_name("PROTOCOL").required(true).value_parser(["raft"]);
    let mutant = Arg::new("mutant").long("mutant").value_name("RULE").value_parser(parse_mutant);
    let timeout = Arg::new("election-timeout")
        .long("election-timeout")
        .value_name("MS")
        .value_parser(value_parser!(u64).range(10..=60_000))
        .default_value("500");
    let folder =
        Arg::new("data").long("data").value_name("FOLDER").value_parser(value_parser!(PathBuf));
    Command::new("node")
        .about("Runs Synod's Raft as one node of `synod test` or Maelstrom, for the workload lin-kv")
        .after_help("Example: synod test -w lin-kv --node-count 3 --rate 20 --nemesis partition --bin synod -- node raft")
        .arg(protocol.help("The protocol"))
        .arg(mutant.help("The rule to leave out; `synod list rules raft` names them"))
        .arg(timeout.help("The shortest election timeout. Keep it above four times the latency"))
        .arg(folder.help("Where the node stores its term, vote and log [default: $SYNOD_NODE_DIR, or nowhere]"))
}

fn parse_mutant(name: &str) -> Result<String, String> {
    let name = name.replace('-', "_");
    let mut known = KvRaft::mutants();
    known.retain(|it| !MUTANTS_WITHOUT_EFFECT.contains(&it.as_str()));
    if known.contains(&name) {
        Ok(name)
    } else {
        Err(format!("a node can leave out these rules: {}", known.join(", ")))
    }
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let mutant = args.get_one::<String>("mutant").map(String::as_str);
    let folder = args.get_one::<PathBuf>("data").cloned();
    let settings = Settings {
        mutant: serde_json::from_value(mutant.into()).map_err(|error| error.to_string())?,
        election_timeout_ms: *args.get_one("election-timeout").expect("it has a default"),
        folder: folder.or_else(|| env::var_os("SYNOD_NODE_DIR").map(PathBuf::from)),
        seed: RandomState::new().hash_one(()),
    };
    serve(&settings).map_err(|error| error.to_string())?;
    Ok(Exit::Good)
}

/// Handles messages and timers until standard input ends.
fn serve(settings: &Settings) -> io::Result<()> {
    let inbox = read_messages();
    let Ok(init) = inbox.recv() else { return Ok(()) };
    let clock = Clock::start();
    let mut replica = Replica::start(&init, settings)?;
    loop {
        write(&replica.save_and_take_output()?)?;
        match clock.wait(&inbox, replica.next_deadline()) {
            Ok(message) => replica.receive(message, clock.now()),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return Ok(()),
        }
        replica.fire_timers(clock.now());
    }
}

/// Reads standard input on another thread, so that the main thread can also wait for a timer.
fn read_messages() -> Receiver<Envelope> {
    let (sender, inbox) = mpsc::sync_channel(1024);
    thread::spawn(move || {
        let lines = io::stdin().lock().split(b'\n').map_while(Result::ok);
        let mut messages = lines.filter_map(|line| {
            let parsed = serde_json::from_slice(&line);
            parsed
                .inspect_err(|error| log(&format!("Ignored a line that is not a message: {error}")))
                .ok()
        });
        messages.try_for_each(|message| sender.send(message)).ok();
    });
    inbox
}

fn write(output: &Output) -> io::Result<()> {
    output.log.iter().for_each(|line| log(line));
    let mut bytes = Vec::new();
    for message in &output.messages {
        serde_json::to_writer(&mut bytes, message)?;
        bytes.push(b'\n');
    }
    let mut stdout = io::stdout().lock();
    stdout.write_all(&bytes)?;
    stdout.flush()
}

/// A node keeps running if nobody reads its log.
fn log(line: &str) {
    io::stderr().write_all(format!("{}\n", printable(line)).as_bytes()).ok();
}
