//! Parses the command line and starts a subcommand.

// One module for each subcommand.
mod analyse;
mod check;
mod completions;
mod exhaustive;
mod hunt;
mod list;
mod locks;
mod merge;
mod node;
mod notices;
mod open;
mod relay;
mod rooms;
mod run;
mod serve;
mod test;

// Input.
mod files;
mod folder;
mod options;
mod page;
mod raft_files;
mod raft_log;
mod raft_watch;
mod ready;

// The work, and the process that does it.
mod batch;
mod host;
mod outcome;
mod play;
mod server;
mod worker;

// Output.
mod console;
mod formats;
mod isolation;
mod junit;
mod npm;
mod picture;
mod text;
mod verdict;

use self::outcome::Exit;
use self::text::{Text, printable};
use clap::error::ErrorKind;
use clap::{Arg, ArgMatches, Command};
use std::env;
use std::ffi::OsString;
use std::process::ExitCode;

/// Parses the arguments and runs the subcommand.
pub fn main() -> ExitCode {
    let matches = parse(&env::args_os().collect::<Vec<_>>());
    let Some((name, args)) = matches.subcommand() else {
        return Exit::Unreadable.into(); // clap has already asked for a subcommand.
    };
    worker::end_with_parent();
    // `check` and `run` start their own workers, because they continue with the next file if one fails.
    if matches!(name, "hunt" | "merge" | "open")
        && let Some(exit) = worker::delegate()
    {
        return exit;
    }
    let result = match name {
        "check" => check::run(args),
        "test" => return test::run(args),
        "run" => run::run(args),
        "analyse" => analyse::run(args),
        "hunt" => hunt::run(args),
        "merge" => merge::run(args),
        "node" => node::run(args),
        "locks" => return locks::run(args),
        "list" => list::run(args),
        "open" => open::run(args),
        "serve" => serve::run(args),
        "relay" => relay::run(args),
        "rooms" => rooms::run(args),
        "completions" => completions::run(args, synod()),
        "notices" => notices::run(),
        _ => unreachable!("clap accepts no other subcommand"),
    };
    let exit = result.unwrap_or_else(|message| {
        console::eprint(&Text::error(&message));
        Exit::Unreadable
    });
    exit.into()
}

fn synod() -> Command {
    let color = Arg::new("color")
        .long("color")
        .value_name("WHEN")
        .value_parser(["auto", "always", "never"])
        .global(true)
        .overrides_with("color")
        .display_order(100)
        .help("When to use colour [default: auto, which means on a terminal]");
    Command::new("synod")
        .version(env!("CARGO_PKG_VERSION"))
        .about("Tests consensus protocols, and checks the histories of any system")
        .after_help(npm::after_help())
        .styles(text::HELP)
        .subcommand_required(true)
        .arg_required_else_help(true)
        .arg(color)
        .subcommand(check::command())
        .subcommand(test::command())
        .subcommand(run::command())
        .subcommand(analyse::command())
        .subcommand(hunt::command())
        .subcommand(merge::command())
        .subcommand(node::command())
        .subcommand(locks::command())
        .subcommand(list::command())
        .subcommand(open::command())
        .subcommand(serve::command())
        .subcommand(relay::command())
        .subcommand(rooms::command())
        .subcommand(completions::command())
        .subcommand(notices::command())
}

/// Parses the arguments. Ends the process after printing the help or a usage error.
fn parse(arguments: &[OsString]) -> ArgMatches {
    console::choose_colours(arguments);
    synod().try_get_matches_from(arguments).unwrap_or_else(|error| {
        if let Some(advice) = npm::advice(&error, arguments) {
            console::eprint(&advice);
            std::process::exit(error.exit_code());
        }
        // clap quotes the wrong argument, which may be a file name with control characters.
        let escaped = arguments.iter().map(|it| printable(&it.to_string_lossy()).into_owned());
        let error = synod().try_get_matches_from(escaped).err().unwrap_or(error);
        let subcommand =
            arguments.iter().skip(1).find(|word| synod().find_subcommand(word).is_some());
        if error.use_stderr() && subcommand.is_some_and(|name| name == "test") {
            let _ = error.print();
            std::process::exit(synod_harness::Exit::BadArguments as i32);
        }
        let is_unknown =
            matches!(error.kind(), ErrorKind::InvalidValue | ErrorKind::UnknownArgument);
        if is_unknown && subcommand.is_some_and(|name| name == "hunt") {
            let _ = error.print();
            console::eprint_line(hunt::OWN_PROGRAM);
            std::process::exit(error.exit_code());
        }
        error.exit()
    })
}
