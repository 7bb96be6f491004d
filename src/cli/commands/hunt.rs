//! `synod hunt`: searches for a violation on all cores, and keeps the smallest counterexample.

use super::console::{eprint, eprint_line, print};
use super::exhaustive;
use super::files::{self, Format, is_stream};
use super::options::{self, count, number_of, path_of};
use super::outcome::Exit;
use super::play::describe_breach;
use super::text::{self, Text};
use clap::{Arg, ArgMatches, Command};
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::{Builder, available_parallelism, scope};
use std::time::{Duration, Instant};
use synod::base::counted;
use synod::hunt::{Breach, Budget, Catch, Hunt, Order, Strategy, shrink};
use synod::scenario::{Registry, Scenario, protocols};
use synod_harness::shell;

/// The default number of seeds, and of events for each seed.
const SEEDS: u64 = 16;
const EVENTS: u64 = 2_000_000;

/// The limits of shrinking: the number of attempts, and the time to search for shorter counterexamples.
const SHRINK_ATTEMPTS: usize = 4_000;
const SHRINK_TIME: Duration = Duration::from_secs(10);

const OUT: &str = "counterexample.json";

pub const OWN_PROGRAM: &str = "This searches Synod's protocols. For your own program, use `synod test --hunt 60 --bin PROGRAM`.";

pub fn command() -> Command {
    let protocol = Arg::new("protocol")
        .value_name("PROTOCOL")
        .required(true)
        .value_parser(protocols().collect::<Vec<_>>());
    let shard = "Takes the N-th of COUNT parts of the seeds, so that several machines share them";
    let out = "The file for the smallest counterexample [default: counterexample.json]";
    Command::new("hunt")
        .about("Fuzzes or model-checks a protocol: exit code 1 if it finds a counterexample")
        .after_help(OWN_PROGRAM)
        .arg(protocol)
        .arg(options::text(
            "mutant",
            "RULE",
            "The rule to leave out; `synod list rules` names them",
        ))
        .arg(count("seeds", "The number of random seeds to try [default: 16]"))
        .arg(count("events", "The event limit for each seed [default: 2000000]"))
        .arg(count("jobs", "The number of threads [default: one for each core]"))
        .arg(options::text("shard", "N/COUNT", shard).value_parser(synod_harness::parse_shard))
        .arg(options::path("out", out))
        .args(exhaustive::options())
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let string = |name: &str| args.get_one::<String>(name).cloned();
    let order = Order {
        protocol: string("protocol").unwrap_or_default(),
        mutant: string("mutant").map(|name| name.replace('-', "_")),
        strategy: Strategy::Mixed,
        budget: Budget::default(),
        seed: 0,
    };
    Hunt::new(&order).map_err(|error| error.to_string())?;
    if args.get_flag("exhaustive") {
        return exhaustive::run(args, &order);
    }
    // clap does not require an option that conflicts with a given one, such as `--seeds`.
    if let Some(option) = exhaustive::given_options(args).next() {
        return Err(format!(
            "--{} needs --exhaustive. A random hunt has no use for it.",
            option.get_id()
        ));
    }
    let to = output_path(args, &[])?;
    let (part, parts) = args.get_one("shard").copied().unwrap_or((1, 1));
    let shard = Shard {
        part,
        parts,
        seeds: number_of(args, "seeds").unwrap_or(SEEDS),
        events: number_of(args, "events").unwrap_or(EVENTS),
    };
    if shard.count() == 0 {
        let seeds = counted(shard.seeds, "seed");
        return Err(format!("part {part} of {parts} has nothing to do: there are only {seeds}"));
    }
    let cores = || available_parallelism().map_or(1, |cores| cores.get() as u64);
    let jobs = number_of(args, "jobs").unwrap_or_else(cores);
    let mut found = shard.hunt(&order, jobs, &|smallest| {
        // A pipe gets only the final counterexample.
        if !is_stream(to) && (to.is_file() || !to.exists()) {
            // The final write reports any error.
            let _ = write_scenario(to, smallest);
        }
    })?;
    // The result must not depend on which thread finished first.
    found.sort_by_key(|(catch, order)| (size(&catch.scenario), order.seed));
    let Some((catch, order)) = found.first() else {
        let tried = counted(shard.count(), "seed");
        print(
            &Text::new().styled(text::GOOD, "Nothing was found").line(&format!(" with {tried}.")),
        )?;
        return Ok(Exit::Good);
    };
    let deadline = Instant::now() + SHRINK_TIME;
    let shrunk = shrink(
        &Registry::builtin(),
        &catch.scenario,
        &catch.breach,
        catch.patience,
        Some(order),
        SHRINK_ATTEMPTS,
        &mut |_, _| Instant::now() < deadline,
    );
    save(to, &shrunk.scenario, &catch.breach, &describe_breach(&catch.breach))
}

