//! `synod hunt --exhaustive`: searches every run within bounds.

use super::console::{Status, eprint, print, print_document};
use super::files::is_stream;
use super::hunt::{json_of, output_path, save, writable, write_scenario};
use super::options::{self, count, flag, number_of, path_of};
use super::outcome::Exit;
use super::play::describe_breach;
use super::text::Text;
use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, value_parser};
use serde_json::Value;
use std::path::Path;
use synod::base::{NodeId, counted};
use synod::hunt::explore::{Bounds, Outcome, Progress, Search, Stage, Verdict, presets};
use synod::hunt::{Breach, Hunt, Order, Strategy};

/// `--exhaustive`, and the options that need it.
pub fn options() -> impl Iterator<Item = Arg> {
    let exhaustive = flag("exhaustive", "Searches every run within bounds, instead of random runs");
    let others = [
        options::text(
            "preset",
            "NAME",
            "Named bounds, which the options below change [default: small bounds that show why the rule is needed]",
        ),
        options::text("nodes", "COUNT", "The number of nodes")
            .visible_alias("node-count")
            .value_parser(value_parser!(u16)),
        list("ballots", "COUNTS", "Paxos: how many ballots each node may begin, as in 2,1,0")
            .value_parser(value_parser!(u8)),
        options::text("terms", "COUNT", "Raft: the highest term").value_parser(value_parser!(u8)),
        options::text("writes", "COUNT", "Raft: the number of writes")
            .value_parser(value_parser!(u8)),
        list("candidates", "NODES", "Raft: the only node that stands in each term, as in 0,2,0,2")
            .value_parser(value_parser!(u16)),
        options::text("crashes", "YES_OR_NO", "Whether nodes crash, any number of times")
            .value_parser(["yes", "no"]),
        list("timers", "NAMES", "The timers that fire, as in election,heartbeat"),
        options::text(
            "option",
            "NAME=VALUE",
            "Sets an option of the protocol, as in batch=1; may be repeated",
        )
        .value_parser(parse_option)
        .action(ArgAction::Append),
        options::text("property", "NAME", "Checks only this property; may be repeated")
            .action(ArgAction::Append),
        count("memory", "The memory limit of the search [default: 2000]").value_name("MB"),
        options::path(
            "witness",
            "If the properties hold: the file for a run that chooses a value or commits a write",
        ),
        flag("json", "Prints the outcome as JSON, with its scenarios"),
    ];
    let exhaustive = exhaustive.conflicts_with_all(["seeds", "events", "shard"]);
    let all = [exhaustive].into_iter().chain(others.map(|option| option.requires("exhaustive")));
    all.map(|option| option.help_heading("Every run within bounds"))
}

/// The given options that need `--exhaustive`.
pub fn given_options(args: &ArgMatches) -> impl Iterator<Item = Arg> {
    options().skip(1).filter(|option| {
        args.value_source(option.get_id().as_str()) == Some(ValueSource::CommandLine)
    })
}

fn list(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    options::text(name, value_name, help).value_delimiter(',')
}

/// A value that is not JSON is a text.
fn parse_option(text: &str) -> Result<(String, Value), &'static str> {
    let (name, value) = text.split_once('=').ok_or("NAME=VALUE is expected")?;
    Ok((name.to_owned(), serde_json::from_str(value).unwrap_or_else(|_| value.into())))
}

pub fn run(args: &ArgMatches, order: &Order) -> Result<Exit, String> {
    let is_stdout_taken = options::is_stdout_taken(args, &["out", "witness"])?;
    let to = output_path(args, &[])?;
    let witness_to = path_of(args, "witness").map(|to| writable(to, &[])).transpose()?;
    if presets(&order.protocol).is_empty() && given_options(args).next().is_none() {
        return try_orders(order, to);
    }
    let mut search = Search::new(&bounds(args, order)?).map_err(|error| error.to_string())?;
    let size = |name| number_of(args, name).map(|it| usize::try_from(it).unwrap_or(usize::MAX));
    if let Some(jobs) = size("jobs") {
        search = search.with_threads(jobs);
    }
    if let Some(limit) = size("memory") {
        search = search.with_memory_mb(limit);
    }
    let outcome = finish(search);
    let exit = match outcome.verdict {
        Verdict::Holds => Exit::Good,
        Verdict::Violated => Exit::Violated,
        _ => Exit::Undecided,
    };
    if let (Some(witness), Some(to)) = (&outcome.witness, witness_to) {
        write_scenario(to, &witness.scenario)?;
    }
    match is_stdout_taken {
        true => eprint(&describe(&outcome, exit)),
        false => print(&describe(&outcome, exit))?,
    }
    if args.get_flag("json") {
        print_document(&json_of(&outcome)?)?;
    }
    match &outcome.counterexample {
        Some(found) if !is_stdout_taken => {
            let breach = Breach::Invariant(found.property.clone());
            save(to, &found.scenario, &breach, &describe_breach(&breach))
        }
        // The JSON contains the scenario.
        Some(found) if args.contains_id("out") || !args.get_flag("json") => {
            write_scenario(to, &found.scenario).map(|()| exit)
        }
        _ => Ok(exit),
    }
}

