//! The command from start to end: it tries the seeds, reports, shrinks and stores.

mod hunting;
mod interrupt;
mod json;
mod options;
mod progress;
mod replay;
mod store;
mod summary;

pub use interrupt::interruptible;
pub use options::{command, parse_shard};

use self::hunting::Simplify;
use self::interrupt::is_interrupted;
use self::options::Options;
use self::progress::{INTERVAL, Progress, reporting};
use self::replay::Original;
use self::summary::{Line, next_command, plain};
use crate::plan::Plan;
use crate::recording::{Stored, Verdict};
use crate::run::{self, AbortKind, Watch};
use crate::time::in_seconds;
use crate::verdict::{self, Tested};
use crate::{parallel, report, shell, shrink};
use clap::ArgMatches;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

/// The time for judging one history, as in `synod check`.
const CHECK_LIMIT: Duration = Duration::from_secs(60);

/// Maelstrom's exit codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// The program passed.
    Valid = 0,
    /// The program failed.
    Invalid = 1,
    /// The checkers could not decide.
    Unknown = 2,
    /// The command line is wrong.
    BadArguments = 254,
    /// The test could not run to its end.
    Broke = 255,
}

/// What kind of line the command prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Ordinary text.
    Plain,
    /// The first line of a section.
    Heading,
    /// A command that the user can type.
    Command,
    /// A success.
    Good,
    /// Something that deserves a look.
    Warning,
    /// A failure of the program.
    Bad,
    /// Why the command cannot do its work. It belongs on standard error.
    Error,
    /// How far a long run is. It belongs on standard error too.
    Progress,
    /// The result for `--json`. It belongs on standard output, and all other lines then belong on standard error.
    Json,
}

/// Prints a line. The line may quote the program, so this function must escape control characters.
pub type Print<'a> = &'a (dyn Fn(Tone, &str) + Sync);

/// Runs the test that the arguments of [`command`] describe. [`report::write`] explains `player`.
pub fn test(arguments: &ArgMatches, print: Print, player: Option<&str>) -> Exit {
    let result = match Options::read(arguments) {
        Ok(options) => {
            let test =
                Test { options, print, player, warnings: 0, valid_runs: 0, hunted_runs: None };
            test.run().map_err(|error| (Exit::Broke, error))
        }
        Err(error) => Err((Exit::BadArguments, error)),
    };
    let (exit, facts) = result.unwrap_or_else(|(exit, error)| {
        print(Tone::Error, &error);
        (exit, json!({ "error": error }))
    });
    if arguments.get_flag("json") {
        print(Tone::Json, &json::line(exit, facts));
    }
    exit
}

struct Test<'a> {
    options: Options<'a>,
    print: Print<'a>,
    player: Option<&'a str>,
    /// The warnings of all runs so far.
    warnings: usize,
    /// The ordinary runs that have passed, and those of the hunt if it has begun.
    valid_runs: u64,
    hunted_runs: Option<u64>,
}

