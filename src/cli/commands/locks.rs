//! `synod locks`: the simulator's lock manager as real processes, and its clients. docs/guides/locks.md is its manual.

// A node without clock and sockets.
mod command;
mod digests;
mod identity;
mod journal;
mod pace;
mod recent;
mod replica;
mod report;
mod service;
mod survey;

// Its process.
mod files;
mod http;
mod listener;
mod listing;
mod local;
mod log;
mod node;
mod peers;
mod site;

// Clients.
mod client;
mod cluster;
mod descent;
mod ending;
mod force;
mod holder;
mod processes;
mod signals;
mod status;
mod watch;
mod workers;

use self::client::Client;
use self::cluster::{Cluster, DEFAULT_NODES, NODES_VARIABLE, SECRET_VARIABLE};
use self::command::{DEFAULT_TTL_MS, Wish};
use self::processes::{CLIENT_VARIABLE, WATCHDOG, Watchdog};
use self::signals::INTERRUPTED;
use super::outcome::Exit;
use super::text::Text;
use super::{console, open, options};
use clap::{Arg, ArgMatches, Command, ValueHint, value_parser};
use std::ffi::OsString;
use std::hash::{BuildHasher, RandomState};
use std::process::ExitCode;
use synod::base::NodeId;
use synod::protocol::locks::{Mode, NAME_MAX};
use tokio::runtime::{Builder, Runtime};

pub fn command() -> Command {
    let nodes = options::text("nodes", "ADDRESSES", "")
        .help(format!("The nodes' addresses [default: ${NODES_VARIABLE}, or {DEFAULT_NODES}]"));
    let status = Command::new("status")
        .about("Shows the nodes, the holders and the queues")
        .arg(options::flag("json", "Prints JSON"));
    let watch = Command::new("watch")
        .about("Shows the running cluster in the browser")
        .args(open::browser_options());
    let secret = format!(
        "Addresses other than loopback need the same secret in {SECRET_VARIABLE}, for nodes and clients. Traffic is not encrypted."
    );
    Command::new("locks")
        .about("Runs Synod's lock manager as real processes, and takes locks from it")
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(
            [serve_command(), run_command(), status, watch, force_command()]
                .map(|it| it.arg(&nodes).after_help(&secret)),
        )
        .subcommand(Command::new(WATCHDOG).hide(true).arg(Arg::new("client").required(true)))
}

fn serve_command() -> Command {
    let node = "Starts only the node at this place in --nodes, counted from 0";
    let data = "The folder of the nodes' files [default: synod/locks in your data folder]";
    Command::new("serve")
        .about("Starts all nodes on this machine, or one node")
        .arg(options::number("node", "NUMBER", node))
        .arg(options::path("data", data).value_name("FOLDER").value_hint(ValueHint::DirPath))
}

fn force_command() -> Command {
    let without = options::text("without", "NUMBERS", "The missing nodes, such as 2 or 0,3")
        .value_delimiter(',')
        .value_parser(|text: &str| {
            text.parse().map(NodeId).map_err(|_| "a node's number is expected")
        });
    Command::new("force-start")
        .about("Makes the nodes that wait go on without the missing nodes or journals. That can lose grants")
        .arg(without)
}

fn run_command() -> Command {
    let seconds = |name, help, least: f64, most: f64| {
        options::text(name, "SECONDS", help).value_parser(move |text: &str| {
            let seconds = text.parse().ok().filter(|seconds| (least..=most).contains(seconds));
            let expected = || format!("a number from {least} to {most} is expected");
            seconds.map(|seconds| (seconds * 1e3).ceil() as u64).ok_or_else(expected)
        })
    };
    let words = Arg::new("command")
        .value_name("COMMAND")
        .help("The command and its arguments. It gets the fencing token in SYNOD_LOCK_TOKEN")
        .value_parser(value_parser!(OsString))
        .value_hint(ValueHint::CommandWithArguments)
        .num_args(1..)
        .trailing_var_arg(true);
    let ttl = "The lease: how long the lock outlasts a holder that has died [default: 10]";
    Command::new("run")
        .about("Runs a command while it holds a lock, and stops the command if the lock is lost")
        .arg(Arg::new("lock").value_name("LOCK").help("The lock's name").required(true))
        .arg(words.required(true))
        .arg(options::flag("shared", "Shares the lock with others that give this option"))
        .arg(seconds(
            "wait",
            "Gives up after this time [default: only after 10 s without a leader]",
            0.0,
            31_536_000.0,
        ))
        .arg(seconds("ttl", ttl, 1.0, 3_600.0))
}

