//! `synod run`: runs scenarios and prints their results.

use super::console::{eprint, eprint_line, print, print_document};
use super::files::{self, Format, in_file, name_of};
use super::options::{self, flag, path_of};
use super::outcome::{Exit, Outcome};
use super::play::{self, LIVENESS_ADVICE, Liveness};
use super::text::{self, Text};
use super::{batch, junit};
use anstyle::Style;
use clap::{ArgMatches, Command};
use std::iter;
use std::path::Path;
use synod::base::counted;
use synod::scenario::{Opened, Report, Scenario, TraceExport, Verdict};

/// The maximum number of notes in the text output.
const NOTES_MAX: usize = 20;

pub fn command() -> Command {
    let scenarios = "Scenario files, names from `synod list scenarios`, or - for standard input";
    let liveness = "Also checks that the cluster recovers for the last request of the script";
    Command::new("run")
        .about("Runs scenarios: exit code 1 on a violation or an unmet expectation")
        .arg(options::input("scenario", "SCENARIO", scenarios).required(true).num_args(1..))
        .arg(flag("json", "Prints the whole report"))
        .arg(junit::option())
        .arg(flag("liveness", liveness))
        .arg(options::path("trace", "Writes the trace as JSON Lines; - for standard output"))
        .arg(flag("shiviz", "Writes the trace in the form that ShiViz reads").requires("trace"))
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let inputs = options::paths_of(args, "scenario");
    let is_stdout_taken = options::is_stdout_taken(args, &["trace", "junit"])?;
    if inputs.len() > 1 && (args.get_flag("json") || args.contains_id("trace")) {
        return Err("--json and --trace describe one run: name one scenario".to_owned());
    }
    batch::for_each_file(args, "run", &inputs, |file| {
        let prefix = if inputs.len() > 1 { in_file(file, "") } else { String::new() };
        run_file(args, file, is_stdout_taken, &prefix)
    })
}

/// Runs a scenario and prints the result. Each problem on standard error starts with `prefix`.
fn run_file(
    args: &ArgMatches,
    file: &Path,
    is_stdout_taken: bool,
    prefix: &str,
) -> Result<Outcome, String> {
    let mut opened = play::load(file)?;
    let trace_path = path_of(args, "trace");
    trace_path.map_or(Ok(()), |to| files::protect(to, Format::Trace, &[file]))?;
    let is_complete = opened.run.advance(opened.scenario.until).is_ok();
    let Opened { scenario, run, .. } = &opened;
    if let Some(to) = trace_path {
        let mut export = match args.get_flag("shiviz") {
            true => TraceExport::shiviz(run.as_ref()),
            false => TraceExport::json_lines(run.as_ref(), scenario),
        };
        let lines: String = iter::from_fn(|| export.next_slice(run.as_ref())).collect();
        files::write(to, Format::Trace, &[file], &lines)?;
    }
    let mut report = if args.get_flag("json") { opened.report() } else { opened.brief_report() };
    let liveness = args.get_flag("liveness").then(|| play::liveness(scenario, &report));
    let liveness = liveness.transpose().map_err(|error| in_file(file, error))?;
    if matches!(liveness, Some(Liveness::Holds)) {
        report.notes.splice(..0, play::liveness_exceptions(scenario));
    }
    let Assessment { exit, verdict, problems } = assess(scenario, &report, is_complete, liveness);
    let mut text = describe(&name_of(file), exit.style(), verdict, &report);
    if args.get_flag("json") {
        let json = serde_json::to_string_pretty(&report).map_err(|error| error.to_string())?;
        print_document(&(json + "\n"))?;
    } else if is_stdout_taken {
        notes(&report).iter().for_each(|note| eprint_line(&format!("{prefix}{note}")));
    } else {
        print(&text)?;
    }
    for (style, problem) in &problems {
        eprint(&Text::new().plain(prefix).styled(*style, problem).line(""));
        text = text.line(problem);
    }
    // The summary of a failure names its first cause.
    let cause = problems.iter().find(|(style, _)| *style == exit.style());
    let summary = cause.map_or(verdict, |(_, problem)| problem);
    Ok(Outcome::new(exit, summary, &text))
}

/// The result of a run, compared with the scenario's expectations.
struct Assessment {
    exit: Exit,
    verdict: &'static str,
    /// The messages for standard error.
    problems: Vec<(Style, String)>,
}

fn assess(
    scenario: &Scenario,
    report: &Report,
    is_complete: bool,
    liveness: Option<Liveness>,
) -> Assessment {
    let expect = scenario.expect.as_ref();
    let unmet = expect.map_or(Vec::new(), |it| it.unmet(report, scenario.clients.count));
    let expects_violation = expect.is_some_and(|expect| {
        let invariants = expect.violated.as_ref();
        invariants.is_some_and(|names| !names.is_empty()) || expect.linearizable == Some(false)
    });
    let is_violated = report.verdict == Verdict::Violated;
    let mut problems: Vec<(Style, String)> =
        unmet.iter().map(|unmet| (text::BAD, format!("not as expected: {unmet}."))).collect();
    let exit = match &liveness {
        Some(Liveness::Violated(breach)) => {
            problems.push((text::BAD, format!("liveness: {}.", play::describe_breach(breach))));
            return Assessment { exit: Exit::Violated, verdict: "violated", problems };
        }
        _ if !is_complete => {
            problems.push((text::WARNING, play::ended_early()));
            if is_violated && !expects_violation { Exit::Violated } else { Exit::Undecided }
        }
        _ if is_violated && !expects_violation || !unmet.is_empty() => Exit::Violated,
        Some(Liveness::Undecided) => {
            problems.push((text::WARNING, format!("liveness is undecided. {LIVENESS_ADVICE}")));
            Exit::Undecided
        }
        _ if !is_violated && play::is_history_undecided(report) => Exit::Undecided,
        _ => Exit::Good,
    };
    let is_undecided = exit == Exit::Undecided || play::is_history_undecided(report);
    let verdict = match is_violated {
        false if is_undecided => "undecided, with no violation found",
        false => "nothing is violated",
        true if expects_violation && unmet.is_empty() => "violated, as the scenario expects,",
        true => "violated",
    };
    Assessment { exit, verdict, problems }
}

/// The report as text.
fn describe(name: &str, style: Style, verdict: &str, report: &Report) -> Text {
    let headline = Text::new().plain(&format!("{name}: ")).styled(style, verdict);
    let headline = headline.line(&format!(" in {} ms", report.end.as_ms()));
    let (answered, asked) = (report.availability.answered, report.availability.asked);
    let availability = (asked > 0).then(|| format!("{answered} of {asked} requests were answered"));
    let violations =
        report.violations.iter().map(|it| format!("at {} ms: {}", it.at.as_ms(), it.text));
    let lines = availability.into_iter().chain(violations).chain(report.blame.clone());
    lines.chain(notes(report)).fold(headline, |text, line| text.plain("  ").line(&line))
}

/// The first notes of a report, and the number of the others.
fn notes(report: &Report) -> Vec<String> {
    let shown = report.notes.iter().take(NOTES_MAX).map(|note| format!("{note}."));
    let more = report.notes.len().saturating_sub(NOTES_MAX);
    let rest = (more > 0).then(|| format!("--json lists {}.", counted(more, "more note")));
    shown.chain(rest).collect()
}