impl Test<'_> {
    /// Returns the exit code, and the facts for `--json`.
    fn run(mut self) -> Result<(Exit, Value), String> {
        fs::create_dir_all(store::ROOT).map_err(cannot_store)?;
        let (is_hunt_over, waited) = (self.options.hunt_limit.map(timer), stopwatch());
        self.prepare();
        let original = Original::read(&self.options);
        let mut tested = self.try_plans()?;
        if self.switch_to_real_time(&tested) {
            tested = self.try_plans()?;
        }
        self.say(original.filter(|_| !is_interrupted()).iter().flat_map(|it| it.compare(&tested)));
        let mut simplify = None;
        if let Some(stop) = is_hunt_over {
            (tested, simplify) = self.hunt(tested, waited(), &stop)?;
        }
        if is_interrupted() && exit_for(&tested) == Exit::Valid {
            tested.add_gap(summary::gap("The test was interrupted after this run had passed."));
        }
        let will_shrink = self.wants_shrinking(&tested) && tested.why_not_shrinkable().is_none();
        self.say(summary::result(&tested, will_shrink));
        let facts = self.conclude(&mut tested, simplify).map_err(cannot_store)?;
        if is_interrupted() && !tested.has_failed() {
            self.say([plain(""), summary::interrupted(self.valid_runs, self.hunted_runs)]);
            return Ok((Exit::Broke, facts));
        }
        self.say(summary::ending(&tested, self.warnings));
        Ok((exit_for(&tested), facts))
    }

    fn prepare(&mut self) {
        if self.options.launch.is_virtual
            && let Err(reason) = synod_supervisor::virtual_time_support()
        {
            self.options.launch.is_virtual = false;
            self.say([(Tone::Warning, format!("This test runs in real time, because {reason}."))]);
        }
        self.say(
            self.options.idle_flags().iter().map(|it| (Tone::Warning, format!("Warning: {it}"))),
        );
        self.say(
            self.options
                .plans()
                .next()
                .map(|plan| summary::title(&plan, self.options.launch.is_virtual)),
        );
    }

    /// Prepares to repeat a run that has reached for a server. Several runs would share that server's state, and take
    /// minutes each, so the user must ask for them.
    fn switch_to_real_time(&mut self, tested: &Tested) -> bool {
        let abort = tested.run.abort.as_ref().filter(|abort| abort.kind == AbortKind::Outside);
        let is_only_run =
            self.options.plans().map(|plan| plan.settings).eq([tested.run.plan.settings.clone()]);
        let Some(abort) = abort.filter(|_| is_only_run) else { return false };
        (self.options.launch.is_virtual, self.warnings) = (false, 0);
        let reason = format!("{} Synod starts again, as with --real-time.", abort.headline);
        self.say([(Tone::Warning, reason), summary::title(&tested.run.plan, false)]);
        true
    }

    /// Returns the first run that is not valid, or else the last run.
    fn try_plans(&mut self) -> Result<Tested, String> {
        let logs @ [logs_stderr, logs_sends, logs_receives] =
            ["log-stderr", "log-net-send", "log-net-recv"]
                .map(|name| self.options.arguments.get_flag(name));
        // The lines of several runs would mix.
        let jobs = if logs.contains(&true) { 1 } else { self.options.jobs };
        let has_several = self.options.plans().nth(1).is_some();
        let mut plans = self.options.plans().peekable();
        loop {
            let print =
                |time, line: &str| self.say([plain(format!("{:9.4} s  {line}", in_seconds(time)))]);
            let (reports, waited) = (Progress::new(self.options.launch.is_virtual), stopwatch());
            let progress = |plan: &Plan, now| {
                self.say(
                    reports.lines(plan, now, waited()).into_iter().map(|it| (Tone::Progress, it)),
                )
            };
            let watch = Watch {
                print: &print,
                progress: &progress,
                is_unlucky: &|plan, history| {
                    verdict::is_unlucky(plan, history, &timer(CHECK_LIMIT))
                },
                logs_stderr,
                logs_sends,
                logs_receives,
                ..Watch::quiet(&is_interrupted)
            };
            let batch: Vec<Plan> = plans.by_ref().take(jobs).collect();
            let results = parallel::map(&batch, |plan| self.test(plan, watch));
            let mut results = results.into_iter().collect::<Result<Vec<Tested>, String>>()?;
            if is_interrupted() {
                // An unfinished run must not hide the later ones that had ended.
                results.sort_by_key(|it| (exit_for(it) != Exit::Valid, !it.has_failed()));
            }
            for (index, tested) in results.into_iter().enumerate() {
                self.warnings += tested.warnings.len();
                if exit_for(&tested) != Exit::Valid {
                    self.say(has_several.then(|| summary::not_passed(&tested)));
                    return Ok(tested);
                }
                self.valid_runs += 1;
                self.say(has_several.then(|| summary::passed(&tested)));
                if index + 1 == batch.len() && plans.peek().is_none() {
                    return Ok(tested);
                }
                self.store(&tested).map_err(cannot_store)?;
            }
        }
    }

    fn test(&self, plan: &Plan, watch: Watch) -> Result<Tested, String> {
        let respite = |plan: &Plan, history: &[_]| verdict::respite(plan, history, watch.stop);
        let run = run::run(plan, &self.options.launch, Watch { respite: &respite, ..watch })?;
        let is_late = timer(CHECK_LIMIT);
        Ok(verdict::judge(run, &|| is_late() || (watch.stop)()))
    }

    /// Stores the run, shrinks it, and says how to see it again. The whole run is safe before the search begins.
    /// Returns the facts for `--json`.
    fn conclude(&self, tested: &mut Tested, simplify: Option<Simplify>) -> io::Result<Value> {
        let folder = self.store(tested)?;
        tested.run.recording.command = self.options.repeat_command(&tested.run.plan, &folder);
        let states = tested.states();
        let whole = Stored(&tested.run.recording, states.as_ref());
        report::write_stored(&folder, whole, None, self.player)?;
        if let Err(error) = store::link(&folder) {
            let warning = format!("Warning: Synod cannot link to this run: {error}");
            self.say([(Tone::Warning, warning)]);
        }
        let mut facts = json::run(tested, &folder);
        facts["valid_runs"] = json!(self.valid_runs);
        facts["hunted_runs"] = json!(self.hunted_runs);
        facts["shrunk"] = Value::Null;
        let mut commands = vec![plain("")];
        if let Some(mut small) = self.shrink(tested, simplify) {
            let small_folder = folder.join("shrunk");
            small.run.plan.is_shrunk = true;
            small.run.recording.command = self.options.replay_command(&small_folder);
            self.write(&small_folder, &small)?;
            let states = small.states();
            let shrunk = Stored(&small.run.recording, states.as_ref());
            report::write_stored(&folder, whole, Some(shrunk), self.player)?;
            facts["shrunk"] = json::run(&small, &small_folder);
            commands.extend(next_command("Replay the shrunk run", &small.run.recording.command));
        }
        if let Some(path) = summary::relative_path(tested, &self.options.launch) {
            let advice = format!(
                "Nodes start in the temporary folder. Give the full path of {}",
                path.display()
            );
            commands.extend(next_command(&advice, &self.options.command_with_full_path(path)));
        } else if self.options.launch.is_virtual
            && (exit_for(tested) != Exit::Valid || !tested.warnings.is_empty())
        {
            commands.extend(next_command("Replay the whole run", &tested.run.recording.command));
        }
        // Not `store/latest`, which the commands above would move.
        let open = shell::command("open", &[shell::path(&folder)]);
        commands.extend(next_command("Open it in the browser", &open));
        self.say(commands);
        Ok(facts)
    }

    fn wants_shrinking(&self, tested: &Tested) -> bool {
        let Options { arguments, shrink_limit, .. } = &self.options;
        let only_replays = arguments.contains_id("replay")
            && arguments.value_source("shrink-limit")
                != Some(clap::parser::ValueSource::CommandLine);
        let has_requests = !tested.run.recording.operations.is_empty();
        !shrink_limit.is_zero() && !only_replays && tested.has_failed() && has_requests
    }

    fn shrink(&self, tested: &Tested, simplify: Option<Simplify>) -> Option<Tested> {
        let Options { shrink_limit, jobs, .. } = &self.options;
        if !self.wants_shrinking(tested) {
            return None;
        }
        if let Some(reason) = tested.why_not_shrinkable() {
            let refusal = format!("Synod does not shrink this failure, because {reason}.");
            self.say([plain(""), plain(refusal)]);
            return None;
        }
        self.say([plain(""), plain(format!("Shrinking {}…", summary::size(&tested.run.plan)))]);
        let stop = timer(*shrink_limit);
        let report = |time| {
            let limit = shrink_limit.as_secs_f64();
            self.say([(
                Tone::Progress,
                format!("After {time} s of at most {limit} s: still shrinking."),
            )])
        };
        let shrunk = reporting(INTERVAL, report, || {
            let start = match simplify {
                Some(simplify) => simplify(self, tested, &stop),
                None => self.refind(tested, &stop),
            };
            let test = |plan: &Plan| self.test(plan, Watch::quiet(&stop));
            shrink::shrink(tested, start, &test, *jobs, &stop)
        });
        self.say(summary::shrunk(&shrunk, tested));
        shrunk.smallest
    }

    fn store(&self, tested: &Tested) -> io::Result<PathBuf> {
        let folder = store::create_folder(&tested.run.recording.workload)?;
        self.write(&folder, tested).map(|()| folder)
    }

    /// `synod check` reads the flags from the command line in the log.
    fn write(&self, folder: &Path, tested: &Tested) -> io::Result<()> {
        let command = self.options.command_with(tested.run.plan.settings.clone().into());
        let history = tested.run.history.iter().map(|entry| plain(entry.text()));
        let results = tested.results();
        let end = results
            .lines()
            .map(plain)
            .chain(summary::result(tested, false))
            .chain(summary::ending(tested, tested.warnings.len()));
        let log = [plain("Command line:"), plain(command)].into_iter().chain(history).chain(end);
        store::write(folder, tested, log.filter_map(|line| self.format(line)).map(|(_, text)| text))
    }

    fn say(&self, lines: impl IntoIterator<Item = Line>) {
        lines
            .into_iter()
            .filter_map(|line| self.format(line))
            .for_each(|(tone, text)| (self.print)(tone, &text));
    }

    /// Applies `--logging-json`.
    fn format(&self, (tone, text): Line) -> Option<Line> {
        if !self.options.arguments.get_flag("logging-json") {
            return Some((tone, text));
        }
        let level = match tone {
            Tone::Bad => "ERROR",
            Tone::Warning => "WARN",
            _ => "INFO",
        };
        (!text.is_empty()).then(|| plain(json!({"level": level, "message": text}).to_string()))
    }
}

fn exit_for(tested: &Tested) -> Exit {
    match tested.run.recording.verdict {
        Verdict::Valid => Exit::Valid,
        Verdict::Invalid => Exit::Invalid,
        Verdict::Unknown if tested.run.abort.is_some() => Exit::Broke,
        Verdict::Unknown => Exit::Unknown,
    }
}

/// A function that says whether `limit` has passed, or the user has interrupted the test.
fn timer(limit: Duration) -> impl Fn() -> bool {
    let waited = stopwatch();
    move || waited() >= limit || is_interrupted()
}

#[allow(clippy::disallowed_types)] // The user waits in real time.
fn stopwatch() -> impl Fn() -> Duration {
    let start = std::time::Instant::now();
    move || start.elapsed()
}

fn cannot_store(error: io::Error) -> String {
    format!("cannot write to the folder {}: {error}", store::ROOT)
}
