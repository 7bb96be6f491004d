//! Does the work of `check` or `run` for each input file, and combines the results.
//!
//! A worker process takes the files in order. If it runs out of memory, that file has no verdict, and a new worker continues
//! with the next file.

use super::console::{eprint, print_json_line};
use super::files::{in_file, name_of};
use super::junit::Junit;
use super::outcome::{Exit, Outcome};
use super::text::Text;
use super::worker::{self, End};
use clap::ArgMatches;
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;
use synod::base::InvalidValue;

/// Calls `work` for each file, writes the report for `--junit`, and returns the worst exit code.
pub fn for_each_file(
    args: &ArgMatches,
    command: &str,
    files: &[&Path],
    work: impl Fn(&Path) -> Result<Outcome, String>,
) -> Result<Exit, String> {
    let outcome_of = |file: &Path| {
        let start = Instant::now();
        let outcome = work(file).unwrap_or_else(|message| report(Exit::Unreadable, &message));
        Outcome { time: start.elapsed(), ..outcome }
    };
    if let Some(first) = worker::first_file() {
        files.iter().skip(first).for_each(|file| worker::send(&outcome_of(file)));
        return Ok(Exit::Good);
    }
    let junit = Junit::start(args, command, files)?;
    let mut outcomes = Vec::new();
    while let Some(next) = files.get(outcomes.len()) {
        let Some(end) = worker::run(&mut outcomes) else {
            // The system refuses another process.
            outcomes.push(outcome_of(next));
            continue;
        };
        if let Some(file) = files.get(outcomes.len()) {
            outcomes.push(unfinished(args, command, file, end));
        }
    }
    if let Some(junit) = junit {
        junit.write(&outcomes)?;
    }
    Ok(Exit::worst(&outcomes))
}

/// Prints the line of `check --json` for a file without a judgement.
pub fn print_json_error(file: &Path, invalid: &InvalidValue) -> Result<(), String> {
    print_json_line(&json_error(file, invalid))
}

pub fn json_error(file: &Path, invalid: &InvalidValue) -> Value {
    let InvalidValue { path, found, expected } = invalid;
    let error = json!({ "path": path, "found": found, "expected": expected });
    json!({ "file": name_of(file), "error": error })
}

/// Reports the file at which a worker has ended.
fn unfinished(args: &ArgMatches, command: &str, file: &Path, end: End) -> Outcome {
    let cause = end.cause();
    let advice = match (end.is_lack_of_memory(), command) {
        (false, _) => "",
        (true, "check") => {
            " Free some memory, or check a shorter file. For a history, also try a lower --memory."
        }
        (true, _) => " Free some memory, or make the run shorter.",
    };
    if command == "check" && args.get_flag("json") {
        // The message below also reaches the user if standard output fails.
        let _ = print_json_error(file, &InvalidValue::new("", &cause, "a verdict"));
    }
    report(Exit::Undecided, &in_file(file, format!("{cause}, so there is no verdict.{advice}")))
}

/// Prints an error, and returns it as the outcome for a file.
fn report(exit: Exit, message: &str) -> Outcome {
    eprint(&Text::error(message));
    Outcome::new(exit, message, &Text::new().line(message))
}