/// The seeds that this process tries.
struct Shard {
    /// This is shard `part` of `parts`, counted from 1.
    part: u64,
    parts: u64,
    seeds: u64,
    /// The event limit for each seed.
    events: u64,
}

impl Shard {
    fn count(&self) -> u64 {
        self.seeds.saturating_sub(self.part - 1).div_ceil(self.parts)
    }

    /// Tries the seeds on `jobs` threads. Calls `on_smallest` with each new smallest counterexample, so that an interrupted
    /// hunt keeps it.
    fn hunt(
        &self,
        order: &Order,
        jobs: u64,
        on_smallest: &(dyn Fn(&Scenario) + Sync),
    ) -> Result<Vec<(Catch, Order)>, String> {
        let next = AtomicU64::new(self.part - 1);
        let found: Mutex<Vec<(Catch, Order)>> = Mutex::new(Vec::new());
        let work = || -> Result<(), String> {
            loop {
                let seed = next.fetch_add(self.parts, Ordering::Relaxed);
                if seed >= self.seeds {
                    return Ok(());
                }
                let order = Order { seed, ..order.clone() };
                let Some(catch) = first_catch(&order, self.events)? else {
                    eprint_line(&format!("seed {seed}: nothing found"));
                    continue;
                };
                let line = Text::new().plain(&format!("seed {seed}: "));
                eprint(&line.styled(text::BAD, &describe_breach(&catch.breach)).line(""));
                let mut found = found.lock().unwrap_or_else(|it| it.into_inner());
                let new_size = size(&catch.scenario);
                if found.iter().all(|(other, _)| new_size < size(&other.scenario)) {
                    on_smallest(&catch.scenario);
                }
                found.push((catch, order));
            }
        };
        scope(|threads| {
            // If the system refuses a thread, the others take over its seeds.
            let more = (1..jobs.min(self.count()))
                .map_while(|_| Builder::new().spawn_scoped(threads, work).ok());
            let hunters: Vec<_> = more.collect();
            work()?;
            let mut ended = hunters.into_iter().map(|hunter| hunter.join());
            ended
                .try_for_each(|ended| ended.unwrap_or_else(|_| Err("a hunt has failed".to_owned())))
        })?;
        Ok(found.into_inner().unwrap_or_else(|it| it.into_inner()))
    }
}

/// The first counterexample for one seed, within `events` events.
fn first_catch(order: &Order, events: u64) -> Result<Option<Catch>, String> {
    let mut hunt = Hunt::new(order).map_err(|error| error.to_string())?;
    while hunt.events() < events && !hunt.is_over() {
        let found = hunt.run(&mut |_| true).map_err(|error| error.to_string())?;
        if found.is_some() {
            return Ok(found);
        }
    }
    Ok(None)
}

/// The size by which counterexamples are compared.
pub fn size(scenario: &Scenario) -> (usize, u16, u16) {
    (scenario.script.len(), scenario.nodes, scenario.clients.count)
}

/// The path for the counterexample.
pub fn output_path<'a>(args: &'a ArgMatches, inputs: &[&Path]) -> Result<&'a Path, String> {
    writable(path_of(args, "out").unwrap_or(Path::new(OUT)), inputs)
}

/// Reports a wrong output path before the long search starts.
pub fn writable<'a>(to: &'a Path, inputs: &[&Path]) -> Result<&'a Path, String> {
    match to.parent() {
        _ if to.is_dir() => {
            Err(format!("{}: this is a folder, and a file is expected", to.display()))
        }
        Some(folder) if folder != Path::new("") && !folder.is_dir() => {
            Err(format!("{}: there is no such folder", folder.display()))
        }
        _ => files::protect(to, Format::Scenario, inputs).map(|()| to),
    }
}

pub fn json_of(value: &impl serde::Serialize) -> Result<String, String> {
    let text = serde_json::to_string_pretty(value).map_err(|error| error.to_string())?;
    Ok(format!("{text}\n"))
}

pub fn write_scenario(to: &Path, scenario: &Scenario) -> Result<(), String> {
    files::write(to, Format::Scenario, &[], &json_of(scenario)?)
}

/// Writes a counterexample, and says how to replay it.
pub fn save(
    to: &Path,
    scenario: &Scenario,
    breach: &Breach,
    summary: &str,
) -> Result<Exit, String> {
    write_scenario(to, scenario)?;
    if !is_stream(to) {
        let file = [shell::path(to)];
        let run = if breach.is_liveness() { "run --liveness" } else { "run" };
        let entries = match scenario.script.len() {
            0 => "has no script".to_owned(),
            1 => "has 1 entry in its script".to_owned(),
            count => format!("has {count} entries in its script"),
        };
        let text = Text::new().plain(&format!("{}: ", to.display())).styled(text::BAD, summary);
        let text = text.line(&format!(". The run {entries}."));
        let text = text.command("Replay it", &shell::command(run, &file));
        print(&text.command("Open it in the browser", &shell::command("open", &file)))?;
    }
    Ok(Exit::Violated)
}