pub fn run(args: &ArgMatches) -> ExitCode {
    let result = match args.subcommand() {
        Some(("serve", args)) => serve(args).map(|()| 0),
        Some(("run", args)) => hold(args),
        Some(("status", args)) => show(args).map(|()| 0),
        Some(("force-start", args)) => force_start(args).map(|()| 0),
        Some(("watch", args)) => {
            Cluster::of(args).and_then(|it| watch::serve(Client::new(it), args)).map(|()| 0)
        }
        Some((_, args)) => {
            args.get_one::<String>("client").inspect(|client| Watchdog::run(client));
            Ok(0)
        }
        None => unreachable!("clap asks for a subcommand"),
    };
    log::flush();
    result.map(ExitCode::from).unwrap_or_else(|message| {
        console::eprint(&Text::error(&message));
        Exit::Unreadable.into()
    })
}

fn serve(args: &ArgMatches) -> Result<(), String> {
    let (cluster, folder) = (Cluster::of(args)?, options::data_folder(args, "locks")?);
    // The user may paste a printed command in another folder.
    let folder = std::path::absolute(&folder)
        .map_err(|error| format!("cannot use the folder {}: {error}", folder.display()))?;
    let last = cluster.nodes.len() as u64 - 1;
    match options::number_of(args, "node") {
        None => local::serve(&cluster, &folder),
        Some(id) if id <= last => node::serve(cluster, NodeId(id as u16), &folder),
        Some(id) => Err(format!("there is no node {id}: the nodes are 0 to {last}")),
    }
}

fn hold(args: &ArgMatches) -> Result<u8, String> {
    let host = sysinfo::System::host_name().unwrap_or_default();
    let host: String = host.chars().filter(char::is_ascii).take(32).collect();
    // Containers may have the same host name and the same process ids.
    let unique = RandomState::new().hash_one(()) as u32;
    let parent = std::env::var(CLIENT_VARIABLE).ok();
    let wish = Wish {
        client: format!("{host}:{}:{unique:08x}", std::process::id()).into(),
        lock: args.get_one::<String>("lock").map_or("", String::as_str).into(),
        mode: if args.get_flag("shared") { Mode::Shared } else { Mode::Exclusive },
        ttl_ms: options::number_of(args, "ttl").unwrap_or(DEFAULT_TTL_MS),
        wait_ms: options::number_of(args, "wait"),
        parent: parent.filter(|name| (1..=NAME_MAX).contains(&name.len())).map(Into::into),
    };
    command::Command::Acquire(wish.clone()).check()?;
    let words: Vec<&OsString> = args.get_many("command").into_iter().flatten().collect();
    let code = runtime()?.block_on(holder::run(Client::new(Cluster::of(args)?), wish, &words))?;
    if code == INTERRUPTED {
        // A shell leaves its loop only if the signal itself has ended the process.
        let _ = signal_hook::low_level::emulate_default_handler(signal_hook::consts::SIGINT);
    }
    Ok(code)
}

fn show(args: &ArgMatches) -> Result<(), String> {
    runtime()?.block_on(status::show(Client::new(Cluster::of(args)?), args.get_flag("json")))
}

fn force_start(args: &ArgMatches) -> Result<(), String> {
    let without = args.get_many("without").into_iter().flatten().copied().collect();
    runtime()?.block_on(force::start(Client::new(Cluster::of(args)?), without))
}

fn runtime() -> Result<Runtime, String> {
    Builder::new_current_thread().enable_all().build().map_err(|error| error.to_string())
}
