//! `synod run`: runs scenarios and prints their results.

use super::console::{eprint, eprint_line, print, print_document};
use super::files::{self, Format, in_file, name_of};
use super::options::{self, flag, path_of};
use super::outcome::{Exit, Outcome};
use super::text::{self, Text};
use super::{batch, junit, play};
use anstyle::Style;
use clap::{ArgMatches, Command};
use std::collections::BTreeSet;
use std::iter;
use std::path::Path;
use synod::base::counted;
use synod::hunt::{Liveness, check_liveness};
use synod::scenario::{Availability, Latency, Opened, Report, Scenario, TraceExport, Verdict};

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
    if !is_complete {
        // The rest of the run might have met them.
        report.unmet.clear();
        if report.verdict == Verdict::Unmet {
            report.verdict = Verdict::Undecided;
        }
        report.leave_out(play::ended_early(&opened.scenario));
    }
    let mut problems =
        Vec::from_iter(report.unmet.iter().map(|it| format!("not as expected: {it}.")));
    let mut is_expected = expects_violation(scenario);
    if args.get_flag("liveness") {
        match check_liveness(scenario).map_err(|error| in_file(file, error))? {
            Liveness::Holds => drop(report.notes.splice(..0, play::liveness_exceptions(scenario))),
            Liveness::Undecided(why) => report.leave_out(format!("Liveness is undecided. {why}")),
            Liveness::Violated(breach) => {
                let problem = format!("liveness: {}", play::describe_breach(&breach));
                problems.insert(0, format!("{problem}."));
                report.unmet.push(problem);
                report.notes.splice(..0, play::liveness_cause(scenario));
                (report.verdict, is_expected) = (Verdict::Violated, false);
            }
        }
    }
    let (exit, verdict) = assess(&report, is_expected);
    let mut text = describe(&name_of(file), exit.style(), verdict, &report);
    if args.get_flag("json") {
        let json = serde_json::to_string_pretty(&report).map_err(|error| error.to_string())?;
        print_document(&(json + "\n"))?;
    } else if is_stdout_taken {
        notes(&report).iter().for_each(|note| eprint_line(&format!("{prefix}{note}")));
    } else {
        print(&text)?;
    }
    for problem in &problems {
        eprint(&Text::new().plain(prefix).styled(text::BAD, problem).line(""));
        text = text.line(problem);
    }
    // The summary of a failure names its first cause.
    let cause = if exit == Exit::Undecided { report.left_out.first() } else { problems.first() };
    Ok(Outcome::new(exit, cause.map_or(verdict, String::as_str), &text))
}

fn expects_violation(scenario: &Scenario) -> bool {
    scenario.expect.as_ref().is_some_and(|expect| {
        let invariants = expect.violated.as_ref();
        invariants.is_some_and(|names| !names.is_empty()) || expect.linearizable == Some(false)
    })
}

/// The exit code and the verdict in words. `is_expected` says that the scenario expects a violation.
fn assess(report: &Report, is_expected: bool) -> (Exit, &'static str) {
    match report.verdict {
        Verdict::Ok => (Exit::Good, "nothing is violated"),
        Verdict::Undecided => (Exit::Undecided, "undecided, with no violation found"),
        Verdict::Unmet => (Exit::Violated, "not as expected, with no violation found"),
        Verdict::Violated if !is_expected || !report.unmet.is_empty() => {
            (Exit::Violated, "violated")
        }
        Verdict::Violated if report.left_out.is_empty() => {
            (Exit::Good, "violated, as the scenario expects,")
        }
        Verdict::Violated => (Exit::Undecided, "undecided, with a violation found"),
    }
}

/// The report as text.
fn describe(name: &str, style: Style, verdict: &str, report: &Report) -> Text {
    let headline = Text::new().plain(&format!("{name}: ")).styled(style, verdict);
    let headline = headline.line(&format!(" in {} ms", report.end.as_ms()));
    let violations =
        report.violations.iter().map(|it| format!("at {} ms: {}", it.at.as_ms(), it.text));
    let lines = figures(&report.availability).chain(violations).chain(report.blame.clone());
    lines.chain(notes(report)).fold(headline, |text, line| text.plain("  ").line(&line))
}

/// How well the clients were served. Nothing if they have not asked.
fn figures(availability: &Availability) -> impl Iterator<Item = String> {
    let Availability { asked, answered, latency, outage, .. } = *availability;
    let count = (asked > 0).then(|| format!("{answered} of {asked} requests were answered"));
    let latency = latency.map(|Latency { p50, p90, .. }| {
        format!("latency: median {} ms, 90th percentile {} ms", p50.as_ms(), p90.as_ms())
    });
    let outage = outage.map(|it| {
        let [length, from, to] = [it.length, it.from, it.to].map(|time| time.as_ms());
        format!("longest time without an answer: {length} ms, from {from} to {to} ms")
    });
    [count, latency, outage].into_iter().flatten()
}

/// The first notes of a report, and the number of the others. What is left out comes first, because it decides the verdict.
fn notes(report: &Report) -> Vec<String> {
    let left_out = BTreeSet::from_iter(&report.left_out);
    let others = report.notes.iter().filter(|note| !left_out.contains(note));
    let first = report.left_out.iter().map(|note| format!("Left out: {note}."));
    let shown = first.chain(others.map(|note| format!("{note}."))).take(NOTES_MAX);
    let more = report.notes.len().saturating_sub(NOTES_MAX);
    let rest = (more > 0).then(|| format!("--json lists {}.", counted(more, "more note")));
    shown.chain(rest).collect()
}