/// The preset, changed by the other options. Without a preset, a bound such as `--ballots` starts from the defaults.
fn bounds(args: &ArgMatches, order: &Order) -> Result<Bounds, String> {
    let Order { protocol, mutant, .. } = order;
    let mut bounds =
        Bounds::suggested(protocol, mutant.as_deref()).map_err(|error| error.to_string())?;
    if let Some(name) = args.get_one::<String>("preset") {
        let all = presets(protocol);
        let names = Vec::from_iter(all.iter().map(|preset| preset.name)).join(", ");
        let preset = all.into_iter().find(|preset| preset.name == name);
        bounds = preset
            .ok_or_else(|| format!("--preset: found {name:?}, expected one of {names}"))?
            .bounds;
    } else if ["nodes", "ballots", "terms", "candidates"].iter().any(|name| args.contains_id(name))
    {
        bounds = Bounds::new(protocol);
    }
    bounds.mutant.clone_from(mutant);
    bounds.nodes = args.get_one("nodes").copied().or(bounds.nodes);
    bounds.ballots = all_of(args, "ballots").or(bounds.ballots);
    bounds.terms = args.get_one("terms").copied().or(bounds.terms);
    bounds.writes = args.get_one("writes").copied().or(bounds.writes);
    let candidates = all_of(args, "candidates").map(|all| all.into_iter().map(NodeId).collect());
    bounds.candidates = candidates.or(bounds.candidates);
    bounds.crashes = args.get_one::<String>("crashes").map(|it| it == "yes").or(bounds.crashes);
    bounds.timers = all_of(args, "timers");
    bounds.properties = all_of(args, "property");
    bounds.options.extend(all_of::<(String, Value)>(args, "option").unwrap_or_default());
    Ok(bounds)
}

fn all_of<T: Clone + Send + Sync + 'static>(args: &ArgMatches, name: &str) -> Option<Vec<T>> {
    args.get_many(name).map(|values| values.cloned().collect())
}

/// Runs a search to its end, and shows its progress on standard error.
fn finish(mut search: Search) -> Outcome {
    let shown = Status::start();
    search.run(&mut |progress| {
        shown.update(|_| status(progress));
        true
    });
    shown.clear();
    search.stop()
}

fn status(Progress { stage, pass, states, waiting, memory_mb, .. }: &Progress) -> String {
    match stage {
        Stage::Shortening => format!("looking for a shorter run: {states} states"),
        Stage::Checking => format!("pass {pass}: checking the dropped messages"),
        _ => format!("pass {pass}: {states} states, {waiting} waiting, {memory_mb} MB"),
    }
}

fn describe(outcome: &Outcome, exit: Exit) -> Text {
    let mut text =
        Text::new().styled(exit.style(), outcome.headline).line(&format!(". {}", outcome.summary));
    if let Some(found) = &outcome.counterexample {
        text = text.line(&format!("{}.", found.text));
    }
    if let Some(witness) = &outcome.witness {
        text = text.line(&format!(
            "Witness, after {}: {}.",
            counted(witness.steps, "step"),
            witness.text
        ));
    }
    text = outcome.notes.iter().fold(text, |text, note| text.line(note)).line("Bounds:");
    text = outcome.within.iter().fold(text, |text, bound| text.line(&format!("  {bound}")));
    text.line(&format!("Checked: {}.", outcome.properties.join("; ")))
}

/// Tries the orders of a few events, for a protocol that the search of every run does not cover.
fn try_orders(order: &Order, to: &Path) -> Result<Exit, String> {
    let order = Order { strategy: Strategy::Exhaustive, ..order.clone() };
    let mut hunt = Hunt::new(&order).map_err(|error| error.to_string())?;
    while !hunt.is_over() {
        if let Some(found) = hunt.run(&mut |_| true).map_err(|error| error.to_string())? {
            return save(to, &found.scenario, &found.breach, &describe_breach(&found.breach));
        }
        let states = hunt.reaches().iter().map(|reach| reach.states).sum::<usize>();
        eprint(&Text::new().line(&format!("{}: nothing found", counted(states, "state"))));
    }
    let text = Text::new().styled(Exit::Undecided.style(), "Unfinished").line(&format!(
        ". The orders that were tried violate nothing. For {} the search cannot cover every run.",
        order.protocol
    ));
    if is_stream(to) {
        eprint(&text)
    } else {
        print(&text)?
    }
    Ok(Exit::Undecided)
}
