//! The result of a test as lines for a person.

use super::interrupt::is_interrupted;
use super::{Exit, Tone, exit_for};
use crate::plan::Plan;
use crate::recording::leaders::Habits;
use crate::recording::{Failure, Operation, Outcome, Verdict};
use crate::run::{AbortKind, Launch};
use crate::shrink::Shrunk;
use crate::text::shortened;
use crate::time::{seconds, shown_seconds};
use crate::verdict::Tested;
use std::path::Path;
use synod_types::words::{counted, listed};

pub type Line = (Tone, String);

const PROBLEMS_SHOWN: usize = 3;
/// A run with more steps is not listed.
const STEPS_MAX: usize = 32;

pub fn plain(text: impl Into<String>) -> Line {
    (Tone::Plain, text.into())
}

pub fn title(plan: &Plan, is_virtual: bool) -> Line {
    let settings = &plan.settings;
    let (workload, nodes) = (settings.workload.name(), counted(settings.nodes.len(), "node"));
    let clock = if is_virtual { "virtual" } else { "real" };
    plain(format!(
        "Testing {workload} on {nodes} for {} of {clock} time, with seed {}.",
        seconds(settings.time_limit_ns),
        settings.seed
    ))
}

/// The problems, the warnings and the figures. Before shrinking, the problems have only their headlines.
pub fn result(tested: &Tested, will_shrink: bool) -> Vec<Line> {
    let mut lines = Vec::new();
    let tone = if is_cut_short(tested) { Tone::Warning } else { Tone::Bad };
    for problem in tested.problems.iter().take(PROBLEMS_SHOWN) {
        lines.extend(paragraph(tone, "", &problem.failure).take(if will_shrink {
            2
        } else {
            usize::MAX
        }));
    }
    for problem in tested.problems.iter().skip(PROBLEMS_SHOWN) {
        lines.push(plain(format!("Also: {}", problem.failure.headline)));
    }
    for warning in &tested.warnings {
        lines.extend(paragraph(Tone::Warning, "Warning: ", warning));
    }
    if !tested.figures.is_empty() {
        lines.push(plain(""));
        lines.extend(tested.figures.iter().map(plain));
    }
    lines
}

/// The argument that is the likely reason why `--bin python3 node.py` ended at once.
pub fn relative_path<'a>(tested: &Tested, launch: &'a Launch) -> Option<&'a Path> {
    let abort = tested.run.abort.as_ref().filter(|_| tested.run.history.is_empty())?;
    let path =
        launch.arguments.iter().map(Path::new).find(|path| path.is_relative() && path.exists())?;
    matches!(abort.kind, AbortKind::Exit(_)).then_some(path)
}

/// A command to copy, below what it does.
pub fn next_command(purpose: &str, command: &str) -> [Line; 2] {
    [plain(format!("{purpose}:")), (Tone::Command, format!("  {command}"))]
}

/// One line for one of many runs that passed.
pub fn passed(tested: &Tested) -> Line {
    let operations = counted(tested.run.recording.operations.len(), "operation");
    let valid = format!("Seed {}: valid, {operations}.", tested.run.plan.settings.seed);
    match tested.warnings.first() {
        Some(warning) => (Tone::Warning, format!("{valid} Warning: {}", warning.headline)),
        None => plain(valid),
    }
}

/// One line for the run that ends a row of seeds.
pub fn not_passed(tested: &Tested) -> Line {
    let result = match exit_for(tested) {
        _ if is_cut_short(tested) => "interrupted",
        Exit::Invalid => "not valid",
        _ => "no verdict",
    };
    plain(format!("Seed {}: {result}.", tested.run.plan.settings.seed))
}

pub fn size(plan: &Plan) -> String {
    listed([
        counted(plan.requests().len(), "request"),
        counted(plan.faults.len(), "fault"),
        counted(plan.settings.nodes.len(), "node"),
    ])
}

pub fn shrunk(shrunk: &Shrunk, whole: &Tested) -> Vec<Line> {
    let runs = counted(shrunk.runs, "run");
    let mut lines = Vec::new();
    if let Some(smallest) = &shrunk.smallest {
        lines.push((Tone::Heading, format!("Shrunk to {}, in {runs}:", size(&smallest.run.plan))));
        lines.extend(steps(smallest));
        let problem = &smallest.problems[0];
        lines.extend(
            [&problem.failure.headline]
                .into_iter()
                .chain(&problem.failure.details)
                .map(|it| plain(format!("  {it}"))),
        );
    } else {
        lines.push(plain(format!("No smaller run failed in the same way, in {runs}.")));
        lines.extend(shrunk.needs.iter().map(plain));
        lines.extend(paragraph(Tone::Plain, "", &whole.problems[0].failure));
    }
    if !shrunk.is_complete {
        lines.push(plain(match is_interrupted() {
            true => "The search was interrupted, so there may be a smaller run.",
            false => "The search ran out of time. A higher --shrink-limit may find a smaller run.",
        }));
    }
    lines
}

/// The last lines. A node's log may have pushed its crash off the screen, so they repeat it.
pub fn ending(tested: &Tested, warnings: usize) -> Vec<Line> {
    let mut lines = vec![plain("")];
    let halt =
        tested.problems.first().filter(|_| tested.has_failed() && tested.run.abort.is_some());
    if let Some(problem) = halt {
        lines.push((Tone::Bad, problem.failure.headline.clone()));
        lines.extend(problem.causes.first().map(plain));
    }
    lines.extend(maelstrom_line(tested));
    lines.push(last_line(tested, warnings));
    lines
}

/// A reason for which a test has no verdict.
pub fn gap(headline: &str) -> Failure {
    Failure { headline: headline.to_owned(), ..Failure::default() }
}

/// Gives Maelstrom's verdict where it differs. It has no hunt.
fn maelstrom_line(tested: &Tested) -> Option<Line> {
    let text = match (tested.maelstrom?, tested.run.recording.verdict) {
        _ if tested.run.plan.is_hunted || is_interrupted() => return None,
        (Verdict::Valid, Verdict::Invalid | Verdict::Unknown) => "Maelstrom would pass this run.",
        (Verdict::Invalid, Verdict::Valid | Verdict::Unknown) => "Maelstrom would fail this run.",
        (Verdict::Unknown, Verdict::Invalid) => "Maelstrom would give this run no verdict.",
        _ => return None,
    };
    Some(plain(text))
}

/// The last line of a test that the user has stopped before it found a failure.
pub fn interrupted(valid_runs: u64, hunted_runs: Option<u64>) -> Line {
    let seen = match (valid_runs, hunted_runs) {
        (0, _) => String::new(),
        (_, None | Some(0)) => format!(" Until then, {} had passed.", counted(valid_runs, "run")),
        (_, Some(hunted)) => format!(
            " Until then, {} and {} of the hunt had passed.",
            counted(valid_runs, "ordinary run"),
            counted(hunted, "run")
        ),
    };
    (Tone::Warning, format!("The test was interrupted, so there is no verdict.{seen}"))
}

/// Whether the user has stopped this run, or its checker.
fn is_cut_short(tested: &Tested) -> bool {
    is_interrupted() && exit_for(tested) != Exit::Valid && !tested.has_failed()
}

/// Scripts that were written for Maelstrom look for these words.
fn last_line(tested: &Tested, warnings: usize) -> Line {
    match exit_for(tested) {
        _ if is_cut_short(tested) => interrupted(0, None),
        Exit::Valid if warnings > 0 => {
            let warnings = counted(warnings, "warning");
            (Tone::Warning, format!("Everything looks good! But Synod has {warnings}."))
        }
        Exit::Valid => (Tone::Good, "Everything looks good!".to_owned()),
        Exit::Invalid => (Tone::Bad, "Analysis invalid!".to_owned()),
        Exit::Unknown => (Tone::Warning, "The verdict is unknown.".to_owned()),
        Exit::Broke if tested.has_failed() => {
            let what = match tested.abort_kind() {
                Some(AbortKind::Exit(status)) if !status.success() => "crashed",
                _ => "failed",
            };
            (Tone::Bad, format!("The program {what}, so its history has no verdict."))
        }
        Exit::BadArguments | Exit::Broke => {
            (Tone::Bad, "The test broke, so there is no verdict.".to_owned())
        }
    }
}

fn paragraph(tone: Tone, prefix: &str, failure: &Failure) -> impl Iterator<Item = Line> {
    let details = failure.details.iter().map(|detail| plain(format!("  {detail}")));
    [plain(""), (tone, format!("{prefix}{}", failure.headline))].into_iter().chain(details)
}

/// The faults and operations of a small run. Of the final phase, it lists those that show the failure.
fn steps(tested: &Tested) -> Vec<Line> {
    let run = &tested.run;
    if run.plan.requests().len() + run.fault_sentences.len() > STEPS_MAX {
        return Vec::new();
    }
    let requests = &run.recording.operations[..run.request_ids.iter().flatten().count()];
    let describe = |operation: &Operation| {
        let outcome = match operation.outcome {
            Outcome::Ok => "",
            Outcome::Fail => " (failed)",
            Outcome::Info => " (outcome unknown)",
        };
        let node = &run.plan.settings.nodes[operation.node as usize];
        let (function, value) = (&operation.function, shortened(&operation.value, 130));
        let overlaps =
            |other: &Operation| other.start < operation.start && operation.start < other.end;
        let overlap =
            if requests.iter().any(overlaps) { ", while an earlier request is open" } else { "" };
        (operation.start, format!("{node}: {function} {value}{outcome}{overlap}"))
    };
    let is_shown = |index: &usize| {
        run.request_ids[*index].is_some() || tested.problems[0].failure.operations.contains(index)
    };
    let mut steps = run.fault_sentences.clone();
    steps.extend(
        (0..run.request_ids.len())
            .filter(is_shown)
            .map(|index| describe(&run.recording.operations[index])),
    );
    let takeovers = Habits::of(&run.recording).takeovers().into_iter();
    let takeovers =
        takeovers.map(|it| (run.recording.messages[it.beat].sent, it.sentence(&run.recording)));
    let last = requests.iter().map(|request| request.start).max();
    steps.extend(takeovers.filter(|(time, _)| Some(*time) <= last).take(STEPS_MAX));

    steps.sort_by_key(|(time, _)| *time);
    steps
        .iter()
        .map(|(time, text)| {
            plain(format!("  {:7.3} s  {}", shown_seconds(*time), shortened(text, 200)))
        })
        .collect()
}
